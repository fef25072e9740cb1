# SPDX-License-Identifier: LGPL-2.1-or-later
"""One test for each row of doc/reference/systems.md, in the area and year of its source.

Rules, limits and published figures are from the source. The cases are invented.
"""
import pathlib
import re
import runpy
import unittest
from datetime import date

import safeguard
from results import not_empty

ROOT = pathlib.Path(__file__).resolve().parents[2]
STOCKPORT_2010 = safeguard.Area.open('stockport', now='2011-01-10T12:00')
STOCKPORT_2017 = safeguard.Area.open('stockport', now='2018-01-10T12:00')
STOCKPORT = safeguard.Area.open('stockport', now='2020-01-13T12:00')
CHESHIRE = safeguard.Area.open('cheshire-west-and-chester', now='2020-01-13T12:00')
SALFORD = safeguard.Area.open('salford', now='2023-01-16T12:00')
EXAMPLE = runpy.run_path(str(ROOT / 'examples/stockport-2017-18/records.py'))
REPORT = EXAMPLE['AREA'].report(EXAMPLE['make_records'](), '2017-18')
ACTIVITY = {row['indicator']: (row['last_year'], row['this_year']) for row in REPORT.table('activity')}
HARM = 'facts', {'child-seriously-harmed': True, 'abuse-or-neglect-known-or-suspected': True, 'in-area': True}
ACTION = 'action-agreed', {'action': 'A1', 'what': 'Update the leaflet', 'owner': 'police'}


def event(type_, **fields):
    return type_, {name.rstrip('_').replace('_', '-'): value for name, value in fields.items()}


def make(area, kind, *events):
    record = area.create(kind)
    for one in events:
        record.add(*([one] if isinstance(one, str) else one))
    return record


def process(area, name, *events, **opened):
    return make(area, 'process', event('opened', process=name, **opened), *events)


def to_do(record):
    return {item.act: item for item in not_empty(record.evaluate()).checklist if item.state in ('due', 'overdue')}


def advice(record):
    return ' '.join(item.to_do_label for item in not_empty(record.evaluate()).checklist
                    if item.state in ('due', 'overdue'))


def due(record):
    return {clock.id: clock.due for clock in record.evaluate().due}


def cells(rows, *columns):
    return [tuple(row[name] for name in columns) if columns[1:] else row[columns[0]] for row in rows]


def table(record, name, *columns):
    return cells(record.evaluate().find_table(name).rows, *columns)


def totals(*records):
    return dict(cells(records[0].area.year(list(records)).table('totals'), 'what', 'number'))


def frequency(area, body):
    return next(one.frequency for one in area.arrangements().bodies if one.id == body)


def page(record, name, **options):
    return record.document(name, 'html', **options).decode()


class Systems(unittest.TestCase):
    def assert_closes(self, record, *events):
        """Each event must be on the checklist when its turn comes."""
        for one in events:
            type_, fields = (one, {}) if isinstance(one, str) else one
            self.assertIn(type_, to_do(record))
            self.assertNotIn('Complete the step', advice(record))
            record.add(type_, fields)
        self.assertEqual(record.evaluate().status, 'closed')

    def assert_found(self, area, words, name, section):
        item = next(item for item in area.arrangements().search(words) if name in item.name)
        self.assertEqual(item.basis, 'local')
        self.assertIn(section, [citation.section for citation in item.citations])

    # Help for a child

    def test_levels_of_need(self):
        record = make(STOCKPORT, 'concern', event('facts', significant_harm=True))
        self.assertEqual(record.evaluate().concern.level.name, 'Safeguarding concerns')

    def test_referral_form(self):
        record = make(STOCKPORT, 'concern', event('note', text='She has an unexplained bruise.'))
        for text in 'Stockport', 'She has an unexplained bruise.':
            self.assertIn(text, page(record, 'referral'))

    def test_referral_and_protection_timescales(self):
        record = make(STOCKPORT, 'concern', 'referral-received')
        self.assertIn(date(2020, 1, 14), due(record).values())

    def test_a_childs_journey(self):
        record = make(STOCKPORT, 'concern', 'referral-received', 'strategy-discussion', 'initial-conference-held',
                      'child-protection-plan-began')
        self.assertEqual(to_do(record)['core-group-held'].due, date(2020, 1, 27))

    def test_early_help_assessment_and_plan(self):
        record = process(STOCKPORT, 'early-help', event('early-help-assessed', needs='Bedtime routines'),
                         event('early-help-planned', goals='Enough sleep'), ACTION)
        self.assertIsNone(to_do(record)['early-help-reviewed'].due)
        record.add('early-help-reviewed', review_on='2020-03-02')
        self.assertEqual(to_do(record)['early-help-reviewed'].due, date(2020, 3, 2))
        for text in 'Bedtime routines', 'Enough sleep', 'Update the leaflet', '2 Mar 2020':
            self.assertIn(text, page(record, 'early-help-plan'))

    def test_private_fostering(self):
        # The report gives the duties and the working group. The 7 working days are from the regulations of 2005.
        record = make(STOCKPORT_2017, 'concern', event('facts', age=14, privately_fostered=True),
                      'private-fostering-notified')
        self.assertEqual(to_do(record)['private-fostering-visited'].due, date(2018, 1, 19))
        right = STOCKPORT_2017.arrangements().may('local-authority', 'assess', 'private-fostering-arrangement')
        self.assertEqual(right.may, 'yes')
        self.assertRegex(frequency(STOCKPORT_2017, 'private-fostering'), '(4|four) times')
        self.assertIn('private-fostering-report', due(make(STOCKPORT_2017, 'partnership', 'opened')))
        self.assertEqual(ACTIVITY['Private fostering notifications'], (None, 8))

    def test_missing_children(self):
        # The report gives the hub and the interviews. The 72 hours are from the national guidance of 2014.
        record = make(STOCKPORT_2017, 'concern', 'went-missing', 'child-found-or-returned')
        self.assertEqual(to_do(record)['return-home-interview-held'].due, date(2018, 1, 13))
        self.assert_found(STOCKPORT_2017, 'missing hub', 'missing from home hub', 'Children going missing')
        self.assertEqual((ACTIVITY['Missing from home'], ACTIVITY['Missing from care']), ((329, 311), (165, 164)))

    def test_tracking_children_missing_education(self):
        concern = make(STOCKPORT_2017, 'concern', event('child-not-located', at='2017-05-02'),
                       event('tracking-checks-run', at='2017-06-01'))
        self.assertEqual(to_do(concern)['tracking-checks-run'].due, date(2017, 12, 1))

        record = process(STOCKPORT_2017, 'missing-education', at='2017-05-02')
        self.assertEqual(to_do(record)['safety-considered'].urgency, 'today')
        self.assertEqual(to_do(record)['tracking-checks-run'].due, date(2017, 5, 2))
        for day, due in ('2017-06-01', date(2017, 12, 1)), ('2017-12-01', date(2018, 6, 1)):
            record.add('tracking-checks-run', at=day)
            self.assertEqual(to_do(record)['tracking-checks-run'].due, due)
        record.add('school-age-ended')
        # The step for today outlasts the ending, until someone records it.
        self.assert_closes(record, 'safety-considered')

    def test_home_education_monitoring(self):
        record = process(STOCKPORT_2017, 'home-education', 'home-education-recorded', 'home-education-reviewed')
        self.assertIsNone(to_do(record)['home-education-reviewed'].due)
        record.add('home-education-ended', outcome='returned-to-school')
        self.assertEqual(totals(record)['Outcome: Returned to school'], 1)
        self.assert_closes(record)
        lost = process(STOCKPORT_2017, 'home-education', event('home-education-ended', outcome='missing-education'))
        self.assertEqual([item.started_by for item in to_do(lost).values()], ['e2'])

    def test_prevent(self):
        concern = make(STOCKPORT_2017, 'concern', event('facts', radicalisation=True))
        for step, prompts in ('prevent-referral', (True, False)), ('ask-about-channel', (False, True)):
            self.assertEqual(('Prevent referral' in advice(concern), 'Channel panel' in advice(concern)), prompts)
            concern.add('step-done', step=step)
        self.assertIn('referral-received', to_do(concern))
        self.assertNotIn('Channel', advice(concern))

        record = process(STOCKPORT_2017, 'prevent')
        self.assertEqual(to_do(record)['prevent-referral-made'].urgency, 'today')
        record.add('prevent-referral-made')
        self.assertEqual(list(to_do(record)), ['channel-panel-held'])

    def test_channel(self):
        record = process(STOCKPORT_2017, 'channel', 'prevent-referral-made', 'channel-panel-held',
                         event('channel-support-agreed', support='Mentoring'), 'channel-reviewed')
        self.assertEqual(list(to_do(record)), ['channel-reviewed'])
        record.add('channel-closed', outcome='support-completed')
        self.assert_closes(record)

    def test_marac_and_encompass(self):
        concern = make(STOCKPORT_2017, 'concern', event('facts', domestic_abuse=True))
        self.assertNotIn('MARAC', advice(concern))
        concern.add('facts', {'high-risk-domestic-abuse': True})
        for step in 'referral-received', 'strategy-discussion', 'assessment-completed':
            concern.add(step)
            self.assertIn('MARAC', advice(concern))
        concern.add('step-done', step='refer-to-marac')
        self.assertNotIn('MARAC', advice(concern))

        record = process(STOCKPORT_2017, 'marac')
        self.assert_closes(record, 'marac-referral-made', event('marac-held', children=2), 'safety-plan-checked')
        self.assertEqual(totals(record)['Children in the household'], 2)
        self.assert_closes(process(STOCKPORT_2017, 'encompass'), 'school-notified', 'support-offered')

    def test_complex_safeguarding(self):
        record = process(STOCKPORT_2017, 'complex-safeguarding', 'social-care-informed',
                         event('risk-assessed', risk='high', concerns=['sexual-exploitation', 'going-missing']),
                         event('risk-reviewed', risk='medium'))
        self.assertEqual({act: item.urgency for act, item in to_do(record).items()},
                         {'risk-reviewed': 'next', 'step-done': 'today'})
        self.assertEqual(totals(record)['Level of risk: High'], 1)

    def test_transitions(self):
        record = process(STOCKPORT_2017, 'transition')
        self.assertIn('15', to_do(record)['transition-plan-begun'].to_do_label)
        record.add('transition-plan-begun')
        record.add('transition-completed', outcome='Team around the adult')
        self.assert_closes(record)

    def test_allegations_against_staff(self):
        record = process(STOCKPORT_2017, 'allegation', 'designated-officer-consulted')
        self.assertEqual(to_do(record)['designated-officer-informed'].urgency, 'today')
        self.assert_closes(record, 'designated-officer-informed', 'welfare-considered', 'investigation-ended')
        records = [process(STOCKPORT_2017, 'allegation', event('investigation-ended', handling=handling))
                   for handling in ['no-meeting'] * 242 + ['formal-meeting'] * 73]
        report = STOCKPORT_2017.report(records, '2017-18')
        self.assertEqual(cells(report.table('investigation_ended_handling'), 'number'), [242, 73, 315])

    def test_advocacy(self):
        self.assert_found(STOCKPORT_2017, 'advocacy', 'Coram Voice', 'The Voice of Children and Young People')

    # Reviews

    def test_notification(self):
        self.assertEqual(due(make(STOCKPORT, 'incident', 'authority-aware', HARM))['notify-panel'], date(2020, 1, 20))

    def test_vote_to_notify(self):
        for council, others in ('yes', 'no'), ('no', 'yes'):
            record = make(CHESHIRE, 'incident', 'authority-aware', event(
                'vote', decision='notify-serious-incident', local_authority=council, health=others, police=others))
            self.assertEqual(record.evaluate().votes[0].outcome, 'carried')

    def test_rapid_review(self):
        record = make(STOCKPORT, 'incident', 'authority-aware', 'partners-aware', HARM, 'notification-sent')
        self.assertEqual(due(record)['rapid-review'], date(2020, 2, 3))

    def test_local_or_serious_case_review(self):
        reviews = dict(cells(REPORT.table('reviews'), 'what', 'number'))
        self.assertEqual(reviews['Local reviews in progress at year end'], 2)
        # The source gives no notifications. One that is overdue does count as late.
        self.assertIsNone(reviews['Of these, notified on time'])
        late = make(STOCKPORT, 'incident', event('authority-aware', at='2019-11-04'),
                    event('facts', at='2019-11-04', **HARM[1]))
        self.assertEqual(cells(STOCKPORT.report([late], '2019-20').table('reviews'), 'number')[:2], [1, 0])

    def test_review_actions_and_moderation(self):
        record = make(STOCKPORT, 'incident', 'authority-aware', HARM, 'local-review-decided', ACTION,
                      event('action-completed', action='A1', evidence='The new leaflet'))
        self.assertIn('Quality Assurance and Scrutiny', to_do(record)['action-moderated'].who)
        self.assertIn('The new leaflet', page(record, 'action-plan'))

    def test_seven_minute_briefings(self):
        record = process(STOCKPORT, 'seven-minute-briefing', about='Self-neglect')
        self.assert_closes(record, event('briefing-written', learning='Ask about the children'), 'briefing-shared')
        text = page(record, 'seven-minute-briefing')
        self.assertEqual((text.count('<h2'), text.count('Ask about the children')), (7, 1))

    def test_salfords_practice_reviews(self):
        record = process(SALFORD, 'review-of-practice', 'activity-undertaken', 'information-received')
        self.assertEqual(record.evaluate().status, 'open')
        record.add('passed-back')
        self.assert_closes(record)

    def test_child_death_response(self):
        record = process(STOCKPORT_2010, 'child-death-review')
        self.assertEqual(to_do(record)['joint-response-begun'].urgency, 'now')
        self.assert_closes(record, 'joint-response-begun', event('panel-reviewed', needs_review=True),
                           event('step-done', step='follow-up/needs-review@e3'))
        self.assertEqual(totals(record)['It may need a serious case review'], 1)

    def test_child_death_overview_panel(self):
        self.assertEqual(cells(REPORT.table('panel_reviewed_totals'), 'number'), [24, 18, 12])
        self.assertEqual(cells(REPORT.table('panel_reviewed_factors'), 'what', 'number')[:2],
                         [('Smoking', 1), ('High maternal BMI', 4)])
        self.assertRegex(REPORT.to_html(), r'Smoking(</?t[dh][^>]*>\s*)+\*')

    # Governance

    def test_membership_and_delegation(self):
        record = make(CHESHIRE, 'partnership', event('appointed', post='chief-constable', person='Officer A'),
                      event('delegated', post='chief-constable', person='Officer B'))
        self.assertEqual(table(record, 'posts', 'person', 'role'), [('Officer A', 'Holder'), ('Officer B', 'Delegate')])

    def test_lay_member_and_chair_tests(self):
        record = make(STOCKPORT_2010, 'partnership')
        appointed = record.add('appointed', post='lay-member', person='Member A', lives_in_stockport=True,
                               in_paid_employment_with_children=True)
        self.assertEqual(table(record, 'requirements', 'outcome'),
                         ['Not known', 'Not known', 'Not met', 'Not known', 'Met'])
        self.assertEqual(to_do(record)['step-done'].started_by, appointed)
        record.add('stood-down', post='lay-member', person='Member A')
        record.add('appointed', post='chair', person='Member B', independent_of_the_authority=True)
        self.assertEqual(table(record, 'requirements', 'outcome'), ['Met', 'Not known', 'Not known'])
        self.assertNotIn('step-done', to_do(record))

    def test_decision_rights(self):
        self.assertEqual(SALFORD.arrangements().may('executive', 'approve', 'annual-report').may, 'yes')

    def test_meetings_and_deputies(self):
        record = make(CHESHIRE, 'meeting', event('opened', body='executive'), event(
            'attended', person='Officer B', agency='police', as_='substitute', for_='detective-superintendent',
            authority=True))
        self.assertIn(1, cells(CHESHIRE.year([record]).table('attendance'), 'deputies'))
        self.assertIn('Officer B', page(record, 'minutes'))

    def test_attendance(self):
        meetings = [make(STOCKPORT_2010, 'meeting', event('opened', at=day, body='partnership'),
                         event('attended', at=day, person='Officer A', agency='local-authority'),
                         event(type_, at=day, person='Officer B', agency='police'))
                    for day, type_ in (('2010-06-01', 'attended'), ('2010-09-01', 'apologies'))]
        rows = STOCKPORT_2010.year(meetings).table('expected-attendance')
        police = next(row for row in rows if 'Police' in row['agency'])
        # The source asks for 80% or 50%, and does not say which members need which.
        self.assertEqual((police['present'], police['expected'], police['state']), (1, 2, 'undecided'))

    def test_recurring_duties(self):
        record = make(CHESHIRE, 'partnership', event('opened', at='2019-07-01'))
        self.assertEqual(due(record)['child-death-arrangements-review'], date(2020, 1, 31))

    def test_agendas_and_work_plans(self):
        records = [make(CHESHIRE, 'partnership', event('priority-set', priority='Complex needs', lead='police'),
                        event('priority-set', priority='Think Family', lead='local-authority')),
                   make(CHESHIRE, 'meeting', event('opened', at='2020-01-06', body='executive'),
                        event('action-agreed', **ACTION[1], priority='think family')),
                   make(CHESHIRE, 'meeting', event('planned', body='executive', date='2020-03-09', items=['Funding']))]
        year = CHESHIRE.year(records)
        self.assertEqual(cells(year.table('work-plan'), 'priority', 'state'),
                         [('Complex needs', 'no actions'), ('Think Family', 'open')])
        self.assertIn('Funding', cells(year.table('agenda'), 'item'))

    def test_subgroups_quarterly_reports(self):
        record = make(STOCKPORT, 'partnership', event('opened', at='2019-10-01'),
                      event('subgroup-reported', at='2019-12-02', group='quality-assurance', progress='One audit',
                            risks='Late data'),
                      event('subgroup-reported', group='quality-assurance', progress='Two audits'))
        done = [item.subject for item in record.evaluate().checklist if item.done and item.act == 'duty-done']
        self.assertEqual(done, ['quality-assurance-report'] * 2)
        text = page(record, 'subgroup-report', to='Quality Assurance and Scrutiny Partnership')
        self.assertEqual(('Two audits' in text, 'Late data' in text), (True, False))

    def test_task_groups(self):
        self.assert_closes(process(CHESHIRE, 'task-and-finish'), event('team-appointed', lead='police'),
                           event('brief-produced', objective='A new leaflet', completion='March'), 'process-agreed',
                           'work-signed-off', 'work-disseminated', 'action-plan-agreed', 'work-embedded')

    def test_provider_forum(self):
        self.assertIn('quarter', frequency(STOCKPORT, 'providers-forum'))
        self.assertIn('Provider', page(make(STOCKPORT, 'meeting', event('opened', body='providers-forum')), 'minutes'))

    def test_risk_register(self):
        for likelihood, goes_up in (2, False), (4, True):
            record = make(STOCKPORT, 'risk', event('raised', what='Attendance', likelihood=likelihood, impact=4))
            self.assertTrue(to_do(record))
            self.assertEqual('escalated' in to_do(record), goes_up)

    def test_disputes(self):
        record = make(STOCKPORT, 'dispute', event('raised', kind='between-partners', parties=['police', 'health']),
                      event('escalated', to='mediation'))
        self.assertIn('independent chair', ' '.join(item.who or '' for item in to_do(record).values()).lower())

    def test_remedies_for_a_failing_partner(self):
        self.assert_closes(process(STOCKPORT_2010, 'remedies'), 'failing-found', 'action-plan-required',
                           'action-plan-submitted', 'remedied')

    def test_whistleblowing(self):
        self.assert_found(CHESHIRE, 'whistleblowing', 'Whistleblowing', 'section 10')
        self.assert_found(SALFORD, 'whistleblowing', 'Whistleblowing', 'section 6')
        self.assert_found(STOCKPORT, 'whistleblowing', 'Whistleblowing', 'Escalation and Dispute Resolution')

    def test_policy_reviews(self):
        self.assertEqual(STOCKPORT_2010.arrangements().may('policy-and-practice', 'develop', 'policy').may, 'yes')
        record = process(STOCKPORT_2010, 'policy-review')
        step = to_do(record)['feedback-gathered']
        self.assertEqual((step.who, step.due), ('the Policy and Practice Sub Group', None))
        self.assert_closes(record, 'feedback-gathered', 'policy-approved', 'policy-published', 'effect-checked')

    def test_agreements_between_boards(self):
        record = process(STOCKPORT, 'memorandum-of-understanding')
        board = 'Safer Stockport Partnership'
        self.assert_closes(record, event('agreement-drafted', boards=board), event('board-agreed', board=board),
                           'agreement-signed')
        self.assertEqual(table(record, 'board-agreed', 'board'), [board])

    def test_information_requests_and_handover(self):
        self.assert_closes(process(CHESHIRE, 'freedom-of-information'), 'exemptions-considered',
                           event('request-answered', outcome='provided'))
        record = process(CHESHIRE, 'handover')
        self.assert_closes(record, event('records-transferred', records='A serious case review', open_reviews=1),
                           'records-archived')
        self.assertEqual(table(record, 'records-transferred', 'open_reviews'), [1])

    def test_stakeholder_directory(self):
        self.assert_found(SALFORD, 'directory', 'Stakeholder Directory', 'section 3.2')

    def test_communications(self):
        self.assert_found(STOCKPORT, 'communications', 'bulletins', 'Governance arrangements')
        self.assert_found(CHESHIRE, 'communications', 'communication strategy', 'section 3.7')
        self.assert_found(STOCKPORT_2017, 'communications', 'communication', 'Communication Sub Group')

    # Assurance and learning

    def test_section_11_and_175_audits(self):
        record = make(STOCKPORT_2017, 'audit',
                      event('opened', under='section-11', grades=['Met', 'Not met'], lowest_met='Met'),
                      event('return-requested', agencies=['police'], due='2018-02-01'))
        self.assertLessEqual({'culture-of-safeguarding', 'safe-organisation', 'voice'},
                             set(record.describe('return-received')['properties']))
        self.assertEqual(to_do(record)['return-received'].due, date(2018, 2, 1))

    def test_multi_agency_audits(self):
        record = process(CHESHIRE, 'audit', event('audit-conducted', cases=20, good=14), about='Random 20')
        self.assertEqual(cells(CHESHIRE.report([record], '2019-20').table('audits'), 'received', 'good_or_better'),
                         [(20, 14)])
        record = process(SALFORD, 'audit')
        self.assert_closes(record, 'audit-conducted', 'findings-reported')
        record.add(*ACTION)
        self.assertIn('Update the leaflet', cells(SALFORD.year([record]).table('agenda'), 'item'))
        self.assertEqual(cells(SALFORD.report([record], '2022-23').table('actions_by_source'), 'source')[0], 'Audit')

    def test_front_line_visits(self):
        record = process(STOCKPORT_2017, 'front-line-visit')
        self.assert_closes(record, event('visit-made', practitioners=7, knows_learning=True), 'findings-reported')
        self.assertEqual(totals(record), {'Number recorded': 1, 'Practitioners seen': 7,
                                          'Staff knew the learning from reviews': 1})

    def test_independent_scrutiny_and_peer_review(self):
        for name in 'scrutiny', 'peer-review':
            record = process(SALFORD, name)
            self.assertIn('Strategic Effectiveness', to_do(record)[name + '-reported'].who)
            self.assert_closes(record, event(name + '-reported', recommendations=6), 'response-agreed')
            self.assertIn('Recommendations made', SALFORD.report([record], '2022-23').to_html())

    def test_scorecard_and_returns(self):
        # The quarters are invented, and add up to the report's 1,084. The third is sent again.
        quarters = ('2017-06-30', 250), ('2017-09-30', 260), ('2017-12-31', 1), ('2018-03-31', 294), ('2017-10-01', 280)
        record = make(EXAMPLE['AREA'], 'partnership', event('opened', at='2017-04-03'), *(
            event('figure-reported', measure='Section 47 enquiries', quarter=day, total=n) for day, n in quarters))
        self.assertEqual(cells(record.area.report([record], '2017-18').table('activity'), 'this_year'), [1084])

    def test_activity_figures(self):
        self.assertEqual((ACTIVITY['Children on a child protection plan'], ACTIVITY['Children in care']),
                         ((239, 332), (331, 363)))
        self.assertEqual(ACTIVITY['Domestic abuse referrals per 10,000'], (97.8, 110.6))

    def test_listening_loops(self):
        record = process(SALFORD, 'listening-loop')
        self.assert_closes(record, event('views-heard', said='The park is dark'),
                           event('views-acted-on', changed='New lights'), 'response-shared')
        report = SALFORD.report([record], '2022-23')
        self.assertEqual(cells(report.table('feedback'), 'said', 'changed'), [('The park is dark', 'New lights')])
        self.assertNotIn('The park is dark', report.to_html())

    def test_training_needs_and_pool(self):
        needs = process(CHESHIRE, 'training-needs')
        self.assert_closes(needs, event('need-identified', topic='Childhood neglect', staff=40), 'training-plan-agreed')
        self.assertEqual(totals(needs)['Places needed'], 40)

        pool = make(CHESHIRE, 'partnership', event('trainer-left', at='2019-12-02', trainer='trainer a'),
                    *(event('trainer-joined', at='2019-09-02', trainer='Trainer ' + name) for name in 'AB'),
                    event('trainer-joined', trainer='Trainer B', agency='Police'),
                    event('trainer-time-given', trainer='Trainer B', hours=3.5),
                    event('trainers-supported', support='A development day', trainers=2))
        self.assertEqual(table(pool, 'pool-of-trainers', 'trainer', 'agency'), [('Trainer B', 'Police')])
        self.assertEqual((totals(pool)['Hours given'], totals(pool)['Trainers who took part']), (3.5, 2))
        pool.retract('e1', 'Wrong person')
        pool.add('trainer-left', trainer='Trainer C')
        self.assertEqual(table(pool, 'pool-of-trainers', 'trainer'), ['Trainer A', 'Trainer B'])
        self.assertEqual([finding.code for finding in pool.evaluate().findings].count('event-not-counted'), 1)

    def test_training_attendance_and_evaluation(self):
        record = process(CHESHIRE, 'training', event('training-held', attended=18),
                         event('agency-attended', agency='police', attended=4), 'training-evaluated')
        self.assertEqual(to_do(record)['training-followed-up'].due, date(2020, 4, 13))
        self.assertEqual(cells(CHESHIRE.year([record]).table('training'), 'came', 'learners'), [(18, 'Police 4')])
        earlier = process(STOCKPORT_2017, 'training', 'training-held')
        self.assertEqual(to_do(earlier)['training-evaluated'].due, date(2018, 3, 10))
        self.assert_closes(process(STOCKPORT, 'training'), 'training-held', 'training-evaluated')

    def test_annual_report(self):
        self.assertEqual(len(REPORT.table('course_rows')), 2)
        self.assertEqual(REPORT.table('agency_training_reported_totals')[1]['number'],
                         155 + 110 + 195 + 83 + 28 + 37 + 49 + 235)
        self.assertEqual(cells(REPORT.table('audit_rows'), 'done'), ['yes'] * 5)
        self.assertEqual(len(REPORT.table('priorities')), 4)
        self.assertEqual(REPORT.answer['faults'], [])

    # Funding

    def test_fund_ledger(self):
        self.assertEqual([amount for amount in cells(REPORT.table('statement'), 'amount') if amount],
                         [100 * pounds for pounds in (53014 + 95235, 4160 + 14380, 166789)])
        self.assertEqual(sorted(cells(REPORT.table('spending'), 'spent')),
                         [100 * pounds for pounds in (5472, 12313, 12500, 12868, 31306, 92330, 166789)])

    def test_contributions_and_uplift(self):
        self.assertEqual(sorted(cells(REPORT.table('contributions'), 'paid')),
                         [100 * pounds for pounds in (550, 2664, 4000, 13800, 32000, 95235, 53014 + 95235)])
        record = make(STOCKPORT_2010, 'fund', event('pledged', from_='police', pence=1_000_000),
                      event('received', from_='police', pence=1_000_000),
                      event('uplift-agreed', year='2011-12', basis_points=250))
        self.assertIn('£10,250', page(record, 'contribution-request', to='police'))

    def test_gifts_in_kind(self):
        record = make(SALFORD, 'fund', event('in-kind', from_='police', pence=120_000, reason='A training venue'))
        self.assertIn(120_000, SALFORD.report([record], '2022-23').table('in_kind')[0].values())

    def test_business_cases(self):
        record = make(STOCKPORT_2010, 'fund', event('case-submitted', heading='projects-and-developments', pence=5000))
        self.assertEqual([item.act for item in record.evaluate().checklist].count('tested'), 5)


class Outlines(unittest.TestCase):
    def test_the_suggested_process_takes_over(self):
        stockport, salford = (safeguard.Area.open(name, now='2026-09-01') for name in ('stockport', 'salford'))
        record = process(stockport, 'early-help', event('early-help-assessed', needs='Routines'),
                         event('early-help-planned', goals='Enough sleep'))
        review = to_do(record)['early-help-reviewed']
        self.assertEqual((review.due, review.suggested), (date(2026, 11, 24), True))
        self.assertIn('re-audited', to_do(process(salford, 'audit', 'audit-conducted', 'findings-reported')))
        course = process(stockport, 'training', 'training-held', 'training-evaluated')
        self.assertIn('training-followed-up', to_do(course))


class Agreements(unittest.TestCase):
    BOARDS = ['Adults Board', 'Health and Wellbeing Board', 'Family Partnership']

    def draft(self, form='{}; {}; {}'):
        return process(STOCKPORT, 'board-agreement', event('agreement-drafted', boards=form.format(*self.BOARDS)))

    def waiting(self, record):
        return [item.subject or item.act for item in record.evaluate().checklist if item.state == 'due']

    def test_each_board_has_a_task_until_it_approves(self):
        for form in '{}; {}; {};', '{}\r\n{}\r\n{}', '{}, {}, and {}', '{}, {} and {}':
            record = self.draft(form)
            for board in 'the health and wellbeing board', 'Another board', self.BOARDS[1]:
                record.add('board-agreed', board=board)
                self.assertEqual(self.waiting(record), self.BOARDS[::2])
            entries = [record.add('board-agreed', board=board) for board in self.BOARDS[::2]]
            self.assertEqual(self.waiting(record), ['agreement-signed'])
            record.retract(entries[0], 'It has not met')
            self.assertEqual(self.waiting(record), self.BOARDS[:1])
            self.assertIn(self.BOARDS[0], record.evaluate().summary.headline)

    def test_signing_early_names_the_missing_boards(self):
        record = self.draft()
        self.assertEqual(self.waiting(record), self.BOARDS)
        record.add('board-agreed', board=self.BOARDS[0])
        record.add('agreement-signed')
        self.assertEqual(record.evaluate().status, 'closed')
        self.assertEqual([item.state for item in record.evaluate().checklist if item.subject],
                         ['done', 'not-recorded', 'not-recorded'])
        self.assertEqual([board in str(record.evaluate().summary.notices) for board in self.BOARDS],
                         [False, True, True])


class Manual(unittest.TestCase):
    def test_each_system_in_the_manual_has_a_test(self):
        page = (ROOT / 'doc/reference/systems.md').read_text(encoding='utf-8')
        names = re.findall(r'^\| (?!System |---)(.+?) \|', page[page.index('| System '):], re.M)
        self.assertEqual(len(names), 58)
        self.assertEqual(sorted('test_' + re.sub('[ -]', '_', name.lower().replace("'", '')) for name in names),
                         unittest.defaultTestLoader.getTestCaseNames(Systems))


if __name__ == '__main__':
    unittest.main()
