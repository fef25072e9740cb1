# SPDX-License-Identifier: LGPL-2.1-or-later
"""The diary and its calendar file follow a record's checklist."""
import json
import unittest
import uuid

import safeguard

TODAY = '2026-12-22'
AREA = safeguard.Area.open('leeds', now=TODAY)
DOOR = safeguard.Door()


def diary(record, **options):
    return DOOR.ask('diary', inputs=[json.loads(record.to_json())], at=TODAY, today=TODAY, **options)


def calendar(record, **options):
    """From each UID to its date, or to None if it is cancelled."""
    text = diary(record, icalendar=True, **options)['icalendar'].replace('\r\n ', '')
    events = [dict(line.split(':', 1) for line in event.splitlines() if line)
              for event in text.split('BEGIN:VEVENT')[1:]]
    return {event['UID']: None if event.get('STATUS') == 'CANCELLED' else event['DTSTART;VALUE=DATE']
            for event in events}


def find_uid(record, date):
    uid, = [uid for uid, due in calendar(record).items() if due == date]
    return uid


def old_uid(timescale, place=1):
    """The UID that version 1.3 gave."""
    return str(uuid.uuid5(uuid.uuid5(uuid.NAMESPACE_DNS, 'safeguard.invalid'), f'leeds\nr-1\n{timescale}\n{place}\n'))


def old_file(*uids):
    events = ''.join(f'BEGIN:VEVENT\nUID:{uid}\nDTSTART;VALUE=DATE:20261230\nEND:VEVENT\n' for uid in uids)
    return f'BEGIN:VCALENDAR\nPRODID:-//libsafeguard//EN\n{events}END:VCALENDAR\n'


def concern(*types):
    record = AREA.create('concern', 'r-1')
    for name in types:
        record.add(name, at='2026-12-14')
    return record


class Calendar(unittest.TestCase):
    def setUp(self):
        self.record = AREA.create('incident', 'r-1')
        self.record.add('authority-aware', at='2026-12-18')
        self.record.add('notification-sent', at='2026-12-21')
        self.asked = self.record.add('information-requested', at='2026-12-21', agencies=['police'], due='2026-12-30')
        self.record.add('information-requested', at='2026-12-21', agencies=['school'], due='2027-01-03')
        self.police, self.school = find_uid(self.record, '20261230'), find_uid(self.record, '20270103')

    def test_a_retraction_cancels_only_its_own_date(self):
        self.record.retract(self.asked, 'Wrong record')
        for _ in range(60):
            self.record.add('facts', in_area=True)
        events = calendar(self.record)
        self.assertEqual((events[self.police], events[self.school]), (None, '20270103'))

    def test_each_council_keeps_its_own_region(self):
        for area, timescale in (('rutland', 'model-stage-1'), ('camden', 'professionals-agree'),
                                ('calderdale', 'first-five-steps'), ('hartlepool', 'model-stage-1')):
            record = safeguard.Area.open(area, now=TODAY).create('dispute', 'r-1')
            record.add('raised', at='2026-12-21')
            answer = DOOR.ask('dispute', input=json.loads(record.to_json()), at=TODAY)
            self.assertEqual(answer['clocks'][0]['id'], timescale, area)

    def test_a_corrected_agency_is_cancelled(self):
        self.record.correct(self.asked, 'Wrong agency', agencies=['probation'])
        self.assertIsNone(calendar(self.record)[self.police])
        self.assertNotEqual(find_uid(self.record, '20261230'), self.police)

    def test_a_corrected_date_moves_and_is_not_cancelled_in_its_old_period(self):
        self.record.correct(self.asked, 'Wrong date', due='2027-01-06')
        self.assertEqual(calendar(self.record)[self.police], '20270106')
        self.assertNotIn(self.police, calendar(self.record, to='2026-12-31'))

    def test_a_date_comes_back_if_its_completion_is_retracted(self):
        received = self.record.add('information-received', by='police')
        self.assertIsNone(calendar(self.record)[self.police])
        self.record.retract(received, 'Wrong record')
        self.assertEqual(calendar(self.record)[self.police], '20261230')

    def test_older_uids_are_kept_or_cancelled(self):
        kept, replaced = old_uid('rapid-review'), [old_uid('agency-return', place) for place in (1, 2)]
        events = calendar(self.record, earlier=old_file(kept, *replaced))
        self.assertIsNotNone(events[kept])
        self.assertEqual([events[uid] for uid in replaced], [None, None])

    def test_a_first_file_cancels_no_live_work(self):
        events = calendar(concern('referral-received'))
        self.assertTrue(events and all(events.values()))
        self.assertFalse({old_uid('agency-return', place) for place in (1, 2)} & set(calendar(self.record)))

    def test_an_agreed_action_is_listed_without_its_words(self):
        before = {entry['checklist_id'] for entry in diary(self.record)['undated']}
        self.record.add('immediate-action-determined', action='Visit Child Q', owner='Aunt of Child Q')
        answer = diary(self.record, icalendar=True)
        self.assertEqual(len({entry['checklist_id'] for entry in answer['undated']} - before), 1)
        self.assertNotIn('Child Q', str(answer))

    def test_a_shared_date_keeps_its_uid_until_the_last_return(self):
        record = AREA.create('audit', 'r-1')
        record.add('opened', under='section-175')
        other = record.add('return-requested', agencies=['Ash', 'Elm'], due='2027-01-08')
        record.add('return-requested', agencies=['Oak', 'Yew'], due='2027-01-15')
        earlier, uid = find_uid(record, '20270108'), find_uid(record, '20270115')
        record.retract(other, 'Wrong record')
        record.add('return-received', by='Oak')
        events = calendar(record)
        self.assertEqual((events[earlier], events[uid]), (None, '20270115'))
        record.add('return-received', by='Yew')
        self.assertIsNone(calendar(record)[uid])

    def test_closure_cancels_every_date(self):
        record = concern('referral-received')
        before = calendar(record)
        self.assertTrue(any(before.values()))
        record.add('no-further-action')
        after = calendar(record)
        self.assertLessEqual(set(before), set(after))
        self.assertFalse(any(after.values()))


class Actions(unittest.TestCase):
    KINDS = {'concern': ['referral-received'], 'meeting': [], 'dispute': ['raised'], 'partnership': [],
             'incident': ['authority-aware', 'notification-sent', 'local-review-decided', 'rapid-review-sent']}

    def each_record(self):
        """Yields a record, the entry that agreed action A1, and that action's UID."""
        for kind, types in self.KINDS.items():
            record = AREA.create(kind, 'r-1')
            for name in types:
                record.add(name, at='2026-12-14')
            agreed = record.add('action-agreed', at='2026-12-15', action='A1', what='Write', due='2027-05-05')
            yield record, agreed, find_uid(record, '20270505')

    def test_a_lost_date_is_cancelled_after_many_other_actions(self):
        for fields in None, {'action': 'B1'}, {'action': 'a1'}:
            for record, agreed, uid in self.each_record():
                if fields is None:
                    record.retract(agreed, 'Wrong record')
                else:
                    record.correct(agreed, 'Wrong date', due='2027-05-06')
                    record.correct(agreed, 'Mistyped', fields)
                for n in range(60):
                    other = record.add('action-agreed', at='2026-12-16', action=f'C{n}', what='Ask', due='2027-06-01')
                    record.correct(other, 'Wrong date', due='2027-06-02')
                events = calendar(record)
                self.assertIsNone(events[uid])
                self.assertEqual(list(events.values()).count('20270602'), 60)

    def test_a_blank_cannot_remove_a_due_date(self):
        for record, agreed, uid in self.each_record():
            with self.assertRaises(safeguard.Error) as raised:
                record.correct(agreed, 'Mistyped', {'due': ''})
            self.assertEqual(raised.exception.code, 'wrong-value')
            self.assertEqual(calendar(record)[uid], '20270505')

    def test_a_date_that_a_stored_correction_removed_is_cancelled(self):
        for record, agreed, uid in self.each_record():
            record.correct(agreed, 'Wrong date', due='2027-05-06')
            stored = json.loads(record.to_json())
            del stored['events'][-1]['due']
            self.assertIsNone(calendar(AREA.load(json.dumps(stored)))[uid])

    def test_a_moved_date_keeps_its_event_until_the_action_ends(self):
        for ending in 'action-completed', 'action-dropped':
            for record, agreed, uid in self.each_record():
                record.correct(agreed, 'Wrong date', due='2027-05-06')
                self.assertEqual(calendar(record)[uid], '20270506')
                record.add('action-changed', at='2026-12-16', action='A1', due='2027-05-07')
                self.assertEqual(calendar(record)[uid], '20270507')
                record.add(ending, at='2026-12-17', action='A1', reason='Agreed')
                self.assertIsNone(calendar(record)[uid])

    def test_the_old_uid_of_each_dropped_review_action_is_cancelled(self):
        record = AREA.create('incident', 'r-1')
        for name in self.KINDS['incident']:
            record.add(name, at='2026-12-14')
        for n in range(60):
            record.add('action-agreed', at='2026-12-15', action=f'A{n}', what='Write', due='2027-05-05')
            record.add('action-dropped', at='2026-12-15', action=f'A{n}', reason='Agreed')
        events = calendar(record)
        self.assertEqual({events[old_uid('review-action', n + 1)] for n in range(60)}, {None})


class ReplacedSteps(unittest.TestCase):
    def check(self, kind, *entries, area=AREA):
        """Each event that was ever open is still open or is cancelled, with or without actions."""
        for has_actions in False, True:
            record, published = area.create(kind, 'r-1'), {}
            for n, (at, name, fields) in enumerate(entries):
                if name == 'retracted':
                    record.retract(fields, 'Wrong record')
                else:
                    record.add(name, fields, at=at)
                if has_actions:
                    record.add('action-agreed', at=at, action=f'A{n}', what='Write', due='2027-05-05')
                events = calendar(record)
                # An old UID is left alone while its duty is still due on that date.
                missing = {due for uid, due in published.items() if uid not in events}
                self.assertLessEqual(missing, set(events.values()) if kind == 'partnership' else set(), (name, at))
                published.update((uid, due) for uid, due in events.items() if due)
            self.assertLessEqual(set(published), set(events))
            self.assertIn(None, [events[uid] for uid in published])

    def test_each_round_of_a_duty(self):
        days = [f'{year}-09-01' for year in range(2022, 2027)]
        for duty, done in ('yearly-report', days), ('subgroup-reports', [*days, '2026-12-20']):
            self.check('partnership', ('2022-06-15', 'opened', {}), *((at, 'duty-done', {'duty': duty}) for at in done))

    def test_a_new_date_for_a_duty(self):
        self.check('partnership', ('2026-11-15', 'opened', {}),
                   ('2026-11-20', 'redated', {'step': 'subgroup-reports', 'due': '2026-12-14', 'reason': 'Agreed'}),
                   ('2026-11-27', 'duty-done', {'duty': 'subgroup-reports'}))

    def test_an_agreed_date_is_not_given_to_an_earlier_round(self):
        entries = (('2026-07-25', 'opened', {}), ('2026-09-09', 'duty-done', {'duty': 'executive-meeting'}),
                   ('2026-11-20', 'redated', {'step': 'executive-meeting', 'due': '2027-01-08', 'reason': 'Agreed'}))
        area = safeguard.Area.open('leeds', now=TODAY)
        self.check('partnership', *entries, area=area)
        record = area.create('partnership', 'r-1')
        for at, name, fields in entries:
            record.add(name, fields, at=at)
        self.assertEqual(diary(record, icalendar=True)['icalendar'].count('DTSTART;VALUE=DATE:20270108'), 1)

    def test_each_round_of_a_process(self):
        self.check('process', ('2026-08-23', 'opened', {'process': 'home-education'}),
                   ('2026-09-02', 'home-education-recorded', {}),
                   *((f'2026-{month}-05', 'home-education-reviewed', {}) for month in (10, 11, 12)),
                   ('2026-12-17', 'home-education-reviewed', {'review-on': '2026-12-27'}),
                   ('2026-12-20', 'home-education-ended', {'outcome': 'returned-to-school'}))

    def test_a_dispute_that_goes_on_after_it_closed(self):
        self.check('dispute', ('2026-11-15', 'raised', {'kind': 'between-practitioners'}),
                   ('2026-11-20', 'escalated', {}), ('2026-11-21', 'responded', {}), ('2026-11-22', 'resolved', {}),
                   ('2026-11-26', 'escalated', {'to': 'model-practitioners'}),
                   area=safeguard.Area.open('kent', now=TODAY))

    def test_a_review_that_is_put_on_hold(self):
        types = ('authority-aware', 'notification-sent', 'local-review-decided', 'rapid-review-sent',
                 'local-review-signed-off')
        self.check('incident', *(('2026-08-24', name, {}) for name in types),
                   ('2026-09-10', 'publication-planned', {'date': '2026-10-01'}), ('2026-09-26', 'review-written', {}),
                   ('2026-09-28', 'put-on-hold', {'waiting-for': 'inquest'}))

    def test_an_ending_that_is_retracted(self):
        self.check('incident', ('2026-08-23', 'authority-aware', {}), ('2026-09-09', 'rapid-review-sent', {}),
                   ('2026-10-22', 'notification-sent', {}), ('2026-11-03', 'rapid-review-sent', {}),
                   ('2026-11-03', 'retracted', 'e2'))


class Alarms(unittest.TestCase):
    def test_harm_during_an_assessment_is_an_alarm(self):
        record = concern('referral-received', 'referral-decided')
        self.assertEqual(diary(record)['alarms'], [])
        record.add('facts', significant_harm=True)
        result, answer = record.evaluate(), diary(record)
        self.assertEqual([(alarm['code'], alarm['checklist_id']) for alarm in answer['alarms']],
                         [('harm-comes-first', result.summary.steps[0].checklist_id)])
        self.assertEqual({entry['checklist_id'] for entry in answer['entries'] + answer['undated']},
                         {item.id for item in result.checklist if item.state in ('due', 'overdue')}
                         | {clock.checklist_id for clock in result.due})

    def test_routine_work_for_today_is_listed_without_an_alarm(self):
        answer = diary(concern('contact-received'))
        self.assertEqual((answer['alarms'], answer['summary']['urgency']), ([], 'today'))
        self.assertEqual(answer['undated'][0]['urgency'], 'today')

    def test_alarms_do_not_hide_the_urgent_work_of_another_record(self):
        harmed = concern()
        harmed.add('facts', sexual_abuse=True)
        incident = AREA.create('incident', 'z')
        incident.add('authority-aware')
        incident.add('facts', child_died=True, abuse_or_neglect_known_or_suspected=True, in_area=True)
        inputs = [{**json.loads(harmed.to_json()), 'id': name} for name in 'abcd'] + [json.loads(incident.to_json())]
        steps = DOOR.ask('diary', inputs=inputs, at=TODAY, today=TODAY)['summary']['steps']
        self.assertEqual([step['do'][0] for step in steps[:4]], list('abcz'))

    def test_a_move_during_an_enquiry_is_an_alarm_until_the_step_is_done(self):
        def list_items():
            return [one['checklist_id'] for one in diary(record)['alarms'] if one['code'] == 'enquiry-between-areas']

        record = concern('referral-received', 'strategy-discussion')
        record.add('transferred-out')
        item, = list_items()
        record.add('step-done', step=item)
        self.assertEqual(list_items(), [])

    def test_a_closed_case_is_not_an_alarm_until_there_is_a_new_report(self):
        record = concern()
        record.add('facts', at='2026-12-14', significant_harm=True, immediate_danger=False)
        for day, name in enumerate(('referral-received', 'strategy-discussion', 'child-seen',
                                    'section-47-enquiry-completed', 'conference-not-required', 'assessment-completed',
                                    'case-closed'), 14):
            record.add(name, at=f'2026-12-{day}')
        answer = diary(record)
        self.assertEqual(answer['alarms'] + answer['entries'] + answer['undated'], [])
        record.add('facts', sexual_abuse=True)
        self.assertEqual([alarm['code'] for alarm in diary(record)['alarms']], ['harm-comes-first'])


class SimpleFiles(unittest.TestCase):
    def test_a_simple_file_has_the_diary_of_its_stored_record(self):
        def outline(answer):
            return ([alarm['code'] for alarm in answer['alarms']],
                    [(entry['clock'], entry['due'], entry['urgency'], bool(entry['checklist_id']))
                     for entry in answer['entries'] + answer['undated']])

        for kind, members, name in (('concern', {'kind': 'journey'}, 'referral-received'),
                                    ('incident', {}, 'authority-aware')):
            with self.subTest(kind):
                record = AREA.create(kind, 'r-1')
                record.add(name, at='2026-12-14')
                simple = {'id': 'r-1', 'events': [{'type': name, 'at': '2026-12-14'}], **members}
                answer = DOOR.ask('diary', policy='leeds', model=True, lapsed=True, at=TODAY, inputs=[simple])
                stored = diary(record)
                # Only a stored record lists its routine steps.
                stored['undated'] = [entry for entry in stored['undated'] if entry['clock'] != entry['checklist_id']
                                     or entry['urgency'] in ('now', 'today')]
                self.assertEqual(outline(answer), outline(stored))


class MisspeltOwner(unittest.TestCase):
    def test_it_keeps_every_task_and_date(self):
        record = AREA.create('incident')
        record.add('action-agreed', action='A1', what='Train staff', owner='police', due='2027-01-08')
        record.add('action-agreed', action='A2', what='Train nurses', owner='health', due='2027-01-15')
        for owner, dates in (('police', {'20270108'}), ('polcie', {'20270108', '20270115'}), ('probation', set())):
            with self.subTest(owner):
                self.assertEqual(set(calendar(record, owner=owner).values()) & {'20270108', '20270115'}, dates)
                others = diary(record, owner=owner)['other_owners']
                self.assertEqual((others['unknown'], others['count'] == 0), (owner == 'polcie',) * 2)


if __name__ == '__main__':
    unittest.main()
