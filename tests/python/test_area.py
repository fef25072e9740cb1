# SPDX-License-Identifier: LGPL-2.1-or-later
"""The Area API through introspection, and values that are safe to compare and to store."""
import datetime
import decimal
import json
import os
import pathlib
import pickle
import tempfile
import unittest
import warnings

from recording import Safeguard
from gi.repository import GLib

NOW = '2026-12-22T09:00'
FACTS = {'child-seriously-harmed': True, 'abuse-or-neglect-known-or-suspected': True, 'in-area': True}
LEEDS = Safeguard.Area.open('leeds', now=NOW)


def make_incident(at='2026-12-21'):
    incident = LEEDS.create('incident', 'r-1')
    incident.add('authority-aware', at=at, by='local-authority')
    incident.add('facts', FACTS, at=at)
    return incident


def notify_panel(result):
    return next(clock for clock in result.due if clock.id == 'notify-panel')


def copied(value):
    return pickle.loads(pickle.dumps(value))


class MainAnswers(unittest.TestCase):
    def test_the_balance_is_unknown_until_there_is_income(self):
        fund = LEEDS.create(Safeguard.KIND_FUND)
        fund.add(Safeguard.FUND_EVENT_SPENT, at='2026-02-02', heading='training', pence=700)
        fund.add(Safeguard.FUND_EVENT_RECEIVED, at='2026-03-02', from_='police', pence=500)
        fund.add(Safeguard.FUND_EVENT_RECEIVED, at='2026-05-01', from_='police', pence=1000)
        statements = [fund.evaluate(at).fund for at in ('2026-02-03', '2026-03-03', '2026-05-02')]
        self.assertEqual([(one.has_balance(), one.balance) for one in statements],
                         [(False, 0), (True, -200), (True, 800)])

    def test_a_retracted_return_is_missing_again(self):
        incident = make_incident()
        self.assertEqual(incident.evaluate().review.returns_missing, [])
        incident.add('information-requested', agencies=['police', 'health'])
        received = incident.add('information-received', by='police')
        self.assertEqual(incident.evaluate().review.returns_missing, ['health'])
        incident.retract(received, 'Wrong record')
        self.assertCountEqual(incident.evaluate().review.returns_missing, ['police', 'health'])

    def test_only_an_open_dispute_has_a_stage_name(self):
        dispute = LEEDS.create('dispute')
        dispute.add('raised', by='school', parties=['school', 'local-authority'])
        self.assertEqual(dispute.evaluate().dispute.stage_name, 'The two practitioners')
        dispute.add('resolved')
        self.assertIsNone(dispute.evaluate().dispute.stage_name)


class Changes(unittest.TestCase):
    def test_the_notification_becomes_overdue(self):
        incident = make_incident()
        earlier = incident.evaluate('2026-12-30')
        self.assertEqual(earlier.next_change.isoformat(), '2026-12-31T00:00:00+00:00')
        for given in (earlier, earlier.to_brief_json(), json.loads(earlier.to_brief_json())):
            changes = incident.evaluate(earlier.next_change).changes_since(given)
            change, = (one for one in changes if one.checklist_id == 'notification-sent')
            self.assertEqual((change.kind, change.before, change.after), ('overdue', 'due', 'overdue'))
            self.assertRegex(change.text, '^Overdue: ')


class Areas(unittest.TestCase):
    def test_an_area_has_its_names_and_its_policy(self):
        area = Safeguard.Area.open('Leeds')
        self.assertEqual((area.id, area.name), ('leeds', 'Leeds'))
        self.assertEqual(area.find_policy(datetime.date(2026, 12, 1)).area, 'leeds')

    def test_packs_can_be_pinned(self):
        version = Safeguard.Catalogue().packs_version
        self.assertEqual(Safeguard.Area.open('leeds', packs_version=version, now=NOW).id, 'leeds')
        with self.assertRaises(GLib.Error) as caught:
            Safeguard.Area.open('leeds', packs_version='1999.01.01')
        self.assertEqual(caught.exception.code, 'packs-not-held')

    def test_an_overlay_applies_and_is_kept_in_a_pickle(self):
        overlay = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'overlay', 'kirklees-numbers.yaml')
        plain = Safeguard.Area.open('kirklees', now=NOW).create('concern')
        ours = Safeguard.Area.open('kirklees', packs=[overlay], now=NOW).create('concern')
        self.assertLess(set(plain.evaluate().layers), set(ours.evaluate().layers))
        self.assertEqual(copied(ours).evaluate().layers, ours.evaluate().layers)

    def test_a_missing_pack_is_not_taken_for_a_path(self):
        for packs in ('missing.yaml', ['missing.yaml']):
            with self.assertRaises(GLib.Error) as caught:
                Safeguard.Area.open('leeds', packs=packs)
            self.assertEqual((caught.exception.code, caught.exception.path), ('file-unreadable', None))

    def test_no_class_gives_an_empty_object(self):
        for klass in (Safeguard.Area, Safeguard.AreaRecord, Safeguard.Result, Safeguard.Input):
            with self.assertRaises(TypeError):
                klass()


class Records(unittest.TestCase):
    def test_keywords_become_the_stored_fields(self):
        record = LEEDS.create('incident', 'r-1')
        first = record.add('facts', {'x-our_ref': [1, {'a': 2.5}]}, at=datetime.date(2026, 12, 21), in_area=True,
                           child_died=Safeguard.Answer.NO, recorded_by='u-1', x_team=None)
        self.assertEqual(dict(record.events[0]), {
            'id': first, 'type': 'facts', 'at': '2026-12-21', 'x-our_ref': [1, {'a': 2.5}], 'in-area': 'yes',
            'child-died': 'no', 'recorded-by': 'u-1', 'recorded': '2026-12-22T09:00:00+00:00'})
        self.assertEqual(json.loads(record.to_json())['events'], [dict(event) for event in record.events])
        self.assertEqual((record.area.id, record.kind, record.id, record.revision), ('leeds', 'incident', 'r-1', 1))

    def test_a_correction_moves_the_due_date(self):
        record = make_incident('2026-12-11')
        clock = notify_panel(record.evaluate())
        self.assertEqual((clock.due, clock.overdue), (datetime.date(2026, 12, 18), True))
        record.correct('e1', 'Wrong date entered', at='2026-12-16', by=None)
        clock = notify_panel(LEEDS.load(record.to_json()).evaluate())
        self.assertEqual((clock.due, clock.overdue, clock.state), (datetime.date(2026, 12, 23), False, 'running'))
        event = record.current_events[0]
        self.assertEqual((event.id, event.type, event.at, event.by),
                         ('e1', 'authority-aware', datetime.date(2026, 12, 16), None))

    def test_reason_is_a_field_if_the_correction_already_has_one(self):
        record = make_incident()
        record.correct('e1', reason='first', at='2026-12-18')
        record.correct('e1', 'second', reason='Told by the police')
        record.retract('e2', reason='third', recorded_by='u-1')
        self.assertEqual([(event['correction-reason'], event.get('reason')) for event in record.events[2:]],
                         [('first', None), ('second', 'Told by the police'), ('third', None)])
        self.assertEqual(len(record.current_events), 1)

    def test_erasing_keeps_own_members_and_other_events(self):
        record, own = make_incident(), {'tags': [], 'team': None}
        record.set_extra('x-own', own)
        record.add('notification-sent', x_own=own)
        record.erase('e2', 'Wrong child', recorded_by='u-1')
        self.assertEqual([event.id for event in record.current_events], ['e1', 'e3'])
        self.assertEqual((record.find_extra('x-own'), record.events[2]['x-own'], record.find_extra('x-other')),
                         (own, own, None))

    def test_an_empty_list_of_fields_erases_nothing(self):
        record = make_incident()
        for name in ('only', 'only-replaced'):
            for empty in (None, float('nan'), []):
                with self.assertRaises(GLib.Error) as caught:
                    record.erase('e2', 'Names a neighbour', {name: empty})
                self.assertEqual((caught.exception.path, record.revision), (name, 2))

    def test_a_clock_says_whether_it_is_only_suggested(self):
        incident = Safeguard.Area.open('rutland', now=NOW).create('incident')
        incident.add('notification-sent')
        result = incident.evaluate()
        items = {item.id: item.suggested for item in result.checklist}
        clocks = {clock.checklist_id: clock.suggested for clock in result.due if clock.due is not None}
        self.assertEqual(clocks, {id: items[id] for id in clocks})
        self.assertEqual((clocks['rapid-review-sent'], any(clocks.values())), (False, True))

    def test_own_values_come_back_exactly(self):
        for value in (3.0, -0.0, 1e300, 2**63, -10**30, [None], '', {'z': [None, 3.0], 'pence': 1.5}):
            record = LEEDS.create('concern')
            record.correct(record.add('contact-received', x_own=value), 'Wrong date', at='2026-12-01')
            imported = LEEDS.import_record('concern', record.events[:1])
            for copy in (record, LEEDS.load(json.loads(record.to_json())), imported):
                self.assertEqual(repr(copy.current_events[0]['x-own']), repr(value))
        record.set_extra('x-own', [datetime.date(2026, 12, 1)])
        self.assertEqual(record.find_extra('x-own'), ['2026-12-01'])
        self.assertRaises(TypeError, record.set_extra, 'x-own', object())

    def test_a_byte_string_must_be_an_integer(self):
        for text in ("b''", "b'-'", "b'01'", "b'1,2'", '[byte 49]', '[byte 49, 0, 49, 0]'):
            fields = GLib.Variant.parse(None, "{'x-own': <%s>}" % text)
            self.assertRaises(GLib.Error, LEEDS.create('concern').add, 'contact-received', fields)

    def test_a_date_means_its_end(self):
        record = LEEDS.create('incident')
        record.add('authority-aware', at=datetime.datetime(2026, 6, 1, 23, 30))
        self.assertEqual(record.events[0]['at'], '2026-06-01T23:30:00+01:00')
        self.assertEqual(notify_panel(record.evaluate(at=datetime.date(2026, 6, 1))).due, datetime.date(2026, 6, 8))
        self.assertEqual(record.evaluate(at='2026-05-31').due, ())
        self.assertEqual(record.evaluate(known='2026-12-21').due, ())
        self.assertTrue(notify_panel(record.evaluate(known='2026-12-22')).overdue)

    def test_a_step_has_its_schema_and_its_clock(self):
        record = make_incident()
        step = next(step for step in record.evaluate().next_steps if step.act == 'notification-sent')
        self.assertEqual((step.schema['type'], record.describe(step.act)['required']), ('object', ['at']))
        self.assertIsInstance(step.clock.due, datetime.date)
        self.assertEqual(notify_panel(record.evaluate()).holder_name, 'the local authority')

    def test_an_error_has_its_code_and_path(self):
        record = make_incident()
        stored = json.loads(record.to_json())
        stored['events'][1]['at'] = '2026-02-30'
        for fail, code, path in [
                (lambda: record.add('authority-aware', at='2026-02-30'), 'impossible-date', 'at'),
                (lambda: record.add('facts', in_aera=True), 'unknown-fact', 'in-aera'),
                (lambda: record.correct('e9', 'Typo'), 'unknown-entry', 'id'),
                (lambda: LEEDS.load(stored), 'impossible-date', 'events[1].at'),
                (lambda: LEEDS.create('incident', ''), 'wrong-value', 'id'),
                (lambda: Safeguard.Area.open('leds'), 'unknown-area', None)]:
            with self.assertRaises(GLib.Error) as caught:
                fail()
            self.assertEqual((caught.exception.code, caught.exception.path), (code, path), caught.exception.message)
            self.assertTrue(caught.exception.matches(Safeguard.Error.quark(), caught.exception.code))
        self.assertEqual(record.revision, 2)

    def test_a_rejected_event_still_reports_danger(self):
        for danger in (True, False):
            with self.assertRaises(GLib.Error) as caught:
                LEEDS.create('concern').add('facts', immediate_danger=danger, at='2026-02-30')
            self.assertEqual((caught.exception.path, '999' in (caught.exception.danger or '')), ('at', danger))

    def test_a_value_that_cannot_be_converted_still_reports_danger(self):
        for kind, event, fields, danger in (('concern', 'facts', {'immediate_danger': True}, True),
                                            ('concern', 'facts', {'immediate_danger': False}, False),
                                            ('concern', 'note', {'text': 'the baby is not breathing'}, True),
                                            ('incident', 'immediate-risk', {}, True)):
            with self.subTest(event=event, danger=danger):
                with self.assertRaises(TypeError) as caught:
                    LEEDS.create(kind).add(event, at=object(), **fields)
                self.assertEqual((bool(caught.exception.danger), '999' in str(caught.exception)), (danger, danger))

    def test_a_value_that_would_change_is_rejected(self):
        with self.assertRaises(ValueError):
            LEEDS.create('concern').add('note', text='fine\0not breathing')
        for pence in (12.0, decimal.Decimal('12.00'), object()):
            with self.assertRaises(TypeError):
                LEEDS.create('fund').add('received', from_='health', pence=pence)

    def test_properties(self):
        record, seen = make_incident(), []
        record.connect('notify::revision', lambda changed, _spec: seen.append(changed.props.revision))
        record.add('facts', child_died=False)
        result = record.evaluate()
        self.assertEqual(seen, [3])
        self.assertIs(result.get_summary(), result.props.summary)
        for value, names in [(notify_panel(result), 'id name due_text state overdue holder_name'),
                             (result.next_steps[0], 'act name clock'), (result.summary, 'headline urgency'),
                             (record.events[0], 'id type by')]:
            for name in names.split():
                self.assertEqual(getattr(value.props, name), getattr(value, name))
        self.assertEqual(record.events[0].props.at, '2026-12-21')
        self.assertEqual(json.loads(result.next_steps[0].props.schema), result.next_steps[0].schema)


class Kinds(unittest.TestCase):
    def test_an_indicator_suggests_a_level(self):
        concern = LEEDS.create('concern')
        concern.add('observed', indicators=['housing/cramped'])
        level = concern.evaluate().concern.get_suggested_level()
        self.assertEqual((level.get_response(), level.get_basis(), len(level.get_reasons())),
                         ('early-help', Safeguard.Basis.MODEL, 1))

    def test_a_result_lists_what_ended_undone(self):
        concern = LEEDS.create('concern')
        for event in ('assessment-started', 'child-seen', 'case-closed'):
            concern.add(event)
        self.assertEqual([item.act for item in concern.evaluate().ended_undone], ['assessment-completed'])

    def test_a_concern_is_provisional_until_its_note_is_reviewed(self):
        concern = LEEDS.create('concern')
        note = concern.add('note', text='bruise on baby, mum says he fell')
        result = concern.evaluate()
        self.assertTrue(result.provisional)
        answers = {name: 'confirmed' for name in result.next_steps[0].schema['properties']
                   if name not in ('at', 'by', 'note')}
        concern.add('note-reviewed', answers, note=note)
        self.assertFalse(concern.evaluate().provisional)
        self.assertIsInstance(result.concern, Safeguard.LevelRuling)

    def test_an_incident_has_its_review(self):
        result = make_incident().evaluate()
        self.assertEqual(result.incident.notifiable, 'yes')
        self.assertIsInstance(result.review, Safeguard.ReviewRuling)
        self.assertIsNone(result.dispute)

    def test_a_meeting_and_its_vote(self):
        meeting = LEEDS.create('meeting')
        meeting.add('opened', body='executive')
        for person, agency in [('p1', 'local-authority'), ('p2', 'health'), ('p3', 'police')]:
            meeting.add('attended', person=person, agency=agency)
        meeting.add('vote', decision='budget', local_authority='yes', health='yes', police='yes')
        result = meeting.evaluate()
        self.assertEqual((result.meeting.quorate, result.votes[0].outcome), ('yes', 'carried'))

    def test_a_fund(self):
        fund = LEEDS.create('fund')
        fund.add('received', at='2026-10-01', from_='health', pence=6_000_000_000)
        self.assertEqual(fund.events[0]['from'], 'health')
        self.assertEqual(sum(line.pence for line in fund.evaluate().fund.income), 6_000_000_000)


class Values(unittest.TestCase):
    def test_a_value_equals_its_id_and_is_still_a_number(self):
        state = Safeguard.ClockState.MET_LATE
        self.assertEqual([state == 'met-late', 'met-late' == state, state != 'met-late', state == 'met',
                          state != 'met', state == int(state), state != int(state), state in {'met-late'}],
                         [True, True, False, False, True, True, False, True])
        self.assertEqual(Safeguard.enum_get_id(Safeguard.ClockState, state), 'met-late')

    def test_a_date_is_parsed_as_the_end_of_its_day(self):
        self.assertEqual(Safeguard.parse_time('2 July 2026').isoformat(), '2026-07-02T23:59:59.999999+01:00')

    def test_an_answer_is_not_a_condition(self):
        for value in (Safeguard.Answer.NO, Safeguard.Answer.YES, Safeguard.Quorate.NO, Safeguard.Ballot.NO,
                      Safeguard.VoteOutcome.NOT_CARRIED, Safeguard.RowState.NO):
            self.assertRaises(TypeError, bool, value)

    def test_every_enumeration_is_found_by_its_id(self):
        enumerations = [one for one in (getattr(Safeguard, name, None) for name in dir(Safeguard))
                        if hasattr(getattr(one, '__info__', None), 'get_values')]
        self.assertIn(Safeguard.ItemState, enumerations)
        for enumeration in enumerations:
            for info in enumeration.__info__.get_values():
                value = enumeration(info.get_value())
                self.assertEqual([{str(value): 1}[value], {value: 1}[str(value)]], [1, 1])
        self.assertTrue(any(item.state in {'due', 'overdue'} for item in make_incident().evaluate().checklist))

    def test_documents(self):
        meeting = LEEDS.create('meeting', 'm-1')
        meeting.add('opened', at='2026-12-15', body='executive')
        info, whole = meeting.evaluate().documents
        self.assertEqual(whole.name, 'record')
        self.assertEqual((info.name, info.title, info.to, info.to_name, info.confidential),
                         ('minutes', 'Minutes', None, None, True))
        self.assertEqual(meeting.document('minutes')[:2], b'PK')
        self.assertIn(b'15 December 2026', meeting.document('minutes', 'html'))
        self.assertNotIn(b'15 December 2026', meeting.document('minutes', 'html', at='2026-12-14'))
        with self.assertRaises(GLib.Error) as caught:
            meeting.document('minutes', to='police')
        self.assertEqual((caught.exception.code, caught.exception.path), ('wrong-value', 'to'))

    def test_pickles(self):
        record = make_incident()
        result = record.evaluate()
        with warnings.catch_warnings():
            warnings.simplefilter('error', RuntimeWarning)
            self.assertEqual(copied(record).to_json(), record.to_json())
            self.assertEqual(copied(record).evaluate().to_json(), result.to_json())
            self.assertEqual(dict(copied(record.events[1])), dict(record.events[1]))
            self.assertEqual(copied(result).next_steps[0].schema, result.next_steps[0].schema)
            self.assertEqual(copied(result).incident.notifiable, 'yes')
            self.assertIs(copied(Safeguard.Answer.NO), Safeguard.Answer.NO)


class Warnings(unittest.TestCase):
    def count_notices(self, text, is_danger=False):
        record = make_incident()
        record.add('information-requested', at='2026-12-21', agencies=['school'])
        record.add('information-received', at='2026-12-21', by='school', summary=text)
        summary = record.evaluate().summary
        self.assertEqual(summary.danger, is_danger)
        return len(summary.safety_notices)

    def test_danger_in_a_return_gives_a_notice(self):
        usual = self.count_notices('Attendance has fallen')
        self.assertEqual(self.count_notices('The child took an overdose in September'), usual + 1)
        # Here the notice replaces the usual question about danger.
        self.assertEqual(self.count_notices('The child is not breathing', is_danger=True), usual)

    def test_danger_in_a_reason_gives_a_notice(self):
        def count(kind, events, reason):
            record = LEEDS.create(kind)
            for event in events[:-1]:
                record.add(event, at='2026-12-21')
            record.add(events[-1], at='2026-12-21', reason=reason)
            return sum('999' in notice for notice in record.evaluate().summary.notices)

        for kind, events in [('concern', ['referral-received']), ('incident', ['authority-aware']),
                             ('dispute', ['at-risk', 'at-risk-ended'])]:
            self.assertEqual(count(kind, events, 'Her brother is not breathing'),
                             count(kind, events, 'Attendance has fallen') + 1, kind)

    def test_an_overdue_action_is_not_left_out_for_later_ones(self):
        record = make_incident('2026-12-14')
        for i, due in enumerate(['2027-01-20'] * 5 + ['2026-12-16']):
            record.add('immediate-action-determined', at='2026-12-15', action=f'Visit home {i}', due=due)
        self.assertIn('Visit home 5.', [step.act for step in record.evaluate().summary.steps])


class ChecklistTest(unittest.TestCase):
    def test_an_outcome_can_be_added_with_its_own_fields(self):
        audit = Safeguard.Area.open('leeds').create('audit')
        audit.add('opened', under='section-175')
        audit.add('return-requested', agencies=['Oak School', 'Elm School'])
        task = next(item for item in audit.evaluate().checklist if item.subject == 'Oak School')
        self.assertEqual(task.fields, {'by': 'Oak School'})
        excused = next(outcome for outcome in task.outcomes if outcome.act == 'excused')
        audit.add(excused.act, excused.fields, reason='Closed')
        self.assertEqual([item.subject for item in audit.evaluate().checklist
                          if item.act == task.act and item.state == 'due'], ['Elm School'])

    def test_a_task_names_the_entry_and_the_fields_that_answer_it(self):
        meeting = Safeguard.Area.open('leeds').create('meeting')
        vote = meeting.add('vote', decision='approve-budget', local_authority='yes', health='yes')
        task = next(item for item in meeting.evaluate().checklist if item.id == f'missing-vote/{vote}')
        self.assertEqual((task.act, task.corrects, task.asks), (None, vote, ['police']))

    def test_an_item_has_dates_and_is_a_row(self):
        result = make_incident().evaluate()
        items = {item.id: item for item in result.checklist}
        aware, notify = items['authority-aware'], items['notification-sent']
        self.assertEqual((aware.state, aware.done, aware.due), ('done', datetime.date(2026, 12, 21), None))
        # 5 working days: 22, 23, 24, 29 and 30 December.
        self.assertEqual(dict(notify), {
            'id': 'notification-sent', 'name': notify.name, 'section': notify.section, 'state': 'due',
            'who': 'the local authority', 'due': datetime.date(2026, 12, 30), 'suggested': False, 'done': None,
            'act': 'notification-sent', 'subject': None, 'to_do_label': notify.to_do_label,
            'done_label': notify.done_label, 'urgency': 'by', 'basis': 'law', 'started_by': aware.ended_by,
            'ended_by': None, 'ended_because': None, 'corrects': None})
        self.assertEqual([dict(item) for item in pickle.loads(pickle.dumps(result)).checklist],
                         [dict(item) for item in result.checklist])

    def test_each_view_names_its_checklist_item(self):
        result = make_incident().evaluate()
        item = next(item for item in result.checklist if item.id == 'notification-sent')
        self.assertEqual((result.status, item.urgency), ('open', 'by'))
        self.assertIn('Children Act 2004', item.citations[0].document)
        for view in result.due, result.next_steps, result.summary.shown_steps:
            self.assertIn(item.id, [entry.checklist_id for entry in view])
        self.assertIn(item.id, [id for step in result.next_steps for id in step.checklist_ids])

    def test_a_summary_divides_its_notices(self):
        record = Safeguard.Area.open('kirklees', now=NOW).create('concern')
        record.add('facts', neglect=True)
        summary = record.evaluate().summary
        self.assertIn('999', summary.safety_notices[0])
        self.assertEqual(list(summary.other_notices), [])
        self.assertIn('Kirklees', summary.caveat)

    def test_a_result_lists_and_finds_its_tables(self):
        result = LEEDS.create('concern').evaluate()
        self.assertEqual(([table.id for table in result.tables], result.find_table('returns')),
                         (['chronology', 'stages'], None))

    def test_every_next_step_is_one_of_the_event_types(self):
        incident = make_incident()
        self.assertLess({step.act for step in incident.evaluate().next_steps}, set(incident.list_event_types()))

    def test_arrangements(self):
        rules = Safeguard.Area.open('stockport', now=NOW).arrangements(on='2019-10-01')
        self.assertIn('Stockport', rules.name)
        self.assertEqual((rules.basis, rules.citations[0].edition), ('local', 'stockport-2019'))
        self.assertEqual([items[0].kind for items in (rules.councils, rules.partners, rules.agencies, rules.processes,
                                                      rules.duties)],
                         ['council', 'partner', 'agency', 'process', 'duty'])
        level, body, step = rules.levels[3], rules.bodies[0], rules.review_steps[0]
        self.assertEqual((level.name, level.basis, level.citations[0].paragraph, level.description),
                         ('Safeguarding concerns', 'local', 'Level 4', level.criteria[0]))
        self.assertIn('section 47', level.response)
        self.assertIn('0161 217 6028', level.contact)
        self.assertEqual(rules.indicators[0].level, rules.levels[0].id)
        self.assertEqual((body.members[0].agency, body.quorum, body.reports_to, body.frequency),
                         ('health', None, None, body.timescales[0].limit))
        self.assertEqual((step.who, step.limit), ('the local authority', '5 working days'))
        self.assertEqual(rules.escalation_processes[1].stages[0].id, 'two-agencies')
        self.assertEqual((rules.shares[0].pence, rules.shares[0].basis_points), (0, 0))
        self.assertEqual(rules.may('executive', 'sign-off', 'action-plan').may, 'yes')
        self.assertEqual(rules.search('practice week')[0].id, 'practice-week')
        self.assertEqual(LEEDS.arrangements().councils[0].id, 'leeds')
        self.assertIn('15 working days', str(LEEDS.arrangements()))

    def test_an_imported_plan_is_transferred(self):
        event = {'type': 'imported', 'at': datetime.date(2026, 11, 2), 'stage': 'child-protection-plan'}
        moved = Safeguard.Area.open('kent', now=NOW).transfer(LEEDS.import_record('concern', [event]), at='2026-12-01')
        self.assertEqual([str(clock.due) for clock in moved.evaluate().due], ['2026-11-16', '2026-12-22', '2027-02-02'])
        self.assertEqual((moved.area.id, moved.as_known('2026-12-21').area.id), ('kent', 'leeds'))

    def test_a_record_is_updated_from_another(self):
        ours, theirs = LEEDS.create('concern'), LEEDS.create('concern')
        ours.add('facts', record_keeper='social-worker')
        table = ours.update_from(theirs, 'sibling', accept=[theirs.add('neglect')], recorded_by='u-1')
        self.assertEqual((table.rows[0]['outcome'], ours.revision), ('added', 2))

    def test_a_record_is_fed(self):
        record, rows = LEEDS.create('concern'), [{'id': 'r1', 'type': 'referral-received', 'at': '2026-12-01'}]
        self.assertEqual(record.sync(json.dumps(rows), None).rows[0]['outcome'], 'added')
        rows += [{'id': 2, 'type': 'child-seen', 'at': datetime.date(2026, 12, 2), 'abuse': None, 'sequence': 1.0},
                 {'id': 3, 'type': 'child-seen', 'at': None}]
        self.assertEqual([row['outcome'] for row in record.sync(rows, live_from=datetime.date(2026, 12, 1)).rows],
                         ['left', 'added', 'rejected'])

    def test_a_bad_cell_rejects_only_its_row(self):
        record = LEEDS.create('concern')
        skipped_by_the_clocks = datetime.datetime(2026, 3, 29, 1, 30)
        rows = [{'id': 'a', 'type': 'facts', 'at': '2026-12-01', 'immediate-danger': True},
                {'id': 'b', 'type': 'child-seen', 'at': skipped_by_the_clocks},
                {'id': 'c', 'type': 'child-seen', 'at': '2026-12-02', 'alone': object()}]
        outcomes = {row['source_event']: row['outcome'] for row in record.sync(rows).rows}
        self.assertEqual(outcomes, {'a': 'added', 'b': 'rejected', 'c': 'rejected'})
        self.assertTrue(record.evaluate().summary.danger)

    def test_rows_that_cannot_be_read_still_report_danger(self):
        with self.assertRaises(GLib.Error) as raised:
            LEEDS.create('concern').sync('[{"id": "a", "type": "facts", "immediate-danger": "yes"}, {"id', None)
        self.assertIn('999', raised.exception.message.splitlines()[0])

    def test_the_year_and_the_report_take_records(self):
        record = make_incident('2026-06-01')
        self.assertIn('r-1', LEEDS.year([record]).answer('2026-12-22'))
        self.assertEqual(json.loads(LEEDS.report([record], year='2026-27').to_json())['year'], '2026-27')
        self.assertTrue(json.loads(LEEDS.report([record], period='2026-27 Q3').to_json())['period']['so_far'])
        with self.assertRaisesRegex(ValueError, 'a quarter or a month'):
            LEEDS.report([record], period='2026-27')

    def test_a_caseload_has_the_date_of_its_area(self):
        census = pathlib.Path(__file__).parents[2] / 'examples' / 'files' / 'census.xml'
        self.assertEqual(Safeguard.Area.open('leeds', now='2023-12-15T09:00').caseload(census).get_last_day(),
                         datetime.date(2023, 12, 15))
        self.assertEqual(LEEDS.caseload(census).get_last_day(), datetime.date(2024, 3, 31))

    def test_an_area_reads_files_with_its_own_packs(self):
        home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (home / 'own.yaml').write_text('safeguard-pack: 1\nid: own\noverlays: rutland\nin-force: {from: 2025-04-01}\n'
                                       'timescales: {rapid-review: 10 working days, assessment: 20 working days}\n')
        (home / 'office').mkdir()
        (home / 'office' / 'incidents.csv').write_text('Ref,Became known,Notified,Rapid review sent\n'
                                                       'S1,02/06/2025,05/06/2025,20/06/2025\n')
        (home / 'list.csv').write_text('Child ID,Assessment start date,Assessment completion date\n1,02/06/2025,\n')
        for packs, n_late in ((None, 0), (home / 'own.yaml', 1)):
            area = Safeguard.Area.open('rutland', packs=packs, now=NOW)
            paper = json.loads(area.report(home / 'office', period='2025-26 Q1').to_json())
            self.assertEqual('missed_timescales' in paper['tables'], bool(n_late))
            self.assertEqual('rapid review of S1' in area.year(home / 'office').answer('2025-07-01'), bool(n_late))
            self.assertEqual(len(area.caseload(home / 'list.csv', year='2025-07-10').overdue), n_late)


class MixedEventsTest(unittest.TestCase):
    def test_add_leaves_out_none_for_a_field_of_another_event(self):
        with_none, without = (LEEDS.create('incident', 'r-1') for _ in range(2))
        with_none.add('authority-aware', at='2026-12-21', child_died=None, action=None)
        without.add('authority-aware', at='2026-12-21')
        self.assertEqual(with_none.to_json(), without.to_json())


if __name__ == '__main__':
    unittest.main()
