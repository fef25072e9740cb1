# SPDX-License-Identifier: LGPL-2.1-or-later
"""No ordinary way of sending an event loses it, or makes it less urgent."""
import json
import os
import pathlib
import subprocess
import tempfile
import types
import unittest
from datetime import date, datetime, timedelta, timezone

import jsonschema
import safeguard

try:
    import pandas
except ImportError:
    pandas = None

NOW = '2026-12-22T15:00'
STORED = json.loads(pathlib.Path(__file__).with_name('stored-values.json').read_text(encoding='utf-8'))
BINDINGS = [safeguard.Area]
ERRORS = (safeguard.Error, TypeError, ValueError)
if 'GI' in json.loads(os.environ['SAFEGUARD_RECORDS']):
    import gi
    gi.require_version('Safeguard', '1')
    from gi.repository import GLib, Safeguard
    BINDINGS.append(Safeguard.Area)
    ERRORS += (GLib.Error,)


def make(kind, *events, now=NOW, binding=safeguard.Area):
    record = binding.open('hull', now=now).create(kind)
    for event in events:
        record.add(*event)
    return record


def reopen(record, now):
    return safeguard.Area.open('hull', now=now).load(record.to_json())


def count_notices(record):
    return [finding.code for finding in record.evaluate().findings].count('event-not-counted')


def response(record):
    summary = record.evaluate().summary
    return summary.danger, summary.urgency, summary.action, summary.emergency_service


class Form(dict):
    """Like Django's QueryDict, it has a list for each name and usually gives the last value."""

    def __getitem__(self, name):
        return self.getlist(name)[-1]

    def getlist(self, name):
        return super().__getitem__(name)


class ValuesTest(unittest.TestCase):
    def test_midnight_is_a_date(self):
        values = [date(2026, 7, 2), datetime(2026, 7, 2), datetime(2026, 7, 1, 23, tzinfo=timezone.utc),
                  '2026-07-02 00:00:00.000', '2026-07-02 00:00:00+01']
        if pandas:
            values += [pandas.Timestamp('2026-07-02'), pandas.Timestamp('2026-07-02').to_datetime64()]
        for binding in BINDINGS:
            record = make('concern', *[('referral-received', {'at': at}) for at in values], binding=binding)
            self.assertEqual({event['at'] for event in record.events}, {'2026-07-02'})

    def test_a_real_midnight_is_kept(self):
        record = reopen(make('concern', ('referral-received', {'at': '2026-07-02', 'time': '00:00'})), NOW)
        record.correct('e1', 'Typo', at=record.events[0]['at'], by='school')
        self.assertEqual(record.current_events[0]['at'], '2026-07-02T00:00:00+01:00')

    def test_the_time_of_a_result(self):
        cases = [('2026-07-02 09:59:00.0000000 +01:00', False), ('Thu Jul 02 09:00:00 UTC 2026', True),
                 ('2 July 2026', True), (datetime(2026, 7, 2), False)]
        for binding in BINDINGS:
            record = make('concern', ('facts', {'at': '2026-07-02T10:00', 'immediate-danger': True}), binding=binding)
            for at, danger in cases + ([(pandas.Timestamp('2026-07-02'), True)] if pandas else []):
                self.assertEqual(record.evaluate(at).summary.danger, danger, at)

    def test_an_empty_cell_is_not_now(self):
        for binding in BINDINGS:
            record = make('concern', ('facts', {'neglect': True}), binding=binding)
            for empty in [float('nan')] + ([pandas.NaT, pandas.NA, pandas.NaT.to_datetime64()] if pandas else []):
                with self.assertRaisesRegex(ERRORS, 'empty cell') as caught:
                    record.add('facts', at=empty, immediate_danger=True)
                self.assertEqual((caught.exception.path, bool(caught.exception.danger)), ('at', True))
                self.assertRaises(ERRORS, record.evaluate, empty)
                self.assertRaises(ERRORS, binding.open, 'hull', now=empty)
                record.correct('e1', 'Imported again', neglect=empty)
            self.assertEqual([event['neglect'] for event in record.current_events], ['yes'])

    def test_an_error_names_its_cause(self):
        for at, cause in ('2026-03-29T01:30', 'clocks'), ('2026-07-02T10:00+99', 'offset'), ('2 July', 'year'):
            with self.assertRaisesRegex(ERRORS, cause) as caught:
                make('concern', ('referral-received', {'at': at}))
            self.assertEqual('clocks' in str(caught.exception), cause == 'clocks')

    def test_an_object_is_read_or_rejected(self):
        forms = [Form(agencies=['police', 'health'], reason=['Urgent']),
                 types.MappingProxyType({'agencies': ('police', 'health'), 'reason': 'Urgent'})]
        wrong = [types.SimpleNamespace(in_area=True), {'in-area'}, Form({'in-area': ['yes', 'no']})]
        if pandas:
            forms.append(pandas.Series(['police', 'health', 'Urgent'], ['agencies', 'agencies', 'reason']))
            wrong.append(pandas.DataFrame({'in-area': []}))
        for binding in BINDINGS:
            record = make('incident', *[('information-requested', form) for form in forms], binding=binding)
            for event in record.events:
                self.assertEqual((event['agencies'], event['reason']), (['police', 'health'], 'Urgent'))
            for fields in wrong:
                self.assertRaises(ERRORS, record.add, 'facts', fields)

    @unittest.skipUnless(pandas, 'needs pandas')
    def test_a_data_frame_gives_a_feeds_rows(self):
        rows = pandas.DataFrame([{'id': 1, 'type': 'facts', 'at': pandas.Timestamp('2026-07-01'), 'age': 8},
                                 {'id': 2, 'type': 'child-seen', 'at': pandas.Timestamp('2026-07-02')}])
        record = make('concern')
        self.assertEqual([row['outcome'] for row in record.sync(rows).rows], ['added'] * 2)
        self.assertEqual([(event['id'], event['at']) for event in record.current_events],
                         [('1', '2026-07-01'), ('2', '2026-07-02')])


class FutureTest(unittest.TestCase):
    def test_every_kind_counts_a_fast_clock(self):
        for kind, events in STORED.items():
            record = make(kind, *events, now='2026-12-23T00:00:03')
            self.assertEqual(reopen(record, '2026-12-22T23:59:58').evaluate().to_json(), record.evaluate().to_json())

    def test_a_clock_that_is_months_ahead(self):
        record = reopen(make('incident', ('authority-aware', {})), '2027-06-01T10:00')
        record.add('facts', child_died=False, abuse_or_neglect_known_or_suspected=True, in_area=True)
        record.correct('e2', 'Typo', child_died=True)
        record = reopen(record, NOW)
        result = record.evaluate()
        self.assertEqual((result.incident.notifiable, count_notices(record)), ('yes', 1))
        self.assertFalse(any(clock.overdue for clock in result.due))

    def test_other_routes_count_a_fast_clock(self):
        for lead in timedelta(minutes=5), timedelta(days=1):
            record = make('concern', ('facts', {'immediate-danger': True}), now=datetime.now(timezone.utc) + lead)
            self.assertTrue(safeguard.assess('hull', json.loads(record.to_json()))['summary']['danger'])
            meeting = make('meeting', *STORED['meeting'], now=datetime.now(timezone.utc) + lead)
            self.assertIn(b'training plan', reopen(meeting, None).document('minutes', 'html'))
            with tempfile.NamedTemporaryFile('w', suffix='.json') as file:
                print(record.to_json(), file=file, flush=True)
                for command in ['assess'], ['assess', '--json'], ['diary']:
                    output = subprocess.check_output([os.environ['SAFEGUARD'], *command, file.name])
                    self.assertIn(b'Call 999 now', output)

    def test_a_report_with_a_later_time_counts(self):
        empty = make('concern')
        signs = sorted(set(empty.list_event_types()) & set(empty.describe('facts')['properties']))
        self.assertGreater(len(signs), 10)
        reports = [('note', {'text': 'He says that his father hits him with a belt.'}),
                   *[(sign, {}) for sign in signs], *[('facts', {sign: 'yes'}) for sign in signs]]
        for name, fields in reports:
            with self.subTest(name, **fields):
                on_time, early = (empty.area.create('concern') for _ in range(2))
                on_time.add(name, fields)
                early.add(name, fields, at='2026-12-22T15:05')
                early.add('facts', dict.fromkeys(signs, 'no'), at='2026-12-22T15:10')
                self.assertEqual(response(early), response(on_time))
                self.assertEqual(count_notices(early), 2)

    def test_danger_in_other_words_counts(self):
        fields = {**STORED['dispute'][0][1], 'challenge': 'The child is in immediate danger.', 'at': '2026-12-23'}
        self.assertTrue(response(make('dispute', ('raised', fields)))[0])

    def test_an_answer_does_not_cancel_a_report_that_was_entered_later(self):
        for now, fields in ('2026-12-23T00:02', {}), (NOW, {'at': '2026-12-23'}):
            record = make('concern', ('facts', {'immediate-danger': False, **fields}), now=now)
            record = reopen(record, '2026-12-22T23:59')
            record.add('facts', immediate_danger=True)
            self.assertTrue(response(record)[0])
            record = reopen(record, '2026-12-23T00:30')
            self.assertTrue(response(record)[0])
            record.add('facts', immediate_danger=False)
            self.assertFalse(response(record)[0])


class SchemaTest(unittest.TestCase):
    def test_stored_events_are_valid(self):
        for kind, events in STORED.items():
            record = make(kind, *events)
            for event in record.events:
                jsonschema.validate(dict(event), record.describe(event.type), jsonschema.Draft7Validator,
                                    format_checker=jsonschema.FormatChecker())

    def test_a_form_asks_for_a_time_that_matters(self):
        for kind, name, asks in [('concern', 'child-found-or-returned', True), ('meeting', 'opened', True),
                                 ('concern', 'police-protection-ended', True), ('meeting', 'left', True),
                                 ('incident', 'notification-sent', False), ('audit', 'opened', False)]:
            form = make(kind).describe(name)['properties']
            self.assertEqual((form['at']['format'], 'time' in form), ('date', asks), name)

    def test_a_standard_can_be_called_time(self):
        record = make('audit', ('opened', {'under': 'section-11', 'standards': ['Time']}), STORED['audit'][1],
                      ('return-received', {'by': 'Oak School', 'time': 'met'}))
        self.assertEqual(record.events[-1]['time'], 'met')

    def test_a_member_leaves_after_the_vote(self):
        partners = 'local-authority', 'health', 'police'
        record = make('meeting', ('opened', {'body': 'executive', 'time': '10:00'}),
                      *[('attended', {'person': one, 'agency': one}) for one in partners],
                      ('vote', {'decision': 'budget', 'time': '10:30', **dict.fromkeys(partners, 'yes')}))
        left = record.add('left', by='police', at='2026-12-22', time='')
        result = record.evaluate()
        self.assertEqual((result.status, result.votes[0].outcome), ('open', 'undetermined'))
        self.assertIn('each arrival and departure', result.summary.steps[0].act)
        self.assertRaises(ERRORS, record.correct, left, 'Time added', time='25:00')
        record.correct(left, 'Time added', time='11:50')
        result = record.evaluate()
        self.assertEqual((result.meeting.quorate, result.votes[0].outcome), ('yes', 'carried'))
        self.assertEqual(count_notices(record), 0)


class UnusedTest(unittest.TestCase):
    def test_an_event_with_no_effect(self):
        opened, attended = STORED['meeting'][:2]
        left = 'left', {'by': 'p-1'}
        budget, other = (('budgeted', {'heading': 'staffing', 'pence': pence}) for pence in (500, 600))
        audit = STORED['audit']
        for kind, *events, last in [
                ('meeting', attended), ('meeting', opened, attended, left, ('arrived', left[1]), left, left),
                ('fund', budget, other, budget, budget), ('fund', ('due', {'from': 'police'})),
                ('fund', ('contribution-requested', {'from': 'police'})),
                ('audit', *audit[:2], audit[3]), ('audit', *audit, audit[1]), ('audit', *audit, audit[2]),
                ('audit', *audit, ('excused', {'agencies': 'Oak School', 'reason': 'Closed'}))]:
            with self.subTest(kind, last=last):
                record = make(kind, *events)
                added = record.add(*last)
                self.assertEqual(count_notices(record), 1)
                record.retract(added, 'Entered by mistake')
                self.assertEqual(count_notices(record), 0)

    def test_limits_on_loading(self):
        record = make('incident')

        def load(size, **fields):
            event = {'type': 'note', 'at': '2026-12-21', 'text': 'word ' * (size // 5), **fields}
            return record.area.load(json.dumps({**json.loads(record.to_json()), 'events': [event]}))

        self.assertIn('too long', ' '.join(load(200_005).evaluate().summary.notices))
        with self.assertRaises(safeguard.Error) as caught:
            load(1_100_000)
        self.assertEqual(caught.exception.code, 'too-large')
        # Version 1.3 could save both of these.
        self.assertEqual(count_notices(load(1_100_000, id='e1')), 1)
        self.assertEqual(count_notices(load(1_100_000, id='e1', recorded='2026-12-21T09:00:00Z')), 1)


if __name__ == '__main__':
    unittest.main()
