# SPDX-License-Identifier: LGPL-2.1-or-later
"""`safeguard search` finds the right rule first, and the commands that it suggests work."""
import json
import os
import pathlib
import shlex
import subprocess
import unittest
import zipfile
from xml.etree import ElementTree

from command import PROGRAM, CommandTest

DATES = {'stockport-2010': '2012-10-01', 'stockport-2017': '2018-03-31', 'stockport-2019': '2019-10-01',
         'salford-2022': '2023-10-02', 'cheshire-west-and-chester-2019': '2019-10-01'}
NO_AREA = {}
FINDER = 'https://www.gov.uk/report-child-abuse-to-local-council'


def edition(name):
    return {'policy': name[:-len('-2019')], 'on': DATES[name]}


def policy(name):
    return '--policy', edition(name)['policy'], '--on', DATES[name]


def area(name):
    """What the command asks for when a person gives --policy."""
    return {'policy': name, 'lapsed': True, 'model': True}


class SearchTest(CommandTest):
    """One process answers most queries, because it keeps its index while the policy stays the same."""

    @classmethod
    def setUpClass(cls):
        cls.server = subprocess.Popen([PROGRAM, 'serve'], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                      encoding='utf-8')

    @classmethod
    def tearDownClass(cls):
        cls.server.communicate(timeout=60)
        assert cls.server.returncode == 0

    def search(self, query, keys=NO_AREA, **more):
        request = {'safeguard-request': 1, 'verb': 'search', 'query': query, 'on': '2026-12-01', **keys, **more}
        print(json.dumps(request), file=self.server.stdin, flush=True)
        answer = json.loads(self.server.stdout.readline())
        self.assertNotIn('error', answer)
        return answer

    def first(self, query, keys=NO_AREA, **more):
        return self.search(query, keys, **more)['results'][0]

    def test_first_results(self):
        lines = pathlib.Path(__file__).with_name('search-queries.txt').read_text(encoding='utf-8').splitlines()
        for name, query, path in sorted(line.split(' | ') for line in lines if not line.startswith('#')):
            with self.subTest(query):
                result = self.first(query, edition(name))
                self.assertRegex(result['path'], path)
                self.assertEqual(result['found_in'], 'policy')

    def test_figure_and_limit(self):
        police = self.answer('search', *policy('stockport-2017'), 'police', 'contribution')['results'][0]
        self.assertIn('£13,800 (2017/18)', police['text'])
        self.assertEqual((police['basis'], police['citations'][0]['section']), ('local', 'Appendix C'))
        self.assertIn('13800', self.text(*shlex.split(police['command'])[1:]))
        conference = self.first('ICPC', on='2024-06-03')
        self.assertEqual((conference['kind'], conference['id']), ('timescale', 'initial-conference'))
        self.assertIn('15 working days', conference['text'])

    def test_first_results_in_other_editions(self):
        for keys in (NO_AREA, {'policy': 'stockport', 'lapsed': True}):
            for query, expected in (('police contribution', 'funding/contributors/police'),
                                    ('stillbirth', 'facts/unattended-stillbirth'),
                                    ('still births', 'facts/unattended-stillbirth'),
                                    ('operation strive', 'definitions/strive')):
                with self.subTest((query, keys)):
                    result = self.first(query, keys)
                    self.assertEqual((result['path'], result['all_words']), (expected, True))

    def test_names_and_citations(self):
        for keys in (NO_AREA, area('leeds')):
            for query, path in (('common assessment framework', 'definitions/.*(caf|common)'),
                                ('CAF', 'definitions/.*(caf|common)'),
                                ('rapid review panel', 'governance/bodies/rapid-review-panel'),
                                ('escalation', 'escalation/ladders/between-practitioners$'),
                                ('TAC', 'thresholds/duties/early-help'),
                                ('section 45', 'timescales/emergency-protection-order$'),
                                ('s45', 'timescales/emergency-protection-order$'),
                                ('s46', 'timescales/police-protection'), ('s.47', 'thresholds/duties/section-47'),
                                ('47(6)', 'steps/apply-for-order'), ('section 47(6)', 'steps/apply-for-order')):
                with self.subTest((query, keys)):
                    self.assertRegex(self.first(query, keys)['path'], path)

    def test_a_quorum_is_given(self):
        results = {result['path']: result for result in self.search('quorum', area('leeds'))['results']}
        self.assertEqual(next(iter(results.values()))['kind'], 'quorum')
        self.assertRegex(results['governance/quorum/executive']['text'], 'quorate .*local authority.*health.*police')
        self.assertNotIn('Practice Review', self.first('rapid review panel', area('leeds'))['text'])

    def test_telephone_numbers(self):
        for keys, query, expected in (
                (area('essex'), 'out of hours', '0345 606 1212'), (area('essex'), 'phone number', '0345 603 7627'),
                (area('barnsley'), 'emergency duty team', '01226 787789'), (area('barnsley'), 'office hours', FINDER),
                (area('Watford'), 'telephone', '0300 123 4043'), (area('Watford'), 'out of hours', FINDER),
                (NO_AREA, 'out of hours', FINDER),
                (NO_AREA, '0345 606 1212', '0345 606 1212'), (NO_AREA, '03456061212', '0345 606 1212'),
                (NO_AREA, 'Colchester out of hours', '0345 606 1212')):
            with self.subTest((keys, query)):
                results = self.search(query, keys, explain=True)['results']
                self.assertIn(expected, results[0]['text'])
                self.assertEqual(results[0]['text'].startswith('Not confirmed'), expected != FINDER)
                if expected == FINDER or 'policy' in keys:
                    self.assertNotIn(('contact', 'other-area'), [(one['kind'], one['found_in']) for one in results])
        self.assertEqual(self.search('0345 606 1212', area('leeds'))['results'], [])

    def test_places(self):
        for query, council in (('Watford', 'hertfordshire'), ('telephone in St Albans', 'hertfordshire'),
                               ("King's Lynn and West Norfolk", 'norfolk'), ('Cardiff', None),
                               ('ZZ9 9ZZ', None)):
            with self.subTest(query):
                answer = self.search(query)
                self.assertEqual((answer['named_place']['council'], answer['corrected'], answer['not_found']),
                                 (council, [], []))
        for query in ('s46', 'level 3', 'essex'):
            self.assertNotIn('named_place', self.search(query))

    def test_an_earlier_amount_names_its_edition(self):
        police = self.first('police contribution', edition('stockport-2019'))
        self.assertEqual((police['kind'], police['edition']), ('contributor', 'stockport-2019'))
        self.assertRegex(police['text'], r'stockport-2017 .*£13,800 \(2017/18\)')
        self.assertIn('13800', self.text(*shlex.split(police['command'])[1:]))
        self.assertNotIn('13,800', self.first('funding/contributors/police', edition('stockport-2010'))['text'])

    def test_an_unverified_rule_says_so(self):
        for path, unverified in (('contacts/front-door', True), ('contacts/partnership', False)):
            result = self.first(path, policy='salford', on='2026-06-03', lapsed=True)
            self.assertEqual((result['path'], result['text'].startswith('Not confirmed')), (path, unverified))

    def test_a_path_gives_the_whole_rule(self):
        self.assertNotIn('details', self.first('summon chief executive', edition('stockport-2010')))
        arguments = ('search', *policy('stockport-2010'), 'governance/procedures/remedies')
        rule, = self.answer(*arguments)['results']
        self.assertIn('summoned', [part['text'] for part in rule['details'] if part['key'] == 'stages'][1])
        self.assertLessEqual(len(self.text(*arguments).splitlines()), 25)

    def test_the_parts_of_a_rule_have_their_own_lines(self):
        lines = self.first('thresholds/duties/section-47')['details']
        steps = [at for at, line in enumerate(lines) if (line['key'], line['depth']) == ('steps', 0)]
        self.assertEqual([lines[at]['label'] for at in steps], ['step 1', 'step 2'])
        self.assertEqual([(line['key'], line['depth'], line['text']) for line in lines[steps[1] + 1:steps[1] + 4]],
                         [('after-headline', 1, 'Agree with the police and health how to keep the child safe.'),
                          ('who', 1, 'social worker'), ('by', 1, 'today')])

    def test_an_unknown_name_points_to_search(self):
        for verb, *words in (('who', 'zzz'), ('who', '--decides', 'zzz'), ('may', 'zzz', 'agree', 'budget'),
                             ('may', 'executive', 'zzz', 'budget'), ('may', 'executive', 'agree', 'zzz')):
            with self.subTest((verb, words)):
                status, _, err = self.run_command(verb, *policy('salford-2022'), *words)
                self.assertEqual(status, 1)
                self.assertIn('safeguard search', ' '.join(err.split()))

    def test_other_editions_and_areas(self):
        for keys, found_in in ((NO_AREA, 'other-area'), (edition('salford-2022'), 'other-area'),
                               (edition('stockport-2019'), 'other-edition')):
            with self.subTest(keys):
                result = self.first('operation strive', keys)
                self.assertEqual([result[key] for key in ('id', 'found_in', 'area', 'edition')],
                                 ['strive', found_in, 'stockport', 'stockport-2017'])
                self.assertIn('STRIVE', self.text(*shlex.split(result['command'])[1:]))

    def test_other_areas_are_left_out_if_the_area_has_a_match(self):
        results = self.search('quorum', edition('salford-2022'), explain=True)['results']
        self.assertEqual(results[0]['found_in'], 'policy')
        self.assertNotIn('other-area', {result['found_in'] for result in results})

    def test_the_model_answers_unless_it_is_turned_off(self):
        arguments = ('search', '--explain', '--policy', 'leeds', '--on', '2026-06-01', 'vote')
        self.assertNotIn('model', {result['basis'] for result in self.answer(*arguments, '--no-model')['results']})
        self.assertIn('model', {result['basis'] for result in self.answer(*arguments)['results']})

    def test_typos_and_unknown_words(self):
        answer = self.search('Polcie contributoin zzzqqq', edition('stockport-2017'))
        self.assertEqual([word['taken_as'] for word in answer['corrected']], ['police', 'contribution'])
        self.assertEqual((answer['not_found'], answer['results'][0]['id']), (['zzzqqq'], 'police'))
        for query in ('zzzqqq', 'the', '?', 'toxic trio', 'tonic'):
            self.assertEqual(self.search(query)['results'], [])

    def test_summary_and_explain(self):
        arguments = ('search', '--policy', 'stockport', 'review')
        self.assertLessEqual(len(self.text(*arguments).splitlines()), 25)
        answer = self.search('review', edition('stockport-2019'))
        self.assertEqual(len(answer['results']), 10)
        self.assertEqual(len(self.search('review', edition('stockport-2019'), explain=True)['results']),
                         answer['total'])

    def test_long_query(self):
        self.search('é' * 300)
        error = self.assert_refused(('search', 'qwerty ' * 43), 'too-large', '300')
        self.assertNotIn('qwerty', str(error))
        self.assert_misused(('search',))

    def test_danger_comes_first(self):
        query = 'baby is not breathing'
        self.assertIn('danger', self.search(query))
        for arguments in ((query,), ('--policy', 'nowhere', query), (query + '. ' + 'review ' * 50,)):
            self.assertRegex(self.run_command('search', *arguments)[1], r'^!!! IMMEDIATE DANGER')
        self.assertNotIn('danger', self.search('child death review'))

    def test_suggested_commands_succeed(self):
        """Every rule is found by the name of its area."""
        searches = [(name.split('-')[0], edition(name)) for name in DATES]
        searches += [(word, NO_AREA) for word in ('england', 'manchester', 'level', 'stage')]
        searches += [('model', area(name)) for name in ('leeds', 'rutland')]
        commands = sorted({result['command'] for query, keys in searches
                           for result in self.search(query, keys, explain=True)['results']})
        self.assertGreater(len(commands), 300)
        # The commands are sorted, so this sample is spread over the types of command and the editions.
        outcomes = [(command, self.run_command(*shlex.split(command)[1:])) for command in commands[::8]]
        self.assertEqual([(command, err) for command, (status, _, err) in outcomes if status], [])


class RulesDocumentTest(CommandTest):
    """`policy show --explain --output`."""

    def rows(self, *words):
        """Returns the JSON answer, and the title, text and source of each row."""
        word = '{http://schemas.openxmlformats.org/wordprocessingml/2006/main}'
        answer = self.answer('policy', 'show', '--explain', '--output', 'rules.docx', *words)
        with zipfile.ZipFile(self.folder / 'rules.docx') as file:
            root = ElementTree.fromstring(file.read('word/document.xml'))
        rows = [['\n'.join(cell.itertext()) for cell in row.iter(word + 'tc')] for row in root.iter(word + 'tr')]
        rows = [row for row in rows if len(row) == 4 and row[0][0].isdigit()]
        self.assertEqual({row[3] for row in rows}, {''})
        return answer, [(title.split('. ', 1)[1], text, source) for title, text, source, _ in rows]

    def test_every_rule_is_listed_without_ids(self):
        overlay = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples/files/model/rutland-arrangements.yaml')
        areas = [(edition(name)['policy'], '--on', on) for name, on in DATES.items()]
        for words in [*areas, ('rutland', '--on', '2026-12-01', '--packs', str(overlay))]:
            answer, rows = self.rows(*words)
            titles = {title.lower() for title, _, _ in rows}
            for section in ('timescales', 'levels', 'bodies', 'votes', 'ladders', 'definitions', 'commitments'):
                self.assertEqual({rule['name'].lower() for rule in answer[section]} - titles, set(), (words, section))
            text = ' '.join(title + ' ' + says for title, says, _ in rows)
            self.assertEqual([rule['id'] for rule in answer['timescales'] + answer['facts']
                              if rule['id'].count('-') > 1 and rule['id'] in text], [])

    def test_the_added_steps_of_a_review_are_listed(self):
        _, rows = self.rows('england', '--on', '2025-06-02')
        self.assertTrue(any('Ofsted' in title and 'paragraph 364' in source for title, _, source in rows))

    def test_a_local_rule_is_beside_the_national_one(self):
        self.file('ours.yaml', 'safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2025-01-01}\n'
                               'timescales: {assessment: 35 working days}\n'
                               'governance: {report-contents: {restraint-review: {off: we have <none>}}}\n')
        for on, is_unchecked in (('2025-06-02', False), ('2026-06-01', True)):
            _, rows = self.rows('rutland', '--on', on, '--lapsed', '--packs', 'ours.yaml')
            local, national = (row for row in rows if row[0] == 'Child and family assessment')
            self.assertIn('35 working days', local[1])
            self.assertIn('Local rule', local[2])
            self.assertIn('45 working days', national[1])
            self.assertIn('2023, paragraph 155', national[2])
            self.assertEqual('Not checked' in national[2], is_unchecked)
            self.assertIn('Switched off because: we have <none>', [text for _, text, _ in rows])

    def test_advice_has_its_own_source(self):
        _, rows = self.rows('rutland', '--on', '2025-06-02', '--lapsed')
        cited, = (source for _, text, source in rows if 'National Referral Mechanism' in text)
        self.assertIn('200 and 201', cited)
        own, = (source for title, _, source in rows if title == 'Medical help today')
        self.assertNotIn('National guidance', own)

    def test_wrong_options_write_nothing(self):
        for words in (('rules.pdf',), ('rules.docx', '--section', 'facts')):
            self.assertEqual(self.run_command('policy', 'show', 'england', '--output', *words)[0], 2)
            self.assertFalse((self.folder / words[0]).exists())


if __name__ == '__main__':
    unittest.main()
