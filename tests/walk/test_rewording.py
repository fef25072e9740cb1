# SPDX-License-Identifier: LGPL-2.1-or-later
"""Replacing the wording of every step and stage changes no id, state, date or urgency."""
import functools
import shutil
import tempfile
import unittest
from pathlib import Path

import yaml
from history import HERE, KINDS, MovingArea
from walk import sample

PACKS = HERE.parents[1] / 'src/packs'
MARK = 'Zyx'
WORDING = ('do', 'done', 'to-do', 'headline', 'short', 'late', 'why', 'family')
STEP_WORDING = ('who', 'by')
KEYWORDS = ('true', 'false')
NAMED = ('stages', 'acts', 'steps', 'timescales', 'events', 'duties', 'expectations')


def is_wording(key, value, rule, path):
    if not isinstance(value, yaml.ScalarNode) or value.value in KEYWORDS:
        return False
    if key in STEP_WORDING:
        return 'do' in rule and path[-2] == 'steps'
    return key in WORDING and ' ' in value.value or key == 'name' and len(path) > 1 and path[-2] in NAMED


def reword(node, path):
    """Each place gets its own text, so two texts that were equal no longer are."""
    if isinstance(node, yaml.SequenceNode):
        for item in node.value:
            reword(item, (*path, ''))
    elif isinstance(node, yaml.MappingNode):
        rule = {key.value: value for key, value in node.value}
        for key, value in rule.items():
            if is_wording(key, value, rule, path):
                value.value = f'{MARK} {value.start_mark.index}'
            elif key not in ('sources', 'wording'):
                reword(value, (*path, key))


def position(result):
    summary = result.summary
    return {'summary': (result.status, summary.urgency, summary.action, summary.danger),
            'steps': [(step.checklist_id, step.due_day) for step in summary.steps],
            'checklist': [(item.id, item.state, item.due, item.done, item.urgency) for item in result.checklist],
            'due': [(clock.checklist_id, clock.state, clock.due) for clock in result.due],
            'next steps': [step.act for step in result.next_steps]}


class Rewording(unittest.TestCase):
    maxDiff = None

    def test_every_kind(self):
        with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryDirectory() as plain:
            for path in (*PACKS.glob('*.yaml'), *PACKS.glob('areas/*.yaml'), *PACKS.glob('models/model-2*.yaml')):
                pack = yaml.compose(path.read_text(encoding='utf-8'), yaml.CBaseLoader)
                reword(pack, ())
                shutil.copy(path, plain)
                Path(folder, path.name).write_text(yaml.serialize(pack, Dumper=yaml.CBaseDumper), encoding='utf-8')
            # A built-in pack gets more from the model than a copy does, so both sides use copies.
            open_area = functools.cache(lambda council, *packs: MovingArea(council, packs=list(packs)))
            for kind in KINDS:
                with self.subTest(kind):
                    self.compare(kind, open_area, (plain, folder))

    def compare(self, kind, open_area, folders):
        n_reworded = 0
        histories = list(sample(1, [kind], 8))
        if kind == 'meeting':  # Only this vote has wording in a pack, and a short walk can miss it.
            histories.append(histories[0].add('vote', {'decision': 'notify-serious-incident', 'police': 'yes'}))
        for history in histories:
            MovingArea.today = history.today
            areas = (open_area(history.council, folder, *history.setting.packs) for folder in folders)
            expected, result = (area.load(history.stored).evaluate() for area in areas)
            self.assertEqual(position(result), position(expected), str(history))
            n_reworded += MARK in result.to_json()
        if kind not in ('audit', 'risk', 'process', 'partnership'):  # Their steps may have no wording in a pack.
            self.assertGreater(n_reworded, 0)


if __name__ == '__main__':
    unittest.main()
