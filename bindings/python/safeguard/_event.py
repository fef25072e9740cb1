# SPDX-License-Identifier: LGPL-2.1-or-later
"""An event of a record."""
import copy
import datetime
import json
from typing import Any, Dict, Iterator, Mapping, Optional, Union

from ._values import read_time, read_when

_NOT_IN_PAYLOAD = ('id', 'type', 'at', 'by', 'recorded')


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
        return f'<safeguard.Event {self.id} {self.type}>'

    @property
    def id(self) -> str:
        return str(self._stored['id'])

    @property
    def type(self) -> str:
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
        return str(self._stored['at'])

    @property
    def at(self) -> Union[datetime.date, datetime.datetime]:
        """When it happened: a datetime if the time is known, and otherwise a date."""
        return read_when(self.when_text)

    @property
    def day(self) -> datetime.date:
        return datetime.date.fromisoformat(self.when_text[:len('2026-12-21')])

    @property
    def time(self) -> Optional[datetime.datetime]:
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
        return _to_json(self._stored)


def _to_json(fields: Dict[str, Any]) -> str:
    return json.dumps(fields, ensure_ascii=False, separators=(',', ':'))
