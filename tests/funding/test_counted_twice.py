# SPDX-License-Identifier: LGPL-2.1-or-later
"""Warnings about money that may be counted twice: a commitment paid in stages, and a row that finance changed."""
import datetime
import json
import os
import pathlib
import random
import re
import subprocess
import tempfile
import unittest

import safeguard
from views import AREA, NOW, Fund

STAGES, EQUAL, CHANGED = 'payments-may-pay-commitment', 'payment-matches-commitment', 'row-may-be-replaced'
MISSING = 'row-missing'
MAPPING = {
    'safeguard-mapping': 1, 'source': 'ledger', 'money-in': 'negative', 'identity': ['date', 'reference', 'code'],
    'columns': {'date': 'Date', 'reference': 'Journal', 'code': 'Code', 'amount': 'Amount'},
    'rules': [{'when': {'code': 4100}, 'then': {'type': 'spent', 'heading': 'reviews'}},
              {'when': {'code': 4300}, 'then': {'type': 'spent', 'heading': 'communications'}},
              {'when': {'code': 4900}, 'then': {'type': 'spent', 'heading': 'Legal advice'}},
              {'when': {'code': 9200}, 'then': {'type': 'received', 'from': 'health'}},
              {'when': {'code': 9300}, 'then': {'type': 'received', 'from': 'police'}}]}
FIRST, LAST = ('2026-05-01', 'J21', 4300, 120), ('2026-05-31', 'J23', 4300, 90)
INVOICE = '2026-05-19', 'J22', 4300, 4_600
RECODED = '2026-05-19', 'J22', 4100, 4_600


def export(*rows, head='Date,Journal,Code,Amount'):
    return '\n'.join([head, *(','.join(map(str, row)) for row in rows)]).encode()


class Case(unittest.TestCase):
    def setUp(self):
        self.fund = Fund()
        self.record = self.fund.record

    def take(self, *rows, **changes):
        return self.record.import_extract({**MAPPING, **changes}, export(*rows))

    def ask(self, *codes, on=NOW):
        findings = json.loads(self.record.evaluate(on).to_json())['findings']
        return [{'code': one['code'], **one['args']} for one in findings if one['code'] in codes]

    def read_paper(self):
        return self.record.document('fund-statement', 'html').decode()

    def read_doubts(self):
        return re.findall(r'Up to (£[\d,]+) may be counted twice', self.read_paper())


class Commitments(Case):
    def setUp(self):
        super().setUp()
        self.fund.add('budgeted', '2026-04-01', 15_000, heading='reviews')
        self.reviewer = self.commit('2026-05-05', 12_000)

    def commit(self, at, pounds):
        return self.fund.add('committed', at, pounds, heading='reviews')

    def pay(self, at, pounds, heading='reviews'):
        return self.fund.add('spent', at, pounds, heading=heading)

    def release(self, pounds=None, **fields):
        return self.fund.add('released', NOW, pounds, **{'commitment': self.reviewer, **fields})

    def questions(self):
        return [(one['commitment'], one['total'], one['limit']) for one in self.ask(STAGES, EQUAL)]

    def figures(self):
        [row] = [row for row in self.record.evaluate().table('budget').rows if row['id'] == 'reviews']
        return row['spent'] / 100, row['committed'] / 100, row['variance'] / 100

    def test_three_stages_from_the_ledger(self):
        stages = [(f'2026-{month:02}-10', f'J{month}', 4100, 4_000) for month in (7, 9, 11)]
        [warning] = self.take(*stages).warnings
        self.assertIn(warning, self.record.evaluate().summary.notices)
        self.assertEqual(self.questions(), [(self.reviewer, '£12,000', '£12,000')])
        self.assertEqual((self.figures(), self.read_doubts()), ((12_000, 12_000, 9_000), ['£12,000']))
        self.assertEqual(self.take(*stages).warnings, [])
        self.release(12_000)
        self.assertEqual((self.figures(), self.questions(), self.read_doubts()), ((12_000, 0, 0), [], []))
        # The formula assumes that the rest of the budget will be spent.
        self.fund.add('budgeted', NOW, heading='reviews', forecast_pence='£12,000')
        self.assertEqual(self.figures(), (12_000, 0, -3_000))

    def test_each_stage_is_asked_about_once(self):
        for month, code in (7, STAGES), (9, STAGES), (11, EQUAL):
            self.pay(f'2026-{month:02}-10', 4_000)
            self.assertEqual([(one['code'], one['total']) for one in self.ask(STAGES, EQUAL)], [(code, '£4,000')])
            self.release(4_000)
            self.assertEqual(self.questions(), [])
        self.assertEqual(self.figures()[:2], (12_000, 0))

    def test_none_paid_lasts_until_another_payment_is_entered(self):
        for pounds in 300, 12_000:
            self.pay('2026-07-10', pounds)
            self.assertEqual(self.questions(), [(self.reviewer, f'£{pounds:,}', f'£{pounds:,}')])
            answer = self.release(none_paid=True)
            self.assertEqual(self.questions(), [])
        self.assertEqual(self.figures()[:2], (12_300, 12_000))
        self.record.retract(answer, 'Wrong commitment')
        self.assertEqual(self.questions(), [(self.reviewer, '£12,000', '£12,000')])

    def test_payments_that_are_not_in_question(self):
        self.pay('2026-05-04', 1)
        self.pay('2026-06-01', 2, 'training')
        self.fund.add('paid', '2026-06-01', 4, commitment=self.reviewer)
        self.fund.add('corrected', '2026-06-02', 0, entry=self.pay('2026-06-01', 8), reason='Refund')
        self.record.retract(self.pay('2026-06-01', 16), 'Not ours')
        self.assertEqual(self.questions(), [])
        self.pay('2026-05-05', 32)
        self.assertEqual(self.questions(), [(self.reviewer, '£32', '£32')])

    def test_an_earlier_date_does_not_see_later_payments(self):
        self.pay('2026-07-10', 100)
        self.pay('2026-09-10', 200)
        self.assertEqual([one['total'] for one in self.ask(STAGES, on='2026-08-01')], ['£100'])

    def test_the_answer_is_limited_to_what_remains(self):
        self.pay('2026-07-10', 7_000)
        self.pay('2026-08-10', 7_000)
        self.assertEqual((self.questions(), self.read_doubts()), ([(self.reviewer, '£14,000', '£12,000')], ['£12,000']))
        for pounds, fields in (14_000, {}), (0, {}), (100, {'none_paid': True}), (None, {'none_paid': 'perhaps'}):
            self.assertRaises(safeguard.Error, self.release, pounds, **fields)
        self.release(none_paid=False)
        self.assertEqual(self.figures()[1], 0)
        self.assertNotIn('none-paid', self.record.describe('released')['required'])

    def test_a_payment_counts_once_for_several_commitments(self):
        other = self.commit('2026-06-01', 5_000)
        self.pay('2026-05-20', 1_000)
        self.pay('2026-07-10', 3_000)
        self.assertEqual(self.questions(), [(self.reviewer, '£4,000', '£4,000'), (other, '£3,000', '£3,000')])
        self.assertEqual(self.read_doubts(), ['£4,000'])
        self.release(3_000, commitment=other)
        self.assertEqual(self.questions(), [(self.reviewer, '£1,000', '£1,000')])

    def test_an_equal_payment_passes_to_the_next_commitment(self):
        other = self.commit('2026-06-01', 5_000)
        self.pay('2026-07-10', 5_000)
        self.assertEqual([one['commitment'] for one in self.ask(STAGES, EQUAL)], [other])
        self.release(commitment=other, none_paid=True)
        self.assertEqual(self.questions(), [(self.reviewer, '£5,000', '£5,000')])

    def test_the_paper_counts_more_commitments_than_it_lists(self):
        for n in range(1, 26):
            self.fund.add('committed', '2026-05-01', 100, heading=f'Project {n}')
            self.pay('2026-06-01', 10, f'Project {n}')
        self.assertEqual((len(self.questions()), self.read_doubts()), (20, ['£250']))


class ChangedRows(Case):
    def links(self):
        return [(one['entry'], one['replaced']) for one in self.ask(CHANGED)]

    def spent(self):
        return self.record.evaluate().fund.expenditure_total / 100

    def change(self, old, *new):
        """Returns the id of the old row, and the second import."""
        self.setUp()
        return self.take(FIRST, old, LAST).added[1], self.take(FIRST, *new, LAST)

    def test_a_recoded_invoice(self):
        old, done = self.change(INVOICE, RECODED)
        self.record = AREA.load(self.record.to_json())
        self.assertEqual(json.loads(self.record.to_json())['events'][-1]['may-replace'], old)
        self.assertEqual((self.links(), self.spent()), ([(*done.added, old)], 9_410))
        [warning] = done.warnings
        self.assertIn(warning, self.record.evaluate().summary.notices)
        self.assertEqual(self.read_doubts(), ['£4,600'])
        for text in old, *done.added, '£4,600':
            self.assertIn(text, warning)
            self.assertIn(text, self.read_paper())
        self.record.retract(old, 'Recoded')
        self.assertEqual((self.links(), self.spent(), self.read_doubts()), ([], 4_810, []))

    def test_each_way_to_end_the_warning(self):
        for answer in (lambda old, new: self.record.retract(old, 'Recoded'),
                       lambda old, new: self.record.erase(old, 'Recoded'),
                       lambda old, new: self.record.retract(new, 'Not ours'),
                       lambda old, new: self.record.correct(new, 'Both are right', may_replace=''),
                       lambda old, new: self.fund.add('corrected', NOW, 0, entry=old, reason='Recoded')):
            old, done = self.change(INVOICE, RECODED)
            self.record.correct(*done.added, 'Checking', note='Asked finance')
            self.assertEqual(len(self.links()), 1)
            answer(old, *done.added)
            self.assertEqual(self.take(FIRST, RECODED, LAST).added, [])
            self.assertEqual(self.links(), [])

    def test_both_rows_are_right_in_a_locked_period(self):
        for code, pounds in (4300, 4_600), (4100, -70), (4900, 310), (9200, -500):
            _, done = self.change(('2026-05-19', 'J22', code, pounds), ('2026-05-20', 'J24', code, pounds))
            self.fund.add('period-locked', NOW, period='2026-27-q1')
            spent = self.spent()
            for fields in {'note': 'Checked'}, {'at': '2026-05-21'}, {'at': NOW}:
                with self.assertRaises(safeguard.Error) as caught:
                    self.record.correct(*done.added, 'Both are right', may_replace='', **fields)
                self.assertEqual(caught.exception.code, 'period-locked')
            self.assertEqual(len(self.links()), 1)
            self.record.correct(*done.added, 'Both are right', may_replace='', recorded_by='Finance')
            self.record = AREA.load(self.record.to_json())
            self.assertEqual((self.links(), self.spent()), ([], spent))

    def test_what_counts_as_a_change(self):
        for new, is_linked in ((('2026-05-26', 'J99', 4100, 4_600), True), (('2026-05-12', 'J22', 4300, 4_600), True),
                               (('2026-05-27', 'J22', 4300, 4_600), False), (('2026-05-19', 'J22', 4300, 460), True),
                               (('2026-05-19', 'J22', 4300, -4_600), True), (('2026-05-19', 'J22', 4100, 460), False),
                               (('2026-05-20', 'J22', 4300, 460), False), (('2026-05-20', 'J22', 9200, -4_600), False)):
            with self.subTest(new):
                old, done = self.change(INVOICE, new)
                self.assertEqual(self.links(), [(done.added[0], old)] * is_linked)
                self.assertEqual([one['missing'] for one in self.ask(MISSING)], [old] * (not is_linked))
                self.assertEqual(len(done.warnings), 1)

    def test_receipts_refunds_and_headings_of_our_own(self):
        for code, pounds, new_code, new_pounds in ((9200, -500, 9300, -500), (9200, -500, 9200, -50),
                                                   (4100, -70, 4100, -7), (4900, 310, 4900, 31)):
            old, done = self.change(('2026-05-19', 'J22', code, pounds), ('2026-05-19', 'J22', new_code, new_pounds))
            self.assertEqual(self.links(), [(*done.added, old)])
            self.assertEqual(self.read_doubts(), [f'£{abs(pounds)}'])

    def test_a_row_that_was_also_corrected_by_hand(self):
        old = self.take(FIRST, INVOICE, LAST).added[1]
        self.record.correct(old, 'Wrong code', heading='reviews', pence=460_00)
        done = self.take(FIRST, ('2026-05-19', 'J22', 4100, 460), LAST)
        self.assertEqual(self.links(), [(*done.added, old)])

    def test_split_and_merged_rows(self):
        halves = [('2026-05-19', journal, 4300, 2_300) for journal in ('J30', 'J31')]
        old, done = self.change(INVOICE, *halves)
        self.assertEqual(self.links(), [(done.added[0], old)])
        self.setUp()
        olds = self.take(*halves).added
        [new] = self.take(INVOICE).added
        self.assertEqual((self.links(), self.read_doubts()), ([(new, old) for old in olds], ['£4,600']))

    def test_a_row_that_changes_twice(self):
        old, second = self.change(INVOICE, RECODED)
        third = self.take(FIRST, ('2026-05-19', 'J22', 4900, 4_600), LAST)
        self.assertEqual(self.links(), [(*second.added, old), (*third.added, *second.added)])

    def test_rows_that_are_not_missing(self):
        self.assertEqual(self.change(INVOICE, INVOICE, RECODED)[1].warnings, [])
        self.setUp()
        self.take(INVOICE, source='bank')
        self.assertEqual(self.take(FIRST, RECODED, LAST).warnings, [])
        self.setUp()
        self.record.retract(*self.take(INVOICE).added, 'Not ours')
        self.assertEqual(self.take(FIRST, RECODED, LAST).warnings, [])

    def test_an_older_file_again(self):
        old, _ = self.change(INVOICE, RECODED)
        self.assertEqual(self.take(FIRST, INVOICE, LAST), ([], 3, 0, []))
        self.record.retract(old, 'Recoded')
        self.assertEqual(self.take(FIRST, INVOICE, LAST), ([], 3, 0, []))

    def test_a_row_of_zero(self):
        old, done = self.change(INVOICE, ('2026-05-19', 'J22', 4300, '0.00'))
        self.assertEqual((done.left_out, self.spent()), (1, 4_810))
        self.assertEqual([one['missing'] for one in self.ask(MISSING)], [old])
        self.assertEqual([old in warning for warning in done.warnings], [True])
        zeros = ('2026-05-19', 'J40', 4300, 0), ('2026-05-20', 'J41', 7777, '£0.00'), ('Total', '', '', '0.00')
        self.assertEqual(self.change(INVOICE, INVOICE, *zeros)[1], ([], 3, 3, []))

    def test_zero_in_debit_and_credit_columns(self):
        columns = {'date': 'Date', 'reference': 'Ref', 'code': 'Code', 'debit': 'Out', 'credit': 'In'}
        mapping = {**MAPPING, 'columns': columns}
        del mapping['money-in']

        def take(*amounts):
            return self.record.import_extract(mapping, export((*INVOICE[:3], *amounts), head='Date,Ref,Code,Out,In'))

        take(4_600, '')
        self.assertEqual(len(take('0.00', '').warnings), 1)
        self.setUp()
        take(4_600, '')
        self.assertEqual(len(take('0.00', '0.00').warnings), 1)
        self.assertRaises(safeguard.Error, take, '', '')

    def test_unchanged_exports_are_quiet(self):
        rng = random.Random(1)
        start = datetime.date(2026, 4, 1)
        rows = sorted((str(start + datetime.timedelta(rng.randrange(183))), f'J{n}', rng.choice([4100, 4300]),
                       rng.choice([50, 120, 120, 4_600])) for n in range(150))
        for months in 1, 3, 6:
            self.setUp()
            files = [[row for row in rows if last - months < int(row[0][5:7]) <= last] for last in range(4, 10)]
            self.assertEqual([self.take(*file).warnings for file in files + files[:3]], [[]] * 9)
            self.assertEqual((self.links(), self.spent()), ([], sum(row[3] for row in rows)))

    def test_the_command_with_a_file_of_events(self):
        with tempfile.TemporaryDirectory() as name:
            pathlib.Path(name, 'mapping.json').write_text(json.dumps(MAPPING))
            pathlib.Path(name, 'fund.jsonl').touch()
            command = 'fund import --area rutland --model --mapping mapping.json --append fund.jsonl --json -'.split()
            answers = [subprocess.check_output([os.environ['SAFEGUARD'], *command], cwd=name, input=export(*rows))
                       for rows in ([INVOICE], [RECODED], [(*RECODED[:3], 0)])]
        self.assertEqual([[warning['code'] for warning in json.loads(answer)['warnings']] for answer in answers],
                         [[], [CHANGED], [MISSING]])


class MissingRows(Case):
    JUNE = '2026-06-10', 'J30', 4100, 700

    def missing(self, on=NOW):
        return [one['missing'] for one in self.ask(MISSING, on=on)]

    def delete_invoice(self, *new):
        """Returns the ids of the invoice, and of the event that lists it."""
        self.setUp()
        invoice = self.take(FIRST, INVOICE, LAST).added[1]
        return invoice, self.take(FIRST, LAST, *new).added[-1]

    def spent(self):
        return self.record.evaluate(NOW).fund.expenditure_total / 100

    def test_new_rows_are_stored_and_the_question_lasts(self):
        for new, pounds in ([self.JUNE], 5_510), ([], 4_810):
            invoice, _ = self.delete_invoice(*new)
            self.record = AREA.load(self.record.to_json())
            self.assertEqual((self.missing(), self.missing('2026-05-19'), self.spent()), ([invoice], [invoice], pounds))
            self.assertIn(invoice, self.read_paper())

    def test_it_is_asked_once(self):
        for answer, pounds in ((lambda row, listed: self.record.retract(row, 'Deleted'), 210),
                               (lambda row, listed: self.record.retract(listed, 'It is right'), 4_810),
                               (lambda row, listed: self.fund.add('corrected', NOW, 0, entry=row, reason='Gone'), 210),
                               (lambda row, listed: self.record.correct(listed, 'It is right', checked=True), 4_810)):
            ids = self.delete_invoice()
            self.assertEqual(self.take(FIRST, LAST), ([], 2, 0, []))
            answer(*ids)
            self.assertEqual(len(self.take(FIRST, LAST, self.JUNE).added), 1)
            self.assertEqual((self.missing(), self.spent()), ([], pounds + 700))

    def test_a_locked_period(self):
        invoice = self.take(FIRST, INVOICE, LAST).added[1]
        self.fund.add('period-locked', NOW, period='2026-27-q1')
        [listed] = self.take(FIRST, LAST).added
        self.assertEqual(self.missing(), [invoice])
        self.record.correct(listed, 'It is right', checked=True)
        self.assertEqual(self.missing(), [])

    def test_partial_extracts_ask_nothing(self):
        self.take(FIRST, INVOICE, LAST)
        done = self.take(('2026-05-02', 'J29', 4900, 30), self.JUNE, partial=True)
        self.assertEqual((len(done.added), done.warnings, self.missing()), (2, [], []))

    def test_an_old_extract_lacks_a_backdated_row(self):
        self.take(FIRST, LAST)
        self.take(FIRST, INVOICE, LAST, self.JUNE)
        self.assertEqual(self.take(FIRST, LAST), ([], 2, 0, []))

    def test_many_rows(self):
        self.take(FIRST, *(('2026-05-19', f'K{n}', 4300, n) for n in range(1, 451)), LAST)
        self.take(FIRST, LAST)
        self.record = AREA.load(self.record.to_json())
        self.assertEqual([one['row'].split()[0] for one in self.ask(MISSING)], [f'£{450 - n}' for n in range(20)])


if __name__ == '__main__':
    unittest.main()
