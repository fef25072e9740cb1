# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reads the parts of a result that guide the user, without those that only repeat an entry."""
import collections
import json
import re

# Other tables only repeat entries.
FIGURES = {'contributions', 'recent-contributions', 'returns', 'grades', 'standards', 'moderation', 'scores'}
# These only repeat an entry, or say that it was not used.
ECHO = re.compile(r'ha(s|ve) no effect|needs correcting|earlier step|Is a child in danger right now|ended without being'
                  r'|^finding (event-not-counted|arrangements-lapsed|matter-(not-begun|at-no-stage)'
                  r'|act-(step-missing|repeated|after-closure|out-of-order|not-provided))')

Guidance = collections.namedtuple('Guidance', 'tasks remarks figures')


def list_tasks(brief):
    summary = brief['summary']
    # In a concern, any new answer moves the projected date of a decision that has not begun.
    projected = {item['id'] for item in brief['checklist']
                 if (brief['kind'], item['id'], item['state']) == ('concern', 'referral-decision', 'later')}
    for key in 'status', 'level', 'suggested_level', 'duty':
        yield f'{key}: {brief.get(key)}'
    for key in 'danger', 'urgency', 'action', 'tell_family', 'headline', 'provisional':
        yield f'{key}: {summary[key]}'
    for item in brief['checklist']:
        if item['state'] in ('due', 'overdue', 'later') and item['id'] not in projected:
            yield 'task: ' + ' | '.join(str(item.get(key)) for key in ('name', 'state', 'urgency', 'due', 'who'))
    for step in summary['steps']:
        if step['checklist_id'] not in projected:
            yield f"step: {step['do']} | {step['by']} | {step['who']}"


def list_remarks(result, summary):
    yield from (f'notice: {notice}' for notice in summary['notices'])
    yield from (f"row: {row['name']}: {row['text']}" for row in summary['rows'])
    yield from (f'{key}: {summary[key]}' for key in ('family', 'why'))
    yield from (f'finding {finding.code}: {finding.message}' for finding in result.findings)


def list_figures(result, kind):
    if kind in ('fund', 'audit', 'risk'):
        yield from (f'table {table.id}: {table.to_csv()}' for table in result.tables if table.id in FIGURES)
    if kind == 'fund' and result.fund:
        yield f'fund: {result.fund.balance} {result.fund.income_total} {result.fund.expenditure_total}'


def read_guidance(result):
    brief = json.loads(result.to_brief_json())
    remarks = (line for line in list_remarks(result, brief['summary']) if not ECHO.search(line))
    return Guidance(frozenset(list_tasks(brief)), frozenset(remarks), frozenset(list_figures(result, brief['kind'])))
