# SPDX-License-Identifier: LGPL-2.1-or-later
"""Requests a line on standard input, asked as Python's values; each answer ends with a NUL. Packs are arguments."""
import json
import sys

import safeguard

door = safeguard.Door(sys.argv[1:])
for line in sys.stdin.buffer:
    request = json.loads(line)
    try:
        answer = door.answer(request if isinstance(request, dict) else line.decode())
    except safeguard.Error as error:
        answer = {'error': error.details, **({'danger': error.danger} if error.danger else {})}
    sys.stdout.buffer.write(json.dumps(answer).encode() + b'\0')
