# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the classes of a result share. They ask the library for each detail when it is first read."""
from __future__ import annotations

import datetime
import functools
import json
import re
import zoneinfo
from typing import Any, Callable, ClassVar, Dict, Generic, List, NoReturn, Optional, Tuple, Type, TypeVar, Union
from typing import TYPE_CHECKING, cast

from ._error import refusal
from ._year import Listing

if TYPE_CHECKING:
    from .results import Result, ResultChange, Table

T = TypeVar('T')
# Gets the attribute at a path, with or without all its details. Given a brief result too, it gets the changes.
Fetch = Callable[..., Any]
# Takes the JSON value, and the object and name that it belongs to.
Convert = Callable[[Any, 'Value', str], Any]
_TYPES: Dict[str, Type[Value]] = {}
# Quotation marks are escaped inside a string, so a search for a member's name never matches there.
_COLUMNS_START = '"value":{"'
_COLUMNS_END = re.compile(r'\]\},"\w')
_decode = json.JSONDecoder().raw_decode
_UNREAD = object()


class Columns(Dict[str, List[Any]]):
    """A shallow list, with a column for each attribute. Each is decoded from `text` when it is first read."""

    __slots__ = ('_text', 'n_rows')

    def __init__(self, text: str) -> None:
        self._text = text
        self.n_rows: int = len(self[_decode(text)[0]])

    def __missing__(self, name: str) -> List[Any]:
        start = self._text.find(f'"{name}":[')
        column = [_UNREAD] * self.n_rows if start < 0 else _decode(self._text, start + len(name) + len('"":'))[0]
        return self.setdefault(name, column)


def read_columns(text: str) -> Dict[str, Any]:
    """Reads an answer whose value is a shallow list."""
    start = text.find(_COLUMNS_START)
    end = _COLUMNS_END.search(text, start) if start >= 0 else None
    if end is None:  # an error or an empty list
        return {**json.loads(text), 'value': []}
    start += len(_COLUMNS_START) - 1
    answer: Dict[str, Any] = _decode(text[:start] + text[end.start() + 1:])[0]
    answer['value'] = Columns(text[start:end.start() + 1])
    return answer


class Id(str):
    """A value of an enumeration. It equals its id, such as 'overdue'."""

    __slots__ = ()

    @property
    def value_nick(self) -> str:
        """The id, under the name that introspection uses."""
        return str(self)


class Verdict(Id):
    """An answer that may be neither yes nor no, so it cannot be used as a condition."""

    __slots__ = ()

    def __bool__(self) -> NoReturn:
        raise TypeError(f'{self!r} is neither true nor false. Compare it with an id, such as == {self!r}')


class Attribute(Generic[T]):
    """An attribute that safeguard-attributes.def lists."""

    def __init__(self, convert: Optional[Convert] = None, *, is_later: bool = False) -> None:
        self._convert = convert
        self.is_later = is_later
        self._name = ''

    def __set_name__(self, _owner: type, name: str) -> None:
        self._name = name.rstrip('_')

    def __get__(self, owner: Optional[Value], _type: Optional[type] = None) -> T:
        if owner is None:
            return cast(T, self)
        name, row = self._name, owner._row
        value = owner._data.get(name, _UNREAD) if row is None else owner._data[name][row]
        if value is _UNREAD:
            value = owner._load(name)
        converted: T = value if value is None or self._convert is None else self._convert(value, owner, name)
        return converted


class Method(Attribute[Callable[[], T]]):
    """The same for a method that takes no arguments."""

    def __get__(self, owner: Optional[Value], _type: Optional[type] = None) -> Callable[[], T]:
        method: Any = self if owner is None else functools.partial(Attribute.__get__, self, owner)
        return cast('Callable[[], T]', method)


class Value:
    """An immutable result, or part of a result. `dict(value)` gives its attributes."""

    __slots__ = ('_data', '_fetch', '_path', '_row', '_children')
    _attributes: ClassVar[Dict[str, Attribute[Any]]] = {}

    def __init_subclass__(cls) -> None:
        _TYPES[cls.__name__] = cls
        cls._attributes = {**cls._attributes, **{name: member for name, member in vars(cls).items()
                                                 if type(member) is Attribute}}

    def __init__(self, data: Dict[str, Any], fetch: Optional[Fetch] = None, path: str = '',
                 row: Optional[int] = None) -> None:
        self._data = data
        self._fetch = fetch
        self._path = path  # ends in a full stop, unless it is empty
        self._row = row  # if this is set, the data and the path are those of the whole list
        self._children: Dict[str, Any] = {}

    def _path_to(self, name: str) -> str:
        return self._path + name if self._row is None else f'{self._path}{self._row}.{name}'

    def _load(self, name: str) -> Any:
        if self._fetch is None:
            raise AttributeError(f'{name} was not saved with this {type(self).__name__}')
        value = self._fetch(self._path_to(name), False)
        if self._row is None:
            self._data[name] = value
        else:
            self._data[name][self._row] = value
        return value

    def keys(self) -> List[str]:
        return [name for name in self._attributes if self._fetch is not None or name.rstrip('_') in self._data]

    def __getitem__(self, name: str) -> Any:
        return self._attributes[name].__get__(self)

    def _identity(self) -> str:
        if hasattr(self, 'to_json'):
            return str(self.to_json())
        return repr([dict(item) if isinstance(item, Value) else item
                     for name, attribute in self._attributes.items() if not attribute.is_later
                     for value in [self[name]] for item in (value if isinstance(value, tuple) else [value])])

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Value) and type(other) is type(self) and self._identity() == other._identity()

    def __hash__(self) -> int:
        return hash(self._identity())

    def __reduce__(self) -> Tuple[Any, ...]:
        """A copy has every detail, so it needs neither the record nor the packs."""
        return type(self), (self._data if self._fetch is None else self._fetch(self._path_to('')[:-1], True),)

    def __str__(self) -> str:
        to_text = getattr(self, 'to_text', None)
        return repr(self) if to_text is None else str(to_text())

    def __repr__(self) -> str:
        """Shows no words about a child, because it may be logged."""
        names = (self._data.get(key) if self._row is None else self._data[key][self._row]
                 for key in ('id', 'code', 'fact', 'heading', 'checklist_id'))
        name = next((name for name in names if name and name is not _UNREAD), None)
        return f'<safeguard.{type(self).__name__}{f" {name}" if name else ""}>'


class FindsTables(Value):
    """The part of `Result` that is not generated."""

    __slots__ = ()

    def find_table(self, id: str) -> Optional[Table]:
        """Returns the table with this id, or None."""
        tables: Tuple[Table, ...] = self['tables']
        return next((table for table in tables if table.id == id), None)

    def changes_since(self, earlier: Union[Result, str, Dict[str, Any]]) -> Tuple[ResultChange, ...]:
        """Lists what has changed since an earlier result for this record, or its stored `to_brief_json()`."""
        if not isinstance(earlier, (FindsTables, str, dict)):
            raise refusal('wrong-type', f'expected a result or its brief JSON, but found {type(earlier).__name__}',
                          'earlier')
        if self._fetch is None:
            raise AttributeError('a copy of a result can only be the earlier one. Evaluate the record again')
        brief = earlier if isinstance(earlier, (str, dict)) else earlier.to_brief_json()
        changes = self._fetch('status', False, brief if isinstance(brief, str) else json.dumps(brief))
        return cast('Tuple[ResultChange, ...]', tuple(map(_TYPES['ResultChange'], changes)))


class Rows(Value):
    """The part of `Table` that is not generated."""

    __slots__ = ()

    def _parse(self) -> Any:
        return json.loads(cast('Table', self).to_json())

    @property
    def columns(self) -> List[Dict[str, str]]:
        """The `id`, `heading` and `type` of each column."""
        return list(self._parse()['columns'])

    @property
    def rows(self) -> Listing:
        """A new list with a dict for each row, by column id. `rows.to_pandas()` gives a DataFrame."""
        return Listing(self._parse())


def read_time(text: str) -> datetime.datetime:
    time = datetime.datetime.fromisoformat(text)
    try:
        return time.astimezone(zoneinfo.ZoneInfo('Europe/London'))
    except zoneinfo.ZoneInfoNotFoundError:  # Python for Windows has no time zones
        return time


def read_when(text: str) -> Union[datetime.date, datetime.datetime]:
    return read_time(text) if 'T' in text else datetime.date.fromisoformat(text)


def when(value: str, _owner: Value, _name: str) -> Union[datetime.date, datetime.datetime]:
    return read_when(value)


_get_id = functools.lru_cache(maxsize=None)(Id)


def enum(value: str, _owner: Value, _name: str) -> Id:
    return _get_id(value)


def verdict(value: str, _owner: Value, _name: str) -> Verdict:
    return Verdict(value)


def texts(value: List[str], _owner: Value, _name: str) -> List[str]:
    return list(value)


def parsed(value: str, _owner: Value, _name: str) -> Any:
    return json.loads(value)


def copied(value: Any, _owner: Value, _name: str) -> Any:
    return json.loads(json.dumps(value))


def objects(type_name: str) -> Convert:
    """Converts one object, or a list of them to a tuple."""
    def convert(value: Any, owner: Value, name: str) -> Any:
        if name not in owner._children:
            make, fetch, path = _TYPES[type_name], owner._fetch, owner._path_to(name) + '.'
            if isinstance(value, Columns):
                owner._children[name] = tuple([make(value, fetch, path, row) for row in range(value.n_rows)])
            elif isinstance(value, dict):
                owner._children[name] = make(value, fetch, path)
            else:
                owner._children[name] = tuple([make(item, fetch, f'{path}{i}.') for i, item in enumerate(value)])
        return owner._children[name]
    return convert
