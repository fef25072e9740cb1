# SPDX-License-Identifier: LGPL-2.1-or-later
"""A payment stays with its payer when other entries change, and a post pays for its partner."""
import json
import random
import unittest

import safeguard

NOW = '2026-11-16'
KENT = safeguard.Area.open('kent', now=NOW)
NORTH, SOUTH = 'Maidstone and Tunbridge Wells NHS Trust', 'Medway NHS Foundation Trust'
HEADING = 'nhs-trust-contribution'


class Case(unittest.TestCase):
    def setUp(self):
        self.record = KENT.create('fund')

    def add(self, kind, who, pence=5_000, **fields):
        return self.record.add(kind, {'at': '2026-04-20', 'from': who, 'pence': pence, **fields})

    def paid(self):
        return {row['partner']: row['paid'] for row in self.record.evaluate().table('accounts').rows}

    def find(self, code):
        findings = json.loads(self.record.evaluate().to_json())['findings']
        return [one['args'] for one in findings if one['code'] == code]

    def stored(self, id):
        return next(event for event in json.loads(self.record.to_json())['events'] if event['id'] == id)


class TwoTrusts(Case):
    def setUp(self):
        super().setUp()
        self.first = self.add('pledged', NORTH, 500)
        self.add('pledged', SOUTH)

    def retype(self):
        self.record.retract(self.first, 'The amount was mistyped')
        self.add('pledged', NORTH)


class NewEntries(TwoTrusts):
    def test_a_retyped_promise(self):
        for who, fields in ((NORTH, {}), ('nhs-trust', {}), ('', {'heading': HEADING}), ('', {'heading': NORTH}),
                            ('nhs-trust', {'heading': HEADING})):
            with self.subTest(who=who, **fields):
                self.setUp()
                self.assertEqual(self.stored(self.add('received', who, **fields))['from'], NORTH)
                self.retype()
                self.assertEqual(self.paid(), {NORTH: 5_000, SOUTH: 0})
                self.assertEqual(self.find('payer-changed'), [])
                summary = self.record.evaluate().summary
                self.assertNotIn('heading', ' '.join(summary.notices))
                self.assertIn(f'{NORTH} £50 (100%)', str(summary))

    def test_results_and_partners_keep_their_ids(self):
        self.assertEqual(self.stored(self.add('received', 'police'))['from'], 'police')
        self.assertEqual([row['id'] for row in self.record.evaluate().table('accounts').rows],
                         ['nhs-trust', 'medway-nhs-foundation-trust'])

    def test_a_grant_gets_no_payer(self):
        self.assertNotIn('from', self.stored(self.add('received', '', heading=HEADING, purpose='Pilot')))

    def test_correcting_the_first_entry_renames_no_other(self):
        self.add('received', 'nhs-trust')
        self.record.correct(self.first, 'Wrong trust', from_='Dartford and Gravesham NHS Trust')
        self.assertEqual(set(self.paid().values()), {0})
        self.assertIn(NORTH, ' '.join(self.record.evaluate().summary.notices))

    def test_agreed_shares(self):
        self.record.add('budget-proposed', year='2027-28', basis_points=0)
        self.record.add('contributions-agreed', year='2027-28')
        self.assertEqual(self.stored(self.record.add('shares-pledged', year='2027-28'))['shares'],
                         {NORTH: 500, SOUTH: 5_000})

    def test_random_retyping_moves_no_payment(self):
        names = NORTH, SOUTH, 'Dartford and Gravesham NHS Trust', 'Elm Academy', 'Oak Academy', 'Porchlight'
        for seed in range(25):
            rng, self.record, live = random.Random(seed), KENT.create('fund'), {}

            def enter(kind, name, pence):
                form = self.record.describe('received')['properties']
                ways = [(name, {})]
                ways += [(one['enum'][0], {}) for one in form['from']['oneOf'] if one['title'] == name]
                ways += [('', {'heading': one['enum'][0]}) for one in form['heading']['oneOf']
                         if one['title'] == name and kind == 'received']
                who, fields = rng.choice(ways)
                live[self.add(kind, who, pence, **fields)] = kind, name, pence

            entries = [('pledged', name, 90_000) for name in names]
            entries += [('received', rng.choice(names), rng.randrange(1, 999)) for _ in range(8)]
            for entry in rng.sample(entries, len(entries)):
                enter(*entry)
            for _ in range(8):
                id = rng.choice(list(live))
                self.record.retract(id, 'Mistyped')
                enter(*live.pop(id))
            self.assertEqual(self.paid(), {name: sum(pence for kind, who, pence in entries
                                                     if (kind, who) == ('received', name)) for name in names}, seed)
            self.assertEqual(self.find('payer-changed'), [], seed)


class OlderEntries(TwoTrusts):
    """Version 1.8 stored the id."""

    def load(self, kind='received', **fields):
        record = json.loads(self.record.to_json())
        id = f'old{len(record["events"])}'
        amount = {} if 'shares' in fields else {'pence': 5_000}
        record['events'].append({'id': id, 'type': kind, 'at': '2026-04-20', **amount,
                                 'recorded': record['events'][-1]['recorded'],
                                 **{name.strip('_'): value for name, value in fields.items()}})
        self.record = KENT.load(json.dumps(record))
        return id

    def moves(self):
        return [(one['entries'], one['meant'], one['who']) for one in self.find('payer-changed')]

    def test_an_id_that_has_moved(self):
        for fields in {'from_': 'nhs-trust'}, {'heading': HEADING}:
            with self.subTest(**fields):
                self.setUp()
                one, other = self.load(**fields), self.load(**fields)
                self.assertEqual(self.moves(), [])
                self.retype()
                self.assertEqual(self.moves(), [(f'Entries {one} and {other}', NORTH, SOUTH)])
                self.assertEqual(self.paid(), {NORTH: 0, SOUTH: 10_000})
                self.assertTrue(any(one in notice for notice in self.record.evaluate().summary.notices))
                self.assertIn(one.encode(), self.record.document('fund-statement', 'html'))
                self.record.correct(one, 'Wrong amount', pence=4_000)
                self.record.correct(other, 'It is right', from_=SOUTH)
                self.assertEqual(self.moves(), [(f'Entry {one}', NORTH, SOUTH)])
                self.record.correct(one, 'Wrong payer', from_=NORTH)
                self.assertEqual((self.moves(), self.paid()), ([], {NORTH: 4_000, SOUTH: 5_000}))

    def test_an_id_that_was_entered_after_the_change(self):
        self.retype()
        self.load(from_='nhs-trust')
        self.assertEqual((self.moves(), self.paid()), ([], {NORTH: 0, SOUTH: 5_000}))

    def test_changes_that_move_no_id(self):
        self.load(from_='nhs-trust')
        self.load(from_='medway-nhs-foundation-trust')
        self.record.correct(self.first, 'Wrong amount', pence=5_000, from_=NORTH.upper())
        self.record.retract(self.add('received', SOUTH), 'Entered twice')
        self.assertEqual((self.moves(), list(self.paid().values())), ([], [5_000, 5_000]))

    def test_the_first_payer_is_corrected(self):
        id = self.load(from_='nhs-trust')
        self.record.correct(self.first, 'Wrong trust', from_=SOUTH)
        self.assertEqual(self.moves(), [(f'Entry {id}', NORTH, SOUTH)])

    def test_agreed_shares(self):
        id = self.load('shares-pledged', year='2027-28', shares={'nhs-trust': 500})
        self.retype()
        self.assertEqual(self.moves(), [(f'Entry {id}', NORTH, SOUTH)])

    def test_health_passes_to_another_board(self):
        first, second = 'NHS Kent and Medway', 'NHS Sussex'
        promise = self.add('pledged', first)
        self.add('pledged', second)
        id = self.add('received', 'health')
        self.record.retract(promise, 'Mistyped')
        self.add('pledged', first)
        self.assertEqual(self.moves(), [(f'Entry {id}', first, second)])

    def test_a_repeated_request_is_recognised(self):
        for stored, sent, code in ((('nhs-trust', {}), (NORTH, {}), 'duplicate-event'),
                                   (('nhs-trust', {}), (SOUTH, {}), 'duplicate-id'),
                                   (('', {'heading': HEADING}), ('', {'heading': HEADING}), 'duplicate-event'),
                                   (('', {'heading': HEADING}), (SOUTH, {'heading': HEADING}), 'duplicate-id')):
            self.setUp()
            id = self.add('received', stored[0], **stored[1])
            self.retype()
            with self.assertRaises(safeguard.Error) as caught:
                self.add('received', sent[0], id=id, **sent[1])
            self.assertEqual(caught.exception.code, code, sent)


class Posts(Case):
    def pay(self, area, name, now=NOW):
        """Returns the partners whose promises the payment went towards."""
        self.record = safeguard.Area.open(area, now=now).create('fund')
        for partner in 'local-authority', 'health', 'police':
            self.add('pledged', partner, 2_000, at=now)
        self.add('received', name, 1_000, at=now)
        return [row['id'] for row in self.record.evaluate().table('accounts').rows if row['unpaid'] == 1_000]

    def is_named(self, name):
        return any(name in notice for notice in self.record.evaluate().summary.notices)

    def test_a_listed_post_pays_for_its_partner(self):
        cheshire = 'cheshire-west-and-chester'
        for area, name, partner in ((cheshire, 'Chief Constable of Cheshire Constabulary', 'police'),
                                    (cheshire, 'Detective Superintendent of Cheshire Police', 'police'),
                                    (cheshire, 'Lead member', 'local-authority'),
                                    ('salford', 'Chief Executive of Salford City Council', 'local-authority'),
                                    ('salford', 'Territorial Commander', 'police'),
                                    ('stockport', 'Chair of the CCG', 'health'),
                                    ('rutland', 'Chief Executive of the integrated care board', 'health'),
                                    ('rutland', 'Chief Constable', 'police')):
            with self.subTest(name):
                self.assertEqual(self.pay(area, name), [partner])
                self.assertEqual((len(self.find('paid-by-post')), self.find('paid-for-police')), (1, []))

    def test_a_fund_with_a_closed_list(self):
        self.assertEqual(self.pay('stockport', 'Chief Constable', '2019-12-02'), ['police'])

    def test_a_post_pays_its_own_promise(self):
        self.pay('rutland', 'Chief Constable')
        self.add('pledged', 'Chief Constable', 1_000)
        self.assertEqual({who: pence for who, pence in self.paid().items() if pence}, {'Chief Constable': 1_000})

    def test_an_unlisted_post_is_named(self):
        for name in 'Detective Superintendent', 'Designated nurse', 'Chief Constable of Essex Police':
            self.assertEqual((self.pay('rutland', name), self.is_named(name)), ([], True), name)

    def test_other_payers_are_unchanged(self):
        for name in 'Ofsted', 'Probation', 'Elm Academy', 'British Transport Police', 'Independent scrutineer':
            self.assertEqual((self.pay('rutland', name), self.is_named(name)), ([], False), name)


if __name__ == '__main__':
    unittest.main()
