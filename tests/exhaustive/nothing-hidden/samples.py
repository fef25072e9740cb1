# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invented records whose summaries are checked."""
from datetime import date, timedelta

import safeguard
import states
from history import HOLIDAYS, KINDS, History, Setting
from printed import State
from user import do_item, walk

AREAS = ('leeds', 'stockport', 'salford', 'cheshire-west-and-chester', 'kent')
ABUSE = 'abuse-or-neglect-known-or-suspected'
WORRIES = """child-told neglect domestic-abuse sexual-abuse unexplained-injury self-harm criminal-exploitation
forced-marriage radicalisation substance-misuse-in-the-family person-posing-a-risk disabled young-carer""".split()
FIRST_FACTS = WORRIES + """fgm-found fgm-found privately-fostered allegation-against-staff additional-need
significant-harm homeless-at-16-or-17 family-without-a-home""".split()
REFERRED = ['referral-received', 'referral-decided']
ENQUIRY = [*REFERRED, 'strategy-discussion', 'child-seen', ('section-47-enquiry-completed', {'conference': 'yes'})]
CASES = [[], ['referral-received'], [*REFERRED, 'child-seen', 'assessment-completed', 'child-in-need-plan-began'],
         ENQUIRY, [*ENQUIRY, ('initial-conference-held', {'plan': 'yes'}), 'core-group-held', 'child-seen'],
         [*REFERRED, 'became-looked-after', 'looked-after-child-visited'], ['went-missing', 'child-found-or-returned'],
         ['taken-into-police-protection', 'referral-received'], ['early-help-began']]
SAFE = [('immediate-action-done', {'action': action}) for action in ('other-children', 'strategy-discussion')]
REVIEW = ['partners-aware', 'notification-sent', 'rapid-review-convened', 'local-review-decided', 'rapid-review-sent',
          'local-review-commissioned', 'review-written']
INCIDENTS = [{'child-seriously-harmed': 'yes', ABUSE: 'yes'}, {'child-died': 'yes', ABUSE: 'yes'},
             {'child-died': 'yes', 'looked-after': 'yes', ABUSE: 'no'},
             {'child-died': 'yes', 'death-expected': 'yes', 'looked-after': 'no', ABUSE: 'no'},
             {'child-died': 'yes', 'death-expected': 'no', 'looked-after': 'no', ABUSE: 'no'}]


def working(day, count):
    while count:
        day += timedelta(1)
        count -= day.weekday() < 5 and day not in HOLIDAYS
    return day


def tell_story(kind, entries, gaps, start, area):
    history = History(Setting(area), kind, start)
    for entry, gap in zip(entries, gaps):
        history = history.later(gap).try_add(*((entry, {}) if isinstance(entry, str) else entry)) or history
    return history.later(gaps[-1])


def tell_overdue_danger():
    entries = [('facts', {'record-keeper': 'social-worker'}), *REFERRED, ('facts', {'immediate-danger': 'yes'})]
    return tell_story('concern', entries, [0, 0, 0, 90, 0], date(2026, 9, 1), 'leeds')


def list_late_duties():
    """Few random states have a local deadline that has passed."""
    return [tell_story('partnership', ['opened'], [0, days], date(2019, 10, 10), 'stockport')
            for days in (175, 180, 190, 200)]


def list_stories(rng):
    """Ordinary cases and incidents, some with their first tasks unticked. Each is told in every area."""
    for n in range(72):
        if n % 3:
            facts = {'record-keeper': 'social-worker', 'age': rng.choice((3, 9, 16)),
                     **dict.fromkeys(rng.sample(FIRST_FACTS, rng.randint(1, 2)), 'yes')}
            path = rng.choice(CASES)
            if not path:
                facts['record-keeper'] = rng.choice(('nurse', 'teacher', 'safeguarding-lead'))
            kind, entries = 'concern', [('facts', facts), *path[:rng.randint(1, len(path) or 1)]]
        else:
            facts = rng.choice(INCIDENTS)
            path = [*rng.choice(([], SAFE)), *(REVIEW if facts[ABUSE] == 'yes' else [])]
            facts = {**facts, 'in-area': 'yes', **rng.choice(({}, {'age': 4}))}
            kind, entries = 'incident', ['authority-aware', ('facts', facts), *path[:rng.choice((0, 0, 2, 3, 4, 9))]]
        gaps = [0, 0, *(rng.choice((0, 1, 1, 3)) for _ in entries[2:]), rng.choice((0, 0, 1, 2, 4, 8, 15, 60))]
        start = working(date(2026, 9, 1), rng.randrange(50))
        yield [tell_story(kind, entries, gaps, start, area) for area in AREAS]


def list_others(rng):
    """Records with two of everything, and random walks."""
    for kind, histories in states.PAIRS.items():
        for entries in histories:
            yield states.build(rng.choice(AREAS), kind, entries).later(rng.choice((0, 3, 10, 21, 70)))
    for kind in KINDS:
        for area in rng.sample(AREAS, 3) if kind == 'incident' else AREAS:
            seen = [history for history in walk(Setting(area), kind, rng) if history.entries]
            for history in rng.sample(seen, min(8 if kind == 'incident' else 4, len(seen))):
                yield history.later(rng.choice((0, 0, 1, 8)))


def follow_print(state):
    """The last state for someone who records only the tasks that are printed."""
    done = set()
    for _ in range(6):
        named = state.named('text')
        items = [item for item in state.open if state.line(item.id) in named and item.id not in done
                 and item.act not in (None, 'facts', 'resolved')]
        if not items:
            break
        history = state.history
        for item in items:
            done.add(item.id)
            try:
                history = do_item(history, item)
            except (safeguard.Error, StopIteration):
                continue
        state = State(history)
    return state
