# SPDX-License-Identifier: LGPL-2.1-or-later
"""Turns a children in need census and the same year's SSDA903 files into one concern per child.

    python3 migrate.py AREA census.xml [header.csv episodes.csv reviews.csv] > records.jsonl

It expects valid returns, so correct any data errors that `safeguard caseload` lists first. It moves the cases on the
day after the census. With current data from your own system, leave out `now`.

Anyone whom a concern cannot represent is left out, and is listed on standard error. Enter those cases by hand.
The exit status is 1 if a data error was the cause.
"""
import csv
import re
import sys
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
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
DIED = ('RC2', 'E2')  # The reasons for closing a case and for ending care.
YES = ('1', 'true', 'True', 'TRUE')
CLOSURES = ('case-closed', 'no-further-action')
CODES = {'RNE': '[SLPTUB]', 'LS': 'C[12]|[DE]1|V[234]|[LJ][123]', 'REC': r'|X1|E(1[1-7]|[2-9]|4[1AB5-8])'}
TABLES = {'DECOM', 'REVIEW', 'SEX'}  # A heading of the episodes, the reviews and the header.


class CannotRepresent(Exception):
    """A record would say something untrue about this child. The message says why."""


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
    for layout in '%d/%m/%Y', '%d/%m/%y', '%Y-%m-%d':
        with suppress(ValueError):
            return day and datetime.strptime(day, layout).date().isoformat()
    raise ValueError('a date in the SSDA903 files is not written as DD/MM/YYYY')


def read_care(rows: list[Row], year_began: str) -> Iterator[Event]:
    """An episode that ends with the reason X1 is followed by another in the same period of care."""
    in_care = False
    episodes = sorted((row for row in rows if 'DECOM' in row), key=lambda row: to_iso(row['DECOM']))
    for episode in episodes:
        if episode['LS'] in SHORT_BREAKS:
            if in_care:
                yield event('ceased-to-be-looked-after', to_iso(episode['DECOM']))
            in_care = False
            continue
        if not in_care:
            yield imported('looked-after', to_iso(episode['DECOM']))
        in_care = episode['REC'] in ('', 'X1')
        if not in_care:
            yield event('ceased-to-be-looked-after', to_iso(episode['DEC']))
    episodes = [row for row in episodes if row['LS'] not in SHORT_BREAKS]
    if not episodes:
        return
    starts = [to_iso(row['DECOM']) for row in episodes if row['RNE'] == 'S']
    unreviewed = [start for start in starts if start >= year_began]
    for day in sorted({to_iso(row['REVIEW']) for row in rows if 'REVIEW' in row}):
        if any(start <= day for start in unreviewed):
            yield event('looked-after-first-review-held', day)
        elif any(start <= day for start in starts):
            yield event('looked-after-review-held', day)
        else:  # The return lacks the start of care, so it lacks the first reviews too.
            yield event('looked-after-later-review-held', day)
        unreviewed = [start for start in unreviewed if start > day]


def read_tables(paths: Sequence[str]) -> dict[str, list[Row]]:
    rows: dict[str, list[Row]] = defaultdict(list)
    for path in paths:
        # The columns that are used have only ASCII.
        with open(path, encoding='utf-8-sig', errors='replace', newline='') as file:
            lines = [[cell.strip() for cell in line] for line in csv.reader(file, skipinitialspace=True) if any(line)]
        headings = [cell.upper() for cell in lines[0]] if lines else []
        needed = {'CHILD', 'DECOM', 'RNE', 'LS', 'DEC', 'REC'} if {'DECOM', 'LS'} & {*headings} else {'CHILD'}
        if not needed <= {*headings}:
            raise ValueError(f'{path} must start with the SSDA903 headings, separated by commas. '
                             f'It lacks {", ".join(sorted(needed - {*headings}))}')
        if not TABLES & {*headings} and {*headings} != {'CHILD', 'DOB'}:
            print(f'{path} was not used, because it has none of these columns: {", ".join(sorted(TABLES))}.',
                  file=sys.stderr)
            continue
        for line in lines[1:]:
            cells = zip(headings, line + [''] * len(headings))
            row = {key: text if key == 'CHILD' else text.upper() for key, text in cells}
            if line != lines[0] and row not in rows[row['CHILD']]:
                rows[row['CHILD']].append(row)
    return rows


def restore_zeros(rows: dict[str, list[Row]], known: Sequence[str]) -> dict[str, list[Row]]:
    """A spreadsheet drops an id's leading zeros. It is matched only if one child in the census can be meant."""
    by_digits = defaultdict(list)
    for id in known:
        by_digits[id.lstrip('0')].append(id)
    matched: dict[str, list[Row]] = defaultdict(list)
    for id, own in rows.items():
        same = by_digits[id.lstrip('0')]
        matched[same[0] if len(same) == 1 else id] += own
    return matched


def check_codes(rows: list[Row]) -> None:
    for row in rows:
        for column, pattern in CODES.items():
            if 'DECOM' in row and not re.fullmatch(pattern, row[column]):
                raise ValueError(f'"{row[column][:20]}" is not a code for {column}')


def list_events(child: Element, rows: list[Row], last_day: date) -> list[Event]:
    """On one date, an earlier case's events come first, and each case's closure comes last."""
    year_began = f'{last_day.year - 1}-04-01'
    cases = sorted(child.findall('CINdetails'),
                   key=lambda case: (case.findtext('CINreferralDate', ''), not case.findtext('CINclosureDate')))
    referrals = [case.findtext('CINreferralDate', '') for case in cases]
    # The referral's date lets a caseload count the same referrals as the census.
    numbered = [(number, {**one, 'x-cin-referral-date': referrals[number - 1]})
                for number, case in enumerate(cases, 1) for one in read_case(case, year_began)]
    number = 0
    for one in read_care(rows, year_began):
        if one['type'] != 'ceased-to-be-looked-after':  # Care ends in the case that it began in.
            number = bisect_right(referrals, one['at'])
        numbered.append((number, one))
    numbered = [(number, one) for number, one in numbered if one['at'] and one['at'] <= str(last_day)]
    numbered.sort(key=lambda pair: (pair[1]['at'], pair[0], pair[1]['type'] == 'case-closed'))
    return [one for _, one in numbered]


def is_aged(age: int, born: str | None, day: str) -> bool:
    return born is not None and f'{int(born[:4]) + age}{born[4:]}' <= day


def has_open_work(child: Element, rows: list[Row]) -> bool:
    ends = {'Assessments': 'AssessmentAuthorisationDate', 'CINPlanDates': 'CINPlanEndDate',
            'ChildProtectionPlans': 'CPPendDate', 'Section47': 'DateOfInitialCPC'}
    return (any(not block.findtext(end) and block.findtext('ICPCnotRequired') not in YES
                for name, end in ends.items() for block in child.iter(name))
            or any('DECOM' in row and not row['DEC'] and row['LS'] not in SHORT_BREAKS for row in rows))


def check_fit(child: Element, rows: list[Row], events: list[Event], born: str | None, last_day: date) -> None:
    """A concern has no stage for short breaks or leaving care, so it would report those cases as drifting."""
    reasons = [element.text for element in child.iter('ReasonForClosure')] + [row.get('REC') for row in rows]
    if child.findtext('.//PersonDeathDate') or any(reason in DIED for reason in reasons):
        raise CannotRepresent('the child has died')
    is_open = any(not case.findtext('CINclosureDate') and case.findtext('ReferralNFA') not in YES
                  for case in child.findall('CINdetails'))
    if not is_open and any(one['type'] in CLOSURES for one in events):
        return
    if is_aged(18, born, str(last_day)):
        raise CannotRepresent('the case is open for an adult, such as a care leaver')
    if events and has_open_work(child, rows):
        return
    if any(row.get('LS') in SHORT_BREAKS for row in rows):
        raise CannotRepresent('the case is open for short breaks')
    if not events or events[-1]['type'] in CLOSURES:
        raise CannotRepresent('the returns show no assessment, plan or period of care in an open case')
    if not is_open:
        raise CannotRepresent('care has ended, and the census has no case for the child')
    ending = next((one for one in reversed(events) if one['type'] in (*CLOSURES, 'ceased-to-be-looked-after')), None)
    if ending and ending['type'] not in CLOSURES and is_aged(16, born, ending['at']):
        raise CannotRepresent('the case is open for a care leaver')


def make_record(area: safeguard.Area, id: str, child: Element, rows: list[Row], last_day: date) -> safeguard.AreaRecord:
    check_codes(rows)
    events = list_events(child, rows, last_day)
    born = child.findtext('.//PersonBirthDate') or next((to_iso(row['DOB']) for row in rows if row.get('DOB')), None)
    check_fit(child, rows, events, born, last_day)
    # From the first referral, so that someone who is now an adult does not seem to have been referred as one.
    began = min([events[0]['at'], *(referral.text for referral in child.iter('CINreferralDate') if referral.text)])
    facts = event('facts', began, record_keeper='social-worker', date_of_birth=born,
                  expected_birth=child.findtext('.//ExpectedPersonBirthDate'))
    return area.import_record('concern', [facts, *events], id)


def migrate(council: str, census: str, *tables: str) -> bool:
    """Prints the records. Returns False if anyone was left out."""
    root = parse(census).getroot()
    for element in root.iter():
        element.text = (element.text or '').strip()
    last_day = date.fromisoformat(root.findtext('.//ReferenceDate', ''))
    area = safeguard.Area.open(council, now=last_day + timedelta(days=1))
    children = {child.findtext('.//LAchildID', ''): child for child in root.iter('Child')}
    rows = restore_zeros(read_tables(tables), list(children))
    ids, reasons = sorted({*children, *rows}), []
    for id in ids:
        try:
            print(make_record(area, id, children.get(id, Element('Child')), rows.get(id, []), last_day).to_json())
            if id not in children:
                print(f'{id} is in care, but is not in the census. Check the id.', file=sys.stderr)
        except (CannotRepresent, ValueError, safeguard.Error) as reason:
            print(f'{id} was not migrated: {reason}', file=sys.stderr)
            reasons.append(reason)
    if reasons:
        print(f'Not migrated: {len(reasons)} of {len(ids)} children.', file=sys.stderr)
    return not reasons


if __name__ == '__main__':
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    try:
        sys.exit(0 if migrate(*sys.argv[1:]) else 1)
    except (OSError, ParseError, ValueError, safeguard.Error) as error:
        sys.exit(f'The migration stopped: {error}')
