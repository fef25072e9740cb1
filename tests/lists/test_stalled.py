# SPDX-License-Identifier: LGPL-2.1-or-later
"""A list asks about an open record in which nothing has been entered for 3 months."""
import json
import unittest
from datetime import date

import safeguard
from support import AREA, DOOR, NOW, FolderTest, late_concern, run, stalled_risk

SCHOOL = {'record-keeper': 'safeguarding-lead', 'age': 9}
SOCIAL_CARE = {'record-keeper': 'social-worker', 'age': 4}
OVERLAY = ('safeguard-pack: 1\nid: kent-waits\noverlays: kent\ntitle: Our waits\n'
           'in-force: {from: 2026-01-01}\nrecord-steps: %s\n')


def make(kind, typed, *events):
    """Each event is a type, or a type and its fields."""
    record = safeguard.Area.open('kent', now=f'{typed}T12:00').create(kind, 'X1')
    for event in events:
        record.add(*([event] if isinstance(event, str) else event))
    return record


def list_rows(record, day, packs=None):
    """For each row that asks for a check, the first open task that it names, or None."""
    area = safeguard.Area.open('kent', now=f'{day}T12:00', packs=packs)
    rows = area.list_due([record])
    return [next((task['checklist_id'] for task in rows if task['checklist_id'] and task['name'] in row['name']), None)
            for row in rows if row['state'] == 'check']


class Stalled(FolderTest):
    def test_the_wait_is_three_months(self):
        self.assertEqual(list_rows(stalled_risk(), '2026-09-01'), [])
        self.assertEqual(list_rows(stalled_risk(), '2026-09-02'), ['scored'])

    def test_it_counts_from_when_the_entry_was_typed(self):
        record = make('risk', '2026-06-01', ('raised', {'what': 'Staff', 'owner': 'police', 'at': '2025-01-06'}))
        self.assertEqual(list_rows(record, '2026-09-01'), [])
        self.assertEqual(list_rows(record, '2026-09-02'), ['scored'])

    def test_only_a_date_that_is_still_in_the_future_stops_the_row(self):
        for mend in 'correct', 'retract':
            record = make('risk', '2026-06-01', ('raised', {'what': 'Staff', 'owner': 'police'}))
            mistyped = record.add('note', text='The board has been told.', at='2027-06-01')
            self.assertNotIn('scored', list_rows(record, '2026-09-02'))
            getattr(record, mend)(mistyped, 'Wrong year', {'at': '2026-06-01'} if mend == 'correct' else {})
            self.assertEqual(list_rows(record, '2026-09-01'), [])
            self.assertEqual(list_rows(record, '2026-09-02'), ['scored'])

    def test_a_new_entry_restarts_the_wait(self):
        record = AREA.load(stalled_risk().to_json())
        record.add('note', text='The board has been reminded.')
        self.assertEqual(list_rows(record, '2027-01-04'), [])

    def test_the_panel_is_left_waiting_for_information(self):
        then = {'at': '2025-02-03'}
        facts = {'child-seriously-harmed': True, 'abuse-or-neglect-known-or-suspected': True, 'in-area': True}
        record = make(
            'incident', '2025-03-14', ('authority-aware', then), ('facts', {**then, **facts}),
            *(('immediate-action-done', {**then, 'action': one}) for one in ('strategy-discussion', 'other-children')),
            ('notification-sent', {'at': '2025-02-05'}),
            *((one, {'at': '2025-02-20'})
              for one in ('rapid-review-convened', 'no-review-decided', 'rapid-review-sent')),
            ('panel-answered', {'at': '2025-03-13', 'outcome': 'more-information'}))
        self.assertEqual(list_rows(record, '2025-12-15'), ['more-information-sent@e9'])

    def test_a_ticked_decision_does_not_hide_an_open_case(self):
        then = {'at': '2025-03-03'}
        record = make('concern', '2025-04-02', ('facts', {**then, **SOCIAL_CARE, 'significant-welfare-concern': True}),
                      ('referral-received', then), ('referral-decided', then), ('child-seen', then),
                      ('assessment-completed', {'at': '2025-04-01'}))
        for item in record.evaluate().checklist:
            if item.act == 'step-done' and item.state == 'due':
                record.add('step-done', step=item.id)
        self.assertEqual(list_rows(record, '2025-12-01'), [None])

    def test_a_referrer_has_its_own_task_after_the_referral_is_accepted(self):
        facts = {'record-keeper': 'nurse', 'unborn-child': True, 'expected-birth': '2026-06-02'}
        record = make('concern', '2026-02-02', ('facts', {**facts, 'significant-harm': True}), 'referral-sent',
                      ('step-done', {'step': 'tell-lead@e1'}), 'referral-decided')
        self.assertEqual(list_rows(record, '2026-06-20'), ['record-birth@e1'])

    def test_records_that_need_no_check(self):
        pledge = {'from': 'police', 'pence': 900}
        for name, record in {
            'it is already overdue': late_concern(),
            'it is empty': make('risk', '2026-06-01'),
            'social care never had it': make('concern', '2026-06-01', ('facts', SCHOOL), ('note', {'text': 'No kit'})),
            'a school waits for social care': make(
                'concern', '2026-06-01', ('facts', {**SCHOOL, 'significant-welfare-concern': True}), 'referral-sent',
                'referral-decided'),
            'nothing is owed': make('fund', '2026-06-01', ('pledged', pledge), ('received', pledge)),
            'a date is ahead': make('risk', '2026-06-01', ('raised', {
                'what': 'Staff', 'owner': 'police', 'likelihood': 1, 'impact': 2, 'review-on': '2027-03-31'})),
        }.items():
            with self.subTest(name):
                self.assertEqual(list_rows(record, '2027-03-01'), [])

    def test_the_overview_panel_has_a_year(self):
        record = make('process', '2025-03-03', ('opened', {'process': 'child-death-review'}), 'child-death-known',
                      'joint-response-not-needed', 'child-death-form-sent', 'family-supported', 'review-meeting-held',
                      'analysis-form-sent')
        self.assertEqual(list_rows(record, '2026-03-03'), [])
        self.assertEqual(list_rows(record, '2026-03-04'), ['panel-reviewed'])

    def test_it_comes_last_and_is_not_urgent(self):
        alone = AREA.list_due([stalled_risk()])
        self.assertFalse(alone.incomplete)
        self.assertNotIn(alone.answer['summary']['urgency'], ('now', 'today'))
        records = [stalled_risk(), late_concern()]
        for owner in None, 'police', 'health':
            answer = DOOR.ask('diary', inputs=[json.loads(one.to_json()) for one in records], at=NOW,
                              with_tables=True, **({'owner': owner} if owner else {}))
            [warning], rows = answer['warnings'], answer['tables'][0]['rows']
            self.assertEqual((warning['stalled'], warning['row'], warning['message']),
                             (True, len(rows), rows[-1]['name']))

    def test_the_command_prints_it_under_its_own_heading(self):
        folder = self.write({'r.json': stalled_risk(), 'c.json': late_concern()})
        for options in (), ('--explain',):
            done = run('show', folder, '--at', NOW, *options)
            self.assertEqual((done.returncode, done.stderr), (0, ''))
            self.assertRegex(done.stdout, r'(?s)C1.*\nRecords that may have stalled\n  R1: ')

    def test_an_overlay_changes_the_wait(self):
        def write(wait):
            return self.write({'waits.yaml': OVERLAY % f'{{common: {{stalled: {{stalls-after: {wait}}}}}}}'})

        self.assertEqual(list_rows(stalled_risk(), '2026-06-15', packs=write('2 weeks')), [])
        self.assertEqual(list_rows(stalled_risk(), '2026-06-16', packs=write('2 weeks')), ['scored'])
        self.assertEqual(list_rows(stalled_risk(), '2027-06-16', packs=write('none')), [])
        self.assertEqual(list_rows(stalled_risk(), '2026-09-02', packs=write('a while')), ['scored'])
        for wait, status in ('2 weeks', 0), ('a while', 1):
            self.assertEqual(run('policy', 'check', write(wait) / 'waits.yaml').returncode, status)


class Pressing(FolderTest):
    def list_today(self, record, day, packs=None):
        area = safeguard.Area.open('kent', now=f'{day}T12:00', packs=packs)
        return {row['checklist_id'].split('/')[0] for row in area.list_due([record]) if row['state'] == 'today'}

    def test_a_vote_to_notify_the_national_panel(self):
        """Five working days after Monday 7 October 2019 is the next Monday."""
        def open_area(day):
            return safeguard.Area.open('cheshire-west-and-chester', now=f'{day}T12:00')

        def list_states(day):
            rows = open_area(day).list_due([record])
            return [row['state'] for row in rows if row['checklist_id'] == 'notify-panel/vote']

        record, partners = open_area('2019-10-07').create('meeting'), ('local-authority', 'health', 'police')
        record.add('opened', body='executive')
        for agency in partners:
            record.add('attended', person=f'Member for {agency}', agency=agency)
        record.add('vote', dict.fromkeys(partners, 'yes'), decision='notify-serious-incident', id='vote')
        self.assertEqual([list_states(day) for day in ('2019-10-11', '2019-10-15', '2020-03-02')],
                         [['due'], ['today'], ['today']])
        self.assertEqual(record.evaluate(at='2019-10-11T12:00').next_change.date(), date(2019, 10, 14))
        record.add('step-done', step='notify-panel/vote')
        self.assertEqual(list_states('2019-10-15'), [])

    def test_a_pledge_that_is_unpaid_when_its_year_ends(self):
        pledge = {'from': 'police', 'pence': 900}
        record = make('fund', '2026-06-01', ('pledged', pledge))
        self.assertEqual(self.list_today(record, '2027-03-31'), set())
        self.assertEqual(self.list_today(record, '2027-04-01'), {'contribution-requested', 'received'})
        self.assertEqual(self.list_today(record, '2029-04-01'), {'contribution-requested', 'received'})
        self.assertEqual(record.evaluate(at='2027-03-31T12:00').next_change.date(), date(2027, 4, 1))

        packs = self.write({'waits.yaml': OVERLAY % '{fund: {received: {chased-after: 2 months}}}'})
        self.assertEqual(self.list_today(record, '2027-05-31', packs), set())
        self.assertIn('received', self.list_today(record, '2027-06-01', packs))
        area = safeguard.Area.open('kent', now='2027-04-10T12:00', packs=packs)
        self.assertEqual(area.load(record.to_json()).evaluate().next_change.date(), date(2027, 6, 1))

        record.add('received', pledge)
        self.assertEqual(self.list_today(record, '2027-04-01'), set())


if __name__ == '__main__':
    unittest.main()
