# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes invented rows briefly, feeds them, and reads the result."""
import datetime
import functools
import re
import shlex

import safeguard

TODAY = datetime.date(2026, 12, 10)


def day(ago):
    return str(TODAY - datetime.timedelta(int(ago)))


@functools.cache
def area(ago=0):
    return safeguard.Area.open('kent', now=f'{day(ago)}T18:00')


def read_field(word):
    key, equals, value = word.partition('=')
    if key == 'covers':
        return key, value.split(',')
    return key, day(value[1:]) if value.startswith('~') else value if equals else 'yes'


def rows(*parts):
    """Rows are separated by " ; ". Each has its age in days, perhaps with a time, and then its type and fields.

    A field with no value is "yes", and "~N" is the date N days ago. The default ids are r1, r2 and so on.
    """
    found = []
    for line in (one for part in parts for one in part.split(' ; ') if one):
        when, type, *words = shlex.split(line)
        ago, mark, time = when.partition('T')
        found.append({'id': f'r{len(found) + 1}', 'type': type, 'at': day(ago) + mark + time,
                      **dict(map(read_field, words))})
    return found


class Feed:
    """A record whose feed went live `live` days ago. It is stored and loaded after each night."""

    def __init__(self, *parts, live=90, kind='concern', ago=0, **fields):
        self.record = area(ago).create(kind, 'r')
        self.send(*parts, ago=ago, live_from=None if live is None else day(live), **fields)

    def send(self, *parts, ago=0, **fields):
        record = area(ago).load(self.record.to_json())
        given = parts[0] if parts and isinstance(parts[0], list) else rows(*parts)
        self.table = {row['source_event']: (row['outcome'], row['why']) for row in record.sync(given, **fields).rows}
        self.record = area(ago).load(record.to_json())
        return self

    def having(self, word):
        """The ids of the rows with this outcome or reason."""
        return {id for id, said in self.table.items() if word in said}

    @property
    def work(self):
        return work(self.record)

    @property
    def pressing(self):
        """The tasks for today, apart from correcting the feed."""
        return {name(item) for item in list_open(self.record)
                if item.urgency in ('now', 'today')} - {'correct-row', 'check-order'}

    @property
    def danger(self):
        return self.record.evaluate().summary.danger

    @property
    def listed(self):
        return [row['state'] for row in self.record.area.list_due([self.record])]


def first_load(*parts, **options):
    return Feed(*parts, live=0, **options)


def typed(*parts, kind='concern'):
    """Each entry is typed on its own date."""
    text = area().create(kind, 'r').to_json()
    for row in rows(*parts):
        record = area((TODAY - datetime.date.fromisoformat(row['at'][:10])).days).load(text)
        record.add(row.pop('type'), row)
        text = record.to_json()
    return area().load(text)


def list_open(record):
    return [item for item in record.evaluate().checklist if item.state in ('due', 'overdue')]


def name(item):
    return re.split('[@/]', item.id)[0]


def work(record):
    return {name(item) for item in list_open(record)}


def warnings(record):
    return [found.message for found in record.evaluate().findings if found.code == 'event-not-counted']


def child(ago, born='2017-06'):
    return f'{ago} facts record-keeper=social-worker date-of-birth={born}'


def pupil(ago):
    return f'{ago} facts record-keeper=safeguarding-lead date-of-birth=2013-06'


def accepted(ago, fact='neglect'):
    """Five rows."""
    return (f'{child(ago)} ; {ago} facts {fact} ; {ago} referral-received ; {ago - 1} referral-decided ; '
            f'{ago - 3} child-seen alone')


def abuse(ago):
    """Three rows."""
    return f'{child(ago)} ; {ago} facts sexual-abuse child-told ; {ago} referral-received'


OK = 'approved-by=manager'
PLAN = f'{accepted(60)} ; 30 assessment-completed ; 29 child-in-need-plan-began ; 10 child-seen alone'
CLOSED = f'{accepted(300)} ; 270 assessment-completed ; 269 case-closed'
TOLD = shlex.quote('She told me that her uncle raped her last weekend.')
