# SPDX-License-Identifier: LGPL-2.1-or-later
"""The fields, tables and addresses on the tracker's pages."""
from html import escape
from typing import Any, Mapping
from urllib.parse import urlencode

Values = Mapping[str, Any]


def draw_field(name: str, schema: Values, value: Any, required: bool) -> str:
    """Draws one property of a step's schema. No choice is selected for the user."""
    is_list = schema['type'] == 'array'
    offered = schema.get('items', schema).get('oneOf', [])
    choices = {choice['enum'][0]: choice['title'] for choice in offered}
    # A choice can be stored as any of its values. For example, "no" can be false.
    chosen = [next((choice['enum'][0] for choice in offered if item in choice['enum']), str(item))
              for item in (value if isinstance(value, list) else [value] if value != '' else [])]
    common = f'name="{escape(name)}{"[]" * is_list}"{" required" * required}'
    text = escape('\n'.join(chosen))
    if choices:
        choices = {**({} if is_list else {'': ''}), **{item: item for item in chosen}, **choices}
        options = ''.join(f'<option value="{escape(key)}"{" selected" * (key in chosen)}>{escape(title)}</option>'
                          for key, title in choices.items())
        control = f'<select {common}{" multiple size=8" * is_list}>{options}</select>'
    elif schema.get('format') == 'date' or 'x-format' in schema:  # A date input cannot show a time.
        control = f'<input type="{"text" if "T" in text else "date"}" {common} value="{text}">'
    elif name == 'time':
        control = f'<input type="time" {common} value="{text}">'
    elif schema['type'] == 'integer':
        control = f'<input type="number" {common} value="{text}">'
    else:
        control = f'<textarea cols="60" {common}>{text}</textarea>'
    # A browser sends nothing for an empty list, but a correction must be able to clear it.
    empty = f'<input type="hidden" name="{escape(name)}[]">' * is_list
    hint = escape(schema.get('description', ''))
    return f'<label>{escape(schema["title"])}<small>{hint}</small>{control}</label>{empty}'


def draw_table(id: str, headings: list[str], rows: list[list[str]]) -> str:
    """The cells are already HTML."""
    body = ''.join('<tr><td>' + '<td>'.join(row) for row in rows)
    return f'<table id="{id}"><thead><tr><th>{"<th>".join(headings)}<tbody>{body}</table>' if rows else '<p>None.</p>'


def address(id: str, **more: str) -> str:
    return '/?' + urlencode({'id': id, **more})
