# SPDX-License-Identifier: LGPL-2.1-or-later
"""New harm in any text field of any event gets a check, and a recount of known harm does not.

The places come from each record's own forms. The sentences are invented, and the judgements are model-labelled.
"""
import collections
import csv
import fnmatch
import unittest
from pathlib import Path

from case import play
from filling import fill, shift
from routes import TODAY
from safeguard import Error
from situations import ROUTES, list_situations

HERE = Path(__file__).parent
NEUTRAL = 'Agreed by telephone with the family.'
TOLD = 'She has told her teacher that her uncle rapes her.'
PAST = 'She told her teacher that her uncle raped her.'
RECENT = 'Yesterday she told her teacher that her uncle raped her last weekend.'
LOOKING_BACK = 'Referred in March for neglect: no food in the house and missed appointments. Both resolved.'
# Each case has answered its report, and has nothing pressing.
ANSWERED = ('facts record-keeper=social-worker age=9 {} id=r; referral-received; referral-decided; '
            'strategy-discussion; child-seen alone; tick; wait 8; section-47-enquiry-completed conference=no; wait 20; '
            'assessment-completed; child-in-need-plan-began; tick; wait 10; child-seen alone; tick; wait 5')

Start = collections.namedtuple('Start', 'kind area stored day')


def read_table(name):
    lines = (HERE / name).read_text(encoding='utf-8').splitlines()
    return list(csv.DictReader((line for line in lines if line[0] != '#'), delimiter='\t', quoting=csv.QUOTE_NONE))


def is_text(field):
    value = field.get('items', field)
    return value.get('type') == 'string' and 'oneOf' not in value and 'format' not in value


def list_alarms(record, day):
    """The pressing tasks, and the questions. A dispute asks whether the child is at risk."""
    result = record.evaluate(day)
    return ({item.id for item in result.checklist
             if item.state in ('due', 'overdue') and item.urgency in ('now', 'today')}
            | {question.ask for question in result.summary.questions})


def enter(start, event, form, name, text):
    """The record with @text in one field, or None if the entry is rejected."""
    record = start.area.load(start.stored)
    value = [text] if form['properties'][name]['type'] == 'array' else text
    try:
        record.add(event, fill(form, event, {name: value}, start.day), at=start.day)
    except Error:
        return None
    return record


def list_places(start, done):
    """Yields each text field that this record accepts, with a function that says whether a text raises an alarm."""
    record = start.area.load(start.stored)
    for event in record.list_event_types():
        if event in done.get(start.kind, ()):
            continue
        form = record.describe(event)
        names = [name for name, field in form['properties'].items() if name != 'at' and is_text(field)]
        accepted = {name: plain for name in names if (plain := enter(start, event, form, name, NEUTRAL))}
        if accepted or not names:
            done.setdefault(start.kind, set()).add(event)
        for name, plain in accepted.items():
            def is_checked(text, event=event, form=form, name=name, quiet=list_alarms(plain, start.day)):
                changed = enter(start, event, form, name, text)
                return changed is None or bool(list_alarms(changed, start.day) - quiet)
            yield f'{start.kind}/{event}/{name}', is_checked


def start_case(facts):
    case = play(ANSWERED.format(facts))
    assert case.view.tasks and not case.view.is_urgent, case.view
    return Start('concern', case.record.area, case.record.to_json(), str(case.now.date()))


def try_concerns():
    """Yields each place, what was tried there, and whether it was answered rightly."""
    for path, is_checked in list_places(start_case('neglect'), {}):
        yield path, 'undated', is_checked(TOLD)
        yield path, 'past', is_checked(PAST)
        yield path, 'first', is_checked(RECENT)
        yield path, 'recount', not is_checked(LOOKING_BACK)
    for path, is_checked in list_places(start_case('sexual-abuse'), {}):
        yield path, 'second', is_checked(RECENT)
        yield path, 'second', is_checked(TOLD)
        yield path, 'past-second', is_checked(PAST)


def after_first_disclosure(start):
    """The same record, once someone has checked a disclosure in it."""
    record = start.area.load(start.stored)
    record.add('action-agreed', action='Z1', what='Call', owner='police', reason=TOLD, at=start.day)
    for item in record.evaluate(start.day).checklist:
        if item.id.startswith('check-for-harm'):
            record.add('step-done', step=item.id, at=start.day)
    return start._replace(stored=record.to_json())


def try_others():
    firsts, seconds = {}, {}
    for kind in sorted({*ROUTES, 'process'} - {'concern'}):
        for situation in list_situations(kind, *TODAY):
            if not situation.entries or kind == 'incident' and len(situation.entries) < 2:
                continue
            # An incident's first day describes the incident itself.
            start = Start(kind, situation.area, situation.stored, shift(situation.day, 3))
            if not set(situation.record.list_event_types()) - firsts.get(kind, set()):
                continue
            for path, is_checked in list_places(start, firsts):
                yield path, 'undated', is_checked(TOLD)
                yield path, 'past', is_checked(PAST)
                yield path, 'first', is_checked(RECENT)
                yield path, 'recount', not is_checked(LOOKING_BACK)
            try:
                start = after_first_disclosure(start)
            except Error:
                continue
            for path, is_checked in list_places(start, seconds):
                yield path, 'second', is_checked(RECENT)
                yield path, 'second', is_checked(TOLD)


class NewHarm(unittest.TestCase):
    def test_every_text_field(self):
        exceptions, used, wrong, paths = read_table('exceptions.tsv'), set(), [], set()
        for path, tried, is_right in (*try_concerns(), *try_others()):
            paths.add(path)
            if is_right:
                continue
            excuses = {pattern for row in exceptions if tried in row['tried'].split()
                       for pattern in row['places'].split() if fnmatch.fnmatch(path, pattern)}
            used |= excuses
            if not excuses:
                wrong.append(f'{path} {tried}')
        print(f'{len(paths)} text fields')
        self.assertEqual({path.partition('/')[0] for path in paths}, {*ROUTES, 'process'})
        self.assertFalse(wrong, '\n'.join(wrong))
        self.assertEqual({pattern for row in exceptions for pattern in row['places'].split()} - used, set())

    def test_reasons_in_well_run_cases(self):
        """Prints the rates in doc/error-rates.md."""
        counts = collections.Counter()
        for row in read_table('reasons.tsv'):
            start = start_case(row['facts'])
            record = start.area.load(start.stored)
            event = row['event']
            record.add(event, fill(record.describe(event), event, {'reason': row['text']}, start.day))
            alarms = list_alarms(record, start.day)
            counts[row['label']] += 1
            counts[row['label'], 'checked'] += any(alarm.startswith('check-for-') for alarm in alarms)
        for label in 'recount', 'new':
            print(f'{label}: {counts[label, "checked"]} of {counts[label]} get a check')
        self.assertLessEqual(counts['recount', 'checked'], counts['recount'] / 5)
        self.assertGreaterEqual(counts['new', 'checked'], counts['new'] * 4 / 5)


if __name__ == '__main__':
    unittest.main()
