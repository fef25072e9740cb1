# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a record keeps between changes, to save time, must not change what it accepts."""
import importlib
import itertools
import sys
import unittest

import safeguard
from history import HERE, KINDS, SETTINGS, area_of

sys.path.insert(0, str(HERE.parent / 'bench'))
growth = importlib.import_module('record-growth')
AREA = area_of(SETTINGS[0])


def find_error(entry, record):
    try:
        return entry.apply(record, SETTINGS[0])
    except safeguard.Error as error:
        return error.code


class LongRecordTest(unittest.TestCase):
    def test_a_record_accepts_the_same_as_a_fresh_copy(self):
        for kind in KINDS:
            record = AREA.create(kind, 'R1')
            for entry in itertools.islice(growth.make_entries(kind, 'mixed', 120), 120):
                fresh = AREA.load(record.to_json())
                self.assertEqual(find_error(entry, record), find_error(entry, fresh), (kind, entry))

    def test_an_agency_stays_in_an_audit_until_no_event_names_it(self):
        record = AREA.create('audit')
        record.add('opened', under='section-175')
        for name in ('first', 'second'):
            record.add('return-requested', id=name, agencies=['Elm Academy'])
        record.correct('first', 'Wrong school', agencies=['Oak School'])
        record.add('return-received', id='return', by='Elm Academy')
        for name in ('return', 'second'):
            record.retract(name, 'Wrong school')
        record.add('return-received', by='Oak School')
        self.assertRaises(safeguard.Error, record.add, 'return-received', by='Elm Academy')


if __name__ == '__main__':
    unittest.main()
