# SPDX-License-Identifier: LGPL-2.1-or-later
"""Lets an area read a business unit's or a council's files, with its own packs, rules and date."""
import functools
import json
from typing import Any, Callable, Optional

from gi.module import get_introspection_module
from gi.overrides import safeguard_area, safeguard_due
from gi.overrides import safeguard_values as values

_raw = get_introspection_module('Safeguard')


def _list(files: Any) -> list[Any]:
    return [files] if values.is_path(files) else list(files)


def _are_records(items: list[Any]) -> bool:
    return not any(map(values.is_path, items))


def _get_date(area: Any) -> Any:
    """An empty record gives the area's current date, as the library reads it."""
    return area.create('meeting').evaluate().on


def _with_area(method: Callable[..., Any], position: int, area: str) -> Callable[..., Any]:
    """Gives a default to the method's argument `area`, which is at `position`."""
    @functools.wraps(method)
    def call(*arguments: Any, **named: Any) -> Any:
        if len(arguments) > position:
            return method(*arguments[:position], arguments[position] or area, *arguments[position + 1:], **named)
        return method(*arguments, **{**named, 'area': named.get('area') or area})
    return call


def adapt() -> None:
    """Call this once, after safeguard_due.adapt()."""
    year_of_records, report_of_records = _raw.Area.year, _raw.Area.report

    def year(self: Any, records: Any) -> Any:
        """Reads the partnership's work from a folder, a list of files or a list of records."""
        items = _list(records)
        if _are_records(items):
            made = year_of_records(self, items)
        else:
            made = _raw.Year.read(items, safeguard_due.find_settings(self)[0])
            for name, position in (('answer', 1), ('to_html', 1), ('table_to_json', 2)):
                setattr(made, name, _with_area(getattr(made, name), position, self.id))
        made._area = self  # for its current date
        return made

    def report(self: Any, records: Any, year: Optional[str] = None, on: Any = None, *, period: Optional[str] = None,
               returns: Any = None) -> Any:
        """Drafts the yearly report from a folder, a list of files or a list of records.

        period: a quarter or a month, such as '2025-26 Q3', for a board paper instead

        returns: the paths of the council's returns, if `records` are paths too
        """
        items = _list(records)
        if year is not None and period is not None:
            raise TypeError('give a year or a period, but not both')
        dates = year if period is None else period
        if returns is None and _are_records(items):
            made = report_of_records(self, items, dates, on)
        else:
            made = _raw.Report.read(items, None if returns is None else _list(returns), dates, self.id,
                                    _get_date(self) if on is None else on, safeguard_due.find_settings(self)[0])
        # In C, one argument takes a year or a period, so only the result shows which it was.
        if period is not None and 'period' not in json.loads(made.to_json()):
            raise ValueError("period must be a quarter or a month, such as '2025-26 Q3'. "
                             'For the yearly report, give year instead')
        return made

    def caseload(self: Any, files: Any, **named: Any) -> Any:
        """Reads a council's files. It takes `year` and `by`, as Caseload.read() does.

        Without `year`, it reports up to this area's current date, if the files' year has not ended by then.
        """
        return _raw.Caseload.read(files, area=self.id, catalogue=safeguard_due.find_settings(self)[0],
                                  _today=_get_date(self), **named)

    for method in (year, report, caseload):
        setattr(_raw.Area, method.__name__, safeguard_area._with_path(method))
