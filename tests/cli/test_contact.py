# SPDX-License-Identifier: LGPL-2.1-or-later
"""A contact of today, in an area with a pack, in one without, and in none that was named.

What is right stands in the Children Act 1989: enquiries where there is reasonable cause to suspect that a
child suffers or is likely to suffer significant harm (section 47), services for a child in need (section 17).
"""
import itertools
import json
import os
import pathlib
import pty
import re
import select
import unittest

from command import PROGRAM, CommandTest

AREAS = ('--policy', 'stockport'), ('--policy', 'hull'), ()
SIGNS = ('neglect', 'abuse', 'physical-abuse', 'domestic-abuse', 'domestic-violence', 'exploitation', 'cse',
         'county-lines', 'goes-missing', 'missing-from-home', 'fgm', 'radicalisation')
LOW = ('Level 1', 'Level 2', 'early help', 'Universal services')


class ContactOfToday(CommandTest):
    def screen(self, case, *options):
        shown = self.text('assess', *options, '-', given=json.dumps(case).encode())
        self.assertLessEqual(len(shown.splitlines()), 25, shown)
        return shown

    def test_a_line_of_a_list_says_what_the_whole_answer_says(self):
        facts = ('immediate-danger', 'significant-harm-suspected', 'neglect', 'additional-need', 'needs-unclear')
        cases = [{'id': f'c-{i}', 'present': [fact for fact, told in zip(facts, way) if told == 'yes'],
                  'absent': [fact for fact, told in zip(facts, way) if told == 'no']}
                 for i, way in enumerate(itertools.product(('yes', 'no', 'unknown'), repeat=len(facts)))]
        file = self.file('cases.jsonl', '\n'.join(json.dumps(case) for case in cases))
        for area in AREAS:
            whole = self.run_command('assess', *area, '--lapsed', '--json', file)[1].splitlines()
            summaries = {case['id']: json.loads(line)['summary'] for case, line in zip(cases, whole, strict=True)}
            said = dict(re.findall(r'^(c-\d+): (.*)$', self.run_command('assess', *area, file)[1], re.MULTILINE))
            self.assertEqual(len(said), len(cases))
            for name, summary in summaries.items():
                if summary['danger']:
                    self.assertTrue(said[name].startswith('IMMEDIATE DANGER: '), name)
                else:
                    self.assertEqual(said[name], summary['short'])
            soon = [('now', 'today', 'by', 'next').index(summaries[name]['urgency']) for name in said]
            self.assertEqual(soon, sorted(soon))

    def test_each_duty(self):
        for present, duty in (('likely-significant-harm', 'section 47'), ('significant-harm', 'section 47'),
                              ('disabled', 'section 17'), ('additional-need', 'Talk to the child today'),
                              ('immediate-danger', '999')):
            for area in AREAS:
                with self.subTest(present=present, area=area):
                    self.assertIn(duty, self.screen({'present': [present]}, *area))

    def test_a_sign_puts_the_question_of_harm_first(self):
        cases = [case for sign in SIGNS for case in (
            {'present': ['good-progress', sign]}, {'present': ['additional-need', sign]},
            {'present': [sign], 'absent': ['significant-harm', 'immediate-danger']})]
        for case, area in itertools.product(cases, AREAS):
            with self.subTest(case=case, area=area):
                shown = ' '.join(self.screen(case, *area).split())
                self.assertIn("Tell children's social care today", shown)
                self.assertFalse([low for low in LOW if low in shown])

    def test_a_comparison_puts_harm_first_too(self):
        self.file('case.json', '{"present": ["good-progress", "neglect"]}')
        asked = ('policy', 'compare', 'stockport', 'hull', '--on', '2024-02-01', '--facts', 'case.json')
        shown = self.text(*asked, '--no-model')
        self.assertEqual(shown.count('until the questions about danger and harm are answered'), 2, shown)
        # With the model's levels, Hull gives the same answer as Stockport.
        self.assertIn('under both: undetermined until the questions about danger and harm', self.text(*asked))

    def test_reassuring_facts_alone_point_to_no_level(self):
        case = {'present': ['good-progress'], 'absent': ['additional-need', 'needs-unclear']}
        for area in AREAS:
            shown = self.screen(case, *area)
            for low in LOW:
                self.assertNotIn(low, shown)
            self.assertLess(shown.index('in danger'), shown.index('significant harm'))

    def test_nobody_asks_the_family_before_harm_is_asked_about(self):
        for area in AREAS:
            self.assertNotIn('Offer the family', self.screen({'present': ['additional-need']}, *area))
            answered = {'present': ['additional-need'],
                        'absent': ['immediate-danger', 'significant-harm', 'likely-significant-harm']}
            self.assertIn('You can share a concern either way', ' '.join(self.screen(answered, *area).split()))

    def test_why_names_what_is_so(self):
        well = {'present': ['good-progress'],
                'absent': ['immediate-danger', 'significant-harm', 'likely-significant-harm', 'additional-need']}
        for area in AREAS:
            why = ' '.join(self.screen(well, *area).split()).split(' why ')[1]
            self.assertRegex(why, r'^(Points to level 1: Universal services\. )?'
                                  r'Reported: good progress with universal services \(')

    def test_a_sign_that_was_looked_into_is_a_need(self):
        case = {'present': ['goes-missing', 'good-progress'],
                'absent': ['immediate-danger', 'significant-harm', 'likely-significant-harm']}
        for area in AREAS:
            shown = self.screen(case, *area)
            self.assertIn('early help', shown)
            self.assertIn('going missing', shown)
            self.assertNotIn('Level 1', shown)
        del case['absent'][0]
        self.assertIn('Is a child in danger right now? Call 999.', self.screen(case))

    def test_questions_are_counted_when_the_advice_would_fill_the_screen(self):
        shown = self.screen({'present': ['goes-missing', 'good-progress'],
                             'absent': ['significant-harm', 'likely-significant-harm']})
        self.assertRegex(shown.splitlines()[-1], r'and \d+ more lines')

    def test_what_was_read_in_an_older_edition_is_said_once(self):
        shown = ' '.join(self.screen({'present': ['disabled']}).split())
        self.assertEqual(shown.count('not been checked against the 2026 guidance'), 1)

    def test_what_nobody_reads_may_be_a_sign_if_somebody_tells_it(self):
        low = {'present': ['additional-need'],
               'absent': ['immediate-danger', 'significant-harm', 'likely-significant-harm']}
        question = 'whether the unrecognised words mean harm'
        for key, value, asked in (('ward', 'north', False), ('school', "St Mary's Primary School", False),
                                  ('bruises', 'yes', True)):
            with self.subTest(key=key):
                self.assertEqual(question in self.screen({**low, key: value}), asked)
        # What is understood counts.
        told = self.screen({**low, 'concern': 'father hit him with a belt'})
        self.assertIn("If so, call children's social care now", told.splitlines()[0])

    def test_who_ruled_out_harm_is_written_down(self):
        case = {'present': ['domestic-abuse'],
                'absent': ['immediate-danger', 'significant-harm', 'likely-significant-harm']}
        self.assertIn('who ruled out harm, and when', self.screen(case))

    def test_a_judgement_names_its_level_as_people_do(self):
        judged = {'by': 'social-worker', 'when': '2019-10-08', 'reason': 'known history'}
        for level in (3, '3', 'Increasing concerns', 'increasing-concerns', 'increasing concerns'):
            case = {'date': '2019-10-01', 'present': ['significant-harm'], 'judgements': [{'level': level, **judged}]}
            result = self.answer('assess', '--policy', 'stockport', '-', given=json.dumps(case).encode())['result']
            self.assertEqual([judgement['level'] for judgement in result['judgements']], [3])
        case['judgements'][0]['level'] = 'increasing troubles'
        self.assertIn("did you mean 'increasing-concerns'?",
                      ' '.join(self.text('assess', '--policy', 'stockport', '-',
                                         given=json.dumps(case).encode()).split()))

    def test_cases_a_line_each(self):
        lines = [{'id': 'a', 'present': ['neglect']}, {'id': 'b', 'present': ['significant-harm']},
                 {'id': 'c', 'presen': []}, {'present': ['immediate-danger']}]
        self.file('cases.jsonl', '\n\n'.join(json.dumps(line) for line in lines))
        status, out, err = self.run_command('assess', 'cases.jsonl')
        self.assertEqual((status, err), (0, ''))
        self.assertRegex(out, r'^line 7: IMMEDIATE DANGER.*\nb: Now: tell children.*\n'
                              r"a: Today: tell children's social care\n"
                              r'c: .* LEFT OUT: .*\n$')
        piped = b'\xef\xbb\xbf' + pathlib.Path(self.folder, 'cases.jsonl').read_bytes()
        self.assertEqual(self.run_command('assess', '-', given=piped), (status, out, err))
        _, out, _ = self.run_command('assess', '--json', 'cases.jsonl')
        answers = [json.loads(line) for line in out.splitlines()]
        self.assertEqual(['error' in answer for answer in answers], [False, False, True, False])

    def test_cases_of_one_list(self):
        cases = [{'id': 'a ], {"', 'present': ['neglect']}, {'id': 'b', 'present': ['significant-harm']},
                 {'id': 'c', 'presen': []}, {'present': ['immediate-danger']}]
        for text in (json.dumps(cases), json.dumps(cases, indent=2), '\ufeff\n' + json.dumps(cases)):
            status, out, err = self.run_command('assess', '-', given=text.encode())
            self.assertEqual((status, err), (0, ''))
            self.assertRegex(out, r'^line \d+: IMMEDIATE DANGER.*\nb: Now: tell children.*\n'
                                  r'a \], \{": Today: tell children.*\nc: .*\n$')
        status, out, err = self.run_command('assess', '-', given=json.dumps(cases[1:2]).encode()[:-1])
        self.assertEqual(status, 1)
        self.assertRegex(err, '^line 1: the list has no closing bracket, so cases may be missing.*\n$')
        self.assertRegex(out, '^b: ')

    def test_a_first_case_that_is_broken_off_spoils_no_other(self):
        status, out, err = self.run_command('assess', '-', given=b'{"present": ["negl\n{"present": ["neglect"]}\n')
        self.assertEqual(status, 1)
        self.assertRegex(out, '^line 1: LEFT OUT, .*\nline 2: Today: tell children')
        self.assertRegex(err, '^line 1: ')
        self.text('assess', '-', given=b'{"facts":\n{"neglect": true}}')

    def asked(self, *answers, arguments=('--policy', 'stockport')):
        """What the terminal shows to somebody who types these answers."""
        process, terminal = pty.fork()
        if process == 0:
            os.execv(PROGRAM, [PROGRAM, 'assess', *arguments])
        shown = b''
        typed = list(answers)
        while select.select([terminal], [], [], 30)[0]:
            try:
                shown += os.read(terminal, 65536)
            except OSError:  # the other end is closed
                break
            if shown.endswith(b'] ') and typed:
                os.write(terminal, typed.pop(0).encode() + b'\n')
            elif shown.endswith(b'] '):
                os.write(terminal, b'\x04')
        _, status = os.waitpid(process, 0)
        self.assertEqual(status, 0, shown)
        return shown.decode()

    def steps(self, *present, **more):
        out = self.text('assess', '--json', '--lapsed', '--policy', 'leeds', '--at', '2026-12-24T14:00', '-',
                        given=json.dumps({'present': present, **more}).encode())
        summary = json.loads(out)['summary']
        return summary, [step['do'] for step in summary['steps']]

    def test_a_child_is_back_only_after_the_last_time(self):
        for back, missing, asks in (('2026-12-20', '2026-12-24', True), ('2026-12-24T06:30', '2026-12-24T10:00', True),
                                    ('2026-12-28', '2026-12-23', True), ('2026-12-24T06:30', '2026-12-23', False)):
            with self.subTest(back=back, missing=missing):
                _, steps = self.steps(events={'child-found-or-returned': back, 'goes-missing': missing})
                self.assertEqual('If the child is still missing' in ' '.join(steps), asks)

    def test_what_keeps_a_child_alive_comes_first(self):
        for sign in ('significant-harm', 'likely-significant-harm', 'in-police-protection', 'sexual-abuse',
                     'exploitation'):
            with self.subTest(sign=sign):
                summary, steps = self.steps('suicidal', sign)
                self.assertRegex(steps[0], '^Stay with the child')
                self.assertEqual(summary['steps'][0]['by'], 'now')
                self.assertEqual(sum('strategy discussion' in step for step in steps), 1)
                self.assertEqual(sum("children's social care" in step for step in steps), 1)
                urgent = [step['by'] == 'now' for step in summary['steps']]
                self.assertEqual(urgent, sorted(urgent, reverse=True))
        self.assertIn('If no one answers', ' '.join(self.steps('child-told', 'significant-harm')[1]))

    def test_in_danger_too_the_family_is_not_warned(self):
        for danger in ('overdose', 'immediate-danger'):
            for sign in ('sexual-abuse', 'harmful-practice', 'fgm-found'):
                with self.subTest(danger=danger, sign=sign):
                    summary, _ = self.steps(danger, sign)
                    self.assertTrue(summary['danger'])
                    self.assertRegex(summary['family'], 'Do not')

    def test_help_for_a_young_carer_is_not_forgotten(self):
        self.assertIn("young carer's assessment", ' '.join(self.steps('young-carer', 'neglect')[1]))
        self.assertIn('Visit the home', ' '.join(self.steps('privately-fostered', 'neglect')[1]))

    def test_abuse_online_is_reported_where_it_belongs(self):
        for said in ('online abuse', 'she was groomed on Snapchat', 'online-grooming-or-images'):
            self.assertRegex(' '.join(self.steps(said)[1]), 'CEOP.*Internet Watch Foundation')
        self.assertNotIn('CEOP', ' '.join(self.steps('abuse')[1]))

    def test_enquiries_that_need_no_further_test(self):
        for fact, section in (('in-police-protection', '47(1)(a)(ii)'), ('emergency-protection-order', '47(1)(a)(i))'),
                              ('significant-harm', '47(1)(b)')):
            self.assertIn(section, self.answer('assess', fact)['summary']['why'])

    def test_what_is_doubted_is_asked_beside_harm(self):
        answer = self.answer('assess', '-', given=b'{"present": ["significant-harm", "old scar"]}')
        self.assertIn('unexplained-injury', [question['fact'] for question in answer['questions']])

    def test_a_note_in_place_of_a_file(self):
        bruise = self.text('assess', "baby with a bruise, mum's boyfriend is violent")
        self.assertRegex(' '.join(bruise.split()), "^Your note suggests .* If so, call children's social care now")
        self.assertIn("Arrange for a paediatrician to see the baby", ' '.join(bruise.split()))
        self.assertRegex(bruise, 'not confirmed .*non-mobile-baby-with-bruise')
        self.assertIn('IMMEDIATE DANGER', self.text('assess', 'he', 'is', 'not', 'breathing'))
        # What is denied is listed; what nobody understands is told; nothing is refused.
        self.assertRegex(self.text('assess', 'no marks or bruises'), '(denied|doubted) +unexplained-injury')
        self.assertIn('LEFT OUT', self.text('assess', 'xyzzy plugh'))
        answer = json.loads(self.text('assess', '--json', 'marks on his arm'))
        self.assertEqual(answer['taken'], [{'words': 'marks on his arm', 'for': 'an unexplained injury',
                                            'fact': 'unexplained-injury', 'said': 'present'}])
        # A name with an ending or a slash is a file.
        for name in ('missing.json', 'folder/missing'):
            self.assert_refused(('assess', name), 'file-unreadable')

    def test_asked_at_the_terminal(self):
        danger = self.asked('y')
        self.assertEqual(danger.count('[yes, no, or Enter if not known]'), 1)
        self.assertIn('999', danger)

        # Danger, age, topics, adults and history come before the signs of harm.
        start = ('no', '', '', 'none', 'none')
        harm = self.asked(*start, 'what?', 'no', '', 'yes', 'YES')
        self.assertLess(harm.index('in danger right now?'), harm.index('any sign of harm'))
        self.assertLess(harm.index('any sign of harm'), harm.index('likely to suffer significant harm?'))
        self.assertIn('Level 4: Safeguarding concerns', harm)
        self.assertEqual(harm.count('Please type one of these: yes, no'), 1)

        # Which sign it is comes before harm, and what stands by itself is not talked away.
        signs = self.asked(*start, 'yes')
        number = re.search(r'(\d+)  Does a non-mobile baby have a bruise', signs)[1]
        bruise = self.asked(*start, 'yes', 'all of them', number, '', 'yes', 'no', 'no', 'no')
        self.assertIn("Call children's social care now\x1b", bruise)
        self.assertRegex(bruise, r'  when +now\b')
        # What is urgent is told while questions are still asked.
        self.assertIn("So far: Call children's social care now", bruise)
        self.assertLess(bruise.index('So far:'), bruise.index('likely to suffer significant harm?'))

        nothing = self.asked('', '', '?')
        self.assertIn('today if the child is in danger or hurt', nothing)
        self.assertEqual(list(pathlib.Path(self.folder).iterdir()), [])

    def test_the_short_form_at_the_terminal(self):
        def result(*answers):
            shown = self.asked('no', '7', *answers, arguments=('--policy', 'rutland', '--json'))
            return json.loads(shown[shown.index('{'):])

        seen = ('health-care', 'none', '2', 'none', 'no', 'yes')
        answer = result(*seen, '1', 'teacher', '', 'The checks are now booked')['result']
        self.assertEqual(answer['suggested_level']['response'], 'early-help')
        self.assertEqual([(one['level'], one['by']) for one in answer['judgements']], [(1, 'teacher')])
        self.assertEqual(result(*seen, '1', 'teacher')['result']['judgements'], [])
        note = 'We talked after the lesson. ' * 12 + 'Her dad hit her with a belt.'
        self.assertIn(result('something else', 'none', 'none', note, 'no')['summary']['action'],
                      ('refer-today', 'refer-now'))

    def test_a_number_and_a_choice_at_the_terminal(self):
        packs = self.file('own.yaml', """safeguard-pack: 1
id: own-town-2026
area: own-town
in-force: {from: 2026-01-01}
sources: {minutes: {title: Minutes}}
facts:
  visits: {ask: How many visits were missed?, type: number, least: 0}
  reporter: {ask: Who tells?, type: choice, values: [family, school]}
thresholds:
  levels:
    - {number: 1, id: low, name: Low, cite: {document: minutes}}
    - {number: 2, id: high, name: High, cite: {document: minutes}}
  table:
    rows:
      - id: many
        when: {all: [{visits: {at-least: 3}}, {reporter: {is: school}}]}
        then: {level: 2}
        cite: {document: minutes}
""")
        shown = self.asked('', '', '', '', 'yes', '-1', 'many', '4', 'nobody', 'SCHOOL',
                           arguments=('--policy', 'own-town', '--packs', os.path.join(self.folder, packs)))
        self.assertEqual(shown.count('Please type one of these'), 3)
        self.assertIn('Level 2', shown)
        self.assertIn('Own Town, as published in 2026', shown)


if __name__ == '__main__':
    unittest.main()
