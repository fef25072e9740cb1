# SPDX-License-Identifier: LGPL-2.1-or-later
"""A summary claims only what is recorded, leads with the earliest due date, and says which date it is for."""
import datetime
import json
import random
import re
import unittest

from command import CommandTest

FULL_PACKS = ('england', 'stockport', 'salford', 'cheshire-west-and-chester', 'greater-manchester', 'pan-cheshire')
FIRST_DAY, LAST_DAY = datetime.date(2019, 1, 1), datetime.date(2026, 12, 26)
DIED = ['abuse-or-neglect-known-or-suspected', 'child-died', 'in-area']
INCIDENT_FACTS = (*DIED, 'child-seriously-harmed', 'looked-after', 'death-expected')
INCIDENT_EVENTS = ('partners-aware', 'notification-sent', 'review-undertaken', 'rapid-review-sent')
REVIEW = ('authority-aware', 'partners-aware', 'notification-sent', 'review-undertaken', 'local-review-decided',
          'rapid-review-sent', 'local-review-commissioned', 'review-written', 'report-sent-before-publication',
          'local-review-published')
JOURNEY = ('referral-received', 'strategy-discussion', 'initial-conference-held', 'core-group-held',
           'became-looked-after', 'looked-after-child-visited', 'looked-after-review-held', 'placement-made')
# Wording that says something was done, and the events that can show it. Any other such wording fails the test.
DONE = re.compile(r'\b(?:(?:has|have) (?:already )?been|was|were) (?!due\b|not\b|read\b)(?:\w+ed|held|sent|told|done)\b'
                  r'|\bis with the Panel\b')
CLAIMS = {
    'incident has been identified': {'authority-aware'},
    'national panel has been notified': {'notification-sent'},
    'national panel was notified': {'notification-sent'},
    'rapid review has been held': {'review-undertaken'},
    'is with the Panel': {'rapid-review-sent'},
    'rapid review was sent': {'rapid-review-sent'},
    'was raised': {'raised'},
    'was escalated': {'escalated'},
    'has already been escalated': {'escalated'},
    'was resolved': {'resolved'},
    'was agreed': {'resolved'},
}
# Parts of the names of events, which do not say that anything was done.
NEAR_NAMES = ('serious incident', 'rapid review report', 'full report', 'the panel', 'review ready', 'draft report',
              'report due', 'report started')
WRITTEN = {'authority-aware': '2026-06-01', 'notification-sent': '2026-06-04', 'local-review-decided': '2026-06-23',
           'rapid-review-sent': '2026-06-24', 'local-review-commissioned': '2026-07-10', 'review-written': '2026-12-10'}


def later(day, days):
    return day + datetime.timedelta(days=days)


def listed(events, **more):
    return {'id': 'a', **more, 'events': [{'type': name, 'at': day} for name, day in events.items()]}


def pick_events(chance, names, day, share):
    """The first of the names and some of the others, in order, with their dates."""
    events = {}
    for name in names:
        if not events or chance.random() < share:
            events[name] = day.isoformat()
            day = later(day, chance.choice((0, 0, 1, 3, 10, 40)))
    return events


def pick_time(chance, events):
    day = datetime.date.fromisoformat(chance.choice(list(events.values())))
    return f'{later(day, chance.choice((0, 1, 2, 8, 30, 170)))}T10:00'


def list_claims(summary):
    """The sentences that say something was done. A condition, such as "if it was sent", claims nothing."""
    texts = [summary['headline'], summary['why'], *summary['notices'], *(row['text'] for row in summary['rows'])]
    sentences = [part for text in texts if text for part in re.split(r'(?<=[.?]) ', text)]
    return [part for part in sentences
            if DONE.search(part) and not re.search(r'\b(if|whether|unless|not show)\b', part, re.I)]


class SummaryTest(CommandTest):
    def serve(self, requests):
        lines = ''.join(json.dumps({'safeguard-request': 1, 'lapsed': True, **one}) + '\n' for one in requests)
        status, out, err = self.run_command('serve', given=lines.encode())
        self.assertEqual((status, err), (0, ''))
        return [json.loads(line) for line in out.splitlines()]

    def ask(self, verb, record, at, area='leeds', **more):
        return self.serve([{'verb': verb, 'policy': area, 'at': at, 'input': record, **more}])[0]

    def due_dates(self, answer):
        return [step['due'] for step in answer['summary']['steps'] if step['due']]


class RecordedTest(SummaryTest):
    def make_case(self, chance, verb):
        day = later(FIRST_DAY, chance.randrange((LAST_DAY - FIRST_DAY).days))
        if verb == 'incident':
            events = pick_events(chance, ('authority-aware', *INCIDENT_EVENTS), day, 0.5)
            facts = [fact for fact in INCIDENT_FACTS if chance.random() < (0.8 if fact in DIED else 0.3)]
            return events, {'present': facts, 'absent': ['immediate-danger'] * chance.randrange(2), 'events': events}
        if verb == 'assess':
            events = pick_events(chance, JOURNEY[:2], day, 0.5)
            fact = chance.choice(('neglect', 'sexual-abuse', 'self-harm', 'domestic-abuse'))
            return events, {'date': day.isoformat(), 'present': [fact], 'events': events}
        names = {'review': REVIEW, 'journey': JOURNEY, 'dispute': ('raised', 'escalated', 'resolved')}[verb]
        events = pick_events(chance, names, day, 0.5)
        kind = {'kind': chance.choice(('between-practitioners', 'between-partners'))} if verb == 'dispute' else {}
        return events, listed(events, **kind)

    def test_nothing_is_said_to_be_done_without_an_event(self):
        chance = random.Random(44)
        cases = []
        for area in FULL_PACKS:
            for verb in ('incident',) * 3 + ('review', 'dispute', 'journey', 'assess'):
                for _ in range(16):
                    events, record = self.make_case(chance, verb)
                    cases.append((events, {'verb': verb, 'policy': area, 'input': record,
                                           'at': pick_time(chance, events), 'model': chance.random() < 0.5}))
        answered, claimed = 0, 0
        for (events, request), answer in zip(cases, self.serve(request for _, request in cases)):
            if 'error' in answer:
                continue
            answered += 1
            happened = {name for name, day in events.items() if day <= request['at']}
            for sentence in list_claims(answer['summary']):
                claimed += 1
                self.assertTrue(any(words in sentence and happened & shown for words, shown in CLAIMS.items()),
                                (sentence, request))
            for clock in answer['clocks']:
                # The model's suggested dates within a rapid review are not duties.
                if (request['verb'] == 'incident' and clock['state'] in ('running', 'overdue') and clock['due']
                        and not clock['proposed']):
                    self.assertIn(clock['due'], self.due_dates(answer), (clock['id'], request))
        self.assertGreater(answered, len(cases) * 0.85)
        self.assertGreater(claimed, 20)

    def test_a_name_without_a_verb_meets_no_duty(self):
        cases = [{'verb': verb, 'policy': area, 'at': f'{year}-03-05',
                  'input': listed(events) if verb == 'review' else {'present': DIED, 'events': events}}
                 for area in FULL_PACKS[:4] for year in (2020, 2026) for verb in ('incident', 'review')
                 for name in NEAR_NAMES for events in [{'authority-aware': f'{year}-03-03', name: f'{year}-03-04'}]]
        for request, answer in zip(cases, self.serve(cases)):
            if 'error' in answer:
                self.assertEqual(answer['error']['code'], 'unknown-event', request)
                continue
            self.assertEqual(list_claims(answer['summary']), [], request)
            self.assertFalse([clock['id'] for clock in answer['clocks'] if clock['met']], request)

    def test_the_notification_comes_before_the_rapid_review(self):
        record = {'aware': {'local-authority': '2020-04-06', 'partners': '2020-04-06'}, 'present': DIED}
        self.assertEqual(self.due_dates(self.ask('incident', record, '2020-04-07T10:00', 'stockport')),
                         ['2020-04-15', '2020-04-29'])

    def test_a_notification_later_that_day_has_not_happened(self):
        record = {'aware': {'local-authority': '2020-04-06', 'partners': '2020-04-06'}, 'present': DIED,
                  'notified': '2020-04-07T15:00'}
        self.assertEqual(list_claims(self.ask('incident', record, '2020-04-07T10:00')['summary']), [])


class EarliestDateTest(SummaryTest):
    def list_procedures(self):
        """(area, date, request type, kind, event names) for each procedure of each bundled pack."""
        editions = self.answer('policy', 'list')['editions']
        days = sorted({(one['area'], later(datetime.date.fromisoformat(one['from']), 7)) for one in editions})
        shown = self.serve({'verb': 'policy-show', 'policy': area, 'on': day.isoformat(), 'section': 'procedures'}
                           for area, day in days)
        for (area, day), policy in zip(days, shown):
            for ladder in policy.get('ladders') or ():
                yield area, day, 'dispute', {'kind': ladder['kind']}, ['raised', 'escalated']
            if policy.get('review'):
                acts = {act['id'] for act in policy['review']['acts']}
                yield area, day, 'review', {}, [name for name in REVIEW if name in acts]

    def test_every_procedure_leads_with_its_earliest_date(self):
        chance = random.Random(44)
        requests = []
        for area, day, verb, kind, names in self.list_procedures():
            for model in (False, True) * (3 if area in FULL_PACKS else 1):
                events = pick_events(chance, names[:chance.randint(1, len(names))], day, 0.85)
                requests.append({'verb': verb, 'policy': area, 'input': listed(events, **kind), 'model': model,
                                 'at': pick_time(chance, {'last': max(events.values())})})
        dated = 0
        for request, answer in zip(requests, self.serve(requests)):
            self.assertNotIn('error', answer, request)
            owed = [clock for clock in answer['clocks'] if clock['state'] in ('running', 'overdue') and clock['due']
                    and clock['kind'] == 'duty' and not clock['proposed']]
            if not owed:
                continue
            dated += 1
            earliest = min(clock['due'][:10] for clock in owed)
            self.assertLessEqual(self.due_dates(answer)[0], earliest, request)
            sent = any(event['type'] == 'report-sent-before-publication' for event in request['input']['events'])
            for clock in owed:
                if clock['id'] == 'publish-local-review' and not sent:
                    self.assertLess(self.due_dates(answer)[0], clock['due'], request)
        self.assertGreater(dated, 80)

    def test_the_report_goes_to_the_panel_first(self):
        for model in (False, True):
            for day, urgency in (('11', 'by'), ('14', 'today'), ('16', 'today'), ('29', 'today')):
                with self.subTest(model=model, day=day):
                    answer = self.ask('review', listed(WRITTEN), f'2026-12-{day}T10:00', model=model)
                    # The model's sign-off and sharing with the family come first, with their suggested dates.
                    dated = [step for step in answer['summary']['steps'] if step['due']]
                    self.assertEqual([step['due'] for step in dated],
                                     ['2026-11-25', '2026-12-09'] * model + ['2026-12-14', '2026-12-14', '2026-12-23'])
                    ids = [step['checklist_id'] for step in answer['summary']['steps']]
                    self.assertIn('report-sent-to-ofsted', ids)
                    self.assertEqual(answer['summary']['urgency'], urgency)
                    self.assertIn('14 Dec 2026', answer['summary']['headline'])
                    self.assertNotIn('14 Dec', json.dumps(answer['summary']['rows']))

    def test_a_late_report_delays_publication(self):
        # Seven working days after 16 December, with 25 and 28 December as bank holidays.
        unsent = self.ask('review', listed(WRITTEN), '2026-12-16T10:00')
        publish, = (step for step in unsent['summary']['steps'] if step['checklist_id'] == 'local-review-published')
        self.assertIn('29 Dec 2026', publish['by'])
        sent = listed({**WRITTEN, 'report-sent-before-publication': '2026-12-16'})
        self.assertIn('29 Dec 2026', self.ask('review', sent, '2026-12-24T10:00')['summary']['headline'])
        self.assertNotIn('29 Dec 2026', self.ask('review', sent, '2026-12-30T10:00')['summary']['headline'])

    def test_an_incident_leads_with_its_earliest_date(self):
        record = {'aware': '2025-03-03', 'notified': '2025-03-04', 'present': [*DIED, 'looked-after']}
        answer = self.ask('incident', record, '2025-03-12T10:00')
        # The notification reached Ofsted too, so nothing was due on 10 March.
        self.assertEqual(self.due_dates(answer), ['2025-03-25'])
        self.assertIn('25 Mar 2025', answer['summary']['headline'])


class PastTest(SummaryTest):
    def test_a_past_answer_keeps_its_urgency(self):
        for verb, record in (('assess', {'present': ['sexual-abuse']}), ('assess', {'present': ['homeless']}),
                             ('incident', {'aware': '2025-03-04', 'present': DIED}),
                             ('journey', listed({'referral-received': '2025-03-04', 'abuse': '2025-03-04'}))):
            with self.subTest(verb=verb, record=record):
                then, since = (self.ask(verb, record, '2025-03-04T22:00', on='2025-03-04', today=today)['summary']
                               for today in ('2025-03-04', '2026-12-26'))
                for member in ('urgency', 'action', 'danger'):
                    self.assertEqual(then[member], since[member])
                self.assertEqual([step['due'] for step in then['steps']], [step['due'] for step in since['steps']])
                self.assertNotIn('tonight', json.dumps(since).lower())

    def test_danger_is_not_reworded(self):
        record = {'present': ['immediate-danger']}
        then, since = (self.ask('assess', record, '2025-03-04T22:00', on='2025-03-04', today=today)['summary']
                       for today in ('2025-03-04', '2026-12-26'))
        self.assertTrue(since['danger'])
        self.assertEqual((then['headline'], then['steps']), (since['headline'], since['steps']))

    def test_a_program_gets_the_same_result_on_any_day(self):
        self.check_same_on_any_day(on='2025-03-04', lapsed=False)

    def test_a_time_alone_gets_the_advice_for_that_time(self):
        self.check_same_on_any_day()

    def check_same_on_any_day(self, **more):
        then, since = (self.ask('assess', {'present': ['homeless']}, '2025-03-04T22:00', today=today, **more)
                       for today in ('2025-03-04', '2026-12-26'))
        self.assertEqual(then['summary'], since['summary'])

    def test_on_alone_sets_the_date(self):
        shown = self.text('assess', '--on', '2025-03-04', '-', given=b'{"present": ["sexual-abuse"]}', columns=400)
        self.assertIn('as at Tue 4 Mar 2025', shown)
        self.assertNotIn('safe until', shown)

    def test_due_does_not_speak_of_tonight(self):
        shown = self.text('due', 'strategy discussion', '2025-03-04 22:00', '--on', '2025-03-04', columns=400)
        self.assertIn('as at Tue 4 Mar 2025', shown)
        self.assertNotIn('tonight', shown)

    def test_a_past_summary_fits_the_screen(self):
        for verb, record in (('review', listed(WRITTEN)), ('incident', {'aware': '2026-12-14', 'present': DIED}),
                             ('assess', {'present': ['neglect', 'in-police-protection']})):
            for area in ('kent', 'stockport', 'Corby', 'Richmond'):
                shown = self.text(verb, '-p', area, '--on', '2026-12-18', '-', given=json.dumps(record).encode())
                self.assertLessEqual(len(shown.splitlines()), 25, shown)

    def test_on_hides_no_later_event(self):
        record = listed({'raised': '2025-03-04', 'immediate-risk': '2025-03-20'}, kind='between-practitioners')
        shown = self.text('dispute', '-p', 'leeds', '--on', '2025-03-04', '-', given=json.dumps(record).encode())
        self.assertIn('IMMEDIATE DANGER', shown)
        self.assertIn('as at Thu 20 Mar 2025', shown)


class LaterEventTest(SummaryTest):
    def test_a_later_event_does_not_hide_an_overdue_duty(self):
        care = {'became-looked-after': '2026-10-01'}
        plan = {'referral-received': '2026-09-01', 'assessment-completed': '2026-09-10',
                'initial-conference-held': '2026-10-01'}
        for events, event, due in (
                (care, 'looked-after-review-held', '2026-10-08'), (care, 'placement-made', '2026-10-08'),
                ({**care, 'looked-after-child-visited': '2026-10-02'}, 'placement-made', '2026-10-29'),
                (plan, 'review-conference-held', '2026-10-15')):
            with self.subTest(event=event, due=due):
                before, after = (self.ask('journey', listed(record), '2026-11-02T10:00')
                                 for record in (events, {**events, event: '2026-10-30'}))
                # A review conference ends the wait for the first core group, which stays listed as not known.
                for answer in (before,) if events is plan else (before, after):
                    self.assertIn(due, self.due_dates(answer))
                    self.assertEqual(answer['summary']['urgency'], 'today')
                if event == 'placement-made':
                    self.assertIn(due, [one['due'] for one in after['clocks'] if one['overdue']])
                else:
                    self.assertIn(due, [one['due'] for one in after['result']['unknown']])


class EventNameTest(SummaryTest):
    def matched(self, answer):
        return [finding['message'] for finding in answer['findings'] if finding['code'] == 'event-name-matched']

    def test_names_in_a_review(self):
        begun = {name: day for name, day in WRITTEN.items() if name != 'review-written'}
        for said, meant in (('report finished', 'review-written'), ('Report completed', 'review-written'),
                            ('rapid review finished', 'review-undertaken'),
                            ('full report submitted', None), ('review finished', None), ('finished', None)):
            with self.subTest(said):
                answer, exact = (self.ask('review', listed({**begun, name: '2026-12-10'}), '2026-12-11')
                                 for name in (said, meant or said))
                if meant is None:
                    self.assertEqual(answer['error']['code'], 'unknown-event')
                    continue
                self.assertEqual((answer['clocks'], answer['result']), (exact['clocks'], exact['result']))
                self.assertIn(meant, self.matched(answer)[0])
                self.assertIn(self.matched(answer)[0], answer['summary']['notices'])
                self.assertEqual(self.matched(exact), [])

    def test_a_plan_is_not_counted(self):
        aware = {'authority-aware': '2026-11-02'}
        for verb, make, events, plan in (
                ('incident', lambda all: {'present': DIED, 'events': all}, aware, 'notification-to-be-sent'),
                ('review', listed, aware, 'notification-to-be-sent'),
                ('review', listed, {**aware, 'notification-sent': '2026-11-03'}, 'rapid-review-to-be-sent'),
                ('dispute', lambda all: listed(all, kind='between-practitioners'), {'raised': '2026-11-02'},
                 'to-be-resolved')):
            with self.subTest(verb=verb, plan=plan):
                planned, plain = (self.ask(verb, make(all), '2026-12-11')
                                  for all in ({**events, plan: '2026-11-04'}, events))
                self.assertEqual((planned['clocks'], planned['summary']['steps']),
                                 (plain['clocks'], plain['summary']['steps']))
                said, = [one['message'] for one in planned['findings'] if one['code'] == 'event-only-planned']
                self.assertIn(said, planned['summary']['notices'])

    def test_a_suggestion_has_the_same_verb_and_is_still_to_do(self):
        unsent = {name: day for name, day in WRITTEN.items() if day < WRITTEN['rapid-review-sent']}
        for events, said, nearest in ((WRITTEN, 'report sent to panel', 'report-sent-before-publication'),
                                      (unsent, 'report sent to panel', 'rapid-review-sent'),
                                      (WRITTEN, 'review-writen', 'review-written'), (WRITTEN, 'draft report', None),
                                      (WRITTEN, 'report due', None), (WRITTEN, 'report started', None)):
            with self.subTest(said):
                error = self.ask('review', listed({**events, said: '2026-12-10'}), '2026-12-11')['error']
                self.assertEqual(error['nearest'], nearest)

    def test_a_published_report_is_not_a_sent_report(self):
        answer, exact = (self.ask('review', listed({**WRITTEN, name: '2026-12-10'}), '2026-12-11')
                         for name in ('report published', 'local-review-published'))
        self.assertEqual(answer['result'], exact['result'])

    def test_a_name_does_not_match_its_opposite(self):
        for said, meant in (('review needed', None), ('further review', None),
                            ('no review needed', 'no-review-decided'),
                            ('withheld publication', 'publication-withheld')):
            with self.subTest(said):
                answer = self.ask('review', listed({**WRITTEN, said: '2026-12-10'}), '2026-12-11')
                if meant is None:
                    self.assertEqual(answer['error']['code'], 'unknown-event')
                else:
                    self.assertIn(meant, self.matched(answer)[0])

    def incident(self, events):
        return self.ask('incident', {'present': [*DIED, 'looked-after'], 'events': events}, '2026-12-20')

    def test_names_in_an_incident(self):
        for said, meant in (('notified', 'notification-sent'), ('Panel told', 'notification-sent'),
                            ('rapid review submitted', 'rapid-review-sent')):
            with self.subTest(said):
                answer, exact = (self.incident({'authority-aware': '2026-12-01', name: '2026-12-02'})
                                 for name in (said, meant))
                self.assertEqual(answer['clocks'], exact['clocks'])
                self.assertIn(meant, self.matched(answer)[0])

    def test_another_name_for_awareness_picks_the_same_rules(self):
        self.assertEqual(self.incident({'aware': '2020-04-06'})['policy'],
                         self.incident({'authority-aware': '2020-04-06'})['policy'])

    def test_an_incident_is_not_offered_the_events_of_other_records(self):
        for said in ('fostering notified', 'private-fostering-notifed', 'published', 'referral-recieved'):
            with self.subTest(said):
                error = self.incident({said: '2026-12-02'})['error']
                self.assertEqual(error['code'], 'unknown-event')
                self.assertNotRegex(json.dumps(error), 'private-fostering-notified|referral-received|review-published')

    def test_a_name_that_fits_two_events_is_rejected(self):
        # Ofsted is notified of a looked-after child's death, and separately of a care leaver's.
        self.assertEqual(self.incident({'ofsted notified': '2026-12-02'})['error']['code'], 'unknown-event')

    def test_one_event_under_two_names(self):
        error = self.incident({'notified': '2026-12-02', 'notification-sent': '2026-12-03'})['error']
        self.assertEqual(error['code'], 'contradiction')


if __name__ == '__main__':
    unittest.main()
