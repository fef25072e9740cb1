# SPDX-License-Identifier: LGPL-2.1-or-later
"""Must the incident be notified, and by when? Usage: reviews.py [AREA]"""
import sys

import gi

gi.require_version('Safeguard', '1')
from gi.repository import GLib, Safeguard  # noqa: E402

events = [
    {'type': 'authority-aware', 'at': '2026-08-03'},
    {'type': 'facts', 'at': '2026-08-03', 'child-died': True, 'in-area': True,
     'abuse-or-neglect-known-or-suspected': True},
]
try:
    reviews = Safeguard.Reviews(Safeguard.Area.open(sys.argv[1] if len(sys.argv) > 1 else 'kent'))
    result = reviews.ask(events, at='2026-08-04')  # for the current position, leave out `at`
except GLib.Error as error:
    sys.exit(error.message)  # if an event reports danger, this first says to call 999

print(result.summary)
# This is None if no notification is owed. It has no date until the council is aware.
if result.notification:
    print('Notify by:', result.notification.due_text or 'no date yet')
