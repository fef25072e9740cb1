# SPDX-License-Identifier: LGPL-2.1-or-later
"""Asks a handle about each list of events. Usage: event_lists.py gi|safeguard CASES"""
import json
import sys

IS_GI = sys.argv[1] == 'gi'
if IS_GI:
    import gi
    gi.require_version('Safeguard', '1')
    from gi.repository import GLib, Safeguard
else:
    import safeguard as Safeguard

AREA = Safeguard.Area.open('leeds', now='2026-11-09T08:00')
FAILURES = (GLib.Error, TypeError, ValueError) if IS_GI else Safeguard.Error


def ask(subject, events, at=None, kind=None):
    handle = getattr(Safeguard, subject.title())(AREA)
    try:
        result = handle.ask(iter(events), object() if at == 'UNREADABLE' else at, **({'kind': kind} if kind else {}))
    except FAILURES as error:
        return {'field': getattr(error, 'path', None), 'danger': bool(getattr(error, 'danger', None))}
    return {'result': json.loads(result.to_json()), 'notification': result.notification and result.notification.id}


def read_event(event):
    return {name: object() if value == 'UNREADABLE' else value for name, value in event.items()}


print(json.dumps([ask(**{**case, 'events': map(read_event, case['events'])}) for case in json.loads(sys.argv[2])]))
