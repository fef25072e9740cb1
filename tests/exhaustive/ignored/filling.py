# SPDX-License-Identifier: LGPL-2.1-or-later
"""Fills in a record's forms, and lists the values to try in each field."""
import datetime
import re
import shlex

LISTS = ('parties', 'agencies', 'covers', 'conflicts', 'indicators', 'concerns')
AGENCY_FIELDS = ('by', 'agency', 'parties', 'of')
MAIN_AGENCIES = ('local-authority', 'police', 'health', 'school', 'panel', 'executive', 'partnership')
# The form does not require these, but the event makes no sense without them.
NEEDED = {'judgement': ['duty'], 'redated': ['due', 'reason'], 'budgeted': ['pence'], 'undertaken': ['pence'],
          'budget-proposed': ['pence'], 'received': ['from'], 'income-reversed': ['from'], 'paid': ['heading'],
          'committed': ['heading'], 'raised': ['parties', 'by'], 'attended': ['agency'], 'action-changed': ['due'],
          'figure-reported': ['total'], 'action-completed': ['action']}
USUAL = {'action': 'A1', 'owner': 'police', 'by': 'school', 'agency': 'school', 'agencies': 'school',
         'council': 'leeds', 'person': 'P9', 'recommendation': 'R1', 'covers': 'e1', 'note': 'e1', 'entry': 'e2',
         'from': 'police', 'duty': 'section-17', ('arrived', 'by'): 'P1', ('left', 'by'): 'P1',
         ('interest-declared', 'person'): 'P1', ('judgement', 'by'): 'social worker',
         ('information-received', 'by'): 'police'}
ABOUT_NEXT_YEAR = ('uplift-agreed', 'shares-pledged', 'price-index')


def list_choices(field):
    return [choice['enum'][0] for choice in field.get('items', field).get('oneOf', ())]


def shift(day, days):
    return str(datetime.date.fromisoformat(day) + datetime.timedelta(days))


def parse_value(name, value, day):
    if re.fullmatch(r'[+-]\d+', value):
        return shift(day, int(value))
    if value.isdigit() and name != 'level':
        return int(value)
    return value.split(',') if name in LISTS else value or 'yes'


def parse(text, day):
    """Reads "event field=value flag". A value such as +20 is a date, counted from the day."""
    event, *words = shlex.split(text)
    return event, {name: parse_value(name, value, day) for name, _, value in (word.partition('=') for word in words)}


def list_needed(form, event, chosen):
    has_another_figure = (event == 'budget-proposed' and 'basis-points' in chosen
                          or event == 'figure-reported' and set(chosen) - {'quarter'})
    if event == 'return-received':
        return [name for name, field in form['properties'].items() if name != 'by' and list_choices(field)]
    return [] if has_another_figure else NEEDED.get(event, [])


def choose_value(event, name, field, day):
    choices, usual = list_choices(field), USUAL.get((event, name), USUAL.get(name, 'Agreed'))
    if name == 'year':
        year = int(day[:4]) + (event in ABOUT_NEXT_YEAR) - (day[5:7] < '04')
        usual = f'{year}-{(year + 1) % 100:02}'
    if name == 'parties':
        return ['school', 'police']
    if field.get('format') == 'date':
        return shift(day, 0 if name in ('quarter', 'for') else 25)
    if 'default' in field:
        return field['default']
    if choices:
        return usual if usual in choices else choices[-1 if name == 'heading' else 0]
    if field.get('type') in ('integer', 'number'):
        return 70000 if 'pence' in name else max(2, field.get('minimum', 0))
    return usual


def fill(form, event, chosen, day):
    """Adds what the form requires, and what the event needs to make sense."""
    fields = dict(chosen)
    for name in form['required'] + list_needed(form, event, chosen):
        field = form['properties'].get(name)
        if name != 'at' and name not in fields and field is not None:
            value = choose_value(event, name, field, day)
            fields[name] = [value] if field.get('type') == 'array' and not isinstance(value, list) else value
    return fields


def list_values(name, field, day):
    """Long lists are sampled, and free text has no values."""
    choices = list_choices(field)
    if name in AGENCY_FIELDS and len(choices) > 8:
        choices = [agency for agency in MAIN_AGENCIES if agency in choices] + choices[-1:]
    if name in ('indicators', 'signs'):
        choices = choices[::max(1, len(choices) // 6)]
    if field.get('format') == 'date':
        return [shift(day, days) for days in ((-6000, -300) if name == 'date-of-birth' else (-100, -2, 3, 60))]
    if field.get('type') == 'array':
        return [['police', choice] if name == 'parties' else [choice] for choice in choices]
    if choices or field.get('type') not in ('integer', 'number'):
        return choices
    if 'pence' in name:
        return [100, 9_000_000]
    return sorted({max(field.get('minimum', 0), min(field.get('maximum', 90), n)) for n in (0, 1, 15, 90)})
