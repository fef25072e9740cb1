# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes a source's rows as JSON, from dicts, database rows or a DataFrame."""
from __future__ import annotations

import datetime
import json
from typing import Any, Tuple

from ._request import Written

_PLAIN_TYPES = frozenset((str, bool, int, type(None)))


class _Rows(Written):
    def _write(self, value: Any, path: str, around: Tuple[int, ...]) -> str:
        is_text = isinstance(value, datetime.time) or type(value).__name__ == 'UUID'
        return super()._write(str(value) if is_text else value, path, around)

    def _refuse(self, code: str, message: str, path: str) -> str:
        """No field takes an object, so the library rejects this row and keeps the others."""
        return json.dumps({'unreadable': message})


def write_rows(rows: Any) -> str:
    """Returns the member `rows` of a request."""
    if type(rows) is list and all(type(row) is dict and _PLAIN_TYPES.issuperset(map(type, row.values()))
                                  and _PLAIN_TYPES.issuperset(map(type, row)) for row in rows):
        return '"rows":' + json.dumps(rows)
    return _Rows({'rows': rows}).text[1:-1]
