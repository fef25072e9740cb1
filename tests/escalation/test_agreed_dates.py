# SPDX-License-Identifier: LGPL-2.1-or-later
"""Which dates `redated` moves, a return to an earlier stage, and what the escalation letter carries forward."""
import pathlib
import tempfile
import unittest

import safeguard

OVERLAY = '''safeguard-pack: 1
id: ours
overlays: devon
in-force: {from: 2026-04-01}
adopts: {model: 2026, by: the executive}
timescales:
  add:
    rapid-review: {name: Rapid review, limit: 10 working days, starts: notification-sent, met-by: rapid-review-sent}
    conference: {name: Hold the annual conference, limit: 6 months, repeats: {every: 1 year},
                 starts: arrangements-in-force, met-by: conference-held}
'''
with tempfile.TemporaryDirectory() as folder:
    pack = pathlib.Path(folder, 'ours.yaml')
    pack.write_text(OVERLAY)
    OURS = safeguard.Area.open('devon', now='2026-12-31', packs=[pack])
KENT = safeguard.Area.open('kent', now='2026-12-31')
REASON = 'Both managers are on leave.'
RAISED = [('06-01', 'raised', {'by': 'school', 'parties': ['school', 'local-authority'], 'about': 'plan'})]
# Stage 2 has 3 working days, so it is due on Monday 8 June.
ESCALATED = RAISED + [('06-03', 'escalated')]
STAGE = 'outcome/2'
# The rapid review is due 15 working days later, on 25 June. Our overlay makes that 18 June.
NOTIFIED = [('06-01', 'authority-aware'), ('06-04', 'notification-sent')]
SENT = 'rapid-review-sent'


def agree(day, due, step=STAGE, **fields):
    return [(day, 'redated', {'step': step, 'due': '2026-' + due, 'reason': REASON, **fields})]


WAITING = ESCALATED + agree('06-04', '06-18', by='line-managers')


def make(events, area=OURS):
    kinds = {'raised': 'dispute', 'authority-aware': 'incident', 'opened': 'partnership'}
    record = area.create(kinds[events[0][1]])
    for day, name, *fields in events:
        record.add(name, at='2026-' + day, **(fields[0] if fields else {}))
    return record


def see(events, day, area=OURS):
    return make(events, area).evaluate('2026-' + day)


def task(found, step='outcome/'):
    item, = [item for item in found.checklist if item.id.startswith(step) and item.state in ('due', 'overdue')]
    return item.state, str(item.due)[5:10]


def has_no_effect(found):
    return any('no effect' in notice for notice in found.summary.notices)


def letter(events, day='06-15'):
    return ' '.join(make(events).document('escalation', 'html', at='2026-' + day).decode().split())


class Dispute(unittest.TestCase):
    def test_it_replaces_a_local_or_suggested_date(self):
        for area in OURS, KENT:
            for day, state, urgency in ('06-15', 'due', 'by'), ('06-18', 'due', 'today'), ('06-19', 'overdue', 'today'):
                found = see(WAITING, day, area)
                self.assertEqual((task(found), found.summary.urgency), ((state, '06-18'), urgency))
                self.assertEqual([str(clock.due) for clock in found.due], ['2026-06-18'])
                self.assertFalse(has_no_effect(found))

    def test_the_summary_and_letter_give_both_dates_who_and_why(self):
        for text in ' '.join(see(WAITING, '06-15').summary.notices), letter(WAITING):
            for part in ' 8 Jun', ' 18 Jun', 'by the line managers', REASON:
                self.assertIn(part, text)

    def test_the_step_defaults_to_the_current_stage(self):
        events = ESCALATED + [('06-04', 'redated', {'due': '2026-06-18', 'reason': REASON})]
        self.assertEqual(task(see(events, '06-15')), ('due', '06-18'))
        self.assertEqual(task(see(events + [('06-04', 'escalated')], '06-15')), ('overdue', '06-11'))

    def test_the_latest_counts_whatever_the_order_of_entry(self):
        first, second = agree('06-04', '06-25'), agree('06-05', '06-16')
        for entries in first + second, second + first:
            self.assertEqual(task(see(ESCALATED + entries, '06-15')), ('due', '06-16'))

    def test_retracting_it_restores_the_deadline(self):
        record = make(ESCALATED + agree('06-04', '06-18', id='moved'))
        record.retract('moved', 'Wrong record')
        self.assertEqual(task(record.evaluate('2026-06-15')), ('overdue', '06-08'))

    def test_it_needs_a_reason_and_a_date_that_has_not_passed(self):
        for entry, code in ((agree('06-04', '06-18', reason=' '), 'missing-key'),
                            (agree('06-04', '06-03'), 'wrong-value')):
            with self.assertRaises(safeguard.Error) as caught:
                make(ESCALATED + entry)
            self.assertEqual(caught.exception.code, code)

    def test_anything_else_has_no_effect(self):
        entries = [agree('06-04', '06-18', step) for step in ('outcome/1', 'outcome/3', 'response/2', 'unknown')]
        for entry in entries + [[('06-04', 'redated', {'reason': REASON})]]:
            found = see(ESCALATED + entry, '06-15')
            self.assertEqual((task(found), has_no_effect(found)), (('overdue', '06-08'), True), entry)
        self.assertTrue(has_no_effect(see(ESCALATED + [('06-04', 'resolved')] + agree('06-05', '06-18'), '06-15')))

    def test_an_open_risk_suspends_it_and_a_later_risk_cancels_it(self):
        unsure = [('06-01', 'raised', {**RAISED[0][2], 'risk_not_known': True})] + WAITING[1:]
        for events in (unsure, ESCALATED + [('06-03', 'at-risk')] + WAITING[2:],
                       WAITING + [('06-09', 'note', {'text': 'He has bruises and says his stepfather hit him.'})],
                       WAITING + [('06-09', 'at-risk'), ('06-10', 'at-risk-ended')],
                       WAITING + [('06-09', 'immediate-risk'), ('06-10', 'immediate-risk-ended')]):
            found = see(events, '06-15')
            self.assertEqual((task(found), has_no_effect(found)), (('overdue', '06-08'), True), events)
        self.assertEqual(task(see(unsure + [('06-05', 'at-risk-ended')], '06-15')), ('due', '06-18'))

    def test_a_new_stage_inherits_nothing(self):
        for later, due in (([('06-05', 'escalated')], '06-12'),
                           ([('06-05', 'resolved'), ('06-08', 'reopened')], '06-11')):
            found = see(WAITING + later, '06-15')
            self.assertEqual((task(found), has_no_effect(found)), (('overdue', due), False))

    def test_lateness_is_measured_against_the_original_date(self):
        found = see(WAITING + [('06-17', 'resolved')], '07-01')
        self.assertEqual(str(found.table('stages').rows[-1]['due']), '2026-06-08')
        self.assertIn('met-late', [clock.state for clock in found.clocks])

    def test_going_back_restarts_the_stage(self):
        up = ESCALATED + [('06-10', 'escalated')]
        back = up + [('06-15', 'escalated', {'to': 'model-line-managers'})]
        for area in OURS, KENT:
            for events, due in ((back, '06-18'), (back + [('06-16', 'escalated')], '06-23'),
                                (up + [('06-15', 'escalated', {'to': 'model-practitioners'})], '06-17')):
                self.assertEqual(task(see(events, '06-16', area)), ('due', due))
        self.assertEqual([str(row['due'])[5:] for row in see(back, '06-16').table('stages').rows],
                         ['06-03', '06-08', '06-17', '06-18'])


class RapidReview(unittest.TestCase):
    def test_the_national_date_never_moves(self):
        for area in KENT, OURS:
            found = see(NOTIFIED + agree('06-15', '07-10', SENT), '07-01', area)
            self.assertEqual(task(found, SENT), ('overdue', '06-25'))
            self.assertIn('10 Jul', next(item.to_do_label for item in found.checklist if item.id == SENT))

    def test_a_shorter_local_date_moves_unless_there_is_a_new_concern(self):
        events = NOTIFIED + agree('06-15', '06-23', SENT)
        self.assertEqual(task(see(events, '06-22'), SENT), ('due', '06-23'))
        events += [('06-19', 'facts', {'person_posing_a_risk': True})]
        self.assertEqual(task(see(events, '06-22'), SENT), ('overdue', '06-18'))

    def test_the_notification_takes_no_date(self):
        found = see(NOTIFIED[:1] + agree('06-02', '07-01', 'notification-sent'), '06-10')
        self.assertEqual((task(found, 'notification-sent'), has_no_effect(found)), (('overdue', '06-08'), True))


class RecurringDuty(unittest.TestCase):
    OPENED = [('04-01', 'opened')]

    def test_only_this_round_moves(self):
        held = [('11-20', 'duty-done', {'duty': 'conference'})]
        for step in 'conference', 'conference/1':
            events = self.OPENED + agree('09-15', '12-01', step)
            self.assertEqual(task(see(events, '11-02'), 'conference'), ('due', '12-01'))
            after = see(events + held, '11-23')
            self.assertEqual(task(after, 'conference'), task(see(self.OPENED + held, '11-23'), 'conference'))
            self.assertFalse(has_no_effect(after))

    def test_the_next_quarter_inherits_nothing_from_a_missed_one(self):
        events = self.OPENED + agree('06-15', '07-20', 'subgroup-reports')
        self.assertEqual([task(see(events, day), 'subgroup-reports')[1] for day in ('06-16', '07-10', '11-02')],
                         ['07-20', '07-20', ''])

    def test_the_yearly_report_stays_overdue(self):
        found = see(self.OPENED + agree('09-15', '12-01', 'yearly-report'), '10-10')
        self.assertEqual(task(found, 'yearly-report/'), ('overdue', '09-30'))
        self.assertIn('1 Dec', ' '.join(found.summary.notices))


class RestatedNationalDate(unittest.TestCase):
    def test_it_stays_although_the_area_cites_its_own_arrangements(self):
        for area, year, events, step in (('stockport', 2021, NOTIFIED, SENT), ('salford', 2023, NOTIFIED, SENT),
                                         ('salford', 2025, [('06-01', 'opened')], 'annual-report/1')):
            with self.subTest(area=area, step=step):
                kind = 'incident' if step == SENT else 'partnership'
                record = safeguard.Area.open(area, now='2026-12-31').create(kind)
                for day, name in events:
                    record.add(name, at=f'{year}-{day}')
                before = task(record.evaluate(f'{year}-10-10'), step)
                record.add('redated', at=f'{year}-06-10', step=step, due=f'{year}-12-01', reason=REASON)
                self.assertEqual(task(record.evaluate(f'{year}-10-10'), step), ('overdue', before[1]))


class Letter(unittest.TestCase):
    def test_it_gives_the_reason_for_the_open_risk_only(self):
        text = letter(ESCALATED + [('06-04', 'at-risk', {'reason': 'No bed tonight.'}), ('06-05', 'at-risk-ended'),
                                   ('06-15', 'at-risk', {'reason': 'Release is tomorrow.'})])
        self.assertIn('Release is tomorrow.', text)
        self.assertNotIn('No bed tonight.', text)

    def test_it_carries_forward_the_latest_challenge_and_request(self):
        text = letter([('06-01', 'raised', {**RAISED[0][2], 'challenge': 'First view.', 'wanted': 'A new plan.'}),
                       ('06-03', 'escalated', {'challenge': 'Second view.'}),
                       ('06-10', 'escalated', {'reason': 'No agreement.'})])
        opening = text[:text.index('History so far')]
        self.assertEqual([part in opening for part in ('First view.', 'Second view.', 'A new plan.')],
                         [False, True, True])


if __name__ == '__main__':
    unittest.main()
