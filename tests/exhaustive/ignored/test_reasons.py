# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that reasons.tsv explains each event or field that a form offers, but that changes no guidance in some area.

It tries each event, and each value of its yes/no, choice, date and number fields. It does not vary free text, times of
day, `at` or `step`. To save time, it tries agencies in one area only. It also skips what already has a reason,
unless you give --all."""
import argparse
import collections
import pathlib
import sys
import time

from filling import AGENCY_FIELDS
from situations import list_situations
from sweep import Sweep

KINDS = ('incident', 'concern', 'process', 'fund', 'partnership', 'dispute', 'meeting', 'audit', 'risk')
PLACES = [('rutland', '2026-10-05'), ('stockport', '2010-10-01'), ('stockport', '2018-03-01'),
          ('stockport', '2019-10-01'), ('cheshire-west-and-chester', '2019-10-01'), ('salford', '2022-10-03')]
VERDICTS = ('record', 'acts-elsewhere', 'not-used-here')
TABLE = pathlib.Path(__file__).with_name('reasons.tsv')


def read_table():
    """Returns each kind, event and field that has a reason."""
    excused, has_reason = set(), False
    for number, line in enumerate(TABLE.read_text(encoding='utf-8').splitlines(), 1):
        if not line or line.startswith('#'):
            continue
        first, _, rest = line.partition('\t')
        if first in VERDICTS and rest.strip():
            has_reason = True
            continue
        kind, _, entries = rest.partition('\t')
        if first or not has_reason or kind not in KINDS or not entries:
            sys.exit(f'{TABLE.name}:{number}: give a verdict and a reason, or a tab, a kind of record and its entries')
        for event, _, fields in (entry.partition(':') for entry in entries.split()):
            excused.update((kind, event, field) for field in fields.split(','))
    return excused


def check(kind, excused, tries_all):
    """Returns the number of problems."""
    def has_reason(event, field):
        return (kind, event, field) in excused or (kind, '*', field) in excused

    def needs_no_trial(event, field):
        is_agency_already_tried = field in AGENCY_FIELDS and (event, field) in tried
        return is_agency_already_tried or (kind, '*', field) in excused or has_reason(event, field) and not tries_all

    start, ignored, tried, offered = time.process_time(), collections.defaultdict(list), set(), set()
    for council, day in PLACES:
        sweep = Sweep(needs_no_trial)
        results = sweep.run(list_situations(kind, council, day))
        for key, has_effect in results.items():
            if not has_effect and not needs_no_trial(*key):
                ignored[key].append(f'{council} {day}')
        tried.update(results)
        offered.update((name, field) for name, form in sweep.forms.items() for field in ('', *form['properties']))
    problems = {key: f'changes nothing in {", ".join(places)}. Give it an effect, or a reason in {TABLE.name}.'
                for key, places in ignored.items() if not has_reason(*key)}
    for key in (row[1:] for row in excused if row[0] == kind and row[1] != '*'):
        if key not in offered or tries_all and key not in ignored:
            problems[key] = f'no longer needs its reason. Remove it from {TABLE.name}.'
    for (event, field), problem in sorted(problems.items()):
        print(kind, f'{event}:{field}' if field else event, problem)
    print(f'{kind}: {len(tried)} events and fields took {time.process_time() - start:.0f} s.', flush=True)
    return len(problems) if tried else 1


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--kind', choices=KINDS, action='append', help='the default is every kind')
    parser.add_argument('--all', action='store_true', help='also find the reasons that are no longer needed')
    options, excused = parser.parse_args(), read_table()
    return int(sum(check(kind, excused, options.all) for kind in options.kind or KINDS) > 0)


if __name__ == '__main__':
    sys.exit(main())
