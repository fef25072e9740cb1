# SPDX-License-Identifier: LGPL-2.1-or-later
"""The checklists of a meeting, a fund and an audit, from the first entry to the last."""
import json
import random
import pathlib
import tempfile
import unittest
from datetime import date

from safeguard import Area, Door
from results import not_empty

PARTNERS = ('local-authority', 'health', 'police')


def items(record, at=None):
    return {item.id: item for item in not_empty(record.evaluate(at)).checklist}


def steps(record, at=None):
    return [step.checklist_id for step in not_empty(record.evaluate(at)).summary.steps]


def meeting_of(agencies, start='2026-11-10', body='executive'):
    record = Area.open('rutland', now='2026-11-11').create('meeting')
    record.add('opened', at=start, body=body)
    for agency in agencies:
        record.add('attended', at='2026-11-10', person=agency, agency=agency)
    return record


class Meeting(unittest.TestCase):
    def test_a_late_entry_ends_the_step_for_the_quorum(self):
        record = meeting_of(PARTNERS[:2])
        self.assertEqual((steps(record), record.evaluate().status), (['quorum'], 'open'))
        record.add('attended', at='2026-11-10', person='p3', agency='police')
        self.assertEqual((items(record)['quorum'].state, record.evaluate().status), ('not-needed', 'closed'))

    def test_the_step_for_the_quorum_confirms_no_vote(self):
        record = meeting_of(PARTNERS[:2])
        vote = dict(at='2026-11-10', decision='commission-local-review', council='yes', health='yes', police='yes')
        record.add('vote', id='v1', **vote)
        record.add('step-done', step='quorum')
        self.assertEqual(steps(record), ['confirm-decision/v1'])
        record.add('vote', id='v2', **vote)
        self.assertEqual(steps(record), ['confirm-decision/v1', 'confirm-decision/v2'])

    def test_each_vote_to_notify_stays_open_until_it_is_done(self):
        record = meeting_of(PARTNERS)
        record.add('vote', id='v1', at='2026-11-10', decision='notify-serious-incident', council='yes')
        self.assertEqual([clock.due_day for clock in record.evaluate().due], [date(2026, 11, 17)])
        self.assertEqual(items(record, '2026-11-18')['notify-panel/v1'].state, 'due')
        record.add('step-done', step='notify-panel/v1')
        self.assertEqual(record.evaluate('2026-11-18').status, 'closed')
        record.add('vote', id='v2', at='2026-11-10', decision='notify-serious-incident', council='yes')
        self.assertEqual(steps(record), ['notify-panel/v2'])

    def test_an_old_vote_on_notifying_is_a_check_and_not_a_missed_duty(self):
        for ballots, step in (({'council': 'yes'}, 'notify-panel/v1'), ({'police': 'yes'}, 'ask-council/v1'),
                              ({'council': 'no', 'police': 'yes'}, 'challenge-decision/v1')):
            record = meeting_of(PARTNERS)
            record.add('vote', id='v1', at='2026-11-10', decision='notify-serious-incident', **ballots)
            self.assertEqual(items(record, '2026-11-17')[step].urgency, 'today')
            later = record.evaluate('2026-11-18')
            self.assertEqual((steps(record, '2026-11-18'), later.summary.urgency, len(later.due)), ([step], 'today', 0))

    def test_the_vote_request_and_the_minutes_follow_the_checklist(self):
        def views():
            answer = Door().ask('vote', input=json.loads(record.to_json()), at='2026-11-11')
            return ([step['checklist_id'] for step in answer['summary']['steps']],
                    b'Notify the national panel.' in record.document('minutes', 'html'))

        record = meeting_of(PARTNERS)
        record.add('vote', id='v1', at='2026-11-10', decision='notify-serious-incident', council='yes')
        self.assertEqual(views(), (['notify-panel/v1'], True))
        record.add('step-done', step='notify-panel/v1')
        self.assertEqual(views(), ([], False))

    def test_the_step_for_the_quorum_follows_the_agenda(self):
        for movement, time, expected in (('arrived', '10:10', []), ('arrived', '11:30', ['quorum']),
                                         ('left', '10:10', ['quorum']), ('left', '11:30', [])):
            record = meeting_of(PARTNERS, '2026-11-10T10:00')
            record.add(movement, at=f'2026-11-10T{time}', by='police')
            record.add('item', at='2026-11-10T11:00', item='Training')
            self.assertEqual(steps(record), expected)
            self.assertIn(time, record.evaluate().summary.headline)

    def test_notes_do_not_grow_with_the_votes_and_end_with_their_step(self):
        record = meeting_of(PARTNERS[:2])
        ballots = dict.fromkeys(PARTNERS, 'yes')
        record.add('vote', ballots, decision='approve-budget')
        before = record.evaluate().summary
        record.add('vote', ballots, decision='approve-budget')
        self.assertEqual(record.evaluate().summary.notices, before.notices)
        record.add('vote', ballots, id='v', decision='notify-serious-incident')
        during = record.evaluate().summary
        record.add('step-done', step='notify-panel/v')
        after = record.evaluate().summary
        # The notes on how the date is counted and on not waiting for a quorum go. Caveats about sources stay.
        self.assertEqual((after.headline, len(after.notices)), (before.headline, len(during.notices) - 2))
        self.assertIn(items(record)['notify-panel/v'].done_label, str(after))

    def test_a_missing_time_is_not_mentioned_if_no_quorum_was_possible(self):
        for agencies, added in ((PARTNERS, 1), (PARTNERS[:2], 0)):
            record = meeting_of(agencies)
            before = len(record.evaluate().summary.notices)
            record.add('left', at='2026-11-10', by='health')
            record.add('arrived', at='2026-11-10', by=agencies[0])
            self.assertEqual(len(record.evaluate().summary.notices), before + added)

    def test_a_later_vote_to_notify_is_still_the_law(self):
        record = meeting_of(PARTNERS)
        for ballot in ('no', 'yes'):
            record.add('vote', dict.fromkeys(PARTNERS, ballot), id=ballot, decision='notify-serious-incident')
        self.assertEqual(steps(record), ['notify-panel/yes', 'record-reasons/no'])
        self.assertEqual((record.evaluate().summary.basis, items(record)['notify-panel/yes'].basis), ('law', 'law'))

    def test_a_step_beside_the_quorum_names_its_decision_and_owner(self):
        for ballot in ('yes', 'no'):
            record = meeting_of(PARTNERS)
            record.add('vote', decision='approve-budget', council='yes', health='yes', police=ballot)
            step, = record.evaluate().summary.steps
            self.assertIn('budget', step.act)
            self.assertTrue(step.who)

    def test_a_split_vote_is_in_the_headline_until_it_is_referred(self):
        record = meeting_of(PARTNERS)
        quorum = record.evaluate().summary.headline
        record.add('vote', id='v1', decision='approve-budget', council='yes', health='yes', police='no')
        task = items(record)['refer-decision/v1']
        self.assertEqual(record.evaluate().summary.headline, f'{task.to_do_label} {quorum}')
        record.add('step-done', step=task.id)
        self.assertEqual(record.evaluate().summary.headline, quorum)

    def test_someone_leaves_once_under_any_spelling(self):
        def notices(name):
            record = meeting_of(PARTNERS, '2026-11-10T10:00')
            record.add('left', at='2026-11-10T11:00', by='police')
            record.add('left', at='2026-11-10T11:30', by=name)
            return record.evaluate().summary.notices

        self.assertEqual(notices('Police '), notices('police'))
        self.assertNotEqual(notices('health'), notices('police'))

    def test_a_practice_review_group_is_not_the_national_panel(self):
        record = meeting_of(PARTNERS, body='practice review group')
        self.assertEqual(record.evaluate().meeting.quorate, 'yes')

    def test_a_request_counts_who_was_present_at_its_time(self):
        def ask(meeting, **more):
            answer = Door().ask('meeting', policy='rutland', model=True,
                                input={'body': 'executive', 'at': '2026-11-10T10:00', **meeting}, **more)
            return answer['result']['quorate'], [step['checklist_id'] for step in answer['summary']['steps']]

        meeting = {'present': [{'person': agency, 'agency': agency} for agency in PARTNERS],
                   'events': [{'type': 'left', 'at': '2026-11-10T11:00', 'by': 'Police '}]}
        self.assertEqual(ask(meeting), ('yes', []))
        self.assertEqual(ask(meeting, at='2026-11-12'), ('yes', []))
        self.assertEqual(ask(meeting, at='2026-11-10T11:30'), ('no', ['quorum']))
        self.assertEqual(ask({'present': []}), ('no', ['quorum']))


class Routes(unittest.TestCase):
    def test_a_file_and_a_record_get_the_same_summary(self):
        rng, door, at = random.Random(1), Door(), '2026-11-10'
        area = Area.open('rutland', now='2026-12-01')
        for verb in ('meeting', 'vote') * 20:
            # Only a file can say that nobody attended.
            agencies = rng.sample(PARTNERS, rng.randint(1 if verb == 'meeting' else 0, 3))
            if verb == 'meeting':
                record = meeting_of(agencies)
                file = {'body': 'executive', 'present': [{'person': name, 'agency': name} for name in agencies]}
            else:
                file = {'decision': rng.choice(('notify-serious-incident', 'approve-budget')),
                        'votes': {name: rng.choice(('yes', 'yes', 'no', 'abstain')) for name in agencies}}
                record = area.create('meeting')
                record.add('vote', {'at': at, 'decision': file['decision'], **file['votes']})
            day = rng.choice(('2026-11-11', '2026-11-17', '2026-11-30'))
            expected = json.loads(record.evaluate(day).to_json())['summary']
            for given in ({**file, 'at': at}, json.loads(record.to_json())):
                with self.subTest(given=given, day=day):
                    answer = door.ask(verb, input=given, policy='rutland', at=day, model=True, lapsed=True)
                    self.assertEqual(answer['summary'], expected)


class Fund(unittest.TestCase):
    def test_the_hosts_own_contribution(self):
        record = Area.open('kent', now='2026-06-10').create('fund')
        payer = {'from': 'local-authority'}
        record.add('pledged', pence=900, **payer)
        self.assertEqual(steps(record), ['received/2026-27/local-authority'])
        for heading, n_notices in (({}, 0), ({'heading': 'health-contribution'}, 1)):
            record.add('received', pence=100 + n_notices, **payer, **heading)
            self.assertEqual(len(record.evaluate().summary.other_notices), n_notices)

    def test_a_business_case_is_tested_decided_and_signed(self):
        record = Area.open('stockport', now='2011-10-03').create('fund')
        record.add('received', at='2011-04-10', from_='police', pence=1000000)
        record.add('case-submitted', id='c1', heading='projects-and-developments', pence=500000)
        acts = []
        while 'signed' not in acts and len(acts) < 20:
            step = record.evaluate().next_steps[0]
            fields = step.schema['properties']
            record.add(step.act, {name: fields[name].get('default', 'yes')
                                  for name in step.schema['required'] if name != 'at'})
            acts.append(step.act)
        self.assertEqual((set(acts[:-2]), acts[-2:]), ({'tested'}, ['decided', 'signed']))
        # Only a minor task is left, so the summary names it.
        self.assertEqual([step.partition('/')[0] for step in steps(record)], ['budgeted'])

    def test_last_years_contribution_stays_listed_when_it_is_paid(self):
        record = Area.open('rutland', now='2026-06-10').create('fund')
        record.add('pledged', at='2026-01-05', from_='police', pence=5000)
        record.add('due', at='2026-03-02', from_='police')
        self.assertEqual(steps(record), ['received/2025-26/police', 'contributions-agreed/2026-27'])
        record.add('received', id='paid', from_='police', pence=5000, year='2025-26')
        item = items(record)['received/2025-26/police']
        self.assertEqual((item.state, item.ended_by, steps(record)), ('done', 'paid', ['contributions-agreed/2026-27']))

    def test_a_promise_with_no_date_is_requested_and_then_paid(self):
        record = Area.open('rutland', now='2026-06-10').create('fund')
        record.add('pledged', from_='police', pence=5000)
        self.assertEqual(steps(record), ['contribution-requested/2026-27/police'])
        record.add('contribution-requested', from_='police')
        self.assertEqual(steps(record), ['received/2026-27/police'])

    def test_a_part_payment_leaves_the_rest_to_pay(self):
        record = Area.open('rutland', now='2026-06-10').create('fund')
        record.add('pledged', from_='police', pence=5000)
        record.add('received', from_='police', pence=2000)
        self.assertIn('remaining £30 ', items(record)['received/2026-27/police'].to_do_label)

    def test_a_funder_gets_a_letter_only_if_it_promises_a_contribution(self):
        record = Area.open('rutland', now='2026-06-10').create('fund')
        before = len(record.evaluate().documents)
        for funder in 'Lottery fund', 'police':
            record.add('received', from_=funder, pence=5000, purpose='Outreach')
        self.assertEqual(len(record.evaluate().documents), before)
        record.add('pledged', from_='Lottery fund', pence=100)
        self.assertEqual(len(record.evaluate().documents), before + 1)

    def test_the_statement_has_the_urgency_of_the_record(self):
        record = Area.open('rutland', now='2026-06-10').create('fund')
        record.add('received', from_='police', pence=5000, purpose='Outreach', spend_by='2026-07-01')
        for at, urgency in ('2026-06-11', 'by'), ('2026-07-02', 'today'):
            answer = Door().ask('fund-statement', input=json.loads(record.to_json()), at=at)
            self.assertEqual((answer['summary']['urgency'], answer['result']['income_total']), (urgency, 5000))

    def test_step_done_is_not_an_entry_in_the_accounts(self):
        record = Area.open('rutland', now='2026-06-10').create('fund')
        record.add('step-done', step='unknown')
        record.add('received', from_='police', pence=5000)
        answer = Door().ask('fund-statement', input=json.loads(record.to_json()), year='2026-27', at='2026-06-10')
        self.assertEqual(answer['result']['income_total'], 5000)


class Audit(unittest.TestCase):
    def test_many_returns_are_one_step_until_the_sign_off(self):
        record = Area.open('rutland', now='2026-06-10').create('audit')
        record.add('opened', at='2026-04-01', under='section-175')
        record.add('return-requested', at='2026-04-01', agencies=[f'School {n}' for n in range(30)], due='2026-05-29')
        self.assertEqual((steps(record), len(record.evaluate().due)), (['return-received/school-0'], 1))
        record.add('signed-off', id='end', at='2026-06-01')
        self.assertEqual(items(record)['return-received/school-29'].ended_by, 'end')
        self.assertEqual(record.evaluate().status, 'closed')
        record.add('evidence-requested', agency='School 3')
        self.assertEqual(record.evaluate().status, 'open')

    def test_the_guidance_adds_notes_but_no_standards(self):
        for under, prefix, count, note in (('section-11', 's11-', 8, 'criminal record checks'),
                                           ('section-175', 's175-', 10, 'single central record')):
            record = Area.open('rutland', now='2026-06-10').create('audit')
            record.add('opened', at='2026-04-01', under=under)
            fields = record.describe('return-received')['properties']
            self.assertEqual(sum(name.startswith(prefix) for name in fields), count)
            self.assertIn(note, fields[prefix + 'recruitment']['description'])

    def test_nothing_asks_for_grades_after_the_sign_off(self):
        record = Area.open('stockport', now='2019-11-11').create('audit')
        record.add('opened', under='section-11')
        record.add('return-requested', agencies=['police'])
        before = record.evaluate().summary.notices
        record.add('signed-off')
        self.assertEqual(len(record.evaluate().summary.notices), len(before) - 1)


def pack_with(changes):
    return json.dumps({'safeguard-pack': 1, 'id': 'own-steps', 'overlays': 'stockport',
                       'in-force': {'from': '2020-01-01'}, 'record-steps': {'fund': changes}})


def fund_with(changes):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'own-steps.yaml')
        path.write_text(pack_with(changes))
        record = Area.open('stockport', now='2020-06-10', packs=path if changes else None).create('fund')
        record.add('pledged', from_='police', pence=5000)
        return items(record)


def area_with(council, now, sections):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'own-steps.yaml')
        path.write_text(json.dumps({'safeguard-pack': 1, 'id': 'own-steps', 'overlays': council,
                                    'in-force': {'from': '2020-01-01'}, **sections}))
        return Area.open(council, now=now, packs=path)


class OwnWording(unittest.TestCase):
    def test_a_pack_names_the_lead_partners_groups(self):
        for groups, is_referred in (('board', True), ('board executive', False)):
            steps = {'meeting': {'lead-safeguarding-partners': {'groups': groups}}}
            record = area_with('rutland', '2026-11-10', {'record-steps': steps}).create('meeting')
            record.add('opened', body='executive')
            for agency in PARTNERS:
                record.add('attended', person=agency, agency=agency)
            record.add('vote', id='v1', decision='approve-budget', council='yes', health='yes', police='no')
            self.assertEqual('lead safeguarding' in items(record)['refer-decision/v1'].to_do_label, is_referred)

    def test_a_pack_says_which_steps_cover_the_whole_plan(self):
        for is_whole in (True, False):
            steps = {'checklist': {'action-plan-agreed': {'whole-plan': is_whole}}}
            record = area_with('stockport', '2020-12-01', {'reviews': steps}).create('incident')
            record.add('imported', at='2020-11-02', stage='learning-and-actions')
            record.add('action-agreed', action='A1', what='Audit', due='2021-03-01')
            self.assertEqual(items(record)['action-plan-agreed'].state == 'not-needed', is_whole)

    def test_a_pack_changes_the_order(self):
        for changes, expected in ((None, ['budgeted', 'contribution-requested', 'received']),
                                  ({'budgeted': {'order': 90}}, ['contribution-requested', 'received', 'budgeted'])):
            self.assertEqual([item.act for item in fund_with(changes).values()][1:4], expected)

    def test_the_order_must_be_a_number(self):
        for order, is_wrong in ((90, False), ('last', True)):
            issues = Door().ask('policy-check', input_text=pack_with({'budgeted': {'order': order}}))['issues']
            self.assertEqual(any(issue['severity'] == 'error' for issue in issues), is_wrong, issues)

    def test_a_pack_changes_labels_and_owners_and_nothing_else(self):
        own = fund_with({'contribution-requested': {'do': 'Invoice for {year}.', 'who': 'finance'}})
        usual = fund_with(None)
        item = own['contribution-requested/2020-21/police']
        self.assertEqual((item.to_do_label, item.who, item.name),
                         ('Invoice for 2020-21.', 'finance', usual[item.id].name))
        self.assertEqual(*([(one.id, one.state, one.urgency) for one in each.values()] for each in (own, usual)))


if __name__ == '__main__':
    unittest.main()
