# SPDX-License-Identifier: LGPL-2.1-or-later
"""The rules in doc/organisations.md. The organisations are real, and every event is invented."""
import functools
import itertools
import json
import pathlib
import tempfile
import unittest

import safeguard

DAY, NEXT, DUE, NOW = '2026-11-02', '2026-11-03', '2026-11-09', '2026-11-16'
COUNCIL, HEALTH, POLICE = PARTNERS = 'local-authority', 'health', 'police'
BOARD, OTHER_BOARD = 'NHS Kent and Medway Integrated Care Board', 'NHS Sussex'
ACUTE = 'East Kent Hospitals University NHS Foundation Trust'
COMMUNITY = 'Kent Community Health NHS Foundation Trust'
ADOPTS = {'model': 2026, 'by': 'the executive'}
TEES = ['hartlepool', 'stockton-on-tees']


@functools.cache
def area(name):
    return safeguard.Area.open(name, now=NOW)


def with_overlay(name, **keys):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'ours.yaml')
        path.write_text(json.dumps({'safeguard-pack': 1, 'id': 'ours', 'overlays': name,
                                    'in-force': {'from': '2026-04-01'}, **keys}))
        return safeguard.Area.open(name, now=NOW, packs=str(path))


KENT = area('kent')


def meeting(place, *agencies, body='executive', day=DAY):
    record = place.create('meeting')
    record.add('opened', at=day, body=body)
    for n, agency in enumerate(agencies):
        record.add('attended', at=day, person=f'P{n}', agency=agency)
    return record


def is_quorate(record):
    return record.evaluate().meeting.quorate == 'yes'


def seats(place, name):
    return [seat for seat in PARTNERS if is_quorate(meeting(place, *(name if p == seat else p for p in PARTNERS)))]


def fund(place, *entries):
    record = place.create('fund')
    for act, name, pence in entries:
        record.add(act, at=DAY, from_=name, pence=pence, **({'replaces': True} if act == 'pledged' else {}))
    return record


def column(record, table, name):
    return [row[name] for row in record.evaluate().find_table(table).rows]


def incident(place, asked=(), *senders):
    record = place.create('incident')
    record.add('authority-aware', at=DAY)
    record.add('facts', at=DAY, child_seriously_harmed=True, in_area=True, abuse_or_neglect_known_or_suspected=True)
    record.add('notification-sent', at=DAY)
    if asked:
        record.add('information-requested', at=DAY, agencies=asked, due=DUE)
    for sender in senders:
        record.add('information-received', at=NEXT, by=sender)
    return record


def states(record, act):
    return {item.subject: str(item.state) for item in record.evaluate().checklist if item.act == act and item.subject}


def notices(record):
    return ' '.join(record.evaluate().summary.notices)


def renamed(place, record, old, new):
    return place.load(record.to_json().replace(old, new))


class Seats(unittest.TestCase):
    def test_partners(self):
        for name, *names in (
                ('york', 'City of York Council', 'NHS Humber and North Yorkshire ICB', 'NYP'),
                ('devon', 'DCC', 'NHS Devon', 'Devon & Cornwall Constabulary'),
                ('croydon', 'LB Croydon', 'NHS South West London Integrated Care Board', 'the Met'),
                ('sunderland', 'Together for Children', 'Chief Nurse, NENC ICB', 'Northumbria Police'),
                ('kent', 'Kent CSC', 'West Kent CCG', 'Kent PPU')):
            for place in area(name), with_overlay(name, adopts=ADOPTS):
                self.assertEqual([seats(place, one) for one in names], [[seat] for seat in PARTNERS], names)

    def test_others_hold_no_seat(self):
        for name in ('Medway Council', 'Dover District Council', 'Kent district councils', 'Kent Youth County Council',
                     'KCC Adult Social Care', "Kent Children's Trust", 'Together for Children', 'Essex Police',
                     'Police Scotland', 'British Transport Police', 'Kent Police and Crime Commissioner', ACUTE,
                     'Kent Police Federation', 'NHS Kent Community Health', 'NHS England', 'East Kent NHS',
                     'Grandmother'):
            self.assertEqual(seats(KENT, name), [], name)

    def test_councils_without_packs_stay_apart(self):
        for ours, other in itertools.permutations(('devon', 'plymouth')):
            self.assertEqual([seats(area(ours), f'{name} council') for name in (ours, other)], [[COUNCIL], []])

    def test_overlay_comes_first(self):
        place = with_overlay('kent', actors={HEALTH: {'name': BOARD, 'also': ['KMICB', 'Garden of England Health']}})
        for name in 'Kent & Medway ICB', 'NHS Kent', 'garden of england health', 'ICB':
            self.assertEqual(seats(place, name), [HEALTH], name)
        self.assertEqual(seats(place, OTHER_BOARD), [])

    def test_unknown_name_adds_to_no_count(self):
        place = with_overlay('kent', adopts=ADOPTS, governance={'bodies': {'executive': {'quorum': '3 members'}}})
        self.assertTrue(is_quorate(meeting(place, COUNCIL, POLICE, 'Elm Academy')))
        record = meeting(place, COUNCIL, POLICE, 'Grandmother')
        self.assertFalse(is_quorate(record))
        self.assertIn('Grandmother', notices(record))

    def test_typed_names_are_shown(self):
        record = meeting(KENT, OTHER_BOARD, ACUTE)
        record.add('apologies', at=DAY, agency=COMMUNITY)
        self.assertEqual(column(record, 'attendance', 'agency'),
                         [f'the health partner ({OTHER_BOARD})', ACUTE, COMMUNITY])

    def test_typo_is_rejected_but_loads(self):
        with self.assertRaises(safeguard.Error) as caught:
            meeting(KENT, 'polcie')
        self.assertEqual((caught.exception.code, caught.exception.nearest), ('unknown-actor', POLICE))
        record = renamed(KENT, meeting(KENT, COUNCIL, HEALTH, 'Kent Police'), 'Kent Police', 'polcie')
        self.assertFalse(is_quorate(record))
        self.assertIn("Did you mean 'police'?", notices(record))

    def test_adopting_keeps_stored_records(self):
        board, before = 'NHS North East and North Cumbria Integrated Care Board', area('sunderland')
        after = with_overlay('sunderland', adopts=ADOPTS)
        self.assertTrue(is_quorate(after.load(meeting(before, COUNCIL, board, POLICE).to_json())))
        paid = fund(before, ('pledged', HEALTH, 6_000_000), ('received', board, 6_000_000))
        self.assertEqual(column(after.load(paid.to_json()), 'accounts', 'unpaid'), [0])

    def test_stored_neighbour_has_no_vote(self):
        record = meeting(KENT, 'KCC', HEALTH, POLICE)
        record.add('vote', at=DAY, decision='approve-budget', **dict.fromkeys(PARTNERS, 'yes'))
        record.add('signed-off', at=DAY, by='Medway Council')
        for voter, is_carried in ('kent-county-council', True), ('medway-council', False):
            self.assertEqual(renamed(KENT, record, COUNCIL, voter).evaluate().votes[0].outcome == 'carried', is_carried)


class Returns(unittest.TestCase):
    def test_matches(self):
        for asked, sender in ((POLICE, 'Kent Police'), ('Kent Police', 'PPU'), (COMMUNITY, 'KCHFT'), (HEALTH, BOARD),
                              (ACUTE, 'East Kent Hospitals'), ('school', 'Elm Academy'), ('health visitor', 'HV')):
            self.assertEqual(states(incident(KENT, [asked], sender), 'information-received'), {asked: 'done'}, sender)

    def test_doubtful_return_is_named_and_not_credited(self):
        for *asked, sender in ((BOARD, OTHER_BOARD), ('Kent Police', 'Essex Police'), (POLICE, 'Essex Police'),
                               (COUNCIL, 'Medway Council'), (ACUTE, COMMUNITY), (ACUTE, 'midwife'), (POLICE, 'polcie'),
                               ('North East London NHS Foundation Trust', 'North London NHS Foundation Trust'),
                               ('Elm Park School', 'Elm School'), ('primary school', 'Elm High School'),
                               ('Kent County Council', 'KCC Adult Social Care'), ('Barnardos', 'Childline'),
                               ('Elm Academy', 'Oak Academy', 'school')):
            record = incident(KENT, asked, sender)
            self.assertEqual(column(record, 'returns', 'status'), ['Overdue'] * len(asked) + ['Not requested'], sender)
            self.assertIn(sender, notices(record))

    def test_both_asked(self):
        for first, second in ('KCC Housing', 'Kent CSC'), (COMMUNITY, 'KCHFT'), ('Early Help', 'social care'):
            self.assertEqual(states(incident(KENT, [first, second], second, second), 'information-received'),
                             {first: 'overdue', second: 'done'})

    def test_asking_again_under_another_name(self):
        record = incident(KENT, [POLICE])
        record.add('information-requested', at=NEXT, agencies=['Kent Constabulary'])
        self.assertEqual(states(record, 'information-received'), {POLICE: 'overdue'})

    def test_loose_match_is_shown(self):
        self.assertEqual(column(incident(KENT, [COMMUNITY], 'KCHFT'), 'returns', 'agency'),
                         [f'{COMMUNITY} (from KCHFT)'])

    def test_unknown_name_is_not_on_a_clock(self):
        clocks = json.dumps(json.loads(incident(KENT, ['Grandmother', ACUTE]).evaluate().to_json())['clocks'])
        self.assertIn(ACUTE, clocks)
        self.assertNotIn('Grandmother', clocks)

    def test_audit(self):
        record = area('devon').create('audit')
        record.add('opened', at=DAY, under='section-11')
        record.add('return-requested', at=DAY, agencies=[COUNCIL, 'Devon Partnership NHS Trust'], due=DUE)
        with self.assertRaises(safeguard.Error) as caught:
            record.add('return-received', at=NEXT, by='Plymouth City Council')
        self.assertEqual(caught.exception.code, 'unknown-actor')
        record.add('return-received', at=NEXT, by='DPT')
        expected = {'the local authority': 'overdue', 'Devon Partnership NHS Trust': 'done'}
        self.assertEqual(states(record, 'return-received'), expected)
        self.assertIn('Devon Partnership NHS Trust (from DPT)', column(record, 'returns', 'agency'))
        stored = renamed(area('devon'), record, 'DPT', 'Plymouth City Council')
        self.assertEqual(states(stored, 'return-received')['the local authority'], 'overdue')

    def test_signer_is_shown(self):
        record = incident(KENT)
        record.add('partner-signed-off', at=NEXT, by=OTHER_BOARD)
        self.assertIn(b'partner (NHS Sussex)', record.document('rapid-review', 'html'))

    def test_sign_offs(self):
        for asked, signer, partners in (((), 'KCC', [COUNCIL]), ((), 'Medway Council', []), ((), OTHER_BOARD, [HEALTH]),
                                        ([BOARD, OTHER_BOARD], OTHER_BOARD, []),
                                        ([BOARD, OTHER_BOARD], BOARD, [HEALTH])):
            for act in 'partner-signed-off', 'rapid-review-signed-off':
                record = incident(KENT, asked)
                record.add('rapid-review-convened', at=DAY)
                record.add(act, at=NEXT, by=signer)
                signed = [who for who, state in states(record, 'partner-signed-off').items() if state == 'done']
                self.assertEqual(signed, partners, (act, signer))
                self.assertEqual(f"'{signer}'" in notices(record), not partners)


class Funds(unittest.TestCase):
    def test_two_promises_are_two_accounts(self):
        for name, first, second in (('leicestershire', 'Leicestershire County Council', 'Rutland County Council'),
                                    ('kent', ACUTE, COMMUNITY), ('kent', BOARD, OTHER_BOARD),
                                    ('sandwell', "Sandwell Children's Trust", 'Sandwell MBC'),
                                    ('hackney', 'City of London Police', 'Metropolitan Police')):
            entries = ('pledged', first, 900), ('pledged', second, 200), ('received', second, 50)
            for order in itertools.permutations(entries):
                self.assertCountEqual(column(fund(area(name), *order), 'accounts', 'unpaid'), [900, 150], order)

    def test_payment_matches_in_either_order(self):
        for promiser, payer in ((COMMUNITY, 'KCHFT'), (BOARD, 'West Kent CCG'), (COUNCIL, 'KCC Public Health'),
                                (POLICE, 'Kent PCC'), ('Dover District Council', 'Dover DC')):
            for order in itertools.permutations((('pledged', promiser, 900), ('received', payer, 500))):
                self.assertEqual(column(fund(KENT, *order), 'accounts', 'unpaid'), [400], order)

    def test_stray_payment_is_named(self):
        for *promisers, payer in ((POLICE, 'Essex PCC'), (POLICE, 'MOPAC'), (COUNCIL, 'Medway Council'),
                                  (ACUTE, COMMUNITY), (BOARD, OTHER_BOARD, 'NHS Devon')):
            record = fund(KENT, *(('pledged', name, 900) for name in promisers), ('received', payer, 500))
            self.assertEqual(column(record, 'accounts', 'unpaid'), [900] * len(promisers), payer)
            self.assertIn(payer, notices(record))

    def test_ids_and_typed_names(self):
        record = fund(KENT, ('pledged', 'Medway Council', 100), ('pledged', ACUTE, 900), ('pledged', COMMUNITY, 200),
                      ('received', 'nhs-trust', 900), ('received', 'KCHFT', 50))
        rows = [(*list(row.values())[:2], row['unpaid']) for row in record.evaluate().find_table('accounts').rows]
        self.assertEqual(rows, [('medway-council', 'Medway Council', 100), ('nhs-trust', ACUTE, 0),
                                ('kent-community-health-nhs-foundation-trust', f'{COMMUNITY} (entered as KCHFT)', 150)])

    def test_second_entry_does_not_open_an_account_to_others(self):
        for first in ('pledged', ACUTE, 100), ('received', ACUTE, 0):
            record = fund(KENT, first, ('pledged', ACUTE, 900), ('received', COMMUNITY, 500))
            self.assertEqual(column(record, 'accounts', 'unpaid'), [900])
        record = fund(KENT, ('pledged', HEALTH, 100), ('pledged', BOARD, 900), ('received', 'West Kent CCG', 500))
        self.assertEqual(column(record, 'accounts', 'unpaid'), [400])

    def test_stored_waiver_of_a_split_account(self):
        record, shorter = fund(KENT, ('pledged', ACUTE, 900)), 'East Kent Hospitals University NHS FT'
        record.add('pledged', at=DAY, from_=shorter, pence=200, replaces=False)
        record.add('waived', at=NEXT, from_='nhs-trust', pence=1100)
        self.assertEqual(column(renamed(KENT, record, shorter, COMMUNITY), 'accounts', 'unpaid'), [0, 200])
        with self.assertRaises(safeguard.Error):
            fund(KENT, ('pledged', ACUTE, 900), ('waived', ACUTE, 1100))


def dispute(*parties):
    record = KENT.create('dispute')
    record.add('raised', at=NOW, by=parties[0], parties=parties, kind='between-practitioners')
    return record


def awaits_reply(record):
    return any(item.act == 'responded' and item.state in ('due', 'overdue') for item in record.evaluate().checklist)


class Disputes(unittest.TestCase):
    def test_only_the_other_side_replies(self):
        for first, second, again in (('Kent County Council', 'Medway Council', 'Medway CSC'),
                                     (ACUTE, COMMUNITY, 'KCHFT'),
                                     (BOARD, OTHER_BOARD, 'Sussex ICB'),
                                     ('Porchlight', 'Cardiff Council', 'cardiff council')):
            record = dispute(first, second)
            record.add('responded', at=NOW, by=first)
            self.assertTrue(awaits_reply(record), first)
            record.add('responded', at=NOW, by=again)
            self.assertFalse(awaits_reply(record), again)

    def test_too_many_parties(self):
        with self.assertRaises(safeguard.Error) as caught:
            dispute(*(f'Agency {n}' for n in range(201)))
        self.assertEqual(caught.exception.code, 'too-large')


class SeveralCouncils(unittest.TestCase):
    def test_conference_needs_the_childs_council(self):
        for keys, (ours, other) in itertools.product(({}, {'adopts': ADOPTS}), itertools.permutations(TEES)):
            place = with_overlay(ours, overlays=TEES, **keys)
            for name in f'{ours} borough council', COUNCIL, 'social worker', f'{other} borough council':
                record = meeting(place, name, POLICE, 'school', body='child-protection-conference')
                self.assertEqual(is_quorate(record), other not in name, (ours, name))
            self.assertFalse(is_quorate(meeting(place, *PARTNERS)))
            self.assertTrue(is_quorate(meeting(place, *PARTNERS, 'Stockton Council')))

    def test_each_council_has_its_own_tasks(self):
        place = with_overlay('stockton-on-tees', overlays=TEES, adopts=ADOPTS)
        record = incident(place, ['social care'], 'Stockton Council')
        self.assertEqual(states(record, 'information-received'), {'social care': 'done'})
        record.add('rapid-review-convened', at=NEXT)
        for name in 'Stockton Council', HEALTH, POLICE:
            record.add('partner-signed-off', at=NEXT, by=name)
        self.assertEqual([item.who for item in record.evaluate().checklist
                          if item.act == 'partner-signed-off' and item.state != 'done'], ['Hartlepool Council'])


class Years(unittest.TestCase):
    def test_attendance(self):
        records = [meeting(KENT, *PARTNERS, ACUTE, COMMUNITY), meeting(KENT, 'KCC', BOARD, POLICE, 'KCHFT', day=NEXT)]
        self.assertIn('may be one organisation', str(list(KENT.year(records).table('faults'))))
        records.append(KENT.create('partnership'))
        records[-1].add('organisation-joined', at='2026-04-01', organisation=COMMUNITY, agency='nhs-trust')
        rows = {row['agency']: (row['present'], row['expected']) for row in KENT.year(records).table('attendance')}
        self.assertEqual((rows['All agencies'], rows[ACUTE], rows[COMMUNITY]), ((9, 10), (1, 2), (2, 2)))

    def test_two_boards_attend(self):
        records = [meeting(KENT, BOARD, OTHER_BOARD), meeting(KENT, OTHER_BOARD, BOARD, day=NEXT)]
        rows = {row['agency']: row['present'] for row in KENT.year(records).table('attendance')}
        self.assertEqual((rows['Health partner'], rows[OTHER_BOARD]), (2, 2))

    def test_figures(self):
        for first, second, total in (('KCC', 'Medway Council', 960), (BOARD, OTHER_BOARD, 960), (ACUTE, COMMUNITY, 960),
                                     ('Dover DC', 'Dover District Council', 60), (HEALTH, BOARD, 60)):
            record = KENT.create('partnership')
            record.add('opened', at='2026-04-01')
            for agency, value in (first, 900), (second, 60):
                record.add('figure-reported', at=DAY, measure='Referrals', agency=agency, quarter='2026-09-30',
                           total=value)
            self.assertEqual(sum(row['value'] for row in KENT.year([record]).table('figures')), total, first)


class Partners(unittest.TestCase):
    def test_who(self):
        answer = safeguard.Door().ask('who', policy='kent', on=NOW, who='partners')
        self.assertIn('Kent County Council, the health partner and Kent Police', json.dumps(answer))

    def test_names(self):
        manchester = 'Greater Manchester Police'
        for place, day, *names in (
                (area('stockport'), '2019-10-01', 'Stockport Metropolitan Borough Council',
                 'Stockport Clinical Commissioning Group', manchester),
                (area('salford'), '2022-10-01', 'Salford City Council', 'NHS Greater Manchester Integrated Care Board',
                 manchester),
                (area('stockport'), NOW, 'Stockport Council', 'the health partner', manchester),
                (area('darlington'), NOW, 'Darlington Council', 'the health partner', 'Durham Constabulary'),
                (area('devon'), NOW, 'Devon County Council', 'the health partner', 'Devon and Cornwall Police'),
                (with_overlay('kent', actors={HEALTH: BOARD}), NOW, 'Kent County Council', BOARD, 'Kent Police')):
            self.assertEqual([one.name.lower() for one in place.arrangements(on=day).partners],
                             [n.lower() for n in names])


if __name__ == '__main__':
    unittest.main()
