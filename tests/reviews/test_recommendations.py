# SPDX-License-Identifier: LGPL-2.1-or-later
"""A recommendation is a task until it has an action or a response, and the papers follow it."""
import unittest

import safeguard
from test_papers import AREA, approved_report, cells, incident, printed_rows
from test_partners import open_area

DAY, WHAT, WORK, EVIDENCE = '2025-06-02', 'Improve the handover', 'Revise the form', 'The form is in use'


def make_records():
    records = [incident()]
    for kind, fields in ('audit', {'under': 'section-11'}), ('process', {'process': 'scrutiny'}), ('partnership', {}):
        records.append(AREA.create(kind))
        records[-1].add('opened', fields, at='2025-04-01')
    for record in records:
        record.add('recommendation-received', at=DAY, id='first', recommendation='R1', what=WHAT)
    return records


def states(record):
    return [item.state for item in record.evaluate().checklist if item.act == 'recommendation-answered']


class Recommendations(unittest.TestCase):
    def test_the_task_follows_actions_and_responses(self):
        for record in make_records():
            self.assertEqual(states(record), ['due'])
            self.assertIn('recommendation-answered', [step.act for step in record.evaluate().next_steps])
            record.add('action-agreed', at=DAY, action='A1', what=WORK, for_recommendation='r1')
            self.assertEqual(states(record), ['done'])
            record.add('action-dropped', at=DAY, action='A1', reason='It costs too much')
            self.assertEqual(states(record), ['due'])
            record.add('recommendation-answered', at=DAY, id='reply', recommendation='R1', response='Not accepted')
            self.assertEqual(states(AREA.load(record.to_json())), ['done'])
            record.retract('reply', 'Wrong record')
            self.assertEqual(states(record), ['due'])
            record.retract('first', 'Wrong record')
            self.assertEqual(states(record), [])

    def test_it_keeps_a_finished_record_open(self):
        record = make_records()[2]
        record.add('scrutiny-reported', at=DAY)
        record.add('response-agreed', at=DAY)
        self.assertEqual(record.evaluate().status, 'open')
        self.assertIn('R1', record.evaluate().summary.headline)
        record.add('recommendation-answered', at=DAY, recommendation='R1', response='Already done')
        self.assertEqual(record.evaluate().status, 'closed')

    def test_wrong_references(self):
        for record in make_records():
            for act, fields, code in (('received', {'recommendation': 'r1', 'what': WORK}, 'duplicate-id'),
                                      ('answered', {'recommendation': 'R2', 'response': WORK}, 'wrong-value')):
                with self.assertRaises(safeguard.Error) as caught:
                    record.add('recommendation-' + act, fields)
                self.assertEqual(caught.exception.code, code)
            record.correct('first', 'A typo', what=WORK)
            record.add('action-agreed', at=DAY, action='A1', what=WORK, for_recommendation='R2')
            self.assertEqual(states(record), ['due'])
            self.assertIn('not in this record', ' '.join(record.evaluate().summary.notices))

    def test_a_corrected_or_retracted_reference_is_free_again(self):
        record = make_records()[3]
        record.correct('first', 'A typo', recommendation='R2')
        record.add('recommendation-answered', recommendation='r2', response=WORK)
        record.retract(record.add('recommendation-received', recommendation='R1', what=WHAT), 'Wrong record')
        record.add('recommendation-received', recommendation='R1', what=WHAT)
        self.assertEqual(states(record), ['done', 'due'])

    def test_an_action_in_another_record(self):
        def position(*records):
            year = AREA.year(list(records))
            return sum('R1' in row['what'] for row in year.table('tasks')), len(year.table('faults'))

        for record in make_records():
            meeting = AREA.create('meeting', 'E1')
            meeting.add('opened', at=DAY, body='executive')
            meeting.add('attended', at=DAY, person='A', agency='health')
            meeting.add('action-agreed', at=DAY, id='a', action='A1', what=WORK, for_recommendation=f'{record.id}/R2')
            self.assertEqual(position(record, meeting), (1, 1))
            meeting.correct('a', 'A typo', for_recommendation=f'{record.id}/r1')
            done = meeting.add('action-completed', at='2025-09-01', action='A1', evidence=EVIDENCE)
            self.assertEqual(position(meeting, record), (0, 0))
            table = AREA.report([record, meeting], '2025-26').table('recommendation_progress')
            self.assertEqual(cells(table, 'response', 'state', 'evidence'), [(WORK, 'Completed', EVIDENCE)])
            meeting.retract(done, 'Not done')
            meeting.add('action-dropped', at='2025-09-01', action='A1', reason='It costs too much')
            self.assertEqual(position(record, meeting), (1, 0))

    def test_a_response_does_not_hide_an_action_in_another_record(self):
        record, other = make_records()[0], AREA.create('partnership', 'P9')
        other.add('action-agreed', at=DAY, action='A1', what=WORK, for_recommendation='X1/R1')
        record.add('recommendation-answered', at=DAY, recommendation='R1', response='See action P9/A1')
        self.assertEqual(states(record), ['done'])
        table = AREA.report([record, other], '2025-26').table('recommendation_progress')
        self.assertIn((WORK, 'Open'), cells(table, 'response', 'state'))

    def test_words_about_a_child_stay_in_their_record(self):
        plan = AREA.create('process')
        plan.add('opened', at=DAY, process='early-help')
        plan.add('action-agreed', at=DAY, action='A1', what=WORK, for_recommendation='X1/R1')
        table = AREA.report([make_records()[0], plan], '2025-26').table('recommendation_progress')
        self.assertEqual(cells(table, 'response', 'state'), [(None, 'Open')])

    def test_a_pack_keeps_its_own_event(self):
        area = open_area('governance: {events: {recommendation-received: '
                         '{name: Advice arrives, fields: {topic: {name: Topic, type: text}}}}}')
        record = area.create('partnership')
        record.add('recommendation-received', topic='Training')
        table = next(table for table in record.evaluate().tables if table.id == 'recommendation-received')
        self.assertEqual(len(table.rows), 1)

    def test_a_pack_keeps_its_other_name_for_an_act(self):
        for name in 'recommendation-received', 'recommendation-answered':
            area = open_area('governance: {procedures: {advice: {name: Advice, '
                             'stages: [{id: work, name: Work, holder: police}], '
                             'acts: {begun: {name: It begins, also: [opened], enters: work}, '
                             'got: {name: Advice arrives, also: [%s], closes: completed}}}}}' % name)
            record = area.create('process')
            record.add('opened', process='advice')
            record.add(name)
            self.assertEqual(record.evaluate().status, 'closed')

    def test_danger_in_a_response_is_checked(self):
        for record in make_records():
            record.add('recommendation-answered', recommendation='R1', response='The baby is not breathing')
            self.assertEqual(record.evaluate().summary.urgency, 'now')

    def test_the_papers_follow_it_to_the_evidence(self):
        for record in make_records():
            record.add('action-agreed', at=DAY, action='A1', what=WORK, for_recommendation='R1')
            record.add('action-completed', at='2026-05-01', action='A1', evidence=EVIDENCE)
            self.assertIn(['R1', WHAT, 'A1', 'Completed'], printed_rows(record.document('action-plan', 'html')))
            report = AREA.report([record], '2025-26')
            self.assertEqual(cells(report.table('recommendation_progress'), 'state', 'evidence'), [('Open', None)])
            self.assertNotIn(WHAT, report.to_html())
        for year, is_shown in ('2026-27', True), ('2027-28', False):
            rows = printed_rows(approved_report([record], year, WHAT, WORK, EVIDENCE))
            self.assertEqual([WHAT, WORK, 'Completed', EVIDENCE] in rows, is_shown)


if __name__ == '__main__':
    unittest.main()
