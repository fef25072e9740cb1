# SPDX-License-Identifier: LGPL-2.1-or-later
"""Where the model's fund puts each payment, and what happens at the end of a year."""
from library import ADOPTED, fields, findings, item, line, words_or_error

DAY = '2026-05-01'


@words_or_error
def statement(library, *entries):
    answer = library.ask(ADOPTED, 'fund-statement', year='2026-27', at='2027-05-01',
                         input={'entries': [{'at': DAY, 'pence': 100, **entry} for entry in entries]})
    result = answer['result']
    for side in 'income', 'expenditure':
        yield from (f'{side}:' + item(row, row['heading'], 'under', 'pence') for row in result[side] if row['pence'])
    yield from fields(result, 'surplus', 'carried_forward', 'host')
    yield from (item(clock, clock['id'], 'state', 'due') for clock in answer['clocks'])
    yield from findings(answer['findings'][1:])


def fund(library):
    for heading in ADOPTED.merged('funding/headings'):
        yield line(f'spent on {heading}', statement(library, {'type': 'spent', 'heading': heading}))
        yield line(f'received as {heading}',
                   statement(library, {'type': 'received', 'from': 'police', 'heading': heading}))
    for agency in *ADOPTED.merged('funding/contributors'), 'school':
        yield line(f'received from {agency}', statement(library, {'type': 'received', 'from': agency}))
        yield line(f'promised by {agency}', statement(library, {'type': 'pledged', 'from': agency}))
