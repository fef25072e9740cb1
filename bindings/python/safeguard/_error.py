# SPDX-License-Identifier: LGPL-2.1-or-later
"""The exception that the package raises."""
import json
import re
from typing import Any, Dict, Optional

# These could start a new line, or change the colour or direction of the text around them.
_CONTROL = re.compile(r'[\x00-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]')


def _escape(name: str) -> str:
    return _CONTROL.sub(lambda found: json.dumps(found[0])[1:-1], name)


class Error(Exception):
    """An error from the library.

    `code` is a stable id, such as 'unknown-fact'. `message` describes the problem, `remedy` suggests a fix, and
    `details` has the full error. If the request suggests that a child is in immediate danger, `danger` is not None.
    Show danger['says'] before anything else.
    """
    __module__ = 'safeguard'

    def __init__(self, details: Dict[str, Any], danger: Optional[Dict[str, Any]] = None) -> None:
        super().__init__(details, danger)
        place = details.get('at') or {}
        self.details = details
        self.danger = danger
        self.code: str = details['code']
        self.nick = self.code  # as introspection calls it
        self.message: str = details['message']
        self.remedy: Optional[str] = details.get('remedy')
        self.nearest: Optional[str] = details.get('nearest')
        self.source: Optional[str] = details.get('source')
        self.line: Optional[int] = place.get('line') or None
        self.column: Optional[int] = place.get('column') or None
        self.path: Optional[str] = place.get('path') or None

    def __repr__(self) -> str:
        return f'<safeguard.Error {self.code}{" with danger" if self.danger else ""}>'

    def __str__(self) -> str:
        # Nobody saw the lines of a request that was made of Python's values.
        file = None if self.source in (None, 'request') else _escape(str(self.source))
        # A message about an event already quotes the name of its field.
        path = None if f"'{self.path}'" in self.message else self.path
        parts = [f'{file}:{self.line}' if file and self.line else file, path, self.message]
        said = ': '.join(filter(None, parts)) + (f"; did you mean '{self.nearest}'?" if self.nearest else '')
        fix = f'{"" if said.endswith((".", "?")) else "."} {self.remedy}' if self.remedy else ''
        return (f'{self.danger["says"]}\n' if self.danger else '') + f'{said}{fix} [{self.code}]'


def refusal(code: str, message: str, path: Optional[str] = None, source: Optional[str] = None,
            remedy: Optional[str] = None) -> Error:
    """Of what never reaches the library, in its form and with one of its codes."""
    return Error({'code': code, 'severity': 'error', 'message': message, 'source': source, 'remedy': remedy,
                  'at': {'line': 0, 'column': 0, 'path': path} if path else None})
