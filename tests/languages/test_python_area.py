# SPDX-License-Identifier: LGPL-2.1-or-later
"""Areas, records and results in `import safeguard`."""
import concurrent.futures
import datetime
import decimal
import json
import pathlib
import pickle
import tempfile
import unittest

import safeguard
from safeguard import Area

NOW = '2026-12-22T09:00'
AREA = Area.open('leeds', now=NOW)


def incident():
    record = AREA.create('incident', 'r-1')
    record.add('authority-aware', at=datetime.date(2026, 12, 1), by='local-authority', x_ward='north')
    record.add('facts', child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True, in_area=True)
    return record


def fund(n):
    record = AREA.create('fund')
    for _ in range(n):
        record.add('received', at='2026-10-01', from_='health', pence=1)
    return record


class AreaTest(unittest.TestCase):
    def rejected(self, code, path, call, *arguments, **named):
        with self.assertRaises(safeguard.Error) as caught:
            call(*arguments, **named)
        self.assertEqual((caught.exception.code, caught.exception.path), (code, path))
        return caught.exception

    def test_a_result_does_not_change_with_its_record(self):
        record = incident()
        result = record.evaluate()
        record.correct('e1', 'Wrong date entered', at='2026-12-21')
        self.assertEqual((result.due[0].due, result.due[0].overdue), (datetime.date(2026, 12, 8), True))
        self.assertEqual(record.evaluate().due[0].due, datetime.date(2026, 12, 30))

    def test_each_new_record_has_its_own_id(self):
        records = [AREA.create('fund') for _ in range(3)]
        self.assertEqual([AREA.load(record.to_json()).id for record in records], [record.id for record in records])
        self.assertEqual(len({record.id for record in records}), 3)

    def test_enumerations(self):
        result = incident().evaluate()
        self.assertEqual((result.due[0].state, result.incident.notifiable), ('overdue', 'yes'))
        self.assertIn(result.due[0].state, {'overdue'})
        self.assertRaises(TypeError, bool, result.incident.notifiable)

    def test_events(self):
        record = incident()
        record.correct('e1', 'Not known', x_ward=None)
        self.assertEqual([dict(event) for event in record.events], json.loads(record.to_json())['events'])
        first = record.current_events[0]
        self.assertEqual((first.id, first.at, first.by, 'x-ward' in first, record.revision),
                         ('e1', datetime.date(2026, 12, 1), 'local-authority', False, 3))

    def test_own_fields_keep_their_decimal_point(self):
        fields = {'at': '2026-12-01', 'age': 7.0, 'x-a': 3.0, 'x-b': {'c': [2.0, 2]}}
        record = incident().area.import_record('concern', [{'type': 'facts', **fields}])
        record.add('facts', fields)
        record.correct('e2', 'Wrong date', at='2026-12-02')
        for event in record.current_events:
            self.assertEqual(json.dumps([event['age'], event['x-a'], event['x-b']]), '[7, 3.0, {"c": [2.0, 2]}]')

    def test_steps_have_schemas(self):
        record = incident()
        step = record.evaluate().next_steps[0]
        self.assertEqual(step.schema['properties']['at'], record.describe(step.act)['properties']['at'])
        action, = step.schema['properties']['action']['oneOf'][0]['enum']
        self.assertEqual(record.add(step.act, {'at': '2026-12-22', 'action': action}), 'e3')

    def test_pickle(self):
        record = incident()
        result = record.evaluate()
        record_copy, result_copy, clock, event = pickle.loads(
            pickle.dumps((record, result, result.due[0], record.events[0])))
        self.assertEqual((record_copy.to_json(), result_copy, clock, event),
                         (record.to_json(), result, result.due[0], record.events[0]))
        self.assertEqual((str(result_copy.summary), result_copy.next_steps[0].schema, dict(clock)['state']),
                         (str(result.summary), result.next_steps[0].schema, 'overdue'))

    def test_errors(self):
        record = fund(1)
        self.rejected('unknown-area', 'policy', Area.open, 'leedz')
        self.rejected('unknown-kind', 'kind', AREA.create, 'worry')
        self.rejected('contains-nul', None, AREA.load, record.to_json().encode() + b'\0')
        self.rejected('wrong-type', 'type', record.add, None)
        for pence in (12.5, 12.0, decimal.Decimal('12.00'), b'12'):
            self.rejected('wrong-type', 'pence', record.add, 'received', from_='health', pence=pence)
        self.assertEqual(record.revision, 1)

    def test_a_rejected_event_shows_the_danger_in_its_type(self):
        for kind, event in (('incident', 'immediate-risk'), ('dispute', 'immediate-risk'),
                            ('concern', 'immediate-danger')):
            for fields in ({'at': '2026-02-31'}, {'at': object()}, {'colour': 'red'}):
                with self.subTest(kind=kind, fields=fields), self.assertRaises(safeguard.Error) as caught:
                    AREA.create(kind).add(event, fields)
                self.assertEqual(caught.exception.danger['fact'], 'immediate-danger')
        with self.assertRaises(safeguard.Error) as caught:
            AREA.create('incident').add('authority-aware', at='2026-02-31')
        self.assertIsNone(caught.exception.danger)

    def test_a_rejected_note_shows_danger(self):
        for at in ('2026-02-30', object()):
            with self.assertRaises(safeguard.Error) as caught:
                AREA.create('concern').add('note', at=at, text='the baby is not breathing')
            self.assertEqual((caught.exception.path, caught.exception.danger['fact']), ('at', 'immediate-danger'))

    def test_pinned_packs(self):
        self.assertRaises(safeguard.Error, Area.open, 'leeds', packs_version='1999.01.01')

    def test_details_are_the_same_whether_or_not_the_result_is_kept(self):
        results = [incident().evaluate(at=f'2026-12-{day:02}') for day in range(2, 14)]
        for result in reversed(results):
            whole = pickle.loads(pickle.dumps(result))
            for name in ('due', 'next_steps', 'checklist'):
                self.assertEqual([dict(item) for item in result[name]], [dict(item) for item in whole[name]])
        self.assertEqual([result.at.day for result in results], list(range(2, 14)))

    def test_text_that_looks_like_a_column_stays_text(self):
        record = incident()
        what = '"],"state":["done"]},"kept" é \\'
        record.add('action-agreed', action='A1', what=what, owner='police', due='2026-12-31')
        items = record.evaluate().checklist
        self.assertTrue(any(what in item.to_do_label for item in items))
        for item, whole in zip(items, pickle.loads(pickle.dumps(items))):
            self.assertEqual((dict(item), repr(item)), (dict(whole), repr(whole)))

    def test_the_types_of_event_are_those_that_have_a_schema(self):
        for record in incident(), fund(30), AREA.create('concern'):
            stored = json.loads(record.to_json())
            answer = safeguard.Door().ask('record-describe', input=stored, policy='leeds', now=NOW)
            self.assertIn('note', answer['schemas'])
            self.assertEqual(record.list_event_types(), list(answer['schemas']))

    def test_results_do_not_push_out_a_kept_record(self):
        door = safeguard.Door()

        def ask(verb, **keys):
            return door.answer({'safeguard-request': 1, 'verb': verb, 'policy': 'leeds', 'now': NOW, **keys})

        stored = json.loads(fund(1).to_json())
        record = ask('record-open', input=json.loads(incident().to_json()), keep=True)['kept']
        tokens = [ask('record-evaluate', input=stored, attribute='on', keep=True)['kept'] for _ in range(70)]
        self.assertEqual(ask('record-evaluate', kept=tokens[-8], attribute='fund.income_total')['value'], 1)
        self.rejected('unknown-entry', 'kept', ask, 'record-evaluate', kept=tokens[-9])
        usual, shallow = (ask('record-evaluate', kept=record, attribute='next_steps.0', shallow=flag)['value']
                          for flag in (False, True))
        self.assertEqual(set(usual) - set(shallow), {'citations', 'clock', 'schema'})
        columns = ask('record-evaluate', kept=record, attribute='next_steps', shallow=True)['value']
        self.assertEqual({name: column[0] for name, column in columns.items()}, shallow)

    def test_short_records_do_not_push_out_a_kept_record(self):
        door = safeguard.Door()

        def ask(verb, **keys):
            return door.answer({'safeguard-request': 1, 'verb': verb, 'policy': 'leeds', 'now': NOW, **keys})

        briefly, stored = {'keep-briefly': True}, json.loads(fund(1).to_json())
        record = ask('record-open', input=stored, keep=True, **briefly)['kept']
        tokens = [ask('record-open', input=stored, **briefly)['kept'] for _ in range(70)]
        added = ask('record-add', kept=tokens[-1], type='received', fields={'from': 'police', 'pence': 5}, **briefly)
        self.assertEqual([ask('record-evaluate', kept=token, attribute='fund.income_total')['value']
                          for token in (record, added['kept'])], [1, 6])
        self.rejected('unknown-entry', 'kept', ask, 'record-evaluate', kept=tokens[0])

    def test_records_are_kept_only_while_the_caller_comes_back_to_them(self):
        door, keys = safeguard.Door(), {'policy': 'leeds', 'now': NOW, 'compact': True}

        def keep(number):
            return door.ask('record-open', kind='concern', id=f'c-{number}', keep=True, **keys)['kept']

        def add(token):
            try:
                return door.ask('record-add', kept=token, type='contact-received', **keys)['kept']
            except safeguard.Error as error:
                self.assertEqual((error.code, error.path), ('unknown-entry', 'kept'))
                return None

        tokens = [keep(number) for number in range(300)]
        tokens = [add(token) or keep(number) for number, token in enumerate(tokens)]
        for _ in range(3):
            tokens = [add(token) for token in tokens]
            self.assertNotIn(None, tokens)
        unused = [keep(number) for number in range(300, 1000)]
        self.assertEqual({add(token) for token in tokens + unused[:-64]}, {None})
        self.assertIsNotNone(add(unused[-1]))

    def test_an_erasure_drops_an_older_copy_that_is_still_in_use(self):
        door, keys = safeguard.Door(), {'policy': 'leeds', 'now': NOW, 'compact': True}
        record = AREA.create('concern', 'c-1')
        note = record.add('note', text='Seen at school.')
        stored = json.loads(record.to_json())

        def keep_others(count):
            for _ in range(count):
                door.ask('record-open', kind='concern', keep=True, **keys)

        token = door.ask('record-open', input=stored, keep=True, **keys)['kept']
        for count in 60, 100:
            keep_others(count)
            self.assertEqual(door.ask('record-open', kept=token, **keys)['revision'], 1)
        keep_others(100)
        door.ask('record-add', input=stored, type='erased', corrects=note, reason='Wrong child', **keys)
        self.rejected('unknown-entry', 'kept', door.ask, 'record-open', kept=token, **keys)

    def test_a_rejected_list_of_events_leaves_a_kept_record_as_it_was(self):
        door, keys, event = safeguard.Door(), {'policy': 'leeds', 'now': NOW}, {'type': 'contact-received'}
        keys['kept'] = door.ask('record-open', kind='concern', keep=True, **keys)['kept']
        with self.assertRaises(safeguard.Error):
            door.ask('record-add', events=[event, {'type': 'party'}], **keys)
        self.assertEqual(door.ask('record-add', events=[event, event], **keys)['revision'], 2)

    def test_short_records_can_be_changed_and_read_in_any_order(self):
        records = [fund(n) for n in range(12)]
        before = [record.evaluate() for record in records]
        for record in records:
            record.add('received', at='2026-10-02', from_='police', pence=5)
            self.rejected('wrong-type', 'pence', record.add, 'received', from_='health', pence='many')
        self.assertEqual([(result.fund.income_total, record.evaluate().fund.income_total)
                          for result, record in zip(before, records)], [(n, n + 5) for n in range(12)])

    def test_a_rejected_event_reports_danger_that_the_record_has(self):
        record = AREA.create('concern')
        record.add('facts', immediate_danger=True)
        error = self.rejected('impossible-date', 'at', record.add, 'facts', at='2026-02-30', neglect=True)
        self.assertEqual(error.danger['fact'], 'immediate-danger')

    def test_a_summary_is_whole_after_its_record_has_changed(self):
        record = AREA.create('concern')
        event = record.add('facts', neglect=True)
        summary, whole = record.evaluate().summary, json.loads(record.evaluate().to_json())['summary']
        record.erase(event, 'Wrong record')
        self.assertEqual((summary.why, summary.rule, summary.family, list(summary.notices)),
                         (whole['why'], whole['rule'], whole['family'], whole['notices']))

    def test_a_long_record_that_was_loaded_keeps_its_text(self):
        original = AREA.create('concern', 'c-1')
        for _ in range(40):
            last = original.add('note', text='Seen at school, and all was well.')
        stored = original.to_json()
        # There are more than the library keeps, so the first ones are read again.
        records = [AREA.load(json.dumps(json.loads(stored), indent=1)) for _ in range(70)]
        for read, changed, erased in records[:3], records[-3:]:
            changed.add('child-seen')
            erased.erase(last, 'Wrong child')
            self.assertEqual((read.to_json(), changed.to_json()[:len(stored) - 2]), (stored, stored[:-2]))
            self.assertEqual((len(changed.events), erased.to_json().count('Seen at')), (41, 39))

    def test_long_records(self):
        """There are more than the library keeps, so some are sent again."""
        text = fund(30).to_json()
        records = [AREA.load(text) for _ in range(70)]
        before = records[0].evaluate()
        for record in records:
            self.rejected('wrong-type', 'pence', record.add, 'received', from_='health', pence='many')
            record.add('received', at='2026-10-01', from_='police', pence=5)
        self.assertEqual((before.fund.income_total, records[0].evaluate().fund.income_total), (30, 35))

    def test_a_record_larger_than_a_request(self):
        record = fund(0)
        for _ in range(10):
            record.add('received', at='2026-10-01', from_='health', pence=1, x_text='a' * 900_000)
        self.assertEqual(AREA.load(record.to_json()).evaluate().fund.income_total, 10)

    def test_documents(self):
        meeting = AREA.create('meeting', 'm-1')
        meeting.add('opened', at='2026-12-15', body='executive')
        info, whole = meeting.evaluate().documents
        self.assertEqual(whole.name, 'record')
        self.assertEqual((info.name, info.title, info.to, info.to_name, info.confidential),
                         ('minutes', 'Minutes', None, None, True))
        self.assertEqual(meeting.document('minutes')[:2], b'PK')
        self.assertIn(b'15 December 2026', meeting.document('minutes', 'html'))
        self.assertNotIn(b'15 December 2026', meeting.document('minutes', 'html', at='2026-12-14'))
        self.rejected('wrong-value', 'to', meeting.document, 'minutes', to='police')

    def test_threads(self):
        record = fund(0)
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            ids = set(pool.map(lambda _: record.add('received', from_='health', pence=1), range(100)))
        self.assertEqual((len(ids), record.evaluate().fund.income_total), (100, 100))


class Checklist(unittest.TestCase):
    def test_each_view_names_its_checklist_item(self):
        result = incident().evaluate()
        item = next(item for item in result.checklist if item.id == 'notification-sent')
        self.assertEqual((result.status, item.urgency), ('open', 'today'))
        self.assertIn('Children Act 2004', item.citations[0].document)
        for view in result.due, result.next_steps, result.summary.shown_steps:
            self.assertIn(item.id, [entry.checklist_id for entry in view])

    def test_a_summary_divides_its_notices(self):
        record = Area.open('kirklees', now=NOW).create('concern')
        record.add('facts', neglect=True)
        summary = record.evaluate().summary
        self.assertIn('999', summary.safety_notices[0])
        self.assertEqual(list(summary.other_notices), [])
        self.assertIn('Kirklees', summary.caveat)


OVERLAY = """
safeguard-pack: 1
id: rutland-own
overlays: rutland
in-force: {from: 2026-04-01}
adopts: {model: 2026, by: the lead safeguarding partners}
thresholds:
  levels: {Universal: universal, Early support: early-help, Social care: [section-17, section-47]}
  indicators: {2: [Misses school most weeks]}
governance:
  bodies:
    executive: {name: the Partnership Board, quorum: 4 members and all three partners}
escalation:
  ladders:
    between-practitioners:
      - The practitioners: 4 hours
      - Service managers: 7 working days
      - The Partnership Board: no limit
funding:
  shares: {total: £240000, police: £20000, health: 30%, local-authority: the rest}
"""


def by_id(items):
    return {item.id: item for item in items}


class ArrangementsTest(unittest.TestCase):
    stockport = Area.open('stockport', now=NOW)

    def test_a_published_document(self):
        rules = self.stockport.arrangements(on=datetime.date(2019, 10, 1))
        self.assertEqual(list(by_id(rules.councils)), ['stockport'])
        self.assertEqual(set(by_id(rules.partners)), {'local-authority', 'health', 'police'})
        self.assertEqual([level.name for level in rules.levels],
                         ['Universal services', 'Additional needs', 'Increasing concerns', 'Safeguarding concerns'])
        self.assertIn('0161 217 6028', rules.levels[3].contact)
        self.assertIn('significant harm', rules.levels[3].criteria)
        bodies = by_id(rules.bodies)
        self.assertNotIn('panel', bodies)
        self.assertEqual((bodies['quality-assurance'].reports_to, bodies['executive'].quorum), ('executive', None))
        self.assertEqual(by_id(bodies['executive'].members)['executive-nurse'].agency, 'health')
        self.assertEqual(by_id(rules.review_steps)['rapid-review'].limit, '15 working days')
        self.assertEqual({share.pence for share in rules.shares}, {0})

    def test_one_request_does_not_get_the_arrangements_of_the_last(self):
        asked = [('stockport', NOW, None), ('stockport', NOW, None), ('rutland', NOW, None),
                 ('rutland', NOW, '2016-01-01'), ('rutland', NOW, None), ('rutland', '2016-01-01T09:00', None)]
        bases = [safeguard.ask('arrangements', policy=name, now=now, on=on, attribute='basis')['value']
                 for name, now, on in asked]
        self.assertEqual(bases, ['expired', 'expired', 'model', 'guidance', 'model', 'guidance'])

    def test_the_basis_follows_the_date(self):
        for area, on, basis in ((self.stockport, '2011-01-01', 'local'), (self.stockport, None, 'expired'),
                                (AREA, '2016-01-01', 'guidance'), (AREA, None, 'model')):
            with self.subTest(area=area, on=on):
                rules = area.arrangements(on)
                self.assertEqual(rules.basis, basis)
                self.assertEqual(len(rules.partners), 0 if on else 3)
                self.assertLessEqual({one.level for one in rules.indicators}, {None, *by_id(rules.levels)})

    def test_an_overlay(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'own.yaml')
            path.write_text(OVERLAY, encoding='utf-8')
            rules = Area.open('rutland', now=NOW, packs=path).arrangements()
        self.assertEqual({share.id: (share.pence, share.basis_points) for share in rules.shares},
                         {'police': (2000000, 0), 'health': (7200000, 3000), 'local-authority': (14800000, 0)})
        self.assertEqual([stage.limit for stage in by_id(rules.escalation_processes)['between-practitioners'].stages],
                         ['4 hours', '7 working days', None])
        self.assertEqual(by_id(rules.indicators)['misses-school-most-weeks'].level, rules.levels[1].id)
        self.assertRegex(rules.levels[2].response, 'section 47.*section 17')
        board = by_id(rules.bodies)['executive']
        self.assertEqual((rules.basis, board.basis, board.name), ('local', 'local', 'the Partnership Board'))
        self.assertIn('4 members', board.quorum)

    def test_an_indicator_can_need_more_than_its_level(self):
        indicators = by_id(AREA.arrangements().indicators)
        self.assertIn('medical help', indicators['self-harm/suicidal-thoughts'].response)
        self.assertIn('today', indicators['health-care/condition-untreated'].response)

    def test_a_copy_answers_for_the_same_date(self):
        rules = pickle.loads(pickle.dumps(self.stockport.arrangements('2019-10-01')))
        answer = rules.may('executive', 'sign-off', 'action-plan')
        self.assertEqual((answer.may, answer.on), ('yes', datetime.date(2019, 10, 1)))
        self.assertEqual(rules.search('practice week')[0].id, 'practice-week')
        self.assertEqual(rules.search('zzzzq'), ())

    def test_bad_input(self):
        rules = AREA.arrangements()
        for code, call, *arguments in (('impossible-date', AREA.arrangements, '2026-02-30'),
                                       ('no-edition', AREA.arrangements, '1999-01-01'),
                                       ('wrong-value', rules.search, ' '), ('too-large', rules.search, 'a' * 301),
                                       ('wrong-type', rules.search, None),
                                       ('unknown-body', rules.may, 'zzzzq', 'sign-off', 'action-plan')):
            with self.subTest(code):
                with self.assertRaises(safeguard.Error) as caught:
                    call(*arguments)
                self.assertEqual(caught.exception.code, code)


class MixedEvents(unittest.TestCase):
    ROWS = [{'type': 'raised', 'at': '2026-12-01', 'by': 'school', 'parties': ['school', 'police']},
            {'type': 'action-agreed', 'at': '2026-12-02', 'action': 'A1', 'what': 'Brief staff', 'owner': 'police',
             'due': '2027-01-05'}]

    def add_rows(self, rows):
        record = AREA.create('dispute', 'd-1')
        for row in map(dict, rows):
            record.add(row.pop('type'), row)
        return record

    def test_add_leaves_out_an_empty_field_of_another_event(self):
        columns = {name for row in self.ROWS for name in row}
        for empty in (None, float('nan')):
            table = [{**row, **dict.fromkeys(columns - set(row), empty)} for row in self.ROWS]
            self.assertEqual(self.add_rows(table).to_json(), self.add_rows(self.ROWS).to_json())

    def test_an_empty_cell_is_not_the_current_time(self):
        with self.assertRaises(safeguard.Error) as caught:
            self.add_rows([{**self.ROWS[0], 'at': float('nan')}])
        self.assertEqual(caught.exception.path, 'at')

    def test_none_still_removes_a_field_in_a_correction(self):
        record = self.add_rows([self.ROWS[0], {**self.ROWS[1], 'reason': 'Lessons'}])
        record.correct('e2', 'Wrong entry', {'reason': None})
        self.assertNotIn('reason', dict(record.current_events[1]))


class Closing(unittest.TestCase):
    def test_each_check_that_prevents_closing_is_a_task(self):
        """The notice names no event, so the tasks must say what to record."""
        for text in ('He is being attacked right now and is in immediate danger', None):
            record = AREA.create('incident')
            record.add('authority-aware', at='2026-12-01')
            record.add('facts', at='2026-12-01', child_died=True, abuse_or_neglect_known_or_suspected=False,
                       in_area=True, looked_after=True)
            record.add('criteria-not-met', at='2026-12-02', reason=text)
            result = record.evaluate()
            tasks = [item for item in result.checklist if item.state in ('due', 'overdue')]
            notice = next(notice for notice in result.summary.notices if 'close' in notice)
            self.assertEqual([task.id for task in tasks if task.act.replace('-', ' ') in notice], [])
            self.assertEqual('e3' in [task.started_by for task in tasks], text is not None)


if __name__ == '__main__':
    unittest.main()
