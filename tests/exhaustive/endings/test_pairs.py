# SPDX-License-Identifier: LGPL-2.1-or-later
"""When a record has two of something, an answer about one of them does not clear the other."""
import collections
import functools
import pathlib
import re
import unittest

import pairs_concern
import pairs_incident
import pairs_other
from pair import EVERY_ORDER, START, as_entry, open_area
from setting import list_choices

HERE = pathlib.Path(__file__).resolve().parent
PAIRS = [*pairs_concern.PAIRS, *pairs_incident.PAIRS, *pairs_other.PAIRS]
# The national rules, and each area that has events of its own.
AREAS = 'rutland', 'stockport', 'salford', 'cheshire-west-and-chester'

# These entries are rejected, so they end nothing. One must name its action, and the others an agency that was asked.
# A course has only one session.
REJECTED = {'process, two starts in one record of training: the next step, in turn',
            *(f'incident, actions: completion that names nothing, {order}' for order in EVERY_ORDER),
            *(f'audit, {one.name}' for one in pairs_other.list_typed_names() if one.kind == 'audit')}


@functools.cache
def run_pairs():
    return [row for pair in PAIRS for row in pair.run()]


def find_rows(verdict):
    return {name: outcome.detail for name, outcome in run_pairs() if outcome.verdict == verdict}


def list_offered(kind):
    """The events of a kind of record, and any processes. An event that gives one fact is covered by `facts`."""
    offered = set()
    for area in AREAS:
        record = open_area(area).create(kind)
        if kind == 'process':
            offered.update(list_choices(record.describe('opened')['properties']['process']))
        else:
            for event, fields in map(as_entry, pairs_other.STARTS[kind]):
                record.add(event, fields, at=START)
        events = set(record.list_event_types())
        offered |= events - set(record.describe('facts')['properties'] if 'facts' in events else ())
    return offered


def list_paired(kind):
    pairs = [pair for pair in PAIRS if pair.kind == kind]
    paired = {event for pair in pairs for event in pair.list_events()}
    if kind == 'process':
        paired |= {pair.base[0].fields['process'] for pair in pairs}
    return paired


def read_unpaired():
    unpaired = collections.defaultdict(set)
    for line in (HERE / 'unpaired.tsv').read_text(encoding='utf-8').splitlines():
        if not line.startswith('#'):
            kinds, events, _reason = line.split('\t')
            for kind in kinds.split():
                unpaired[kind].update(events.split())
    return unpaired


class Answers(unittest.TestCase):
    maxDiff = None

    def test_no_row_loses_work(self):
        self.assertEqual(find_rows('wrong'), {})

    def test_every_row_tests_something(self):
        self.assertEqual(find_rows('empty'), {})
        self.assertEqual(set(find_rows('rejected')), REJECTED)
        self.assertEqual(len(dict(run_pairs())), len(run_pairs()), 'Two rows have the same name.')


class NewPairs(unittest.TestCase):
    def test_every_kind_of_record_has_pairs(self):
        source = (HERE.parents[2] / 'src/kinds/safeguard-kinds.c').read_text(encoding='utf-8')
        self.assertEqual(set(re.findall(r'&safeguard_kind_(\w+)', source)), set(pairs_other.STARTS))

    def test_every_event_and_process_is_judged(self):
        unpaired = read_unpaired()
        for kind in pairs_other.STARTS:
            with self.subTest(kind):
                offered = list_offered(kind)
                self.assertTrue(offered)
                self.assertEqual(offered - list_paired(kind) - unpaired[kind], set(),
                                 'If a record can have two of these, add a pair. Otherwise, add it to unpaired.tsv.')


if __name__ == '__main__':
    unittest.main()
