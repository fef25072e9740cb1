# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each stage of a disagreement, and where each kind of matter goes."""
from ask_procedures import as_events, proceeding
from library import ADOPTED, ENGLAND, GUIDANCE, as_list, change, for_each, line, words_or_error


@words_or_error
def dispute(library, setting, events, **keys):
    events = [{**event, 'at': setting.day} for event in events]
    answer = library.ask(setting, 'dispute', at=f'{setting.day}T10:00', input={'id': 'd', 'events': events, **keys})
    yield from proceeding(answer)
    yield from (f'contact="{step["contact"][:30]}"' for step in answer['summary']['steps'] if step.get('contact'))


def lines(library, setting):
    for kind, ladder in setting.merged('escalation/ladders').items():
        for count in range(len(ladder.get('stages', ())) + 1):
            events = as_events(['raised', *['escalated'] * count])
            usual = dispute(library, setting, events, kind=kind)
            block = [line(f'{kind}, escalated {count} times', usual)]
            for act in ['at-risk', 'resolved', *ladder.get('acts', ())]:
                block += change(act, usual, dispute(library, setting, events + as_events([act]), kind=kind))
            block += change('a school responds', usual, dispute(
                library, setting, [*events, {'type': 'responded', 'by': 'school'}], kind=kind,
                parties=['police', 'health']))
            yield block
    further = [matter for step in setting.merged('escalation/further-steps').values()
               for matter in as_list(step['covers'])]
    for matter in dict.fromkeys([*setting.merged('escalation/elsewhere'), *further]):
        yield line(f'about {matter}', dispute(library, setting, as_events(['raised']), about=matter,
                                              parties=['school', 'local-authority']))


def disputes(library):
    return for_each((ADOPTED, ENGLAND, *GUIDANCE[1:]), lambda setting: lines(library, setting))
