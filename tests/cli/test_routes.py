# SPDX-License-Identifier: LGPL-2.1-or-later
"""A case gets the same summary and due dates however it is asked about.

Each random case is written twice: as a simple file, and as the events that a program would store."""
import json
import os
import random
import unittest

import awkward_cases
from command import CommandTest

SEED = int(os.environ.get('SAFEGUARD_ROUTE_SEED', 60))
CASES = 25
AREAS = ('leeds', 'kent', 'stockport', 'england')
TIMES = ('2026-11-20T10:00', '2026-11-21T23:30', '2026-12-15T10:00')
START = '2026-11-02'
KNIFE = 'Dad is threatening the child with a knife right now'
NOTES = (KNIFE, 'bruise on a baby who cannot crawl', 'she took an overdose last night', 'no concerns at home today',
         'mum says her partner hits her', 'often late and seems tired')
SIGNS = ('significant-harm', 'neglect', 'domestic-abuse', 'additional-need', 'sexual-abuse', 'needs-unclear')


def dated(chance, types):
    """Some of the types, usually in order, and some with a time of day."""
    types = [name for name in types if chance.random() < 0.55]
    days = [chance.randint(2, 19) for _ in types]
    if chance.random() < 0.8:
        days.sort()
    return [{'type': name, 'at': f'2026-11-{day:02}' + chance.choice(('', '', 'T15:30', 'T00:00'))}
            for name, day in zip(types, days)]


def with_facts(chance, facts, events, notes=NOTES):
    absent = ['immediate-danger'] * chance.randint(0, 1)
    notes = chance.sample(notes, chance.choice((0, 0, 1, 2)))
    file = {'date': START, 'present': facts + notes, 'absent': absent,
            'events': {event['type']: event['at'] for event in events}}
    return file, [{'type': 'facts', 'at': START, **dict.fromkeys(facts, 'yes'), **dict.fromkeys(absent, 'no')},
                  *({'type': 'note', 'at': START, 'text': text} for text in notes)]


def with_reasons(chance, events):
    return [{**event, 'reason': chance.choice(NOTES[:4])} if chance.random() < 0.2 else event for event in events]


def make_concern(chance):
    events = dated(chance, ('referral-received', 'strategy-discussion', 'no-further-action', 'physical-abuse'))
    file, facts = with_facts(chance, chance.sample(SIGNS, chance.randint(1, 2)), events)
    if chance.random() < 0.3:
        decision = {'duty': 'early-help', 'signs': ['neglect'], 'by': 'social worker', 'reason': 'Assessed'}
        file['judgements'] = [{**decision, 'when': '2026-11-10'}]
        events.append({**decision, 'type': 'judgement', 'at': '2026-11-10'})
    return file, facts + events


def make_incident(chance):
    events = [{'type': 'authority-aware', 'at': START}, *dated(chance, ('notification-sent', 'rapid-review-sent'))]
    known = chance.sample(('child-died', 'abuse-or-neglect-known-or-suspected', 'in-area', 'looked-after'), 3)
    file, facts = with_facts(chance, known, events, NOTES[:3])
    return file, events + facts


def make_review(chance):
    events = with_reasons(chance, [{'type': 'authority-aware', 'at': START}, *dated(
        chance, ('notification-sent', 'notification-sent', 'information-received', 'rapid-review-sent'))])
    return {'events': events}, events


def make_dispute(chance):
    head = {'kind': 'between-practitioners', 'parties': ['school', 'local-authority']}
    events = with_reasons(chance, [{'type': 'raised', 'at': START, 'by': 'school'}, *dated(
        chance, ('escalated', 'immediate-risk', 'immediate-risk-ended', 'escalated', 'resolved'))])
    return {**head, 'events': events}, [{**events[0], **head}, *events[1:]]


def make_meeting(chance):
    head = {'body': 'executive', 'at': START + 'T10:00'}
    agencies = chance.sample(('local-authority', 'ICB', 'Police', 'school'), chance.randint(2, 4))
    present = [{'person': f'p{number}', 'agency': agency, 'as': chance.choice(('member',) * 4 + ('observer',))}
               for number, agency in enumerate(agencies)]
    events = [{'type': chance.choice(('arrived', 'left')), 'at': START + 'T11:00', 'by': one['person']}
              for one in present if chance.random() < 0.2]
    return ({**head, 'present': present, 'events': events},
            [{'type': 'opened', **head}, *({'type': 'attended', 'at': head['at'], **one} for one in present), *events])


def make_vote(chance):
    voters = ('local-authority', 'health', 'police', 'school')
    head = {'decision': chance.choice(('budget', 'notify-serious-incident')), 'at': START,
            'conflicts': chance.sample(voters, chance.randint(0, 2))}
    cast = {voter: chance.choice(('yes', 'yes', 'no', 'abstain', 'absent')) for voter in chance.sample(voters, 3)}
    return {**head, 'votes': cast}, [{'type': 'vote', **head, **cast}]


def stored(kind, area, events):
    return {'safeguard-record': 1, 'kind': kind, 'id': 'c-1', 'area': area, 'events': events}


def summary(answer, verb):
    """The simple file of a review or a journey cannot have facts, so it is not usually asked about them.

    Only an answer with a checklist counts its minor tasks, and that line can leave less room in the text."""
    shared = {**answer['summary'], 'other_tasks': None, 'left_out': None}
    return {**shared, 'questions': None} if verb in ('review', 'journey') else shared


def dates(answer):
    return [(clock['id'], clock['state'], clock['due']) for clock in answer['clocks']
            if clock['state'] != 'not-applicable']


class RoutesTest(CommandTest):
    maxDiff = None

    def ask(self, *requests):
        lines = ''.join(json.dumps({'safeguard-request': 1, **request}) + '\n' for request in requests)
        answers = [json.loads(line) for line in self.text('serve', given=lines.encode()).splitlines()]
        self.assertEqual(len(answers), len(requests))
        for request, answer in zip(requests, answers):
            self.assertNotIn('error', answer, request)
        return answers

    def check_routes(self, verb, kind, make, form=None):
        chance = random.Random(SEED)
        simple, records = [], []
        for _ in range(CASES):
            file, events = make(chance)
            area, at = chance.choice(AREAS), chance.choice(TIMES)
            # A stored concern follows the current rules, and a simple file those of its date.
            simple.append({'verb': verb, 'policy': area, 'model': True, 'at': at,
                           'on': at[:10] if kind == 'concern' else START, 'input': {'id': 'c-1', **file}})
            records.append({'verb': 'record-evaluate', 'policy': area, 'now': at, 'input': stored(kind, area, events)})
        opened = self.ask(*({'verb': 'record-open', 'policy': one['policy'], 'now': one['at'], 'kind': kind,
                             'input': one['input']} for one in simple))
        routes = {
            'simple file': simple,
            'stored record': [{'verb': verb, 'at': one['now'], 'input': one['input']} for one in records],
            'converted file': [{**one, 'input': answer['record']} for one, answer in zip(records, opened)],
            'form': [{**one, 'verb': 'form', 'about': form} for one in simple if form]}
        expected = self.ask(*records)
        self.assertGreater(len({answer['summary']['urgency'] for answer in expected}), 1)
        for route, requests in routes.items():
            for request, answer, wanted in zip(simple, self.ask(*requests), expected):
                with self.subTest(route, request=request):
                    self.assertEqual(summary(answer, verb), summary(wanted, verb))
                    if route != 'form':
                        self.assertEqual(dates(answer), dates(wanted))
        for request, wanted in zip(simple[:4], expected):
            answer = self.answer(verb, '--policy', request['policy'], '--at', request['at'], '-',
                                 '--model', given=json.dumps(request['input']).encode())
            self.assertEqual((summary(answer, verb), dates(answer)), (summary(wanted, verb), dates(wanted)), request)

    def test_concerns(self):
        self.check_routes('assess', 'concern', make_concern, 'contact')

    def test_incidents(self):
        self.check_routes('incident', 'incident', make_incident, 'incident')

    def test_reviews(self):
        self.check_routes('review', 'incident', make_review)

    def test_disputes(self):
        self.check_routes('dispute', 'dispute', make_dispute)

    def check_awkward(self, verb, kind, cases, **more):
        common = {'verb': verb, 'at': awkward_cases.NOW, 'today': awkward_cases.NOW, **more}
        cases = [({**file, 'id': 'c-1'} if kind != 'meeting' else file, events) for file, events in cases]
        answers = self.ask(*({**common, 'policy': 'leeds', 'model': True, 'input': file} for file, _ in cases), *(
            # The request "dispute" rejects a stored record in which nothing has happened yet.
            {**({'verb': 'record-evaluate', 'policy': 'leeds', 'now': common['at']} if kind == 'dispute' else common),
             'input': stored(kind, 'leeds', events)} for _, events in cases))
        for (file, _), simple, record in zip(cases, answers, answers[len(cases):]):
            with self.subTest(verb, file=file):
                self.assertEqual(summary(simple, verb), summary(record, verb))
                if verb == 'form':
                    self.assertEqual(simple['questions'], record['questions'])
                else:
                    self.assertEqual(dates(simple), dates(record))

    def test_meetings_and_votes(self):
        chance = random.Random(SEED)
        for verb, make in (('meeting', make_meeting), ('vote', make_vote)):
            self.check_awkward(verb, 'meeting', [make(chance) for _ in range(CASES)])

    def test_awkward_cases(self):
        self.check_awkward('assess', 'concern', awkward_cases.concerns())
        self.check_awkward('form', 'concern', awkward_cases.concerns(), about='contact')
        self.check_awkward('journey', 'concern', awkward_cases.journeys())
        self.check_awkward('incident', 'incident', awkward_cases.incidents())
        self.check_awkward('review', 'incident', awkward_cases.reviews())
        self.check_awkward('dispute', 'dispute', awkward_cases.disputes())
        self.check_awkward('meeting', 'meeting', awkward_cases.meetings())
        self.check_awkward('vote', 'meeting', awkward_cases.votes())

    def test_loading_reads_the_fields_of_a_form_as_a_request_does(self):
        common = {'policy': 'leeds', 'now': TIMES[0]}
        file = {'facts': {'Is the baby breathing?': 'no', 'domesticAbuse': 'yes'}}
        simple, opened = self.ask({'verb': 'assess', 'policy': 'leeds', 'model': True, 'at': TIMES[0], 'input': file},
                                  {**common, 'verb': 'record-open', 'kind': 'concern', 'input': file})
        loaded, = self.ask({**common, 'verb': 'record-evaluate', 'input': opened['record']})
        self.assertTrue(loaded['summary']['danger'])
        self.assertEqual(simple['summary'], loaded['summary'])

    def test_loading_reads_the_names_of_events_as_a_request_does(self):
        file = {'id': 'd-1', 'kind': 'between-practitioners',
                'events': [{'type': 'Raised,', 'at': START}, {'type': 'Immediate  risk', 'at': START}]}
        simple, opened = self.ask(
            {'verb': 'dispute', 'policy': 'leeds', 'model': True, 'at': TIMES[0], 'input': file},
            {'verb': 'record-open', 'policy': 'leeds', 'now': TIMES[0], 'kind': 'dispute', 'input': file})
        self.assertEqual([event['type'] for event in opened['record']['events']], ['raised', 'immediate-risk'])
        self.assertTrue(simple['summary']['danger'])

    def test_a_judgement_can_give_a_level_and_a_duty(self):
        decision = {'duty': 'early-help', 'by': 'social worker', 'reason': 'Assessed'}
        file, facts = awkward_cases.case('additional-need')
        self.check_awkward('assess', 'concern', [
            ({**file, 'judgements': [{**decision, 'level': level, 'when': START}]},
             [*facts, {**decision, **kept, 'type': 'judgement', 'at': START}])
            for level, kept in (('targeted services', {'level': 'targeted services'}), (99, {}))])

    def test_a_level_can_have_a_decimal_point(self):
        whole, decimal = (self.ask({'verb': 'assess', 'policy': 'stockport', 'at': '2020-03-20', 'input': {
            'judgements': [{'level': level, 'by': 'social worker', 'when': '2020-03-02', 'reason': 'Assessed'}]}})[0]
            for level in (4, 4.0))
        self.assertEqual(whole['summary'], decimal['summary'])

    def test_an_event_that_was_not_yet_known_does_not_describe_a_dispute(self):
        answer, = self.ask({'verb': 'dispute', 'policy': 'stockport', 'at': '2020-03-20', 'known-on': '2020-03-10',
                            'input': {'id': 'd-1', 'kind': 'between-partners', 'events': [
                                {'type': 'raised', 'at': '2020-03-02', 'recorded': '2020-03-15'},
                                {'type': 'Raised', 'at': '2020-03-03'}]}})
        self.assertEqual((answer['result']['kind'], answer['result']['visits'][0]['entered']),
                         ('between-partners', '2020-03-03'))

    def test_a_dispute_reports_a_time_that_occurred_twice(self):
        for time, is_doubled in (('01:30', True), ('01:30Z', False)):
            answer, = self.ask({'verb': 'dispute', 'policy': 'stockport', 'at': '2020-10-27', 'input': {
                'id': 'd-1', 'kind': 'between-partners', 'events': [{'type': 'raised', 'at': '2020-10-25T' + time}]}})
            self.assertEqual('doubled-hour' in [finding['code'] for finding in answer['findings']], is_doubled)

    def test_loading_keeps_what_the_policy_cannot_read(self):
        opened, = self.ask({'verb': 'record-open', 'policy': 'leeds', 'now': TIMES[0], 'kind': 'concern', 'input': {
            'present': 'neglect', 'absent': 'our-own-flag', 'facts': {'bruises': 'no', 'age': 'old'}}})
        facts, = opened['record']['events']
        self.assertEqual([facts[name] for name in ('neglect', 'our-own-flag', 'bruises', 'age')],
                         ['yes', 'no', 'no', 'old'])

    def test_an_empty_attendance_list_means_that_nobody_came(self):
        """A stored meeting has no list yet, and unknown is not absent."""
        head, common = {'body': 'executive', 'at': START}, {'verb': 'meeting', 'at': TIMES[0]}
        simple, record = self.ask({**common, 'policy': 'leeds', 'model': True, 'input': {**head, 'present': []}},
                                  {**common, 'input': stored('meeting', 'leeds', [{**head, 'type': 'opened'}])})
        self.assertEqual((simple['result']['quorate'], record['result']['quorate']), ('no', 'undetermined'))
        opened, = self.ask({'verb': 'record-open', 'policy': 'leeds', 'now': TIMES[0], 'kind': 'meeting',
                            'input': {**head, 'present': []}})
        loaded, = self.ask({**common, 'input': opened['record']})
        self.assertEqual((loaded['result']['quorate'], loaded['summary']), ('no', simple['summary']))

    def test_the_end_of_danger_on_the_same_day(self):
        start, end = 'immediate-danger', 'immediate-danger-ended'
        for events, danger in ((f'{start} 10, {end} 10', False), (f'{end} 10, {start} 10', True),
                               (f'{KNIFE} 10, {end} 10', False), (f'{KNIFE} 10, {start} 10, {end} 10', False),
                               (f'{start} 09, {start} 10, {end} 10', False),
                               (f'{start} 09, {KNIFE} 10, {end} 10', False),
                               (f'{start} 09, {end} 10, {start} 10', True), (f'{start} 09, {end} 10, {KNIFE} 10', True),
                               (f'{start} 09, {end} 09, {start} 10, {end} 10', False),
                               (f'{start} 09, {start} 10T08:00, {end} 10T09:00', False),
                               (f'{start} 09, {start} 10T00:00, {end} 10T09:00', False)):
            history = [{**event, 'type': 'note', 'text': KNIFE} if event['type'] == KNIFE else event
                       for event in awkward_cases.history(events)]
            record, = self.ask({'verb': 'assess', 'at': TIMES[2], 'input': stored('concern', 'england', history)})
            self.assertEqual((self.follow(events)['danger'], record['summary']['danger']), (danger, danger), events)

    def test_a_report_at_midnight_is_not_hidden_by_an_earlier_entry(self):
        risk = 'immediate-risk 09, immediate-risk-ended 10T09:00, immediate-risk 10T00:00'
        for verb, kind, events in (
                ('assess', 'concern', risk.replace('risk', 'danger')),
                ('assess', 'concern', 'overdose 09, seen-at-hospital 10T09:00, overdose 10T00:00'),
                ('review', 'incident', 'authority-aware 02, ' + risk), ('dispute', 'dispute', 'raised 02, ' + risk)):
            history = awkward_cases.history(events)
            if kind == 'dispute':
                history[0]['kind'] = 'between-practitioners'
            answer, = self.ask({'verb': verb, 'at': TIMES[0], 'input': stored(kind, 'leeds', history)})
            with self.subTest(events):
                self.assertTrue(answer['summary']['danger'])

    def test_loading_a_simple_file_keeps_its_midnight(self):
        common = {'policy': 'leeds', 'now': '2026-11-03T10:00'}
        file = {'date': START, 'events': {'taken-into-police-protection': START + 'T00:00'}}
        simple, opened = self.ask(
            {'verb': 'assess', 'policy': 'leeds', 'model': True, 'at': common['now'], 'input': file},
            {**common, 'verb': 'record-open', 'kind': 'concern', 'input': file})
        loaded, = self.ask({**common, 'verb': 'record-evaluate', 'input': opened['record']})
        self.assertEqual((simple['summary'], dates(simple)), (loaded['summary'], dates(loaded)))

    def follow(self, events, **more):
        return self.ask({'verb': 'journey', 'policy': 'england', 'at': TIMES[2],
                         'input': {'id': 'c-1', 'events': awkward_cases.history(events), **more}})[0]['summary']

    def test_a_journey_is_late_only_with_what_it_covers(self):
        for more, is_late in (({}, True), ({'holds': ['assessments']}, False)):
            steps = self.follow('referral-received 02, neglect 02', **more)['steps']
            self.assertTrue(all(step['checklist_id'] for step in steps))
            self.assertEqual('2026-11-03' in [step['due'] for step in steps], is_late)

    def test_an_assessment_from_before_a_journey_starts_does_not_hide_the_next(self):
        events = [{'type': 'referral-received', 'at': '2026-01-05'}, {'type': 'assessment-started', 'at': '2026-09-07'}]
        record = {'id': 'c-1', 'events': events, 'holds': ['assessments'], 'since': '2026-06-01'}
        answer, = self.ask({'verb': 'journey', 'policy': 'england', 'at': '2026-09-08', 'input': record})
        # 45 working days are nine weeks.
        self.assertEqual([step['due'] for step in answer['summary']['steps'] if step['due']], ['2026-11-09'])

    def test_finishing_older_work_does_not_answer_a_sign(self):
        for end in ('case-closed', 'no-further-action', 'initial-conference-held', 'assessment-completed'):
            found = self.follow(f'referral-received 02, referral-decided 03, abuse 10, {end} 11')
            urgency = 'today' if end in ('case-closed', 'no-further-action') else 'now'
            self.assertEqual((found['action'], found['urgency']), ('refer-today', urgency), end)
        for answer, action in (('referral-received', 'refer-today'), ('signs-of-harm-decided', 'none')):
            found = self.follow(f'referral-received 02, abuse 10, {answer} 11, case-closed 12')
            self.assertEqual(found['action'], action, answer)

    def test_danger_that_has_ended_is_a_sign_of_harm(self):
        for danger in ('immediate-danger', KNIFE):
            events = f'{danger} 10, immediate-danger-ended 11'
            self.assertEqual(self.follow(events)['action'], 'refer-today')
            self.assertTrue(self.follow(f'{events}, {danger} 11')['danger'])
        self.assertTrue(self.follow('overdose 10, immediate-danger-ended 11')['danger'])

    def test_the_conference_is_due_15_working_days_after_the_discussion(self):
        answer, = self.ask({'verb': 'assess', 'policy': 'leeds', 'model': True, 'at': TIMES[2], 'input': {
            'date': START, 'present': ['significant-harm'],
            'events': {'referral-received': START, 'strategy-discussion': '2026-11-03'}}})
        overdue = {name: due for name, state, due in dates(answer) if state == 'overdue'}
        self.assertEqual(overdue['initial-conference'], '2026-11-24')
        self.assertNotIn('referral-decision', overdue)

    def test_danger_in_the_text_of_an_event(self):
        answer, = self.ask({'verb': 'dispute', 'policy': 'leeds', 'model': True, 'at': TIMES[2], 'input': {
            'id': 'd-1', 'parties': ['school', 'local-authority'],
            'events': [{'type': 'raised', 'at': '2026-12-15', 'reason': KNIFE}]}})
        self.assertEqual((answer['summary']['danger'], answer['summary']['urgency']), (True, 'now'))

    def test_a_note_about_a_dispute_is_dated_from_today_and_gains_no_time(self):
        for note, entered in (('raised yesterday', '2026-11-19'), ('we disagree about neglect', '2026-11-30')):
            answer, = self.ask({'verb': 'dispute', 'policy': 'leeds', 'model': True, 'today': '2026-11-20',
                                'at': '2026-11-30', 'input': {'note': note}})
            self.assertEqual(answer['result']['visits'][0]['entered'], entered)

    def test_a_wrong_date_does_not_hide_a_fact(self):
        for more in ({'date': '2027-01-05'}, {'events': {'overdose': '2027-01-05'}}):
            answer, = self.ask({'verb': 'assess', 'policy': 'england', 'at': TIMES[2],
                                'input': {'present': ['overdose'], **more}})
            self.assertTrue(answer['summary']['danger'], more)

    def test_a_simple_file_keeps_its_own_limits(self):
        """A stored record has at most 10,000 events, and gives them the ids e1, e2 and so on."""
        events = [{'type': 'raised', 'at': START}, {'type': 'responded', 'at': START, 'id': 'e1'},
                  *[{'type': 'responded', 'at': START}] * 10000, {'type': 'immediate-risk', 'at': START}]
        answer, = self.ask({'verb': 'dispute', 'policy': 'leeds', 'model': True, 'at': TIMES[0],
                            'input': {'id': 'd-1', 'kind': 'between-practitioners', 'events': events}})
        self.assertTrue(answer['summary']['danger'])

    def test_policies_compare_a_stored_record_as_its_simple_file(self):
        """Cases that have only facts take a quicker path."""
        chance = random.Random(SEED)
        cases = [make_concern(chance) for _ in range(CASES)] + list(awkward_cases.concerns())
        cases += [({'present': [sign]}, [{'type': 'facts', 'at': START, sign: 'yes'}]) for sign in SIGNS]
        simple, records = self.ask(*(
            {'verb': 'policy-compare', 'first': 'leeds@2026-12-15', 'second': 'kent@2026-12-15', 'input': inputs}
            for inputs in ([{'id': 'c-1', **file} for file, _ in cases],
                           [stored('concern', 'stockport', events) for _, events in cases])))
        self.assertEqual(simple['cases'], records['cases'])
        self.assertGreater(simple['changed'], 0)


if __name__ == '__main__':
    unittest.main()
