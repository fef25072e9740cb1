# SPDX-License-Identifier: LGPL-2.1-or-later
"""Turns a children in need census and the same year's SSDA903 files into one concern per child.

    python3 migrate.py AREA census.xml [header.csv episodes.csv reviews.csv] > records.jsonl

It expects valid returns, so correct any data errors that `safeguard caseload` lists first. It moves the cases on the
day after the census. With current data from your own system, leave out `now`.
"""
import csv
import sys
from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date, datetime, timedelta
from typing import Any
from xml.etree.ElementTree import Element, ParseError, parse

import safeguard

Event = dict[str, Any]
Row = dict[str, str]

# The returns have no dates for this work.
NOT_HELD = ['child-seen', 'core-group-held', 'looked-after-child-visited', 'initial-health-assessment-completed',
            'review-health-assessment-completed', 'section-47-enquiry-completed']
SHORT_BREAKS = ('V3', 'V4')
YES = ('1', 'true')


def event(name: str, day: str | None, **fields: Any) -> Event:
    return {'type': name, 'at': day, **fields}


def imported(stage: str, day: str | None) -> Event:
    return event('imported', day, stage=stage, not_held=NOT_HELD)


def read_assessments(case: Element, year_began: str) -> Iterator[Event]:
    referred = case.findtext('CINreferralDate', '')
    assessments = case.findall('Assessments')
    # The census leaves out an assessment that was finished in an earlier year.
    if referred >= year_began:
        yield imported('assessment', referred)
    for assessment in assessments:
        started = assessment.findtext('AssessmentActualStartDate') or referred
        if referred < year_began:
            is_first = started <= str(safeguard.due('assessment', referred)['due'])
            yield imported('assessment', referred if is_first else started)
        else:
            yield event('assessment-started', started)
        yield event('assessment-completed', assessment.findtext('AssessmentAuthorisationDate'))


def read_protection(case: Element) -> Iterator[Event]:
    plans = case.findall('ChildProtectionPlans')
    for enquiry in case.findall('Section47'):
        started, conference = enquiry.findtext('S47ActualStartDate'), enquiry.findtext('DateOfInitialCPC')
        yield imported('section-47-enquiry', started)
        if conference:
            yield event('initial-conference-held', conference,
                        plan=any(plan.findtext('CPPstartDate') == conference for plan in plans))
        elif enquiry.findtext('ICPCnotRequired') in YES:
            yield event('conference-not-required', started, reason='The census has no date for this decision')
    for plan in plans:
        yield {**imported('child-protection-plan', plan.findtext('CPPstartDate')),
               'x-number-of-previous-cpp': plan.findtext('NumberOfPreviousCPP')}
        for review in plan.iter('CPPreviewDate'):
            yield event('review-conference-held', review.text)
        yield event('child-protection-plan-ended', plan.findtext('CPPendDate'))


def read_case(case: Element, year_began: str) -> Iterator[Event]:
    yield from read_assessments(case, year_began)
    yield from read_protection(case)
    for plan in case.findall('CINPlanDates'):
        yield imported('child-in-need-plan', plan.findtext('CINPlanStartDate'))
        yield event('child-in-need-plan-ended', plan.findtext('CINPlanEndDate'))
    if case.findtext('ReferralNFA') in YES:
        yield event('no-further-action', case.findtext('CINreferralDate'))
    yield event('case-closed', case.findtext('CINclosureDate'))


def to_iso(day: str) -> str:
    return day and datetime.strptime(day, '%d/%m/%Y').date().isoformat()


def read_care(rows: list[Row], year_began: str) -> Iterator[Event]:
    """An episode that ends with the reason X1 is followed by another in the same period of care."""
    in_care = False
    episodes = [row for row in rows if 'DECOM' in row and row['LS'] not in SHORT_BREAKS]
    for episode in sorted(episodes, key=lambda row: to_iso(row['DECOM'])):
        if not in_care:
            yield imported('looked-after', to_iso(episode['DECOM']))
        in_care = episode['REC'] in ('', 'X1')
        if not in_care:
            yield event('ceased-to-be-looked-after', to_iso(episode['DEC']))
    starts = [to_iso(row['DECOM']) for row in episodes if row['RNE'] == 'S']
    unreviewed = [start for start in starts if start >= year_began]
    for day in sorted(to_iso(row['REVIEW']) for row in rows if 'REVIEW' in row):
        if any(start <= day for start in unreviewed):
            yield event('looked-after-first-review-held', day)
        elif any(start <= day for start in starts):
            yield event('looked-after-review-held', day)
        else:  # The return lacks the start of care, so it lacks the first reviews too.
            yield event('looked-after-later-review-held', day)
        unreviewed = [start for start in unreviewed if start > day]


def read_tables(paths: Sequence[str]) -> dict[str, list[Row]]:
    rows = defaultdict(list)
    for path in paths:
        with open(path, encoding='utf-8-sig', newline='') as file:
            table = csv.DictReader(file)
            if 'CHILD' not in (table.fieldnames or ()):
                raise ValueError(f'{path} must start with the SSDA903 headings, separated by commas')
            for row in table:
                rows[row['CHILD']].append(row)
    return rows


def list_events(child: Element, rows: list[Row], last_day: date) -> list[Event]:
    year_began = f'{last_day.year - 1}-04-01'
    # The referral's date lets a caseload count the same referrals as the census.
    events = [{**one, 'x-cin-referral-date': case.findtext('CINreferralDate')}
              for case in child.findall('CINdetails') for one in read_case(case, year_began)]
    events = [one for one in (*events, *read_care(rows, year_began)) if one['at'] and one['at'] <= str(last_day)]
    events.sort(key=lambda one: (one['at'], one['type'] == 'case-closed'))
    born = child.findtext('.//PersonBirthDate') or next((to_iso(row['DOB']) for row in rows if 'DOB' in row), None)
    return [event('facts', events[0]['at'] if events else str(last_day), record_keeper='social-worker',
                  date_of_birth=born, expected_birth=child.findtext('.//ExpectedPersonBirthDate')), *events]


def migrate(council: str, census: str, *tables: str) -> Iterator[safeguard.AreaRecord]:
    root = parse(census).getroot()
    last_day = date.fromisoformat(root.findtext('.//ReferenceDate', ''))
    area = safeguard.Area.open(council, now=last_day + timedelta(days=1))
    children = {child.findtext('.//LAchildID', ''): child for child in root.iter('Child')}
    rows = read_tables(tables)
    for id in sorted({*children, *rows}):
        events = list_events(children.get(id, Element('Child')), rows.get(id, []), last_day)
        yield area.import_record('concern', events, id)


if __name__ == '__main__':
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    try:
        for record in migrate(*sys.argv[1:]):
            print(record.to_json())
    except (OSError, ParseError, ValueError, safeguard.Error) as error:
        sys.exit(f'The migration stopped: {error}')
