#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Enters Stockport's 2017/18 year as records, and prints tables from its yearly report.

The figures are from the board's annual report. A date is invented unless the report gives it.
"""
import pathlib
from typing import Iterator, List

from safeguard import Area, AreaRecord

AREA = Area.open('stockport', now='2018-09-01')
START, END = '2017-04-03', '2018-03-30'
# Appendix B. The masterclass in June 2018 belongs to the next year. The police's "over 20" new staff are left out.
AGENCY_TRAINING = (
    ('health', '2017-06-21', 'The Phoenix Project', 155), ('health', '2017-09-21', 'Fractures and bruising', 110),
    ('health', '2017-11-22', 'Domestic abuse', 195), ('health', '2018-06-26', 'Drugs and alcohol', 187),
    ('health', END, 'Briefings for GP leads', 83), ('police', END, 'FGM and honour-based violence', 28),
    ('police', END, 'Operation Maddison', 37), ('police', END, 'Child sexual exploitation', 49),
    ('Stockport Homes', END, 'Safeguarding', 235))
YEARLY_TOTALS = (('Missing from home', 2017, 329), ('Missing from home', 2018, 311), ('Missing from care', 2017, 165),
                 ('Missing from care', 2018, 164), ('Private fostering notifications', 2018, 8))
# Ofsted's six recommendations, and the board's response where one clearly matches.
INSPECTION = (("Review partners' contributions", 'They will be reviewed for the new partnership'),
              ('Improve coordination with other boards', 'The memorandum between the boards was reviewed'),
              ('Set priorities that can be measured', ''),
              ("Make reviews' recommendations clear", 'The reviews now have one improvement plan'),
              ('Carry out regular multi-agency audits', ''),
              ('Improve the analysis of performance data', 'A smaller data set was agreed'))


def open_process(name: str, about: str = '') -> AreaRecord:
    record = AREA.create('process')
    record.add('opened', at=START, process=name, about=about)
    return record


def make_partnership() -> AreaRecord:
    record = AREA.create('partnership')
    record.add('opened', at=START)
    for priority in 'Transitions', 'Neglect', 'Domestic abuse', 'Complex safeguarding':
        record.add('priority-set', at=START, priority=priority)
    for agency, day, course, attended in AGENCY_TRAINING:
        record.add('agency-training-reported', at=day, agency=agency, course=course, attended=attended)
    for measure, before, now in ('Children on a child protection plan', 239, 332), ('Children in care', 331, 363):
        record.add('figure-reported', at='2017-04-28', measure=measure, quarter='2017-03-31', snapshot=before)
        record.add('figure-reported', at='2018-04-27', measure=measure, quarter='2018-03-31', snapshot=now)
    for measure, year, total in YEARLY_TOTALS:
        record.add('figure-reported', at=f'{year}-04-27', measure=measure, quarter=f'{year}-03-31', yearly_total=total)
    for year, rate in (2017, 97.8), (2018, 110.6):
        record.add('figure-reported', at=f'{year}-04-27', measure='Domestic abuse referrals per 10,000',
                   quarter=f'{year}-03-31', rate=rate)
    record.add('action-agreed', at=START, action='A1', what='Ratify the strategy', priority='Domestic abuse')
    record.add('action-completed', at=END, action='A1')
    record.add('action-agreed', at=START, action='A2', what='Introduce Graded Care Profile 2', priority='Neglect')
    for number, (what, response) in enumerate(INSPECTION, 1):
        record.add('recommendation-received', at='2017-09-29', recommendation=f'R{number}', what=what, source='Ofsted')
        if response:
            record.add('recommendation-answered', at=END, recommendation=f'R{number}', response=response)
    return record


def make_courses() -> Iterator[AreaRecord]:
    """The report counts only these two of the board's own courses, and gives no attendance."""
    for day in '2017-06-06', '2018-01-16':
        record = open_process('training', 'Managing allegations')
        record.add('training-held', at=day)
        yield record


def make_audits() -> Iterator[AreaRecord]:
    for theme in 'Child protection plans', 'Domestic abuse at the front door', 'Police domestic abuse audit':
        record = open_process('audit', theme)
        record.add('audit-conducted', at='2017-10-10')
        yield record
    record = open_process('audit', 'Domestic abuse')
    record.add('audit-conducted', at='2018-02-06')
    record.add('findings-reported', at=END, strengths='Independent advocates made a difference.',
               improvements='GPs should be told when a case goes to MARAC.')
    yield record
    record = open_process('section-11-audit', 'Section 11')
    record.add('plan-presented', at='2017-12-05')
    record.add('section-11-moderation-held', at='2017-12-05')
    yield record


def make_reviews() -> Iterator[AreaRecord]:
    for month in '2017-06', '2017-11':
        record = AREA.create('incident')
        record.add('authority-aware', at=month + '-01')
        record.add('serious-case-review-decided', at=month + '-21')
        yield record


def make_child_death_reviews() -> Iterator[AreaRecord]:
    """Only the totals are real. No record describes an actual child."""
    for number in range(24):
        record = open_process('child-death-review')
        record.add('panel-reviewed', at=END, expected=number < 18, modifiable=number < 12,
                   factors=['smoking'] if number == 0 else ['maternal-bmi'] if number <= 4 else [])
        yield record


def make_records() -> List[AreaRecord]:
    fund = AREA.load(pathlib.Path(__file__).with_name('fund.json').read_bytes(), 'fund')
    return [make_partnership(), fund, *make_courses(), *make_audits(), *make_reviews(), *make_child_death_reviews()]


if __name__ == '__main__':
    report = AREA.report(make_records(), '2017-18')
    for name in 'activity', 'training', 'agency_training_reported_totals', 'audits', 'reviews', 'statement':
        for row in report.table(name):
            print(*(value for value in row.values() if value is not None), sep=' | ')
