# SPDX-License-Identifier: LGPL-2.1-or-later
"""An event of a record."""
import copy
import datetime
import json
from typing import Any, Dict, Iterator, Mapping, Optional, Tuple, Union

from . import _html
from ._table import DAY, TEXT, TIME, frame_of_rows
from ._values import read_time, read_when

_NOT_IN_PAYLOAD = ('id', 'type', 'at', 'by', 'recorded')
_COLUMNS = {'id': TEXT, 'type': TEXT, 'day': DAY, 'time': TIME, 'by': TEXT, 'recorded': TIME, 'payload': TEXT}


class Event(Mapping[str, Any]):
    """An immutable event. `dict(event)` gives the stored event, and `event['pence']` gives one field."""

    __module__ = 'safeguard'

    def __init__(self, stored: Dict[str, Any]) -> None:
        self._stored = stored

    def __getitem__(self, name: str) -> Any:
        return copy.deepcopy(self._stored[name])

    def __iter__(self) -> Iterator[str]:
        return iter(self._stored)

    def __len__(self) -> int:
        return len(self._stored)

    def __repr__(self) -> str:
        return f'<safeguard.Event {self.id} {self.type} at={self.when_text}>'

    @property
    def id(self) -> str:
        """The id that corrections and retractions refer to."""
        return str(self._stored['id'])

    @property
    def type(self) -> str:
        """The type of event, such as 'note'."""
        return str(self._stored['type'])

    @property
    def event_type(self) -> str:
        """The same as `type`."""
        return self.type

    @property
    def by(self) -> Optional[str]:
        """Who acted."""
        return self._stored.get('by')

    @property
    def when_text(self) -> str:
        """When it happened, as it is stored."""
        return str(self._stored['at'])

    @property
    def at(self) -> Union[datetime.date, datetime.datetime]:
        """When it happened: a datetime if the time is known, and otherwise a date."""
        return read_when(self.when_text)

    @property
    def day(self) -> datetime.date:
        """The date when it happened, in London."""
        return datetime.date.fromisoformat(self.when_text[:len('2026-12-21')])

    @property
    def time(self) -> Optional[datetime.datetime]:
        """The date and time when it happened, or None if only the date is known."""
        at = self.at
        return at if isinstance(at, datetime.datetime) else None

    @property
    def recorded(self) -> Optional[datetime.datetime]:
        """When it was entered."""
        return read_time(self._stored['recorded']) if 'recorded' in self._stored else None

    @property
    def payload(self) -> str:
        """The other fields, as JSON."""
        return _to_json({name: value for name, value in self._stored.items() if name not in _NOT_IN_PAYLOAD})

    def to_json(self) -> str:
        """Returns the stored event as JSON."""
        return _to_json(self._stored)


class Events(Tuple[Event, ...]):
    """A tuple of a record's events."""

    def _list_rows(self) -> Any:
        return [{name: getattr(event, name) for name in _COLUMNS} for event in self]

    def to_pandas(self) -> Any:
        """Returns a DataFrame with a row for each event, and real dates."""
        return frame_of_rows(_COLUMNS, self._list_rows())

    def _repr_html_(self) -> str:
        return _html.page(_html.table(('id', 'type', 'day', 'by', 'payload'), self._list_rows()))


def _to_json(fields: Dict[str, Any]) -> str:
    return json.dumps(fields, ensure_ascii=False, separators=(',', ':'))
