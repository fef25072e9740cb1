# SPDX-License-Identifier: LGPL-2.1-or-later
"""The first screen of an answer, drawn from its JSON alone, as any program can."""


def rows(summary):
    """(label, text) of each line below the headline and the notices."""
    shown = [step for step in summary['steps'] if not step.get('hidden')]
    first, *others = shown or [{}]
    yield from ((row['name'], row['text']) for row in summary['rows'] if row.get('main'))
    first = {**first, 'by': '; '.join(filter(None, (first.get('by'), first.get('age'))))}
    first['do'] = first.get('after_headline', first.get('do'))
    for label, key in ('do', 'do'), ('who', 'who'), ('when', 'by'), ('contact', 'contact'):
        if f'steps/0/{key}' not in summary.get('left_out', []):
            yield label, first.get(key)
    for step in others:
        known = [step[key] for key in ('who', 'by', 'age', 'contact') if step.get(key) not in (None, first['contact'])]
        yield 'then', step['do'] + (f' ({"; ".join(known)})' if known else '')
    if hidden := len(summary['steps']) - len(shown) + summary.get('other_tasks', 0):
        yield 'and', f'{hidden} more {"step" if hidden == 1 else "steps"} on the checklist'
    yield from (('note' if shown else '', notice) for notice in summary['other_notices'])
    yield from ((row['name'], row['text']) for row in summary['rows'] if not row.get('hidden') and not row.get('main'))
    yield from (('family', summary['family']), ('why', summary.get('reason', summary['why'])),
                ('rule', summary['rule']), ('sources', summary['caveat']))


def draw(answer):
    summary = answer['summary']
    alarm = ['!!! POSSIBLE DANGER' if summary['conditional'] else '!!! IMMEDIATE DANGER', '!!! ' + summary['headline']]
    lines = [*(alarm if summary['danger'] else [summary['headline']]), *summary['safety_notices']]
    lines += [f'  {label:<15} {text}' for label, text in rows(summary) if text]
    # An answer to a note goes on with its suggestions.
    if summary['questions'] and 'suggested' not in answer:
        lines += ['', 'What could change this answer']
        lines += [f'  ? {question["ask"]}' + (f' [{question["fact"]}]' if question['fact'] else '')
                  for question in summary['questions']]
    return '\n'.join(lines)
