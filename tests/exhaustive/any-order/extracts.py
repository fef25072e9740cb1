# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invented histories as a source's rows, and the answer of a person who typed each row as it happened."""
import datetime as dt
import functools
import random
import shlex
import zoneinfo
from pathlib import Path
from typing import NamedTuple

import case
import generator
import history
import safeguard
import test_ordinary
import user

LONDON, DAY, MINUTE = zoneinfo.ZoneInfo('Europe/London'), dt.timedelta(days=1), dt.timedelta(minutes=1)
DERIVED = ('at', 'recorded', 'corrects', 'correction-reason', 'suggested', 'reader', 'reading')


class Clock(safeguard.Area):
    now = dt.datetime(2026, 6, 1, tzinfo=LONDON)

    def _now(self):
        return f',"now":"{Clock.now.isoformat()}"'


@functools.cache
def open_area(council):
    return Clock(council)


class Story(NamedTuple):
    name: str
    group: str  # "ordinary", "hard" or "random"
    council: str
    kind: str
    rows: list  # in the true order, each with the time in `when`

    @property
    def end(self):
        return dt.datetime.combine(self.rows[-1]['when'].date() + DAY, dt.time(2), LONDON)

    def extract(self, has_times):
        return [{**{key: value for key, value in row.items() if key != 'when'},
                 'at': (f'{row["when"].astimezone(dt.timezone.utc):%Y-%m-%dT%H:%M:%SZ}' if has_times
                        else str(row['when'].date()))}
                for row in self.rows]


def rename(rows, rng):
    """Gives the rows ids that say nothing about their order."""
    ids = {row['id']: f'k{number}' for row, number in zip(rows, rng.sample(range(100, 999), len(rows)))}

    def change(key, value):
        if key == 'step' and '@' in value:
            return '{}@{}'.format(value.partition('@')[0], ids.get(value.partition('@')[2], 'gone'))
        return [ids.get(one, one) for one in value] if key == 'covers' and isinstance(value, list) else \
            ids.get(value, value) if key in ('id', 'note', 'covers') and isinstance(value, str) else value
    return [{key: change(key, value) for key, value in row.items()} for row in rows]


def parse(text):
    rows, names = [], {}
    for number, line in enumerate(text.split(';')):
        day, time, type, *words = shlex.split(line)
        row = {'id': f'r{number}', 'type': type,
               'when': dt.datetime.combine(dt.date(2026, 6, 1) + int(day) * DAY, dt.time.fromisoformat(time), LONDON)}
        for word in words:
            key, _, value = word.partition('=')
            if key[0] == '@':
                names[key] = row['id']
            else:
                is_list = key in ('agencies', 'parties')
                row[key] = [names[value]] if value[0] == '@' else value.split(',') if is_list else value
        rows.append(row)
    return rows


def from_record(record, last_day):
    """The record's current events in order of date, each with a later time than the one before."""
    events = sorted((dict(event) for event in record.current_events), key=lambda event: event['at'][:10])
    events = [event for event in events
              if event['type'] != 'transferred' and 'not-held' not in event and event['at'][:10] <= str(last_day)]
    return [{**{key: value for key, value in event.items() if key not in DERIVED},
             'when': dt.datetime.fromisoformat(event['at'][:10]).replace(hour=9, tzinfo=LONDON) + 7 * number * MINUTE}
            for number, event in enumerate(events)]


def type_in(story, has_times):
    """Returns the record of a person who types each row as it happens, and the ids that were accepted."""
    record, accepted = open_area(story.council).create(story.kind, 'r'), set()
    for row, given in zip(story.rows, story.extract(has_times)):
        Clock.now = row['when'] + 2 * MINUTE
        try:
            accepted.add(record.add(given.pop('type'), given))
        except safeguard.Error:
            pass
    Clock.now = story.end
    return record, accepted


def list_stories(seed, walks=4, cases=20):
    found = []
    for line in (Path(__file__).with_name('histories.tsv')).read_text().splitlines():
        if line[0] != '#':
            name, text = line.split('\t')
            kind = name.split('-')[0] if name.split('-')[0] in history.KINDS else 'concern'
            found.append((name, 'hard' if name[-1] == '!' else 'ordinary', 'rutland', kind, parse(text)))
    for name, (_, moves) in test_ordinary.QUIET.items():
        played = case.play(moves)
        found.append((name, 'ordinary', 'kent', 'concern', from_record(played.record, played.now.date())))
    for number in range(cases):
        played = generator.invent(f'{seed} {number}')
        found.append((f'case {number}', 'random', 'kent', 'concern', from_record(played.record, played.now.date())))
    settings = [setting for setting in history.SETTINGS if not setting.overlay]
    for kind in history.KINDS:
        for number in range(walks):
            rng = random.Random(f'{seed} {kind} {number}')
            for last in user.walk(rng.choice(settings), kind, rng)[-1:]:
                rows = from_record(last.record, last.today)
                found.append((f'{kind} {number}', 'random', last.setting.council, kind, rows))
    for *head, rows in found:
        story = Story(*head, rename(rows, random.Random(f'{seed} {head[0]}')))
        while story.rows and len(accepted := type_in(story, True)[1] & type_in(story, False)[1]) < len(story.rows):
            story = story._replace(rows=[row for row in story.rows if row['id'] in accepted])
        if len(story.rows) > 1:
            yield story


class Answer(NamedTuple):
    status: str
    danger: bool
    urgency: str
    family: str
    tasks: tuple
    rest: tuple

    @property
    def work(self):
        return {task[:2] for task in self.tasks}

    def clears(self, truth):
        return (truth.danger and not self.danger) or (self.status == 'closed' != truth.status)


def read(record, **times):
    try:
        result = record.evaluate(**times)
        summary = result.summary
    except safeguard.Error as error:
        return Answer(f'error {error.code}', False, '', '', (), ())
    tasks = sorted((str(item.act), item.id.partition('@')[0], str(item.state), str(item.due))
                   for item in result.checklist if item.state in ('due', 'overdue'))
    return Answer(str(result.status), summary.danger, str(summary.urgency), str(summary.tell_family), tuple(tasks),
                  (result.fund and result.fund.balance, tuple(str(vote.outcome) for vote in result.votes),
                   result.meeting and str(result.meeting.quorate), result.dispute and result.dispute.stage))
