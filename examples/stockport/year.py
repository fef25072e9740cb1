#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs a partnership's year, from the first meeting to the yearly report. Every event is invented.

    python3 year.py                  the first year of Stockport's 2019 arrangements
    python3 year.py --two-councils   an invented partnership, for the 12 months to today
"""
import argparse
from datetime import date, timedelta
from pathlib import Path
from typing import List

from safeguard import Area, AreaRecord

WEEK = timedelta(weeks=1)


class Partnership:
    """Records a year's work. The partners, posts, duties and processes come from the area's arrangements."""

    def __init__(self, area: Area, start: date, end: date) -> None:
        self.area, self.start, self.end = area, start, end
        self.rules = area.arrangements(on=start)
        self.partners = [partner.id for partner in self.rules.partners]
        self.executive = next(body for body in self.rules.bodies if body.id == 'executive')
        self.records: List[AreaRecord] = []

    def create(self, kind: str, id: str) -> AreaRecord:
        self.records.append(self.area.create(kind, id))
        return self.records[-1]

    def fill_posts_and_do_duties(self) -> None:
        record = self.create('partnership', 'P1')
        record.add('opened', at=self.start)
        for number, member in enumerate(self.executive.members, 1):
            record.add('appointed', at=self.start, post=member.id, person=f'person-{number}')
        for week in range((self.end - self.start) // WEEK + 1):
            today = self.start + week * WEEK
            for item in record.evaluate(today).checklist:
                if item.act == 'duty-done' and item.state == 'due' and item.due and item.due <= today + WEEK:
                    record.add('duty-done', at=today, duty=item.subject)

    def meet(self, id: str, day: date) -> AreaRecord:
        meeting = self.create('meeting', id)
        meeting.add('opened', at=day, body=self.executive.id)
        for number, member in enumerate(self.executive.members, 1):
            meeting.add('attended', at=day, person=f'person-{number}', role=member.id)
        return meeting

    def hold_meetings(self) -> None:
        day = self.start
        first = self.meet('M1', day)
        first.add('item', at=day, item='Budget')
        # Stockport's arrangements have no rule for this vote, so its outcome would be undecided.
        if 'approve-budget' in [choice['enum'][0] for choice
                                in first.describe('vote')['properties']['decision'].get('oneOf', [])]:
            first.add('vote', dict.fromkeys(self.partners, 'yes'), at=day, decision='approve-budget')
        else:
            first.add('decision', at=day, what='Approve the budget')
        first.add('item', at=day, item='Priorities')
        first.add('decision', at=day, what='Make neglect a priority')
        first.add('action-agreed', at=day, action='A1', what='Draft a neglect strategy', owner='health',
                  due=day + 8 * WEEK)
        first.add('action-completed', at=day + 7 * WEEK, action='A1')
        for quarter in (1, 2, 3):
            self.meet(f'M{quarter + 1}', day + (self.end - day) * quarter // 4)
        self.create('meeting', 'M5').add('opened', at=self.end + 2 * WEEK, body=self.executive.id)

    def run_fund(self) -> None:
        fund = self.create('fund', 'F1')
        for partner in self.partners:
            fund.add('pledged', at=self.start, from_=partner, pence=2_000_000)
            if partner != 'police':
                fund.add('received', at=self.start, from_=partner, pence=2_000_000)
        headings = fund.describe('spent')['properties']['heading']['oneOf']
        fund.add('spent', at=self.start, heading=headings[0]['enum'][0], pence=750_000)

    def raise_risk(self) -> None:
        risk = self.create('risk', 'K1')
        risk.add('raised', at=self.start + 4 * WEEK, what='Too few trained reviewers', owner='local-authority',
                 likelihood=4, impact=4, review_on=self.end + WEEK)
        risk.add('escalated', at=self.start + 5 * WEEK, to=self.executive.id)

    def run_audit(self) -> None:
        audit = self.create('audit', 'S1')
        audit.add('opened', at=self.start, under='section-11')
        audit.add('return-requested', at=self.start, agencies=self.partners, due=self.start + 12 * WEEK)
        for partner in self.partners:
            if partner != 'health':
                audit.add('return-received', at=self.start + 10 * WEEK, by=partner)

    def audit_cases(self) -> None:
        process = next(process for process in self.rules.processes if process.id == 'audit')
        record = self.create('process', 'T1')
        record.add('opened', at=self.start, process=process.id, about='Neglect')
        for week in range(1, 12):
            day = self.start + week * WEEK
            act = next((item.act for item in record.evaluate(day).checklist if item.state in ('due', 'overdue')), None)
            if act:
                record.add(act, {'topic': 'neglect'} if 'topic' in record.describe(act)['properties'] else {}, at=day)

    def review_incident(self) -> None:
        review = self.create('incident', 'R1')
        for days, step in ((0, 'authority-aware'), (1, 'notification-sent'), (14, 'rapid-review-sent'),
                           (14, 'local-review-decided'), (100, 'report-sent-before-publication'),
                           (120, 'local-review-published')):
            review.add(step, at=self.start + timedelta(days))
        review.add('action-agreed', at=self.start + timedelta(120), action='A1', what='Revise the handover checklist',
                   owner='police', due=self.end - 8 * WEEK)

    def run(self) -> List[AreaRecord]:
        self.fill_posts_and_do_duties()
        self.hold_meetings()
        self.run_fund()
        self.raise_risk()
        self.run_audit()
        self.audit_cases()
        self.review_incident()
        return self.records


def open_stockport() -> Partnership:
    end = date(2020, 9, 28)
    return Partnership(Area.open('stockport', now=end), date(2019, 9, 30), end)


def open_two_councils(today: date) -> Partnership:
    area = Area.open('rutland', now=today, packs=Path(__file__).with_name('two-councils.yaml'))
    return Partnership(area, today - 52 * WEEK, today)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--two-councils', action='store_true', help='use the invented partnership')
    parser.add_argument('--output', type=Path, metavar='FOLDER', help='save the next agenda and the report here')
    options = parser.parse_args()
    partnership = open_two_councils(date.today()) if options.two_councils else open_stockport()
    records = partnership.run()
    year = partnership.area.year(records)
    report = partnership.area.report(records)

    print(partnership.rules.name, year.answer['summary']['headline'], sep='\n')
    for row in year.table('late'):
        print(f"  {row['due']}  {row['what']} ({row['owner']})")
    print(report.answer['summary']['headline'])
    if options.output:
        options.output.mkdir(exist_ok=True)
        year.to_docx(options.output / 'agenda.docx')
        report.to_docx(options.output / 'report.docx')


if __name__ == '__main__':
    main()
