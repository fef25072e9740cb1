# SPDX-License-Identifier: LGPL-2.1-or-later
"""Whoever knows their own arrangements hears nothing that those do not say."""
import json
import unittest

from command import CommandTest

CHESHIRE = ('--policy', 'cheshire-west-and-chester', '--on', '2019-10-10')
CHESHIRE_LATER = ('--policy', 'cheshire-west-and-chester', '--on', '2021-10-11')
SALFORD = ('--policy', 'salford', '--on', '2023-02-01')
STOCKPORT = ('--policy', 'stockport', '--on', '2020-01-10')
REPORT = ('--policy', 'stockport', '--on', '2018-03-01')
COMMITMENT = ('--policy', 'stockport', '--on', '2012-04-02')
EDITIONS = (CHESHIRE, SALFORD, STOCKPORT, REPORT, COMMITMENT)


class Asked(CommandTest):
    def said(self, *arguments):
        """The text, however it is wrapped."""
        return ' '.join(self.text(*arguments).split())

    def record(self, record):
        return self.file('record.json', json.dumps(record))

    def who(self, policy, name):
        return self.answer('who', *policy, name)['who']


class Posts(Asked):
    def test_the_vote_of_who_acts_for_an_agency_is_the_agencys(self):
        for officer, agency in (('director-of-childrens-services', 'local-authority'), ('DCS', 'local-authority'),
                                ('detective-superintendent', 'police'), ('chief-constable', 'police')):
            with self.subTest(officer=officer):
                record = self.record({'decision': 'notify-serious-incident', 'votes': {officer: 'yes'}})
                votes = self.answer('vote', *CHESHIRE, record)['result']['votes']
                self.assertEqual([(vote['voter'], vote['counts']) for vote in votes], [(agency, True)])

    def test_that_of_another_officer_is_not(self):
        record = self.record({'decision': 'notify-serious-incident', 'votes': {'director-of-public-health': 'yes'}})
        self.assertFalse(self.answer('vote', *CHESHIRE, record)['result']['votes'][0]['counts'])

    def test_a_substitute_stands_in_for_a_post_by_its_name(self):
        record = self.record({'body': 'executive', 'at': '2019-10-10T10:00', 'present': [
            {'person': 'b', 'agency': 'local-authority', 'as': 'substitute', 'for': 'DCS', 'authority': False}]})
        self.assertIn("the Director of Children's Services: the substitute does not count".lower(),
                      self.said('meeting', *CHESHIRE, record).lower())

    def test_who_is_invited_or_proposed_is_no_member(self):
        self.assertEqual(self.who(STOCKPORT, 'practice-improvement')['seats'], [])
        self.assertIn('not a member yet', self.said('who', *STOCKPORT, 'lay member'))
        self.assertIn('invited to the Executive Group, but not a member', self.said('who', *CHESHIRE, 'lead member'))
        record = self.record({'body': 'executive', 'at': '2019-10-10T10:00', 'present': []})
        self.assertNotIn('Lead Member', self.said('meeting', *CHESHIRE, '--explain', record))

    def test_a_part_of_a_title_is_not_the_post(self):
        self.assertEqual(self.who(COMMITMENT, 'Chief Executive')['id'], 'chief-executive')

    def test_a_minimum_of_attendance_is_for_its_body_and_its_class(self):
        def minimums(policy, body, day):
            record = self.record({'body': body, 'from': day, 'to': day, 'meetings': [{'at': day, 'present': []}]})
            seats = self.answer('attendance', *policy, record)['result']['seats']
            return {seat['seat']: seat['could_be'] for seat in seats}

        self.assertEqual(minimums(COMMITMENT, 'partnership', '2012-04-02')['chair'], [])
        self.assertEqual(minimums(COMMITMENT, 'partnership', '2012-04-02')['probation'], [50, 80])
        self.assertEqual(minimums(REPORT, 'private-fostering', '2018-03-01')['private-fostering-social-care'], [])


class Bodies(Asked):
    def test_the_text_drops_nothing_that_is_known_of_a_body(self):
        for policy in EDITIONS:
            for body in self.answer('who', *policy)['bodies']:
                said = self.said('who', *policy, '--explain', body['id']).lower()
                known = [body['note'], body['open'], body['reports_to_name'],
                         *(other['name'] for other in body['succeeded_by']), *(seat['open'] for seat in body['seats'])]
                for text in filter(None, known):
                    with self.subTest(policy=policy, body=body['id'], text=text):
                        self.assertIn(text.lower(), said)

    def test_no_quorum_is_said_to_stand_where_no_document_puts_it(self):
        for policy in EDITIONS:
            record = self.record({'body': 'partnership', 'at': policy[-1] + 'T10:00', 'present': []})
            with self.subTest(policy=policy):
                self.assertIn('do not give a quorum', self.said('meeting', *policy, record))

    def test_what_was_for_the_first_year_is_open_after_it(self):
        self.assertEqual(self.who(CHESHIRE, 'executive')['chair'], 'independent-chair')
        later = self.who(CHESHIRE_LATER, 'executive')
        self.assertIsNone(later['chair'])
        self.assertEqual({owed['id']: owed['limit'] for owed in later['owes'] if owed['kind'] == 'clock'},
                         {'executive-meeting': 'frequency not stated', 'annual-report': 'once in each year'})
        answer = self.answer('due', *CHESHIRE_LATER[:2], 'executive meeting', CHESHIRE_LATER[-1])
        self.assertIsNone(answer['result']['due'])
        self.assertIn('after the first year', ' '.join(answer['summary']['notices']))

    def test_a_day_of_arrangements_that_have_run_out_is_not_overdue(self):
        for day, listed in (('2020-06-01', True), ('2026-06-01', False)):
            entries = self.answer('duties', '--policy', 'stockport', '--lapsed', '--at', day)['entries']
            self.assertEqual('funding-review' in [entry['clock'] for entry in entries], listed)

    def test_a_report_is_due_in_the_month_that_is_printed(self):
        self.assertEqual(self.answer('due', *REPORT, 'CDOP annual report', '2018-03-01')['result']['due'], '2018-09-30')

    def test_a_board_had_no_relevant_agencies(self):
        self.assertNotIn('relevant agency',
                         self.said('policy', 'show', '--section', 'agencies', *COMMITMENT[2:], 'stockport'))
        self.assertNotIn('relevant agency', self.said('who', *COMMITMENT, 'youth offending service'))

    def test_either_of_two_officers_is_shown(self):
        self.assertIn('the Leader of the council or the Chief',
                      self.said('policy', 'show', '--section', 'procedures', *STOCKPORT[2:], 'stockport'))

    def test_one_or_two_years_leave_the_second_open(self):
        for day, may in (('2020-09-28', 'yes'), ('2020-09-29', 'undecided')):
            answer = self.answer('may', '--policy', 'stockport', '--on', day,
                                 'independent-chair', 'scrutinise', 'arrangements')
            self.assertEqual(answer['result']['may'], may)
        self.assertIn('one to two years', answer['summary']['notices'][0])

    def test_they_are_found_by_the_words_of_their_document(self):
        for policy, name, found in (
                (STOCKPORT, 'SSCP', 'partnership'), (STOCKPORT, 'GM Standards Board', 'standards-board'),
                (STOCKPORT, 'MASSH', 'massh'), (STOCKPORT, 'SASE', 'senior-adviser-for-safeguarding-in-education'),
                (REPORT, 'Channel Panel', 'channel-panel'), (REPORT, 'Early Help Hub', 'early-help-hub'),
                (SALFORD, 'SEG', 'strategic-effectiveness'), (CHESHIRE, 'QA&S', 'quality-assurance'),
                (CHESHIRE, 'SCiE', 'safeguarding-children-in-education'), (CHESHIRE, 'SCP Executive', 'executive')):
            with self.subTest(name=name):
                self.assertEqual(self.who(policy, name)['id'], found)

    def test_agencies_that_stand_in_a_directory_are_no_closed_list(self):
        self.assertIn('listed in a directory', self.said('who', *SALFORD, 'relevant agencies'))


class Decisions(Asked):
    def test_national_and_local_holders_do_not_decide_jointly(self):
        said = self.said('who', *SALFORD, '--decides', 'type of review')
        self.assertIn('for the Practice Review sub-group to decide', said)
        self.assertIn('under the national rules, the three safeguarding partners', said)
        self.assertIn('section 5.1', said)

    def test_a_shared_decision_is_told_as_one_on_the_first_screen(self):
        record = self.record({'id': 'd', 'events': [
            {'type': 'select', 'at': '2023-02-01', 'by': 'practice-review', 'matter': 'reviewer'}]})
        self.assertIn('together with the Safeguarding Children Partnership group',
                      self.said('decisions', *SALFORD, record))

    def dispute(self, policy, parties, *events):
        record = self.record({'id': 'd', 'kind': 'between-partners', 'parties': parties,
                              'events': [{'at': policy[-1], **event} for event in ({'type': 'raised'}, *events)]})
        return self.answer('dispute', *policy, '--at', policy[-1], record)['summary']

    def test_a_disagreement_of_other_agencies_rests_on_the_arrangements(self):
        for policy in (STOCKPORT, SALFORD, CHESHIRE):
            with self.subTest(policy=policy):
                summary = self.dispute(policy, ['probation', 'school'])
                self.assertNotIn('16E', summary['why'])
                self.assertNotIn('the partners who disagree', [step['who'] for step in summary['steps']])

    def test_the_first_screen_is_of_the_stage_that_it_is_at(self):
        up = {'type': 'escalated', 'to': 'chief-officers'}
        parties = ['police', 'health']
        self.assertNotIn('escalate to your three chief officers', json.dumps(self.dispute(STOCKPORT, parties, up)))
        self.assertIn('which police officer', ' '.join(self.dispute(CHESHIRE, parties, up)['notices']))


class Money(Asked):
    def fund(self, *contributors):
        return self.record({'entries': [
            {'type': 'received', 'at': '2019-05-01', 'from': who, 'pence': 100, 'id': f'c{n}'}
            for n, who in enumerate(contributors)]})

    def test_contributors_are_known_as_the_document_names_them(self):
        for area, names in (('stockport', ('Stockport FT', 'CCG', 'GMP', 'Adults Board', 'Schools', 'Probation')),
                            ('cheshire-west-and-chester', ('probation', 'Cheshire Police', 'Cafcass'))):
            with self.subTest(area=area):
                said = self.said('fund', 'statement', '--policy', area, '--year', '2019-20', self.fund(*names))
                self.assertIn(f'£{len(names)} received', said)

    def test_a_stranger_is_refused_by_the_arrangements_of_that_year(self):
        for area, known in (('stockport', 'adults-board'), ('cheshire-west-and-chester', 'members')):
            with self.subTest(area=area):
                self.assert_refused(('fund', 'statement', '--policy', area, '--year', '2019-20',
                                     self.fund('a lottery')), 'unknown-contributor', known)

    def test_a_sum_without_shares_comes_out(self):
        answer = self.answer('fund', 'shares', *CHESHIRE[:2], '--year', '2019-20')
        self.assertEqual((answer['pence'], answer['shares']), (21886600, []))
        self.assertIn('£218,866', self.said('policy', 'show', '--section', 'money', *CHESHIRE[2:], CHESHIRE[1]))

    def test_a_share_that_the_text_rules_out_is_told(self):
        for policy, flat, told in (
                (STOCKPORT, {'local-authority': 100, 'police': 200}, ['£1 from the local authority']),
                (STOCKPORT, {'local-authority': 200, 'police': 100}, []),
                (COMMITMENT, {'local-authority': 100, 'health': 100}, ['nothing from Greater Manchester Police']),
                ((*CHESHIRE, '--year', '2019-20'), {'police': 100}, ['£1 in total'])):
            with self.subTest(policy=policy, flat=flat):
                answer = self.answer('fund', 'shares', *policy, self.record({'flat': flat}))
                self.assertEqual([text.partition(',')[0] for text in answer['ruled_out']], told)

    def test_who_is_given_money_and_what_a_bid_has_to_meet_are_shown(self):
        for policy, text in ((REPORT, 'The independent chair is paid'), (COMMITMENT, 'low-cost or no-cost')):
            self.assertIn(text, self.said('policy', 'show', '--section', 'money', *policy[2:], policy[1]))


class Data(Asked):
    def test_nothing_is_still_to_come_of_a_period_that_is_over(self):
        record = self.record({'id': 'y', 'from': '2022-10-01', 'to': '2022-12-31', 'events': []})
        self.assertIn('No agency was asked for data', self.said('assurance', *SALFORD, '--at', '2023-02-01', record))

    def test_hospitals_are_not_blamed_for_what_their_commissioner_brings(self):
        record = self.record({'id': 'y', 'from': '2019-07-01', 'to': '2019-09-30', 'events': []})
        due = self.answer('assurance', *CHESHIRE, '--at', '2019-12-01', record)['result']['submissions'][0]
        self.assertIn('health', due['missing'])
        self.assertEqual([who for who in due['missing'] if 'hospital' in who], [])


class Reviews(Asked):
    AREAS = (('cheshire-west-and-chester', '2019-10'), ('stockport', '2019-10'), ('salford', '2023-10'),
             ('england', '2025-10'))
    HARMED = {'present': ['abuse-or-neglect-known-or-suspected', 'child-seriously-harmed', 'in-area'],
              'absent': ['child-died']}

    def review(self, area, month, *events):
        record = self.record({'id': 'r', 'events': [{'type': event, 'at': f'{month}-02'} for event in events]})
        return self.said('review', '--policy', area, '--at', f'{month}-09T12:00', record)

    def incident(self, area, month, held):
        record = self.record({**self.HARMED, 'aware': {'local-authority': f'{month}-02'}, 'notified': f'{month}-02',
                              'events': {'review-undertaken': f'{month}-{held}'}})
        return self.said('incident', '--policy', area, '--at', f'{month}-09T12:00', record)

    def test_a_review_that_was_held_is_to_be_sent(self):
        for area, month in self.AREAS:
            with self.subTest(area=area):
                said = self.review(area, month, 'authority-aware', 'notification-sent', 'review-undertaken')
                self.assertRegex(said, '^Send the rapid review to the national panel')
                self.assertNotIn('Hold the rapid review', self.incident(area, month, '08'))

    def test_by_its_day_where_the_time_runs_until_then(self):
        self.assertRegex(self.incident('salford', '2023-10', '08'),
                         r'^Make sure the child is safe[^.]*\. Send the rapid review [^.]* by Mon 23 Oct 2023')

    def test_until_then_it_is_to_be_held(self):
        self.assertRegex(self.incident('salford', '2023-10', '12'), r'Hold the rapid review[^(]*\([^)]*by Mon 23 Oct')

    def test_ofsted_is_told_and_the_business_manager_convenes(self):
        self.assertIn('Notify Ofsted and', self.review(*self.AREAS[0], 'authority-aware', 'criteria-met'))
        events = ('authority-aware', 'notification-sent')
        self.assertIn('the Business Manager convenes', self.review(*self.AREAS[0], *events))
        self.assertNotIn('convenes', self.review(*self.AREAS[0], *events, 'rapid-review-convened'))

    def test_harm_that_is_known_is_not_asked_for(self):
        record = self.record({**self.HARMED, 'aware': {'local-authority': '2012-04-02'}})
        self.assertRegex(self.said('incident', *COMMITMENT, '--at', '2012-04-03', record),
                         '^Find out today whether the harm to the child meets the criteria')


class Members(Asked):
    def attendance(self, seat):
        """(attended, held) for the member who represents education."""
        record = self.record({'body': 'private-fostering', 'from': '2017-04-01', 'to': '2018-03-31',
                              'meetings': [{'at': '2017-06-13', 'held': True, 'present': [seat]}]})
        seats = self.answer('attendance', *REPORT, record)['result']['seats']
        return next((one['attended'], one['held']) for one in seats if one['seat'] == 'private-fostering-education')

    def test_whether_another_agency_has_a_vote_is_open(self):
        record = self.record({'decision': 'notify-serious-incident',
                              'votes': {'local-authority': 'yes', 'probation': 'no'}})
        said = self.said('vote', *CHESHIRE, '--explain', record)
        self.assertRegex(said, 'do not say whether the National Probation Service[^.]* can vote')
        self.assertNotIn('Breaches', said)

    def test_that_is_not_told_where_only_the_partners_vote(self):
        record = self.record({'decision': 'notify-serious-incident',
                              'votes': {'local-authority': 'no', 'health': 'no', 'police': 'yes'}})
        self.assertEqual([gap['id'] for gap in self.answer('vote', *CHESHIRE, record)['undecided']],
                         ['director-against-one-for'])

    def test_each_service_has_its_seat(self):
        self.assertEqual([seat['count'] for seat in self.who(REPORT, 'Private Fostering Working Group')['seats']],
                         [1] * 6)
        self.assertEqual(self.attendance('private-fostering-education'), (1, 1))

    def test_a_record_that_does_not_say_which_service_came_credits_none(self):
        self.assertEqual(self.attendance('private-fostering-others'), (0, 1))

    def test_some_agencies_are_not_told_as_all(self):
        self.assertIn('includes', self.who(SALFORD, 'relevant agencies')['says'])
        self.assertNotIn('includes', self.who(SALFORD, 'safeguarding partners')['says'])

    def test_a_duty_is_owed_once(self):
        owed = [debt['id'] for debt in self.who(CHESHIRE, 'executive')['owes']]
        self.assertEqual([id for id in owed if 'contributions' in id], ['contributions-discussed'])


class YearlyReport(Asked):
    def overdue(self, year, *record):
        said = self.said('duties', '--policy', 'stockport', '--from', f'{year}-01-01', '--at', f'{year}-12-01',
                         '--to', f'{year}-12-31', *record)
        return 'OVERDUE Annual report of the partnership' in said

    def test_late_by_a_day_that_is_named_and_not_by_one_that_is_assumed(self):
        self.assertTrue(self.overdue(2026))
        self.assertFalse(self.overdue(2020))

    def test_late_twelve_months_after_the_last(self):
        record = self.record({'id': 'p', 'events': [{'type': 'annual-report-published', 'at': '2019-10-20'}]})
        self.assertTrue(self.overdue(2020, record))


class Refusals(Asked):
    def refusals(self, typed):
        for question in (('who', *SALFORD, typed), ('who', *SALFORD, '--decides', typed),
                         ('due', *SALFORD, typed, '2023-02-01'), ('may', *SALFORD, typed, 'agree', 'budget'),
                         ('may', *SALFORD, 'police', typed, 'budget'), ('may', *SALFORD, 'police', 'agree', typed),
                         ('policy', 'show', '--on', '2023-02-01', '--of', typed, 'salford')):
            yield question, json.loads(self.run_command(*question, '--json')[1])['error']['message']

    def test_a_note_is_not_repeated(self):
        for typed in ('Zebedee Quux', 'zebedee has marks on his arm', "Zebedee's mum said: \"no\", twice. " * 9,
                      'zebedee, née quux, aged 7\nhas marks ' + 'é' * 60):
            for question, message in self.refusals(typed):
                with self.subTest(question=question):
                    self.assertNotRegex(message, '(?i)zebedee|quux|marks')

    def test_a_short_name_is(self):
        for question, message in self.refusals('zebra club'):
            with self.subTest(question=question):
                self.assertRegex(message, 'zebra.club')


if __name__ == '__main__':
    unittest.main()
