# SPDX-License-Identifier: LGPL-2.1-or-later
"""A partnership's papers agree with its records, including where two councils share it."""
import html
import re
import tempfile
import unittest
from datetime import date
from pathlib import Path

import safeguard
from test_partners import DAY, FOUR, open_area

AREA = safeguard.Area.open('rutland', now='2027-07-01')
FIRST, SECOND = open_area(), open_area(name='redcar-and-cleveland')
HARM = {'child-seriously-harmed': True, 'abuse-or-neglect-known-or-suspected': True, 'in-area': True}


def cells(table, *columns):
    return [tuple(row[column] for column in columns) for row in table]


def printed_rows(page):
    page = page if isinstance(page, str) else page.decode()
    return [[html.unescape(re.sub('<[^>]+>', '', cell)).strip()
             for cell in re.findall('<t[dh].*?</t[dh]>', row, re.S)] for row in re.findall('<tr.*?</tr>', page, re.S)]


def approved_report(records, year, *texts):
    with tempfile.TemporaryDirectory() as folder:
        approvals = Path(folder, 'safeguard-year.txt')
        approvals.write_text(''.join(f'publish {text} = yes\n' for text in texts))
        return AREA.report([*records, approvals], year).to_html()


def incident(area=AREA, at='2025-02-03', **facts):
    record = area.create('incident', 'X1')
    record.add('authority-aware', at=at)
    record.add('facts', HARM, at=at, **facts)
    return record


class Report(unittest.TestCase):
    def test_arrears_do_not_hide_a_debt(self):
        fund = AREA.create('fund')
        for year, pence in (2025, 1_590_000), (2026, 2_000_000):
            fund.add('pledged', at=f'{year}-04-01', from_='police', pence=3_090_000)
            fund.add('received', at=f'{year}-06-02', from_='police', pence=pence, year=f'{year}-{year - 1999}')
        fund.add('received', at='2026-04-20', from_='police', pence=1_500_000, year='2025-26')
        fund.add('received', at='2027-04-20', from_='police', pence=1_090_000, year='2026-27')
        for year, rows in (('2025-26', [('2025-26', 1_590_000, 1_500_000)]),
                           ('2026-27', [('2025-26', 3_090_000, 0), ('2026-27', 2_000_000, 1_090_000)]),
                           ('2027-28', [('2026-27', 3_090_000, 0)])):
            report = AREA.report([fund], year)
            self.assertEqual(cells(report.table('arrears'), 'item', 'settled', 'unpaid')[:-1], rows)
            self.assertEqual(list(report.answer['faults']), [])
        self.assertIn('£10,900', AREA.report([fund], '2026-27').to_html())

    def test_an_overpayment_goes_to_the_partners_oldest_debt(self):
        for payer, pence, unpaid in (('police', 30_000, [0, 0]), ('police', 25_000, [0, 5_000]),
                                     ('health', 30_000, [10_000, 10_000])):
            fund = AREA.create('fund')
            for year, partner in (2024, 'police'), (2025, 'police'), (2026, payer):
                fund.add('pledged', at=f'{year}-04-01', from_=partner, pence=10_000)
            fund.add('received', at='2026-06-02', from_=payer, pence=pence)
            report = AREA.report([fund], '2026-27')
            self.assertEqual([row['unpaid'] for row in report.table('arrears')], [*unpaid, sum(unpaid)])
            self.assertEqual('still owed £' in report.to_html(), any(unpaid))
            self.assertEqual(list(report.answer['faults']), [])

    def test_post_holders_need_approval(self):
        record = AREA.create('partnership')
        record.add('organisation-joined', at='2024-04-01', agency='health', organisation='The care board')
        for year, letter in zip(range(2024, 2028), 'ABCD'):
            record.add('appointed', at=f'{year}-06-01', post='police-lead', person=f'Officer {letter}')
        self.assertEqual(cells(AREA.report([record], '2026-27').table('post_holders'), 'person'),
                         [('Officer B',), ('Officer C',)])
        self.assertEqual(re.findall(r'Officer \w\b', approved_report([record], '2026-27', 'Officer C')), ['Officer C'])

    def test_audit_grades(self):
        audit = AREA.create('audit')
        audit.add('opened', at='2026-05-01', under='section-11')
        audit.add('return-requested', at='2026-05-01', agencies=['health', 'police'], due='2026-07-01')
        standard, schema = next((name, part) for name, part in audit.describe('return-received')['properties'].items()
                                if name != 'by' and 'oneOf' in part)
        for agency, grade in zip(('health', 'police'), schema['oneOf']):
            audit.add('return-received', {standard: grade['enum'][0]}, at='2026-06-01', by=agency)
        report = AREA.report([audit], '2026-27')
        name, *counts = cells(report.table('audit_grades'), 'item', 'grade_1', 'grade_2', 'no_grade')[0]
        self.assertEqual(counts, [1, 1, 0])
        self.assertIn([name, '1', '1'], [row[:3] for row in printed_rows(report.to_html())])

    def test_an_audits_own_words_need_approval(self):
        audit = AREA.create('audit')
        audit.add('opened', at='2026-05-01', under='section-11', standards=['Zebedee'], grades=['Quokka', 'Wombat'],
                  lowest_met='Quokka')
        audit.add('return-requested', at='2026-05-01', agencies=['health'], due='2026-07-01')
        standard = next(name for name in audit.describe('return-received')['properties'] if 'zebedee' in name)
        audit.add('return-received', {standard: 'quokka'}, at='2026-06-01', by='health')
        for words in set(), {'Zebedee', 'Quokka'}:
            page = approved_report([audit], '2026-27', 'Neglect', *words)
            self.assertEqual(set(re.findall('Zebedee|Quokka|Wombat', page)), words)
            self.assertNotIn(['Other', '1'], [row[:2] for row in printed_rows(page)])
        withheld = {one['text'] for one in AREA.report([audit], '2026-27').answer['withheld']}
        self.assertLessEqual({'Zebedee', 'Quokka', 'Wombat'}, withheld)

    def test_each_audit_has_its_own_table(self):
        audits = [AREA.create('audit', f'A{number}') for number in range(3)]
        for number, audit in enumerate(audits):
            audit.add('opened', at='2026-05-01', under='section-11', standards=['Zebedee'],
                      grades=['Training', 'Wombat'], lowest_met='Training')
            audit.add('return-requested', at='2026-05-01', agencies=['health'], due='2026-07-01')
            standard = next(name for name in audit.describe('return-received')['properties'] if 'zebedee' in name)
            audit.add('return-received', {standard: 'training'}, at=f'2026-06-0{number + 1}', by='health')
        report = AREA.report(audits, '2026-27')
        for suffix in '', '_2', '_3':
            self.assertEqual(cells(report.table('audit_grades' + suffix), 'grade_1'), [(1,)])
        self.assertIn('Training', [one['text'] for one in report.answer['published']])

    def test_figures_name_their_agency_unless_it_is_private(self):
        for area in FIRST, SECOND:
            record = area.create('partnership')
            for agency, number in (FOUR[0], 153), (FOUR[3], 303), ('Zebedee House', 71):
                record.add('figure-reported', at='2026-03-31', measure='Children in need', agency=agency,
                           quarter='2026-03-31', snapshot=number)
            report = area.report([record], '2025-26')
            self.assertEqual({row[0]: row[-1] for row in printed_rows(report.to_html()) if 'in need' in row[0]},
                             {'Children in need (Middlesbrough Council)': '153', 'Children in need': '71',
                              'Children in need (Redcar and Cleveland Council)': '303'})
            self.assertEqual(list(report.answer['faults']), [])


class Figures(unittest.TestCase):
    def scorecard(self, *figures):
        record = AREA.create('partnership')
        for measure, quarter, field, value in figures:
            record.add('figure-reported', {field: value}, at=quarter, measure=measure, quarter=quarter)
        return record

    def test_a_yearly_total_comes_before_the_sum_of_its_quarters(self):
        record = self.scorecard(('Referrals', '2025-05-01', 'yearly-total', 329), *(
            ('Referrals', day, 'total', 100) for day in ('2026-06-30', '2026-09-30', '2026-12-31', '2027-03-31')))
        for total in 400, 311:
            figures = AREA.report([record], '2026-27').table('figures')
            self.assertEqual(cells(figures, 'last_year', 'this_year', 'quarters_missing'), [(329, total, 0)])
            record.add('figure-reported', at='2027-03-30', measure='Referrals', quarter='2027-03-30', yearly_total=311)

    def test_a_yearly_measure_is_missing_only_once_a_year(self):
        record = self.scorecard(('Referrals', '2026-03-31', 'yearly-total', 329), ('Rate', '2026-03-31', 'rate', 97.8),
                                *(('Contacts', day, 'total', 90) for day in ('2026-09-30', '2027-03-31')))
        for on, missing in ('2026-10-05', []), ('2027-04-05', ['Referrals', 'Rate']):
            rows = AREA.year([record], on=on).table('figures')
            self.assertEqual([row['indicator'] for row in rows if row['value'] == 'missing'], missing)
            self.assertEqual(len(rows), 3)

    def test_rates_are_not_added_up_and_reveal_no_hidden_count(self):
        for count, shown in (300, ['300', '30']), (3, ['*', '*']):
            record = self.scorecard(('Children in need', '2026-06-30', 'yearly-total', count),
                                    ('Children in need per 10,000', '2026-12-31', 'rate', 110.6),
                                    ('Children in need per 10,000', '2027-03-31', 'rate', 30),
                                    ('Referrals', '2027-03-31', 'yearly-total', 900))
            rows = printed_rows(AREA.report([record], '2026-27').to_html())
            self.assertEqual([row[-1] for row in rows if 'in need' in row[0]], shown)


class Agenda(unittest.TestCase):
    def test_routine_work_is_left_off_until_it_is_late_or_urgent(self):
        records = {name: AREA.create('process', name) for name in ('training', 'early-help', 'marac', 'scrutiny')}
        for name, record in records.items():
            record.add('opened', at='2027-06-01', process=name)
        records['scrutiny'].add('recommendation-received', at='2027-06-01', recommendation='1', what='Meet more often')
        records['early-help'].add('early-help-assessed', at='2027-06-01', needs='Routines')
        records['early-help'].add('early-help-planned', at='2027-06-01', goals='Sleep', review_on='2027-06-10')
        for on, late in ('2027-06-02', set()), ('2027-06-11', {'early-help'}):
            year = AREA.year(list(records.values()), on=on)
            self.assertEqual({row['ref'] for row in year.table('tasks')}, set(records))
            self.assertEqual({row['ref'] for row in year.table('agenda')}, {'marac', 'scrutiny'} | late)

    def test_a_childs_review_is_listed_once_its_suggested_date_has_passed(self):
        record = AREA.create('process', 'X1')
        record.add('opened', at='2027-01-05', process='complex-safeguarding')
        record.add('social-care-informed', at='2027-01-05')
        record.add('risk-assessed', at='2027-01-05', risk='medium')
        for on, refs in ('2027-02-16', []), ('2027-02-17', ['X1']):
            self.assertEqual([row['ref'] for row in AREA.year([record], on=on).table('agenda')], refs)

    def test_a_request_lasts_until_the_executive_meets(self):
        record, meeting = AREA.create('partnership'), AREA.create('meeting')
        record.add('subgroup-reported', at='2026-05-01', group='Training', progress='On course',
                   decisions_needed='Fund a second trainer')
        record.add('subgroup-reported', at='2026-05-02', group='Audit', progress='On course', decisions_needed='None.')
        meeting.add('planned', at='2026-04-01', body='executive', date='2026-06-09')
        meeting.add('opened', at='2026-06-09', body='executive')
        meeting.add('attended', at='2026-06-09', person='A', agency='health')
        record.add('subgroup-reported', at='2026-06-09', group='Audit', progress='Late', decisions_needed='Add a month')
        for day, arrivals, groups in (('04-30', [], []), ('06-01', [], ['Training']),
                                      ('06-10', [], ['Training', 'Audit']),
                                      ('06-10', ['police', 'local-authority'], ['Audit'])):
            for agency in arrivals:
                meeting.add('attended', at='2026-06-09', person=agency, agency=agency)
            agenda = AREA.year([record, meeting], on=f'2026-{day}').table('agenda')
            self.assertEqual([row['who'] for row in agenda if row['who'] in ('Training', 'Audit')], groups)


class Incident(unittest.TestCase):
    def test_a_partner_councils_record_stays_its_own(self):
        own = incident(SECOND, DAY)
        loaded = FIRST.load(own.to_json())
        for record in own, loaded:
            self.assertEqual(record.evaluate().status, 'open')
            record.add('notification-sent')
        self.assertEqual(loaded.to_json(), own.to_json())
        self.assertEqual(*([(item.id, item.state) for item in one.evaluate().checklist] for one in (loaded, own)))

    def test_its_own_council_decides_on_notifying(self):
        for area, own in (FIRST, FOUR[0]), (SECOND, FOUR[3]):
            for in_favour in *FOUR, None:
                record = incident(area, DAY)
                record.add('vote', {id: 'yes' if id == in_favour else 'no' for id in FOUR},
                           decision='notify-serious-incident')
                self.assertEqual(FIRST.load(record.to_json()).evaluate().votes[0].outcome,
                                 {own: 'carried', None: 'not-carried'}.get(in_favour, 'referred'))

    def test_the_year_gives_its_own_council_the_duty_to_notify(self):
        for area, name in (FIRST, 'Middlesbrough Council'), (SECOND, 'Redcar and Cleveland Council'):
            owners = {row['owner'] for row in FIRST.year([incident(area, DAY)]).table('tasks')}
            self.assertEqual({owner for owner in owners if 'Council' in str(owner)}, {name, f'Police and {name}'})

    def test_only_recorded_ages_are_printed(self):
        record = incident(child='A', age=0)
        record.add('facts', HARM, at='2025-02-03', child='B', age=7)
        record.add('note', at='2025-02-03', child='C', text='She is 9 years old and has a bruise.')
        rows = printed_rows(record.document('rapid-review', 'html'))
        self.assertEqual([row[1] for row in rows if row[0] == 'Age in years'], ['0', '7'])

    def test_caution_lasts_until_the_other_children_are_safe(self):
        record = incident()
        advice = [record.evaluate('2025-02-04').summary.family]
        for action in 'strategy-discussion', 'other-children':
            record.add('immediate-action-done', at='2025-02-03', action=action)
            advice.append(record.evaluate('2025-02-04').summary.family)
        self.assertEqual([one == advice[0] for one in advice], [True, True, False])

    def test_the_dates_for_ofsted_and_the_panel_are_not_from_before_a_hold(self):
        def due():
            return [item.due for item in record.evaluate('2026-07-02').checklist
                    if item.id in ('report-sent-to-ofsted', 'report-sent-before-publication')
                    and item.state != 'overdue']

        record = incident()
        for act in 'notification-sent', 'local-review-decided', 'rapid-review-sent':
            record.add(act, at='2025-02-20')
        record.add('put-on-hold', at='2025-05-01', waiting_for='criminal-proceedings')
        record.add('hold-ended', at='2026-05-01')
        record.add('review-written', at='2026-07-01')
        self.assertEqual(due(), [None, None])
        record.add('publication-planned', at='2026-07-01', date='2026-09-01')
        # Seven working days, across a bank holiday. Ofsted's copy is advice on that task, so it has no date of its own.
        self.assertEqual(due(), [date(2026, 8, 20)] * 2)


if __name__ == '__main__':
    unittest.main()
