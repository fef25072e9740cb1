# SPDX-License-Identifier: LGPL-2.1-or-later
"""Suggested dates in disagreements and reviews. Dates are counted by hand from the calendar."""
import json
import unittest

from command import CommandTest

HULL = 'kingston-upon-hull'
RAISED = {'type': 'raised', 'at': '2026-12-14'}
ESCALATED = {'type': 'escalated', 'at': '2026-12-16'}
NOTIFIED = {'type': 'notification-sent', 'at': '2026-12-14'}
ASKED = {'type': 'information-requested', 'at': '2026-12-15', 'agencies': ['police', 'school', 'health', 'GP']}
OVERLAY = '''safeguard-pack: 1
id: hull-own
overlays: kingston-upon-hull
in-force: {from: 2026-04-01}
sources: {own: {title: Our procedures}}
'''
OWN_PROCESS = OVERLAY + '''
timescales:
  managers-agree: {limit: 3 working days, starts: entered-managers, met-by: left-managers, cite: &own {document: own}}
escalation:
  ladders:
    between-practitioners:
      stages:
        - {id: workers, name: Worker to worker, holder: parties, leads-to: [managers], cite: *own}
        - {id: managers, name: Team managers, holder: parties, leads-to: [heads], clocks: [managers-agree], cite: *own}
        - {id: heads, name: Heads of service, holder: parties, leads-to: [board], cite: *own}
        - {id: board, name: The board, holder: parties, final: true, cite: *own}
      cite: *own
'''
LATER_DECISION = '''
timescales:
  referral-decision: {limit: 10 working days, starts: referral-received, met-by: referral-decided,
                      cite: {document: own}}
'''
OWN_STEP = OVERLAY + '''
timescales:
  agency-returns: {limit: 7 working days, starts: notification-sent, met-by: returns-complete, cite: {document: own}}
'''


def received(*agencies):
    return [{'type': 'information-received', 'at': '2026-12-17', 'by': agency} for agency in agencies]


def clock(answer, name):
    return next(one for one in answer['clocks'] if one['id'] == name)


class SuggestedDatesTest(CommandTest):
    def ask(self, verb, area, record, at, *options):
        return self.answer(verb, '--policy', area, '--at', at + 'T12:00', *(options or ['--model']), '-',
                           given=json.dumps({'id': 'r-1', **record}).encode())

    def dispute(self, area, events, at, *options, kind='between-practitioners'):
        return self.ask('dispute', area, {'kind': kind, 'events': events}, at, *options)

    def test_a_new_disagreement_has_a_date_and_keeps_its_urgency(self):
        for area in ('kingston-upon-hull', 'leeds', 'birmingham', 'manchester', 'stockport', 'salford'):
            for kind in ('between-practitioners', 'between-partners'):
                with self.subTest(area=area, kind=kind):
                    answer = self.dispute(area, [RAISED], '2026-12-14', kind=kind)
                    plain = self.dispute(area, [RAISED], '2026-12-14', '--lapsed', kind=kind)
                    self.assertTrue(any(step['due'] for step in answer['summary']['steps']))
                    self.assertEqual(answer['summary']['urgency'], plain['summary']['urgency'])

    def test_a_missed_suggestion_is_not_a_breach(self):
        answer = self.dispute('kingston-upon-hull', [RAISED, ESCALATED], '2026-12-24')
        stage = clock(answer, 'model-stage-2')
        self.assertEqual((stage['due'], stage['state'], stage['proposed'], stage['basis']),
                         ('2026-12-21', 'past-suggested', True, 'model'))
        self.assertEqual(answer['result']['breaches'], [])

    def test_a_suggestion_is_information_and_not_a_duty(self):
        for at, code in (('2026-12-17', 'clock-suggested'), ('2026-12-24', 'clock-past-suggested')):
            findings = self.dispute('kingston-upon-hull', [RAISED, ESCALATED], at)['findings']
            self.assertEqual({one['code']: one['severity'] for one in findings if one['code'].startswith('clock-')},
                             {'clock-suggestion-done': 'information', code: 'information'})

    def test_the_model_replaces_the_later_stages(self):
        for step in ({}, {'to': 'later-stages'}):
            answer = self.dispute('newcastle', [RAISED, {**ESCALATED, **step}], '2026-12-24')
            self.assertEqual(answer['result']['stage'], 'model-line-managers')
            self.assertEqual(clock(answer, 'model-between-practitioners-practitioners')['state'], 'met')

    def test_an_own_timescale_is_overdue(self):
        answer = self.dispute('kingston-upon-hull', [RAISED, ESCALATED], '2026-12-24',
                              '--model', '--packs', self.file('own.yaml', OWN_PROCESS))
        self.assertEqual(clock(answer, 'managers-agree')['state'], 'overdue')
        self.assertEqual((answer['summary']['basis'], answer['summary']['urgency']), ('local', 'today'))
        self.assertEqual(answer['summary']['headline'], 'Overdue: agree today, or escalate to stage 3 (Heads of '
                         'service). The deadline for stage 2 of 4 was Mon 21 Dec 2026, 3 working days ago.')

    def test_a_child_at_risk_needs_action_today(self):
        risk = {'type': 'at-risk', 'at': '2026-12-15'}
        for area in ('kingston-upon-hull', 'leeds'):
            summary = self.dispute(area, [RAISED, risk], '2026-12-15')['summary']
            self.assertEqual((summary['urgency'], summary['danger'], summary['steps'][0]['due']),
                             ('today', False, '2026-12-15'))
        ended = self.dispute('leeds', [RAISED, risk, {'type': 'at-risk-ended', 'at': '2026-12-16'}], '2026-12-16')
        self.assertFalse(ended['result']['at_risk'])
        danger = self.dispute('leeds', [RAISED, {**risk, 'type': 'child-at-risk'}], '2026-12-15')
        self.assertTrue(danger['summary']['danger'])

    def test_a_school_still_gets_the_process_for_practitioners(self):
        answer = self.ask('dispute', 'kingston-upon-hull',
                          {'parties': ['school', 'local-authority'], 'events': [RAISED]}, '2026-12-14')
        self.assertEqual(answer['result']['kind'], 'between-practitioners')

    def test_the_diary_lists_suggestions_apart(self):
        record = self.file('review.json', json.dumps({'id': 'r-1', 'events': [NOTIFIED, ASKED]}))
        words = ('diary', '--policy', 'hull', '--at', '2026-12-31T12:00', record)
        self.assertEqual([(one['clock'], one['basis'], one['overdue'])
                          for one in self.answer(*words, '--model')['entries'] if one['due'] == '2026-12-30'],
                         [('agency-returns', 'model', False)])
        self.assertRegex(self.text(*words), r'Suggested dates.*\n +Wed 30 Dec 2026')

    def test_missing_returns(self):
        events = [NOTIFIED, ASKED, *received('police', 'health')]
        for area in ('kingston-upon-hull', 'stockport'):
            answer = self.ask('review', area, {'events': events}, '2026-12-24')
            self.assertEqual(answer['result']['returns_missing'], ['school', 'GP'])
            self.assertEqual(clock(answer, 'rapid-review')['due'], '2027-01-07')
            answer = self.ask('review', area, {'events': events + received('school', 'GP')}, '2026-12-24')
            self.assertEqual(clock(answer, 'agency-returns')['state'], 'met')

    def test_an_overlay_replaces_one_step(self):
        answer = self.ask('review', 'kingston-upon-hull', {'events': [NOTIFIED, ASKED]}, '2026-12-24',
                          '--model', '--packs', self.file('own.yaml', OWN_STEP))
        returns = clock(answer, 'agency-returns')
        self.assertEqual((returns['due'], returns['state'], returns['basis']), ('2026-12-23', 'overdue', 'local'))
        self.assertEqual(clock(answer, 'rapid-review-meeting')['basis'], 'model')
        dates = [step['due'] for step in answer['summary']['steps']]
        self.assertEqual(dates[0], '2026-12-23')
        self.assertIn('2027-01-07', dates)

    def overlay(self, text):
        return '--model', '--packs', self.file('own.yaml', OVERLAY + text)

    def test_stages_in_a_map_can_have_any_id(self):
        options = self.overlay('''escalation:
  ladders:
    between-practitioners:
      stages:
        step1.1: {name: Talk, holder: parties, leads-to: [later-stages], cite: &own {document: own}}
        later-stages: {name: The rest, final: true, cite: *own}
''')
        answer = self.dispute(HULL, [RAISED, ESCALATED], '2026-12-16', *options)
        self.assertEqual([one['stage'] for one in answer['result']['visits']], ['step1.1', 'model-line-managers'])

    def test_older_names_still_end_an_immediate_risk(self):
        for name in ('risk-ended', 'Risk ended', 'at-risk-ended'):
            events = [{'type': kind, 'at': '2020-01-14'} for kind in ('raised', 'immediate-risk', name)]
            answer = self.dispute('stockport', events, '2020-01-15', '--no-model', kind='between-partners')
            self.assertFalse(answer['result']['immediate_risk'], name)
        events = [RAISED] + [{'type': kind, 'at': '2026-12-15'} for kind in ('at-risk', 'immediate-risk', 'risk-ended')]
        result = self.dispute(HULL, events, '2026-12-15')['result']
        self.assertEqual((result['immediate_risk'], result['at_risk']), (False, True))

    def test_the_model_keeps_the_usual_name_of_an_event(self):
        answer = self.dispute(HULL, [RAISED, {'type': 'final decision', 'at': '2026-12-15'}], '2026-12-15')
        self.assertTrue(answer['result']['closed'])

    def test_each_agency_has_its_own_return(self):
        schools = ['Oak Primary School', 'Elm Academy']
        for asked, senders, missing, unmatched in (
                (schools + ['GP', 'health visitor', 'midwife'], ['Elm Academy', 'midwife'],
                 ['Oak Primary School', 'GP', 'health visitor'], []),
                (['Oak school', 'Elm school'], ['elm school'], ['Oak school'], []),
                (['school', 'school'], ['Elm Academy', 'Elm Academy'], ['school'], []),
                (['health', 'social care'], ['ICB', 'council'], [], []),
                (schools, ['school', 'police'], schools, ['school', 'police']),
                (['midwife', 'Elm Academy'], ['health visitor', 'Ash Academy'], ['midwife', 'Elm Academy'],
                 ['health visitor', 'Ash Academy'])):
            request = {**ASKED, 'agencies': asked}
            events = [NOTIFIED, request, {**request, 'at': '2026-12-16'}, *received(*senders)]
            result = self.ask('review', HULL, {'events': events}, '2026-12-24')['result']
            self.assertEqual((result['returns_requested'], result['returns_missing'], result['returns_unmatched']),
                             (asked, missing, unmatched))

    def test_a_return_that_is_not_counted_has_a_notice(self):
        answers = [self.ask('review', HULL, {'events': [NOTIFIED, ASKED, *more]}, '2026-12-24')
                   for more in ([], received('probation'), [{'type': 'information-received', 'at': '2026-12-17'}])]
        counts = [len(answer['summary']['notices']) for answer in answers]
        self.assertEqual(counts[1:], [counts[0] + 1] * 2)

    def test_a_note_can_say_that_the_child_is_at_risk(self):
        for words, at_risk in (('child is at risk', True), ('we think she is not safe', True),
                               ('they say not at risk and we say at serious risk', True),
                               ('child is not at risk', False), ('the project is at risk', False)):
            answer = self.answer('dispute', '--policy', HULL, '--model', f'school disagrees with social care, {words}')
            self.assertEqual(answer['result']['at_risk'], at_risk, words)
            self.assertEqual('the child is at risk' in answer['summary']['headline'], at_risk, words)

    def test_a_risk_is_never_sent_down_a_stage(self):
        for to, who in (('team managers', 'the senior managers'), ('head of service', 'the senior managers'),
                        ('stage 4', 'the delegated safeguarding partners')):
            events = [RAISED, {**ESCALATED, 'to': to}, {'type': 'at-risk', 'at': '2026-12-17'}]
            steps = self.dispute(HULL, events, '2026-12-17')['summary']['steps']
            self.assertEqual([step['who'] for step in steps[:2] if step['checklist_id'] == 'at-risk'], [who])

    def test_people_do_not_see_the_ids_of_model_stages(self):
        for to in ('line mangers', 'nobody', 'stage 2'):
            record = {'id': 'd', 'kind': 'between-practitioners', 'events': [RAISED, {**ESCALATED, 'to': to}]}
            _, out, err = self.run_command('dispute', '--policy', HULL, '--at', '2026-12-17', '--explain',
                                           self.file('d.json', json.dumps(record)))
            self.assertIn('The line managers', ' '.join((out + err).split()))
            self.assertNotRegex(out + err, 'model[- ](line|senior)')

    def test_a_step_is_not_shown_after_the_review(self):
        options = '--model', '--packs', self.file('own.yaml', OWN_STEP.replace('7 working', '40 working'))
        summary = self.ask('review', HULL, {'events': [NOTIFIED, ASKED]}, '2026-12-24', *options)['summary']
        self.assertNotIn('Feb', json.dumps(summary))
        self.assertIn('The date for them is Thu 7 Jan 2027', json.dumps(summary))

    def test_a_later_local_limit_is_not_credited_to_the_law(self):
        edition = OVERLAY.replace('overlays:', 'builds-on: [england]\narea:') + LATER_DECISION
        options = '--model', '--packs', self.file('own.yaml', edition)
        summary = self.ask('assess', HULL, {'present': ['neglect']}, '2026-12-14', *options)['summary']
        self.assertIn("due date is from Kingston upon Hull's arrangements", summary['rule'])
        self.assertTrue(any('15 Dec 2026' in notice for notice in summary['notices']))

    def test_an_overlay_does_not_delay_the_advice(self):
        summary = self.ask('assess', HULL, {'present': ['neglect']}, '2026-12-14',
                           *self.overlay(LATER_DECISION))['summary']
        self.assertIn('2026-12-15', [step['due'] for step in summary['steps']])

    def test_a_disagreement_raised_before_adoption_gives_the_date(self):
        overlay = OVERLAY.replace('2026-04-01', '2026-12-15') + 'adopts: {model: 2026, by: the executive}'
        summary = self.dispute(HULL, [RAISED], '2026-12-16', '--model', '--packs',
                               self.file('own.yaml', overlay))['summary']
        self.assertEqual(summary['basis'], 'model')
        self.assertIn('15 Dec 2026', summary['rule'])
        self.assertNotIn('does not include', json.dumps(summary))

    def test_the_response_to_a_death_is_guidance(self):
        summary = self.ask('incident', HULL, {'present': ['child-died']}, '2026-12-14')['summary']
        self.assertEqual(summary['basis'], 'guidance')


if __name__ == '__main__':
    unittest.main()
