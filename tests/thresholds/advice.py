# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the tests of a concern's advice share."""
import functools

import safeguard

NOW = '2026-12-15T10:00'
ACTIONS = ['none', 'record', 'early-help', 'child-in-need', 'refer-today', 'refer-now', 'emergency']
URGENCIES = ['next', 'by', 'today', 'now']
CAUTION = {'victim-only': 1, 'not-first': 2}
NO_HARM = {'immediate-danger': False, 'likely-significant-harm': False, 'significant-harm': False}
CIRCUMSTANCES = ['nobody-to-care', 'unborn-child', 'help-refused', 'homeless-at-16-or-17', 'family-without-a-home',
                 'privately-fostered', 'unaccompanied-asylum-seeker', 'age-disputed', 'child-protection-plan',
                 'disabled', 'young-carer', 'additional-need', 'bullying']
ENQUIRIES = ['likely-significant-harm', 'in-police-protection', 'access-refused']


@functools.cache
def open_area(name):
    return safeguard.Area.open(name, now=NOW)


def concern(*events, area='rutland'):
    """An event is its type and its fields, or just the fields of `facts`."""
    record = open_area(area).create('concern', 'c-1')
    for event in events:
        record.add(*(('facts', event) if isinstance(event, dict) else event))
    return record


def summarise(*events, area='rutland'):
    return concern(*events, area=area).evaluate().summary


def list_signs():
    return [choice['enum'][0] for choice in concern().describe('judgement')['properties']['signs']['items']['oneOf']]
