# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a manager reads: the known id, joint work, this week's dates, doubts, and each team's own file."""
import json
import unittest
from datetime import timedelta

from council import KEY, TODAY, Child, Council, ago


def on_breaks(visited, team='North'):
    """A visit on 13 May is due again on Friday 13 November."""
    child = Child().assess(460).allocate(460, team=team).care(400, 'V4').add('cla_care_plan', 401, None)
    for day in 330, 170, 20:
        child.add('cla_reviews', KEY, day, 'N')
    return child.add('cla_visits', KEY, 330, 'Y').add('cla_visits', KEY, visited, 'Y')


def on_plan(team):
    return Child().assess(50).allocate(50, team=team).protect(20).add('cp_visits', KEY, 2, 'Y')


class ListsTest(unittest.TestCase):
    def load(self, children, **members):
        self.council = Council(type(self)).load(children)
        for name, values in members.items():
            path = self.council.folder / 'cases' / f'{name}.json'
            path.write_text(json.dumps({**json.loads(path.read_text()), **values}))
        return {team['team']: team for team in json.loads(self.council.show('--json').stdout)['teams']}

    def read_files(self):
        done = self.council.show('--output', 'lists/')
        self.assertEqual(done.returncode, 0, done.stderr)
        return {path.name: path.read_text() for path in (self.council.folder / 'lists').glob('*.txt')}

    def test_this_week_ends_on_friday(self):
        self.assertEqual(ago(180), '2026-05-13')
        north = self.load({'a': on_breaks(180), 'b': on_breaks(177), 'c': on_breaks(200)})['North']
        self.assertEqual([(task['record'], task['due']) for task in north['this_week']], [('a', '2026-11-13')])
        self.assertEqual((north['week_end'], [child['record'] for child in north['children']]), ('2026-11-13', ['c']))
        self.assertIn('1 more has work due this week', north['headline'])

    def test_a_joint_allocation_is_on_both_lists_under_the_known_id(self):
        teams = self.load({'a': on_breaks(200)},
                          a={'x-shown-id': 'P20417', 'x-also-with': [{'team': 'South', 'worker': 'w2'}]})
        for team, other in ('North', 'South'), ('South', 'North'):
            [child] = teams[team]['children']
            self.assertEqual((child['record'], child['shown_id'], child['also_with']), ('a', 'P20417', [other]))
        self.assertIn('P20417  w2, also with North, last seen', self.read_files()['team-south.txt'])

    def test_work_that_may_be_due_is_not_overdue_and_gives_no_all_clear(self):
        visit = {'x-may-be-due': [{'what': 'Visit', 'steps': ['short-break-visit'], 'most': 2}]}
        status = {'x-may-be-due': [{'what': 'Legal status', 'steps': [], 'always': True}]}
        children = {'a': on_breaks(220), 'b': on_breaks(200), 'c': on_breaks(210), 'd': on_breaks(9), 'e': on_breaks(9)}
        north = self.load(children, a=visit, b=visit, c=visit, d=visit, e=status)['North']
        self.assertEqual([doubt['text'] for doubt in north['may_be_due']],
                         ['Visit: 3 children. The newest are b, c', 'Legal status: e'])
        self.assertEqual(north['children'], [])
        self.assertNotIn('nothing is overdue', north['headline'])

    def test_a_team_is_told_only_of_its_own_unchecked_work(self):
        teams = self.load({'a': on_breaks(9), 'b': on_plan('South')})
        self.assertIn('core groups', teams['South']['not_checked'])
        self.assertNotIn('core groups', teams['North']['not_checked'] or '')
        self.assertNotIn('placement plans', teams['South']['not_checked'])

    def test_each_team_has_its_own_file(self):
        self.load({'late-1': on_breaks(200), 'b': on_breaks(9, 'South'), 'c': on_breaks(9, '../A/B'),
                   'd': on_breaks(9, '../A B')})
        files = self.read_files()
        self.assertEqual((len(files), [name for name, text in files.items() if 'late-1' in text]),
                         (4, ['team-north.txt']))
        self.assertTrue(files['team-south.txt'].startswith('South: '))
        self.council.load({'late-1': on_breaks(200, 'South'), 'b': on_breaks(9, 'South'), 'c': on_breaks(9, '../A/B'),
                           'd': on_breaks(9, '../A B')}, day=TODAY + timedelta(1))
        files = self.read_files()
        self.assertEqual(files['team-north.txt'], '')
        self.assertIn('late-1', files['team-south.txt'])

    def test_somebody_elses_file_is_not_replaced(self):
        self.load({'a': on_breaks(200)})
        path = self.council.folder / 'lists' / 'team-north.txt'
        path.parent.mkdir()
        path.write_text('My notes')
        self.assertNotEqual(self.council.show('--output', 'lists/').returncode, 0)
        self.assertEqual(path.read_text(), 'My notes')


if __name__ == '__main__':
    unittest.main()
