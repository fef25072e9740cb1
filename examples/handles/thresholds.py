# SPDX-License-Identifier: LGPL-2.1-or-later
"""What help or protection does this child need? Usage: thresholds.py [AREA]"""
import sys

import gi

gi.require_version('Safeguard', '1')
from gi.repository import GLib, Safeguard  # noqa: E402

events = [
    {'type': 'facts', 'at': '2026-08-03', 'significant-harm': True},
    {'type': 'referral-received', 'at': '2026-08-03'},
]
try:
    thresholds = Safeguard.Thresholds(Safeguard.Area.open(sys.argv[1] if len(sys.argv) > 1 else 'kent'))
    result = thresholds.ask(events, at='2026-08-04')  # for the current position, leave out `at`
except GLib.Error as error:
    sys.exit(error.message)  # if an event reports danger, this first says to call 999

print(result.summary)
# The level is often None, because few facts decide one.
duty = result.concern.duty if result.concern else None
print('Duty:', duty.id if duty else 'not decided')
