# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes the records of one kind, area and date, and lists the entries that can be added to them."""
import collections
import datetime
import functools
import re

from safeguard import Area, Error

OPEN = ('due', 'overdue')
ENTRIES_PER_DAY = 4
MAX_ENTRIES = 60
MAX_CHOICES = 8
# These say who did something, so their values are tried only if they are required.
NOT_VARIED = {'by', 'to', 'for', 'as', 'role', 'authority', 'nominated', 'conflicts', 'priority', 'alone', 'from-child',
              'step'}
# These are tried in every state, and the other fields only in the first state that has each task.
DECISIONS = {'conference', 'enquiry', 'plan', 'covers'}
USUAL = {'action': 'A1', 'owner': 'police', 'by': 'school', 'agencies': ['school'], 'council': 'leeds',
         'person': 'A member', 'parties': ['school', 'local-authority'], 'recommendation': 'R1'}
# Without these fields, the event is rejected or says nothing. None is filled in with a usual value.
NEEDED = {'judgement': {'by': 'social worker', 'duty': 'section-17'}, 'redated': {'due': None, 'reason': 'Agreed.'}}
INDEPENDENT = dict.fromkeys(('involved-in-case', 'works-for-agency', 'conflict-of-interest'), 'no')
# How often a route tries to do a task. Each party or partner has its own round of these.
MAX_TRIES = collections.defaultdict(lambda: 2, dict.fromkeys(('outcome', 'response', 'partner-signed-off'), 4))

open_area = functools.cache(Area.open)


@functools.cache
def get_rule(task_id):
    """A task's id, without its entry, round, agency or action."""
    rule = re.sub(r'@[^/]*|/\d+$', '', task_id)
    rule = re.sub(r'^(action-[a-z-]+)/.*', r'each-\1', rule)
    return re.sub(r'^(information-received|partner-signed-off|involve-council|board-agreed|response)/.*', r'\1', rule)


def list_choices(field):
    return [choice['enum'][0] for choice in field.get('oneOf', ())]


def parse_entry(text):
    event, *words = text.split()
    fields = {}
    for name, _, value in (word.partition('=') for word in words):
        fields[name] = int(value) if value.isdigit() else value or (None if name == 'parties' else 'yes')
    return event, fields


def list_entries_for(task, instead):
    """The entries that do a task, or that people choose instead."""
    event = instead.get(get_rule(task.id), task.act)
    if event == 'attended':
        return [(event, {'person': f'Member for {agency}', 'agency': agency})
                for agency in ('local-authority', 'health', 'police')]
    if event == 'step-done':
        return [(event, {'step': task.id})]
    if event == 'reviewer-checked':
        return [(event, INDEPENDENT)]
    field = {'immediate-action-done': 'action', 'escalated': 'to'}.get(event, 'by')
    return [(event, {field: task.subject} if task.subject and event == task.act else {})] if event else []


class Setting:
    """A history is a list of events with their fields. Its place in the list gives each one its date."""

    def __init__(self, kind, area, day, process=None):
        self.kind, self.first_day = kind, datetime.date.fromisoformat(day)
        self.name = f'{area} {day}'
        self.area = open_area(area, now=f'{self.first_day + datetime.timedelta(60)}T12:00')
        self.group = process or kind
        self.forms = {}

    def get_key(self, rule):
        """Every process has the same steps for its actions."""
        return self.kind if rule.startswith('each-') else self.group, rule

    def get_day(self, place):
        return str(self.first_day + datetime.timedelta(place // ENTRIES_PER_DAY))

    def get_today(self, history):
        return self.get_day(len(history) + ENTRIES_PER_DAY)

    def build(self, history):
        record = self.area.create(self.kind)
        for place, (event, fields) in enumerate(history):
            record.add(event, fields, at=self.get_day(place))
        return record

    def get_form(self, record, event):
        if event not in self.forms:
            self.forms[event] = record.describe(event)
        return self.forms[event]

    def fill(self, record, history, event, chosen):
        """Adds the required fields to the chosen ones."""
        form, fields = self.get_form(record, event), NEEDED.get(event, {}) | chosen
        for name in [name for name in form['required'] if name != 'at'] + list(fields):
            field = form['properties'].get(name, {})
            if fields.get(name) is not None:
                continue
            if name in ('covers', 'note'):
                types = ('note', 'facts') if name == 'covers' else ('note',)
                latest = max((place for place, entry in enumerate(history, 1) if entry[0] in types), default=1)
                fields[name] = [f'e{latest}'] if name == 'covers' else f'e{latest}'
            elif field.get('format') == 'date':
                fields[name] = str(self.first_day + datetime.timedelta(40))
            elif field.get('type') in ('integer', 'number'):
                fields[name] = 1
            else:
                fields[name] = (list_choices(field) or [USUAL.get(name, 'Agreed by telephone.')])[0]
        return fields

    def extend(self, record, history, event, chosen):
        """Adds an entry to the record. Returns the longer history, or None if the entry is rejected."""
        try:
            fields = self.fill(record, history, event, chosen)
            record.add(event, fields, at=self.get_day(len(history)))
        except Error:
            return None
        return [*history, (event, fields)]

    def follow(self, entries, instead):
        """Yields the history at each point on a route. It stops at an entry that these rules do not have."""
        record, history, tries = self.area.create(self.kind), [], collections.Counter()
        for event, fields in map(parse_entry, entries.split('; ')):
            if self.first_day.year > 2018:
                fields.pop('concern-about-working-together', None)
            longer = self.extend(record, history, event.rstrip('?'), fields)
            if longer is None and not event.endswith('?'):
                return
            history = longer or history
            yield history
        while instead is not None and len(history) < MAX_ENTRIES:
            task = next((item for item in record.evaluate(self.get_today(history)).checklist
                         if item.state in OPEN and tries[get_rule(item.id)] < MAX_TRIES[get_rule(item.id)]), None)
            if task is None:
                return
            tries[get_rule(task.id)] += 1
            for event, fields in list_entries_for(task, instead):
                history = self.extend(record, history, event, fields) or history
            yield history

    def list_facts(self, record):
        if self.kind not in ('incident', 'concern'):
            return []
        return [name for name, field in self.get_form(record, 'facts')['properties'].items()
                if 'yes' in list_choices(field)]

    def list_tries(self, record, history):
        """Yields each event with no fields, and with each value of each small choice."""
        has_several_reports = sum(event == 'facts' for event, _ in history) > 1
        for event in record.list_event_types():
            if event in ('facts', 'step-done', 'step-reopened'):
                continue
            form = self.get_form(record, event)
            varied = [(name, value) for name, field in form['properties'].items()
                      if name not in NOT_VARIED or name in form['required'] or event == 'council-involved'
                      if name == 'duty' or len(list_choices(field)) <= MAX_CHOICES for value in list_choices(field)]
            if not any(name in form['required'] for name, _ in varied):
                yield event, {}
            for name, value in varied:
                yield event, {name: value}
            if has_several_reports and 'covers' in form['properties'] and 'covers' not in form['required']:
                yield event, {'covers': None}
                yield from ((event, {'covers': None, name: value}) for name, value in varied if name in DECISIONS)
