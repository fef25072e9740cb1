# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invariants about the forms that a record offers."""
from __future__ import annotations

import collections
import json
import random
import re

import safeguard
from history import History
from invariants import Faults, after_each_step, invariant
from user import fill


@invariant(share=0.4)
def a_form_with_its_required_fields_is_accepted(history: History) -> Faults:
    for step in history.result.next_steps:
        fields = fill(step.schema, history.today, random.Random(step.act))
        if step.act in ('facts', 'note-reviewed', 'action-changed', 'moderated', 'budget-proposed'):
            continue  # Nobody would expect these to work with no answer in them.
        try:
            history.add(step.act, fields)
        except safeguard.Error as error:
            if not re.search('already|locked|twice', str(error)):
                yield f'{step.act}: {error.code} {error.path}', f'{fields}: {error}'


@invariant(share=0.4)
def a_choice_that_a_form_offers_is_accepted(history: History) -> Faults:
    for step in history.result.next_steps:
        fields = fill(step.schema, history.today, random.Random(f'{step.act}{history.today}'), 0.7)
        try:
            history.add(step.act, fields)
        except safeguard.Error as error:
            if error.code != 'missing-key' and error.path in fields \
                    and 'oneOf' in json.dumps(step.schema['properties'][error.path]):
                yield f'{step.act}: {error.code} {error.path}', f'{fields}: {error}'


@invariant('incident', 'dispute', share=0.15)
def an_offered_step_is_not_a_breach(history: History) -> Faults:
    """A late step can rightly show that another was out of order or after closure, so only its own breaches count.

    In the same way, naming a dispute's kind can show that an earlier entry is not part of that process.
    """
    def breaches(history: History) -> dict[str, str]:
        return {finding.message: finding.code for finding in history.result.findings
                if finding.severity == 'breach' and finding.code.startswith('act-')
                and (finding.code not in ('act-out-of-order', 'act-after-closure', 'act-not-provided')
                     or finding.arguments['act-id'] == step.act)}
    first = history
    for step, after in after_each_step(history):
        for message in sorted(breaches(after).keys() - breaches(history).keys()):
            # Two duties can be open at once. The second must then be in order once the first is done.
            if breaches(after)[message] == 'act-out-of-order' and first is not history \
                    and message not in breaches(first.add(step.act, after.entries[-1].fields)):
                continue
            if step.answer == 'open':
                yield f'{step.act}: {breaches(after)[message]}', message
        if first is history and step.clock:
            first = after


@invariant()
def next_steps_have_different_names(history: History) -> Faults:
    for name, count in collections.Counter(step.name for step in history.result.next_steps).items():
        if count > 1:
            yield name, f'offered {count} times'
