# SPDX-License-Identifier: LGPL-2.1-or-later
"""Rows of an answer, and the same for pandas, which is looked for when it is needed."""
import datetime
from typing import Any, Dict, Iterable, List, Mapping, Sequence

# The type of a column, as pandas calls it. Whole numbers may be missing, which int32 could not be.
TEXT, CATEGORY, DAY, WHOLE, NUMBER, YES_NO = 'object', 'category', 'datetime64[ns]', 'Int32', 'float64', 'bool'


def _cell(value: Any, kind: str) -> Any:
    if kind == YES_NO:
        return bool(value)
    if kind != DAY or value is None:
        return value
    # What is counted from a mistyped year may lie behind the last day that Python has.
    return datetime.date.fromisoformat(value) if len(value) == len('2024-03-31') else None


def _column(values: Sequence[Any], kind: str) -> Any:
    import pandas

    if kind == DAY:
        first, last = pandas.Timestamp.min.date(), pandas.Timestamp.max.date()
        values = [day if day is not None and first < day < last else None for day in values]
    return pandas.Series(values, dtype=kind)


class Table(List[Dict[str, Any]]):
    """A list of rows, each a dict with all `columns`. Days are dates, and what is not known is None."""
    __module__ = 'safeguard'

    def __init__(self, kinds: Mapping[str, str], rows: Iterable[Mapping[str, Any]]) -> None:
        super().__init__({name: _cell(row.get(name), kind) for name, kind in kinds.items()} for row in rows)
        self._kinds = dict(kinds)

    @property
    def columns(self) -> List[str]:
        return list(self._kinds)

    def to_pandas(self) -> Any:
        """A DataFrame, with the same columns and types whether or not there are rows. A day that cannot be is NaT."""
        import pandas

        return pandas.DataFrame({name: _column([row[name] for row in self], kind)
                                 for name, kind in self._kinds.items()})
