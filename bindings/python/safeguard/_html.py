# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a notebook shows. Every value is escaped, because it may be text that a user typed."""
import datetime
import html
from typing import Any, Iterable, List, Mapping, Optional, Sequence

MAX_ROWS = 60


def _escape(value: Any) -> str:
    if isinstance(value, datetime.datetime):
        value = f'{value:%Y-%m-%d %H:%M}'
    elif isinstance(value, list):
        value = ', '.join(map(str, value))
    return '' if value is None else html.escape(str(value))


def page(*parts: str) -> str:
    """The classes stop Jupyter from reading the text between two dollar signs as mathematics."""
    return f'<div class="tex2jax_ignore mathjax_ignore">{"".join(parts)}</div>'


def paragraph(text: Optional[str], tag: str = 'span') -> str:
    return f'<p><{tag}>{_escape(text)}</{tag}></p>' if text else ''


def plain_text(text: str) -> str:
    return f'<pre style="white-space: pre-wrap">{_escape(text)}</pre>'


def _list(tag: str, texts: Iterable[str]) -> str:
    items = ''.join(f'<li>{_escape(text)}</li>' for text in texts)
    return f'<{tag}>{items}</{tag}>' if items else ''


def _cell(value: Any) -> str:
    wrap = '; white-space: nowrap' if isinstance(value, datetime.date) else ''
    return f'<td style="text-align: left{wrap}">{_escape(value)}</td>'


def table(columns: Sequence[str], rows: Sequence[Any], limit: Optional[int] = MAX_ROWS) -> str:
    """Each row gives its values by column, as a dict does."""
    if not rows:
        return paragraph(f'No rows. The columns are: {", ".join(columns)}.')
    head = ''.join(f'<th scope="col" style="text-align: left">{_escape(name)}</th>' for name in columns)
    shown = rows[:limit]
    body = ''.join('<tr>' + ''.join(_cell(row[name]) for name in columns) + '</tr>' for row in shown)
    more = f'These are the first {len(shown)} of {len(rows):,} rows.' if len(shown) < len(rows) else None
    return f'<table><thead><tr>{head}</tr></thead><tbody>{body}</tbody></table>{paragraph(more)}'


def _describe_step(step: Mapping[str, Any]) -> str:
    details: List[str] = [step[key] for key in ('who', 'by', 'age', 'contact') if step.get(key)]
    return f'{step["do"]} ({"; ".join(details)})' if details else str(step['do'])


def _describe_row(row: Mapping[str, Any]) -> str:
    return paragraph(f'{row["name"].capitalize()}: {row["text"]}')


def summary(parts: Mapping[str, Any]) -> str:
    """Takes the `summary` of an answer in JSON."""
    steps = parts.get('steps') or []
    shown = [step for step in steps if not step.get('hidden')]
    rows = [row for row in parts.get('rows') or [] if not row.get('hidden')]
    questions = [one['ask'] for one in parts.get('questions') or [] if one.get('ask')]
    return ''.join([
        paragraph(parts['headline'], 'strong'),
        _list('ul', parts.get('safety_notices', parts.get('notices')) or []),
        *(_describe_row(row) for row in rows if row.get('main')),
        _list('ol', map(_describe_step, shown)),
        paragraph(f'The checklist has {len(steps) - len(shown)} more.' if len(shown) < len(steps) else None),
        _list('ul', parts.get('other_notices') or []),
        *(_describe_row(row) for row in rows if not row.get('main')),
        paragraph(parts.get('family') and f'Family: {parts["family"]}'),
        paragraph(parts.get('why') and f'Why: {parts.get("reason") or parts["why"]}'),
        paragraph('These answers could change the result:' if questions else None),
        _list('ul', questions),
        paragraph(parts.get('rule'), 'small'),
        paragraph(parts.get('caveat'), 'small')])
