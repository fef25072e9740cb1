# SPDX-License-Identifier: LGPL-2.1-or-later
"""Rows of an answer, and the same for pandas, which is looked for when it is needed."""
import datetime
from typing import Any, Dict, Iterable, List, Mapping, Optional, Sequence

from . import _html
from ._london import find_london

# The type of a column, as pandas calls it. Whole numbers may be missing, which int32 could not be.
TEXT, CATEGORY, DAY, WHOLE, NUMBER, YES_NO = 'object', 'category', 'datetime64[ns]', 'Int32', 'float64', 'bool'
TIME = 'datetime64[ns, Europe/London]'


def import_pandas() -> Any:
    try:
        import pandas
    except ImportError as error:
        raise ImportError('to_pandas() needs pandas. Install it with "pip install pandas", or use the rows as they '
                          'are.', name='pandas') from error
    return pandas


def _cell(value: Any, kind: str) -> Any:
    if kind == YES_NO:
        return bool(value)
    if kind != DAY or value is None:
        return value
    # What is counted from a mistyped year may lie behind the last day that Python has.
    return datetime.date.fromisoformat(value) if len(value) == len('2024-03-31') else None


def _column(values: Sequence[Any], kind: str) -> Any:
    pandas = import_pandas()
    if kind == TIME:
        times = pandas.to_datetime(pandas.Series(values, dtype=TEXT), utc=True, errors='coerce')
        try:
            return times.dt.tz_convert('Europe/London')
        except KeyError:  # pandas has no time zone data
            return times.dt.tz_convert(find_london())
    if kind == DAY:
        first, last = pandas.Timestamp.min.date(), pandas.Timestamp.max.date()
        values = [day.date() if isinstance(day, datetime.datetime) else day for day in values]
        values = [day if day is not None and first < day < last else None for day in values]
    return pandas.Series(values, dtype=kind)


def frame_of_rows(kinds: Mapping[str, str], rows: Sequence[Any]) -> Any:
    """Each row gives its values by column, as a dict does."""
    return import_pandas().DataFrame({name: _column([row[name] for row in rows], kind) for name, kind in kinds.items()})


def _day(number: Optional[int]) -> Optional[str]:
    """So many days after 1 January 1970."""
    ordinal = 0 if number is None else number + datetime.date(1970, 1, 1).toordinal()
    return datetime.date.fromordinal(ordinal).isoformat() if 0 < ordinal <= datetime.date.max.toordinal() else None


def table_of(columns: Mapping[str, Mapping[str, Any]]) -> 'Table':
    """Of columns as the library writes them: `numbers`, `days`, or `categories` with `codes`."""
    kinds, cells = {}, []
    for name, column in columns.items():
        if 'codes' in column:
            kinds[name] = CATEGORY
            cells.append([None if code is None else column['categories'][code] for code in column['codes']])
        elif 'days' in column:
            kinds[name] = DAY
            days = {number: _day(number) for number in set(column['days'])}
            cells.append([days[number] for number in column['days']])
        else:
            kinds[name] = WHOLE
            cells.append(column['numbers'])
    return Table(kinds, (dict(zip(kinds, row)) for row in zip(*cells)))


def frame_of(columns: Mapping[str, Mapping[str, Any]]) -> Any:
    """The same as a DataFrame, without a dict for each row, and with the categories that no row has."""
    pandas = import_pandas()

    def read(column: Mapping[str, Any]) -> Any:
        if 'codes' in column:
            return pandas.Categorical.from_codes([-1 if code is None else code for code in column['codes']],
                                                 column['categories'])
        if 'numbers' in column:
            return _column(column['numbers'], WHOLE)
        places = {number: place for place, number in enumerate(set(column['days']))}
        days = _column([_cell(_day(number), DAY) for number in places], DAY)
        return days.array.take([places[number] for number in column['days']])

    return pandas.DataFrame({name: read(column) for name, column in columns.items()})


class Table(List[Dict[str, Any]]):
    """A list of rows. Each row is a dict with all the `columns`. Dates are `datetime.date`, and unknown is None."""
    __module__ = 'safeguard'

    def __init__(self, kinds: Mapping[str, str], rows: Iterable[Mapping[str, Any]]) -> None:
        super().__init__({name: _cell(row.get(name), kind) for name, kind in kinds.items()} for row in rows)
        self._kinds = dict(kinds)

    @property
    def columns(self) -> List[str]:
        """The name of each column, in order."""
        return list(self._kinds)

    def to_pandas(self) -> Any:
        """Returns a DataFrame. It has the same columns and types even if it is empty. Out-of-range dates are NaT."""
        return frame_of_rows(self._kinds, self)

    def __repr__(self) -> str:
        """Shows no cells or headings, because it may be logged. `print()` and a notebook show the rows."""
        return f'<safeguard.Table of {len(self)} row{"" if len(self) == 1 else "s"} and {len(self._kinds)} columns>'

    def __str__(self) -> str:
        return list.__repr__(self)

    def _repr_html_(self) -> str:
        return _html.page(_html.table(self.columns, self))
