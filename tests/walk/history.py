# SPDX-License-Identifier: LGPL-2.1-or-later
"""A record, as its user sees it on one day."""
from __future__ import annotations

import csv
import functools
import html
import json
import re
from dataclasses import dataclass, replace
from datetime import date, timedelta
from pathlib import Path
from typing import Any, Optional

import safeguard

Json = dict[str, Any]
HERE = Path(__file__).resolve().parent
KINDS = ('concern', 'incident', 'dispute', 'meeting', 'fund', 'audit', 'partnership', 'risk', 'process')
CASES = ('concern', 'incident', 'dispute')
PARTNERS = ('local-authority', 'health', 'police')
OPEN = ('due', 'overdue')
DAY = timedelta(days=1)
TIME_NOW = '16:30'
with open(HERE.parent / 'calendar/bank-holidays-england-and-wales.csv', encoding='utf-8') as holidays:
    HOLIDAYS = {date.fromisoformat(row['date']) for row in csv.DictReader(holidays)}


@dataclass(frozen=True)
class Setting:
    council: str
    first_day: date = date(2026, 10, 1)
    overlay: Optional[str] = None

    @property
    def packs(self) -> list[str]:
        return [str(HERE / self.overlay)] if self.overlay else []


SETTINGS = (
    Setting('rutland'), Setting('rutland', overlay='adopted.yaml'), Setting('leeds'), Setting('stockport'),
    Setting('salford'), Setting('cheshire-west-and-chester'), Setting('stockport', date(2019, 10, 1)),
    Setting('cheshire-west-and-chester', date(2019, 10, 1)), Setting('salford', date(2019, 10, 1)),
    Setting('salford', date(2022, 6, 1)), Setting('devon'), Setting('birmingham'), Setting('kent'), Setting('croydon'),
    Setting('manchester'), Setting('norfolk'))
UNREAD = Setting('rutland', overlay='unread.yaml')
LIMITS = Setting('rutland', overlay='limits.yaml')


class MovingArea(safeguard.Area):
    """An area whose current date can change. Opening an area for each date would take most of the run."""
    today = date(2026, 10, 1)

    def _now(self) -> str:
        return f',"now":"{self.today}T{TIME_NOW}"'


@functools.cache
def area_of(setting: Setting) -> MovingArea:
    return MovingArea(setting.council, packs=setting.packs)


@functools.cache
def door_of(setting: Setting) -> safeguard.Door:
    return safeguard.Door(setting.packs)


@dataclass(frozen=True, eq=False)
class Entry:
    """One call that changes a record. `act` is a type of event, or "correct", "retract" or "erase"."""
    id: str
    act: str
    fields: Json
    entered: date

    def apply(self, record: safeguard.AreaRecord, setting: Setting) -> safeguard.AreaRecord:
        MovingArea.today = self.entered
        if self.act == 'transferred':
            area = area_of(replace(setting, council=self.fields.get('to', setting.council)))
            moved = json.loads(area.transfer(record, at=self.fields['at']).to_json())
            moved['events'][-1]['id'] = self.id  # Later entries refer to it, and a transfer cannot be given an id.
            return area.load(moved)
        if self.act == 'correct':
            record.correct(self.id, 'Typing mistake', self.fields)
        elif self.act in ('retract', 'erase'):
            getattr(record, self.act)(self.id, 'Wrong record')
        else:
            record.add(self.act, {**self.fields, 'id': self.id})
        return record


@dataclass(frozen=True)
class History:
    """The entries of one record, as seen on one day."""
    setting: Setting
    kind: str
    today: date
    entries: tuple[Entry, ...] = ()

    def __str__(self) -> str:
        lines = [f'{self.kind} in {self.setting.council} {self.setting.overlay or ""}, seen on {self.today}']
        return '\n'.join(lines + [f'{entry.id} {entry.act} {json.dumps(entry.fields)}' for entry in self.entries])

    @functools.cached_property
    def stored(self) -> str:
        record = area_of(self.setting).create(self.kind, 'R1')
        for entry in self.entries:
            record = entry.apply(record, self.setting)
        return record.to_json()

    @property
    def council(self) -> str:
        """The council that has the record now."""
        return str(json.loads(self.stored)['area'])

    @property
    def record(self) -> safeguard.AreaRecord:
        stored = self.stored
        MovingArea.today = self.today
        return area_of(replace(self.setting, council=self.council)).load(stored)

    @functools.cached_property
    def result(self) -> safeguard.Result:
        return self.record.evaluate()

    @functools.cached_property
    def events(self) -> list[Json]:
        return [dict(event) for event in self.record.current_events]

    @functools.cached_property
    def text(self) -> str:
        return str(self.result.summary)

    @functools.cached_property
    def diary(self) -> Json:
        return door_of(self.setting).ask('diary', inputs=[json.loads(self.stored)], at=self.now,
                                         today=str(self.today), icalendar=True)

    @functools.cached_property
    def awaited(self) -> set[str]:
        """The ids of the items that wait for social care."""
        answer = door_of(self.setting).ask('record-evaluate', policy=self.council, input=json.loads(self.stored),
                                           now=self.now, with_checklist=True)
        return set(answer.get('awaited', ()))

    @functools.cached_property
    def documents(self) -> dict[str, str]:
        """The text of one document of each name, with a line for each paragraph or table row."""
        texts = {}
        for name, to in {info.name: info.to for info in self.result.documents}.items():
            page = re.sub(r'<head>.*?</head>|\n', '', self.record.document(name, 'html', to).decode(), flags=re.S)
            page = re.sub(r'</(tr|p|li|h\d)>|<br/?>', '\n', re.sub(r'(</p>)?</t[dh]>', ' | ', page))
            texts[name] = html.unescape(re.sub(r'<[^>]+>', '', page))
        return texts

    @property
    def is_closed(self) -> bool:
        return self.result.status == 'closed'

    @property
    def now(self) -> str:
        return f'{self.today}T{TIME_NOW}'

    def with_entry(self, entry: Entry) -> History:
        """Raises safeguard.Error if the entry is rejected."""
        record = entry.apply(self.record, self.setting)
        longer = replace(self, entries=self.entries + (entry,))
        vars(longer)['stored'] = record.to_json()
        return longer

    def add(self, act: str, fields: Json) -> History:
        number = 1 + max((int(entry.id[1:]) for entry in self.entries), default=0)
        return self.with_entry(Entry(f'w{number}', act, {'at': str(self.today), **fields}, self.today))

    def try_add(self, act: str, fields: Json) -> Optional[History]:
        try:
            return self.add(act, fields)
        except safeguard.Error:
            return None

    def later(self, days: int) -> History:
        if days == 0:
            return self
        moved = replace(self, today=self.today + days * DAY)
        vars(moved)['stored'] = self.stored
        return moved

    def retyped(self, events: list[Json]) -> History:
        """A new record with these events, entered today. Midnight means only a date, unless `time` says so too."""
        events = [{**event, 'time': '00:00'} if 'T00:00:00' in event['at'] else event for event in events]
        hidden = ('id', 'type', 'recorded', 'corrects', 'correction-reason', 'suggested', 'reader')
        return replace(self, entries=tuple(
            Entry(event['id'], event['type'],
                  {key: value for key, value in event.items()
                   if key not in hidden or (key == 'suggested' and 'reader' not in event)}, self.today)
            for event in events))

    def position(self) -> set[tuple[str, ...]]:
        """What is open and when it is due, without the wording.

        A concern's ended items show what was advised as the entries were made, so its met timescales stand in.
        Replaced steps also show what was advised, before an entry with an earlier date was made.
        A risk's ids come from the event that was entered first.
        """
        summary = self.result.summary
        return ({('urgency', str(summary.urgency), str(summary.action), str(summary.danger))}
                | {('due', clock.name if self.kind == 'risk' else clock.id, str(clock.due), str(clock.state))
                   for clock in self.result.due}
                | {('met', clock.id, str(clock.due), str(clock.state)) for clock in self.result.clocks
                   if self.kind == 'concern' and clock.state in ('met', 'met-late')}
                | {('checklist', str(item.act), str(item.state), str(item.due)) for item in self.result.checklist
                   if item.state in OPEN or (self.kind != 'concern' and item.section != 'Replaced steps')})
