# SPDX-License-Identifier: LGPL-2.1-or-later
"""A correction that blanks any field of any event is rejected, or leaves every warning, urgent task and deadline.

The fields come from each record's own forms.
"""
import collections
import unittest

from case import WARNINGS, play
from filling import fill, list_values
from routes import TODAY
from safeguard import Error
from situations import ROUTES, list_situations

MAX_VALUES = 4
# Each event is tried in this many records of each kind, and then in this many more that are waiting for it.
MAX_TRIES = 2
TEXTS = {'covers': ['e1'], 'time': '10:00'}
COUNCIL = 'facts record-keeper=social-worker age=9'
TWO_REPORTS = f'{COUNCIL} non-accidental-injury id=a; referral-received; facts sexual-abuse id=b'
EXAMPLES = {
    'consent': ('facts record-keeper=teacher age=4 neglect; referral-details consent=not-safe id=r', 'given'),
    'covers': (f'{TWO_REPORTS}; strategy-discussion covers=a id=r', 'a,b'),
    'until': (f'{COUNCIL} abuse; emergency-protection-order-made until=2025-03-06 id=r', '2025-03-10'),
}


def list_protection(record):
    """The warnings, and the earliest date of each urgent or dated step."""
    result, steps = record.evaluate(), {}
    for item in result.checklist:
        if item.state in ('due', 'overdue'):
            is_protection = item.urgency in ('now', 'today') or bool(item.due and not item.suggested)
            steps.setdefault(item.id.partition('@')[0], []).append((str(item.due or '9999'), item.act, is_protection))
    return result.summary.danger, WARNINGS.get(str(result.summary.tell_family), 0), steps


def find_losses(before, after):
    """An earlier task for the same event keeps a deadline."""
    left = [(step, due, act) for step, tasks in after[2].items() for due, act, _ in tasks]
    lost = [step for step, tasks in before[2].items() for due, act, is_protection in tasks if is_protection
            and not any(date <= due and (name == step or due != '9999' and event == act) for name, date, event in left)]
    return lost + ['danger'] * (before[0] > after[0]) + ['family'] * (before[1] > after[1])


def list_tries(name, field, day):
    values = list_values(name, field, day)
    if not values and name in TEXTS:
        return [TEXTS[name]]
    return values[:MAX_VALUES] or [['Agreed'] if field.get('type') == 'array' else 'Agreed']


def try_blank(situation, form, event, name, value):
    """Returns what the blank lost, 'rejected', or None if the entry itself is not accepted."""
    record = situation.area.load(situation.stored)
    try:
        entry = record.add(event, fill(form, event, {name: value}, situation.day), at=situation.day)
    except Error:
        return None
    stored = record.to_json()
    try:
        record.correct(entry, 'Typo', {name: ''})
    except Error:
        assert record.to_json() == stored
        return 'rejected'
    return find_losses(list_protection(situation.area.load(stored)), list_protection(record))


def sweep(kind):
    tries = collections.Counter()
    for situation in reversed([one for one in list_situations(kind, *TODAY) if one.entries]):
        for event in situation.record.list_event_types():
            key = event, event in situation.due_events
            if tries[key] >= MAX_TRIES:
                continue
            tries[key] += 1
            form = situation.record.describe(event)
            for name, field in form['properties'].items():
                for value in list_tries(name, field, situation.day) if name not in form['required'] else ():
                    yield f'{kind}/{event}/{name}', value, try_blank(situation, form, event, name, value)


class Blanks(unittest.TestCase):
    def test_every_field(self):
        for kind in sorted({*ROUTES, 'process'}):
            with self.subTest(kind):
                outcomes = [outcome for outcome in sweep(kind) if outcome[2] is not None]
                print(f'{kind}: {len({path for path, _, _ in outcomes})} fields, '
                      f'{len({path for path, _, lost in outcomes if lost == "rejected"})} with a rejected blank')
                self.assertIn([], [lost for _, _, lost in outcomes])
                self.assertEqual([outcome for outcome in outcomes if outcome[2] not in ([], 'rejected')], [])

    def test_the_error_names_the_field(self):
        for name, (moves, _) in EXAMPLES.items():
            with self.subTest(name), self.assertRaises(Error) as caught:
                play(moves).record.correct('r', 'Typo', {name: None, 'x-note': ''})
            self.assertIn(name, str(caught.exception))

    def test_an_explicit_value_or_a_retraction_still_works(self):
        for name, (moves, value) in EXAMPLES.items():
            with self.subTest(name):
                case = play(moves)
                self.assertNotEqual(case.then(f'correct r {name}={value}').view, case.view)
                self.assertNotEqual(case.then('retract r').view, case.view)

    def test_a_blank_cannot_hide_that_a_decision_was_a_parents(self):
        record = play(f'{COUNCIL} neglect id=a', 'referral-received',
                      'report-decided covers=a outcome=already-known reason=Known by=parent id=r').record
        with self.assertRaisesRegex(Error, "field 'by'"):
            record.correct('r', 'Typo', by='')
        self.assertIn('decide-on-harm', list_protection(record)[2])

    def test_a_harmless_blank_can_come_with_an_explicit_change(self):
        record = play('facts record-keeper=teacher age=4 neglect; '
                      'referral-details consent=not-safe strengths=Football id=r').record
        record.correct('r', 'Wrong box', consent='given', strengths='')
        self.assertNotIn('strengths', dict(record.current_events[-1]))

    def test_a_blank_clears_text_and_its_check(self):
        case = play(COUNCIL, 'child-seen id=r reason=She_says_that_her_uncle_raped_her_yesterday.')
        self.assertIn('check-for-harm', str(list_protection(case.record)))
        case.record.correct('r', 'Wrong child', reason='')
        self.assertNotIn('check-for-harm', str(list_protection(case.record)))


if __name__ == '__main__':
    unittest.main()
