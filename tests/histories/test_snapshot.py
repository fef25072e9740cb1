# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks the fixed histories. If a change is intended, run ./run snapshot and read the differences."""
import unittest
from pathlib import Path

import yaml

from snapshot import find_dependent, read_rules, read_snapshot, replay

WORDING = ('advice', 'do', 'who', 'included')


def words_in(node):
    if isinstance(node, dict):
        return words_in([value for key, value in node.items() if key not in WORDING])
    return {word for part in node for word in words_in(part)} if isinstance(node, list) else {node}


class Snapshot(unittest.TestCase):
    maxDiff = None

    def test_each_history_has_its_stored_results(self):
        histories = read_snapshot()
        self.assertGreaterEqual(len(histories), 300)
        for _, lines in histories:
            self.assertEqual(replay(lines), lines)

    def test_a_history_depends_on_each_state(self):
        histories = read_snapshot()
        for state in read_rules()['states']:
            with self.subTest(state):
                self.assertIsNotNone(find_dependent(state, [lines for states, lines in histories if state in states]))

    def test_no_state_has_another_name_for_a_fact(self):
        """Such a state would add that fact to later reports."""
        duties = Path(__file__).resolve().parents[2] / 'src/packs/england-duties.yaml'
        facts = yaml.load(duties.read_text(), yaml.CSafeLoader)['facts'].values()
        names = {name for fact in facts if isinstance(fact, dict) for name in fact.get('also', [])}
        rules = read_rules()
        self.assertIn('overdosed', names)
        self.assertEqual(names & {*rules['states'], *rules['for-advice']['states']}, set())

    def test_no_task_depends_on_the_section_for_advice(self):
        rules = read_rules()
        used = words_in([rules[part] for part in ('events', 'states', 'terms', 'stages', 'steps')])
        self.assertIn('held', used)
        self.assertEqual(used & {*rules['for-advice']['states'], *rules['for-advice']['terms']}, set())


if __name__ == '__main__':
    unittest.main()
