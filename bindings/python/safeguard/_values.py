# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the classes of a result share. They ask the library for each detail when it is first read."""
from __future__ import annotations

import datetime
import functools
import json
import re
from typing import Any, Callable, ClassVar, Dict, Generic, Iterable, List, NoReturn, Optional, Tuple, Type, TypeVar
from typing import TYPE_CHECKING, Union, cast

from . import _html, _repr
from ._error import refusal
from ._london import find_london
from ._table import DAY, TEXT, TIME, YES_NO, frame_of_rows
from ._year import Listing

if TYPE_CHECKING:
    from .results import Result, ResultChange, Ruling, Summary, Table

T = TypeVar('T')
V = TypeVar('V', bound='Value', covariant=True)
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
# The path of the headline without any text that a user typed.
UNTYPED_HEADLINE = 'untyped-headline'
# The type of a DataFrame's column, for each kind of attribute that can be one.
_COLUMN_TYPES = {'BOOLEAN': YES_NO, 'INTEGER': 'Int64', 'TEXT': TEXT, 'TEXTS': TEXT, 'ENUM': TEXT, 'DATE': DAY,
                 'WHEN': DAY, 'TIME': TIME}
_FIRST_COLUMNS = ('id', 'name', 'state', 'due')
# A notebook has room for only the main columns of these.
_SHOWN_COLUMNS = {'ChecklistItem': ('section', 'name', 'state', 'who', 'due', 'suggested', 'done'),
                  'Clock': ('name', 'state', 'holder_name', 'due', 'binding', 'left'),
                  'NextStep': ('act', 'name', 'holder_name'),
                  'PolicyItem': ('id', 'name', 'description')}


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

    def __init__(self, kind: str, convert: Optional[Convert] = None, *, is_later: bool = False, doc: str) -> None:
        self.__doc__ = doc
        self.kind = kind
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

    def __set__(self, _owner: Value, _value: NoReturn) -> NoReturn:
        raise AttributeError('a result cannot be changed. Add an event to the record, and evaluate it again')


def _to_cell(value: Any, kind: str) -> Any:
    if not isinstance(value, str):
        return value
    # A verdict cannot be used as a condition, which pandas would do.
    return read_when(value) if kind == DAY else str(value)


class Items(Tuple[V, ...]):
    """A tuple of values of one class, such as a result's clocks or tasks. A notebook shows it as a table."""

    __module__ = 'safeguard'
    _class: Type[Value]

    @classmethod
    def of(cls, item_class: Type[Value], values: Iterable[Any]) -> Items[Any]:
        """The class gives the columns, even if there are no values."""
        items = cls(values)
        items._class = item_class
        return items

    def _list_columns(self) -> Dict[str, str]:
        """The attributes that a table has, and the type of each column."""
        attributes = {name: one for name, one in self._class._attributes.items()
                      if one.kind in _COLUMN_TYPES and (not one.is_later or name == 'subject')}
        names = [*(name for name in _FIRST_COLUMNS if name in attributes), *attributes]
        return {name: _COLUMN_TYPES[attributes[name].kind] for name in names}

    def to_pandas(self) -> Any:
        """Returns a DataFrame with a row for each value, and real dates. Lists of objects are left out.

        A clock's `due` is its date, and `due_time` has the time if that matters. A date that an attribute gives as a
        string, such as `started_text`, becomes a column of dates, such as `started`.
        """
        attributes = self._list_columns()
        columns: Dict[str, Tuple[str, str]] = {}  # the attribute and the type of each
        for name, kind in attributes.items():
            stem, _, ending = name.rpartition('_')
            if ending == 'text' and stem and not {stem, f'{stem}_day'} & attributes.keys():
                columns[stem] = name, DAY
            elif not (ending == 'text' and stem) and not (ending == 'day' and stem in attributes):
                columns[name] = name, kind
        return frame_of_rows({column: kind for column, (_, kind) in columns.items()}, [
            {column: _to_cell(value[name], kind) for column, (name, kind) in columns.items()} for value in self])

    def _repr_html_(self) -> str:
        return _html.page(_html.table(_SHOWN_COLUMNS.get(self._class.__name__) or list(self._list_columns()), self))


class Value:
    """An immutable result, or part of a result. `dict(value)` gives its attributes."""

    __slots__ = ('_data', '_fetch', '_path', '_row', '_children')
    _attributes: ClassVar[Dict[str, Attribute[Any]]] = {}

    def __init_subclass__(cls) -> None:
        _TYPES[cls.__name__] = cls
        cls._attributes = {**cls._attributes, **{name: member for name, member in vars(cls).items()
                                                 if isinstance(member, Attribute)}}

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

    def _call(self, name: str, convert: Optional[Convert] = None) -> Any:
        """The result of a method that takes no arguments."""
        value = self._data.get(name, _UNREAD) if self._row is None else self._data[name][self._row]
        if value is _UNREAD:
            value = self._load(name)
        return value if convert is None else convert(value, self, name)

    def _explain_missing(self, name: str) -> str:
        kind = type(self).__name__
        if name in self._attributes:
            return f'{name} was not saved with this {kind}'
        if 'summary' in self._attributes and name in _TYPES['Summary']._attributes:
            return f'a {kind} has no {name!r}. Use summary.{name}'
        names = sorted(one for one in dir(type(self)) if not one.startswith('_'))
        return f'a {kind} has no {name!r}. Use one of: {", ".join(names)}'

    # A type checker would accept any attribute if it saw this.
    if not TYPE_CHECKING:
        def __getattr__(self, name: str) -> NoReturn:
            raise AttributeError(name if name.startswith('_') else self._explain_missing(name))

    def keys(self) -> List[str]:
        """Returns the names of the attributes, so that `dict(value)` works."""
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
        return _repr.describe(self)

    def _describe_headline(self, summary: Summary) -> str:
        """A copy does not have its record, so it cannot tell which words were typed."""
        headline = '' if self._fetch is None else f': {self._fetch(UNTYPED_HEADLINE, False)}'
        return f'<safeguard.{type(self).__name__} urgency={summary.urgency}{" danger" * summary.danger}{headline}>'


class ShowsSummary(Value):
    """The part of `Ruling` that is not generated."""

    __slots__ = ()

    def _show_summary(self) -> str:
        return _html.summary(json.loads(cast('Ruling', self).to_json())['summary'])

    def _repr_html_(self) -> str:
        return _html.page(self._show_summary())


class ShowsText(Value):
    """The part of `Summary` that is not generated."""

    __slots__ = ()

    def __repr__(self) -> str:
        is_of_record = self._path == 'summary.'
        return self._describe_headline(cast('Summary', self)) if is_of_record else _repr.describe(self)

    def _repr_html_(self) -> str:
        return _html.page(_html.plain_text(str(self)))


class FindsTables(ShowsSummary):
    """The part of `Result` that is not generated."""

    __slots__ = ()

    def find_table(self, id: str) -> Optional[Table]:
        """Returns the table with this id, or None."""
        tables: Tuple[Table, ...] = self['tables']
        return next((table for table in tables if table.id == id), None)

    def table(self, id: str) -> Table:
        """Returns the table with this id. If there is none, the error lists the result's tables."""
        table = self.find_table(id)
        if table is None:
            ids = ', '.join(one.id for one in self['tables'])
            raise refusal('wrong-value', 'the result has no table with this id', 'id', remedy=(
                f'Use one of: {ids}.' if ids else 'This result has no tables yet. Its tasks are in `checklist`.'))
        return table

    def __repr__(self) -> str:
        return self._describe_headline(self['summary'])

    def __str__(self) -> str:
        return str(self['summary'])

    def _repr_html_(self) -> str:
        checklist = self['checklist']
        return _html.page(self._show_summary(), *([_html.paragraph('Checklist', 'strong'), _html.table(
            _SHOWN_COLUMNS['ChecklistItem'], checklist, limit=None)] if checklist else []))

    def changes_since(self, earlier: Union[Result, str, Dict[str, Any]]) -> Items[ResultChange]:
        """Lists what has changed since an earlier result for this record, or its stored `to_brief_json()`."""
        if not isinstance(earlier, (FindsTables, str, dict)):
            raise refusal('wrong-type', f'expected a result or its brief JSON, but found {type(earlier).__name__}',
                          'earlier')
        if self._fetch is None:
            raise AttributeError('a copy of a result can only be the earlier one. Evaluate the record again')
        brief = earlier if isinstance(earlier, (str, dict)) else earlier.to_brief_json()
        changes = self._fetch('status', False, brief if isinstance(brief, str) else json.dumps(brief))
        return Items.of(_TYPES['ResultChange'], map(_TYPES['ResultChange'], changes))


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
        """A new list with a dict for each row, by column id."""
        return Listing(self._parse())

    def to_pandas(self) -> Any:
        """Returns a DataFrame with real dates. Money is in pence."""
        return self.rows.to_pandas()

    def _repr_html_(self) -> str:
        rows = self.rows
        return _html.page(_html.paragraph(self['title'], 'strong'), _html.table(rows.columns, rows))


def read_time(text: str) -> datetime.datetime:
    return datetime.datetime.fromisoformat(text).astimezone(find_london())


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
                owner._children[name] = Items.of(make, [make(value, fetch, path, row) for row in range(value.n_rows)])
            elif isinstance(value, dict):
                owner._children[name] = make(value, fetch, path)
            else:
                owner._children[name] = Items.of(make, [make(item, fetch, f'{path}{i}.')
                                                        for i, item in enumerate(value)])
        return owner._children[name]
    return convert
