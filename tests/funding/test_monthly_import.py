# SPDX-License-Identifier: LGPL-2.1-or-later
"""Importing a finance system's exports into a stored fund, from Python and with the command."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

import safeguard
from views import AREA, NOW, Fund

HEALTH = {'type': 'received', 'from': 'health'}
MAPPING = {
    'safeguard-mapping': 1, 'source': 'ledger', 'money-in': 'negative',
    'columns': {'date': 'Date', 'code': 'Code', 'description': 'Details', 'amount': 'Amount'},
    'rules': [{'when': {'code': 1000}, 'then': {'type': 'spent', 'heading': 'staffing'}},
              {'when': {'code': 9200}, 'then': HEALTH},
              {'when': {'code': 9300}, 'then': {**HEALTH, 'purpose': 'Pilot'}},
              {'when': {'description': {'contains': 'room'}, 'code': 6},
               'then': {'type': 'spent', 'heading': 'venues'}},
              {'when': {'description': {'contains': 'PCC'}}, 'then': {'type': 'received', 'from': 'police'}}]}
PAY = '2026-04-25', 1000, 'Payroll', 9_000
INVOICE = '2026-05-11', 9200, 'ICB', -62_000
CANCELLED = '2026-07-06', 9200, 'ICB', 62_000
REISSUED = '2026-07-07', 9200, 'ICB', -62_000
REFUND = '2026-07-08', 1000, 'Overpayment', -500
UNKNOWN = '2026-07-09', 7777, 'Other', 10
ROWS = PAY, INVOICE, CANCELLED, REISSUED, REFUND


def export(*rows):
    return ('Date,Code,Details,Amount\n' + ''.join(','.join(map(str, row)) + '\n' for row in rows)).encode()


def get_totals(record):
    statement = record.evaluate(NOW).fund
    return statement.income_total / 100, statement.expenditure_total / 100


class Python(unittest.TestCase):
    def setUp(self):
        self.fund = Fund()
        self.fund.add('pledged', '2026-04-01', 62_000, from_='health')
        self.record = self.fund.record

    def take(self, *rows, **changes):
        return self.record.import_extract({**MAPPING, **changes}, export(*rows))

    def find_rejected_lines(self, *rows, **changes):
        before = self.record.to_json()
        with self.assertRaises(safeguard.Error) as caught:
            self.take(*rows, **changes)
        self.assertEqual(self.record.to_json(), before)
        return [issue['at']['line'] for issue in caught.exception.details['issues']]

    def test_overlapping_exports_with_a_reversal(self):
        for rows, added, totals, owed in ((ROWS[:2], 2, (62_000, 9_000), 0), (ROWS[:3], 1, (0, 9_000), 62_000),
                                          (ROWS, 2, (62_000, 8_500), 0), (ROWS, 0, (62_000, 8_500), 0)):
            done = self.take(*rows)
            self.assertEqual((len(done.added), done.repeated, done.warnings), (added, len(rows) - added, []))
            self.assertEqual(get_totals(self.record), totals)
            self.assertEqual(self.fund.read_accounts(NOW)[0]['balance'], owed * 100)
            self.assertEqual(bool(self.fund.find('contribution-returned')), owed > 0)
        self.assertEqual(self.record.revision, 6)

    def test_one_rejected_row_stops_the_file(self):
        self.assertEqual(self.find_rejected_lines(PAY, UNKNOWN, INVOICE), [3])
        self.fund.add('period-locked', '2026-07-01', period='2026-27-q1')
        self.assertEqual(self.find_rejected_lines(PAY, REISSUED), [2])

    def test_reversed_signs(self):
        self.assertEqual(self.find_rejected_lines(*ROWS[:4], **{'money-in': 'positive'}), [2, 3, 5])
        self.assertEqual(self.find_rejected_lines(CANCELLED), [2])
        self.take(INVOICE)
        self.take(CANCELLED, rules=[{'when': {'code': 9200, 'money': 'out'}, 'then': HEALTH}])
        self.assertEqual(get_totals(self.record), (0, 0))

    def test_a_file_that_may_have_lost_its_signs(self):
        self.assertEqual(len(self.take(PAY, CANCELLED).warnings), 1)

    def test_only_a_code_reverses_income_and_never_a_grant(self):
        rows = ('2026-06-01', 5, 'PCC room hire', 80), ('2026-06-01', 9300, 'Repaid', 80)
        self.assertEqual(self.find_rejected_lines(PAY, INVOICE, *rows), [4, 5])

    def test_a_payer_as_a_whole_word_is_credited(self):
        for details in 'Kent PCC', 'PCC42', 'NSPCC & PCC', "PCC's grant":
            self.setUp()
            done = self.take(('2026-06-01', 5, details, -80))
            self.assertEqual((len(done.added), done.warnings), (1, []), details)

    def test_a_payer_inside_a_longer_word_stops_the_import(self):
        for details in 'NSPCC fee', 'PCCs', 'OPCC':
            self.assertEqual(self.find_rejected_lines(PAY, ('2026-06-01', 5, details, -80)), [3], details)
        with self.assertRaises(safeguard.Error) as caught:
            self.take(('2026-06-01', 5, 'NSPCC fee', -80))
        self.assertIn("'accept: [payer/2026-06-01/80.00]'", str(caught.exception.details))
        self.assertNotIn('NSPCC', str(caught.exception.details))

    def test_each_answer_about_a_payer_inside_a_longer_word(self):
        police, other = MAPPING['rules'][-1]['then'], {'type': 'received', 'heading': 'Other income'}
        for details, changes, payer in (
                ('OPCC', {'accept': ['payer/2026-06-01/80.00']}, 'police'),
                ('OPCC', {'rules': [{'when': {'description': {'contains': ['PCC', 'OPCC']}}, 'then': police}]},
                 'police'),
                ('NSPCC', {'rules': [{'when': {'description': {'contains': 'NSPCC'}}, 'then': other},
                                     *MAPPING['rules']]}, None)):
            self.setUp()
            done = self.take(('2026-06-01', 5, details, -80), **changes)
            stored = json.loads(self.record.to_json())['events'][-1]
            self.assertEqual((len(done.added), done.warnings, stored.get('from')), (1, [], payer), changes)

    def test_an_accepted_payer_answers_only_its_own_row(self):
        june, july = ('2026-06-01', 5, 'OPCC', -80), ('2026-07-01', 5, 'NSPCC', -80)
        self.take(june, accept=['payer/2026-06-01/80.00'])
        self.assertEqual(self.find_rejected_lines(june, july, accept=['payer/2026-06-01/80.00']), [3])
        # Once it is stored, it no longer stops an import.
        done = self.take(june, PAY)
        self.assertEqual((len(done.added), len(done.warnings)), (1, 1))

    def test_a_heading_inside_a_longer_word_stops_the_import(self):
        rules = [{'when': {'description': {'contains': 'train'}}, 'then': {'type': 'spent', 'heading': 'training'}}]
        self.assertEqual(self.find_rejected_lines(('2026-06-01', 5, 'Trainers', 80), rules=rules), [2])

    def test_leading_zeros_matter_only_if_they_separate_rules(self):
        rules = [{'when': {'code': code}, 'then': {'type': 'spent', 'heading': heading}}
                 for code, heading in (('0410', 'training'), ('52', 'venues'), ('07', 'staffing'), ('7', 'reviews'))]
        for code, heading in ('410', 'training'), ('0052', 'venues'), ('7', 'reviews'), ('07', 'staffing'):
            self.take(('2026-06-01', code, heading, 10), rules=rules)
            self.assertEqual(json.loads(self.record.to_json())['events'][-1]['heading'], heading)
        self.assertEqual(self.find_rejected_lines(('2026-06-02', '007', '', 10), rules=rules), [2])

    def test_a_misspelt_heading_in_the_mapping(self):
        [warning] = self.take(PAY, rules=[{'then': {'type': 'spent', 'heading': 'stafing'}}]).warnings
        self.assertEqual(self.fund.find('name-nearly-known'), [warning])

    def test_changes_by_hand_survive_the_next_import(self):
        pay, _, cancelled, reissued, _ = self.take(*ROWS).added
        self.record.correct(pay, 'Miscoded', pence=800_000, at='2026-04-20')
        self.record.retract(cancelled, 'Not ours')
        self.record.erase(reissued, 'Not ours')
        done = self.take(*ROWS)
        self.assertEqual((done.added, done.repeated, len(done.warnings)), ([], 5, 1))
        self.assertEqual(get_totals(self.record), (62_000, 7_500))

    def test_a_payment_that_equals_a_commitment(self):
        first, _ = [self.fund.add('committed', day, 9_000, heading='staffing') for day in ('2026-04-02', '2026-04-03')]
        self.fund.add('committed', '2026-04-01', 9_000, heading='training')
        [warning] = self.take(PAY).warnings
        self.assertEqual(self.fund.find('payment-matches-commitment'), [warning])
        self.assertIn(warning, self.record.evaluate().summary.notices)
        self.assertIn(f'commitment {first} was released', warning)
        self.fund.add('released', PAY[0], commitment=first)
        self.assertEqual(self.fund.find('payment-matches-commitment'), [])
        self.assertEqual(self.record.evaluate().table('budget').rows[0]['committed'], 900_000)

    def test_a_correction_is_named_by_its_heading_and_date(self):
        [pay] = self.take(PAY).added
        self.fund.add('corrected', '2026-05-01', 8_000, entry=pay, reason='Refund')
        self.assertRegex(self.fund.find('entry-corrected')[0], '^Staffing, .*25 Apr 2026')
        self.assertNotIn(pay.encode(), self.record.document('fund-statement', 'html'))

    def test_wrong_inputs(self):
        for record, mapping, extract in ((AREA.create('risk'), MAPPING, export(PAY)),
                                         (self.record, MAPPING, b'A,B\n1,2'),
                                         (self.record, {}, export(PAY)), (self.record, MAPPING, None),
                                         (self.record, MAPPING, 'missing.csv'), (self.record, MAPPING, 'A\n1')):
            self.assertRaises(safeguard.Error, record.import_extract, mapping, extract)

    def test_a_very_wide_export_needs_an_identity(self):
        extra = ''.join(f',column {i}' for i in range(50)).encode()
        wide = export(PAY).replace(b'\n', extra + b'\n')
        with self.assertRaisesRegex(safeguard.Error, 'identity'):
            self.record.import_extract(MAPPING, wide)
        self.assertEqual(len(self.record.import_extract({**MAPPING, 'identity': ['date', 'code']}, wide).added), 1)


class Command(unittest.TestCase):
    IMPORT = 'fund import --mapping mapping.json --append fund.json '

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.file = self.folder / 'fund.json'
        self.file.write_text(AREA.create('fund').to_json())
        (self.folder / 'mapping.json').write_text(json.dumps(MAPPING))
        for name, rows in ('may', ROWS[:2]), ('july', ROWS), ('bad', (PAY, UNKNOWN)):
            (self.folder / f'{name}.csv').write_bytes(export(*rows))

    def run_together(self, *commands):
        running = [subprocess.Popen([os.environ['SAFEGUARD'], *command.split()], cwd=self.folder,
                                    stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) for command in commands]
        return [process.wait() for process in running]

    def read_totals(self):
        return get_totals(safeguard.Area.open('rutland').load(self.file))

    def test_several_exports_in_one_command(self):
        self.assertEqual(self.run_together(self.IMPORT + 'may.csv july.csv may.csv'), [0])
        self.assertEqual(self.read_totals(), (62_000, 8_500))

    def test_a_rejected_file_or_a_trial_changes_nothing(self):
        before = self.file.read_bytes()
        self.assertEqual(self.run_together(self.IMPORT + 'bad.csv', self.IMPORT + '--area kent may.csv',
                                           self.IMPORT.replace('append', 'fund') + 'may.csv'), [1, 1, 0])
        self.assertEqual(self.file.read_bytes(), before)

    def test_the_codes_of_the_warnings(self):
        record = AREA.create('fund')
        record.retract(*record.import_extract(MAPPING, export(PAY)).added, 'Not ours')
        self.file.write_text(record.to_json())
        answer = subprocess.check_output([os.environ['SAFEGUARD'], *self.IMPORT.split(), '--json', '-'],
                                         cwd=self.folder, input=export(PAY, CANCELLED))
        self.assertEqual([warning['code'] for warning in json.loads(answer)['warnings']],
                         ['import-has-no-money-in', 'import-row-retracted'])

    def test_it_shares_a_lock_with_add(self):
        add = 'add fund.json spent heading=training pence=100 at=2026-05-01'
        self.assertEqual(self.run_together(*[self.IMPORT + 'july.csv', add] * 3), [0] * 6)
        self.assertEqual(self.read_totals(), (62_000, 8_503))


if __name__ == '__main__':
    unittest.main()
