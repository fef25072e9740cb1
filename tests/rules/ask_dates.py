# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each timescale's due date and the events that end it, and the dates on which the editions change."""
from datetime import date, timedelta

from library import (FILES, GUIDANCE, SUGGESTED, as_list, change, changes, fields, for_each, item, line, read_pack,
                     words_or_error)


@words_or_error
def due(library, setting, name, **keys):
    answer = library.ask(setting, 'due', clock=name, readings=True, **{'from': setting.day}, **keys)
    clock = answer['clocks'][0]
    yield from fields(clock, 'limit', 'starts', 'due', 'state', 'kind', 'holder', 'proposed')
    yield from (item(reading, reading['id'], 'due') for reading in clock.get('readings') or () if not reading['binds'])


def timescale_lines(library, setting, name, rule):
    usual = due(library, setting, name, at=setting.day)
    last = next((word[4:14] for word in usual if word.startswith('due=')), None)
    if last:
        days = (date.fromisoformat(last) + timedelta(days) for days in (0, 1))
        states = [word[6:] for day in days for word in due(library, setting, name, at=f'{day}T00:00')
                  if word.startswith('state=')]
        usual.append(f'then={",".join(states)}')
    yield line(name, (word for word in usual if not word.startswith(('state=', 'kind=duty'))))

    def after(*events):
        dates = {event: setting.after(number) for number, event in enumerate(events, 1)}
        return due(library, setting, name, at=setting.after(2), events=dates)

    waiting, endings = after(), as_list(rule.get('falls-away-with'))
    yield from changes(waiting, ((event, after(event)) for event in as_list(rule.get('met-by')) + endings))
    for event in as_list(rule.get('stands-again-with')):
        yield from change(f'{endings[0]}, {event}', after(endings[0]), after(endings[0], event))


def timescales(library):
    yield '# "then" is the state on the due date and on the next day'
    yield from for_each(GUIDANCE, lambda setting: (timescale_lines(library, setting, name, rule)
                                                   for name, rule in setting.merged('timescales').items()))
    yield f'# {SUGGESTED.title}'
    for name in read_pack('model-2026')['timescales']:
        words = due(library, SUGGESTED, name, at=SUGGESTED.after(400))
        yield line(name, (word for word in words if word.startswith(('state', 'proposed', 'error'))))


@words_or_error
def layers(library, day):
    answer = library.ask(SUGGESTED._replace(day=str(day)), 'policy-show', section='layers', lapsed=True, model=True)
    return (layer['id'] for layer in answer['layers'] if layer['id'].startswith(('england', 'model')))


def editions(library):
    yield '# The packs that apply on each side of each date'
    days = {date.fromisoformat(day) for path in FILES for key, day in read_pack(path.stem)['in-force'].items()
            if key in ('from', 'to')}
    for day in sorted({day + timedelta(days) for day in days for days in (-1, 0, 1)}):
        yield line(day, layers(library, day))
