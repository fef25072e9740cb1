# SPDX-License-Identifier: LGPL-2.1-or-later
"""A record is fed from another system's rows. Every detail is invented. tests/exhaustive/any-order tests the order."""
import datetime
import json
import pathlib
import sqlite3
import tempfile
import unittest
import uuid

import safeguard

KINDS = 'concern', 'incident', 'dispute', 'meeting', 'fund', 'audit', 'risk', 'partnership', 'process'
APPROVED = {'approved-by': 'team manager', 'reason': 'Agreed in supervision'}


def area(now='2026-07-01T02:00', name='rutland'):
    return safeguard.Area.open(name, now=now)


AREA = area()


def row(id, type, at, **fields):
    return {'id': id, 'type': type, 'at': at if len(at) > 5 and at[4] == '-' else f'2026-{at}',
            **{name.strip('_').replace('_', '-'): value for name, value in fields.items()}}


START = [row('a', 'facts', '06-01T09:00', record_keeper='social-worker', date_of_birth='2017-03-04'),
         row('b', 'referral-received', '06-01T09:30'), row('c', 'referral-decided', '06-01T10:00')]
CLOSED = [*START, row('d', 'child-seen', '06-05T10:00'), row('e', 'assessment-completed', '06-10T10:00'),
          row('f', 'case-closed', '06-10T11:00', **APPROVED)]
DANGER = row('x', 'facts', '06-12T11:00', immediate_danger='yes')


def fed(rows, kind='concern', where=AREA, **fields):
    record = where.create(kind, 'r')
    record.sync(rows, **fields)
    return where.load(record.to_json())


def outcomes(table):
    return {one['source_event']: (one['outcome'], one['why']) for one in table.rows
            if (one['outcome'], one['why']) != ('left', None)}


def work(record, **times):
    return {item.id.partition('@')[0] for item in record.evaluate(**times).checklist
            if item.state in ('due', 'overdue')}


def acts(record):
    return {item.act for item in record.evaluate().checklist if item.state in ('due', 'overdue')}


def ids(record):
    return [event['id'] for event in record.current_events]


def code(call, *arguments, **fields):
    try:
        call(*arguments, **fields)
    except safeguard.Error as error:
        return error.code, bool(error.danger)


class Changes(unittest.TestCase):
    def test_each_outcome(self):
        record = fed(CLOSED)
        rows = [*START, row('d', 'visit-attempted', '06-05T10:00'), CLOSED[4], row('g', 'child-seen', '06-03')]
        self.assertEqual(outcomes(record.sync(rows)),
                         {'d': ('changed', None), 'f': ('retracted', None), 'g': ('added', None)})
        self.assertEqual((record.revision, ids(record)), (9, list('abcgde')))
        self.assertEqual(outcomes(record.sync([*rows, CLOSED[5]])), {'f': ('restored', None)})
        self.assertEqual(AREA.load(record.to_json()).evaluate().status, 'closed')

    def test_a_row_that_moves_is_the_only_one_stored_again(self):
        visits = [row(f'v{day}', 'child-seen', f'06-{day}') for day in range(11, 20)]
        for moved, date in (0, '2026-06-25'), (8, '2026-06-02'):
            record = fed(START + visits)
            record.sync([*START, *visits[:moved], {**visits[moved], 'at': date}, *visits[moved + 1:]])
            self.assertEqual(record.revision, 13)

    def test_another_spelling_or_sender_stores_nothing(self):
        record = fed(START, recorded_by='first job')
        rows = [{'note': None, 'abuse': '', **dict(reversed(one.items())), 'at': one['at'] + ':00+01:00'}
                for one in START]
        self.assertEqual((outcomes(record.sync(rows, recorded_by='second job')), record.revision), ({}, 3))
        self.assertEqual({event['recorded-by'] for event in record.events}, {'first job'})

    def test_a_later_version_keeps_a_number_exactly(self):
        visit = row('v', 'child-seen', '06-02', x_miles=2.5)
        record = fed([visit])
        record.sync([visit, *START])
        self.assertEqual(record.revision, 4)
        record.sync([{**visit, 'at': '2026-06-03'}, *START])
        self.assertEqual(record.events[-1]['x-miles'], 2.5)

    def test_known_gives_the_earlier_answer(self):
        record = area('2026-07-02T02:00').load(fed(CLOSED).to_json())
        record.sync(CLOSED[:-1])
        self.assertEqual([record.evaluate(known=known).status for known in ('2026-07-01T12:00', None)],
                         ['closed', 'open'])

    def test_the_full_record_lists_the_changes(self):
        record = fed(CLOSED)
        record.sync([*CLOSED[:3], {**CLOSED[3], 'at': '2026-06-06'}, CLOSED[4]])
        page = record.document('record', 'html').decode()
        self.assertEqual([page.count(reason) for reason in ('Changed in the source', 'Deleted in the source')], [1, 1])

    def test_only_a_fed_record_has_format_3(self):
        typed = AREA.import_record('concern', START)
        self.assertEqual([json.loads(one.to_json())['safeguard-record'] for one in (typed, fed(START))], [1, 3])

    def test_a_damaged_log_is_an_error_that_reports_danger(self):
        text = fed([*START, DANGER]).to_json()
        for damaged in text.replace('"safeguard-feed"', '"x-feed"', 1), text.replace('"follows"', '"after"'):
            self.assertEqual(code(AREA.load, damaged), ('wrong-value', True))

    def test_an_unchanged_note_keeps_its_reading(self):
        rows = [*START, row('n', 'note', '06-02', text='He has a black eye and will not say why.')]
        stored = json.loads(fed(rows).to_json())
        self.assertTrue(stored['events'][3]['suggested'])
        stored['events'][3]['suggested'] = []
        record = AREA.load(stored)
        record.sync([*rows, row('s', 'child-seen', '06-03')])
        self.assertEqual((record.revision, list(record.current_events[3]['suggested'])), (5, []))

    def test_a_database_gives_its_own_types(self):
        database = sqlite3.connect(':memory:')
        database.row_factory = sqlite3.Row
        rows = database.execute("select 7 as id, 'facts' as type, '2026-06-01' as at, 'yes' as abuse, null as neglect")
        self.assertEqual(ids(fed(rows)), ['7'])
        key = uuid.UUID(int=1)
        record = AREA.create('concern')
        table = record.sync([{'id': key, 'type': 'child-seen', 'at': datetime.date(2026, 6, 1), 'sequence': 2.0},
                             {'id': 2.0, 'type': 'child-seen', 'at': '2026-06-01', 'alone': b'?'}])
        self.assertEqual(outcomes(table), {str(key): ('added', None), '2': ('rejected', 'wrong-type')})


class Order(unittest.TestCase):
    REPORT, MEETING = row('r', 'facts', '06-02T09:00', abuse='yes'), row('m', 'strategy-discussion', '06-03T10:00')

    def is_due(self, *rows):
        return 'strategy-discussion' in acts(fed([*START, *rows]))

    def test_midnight_in_any_zone_is_a_date(self):
        for at in ('2026-06-02T00:00:00Z', '2026-06-02 00:00:00+00', '2026-06-01T23:00:00Z',
                   '2026-06-02T00:00:00.000+02:00'):
            self.assertEqual(fed([row('r', 'child-seen', at)]).current_events[0]['at'], '2026-06-02', at)
        self.assertFalse(self.is_due(self.REPORT, {**self.MEETING, 'at': '2026-06-02T00:00:00Z'}))

    def test_a_meeting_does_not_answer_a_report_that_was_recorded_later_unless_it_names_it(self):
        report = {**self.REPORT, 'recorded': '2026-06-03T15:00'}
        meeting = {**self.MEETING, 'recorded': '2026-06-03T11:00'}
        self.assertFalse(self.is_due(self.REPORT, self.MEETING))
        self.assertTrue(self.is_due(report, meeting))
        self.assertFalse(self.is_due(report, {**meeting, 'covers': ['r']}))
        self.assertTrue(self.is_due(self.REPORT, {**self.MEETING, 'covers': ['gone']}))

    def test_a_column_of_times_gives_the_order(self):
        rows = [row('r', 'facts', '06-02', abuse='yes', time='15:00'),
                row('m', 'strategy-discussion', '06-02', time='09:30')]
        self.assertEqual(ids(fed(rows)), ['m', 'r'])

    def test_an_assumed_order_has_a_finding_and_a_notice_but_no_task(self):
        rows = [*CLOSED[:-1], {**CLOSED[-1], 'at': '2026-06-11'}, row('g', 'referral-received', '06-11')]
        record = AREA.create('concern')
        self.assertEqual(outcomes(record.sync(rows))['g'], ('added', 'order-assumed'))
        self.assertEqual(outcomes(record.sync(rows)), dict.fromkeys('fg', ('left', 'order-assumed')))
        result = record.evaluate()
        finding, = [one for one in result.findings if one.code == 'order-assumed']
        self.assertEqual((result.status, finding.arguments['rows']), ('open', 'f, g'))
        self.assertIn(finding.message, result.summary.notices)
        ordered = fed([{**one, 'sequence': number} for number, one in enumerate(rows)])
        self.assertEqual(work(record), work(ordered))
        self.assertNotIn('order-assumed', [one.code for one in ordered.evaluate().findings])

    def test_rows_that_say_the_same_raise_no_doubt(self):
        visits = [row(f'v{number}', 'child-seen', '06-02') for number in range(1001)]
        self.assertEqual({why for _, why in outcomes(AREA.create('concern').sync(visits)).values()}, {None})
        payments = [row(f'p{number}', 'spent', '06-02', heading='training', pounds=number + 1)
                    for number in range(1001)]
        self.assertEqual(set(outcomes(AREA.create('fund').sync(payments)).values()), {('added', None)})

    def test_rows_that_name_each_other_are_rejected(self):
        rows = [row('p', 'strategy-discussion', '06-02', covers='q'),
                row('q', 'strategy-discussion', '06-02', covers='p')]
        self.assertEqual({outcome for outcome, _ in outcomes(fed(START).sync(START + rows)).values()}, {'rejected'})

    def test_a_report_that_is_dated_in_the_future_counts_now(self):
        self.assertTrue(fed([*START, {**DANGER, 'at': '2026-12-06'}]).evaluate().summary.danger)


class History(unittest.TestCase):
    def test_a_first_load_does_not_reopen_a_case_that_was_closed_long_ago(self):
        last_day = [row('g', 'referral-received', '06-10'), *({**one, 'at': one['at'][:10]} for one in CLOSED)]
        later = area('2027-06-01T02:00')
        self.assertEqual([fed(last_day, where=later, live_from=date).evaluate().status
                          for date in ('2027-06-01', '2026-06-20', None)], ['closed', 'open', 'open'])

    def test_live_from_is_stored_and_cannot_be_in_the_future(self):
        record = fed(START, live_from='2026-06-15')
        self.assertEqual(record.events[-1]['safeguard-feed']['live-from'], '2026-06-15')
        record.sync(START)
        record.sync(START, live_from=datetime.date(2026, 6, 15))
        self.assertEqual(record.revision, 4)
        self.assertEqual(code(record.sync, START, live_from='2026-07-02'), ('wrong-value', False))

    def test_the_date_of_a_migration_comes_from_the_source(self):
        imported = row('i', 'imported', '2026-01-05', stage='child-protection-plan', not_held=['child-seen'])
        self.assertEqual(outcomes(AREA.create('concern').sync([imported])), {'i': ('rejected', 'missing-key')})
        rows = [{**imported, 'recorded': '2026-05-01T10:00'},
                row('a', 'facts', '2026-01-05', record_keeper='social-worker')]
        early = AREA.load(fed(rows, where=area('2026-05-02T02:00')).to_json())
        typed = AREA.load(area('2026-05-01T10:00').import_record('concern', [imported, rows[1]]).to_json())
        dates = [[(item.id, item.state, item.due) for item in one.evaluate().checklist]
                 for one in (typed, early, fed(rows))]
        self.assertTrue(dates[0])
        self.assertEqual(dates, [dates[0]] * 3)


class BadInput(unittest.TestCase):
    FAULTS = ({'colour': 'red'}, {'type': 'factz'}, {'type': None}, {'at': '2026-06-31'}, {'at': None},
              {'at': '1900-01-01'}, {'sequence': 'first'}, {'recorded': 'soon'}, {'at': '2027-06-01', 'colour': 'red'})

    def test_a_bad_row_stops_no_other_and_hides_no_danger(self):
        for fault in self.FAULTS:
            for kind, start in ('concern', CLOSED), ('incident', [row('a', 'authority-aware', '06-01')]):
                with self.subTest(fault, kind=kind):
                    record = fed(start, kind)
                    rows = [*start, {**DANGER, **fault}]
                    line, = [one for one in record.sync(rows).rows if one['outcome'] != 'left']
                    self.assertEqual((line['source_event'], line['outcome']), ('x', 'rejected'))
                    self.assertTrue(line['problem'])
                    self.assertTrue(record.evaluate().summary.danger)
                    later = area('2026-07-09T02:00').load(record.to_json())
                    self.assertEqual((outcomes(later.sync(rows))['x'][0], later.revision),
                                     ('rejected', record.revision))

    def test_a_rejected_row_has_a_task_until_it_is_corrected(self):
        visit, tick = row('v', 'child-seen', '06-06'), row('t', 'step-done', '06-20', step='correct-row@v')
        record = fed([*CLOSED, {**visit, 'alone': 'perhaps'}, tick])
        self.assertEqual((record.evaluate().status, work(record)), ('open', {'correct-row'}))
        self.assertEqual(outcomes(record.sync([*CLOSED, visit, tick])), {'v': ('changed', None)})
        self.assertEqual((record.evaluate().status, work(record)), ('closed', set()))

    def test_every_kind_shows_that_task_everywhere(self):
        for kind in KINDS:
            with self.subTest(kind):
                record = fed([row('z', 'unheard-of', '06-01', immediate_danger='yes'),
                              row('y', 'note', '06-01', text='Hi')], kind)
                result = record.evaluate()
                self.assertIn('correct-row', work(record))
                self.assertEqual(result.summary.urgency, 'now')
                for view in 'next_steps', 'due', 'tables', 'findings', 'next_change':
                    getattr(result, view)
                for document in result.documents:
                    self.assertTrue(record.document(document.name, 'html', document.to))
                self.assertIn('correct-row@z', [one['checklist_id'] for one in AREA.list_due([record])])

    def test_a_rejected_report_still_counts_but_a_rejected_answer_does_not(self):
        for report in (row('g', 'facts', '06-20', abuse='yes', colour='red'), row('g', 'facts', '06-20', abuze='yes'),
                       row('g', 'went-missing', '06-20', colour='red'),
                       row('g', 'case-note', '06-20', text='She said that her dad hits her with a belt.')):
            self.assertGreater(work(fed([*CLOSED, report])), {'correct-row'}, report)
        self.assertEqual(work(fed([*CLOSED, row('g', 'facts', '06-20', date_of_birth='soon')])), {'correct-row'})
        ended = row('y', 'immediate-danger-ended', '06-12T12:00')
        self.assertEqual([fed([*START, {**DANGER, 'colour': 'red'}, one]).evaluate().summary.danger
                          for one in (ended, {**ended, 'colour': 'red'})], [False, True])

    def test_an_empty_or_short_extract_retracts_nothing(self):
        record = fed([*START, DANGER])
        for rows in [], START[:1]:
            self.assertEqual(outcomes(record.sync(rows))['x'], ('to-decide', 'missing'))
        self.assertEqual((len(record.current_events), record.evaluate().summary.danger), (4, True))
        self.assertEqual(outcomes(record.sync(START[:1], accept=['b', 'x'])),
                         {'b': ('retracted', None), 'x': ('retracted', None), 'c': ('to-decide', 'missing')})
        self.assertEqual(outcomes(record.sync(START[:1])), {'c': ('to-decide', 'missing')})

    def test_new_rows_do_not_make_missing_ones_look_deleted(self):
        record = fed([*START, DANGER])
        visits = [row(f'v{day}', 'child-seen', f'06-{day}') for day in range(11, 20)]
        record.sync(visits)
        self.assertEqual(outcomes(record.sync(visits)), dict.fromkeys('abcx', ('to-decide', 'missing')))
        self.assertEqual(outcomes(record.sync([*START, DANGER, *visits])), {})
        self.assertEqual(outcomes(record.sync([*START, DANGER, *visits[1:]])), {'v11': ('retracted', None)})

    def test_an_error_changes_nothing_and_reports_danger(self):
        record = fed(START)
        for rows, expected in (([{**START[0], 'id': ''}], 'missing-key'), ([{**START[0], 'id': '~1'}], 'wrong-value'),
                               ([START[0], {**START[1], 'id': 'a'}], 'duplicate-id'), (['a'], 'wrong-type'),
                               (START[:1] * 10000, 'too-large')):
            self.assertEqual(code(record.sync, [*rows, DANGER]), (expected, True))
        self.assertEqual(code(record.sync, START, colour='red'), ('unknown-key', False))
        self.assertEqual(record.revision, 3)

    def test_text_that_cannot_be_stored_hides_no_danger(self):
        for text in 'a\0b', 'half of \ud83d':
            self.assertTrue(fed([*START, row('n', 'note', '06-02', text=text), DANGER]).evaluate().summary.danger)
            self.assertEqual(code(fed(START).sync, [{'text': text}, DANGER]), ('missing-key', True))


class OneSource(unittest.TestCase):
    def test_a_fed_record_cannot_be_changed_by_hand(self):
        record, other = fed(START), AREA.import_record('concern', START, 'other')
        for call, *arguments in ((record.add, 'child-seen'), (record.correct, 'b', 'Wrong', {'at': '2026-06-02'}),
                                 (record.retract, 'b', 'Wrong'), (record.update_from, other, 'same-child'),
                                 (other.sync, START)):
            self.assertEqual(code(call, *arguments), ('other-source', False))
        self.assertEqual(code(record.add, 'facts', immediate_danger=True), ('other-source', True))

    def test_a_transfer_is_a_typed_copy(self):
        record, leeds = fed([*START, row('v', 'child-seen', '06-02')]), area(name='leeds')
        record.sync([*START[:2], {**START[2], 'at': '2026-06-02'}])
        moved = leeds.load(leeds.transfer(record).to_json())
        moved.add('child-seen')
        self.assertEqual((json.loads(moved.to_json())['safeguard-record'], ids(moved)[:4]), (2, ['a', 'b', 'c', 'e4']))
        self.assertEqual(code(leeds.transfer, fed([*START, row('z', 'unheard-of', '06-02')])), ('other-source', False))

    def test_a_fed_record_can_update_a_typed_one(self):
        source = fed([*START, row('r', 'facts', '06-02', abuse='yes')])
        target = AREA.import_record('concern', START, 't')
        for _ in range(2):
            target.update_from(source, 'sibling')
        self.assertEqual(target.revision, 4)

    def test_a_list_updates_a_fed_record_from_a_meeting_without_changing_it(self):
        earlier = fed([row('o', 'opened', '06-01', body='executive'),
                       row('a', 'action-agreed', '06-01', action='A1', what='Write', due='2026-06-10')], 'meeting')
        meeting = AREA.import_record('meeting', [
            row('o', 'opened', '06-20', body='executive'),
            row('p', 'action-reviewed', '06-20', meeting='r', action='A1', status='completed')], 'm')
        tasks = [[one['checklist_id'] for one in AREA.list_due(records)
                  if one['record'] == 'r' and 'A1' in (one['checklist_id'] or '')]
                 for records in ([earlier], [earlier, meeting])]
        self.assertEqual((len(tasks[0]), tasks[1], earlier.revision), (1, [], 2))

    def test_two_feeds_of_one_file_conflict(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'r.json')
            fed(START).save(path)
            one, other = AREA.load(path), AREA.load(path)
            one.sync(CLOSED)
            one.save(path)
            other.sync([*START, DANGER])
            self.assertEqual(code(other.save, path), ('save-conflict', True))


class Erasure(unittest.TestCase):
    def test_every_version_goes_and_the_feed_does_not_restore_it(self):
        notes = [row('n', 'note', '06-02', text=text) for text in ('Zebra is fine.', 'Zebra is well.')]
        record = fed([*CLOSED, notes[0]])
        for rows in CLOSED, [*CLOSED, notes[1]]:
            record.sync(rows)
        digests = [event['safeguard-feed'].get('digest') for event in record.events if 'text' in event]
        record.erase('n', 'Asked')
        record = AREA.load(record.to_json())
        self.assertEqual(ids(record), list('abcdef'))
        late = row('e8', 'child-seen', '06-03')
        self.assertEqual(outcomes(record.sync([*CLOSED, notes[1], late])),
                         {'n': ('left', 'erased-here'), 'e8': ('added', None)})
        self.assertEqual(len(digests), 2)
        for trace in 'Zebra', *digests:
            self.assertNotIn(trace, record.to_json())

    def test_an_erased_field_stays_erased_while_the_row_changes(self):
        closure = {**CLOSED[-1], 'reason': 'Zebra agreed'}
        record = fed([*CLOSED[:-1], closure])
        record.erase('f', 'Asked', only=['reason'])
        self.assertEqual((outcomes(record.sync([*CLOSED[:-1], closure])), record.revision), ({}, 7))
        record.sync(CLOSED[:-1])
        record.sync([*CLOSED[:-1], {**closure, 'at': '2026-06-11'}])
        self.assertEqual((record.current_events[-1]['at'], record.current_events[-1]['reason']),
                         ('2026-06-11', 'Erased'))
        self.assertNotIn('Zebra', record.to_json())

    def test_only_the_replaced_text_can_be_erased(self):
        record = fed([*START, row('n', 'note', '06-02', text='Zebra is fine.')])
        self.assertEqual(code(record.erase, 'n', 'Asked', only_replaced=True), ('wrong-value', False))
        rows = [*START, row('n', 'note', '06-02', text='He is fine.')]
        record.sync(rows)
        record.erase('n', 'Asked', only_replaced=True)
        self.assertEqual((outcomes(record.sync(rows)), record.revision), ({}, 6))
        self.assertNotIn('Zebra', record.to_json())

    def test_a_decision_about_an_erased_report_still_counts(self):
        rows = [*START, row('r', 'facts', '06-02', abuse='yes'), row('m', 'strategy-discussion', '06-03', covers='r')]
        record = fed(rows)
        record.erase('r', 'Asked')
        self.assertEqual(outcomes(record.sync([*rows, row('v', 'child-seen', '06-04')])),
                         {'r': ('left', 'erased-here'), 'v': ('added', None)})

    def test_a_rejected_or_deleted_row_can_be_erased(self):
        rows = [*START, row('n', 'memo', '06-02', text='Zebra is fine.'), row('z', 'unheard-of', '06-02')]
        record = fed(rows)
        record.sync(rows[:3] + rows[4:])
        for id in 'nz':
            record.erase(id, 'Asked')
        self.assertEqual(outcomes(record.sync(rows)), dict.fromkeys('nz', ('left', 'erased-here')))
        self.assertNotIn('correct-row', work(record))
        self.assertNotIn('Zebra', record.to_json())


if __name__ == '__main__':
    unittest.main()
