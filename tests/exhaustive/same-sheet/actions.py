# SPDX-License-Identifier: LGPL-2.1-or-later
"""An action log from five meetings, whose actions are done, dropped or put back."""
from types import SimpleNamespace

from layout import FIRST, LAST, LAST_YEARS_MEETING, MEETINGS, PARTNERS, Sheet, days, name_meeting, optional, weekday

DATES = [LAST_YEARS_MEETING] + MEETINGS
TITLES = [f'{verb} the {thing}' for verb in ('Update', 'Circulate', 'Draft', 'Present', 'Agree')
          for thing in ('neglect toolkit', 'training offer', 'escalation leaflet', 'data dashboard', 'website pages')]
# The heading, and then the words for done, dropped and open.
STATUSES = {'complete': ('Status', 'Complete', 'No longer required', ['Open']),
            'closed': ('Status', 'Closed', 'Superseded', ['Ongoing', 'Carried forward']),
            'done': ('Progress', 'Done', 'Cancelled', ['In progress', 'Not started', 'Partly done']),
            'yes': ('Completed?', 'Yes', 'Not required', ['No']),
            'brag': ('BRAG', 'Blue', 'Withdrawn', ['Green', 'Amber', 'Red'])}
OPEN_COMMENTS = ['Chased by email', 'Draft completed, awaiting sign-off', 'Not yet complete',
                 'Waiting for health data', 'To be completed after the audit', None]
DONE_COMMENTS = ['Circulated to members', 'Evidence on file', None]
CHOICES = {'shape': ['one tab', 'open and closed tabs', 'tab for each meeting', 'carried', 'sections'],
           'status': list(STATUSES),
           'raised': ['column', 'none'],
           'finished': ['column', 'in status', 'in comments'],
           'refs': ['unique', 'minute', 'none'],
           'slips': ['never', 'date is changed'],
           'extra': ['none', 'comments', 'description']}


def invent(chance, layout):
    titles, actions = chance.sample(TITLES, len(TITLES)), []
    for meeting, day in enumerate(DATES, 1):
        for item in range(1, chance.randint(2, 4) + 1):
            end = weekday(day + days(chance.randint(10, 200))) if chance.random() < .75 else None
            actions.append(SimpleNamespace(
                ref=f'A{len(actions) + 1}' if layout['refs'] == 'unique' else f'{meeting}.{item}',
                raised=day, first_due=weekday(day + days(chance.randint(25, 90))), title=titles.pop(),
                owner=chance.choice(PARTNERS), end=end if end and end <= LAST else None,
                is_dropped=chance.random() < .1, slips=chance.random() < .5 and layout['slips'] != 'never',
                pick=chance.randrange(60)))
    return actions


def has_ended(action, on):
    return action.end is not None and action.end <= on


def find_due(action, on=LAST):
    """An action that slips gets a new date at the first meeting at which it is overdue."""
    overdue_at = [day for day in DATES if action.first_due < day <= on and not has_ended(action, day)]
    return weekday(overdue_at[0] + days(45)) if overdue_at and action.slips else action.first_due


def count(actions):
    year = [one for one in actions if not has_ended(one, FIRST - days(1))]
    done = [one for one in year if one.end and not one.is_dropped]
    still_open = [one for one in year if not one.end]
    counts = {'Open at start of year': sum(one.raised < FIRST for one in year),
              'Raised': sum(one.raised >= FIRST for one in year),
              'Completed': len(done),
              'No longer needed': len(year) - len(done) - len(still_open),
              'Open at year end': len(still_open),
              'Overdue at year end': sum(find_due(one) < LAST for one in still_open),
              'Completed on time': sum(one.end <= find_due(one) for one in done),
              'Completed, and had a due date': len(done)}
    return {(table, 'Total', column): value for column, value in counts.items()
            for table in ('actions_by_priority', 'actions_by_source')}


def make_row(action, layout, on):
    _, done, dropped, going = STATUSES[layout['status']]
    end = action.end if has_ended(action, on) else None
    status = (dropped if action.is_dropped else done) if end else going[action.pick % len(going)]
    comments = DONE_COMMENTS if end else OPEN_COMMENTS
    has_comment = layout['extra'] == 'comments' and not (end and action.is_dropped)
    comment = comments[action.pick % len(comments)] if has_comment else None
    if end and layout['finished'] == 'in status':
        status += f' {end:%d/%m/%Y}'
    if end and layout['finished'] == 'in comments':
        comment = f'{end:%d/%m/%Y}: ' + ('no longer needed' if action.is_dropped else 'completed')
    return [action.ref, action.raised, action.title, 'Asked for by members, to support front-line staff',
            action.owner, find_due(action, on), status, end, comment]


def make(chance, layout):
    actions = invent(chance, layout)
    headings = [optional('Ref', layout['refs'] != 'none'), optional('Date raised', layout['raised'] == 'column'),
                'Action', optional('Description', layout['extra'] == 'description'), 'Owner', 'Due date',
                STATUSES[layout['status']][0], optional('Date completed', layout['finished'] == 'column'),
                optional('Comments', layout['extra'] == 'comments' or layout['finished'] == 'in comments')]

    def table(some, on=LAST):
        return layout.table(headings, [make_row(one, layout, on) for one in some])

    def raised_at(day):
        return table(one for one in actions if one.raised == day)

    if layout['shape'] == 'open and closed tabs':
        tabs = {'Open actions': table(one for one in actions if not one.end),
                'Closed actions': table(one for one in actions if one.end)}
    elif layout['shape'] == 'tab for each meeting':
        tabs = {name_meeting(day): raised_at(day) for day in DATES}
    elif layout['shape'] == 'carried':
        # Each tab has the new actions, and those that were open at the meeting before. The last is kept up to date.
        tabs = {name_meeting(day): table([one for one in actions if one.raised <= day and not has_ended(one, previous)],
                                         LAST if day == DATES[-1] else day)
                for previous, day in zip(DATES[:1] + DATES, DATES)}
    elif layout['shape'] == 'sections':
        tabs = {'Actions': table([])}
        for day in reversed(DATES) if layout['rows'] == 'newest first' else DATES:
            tabs['Actions'] += [[f'Meeting of {day.day} {day:%B %Y}']] + raised_at(day)[1:]
    else:
        tabs = {'Actions': table(actions)}
    truth = count(actions)
    unrecorded = [key for key in truth if layout['raised'] == 'none' and key[2] in ('Raised', 'Open at start of year')]
    return Sheet('Action log', tabs, truth, unrecorded)
