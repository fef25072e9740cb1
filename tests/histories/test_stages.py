# SPDX-License-Identifier: LGPL-2.1-or-later
"""A result says where a case is, in the table `stages` and in its brief JSON."""
import json
import unittest

import safeguard
from case import play
from generator import COUNCIL, ENQUIRY, PROTECTION_PLAN, SCHOOL, invent


def stages_of(result):
    [table] = [table for table in result.tables if table.id == 'stages']
    return [(row['id'], str(row['began'])) for row in table.rows]


def stages_after(*moves):
    return stages_of(play(*moves).result)


class Stages(unittest.TestCase):
    def test_each_open_stage_has_its_start_date(self):
        self.assertEqual(stages_after(COUNCIL, 'referral-received; wait 1; strategy-discussion'),
                         [('assessment', '2025-03-03'), ('enquiry', '2025-03-04'), ('conference', '2025-03-04')])
        self.assertEqual(stages_after(COUNCIL, PROTECTION_PLAN), [('protection-plan', '2025-03-17')])

    def test_an_imported_child_has_a_stage_but_no_level(self):
        for imported, stage in ('child-protection-plan', 'protection-plan'), ('looked-after', 'care'):
            result = play(COUNCIL, f'imported stage={imported} at=2025-01-06').result
            self.assertEqual(stages_of(result), [(stage, '2025-01-06')])
            self.assertIsNone(result.concern.level)

    def test_a_repeated_or_late_entry_leaves_the_first_date(self):
        began = 'child-in-need-plan-began'
        self.assertEqual(stages_after(COUNCIL, began, 'wait 7', began), [('need-plan', '2025-03-03')])
        self.assertEqual(stages_after(COUNCIL, 'wait 7', began, f'{began} at=2025-03-05'),
                         [('need-plan', '2025-03-05')])

    def test_closure_retraction_and_time_each_end_a_stage(self):
        for ending in 'case-closed', 'retract plan', 'wait 4000':
            self.assertEqual(stages_after(COUNCIL, 'child-in-need-plan-began id=plan', ending), [], ending)

    def test_another_agency_sees_what_it_has_recorded_of_social_cares_work(self):
        self.assertIn(('enquiry', '2025-03-03'), stages_after(SCHOOL, ENQUIRY))

    def test_the_brief_json_has_the_same_rows(self):
        found = set()
        for seed in range(40):
            result = invent(seed).result
            stages = json.loads(result.to_brief_json())['stages']
            self.assertEqual([(stage['id'], stage['began']) for stage in stages], stages_of(result))
            found |= {stage['name'] for stage in stages}
        self.assertLessEqual({'Assessment', 'Child protection plan', 'Looked after'}, found)

    def test_other_kinds_of_record_have_none(self):
        brief = json.loads(safeguard.Area.open('kent').create('dispute').evaluate().to_brief_json())
        self.assertEqual((brief['kind'], 'stages' in brief), ('dispute', False))


if __name__ == '__main__':
    unittest.main()
