# SPDX-License-Identifier: LGPL-2.1-or-later
"""The first screen names what comes first, in every area that is held and after every event that is asked about."""
import datetime
import json
import unittest

from command import CommandTest

AT = '2026-12-24T10:00'
TODAY = AT[:10]
# What people say has happened, when they ask what is due.
OFFERED = ('referral-received', 'strategy-discussion', 'initial-conference-held', 'became-looked-after',
           'authority-aware', 'allegation-known')
MORE = ('child-death-known', 'child-found-or-returned', 'private-fostering-notified', 'first-day-in-care',
        'risk-to-unborn-child-known', 'notification-sent')
DAYS = (TODAY, '2026-12-21', '2026-11-02')
# Each state of a ladder: what has happened since the disagreement was raised, in days before today.
STATES = ((), ((0, 'raised'),), ((44, 'raised'),), ((3, 'raised'), (1, 'responded')), ((3, 'raised'), (1, 'escalated')),
          ((6, 'raised'), (3, 'escalated'), (0, 'escalated')))
NO_DAY = '(no set timescale|does not say when that starts). Agree a date and record it.'


def in_words(day):
    return f'{datetime.date.fromisoformat(day):%a} {int(day[8:])} {datetime.date.fromisoformat(day):%b %Y}'


def open_days(clocks):
    """By which days somebody still has to do something."""
    return sorted(clock['due'][:10] for clock in clocks
                  if clock['kind'] == 'duty' and clock['state'] in ('running', 'overdue') and clock['due'])


class FirstDaysTest(CommandTest):
    def ask(self, requests):
        common = {'safeguard-request': 1, 'lapsed': True, 'at': AT}
        lines = ''.join(json.dumps({**common, **one}) + '\n' for one in requests)
        status, out, err = self.run_command('serve', given=lines.encode())
        self.assertEqual((status, err), (0, ''))
        answers = [json.loads(line) for line in out.splitlines()]
        self.assertEqual([one['error'] for one in answers if 'error' in one], [])
        self.assertEqual(len(answers), len(requests))
        return zip(requests, answers)

    def areas(self):
        (_, listed), = self.ask([{'verb': 'policy-list'}])
        areas = sorted({edition['area'] for edition in listed['editions']
                        if not edition['area'].startswith('england-')})
        self.assertGreater(len(areas), 25)
        return areas

    def assert_agrees(self, summary, days):
        """The day of the headline is the nearest, and how soon agrees with it."""
        first = days[0]
        self.assertEqual(summary['urgency'], 'by' if first > TODAY else 'today', summary)
        if first > TODAY:
            self.assertIn(in_words(first), summary['headline'])
        self.assertIn(first, [step['due'] for step in summary['steps']])

    def journeys(self, events, days, areas):
        return self.ask([{'verb': 'journey', 'policy': area, 'explain': True,
                          'input': {'id': 'c-1', 'events': [{'type': event, 'at': day}]}}
                         for area in areas for event in events for day in days])

    def test_what_is_due_first(self):
        asked = [*self.journeys(OFFERED, DAYS[:1], self.areas()), *self.journeys(OFFERED + MORE, DAYS, ['england'])]
        for request, answer in asked:
            summary, following = answer['summary'], answer['result']['next']
            with self.subTest(policy=request['policy'], event=request['input']['events'][0]):
                days, event = open_days(answer['clocks']), request['input']['events'][0]['type']
                if event in ('strategy-discussion', 'allegation-known'):
                    # Seeing the child and passing on the allegation do not wait for a due date.
                    self.assertEqual(summary['urgency'], 'today')
                    self.assertIn(days[0], [step['due'] for step in summary['steps']])
                elif summary['urgency'] in ('by', 'today') and days and following[0]['due']:
                    self.assert_agrees(summary, days)
                elif days:
                    # What is owed with no number of days comes before every day.
                    self.assertEqual(summary['urgency'], 'now', summary)
                    self.assertTrue(following[0]['due'] in (None, days[0]))

    def test_what_has_no_number_of_days_is_now(self):
        for event, urgency, headline in (
                ('strategy-discussion', 'today', 'See the child today, and continue the section 47 enquiry'),
                ('child-death-known', 'now', 'Start the joint agency response now')):
            (_, answer), = self.journeys([event], [TODAY], ['england'])
            self.assertEqual((answer['summary']['urgency'], answer['summary']['headline']), (urgency, headline))
        # The Panel answers when it does: nobody here can be asked for that today.
        (_, answer), = self.journeys(['rapid-review-sent'], [TODAY], ['england'])
        self.assertEqual(answer['summary']['urgency'], 'next')
        self.assertIn('no set timescale', answer['summary']['headline'])

    def test_hours_from_a_day_without_a_time(self):
        """72 hours end on a known day, whatever the hour."""
        (_, answer), = self.journeys(['child-found-or-returned'], [TODAY], ['england'])
        self.assertEqual(answer['summary']['headline'],
                         'Ask the child what happened. Hold the return home interview by the start of Sun 27 Dec 2026.')

    def test_a_serious_incident_is_notified_and_then_reviewed(self):
        for _, answer in self.journeys(['authority-aware'], [TODAY], self.areas()):
            summary = answer['summary']
            # Five working days: 29, 30, 31 December, 4 and 5 January.
            self.assertEqual(summary['headline'], 'Make sure the child and any other children there are safe. '
                                                  'Notify the national panel by Tue 5 Jan 2027.')
            acts = [step['do'] for step in summary['steps']]
            review, = (step for step in summary['steps'] if 'rapid review' in step['do'])
            # Fifteen: ten more after 5 January.
            self.assertEqual(review['by'], 'by Tue 19 Jan 2027 if the panel is notified today')
            notified = acts.index('Notify the national panel of the serious incident.')
            between = summary['steps'][notified:acts.index(review['do'])]
            self.assertEqual({step['due'] for step in between}, {'2027-01-05'})
            self.assertTrue(all('If ' in act for act in acts if 'Ofsted' in act), acts)
            self.assertEqual(answer['result']['next'][0]['id'], 'notify-panel')

    def disputes(self, areas, states=STATES):
        today = datetime.date.fromisoformat(TODAY)
        return self.ask([{'verb': 'dispute', 'policy': area, 'input': {
            'id': 'd-1', 'kind': 'between-practitioners',
            'events': [{'type': kind, 'at': str(today - datetime.timedelta(ago))} for ago, kind in state]}}
            for area in areas for state in states])

    def test_a_disagreement_at_each_stage(self):
        seen = set()
        for request, answer in self.disputes(self.areas()):
            summary, result = answer['summary'], answer['result']
            with self.subTest(policy=request['policy'], events=request['input']['events']):
                days = open_days(answer['clocks'])
                if summary['basis'] == 'model':
                    # A partly read process is only a suggestion, so the national advice to talk today applies at first.
                    is_answered = request['input']['events'][-1:] == [{'type': 'responded', 'at': '2026-12-23'}]
                    if is_answered:
                        self.assertEqual(summary['steps'][0]['who'], 'the agency that raised it')
                    elif result['stage'] is not None:
                        is_escalated = any(event['type'] == 'escalated' for event in request['input']['events'])
                        self.assertEqual(summary['urgency'], 'next' if is_escalated else 'today')
                    self.assertNotIn('overdue', [clock['state'] for clock in answer['clocks']])
                    self.assertLessEqual(set(days), {step['due'] for step in summary['steps']})
                elif days:
                    self.assert_agrees(summary, days)
                elif result['stage'] is not None:
                    is_answered = request['input']['events'][-1]['type'] == 'responded'
                    short = 'Accept the response or escalate' if is_answered else 'You need to act next (no due date)'
                    self.assertEqual((summary['urgency'], summary['short']), ('next', short))
                    self.assertRegex(' '.join(summary['notices']), NO_DAY)
                    self.assertNotIn('today', summary['headline'])
                elif result['by_reference'] is not None:
                    if [event['type'] for event in request['input']['events']] == ['raised', 'responded']:
                        self.assertEqual(summary['steps'][0]['who'], 'the agency that raised it')
                    elif not request['input']['events'] and request['policy'] in (
                            'greater-manchester', 'hips-procedures', 'pan-cheshire'):
                        # A region's pack has no general advice, so the only step is to record the disagreement.
                        self.assertEqual([step['checklist_id'] for step in summary['steps']], ['challenge/1'])
                    else:
                        self.assertEqual(summary['short'], "Ask for your partnership's own policy")
                    self.assertIn(result['by_reference']['policy'], ' '.join(summary['notices']))
                seen.add((bool(days), result['stage'] is not None))
        self.assertEqual(len(seen), 3)

    def test_a_settled_disagreement_says_so_everywhere(self):
        for _, answer in self.disputes(self.areas(), [((3, 'raised'), (1, 'resolved'))]):
            self.assertEqual(answer['summary']['headline'], 'Closed on Wed 23 Dec 2026: resolved.')


if __name__ == '__main__':
    unittest.main()
