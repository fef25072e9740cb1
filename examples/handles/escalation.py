# SPDX-License-Identifier: LGPL-2.1-or-later
"""A school disagrees with children's social care. Who acts next? Usage: escalation.py [AREA]"""
import sys

import gi

gi.require_version('Safeguard', '1')
from gi.repository import GLib, Safeguard  # noqa: E402

events = [
    {'type': 'raised', 'at': '2026-08-03', 'by': 'school', 'parties': ['school', 'local-authority']},
    {'type': 'escalated', 'at': '2026-08-04'},
]
try:
    escalation = Safeguard.Escalation(Safeguard.Area.open(sys.argv[1] if len(sys.argv) > 1 else 'kent'))
    result = escalation.ask(events, at='2026-08-04')  # for the current position, leave out `at`
except GLib.Error as error:
    sys.exit(error.message)  # if an event reports danger, this first says to call 999

print(result.summary)
# The dispute is None if there are no events, and it has no stage once it has ended.
print('Stage:', result.dispute and result.dispute.stage or 'none')
