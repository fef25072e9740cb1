# SPDX-License-Identifier: LGPL-2.1-or-later
"""No overlay hides money: the totals are the sum of the live entries."""
import pathlib
import random
import tempfile
import unittest

import safeguard

OVERLAY = 'safeguard-pack: 1\nid: ours\noverlays: %s\nin-force: {from: %s}\nfunding:\n  add:\n%s'
# The area, the start of a financial year, a date in it, and one of its spending headings.
SETTINGS = (('salford', '2026-04-01', '2026-12-01', 'arrangements'),
            ('rutland', '2026-04-01', '2026-12-01', 'staffing'),
            ('cheshire-west-and-chester', '2019-07-01', '2019-12-01', 'activity-and-staffing'),
            ('stockport', '2019-10-01', '2020-02-01', 'partnership-work'))
CAFCASS = '    contributors: {cafcass: {name: Cafcass}}\n'


def open_area(area, start, now, additions):
    if not additions:
        return safeguard.Area.open(area, now=now)
    with tempfile.TemporaryDirectory() as folder:
        pack = pathlib.Path(folder, 'ours.yaml')
        pack.write_text(OVERLAY % (area, start, additions), encoding='utf-8')
        return safeguard.Area.open(area, now=now, packs=str(pack))


def draw_additions(draw, spending):
    choices = {
        'contributors': ['cafcass: {name: Cafcass}', 'housing: {name: Housing, heading: contributions}'],
        'headings': ['agency-staff: {name: Agency staff, kind: expenditure, under: %s}' % spending,
                     'top-ups: {name: Top-ups, kind: income, under: contributions}'],
        'reserves': ['spare: {name: Spare, purpose: anything, heading: contributions}'],
    }
    chosen = {key: [rule for rule in rules if draw.random() < 0.6] for key, rules in choices.items()}
    return ''.join('    %s: {%s}\n' % (key, ', '.join(rules)) for key, rules in chosen.items() if rules)


def add_entries(draw, fund, spending, has_reserve, live):
    """Adds random entries. `live` maps each id to its income and spending."""
    for _ in range(8):
        pence = draw.randrange(1, 10**6)
        kind = draw.choice(['payer', 'payer', 'heading', 'spent', 'refund', 'retract'] + ['drawn'] * has_reserve)
        if kind == 'payer':
            live[fund.add('received', from_=draw.choice(['local-authority', 'health', 'police']),
                          pence=pence)] = (pence, 0)
        elif kind == 'heading':
            live[fund.add('received', heading=draw.choice(['contributions', 'Fees']), pence=pence)] = (pence, 0)
        elif kind == 'spent':
            live[fund.add('spent', heading=spending, pence=pence)] = (0, pence)
        elif kind == 'refund':
            postings = [{'account': 'Assets:Bank', 'pence': pence},
                        {'account': 'Expenses:' + spending.capitalize(), 'pence': -pence}]
            live[fund.add('entry', clause='pool', postings=postings)] = (0, -pence)
        elif kind == 'drawn':
            fund.add('reserve-added', reserve='spare', pence=pence, from_balance=False)
            live[fund.add('reserve-drawn', reserve='spare', pence=pence)] = (pence, 0)
        elif live:
            entry = draw.choice(sorted(live))
            fund.retract(entry, 'Entered by mistake')
            del live[entry]


class Subtotals(unittest.TestCase):
    def test_one_more_contributor(self):
        fund = open_area(*SETTINGS[0][:3], CAFCASS).create('fund')
        for payer, pounds in ('local-authority', 120_000), ('police', 20_000), ('Cafcass', 550):
            fund.add('received', at='2026-05-12', from_=payer, pence=pounds * 100)
        statement = fund.evaluate().fund
        self.assertEqual((statement.income_total, statement.balance), (14_055_000, 14_055_000))
        self.assertEqual([(line.heading, line.pence) for line in statement.subtotals], [('contributions', 14_055_000)])

    def test_random_overlays(self):
        for seed in range(12):
            with self.subTest(seed=seed):
                draw, live = random.Random(seed), {}
                *setting, spending = SETTINGS[seed % len(SETTINGS)]
                additions = draw_additions(draw, spending)
                fund = open_area(*setting, '').create('fund')
                add_entries(draw, fund, spending, False, live)
                fund = open_area(*setting, additions).load(fund.to_json())
                add_entries(draw, fund, spending, 'spare' in additions, live)
                statement = fund.evaluate().fund
                income, spent = map(sum, zip(*live.values()))
                self.assertEqual((statement.income_total, statement.expenditure_total), (income, spent))
                self.assertEqual([sum(line.pence for line in lines)
                                  for lines in (statement.income, statement.expenditure)], [income, spent])
                if 'agency-staff' in additions and spent:
                    self.assertIn((spending, spent), [(line.heading, line.pence) for line in statement.subtotals])


class NamedPayers(unittest.TestCase):
    def read_accounts(self, area, now, entries):
        fund = safeguard.Area.open(area, now=now).create('fund')
        for kind, payer, pounds in entries:
            fund.add(kind, from_=payer, pence=pounds * 100)
        result = fund.evaluate()
        self.assertNotIn('second-promise', [finding.code for finding in result.findings])
        return sorted((row['promised'] // 100, row['unpaid'] // 100) for row in result.table('accounts').rows)

    def test_probation_and_cafcass(self):
        entries = [('pledged', 'Probation', 3300), ('pledged', 'Cafcass', 550), ('received', 'Cafcass', 550)]
        self.assertEqual(self.read_accounts('cheshire-west-and-chester', '2019-12-01', entries),
                         [(550, 0), (3300, 3300)])

    def test_a_payer_with_no_promise_pays_the_members_promise(self):
        entries = [('pledged', 'members', 5000), ('pledged', 'Cafcass', 550), ('received', 'Probation', 3300),
                   ('received', 'Cafcass', 550)]
        self.assertEqual(self.read_accounts('cheshire-west-and-chester', '2019-12-01', entries),
                         [(550, 0), (5000, 1700)])

    def test_two_schools(self):
        entries = [('pledged', 'Oak Primary School', 100), ('pledged', 'Elm High School', 300),
                   ('received', 'Elm High School', 300)]
        self.assertEqual(self.read_accounts('stockport', '2019-12-01', entries), [(100, 100), (300, 0)])


if __name__ == '__main__':
    unittest.main()
