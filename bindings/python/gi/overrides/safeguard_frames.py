# SPDX-License-Identifier: LGPL-2.1-or-later
"""A caseload or a year out of tables of pandas, and as one. pandas is looked for when it is needed."""
import datetime
import json
import os
import pathlib
from typing import Any, Callable, Iterable, List, Mapping, Optional, Union

from gi.overrides.safeguard_values import LONDON


def _is_path(part: Any) -> bool:
    return isinstance(part, (str, os.PathLike))


def _content(part: Any) -> Any:
    """What a file of this would hold. An index that has a name is a column."""
    if hasattr(part, 'to_csv'):
        return part.to_csv(index=any(name is not None for name in part.index.names)).encode()
    return pathlib.Path(part).read_bytes() if _is_path(part) else part


def _parts(given: Any) -> List[Any]:
    return [given] if _is_path(given) or isinstance(given, bytes) or hasattr(given, 'to_csv') else list(given)


def reader(read: Callable[..., Any], read_bytes: Callable[..., Any]) -> Callable[..., Any]:
    """`read` for paths, tables of pandas and bytes alike, one or several, in a list or a dict."""
    def call(paths: Union[Any, Iterable[Any]], *arguments: Any, _today: Optional[datetime.date] = None,
             **named: Any) -> Any:
        parts = _parts(paths.values() if isinstance(paths, Mapping) else paths)
        from_paths = all(map(_is_path, parts))
        content = parts if from_paths else [_content(part) for part in parts]
        one = read if from_paths else read_bytes
        caseload = one(content, *arguments, **named)
        today = _today or datetime.datetime.now(LONDON).date()
        # The library reads no clock, and nobody is late on a day that is still to come.
        if not arguments and named.get('year') is None and today < caseload.get_last_day():
            return one(content, **{**named, 'year': today.isoformat()})
        return caseload

    call.__doc__ = read.__doc__
    call.__signature__ = read.__signature__  # type: ignore[attr-defined]
    return call


def to_pandas(caseload: Any) -> Any:
    """Returns every due date for every child as a DataFrame, including those that were met."""
    import numpy
    import pandas

    def column(name: str, kind: str) -> Any:
        return numpy.frombuffer(caseload.get_column(name), kind)

    def categories(name: str) -> Any:
        return pandas.Categorical.from_codes(column(name, 'int32'), caseload.get_categories(name))

    def days(name: str) -> Any:
        """A mistyped year lies outside the days of pandas, and would run over into another."""
        found = column(name, 'datetime64[D]')
        fits = (found > numpy.datetime64(pandas.Timestamp.min.date())) & (
            found < numpy.datetime64(pandas.Timestamp.max.date()))
        return numpy.where(fits, found, numpy.datetime64('NaT', 'D')).astype('datetime64[ns]')

    def numbers(name: str) -> Any:
        """There is none in no referral, for what is not counted in working days, or is not known."""
        found = column(name, 'int32')
        return pandas.arrays.IntegerArray(found.copy(), found < (name == 'referral'))

    columns = {'child': categories, 'duty': categories, 'state': categories, 'from': days, 'due': days, 'done': days,
               'referral': numbers, 'working-days': numbers, 'began': days, 'days-late': numbers,
               'team': categories, 'worker': categories}
    return pandas.DataFrame({name.replace('-', '_'): read(name) for name, read in columns.items()})


def year_reader(read: Callable[..., Any], read_bytes: Callable[..., Any]) -> Callable[..., Any]:
    """As `reader`. The name of a file may tell what it holds, and is kept."""
    def call(paths: Union[Any, Iterable[Any]], catalogue: Any = None) -> Any:
        parts = _parts(paths)
        if all(map(_is_path, parts)):
            return read(parts, catalogue)
        from safeguard._error import refusal
        from safeguard._office import find_files, name_each, name_files

        files, rest = find_files('year', name_files(parts))
        unread = rest['unread']
        if unread:
            raise refusal('file-unreadable', 'the file cannot be opened', source=unread[0])
        return read_bytes([_content(one.file) for one in files], name_each(files), catalogue)

    call.__doc__ = read.__doc__
    return call


def year_to_pandas(year: Any, table: str, on: Any = None, area: Optional[str] = None, owner: Optional[str] = None,
                   group: Optional[str] = None) -> Any:
    """Returns one of `tables` as a DataFrame, as at the end of the date `on`.

    The default is the area's current date for a year from `area.year()`, and otherwise today in England.
    """
    from safeguard._request import today
    from safeguard._year import Listing

    if on is None:
        # An empty record gives the area's current date, as the library reads it.
        on = year._area.create('meeting').evaluate().on if hasattr(year, '_area') else today()
    return Listing(json.loads(year.table_to_json(table, on, area, owner, group))).to_pandas()
