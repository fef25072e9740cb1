# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that an entry ends an overdue statutory duty only if it shows that it was done, or removes its purpose.

It lets time pass at each point on a concern's routes, and then tries every entry. A duty may also end if `ended_undone`
names it. Any other ending needs a row in overdue.tsv. A duty that is marked as done is judged in endings.tsv.
"""
import pathlib
import sys

from safeguard import Error

import routes
from setting import ENTRIES_PER_DAY, OPEN, Setting, get_rule, open_area

TABLE = pathlib.Path(__file__).with_name('overdue.tsv')
VERDICTS = ('proves-it', 'removes-purpose', 'takes-over')
# The first wait passes the short timescales while their stages are still open. The second passes the rest.
WAITS = (70, 400)


def read_table():
    """Returns the line that allows each pair of an entry and a duty."""
    allowed = {}
    for number, line in enumerate(TABLE.read_text(encoding='utf-8').splitlines(), 1):
        if not line or line.startswith('#'):
            continue
        entries, duties, verdict, reason = line.split('\t')
        if verdict not in VERDICTS or not reason.strip():
            sys.exit(f'{TABLE.name}:{number}: a row needs a reason, and one of the verdicts {VERDICTS}')
        allowed |= {(entry, duty): number for entry in entries.split() for duty in duties.split()}
    return allowed


def list_missed(result, today):
    """The open duties from law or national guidance whose dates have passed, even if the date is only suggested."""
    return [item for item in result.checklist
            if item.state in OPEN and item.basis in ('law', 'guidance') and item.due and str(item.due) < today]


def find_silent_endings(setting, history, stored, today):
    """Yields each entry with the missed duties that it ends without a word."""
    area = open_area(routes.TODAY[0], now=f'{today}T12:00')
    before = area.load(stored)
    missed = list_missed(before.evaluate(), today)
    for event, chosen in setting.list_tries(before, history):
        record = area.load(stored)
        try:
            record.add(event, setting.fill(record, history, event, chosen), at=today)
        except Error:
            continue
        result = record.evaluate()
        kept = {item.id for item in result.checklist if item.state in (*OPEN, 'done')}
        kept |= {item.id for item in result.ended_undone}
        yield event, {get_rule(item.id) for item in missed if item.id not in kept}


def search():
    """Returns a history for each pair of an entry and a duty."""
    setting, seen, pairs, n_entries = Setting('concern', *routes.TODAY), set(), {}, 0
    for entries, instead in routes.CONCERNS:
        for history in setting.follow(entries, instead):
            stored = setting.build(history).to_json()
            for wait in WAITS:
                today = setting.get_day(wait * ENTRIES_PER_DAY)
                result = open_area(routes.TODAY[0], now=f'{today}T12:00').load(stored).evaluate()
                duties = {(get_rule(item.id), item.state) for item in list_missed(result, today)}
                if duties <= seen:
                    continue
                seen |= duties
                for event, ended in find_silent_endings(setting, history, stored, today):
                    n_entries += 1
                    story = '; '.join([*(name for name, _ in history), f'wait {wait} days', event])
                    pairs = {(event, duty): story for duty in ended} | pairs
    print(f'{n_entries} entries were tried on {len({duty for duty, _ in seen})} missed duties.')
    return pairs


def main():
    allowed, pairs = read_table(), search()
    problems = [f'{event}\t{duty}\n  No row allows this: {story}'
                for (event, duty), story in sorted(pairs.items(), key=lambda one: one[0][::-1])
                if (event, duty) not in allowed]
    problems += [f'Line {line} allows nothing that happens. Delete it.'
                 for line in sorted(set(allowed.values()) - {allowed.get(pair) for pair in pairs})]
    print(*problems, f'{len(pairs)} pairs, {len(problems)} problems', sep='\n')
    return int(bool(problems) or not pairs)


if __name__ == '__main__':
    sys.exit(main())
