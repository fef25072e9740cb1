# SPDX-License-Identifier: LGPL-2.1-or-later
"""Which groups have the partners' powers, who chairs a group, and whose attendance is counted."""
import html
import pathlib
import tempfile
import unittest

import safeguard

TODAY = '2026-11-09'
DOOR = safeguard.Door()
PACKS = pathlib.Path(__file__).parents[2] / 'src' / 'packs'
# These packs are procedures that several councils share. They have no groups.
REGIONS = {'hips-procedures', 'london', 'sussex', 'west-yorkshire-region'}
SETTINGS = [*((path.stem, TODAY) for path in sorted(PACKS.glob('areas/*.yaml')) if path.stem not in REGIONS),
            ('rutland', TODAY), ('rutland', '2027-06-01'), ('salford', '2022-10-03'), ('stockport', '2019-10-01'),
            ('stockport', '2017-10-02'), ('stockport', '2012-10-01'), ('cheshire-west-and-chester', '2019-10-15')]
PARTNERS = ['local-authority', 'health', 'police']


def ask(verb, area, on=TODAY, door=DOOR, **request):
    return door.ask(verb, policy=area, on=on, model=True, **request)


def may(area, body, act, matter, on=TODAY):
    return ask('may', area, on, body=body, act=act, matter=matter)['result']['may']


class Powers(unittest.TestCase):
    def test_every_group_against_every_power(self):
        """The lead partners act for the partners, and so does Salford's executive. Others must be named."""
        n_checked = 0
        for area, on in SETTINGS:
            rights = [one for one in ask('policy-show', area, on, section='decisions')['decisions']
                      if one['matter'] and not one['forbidden']]
            joint = {(one['act'], one['matter']) for one in rights if one['who'] == ['safeguarding-partners']}
            for group in ask('policy-show', area, on, section='governance')['bodies']:
                is_the_partners = (group['id'] == 'lead-partners-group'
                                   or (area, group['id']) == ('salford', 'executive'))
                for power in {(one['act'], one['matter']) for one in rights}:
                    answer = ask('may', area, on, body=group['id'], act=power[0], matter=power[1])['result']
                    where = area, on, group['id'], power
                    n_checked += power in joint
                    if is_the_partners and power in joint and power[0] != 'chair':
                        self.assertEqual(answer['may'], 'yes', where)
                    elif answer['may'] == 'yes' and answer['who']:
                        holders = {group['id'], 'safeguarding-partners'} if is_the_partners else {group['id']}
                        self.assertTrue(holders & set(answer['who']), where)
        self.assertGreater(n_checked, 2000)

    def test_a_panel_has_none_of_the_partners_duties(self):
        duties = ask('who', 'kent', who='rapid review panel')['who']['owes']
        self.assertTrue(duties)
        self.assertEqual([one['id'] for one in duties if one['for']], [])

    def test_the_right_groups_keep_theirs(self):
        for on in TODAY, '2022-10-03':
            self.assertEqual(may('salford', 'executive', 'publish', 'yearly-report', on), 'yes')
        self.assertEqual(may('leeds', 'lead-partners-group', 'publish', 'yearly-report'), 'yes')
        self.assertEqual(may('leeds', 'rapid-review-panel', 'recommend', 'local-review'), 'yes')
        self.assertNotEqual(may('leeds', 'rapid-review-panel', 'publish', 'yearly-report'), 'yes')


class Chairs(unittest.TestCase):
    QUESTIONS = ['Who chairs the rapid review?', 'who chairs rapid reviews', 'chair of the rapid review panel',
                 'Who should chair the rapid review meeting?', 'Who is the chair of the rapid review?']

    def answers(self, area, on, question):
        who, found = ask('who', area, on, who=question), ask('search', area, on, query=question)
        return {who['who']['answer'], who['summary']['headline'], found['answer'], found['summary']['headline']}

    def test_every_route_has_the_same_answer(self):
        for area, on, expected in (('leeds', TODAY, 'do not name a chair.*business unit'),
                                   ('salford', TODAY, 'do not name a chair.*business unit'),
                                   ('cheshire-west-and-chester', '2019-10-15', 'chaired by the independent chair'),
                                   ('cheshire-west-and-chester', '2022-10-03', 'do not name a chair.*business unit')):
            for question in self.QUESTIONS:
                with self.subTest(area=area, on=on, question=question):
                    answer, = self.answers(area, on, question)
                    self.assertRegex(answer, expected)

    def test_the_printed_page_has_the_answer(self):
        for question in self.QUESTIONS[0], 'who chairs the executive':
            answer, = self.answers('leeds', TODAY, question)
            self.assertIn(answer, html.unescape(ask('who', 'leeds', who=question, format='html')['text']))

    def test_a_suggested_chair_is_not_stated_as_a_fact(self):
        answer, = self.answers('leeds', TODAY, 'who chairs the executive')
        self.assertRegex(answer, 'suggest that the partnership chair')

    def test_another_search_has_no_answer(self):
        found = ask('search', 'leeds', query='rapid review deadline')
        self.assertTrue(found['results'])
        self.assertNotIn('answer', found)


def attendance(area, present, body='executive', door=DOOR, **record):
    """The partners came to all three meetings, and `present` came to the first."""
    meetings = [{'at': f'2026-0{month}-06', 'present': PARTNERS + (present if month == 5 else [])}
                for month in (5, 7, 8)]
    return ask('attendance', area, door=door,
               input={'body': body, 'from': '2026-04-01', 'to': '2026-10-31', 'meetings': meetings, **record})


def figures(answer):
    return {one['seat']: (one['attended'], one['minimum'], one['reachable']) for one in answer['result']['seats']}


def with_rules(governance):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'ours.yaml')
        path.write_text('safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2026-04-01}\n'
                        f'governance: {governance}\n')
        return safeguard.Door(str(path))


class Attendance(unittest.TestCase):
    def test_the_users_list_adds_members(self):
        found = figures(attendance('rutland', ['probation', 'Faith Forum lead'],
                                   classes={'Probation': 80, 'cafcass': 'core', 'Faith Forum lead': 30}))
        self.assertEqual([found[id] for id in ('probation', 'cafcass', 'Faith Forum lead')],
                         [(1, 80, 'no'), (0, 75, 'no'), (1, 30, 'yes')])

    def test_a_typo_is_not_a_new_member(self):
        with self.assertRaises(safeguard.Error):
            attendance('rutland', ['police-delegat'])

    def test_nobody_is_scored_who_was_never_mentioned(self):
        for area in 'rutland', 'stockport', 'salford', 'cheshire-west-and-chester':
            for group in ask('who', area)['bodies']:
                with self.subTest(area=area, group=group['id']):
                    found = figures(attendance(area, [], group['id']))
                    self.assertEqual([attended for attended, _, _ in found.values()], [3, 3, 3])

    def test_a_member_in_the_partnerships_own_rules_is_still_expected(self):
        door = with_rules('{seats: {add: {lay: {name: the lay member, body: executive, class: core}}}}')
        self.assertEqual(figures(attendance('rutland', [], door=door))['lay'], (0, 75, 'no'))

    def test_the_partnerships_own_minimum_comes_first(self):
        for minimums, police, probation in (('[{id: ours, per-cent: 90}]', 90, 90),
                                            ('{add: [{id: ours, per-cent: 90}]}', 90, 90),
                                            ('{add: [{id: ours, per-cent: 90, of: [police, probation]}]}', 90, 90),
                                            ('{add: [{id: ours, per-cent: 90, of: [probation]}]}', 75, 90)):
            with self.subTest(minimums=minimums):
                door = with_rules(f'{{attendance: {{minimums: {minimums}}}}}')
                answer = attendance('rutland', ['probation'], door=door)
                found = figures(answer)
                self.assertEqual(found['police-delegate'], (3, police, 'yes'))
                self.assertEqual(found['probation'], (1, probation, 'no'))
                self.assertNotIn('suggested', answer['summary']['headline'])


if __name__ == '__main__':
    unittest.main()
