# SPDX-License-Identifier: LGPL-2.1-or-later
"""Meetings and votes, in JSON under their stable names and in words."""
import json
import unittest

from command import CommandTest

CHESHIRE = ('--policy', 'cheshire-west-and-chester')


class GovernanceTest(CommandTest):
    def vote(self, **votes):
        given = {'decision': 'notify-serious-incident', 'at': '2019-10-01',
                 'votes': {name.replace('_', '-'): value for name, value in votes.items()}}
        return self.answer('vote', *CHESHIRE, '-', given=json.dumps(given).encode())['result']

    def test_votes(self):
        for votes, outcome in (
                ({'local_authority': 'yes'}, 'carried'),
                ({'health': 'yes', 'police': 'yes'}, 'carried'),
                ({'local_authority': 'no', 'health': 'no', 'police': 'no'}, 'not-carried'),
                ({'local_authority': 'no', 'health': 'yes', 'police': 'no'}, 'undecided'),
                ({'local_authority': 'no', 'health': 'no'}, 'undetermined')):
            with self.subTest(votes=votes):
                self.assertEqual(self.vote(**votes)['outcome'], outcome)

    def test_a_meeting(self):
        given = {'body': 'executive', 'at': '2019-10-15T10:00',
                 'present': [{'person': 'p1', 'agency': 'police', 'as': 'member'}]}
        answer = self.answer('meeting', *CHESHIRE, '-', given=json.dumps(given).encode())
        self.assertEqual(answer['result']['quorate'], 'undecided')
        self.assertEqual(answer['result']['missing'], [])


class WhoMayTest(CommandTest):
    """Who may do what, as the documents have it on the day that is asked for."""

    def may(self, policy, day, *question):
        return self.answer('may', '--policy', policy, '--on', day, *question)

    def test_the_duty_to_notify(self):
        # Children Act 2004, section 16C: the authority notifies the Panel.
        for policy, body, to in (('england', 'local-authority', 'panel'),
                                 ('england', 'local authority', 'ofsted'),
                                 ('england', 'local-authority', 'serious-incident'),
                                 ('stockport', 'dcs', 'panel')):
            with self.subTest(policy=policy, body=body, to=to):
                answer = self.may(policy, '2024-06-03', body, 'notify', to)
                self.assertEqual(answer['result']['may'], 'yes')
                self.assertEqual(answer['findings'][0]['code'], 'right-duty')
                self.assertIn('5 working days', answer['result']['by_when'])
        self.assertEqual(self.may('england', '2024-06-03', 'police', 'notify', 'panel')
                         ['result']['who'], ['local-authority'])

    def test_what_was_given_for_a_time(self):
        for policy, matter, day, may, code in (
                ('stockport', ('mediate', 'dispute'), '2019-12-02', 'yes', 'right-held'),
                ('stockport', ('mediate', 'dispute'), '2021-01-11', 'undecided', 'right-open'),
                ('stockport', ('mediate', 'dispute'), '2021-09-29', 'no', 'right-ended'),
                ('cheshire-west-and-chester', ('chair', 'executive'), '2020-06-28', 'yes', 'right-held'),
                ('cheshire-west-and-chester', ('chair', 'executive'), '2020-06-29', 'undecided',
                 'right-open')):
            with self.subTest(policy=policy, day=day):
                answer = self.may(policy, day, 'independent-chair', *matter)
                self.assertEqual((answer['result']['may'], answer['findings'][0]['code']), (may, code))

    def test_a_decision_after_its_time(self):
        for day, breaches, code in (('2019-12-02', 0, 'decision-in-order'),
                                    ('2022-12-02', 1, 'decision-ended')):
            given = {'id': 'd', 'events': [{'type': 'mediate', 'at': day, 'by': 'independent-chair',
                                            'matter': 'dispute'}]}
            answer = self.answer('decisions', '--policy', 'stockport', '--on', day, '-',
                                 given=json.dumps(given).encode())
            self.assertEqual((answer['result']['breaches'], answer['findings'][0]['code']),
                             (breaches, code))

    def test_no_organisation_is_directed(self):
        for organisation in ('local-authority', 'police', 'probation', 'partners', 'organisation'):
            with self.subTest(organisation=organisation):
                self.assertEqual(self.may('stockport', '2012-04-02', 'board', 'direct', organisation)
                                 ['result']['may'], 'no')

    def test_who_the_bodies_are(self):
        for policy, day, question in (
                ('salford', '2022-10-03', ('executive', 'decide', 'practice-review')),
                ('salford', '2022-10-03', ('independent-scrutineer', 'chair', 'partnership')),
                ('salford', '2022-10-03', ('Safeguarding Executive', 'decide', 'practice review')),
                ('cheshire-west-and-chester', '2019-10-01',
                 ('independent chair', 'chair', 'rapid-review'))):
            with self.subTest(question=question):
                self.assertEqual(self.may(policy, day, *question)['result']['may'], 'yes')
        # A school decides in this one too: it is not the three partners alone.
        self.assertNotIn('safeguarding-partners', str(self.may(
            'stockport', '2019-10-15', 'executive', 'publish', 'annual-report')['result']['acts_for']))

    def test_in_the_words_of_people(self):
        for question, words in (
                (('executive', 'oversee', 'multi-agency-plan'), 'oversee the multi-agency plan'),
                (('quality-assurance', 'oversee', 'multi-agency-plan'), 'may oversee the multi-agency')):
            said = ' '.join(self.text('may', '--policy', 'stockport', '--on', '2019-10-15', *question).split())
            self.assertIn(words, said)

    def test_votes_and_rights_take_names_and_no_guess(self):
        def vote(voter):
            return json.dumps({'decision': 'notify-serious-incident', 'at': '2019-10-01',
                               'votes': {voter: 'yes'}}).encode()
        for name, id_ in (("Children's Social Care", 'local-authority'), ('CSC', 'local-authority'),
                          ('Cheshire Police', 'police'), ('CCG', 'health')):
            with self.subTest(name):
                answers = [self.answer('vote', *CHESHIRE, '-', given=vote(voter))['result'] for voter in (name, id_)]
                self.assertEqual(*answers)
                rulings = [self.may('england', '2024-06-03', body, 'notify', 'panel')['result']
                           for body in (name, id_) if name != 'CCG']
                self.assertEqual(rulings[:1], rulings[1:])
        # Who works for an agency does not vote for it, and a slip is asked about.
        for name, nearest in (('police officer', 'police'), ('polise', 'police'), ('midwife', None),
                              ('Greater Manchester Police', None)):
            with self.subTest(name):
                error = self.assert_refused(('vote', *CHESHIRE, '-'), 'unknown-actor', given=vote(name))
                if nearest is not None:
                    self.assertEqual(error['nearest'], nearest)
        self.assert_refused(('may', '--on', '2024-06-03', 'social worker', 'notify', 'panel'), 'unknown-body')
        self.assert_refused(('may', '--on', '2024-06-03', 'local authorty', 'notify', 'panel'), 'unknown-body',
                            'local-authority')

    def test_a_record_in_the_words_of_people(self):
        for body in ('rapid review panel', 'Rapid Review Panel', 'rapid-review-panel'):
            given = {'body': body, 'at': '2019-10-15T10:00', 'present': [
                {'person': 'p1', 'agency': 'Local Authority', 'as': 'member'},
                {'person': 'p2', 'agency': "Children's Social Care", 'as': 'member'},
                {'person': 'p3', 'agency': 'health visitor', 'as': 'member'}]}
            answer = self.answer('meeting', *CHESHIRE, '-', given=json.dumps(given).encode())
            self.assertEqual(answer['result']['body'], 'rapid-review-panel')
        given = {'decision': 'Notify serious incident', 'votes': {'Local Authority': 'yes'}}
        answer = self.answer('vote', *CHESHIRE, '--on', '2019-10-01', '-', given=json.dumps(given).encode())
        self.assertEqual(answer['result']['outcome'], 'carried')

    def test_who_takes_part_and_who_sits_where(self):
        for who, said in (('cafcass', 'Takes part in wider events'),
                          ('gp', 'Takes part in'), ('early-years', 'Takes part in'),
                          ('stockport-homes', 'Takes part in the groups and wider events'),
                          ('Executive', 'Members: the Executive Nurse')):
            with self.subTest(who=who):
                text = self.text('policy', 'show', '--of', who, '--on', '2019-10-15', 'stockport')
                self.assertIn(said, ' '.join(text.split()))
                self.assertLessEqual(text.count('  Executive '), 2)

    def test_what_was_for_the_first_year_is_no_duty_after_it(self):
        for day, told in (('2019-07-01', True), ('2026-12-18', False)):
            with self.subTest(day=day):
                text = self.text('duties', '--policy', 'cheshire-west-and-chester', '--from', day, '--explain')
                said = ' '.join(text.split())
                self.assertEqual('Freeze on contributions' in said, told)
                # It meets after its first year too; only how often is no longer said.
                self.assertIn('Meeting of the Executive Group', said)
                self.assertEqual('every 2 months Meeting of the Executive Group' in said, told)

    def test_the_section_that_a_message_names_has_it(self):
        said = ' '.join(self.text('policy', 'show', '--section', 'governance', '--on', '2019-10-15',
                                  'cheshire-west-and-chester').split())
        for name in ('rapid-review-panel', 'lead-member', 'notify-serious-incident', 'Checklists'):
            self.assertIn(name, said)

    def test_a_vote_that_is_not_known_is_asked_for(self):
        vote = {'decision': 'notify-serious-incident', 'at': '2019-10-01', 'votes': {'health': 'no'}}
        shown = self.text('vote', *CHESHIRE, '-', given=json.dumps(vote).encode())
        self.assertIn('? How did the council vote?', shown)
        self.assertNotIn('did health', shown)

    def test_a_vote_changes_no_duty(self):
        for ballot in ('yes', 'no', 'absent'):
            given = {'decision': 'notify-serious-incident', 'at': '2019-10-01',
                     'votes': {'local-authority': ballot, 'police': ballot, 'health': ballot}}
            said = ' '.join(self.text('vote', *CHESHIRE, '-', given=json.dumps(given).encode()).split())
            self.assertIn('Whatever the vote, the council must notify', said)
            self.assertIn('5 working days', said)
            self.assertIn('vote-duty-stands', [finding['code'] for finding in self.answer(
                'vote', *CHESHIRE, '-', given=json.dumps(given).encode())['findings']])


SALFORD = ('--policy', 'salford', '--at', '2022-08-01')
PARTNERSHIP = {
    'organisations': [{'organisation': 'a-council', 'agency': 'local-authority'},
                      {'organisation': 'a-ccg', 'agency': 'ccg'},
                      {'organisation': 'a-force', 'agency': 'police'}],
    'successions': [{'organisation': 'a-ccg', 'successor': 'an-icb', 'when': '2022-07-01'}],
    'seats': [{'seat': 'chief-executive', 'person': 'p1', 'until': '2022-06-30'},
              {'seat': 'chief-executive', 'person': 'p2', 'from': '2022-07-01'},
              {'seat': 'chief-nurse', 'person': 'p3'}],
    'delegations': [{'seat': 'chief-executive', 'person': 'p9', 'from': '2022-07-01'}],
    'substitutes': [{'seat': 'chief-nurse', 'person': 'p8'}],
    'meetings': [{'body': 'executive', 'at': '2022-07-05', 'present': [
        {'person': 'p2', 'role': 'chief-executive'},
        {'person': 'p8', 'as': 'substitute', 'for': 'chief-nurse', 'authority': True}]}]}


class PartnershipTest(CommandTest):
    def partnership(self, given=None, *arguments):
        return self.answer('partnership', *(arguments or SALFORD), '-',
                           given=json.dumps(given or PARTNERSHIP).encode())

    def seat(self, answer, name):
        return next(seat for seat in answer['result']['seats'] if seat['seat'] == name)

    def test_who_holds_which_seat_and_who_stays_accountable(self):
        for day, holder, delegates in (('2022-07-01', 'p2', ['p9']), ('2024-12-31', 'p2', ['p9'])):
            seat = self.seat(self.partnership(None, '--policy', 'salford', '--at', day),
                             'chief-executive')
            self.assertEqual((seat['holders'], seat['accountable'], seat['delegates']),
                             ([holder], [holder], delegates))
            self.assertEqual([term['person'] for term in seat['history']], ['p1', 'p2', 'p9'])

    def test_what_is_vacant(self):
        answer = self.partnership()
        self.assertEqual((self.seat(answer, 'chief-nurse')['vacant'],
                          self.seat(answer, 'territorial-commander')['vacant']), (0, 1))
        vacant = next(finding for finding in answer['findings']
                      if finding['code'] == 'seats-vacant')
        self.assertIn('Territorial Commander', vacant['message'])
        self.assertTrue(vacant['citations'])

    def test_the_clinical_commissioning_group_became_the_integrated_care_board(self):
        organisations = self.partnership()['result']['organisations']
        self.assertEqual([(one['organisation'], one['from'], one['until'], one['now'],
                           one['succeeds']) for one in organisations if one['agency'] == 'health'],
                         [('a-ccg', None, '2022-06-30', False, None),
                          ('an-icb', '2022-07-01', None, True, 'a-ccg')])
        self.assertEqual([one['partner'] for one in organisations], [True] * 4)

    def test_the_meetings_of_the_board_are_the_partnerships(self):
        """Stockport's Board of 2010 and of 2017; its partnership since 29 September 2019."""
        given = {'meetings': [{'body': body, 'at': day, 'present': []} for body, day in (
            ('partnership', '2012-03-06'), ('partnership', '2018-03-06'),
            ('executive', '2019-10-15'), ('executive', '2020-10-15'))]}
        answer = self.partnership(given, '--policy', 'stockport', '--at', '2019-11-01')
        self.assertEqual([(one['at'], one['edition'], one['carried_over'])
                          for one in answer['result']['meetings']],
                         [('2012-03-06', 'stockport-2010', True),
                          ('2018-03-06', 'stockport-2017', True),
                          ('2019-10-15', 'stockport-2019', False)])
        self.assertIn('meetings-of-earlier-editions',
                      {finding['code'] for finding in answer['findings']})

    def test_a_deputy_is_no_stranger(self):
        """002, section 9, names a deputy for three seats, the police's among them."""
        for who, code in (({'role': 'designated-deputy'}, None),
                          ({'authority': True}, 'substitute-not-on-record')):
            with self.subTest(who=who):
                given = {'meetings': [{'body': 'partnership', 'at': '2012-03-06', 'present': [
                    {'person': 'p1', 'as': 'substitute', 'for': 'chief-superintendent', **who}]}]}
                answer = self.partnership(given, '--policy', 'stockport', '--at', '2012-04-01')
                self.assertEqual('substitute-not-on-record' in {
                    finding['code'] for finding in answer['findings']}, code is not None)

    def test_in_words(self):
        said = self.text('partnership', *SALFORD, '--explain', '-',
                         given=json.dumps(PARTNERSHIP).encode())
        for words in ('an-icb', 'in place of a-ccg', 'remains accountable', 'Membership history'):
            self.assertIn(' '.join(words.split()), ' '.join(said.split()))

    def test_refusals(self):
        for given, code, path in (
                ({'seats': [{'seat': 'chief-nurse', 'person': 'p1'},
                            {'seat': 'chief-nurse', 'person': 'p2', 'from': '2022-07-01'}]},
                 'seat-taken', 'seats[1].seat'),
                ({'seats': [{'seat': 'chief-nurs', 'person': 'p1'}]}, 'unknown-seat',
                 'seats[0].seat'),
                ({'seats': [{'seat': 'chief-nurse', 'person': 'p1', 'from': '2022-02-30'}]},
                 'impossible-date', 'seats[0].from'),
                ({'seats': [{'seat': 'chief-nurse', 'person': 'p1', 'from': '2022-07-02',
                             'until': '2022-07-01'}]}, 'out-of-range', 'seats[0].until'),
                ({'seats': [{'seat': 'chief-nurse', 'person': ''}]}, 'wrong-value',
                 'seats[0].person'),
                ({'seats': [7]}, 'wrong-type', 'seats[0]'),
                ({'delegations': [{'person': 'p1'}]}, 'missing-key', 'delegations[0]'),
                ({'organisations': [{'organisation': 'a', 'agency': 'polise'}]}, 'unknown-actor',
                 'organisations[0].agency'),
                ({'successions': [{'organisation': 'a', 'successor': 'b', 'when': '2022-07-01'}]},
                 'wrong-value', 'successions[0].organisation'),
                ({'meetings': [{'body': 'exectuive', 'at': '2022-07-05', 'present': []}]},
                 'unknown-body', 'meetings[0].body'),
                ({'meetings': [{'body': 'executive', 'at': '1999-07-05', 'present': []}]},
                 'no-edition', 'meetings[0].at')):
            with self.subTest(given=given):
                error = self.assert_refused(('partnership', *SALFORD, '-'), code,
                                            given=json.dumps(given).encode())
                self.assertEqual(error['at']['path'], path)


class InformationTest(CommandTest):
    """004, section 11."""
    EVENTS = [{'type': 'requested', 'at': '2019-10-01', 'about': 'r-1'},
              {'type': 'answered', 'at': '2019-10-10', 'by': 'police', 'about': 'r-1'},
              {'type': 'handed-over', 'at': '2019-07-01', 'item': 'serious-case-review',
               'trail': 'register 7'}]

    def test_who_has_not_answered_and_what_is_missing(self):
        given = json.dumps({'id': 'i', 'events': self.EVENTS}).encode()
        result = self.answer('information', *CHESHIRE, '-', given=given)['result']
        self.assertEqual(result['controllers'], ['local-authority'])
        self.assertEqual([one['agency'] for one in result['requests'][0]['answers']
                          if one['answered'] is None], ['local-authority', 'health'])
        self.assertEqual({one['item']: one['state'] for one in result['items']}, {
            'data-sharing-agreement': 'missing', 'information-sharing-agreement': 'missing',
            'serious-case-review': 'handed-over', 'open-actions-of-work-plans': 'missing'})
        self.assertIn('Unanswered requests: 2. Items to hand over or agree: 3', ' '.join(
            self.text('information', *CHESHIRE, '-', given=given).split()))

    def test_refusals(self):
        for event, code, path in (
                ({'type': 'asked'}, 'unknown-event', 'events[0].type'),
                ({'type': 'answered', 'about': 'r'}, 'missing-key', 'events[0]'),
                ({'type': 'answered', 'about': 'r', 'by': 'polise'}, 'unknown-body',
                 'events[0].by'),
                ({'type': 'handed-over'}, 'missing-key', 'events[0]')):
            with self.subTest(event=event):
                error = self.assert_refused(
                    ('information', *CHESHIRE, '-'), code, given=json.dumps(
                        {'id': 'i', 'events': [{'at': '2019-10-01', **event}]}).encode())
                self.assertEqual(error['at']['path'], path)


class OneAnswer(CommandTest):
    """What `may` says of an act, `review` and `dispute` say of the same act on record."""

    STOCKPORT = ('--policy', 'stockport', '--on', '2019-10-01')
    CHESHIRE = ('--policy', 'cheshire-west-and-chester', '--on', '2019-10-01')
    SALFORD = ('--policy', 'salford', '--on', '2022-10-03')
    ENGLAND = ('--policy', 'england', '--on', '2024-06-03')

    def compare(self, policy, verb, record, event, act, matter, bodies):
        for body in bodies:
            given = {**record, 'events': [*record.get('events', ()),
                                          {'type': event, 'at': '2024-07-01', 'by': body}]}
            with self.subTest(policy=policy[1], event=event, body=body):
                may = self.answer('may', *policy, body, act, matter)['result']['may']
                codes = [finding['code'] for finding in self.answer(
                    verb, *policy, '-', given=json.dumps(given).encode())['findings']]
                if may != 'undecided':
                    self.assertEqual('act-by-another' in codes, may == 'no', (may, codes))

    def test_reviews(self):
        for policy, event, act, matter, bodies in (
                (self.STOCKPORT, 'action-plan-moderated', 'moderate', 'action-plan',
                 ('quality-assurance', 'executive', 'practice-improvement')),
                (self.STOCKPORT, 'action-plan-signed-off', 'sign-off', 'action-plan', ('executive',)),
                (self.STOCKPORT, 'local-review-decided', 'decide', 'kind-of-review',
                 ('rapid-review-panel', 'safeguarding-partners')),
                (self.CHESHIRE, 'local-review-decided', 'decide', 'practice-review',
                 ('rapid-review-panel', 'safeguarding-partners')),
                (self.CHESHIRE, 'notification-sent', 'notify', 'notifiable-incident',
                 ('local-authority', 'director-of-childrens-services')),
                (self.CHESHIRE, 'report-endorsed', 'endorse', 'local-review', ('executive',)),
                (self.SALFORD, 'local-review-decided', 'decide', 'local-review',
                 ('practice-review', 'safeguarding-partners')),
                (self.ENGLAND, 'national-review-decided', 'decide', 'national-review',
                 ('panel', 'safeguarding-partners', 'local-authority')),
                (self.ENGLAND, 'local-review-decided', 'decide', 'practice-review',
                 ('lead-safeguarding-partners', 'delegated-safeguarding-partners'))):
            self.compare(policy, 'review', {'id': 'r'}, event, act, matter, bodies)

    def test_disputes(self):
        dispute = {'id': 'd', 'kind': 'between-partners', 'parties': ['police', 'health'],
                   'events': [{'type': 'raised', 'at': '2024-06-03'}]}
        self.compare(self.SALFORD, 'dispute', dispute, 'decided', 'decide', 'dispute', ('executive',))
        self.compare(self.STOCKPORT, 'dispute', dispute, 'mediated', 'mediate', 'disagreement',
                     ('independent-chair',))


if __name__ == '__main__':
    unittest.main()
