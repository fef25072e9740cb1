# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invariants about the summary, the diary, documents and figures."""
from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import replace
from datetime import date, datetime
from pathlib import Path
from zoneinfo import ZoneInfo

from history import CASES, DAY, HOLIDAYS, History, OPEN
from invariants import (Faults, SIGN_EVENTS, SKIPPED, duties, invariant, is_forecast, is_national, short_date,
                        without_numbers)


@invariant()
def every_date_in_the_summary_is_tracked(history: History) -> Faults:
    listed = {str(thing.due)[:10] for thing in (*history.result.due, *history.result.checklist)} | {str(history.today)}
    for step in history.result.summary.steps:
        if step.due_day and str(step.due_day) not in listed and not is_forecast(history, step):
            yield without_numbers(step.act), step.by


@invariant()
def the_summarys_date_is_the_headlines(history: History) -> Faults:
    summary = json.loads(history.result.to_json())['summary']
    dates = [step['due'] for step in summary['steps']]
    named = [day for day in dates if day and f' {short_date(date.fromisoformat(day))}' in summary['headline']]
    allowed = [day for day in (*named, *dates[:1]) if day and summary['urgency'] == 'by'] or [None]
    if summary.get('due', {}).get('date') not in allowed:
        yield without_numbers(summary['headline']), f'{summary.get("due")} is above "{summary["headline"]}"'


@invariant(*CASES)
def the_summary_shows_an_overdue_national_duty(history: History) -> Faults:
    shown = {step.due_day for step in history.result.summary.steps}
    for clock in {clock.id: clock for clock in reversed(duties(history))}.values():  # The earliest of each is enough.
        if clock.overdue and is_national(clock) and not history.result.summary.danger:
            if clock.due_day not in shown and short_date(clock.due) not in history.text:
                yield clock.id, f'due {clock.due}, but the summary is "{history.result.summary.headline}"'


def list_start_days(events: list[str]) -> list[str]:
    return sorted(f'{datetime.strptime(day + utc, "%Y%m%dT%H%M%S%z").astimezone(ZoneInfo("Europe/London")):%Y%m%d}'
                  if utc else day for day, utc in re.findall(r'DTSTART[^:]*:(\d{8})(T\d{6}Z)?', ''.join(events)))


@invariant()
def the_diary_and_calendar_match_due(history: History) -> Faults:
    """A booking has an event of its own, which never takes the place of a due date's."""
    due = {(clock.id, str(clock.due)[:10], clock.overdue) for clock in duties(history)}
    # Tasks that share a timescale have an entry each, but only the first has a calendar event.
    others = {item.id for item in history.result.checklist if item.state in (*OPEN, 'later')}
    others -= {clock.checklist_id for clock in history.result.due}
    entries = [entry for entry in history.diary['entries'] if entry['checklist_id'] not in others]
    listed = {(entry['clock'], entry['due'][:10], entry['overdue']) for entry in entries if entry['kind'] == 'duty'}
    for row in sorted(due ^ listed, key=str):
        yield row[0], f'{row} is only in {"due" if row in due else "the diary"}'
    calendar = history.diary['icalendar']
    events = [event for event in calendar.split('BEGIN:VEVENT')[1:] if 'STATUS:CANCELLED' not in event]
    bookings = [event for event in events if '\nSUMMARY:Booked: ' in event]
    days = list_start_days([event for event in events if event not in bookings])
    booked = Counter(event['for'][:10].replace('-', '') for event in history.events
                     if event['type'] == 'step-booked' and event.get('for')
                     and event.get('cancelled') not in (True, 'true', 'yes'))
    for day in Counter(list_start_days(bookings)) - booked:
        yield 'booking', f'nothing was booked for {day}'
    rows = history.diary['entries'] + history.diary['undated']
    dates = [entry['due'] for entry in entries]
    # A dated task with no timescale has an event of its own.
    dates += [row['checklist_due'] for row in rows if row['checklist_due']
              and (not row['due'] or (row['checklist_id'] in others and row['clock'] == row['checklist_id']))]
    owners = {item.id: item.who for item in history.result.checklist
              if item.who and item.act not in ('action-completed', 'immediate-action-done')}
    for row in rows:
        if row['holder_name'] not in (owners.get(row['checklist_id'], row['holder_name']), 'see the record'):
            yield 'owner', str(row)
    if days != sorted(day[:10].replace('-', '') for day in dates):
        yield 'calendar dates', str(days)
    if len(set(uids := re.findall(r'\nUID:(\S+)', calendar))) < len(uids):
        yield 'repeated UID', str(uids)


@invariant()
def every_open_task_is_in_the_diary(history: History) -> Faults:
    rows = {row['checklist_id']: row for row in history.diary['entries'] + history.diary['undated']}
    for item in history.result.checklist:
        if item.state in OPEN and rows.get(item.id, {}).get('overdue') != (item.state == 'overdue'):
            yield without_numbers(item.id), f'is {item.state}, but the diary has {rows.get(item.id)}'


@invariant(*CASES, 'audit', share=0.3)
def a_calendar_event_is_cancelled_when_it_ends(history: History) -> Faults:
    before = replace(history, entries=history.entries[:-1])
    for event in before.diary['icalendar'].split('BEGIN:VEVENT')[1:]:
        if 'STATUS:CANCELLED' not in event and re.findall(r'UID:\S+', event)[0] not in history.diary['icalendar']:
            yield history.entries[-1].act, re.findall(r'SUMMARY:[^\r]*', event)[0]


@invariant(*CASES)
def urgent_work_is_in_the_diary(history: History) -> Faults:
    summary, diary = history.result.summary, history.diary
    is_listed = diary['alarms'] or diary['undated'] or any(entry['due'][:10] <= str(history.today)
                                                           for entry in diary['entries'])
    if summary.danger and not diary['summary']['danger']:
        yield 'danger', diary['summary']['headline']
    is_listed = is_listed or any('safe' in step['do'] for step in diary['summary']['steps'])
    if summary.urgency == 'now' and not is_listed:
        yield without_numbers(summary.headline), f'the diary says "{diary["summary"]["headline"]}"'


@invariant('concern')
def a_finished_enquiry_is_not_an_alarm(history: History) -> Faults:
    for act in ('strategy-discussion', 'section-47-enquiry-completed', 'conference-not-required',
                'assessment-completed'):
        history = history.later(1).add(act, {})
    if history.diary['alarms'] and history.result.summary.urgency not in ('now', 'today'):
        yield 'alarm', f'the summary is "{history.result.summary.headline}"'


@invariant('concern')
def calling_999_is_the_headline(history: History) -> Faults:
    summary = history.result.summary
    if any(step.act.startswith('Call 999.') for step in summary.steps) and not summary.danger \
            and '999' not in summary.headline:
        yield without_numbers(summary.headline), history.text


@invariant('incident', 'dispute', share=0.5)
def documents_give_the_same_due_dates(history: History) -> Faults:
    names = {'notify-panel': 'notification', 'rapid-review': 'rapid-review'}
    if history.kind == 'dispute' and (len(duties(history)) != 1 or history.result.summary.danger):
        yield SKIPPED
        return
    for clock in duties(history):
        text = history.documents.get(names.get(clock.id, 'escalation'))
        # Keeping a child safe is always for today, so no view gives a suggested date that has passed.
        if text and any(item.id == clock.checklist_id == 'at-risk' and item.suggested
                        for item in history.result.checklist) and 'agree today' in text:
            continue
        if text and f'{clock.due.day} {clock.due:%B %Y}' not in text and short_date(clock.due) not in text:
            yield clock.id, f'the document does not have {clock.due}'


def has_news_since_sending(history: History, news: tuple[str, ...]) -> bool:
    events = history.events
    sent = [index for index, event in enumerate(events) if event['type'] == 'referral-sent']
    return bool(sent) and any(index > sent[-1] or event['at'] > events[sent[-1]]['at']
                              for index, event in enumerate(events)
                              if event['type'] in news and event['type'] != 'referral-received')


@invariant('concern', 'incident')
def nothing_that_is_done_is_still_asked_for(history: History) -> Faults:
    requests = {'notification-sent': 'Notify the national panel', 'rapid-review-sent': '(Send|Hold) the rapid review',
                'local-review-published': 'Publish the',
                'strategy-discussion': '(?<!not to )[Hh]old a strategy discussion',
                'referral-received': "(Tell|Call|Refer.*to) children's social care"
                                     '(?! about (any other children|the move abroad))',
                'referral-decided': 'Decide what happens next',
                'assessment-completed': 'Complete the assessment'}
    summary = history.result.summary
    news = ('facts', 'note', 'observed', 'note-reviewed', 'judgement', 'significant-harm-suspected',
            'referral-received', 'taken-into-police-protection', 'step-reopened',
            *SIGN_EVENTS) if history.kind == 'concern' else ()
    for event in history.events:
        is_latest = all(other is event or other['at'] < event['at'][:10]
                        for other in history.events if other['type'] in news)
        is_latest &= all(other['type'] not in news for other in history.events[history.events.index(event) + 1:])
        is_latest &= all(other['at'] <= event['at'] for other in history.events
                         if (other['type'], event['type']) == ('local-review-decided', 'local-review-published'))
        # A referral that is still to be made will need its own decision and assessment.
        is_latest &= event['type'] not in ('referral-decided', 'assessment-completed') or not any(
            item.id.startswith('refer@') and item.state == 'due' for item in history.result.checklist)
        is_latest &= sum(other['type'] == 'referral-received' for other in history.events) < 2
        # Social care can acknowledge a referral without knowing of a report that was made after it was sent.
        is_latest &= event['type'] != 'referral-received' or not has_news_since_sending(history, news)
        # A step that is dated before its timescale started does not meet it, and the summary says so.
        is_latest &= not any('Check both dates' in notice for notice in summary.notices)
        # A meeting that names some reports does not answer the others.
        is_latest &= 'covers' not in event or all(
            item.started_by in event['covers'] for item in history.result.checklist
            if item.act == event['type'] and item.state in ('due', 'later'))
        if event['type'] in requests and is_latest and not summary.danger:
            for words in (summary.headline, *(step.act for step in summary.steps)):
                if re.search(requests[event['type']], words) and ' if ' not in words.lower():
                    yield event['type'], words


@invariant('fund')
def money_adds_up(history: History) -> Faults:
    def year_of(day: str) -> int:
        return int(day[:4]) - (day[5:7] < '04')

    def total(*acts: str) -> int:
        return sum(int(event['pence']) for event in history.events
                   if event['type'] in acts and year_of(event['at']) == year_of(str(history.today)))
    if history.result.fund is None:
        return
    signs = {'received': 1, 'spent': -1, 'paid': -1}
    fund = json.loads(history.result.fund.to_json())['result']
    sums = {'income': (fund['income_total'], total('received')),
            'spending': (fund['expenditure_total'], total('spent', 'paid')),
            'surplus': (fund['surplus'], fund['income_total'] - fund['expenditure_total']),
            'balance': (fund['cover']['held'],
                        sum(int(event.get('pence', 0)) * signs.get(event['type'], 0) for event in history.events)),
            'quarters': (fund['expenditure_total'], sum(sum(row['quarters']) for row in fund['expenditure']))}
    if any(event['type'] == 'received' for event in history.events):
        sums['opening'] = fund['brought_forward'], sums['balance'][1] - fund['surplus']
    for row in fund['promised']:
        sums[f'owed by {row["from"]}'] = row['outstanding'], max(0, row['pledged'] - row['received'] - row['given_up'])
    yield from ((name, f'{found}, not {right}') for name, (found, right) in sums.items() if found != right)


@invariant(*CASES)
def working_days_are_counted_correctly(history: History) -> Faults:
    for clock in history.result.clocks:
        limit = re.fullmatch(r'(\d+) working days?(, suggested)?', clock.limit or '')
        if limit and clock.started_text and clock.due_day:
            day, left = date.fromisoformat(clock.started_text[:10]), int(limit[1])
            direction = -DAY if clock.due_day < day else DAY
            while left:
                day += direction
                left -= day.weekday() < 5 and day not in HOLIDAYS
            if day != clock.due_day:
                yield clock.id, f'{clock.limit} from {clock.started_text} is {day}, not {clock.due_day}'


@invariant()
def a_past_date_is_not_given_as_a_target(history: History) -> Faults:
    for step in history.result.summary.steps:
        if step.due_day and step.due_day < history.today and step.by.startswith('by '):
            yield without_numbers(step.act), step.by


BAD_TEXT = {
    'placeholder': r'\(null\)|%[sd]\b|\{[a-z-]+\}|\bNone\b(?! of| is| was| has| rec|\.| \|)',
    # A notice that offers another process has to give the value to type.
    'raw id': r"(?<!use the kind ')\b(local-authority|model-[a-z-]+|s1(1|75)-[a-z]+|"
              r"[a-z]+(-[a-z]+)*-(sent|aware|decided|received|held|partners|made))\b",
    'repeated word': r'(?i)\b(the|a|to|of|by|is|and|today) \1\b',
    'wording': r': closed\.|All 2 |by the (Elm Academy|health|probation) on',
    'punctuation': r'[a-z]\.\.(?!\.)|[a-z] [,.;](\s|$)|\(\)|[a-z]\.[,;:]',
    'plural': r'(?<![\d,.£])(?<!tage )(?<!evel )\b1 '
              r'(working days|days|returns|actions|agencies|members|standards|votes)\b'}


@invariant(share=0.5)
def text_has_no_ids_or_broken_english(history: History) -> Faults:
    result = history.result
    labels = [*(f'{item.name} | {item.who or ""}' for item in result.checklist),
              *(step.name for step in result.next_steps),
              *(f'{clock.name}: {clock.holder_name or ""}' for clock in result.due)]
    for place, text in {'summary': history.text, 'label': '\n'.join(labels), **history.documents}.items():
        for name, pattern in BAD_TEXT.items():
            if found := re.search(pattern, text):
                yield f'{name} in {place}', text[max(0, found.start() - 70):found.end() + 50]


GI_PROGRAM = """
import sys, gi
gi.require_version('Safeguard', '1')
from gi.repository import Safeguard
council, today, path, *packs = sys.argv[1:]
print(Safeguard.Area.open(council, now=today, packs=packs).load(open(path).read()).evaluate().to_json())"""
NODE_PROGRAM = """
const [council, now, path, ...packs] = process.argv.slice(1);
Promise.resolve(require(process.env.SAFEGUARD_NODE ?? 'libsafeguard').Area.open(council, {now, packs})).then(area =>
  console.log(JSON.stringify(area.load(require('fs').readFileSync(path, 'utf8')).evaluate())));"""
COMMAND = os.environ.get('SAFEGUARD', 'safeguard')
COMMANDS = {'concern': ['assess'], 'incident': ['review'], 'dispute': ['dispute'], 'meeting': ['meeting'],
            'fund': ['fund', 'statement'], 'audit': ['audit'], 'partnership': ['partnership'],
            'risk': ['risk'], 'process': ['workstream']}


@invariant(share=0.01)
def the_bindings_and_the_command_agree(history: History) -> Faults:
    expected = json.loads(history.result.to_json())
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, 'record.json')
        path.write_text(history.stored, encoding='utf-8')
        arguments = [history.council, history.now, str(path), *history.setting.packs]
        options = ['--json', '--at', history.now, *(f'--packs={pack}' for pack in history.setting.packs), str(path)]
        for name, command in (('gi', [sys.executable, '-c', GI_PROGRAM, *arguments]),
                              ('Node.js', ['node', '-e', NODE_PROGRAM, *arguments]),
                              ('command', [COMMAND, *COMMANDS[history.kind], *options])):
            run = subprocess.run(command, capture_output=True, text=True, check=False)
            answer = json.loads(run.stdout or '{}')
            if 'summary' not in answer:
                yield f'{name} fails', run.stderr[-300:] + str(answer.get('error'))
            elif any(answer['summary'][key] != expected['summary'][key] for key in ('headline', 'urgency', 'danger')):
                yield name, f'"{answer["summary"]["headline"]}", not "{expected["summary"]["headline"]}"'
            elif name != 'command' and answer['result'] != expected['result']:
                yield name, 'the results differ'
