# SPDX-License-Identifier: LGPL-2.1-or-later
"""The model's fund, shares in the short form, and the tasks of expired arrangements."""
import itertools
import json
import random
import re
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
ADOPTS = '''safeguard-pack: 1
id: own
overlays: %s
in-force: {from: 2026-04-01}
adopts: {%s, by: the executive}
'''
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

    def test_typos_are_reported(self):
        fund = self.fund(received('polce', 1), event('spent', 1, heading='stafing'),
                         received('probation', 1), event('spent', 1, heading='Room hire'))
        answer = self.answer('fund', 'check', *HULL, *YEAR, fund)
        self.assertEqual([(one['code'], one['args']['known']) for one in answer['exceptions']],
                         [('name-nearly-known', 'the police'), ('name-nearly-known', 'Staffing')])
        self.assertEqual(answer['basis'], 'model')

    def test_a_budget_takes_the_kind_of_its_heading(self):
        fund = self.fund(event('budgeted', 500, heading='Lottery grant'), event('budgeted', 70, heading='Hall'),
                         event('received', 400, heading='Lottery grant'), event('spent', 60, heading='Hall'),
                         event('received', 5, heading='Hall'))
        result = self.answer('fund', 'statement', *HULL, *YEAR, fund)['result']
        self.assertEqual([[(line['heading'], line['pence'], line.get('budget')) for line in result[side]]
                          for side in ('income', 'expenditure')],
                         [[('lottery-grant', 400, 500), ('hall-income', 5, None)], [('hall', 60, 70)]])

    def test_each_contributor_has_a_share(self):
        fund = self.fund(received('council', 6000), received('health', 2500), received('probation', 500),
                         received('police', 2000, id='r-1'), event('corrected', 1000, entry='r-1', reason='typo'))
        for area in ('hull', 'stockport', 'salford', 'cheshire-west-and-chester'):
            with self.subTest(area):
                summary = self.answer('fund', 'statement', '--policy', area, '--model', *YEAR, fund)['summary']
                row = next(row['text'] for row in summary['rows'] if row['name'] == 'in')
                self.assertEqual(re.findall(r'£(\d+) \((\d+)%', row),
                                 [('60', '60'), ('25', '25'), ('10', '10'), ('5', '5')])
                self.assertIn('Probation', row)
                self.assertNotIn('…', summary['short'])

    def test_an_unpaid_contribution_is_in_the_diary(self):
        record = {'id': 'f', 'kind': 'fund', 'events': [
            event('pledged', 200, at='2026-04-01', **{'from': 'police'}),
            {'type': 'due', 'at': '2026-09-30', 'from': 'police'}]}
        file = self.file('diary.jsonl', json.dumps(record) + '\n')
        adopted = ('--policy', 'hull', '--packs', self.file('own.yaml', ADOPTS % ('kingston-upon-hull', 'model: 2026')))
        for area in (HULL, adopted):
            entries = self.answer('diary', *area, '--at', '2026-12-26', file)['entries']
            self.assertEqual([(one['due'], one['overdue'], one['basis']) for one in entries],
                             [('2026-09-30', True, 'local')])

    def test_later_events_are_left_out(self):
        fund = self.fund(event('spent', 1, at='2027-01-05', heading='later'),
                         event('spent', 2, heading='earlier'))
        self.assertEqual(self.lines(fund, 'expenditure'), {'earlier': 2})

    def test_an_included_fund_accepts_other_headings(self):
        fund = self.fund(event('spent', 3, heading='staffing'))
        stockport = ('--policy', 'stockport', '--model')
        self.assertEqual(self.lines(fund, 'expenditure', stockport), {'staffing': 3})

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


class StoredRecord(CommandTest):
    def evaluate(self, *events, now='2026-12-26', area='rutland', **more):
        record = {'safeguard-record': 1, 'kind': 'fund', 'id': 'f', 'area': area,
                  'events': [{'id': f'e{n}', **one} for n, one in enumerate(events, 1)]}
        request = {'safeguard-request': 1, 'verb': 'record-evaluate', 'policy': area, 'now': f'{now}T12:00',
                   'input': record, 'with-statement': True, 'with-checklist': True, **more}
        return json.loads(self.text('serve', given=json.dumps(request).encode()))

    def column(self, answer, table='totals', column='pence'):
        return [row[column] for row in answer['statement']['tables'][table]['rows']]

    def test_the_entries_of_a_year_have_their_rows(self):
        answer = self.evaluate(event('budgeted', 1, at='2026-03-31', heading='training'),
                               event('budgeted', 2, at='2026-03-31', heading='Room Hire', year='2026/2027'),
                               event('budgeted', 3, at='2026-04-01', heading='Training'),
                               event('budgeted', 4, heading='training', year='2027-28'),
                               received('the council', 5), received('police', 6, heading='Course fees'))
        self.assertEqual({one['event']: one['row'] for one in answer['statement']['entries']},
                         {'e2': 'room-hire', 'e3': 'training', 'e5': 'local-authority'})

    def test_a_finding_names_its_event(self):
        answer = self.evaluate(event('committed', 500, heading='training'), event('spent', 9, heading='training'),
                               event('corrected', 8, entry='e2', reason='Invoice: wrong'),
                               event('paid', 1, at='2026-05-01', commitment='e1'))
        found = [one for one in answer['findings'] if 'event' in one]
        self.assertEqual({one['code']: one['event'] for one in found},
                         {'fund-over-committed': 'e1', 'commitment-outstanding': 'e1', 'entry-corrected': 'e2',
                          'paid-before-commitment': 'e4'})
        for one in found:
            self.assertEqual(one['detail'], one['message'].split(': ', 1)[1])
            self.assertNotRegex(one['detail'], r'\be\d')

    def test_zero_is_a_known_amount(self):
        spent = event('spent', 0, heading='training')
        for zero, totals in ((event('carried-forward', 0, year='2025-26'), [0, None, None, 0]),
                             (received('police', 0), [None, 0, None, 0]), (spent, [None, None, 0, None])):
            self.assertEqual(self.column(self.evaluate(zero)), totals)
        answer = self.evaluate(spent, received('police', 0), event('pledged', 0, **{'from': 'health'}))
        self.assertEqual(self.column(answer, 'spending'), [0, 0])
        self.assertEqual(self.column(answer, 'partners', 'promised'), [0, None, None])
        self.assertEqual(self.column(answer, 'partners', 'paid'), [None, 0, 0])
        lock = {'type': 'period-locked', 'at': '2026-07-01', 'period': '2026-27-q1'}
        self.assertEqual(self.evaluate(lock, spent)['error']['code'], 'period-locked')

    def test_an_overspend_says_if_it_assumes_no_income(self):
        for income, is_assumed in (([], True), ([received('police', 0)], False)):
            answer = self.evaluate(event('spent', 50, heading='training'), *income, now='2027-03-31')
            [finding] = [one for one in answer['findings'] if one['code'].startswith('overspend-')]
            self.assertEqual((finding['code'], bool(finding['args']['assumed'])), ('overspend-to-carry', is_assumed))

    def test_an_amount_carried_forward_makes_no_money(self):
        year = [received('police', 10000, at='2025-06-01'), event('spent', 9000, at='2025-07-01', heading='training')]
        invoice = event('spent', 300, at='2026-03-01', heading='training')
        for carried, late, held in ((1000, [], 1000), (6000, [], 1000), (400, [], 1000), (1000, [invoice], 700)):
            answer = self.evaluate(*year, event('carried-forward', carried, year='2025-26'), *late)
            self.assertEqual([self.column(answer)[3], answer['result']['fund']['result']['cover']['held']],
                             [carried, held])
            self.assertEqual(bool(answer['statement']['uncarried']), carried != held)
        answer = self.evaluate(event('carried-forward', 5000, at='2025-04-01', year='2024-25'), *year,
                               event('carried-forward', 1000, year='2025-26'))
        self.assertEqual([self.column(answer)[3], answer['result']['fund']['result']['cover']['held']], [6000, 6000])

    def codes(self, answer, prefix):
        return {one['code'] for one in answer['findings'] if one['code'].startswith(prefix)}

    def test_a_typed_balance_is_a_check(self):
        year = [event('carried-forward', 18000, at='2025-04-01', year='2024-25'),
                received('police', 1000, at='2025-06-01'), event('spent', 2100, at='2025-07-01', heading='training')]
        for typed, differs in (([], False), ([16900], False), ([-1100], False), ([16900, 16900], False),
                               ([17000], True), ([17000, 16900], False)):
            answer = self.evaluate(*year, *(event('carried-forward', one, year='2025-26') for one in typed),
                                   now='2027-06-01')
            self.assertEqual(self.column(answer), [16900, None, None, 16900], typed)
            self.assertEqual(self.codes(answer, 'balance-'), {'balance-differs'} if differs else set(), typed)

    def test_a_stored_addition_counts_as_it_was_entered(self):
        year = [event('carried-forward', 5000, at='2025-04-01', year='2024-25'),
                received('police', 10000, at='2025-06-01'), event('spent', 9000, at='2025-07-01', heading='training')]
        for typed, opening in ((400, 5400), (0, 5000), (1300, 6300), (6200, 6000)):
            answer = self.evaluate(*year, event('carried-forward', typed, year='2025-26'))
            self.assertEqual((self.column(answer)[0], answer['result']['fund']['result']['cover']['held'],
                              self.codes(answer, 'balance-')), (opening, 6000, {'balance-differs'}))

    def test_balances_with_no_entries_still_add_up(self):
        answer = self.evaluate(*(event('carried-forward', 500, year=year) for year in ('2024-25', '2025-26')))
        self.assertEqual((self.column(answer)[0], self.codes(answer, 'balance-')), (1000, set()))

    def test_a_first_year_with_only_spending(self):
        spent = event('spent', 90, at='2026-03-01', heading='training')
        for more, opening, codes in (([], None, set()), ([received('police', 500)], -90, {'balance-assumed'}),
                                     ([event('carried-forward', 0, year='2025-26')], 0, set())):
            answer = self.evaluate(spent, *more)
            self.assertEqual((self.column(answer)[0], self.codes(answer, 'balance-')), (opening, codes))

    def test_only_a_contribution_settles_a_pledge(self):
        for fields, unpaid in (({}, 920), ({'heading': 'contributions'}, 920), ({'heading': 'training-income'}, 1000),
                               ({'heading': 'Partner contributions'}, 920), ({'purpose': 'Outreach'}, 1000),
                               ({'heading': 'Contribution to course costs'}, 1000)):
            answer = self.evaluate(event('pledged', 1000, **{'from': 'police'}), received('police', 70, **fields),
                                   event('corrected', 80, entry='e2', reason='Typo'))
            self.assertEqual(answer['result']['fund']['result']['cover']['promised'], unpaid, fields)
            self.assertEqual('change its heading' in json.dumps(answer), 'course' in str(fields), fields)

    def test_a_grant_outlasts_its_year(self):
        def spent(pence, at='2026-06-30', grant='e1'):
            return event('spent', pence, at=at, heading='training', grant=grant)
        grant = received('police', 500, at='2026-01-05', purpose='Outreach', **{'spend-by': '2026-06-30'})
        lowered = event('corrected', 400, at='2026-08-01', entry='e2', reason='Typo')
        for more, state, codes in (([spent(500)], 'done', set()), ([spent(500), lowered], 'overdue', {'grant-unspent'}),
                                   ([spent(501, '2026-07-01')], 'done', {'grant-overspent', 'grant-spent-late'}),
                                   ([spent(500, grant='x')], 'overdue',
                                    {'grant-exceeds-balance', 'grant-not-received'})):
            answer = self.evaluate(grant, *more)
            self.assertEqual((self.states(answer)['spend-grant@e1'], self.codes(answer, 'grant-')), (state, codes))
            self.assertEqual(answer['summary']['urgency'], 'today' if state == 'overdue' else 'next')

    def states(self, answer):
        return {item['id']: item['state'] for item in answer['checklist']}

    def test_a_business_case_has_steps_under_the_model(self):
        events = [event('case-submitted', 500, heading='training'),
                  *({'type': act, 'at': '2026-06-02', 'case': 'e1', 'by': 'police'} for act in ('decided', 'signed'))]
        for n, expected in enumerate((['due', 'later'], ['done', 'due'], ['done', 'done']), 1):
            states = self.states(self.evaluate(*events[:n]))
            self.assertEqual([states['decided@e1'], states['signed@e1']], expected)

    def test_the_latest_decision_on_a_business_case_counts(self):
        submitted = event('case-submitted', 500, heading='training')
        refused = {'type': 'case-refused', 'at': '2026-06-10', 'case': 'e1'}
        states = self.states(self.evaluate(submitted, refused))
        self.assertEqual([states['decided@e1'], states['signed@e1']], ['not-needed'] * 2)
        for day, state, codes in (('05', 'not-needed', {'committed-after-refusal'}), ('15', 'due', set())):
            approved = {'type': 'decided', 'at': f'2026-06-{day}', 'case': 'e1', 'by': 'police'}
            for events in ((refused, approved), (approved, refused)):
                self.assertEqual(self.states(self.evaluate(submitted, *events))['signed@e1'], state)
                answer = self.evaluate(submitted, *events, event('committed', 500, at='2026-07-01', case='e1'))
                self.assertEqual(self.codes(answer, 'committed-'), codes)

    def test_a_stored_entry_that_only_fits_later_rules(self):
        entry = received('GM Police', 500, at='2017-06-01', recorded='2026-12-01T12:00:00+00:00')
        self.assertEqual(self.column(self.evaluate(entry, area='stockport', at='2018-03-31'))[1], 500)

    def test_a_corrected_receipt_lowers_the_money_held_in_any_order(self):
        others = [event('spent', 9000, at='2025-07-01', heading='training'),
                  event('carried-forward', 1000, year='2025-26')]
        correction = event('corrected', 9200, at='2025-08-01', entry='e1', reason='Typo')
        for pence, later in ((9200, others), (10000, [*others, correction])):
            for events in itertools.permutations(later):
                answer = self.evaluate(received('police', pence, at='2025-06-01'), *events)
                self.assertEqual(answer['result']['fund']['result']['cover']['held'], 9200 - 9000)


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

    def test_a_fixed_amount_is_scaled_only_from_a_stated_total(self):
        lines = ['police: £70', 'health: 30%']
        self.assertEqual(self.pence(lines, '--total', '100'), [7000, 3000])
        self.assert_refused(self.ask(lines, '--total', '200'), 'out-of-range')
        self.assertEqual(self.pence(['total: £100', *lines], '--total', '200'), [14000, 6000])
        self.assert_refused(self.ask(MIXED, '--total', '10,000'), 'out-of-range')

    def test_typos_are_not_contributors(self):
        for name in ('totl', 'Total', 'polce'):
            self.assert_refused(self.ask([f'{name}: £100', 'health: £30']), 'unknown-contributor')
            file = self.file('shares.json', json.dumps({'shares': {name: '£100', 'health': '£30'}}))
            self.assert_refused(('fund', 'shares', file), 'unknown-contributor')
        self.assertEqual(self.pence(['North Trust: £1', 'South Trust: £2']), [100, 200])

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
            self.assertEqual(answer['basis'], 'law')
            return [entry['due'] for entry in answer['entries'] if not entry['assumed']]

        for area in ('stockport', 'salford', 'cheshire-west-and-chester'):
            for option in ('--lapsed', '--model'):
                with self.subTest(area=area, option=option):
                    self.assertEqual(dates('--policy', area, option), dates('--policy', 'england'))

    def test_guessed_dates(self):
        def entries(option):
            return self.answer('duties', '--policy', 'stockport', option, '--at', '2026-12-24')['entries']

        self.assertEqual({(one['started'], one['due'], one['basis']) for one in entries('--lapsed')},
                         {('2019-09-29', '2026-09-28', 'expired'), ('2019-09-29', '2026-09-30', 'guidance'),
                          ('2019-09-29', '2027-04-01', 'law')})
        self.assertEqual({one['due'] for one in entries('--model') if one['assumed']}, {None})

    def test_ongoing_duties_are_kept(self):
        answer = self.answer('duties', '--policy', 'cheshire-west-and-chester', '--lapsed', '--at', '2026-12-24')
        self.assertIn('exploitation-update', [one['clock'] for one in answer['undated']])

    def test_readoption_leaves_old_tasks_behind(self):
        fund = self.file('fund.jsonl', json.dumps(event('spent', 5, heading='Room hire')) + '\n')
        for area in ('stockport', 'cheshire-west-and-chester'):
            with self.subTest(area):
                own = ('--policy', area, '--packs', self.file('own.yaml', ADOPTS % (area, f'edition: {area}-2019')))
                entries = self.answer('duties', *own, '--at', '2026-12-24')['entries']
                self.assertGreater(min(one['due'] for one in entries), '2026-04-01')
                answer = self.answer('fund', 'statement', *own, *YEAR, fund)
                self.assertEqual((answer['clocks'], answer['result']['expenditure_total']), ([], 5))

    def test_a_meeting_has_its_adopted_name(self):
        text = ADOPTS % ('kingston-upon-hull', 'model: 2026') + 'governance: {bodies: {executive: {name: the Board}}}'
        answer = self.answer('duties', '--policy', 'hull', '--packs', self.file('own.yaml', text), '--at', '2026-12-24')
        self.assertIn(('executive-meeting', 'Meeting of the Board'),
                      [(one['clock'], one['name']) for one in answer['entries']])

    def test_a_standstill_expires_with_its_arrangements(self):
        fund = self.file('fund.jsonl', json.dumps(received('police', 500)) + '\n')
        for area in ('stockport', 'cheshire-west-and-chester'):
            answer = self.answer('fund', 'statement', '--policy', area, '--lapsed', *YEAR, fund)
            self.assertEqual((answer['clocks'], answer['summary']['steps']), ([], []))
            self.assertEqual(answer['result']['exceptions'], [])
            self.assertEqual(answer['summary']['basis'], 'expired')


if __name__ == '__main__':
    unittest.main()
