# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invented workbooks for 2025-26, each with the figures that its author meant. The figures are model-labelled.

A row is a line of cells, separated by "|". Dates, times, numbers, TRUE and FALSE are saved as Excel would save them.
"""


def courses(report):
    return report['training']['courses_held'], report['training']['came']


def seats(report):
    total = report['attendance']['all']['all']
    return total['present'], total['expected']


def meetings(report):
    total = report['tables']['meetings']['rows'][-1]
    return total['held'], total['cancelled']


def actions(report):
    flow = report['actions_by_source']['all']
    return flow['done'], flow['open_at_the_end'], flow['late_at_the_end']


def open_actions(report):
    """An action with no closing date is not counted as completed in any year."""
    return actions(report)[1:]


def risks(report):
    return report['risks']['open_at_the_end'], report['risks']['closed']


def disputes(report):
    return report['disputes']['raised'], report['disputes']['settled'], len(report['disputes']['open_at_the_end'])


def incidents(report):
    return tuple(row['number'] for row in report['tables']['reviews']['rows'][:2])


def money(report):
    return tuple(report['fund'][key] or 0 for key in ('contributions_paid', 'other_income', 'spending'))


ACTION = 'Ref|Action|Owner|Due date|Status|Date completed\n'
RISK = 'Ref|Risk|Owner|Likelihood|Impact|Status|Date closed\n'

# The name of the file, its tabs, the figures to read and their true values.
WORKBOOKS = {
    'sessions with a time in each date cell': ('training', {'Log': '''Course|Date|Places|Attended
        Neglect|15/05/2025 09:30|20|15
        Neglect|15/05/2025 13:30|20|12
        Safer sleep|16/06/2025 10:00|20|9'''}, courses, (3, 36)),
    'a morning and an evening at seven': ('training', {'Log': '''Date|Start|Course|Booked|Attended
        15/05/2025|7am|Night-time economy|12|10
        15/05/2025|7pm|Night-time economy|12|8'''}, courses, (2, 18)),
    'sessions that differ only in their ids': ('training', {'Log': '''Event ID|Course|Date|Booked|Attended
        4471|Neglect|15/05/2025|20|16
        4472|Neglect|15/05/2025|20|16
        4480|Safer sleep|16/06/2025|20|9'''}, courses, (3, 41)),
    'two trainers run a course in different rooms': ('training', {'Log': '''Date|Course|Trainer|Booked|Attended
        15/05/2025|Neglect|A Birch|20|17
        15/05/2025|Neglect|G Hale|20|14'''}, courses, (2, 31)),
    'tick boxes for courses that ran': ('training', {'Log': '''Date|Course|Booked|Attended|Held
        15/05/2025|Neglect|20|17|TRUE
        16/06/2025|Safer sleep|4||FALSE
        17/09/2025|Exploitation|20|11|FALSE'''}, courses, (2, 28)),
    'a tab of cancelled courses': ('training', {
        'Delivered': 'Date|Course|Places|Booked|Attended\n15/05/2025|Neglect|20|20|17',
        'Cancelled': 'Date|Course|Places|Booked|Attended\n16/06/2025|Safer sleep|20|3|'}, courses, (1, 17)),
    'a column of ticks for cancelled courses': ('training', {'Log': '''Date|Course|Booked|Attended|Cancelled?
        15/05/2025|Neglect|20|17|No
        16/06/2025|Safer sleep|3||Yes
        17/09/2025|Exploitation|20|11|No'''}, courses, (2, 28)),
    'a course that moved, with both its dates': ('training', {'Log': '''Date|Course|Booked|Attended|Notes
        15/05/2025|Neglect|14|0|Moved to June
        16/06/2025|Neglect|14|12|Rescheduled from May
        17/09/2025|Exploitation|20|11|3 delegates cancelled'''}, courses, (2, 23)),
    'bookings that were all cancelled': ('bookings', {'Export': '''Course name|Session date|Organisation|Status
        Neglect|15/05/2025|Police|Attended
        Neglect|15/05/2025|Health|Attended
        Neglect|15/05/2025|Health|Cancelled
        Safer sleep|16/06/2025|Police|Cancelled
        Safer sleep|16/06/2025|Council|Cancelled'''}, courses, (1, 2)),
    'a programme, and a log of what ran': ('training', {
        'Programme': '''Date|Time|Course|Places
            15/05/2025|09:30|Neglect|20
            15/05/2025|13:30|Neglect|20
            16/06/2025|09:30|Safer sleep|25''',
        'Attendance figures': '''Date|Time|Course|Booked|Attended
            15/05/2025|09:30|Neglect|19|15
            15/05/2025|13:30|Neglect|18|12
            16/06/2025|09:30|Safer sleep|22|20'''}, courses, (3, 47)),
    'a register of tick boxes with a meeting that did not happen': ('Executive attendance', {'Register': '''\
        Organisation|14/05/2025|16/07/2025|17/09/2025|15/07/2026
        Council|TRUE|FALSE|TRUE|FALSE
        Police|TRUE|FALSE|FALSE|FALSE
        Health|FALSE|FALSE|TRUE|FALSE'''}, seats, (4, 6)),
    'a cancelled meeting whose marks were copied': ('Executive attendance', {'Register': '''\
        Meeting date|Council|Police|Health|Notes
        14/05/2025|Present|Present|Apologies|
        16/07/2025|Present|Present|Apologies|Meeting cancelled
        17/09/2025|Present|Absent|Present|'''}, seats, (4, 6)),
    'a note about something else that was cancelled': ('Executive attendance', {'Register': '''\
        Date|Organisation|Attendance|Comments
        14/05/2025|Council|Present|
        14/05/2025|Police|Apologies|Cancelled at short notice
        14/05/2025|Health|Present|Train cancelled so joined online'''}, seats, (2, 3)),
    'a calendar export with a meeting that was sent again': ('meetings', {'Calendar': '''Subject|Start Date|Start Time
        Executive|15/05/2025|10:00
        Canceled: Executive|17/07/2025|10:00
        Executive|17/07/2025|14:00
        Canceled: Executive|09/10/2025|10:00'''}, meetings, (2, 1)),
    'meetings with reasons in their notes': ('meetings', {'Dates': '''Group|Date|Notes
        Executive|15/05/2025|Item 4 postponed to July
        Executive|17/07/2025|Not quorate so stood down
        Executive|09/10/2025|'''}, meetings, (2, 1)),
    'a group that met twice in a day': ('meetings', {'Dates': '''Ref|Group|Date|Time|Status
        M1|Rapid Review Panel|15/05/2025|09:30|Held
        M2|Rapid Review Panel|15/05/2025|14:00|Held
        M3|Executive|17/07/2025|10:00|Held'''}, meetings, (3, 0)),
    'statuses of the office\'s own': ('action log', {'Actions': ACTION + '''\
        A1|Share the guide|Police|30/06/2025|Embedded|
        A2|Book a room|Health|30/06/2025|Parked|
        A3|Draft the plan|Council|30/06/2025|Complete|20/06/2025'''}, open_actions, (1, 1)),
    'a status that was never updated': ('action log', {'Actions': ACTION + '''\
        A1|Share the guide|Police|30/06/2025|In progress|20/06/2025
        A2|Book a room|Health|30/06/2025|In progress|'''}, actions, (1, 1, 1)),
    'an action pasted again when it was done': ('action log', {'Actions': ACTION + '''\
        A1|Share the guide|Police|30/06/2025|Open|
        A2|Book a room|Health|30/09/2026|Open|
        A1|Share the guide|Police|30/06/2025|Complete|20/06/2025'''}, actions, (1, 1, 0)),
    'a section for each meeting, with a date that slipped': ('action log', {'Actions': ACTION + '''\
        Meeting of 14 May 2025
        A1|Share the guide|Police|30/06/2025|Open|
        A2|Book a room|Health|30/06/2025|Complete|10/06/2025
        Meeting of 17 September 2025
        A1|Share the guide|Police|30/09/2026|Open|
        A3|Draft the plan|Council|30/09/2026|Open|'''}, actions, (1, 2, 0)),
    'a carried action that changed its owner': ('action log', {
        '14 May 2025': ACTION + 'A1|Share the guide|Police|30/06/2025|Open|\nA2|Book a room|Health|30/09/2026|Open|',
        '17 Sep 2025': ACTION + '''A1|Share the guide|Council|30/06/2025|Complete|20/06/2025
            A2|Book a room|Health|30/09/2026|Open|
            A3|Draft the plan|Council|30/09/2026|Open|'''}, actions, (1, 2, 0)),
    'a closing word under sign-off': ('action log', {'Actions': '''Ref|Action|Owner|Due date|Chair's view
        A1|Share the guide|Police|30/06/2025|Closed
        A2|Book a room|Health|30/06/2025|
        A3|Draft the plan|Council|30/09/2026|'''}, open_actions, (2, 1)),
    'a register for each meeting, with new scores and owners': ('risk register', {
        '14 May 2025': RISK + 'R1|Funding falls|Council|4|4|Open|\nR2|Staff leave|Council|2|2|Open|',
        '17 Sep 2025': RISK + '''R1|Funding falls|Police|3|4|Open|
            R2|Staff leave|Council|1|2|Closed|10/09/2025
            R3|Data is late|Health|2|2|Open|''',
        '11 Mar 2026': RISK + 'R1|Funding falls|Police|2|4|Open|\nR3|Data is late|Health|3|2|Open|'}, risks, (2, 1)),
    'a row for each review of a risk': ('risk register', {'Risks': '''\
        Ref|Risk|Last reviewed|Likelihood|Impact|Status|Date closed
        R1|Funding falls|14/05/2025|4|4|Open|
        R2|Staff leave|14/05/2025|2|2|Open|
        R1|Funding falls|17/09/2025|3|4|Open|
        R2|Staff leave|17/09/2025|1|2|Closed|17/09/2025'''}, risks, (1, 1)),
    'a tab for each group\'s meetings': ('risk register', {
        'Executive May 2025': RISK + 'R1|Funding falls|Council|4|4|Open|\nR2|Staff leave|Council|2|2|Open|',
        'Executive Sept 2025': RISK + '''R1|Funding falls|Council|3|4|Open|
            R2|Staff leave|Council|2|2|Open|
            R3|Data is late|Health|2|2|Open|'''}, risks, (3, 0)),
    'a dispute with a row for each stage, and one from last year': ('escalations', {'Log': '''\
        Ref|Date raised|Raised by|With|Stage|Date resolved
        E9|10/02/2025|Police|Council|2|
        E1|01/05/2025|Health|Council|1|
        E1|15/05/2025|Health|Council|2|30/05/2025
        E2|01/09/2025|Police|Council|1|'''}, disputes, (2, 1, 2)),
    'a tracker whose second row adds a date': ('serious incidents', {'Tracker': '''\
        Ref|Date aware|Date notified|Rapid review sent
        SI-1|02/06/2025||
        SI-2|01/09/2025|03/09/2025|19/09/2025
        SI-1|02/06/2025|04/06/2025|20/06/2025'''}, incidents, (2, 2)),
    'a ledger with no signs and some fees': ('ledger', {'Ledger': '''Date|Supplier|Category|Amount
        01/04/2025|Police|Contribution|20000
        01/04/2025|Council|Contribution|60000
        12/05/2025|Venue Ltd|Training|1200
        16/06/2025|Elm Academy|Course fees|300
        14/07/2025|Reviewer Ltd|Reviews|8000'''}, money, (80000, 300, 9200)),
    'amounts typed with points for thousands': ('ledger', {'Ledger': '''Date|Supplier|Category|Income|Expenditure
        01/04/2025|Council|Contribution|'90.000|
        01/04/2025|Police|Contribution|'12.500|
        12/05/2025|Venue Ltd|Training||'1.200
        16/06/2025|Elm Web|Website||950'''}, money, (102500, 0, 2150)),
    'a list of payments only': ('ledger', {'Ledger': '''Date|Supplier|Category|Amount
        12/05/2025|Venue Ltd|Training|1200
        16/06/2025|Reviewer Ltd|Reviews|8000
        14/07/2025|Venue Ltd|Training|-200'''}, money, (0, 0, 9000)),
}
