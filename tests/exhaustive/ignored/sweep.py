# SPDX-License-Identifier: LGPL-2.1-or-later
"""Tries each event and field of one kind of record, in one area, until it changes the guidance."""
import collections
import re

from filling import AGENCY_FIELDS, fill, list_values

MAX_TRIES = 28
MAX_REJECTIONS = 2
BATCH_SIZE = 10
# Every process has these events, so they are tried once for all of them.
SHARED = re.compile(r'action-(agreed|changed|completed|dropped|moderated|signed-off)$|note$|step-(done|booked)'
                    r'|immediate-risk|recommendation-(received|answered)|opened|imported|paused|resumed|redated')
# The choices on these forms depend on the record.
FROM_RECORD = {'step-done', 'imported', 'redated', 'immediate-action-done', 'tested', 'signed', 'decided',
               'case-refused', 'corrected', 'released', 'reservation-posted', 'reservation-voided', 'review-ended',
               'return-received', 'moderated', 'evidence-requested', 'evidence-received'}
FIRST_EVENTS = {'opened', 'raised', 'planned'}
FIRST_INCIDENT_EVENTS = {'authority-aware', 'referral-received', 'imported'}
CHAIR_TESTS = ('delegated-safeguarding-partner', 'agreed-by-the-leads', 'independent-scrutineer')
LAY_MEMBER_TESTS = ('knows-multi-agency-safeguarding', 'keeps-confidences', 'lives-in-stockport',
                    'in-paid-employment-with-children', 'brings-a-community-perspective')
# These fields mean something only beside another.
BESIDE = {('attended', 'nominated'): {'as': 'substitute', 'authority': 'yes'},
          ('interest-declared', 'stood-aside'): {'item': 'Budget'},
          **{('appointed', field): {'post': 'partnership-chair'} for field in CHAIR_TESTS},
          **{('appointed', field): {'post': 'lay-member'} for field in LAY_MEMBER_TESTS}}


class Trial:
    """What is known so far about one event or field."""

    def __init__(self):
        self.has_effect, self.n_tries, self.contexts = False, 0, set()

    def compare(self, answers):
        self.n_tries += 1
        self.has_effect |= len(set(answers)) > 1


def answer_beyond_blank(situation, event, fields, is_later=False):
    """Any entry changes a few lines, so one that does no more than a blank entry counts as none."""
    answer, blanks = situation.answer(event, fields, is_later), []
    if event == 'facts':
        blanks = [situation.answer(event, {'protective-factor': value}, is_later) for value in ('yes', 'no')]
    elif situation.kind in ('concern', 'incident') and event != 'resumed' and 'paused' not in situation.entries:
        blanks = [situation.answer('resumed', {}, is_later)]
    return situation.answer(is_later=is_later) if answer and answer in blanks else answer


def can_begin(situation, event):
    """Any entry changes an empty record, so only an event that should begin one counts there."""
    return (bool(situation.entries) or event in FIRST_EVENTS
            or situation.kind == 'incident' and event in FIRST_INCIDENT_EVENTS)


def summarise_effect(situation, event, fields):
    """The tasks that an entry changes, without their dates."""
    answer = situation.answer(event, fields)
    return answer and frozenset(re.sub(r'\d+|Mon|Tue|Wed|Thu|Fri', '', line)
                                for line in answer.tasks ^ situation.answer().tasks)


class Sweep:
    """Trials are kept by event and field. The field is '' for the event itself.

    is_excused(event, field) says which need no trial. A field is still tried while its event has had no effect."""

    def __init__(self, is_excused):
        self.is_excused = is_excused
        self.trials, self.forms, self.values = collections.defaultdict(Trial), {}, {}
        self.rejections = collections.Counter()

    def run(self, situations):
        for number, situation in enumerate(situations):
            for event in situation.record.list_event_types():
                name = f'{situation.process}/{event}' if situation.process and not SHARED.match(event) else event
                is_worn_out = situation.process and name == event and self.trials[name, ''].n_tries > MAX_TRIES
                if event in situation.due_events or not is_worn_out:
                    self.try_event(situation, event, name, look_later=number % 3 == 1)
        return {key: trial.has_effect for key, trial in self.trials.items() if trial.n_tries}

    def is_open(self, name, field=''):
        return not self.trials[name, field].has_effect and not self.is_excused(name, field)

    def read_form(self, situation, event, name):
        is_unsettled = any(self.is_open(name, field) for field in ('', *self.values.get(name, ())))
        if name in self.forms and not (event in FROM_RECORD and is_unsettled):
            return
        self.forms[name] = situation.record.describe(event)
        self.values[name] = {field: values for field, schema in self.forms[name]['properties'].items()
                             if field not in ('at', 'step')
                             and len(values := list_values(field, schema, situation.day)) > 1}

    def list_fields(self, situation, event, name):
        if event == 'facts' and situation.kind == 'incident' and len(situation.entries) > 5:
            return []
        is_wanted = event == 'facts' or event in situation.due_events
        return [field for field in self.values[name]
                if self.is_open(name, field) or self.is_open(name) and not self.trials[name, field].has_effect
                if (self.trials[name, field].n_tries < 3 if field in AGENCY_FIELDS
                    else is_wanted or self.trials[name, field].n_tries < MAX_TRIES)]

    def try_event(self, situation, event, name, look_later):
        self.read_form(situation, event, name)
        if not self.is_open(name) and not self.list_fields(situation, event, name):
            return
        plain = fill(self.forms[name], event, {}, situation.day)
        for is_later in (False, True) if look_later else (False,):
            if self.is_open(name) and can_begin(situation, event):
                if answer := answer_beyond_blank(situation, event, plain, is_later):
                    self.trials[name, ''].compare([situation.answer(is_later=is_later), answer])
        fields = self.list_fields(situation, event, name)
        if event == 'facts':
            for field in self.drop_quiet_facts(situation, fields):
                self.try_field(situation, event, name, field)
            return
        if not fields or self.is_hopeless(situation, event, name, plain):
            return
        context = summarise_effect(situation, event, plain), event in situation.due_events
        is_repeat = bool(situation.entries) and event in situation.entries[-1]
        for field in fields:
            trial = self.trials[name, field]
            # After a few tries, a field is tried again only where its event does something new.
            if is_repeat or context not in trial.contexts or field not in AGENCY_FIELDS and trial.n_tries <= 5:
                trial.contexts.add(context)
                self.try_field(situation, event, name, field)

    def is_hopeless(self, situation, event, name, plain):
        """Another value may make a rejected entry acceptable, but it is slow to try them all in every situation."""
        if event in situation.due_events or situation.answer(event, plain):
            return False
        self.rejections[name] += 1
        return self.rejections[name] > MAX_REJECTIONS

    def drop_quiet_facts(self, situation, fields):
        """There are many facts, so they are tried one by one only if a batch of them changes something."""
        flags, quiet = [field for field in fields if 'yes' in self.values['facts'][field]], set()
        for start in range(0, len(flags), BATCH_SIZE):
            batch = flags[start:start + BATCH_SIZE]
            yes, no = (answer_beyond_blank(situation, 'facts', dict.fromkeys(batch, value)) for value in ('yes', 'no'))
            if yes is not None and yes == no:
                quiet.update(batch)
        for field in quiet:
            self.trials['facts', field].n_tries += 1
        return [field for field in fields if field not in quiet]

    def try_field(self, situation, event, name, field):
        trial, form = self.trials[name, field], self.forms[name]
        look_later = (form['properties'][field].get('format') == 'date'
                      or event != 'facts' and field not in AGENCY_FIELDS and trial.n_tries % 3 == 0)
        entries = [fill(form, event, BESIDE.get((event, field), {}) | {field: value}, situation.day)
                   for value in self.values[name][field]]
        for is_later in (False, True) if look_later else (False,):
            answers = list(filter(None, (answer_beyond_blank(situation, event, entry, is_later) for entry in entries)))
            if len(answers) > 1:
                trial.compare(answers)
                if trial.has_effect or can_begin(situation, event):
                    self.trials[name, ''].compare([situation.answer(is_later=is_later), *answers])
            if trial.has_effect:
                return
