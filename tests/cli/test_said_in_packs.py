# SPDX-License-Identifier: LGPL-2.1-or-later
"""What documents say of limits, votes, parties and shares that takes more than one plain key."""
import json
import unittest

from test_authors import CITE, FRAME, TOWN, AuthorTest


def codes(answer):
    return [finding['code'] for finding in answer['findings']]


class TwoStarts(AuthorTest):
    """Ten working days from the call, or three days from the visit, whichever is sooner."""
    REPORT = f'''timescales:
  report: {{name: Report, limit: 10 working days, at-latest: {{limit: 3 days, starts: visited}}, starts: called,
           met-by: reported, {CITE}}}
'''

    def clock(self, name, start, **events):
        return self.answer('due', *TOWN, name, start, *(f'--event={kind}={day}' for kind, day in events.items()))

    def test_the_one_that_is_over_sooner_counts_from_its_own_start(self):
        self.town(self.REPORT)
        self.assertEqual(self.codes(), [])
        # The tenth working day after Tuesday 4 May is Tuesday 18 May.
        for events, started, due in (({}, '2027-05-04', '2027-05-18'),
                                     ({'visited': '2027-05-10'}, '2027-05-10', '2027-05-13'),
                                     ({'visited': '2027-05-17'}, '2027-05-04', '2027-05-18')):
            with self.subTest(events=events):
                clock = self.clock('report', '2027-05-04', **events)['clocks'][0]
                self.assertEqual((clock['started'], clock['due']), (started, due))

    def test_it_is_counted_among_the_duties_of_a_partnership(self):
        self.town(self.REPORT)
        self.file('done.json', json.dumps({'id': 'done', 'events': [{'type': 'called', 'at': '2027-05-04'},
                                                                    {'type': 'visited', 'at': '2027-05-10'}]}))
        entries = self.answer('duties', *TOWN, '--at', '2027-05-11', 'done.json')['entries']
        self.assertEqual([entry['due'] for entry in entries if entry['clock'] == 'report'], ['2027-05-13'])

    def test_the_reason_names_the_start_that_counts(self):
        self.town(self.REPORT)
        why = self.clock('report', '2027-05-04', visited='2027-05-10')['summary']['why']
        self.assertIn('Visited, Mon 10 May 2027: 3 days from that date', why)

    def test_the_second_runs_without_the_first(self):
        self.town(f'''timescales:
  report: {{name: Report, limit: 10 working days, at-latest: {{limit: 3 days, starts: raised}}, starts: responded,
           met-by: resolved, {CITE}}}
escalation:
  ladders:
    between-partners:
      name: A disagreement
      stages: [{{id: talk, name: They talk, holder: parties, final: true, clocks: [report], {CITE}}}]
      {CITE}
''')
        self.file('d.json', json.dumps({'id': 'd', 'kind': 'between-partners',
                                        'events': [{'type': 'raised', 'at': '2027-05-04'}]}))
        clocks = self.answer('dispute', *TOWN, '--at', '2027-05-05T09:00', '--no-model', 'd.json')['clocks']
        self.assertEqual([(clock['id'], clock['due']) for clock in clocks], [('report', '2027-05-07')])

    def test_it_is_counted_on_the_way_of_a_child(self):
        self.town(f'''timescales:
  letter: {{name: Letter, limit: 10 working days, at-latest: {{limit: 8 days, starts: referral}},
           starts: strategy-discussion, met-by: letter-sent, {CITE}}}
''')
        self.file('j.json', json.dumps({'id': 'j', 'events': [{'type': 'referral', 'at': '2027-05-04'},
                                                              {'type': 'strategy-discussion', 'at': '2027-05-06'}]}))
        clocks = self.answer('journey', *TOWN, '--at', '2027-05-07T09:00', 'j.json')['clocks']
        self.assertEqual([clock['due'] for clock in clocks if clock['id'] == 'letter'], ['2027-05-12'])

    def test_both_halves_are_needed(self):
        for half in ('limit: 3 days, ', ', starts: visited'):
            with self.subTest(half=half):
                self.town(self.REPORT.replace(half, ''))
                self.assertIn('missing-key', self.codes())


class LeftOpen(AuthorTest):
    GAP = f'gaps: [{{id: open, where: WHERE, says: the text is silent on it, {CITE}}}]\n'
    VOTE = f'''governance:
  bodies: {{board: {{name: the Board, kind: board, {CITE}}}}}
  seats:
    commander: {{name: the Commander, body: board, agency: police, class: core, {CITE}}}
    governor: {{name: the Governor, body: board, class: lay, votes: not-said, {CITE}}}
  votes:
    budget:
      name: The budget
      body: board
      voters: [local-authority, police]
      MORE
      rows: [{{id: both, when: {{"yes": {{all: [local-authority, police]}}}}, then: carried, {CITE}}}]
      {CITE}
'''

    def vote(self, more, **votes):
        self.town(self.VOTE.replace('MORE', more) + self.GAP.replace('WHERE', 'governance/votes'))
        self.file('v.json', json.dumps({'decision': 'budget', 'votes': {'local-authority': 'yes', **votes}}))
        return self.answer('vote', *TOWN, '--on', '2027-05-04', 'v.json')

    def test_a_gap_of_a_limit_stands_beside_its_day(self):
        self.town(f'''timescales:
  visit: {{name: Visit, limit: 5 days, starts: called, met-by: visited, gap: open, {CITE}}}
''' + self.GAP.replace('WHERE', 'timescales'))
        self.assertEqual(self.codes(), [])
        self.assertIn('Unresolved: the text is silent on it.', self.text('due', *TOWN, 'visit', '2027-05-04'))

    def test_a_gap_of_a_vote_is_told_where_no_row_decides(self):
        self.assertEqual([gap['id'] for gap in self.vote('gap: open', police='no')['undecided']], ['open'])
        self.assertEqual(self.vote('gap: open', police='yes')['undecided'], [])

    def test_the_only_seat_of_an_agency_votes_for_it(self):
        self.assertEqual(self.vote('', commander='yes')['result']['outcome'], 'carried')

    def test_a_vote_is_no_breach_where_it_is_open_who_has_one(self):
        self.assertIn('vote-without-right', codes(self.vote('', police='yes', health='no')))
        answer = self.vote('open-voters: open', police='yes', health='no')
        self.assertEqual([code for code in codes(answer) if 'right' in code], ['vote-right-open'])
        self.assertEqual([gap['id'] for gap in answer['undecided']], ['open'])

    def test_nor_where_it_is_open_of_a_seat(self):
        answer = self.vote('', police='yes', governor='no')
        self.assertEqual([code for code in codes(answer) if 'right' in code], ['vote-right-open'])


class Parties(AuthorTest):
    def ladders(self, more='', **ladders):
        self.town('escalation:\n  ladders:\n' + ''.join(f'''    {kind.replace('_', '-')}:
      name: {kind}
      {keys}
      stages: [{{id: talk, name: They talk, holder: parties, final: true, {CITE}}}]
      {CITE}
''' for kind, keys in ladders.items()) + more)

    def dispute(self, *parties, **more):
        self.file('d.json', json.dumps({'id': 'd', 'parties': parties, **more,
                                        'events': [{'type': 'raised', 'at': '2027-05-04'}]}))
        return self.answer('dispute', *TOWN, '--at', '2027-05-05T09:00', 'd.json')

    def test_within_one_agency_follows_from_the_parties(self):
        self.ladders(within='when: one-agency', between_practitioners='when: {not: one-agency}',
                     between_partners='when: {parties: {at-least: 9}}')
        self.assertEqual(self.codes(), [])
        for parties, ladder in ((('police', 'the police'), 'within'), (('police', 'health'), 'between_practitioners')):
            with self.subTest(parties=parties):
                self.assertEqual(self.dispute(*parties)['result']['ladder'], ladder)

    def test_one_party_on_record_counts(self):
        self.ladders(between_practitioners='', between_partners='when: {party: police}')
        for party, ladder in (('police', 'between_partners'), ('health', 'between_practitioners')):
            with self.subTest(party=party):
                self.assertEqual(self.dispute(party)['result']['ladder'], ladder)

    def test_one_party_that_is_no_partner_rules_out_what_is_for_partners_only(self):
        self.ladders(between_practitioners='', between_partners='when: partners-only')
        self.assertIn('ladder-not-for-it', codes(self.dispute('ofsted', kind='between-partners')))

    def test_what_is_for_everything_else_takes_nothing_in_silence(self):
        self.ladders(f'  elsewhere: {{rest: {{name: The rest, goes-to: the office, covers: otherwise, {CITE}}}}}\n',
                     between_practitioners='', between_partners='covers: [money]')
        answer = self.dispute('police', 'health', about='a plan')
        self.assertEqual(answer['result']['goes_to'], 'the office')
        self.assertIn("use the kind 'between-practitioners'", ' '.join(answer['summary']['notices']))
        self.assertNotIn('ladder-may-be-for-it', codes(self.dispute('police', 'health', about='money')))


class Shares(AuthorTest):
    def test_what_the_figures_of_the_document_rule_out_is_told(self):
        self.town(f'''funding:
  headings: {{contributions: {{name: Contributions, kind: income, {CITE}}}}}
  contributors:
    health: {{name: the care board, heading: contributions, {CITE}}}
    police: {{name: the police, heading: contributions, {CITE}}}
  shares: {{says: Half each., pence: 100000, proportions: {{health: 1, police: 1}}, caps: {{police: 60000}},
           floors: {{health: 40000}}, {CITE}}}
''')
        for police, told in ((50000, []), (70000, ['£300 from the care board, below the stated minimum of £400',
                                                   '£700 from the police, above the stated maximum of £600'])):
            with self.subTest(police=police):
                self.file('s.json', json.dumps({'flat': {'police': police, 'health': 100000 - police}}))
                self.assertEqual(self.answer('fund', 'shares', *TOWN, '--year', '2027-28', 's.json')['ruled_out'], told)


class WhoAsks(AuthorTest):
    def test_a_contact_is_for_those_whom_it_names(self):
        self.town('contacts:\n' + ''.join(
            f'  line-{n}: {{name: a line, concerns: {hours}, {who} telephone: 01632 96000{n}, {CITE}}}\n'
            for n, (hours, who) in enumerate((('office-hours', ''), ('office-hours', 'reporters: teacher,'),
                                              ('office-hours', 'reporters: professional,'), ('out-of-hours', '')))))
        for reporter, time, line in ((None, '10:00', 0), ('parent', '10:00', 0), ('teacher', '10:00', 1),
                                     ('nurse', '10:00', 2), ('police-officer', '10:00', 2), ('teacher', '22:00', 3)):
            with self.subTest(reporter=reporter, time=time):
                facts = {'reporter': reporter} if reporter else {}
                self.file('c.json', json.dumps({'present': ['neglect'], 'facts': facts}))
                answer = self.answer('assess', *TOWN, '--at', f'2027-05-04T{time}', 'c.json')
                self.assertEqual(answer['result']['ring']['telephone'], f'01632 96000{line}')

    def test_the_line_for_professionals_where_nobody_says_who_asks(self):
        self.town(f'contacts:\n  hub: {{name: the hub, concerns: office-hours, reporters: professional,\n'
                  f'        telephone: 01632 960001, {CITE}}}\n')
        for facts, number in (({}, '01632 960001'), ({'reporter': 'parent'}, None)):
            self.file('c.json', json.dumps({'present': ['neglect'], 'facts': facts}))
            answer = self.answer('assess', *TOWN, '--at', '2027-05-04T10:00', 'c.json')
            self.assertEqual(answer['result']['ring']['telephone'], number)

    def test_an_allegation_has_the_number_of_the_designated_officer(self):
        self.town(f'contacts:\n  lado: {{name: the LADO, concerns: allegations, telephone: 01632 960002, {CITE}}}\n')
        self.assertIn('01632 960002', ' '.join(
            self.text('assess', *TOWN, '--at', '2027-05-04T10:00', 'a teacher hit a child').split()))


class LaterNationalRules(AuthorTest):
    """A limit that keeps to the rules of its first day, and not to those that follow."""

    def test_it_is_compared_with_those_of_every_day(self):
        def visit(days):
            return f'timescales: {{visit: {{name: Visit, limit: {days} days, starts: called, met-by: seen, {CITE}}}}}'

        def until_2029(frame):
            return frame.replace('{from: 2027-04-01}', '{from: 2027-04-01, to: 2029-03-31}')

        shire = FRAME.replace('town', 'shire')
        self.file('shire-2027.yaml', until_2029(shire) + visit(10))
        self.file('shire-2029.yaml', shire.replace('2027', '2029') + visit(5))
        frame = FRAME.replace('[england]', '[england, shire]')
        packs = ('--packs', 'shire-2027.yaml', '--packs', 'shire-2029.yaml')
        self.town(visit(7), frame)
        self.assertEqual([(code, 'shire-2029' in message) for _, code, _, message in self.complaints(*packs)],
                         [('looser-timescale', True)])
        self.town(visit(7), until_2029(frame))
        self.assertNotIn('looser-timescale', self.codes(*packs))


if __name__ == '__main__':
    unittest.main()
