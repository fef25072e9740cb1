# SPDX-License-Identifier: LGPL-2.1-or-later
"""A protection plan's category of abuse is stored and shown, and changes no advice."""
import json
import unittest

import safeguard

AREA = safeguard.Area.open('leeds', now='2026-07-01T10:00')


def make(*categories):
    case = AREA.create('concern')
    case.add('facts', at='2026-01-05', record_keeper='social-worker', age=7, neglect=True)
    for event in 'referral-received', 'strategy-discussion':
        case.add(event, at='2026-01-05')
    meetings = (('initial-conference-held', '2026-01-20'), ('first-review-conference-held', '2026-04-10'),
                ('review-conference-held', '2026-06-20'))
    for (event, day), category in zip(meetings, categories):
        case.add(event, at=day, category=category)
    return case


def read_category(case):
    stages = json.loads(case.evaluate().to_brief_json())['stages']
    return next(stage.get('category') for stage in stages if stage['id'] == 'protection-plan')


class Categories(unittest.TestCase):
    def test_names_and_census_codes(self):
        for typed, stored in (('Neglect', 'neglect'), ('NEG', 'neglect'), ('Physical abuse', 'physical-abuse'),
                              ('SAB', 'sexual-abuse'), ('emotional', 'emotional-abuse'), ('MUL', 'multiple')):
            self.assertEqual(read_category(make(typed)), stored)
        self.assertRaises(safeguard.Error, make, 'Bullying')

    def test_the_latest_is_shown(self):
        case = make('NEG', 'EMO', None)
        self.assertEqual(read_category(case), 'emotional-abuse')
        for document in 'record', 'referral':
            self.assertIn('Emotional abuse', case.document(document, 'html').decode())
        case.retract(case.events[-2].id, 'Wrong child')
        self.assertEqual(read_category(case), 'neglect')

    def test_a_new_plan_does_not_take_the_old_category(self):
        case = make('NEG')
        for event, day in (('child-protection-plan-ended', '04-10'), ('strategy-discussion', '06-01'),
                           ('initial-conference-held', '06-15')):
            case.add(event, at=f'2026-{day}')
        self.assertIsNone(read_category(case))

    def test_it_changes_no_advice(self):
        def read(case):
            result = case.evaluate()
            return str(result.summary), [(item.id, item.state, item.due) for item in result.checklist]

        for category in 'NEG', 'PHY', 'SAB', 'EMO', 'MUL':
            self.assertEqual(read(make(category, category)), read(make(None, None)))


if __name__ == '__main__':
    unittest.main()
