# SPDX-License-Identifier: LGPL-2.1-or-later
"""Python's values as the text of a request. What one means is kept, or it is refused."""
import collections.abc
import datetime
import decimal
import json
import math
import os
import pathlib
from typing import Any, Dict, List, Mapping, Tuple, Union

from ._error import Error, refusal
from ._library import decode_text
from ._london import find_london

Path = Union[str, 'os.PathLike[str]']
# More than the library reads, and fewer than Python's stack holds.
_DEEPEST = 150
_MONEY = ('pence', 'flat', 'least', 'most')
# Keys of a request that take no time of day.
_DAYS = ('on', 'date', 'to', 'year')
# Without these the library would use the current time, or every entry.
_TIMES = ('at', 'fields.at', 'now', 'known')


def _day_of(moment: datetime.datetime) -> datetime.date:
    """In England, wherever this runs."""
    return (moment if moment.tzinfo is None else moment.astimezone(find_london())).date()


def today() -> datetime.date:
    """The library reads no clock."""
    return _day_of(datetime.datetime.now(datetime.timezone.utc))


def members(keywords: Mapping[str, Any]) -> Dict[str, Any]:
    """Keyword arguments as JSON calls them: known_on is "known-on", and from_ is "from"."""
    return {name.rstrip('_').replace('_', '-'): value for name, value in keywords.items()}


def name_of(path: Path) -> str:
    """For messages: a file's name may have bytes that are no letters."""
    return os.fsdecode(path).encode(errors='replace').decode()


def read_file(path: Path) -> bytes:
    try:
        return pathlib.Path(path).read_bytes()
    except (OSError, ValueError) as error:
        raise refusal('file-unreadable', f'the file cannot be read: {getattr(error, "strerror", None) or error}',
                      source=name_of(path), remedy='Check the path and its permissions.') from error


def encode(text: str) -> bytes:
    """The library reads no further than a NUL."""
    if '\0' in text:
        raise refusal('contains-nul', 'the text contains a NUL character')
    try:
        return text.encode()
    except UnicodeEncodeError:
        raise refusal('not-utf8', 'the text contains an unpaired surrogate, which is not valid in UTF-8') from None


def _plain(value: Any) -> Any:
    """What numpy and pandas hold, as Python's own; an empty cell is None."""
    kind = type(value).__name__
    if kind == 'datetime64':
        value = value.astype('datetime64[us]').item()
    if kind in ('datetime64', 'Timestamp') and isinstance(value, datetime.datetime):
        # They have no other way to hold a day.
        return value.date() if value.tzinfo is None and value.time() == datetime.time() else value
    if getattr(value, 'shape', None) == () and hasattr(value, 'item'):
        value = value.item()
    if kind in ('NAType', 'NaTType') or (isinstance(value, float) and math.isnan(value)):
        return None
    if hasattr(value, 'columns') and hasattr(value, 'to_dict'):
        return value.to_dict('records')
    if kind == 'Series' and len(value) > 0 and all(isinstance(label, str) for label in value.index):
        return read_mapping(value)  # a row; a column is a list
    return os.fsdecode(value) if isinstance(value, os.PathLike) else value


def read_mapping(mapping: Any) -> Dict[Any, Any]:
    """Like dict(), but a name that a form or a row repeats gets a list, so that no value is lost."""
    if type(mapping) is dict:
        return dict(mapping)
    get_all = getattr(type(mapping), 'getlist', None) or getattr(type(mapping), 'getall', None)
    lists: Dict[Any, List[Any]] = {}
    if get_all is not None:
        lists = {name: list(get_all(mapping, name)) for name in mapping.keys()}
    else:
        for name, value in (mapping if hasattr(type(mapping), 'items') else dict(mapping)).items():
            lists.setdefault(name, []).append(value)
    return {name: given[0] if len(given) == 1 else given for name, given in lists.items()}


def is_empty_cell(value: Any) -> bool:
    """Whether it is NaN, NaT or NA."""
    return value is not None and _plain(value) is None


def _moment(moment: datetime.datetime) -> str:
    """Without a zone it is London's, where the hour from 1:00 comes twice on the last Sunday of October."""
    is_second = moment.fold and (moment.month, moment.weekday(), moment.hour) == (10, 6, 1) and moment.day > 24
    if is_second and moment.tzinfo is None:
        moment = moment.replace(tzinfo=datetime.timezone.utc)
    return datetime.datetime.isoformat(moment)  # pandas would write nanoseconds


class Written:
    """The `text` of a request, and its `faults`: the values that JSON does not have, which stand as null."""

    def __init__(self, request: Mapping[str, Any]) -> None:
        self.faults: List[Error] = []
        file = request.get('input')
        if isinstance(file, os.PathLike):
            others = {key: value for key, value in request.items() if key != 'input'}
            name = name_of(file)
            request = {'input-text': decode_text(read_file(file), encode(name)), 'input-name': name, **others}
        self.text = self._write(request, '', ())

    def _refuse(self, code: str, message: str, path: str) -> str:
        self.faults.append(refusal(code, message, path))
        return 'null'

    def _write(self, value: Any, path: str, around: Tuple[int, ...]) -> str:
        if path in _TIMES and is_empty_cell(value):
            return '"NaT"'  # for the library to reject
        value = _plain(value)
        if value is None or isinstance(value, (str, int)):
            return json.dumps(value)
        if isinstance(value, (float, decimal.Decimal)):
            return self._write_number(value, path)
        if isinstance(value, datetime.datetime):
            return json.dumps(_day_of(value).isoformat() if path in _DAYS else _moment(value))
        if isinstance(value, datetime.date):
            return json.dumps(value.isoformat())
        if isinstance(value, (bytes, bytearray, memoryview)) or not isinstance(value, collections.abc.Iterable):
            return self._refuse('wrong-type', f'{type(value).__name__} cannot be converted to JSON', path)
        if id(value) in around or len(around) > _DEEPEST:
            return self._refuse('too-deep', 'the request is nested too deeply or has a circular reference', path)
        around = (*around, id(value))
        if hasattr(value, 'keys') and type(value).__name__ != 'Series':
            pairs = read_mapping(value).items()
            return '{' + ','.join(self._write_member(key, one, path, around) for key, one in pairs) + '}'
        items = sorted(value, key=str) if isinstance(value, (set, frozenset)) else value
        return '[' + ','.join(self._write(one, f'{path}[{i}]', around) for i, one in enumerate(items)) + ']'

    def _write_member(self, key: Any, value: Any, path: str, around: Tuple[int, ...]) -> str:
        if not isinstance(key, (str, int, datetime.date)):
            self._refuse('wrong-type', f'expected a string as the key, but found {type(key).__name__}', path)
        return f'{json.dumps(str(key))}:{self._write(value, f"{path}.{key}" if path else str(key), around)}'

    def _write_number(self, number: Union[float, decimal.Decimal], path: str) -> str:
        if not decimal.Decimal(number).is_finite():
            return self._refuse('wrong-type', f'expected a finite number, but found {number}', path)
        if path.startswith('x-') or '.x-' in path:
            return str(number)  # The caller's own values are stored as given.
        if path.endswith(_MONEY):
            return str(number)  # 12.0 may be pounds, and the library refuses it
        # One empty cell makes pandas keep a whole column of counts as 3.0.
        return str(int(number) if isinstance(number, float) and number.is_integer() and abs(number) < 2**53 else number)


def write_exactly(value: Mapping[str, Any]) -> str:
    """Keeps plain JSON as it is, including 3.0. Other values, such as dates, are converted as in a request."""
    try:
        return json.dumps(value, allow_nan=False)
    except (TypeError, ValueError, RecursionError):
        written = Written(value)
    if written.faults:
        raise written.faults[0]
    return written.text
