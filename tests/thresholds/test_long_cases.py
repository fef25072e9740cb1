# SPDX-License-Identifier: LGPL-2.1-or-later
"""A long case has like reports and tasks dealt with together. Each must still get its own answer."""
import unittest
from datetime import date, timedelta

import safeguard

AREA = safeguard.Area.open('kent', now='2026-12-01')
NO = dict.fromkeys(['immediate_danger', 'abuse', 'sexual_abuse', 'self_harm', 'exploitation', 'radicalisation'], 'no')
MANY = 40


class Case:
    def __init__(self, keeper):
        self.record, self.day = AREA.create('concern'), date(2025, 3, 3)
        self.add('facts', record_keeper=keeper, date_of_birth='2012-02-01')

    def add(self, event, days=1, **fields):
        self.day += timedelta(days)
        return self.record.add(event, at=str(self.day), **fields)

    @property
    def result(self):
        return self.record.evaluate(at=f'{self.day}T23:00')

    def list_open(self, step):
        checklist = self.result.checklist
        assert checklist
        return [item.id for item in checklist if item.id.split('@')[0] == step and item.state in ('due', 'overdue')]


class LongCases(unittest.TestCase):
    def test_a_decision_answers_only_the_report_that_it_names(self):
        for left in 0, MANY // 2, MANY - 1:
            case = Case('social-worker')
            reports = [case.add('facts', **{**NO, 'abuse': 'yes'}) for _ in range(MANY)]
            for report in reports[:left] + reports[left + 1:]:
                case.add('strategy-discussion', covers=[report])
                case.add('facts', **NO)
            self.assertEqual(case.list_open('strategy-discussion'), [f'strategy-discussion@{reports[left]}'])

    def test_an_answer_that_counts_reaches_every_report(self):
        def list_referrals(n_forms, answer):
            case = Case('safeguarding-lead')
            for number in range(n_forms):
                case.add('facts', **{**NO, 'neglect': 'yes', 'exploitation': 'unknown' if number % 2 else 'no'})
            case.add('facts', reporter='safeguarding-lead', significant_harm=answer, likely_significant_harm=answer)
            return case.list_open('refer')

        for n_forms in 2, MANY:
            self.assertTrue(list_referrals(n_forms, 'unknown'))
            self.assertEqual(list_referrals(n_forms, 'no'), [])

    def test_danger_shows_after_many_endings(self):
        case = Case('social-worker')
        for _ in range(MANY):
            case.add('facts', **{**NO, 'immediate_danger': 'yes'})
            self.assertTrue(case.result.summary.danger)
            case.add('immediate-danger-ended')
            self.assertFalse(case.result.summary.danger)

    def test_a_warning_returns_only_within_a_month_of_each_closure(self):
        def close(case):
            case.add('referral-decided')
            case.add('child-seen')
            case.add('assessment-completed')
            case.add('case-closed', approved_by='Team manager', reason='The child is safe')

        case = Case('social-worker')
        usual = case.result.summary.tell_family
        report = case.add('sexual-abuse')
        warning = case.result.summary.tell_family
        self.assertNotEqual(warning, usual)
        case.add('referral-received')
        case.add('report-decided', covers=[report], outcome='already-known', by='social worker',
                 approved_by='Team manager', reason='Checked')
        for _ in range(3):
            close(case)
            self.assertNotEqual(case.result.summary.tell_family, warning)
            case.add('referral-received', days=10)
            self.assertEqual(case.result.summary.tell_family, warning)
        close(case)
        case.add('referral-received', days=40)
        self.assertNotEqual(case.result.summary.tell_family, warning)

    def rule_out(self, **fields):
        case = Case('safeguarding-lead')
        report = case.add('facts', **fields)
        case.add('report-decided', covers=[report], outcome='no-harm', by='social worker', approved_by='Team manager',
                 reason='Checked')
        return case, report

    def test_a_no_that_came_before_a_reopening_does_not_count_when_it_is_repeated(self):
        answer = {'reporter': 'safeguarding-lead', 'significant_harm': 'no', 'likely_significant_harm': 'no'}
        for is_repeated in False, True:
            case, report = self.rule_out(neglect='yes')
            if is_repeated:
                case.add('facts', **answer)
            case.add('step-reopened', step=f'refer@{report}')
            case.add('facts', **answer)
            self.assertEqual(case.list_open('refer'), [f'refer@{report}'])
            self.assertEqual(bool(case.list_open('begin-early-help')), not is_repeated)

    def test_a_no_that_came_before_danger_ended_does_not_lift_the_warning_when_it_is_repeated(self):
        case, _ = self.rule_out(immediate_danger='yes')
        case.add('facts', signs_of_harm='no')
        case.add('facts', immediate_danger='no')
        case.add('facts', signs_of_harm='no')
        self.assertEqual(case.result.summary.tell_family, 'not-first')

    def test_a_thousand_switches_are_the_limit(self):
        case = Case('safeguarding-lead')
        for _ in range(1000):
            case.add('facts', days=0, abuse='no')
            case.add('facts', days=0, abuse='unknown')
        case.add('facts', abuse='unknown', self_harm='no')
        with self.assertRaises(safeguard.Error) as raised:
            case.add('facts', self_harm='unknown', neglect='yes')
        self.assertEqual(raised.exception.code, 'too-large')
        case.add('facts', neglect='yes')
        case.add('facts', self_harm='unknown', immediate_danger='yes')
        self.assertTrue(AREA.load(case.record.to_json()).evaluate().summary.danger)

    def test_a_feed_loses_no_row_to_the_limit(self):
        rows = [{'id': f'row-{number}', 'type': 'facts', 'abuse': 'unknown' if number % 2 else 'no',
                 'at': f'{date(2025, 3, 3) + timedelta(number // 10)}T{10 + number % 10}:00'} for number in range(2004)]
        rows[-1]['neglect'] = 'yes'
        record = AREA.create('concern')
        self.assertNotIn('rejected', [row['outcome'] for row in record.sync(rows).rows])
        self.assertEqual(len(record.events), len(rows))


if __name__ == '__main__':
    unittest.main()
