# SPDX-License-Identifier: LGPL-2.1-or-later
"""What stored records raise on a board paper's first page, and what the page never shows."""
import html
import pathlib
import re
import tempfile
import unittest

import safeguard

AREA = safeguard.Area.open('rutland', now='2027-01-08')
Q3 = '2026-27 Q3'
PARTNERS = 'local-authority', 'health', 'police'
NAME = 'Zebedee'


def open_area(test, rules):
    path = pathlib.Path(test.enterContext(tempfile.TemporaryDirectory()), 'ours.yaml')
    path.write_text('safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2026-01-01}\n' + rules)
    return safeguard.Area.open('rutland', now='2027-01-08', packs=[str(path)])


def meet(day, present=PARTNERS, body='executive', area=AREA):
    meeting = area.create('meeting', f'{NAME}-{day}')
    meeting.add('opened', at=day, body=body)
    for agency in present:
        meeting.add('attended', at=day, person=agency, agency=agency)
    return meeting


def decide(day, *where, **named):
    meeting = meet(day, *where, **named)
    meeting.add('decision', at=day, what=f'Visit {NAME}')
    return meeting


def vote(day, police, decision='approve-budget', **named):
    meeting = meet(day, **named)
    meeting.add('vote', {'at': day, 'decision': decision, 'local-authority': 'yes', 'health': 'yes', 'police': police})
    return meeting


def spend(monthly, received=120_000):
    fund = AREA.create('fund', 'fund')
    fund.add('budgeted', at='2026-04-01', heading='staffing', pounds=120_000)
    fund.add('received', at='2026-04-10', from_='local-authority', pounds=received)
    for month in range(4, 13):
        fund.add('spent', at=f'2026-{month:02}-25', heading='staffing', pounds=monthly)
    return fund


def review_incident():
    incident = AREA.create('incident', NAME)
    incident.add('authority-aware', at='2026-10-05')
    incident.add('facts', at='2026-10-05', child_died=True, abuse_or_neglect_known_or_suspected=True, in_area=True)
    for action in 'other-children', 'strategy-discussion':
        incident.add('immediate-action-done', at='2026-10-05', action=action)
    for day, event in ((6, 'notification-sent'), (19, 'review-undertaken'), (19, 'local-review-decided'),
                       (21, 'rapid-review-sent')):
        incident.add(event, at=f'2026-10-{day:02}')
    return incident


def points(*records, period=Q3, status='needs-attention', area=AREA):
    return [(row['topic'], row['text']) for row in area.report(list(records), period=period).table('attention')
            if row['status'] == status]


def topics(*records, **named):
    return [topic for topic, _ in points(*records, **named)]


def read(*records, period=Q3, area=AREA):
    page = str(area.report(list(records), period=period).to_html()).split('<body')[1]
    return ' '.join(html.unescape(re.sub('<[^>]+>', ' ', page)).split())


class Quarters(unittest.TestCase):
    def test_a_troubled_quarter_raises_each_trouble(self):
        duties = AREA.create('partnership', 'duties')
        duties.add('opened', at='2026-04-01')
        records = spend(13_000), vote('2026-10-13', 'no'), decide('2026-12-08', PARTNERS[:2]), duties, review_incident()
        raised = dict(points(*records))
        self.assertEqual(list(raised), ['forecast', 'votes', 'meetings', 'duties'])
        for topic, fact in (('forecast', '£36,000'), ('votes', 'police'), ('meetings', '8 Dec 2026'),
                            ('duties', '30 Sep 2026')):
            self.assertIn(fact, raised[topic])
        self.assertNotRegex(read(*records), f'{NAME}|died|death')

    def test_a_quiet_quarter_says_what_was_checked(self):
        records = spend(9_500), vote('2026-10-13', 'yes')
        self.assertEqual(points(*records), [])
        self.assertEqual(topics(*records, status='clear'), ['forecast', 'votes'])
        page = read(*records)
        self.assertIn("The checks covered the fund's forecast and decisions.", page)
        self.assertEqual(page.count('have no records of'), 1)

    def test_many_points_leave_room_for_every_subject(self):
        votes = [vote(f'2026-11-{day:02}', 'no', f'Buy desk {day}') for day in range(2, 22)]
        first, rest = read(*votes, decide('2026-12-08', PARTNERS[:2])).rsplit('Further points', 1)
        self.assertIn('quorum', first)
        self.assertLess(first.count('voted against'), 12)
        self.assertEqual((first + rest).count('voted against'), 20)


class Decisions(unittest.TestCase):
    def test_one_point_counts_decisions_without_a_quorum(self):
        (_, text), = points(*(decide(day, PARTNERS[:2]) for day in ('2026-11-03', '2025-06-10', '2026-02-10')))
        self.assertRegex(text, '^3 decisions .* 10 Jun 2025')

    def test_a_meeting_that_decided_nothing_raises_nothing(self):
        self.assertEqual(points(meet('2026-10-13', PARTNERS[:2])), [])

    def test_unrecorded_attendance_is_not_clear(self):
        meeting = decide('2026-10-13', ())
        self.assertEqual(points(meeting), [])
        self.assertIn('votes', topics(meeting, status='not-known'))

    def test_a_split_vote_stays_until_it_is_agreed(self):
        split, agreed = vote('2026-06-09', 'no'), vote('2026-11-10', 'yes')
        self.assertEqual([topics(split, agreed, period=f'2026-27 Q{number}') for number in (1, 2, 3)],
                         [['votes'], ['votes'], []])

    def test_a_decision_without_a_quorum_does_not_settle_a_split_vote_in_a_sheet(self):
        sheet = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), 'decisions.csv')
        sheet.write_text('Ref,Date,Group,Decision,In favour,Against\n'
                         'D1,09/06/2026,Executive,Approve the budget,Council; Health,Police\n')
        for present, is_split in (PARTNERS, False), (PARTNERS[:2], True):
            later = meet('2026-11-10', present)
            later.add('decision', at='2026-11-10', what='Approve the budget')
            self.assertEqual('votes' in topics(sheet, later), is_split, present)

    def test_a_split_vote_is_not_named_by_its_agenda_item(self):
        meeting = meet('2026-10-13')
        meeting.add('vote', {'at': '2026-10-13', 'decision': 'decision', 'item': f'Visit {NAME}',
                             'local-authority': 'yes', 'health': 'no', 'police': 'no'})
        self.assertEqual(topics(meeting), ['votes'])
        self.assertNotIn(NAME, read(meeting))

    def test_an_abstention_is_not_called_a_vote_against(self):
        (topic, text), = points(vote('2026-06-09', 'abstain'))
        self.assertEqual(topic, 'votes')
        self.assertNotIn('against', text)

    def test_the_years_headline_is_not_clear_beside_a_split_vote(self):
        for police, headline in ('no', '^1 decision is not settled.$'), ('yes', '^No actions are overdue'):
            meeting = vote('2026-10-13', police)
            meeting.add('action-agreed', at='2026-10-13', action='A1', what='Book a room', owner='health',
                        due='2027-06-01')
            self.assertRegex(AREA.year([meeting]).answer['summary']['headline'], headline)

    def test_a_vote_without_a_quorum_is_counted_until_it_is_confirmed(self):
        for police in {}, {'police': 'absent'}:
            first, second = decide('2026-10-13', PARTNERS[:2]), meet('2027-01-05')
            first.add('vote', {'at': '2026-10-13', 'decision': 'Buy a desk', 'local-authority': 'yes', 'health': 'yes',
                               **police})
            second.add('decision-confirmed', at='2027-01-05', meeting=first.id)
            self.assertIn('2 decisions were made while', first.evaluate().to_json())
            (_, text), = points(first, second)
            self.assertRegex(text, '^2 decisions that lacked a quorum')
            self.assertEqual(points(first, second, period='2026-27 Q4'), [])
            for view in 'summary', 'overview':
                self.assertIn('2 decisions are not settled', AREA.year([first]).answer[view]['headline'])
                self.assertNotIn('settled', AREA.year([first, second]).answer[view]['headline'])

    def test_a_meeting_about_one_child_is_never_dated(self):
        area = open_area(self, 'governance:\n  bodies:\n    practice-improvement: {about: child}\n')
        for meeting in (vote('2026-10-19', 'no', 'commission-local-review', body='rapid-review-panel', area=area),
                        vote('2026-10-19', 'no', 'commission-local-review', area=area),
                        vote('2026-10-19', 'no', f'Move {NAME}', body='practice-improvement', area=area),
                        decide('2026-10-19', PARTNERS[:2], 'rapid-review-panel', area)):
            (_, text), = points(meeting, area=area)
            self.assertNotIn('police', text)
            self.assertNotRegex(read(meeting, area=area), f'19 Oct|{NAME}')

    def test_a_breach_at_a_rapid_review_panel_is_not_shown(self):
        area = open_area(self, 'governance:\n  votes:\n    plan: {name: The plan, voters: [local-authority, health], '
                               'rows: [{id: all, when: otherwise, then: carried}]}\n')
        for body, is_shown in ('executive', True), ('rapid-review-panel', False):
            meeting = vote('2026-10-19', 'yes', 'plan', body=body, area=area)
            self.assertIn('vote-without-right', [finding.code for finding in meeting.evaluate().findings])
            self.assertEqual('meetings' in topics(meeting, area=area), is_shown, body)

    def test_a_conference_is_not_the_boards_business(self):
        self.assertEqual(points(decide('2026-10-19', PARTNERS[:1], 'child-protection-conference')), [])


class Money(unittest.TestCase):
    def test_missing_income_is_not_an_overspend(self):
        (_, text), = points(spend(9_500, received=90_000))
        self.assertIn('£24,000 short', text)

    def test_a_budget_that_is_not_agreed_stays_after_1_april(self):
        fund = AREA.create('fund', 'fund')
        fund.add('budget-proposed', at='2026-01-12', year='2026-27', pounds=120_000)

        def state(day):
            return next(str(item.state) for item in fund.evaluate(day).checklist
                        if item.id == 'contributions-agreed/2026-27')

        self.assertEqual([state(day) for day in ('2026-03-31', '2026-04-01', '2027-01-08')], ['due'] * 3)
        self.assertIn('contributions-agreed/2026-27', [row['checklist_id'] for row in AREA.list_due([fund])])
        self.assertIn('Agree the contributions for 2026-27', [row['what'] for row in AREA.year([fund]).table('tasks')])
        self.assertEqual(topics(fund), ['budget'])
        self.assertEqual([topics(fund, period=month) for month in ('2026-02', '2026-03')], [[], ['budget']])
        fund.add('contributions-agreed', at='2026-11-02', year='2026-27')
        self.assertEqual((topics(fund), state('2027-01-08')), ([], 'done'))


class Incidents(unittest.TestCase):
    def test_a_well_handled_incident_is_for_information(self):
        incident = review_incident()
        self.assertEqual((points(incident), topics(incident, status='for-information')), ([], ['incidents'] * 2))
        self.assertNotIn('Nothing was found', read(incident))

    def test_a_month_does_not_show_whether_there_was_one(self):
        self.assertEqual(points(review_incident(), period='2026-10', status='for-information'), [])
        for record in review_incident(), spend(9_500):
            self.assertIn("left for the quarter's paper", read(record, period='2026-10'))


class UndatedEnds(unittest.TestCase):
    def year(self, on, finished='', due='30/09/2026'):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / 'actions.csv').write_text('Ref,Action,Owner,Raised,Due,Status,Date completed\n'
                                            f'A1,Book a room,Police,01/05/2026,{due},Done,{finished}\n')
        (folder / 'risks.csv').write_text('Ref,Risk,Owner,Likelihood,Impact,Status\nR1,Vacancies,Police,5,5,Closed\n')
        return AREA.year(str(folder), on=on).answer

    def test_the_year_does_not_clear_an_earlier_date(self):
        year = self.year('2026-12-31')
        self.assertEqual((year['actions']['late'], year['actions']['may_have_been_late_refs']), (0, ['A1']))
        self.assertRegex(year['summary']['headline'], '^1 action may have been overdue')
        self.assertRegex(year['overview']['headline'], 'not known')
        self.assertIn('A risk closed on an unknown date', str(year['summary']))

    def test_today_a_date_or_a_later_due_date_is_clear(self):
        for year in (self.year('2027-01-08'), self.year('2026-12-31', '01/10/2026'),
                     self.year('2026-12-31', due='31/12/2026')):
            self.assertEqual(year['actions']['may_have_been_late_refs'], [])
            self.assertRegex(year['summary']['headline'], '^No actions are overdue')


class UndatedSteps(unittest.TestCase):
    """The incident became known on 1 June. A notification on 2 June makes its rapid review due on 23 June."""
    INCIDENT = 'Ref,Date known,Date notified,Rapid review sent,Decision\nSI1,01/06/2026,{},{},No further review\n'
    DISPUTE = 'Ref,Raised,Raised by,With,Status,Date resolved\nD1,01/06/2026,Police,Health,Resolved,{}\n'

    def write(self, name, text):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / 'actions.csv').write_text('Ref,Action,Owner,Raised,Due,Status\n'
                                            'A1,Book a room,Police,01/05/2026,01/05/2027,Open\n')
        (folder / f'{name}.csv').write_text(text)
        return str(folder)

    def test_neither_the_year_nor_a_board_paper_clears_an_earlier_date(self):
        for topic, text, name in (('incidents', self.INCIDENT.format('02/06/2026', 'Done'), 'rapid review of SI1'),
                                  ('incidents', self.INCIDENT.format('Yes', 'Done'), 'notification of SI1'),
                                  ('disputes', self.DISPUTE.format(''), 'dispute D1')):
            with self.subTest(name):
                folder = self.write(topic, text)
                year = AREA.year(folder, on='2026-12-31').answer
                self.assertRegex(year['overview']['headline'], 'not known')
                self.assertIn(name, str(year['overview']['caveats']))
                self.assertIn(name, str(year['summary']))
                self.assertIn(topic, topics(folder, status='not-known'))

    def test_today_a_date_or_a_later_due_date_is_clear(self):
        for topic, text, on in (('incidents', self.INCIDENT.format('02/06/2026', 'Done'), '2027-01-08'),
                                ('incidents', self.INCIDENT.format('02/06/2026', 'Done'), '2026-06-23'),
                                ('incidents', self.INCIDENT.format('02/06/2026', '22/06/2026'), '2026-12-31'),
                                ('incidents', self.INCIDENT.format('Yes', '22/06/2026'), '2026-12-31'),
                                ('disputes', self.DISPUTE.format(''), '2027-01-08'),
                                ('disputes', self.DISPUTE.format('02/06/2026'), '2026-12-31')):
            with self.subTest(text=text, on=on):
                overview = AREA.year(self.write(topic, text), on=on).answer['overview']
                self.assertEqual((overview['headline'], overview['caveats']), ('Nothing in these files is overdue', []))


class OtherWork(unittest.TestCase):
    def test_an_overdue_step_is_named_in_the_packs_words(self):
        risk = AREA.create('risk', NAME)
        risk.add('raised', at='2026-05-01', what=f'Press interest in {NAME}', likelihood=1, impact=2,
                 review_on='2026-10-07')
        (topic, text), = points(risk)
        self.assertEqual(topic, 'risks')
        self.assertRegex(text, 'review the risk.* 7 Oct 2026')
        self.assertNotIn(NAME, read(risk))

    def test_a_reopened_dispute_keeps_its_missed_timescale(self):
        """The first stage has 2 working days, so it was due on 16 April."""
        area = open_area(self, 'escalation:\n  ladders:\n    between-practitioners:\n'
                               '      - Practitioners: 2 working days\n      - Team managers: 3 working days\n')
        for again in 'reopened', 'raised':
            for first_end, missed in ('2026-05-29', ['2026-04-16']), ('2026-04-15', []):
                dispute = area.create('dispute', 'd-1')
                dispute.add('raised', at='2026-04-14', by='school', parties=['school', 'local-authority'])
                dispute.add('resolved', at=first_end)
                dispute.add(again, at='2026-06-29')
                result = dispute.evaluate('2026-06-30')
                self.assertEqual([item.id for item in result.checklist if item.state == 'overdue'], [])
                self.assertEqual([str(row['due']) for row in result.table('stages').rows], ['2026-04-16', '2026-07-01'])
                for state in 'open', 'settled':
                    paper = area.report([dispute], period='2026-27 Q1')
                    rows = paper.table('missed_timescales') if 'missed_timescales' in paper.tables else []
                    self.assertEqual([str(row['due']) for row in rows], missed)
                    if state == 'open':
                        dispute.add('resolved', at='2026-06-30')


if __name__ == '__main__':
    unittest.main()
