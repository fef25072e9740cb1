# SPDX-License-Identifier: LGPL-2.1-or-later
"""Records, folders and commands for the tests of lists."""
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

import safeguard

TODAY = '2026-12-08'
NOW = f'{TODAY}T10:00'
AREA = safeguard.Area.open('kent', now=NOW)
DOOR = safeguard.Door()


def make(kind, id, *events):
    record = AREA.create(kind, id)
    for name, fields in events:
        record.add(name, fields)
    return record


def late_incident(id='I1'):
    """The rapid review was due 15 working days after Monday 2 November, on 23 November."""
    then = {'at': '2026-11-02'}
    facts = {'child-died': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'}
    return make('incident', id, ('authority-aware', then), ('facts', {**then, **facts}), ('notification-sent', then))


def late_concern(id='C1'):
    """The assessment's 45 working days ended in September."""
    return make('concern', id, ('referral-received', {'at': '2026-07-01'}))


def stalled_risk(id='R1'):
    """It was raised in June, and has never been scored."""
    record = safeguard.Area.open('kent', now='2026-06-01T10:00').create('risk', id)
    record.add('raised', what='Too few staff', owner='police')
    return record


def action(reference, **fields):
    return 'action-agreed', {'action': reference, 'what': 'Brief all staff', 'owner': 'police', 'due': '2026-12-15',
                             **fields}


def meeting(id, *events):
    return make('meeting', id, ('opened', {'body': 'executive'}), *events)


def run(*arguments):
    return subprocess.run([os.environ['SAFEGUARD'], *map(str, arguments)], capture_output=True, text=True,
                          stdin=subprocess.DEVNULL)


def flat(text):
    return ' '.join(text.split())


def read_events(text):
    """The properties of each event in a calendar. DTSTART loses its parameters."""
    events = text.replace('\r\n', '\n').replace('\n ', '').split('BEGIN:VEVENT\n')[1:]
    pairs = [[line.split(':', 1) for line in reversed(event.splitlines())] for event in events]
    return [{name.split(';')[0]: value for name, value in event} for event in pairs]


def calendar(*records, now=NOW):
    inputs = [one if isinstance(one, dict) else json.loads(one.to_json()) for one in records]
    return read_events(DOOR.ask('diary', inputs=inputs, at=now, today=now, icalendar=True)['icalendar'])


class FolderTest(unittest.TestCase):
    def write(self, files):
        """Returns a new folder. None makes a broken link."""
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        for name, content in files.items():
            path = Path(folder.name, 'in', name)
            path.parent.mkdir(parents=True, exist_ok=True)
            content = content.to_json() if hasattr(content, 'to_json') else content
            if content is None:
                path.symlink_to('nowhere')
            else:
                path.write_bytes(content.encode() if isinstance(content, str) else content)
        return Path(folder.name, 'in')
