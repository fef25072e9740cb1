# SPDX-License-Identifier: LGPL-2.1-or-later
"""Was the meeting quorate? Usage: governance.py [AREA]"""
import sys

import gi

gi.require_version('Safeguard', '1')
from gi.repository import GLib, Safeguard  # noqa: E402

events = [
    {'type': 'opened', 'at': '2026-08-03', 'body': 'executive'},
    {'type': 'attended', 'person': 'p1', 'agency': 'police'},
]
try:
    governance = Safeguard.Governance(Safeguard.Area.open(sys.argv[1] if len(sys.argv) > 1 else 'kent'))
    result = governance.ask(events, at='2026-08-04')  # for the current position, leave out `at`
except GLib.Error as error:
    sys.exit(error.message)  # if an event reports danger, this first says to call 999

print(result.summary)
# The meeting is None until there is an `opened` event. The answer can also be undecided.
if result.meeting:
    print('Quorate:', result.meeting.quorate)
