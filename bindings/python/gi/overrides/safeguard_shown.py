# SPDX-License-Identifier: LGPL-2.1-or-later
"""An answer of the library as a row of a table, in a notebook, and in a pickle."""
import abc
import base64
import collections.abc
import html
import json
from typing import Any, Dict, Iterator, List, Tuple

# The columns that come first; the others follow by name.
FIRST = ('id', 'name', 'record', 'clock', 'holder', 'due', 'state', 'left')
# In these types, C gives -1 for a number that is missing. It would distort a column's mean.
WITH_MISSING_NUMBERS = {'DueRow', 'HolderStatistic', 'SeatAttendance', 'StageStatistic'}
CLOCK = {'name': 'Timescale', 'holder': 'Responsible', 'due': 'Due', 'state': 'Status', 'left': 'Time left'}


def _cell(value: Any) -> Any:
    """An enumeration by its name, what has a list of its own by its id, and a first screen by its headline."""
    if hasattr(value, 'value_nick'):
        return value.value_nick
    return getattr(value, 'id', getattr(value, 'headline', None)) if isinstance(value, Row) else value


class Row(abc.ABC):
    """An object's attributes as a mapping, so that `dict(clock)` and `pandas.DataFrame(clocks)` work.

    Lists, such as the citations, are available only as attributes. If there is a `due` key, `due_day`, `due_time` and
    `due_text` are left out.
    """

    def __attributes__(self) -> List[str]:
        raise NotImplementedError

    def keys(self) -> Tuple[str, ...]:
        names = self.__attributes__()
        shown = [name for name in names
                 if not (name.endswith(('_day', '_time', '_text')) and name.rpartition('_')[0] in names)
                 and not isinstance(getattr(self, name, ()), (tuple, list, dict))]
        return tuple(sorted(shown, key=lambda name: (FIRST.index(name) if name in FIRST else len(FIRST), name)))

    def __getitem__(self, name: str) -> Any:
        if name not in self.__attributes__():
            raise KeyError(name)
        cell = _cell(getattr(self, name))
        return None if cell == -1 and getattr(self, '_kind', type(self).__name__) in WITH_MISSING_NUMBERS else cell

    def __iter__(self) -> Iterator[str]:
        return iter(self.keys())

    def __len__(self) -> int:
        return len(self.keys())

    def __bool__(self) -> bool:
        return True


collections.abc.Mapping.register(Row)


# --- a pickle

class Kept(Row):
    """An unpickled object. It has the original's attributes, but only those methods that return a string."""

    def __init__(self, kind: str, said: Dict[str, Any], texts: Dict[str, str]) -> None:
        self.__dict__.update(said)
        self._kind, self._texts = kind, texts

    def __attributes__(self) -> List[str]:
        return [name for name in vars(self) if not name.startswith('_')]

    def __eq__(self, other: Any) -> bool:
        return isinstance(other, Kept) and vars(self) == vars(other)

    def __repr__(self) -> str:
        return f'<Safeguard.{self._kind} {getattr(self, "id", getattr(self, "edition", ""))}, unpickled>'


class KeptRuling(Kept):
    def to_json(self) -> str:
        return self._texts['to_json']

    def why(self) -> str:
        return self._texts['why']

    def _repr_html_(self) -> str:
        return page_of(self)


class KeptSummary(Kept):
    def get_row(self, name: str) -> Any:
        return self._texts.get(name)


def keep(value: Any, inside: Tuple[str, ...] = ()) -> Any:
    """What is pickled of a value: of an object of the library, all that it says. `inside` has the kinds of
    objects around it: the readings of a clock are kept, and not theirs, which are the same."""
    if isinstance(value, (tuple, list)):
        return type(value)(keep(one, inside) for one in value if inside.count(type(one).__name__) < 2)
    kind = type(value).__name__
    if not isinstance(value, Row) or isinstance(value, Kept):
        return value
    if inside.count(kind) == 2:
        return None
    said = {name: keep(getattr(value, name), (*inside, kind)) for name in value.__attributes__()
            if hasattr(value, name)}
    if kind == 'Summary':
        summary: Any = value
        return KeptSummary(kind, said, {name: summary.get_row(name) for name in summary.row_names})
    texts = {name: getattr(value, name)() for name in ('to_json', 'why', '_repr_svg_')
             if callable(getattr(value, name, None))}
    return (KeptRuling if 'why' in texts else Kept)(kind, said, texts)


# --- a notebook

def _line(text: Any) -> str:
    return html.escape('' if text is None else str(text))


def _list(texts: List[str]) -> str:
    return '<ul>' + ''.join(f'<li>{_line(text)}</li>' for text in texts) + '</ul>' if texts else ''


def _said_of(clock: Any, name: str) -> Any:
    said = _cell(getattr(clock, name))
    return None if said == 'not-asked' else said


def _table(clocks: Any) -> str:
    if not clocks:
        return ''
    rows = [''.join(f'<td>{_line(_said_of(clock, name))}</td>' for name in CLOCK) for clock in clocks]
    heads = ''.join(f'<th scope="col">{head}</th>' for head in CLOCK.values())
    return f'<table><thead><tr>{heads}</tr></thead><tbody><tr>{"</tr><tr>".join(rows)}</tr></tbody></table>'


def _picture(answer: Any) -> str:
    """Of an answer that says nothing of a child. A notebook that shows a page shows no picture beside it, so
    that it stands in the page: as an image, which a notebook of somebody else may show too."""
    svg = answer._texts.get('_repr_svg_') if isinstance(answer, Kept) else \
        answer._repr_svg_() if hasattr(answer, '_repr_svg_') else None
    if svg is None:
        return ''
    title = svg.partition('<title>')[2].partition('</title>')[0]
    data = base64.b64encode(svg.encode()).decode()
    return f'<img alt="{title}" src="data:image/svg+xml;base64,{data}"/>'


def _steps(steps: Any) -> str:
    """What to do, with who, by when and whom to contact."""
    said = [[step.act, *(each for each in (step.who, step.by, step.contact) if each)] for step in steps]
    return '<ol>' + ''.join(f'<li>{_line(act)} ({_line("; ".join(rest))})</li>' if rest else f'<li>{_line(act)}</li>'
                            for act, *rest in said) + '</ol>' if said else ''


def page_of(ruling: Any) -> str:
    """The first screen as everybody sees it, then the clocks, and why behind a click."""
    summary = ruling.summary
    row_names, rule = summary.row_names, summary.rule
    written = json.loads(ruling.to_json()).get('summary', {})
    hidden = {row['name'] for row in written.get('rows', ()) if row.get('hidden')}
    row_names = [name for name in row_names if name not in hidden]
    steps, caveat = summary.shown_steps, summary.caveat
    n_hidden = len(summary.steps) - len(steps) + written.get('other_tasks', 0)
    asked = [question.ask for question in summary.questions if question.ask]
    parts = [_picture(ruling), f'<p><strong>{_line(summary.headline)}</strong></p>',
             _list(summary.safety_notices), _steps(steps),
             f'<p>And {n_hidden} more on the checklist.</p>' if n_hidden else '',
             _list(summary.other_notices),
             *(f'<p>{_line(name.capitalize())}: {_line(summary.get_row(name))}</p>' for name in row_names),
             f'<p>{_line(summary.family)}</p>' if summary.family else '',
             f'<p><em>{_line(summary.why)}</em></p>' if summary.why else '',
             f'<p>{_line(rule)}</p>' if rule else '',
             f'<p>{_line(caveat)}</p>' if caveat else '',
             f'<p>What could change this answer</p>{_list(asked)}' if asked else '',
             _table(ruling.clocks), f'<p>{_line(ruling.edition)}, {_line(ruling.on)}</p>',
             '<details><summary>Why</summary>',
             f'<pre style="white-space: pre-wrap">{_line(ruling.why())}</pre></details>']
    return f'<div>{"".join(parts)}</div>'


def totals_of(answer: Any) -> str:
    """The measures, and no child: what a notebook shows is saved with it."""
    heads = ''.join(f'<th scope="col">{head}</th>' for head in ('Measure', 'Group', 'Percentage', 'Number'))
    rows = [''.join(f'<td>{_line(text)}</td>' for text in (
        measure.name, measure.group, f'{measure.numerator / measure.denominator:.1%}',
        f'{measure.numerator} of {measure.denominator}')) for measure in answer.measures]
    return (f'<div>{_picture(answer)}'
            f'<p><strong>{answer.n_children} {"child" if answer.n_children == 1 else "children"}</strong>, '
            f'year to {_line(answer.last_day)}</p>'
            f'<table><thead><tr>{heads}</tr></thead><tbody><tr>{"</tr><tr>".join(rows)}</tr></tbody></table></div>')
