# SPDX-License-Identifier: LGPL-2.1-or-later
"""For the lists in src/packs/defaults, an input in which each item decides the answer. ask_lists.py covers the rest."""
import functools
import json
import re
import tempfile
import unittest
from pathlib import Path

import safeguard
from ask_cases import COUNCIL, SCHOOL, Case
from ask_lists import OVERLAY
from case import parse_fields

TODAY = '2026-12-01'
APPROVED = 'approved-by=team_manager reason=Agreed'
ACTION = 'action-agreed action=A1 what=Recruit owner=police due=2027-02-01'
INCIDENT = 'authority-aware at=2026-11-02; facts at=2026-11-02 child-seriously-harmed abuse in-area'
DISPUTE = 'raised by=school'
DANGER = 'The_child_is_not_breathing.'
HARM = 'His_father_punched_him.'


@functools.cache
def open_area(council='kent', now=TODAY):
    return safeguard.Area.open(council, now=now)


def overlaid(rules):
    """An empty case, in an area whose overlay has these rules."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, 'ours.yaml')
        path.write_text(json.dumps(OVERLAY | {'needs-library': '1.7'} | rules), encoding='utf-8')
        return Case('rutland', (path,))


def play(*moves):
    return Case().then(*moves)


def report(sign):
    return f'observed indicators={sign}' if '/' in sign else f'facts {sign}'


def make(kind, *moves, id='r1', area=None):
    """A record of any kind, from events that are written as the moves of a case."""
    record = (area or open_area()).create(kind, id)
    for event, *words in filter(None, map(str.split, ';'.join(moves).split(';'))):
        record.add(event, parse_fields(words))
    return record


def stored(record):
    return json.loads(record.to_json())


def last_event(record):
    return stored(record)['events'][-1]


def renamed(record, event):
    """The record as another program could store it, with another name for its last event."""
    data = stored(record)
    data['events'][-1]['type'] = event
    return record.area.load(data)


def ask(request, record, **keys):
    return safeguard.Door().ask(request, policy='kent', now=TODAY, input=stored(record), **keys)


class TableTest(unittest.TestCase):
    def check(self, answer, table):
        """The table gives each expected answer, and the inputs that should get it as a list or as words."""
        for expected, inputs in table.items():
            for given in inputs.split() if isinstance(inputs, str) else inputs:
                with self.subTest(given):
                    self.assertEqual(answer(given), expected)


def update(source, relation='same-child', ours=''):
    """Updates the council's record, and returns what happens to each of the source's entries."""
    rows = make('concern', COUNCIL, ours, id='ours').update_from(source, relation).rows
    return [row['why'] or row['outcome'] for row in rows]


class Links(TableTest):
    def test_reports_and_endings_arrive(self):
        self.check(lambda event: 'added' in update(renamed(make('concern', 'child-seen'), event)), {
            True: '''immediate-danger went-missing allegation-known allegation-against-staff abuse-suspected
                     immediate-danger-ended child-found-or-returned''',
            False: 'child-seen'})

    def test_an_ending_cannot_end_our_work(self):
        for ours, ending in (
                ('overdose', 'facts seen-at-hospital'), ('went-missing', 'facts child-back'),
                ('non-mobile-baby-with-bruise', 'facts seen-by-childrens-doctor'),
                ('went-missing', 'child-found-or-returned'), ('immediate-danger', 'immediate-danger-ended'),
                ('child-in-need-plan-began', 'facts child-died'), ('child-in-need-plan-began', 'child-death-known')):
            with self.subTest(ending):
                self.assertIn('would-end-work', update(make('concern', ending), ours=ours))

    def test_only_signs_arrive_with_a_report(self):
        def arrives(fact):
            ours = make('concern', COUNCIL, id='ours')
            ours.update_from(make('concern', f'facts neglect {fact}'), 'same-child')
            report, = (event for event in stored(ours)['events'] if 'neglect' in event)
            return fact.partition('=')[0] in report
        self.check(arrives, {
            True: 'bullying',
            False: '''protective-factor good-progress single-need-met-by-universal request-for-information
                      lives-in-another-area child-protection-plan looked-after unborn-child death-expected
                      outside-england age=9 reporter=teacher'''})

    def test_work_that_a_status_starts_is_listed(self):
        self.check(lambda fact: 'open-work' in update(make('concern', f'{COUNCIL} child-died {fact}')),
                   {True: 'child-protection-plan looked-after unborn-child', False: 'good-progress'})

    def test_an_emergency_that_only_we_have_ended_is_listed(self):
        for sign, ending in (('immediate-danger', 'immediate-danger-ended'), ('suicidal', 'seen-at-hospital'),
                             ('non-mobile-baby-with-bruise', 'seen-by-childrens-doctor'),
                             ('goes-missing', 'child-found-or-returned')):
            with self.subTest(sign):
                source, ours = make('concern', f'facts {sign}'), make('concern', COUNCIL, id='ours')
                self.assertEqual([row['outcome'] for row in ours.update_from(source, 'same-child').rows], ['added'])
                ours.add(ending)
                self.assertIn('open-work', [row['why'] for row in ours.update_from(source, 'same-child').rows])

    def test_a_report_from_a_closed_case_does_not_arrive(self):
        opening = f'{COUNCIL} additional-need; contact-received'
        self.check(lambda event: 'added' in update(make('concern', opening, f'{event} {APPROVED}')),
                   {False: 'case-closed no-further-action', True: 'child-in-need-plan-began'})

    def test_harm_to_a_sibling_arrives_or_is_listed(self):
        def outcome(sign):
            return update(make('concern', f'{report(sign)} record-keeper=social-worker'), 'sibling')[0]
        self.check(outcome, {
            'added': 'forced-marriage harmful-practice person-posing-a-risk child-told discipline/keeps-smacking',
            'open-work': '''modern-slavery harm-of-long-ago access-refused nobody-to-care child-protection-plan
                            child-died emergency-protection-order''',
            'left': 'bullying'})

    def test_a_siblings_event_under_another_name_arrives(self):
        self.assertEqual(update(renamed(make('concern', 'child-seen'), 'harm-suspected'), 'sibling'), ['added'])

    def test_a_siblings_protection_work_is_listed(self):
        self.check(lambda moves: 'open-work' in update(make('concern', COUNCIL, moves), 'sibling'), {
            True: ['became-looked-after; section-47-enquiry-started', 'child-protection-plan-began',
                   'section-47-enquiry-started; section-47-enquiry-completed', 'child-death-known'],
            False: ['child-in-need-plan-began']})

    def test_a_process_completes_its_duty(self):
        for area, moves, duty in (
                (open_area(), 'opened process=scrutiny; scrutiny-reported', 'independent-scrutiny'),
                (open_area('stockport', '2020-01-13'), 'opened process=front-line-visit; visit-made',
                 'front-line-visits')):
            with self.subTest(duty):
                partnership = make('partnership', 'opened', id='ours', area=area)
                partnership.update_from(make('process', moves, area=area))
                self.assertEqual(last_event(partnership).get('duty'), duty)

    def test_a_fund_learns_that_a_review_has_ended(self):
        def latest(moves):
            fund = make('fund', 'review-started review=r1', id='ours')
            fund.update_from(make('incident', INCIDENT, moves))
            return last_event(fund)['type']
        self.check(latest, {
            'review-ended': ['local-review-published', 'learning-review-completed', 'review-closed reason=Agreed'],
            'review-started': ['review-closed reason=Agreed; reopened reason=Agreed',
                               'learning-review-completed; local-review-decided',
                               'local-review-published; learning-review-decided']})


def without_readings(record):
    """Evaluates the record as it would have been stored before version 1.6."""
    data = stored(record)
    for event in data['events']:
        event.pop('text-read', None)
    return record.area.load(data).evaluate()


def warns_of_danger(result):
    return any('may describe immediate danger' in notice for notice in result.summary.safety_notices)


class Text(TableTest):
    def test_a_title_in_a_label_is_not_harm(self):
        """These are the labels that only a pack's own events have, or that the snapshot cannot tell from prose."""
        labels = 'about agency audience board boards lead-practitioner of place recipient reviewer topic who'.split()
        fields = {name: {'name': name, 'type': 'text'} for name in [*labels, 'details']}
        record = overlaid({'casework': {'events': {'ours': {'fields': fields}}}}).record
        record.add('ours', dict.fromkeys(fields, 'Sexual abuse'))
        self.check(last_event(record)['text-read'].get, {'routine': labels, 'harm': ['details']})

    def test_unrecognised_words_about_business_raise_no_check(self):
        text = 'Accrual_reversed'
        self.check(lambda moves: 'harm' not in last_event(make(*moves))['text-read'].values(), {
            True: [('fund', f'pledged from=police pence=100 note={text}'),
                   ('fund', f'received from=police pence=100 purpose={text}'), ('fund', f'{ACTION} reason={text}'),
                   ('fund', f'review-started review={text}'), ('risk', f'raised what={text}')],
            False: [('concern', f'child-seen reason={text}')]})

    def test_a_judgement_recounts_known_harm(self):
        def is_checked(moves):
            checklist = make('concern', f'{moves} reason={HARM}').evaluate().checklist
            return any(item.id.startswith('check-for-harm/') and item.state == 'due' for item in checklist)

        judgement = 'judgement duty=early-help by=social_worker'
        self.check(is_checked, {False: [f'facts abuse; {judgement}'], True: [judgement, 'facts abuse; child-seen']})

    def test_the_end_of_danger_answers_a_check(self):
        for kind, moves, ending in (
                ('concern', f'child-seen reason={DANGER}', 'immediate-danger-ended'),
                ('dispute', f'{DISPUTE} wanted={DANGER}', 'immediate-risk-ended'),
                ('dispute', f'{DISPUTE} wanted={DANGER}', 'risk-ended')):
            with self.subTest(ending):
                self.assertEqual(make(kind, moves).evaluate().summary.urgency, 'now')
                ended = renamed(make(kind, moves, 'child-seen' if kind == 'concern' else 'acknowledged'), ending)
                self.assertNotEqual(ended.evaluate().summary.urgency, 'now')

    def test_an_older_decision_can_recount_the_incident_without_a_date(self):
        self.check(lambda event: warns_of_danger(without_readings(make(
            'incident', INCIDENT, f'{event} reason=The_child_was_unconscious_and_not_breathing.', 'facts-gathered'))), {
                False: '''criteria-met criteria-not-met notification-sent local-review-decided learning-review-decided
                          no-review-decided''',
                True: 'rapid-review-convened'})

    def test_an_adults_age_in_a_note_is_not_the_childs(self):
        self.check(lambda age: 'age' in last_event(make('concern', f'note text=She_is_{age}_years_old.'))['reading'],
                   {True: [17], False: [18]})


def choices(record, event, field):
    return {choice['enum'][0]: choice['title'] for choice in record.describe(event)['properties'][field]['oneOf']}


class Forms(TableTest):
    def test_an_open_audit_groups_its_events(self):
        stages = ask('record-describe', make('audit', 'opened under=section-11'))['stages']
        self.assertEqual([[event['type'] for event in stage['events']] for stage in stages[:2]],
                         [['opened', 'return-requested', 'reminder-sent', 'return-received', 'excused'],
                          ['evidence-requested', 'evidence-received', 'moderated', 'signed-off']])

    def test_a_recorded_event_is_not_named_by_an_instruction(self):
        stages = ask('record-describe', make('incident'))['stages']
        labels = {event['type']: event['done_label'] for stage in stages for event in stage['events']}
        self.assertEqual((labels['note'], labels['note-reviewed']), ('Note', 'Note checked'))

    def test_an_event_about_an_action_can_choose_one_that_has_ended(self):
        record = make('concern', ACTION, 'action-dropped action=A1 reason=Agreed')
        self.check(lambda event: choices(record, event, 'action')['A1'], {
            'Tue 1 Dec 2026: action agreed, A1, Recruit':
                'action-changed action-completed action-dropped action-moderated action-signed-off'})

    def test_a_choice_of_money_says_who_gave_it_and_why(self):
        record = make('fund', 'received from=police heading=police-contribution pence=100 purpose=Training')
        self.assertEqual(choices(record, 'corrected', 'entry'),
                         {'e1': 'Tue 1 Dec 2026: received, £1, police, police-contribution, Training'})

    def test_a_step_can_be_any_item_on_the_checklist(self):
        record = make('concern', COUNCIL, 'referral-received; referral-decided')
        done = next(item.id for item in record.evaluate().checklist if item.done)
        self.check(lambda event: done in json.dumps(record.describe(event)), {True: 'step-done step-reopened'})

    def test_a_childs_form_has_no_facts_about_the_partnership(self):
        names = make('concern').describe('facts')['properties']
        self.assertIn('neglect', names)
        self.assertEqual([name for name in names if re.search('^covers-|-partner$|-leads$|scrutineer', name)], [])


class Outcomes(unittest.TestCase):
    def test_a_task_offers_each_way_that_it_can_turn_out(self):
        for kind, moves, expected in (
                ('concern', f'{COUNCIL}; went-missing; child-found-or-returned; child-in-need-plan-began',
                 'return-home-interview-held visit-attempted return-home-interview-declined'),
                ('concern', f'{COUNCIL}; became-looked-after placement-type=parent-before-assessment; '
                 'step-done step=assess-parent', 'step-done placement-made'),
                ('incident', f'{INCIDENT}; notification-sent; rapid-review-convened; rapid-review-sent',
                 'local-review-decided learning-review-decided no-review-decided'),
                ('dispute', f'{DISPUTE} at=2026-10-01', 'escalated responded resolved')):
            with self.subTest(expected):
                tasks = ask('record-evaluate', make(kind, moves), with_checklist=True)['outcomes']
                self.assertIn(expected, [' '.join(one['act'] for one in outcomes) for outcomes in tasks.values()])


class Documents(unittest.TestCase):
    def check(self, record, name, heading, expected):
        """The section under this heading shows each of the values, in order."""
        to = next(document.to for document in record.evaluate().documents if document.name == name)
        section = record.document(name, 'html', to).decode().partition(f'>{heading}</h2>')[2].partition('<h2')[0]
        self.assertRegex(re.sub(r'(<[^>]*>|\s)+', ' ', section), '.*'.join(expected))

    def test_action_plan(self):
        record = make('partnership', 'opened', f'{ACTION} priority=High', 'action-completed action=A1 evidence=Advert')
        self.check(record, 'action-plan', 'Actions',
                   ['A1', 'Recruit', 'police', '1 Feb 2027', 'Completed', 'Advert', 'High'])

    def test_subgroup_report(self):
        record = make('partnership', 'opened', 'subgroup-reported group=Training progress=Good meetings=37 on-track')
        self.check(record, 'subgroup-report', 'About this report', ['1 Dec 2026', '37', 'yes'])

    def test_early_help_plan(self):
        record = make('process', 'opened process=early-help',
                      'early-help-assessed needs=Routines lead-practitioner=Nurse family-agrees',
                      'early-help-planned goals=Sleep review-on=2027-01-15', ACTION)
        self.check(record, 'early-help-plan', 'About this plan', ['Nurse', 'yes', '15 Jan 2027'])
        self.check(record, 'early-help-plan', 'Who will do what', ['Recruit', 'police', '1 Feb 2027', 'Open'])


class Cases(TableTest):
    def test_an_age_that_cannot_be_the_childs_is_not_used(self):
        plan = 'child-in-need-plan-began; facts age=15'
        self.check(lambda moves: 'so it is not used' in play(COUNCIL, moves).result.to_json(), {
            True: [f'facts unborn-child; {plan}', f'facts expected-birth=2025-05-20; {plan}',
                   'facts non-mobile-baby-with-bruise; facts age=19', 'facts age=19; facts expected-birth=2025-05-20'],
            False: [plan, 'facts age=19']})

    def test_no_danger_and_no_harm_completes_finding_out_about_a_child_with_no_needs(self):
        def is_done(fact):
            case = play(f'{SCHOOL} good-progress', f'facts {fact}', 'facts immediate-danger=no signs-of-harm=no')
            return tuple(bool(item.done) for item in case.result.checklist if item.id.startswith('find-out'))
        self.check(is_done, {
            (True,): '''good-progress single-need-met-by-universal protective-factor home-educated in-area
                        normally-resident-here lives-in-another-area''',
            (False,): 'in-custody'})

    def test_a_transfer_counts_from_the_departure_unless_the_case_has_moved_on(self):
        def handover_start(moves):
            case = play(COUNCIL, 'child-protection-plan-began; wait 1', moves, 'wait 7; move leeds')
            task, = (task for task in case.view.tasks if task.step == 'handover-in')
            return {'e3': 'departure', case.last_id: 'transfer'}.get(task.started_by)
        self.check(handover_start, {
            'departure': 'transferred-out other-area-told taken-over-elsewhere',
            'transfer': ['child-seen', 'other-area-told; referral-received', 'other-area-told; transferred-in',
                         f'other-area-told; case-closed {APPROVED}', 'conference-held-elsewhere; move devon']})

    def test_a_lesser_sign_of_a_known_kind_is_not_a_new_need(self):
        def is_new(signs):
            case = play(COUNCIL, f'observed indicators={signs[0]}', 'child-in-need-plan-began', f'facts {signs[1]}')
            return f'consider-need@{case.last_id}' in case.view.ids
        self.check(is_new, {
            False: [('adult-mental-health/suicidal-thoughts', 'mental-health-problems-in-the-family'),
                    ('adult-disability/dying', 'learning-disability-in-the-family')],
            True: [('adult-disability/dying', 'mental-health-problems-in-the-family')]})

    def test_emergency_protection_during_an_enquiry_is_not_new_harm(self):
        enquiry = play(f'{COUNCIL} sexual-abuse; strategy-discussion; wait 1')
        self.check(lambda fact: 'strategy-discussion' in enquiry.then(f'facts {fact}').view.steps,
                   {False: 'in-police-protection emergency-protection-order', True: 'non-accidental-injury'})

    def test_an_injury_to_a_baby_calls_for_legal_advice(self):
        def has_advice(sign):
            checklist = play(f'{COUNCIL} age=0', report(sign)).result.checklist
            return any(item.id.startswith('strategy-discussion/legal') for item in checklist)
        self.check(has_advice, {
            True: '''non-mobile-baby-with-bruise injuries/non-mobile-baby discipline/leaves-a-mark
                     discipline/object-or-blow discipline/baby-hit''',
            False: 'sexual-abuse'})

    def test_a_tick_under_a_steps_former_name_completes_it(self):
        for moves, step, names in (
                (f'{COUNCIL}; child-in-need-plan-began; facts domestic-abuse', 'decide-on-harm',
                 'backdated-report consider-new-discussion'),
                (f'{SCHOOL}; note text=She_seemed_quiet. new-concern', 'second-opinion',
                 'write-down tell-lead decide-response review-after-closure')):
            case = play(moves)
            data = stored(case.then(f'tick {step}').record)

            def is_done(name):
                data['events'][-1]['step'] = f'{name}@{case.last_id}'
                checklist = case.record.area.load(data).evaluate().checklist
                return next(bool(item.done) for item in checklist if item.id == f'{step}@{case.last_id}')
            self.check(is_done, {True: names, False: 'helpline'})

    def test_an_overlays_condition_can_use_a_library_field(self):
        steps = {f'ours-{field}': {'starts': [{'gives': field}], 'do': 'Tell the team.', 'who': 'social worker'}
                 for field in ('by', 'to', 'reporter')}
        case = overlaid({'casework': {'steps': steps}})
        for move, expected in ('child-seen by=police', 'ours-by'), ('facts reporter=teacher', 'ours-reporter'):
            self.assertEqual(case.then(move).view.steps & steps.keys(), {expected})
        arrived = case.record.area.transfer(play(COUNCIL, 'child-in-need-plan-began').record)
        self.assertIn('ours-to@e3', [item.id for item in arrived.evaluate().checklist])

    def test_an_assessment_ends_a_packs_step_that_has_no_id(self):
        step = {'do': 'Ask about counselling.', 'who': 'social worker', 'by': 'today'}
        rule = {'when': 'bereaved', 'steps': [step], 'cite': {'document': 'working-together'}}
        case = overlaid({'thresholds': {'beside-any-duty': [rule]}}).then(f'{COUNCIL} bereaved')
        self.check(lambda event: any(name.startswith('step-') for name in case.then(event).view.steps),
                   {False: 'assessment-completed', True: 'referral-received'})

    def test_a_pack_can_word_a_handover_through_any_of_its_findings(self):
        for findings in (('plan-from-elsewhere', 'moved-out-with-a-plan'),
                         ('moved-in-with-a-plan', 'moved-with-work-open')):
            case = overlaid({'record-steps': {'concern': {name: {'headline': f'Do {name}'} for name in findings}}})
            for name, moves in zip(findings, ('transferred-in', 'transferred-out')):
                with self.subTest(name):
                    summary = case.then(COUNCIL, 'child-in-need-plan-began', moves).result.summary
                    self.assertIn(f'Do {name}', summary.headline)


if __name__ == '__main__':
    unittest.main()
