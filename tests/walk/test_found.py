# SPDX-License-Identifier: LGPL-2.1-or-later
"""Short histories that once broke an invariant. The usual seeds do not reach them."""
import importlib
import unittest
from datetime import date

from history import HERE, History, OPEN, Setting
from invariants import INVARIANTS
from user import NOT_HELD

CHESHIRE, SALFORD, RUTLAND = Setting('cheshire-west-and-chester'), Setting('salford'), Setting('rutland')
LIMITS, ADOPTED = Setting('rutland', overlay='limits.yaml'), Setting('rutland', overlay='adopted.yaml')
STOCKPORT_2019 = Setting('stockport', date(2019, 10, 1))
REFERRED = 'referred-to-practice-review-sub-group'
FOUND = {
    'a process can reach its end': [
        (SALFORD, 'incident', f'authority-aware 2026-12-04, notification-sent 2026-12-11, {REFERRED} 2026-12-17'),
        (SALFORD, 'incident', f'{REFERRED} 2026-11-25')],
    'what the headline asks for is a next step': [
        (SALFORD, 'incident', 'authority-aware 2022-09-04, council-involved 2022-09-04 council=Leeds, '
         f'local-review-commissioned 2022-09-06, notification-sent 2022-09-08, {REFERRED} 2022-09-09'),
        (CHESHIRE, 'incident', 'authority-aware 2020-01-25, local-review-published 2020-01-29, '
         'report-sent-before-publication 2020-01-30, notification-sent 2020-01-31')],
    'an offered step is not a breach': [
        (RUTLAND, 'incident', 'authority-aware 2026-11-13, facts 2026-11-20 child-seriously-harmed=yes, '
         'notification-sent 2026-12-08, facts 2027-01-06 child=B, review-closed 2027-01-19')],
    'a national duty never silently disappears': [
        (SALFORD, 'incident', 'authority-aware 2022-08-11, facts 2022-08-11 child-seriously-harmed=yes in-area=yes '
         f'abuse-or-neglect-known-or-suspected=yes, action-plan-agreed 2022-08-27, {REFERRED} 2022-09-24, '
         'local-review-decided 2022-10-16')],
    'entry order does not matter': [
        (RUTLAND, 'incident', 'authority-aware 2026-12-15, local-review-decided 2027-01-02, '
         'rapid-review-sent 2027-01-24, no-review-decided 2027-02-21, panel-answered 2027-03-03, '
         'no-review-decided 2027-03-17'),
        (RUTLAND, 'incident', 'authority-aware 2026-12-31, imported 2027-01-10 stage=with-the-panel')],
    'saving and loading changes nothing': [
        (Setting('stockport'), 'incident', 'authority-aware 2026-12-01, notification-sent 2026-12-02, '
         'attended 2026-12-15 person=K agency=police as=substitute authority=no')],
    'a late entry never lowers the response': [
        (RUTLAND, 'incident', 'authority-aware 2026-12-14, rapid-review-sent 2026-12-26, '
         'facts 2026-12-26 child-seriously-harmed=yes, notification-sent 2027-01-04'),
        (RUTLAND, 'incident', 'authority-aware 2026-10-24, facts 2026-10-26 child-died=yes looked-after=yes, '
         'facts 2026-12-08 child=B child-died=yes, facts 2026-12-20 child=B looked-after=yes'),
        (Setting('leeds'), 'concern', 'facts 2026-11-02 record-keeper=teacher child-protection-plan=yes, '
         'imported 2026-09-06 stage=child-in-need-plan, transferred 2026-11-06 to=kent')],
    'recording a checklist item completes it': [
        (STOCKPORT_2019, 'incident', 'notification-sent 2019-12-21, rapid-review-sent 2019-12-22, '
         'referral-received 2020-01-11')],
    'a concern closes and a new report opens it': [
        (Setting('devon'), 'concern', 'facts 2027-02-12 record-keeper=parent privately-fostered=yes, '
         'facts 2027-02-12 record-keeper=social-worker, facts 2027-02-13 forced-marriage=yes')],
    'a calendar event is cancelled when it ends': [
        (RUTLAND, 'incident', 'authority-aware 2027-02-18, local-review-decided 2027-03-05, '
         'report-sent-before-publication 2027-03-23'),
        (Setting('norfolk'), 'dispute', 'at-risk 2026-12-07, raised 2026-12-08 kind=conference-decision')],
    'repeating an event never clears an overdue duty': [
        (LIMITS, 'dispute', 'raised 2026-10-25, escalated 2026-10-24, decided 2026-11-11')],
    'nothing that is done is still asked for': [
        (CHESHIRE, 'concern', 'facts 2020-01-29 record-keeper=police-officer health-or-development-impaired=yes, '
         'referral-decided 2020-02-04')],
    'text has no ids or broken english': [
        (STOCKPORT_2019, 'incident', 'notification-sent 2019-12-21, referral-received 2020-01-11')],
    'a notifiable incident is notified or due': [
        (Setting('kent'), 'incident', 'authority-aware 2027-01-14, facts 2027-01-20 child-seriously-harmed=yes '
         'in-area=yes abuse-or-neglect-known-or-suspected=yes, panel-answered 2027-02-07 outcome=disagrees'),
        (RUTLAND, 'incident', 'authority-aware 2027-01-14, panel-answered 2027-02-07 outcome=agrees')],
    'an item ends for a reason': [
        (RUTLAND, 'partnership', 'opened 2026-12-06, '
         'appointed 2026-12-20 post=partnership-chair person=Brown agreed-by-the-leads=no, '
         'appointed 2027-01-02 post=partnership-chair person=Brown'),
        (CHESHIRE, 'incident', 'authority-aware 2019-12-01, review-closed 2019-12-14, notification-sent 2019-12-17, '
         'rapid-review-sent 2019-12-20'),
        (ADOPTED, 'dispute', 'raised 2026-10-10, escalated 2026-10-12, escalated 2026-10-13'),
        (CHESHIRE, 'concern', 'facts 2027-01-13, imported 2026-11-16 stage=child-in-need-plan'),
        (SALFORD, 'concern', 'facts 2019-11-01 record-keeper=social-worker, imported 2019-09-16 stage=assessment'),
        (Setting('manchester'), 'concern', 'facts 2026-10-16 unaccompanied-asylum-seeker=yes, '
         'contact-received 2026-10-13'),
        (ADOPTED, 'dispute', 'raised 2027-02-21 kind=between-partners, escalated 2027-02-25, '
         'imported 2027-02-25 stage=model-partners-meet, decided 2027-02-23'),
        (Setting('leeds'), 'partnership', 'opened 2026-10-12, appointed 2026-10-28 post=police-lead person=Brown, '
         'appointed 2026-10-29 post=police-lead person=Adams, appointed 2026-10-29 post=police-lead person=Brown'),
        (SALFORD, 'incident', 'authority-aware 2020-02-15, put-on-hold 2020-02-20 waiting-for=inquest, '
         'put-on-hold 2020-02-17 waiting-for=inquest'),
        (SALFORD, 'concern', 'facts 2026-10-04, strategy-discussion 2026-10-05, '
         'imported 2026-08-06 stage=child-protection-plan'),
        (SALFORD, 'incident', 'authority-aware 2026-12-04, imported 2026-12-10 stage=local-review, '
         'learning-review-decided 2026-12-18'),
        (LIMITS, 'dispute', 'raised 2026-12-30, imported 2027-01-10 stage=partners, escalated 2027-01-10'),
        (LIMITS, 'dispute', 'raised 2027-01-09, escalated 2027-01-09, escalated 2027-01-09, '
         'escalated 2027-01-22 to=mediation, escalated 2027-02-01, escalated 2027-01-31'),
        (ADOPTED, 'dispute', 'raised 2027-01-27, escalated 2027-01-29, decided 2027-02-03'),
        (SALFORD, 'process', 'opened 2022-08-01 process=review-of-practice, outcomes-reviewed 2022-08-05, '
         'difference-determined 2022-08-06'),
        (SALFORD, 'process', 'opened 2022-09-05 process=board-agreement, '
         'agreement-drafted 2022-09-06 boards=Adults;Families, agreement-signed 2022-09-03'),
        (SALFORD, 'incident', 'authority-aware 2026-11-18, local-review-decided 2026-12-19, '
         'step-done 2026-12-21 step=local-review-announced, no-review-decided 2026-12-21, '
         'local-review-decided 2027-01-05, no-review-decided 2027-01-21'),
        (RUTLAND, 'risk', 'raised 2027-01-30, escalated 2027-01-28'),
        (RUTLAND, 'risk', 'raised 2027-01-07 likelihood=5 impact=5, scored 2027-01-04 likelihood=5 impact=5')],
}


def make_history(setting, kind, text):
    events = [event.split() for event in text.split(', ')]
    history = History(setting, kind, date.fromisoformat(max(event[1] for event in events))).later(1)
    for act, day, *fields in events:
        history = history.add(act, {'at': day, **dict(field.split('=') for field in fields)})
    return history


class FoundTest(unittest.TestCase):
    def test_each_history(self):
        for subject in ('checklist', 'forms', 'histories', 'meetings', 'views'):
            importlib.import_module(f'about_{subject}')
        rules = {rule.name: rule for rule in INVARIANTS}
        subjects = [importlib.import_module(path.stem).FOUND for path in sorted(HERE.glob('found_*.py'))]
        for name, cases in (pair for found in (FOUND, *subjects) for pair in found.items()):
            for setting, kind, text in cases:
                with self.subTest(text):
                    self.assertEqual(rules[name].faults(make_history(setting, kind, text)), {})

    def test_a_referral_after_the_notification_does_not_start_the_timescales(self):
        late, aware = (make_history(RUTLAND, 'incident', f'{first}notification-sent 2026-11-03, '
                                    'referral-received 2026-11-10') for first in ('', 'authority-aware 2026-11-03, '))
        self.assertEqual([(clock.id, clock.due) for clock in late.result.due],
                         [(clock.id, clock.due) for clock in aware.result.due])
        self.assertEqual([item.id for item in late.result.checklist
                          if item.act == 'notification-sent' and item.state in OPEN], [])

    def test_a_hold_stays_explained_after_an_earlier_entry(self):
        step = 'hold-explained/inquest@w2'
        history = make_history(SALFORD, 'incident', 'authority-aware 2026-11-02, '
                               f'put-on-hold 2026-11-10 waiting-for=inquest, step-done 2026-11-11 step={step}, '
                               'put-on-hold 2026-11-06 waiting-for=inquest')
        self.assertEqual([(item.id, item.state) for item in history.result.checklist
                          if item.id.startswith('hold-explained')], [(step, 'done')])

    def test_imports_that_lack_events(self):
        for subject in ('checklist', 'views'):
            importlib.import_module(f'about_{subject}')
        for stage, days in ('child-protection-plan', 1), ('looked-after', 40):
            history = History(RUTLAND, 'concern', date(2026, 11, 1))
            history = history.add('facts', {'at': '2026-09-01', 'record-keeper': 'social-worker', 'age': '8'})
            history = history.add('imported', {'at': '2026-09-01', 'stage': stage, 'not-held': NOT_HELD}).later(days)
            for rule in INVARIANTS:
                if 'concern' in rule.kinds and rule.share >= 0.1:
                    with self.subTest(rule.name, stage=stage):
                        self.assertEqual(rule.faults(history).keys() - {'skipped'}, set())


if __name__ == '__main__':
    unittest.main()
