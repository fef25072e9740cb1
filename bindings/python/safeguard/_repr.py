# SPDX-License-Identifier: LGPL-2.1-or-later
"""What `repr()` says of a result and its parts. It can reach a log, so it never has text that a user typed."""
import datetime
import re
from typing import Any, Callable, Dict, Iterable, Iterator, List, Optional, Set, Tuple

# For each class, the attributes that name a value, and then those that describe it. Users' text never reaches them.
_SHOWN: Dict[str, Tuple[Tuple[str, ...], Tuple[str, ...]]] = {
    'Change': ((), ('to',)),
    'ChecklistItem': (('id',), ('state', 'due', 'done')),
    'Citation': (('source',), ('paragraph', 'section', 'page')),
    'Clock': (('id',), ('state', 'due')),
    'Day': (('date',), ('kind', 'counted')),
    'DisputeRuling': (('kind',), ('state', 'stage')),
    'DocumentInfo': (('name',), ('confidential',)),
    'Duty': (('id',), ()),
    'Finding': (('code',), ('severity',)),
    'FundLine': ((), ('pence',)),
    'FundRuling': (('year',), ('income_total', 'expenditure_total')),
    'Gap': (('id',), ()),
    'IncidentRuling': ((), ('notifiable', 'rapid_review')),
    'Judgement': ((), ('level', 'when_text')),
    'Level': (('id',), ('number',)),
    'LevelRuling': ((), ('outcome', 'danger', 'harm')),
    'LocalDecision': (('gap',), ('decided',)),
    'MeetingRuling': ((), ('quorate',)),
    'Need': (('fact',), ()),
    'NextStep': (('act',), ('to',)),
    'PolicyItem': (('id',), ('kind',)),
    'ProceedingRuling': (('kind',), ('state', 'stage')),
    'Question': (('fact',), ()),
    'Reading': (('id',), ()),
    'Result': ((), ('status', 'on')),
    'ResultChange': (('kind', 'checklist_id'), ()),
    'ReviewRuling': ((), ('state', 'stage')),
    'RightRuling': ((), ('may',)),
    'StageVisit': (('stage',), ('entered_text', 'left_text')),
    'Suggestion': (('fact',), ('state',)),
    'Summary': ((), ('urgency', 'danger')),
    'SummaryStep': (('checklist_id',), ('due_day',)),
    'Table': (('id',), ('n_rows', 'n_columns')),
    'Timescale': (('id',), ('limit',)),
    'Trace': (('row',), ('state',)),
    'VoteRuling': ((), ('outcome',)),
}
_WORD = re.compile(r'[^\W_]+')
# A headline may cut typed text short. Fewer words in common than this are a coincidence.
_MIN_QUOTED_WORDS = 3
# Up to this length, a value may be a list of names, and a headline may have just one of them.
_MAX_LIST_LENGTH = 200


def _format(value: Any) -> str:
    return f'{value:%Y-%m-%d %H:%M}' if isinstance(value, datetime.datetime) else str(value)


def describe(value: Any, module: str = 'safeguard') -> str:
    """Such as <safeguard.Clock notify-panel state=running due=2026-11-09>."""
    names, details = _SHOWN.get(type(value).__name__, ((), ()))
    # After a slash, the id of a task has its subject, which a user may have typed.
    words = [_format(name).partition('/')[0] for name in (getattr(value, name, None) for name in names) if name]
    words += [f'{name}={_format(detail)}' for name in details for detail in [getattr(value, name, None)]
              if detail is not None]
    if type(value).__name__ == 'ChecklistItem' and value.suggested:
        words.append('suggested')
    return f'<{" ".join([f"{module}.{type(value).__name__}", *words])}>'


def _list_strings(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, (list, dict)):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _list_strings(item)


def _list_choices(schema: Dict[str, Any]) -> List[str]:
    schema = schema.get('items', schema)
    # A stored value that was typed in place of a choice is in the schema too.
    return [choice for one in schema.get('oneOf', [schema]) if not one.get('x-unlisted')
            for choice in one.get('enum', ())]


def list_typed_text(events: Iterable[Dict[str, Any]], get_fields: Callable[[str], Dict[str, Any]]) -> Iterator[str]:
    """Yields every string in the events that is not one of its field's choices.

    A headline never quotes a note or what the library read in one. They often share its words, so they are left out.
    """
    for event in (event for event in events if event['type'] != 'note'):
        fields = get_fields(event['type'])
        for name, value in event.items():
            if name not in ('id', 'type', 'at', 'recorded', 'text-read'):
                choices = _list_choices(fields.get(name, {}))
                yield from (text for text in _list_strings(value) if text not in choices)


def _count_quoted(words: List[str], start: int, typed: List[str], is_cut: bool) -> int:
    """How many of `words`, from `start`, quote the typed words."""
    n_same = 0
    while n_same < len(typed) and start + n_same < len(words) and words[start + n_same] == typed[n_same]:
        n_same += 1
    is_last = start + n_same == len(words)
    return n_same if n_same == len(typed) or n_same >= _MIN_QUOTED_WORDS or (is_cut and is_last) else 0


def hide_typed_text(headline: str, typed: Iterable[str]) -> str:
    """Replaces each quotation of a typed value, or of its first words, with an ellipsis."""
    found = list(_WORD.finditer(headline))
    words = [word[0].casefold() for word in found]
    hidden: Set[int] = set()
    for text in set(typed):
        for part in {text, *(re.split(r'[;,/&\n]| and ', text) if len(text) <= _MAX_LIST_LENGTH else ())}:
            own = [word.casefold() for word in _WORD.findall(part)]
            for start in (place for place, word in enumerate(words) if own[:1] == [word]):
                hidden.update(range(start, start + _count_quoted(words, start, own, '…' in headline)))
    end: Optional[int] = None
    for place in sorted(hidden, reverse=True):
        end = found[place].end() if end is None else end
        if place - 1 not in hidden:
            headline, end = f'{headline[:found[place].start()]}…{headline[end:]}', None
    return headline
