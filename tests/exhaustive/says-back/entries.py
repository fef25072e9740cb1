# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes one entry in a copy of a record."""
from filling import fill, list_choices
from safeguard import Error

# These say what an entry is about, and not what was decided.
NOT_VARIED = ('at', 'step', 'time', 'by', 'action', 'recommendation', 'note', 'entry', 'case', 'year', 'clause',
              'heading', 'warning-lifted', 'priority')
MAX_CHOICES = 6


def list_varied(form):
    """The values of each field that has a short list of them."""
    return {name: list_choices(field) for name, field in form['properties'].items()
            if name not in NOT_VARIED and field.get('type') != 'array' and 1 < len(list_choices(field)) <= MAX_CHOICES}


def try_add(situation, form, event, chosen):
    """The record with the entry, and the entry's id. Both are None if the record rejects it."""
    record = situation.area.load(situation.stored)
    try:
        return record, record.add(event, fill(form, event, chosen, situation.day), at=situation.day)
    except Error:
        return None, None
