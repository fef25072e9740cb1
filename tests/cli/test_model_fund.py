# SPDX-License-Identifier: LGPL-2.1-or-later
"""The model's fund, shares in the short form, and the tasks of expired arrangements."""
import json
import random
import unittest

from command import CommandTest

HULL = ('--policy', 'hull', '--model')
YEAR = ('--year', '2026-27', '--at', '2026-12-26')
OVERLAY = '''safeguard-pack: 1
id: hull-arrangements
overlays: kingston-upon-hull
in-force: {from: 2026-04-01}
funding:
  shares:'''
MIXED = ['total: £240,000', 'police: £20,000', 'health: 30%', 'local-authority: the rest']


def event(kind, pence, at='2026-06-01', **more):
    return {'type': kind, 'at': at, 'pence': pence, **more}


def received(who, pence, **more):
    return event('received', pence, **{'from': who}, **more)


class Statement(CommandTest):
    def fund(self, *events):
        return self.file('fund.jsonl', ''.join(json.dumps(one) + '\n' for one in events))

    def lines(self, fund, side, area=HULL):
        result = self.answer('fund', 'statement', *area, *YEAR, fund)['result']
        return {line['heading']: line['pence'] for line in result[side]}

    def test_any_heading_and_contributor(self):
        fund = self.fund(event('spent', 100, heading='Room hire'), received('Town Trust', 700),
                         event('spent', 20, heading='room-hire'), received('town trust', 1),
                         event('received', 50, heading='training'),
                         event('spent', 5, heading='Training'), received('the council', 9))
        self.assertEqual(self.lines(fund, 'expenditure'), {'room-hire': 120, 'training': 5})
        self.assertEqual(self.lines(fund, 'income'), {
            'town-trust-contribution': 701, 'training-income': 50, 'council-contribution': 9})

    def test_later_events_are_left_out(self):
        fund = self.fund(event('spent', 1, at='2027-01-05', heading='later'),
                         event('spent', 2, heading='earlier'))
        self.assertEqual(self.lines(fund, 'expenditure'), {'earlier': 2})

    def test_only_an_expired_fund_accepts_other_headings(self):
        fund = self.fund(event('spent', 3, heading='staffing'))
        stockport = ('--policy', 'stockport', '--model')
        self.assertEqual(self.lines(fund, 'expenditure', stockport), {'staffing': 3})
        self.assert_refused(('fund', 'statement', *stockport, '--year', '2020-21', fund),
                            'unknown-heading')

    def test_too_many_headings(self):
        fund = self.fund(*(event('spent', 1, heading=f'cost-{n}') for n in range(201)))
        self.assert_refused(('fund', 'statement', *HULL, *YEAR, fund), 'too-large')

    def test_records_that_begin_before_the_model(self):
        fund = self.fund(received('police', 500, at='2023-05-01'))
        answer = self.answer('fund', 'statement', *HULL, '--year', '2023-24', fund)
        self.assertEqual(answer['result']['income_total'], 500)
        self.assertIn('Income:Police-contribution',
                      self.answer('fund', 'export', *HULL, '--format', 'ledger', fund)['text'])

    def test_import_with_a_refund_first(self):
        mapping = self.file('bank.yaml', '''safeguard-mapping: 1
source: bank
columns: {date: Date, description: Details, amount: Amount}
date-format: DD/MM/YYYY
rules:
  - {when: {description: {contains: Hall}}, then: {type: spent, heading: Room hire}}
''')
        extract = self.file('bank.csv',
                            'Date,Details,Amount\n03/04/2026,Hall,10.00\n28/04/2026,Hall,-75.50\n')
        status, out, err = self.run_command('fund', 'import', *HULL, '--mapping', mapping, extract)
        self.assertEqual(status, 0, err)
        self.assertEqual(self.lines(self.file('new.jsonl', out), 'expenditure'),
                         {'room-hire': 6550})

    def test_append_a_commitment(self):
        fund = self.fund(received('police', 500))
        order = self.file('order.json',
                          json.dumps(event('committed', 200, id='o-1', heading='Printing')))
        status, _, err = self.run_command('fund', 'commit', *HULL, '--append', fund, order)
        self.assertEqual(status, 0, err)
        result = self.answer('fund', 'statement', *HULL, *YEAR, fund)['result']
        self.assertEqual([(one['heading'], one['pence']) for one in result['commitments']],
                         [('printing', 200)])


class Shares(CommandTest):
    def overlay(self, lines):
        return self.file('own.yaml', OVERLAY + ''.join(f'\n    {line}' for line in lines) + '\n')

    def ask(self, lines, *more):
        packs = self.overlay(lines)
        return ('fund', 'shares', *HULL, '--on', '2026-12-26', '--packs', packs, *more)

    def pence(self, lines, *more):
        return [share['pence'] for share in self.answer(*self.ask(lines, *more))['shares']]

    def test_amounts_percentages_and_the_rest(self):
        self.assertEqual(self.pence(MIXED), [2000000, 7200000, 14800000])
        self.assertEqual(self.pence(MIXED, '--total', '£300,000'), [2000000, 9000000, 19000000])
        self.assertEqual(self.answer(*self.ask(MIXED))['summary']['basis'], 'local')

    def test_amounts_keep_their_proportions(self):
        lines = ['police: £100', 'Town Trust: £300']
        self.assertEqual(self.pence(lines), [10000, 30000])
        self.assertEqual(self.pence(lines, '--total', '1000'), [25000, 75000])

    def test_a_later_year(self):
        lines = [*MIXED, 'years:', '  2027-28:', '    total: £100,000']
        self.assertEqual(self.pence(lines, '--year', '2027-28'), [2000000, 3000000, 5000000])

    def test_no_penny_is_lost(self):
        chance = random.Random(43)
        for _ in range(8):
            total, first = chance.randrange(1, 10**9), chance.randrange(1, 9999)
            parts = [first, chance.randrange(10000 - first)]
            parts.append(10000 - sum(parts))
            shares = {f'p{n}': f'{part // 100}.{part % 100:02}%' for n, part in enumerate(parts)}
            file = self.file('shares.json', json.dumps({'pence': total, 'shares': shares}))
            found = [share['pence'] for share in self.answer('fund', 'shares', file)['shares']]
            self.assertEqual(sum(found), total)
            for pence, part in zip(found, parts):
                self.assertLess(abs(pence * 10000 - total * part), 10000)

    def test_mistakes(self):
        for lines, fragment in [
            (['total: £100', 'police: 33%', 'health: 66%'], '99%'),
            (['total: £100', 'police: 60%', 'health: 41%', 'council: the rest'], '101%'),
            (['total: £100', 'police: £60', 'health: 30%'], '£10 less'),
            (['total: £100', 'police: £101', 'health: the rest'], '£1 more'),
            (['total: £100', 'police: the rest', 'health: the rest'], 'only one'),
            (['total: 100', 'police: the rest'], 'pound sign'),
            (['total: £100', 'police: 30', 'health: the rest'], '30%'),
            (['total: £100', 'council: 50%', 'local-authority: 50%'], 'only once'),
            (['{total: £240,000, police: the rest}'], 'one amount per line'),
            (['{total: £240,000, police: £20,000, health: the rest}'], 'one amount per line'),
        ]:
            with self.subTest(lines):
                status, out, err = self.run_command('policy', 'check', self.overlay(lines))
                self.assertEqual(status, 1)
                self.assertIn(fragment, ' '.join((out + err).split()))


class Expired(CommandTest):
    def test_duties_are_dated_as_the_national_ones(self):
        def dates(*area):
            answer = self.answer('duties', *area, '--at', '2026-12-24')
            self.assertEqual(answer['basis'], 'guidance')
            return [entry['due'] for entry in answer['entries'] if not entry['assumed']]

        for area in ('stockport', 'salford', 'cheshire-west-and-chester'):
            for option in ('--lapsed', '--model'):
                with self.subTest(area=area, option=option):
                    self.assertEqual(dates('--policy', area, option), dates('--policy', 'england'))

    def test_a_standstill_expires_with_its_arrangements(self):
        fund = self.file('fund.jsonl', json.dumps(received('police', 500)) + '\n')
        for area in ('stockport', 'cheshire-west-and-chester'):
            answer = self.answer('fund', 'statement', '--policy', area, '--lapsed', *YEAR, fund)
            self.assertEqual((answer['clocks'], answer['summary']['steps']), ([], []))
            self.assertEqual(answer['result']['exceptions'], [])
            self.assertEqual(answer['summary']['basis'], 'expired')


if __name__ == '__main__':
    unittest.main()
