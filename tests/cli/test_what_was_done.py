# SPDX-License-Identifier: LGPL-2.1-or-later
"""What came back and was not done, who is told what, and that nothing answered is not all answered."""
import json
import unittest

from command import CommandTest

STOCKPORT = ('--policy', 'stockport')
CHESHIRE = ('--policy', 'cheshire-west-and-chester')
# Each area that has governance of its own, on a day on which that is in force.
AREAS = (('stockport', '2012-04-02'), ('stockport', '2018-01-10'), ('stockport', '2020-01-10'),
         ('salford', '2023-02-01'), ('cheshire-west-and-chester', '2019-10-10'))


class WhatWasDoneTest(CommandTest):
    def record(self, events, name='record.json', **more):
        return self.file(name, json.dumps({'id': 'r-1', 'events': [
            {'type': event[0], 'at': event[1]} | ({'by': event[2]} if len(event) > 2 else {})
            for event in events]} | more))

    def rounds(self, *days, at='2018-04-10', clock='providers-forum-meeting', event='providers-forum-met'):
        record = self.record([(event, day) for day in days])
        answer = self.answer('duties', *STOCKPORT, '--from', '2017-04-01', '--to', '2018-03-31', '--at', at, record)
        found = [entry for entry in answer['rounds'] if entry['clock'] == clock]
        return (found[0]['done'], found[0]['due'], found[0]['missed']) if found else None

    def test_every_missed_round_is_counted(self):
        self.assertEqual(self.rounds('2017-05-09'), (1, 4, ['2017-09-30', '2017-12-31', '2018-03-31']))
        # What is held again takes nothing back, and two in a quarter are not two quarters.
        self.assertEqual(self.rounds('2017-05-09', '2017-06-01', '2018-03-01'), (2, 4, ['2017-09-30', '2017-12-31']))
        self.assertEqual(self.rounds('2017-05-09', at='2017-09-30'), (1, 1, []))
        self.assertIsNone(self.rounds('2017-05-09', at='2017-06-30'))

    def test_so_long_after_the_last(self):
        # The Board met every two months: May and July, then not before December.
        met = self.rounds('2017-05-10', '2017-07-05', '2017-12-06', clock='board-meeting', event='partnership-met')
        self.assertEqual(met, (3, 5, ['2017-09-05', '2018-02-06']))

    def test_they_stand_on_the_first_screen(self):
        record = self.record([('providers-forum-met', '2017-05-09')])
        shown = self.text('duties', *STOCKPORT, '--from', '2017-04-01', '--to', '2018-03-31', '--at', '2018-04-10',
                          '--explain', record)
        self.assertRegex(shown, r'Providers Forum.*1 of 4')

    def test_a_body_meets_after_its_first_year(self):
        window = ('--from', '2020-09-01', '--to', '2020-10-31')
        undated = {entry['clock']: entry['limit'] for entry in self.answer('duties', *CHESHIRE, *window)['undated']}
        for body in ('executive', 'quality-assurance', 'practice-improvement'):
            self.assertEqual(undated[f'{body}-meeting'], 'no limit stated')
        self.assertEqual(undated['training-themes-update'], 'twice in each year or every 2 years')

    def test_a_word_with_two_senses_is_no_limit(self):
        for area, day in AREAS:
            shown = self.answer('policy', 'show', '--section', 'timescales', '--on', day, area)['timescales']
            for timescale in shown:
                if timescale['starts'] == 'not stated' and timescale['holder'] is not None:
                    self.assertIn(' or ', timescale['limit'], timescale['id'])

    def test_one_or_two_years_are_no_day(self):
        year = self.file('year.json', json.dumps({'id': 'y', 'from': '2020-04-01', 'to': '2021-03-31', 'events': []}))
        for day, code in (('2020-10-12', 'sunset-open'), ('2022-01-10', 'sunset-passed')):
            found = self.answer('assurance', *STOCKPORT, '--on', '2020-10-12', '--at', day, year)['findings']
            self.assertIn(code, [finding['code'] for finding in found if 'chair scrutinises' in finding['message']])

    def test_each_training_has_its_follow_up(self):
        record = self.record([('training-held', '2019-09-10'), ('training-held', '2019-10-15'),
                              ('training-followed-up', '2019-12-02')])
        answer = self.answer('duties', *CHESHIRE, '--at', '2019-12-10', '--to', '2020-12-31', record)
        self.assertEqual([entry['due'] for entry in answer['entries'] if entry['clock'] == 'training-follow-up'],
                         ['2020-01-15'])

    def test_what_was_done_in_april_is_done_in_october(self):
        record = self.record([('development-day-held', '2020-04-20')])
        for day, stands in (('2020-10-16', False), ('2021-03-01', True)):
            answer = self.answer('duties', *STOCKPORT, '--at', day, record)
            self.assertEqual('development-day' in [entry['clock'] for entry in answer['undated']], stands, day)

    def test_who_is_told_what(self):
        harm = {'aware': {'local-authority': '2019-10-07', 'partners': '2019-10-07'},
                'present': ['abuse-or-neglect-known-or-suspected', 'child-seriously-harmed', 'in-area']}
        answer = self.answer('incident', *STOCKPORT, self.file('incident.json', json.dumps(harm)))
        self.assertEqual(answer['result']['to'], ['panel'])
        told = [step['do'] for step in answer['summary']['steps'] if 'Ofsted' in step['do']]
        self.assertEqual(len(told), 1)
        self.assertIn("rapid review's recommendations", told[0])

    def test_the_nearer_day_is_on_the_first_screen(self):
        # Stockport counts from when the last partner knew, the Panel from the notification on 8 October.
        harm = {'aware': {'local-authority': '2019-10-07', 'partners': '2019-10-21'}, 'notified': '2019-10-08',
                'present': ['abuse-or-neglect-known-or-suspected', 'child-seriously-harmed', 'in-area']}
        shown = self.text('incident', *STOCKPORT, '--at', '2019-10-21', self.file('incident.json', json.dumps(harm)))
        self.assertIn('earlier due date, Tue 29 Oct 2019', ' '.join(shown.split()))
        self.assertIn('by Mon 11 Nov 2019', shown)

    def test_a_case_that_was_handed_in_is_somebodys_move(self):
        for area, day, event, holder in (
                ('cheshire-west-and-chester', '2019-10-07', 'case-review-form-submitted', 'business-manager'),
                ('salford', '2022-10-07', 'referred-to-practice-review-sub-group', 'practice-review')):
            for before in ([], [('authority-aware', day)]):
                record = self.record([*before, (event, day, 'police')])
                result = self.answer('review', '--policy', area, '--at', f'{day}T20:00', record)['result']
                self.assertEqual((result['holders'], result['breaches']), ([holder], []), area)

    def test_a_risk_that_was_closed_is_closed(self):
        for area, day in AREAS:
            record = self.file('risk.json', json.dumps({'id': 'r', 'events': [
                {'type': 'raised', 'at': day}, {'type': 'scored', 'at': day, 'score': 15},
                {'type': 'closed', 'at': day}]}))
            answer = self.answer('risk', '--policy', area, '--on', day, record)
            self.assertIn('was closed', answer['summary']['headline'], area)
            self.assertNotIn('risk-kept', [finding['code'] for finding in answer['findings']])

    def test_a_register_has_what_goes_up_first(self):
        risks = [{'id': f'risk-{score}', 'events': [{'type': 'scored', 'at': '2019-11-18', 'score': score}]}
                 for score in (9, 15)]
        record = self.file('register.json', json.dumps(risks))
        answer = self.answer('risk', *STOCKPORT, record)
        self.assertEqual([risk['result']['handling'] for risk in answer['risks']], ['kept', 'escalated'])
        shown = self.text('risk', *STOCKPORT, record)
        self.assertLess(shown.index('risk-15'), shown.index('risk-9'))

    def test_nothing_answered_is_not_all_answered(self):
        for area, day in AREAS:
            asked = self.file('asked.json', json.dumps({'id': 'i', 'events': [
                {'type': 'requested', 'at': day, 'about': 'request-1'}]}))
            information = self.answer('information', '--policy', area, '--on', day, asked)['summary']['headline']
            self.assertRegex(information, '^Unanswered requests: [1-9]', area)

    def test_data_that_is_still_to_come(self):
        events = [{'type': 'requested', 'at': '2017-06-01', 'submission': 'data', 'of': agency}
                  for agency in ('local-authority', 'police', 'health')]
        events.append({'type': 'submitted', 'at': '2017-07-12', 'by': 'local-authority', 'submission': 'data',
                       'for': '2017-06-30'})
        year = {'id': 'y', 'from': '2017-04-01', 'to': '2018-03-31', 'events': events}
        year = self.file('year.json', json.dumps(year))
        for at, headline in (('2018-03-31', 'Data is still to come from '), ('2018-04-01', 'Data is missing ')):
            answer = self.answer('assurance', *STOCKPORT, '--on', '2018-03-31', '--at', at, year)
            self.assertTrue(answer['summary']['headline'].startswith(headline), answer['summary']['headline'])

    def test_who_was_not_there(self):
        meeting = {'body': 'executive', 'at': '2019-10-15T10:00', 'present': [{'person': 'a', 'agency': 'police'}]}
        answer = self.answer('meeting', *STOCKPORT, self.file('meeting.json', json.dumps(meeting)))
        absent = [seat['seat'] for seat in answer['result']['absent']]
        self.assertTrue(absent)
        self.assertIn('seats-absent', [finding['code'] for finding in answer['findings']])
        meeting['present'] = [{'person': seat, 'role': seat} for seat in absent] + meeting['present']
        answer = self.answer('meeting', *STOCKPORT, self.file('meeting.json', json.dumps(meeting)))
        self.assertEqual(answer['result']['absent'], [])

    def test_agencies_whose_seats_are_not_known(self):
        board = {'body': 'partnership', 'from': '2017-04-01', 'to': '2018-03-31', 'meetings': [
            {'at': '2017-05-18', 'held': True, 'present': ['independent-chair', 'police', 'health']},
            {'at': '2017-07-13', 'held': True, 'present': ['independent-chair', 'health']}]}
        seats = self.answer('attendance', *STOCKPORT, self.file('board.json', json.dumps(board)))['result']['seats']
        self.assertEqual({seat['seat']: seat['attended'] for seat in seats if seat['attended'] > 0},
                         {'independent-chair': 2, 'police': 1, 'health': 2})
        board['meetings'][0]['present'].append('polcie')
        self.assert_refused(('attendance', *STOCKPORT, self.file('board.json', json.dumps(board))), 'unknown-seat')

    def test_an_action_plan_stands_in_the_diary(self):
        plan = self.record([('action-plan-agreed', '2020-01-15')], kind='action-plan')
        matters = self.answer('diary', *STOCKPORT, '--at', '2020-04-01', plan)['matters']
        self.assertEqual([(matter['record'], matter['since']) for matter in matters], [('r-1', '2020-01-15')])
        self.assertIn('r-1: ', self.text('diary', *STOCKPORT, '--at', '2020-04-01', plan))
        unknown = self.record([('action-plan-agreed', '2020-01-15')], kind='action-plam')
        self.assert_refused(('diary', *STOCKPORT, '--at', '2020-04-01', unknown), 'unknown-kind')

    def test_a_year_is_held_against_the_arrangements_that_it_ends_with(self):
        for area, edition in (('cheshire-west-and-chester', 'cheshire-west-and-chester-2019'),
                              ('stockport', 'stockport-2019')):
            fund = self.file('fund.json', json.dumps({'entries': [
                {'type': 'received', 'at': '2019-05-01', 'from': 'police', 'pence': 21886600, 'id': 'c1'}]}))
            answer = self.answer('fund', 'statement', '--policy', area, '--year', '2019-20', fund)
            self.assertEqual(answer['policy']['edition'], edition)


if __name__ == '__main__':
    unittest.main()
