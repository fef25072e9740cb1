# SPDX-License-Identifier: LGPL-2.1-or-later
"""A case's printed summary is short, keeps what matters, and says where its answer comes from."""
import json
import pathlib
import re
import statistics
import textwrap
import unittest
from datetime import date, timedelta

import safeguard
from test_case_duties import Case, assessed, on_plan


def count_rows(summary):
    """On a terminal of 80 columns, where the command gives a label 10 of them."""
    lines = (re.sub(r'^(  \S+) +', lambda label: f'{label[1]:9} ', line) for line in str(summary).splitlines())
    return sum(len(textwrap.wrap(line, 80, subsequent_indent=' ' * 10 * line.startswith(' '))) or 1 for line in lines)


def ordinary_results(delay):
    for path in sorted((pathlib.Path(__file__).parent / 'ordinary').glob('*.json')):
        text = re.sub(r'\d{4}-\d\d-\d\d', lambda day: str(date.fromisoformat(day[0]) + delay), path.read_text())
        history, record = json.loads(text), None
        for entry in history['entries']:
            area = safeguard.Area.open(history['area'], now=entry['entered'])
            record = area.load(record.to_json()) if record else area.create('concern')
            fields = dict(entry['event'])
            record.add(fields.pop('type'), fields)
            yield record.evaluate()


class Length(unittest.TestCase):
    delay = timedelta()

    @classmethod
    def setUpClass(cls):
        cls.results = list(ordinary_results(cls.delay))

    def test_ordinary_cases_fit_on_a_screen_of_24_rows(self):
        rows = [count_rows(result.summary) for result in self.results if not result.summary.danger]
        print(f'{len(rows)} summaries: median {statistics.median(rows)} rows, {sum(n > 24 for n in rows)} over 24')
        self.assertLessEqual(statistics.median(rows), 16)
        # A few have so many steps that the command has to say "Scroll up".
        self.assertLessEqual(sum(n > 24 for n in rows), len(rows) // 20)

    def test_urgent_tasks_notices_and_warnings_are_printed(self):
        self.assertGreater(len(self.results), 200)
        for result in self.results:
            summary = result.summary
            items = {item.id: item for item in result.checklist}
            # The headline gives the rest of a step that has `after_headline`.
            urgent = [step.get('after_headline', step['do'])
                      for step in json.loads(result.to_json())['summary']['steps']
                      if items[step['checklist_id']].urgency in ('now', 'today')]
            warnings = [summary.family] if summary.tell_family in ('not-first', 'victim-only') else []
            # The step that rules out harm also says to tell children's social care.
            is_repeated = any(name.startswith('rule-out-harm') for name in items)
            notices = [text for text in summary.other_notices if not (is_repeated and 'Still worried' in text)]
            for text in (*(step.rstrip('.') for step in urgent), *summary.safety_notices, *notices, *warnings):
                self.assertIn(text, str(summary))

    def test_json_names_what_is_left_out(self):
        n_paths = 0
        for result in self.results[::5]:
            summary = json.loads(result.to_json())['summary']
            paths = summary.get('left_out', [])
            n_paths += len(paths)
            for member in 'rule', 'family', 'caveat':
                if summary[member]:
                    self.assertEqual(summary[member] not in str(result.summary), member in paths)
            printed = [step for step in summary['steps'] if not step.get('hidden')]
            self.assertEqual(str(result.summary).count('\n  then '), len(printed[1:]))
        self.assertGreater(n_paths, 0)


class LengthYearsAhead(Length):
    """The same cases from 2028 onwards, when every local source is over a year old."""
    delay = timedelta(weeks=4 * 52)

    def test_the_sources_are_old(self):
        self.assertTrue(any('a year ago' in (result.summary.caveat or '') for result in self.results))


class WhatIsPrinted(unittest.TestCase):
    def test_legal_advice_is_printed_after_a_year_on_a_plan(self):
        case = on_plan().add('core-group-held').on('2026-03-02').add('review-conference-held', 'child-seen')
        self.assertEqual(list(case.advice), ['review-conference/prepare'])
        self.assertIn(case.on('2026-03-20').advice['review-conference/legal'].name, str(case.result.summary))

    def test_a_referral_comes_before_routine_early_help(self):
        case = Case('safeguarding-lead').add('early-help-began').on('2025-05-01')
        case.add('facts', overdose=True, seen_at_hospital=True).add('referral-sent')
        self.assertNotIn('early-help-visit', case.shown)
        self.assertIn(case.advice['chase-referral/discharge'].name, str(case.result.summary))

    def test_an_emergency_is_printed_whole(self):
        summary = on_plan().add('facts', overdose=True).result.summary
        self.assertTrue(summary.danger)
        for text in (*(step.act for step in summary.steps), summary.family, summary.rule):
            self.assertIn(text, str(summary))


class Reasons(unittest.TestCase):
    def test_why_has_the_date_of_the_report(self):
        case = Case('teacher', young_carer=True).on('2025-03-05').add('facts', neglect=True).on('2025-03-10')
        self.assertIn('on Wed 5 Mar 2025', case.result.summary.why)
        self.assertIn('Wed 5 Mar 2025 and Mon 10 Mar 2025', case.add('facts', sexual_abuse=True).result.summary.why)

    def test_why_has_the_date_of_a_note(self):
        case = Case('teacher').on('2025-03-05').add('note', text='He said that his dad hit him with a belt.')
        self.assertIn('Wed 5 Mar 2025', case.on('2025-03-06').result.summary.why)

    def test_a_further_referral_has_one_line_of_history(self):
        self.assertEqual(assessed(neglect=True).result.summary.other_notices, [])
        case = on_plan().on('2025-06-02').add('child-protection-plan-ended').on('2025-07-01').add('case-closed')
        notice, = case.on('2026-02-02').add('referral-received').result.summary.other_notices
        for part in '2 referrals', 'protection plan until Mon 2 Jun 2025', 'closed on Tue 1 Jul 2025':
            self.assertIn(part, notice)

    def test_a_referral_that_is_sent_and_then_received_counts_once(self):
        case = Case('safeguarding-lead', neglect=True).add('referral-sent').on('2025-03-04').add('referral-received')
        self.assertEqual(case.result.summary.other_notices, [])
        case.add('no-further-action').on('2025-04-01').add('facts', neglect=True).add('referral-sent')
        self.assertIn('2 referrals', case.result.summary.other_notices[0])

    def test_a_deadline_at_a_weekend_gives_the_last_working_day(self):
        # The review is due after three months. Friday 18 April 2025 was Good Friday.
        for held, due, last in (('2025-01-27', 'Sun 27 Apr', 'Fri 25 Apr'), ('2025-01-20', 'Sun 20 Apr', 'Thu 17 Apr'),
                                ('2025-01-28', 'Mon 28 Apr', None)):
            case = Case().on(held).add('initial-conference-held', 'core-group-held').on('2025-04-10')
            step, = (step for step in case.result.summary.steps if step.checklist_id == 'first-review-conference')
            self.assertEqual(step.by, f'by {due} 2025' + (f' (last working day: {last} 2025)' if last else ''))

    def test_why_names_the_sign_and_not_the_answers_that_came_with_it(self):
        case = assessed(non_accidental_injury=True, seen_at_hospital=True).add('strategy-discussion', 'child-seen')
        self.assertEqual(case.shown[0], 'medical-assessment')
        self.assertIn('injury', case.result.summary.why)
        self.assertNotIn('hospital', case.result.summary.why)

    def test_an_older_report_does_not_hide_a_new_one(self):
        case = on_plan().add('core-group-held').on('2025-04-09').add('facts', neglect=True)
        case.on('2025-04-16').add('facts', self_harm=True)
        self.assertIn(f'decide-on-harm@{case.last}', [step.checklist_id for step in case.result.summary.shown_steps])

    def test_a_later_mild_note_does_not_hide_a_serious_one(self):
        case = Case().add('contact-received').add('note', text='She said that her uncle hit her with a belt.')
        serious = case.last
        case.on('2025-03-04').add('note', text='He was late for school.', new_concern=True)
        self.assertIn(f'check-note@{serious}', [step.checklist_id for step in case.result.summary.shown_steps])

    def test_danger_is_asked_about_while_a_report_is_new(self):
        def asks(case):
            self.assertIn('decide-on-harm', case.tasks)
            return any('999' in text for text in case.result.summary.safety_notices)

        case = on_plan().add('core-group-held').on('2025-04-09').add('facts', neglect=True)
        self.assertTrue(asks(case))
        self.assertTrue(asks(case.on('2025-04-14')))
        self.assertTrue(asks(case.add('facts', date_of_birth='2017-06-02')))
        self.assertFalse(asks(case.add('core-group-held')))
        # A report that is entered late is new too.
        self.assertTrue(asks(case.on('2025-04-01').add('facts', domestic_abuse=True).on('2025-04-14')))

    def test_danger_is_asked_about_until_harm_is_referred(self):
        case = Case('teacher', neglect=True, immediate_danger=None).on('2025-03-04').add('child-seen')
        self.assertTrue(any('999' in text for text in case.result.summary.safety_notices))

    def test_a_school_waits_only_once_it_has_referred(self):
        def says_waiting(case):
            step, = (step for step in case.result.summary.steps if step.checklist_id.startswith('strategy-discussion'))
            return step.act.startswith('Waiting')

        case = Case('safeguarding-lead', young_carer=True).add('referral-sent').on('2025-03-04')
        case.add('facts', sexual_abuse=True)
        self.assertFalse(says_waiting(case))
        self.assertTrue(says_waiting(case.add('referral-sent')))
        case = Case('teacher', child_died=True)
        self.assertIn('refer', case.tasks)
        self.assertEqual([step.act for step in case.result.summary.steps if step.act.startswith('Waiting')], [])

    def test_a_chronology_says_what_was_reported(self):
        case = Case('teacher').add('note', text='She has a cigarette burn on her arm.').add('facts', neglect=True)
        table, = (table for table in case.result.tables if table.id == 'chronology')
        _, note, facts = table.rows
        self.assertEqual((note['event'], facts['event']), ('Concern noted', 'Concern reported'))
        self.assertIn('injury', note['details'])
        self.assertIn('neglect', facts['details'])


if __name__ == '__main__':
    unittest.main()
