# SPDX-License-Identifier: LGPL-2.1-or-later
"""A record accepts a payer that an included document does not list, but asks about a near miss."""
import functools
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

import safeguard

SALFORD, STOCKPORT = ('salford', '2022-10-03'), ('stockport', '2017-10-03')


@functools.cache
def area(name, day):
    return safeguard.Area.open(name, now=day)


def with_overlay(funding):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'ours.yaml')
        path.write_text(json.dumps({'safeguard-pack': 1, 'id': 'ours', 'overlays': 'salford',
                                    'in-force': {'from': '2022-04-01'}, 'funding': funding}))
        return safeguard.Area.open('salford', now=SALFORD[1], packs=str(path))


def paid_by(place, *payers):
    record = place.create('fund')
    for payer in payers:
        record.add('received', from_=payer, pence=250_000)
    return record


def income(record):
    return record.evaluate().fund.income_total


class UnlistedPayers(unittest.TestCase):
    def reject(self, place, payer):
        with self.assertRaises(safeguard.Error, msg=payer) as caught:
            paid_by(place, payer)
        self.assertEqual(caught.exception.code, 'unknown-contributor')
        return caught.exception

    def test_each_has_its_own_account(self):
        for payer in ('Probation', 'Cafcass', 'NSPCC', 'University of Salford', 'Salford Royal NHS Foundation Trust',
                      'Greater Manchester Fire and Rescue Service', 'Elm Academy'):
            with self.subTest(payer):
                record = paid_by(area(*SALFORD), payer)
                record.add('pledged', from_='police', pence=100)
                record.add('pledged', from_=payer, pence=300_000)
                record = area(*SALFORD).load(record.to_json())
                self.assertEqual(income(record), 250_000)
                self.assertCountEqual([row['unpaid'] for row in record.evaluate().table('accounts').rows],
                                      [100, 50_000])

    def test_a_near_miss_says_how_to_add_a_real_payer(self):
        for place, payers in ((SALFORD, ('Salfrod City Council', 'Salfrod', 'Salford CGC', 'GPM', 'Polcie', 'helth')),
                              (STOCKPORT, ('Stokport MBC', 'Probaton', 'Probaton Service'))):
            for payer in payers:
                self.assertIn('funding.add.contributors', self.reject(area(*place), payer).remedy)

    def test_that_overlay_keeps_the_other_payers(self):
        stored = paid_by(area(*SALFORD), 'Probation').to_json()
        record = with_overlay({'add': {'contributors': {'gmca': {'name': 'GMCA',
                                                                 'heading': 'contributions'}}}}).load(stored)
        record.add('received', from_='GMCA', pence=100)
        self.assertEqual(income(record), 250_100)

    def test_a_partnerships_own_list_is_a_rule(self):
        for funding in {'accepts-any': False}, {'contributors': {'police': {'name': 'police',
                                                                            'heading': 'contributions'}}}:
            self.reject(with_overlay(funding), 'Probation')

    def test_an_entry_for_an_earlier_year_and_its_retraction(self):
        record = area('salford', '2023-10-03').create('fund')
        entry = record.add('received', at=SALFORD[1], from_='Probation', pence=100)
        self.assertEqual(record.evaluate(SALFORD[1]).fund.income_total, 100)
        record.retract(entry, 'A mistake')
        self.assertEqual(record.evaluate(SALFORD[1]).fund.income_total, 0)

    def test_a_year_that_is_entered_later_keeps_its_own_rules(self):
        for name, day in SALFORD, STOCKPORT:
            record = area(name, '2026-10-03').create('fund')
            record.add('received', at=day, from_='police', pence=100)
            before = {finding.code for finding in record.evaluate(day).findings}
            record.add('received', at=day, from_='NSPCC', pence=100)
            self.assertEqual({finding.code for finding in record.evaluate(day).findings}, before)

    def test_an_import(self):
        record = paid_by(area(*SALFORD), 'police')
        mapping = {'safeguard-mapping': 1, 'source': 'bank', 'columns': {'date': 'Date', 'amount': 'Amount'},
                   'rules': [{'then': {'type': 'received', 'from': 'Probation'}}]}
        record.import_extract(mapping, b'Date,Amount\n2022-09-01,40\n')
        self.assertEqual(income(record), 254_000)

    def test_a_file_of_events_keeps_the_subject_handles_error(self):
        with tempfile.NamedTemporaryFile('w', suffix='.jsonl') as file:
            print(json.dumps({'type': 'received', 'at': SALFORD[1], 'from': 'probation', 'pence': 900}), file=file)
            file.flush()
            done = subprocess.run([os.environ['SAFEGUARD'], 'fund', 'statement', '--policy', 'salford', '--year',
                                   '2022-23', file.name], capture_output=True, text=True)
        self.assertIn('[unknown-contributor]', done.stderr)


if __name__ == '__main__':
    unittest.main()
