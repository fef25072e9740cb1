# SPDX-License-Identifier: LGPL-2.1-or-later
"""Advice assumes nothing that was not entered."""
import unittest

import safeguard


def dispute(*parties, area='salford', **fields):
    record = safeguard.Area.open(area, now='2027-01-18T12:00').create('dispute')
    record.add('raised', by=parties[0], parties=list(parties), **fields)
    return record


def risk(score):
    record = safeguard.Area.open('stockport', now='2026-09-08T12:00').create('risk')
    record.add('raised', what='Audit returns arrive late', by='quality-assurance', score=score)
    return record


def open_tasks(record):
    return {item.id: item.act for item in record.evaluate().checklist if item.state == 'due'}


class Disputes(unittest.TestCase):
    HELP = 'help for the child'

    def test_a_conference_may_have_made_no_plan(self):
        about = 'the conference decided not to make a protection plan'
        result = dispute('school', 'local-authority', area='leeds', about=about).evaluate()
        self.assertIn('decision stands', result.dispute.goes_to)
        self.assertNotIn('plan continues', result.summary.to_text())

    def test_a_schools_dispute_about_money_may_be_about_one_child(self):
        record = dispute('school', 'local-authority', about='Money')
        ruling = record.evaluate().dispute
        self.assertEqual((ruling.kind, [one.fact for one in ruling.questions]), ('between-partners', ['kind']))
        self.assertIn(self.HELP, record.evaluate().summary.to_text())
        self.assertIn(self.HELP, record.document('escalation', 'html').decode().lower())

    def test_either_answer_ends_the_question(self):
        for kind in 'between-practitioners', 'between-partners':
            record = dispute('school', 'local-authority', about='Money', area='leeds')
            record.correct('e1', 'Answers the question', kind=kind)
            ruling = record.evaluate().dispute
            self.assertEqual((ruling.kind, len(ruling.questions)), (kind, 0))

    def test_partners_are_not_asked(self):
        result = dispute('health', 'police', about='Money').evaluate()
        self.assertEqual((result.dispute.kind, len(result.dispute.questions)), ('between-partners', 0))
        self.assertNotIn(self.HELP, result.summary.to_text())


class Register(unittest.TestCase):
    """Stockport escalates a risk from 12, but its quality assurance group registers every risk."""

    def test_a_low_risk_is_registered_and_not_escalated(self):
        for event, fields in ('step-done', {'step': 'escalated@e1'}), ('escalated', {}):
            record = risk(4)
            self.assertEqual(open_tasks(record)['escalated@e1'], 'step-done')
            record.add(event, fields)
            self.assertEqual(list(open_tasks(record).values()), ['reviewed'])

    def test_a_high_risk_is_escalated(self):
        self.assertEqual(open_tasks(risk(20))['escalated@e1'], 'escalated')

    def test_a_registered_risk_is_escalated_if_it_rises(self):
        record = risk(4)
        record.add('step-done', step='escalated@e1')
        record.add('scored', score=20)
        self.assertEqual(open_tasks(record)['escalated@e3'], 'escalated')


class CareBoard(unittest.TestCase):
    def partners(self, area, day, payer='health'):
        record = safeguard.Area.open(area, now='2022-08-01').create('fund')
        record.add('pledged', at='2022-04-01', from_='health', pounds=41000)
        record.add('received', at='2022-05-01', from_=payer, pounds=41000)
        return [row['partner'].lower() for row in record.evaluate(at=day).find_table('contributions').rows]

    def test_it_is_named_from_july_2022(self):
        for area in 'stockport', 'cheshire-west-and-chester':
            self.assertIn('commissioning group', self.partners(area, '2022-06-30')[0], area)
            self.assertIn('integrated care board', self.partners(area, '2022-07-01')[0], area)

    def test_either_name_is_the_same_payer(self):
        for payer in 'the clinical commissioning group', 'CCG', 'the integrated care board':
            self.assertEqual(self.partners('stockport', '2022-08-01', payer),
                             self.partners('stockport', '2022-08-01'), payer)


class MissedYears(unittest.TestCase):
    def test_one_notice_counts_them(self):
        # The yearly report is due on each 30 September.
        expected = {'2025-10-01': [], '2026-09-30': [], '2026-10-01': ['2 years'], '2027-10-01': ['3 years']}
        for now, counts in expected.items():
            record = safeguard.Area.open('leeds', now=now).create('partnership')
            record.add('duty-done', duty='yearly-report', at='2024-09-20')
            notices = [notice for notice in record.evaluate().summary.notices if 'in a row' in notice]
            self.assertEqual(len(notices), len(counts), now)
            for notice, count in zip(notices, counts):
                self.assertIn(count, notice)


if __name__ == '__main__':
    unittest.main()
