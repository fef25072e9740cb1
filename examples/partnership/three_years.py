#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs a partnership of two councils from April 2024 to March 2027, and writes its papers.

Every event is invented. Each post, action and finished duty is typed in only one record.
"""
import argparse
from datetime import date, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Dict, List, Optional

from safeguard import Area, AreaRecord

TODAY = date(2027, 3, 1)
YEARS = 2024, 2025, 2026
COUNCILS = 'local-authority', 'stockton-on-tees-council'
PLEDGES = {COUNCILS[0]: 4_000_000, COUNCILS[1]: 5_000_000, 'health': 5_000_000, 'police': 3_000_000}
MEMBERS = {'council-delegate': 'Member A', 'health-delegate': 'Member B', 'police-delegate': 'Member C',
           'education-member': 'Member D', 'scrutineer': 'Member E', 'stockton-on-tees-council-delegate': 'Member F'}
APOLOGIES = {2: 'education-member', 6: 'education-member', 10: 'police-delegate', 11: 'education-member'}
AIM, SAID, CHANGED = 'Recognise neglect earlier', 'Tell us what happens next', 'Each plan has a summary for the child'
ADVICE, WORK, EVIDENCE = 'Help staff to spot neglect', 'Revise the neglect toolkit', 'The new toolkit is in use'
CHALLENGE, RESPONSE = 'Hear more from schools', 'Survey the safeguarding leads in schools'
WEEK = timedelta(weeks=1)


class Partnership:
    def __init__(self) -> None:
        self.area, self.second_area = (Area.open(name, now=TODAY, packs=Path(__file__).with_name('ours.yaml'))
                                       for name in ('hartlepool', 'stockton-on-tees'))
        self.records: Dict[str, AreaRecord] = {}
        self.run_business_unit()
        self.run_executive()
        self.run_fund()
        self.run_audits()
        self.run_reviews()
        self.run_scrutiny()
        self.run_disputes()
        self.run_risks()
        for year in YEARS:
            self.train_and_listen(year)

    def create(self, kind: str, id: str, area: Optional[Area] = None) -> AreaRecord:
        self.records[id] = (area or self.area).create(kind, id)
        return self.records[id]

    def updated(self, id: str, *sources: str) -> AreaRecord:
        """A copy of one record with what the others know. The year and the report do this by themselves."""
        record = self.area.load(self.records[id].to_json())
        for source in sources:
            for row in record.update_from(self.records[source]).rows:
                if row['outcome'] == 'to-decide':
                    print(f"Check {id} against {source}: {row['why']}")
        return record

    def run_business_unit(self) -> None:
        record = self.create('partnership', 'P1')
        record.add('priority-set', at='2024-04-01', priority='Neglect', aim=AIM)
        for post, person in *MEMBERS.items(), ('partnership-chair', MEMBERS['council-delegate']):
            record.add('appointed', at='2024-04-01', post=post, person=person)
        for number in range(11):
            day = date(2024, 6, 28) + number * 13 * WEEK
            for council, first in zip(COUNCILS, (90, 170)):
                record.add('figure-reported', at=day + 2 * WEEK, measure='Referrals', agency=council, quarter=day,
                           total=first + 3 * number)
            record.add('duty-done', at=day, duty='subgroup-reports')
        for year in YEARS:
            record.add('duty-done', at=date(year, 9, 15), duty='yearly-report')
            record.add('duty-done', at=date(year, 9, 16), duty='yearly-report-copies')
        record.add('subgroup-reported', at='2027-02-10', group='Training subgroup', progress='Every course is full.',
                   decisions_needed='Fund a second trainer')

    def run_executive(self) -> None:
        """It meets every quarter. One meeting is cancelled, and the police miss another."""
        last: Optional[str] = None
        for number in range(1, 14):
            day = date(2024, 6, 11) + (number - 1) * 13 * WEEK
            meeting = self.create('meeting', f'E{number}')
            meeting.add('planned', at=max(day - 15 * WEEK, date(2024, 4, 1)), body='executive', date=f'{day}T10:00',
                        place='Council offices', items=['Neglect strategy'] + ['Training contract'] * (number >= 11))
            if number == 9:
                meeting.add('cancelled', at=day - WEEK, reason='Inspection')
            elif day <= TODAY:
                self.hold(meeting, day, absent=APOLOGIES.get(number))
                if last:
                    meeting.add('action-reviewed', at=day, meeting=last, action='A1', status='completed',
                                progress='They were sent with the agenda.')
                if number == 11:
                    meeting.add('decision-confirmed', at=day, meeting='E10')
                    self.vote_on_contract(meeting, day)
                last = f'E{number}'

    def hold(self, meeting: AreaRecord, day: date, absent: Optional[str]) -> None:
        meeting.add('opened', at=day, body='executive')
        for role, person in MEMBERS.items():
            meeting.add('apologies' if role == absent else 'attended', at=day, person=person)
        item = 'Neglect strategy'
        meeting.add('discussion', at=day, item=item, what='Members noted that more schools use the neglect toolkit.')
        meeting.add('decision', at=day, item=item, what='Extend the toolkit to another group of schools')
        meeting.add('action-agreed', at=day, item=item, action='A1', what='Circulate the figures on neglect',
                    owner='health', due=day + 13 * WEEK, priority='Neglect')

    def vote_on_contract(self, meeting: AreaRecord, day: date) -> None:
        item = 'Training contract'
        meeting.add('interest-declared', at=day, item=item, person=MEMBERS['health-delegate'], stood_aside=True,
                    what='Their employer is one of the bidders.')
        meeting.add('discussion', at=day, item=item, what='The two bids were compared on cost and quality.')
        meeting.add('vote', at=day, item=item, decision='Award the training contract', local_authority='yes',
                    stockton_on_tees_council='yes', police='yes')

    def run_fund(self) -> None:
        """The police pay nothing in the second year, but lend an analyst."""
        fund = self.create('fund', 'F1')
        for year in YEARS:
            for partner, pence in PLEDGES.items():
                fund.add('pledged', at=date(year, 4, 1), from_=partner, pence=pence)
                if (partner, year) != ('police', 2025):
                    fund.add('received', at=date(year, 5, 1), from_=partner, pence=pence)
            for month in 6, 9, 12:
                fund.add('spent', at=date(year, month, 28), heading='staffing', pence=4_500_000)
        fund.add('in-kind', at='2025-10-01', from_='police', pence=1_200_000)

    def run_audits(self) -> None:
        audit = self.create('audit', 'S1')
        audit.add('opened', at='2025-10-01', under='section-11')
        audit.add('return-requested', at='2025-10-01', agencies=list(PLEDGES), due='2025-11-28')
        for agency in PLEDGES:
            audit.add('return-received', at='2025-11-20', by=agency)
        audit.add('signed-off', at='2026-01-20')
        cases = self.create('process', 'T1')
        cases.add('opened', at='2025-07-01', process='audit', about='Neglect')
        cases.add('audit-conducted', at='2025-09-15', requested=20, cases=20, good=12)
        cases.add('findings-reported', at='2025-10-07')
        cases.add('re-audited', at='2026-09-15')

    def review(self, id: str, day: date, decision: str, area: Optional[Area] = None) -> AreaRecord:
        incident = self.create('incident', id, area)
        incident.add('authority-aware', at=day)
        incident.add('facts', at=day, child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True,
                     in_area=True)
        for days, step in (1, 'notification-sent'), (17, decision), (18, 'rapid-review-sent'):
            incident.add(step, at=day + timedelta(days))
        return incident

    def run_reviews(self) -> None:
        """One is published, one waits for a trial, and the national panel disagrees about the third."""
        first = self.review('R1', date(2025, 2, 3), 'local-review-decided')
        for day, step in (('03-10', 'local-review-commissioned'), ('06-16', 'review-written'),
                          ('07-14', 'local-review-signed-off'), ('07-21', 'report-shared-with-family'),
                          ('07-28', 'report-sent-before-publication'), ('08-11', 'local-review-published'),
                          ('12-01', 'review-closed')):
            first.add(step, at=f'2025-{day}')
        first.add('recommendation-received', at='2025-07-14', recommendation='1', what=ADVICE)
        first.add('action-agreed', at='2025-07-14', action='A1', what=WORK, owner='health', due='2025-10-31',
                  priority='Neglect', for_recommendation='1')
        first.add('action-completed', at='2025-10-20', action='A1', evidence=EVIDENCE)
        first.add('action-agreed', at='2025-07-14', action='A2', what='Brief social workers on the findings',
                  owner=COUNCILS[0], due='2025-08-29', priority='Neglect')
        self.records['E6'].add('action-reviewed', at='2025-09-09', meeting='R1', action='A2', status='completed',
                               completed_on='2025-08-26')
        for action in 'A1', 'A2':
            first.add('action-signed-off', at='2025-11-24', action=action)
        second = self.review('R2', date(2026, 2, 2), 'local-review-decided', self.second_area)
        second.add('local-review-commissioned', at='2026-03-09')
        second.add('put-on-hold', at='2026-05-05', waiting_for='criminal-proceedings')
        third = self.review('R3', date(2027, 1, 11), 'no-review-decided')
        third.add('panel-answered', at='2027-02-22', outcome='disagrees')

    def run_scrutiny(self) -> None:
        """Each report meets the yearly duty. The executive agrees an action for the one recommendation."""
        for year in YEARS:
            scrutiny = self.create('process', f'I{year}')
            scrutiny.add('opened', at=date(year, 10, 1), process='scrutiny')
            scrutiny.add('scrutiny-reported', at=date(year, 11, 20))
            scrutiny.add('response-agreed', at=date(year, 12, 10))
        self.records['I2025'].add('recommendation-received', at='2025-11-20', recommendation='1', what=CHALLENGE)
        self.records['E7'].add('action-agreed', at='2025-12-09', action='A2', what=RESPONSE, owner=COUNCILS[1],
                               due='2026-12-31', for_recommendation='I2025/1')

    def run_disputes(self) -> None:
        first = self.create('dispute', 'D1')
        first.add('raised', at='2025-11-03', by='school', agency_name='Elm Academy',
                  parties=['school', 'local-authority'])
        first.add('escalated', at='2026-01-05')
        first.add('resolved', at='2026-01-06')
        second = self.create('dispute', 'D2')
        second.add('raised', at='2027-02-25', by='local-authority', parties=['local-authority', 'police'],
                   agency_name='Hartlepool Council', about='Unpaid contribution to the budget')

    def run_risks(self) -> None:
        """The risk grows in the third year, and has not yet gone to the lead partners."""
        risk = self.create('risk', 'K1')
        risk.add('raised', at='2025-06-10', what='Too few trainers', owner='health', likelihood=3, impact=3,
                 review_on='2026-06-10')
        risk.add('reviewed', at='2027-02-15', likelihood=5, impact=4, review_on='2027-05-17')

    def train_and_listen(self, year: int) -> None:
        course = self.create('process', f'C{year}')
        course.add('opened', at=date(year, 6, 3), process='training', about='Neglect')
        course.add('training-held', at=date(year, 7, 1), places=40, booked=36, attended=30, absent=6)
        course.add('training-evaluated', at=date(year, 7, 8))
        course.add('training-followed-up', at=date(year, 10, 1), surveyed=30, responded=20, changed_practice=14)
        views = self.create('process', f'V{year}')
        views.add('opened', at=date(year, 9, 2), process='feedback')
        views.add('views-heard', at=date(year, 10, 1), who='Young people', how='Survey', said=SAID)
        views.add('views-acted-on', at=date(year, 11, 4), changed=CHANGED)
        views.add('response-shared', at=date(year, 12, 2))


def write_reports(area: Area, records: List[AreaRecord], folder: Path) -> None:
    """Words that someone typed are published only once they are approved."""
    with TemporaryDirectory() as office:
        approvals = Path(office, 'safeguard-year.txt')
        texts = AIM, SAID, CHANGED, ADVICE, WORK, EVIDENCE, CHALLENGE, RESPONSE, *MEMBERS.values()
        approvals.write_text(''.join(f'publish {text} = yes\n' for text in texts))
        for year in YEARS:
            report = area.report([*records, approvals], year=f'{year}-{year % 100 + 1}')
            report.to_docx(folder / f'report-{year}.docx')


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--output', type=Path, metavar='FOLDER', help='save the papers here')
    folder = parser.parse_args().output
    partnership = Partnership()
    area, records = partnership.area, list(partnership.records.values())
    position = area.year(records)

    print(position.answer['summary']['headline'])
    for row in position.table('agenda'):
        print(f"  {row['part']}: {row['item']}")
    if folder:
        folder.mkdir(exist_ok=True)
        position.to_docx(folder / 'agenda.docx')
        (folder / 'minutes.docx').write_bytes(partnership.updated('E11', 'P1', 'E10').document('minutes'))
        (folder / 'action-plan.docx').write_bytes(partnership.updated('R1', 'E6').document('action-plan'))
        write_reports(area, records, folder)


if __name__ == '__main__':
    main()
