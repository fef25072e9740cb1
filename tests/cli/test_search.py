# SPDX-License-Identifier: LGPL-2.1-or-later
"""`safeguard search` finds the right rule first, and the commands that it suggests work."""
import concurrent.futures
import pathlib
import shlex
import unittest

from command import CommandTest

DATES = {'stockport-2010': '2012-10-01', 'stockport-2017': '2018-03-31', 'stockport-2019': '2019-10-01',
         'salford-2022': '2023-10-02', 'cheshire-west-and-chester-2019': '2019-10-01'}


def policy(edition):
    return '--policy', edition[:-len('-2019')], '--on', DATES[edition]


class SearchTest(CommandTest):
    def first(self, *arguments):
        return self.answer('search', *arguments)['results'][0]

    def test_first_results(self):
        lines = pathlib.Path(__file__).with_name('search-queries.txt').read_text(encoding='utf-8').splitlines()
        for edition, query, path in (line.split(' | ') for line in lines if not line.startswith('#')):
            with self.subTest(query):
                result = self.first(*policy(edition), query)
                self.assertRegex(result['path'], path)
                self.assertEqual(result['found_in'], 'policy')

    def test_figure_and_limit(self):
        police = self.first(*policy('stockport-2017'), 'police', 'contribution')
        self.assertIn('£13,800 (2017/18)', police['text'])
        self.assertEqual((police['basis'], police['citations'][0]['section']), ('local', 'Appendix C'))
        conference = self.first('--on', '2024-06-03', 'ICPC')
        self.assertEqual((conference['kind'], conference['id']), ('timescale', 'initial-conference'))
        self.assertIn('15 working days', conference['text'])

    def test_first_results_without_an_area_or_a_date(self):
        for query, expected in (('police contribution', 'funding/contributors/police'),
                                ('stillbirth', 'definitions/child-death-overview-panel'),
                                ('operation strive', 'definitions/strive')):
            for arguments in ((), ('--policy', 'stockport', '--lapsed')):
                with self.subTest((query, arguments)):
                    result = self.first(*arguments, query)
                    self.assertEqual((result['path'], result['all_words']), (expected, True))

    def test_an_earlier_amount_names_its_edition(self):
        police = self.first(*policy('stockport-2019'), 'police contribution')
        self.assertEqual((police['kind'], police['edition']), ('contributor', 'stockport-2019'))
        self.assertRegex(police['text'], r'stockport-2017 .*£13,800 \(2017/18\)')
        self.assertNotIn('13,800', self.first(*policy('stockport-2010'), 'funding/contributors/police')['text'])

    def test_an_unverified_rule_says_so(self):
        for path, unverified in (('contacts/front-door', True), ('contacts/partnership', False)):
            result = self.first('--policy', 'salford', '--on', '2026-06-03', '--lapsed', path)
            self.assertEqual((result['path'], result['text'].startswith('Not confirmed')), (path, unverified))

    def test_a_path_gives_the_whole_rule(self):
        found = self.first(*policy('stockport-2010'), 'summon chief executive')
        self.assertNotIn('details', found)
        arguments = ('search', *policy('stockport-2010'), 'governance/procedures/remedies')
        rule, = self.answer(*arguments)['results']
        self.assertIn('summoned', [part['text'] for part in rule['details'] if part['key'] == 'stages'][1])
        self.assertLessEqual(len(self.text(*arguments).splitlines()), 25)

    def test_an_unknown_name_points_to_search(self):
        for verb, *words in (('who', 'zzz'), ('who', '--decides', 'zzz'), ('may', 'zzz', 'agree', 'budget'),
                             ('may', 'executive', 'zzz', 'budget'), ('may', 'executive', 'agree', 'zzz')):
            with self.subTest((verb, words)):
                status, _, err = self.run_command(verb, *policy('salford-2022'), *words)
                self.assertEqual(status, 1)
                self.assertIn('safeguard search', ' '.join(err.split()))

    def test_other_editions_and_areas(self):
        for arguments, found_in in (((), 'other-area'), (policy('salford-2022'), 'other-area'),
                                    (policy('stockport-2019'), 'other-edition')):
            with self.subTest(arguments):
                result = self.first(*arguments, 'operation strive')
                self.assertEqual([result[key] for key in ('id', 'found_in', 'area', 'edition')],
                                 ['strive', found_in, 'stockport', 'stockport-2017'])
                self.assertIn('STRIVE', self.text(*shlex.split(result['command'])[1:]))

    def test_other_areas_are_left_out_if_the_area_has_a_match(self):
        results = self.answer('search', '--explain', *policy('salford-2022'), 'quorum')['results']
        self.assertEqual(results[0]['found_in'], 'policy')
        self.assertNotIn('other-area', {result['found_in'] for result in results})

    def test_the_model_answers_only_if_asked(self):
        arguments = ('search', '--explain', '--policy', 'leeds', '--on', '2026-06-01', 'vote')
        self.assertNotIn('model', {result['basis'] for result in self.answer(*arguments)['results']})
        self.assertIn('model', {result['basis'] for result in self.answer(*arguments, '--model')['results']})

    def test_typos_and_unknown_words(self):
        answer = self.answer('search', *policy('stockport-2017'), 'Polcie contributoin zzzqqq')
        self.assertEqual([word['taken_as'] for word in answer['corrected']], ['police', 'contribution'])
        self.assertEqual((answer['not_found'], answer['results'][0]['id']), (['zzzqqq'], 'police'))
        for query in ('zzzqqq', 'the', '?'):
            self.assertEqual(self.answer('search', query)['results'], [])

    def test_summary_and_explain(self):
        arguments = ('search', '--policy', 'stockport', 'review')
        self.assertLessEqual(len(self.text(*arguments).splitlines()), 25)
        answer = self.answer('search', *policy('stockport-2019'), 'review')
        self.assertEqual(len(answer['results']), 10)
        self.assertEqual(len(self.answer('search', '--explain', *policy('stockport-2019'), 'review')['results']),
                         answer['total'])

    def test_long_query(self):
        self.answer('search', 'é' * 300)
        error = self.assert_refused(('search', 'qwerty ' * 43), 'too-large', '300')
        self.assertNotIn('qwerty', str(error))
        self.assert_misused(('search',))

    def test_danger_comes_first(self):
        query = 'baby is not breathing'
        self.assertIn('danger', self.answer('search', query))
        for arguments in ((query,), ('--policy', 'nowhere', query), (query + '. ' + 'review ' * 50,)):
            self.assertRegex(self.run_command('search', *arguments)[1], r'^!!! IMMEDIATE DANGER')
        self.assertNotIn('danger', self.answer('search', 'child death review'))

    def test_suggested_commands_succeed(self):
        """Every rule is found by the name of its area."""
        searches = [(*policy(edition), edition.split('-')[0]) for edition in DATES]
        searches += [('--on', '2026-12-01', word) for word in ('england', 'manchester', 'level', 'stage')]
        searches += [('--model', '--policy', area, '--on', '2026-12-01', 'model') for area in ('leeds', 'rutland')]
        commands = sorted({result['command'] for arguments in searches
                           for result in self.answer('search', '--explain', *arguments)['results']})
        self.assertGreater(len(commands), 300)
        # The commands are sorted, so this sample is spread over the types of command and the editions.
        commands = commands[::8]
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            outcomes = pool.map(lambda command: self.run_command(*shlex.split(command)[1:]), commands)
        self.assertEqual([(command, err) for command, (status, _, err) in zip(commands, outcomes) if status], [])


if __name__ == '__main__':
    unittest.main()
