# SPDX-License-Identifier: LGPL-2.1-or-later
"""The pooled fund on the command line."""
import json
import os
import pathlib
import re
import unittest

from command import CommandTest

EXAMPLE = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'stockport-2017-18',
                       'fund.json')
YEAR = ('--policy', 'stockport', '--year', '2017-18')


class Fund(CommandTest):
    def setUp(self):
        super().setUp()
        self.fund = self.file('fund.json', EXAMPLE.read_bytes())
        self.entries = json.loads(EXAMPLE.read_text())['entries']

    def test_the_printed_statement(self):
        text = self.text('fund', 'statement', *YEAR, '--explain', self.fund)
        for line in ('NHS clinical commissioning group +32,000.00', 'Staffing +92,330.00',
                     'Contributions of partners +53,014.00', 'Other costs +62,146.00',
                     'income +166,789.00', 'expenditure +166,789.00'):
            self.assertRegex(text, line)
        result = self.answer('fund', 'statement', *YEAR, self.fund)['result']
        self.assertEqual((result['income_total'], result['expenditure_total']),
                         (16678900, 16678900))

    def test_text_read_is_ignored_only_as_the_library_writes_it(self):
        paid = {'type': 'received', 'at': '2017-04-30', 'from': 'police', 'pence': 500}
        for value in ({'note': 'routine'}, 'anything', ['routine'], {'note': 1}, {'note': {'a': 'b'}}):
            with self.subTest(value):
                entries = [{**paid, 'text-read': value}]
                words = ('fund', 'statement', *YEAR, self.file('plain.json', json.dumps({'entries': entries})))
                if value == {'note': 'routine'}:
                    self.assertEqual(self.answer(*words)['result']['income_total'], 500)
                else:
                    self.assert_refused(words, 'unknown-key')
                stored = self.file('stored.json', json.dumps({
                    'safeguard-record': 1, 'kind': 'fund', 'id': 'f', 'area': 'stockport',
                    'events': [{'id': 'e1', 'recorded': '2017-04-30T12:00:00+00:00', **entries[0]}]}))
                self.assertEqual(self.answer('fund', 'statement', *YEAR, stored)['result']['income_total'], 500)

    def test_all_on_one_line(self):
        for end in ('', '\n', ' \r\n', '\n\n'):
            whole = self.file('fund.json', json.dumps({'entries': self.entries}) + end)
            self.assertEqual(self.answer('fund', 'statement', *YEAR, whole),
                             self.answer('fund', 'statement', *YEAR, self.fund))
        self.assert_refused(('fund', 'statement', *YEAR, self.file(
            'bad.json', json.dumps({'entries': [], 'entry': 1}) + '\n')), 'unknown-key')

    def test_one_event_by_itself(self):
        line = self.file('one.jsonl', json.dumps(self.entries[0]) + '\n')
        self.answer('fund', 'statement', *YEAR, line)

    def test_one_event_a_line(self):
        lines = ''.join(json.dumps(entry) + '\n' for entry in self.entries)
        self.assertEqual(self.answer('fund', 'statement', *YEAR, self.file('fund.jsonl', lines)),
                         self.answer('fund', 'statement', *YEAR, self.fund))
        lines = lines.replace('"pence": 266400', '"pence": 2664.5')
        error = self.assert_refused(
            ('fund', 'statement', *YEAR, self.file('bad.jsonl', lines)), 'not-pence')
        self.assertEqual(error['at']['line'], 4)

    def test_check(self):
        text = self.text('fund', 'check', *YEAR, self.fund)
        self.assertIn('cost was £31,306, of which £14,380 came from', ' '.join(text.split()))

    def test_a_statement_begins_with_what_is_left(self):
        lines = self.text('fund', 'statement', *YEAR, self.fund).splitlines()
        self.assertEqual(lines[0], '2017-18: £166,789 received, £166,789 spent, nothing left')
        self.assertLessEqual(len(lines), 25)
        short = self.file('short.json', json.dumps({'entries': [
            {'type': 'received', 'at': '2017-05-01', 'from': 'police', 'pence': 1000},
            {'type': 'spent', 'at': '2017-05-02', 'heading': 'staffing', 'pence': 1250}]}))
        self.assertIn('£10 received, £12.50 spent, £2.50 overspent',
                      self.text('fund', 'statement', *YEAR, short))
        early = self.file('early.json', json.dumps({'entries': [
            {'type': 'carried-forward', 'at': '2017-04-01', 'year': '2016-17', 'pence': 5000},
            {'type': 'spent', 'at': '2017-05-02', 'heading': 'staffing', 'pence': 1250}]}))
        self.assertIn('£50 brought forward, no income recorded, £12.50 spent, £37.50 left',
                      self.text('fund', 'statement', *YEAR, early))
        nothing = self.file('nothing.json', '{"entries": []}')
        self.assertIn('no income or spending', self.text('fund', 'statement', *YEAR, nothing))
        self.assertIn('nothing that an auditor', self.text('fund', 'check', *YEAR, nothing))

    def test_what_is_alike_is_said_once(self):
        """Six contributors without an undertaking are one thing to look at."""
        fund = self.file('one.json', json.dumps({'entries': [
            {'type': 'received', 'at': '2012-04-30', 'from': 'police', 'pence': 100000}]}))
        asked = ('fund', 'check', '--policy', 'stockport', '--year', '2012-13', fund)
        codes = [one['code'] for one in self.answer(*asked)['exceptions']]
        self.assertGreater(codes.count('undertaking-missing'), 4)
        shown = self.text(*asked)
        self.assertEqual(shown.count('no undertaking'), 1)
        self.assertIn('The same applies to: ', ' '.join(shown.split()))
        self.assertEqual(self.text(*asked, '--explain').count('no undertaking'),
                         codes.count('undertaking-missing'))

    def test_a_year_that_still_runs_has_left_nothing(self):
        for at, told in (('2017-09-30', False), ('2018-03-31', True)):
            fund = self.file('some.json', json.dumps({'entries': [
                {'type': 'received', 'at': '2017-05-01', 'from': 'police', 'pence': 1000}]}))
            codes = [one['code'] for one in self.answer('fund', 'statement', *YEAR, '--at', at,
                                                        fund)['findings']]
            self.assertEqual('underspend-undecided' in codes, told)

    def test_a_year_as_people_write_it(self):
        for year in ('2017/18', '2017-2018', '2017/2018', '2017 to 2018', '17/18'):
            self.assertIn('2017-18: £166,789', self.text('fund', 'statement', '--policy', 'stockport',
                                                         '--year', year, self.fund))
        for year in ('2017', '2017/19', '17/19', '2017/18/19', '', '/', '1917/2018'):
            self.assert_refused(('fund', 'statement', '--policy', 'stockport', '--year', year,
                                 self.fund), 'impossible-date')

    def test_a_contributor_that_is_not_there(self):
        fund = self.file('who.json', json.dumps({'entries': [
            {'type': 'received', 'at': '2017-05-01', 'from': 'the moon', 'pence': 1}]}))
        self.assert_refused(('fund', 'statement', *YEAR, fund), 'unknown-contributor', 'the choices are', 'police')

    def test_shares(self):
        shares = self.file('shares.json', '{"pence": 100, "proportions": {"a": 1, "b": 1, "c": 1}}')
        self.assertEqual([share['pence'] for share in
                          self.answer('fund', 'shares', shares)['shares']], [34, 33, 33])
        self.assertIn('largest remainder', self.text('fund', 'shares', shares))

    def test_what_is_missing(self):
        for words, part in ((('statement', '--policy', 'stockport'), '--year is missing'),
                            (('export', '--policy', 'stockport'), '--format is missing'),
                            (('check', '--year', '2017-18'), '--policy is missing')):
            status, _out, err = self.run_command('fund', *words, self.fund)
            self.assertEqual(status, 2)
            self.assertIn(part, err)


MAPPING = """safeguard-mapping: 1
source: bank
columns: {date: Date, description: Details, amount: Amount}
date-format: DD/MM/YYYY
rules:
  - {when: {description: {contains: GMP}}, then: {type: received, from: police}}
  - {when: {description: {begins: Salaries}}, then: {type: spent, heading: staffing}}
"""
EXTRACT = """Date,Details,Amount
03/04/2017,GMP,"13,800.00"
04/04/2017,Salaries of April,-7694.17
05/04/2017,A name of somebody,-3.00
06/04/2017,GMP,1.005
"""


class Import(CommandTest):
    def setUp(self):
        super().setUp()
        self.words = ('fund', 'import', '--policy', 'stockport', '--mapping',
                      self.file('bank.yaml', MAPPING))
        self.extract = self.file('april.csv', EXTRACT)

    def test_good_rows_out_bad_rows_told(self):
        status, out, err = self.run_command(*self.words, self.extract)
        self.assertEqual(status, 1)
        events = [json.loads(line) for line in out.splitlines()]
        self.assertEqual([(event['type'], event['at'], event['pence']) for event in events],
                         [('received', '2017-04-03', 1380000), ('spent', '2017-04-04', 769417)])
        self.assertEqual(re.findall(r'^april.csv:(\d+): .*?\[([a-z-]+)\]$', err, re.M | re.S),
                         [('4', 'row-without-rule'), ('5', 'not-pence')])
        self.assertRegex(err, 'april.csv:5: amount: .*fraction of a penny')
        self.assertIn('2 imported, 2 rejected, 0 already recorded, 0 left out', err)
        self.assertNotIn('somebody', err + out)

    def test_once(self):
        fund = self.file('fund.jsonl', '')
        _status, out, _err = self.run_command(*self.words, '--fund', fund, self.extract)
        self.file('fund.jsonl', out)
        status, out, err = self.run_command(*self.words, '--fund', fund, self.extract)
        self.assertEqual((status, out), (1, ''))
        self.assertIn('0 imported, 2 rejected, 2 already recorded', err)
        result = self.answer('fund', 'statement', '--policy', 'stockport', '--year', '2017-18',
                             fund)['result']
        self.assertEqual((result['income_total'], result['expenditure_total']), (1380000, 769417))

    def test_bytes_of_another_encoding(self):
        extract = self.file('bad.csv', EXTRACT.encode() + b'07/04/2017,GMP \xff,1\n'
                                       b'08/04/2017,GMP \x00,1\n09/04/2017,GMP,2\n')
        _status, out, err = self.run_command(*self.words, extract)
        self.assertEqual(len(out.splitlines()), 5)
        self.assertNotIn('UTF-8', err)

    def test_what_is_missing(self):
        self.assert_misused(('fund', 'import', '--policy', 'stockport', self.extract),
                            '--mapping is missing')
        self.assert_misused(('fund', 'approve', '--policy', 'stockport', self.extract),
                            '--fund is missing')
        self.file('other.csv', 'Date,Detail,Amount\n')
        self.assert_refused((*self.words, 'other.csv'), 'unknown-column', "Did you mean 'Detail'?")


class BeforeTheAct(CommandTest):
    def test_decide_sign_commit(self):
        events = [{'type': 'received', 'at': '2012-04-30', 'from': 'police', 'pence': 100000},
                  {'type': 'case-submitted', 'at': '2012-05-01', 'id': 'c-1',
                   'heading': 'work-of-the-board', 'pence': 500}]
        fund = self.file('fund.json', json.dumps({'entries': events}))
        decision = self.file('decision.json', json.dumps(
            {'type': 'decided', 'at': '2012-05-10', 'by': 'board', 'case': 'c-1'}))
        meeting = self.file('meeting.json', json.dumps(
            {'body': 'partnership', 'at': '2012-05-10', 'present': []}))
        words = ('fund', 'approve', '--policy', 'stockport', '--fund', fund, '--meeting', meeting)
        self.assert_refused((*words, decision), 'spending-refused', 'improves-outcomes')
        events += [{'type': 'tested', 'at': '2012-05-02', 'case': 'c-1', 'test': test,
                    'answer': 'yes', 'reason': 'as the case says'} for test in (
                        'improves-outcomes', 'multi-agency-perspective', 'links-to-objectives',
                        'low-cost-tested', 'adds-value-elsewhere')]
        self.file('fund.json', json.dumps({'entries': events}))
        event = json.loads(self.text(*words, decision))
        self.assertEqual((event['ruling']['subject'], event['ruling']['answer']),
                         ('partnership', 'undecided'))
        self.file('meeting.json', json.dumps({'body': 'partnership', 'at': '2012-06-10', 'present': []}))
        self.assert_refused((*words, decision), 'unfit-ruling', 'dated after the event')

    def test_a_criterion_answered_no_is_told(self):
        """Statement of Commitment, section 11: work that involves several agencies."""
        tests = {'improves-outcomes': 'yes', 'multi-agency-perspective': 'no',
                 'links-to-objectives': 'yes', 'low-cost-tested': 'yes', 'adds-value-elsewhere': 'yes'}
        events = [{'type': 'received', 'at': '2012-04-30', 'from': 'police', 'pence': 100000},
                  {'type': 'case-submitted', 'at': '2012-05-01', 'id': 'c-1',
                   'heading': 'work-of-the-board', 'pence': 500},
                  *({'type': 'tested', 'at': '2012-05-02', 'case': 'c-1', 'test': test,
                     'answer': answer, 'reason': 'as discussed'} for test, answer in tests.items())]
        fund = self.file('fund.json', json.dumps({'entries': events}))
        decision = self.file('decision.json', json.dumps(
            {'type': 'decided', 'at': '2012-05-10', 'by': 'board', 'case': 'c-1'}))
        asked = ('fund', 'approve', '--policy', 'stockport', '--fund', fund, decision)
        status, out, err = self.run_command(*asked)
        self.assertEqual((status, json.loads(out)['type']), (0, 'decided'))
        self.assertIn('is no. Does the proposal take a multi-agency approach? (The Stockport LSCB '
                      'Statement of Commitment, section 11)', ' '.join(err.split()))
        self.assertEqual([(one['code'], one['args']['test']) for one in self.answer(*asked)['warnings']],
                         [('spending-test-not-met', 'multi-agency-perspective')])


if __name__ == '__main__':
    unittest.main()
