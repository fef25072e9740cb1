# SPDX-License-Identifier: LGPL-2.1-or-later
"""Nobody is sent away: arrangements that have run out, areas without a pack, no area at all."""
import json
import os
import pathlib
import re
import unittest

from command import CommandTest

TODAY = ('--on', '2026-12-18')
DANGER = '{"present": ["immediate-danger"]}'
INCIDENT = '''{"present": ["abuse-or-neglect-known-or-suspected", "child-died", "in-area"],
 "events": {"authority-aware": "2026-12-14"}}'''


class LapsedTest(CommandTest):
    def first_lines(self, *arguments, **options):
        """The answer with its notices, as one line, and all of it."""
        shown = self.text(*arguments, **options)
        return ' '.join(shown.split('\n\n')[0].split()), shown

    def test_what_has_run_out_answers_people(self):
        concern, incident = self.file('concern.json', DANGER), self.file('incident.json', INCIDENT)
        for arguments in (('assess', '--policy', 'stockport', *TODAY, concern),
                          ('assess', '--policy', 'Stockport Council', *TODAY, concern),
                          ('incident', '--policy', 'stockport', *TODAY, incident),
                          ('due', '--policy', 'stockport', '--clock', 'rapid-review', '--from',
                           '2026-12-14'),
                          ('may', '--policy', 'stockport', *TODAY, 'executive', 'decide',
                           'improvement'),
                          ('policy', 'show', 'stockport', *TODAY)):
            with self.subTest(arguments=arguments):
                first, _ = self.first_lines(*arguments)
                self.assertIn("Stockport's 2019 arrangements had expired by 31 Dec 2024", first)

    def test_what_an_area_decided_on_top_of_what_has_run_out(self):
        """An overlay is no law, so none of the old rules gives way to it."""
        overlay = os.path.join(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'overlay')
        first, shown = self.first_lines('assess', '--policy', 'stockport', '--packs', overlay,
                                        *TODAY, self.file('concern.json', DANGER))
        self.assertIn('had expired by 31 Dec 2024, so national duties apply', first)
        self.assertIn('999', shown)

    def test_what_is_in_force_is_told_as_ever(self):
        concern = self.file('concern.json', DANGER)
        shown = self.text('assess', '--policy', 'stockport', '--on', '2024-12-31', concern)
        self.assertNotIn('expired', shown)
        self.assertNotIn('expired', self.text('working-days', '--policy', 'stockport', '2026-12-18',
                                              '5'))

    def test_a_day_before_the_first_edition(self):
        concern = self.file('concern.json', DANGER)
        incident = self.file('incident.json', '{"present": ["child-died"]}')
        for arguments in (('assess', concern), ('assess', '--lapsed', concern),
                          ('incident', incident), ('policy', 'show')):
            with self.subTest(arguments=arguments):
                name = ['salford'] if arguments[0] == 'policy' else ['--policy', 'salford']
                first, _ = self.first_lines(*arguments, *name, '--on', '2018-05-01')
                self.assertIn("Salford's own arrangements only from 1 Jul 2022. This answer uses the national rules.",
                              first)
        for area in ('salford', 'hull', 'england'):
            with self.subTest(area=area):
                _, _, err = self.run_command('assess', '--policy', area, '--on', '2009-05-01',
                                             concern)
                self.assertIn('the earliest guidance included starts on Thu 1 Apr 2010', ' '.join(err.split()))

    def test_an_old_front_door_is_shown_as_old(self):
        *doors, emergency, night = self.answer('policy', 'show', 'stockport', *TODAY, '--lapsed',
                                               '--section', 'contacts')['contacts']
        self.assertEqual((night['telephone'], night['citations'][0]['verified']), (['0161 718 2118'], False))
        for door in doors:
            self.assertTrue(door['name'].endswith(' (as published in 2019; check it)'), door)
        self.assertEqual((emergency['telephone'], emergency['name']), (['999'], 'the police'))
        concern = self.file('concern.json', '{"present": ["significant-harm"]}')
        route = self.answer('assess', '--policy', 'stockport', *TODAY, '--lapsed',
                            concern)['result']['route_name']
        self.assertRegex(route, r'^the Multi-Agency .*\(as published in 2019; check it\)$')

    def test_an_area_without_a_pack(self):
        concern = self.file('concern.json', DANGER)
        for name in ('kingston-upon-hull', 'hull', 'Hull City Council'):
            with self.subTest(name=name):
                first, shown = self.first_lines('assess', '--policy', name, *TODAY, concern)
                self.assertIn("This tool does not include Kingston upon Hull's own arrangements.", first)
                self.assertIn('IMMEDIATE DANGER', shown)

    def test_a_notice_that_programs_show_has_no_command(self):
        """Nor has the answer on a child; the command is told to whoever looks at an area's arrangements."""
        concern = self.file('concern.json', DANGER)
        for area, begins in (('hull', True), ('rutland', True), ('stockport', False), ('london', False),
                             ('Borsetshire', False)):
            with self.subTest(area=area):
                answer = self.answer('assess', '--policy', area, *TODAY, '--lapsed', concern)
                self.assertNotIn('safeguard policy', json.dumps(answer))
                self.assertNotIn('To add them', json.dumps(answer))
                self.assertNotIn('policy new', ' '.join(self.text('assess', '--policy', area, *TODAY, concern).split()))
                if area == 'Borsetshire':
                    continue
                shown = self.run_command('policy', 'show', area, *TODAY)
                self.assertEqual('safeguard policy new' in ' '.join(f'{shown[1]} {shown[2]}'.split()), begins)

    def test_the_pack_that_is_named_can_be_begun(self):
        begun = self.text('policy', 'new', 'Hull City Council')
        self.assertIn('\narea: kingston-upon-hull\n', begun)
        self.assertIn('arrangements for Kingston upon Hull,', begun)
        name = self.file('kingston-upon-hull.yaml', begun)
        concern = self.file('concern.json', DANGER)
        shown = self.text('assess', '--policy', 'hull', '--packs', name, concern)
        self.assertNotIn('own arrangements', shown)

    def test_the_list_of_authorities(self):
        """21 counties, 33 in London, 36 metropolitan boroughs, 63 others; no name means two."""
        text = (pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
                / 'src/packs/authorities/england.yaml').read_text()
        groups = [len(re.findall('^  [a-z-]+: {name: ', group, re.M))
                  for group in re.split('^  # .*$', text, flags=re.M)[1:]]
        names = re.findall('^  ([a-z-]+): {', text, re.M)
        for also in re.findall(r'also: \[([^\]]+)\]', text):
            names += also.split(', ')
        self.assertEqual(groups, [21, 33, 36, 63])
        self.assertEqual(len(names), len(set(names)))

    def test_no_area_at_all(self):
        concern, incident = self.file('concern.json', DANGER), self.file('incident.json', INCIDENT)
        for verb, file in (('assess', concern), ('incident', incident)):
            with self.subTest(verb=verb):
                shown = self.text(verb, *TODAY, file)
                self.assertIn('England, national rules', shown)
                self.assertEqual(self.answer(verb, *TODAY, file)['policy']['area'], 'england')

    def test_what_no_national_rule_answers_names_the_option(self):
        _, _, err = self.run_command('may', '--no-model', *TODAY, 'executive', 'decide', 'improvement')
        self.assertTrue(err.startswith('You did not give --policy, so the national rules were used.'), err)
        dispute = self.file('dispute.json', '{"id": "d", "kind": "between-practitioners", "events": []}')
        self.assertIn('Follow the escalation policy of your safeguarding partnership',
                      ' '.join(self.text('dispute', *TODAY, dispute).split()))
        self.assertIn('[unknown-body]', err)

    def test_programs_are_refused_only_if_they_ask(self):
        concern = self.file('concern.json', DANGER)
        for area, code, edition, until in (
                ('stockport', 'no-edition', 'stockport-2019', '2024-12-31'),
                ('rutland', 'unknown-area', None, None)):
            with self.subTest(area=area):
                arguments = ('assess', '--policy', area, *TODAY, concern, '--json')
                status, out, _ = self.run_command(*arguments, '--no-model')
                self.assertEqual((status, json.loads(out)['error']['code']), (1, code))
                self.assertIn('lapsed', out)
                answer = self.answer(*arguments[:-1])
                lapsed = answer['lapsed']
                told = [finding['message'] for finding in answer['findings']
                        if finding['code'] == 'arrangements-lapsed']
                self.assertEqual(told, [lapsed['says']])
                self.assertIn(f"{area.capitalize()}'s", lapsed.pop('says'))
                self.assertEqual(lapsed, {'area': area, 'edition': edition, 'until': until})

    def serve(self, *requests):
        lines = ''.join(json.dumps({'safeguard-request': 1, **request}) + '\n' for request in requests)
        return [json.loads(line) for line in self.run_command('serve', given=lines.encode())[1].splitlines()]

    def test_every_council_answers_a_plain_request(self):
        source = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'src', 'packs', 'authorities', 'england.yaml')
        councils = re.findall(r'^  ([a-z-]+):\s+\{?name:', source.read_text(encoding='utf-8'), re.MULTILINE)
        self.assertEqual(len(councils), 153)
        answers = self.serve(*({'verb': 'assess', 'policy': council, 'today': '2026-03-02',
                                'input': {'present': ['significant-harm']}} for council in councils))
        self.assertEqual([answer['result']['duty']['id'] for answer in answers], ['section-47'] * len(councils))

    def test_today_is_the_default_time(self):
        asked = {'verb': 'incident', 'policy': 'leeds', 'input': json.loads(INCIDENT)}
        answers = self.serve({**asked, 'today': '2026-12-21'}, {**asked, 'today': '2026-12-22'},
                             {**asked, 'today': '2026-12-22', 'at': '2026-12-15'},
                             {**asked, 'today': '2026-12-22', 'on': '2026-12-14'})
        self.assertEqual([clock.get('state') == 'overdue' for answer in answers for clock in answer['clocks']
                          if clock['id'] == 'notify-panel'], [False, True, False, False])
        old = self.file('incident.json', INCIDENT.replace('2026-12-14', '2024-06-03'))
        self.assertIn('overdue', [clock['state'] for clock in self.answer('incident', '-p', 'leeds', old)['clocks']])

    def test_an_area_in_force_has_no_such_member(self):
        concern = self.file('concern.json', DANGER)
        answer = self.answer('assess', '--policy', 'stockport', '--on', '2019-10-01', '--lapsed',
                             concern)
        self.assertNotIn('lapsed', answer)

    def test_a_misspelt_area(self):
        concern = self.file('concern.json', '{"present": ["significant-harm"]}')
        for name, nearest in (('stokport', 'stockport'), ('kingston-upon-hul', 'kingston-upon-hull'),
                              ('Esex County Council', 'essex'), ('xyzzy-on-the-hill', None)):
            with self.subTest(name=name):
                error = self.assert_refused(('due', '--policy', name, '--clock', 'assessment', '--from',
                                             '2026-12-14'), 'unknown-area', name)
                self.assertEqual(error['nearest'], nearest)
                # A child lives somewhere, whatever name was given for it.
                asked = f" (did you mean '{nearest}'?)" if nearest else ''
                first, shown = self.first_lines('assess', '--policy', name, *TODAY, concern)
                self.assertIn(f"'{name}' is not recognised{asked}. This answer uses the national rules.", first)
                self.assertIn('section 47', shown)

    def test_what_only_the_area_itself_could_answer(self):
        status, _, err = self.run_command('may', '--policy', 'hull', *TODAY, 'executive', 'decide',
                                          'improvement', '--no-model')
        self.assertEqual(status, 1)
        self.assertTrue(err.startswith("This tool does not include Kingston upon Hull's own arrangements"), err)

    def test_an_event_that_only_the_old_rules_counted(self):
        incident = self.file('incident.json', INCIDENT.replace('authority-aware', 'partners-aware'))
        self.assertIn('Start the joint agency response now',
                      self.text('incident', '--policy', 'stockport', *TODAY, incident))

    def test_what_is_held_on_one_screen(self):
        shown = self.text('policy', 'list')
        self.assertLessEqual(len(shown.splitlines()), 25)
        self.assertLessEqual(max(map(len, shown.splitlines())), 80)
        self.assertRegex(shown, r'stockport-2010 .*replaced')
        self.assertRegex(shown, r'stockport-2019 .*31 Dec 2024 +expired')
        self.assertRegex(shown, r'england-and-wales-\S+ .*in force|bank-holidays\S* .*in force')
        self.assertRegex(shown, r'(?s)Partly included, read 1 Dec 2026: .*\bessex .*\bwigan\b')

    def test_two_areas_compared_on_one_screen(self):
        for other in ('salford', 'hull'):
            with self.subTest(other=other):
                shown = self.text('policy', 'diff', 'stockport', other)
                self.assertLessEqual(len(shown.splitlines()), 25)

    def test_a_calendar_file_stays_one(self):
        arguments = ('duties', '--policy', 'stockport', '--from', '2026-12-01', '--to', '2027-02-01',
                     '--ics')
        status, out, err = self.run_command(*arguments)
        self.assertEqual((status, out.split('\r\n')[0]), (0, 'BEGIN:VCALENDAR'))
        self.assertTrue(re.match("Stockport's 2019 arrangements", err), err)


if __name__ == '__main__':
    unittest.main()
