# SPDX-License-Identifier: LGPL-2.1-or-later
"""Caseloads, read from a council's own files."""
import copy
import datetime
import os
from typing import Any, Dict, List, Optional

from ._door import Answer, Door
from ._error import refusal
from ._files import Files, Subject, _paths, _read, _with_keys
from ._office import find_files, name_files, read_found
from ._table import CATEGORY, DAY, NUMBER, TEXT, WHOLE, YES_NO, Table, frame_of, table_of

_FIGURES = {'numerator': WHOLE, 'denominator': WHOLE, 'percentage': NUMBER}
_NAMED = {'id': TEXT, 'name': TEXT, 'group': TEXT, **_FIGURES}
_STATUS = {'status': TEXT, 'reason': TEXT, 'from': DAY, 'to': DAY}
_SUPPRESSED = {**_NAMED, **_STATUS}
_MEASURES = {**_NAMED, 'counted': TEXT, 'left_out': WHOLE, 'left_out_reason': TEXT, 'published': YES_NO, **_STATUS}
_NOT_KNOWN = {'id': TEXT, 'name': TEXT, 'reason': TEXT, 'expected': YES_NO}
_PUBLISHED = {'id': TEXT, 'of': TEXT, 'year': TEXT, **_FIGURES}
_ACTIVITY = {'id': TEXT, 'name': TEXT, 'by': TEXT, 'group': TEXT, 'number': WHOLE, 'last_year': WHOLE, 'change': WHOLE,
             'rate': NUMBER, 'in_part': YES_NO}
_TREND = {'type': TEXT, 'id': TEXT, 'name': TEXT, 'group': TEXT, 'from': DAY, 'to': DAY, 'number': WHOLE,
          'denominator': WHOLE, 'percent': NUMBER, 'status': TEXT, 'in_part': YES_NO, 'reason': TEXT}
_COMPARISONS = {'id': TEXT, 'name': TEXT, 'of': TEXT, 'year': TEXT, 'percent': NUMBER}
_HELD = {'days_late': WHOLE, 'team': CATEGORY, 'worker': CATEGORY}
_DUE = {'child': CATEGORY, 'duty': CATEGORY, 'name': TEXT, 'from': DAY, 'due': DAY, **_HELD}
_COUNTED = {'child': CATEGORY, 'in_numerator': YES_NO, 'from': DAY, 'due': DAY, 'done': DAY, **_HELD}
_FAULTS = {'file': TEXT, 'row': WHOLE, 'line': WHOLE, 'column': TEXT, 'message': TEXT, 'left_out': TEXT}
_RULES = {'rule': TEXT, 'children': WHOLE, 'message': TEXT}


def _percentage(figures: Dict[str, Any]) -> Optional[float]:
    numerator, denominator = figures.get('numerator'), figures.get('denominator')
    return 100 * numerator / denominator if numerator is not None and denominator else None


def _measure(measure: Dict[str, Any]) -> Dict[str, Any]:
    left_out = measure.get('left_out') or {}
    return {**measure, 'percentage': _percentage(measure), 'left_out': left_out.get('number', 0),
            'left_out_reason': left_out.get('reason')}


def _member(answer: Answer, name: str) -> Any:
    """An empty table would say that there are none."""
    if 'periods' in answer:
        raise refusal('wrong-value', "this caseload covers several periods. Use one of the items in 'periods'")
    if name not in answer:
        raise refusal('wrong-value', f"'{name}' is not available with publish=True. Read the files again without it")
    return answer[name]


class Caseload(Subject):
    """The overdue work and performance measures in a council's files.

    `files` is a path, bytes, a DataFrame or a concern's `AreaRecord`, or a list or dict of them that cover the same
    children. A dict's keys name the files. A path can be a folder of stored concerns.
    Keyword arguments are passed to the request, such as year='2023-24', by='Team' or policy='leeds'.
    To use your own packs, pass a `Door` as `door`. The `answer` attribute has the library's full answer.
    """
    __module__ = 'safeguard'
    _VERB = 'caseload'
    _place: Optional[int] = None  # among the periods that were read together

    def __init__(self, files: Files, *, door: Optional[Door] = None, **keys: Any) -> None:
        read, inputs, folders = [], [], []
        for number, (key, file) in enumerate(_with_keys(files), 1):
            if isinstance(file, (str, os.PathLike)) and os.path.isdir(file):
                folders.append(file)
                continue
            name, content = _read(file, number)
            read.append((key or name, content))
            inputs += _paths([file])
        if folders:
            inside, rest = find_files('diary', name_files(folders))
            if not inside:
                raise refusal('file-unreadable', 'the folder has no stored records', remedy='Name each file.')
            read += [(str(one.name), read_found(one.file)) for one in inside]
            inputs += _paths(one.file for one in inside)
            keys['found'] = rest['found']
        elif inputs:
            # A file may be in a fed folder that is out of date.
            keys['found'] = find_files('diary', name_files(map(os.fsdecode, inputs)))[1]['found']
        self._begin(read, inputs, door, keys)

    def __repr__(self) -> str:
        """Shows no information about children, because notebooks save their output."""
        days = ', '.join(f'from {one.first_day} to {one.last_day}' for one in self.periods)
        return f'<safeguard.Caseload {days}>'

    def _ask_of_period(self, name: str, **keys: Any) -> Any:
        answer = self._ask(**keys)
        return _member(answer if self._place is None else answer['periods'][self._place], name)

    def _take_period(self, place: int) -> 'Caseload':
        one = copy.copy(self)
        one._place, one.answer = place, self.answer['periods'][place]
        return one

    @property
    def periods(self) -> List['Caseload']:
        """One caseload for each period, if `period` was a list, and otherwise just this caseload.

        The periods share one workbook, and small numbers are suppressed across all of them together.
        """
        return [self._take_period(place) for place, _ in enumerate(self.answer.get('periods', ()))] or [self]

    @property
    def first_day(self) -> datetime.date:
        """The first date of the year or period."""
        return datetime.date.fromisoformat(_member(self.answer, 'from'))

    @property
    def last_day(self) -> datetime.date:
        """The results show the position at the end of this date."""
        return datetime.date.fromisoformat(_member(self.answer, 'to'))

    @property
    def n_children(self) -> int:
        """The number of children in the files."""
        return int(_member(self.answer, 'children'))

    @property
    def unknown(self) -> List[str]:
        """Describes any work that was not checked, because the files have no data for it."""
        return list(_member(self.answer, 'unknown'))

    @property
    def measures(self) -> Table:
        """One row for each measure, plus one for each group if `by` was given. Suppressed numbers are None."""
        return Table(_SUPPRESSED if 'threshold' in self.answer else _MEASURES,
                     map(_measure, _member(self.answer, 'measures')))

    @property
    def measures_not_known(self) -> Table:
        """The measures that the files cannot show, each with the reason."""
        return Table(_NOT_KNOWN, _member(self.answer, 'measures_not_known'))

    @property
    def published_figures(self) -> Table:
        """The published figures for England and the local authority, by measure id."""
        return Table(_PUBLISHED, ({**figures, 'id': measure['id'], 'percentage': _percentage(figures)}
                                  for measure in _member(self.answer, 'measures') if measure.get('group') is None
                                  for figures in measure.get('published_figures', ())))

    @property
    def region_figures(self) -> Table:
        """The published figures for the local authority's region, by measure id."""
        return Table(_PUBLISHED, ({**figures, 'id': measure['id'], 'percentage': _percentage(figures)}
                                  for measure in _member(self.answer, 'measures')
                                  for figures in [measure.get('region_figure')] if figures))

    @property
    def activity(self) -> Table:
        """Numbers of referrals, assessments, plans and children, in total and `by` age or category."""
        return Table(_ACTIVITY, _member(self.answer, 'activity')['rows'])

    def _get_trend_rows(self, name: str) -> Any:
        """The months are not counted later, because they must be suppressed together with their totals."""
        if name not in self.answer:
            raise refusal('wrong-value', f"'{name}' is only available with trend=True. Read the files again with it")
        return self.answer[name]['rows']

    @property
    def trend(self) -> Table:
        """One row for each month of each measure and activity count. `status` says why a number is None."""
        return Table(_TREND, self._get_trend_rows('trend'))

    @property
    def trend_comparisons(self) -> Table:
        """The published figures for the authority, its region and England. Each is for a whole year."""
        return Table(_COMPARISONS, self._get_trend_rows('trend_comparisons'))

    def to_html(self) -> str:
        """Returns the trend as a page to print, with a chart for each measure. It needs trend=True."""
        return str(self._ask(html=True, rows=0)['html'])

    @property
    def overdue(self) -> Table:
        """The overdue duties, in order of due date."""
        return Table(_DUE, _member(self.answer, 'overdue')['rows'])

    @property
    def due_soon(self) -> Table:
        """The duties due within 10 working days."""
        return Table(_DUE, ({'days_late': 0, **row} for row in _member(self.answer, 'due_soon')['rows']))

    @property
    def faults(self) -> Table:
        """The first 1,000 data errors in the files. answer['faults'] is the total number."""
        return Table(_FAULTS, _member(self.answer, 'fault_list'))

    @property
    def issues(self) -> Table:
        """The same as `faults`. Data that cannot be read is skipped, so always check it."""
        return self.faults

    @property
    def fault_rules(self) -> Table:
        """The number of children whose data fails each Department for Education validation rule."""
        return Table(_RULES, _member(self.answer, 'fault_rules'))

    def deadlines(self) -> Table:
        """Returns every due date for every child, including those that were met."""
        return table_of(self._ask_of_period('deadlines', deadlines=True, rows=0))

    def to_pandas(self) -> Any:
        """Returns `deadlines()` as a DataFrame."""
        return frame_of(self._ask_of_period('deadlines', deadlines=True, rows=0))

    def counted(self, measure: str) -> Table:
        """Returns the children counted by the measure with this id, latest first.

        The column `in_numerator` shows whether each child is in the numerator. For placements, missing incidents
        and visits, `number` has the number of placements, incidents or days since the visit.
        """
        if not isinstance(measure, str):
            raise refusal('wrong-type', f'expected the id of a measure, but found {type(measure).__name__}', 'measure')
        counted = self._ask_of_period('counted', measure=measure)
        has_number = any(column['id'] == 'number' for column in counted['columns'])
        return Table({**_COUNTED, 'number': WHOLE} if has_number else _COUNTED,
                     ({'days_late': 0 if 'due' in row else None, **row} for row in counted['rows']))
