# SPDX-License-Identifier: LGPL-2.1-or-later
"""A council's own files."""
import copy
import datetime
from typing import Any, Dict, List, Optional

from ._door import Answer
from ._error import refusal
from ._files import Subject
from ._table import CATEGORY, DAY, NUMBER, TEXT, WHOLE, YES_NO, Table, frame_of, table_of

_FIGURES = {'numerator': WHOLE, 'denominator': WHOLE, 'percentage': NUMBER}
_SUPPRESSED = {'id': TEXT, 'name': TEXT, 'group': TEXT, **_FIGURES}
_MEASURES = {**_SUPPRESSED, 'counted': TEXT, 'left_out': WHOLE, 'left_out_reason': TEXT, 'published': YES_NO}
_PUBLISHED = {'id': TEXT, 'of': TEXT, 'year': TEXT, **_FIGURES}
_ACTIVITY = {'id': TEXT, 'name': TEXT, 'by': TEXT, 'group': TEXT, 'number': WHOLE, 'last_year': WHOLE, 'change': WHOLE,
             'rate': NUMBER, 'in_part': YES_NO}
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
        raise refusal('wrong-value', "a list of periods was read: take one of its 'periods'")
    if name not in answer:
        raise refusal('wrong-value', f"what is to be published has no '{name}': read the files without publish")
    return answer[name]


class Caseload(Subject):
    """Who is overdue for what, and the measures: of paths, bytes or DataFrames, one or several of the same children.

    Keys are those of the request, such as year='2023-24', by='Team' or policy='leeds'; `door` has packs of yours.
    `answer` is all that the library said.
    """
    __module__ = 'safeguard'
    _VERB = 'caseload'
    _place: Optional[int] = None  # among the periods that were read together

    def __repr__(self) -> str:
        """It names no child: a notebook saves what it shows."""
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
        """A caseload for each, where `period` is a list. They share one workbook, and are suppressed together."""
        return [self._take_period(place) for place, _ in enumerate(self.answer.get('periods', ()))] or [self]

    @property
    def first_day(self) -> datetime.date:
        return datetime.date.fromisoformat(_member(self.answer, 'from'))

    @property
    def last_day(self) -> datetime.date:
        """As of which everything is judged."""
        return datetime.date.fromisoformat(_member(self.answer, 'to'))

    @property
    def n_children(self) -> int:
        return int(_member(self.answer, 'children'))

    @property
    def unknown(self) -> List[str]:
        """What the files say nothing of, and is not judged."""
        return list(_member(self.answer, 'unknown'))

    @property
    def measures(self) -> Table:
        """A row for each measure, and with `by` one more for each group. What publish=True suppresses is None."""
        return Table(_SUPPRESSED if 'threshold' in self.answer else _MEASURES,
                     map(_measure, _member(self.answer, 'measures')))

    @property
    def published_figures(self) -> Table:
        """Those of England and of the authority, by the id of the measure."""
        return Table(_PUBLISHED, ({**figures, 'id': measure['id'], 'percentage': _percentage(figures)}
                                  for measure in _member(self.answer, 'measures') if measure.get('group') is None
                                  for figures in measure.get('published_figures', ())))

    @property
    def activity(self) -> Table:
        """Referrals, assessments, plans and children: the totals, and `by` age or category."""
        return Table(_ACTIVITY, _member(self.answer, 'activity')['rows'])

    @property
    def overdue(self) -> Table:
        """The earliest due first."""
        return Table(_DUE, _member(self.answer, 'overdue')['rows'])

    @property
    def due_soon(self) -> Table:
        """Within ten working days."""
        return Table(_DUE, ({'days_late': 0, **row} for row in _member(self.answer, 'due_soon')['rows']))

    @property
    def faults(self) -> Table:
        """The first 1,000 of the files; answer['faults'] is the number of all."""
        return Table(_FAULTS, _member(self.answer, 'fault_list'))

    @property
    def fault_rules(self) -> Table:
        """How many children break each rule of the Department for Education."""
        return Table(_RULES, _member(self.answer, 'fault_rules'))

    def deadlines(self) -> Table:
        """Every deadline of every child, those that were met too."""
        return table_of(self._ask_of_period('deadlines', deadlines=True, rows=0))

    def to_pandas(self) -> Any:
        """The same as a DataFrame."""
        return frame_of(self._ask_of_period('deadlines', deadlines=True, rows=0))

    def counted(self, measure: str) -> Table:
        """Every child behind the measure of this id, in its numerator or not, the latest first."""
        if not isinstance(measure, str):
            raise refusal('wrong-type', f'found {type(measure).__name__}, expected the id of a measure', 'measure')
        rows = self._ask_of_period('counted', measure=measure)['rows']
        return Table(_COUNTED, ({'days_late': 0 if 'due' in row else None, **row} for row in rows))
