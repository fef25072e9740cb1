# SPDX-License-Identifier: LGPL-2.1-or-later
"""The comparison captures every kind of record, and reports the changes that to_json() does not show.

Usage: test_replay.py CHANGED-PACKS-MODULE
"""
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import answers
import differences
import replay

HERE = Path(__file__).resolve().parent
MODULE = os.path.abspath(sys.argv[1])
KINDS = ('audit', 'concern', 'dispute', 'fund', 'incident', 'meeting', 'partnership', 'process', 'risk')
SCRIPT = f"""
import safeguard
area = safeguard.Area.open('rutland', now='2026-12-01')
for kind in {KINDS} * 2:
    area.create(kind).evaluate()
incident = area.create('incident')
for event in 'authority-aware', 'notification-sent', 'information-requested', 'rapid-review-sent':
    incident.add(event, at='2026-11-02', **({{'agencies': ['police']}} if event == 'information-requested' else {{}}))
incident.evaluate()
incident.add('panel-answered', outcome='agrees')
incident.evaluate()
concern = area.create('concern')
concern.add('note', text='He has taken an overdose and is not breathing.')
concern.evaluate()
"""


def run(script, *arguments, **environment):
    return subprocess.run([sys.executable, HERE / script, *arguments], env={**os.environ, **environment},
                          capture_output=True, text=True, check=False)


def groups(old, new):
    return [differences.name_group(*difference) for difference in differences.find(old, new)]


class ReplayTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.records, cls.answers = cls.folder / 'records', cls.folder / 'answers'
        (cls.folder / 'script.py').write_text(SCRIPT)
        run('capture.py', cls.records, cls.folder / 'script.py').check_returncode()
        run('replay.py', 'save', cls.records, cls.answers).check_returncode()

    def longest(self, kind):
        return max(replay.load(self.records, [kind], None).values(), key=lambda case: len(case['record']))

    def test_the_same_library_has_no_differences(self):
        done = run('replay.py', 'check', self.records, self.answers)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(dict(re.findall(r'(\w+): 0 of (\d+)', done.stdout)),
                         {**dict.fromkeys(KINDS, '1'), 'incident': '3', 'concern': '2'})

    def test_a_changed_label_on_an_ended_item_is_shown_with_the_shortest_record(self):
        pack = HERE.parents[1] / 'src/packs/defaults/review-checklist.yaml'
        (self.folder / pack.name).write_bytes(pack.read_bytes().replace(b'Get the return from', b'Fetch it from'))
        done = run('replay.py', 'check', self.records, self.answers, 'incident',
                   LD_PRELOAD=f"{MODULE} {os.environ.get('LD_PRELOAD', '')}", CHANGED_PACKS=str(self.folder))
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout, r'2 x incident checklist\[.*\]\.to_do_label\n +- Get the return.*\n +\+ Fetch it')
        self.assertIn('e4 rapid-review-sent', done.stdout)
        self.assertNotIn('e5 panel-answered', done.stdout)
        checklist = json.loads(answers.answer(self.longest('incident'))[0])['checklist']
        self.assertEqual([item['state'] for item in checklist if item['act'] == 'information-received'],
                         ['not-recorded'])

    def test_tables_and_papers_are_compared_but_not_digests(self):
        case = self.longest('incident')
        saved = json.loads(answers.answer(case)[0])
        self.assertNotRegex(json.dumps(saved), '[0-9a-f]{32}')
        saved['tables']['returns']['rows'][0]['agency'] = 'Health'
        del saved['papers']['rapid-review'][3]
        self.assertEqual(list(replay.compare(case, [json.dumps(saved)])),
                         ['incident tables.returns.rows.agency', 'incident papers.rapid-review added'])

    def test_text_is_read_again(self):
        case = self.longest('concern')
        case['record'] = case['record'].replace('He has taken an overdose and is not breathing.', 'He likes maths.')
        self.assertEqual([json.loads(line)['json']['summary']['danger'] for line in answers.answer(case)],
                         [True, False])

    def test_the_folder_of_an_overlay_is_not_a_difference(self):
        pack = ('safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2025-01-01}\n'
                'timescales: {assessment: {"off": Another system has it}}\n')
        case = self.longest('concern') | {'packs': [['ours.yaml', pack]]}
        first = answers.answer(case)
        answers.open_area.cache_clear()
        self.assertIn('ours.yaml', first[0])
        self.assertEqual(first, answers.answer(case))

    def test_comparing_nothing_is_an_error(self):
        for arguments, message in (((self.records, self.answers, 'funds'), 'no records of the kind funds'),
                                   ((self.answers, self.answers), 'no records'),
                                   ((self.records, self.records), 'no answer for 12')):
            done = run('replay.py', 'check', *arguments)
            self.assertEqual(done.returncode, 1)
            self.assertIn(message, done.stderr)

    def test_items_are_matched_by_id(self):
        visit, refer = {'id': 'visit@e2', 'state': 'due'}, {'id': 'refer', 'state': 'due'}
        for new, expected in (([refer], 'checklist[visit] removed'), ([refer, visit], 'checklist order'),
                              ([visit, refer, refer], 'checklist[refer] added'),
                              ([visit | {'state': 'done'}, refer], 'checklist[visit].state: due -> done')):
            self.assertEqual(groups({'checklist': [visit, refer]}, {'checklist': new}), [expected])
        self.assertEqual(groups({'checklist': [visit]}, {'error': 'wrong-value'}), ['error added'])


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
