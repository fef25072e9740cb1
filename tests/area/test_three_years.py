# SPDX-License-Identifier: LGPL-2.1-or-later
"""Over three financial years, the year, the agenda and the report agree with the stored records."""
import functools
import io
import pathlib
import random
import runpy
import tempfile
import unittest
import zipfile
from collections import Counter
from datetime import date, timedelta

EXAMPLE = runpy.run_path(str(pathlib.Path(__file__).parents[2] / 'examples/partnership/three_years.py'))
PARTNERSHIP = EXAMPLE['Partnership']()
AREA, ALL = PARTNERSHIP.area, list(PARTNERSHIP.records.values())
SOURCES = {'P1': [f'I{year}' for year in EXAMPLE['YEARS']], 'R1': ['E6'],
           **{record.id: ['P1'] for record in ALL if record.kind == 'meeting'}}
RECORDS = {record.id: PARTNERSHIP.updated(record.id, *SOURCES.get(record.id, ())) for record in ALL}
YEAR = AREA.year(ALL)
BALANCES = {2024: 3_500_000, 2025: 4_000_000, 2026: 7_500_000}
DATES = [date(year, 7, 1) + timedelta(days) for year in EXAMPLE['YEARS']
         for days in random.Random(year).sample(range(243), 4)] + [date(2026, 4, 10), EXAMPLE['TODAY']]


def cells(table, *columns):
    return [tuple(row[column] for column in columns) for row in table]


@functools.lru_cache
def begun(on):
    return {id: record.evaluate(f'{on}T23:59') for id, record in RECORDS.items()
            if str(record.events[0].at)[:10] <= str(on)}


def rows_of(results, name):
    return [(id, row) for id, result in results.items() if result.find_table(name) is not None
            for row in result.find_table(name).rows]


def read_agenda(year):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'agenda.docx')
        year.to_docx(path)
        with zipfile.ZipFile(path) as paper:
            return paper.read('word/document.xml').decode()


def meeting(id, day, *roles):
    record = AREA.create('meeting', id)
    record.add('opened', at=day, body='executive')
    for role in roles:
        record.add('attended', at=day, person=role, role=role)
    return record


class Properties(unittest.TestCase):
    def test_every_open_task_appears_in_its_records_words(self):
        compared = 0
        for on in DATES:
            answered = {('E10', 'quorum'): date(2026, 12, 8), ('I2025', 'recommendation-answered/1'): date(2025, 12, 9)}
            own = Counter((id, item.to_do_label.rstrip('.'), item.state, None if item.suggested else item.due)
                          for id, result in begun(on).items() for item in result.checklist
                          if item.state in ('due', 'overdue') and item.act != 'action-completed'
                          and on < answered.get((id, item.id), date.max))
            self.assertEqual(Counter(cells(YEAR.table('tasks', on=on), 'ref', 'what', 'state', 'due')), own, on)
            self.assertLessEqual({None if id == 'P1' else id for id, _, state, _ in own if state == 'overdue'},
                                 {row['ref'] for row in YEAR.table('agenda', on=on)})
            compared += len(own)
        self.assertGreater(compared, 40)

    def test_every_open_action_and_risk_is_its_records_own(self):
        destinations = set()
        for on in DATES:
            results = begun(on)
            ended = {f"{row['meeting']}/{row['action']}" for _, row in rows_of(results, 'matters-arising')}
            own = {(f"{id}/{row['action']}", row['what'], row['due']) for id, row in rows_of(results, 'actions')
                   if not row['completed'] and f"{id}/{row['action']}" not in ended}
            self.assertTrue(own)
            self.assertCountEqual(cells(YEAR.table('actions', on=on), 'ref', 'action', 'due'), own)
            risks = rows_of(results, 'risk')
            self.assertEqual(cells(YEAR.table('risks', on=on), 'ref', 'score', 'limit', 'state'),
                             [(id, row['score'], 11, f"above: goes to {row['goes_to']}" if row['goes_to'] else 'within')
                              for id, row in risks])
            destinations |= {row['goes_to'] for _, row in risks}
        self.assertEqual(destinations, {None, "the lead partners' group"})

    def test_every_total_is_the_records_own(self):
        for year, meetings, decisions in (2024, (4, 4, 0), 4), (2025, (4, 4, 0), 4), (2026, (4, 2, 1), 3):
            report = AREA.report(ALL, year=f'{year}-{year % 100 + 1}')
            fund = RECORDS['F1'].evaluate(f'{year + 1}-03-01').fund
            self.assertEqual(cells(report.table('contributions'), 'agreed', 'paid')[-1],
                             (sum(EXAMPLE['PLEDGES'].values()), sum(line.pence for line in fund.income)))
            self.assertEqual(cells(report.table('spending'), 'spent')[-1],
                             (sum(line.pence for line in fund.expenditure),))
            self.assertEqual(cells(YEAR.table('statement', on=f'{year + 1}-03-01'), 'name', 'pence'),
                             [(line.name, line.pence) for line in (*fund.income, *fund.expenditure)])
            self.assertEqual(cells(report.table('meetings'), 'planned', 'held', 'cancelled')[-1], meetings)
            results = begun(date(year + 1, 3, 31))
            present = [id for id, row in rows_of(results, 'attendance') if row['agency'] and row['status'] == 'Attended'
                       and str(RECORDS[id].events[1].at) >= f'{year}-04-01']
            self.assertEqual(cells(report.table('attendance'), 'present')[-1], (len(present),))
            self.assertEqual(cells(report.table('oversight'), 'number')[0], (decisions,))
            self.assertEqual(cells(report.table('statement'), 'amount')[-1], (BALANCES[year],))
            self.assertEqual(cells(YEAR.table('fund', on=f'{year + 1}-03-31'), 'pence')[-1], (BALANCES[year],))
            self.assertEqual([row['number'] for row in report.table('reviews')], [1, 1, 1, 1, year == 2025, 1])
            self.assertIn(('Meeting', meetings[1] + (year == 2025)),
                          cells(report.table('actions_by_source'), 'source', 'raised'))

    def test_an_unrelated_record_changes_nothing_else(self):
        def rows(year, on, without):
            tables = ['tasks', 'late', 'actions', 'attendance', 'expected-attendance', 'decisions', 'disputes',
                      'audits', 'incidents', 'risks', 'agenda'] + ['fund'] * (without != 'F1')
            return {name: sorted(str({**row, 'place': None}) for row in year.table(name, on=on)
                                 if row.get('ref') != without) for name in tables}

        for id, on in ('D1', '2026-02-01'), ('F1', '2026-04-10'), ('S1', '2025-11-01'), ('R2', '2027-03-01'), \
                ('R1', '2025-02-10'), ('C2024', '2024-08-01'), ('K1', '2027-03-01'):
            others = [record for record in ALL if record.id != id]
            random.Random(id).shuffle(others)
            expected = rows(YEAR, on, id)
            self.assertTrue(expected['attendance'])
            self.assertEqual(rows(AREA.year(others), on, id), expected, id)


class Papers(unittest.TestCase):
    def test_facts_that_are_typed_once_reach_every_paper(self):
        events = [dict(event) for record in ALL for event in record.events]
        self.assertFalse([event for event in events if event.keys() & {'role', 'seat', 'chair'}
                          or event.get('duty') == 'independent-scrutiny'
                          or (event['type'] == 'action-reviewed' and 'what' in event)])
        self.assertEqual(list(YEAR.table('faults')), [])
        self.assertCountEqual([row['ref'] for row in YEAR.table('agenda')],
                              [None] * 3 + ['E7/A2', 'E11/A1', 'R2', 'R3', 'K1', 'D2', 'F1'])
        minutes = PARTNERSHIP.updated('E11', 'P1', 'E10').document('minutes', 'html').decode()
        self.assertIn('E10/A1: Circulate', minutes)
        plan = RECORDS['R1'].document('action-plan', 'html').decode()
        self.assertIn('R1', plan)
        for text in minutes, plan:
            self.assertEqual(('Hartlepool Council' in text, 'local authority' in text), (True, False))
        self.assertIn(('A2', date(2025, 8, 26)),
                      cells(RECORDS['R1'].evaluate().find_table('actions').rows, 'action', 'completed'))

    def test_a_held_review_is_one_row_and_undated_work_is_on_the_agenda(self):
        self.assertEqual([row['ref'] for row in YEAR.table('late')].count('R2'), 1)
        refs = [row['ref'] for row in YEAR.table('agenda')]
        self.assertEqual([refs.count(id) for id in ('R1', 'R2', 'R3', 'D1', 'D2')], [0, 1, 1, 0, 1])

    def test_a_dispute_is_late_if_any_stage_was(self):
        self.assertEqual(cells(YEAR.table('disputes'), 'ref', 'timing'), [('D1', 'done late'), ('D2', 'due')])

    def test_a_missed_quarter_is_reported_once_it_has_ended(self):
        for on, missed in ('2026-06-30', []), ('2026-07-01', [date(2026, 6, 30)]), ('2027-03-01', [date(2026, 6, 30)]):
            self.assertEqual([row['due'] for row in YEAR.table('duties', on=on) if row['note'] == 'Missed'], missed)

    def test_partners_with_the_same_attendance_get_the_same_verdict(self):
        records = [meeting('M1', '2026-06-09', 'council-delegate', 'health-delegate', 'police-delegate'),
                   meeting('M2', '2026-09-08', 'council-delegate', 'designated-professional')]
        self.assertEqual(cells(AREA.year(records).table('expected-attendance'), 'present', 'minimum', 'state')[:3],
                         [(2, 75, 'met'), (1, 75, 'below'), (1, 75, 'below')])

    def test_the_second_report(self):
        report = AREA.report(ALL, year='2025-26')
        public = report.to_csv()
        self.assertIn(('Police', 3_000_000, 3_000_000, 0),
                      cells(report.table('contributions'), 'agency', 'last_year', 'agreed', 'paid'))
        self.assertEqual(cells(report.table('in_kind'), 'agency', 'value')[0], ('Police', 1_200_000))
        self.assertEqual(cells(report.table('audits'), 'state'), [('reported',)] * 2)
        self.assertIn('"reported",4,4', str(public['audits']))
        self.assertIn('Local reviews published",1', str(public['reviews']))
        self.assertIn('Serious incidents identified","*"', str(public['reviews']))

    def test_the_agenda_and_minutes_ask_only_for_what_is_not_recorded(self):
        minutes = zipfile.ZipFile(io.BytesIO(RECORDS['E11'].document('minutes'))).read('word/document.xml').decode()
        self.assertIn('Disagreement with the police', read_agenda(YEAR))
        for text in read_agenda(YEAR), minutes:
            self.assertIn('Training contract', text)
            self.assertNotIn('[', text)

    def test_the_second_report_asks_only_for_writing(self):
        with tempfile.TemporaryDirectory() as folder:
            EXAMPLE['write_reports'](AREA, ALL, pathlib.Path(folder))
            with zipfile.ZipFile(pathlib.Path(folder, 'report-2025.docx')) as paper:
                text = paper.read('word/document.xml').decode()
        self.assertEqual(text.count('['), text.count(' to write: '))
        for words in EXAMPLE['SAID'], EXAMPLE['EVIDENCE'], EXAMPLE['RESPONSE'], 'Referrals (Hartlepool Council)':
            self.assertIn(words, text)

    def test_a_late_payment_counts_once_and_settles_only_its_own_pledge(self):
        fund = AREA.create('fund')
        for year in 2025, 2026:
            fund.add('pledged', at=f'{year}-04-01', from_='police', pence=1000)
        fund.add('received', at='2026-05-01', from_='police', pence=1000, year='2025-26')
        self.assertIn(('Police', 1000, 1000), cells(AREA.year([fund]).table('fund'), 'name', 'pence', 'unpaid'))
        self.assertEqual(cells(AREA.report([fund], year='2026-27').table('contributions'), 'last_year', 'paid')[0],
                         (1000, 0))

    def test_an_audit_is_late_if_any_return_is(self):
        audit = AREA.create('audit')
        audit.add('opened', at='2027-01-04', under='section-11')
        for agency, due in ('health', '2027-02-01'), ('police', '2027-04-01'):
            audit.add('return-requested', at='2027-01-04', agencies=[agency], due=due)
        self.assertEqual(cells(AREA.year([audit]).table('audits'), 'state'), [('late',)])

    def test_a_school_in_a_sheet_is_not_taken_for_the_education_member(self):
        sheet = b'Ref,Action,Owner,Due\nA1,Book a room,Elm Academy,1 July 2026\n'
        held = meeting('M1', '2026-06-09', 'education-member')
        names = [{row['agency'] for row in AREA.year(files).table('attendance')} for files in ([held], [held, sheet])]
        self.assertIn('School', names[0] & names[1])


class Warnings(unittest.TestCase):
    def test_danger_in_any_record_leads_the_summary_and_the_agenda(self):
        calm = [RECORDS['E11']]
        headline = AREA.year(calm).answer['summary']['headline']
        self.assertNotIn('999', read_agenda(YEAR))
        for kind in 'incident', 'dispute', 'meeting', 'fund', 'audit', 'risk', 'process', 'partnership':
            record = AREA.create(kind, 'X1')
            record.add('note', text='The baby is not breathing.')
            year = AREA.year([*calm, record])
            danger, = year.answer['overview']['dangers']
            self.assertEqual(year.answer['summary']['headline'], f'A child may be in danger. {headline}', kind)
            self.assertEqual((year.answer['summary']['danger'], year.answer['summary']['urgency']), (True, 'now'), kind)
            self.assertIn(danger, read_agenda(year).split('Welcome')[0], kind)

    def test_an_immediate_action_needs_attention_until_it_is_done(self):
        incident = AREA.create('incident', 'X1')
        incident.add('facts', child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True, in_area=True)
        for is_open in True, False:
            summary = AREA.year([incident]).answer['summary']
            self.assertEqual(('needs attention' in summary['headline'],
                              'Incidents with immediate actions still to do: X1.' in summary['notices']),
                             (is_open, is_open))
            for action in 'other-children', 'strategy-discussion':
                incident.add('immediate-action-done', action=action)

    def test_a_fund_with_no_pledge_has_no_unpaid_one(self):
        fund = AREA.create('fund')
        fund.add('note', text='The fund starts in April.')
        self.assertIn(('fund',), cells(AREA.year([fund]).table('tasks'), 'kind'))
        self.assertNotIn('Unpaid', str(AREA.year([fund]).answer['summary']))
        fund.add('pledged', from_='police', pence=1000)
        self.assertIn('Unpaid pledges with no due date: Police.', AREA.year([fund]).answer['summary']['notices'])


if __name__ == '__main__':
    unittest.main()
