# SPDX-License-Identifier: LGPL-2.1-or-later
"""How much is left in the pooled fund? Usage: funding.py [AREA]"""
import sys

import gi

gi.require_version('Safeguard', '1')
from gi.repository import GLib, Safeguard  # noqa: E402

events = [
    {'type': 'received', 'at': '2026-08-03', 'from': 'police', 'pounds': 13800},
    {'type': 'spent', 'at': '2026-08-04', 'heading': 'training', 'pounds': 3800},
]
try:
    funding = Safeguard.Funding(Safeguard.Area.open(sys.argv[1] if len(sys.argv) > 1 else 'kent'))
    result = funding.ask(events, at='2026-08-04')  # for the current position, leave out `at`
except GLib.Error as error:
    sys.exit(error.message)  # if an event reports danger, this first says to call 999

print(result.summary)
if result.fund and result.fund.has_balance():
    print('Balance:', result.fund.balance, 'pence')
