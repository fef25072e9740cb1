# SPDX-License-Identifier: LGPL-2.1-or-later
"""What `AreaRecord.save()` needs to know about the record when it was last loaded or saved."""
import json
from typing import NamedTuple, Optional

_EVENTS = ',"events":['


class Earlier(NamedTuple):
    """`revision` is -1 for a new record. `text` is None until one of the record's own members is set."""

    revision: int = -1
    text: Optional[str] = None


def remove_events(text: str) -> str:
    """The text of a record without its events, which may be erased later. Its numbers are not rewritten."""
    end = 0
    while True:
        end = text.index(_EVENTS, end) + len(_EVENTS)
        try:
            json.loads(text[:end] + ']}', parse_int=str)
        except json.JSONDecodeError:
            continue  # this list is inside an 'x-' member
        return text[:end] + ']}'
