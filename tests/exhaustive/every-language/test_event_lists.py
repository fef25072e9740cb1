# SPDX-License-Identifier: LGPL-2.1-or-later
"""In every language, a handle keeps the same rules on dates, order and danger.

Usage: test_event_lists.py C-PROGRAM

The cases are asked in Leeds, at 08:00 on 9 November 2026. Each program replaces UNREADABLE with a value that its
language cannot convert.
"""
import json
import sys
import unittest

import languages
import safeguard

AREA = safeguard.Area.open('leeds', now='2026-11-09T08:00')
KINDS = {'thresholds': 'concern', 'governance': 'meeting', 'reviews': 'incident', 'escalation': 'dispute',
         'funding': 'fund'}


def event(type, at=..., **fields):
    named = {name.rstrip('_').replace('_', '-'): value for name, value in fields.items()}
    return {'type': type, **({} if at is ... else {'at': at}), **named}


DANGER = event('facts', immediate_danger='yes')
REFERRAL = event('referral-received', '2026-09-01')
# Oldest first. The last two of each share a date, so their order decides the answer.
DANGER_RETURNS = [REFERRAL, event('facts', '2026-11-06', immediate_danger='no'), {**DANGER, 'at': '2026-11-06'}]
REFERRED_AGAIN = [REFERRAL, event('case-closed', '2026-11-03'), event('referral-received', '2026-11-03')]
DIED = event('facts', child_died='yes', in_area='yes', abuse_or_neglect_known_or_suspected='yes')
DEATH = [event('authority-aware', '2026-10-12'), {**DIED, 'at': '2026-10-12'}]
OPENED = event('opened', '2026-11-03', body='executive')
MINUTES = [OPENED, event('attended', person='p1', agency='police'), event('attended', person='p2', agency='health')]
ACTION = event('action-agreed', '2026-11-03', action='a1', what='Draft the plan', owner='police', due='2026-11-05')


def is_rejected(field=..., danger=False):
    return lambda seen: 'result' not in seen and seen['danger'] == danger and field in (..., seen['field'])


def has_danger(seen):
    return seen['result']['summary']['danger']


def owes(notification):
    return lambda seen: 'result' in seen and seen['notification'] == notification


def is_like(kind, events, at=None):
    """The whole result is that of a record to which the events were added."""
    def check(seen):
        record = AREA.create(kind, kind)
        for one in events:
            record.add(one['type'], {name: value for name, value in one.items() if name != 'type'})
        return seen['result'] == json.loads(record.evaluate(at).to_json())
    return check


def case(subject, events, check, **options):
    return {'subject': subject, 'events': events, **options}, check


ORDINARY = {
    'thresholds': [event('facts', '2026-08-03', neglect='yes'), event('referral-received', '2026-08-03')],
    'governance': MINUTES,
    'reviews': DEATH,
    'escalation': [event('raised', '2026-11-02', by='school'), event('escalated', '2026-11-04')],
    'funding': [event('received', '2026-11-02', from_='police', pounds='900'),
                event('spent', '2026-11-02', heading='training', pounds='80')],
}
CASES = {
    **{f"{subject} gives a record's answer": case(subject, events, is_like(KINDS[subject], events))
       for subject, events in ORDINARY.items()},
    **{f'{subject} takes no events': case(subject, [], is_like(kind, [])) for subject, kind in KINDS.items()},
    **{f'governance takes a {kind}': case('governance', [], is_like(kind, []), kind=kind)
       for kind in ('partnership', 'audit', 'risk', 'process')},
    'a null column is left out': case('thresholds', [{**REFERRAL, 'neglect': None}], is_like('concern', [REFERRAL])),

    # With no dates, every event happened at the time of the question.
    **{f'undated danger, as at {at}': case('thresholds', [DANGER], has_danger, at=at)
       for at in ('2026-11-03', '2026-11-03T00:00', '2026-11-09T07:59:59', '2026-11-20')},
    'a date gives its events no time': case('reviews', [event('authority-aware'), DIED],
                                            is_like('incident', DEATH, '2026-10-12'), at='2026-10-12'),
    'a blank date is not that time': case('reviews', [event('authority-aware'), DIED, event('notification-sent', '')],
                                          is_rejected('events[2].at'), at='2026-10-12'),

    # A list with dates gets the checks of an import.
    'newest first would end the danger': case('thresholds', DANGER_RETURNS[::-1], is_rejected('events', True)),
    'newest first would close the referral': case('thresholds', REFERRED_AGAIN[::-1], is_rejected('events')),
    'oldest first keeps the danger': case('thresholds', DANGER_RETURNS, has_danger),
    '`recorded` gives the order': case('thresholds', [{**one, 'recorded': f'{one["at"]}T1{n}:00'}
                                                      for n, one in enumerate(DANGER_RETURNS)][::-1], has_danger),
    '`sequence` gives the order': case('thresholds', [{**one, 'sequence': str(n)}
                                                      for n, one in enumerate(DANGER_RETURNS)][::-1], has_danger),

    # In such a list, only facts and notes can be undated.
    **{f'a notification dated {at!r}': case('reviews', [*DEATH, event('notification-sent', at)],
                                            is_rejected('events[2].at')) for at in (..., None, '', ' ')},
    'undated facts and notes': case('reviews', [DEATH[0], DIED, event('note', text='Called the school')],
                                    owes('notify-panel')),
    'undated facts, in capitals': case('reviews', [DEATH[0], {**DIED, 'type': 'Facts'}], owes('notify-panel')),
    'undated danger among dates': case('thresholds', [REFERRAL, DANGER], has_danger, at='2026-11-03T09:00'),
    'a dated notification': case('reviews', [*DEATH, event('notification-sent', '2026-10-13')], owes(None)),
    'a death in care': case('reviews', [DEATH[0], {**DEATH[1], 'abuse-or-neglect-known-or-suspected': 'no',
                                                   'looked-after': 'yes'}], owes('notify-looked-after-death')),

    # So can a meeting's minutes, but not its other events.
    'an undated opening': case('governance', [event('planned', '2026-10-01', body='executive', date='2026-11-03'),
                                              event('opened', body='executive')], is_rejected('events[1].at')),
    'an undated completion': case('governance', [*MINUTES, ACTION, event('action-completed', action='a1')],
                                  is_rejected('events[4].at')),
    'an undated sign-off': case('governance', [*MINUTES, event('signed-off', by='police')],
                                is_rejected('events[3].at')),

    # An error starts with the advice to call 999 if any event reports danger.
    **{f'{subject} finds danger after a mistake': case(subject, [event('nonsense'), DANGER], is_rejected(danger=True))
       for subject in KINDS},
    'danger in a type': case('escalation', [event('nonsense'), event('immediate-risk')], is_rejected(danger=True)),
    'danger in the wrong kind': case('governance', [DANGER], is_rejected('kind', True), kind='concern'),
    'danger at a time with no rules': case('thresholds', DANGER_RETURNS, is_rejected(danger=True), at='1990-01-01'),
    'no danger at such a time': case('thresholds', [REFERRAL], is_rejected(), at='1990-01-01'),
    'danger after an unreadable value': case('thresholds', [event('referral-received', 'UNREADABLE'), DANGER],
                                             is_rejected(danger=True)),
    'danger beside an unreadable value': case('thresholds', [{**DANGER, 'at': 'UNREADABLE'}], is_rejected(danger=True)),
    'danger in a type with one': case('escalation', [event('immediate-risk', 'UNREADABLE')], is_rejected(danger=True)),
    'danger at an unreadable time': case('thresholds', [DANGER], is_rejected(danger=True), at='UNREADABLE'),
    'an unreadable value alone': case('thresholds', [event('referral-received', 'UNREADABLE')], is_rejected()),
}


class EventListsTest(unittest.TestCase):
    def test_each_case_in_each_language(self):
        questions = json.dumps([question for question, _ in CASES.values()])
        for language, command in languages.list_commands('event_lists').items():
            for (name, (_, check)), seen in zip(CASES.items(), languages.run(command, questions), strict=True):
                with self.subTest(f'{language}: {name}'):
                    self.assertTrue(check(seen), seen['result']['summary']['headline'] if 'result' in seen else seen)


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
