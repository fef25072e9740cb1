# SPDX-License-Identifier: LGPL-2.1-or-later
"""Pictures and cancelled calendar events say the same as the checklist, the summary and the list."""
from __future__ import annotations

import collections
import json
import re
import xml.etree.ElementTree as ElementTree
from datetime import date, datetime
from typing import Any, Iterator, Optional

import safeguard
from history import History, Json, OPEN, door_of
from invariants import Faults, SKIPPED, invariant, without_numbers

SVG = '{http://www.w3.org/2000/svg}'
REQUESTS = {'concern': 'journey', 'incident': 'incident', 'dispute': 'dispute', 'process': 'workstream',
            'audit': 'audit', 'partnership': 'partnership', 'fund': 'fund-statement'}
DATE = r'\w{3} (\d+ \w{3} \d{4})'
FIRST_ROWS = {'dispute': r'\d+\. ', 'fund': '.*: .?£'}
MAX_ROWS = 40


def ask(history: History, request: str, **keys: Any) -> Json:
    return door_of(history.setting).ask(request, at=history.now, today=str(history.today), svg=True, **keys)


def read_rows(picture: ElementTree.Element) -> Iterator[str]:
    for row in picture.iter(f'{SVG}g'):
        if row.get('role') == 'listitem':
            yield row.findtext(f'{SVG}g/{SVG}title') or ''


def find_date(pattern: str, text: str) -> Optional[date]:
    found = re.search(pattern + DATE, text)
    return datetime.strptime(found[1], '%d %b %Y').date() if found else None


def read_state(says: str) -> str:
    starts = {'done': 'done', 'OVERDUE': 'overdue', 'not recorded': 'not-recorded', 'waits': 'later',
              'expire': 'later', 'not before': 'later'}
    return next((state for start, state in starts.items() if says.startswith(start)), 'due')


def check_step(says: str, done: Optional[date], due: Optional[date], is_suggested: bool) -> Faults:
    if ', on time' in says and not (done and due and done <= due):
        yield 'on time', says
    if ', LATE' in says and (is_suggested or not (done and due and done >= due)):
        yield 'late', says
    if is_suggested and 'suggested' not in says and 'assumed' not in says:
        yield 'a suggestion is shown as a deadline', says


def check_heading(picture: ElementTree.Element, summary: Json) -> Faults:
    title = picture.findtext(f'{SVG}title', '')
    words = ' '.join(' '.join(line.text or '' for line in picture.findall(f'{SVG}text')).split())
    is_instruction = title.endswith((summary['headline'], summary['short']))
    if is_instruction != (summary['danger'] or summary['urgency'] == 'now'):
        yield 'title', title
    if summary['headline'] not in title + picture.findtext(f'{SVG}desc', ''):
        yield 'headline', summary['headline']
    for notice in summary['safety_notices']:
        if notice.replace(' ', '') not in words.replace(' ', ''):
            yield 'warning', notice
    step = picture.findtext(f'{SVG}desc', '').partition('Next step: ')[2]
    if not step.startswith(summary['steps'][0]['do']) if summary['steps'] else step:
        yield 'next step', step


@invariant(*REQUESTS)
def the_picture_matches_the_checklist(history: History) -> Faults:
    items = [item for item in history.result.checklist
             if item.state in OPEN or (item.due and item.state not in ('not-needed', 'advice'))]
    try:
        answer = ask(history, REQUESTS[history.kind], input=json.loads(history.stored))
    except safeguard.Error as error:
        if error.code != 'missing-key':
            raise
        yield SKIPPED  # The record lacks the event that this request is about.
        return
    if len(items) > MAX_ROWS or (not items and not answer.get('svg')):
        yield SKIPPED
        return
    picture, summary = ElementTree.fromstring(answer['svg']), answer['summary']
    rows = list(read_rows(picture))
    # A dispute's stages and a fund's amounts come first.
    n_first = len(rows) - len(items) if history.kind in FIRST_ROWS else 0
    if history.kind != 'fund':
        yield from check_heading(picture, summary)
    if len(rows) - n_first != len(items) or not all(re.match(FIRST_ROWS[history.kind], row) for row in rows[:n_first]):
        yield 'rows', f'{rows} for {[item.id for item in items]}'
        return
    for row, item in zip(rows[n_first:], sorted(items, key=lambda item: not item.due)):
        says = row.removeprefix(f'{item.name}: ')
        drawn = (read_state(says), find_date('^done on ', says),
                 find_date('(?:by|was|date,|expire.|not before) ', says) if item.due else None)
        if says == row or drawn != (item.state, item.done, item.due):
            yield without_numbers(item.id), f'"{row}" for {item.name}, {item.state}, {item.done}, {item.due}'
        yield from check_step(says, item.done, item.due, item.suggested)


@invariant(share=0.3)
def the_picture_of_a_list_has_its_counts(history: History) -> Faults:
    answer = ask(history, 'diary', inputs=[json.loads(history.stored)], to=str(history.later(400).today))
    picture = ElementTree.fromstring(answer['svg'])
    states = {'overdue': 'overdue', 'for today': 'today', 'due': 'due', 'due later': 'due',
              'with no set date': 'no-date', 'suggested': 'suggested'}
    drawn = collections.Counter({states[words]: int(count) for count, words
                                 in re.findall(r'(\d+) ([^,]+)', picture.findtext(f'{SVG}title', ''))})
    counts = collections.Counter(answer['counts'])
    if +drawn != +collections.Counter({state: counts[state] for state in states.values()}):
        yield 'counts', f'{drawn} for {counts}'
    n_rows = len(list(read_rows(picture)))
    if n_rows < MAX_ROWS and n_rows != sum(counts.values()):
        yield 'rows', f'{n_rows} for {counts}'


@invariant('concern', 'incident')
def an_open_tasks_date_is_never_only_cancelled(history: History) -> Faults:
    """These calendars do not name their tasks, so an event is found by its date."""
    events = history.diary['icalendar'].replace('\r\n ', '').split('BEGIN:VEVENT')[1:]
    for item in history.result.checklist:
        day = f'DTSTART;VALUE=DATE:{item.due:%Y%m%d}' if item.state in OPEN and item.due else None
        on_the_day = [event for event in events if day and day in event]
        if on_the_day and all('SUMMARY:No longer due' in event for event in on_the_day):
            yield without_numbers(item.id), str(item.due)


@invariant('dispute', 'meeting', 'audit', 'risk')
def an_open_task_is_never_called_no_longer_due(history: History) -> Faults:
    titles = re.findall(r'\nSUMMARY:([^\r]*) \(record R1\)', history.diary['icalendar'].replace('\r\n ', ''))
    names = [title.replace('Suggested: ', '').replace('\\,', ',') for title in titles]
    done = {item.name for item in history.result.checklist if item.state == 'done'}
    for item in history.result.checklist:
        if item.state in OPEN and item.name not in done and f'No longer due: {item.name}' in names:
            yield without_numbers(item.id), str(titles)
