# SPDX-License-Identifier: LGPL-2.1-or-later
"""A summary gives the main answer, names late work and asks nothing that was answered."""
import itertools
import json
import unittest

from safeguard import Area

PARTNERS = {'local_authority': 'yes', 'health': 'yes', 'police': 'yes'}
SAFE = {'immediate_danger': False, 'signs_of_harm': False}
STATUSES = 'looked_after', 'child_protection_plan'


def start(kind, today, area='rutland'):
    return Area.open(area, now=f'{today}T12:00').create(kind, 'r1')


def read(record):
    return json.loads(record.evaluate().to_json())['summary']


def list_open(record):
    return {item.id.partition('@')[0]: item for item in record.evaluate().checklist if item.state in ('due', 'overdue')}


def get_main_row(record):
    return next(((row['name'], row['text']) for row in read(record)['rows'] if row.get('main')), None)


class Cases(unittest.TestCase):
    def start(self, today, at, **facts):
        case = start('concern', today)
        case.add('facts', at=at, **{'record_keeper': 'social-worker', 'age': 12, **facts})
        return case

    def test_a_visit_leaves_a_late_review_overdue(self):
        case = self.start('2026-11-20', '2026-10-05')
        case.add('became-looked-after', at='2026-10-05', placement_type='other')
        case.add('looked-after-child-visited', at='2026-11-12')
        case.add('child-seen', at='2026-11-16')
        self.assertEqual(list_open(case)['looked-after-first-review'].state, 'overdue')
        self.assertEqual(get_main_row(case),
                         ('stage', 'Looked after since Mon 5 Oct 2026. Last recorded visit: Thu 12 Nov 2026.'))

    def test_a_child_who_moves_in_is_not_screened(self):
        for facts in {}, {'child_protection_plan': True}:
            before = self.start('2026-10-16', '2026-10-12', **facts)
            before.add('transferred-in', at='2026-10-12')
            after = self.start('2026-10-16', '2026-10-12')
            after.add('transferred-in', at='2026-10-12')
            after.add('facts', at='2026-10-12', age=12, **facts)
            for case in before, after:
                self.assertIn('transfer-in-conference', list_open(case))
                self.assertFalse({'find-out', 'decide-response'} & set(list_open(case)))
                self.assertEqual(get_main_row(case), ('stage', 'Moved in from another area on Mon 12 Oct 2026.'))
                self.assertFalse([step for step in read(case)['steps'] if 'discussion' in step['checklist_id']])

    def test_a_social_worker_decides_nothing_for_a_status_alone(self):
        for status, task in ('looked_after', 'ask-when-care-began'), ('child_protection_plan', 'ask-when-plan-began'):
            case = self.start('2026-11-16', '2026-11-16', **{status: True})
            self.assertNotIn('decide-response', list_open(case))
            case.add('facts', **SAFE)
            self.assertEqual([step['checklist_id'] for step in read(case)['steps']], [f'{task}@e1'])
            for event, fields in ('facts', {'young_carer': True}), ('note', {'text': 'Her mother rang today'}):
                case = self.start('2026-11-16', '2026-11-16', **{status: True}, **SAFE)
                case.add(event, **fields)
                self.assertIn('decide-response', list_open(case))
        self.assertIn('decide-response', list_open(self.start('2026-11-16', '2026-11-16', in_area=True)))

    def assert_decision_is_for_today(self, case):
        self.assertIn('today', [item.urgency for item in case.evaluate().checklist
                                if item.id.startswith('decide-response@') and item.state == 'due'])

    def test_a_later_status_leaves_the_decision_on_an_earlier_report(self):
        for status, report in itertools.product(STATUSES, ({'reporter': 'teacher'}, {'in_area': True})):
            with self.subTest(status=status, report=report):
                case = self.start('2026-11-16', '2026-11-16', **report)
                case.add('facts', **{status: True})
                case.add('facts', **SAFE)
                self.assert_decision_is_for_today(case)

    def test_a_status_that_is_withdrawn_leaves_the_decision(self):
        for status, answer in itertools.product(STATUSES, ('no', 'unknown')):
            with self.subTest(status=status, answer=answer):
                case = self.start('2026-11-17', '2026-11-16', **{status: True})
                case.add('facts', **{status: answer})
                self.assert_decision_is_for_today(case)

    def test_a_status_from_another_agency_or_area_needs_a_decision(self):
        sources = {'reporter': 'police'}, {'normally_resident_here': False}, {'lives_in_another_area': True}
        for status, source in itertools.product(STATUSES, sources):
            with self.subTest(status=status, source=source):
                self.assert_decision_is_for_today(self.start('2026-11-16', '2026-11-16', **{status: True}, **source))
                case = self.start('2026-11-16', '2026-10-19', **{status: True}, **SAFE)
                case.add('facts', **{status: True}, **source)
                self.assert_decision_is_for_today(case)
        for status in STATUSES:
            case = self.start('2026-11-16', '2026-11-16', **{status: True}, reporter='social-worker')
            self.assertNotIn('decide-response', list_open(case))

    def test_the_reason_names_a_status(self):
        for status, words in zip(STATUSES, ('looked after', 'child protection plan')):
            why = read(self.start('2026-11-16', '2026-11-16', **{status: True}, **SAFE))['why']
            self.assertIn(words, why)
            self.assertNotIn('Concern reported', why)

    def test_a_visit_that_the_headline_asks_for_is_a_task(self):
        area = Area.open('leeds', now='2027-01-08T12:00')
        case = area.create('concern', 'c1')
        for event, day in ('referral-received', 26), ('referral-decided', 27), ('child-seen', 29):
            case.add(event, at=f'2026-10-{day}')
        visit = list_open(case)['assessment/see-again']
        self.assertEqual((visit.act, visit.urgency), ('child-seen', 'today'))
        self.assertEqual([row['state'] for row in area.list_due([case]) if row['checklist_id'] == visit.id], ['today'])
        case.add('child-seen')
        self.assertNotIn('assessment/see-again', list_open(case))
        self.assertNotIn('See the child', read(case)['headline'])

    def test_nobody_is_asked_whether_to_hold_a_discussion_that_is_needed(self):
        case = self.start('2026-11-17', '2026-11-16', neglect=True)
        self.assertEqual(list_open(case)['decide-on-harm'].urgency, 'today')
        case.add('facts', unexplained_injury=True)
        steps = {step['checklist_id'].partition('@')[0] for step in read(case)['steps']}
        self.assertEqual(steps & {'strategy-discussion', 'decide-on-harm'}, {'strategy-discussion'})

    def test_a_child_is_to_be_seen_only_once(self):
        case = self.start('2026-12-12', '2026-10-27', young_carer=True)
        case.add('referral-received', at='2026-10-27')
        case.add('referral-decided', at='2026-10-28')
        steps = {step['checklist_id'].partition('@')[0] for step in read(case)['steps']}
        self.assertEqual(steps & {'see-child', 'assessment/prepare'}, {'assessment/prepare'})

    def test_the_first_step_adds_to_the_headline_without_repeating_it(self):
        area = Area.open('rutland', now='2026-11-16T12:00')
        case = area.create('concern', 'c1')
        case.add('facts', record_keeper='safeguarding-lead', age=12, child_protection_plan=True)
        text, task = str(case.evaluate().summary), "Update the child's social worker"
        self.assertEqual(text.count(task), 1)
        self.assertIn(read(case)['steps'][0]['after_headline'], text)
        self.assertEqual([(row['state'], task in row['name']) for row in area.list_due([case])],
                         [('urgent', False), ('today', True)])

    def test_a_step_that_the_headline_does_not_ask_for_is_given_in_full(self):
        case = self.start('2026-11-16', '2026-11-16', record_keeper='teacher', suicidal=True, significant_harm=True)
        first = read(case)['steps'][0]
        self.assertEqual(first['checklist_id'], 'get-medical-help@e1')
        self.assertIn(first['do'], str(case.evaluate().summary))

    def test_routine_advice_gives_way_to_national_dates(self):
        case = self.start('2026-10-18', '2026-10-13')
        for event in 'referral-received', 'strategy-discussion', 'child-seen':
            case.add(event, at='2026-10-13')
        case.add('initial-conference-held', at='2026-10-16', plan=True)
        steps = read(case)['steps']
        self.assertEqual([step['due'] for step in steps if step.get('hidden')], [None])
        self.assertEqual(sum(step['due'] is None for step in steps if not step.get('hidden')), 1)

    def test_a_visit_in_an_enquiry_is_asked_for_once(self):
        case = self.start('2026-11-16', '2026-11-16')
        for event in 'referral-received', 'strategy-discussion':
            case.add(event)
        self.assertEqual(str(case.evaluate().summary).count('See the child'), 1)

    def test_a_binding_date_is_the_only_timescale_in_its_step(self):
        case = self.start('2027-01-08', '2027-01-06')
        case.add('became-looked-after', at='2027-01-06', placement_type='other')
        plan = list_open(case)['care-plan']
        self.assertEqual((str(plan.due), plan.suggested), ('2027-01-20', False))
        self.assertNotIn('working days', plan.to_do_label)
        clocks = {clock['checklist_id']: clock for clock in json.loads(case.evaluate().to_json())['result']['due']}
        self.assertTrue(clocks[plan.id]['fixed_date'])
        self.assertNotIn('fixed_date', clocks['looked-after-first-review'])

    def test_private_fostering_ends_screening_only_under_16(self):
        for age, is_screened in (15, False), (16, True):
            case = self.start('2026-10-16', '2026-10-12', age=age)
            case.add('private-fostering-notified', at='2026-10-12')
            self.assertEqual('decide-response' in list_open(case), is_screened)

    def test_a_settled_pupil_is_not_for_today_until_there_is_a_sign(self):
        for status in 'looked_after', 'child_protection_plan':
            case = self.start('2026-11-16', '2026-09-08', record_keeper='safeguarding-lead', **{status: True}, **SAFE)
            self.assertEqual(list_open(case), {})
            self.assertFalse([item for item in case.evaluate().checklist
                              if item.id.startswith('update-social-worker') and item.state == 'done'])
            case.add('facts', at='2026-11-16', neglect=True)
            self.assertIn(read(case)['urgency'], ('today', 'now'))
            self.assertFalse([step for step in read(case)['steps'] if 'age' in step])

    def test_a_status_alone_still_needs_both_answers(self):
        case = self.start('2026-11-16', '2026-11-16', record_keeper='safeguarding-lead', child_protection_plan=True,
                          immediate_danger=False)
        self.assertIn('update-social-worker', list_open(case))

    def test_no_time_is_printed_that_nobody_gave(self):
        case = self.start('2026-10-13', '2026-10-12')
        case.add('taken-into-police-protection', at='2026-10-12')
        self.assertNotRegex(str(case.evaluate().summary), r'\d\d:\d\d')

    def test_a_list_counts_lateness_in_days_and_each_row_has_its_own_words(self):
        area = Area.open('rutland', now='2026-11-20T12:00')
        case = area.create('concern', 'c1')
        case.add('facts', at='2026-08-03', record_keeper='social-worker', age=9, sexual_abuse=True)
        case.add('referral-received', at='2026-08-03')
        self.assertIn('Overdue:', read(case)['headline'])
        self.assertFalse([row for row in area.list_due([case]) if 'Overdue:' in row['name']])


class Incidents(unittest.TestCase):
    def start(self, today, at, area='rutland', **facts):
        incident = start('incident', today, area)
        incident.add('authority-aware', at=at)
        incident.add('facts', at=at, in_area=True, **facts)
        return incident

    def test_an_accident_says_that_notifying_is_not_needed(self):
        incident = self.start('2026-08-11', '2026-08-11', child_died=True, age=9, death_external_cause=True,
                              looked_after=False, care_leaver_under_25=False, abuse_or_neglect_known_or_suspected=False)
        self.assertEqual(get_main_row(incident),
                         ('notify', 'The national panel need not be notified, on the facts recorded.'))

    def test_a_no_allows_for_an_unknown_care_status_and_a_note_keeps_the_age(self):
        incident = self.start('2026-09-11', '2026-08-11', child_died=True, age=9, death_external_cause=True,
                              abuse_or_neglect_known_or_suspected=False)
        incident.add('note', at='2026-09-10', text='Room booked')
        self.assertIn('Ofsted', get_main_row(incident)[1])
        self.assertIn('11 Aug', read(incident)['steps'][0]['age'])

    def test_a_carried_vote_leaves_no_condition(self):
        incident = self.start('2026-11-11', '2026-11-09', child_seriously_harmed=True)
        incident.add('vote', at='2026-11-11', decision='notify-serious-incident', **PARTNERS)
        step = next(step for step in read(incident)['steps'] if step['checklist_id'] == 'notification-sent')
        self.assertEqual(step['do'], 'Notify the national panel of the serious incident.')

    def test_the_headline_stands_for_a_notification_that_is_in_time(self):
        incident = self.start('2026-11-10', '2026-11-09', child_seriously_harmed=True,
                              abuse_or_neglect_known_or_suspected=True)
        for action in 'other-children', 'strategy-discussion':
            incident.add('immediate-action-done', at='2026-11-09', action=action)
        self.assertEqual(read(incident)['steps'][0]['checklist_id'], 'notification-sent')
        self.assertIn('steps/0/do', read(incident)['left_out'])

    def test_a_late_rapid_review_gives_its_date_once(self):
        incident = start('incident', '2026-12-01', 'kent')
        incident.add('facts', at='2026-10-01', child_seriously_harmed=True, abuse_or_neglect=True, in_area=True,
                     immediate_danger=False)
        incident.add('authority-aware', at='2026-10-01')
        incident.add('notification-sent', at='2026-10-02')
        for action in 'other-children', 'strategy-discussion':
            incident.add('immediate-action-done', at='2026-10-05', action=action)
        for event in ('partners-aware', 'information-requested', 'rapid-review-convened', 'facts-gathered',
                      'immediate-action-determined', 'improvements-considered', 'review-undertaken'):
            incident.add(event, at='2026-10-05')
        for partner in 'local-authority', 'health', 'police':
            incident.add('partner-signed-off', at='2026-10-05', by=partner)
        summary = incident.evaluate().summary
        self.assertEqual(summary.steps[0].checklist_id, 'rapid-review-sent')
        self.assertEqual(summary.to_text().count('Fri 23 Oct 2026'), 1)

    def test_a_step_to_notify_hides_the_row_after_a_contrary_decision(self):
        incident = self.start('2026-11-11', '2026-11-09', child_seriously_harmed=True,
                              abuse_or_neglect_known_or_suspected=True)
        incident.add('criteria-not-met', at='2026-11-10', reason='The injury will heal')
        self.assertEqual(read(incident)['steps'][0]['checklist_id'], 'contradicted-decision')
        self.assertEqual([row.get('hidden') for row in read(incident)['rows'] if row['name'] == 'notify'], [True])

    def test_an_import_gives_no_date_for_the_notification(self):
        incident = start('incident', '2026-11-11')
        incident.add('authority-aware', at='2026-11-02')
        incident.add('imported', at='2026-11-10', stage='rapid-review')
        self.assertNotRegex(get_main_row(incident)[1], r'\d')

    def test_a_late_report_comes_before_a_suggestion(self):
        incident = self.start('2026-10-20', '2026-04-13', 'wigan', child_seriously_harmed=True,
                              abuse_or_neglect_known_or_suspected=True)
        incident.add('notification-sent', at='2026-04-13')
        for event in 'review-undertaken', 'local-review-decided', 'rapid-review-sent', 'local-review-commissioned':
            incident.add(event, at='2026-04-29')
        for event in 'review-written', 'local-review-signed-off':
            incident.add(event, at='2026-10-02')
        incident.add('publication-planned', at='2026-10-02', date='2026-10-26')
        first = read(incident)['steps'][0]
        self.assertEqual(first['checklist_id'], 'report-sent-before-publication')
        self.assertEqual('overdue' in first['by'], list_open(incident)[first['checklist_id']].state == 'overdue')


class Disputes(unittest.TestCase):
    def test_a_late_reply_names_the_next_stage(self):
        dispute = start('dispute', '2026-10-12')
        dispute.add('raised', at='2026-10-05', by='school', parties=['school', 'local-authority'],
                    kind='between-practitioners')
        dispute.add('responded', at='2026-10-12', by='local-authority')
        self.assertIn('escalate to the line managers', read(dispute)['headline'])
        self.assertEqual(read(dispute)['steps'][0]['by'], 'as soon as you can')

    def test_a_referral_has_no_date_from_an_earlier_stage(self):
        dispute = start('dispute', '2026-10-30')
        dispute.add('raised', at='2026-09-01', by='health', parties=['police', 'health'], kind='between-partners')
        dispute.add('escalated', at='2026-09-14', by='health', to='model-lead-partners')
        dispute.add('escalated', at='2026-10-30', by='health')
        self.assertIsNone(read(dispute)['steps'][0]['due'])

    def test_the_areas_own_process_is_mentioned_once(self):
        for area in 'birmingham', 'stockport', 'kent':
            dispute = start('dispute', '2026-10-12', area)
            dispute.add('raised', by='school', parties=['school', 'local-authority'], kind='between-practitioners')
            summary = read(dispute)
            self.assertEqual(len(summary['other_notices']) + summary['rule'].count('own process'), 1, summary)

    def test_the_headline_stands_for_another_route(self):
        dispute = start('dispute', '2026-10-12')
        dispute.add('raised', by='school', parties=['school', 'local-authority'], kind='conference-decision')
        self.assertEqual(read(dispute)['steps'][0]['checklist_id'], 'other-route')
        self.assertIn('steps/0/do', read(dispute)['left_out'])

    def test_a_request_for_a_conference_is_a_route(self):
        dispute = start('dispute', '2026-10-12')
        dispute.add('raised', at='2026-10-12', by='school', parties=['school', 'local-authority'],
                    kind='conference-request')
        self.assertIn('request-conference', [step.checklist_id for step in dispute.evaluate().summary.shown_steps])


class Business(unittest.TestCase):
    def test_a_fund_shows_gifts_in_kind_and_exact_shares(self):
        fund = start('fund', '2026-09-30')
        for partner, pounds in ('local-authority', 78000), ('health', 19500), ('police', 2500):
            fund.add('received', at='2026-04-20', from_=partner, pounds=pounds)
        fund.add('in-kind', at='2026-04-20', from_='health', pounds=12750)
        summary = read(fund)
        rows = {row['name']: row['text'] for row in summary['rows']}
        self.assertRegex(rows['in'], r'\(78%\).*\(19\.5%\).*\(2\.5%\)')
        self.assertIn('£12,750', rows['in kind'])
        self.assertIn('£100,000 left', summary['headline'])

    def test_a_missed_quarter_is_reported_after_the_next(self):
        record = start('partnership', '2024-03-20', 'salford')
        record.add('opened', at='2023-04-01')
        for day in '2023-06-14', '2023-11-08', '2024-02-21':
            record.add('duty-done', at=day, duty='executive-meeting')
        self.assertEqual(sum('30 Sep 2023' in notice for notice in read(record)['other_notices']), 1)

    def test_the_third_delegate_is_named_until_there_is_one(self):
        for event, post in ('appointed', '{}-delegate'), ('delegated', '{}-lead'):
            record = start('partnership', '2026-11-02')
            record.add('opened', at='2026-10-01')
            counts = []
            for partner in 'council', 'health', 'police':
                record.add(event, at='2026-10-01', post=post.format(partner), person=f'{partner} officer')
                counts.append(sum('Record who that is' in notice for notice in read(record)['other_notices']))
            self.assertEqual(counts, [0, 1, 0])

    def test_a_frequent_suggestion_is_open_but_undated(self):
        record = start('partnership', '2027-02-01')
        record.add('opened', at='2026-10-01')
        undated = [item for item in list_open(record).values() if item.act == 'duty-done' and not item.due]
        self.assertEqual(len(undated), 1)
        self.assertTrue(read(record)['steps'][0]['deadline'])


if __name__ == '__main__':
    unittest.main()
