# SPDX-License-Identifier: LGPL-2.1-or-later
"""Other ways to write an entry: pounds, a choice's words, jobs, and names that could be read in two ways."""
import decimal
import json
import unittest

import safeguard

AREA = safeguard.Area.open('rutland', now='2026-09-21T12:00')


def list_stored(record):
    return json.loads(record.to_json())['events']


def store(kind, event, **fields):
    record = AREA.create(kind)
    record.add(event, **fields)
    return list_stored(record)[-1]


def find_notices(record, *words):
    return [notice for notice in record.evaluate().summary.notices if all(word in notice for word in words)]


class Case(unittest.TestCase):
    def reject(self, kind, event, **fields):
        with self.assertRaises(safeguard.Error) as caught:
            store(kind, event, **fields)
        return caught.exception.code, caught.exception.path


class PoundsTest(Case):
    def test_pounds_are_stored_as_pence(self):
        for fields, pence in (
                ({'pounds': 13800}, 1380000), ({'pence': 13800}, 13800), ({'pounds': 19.99}, 1999),
                ({'pounds': 1.15}, 115), ({'pounds': 0.07}, 7), ({'pounds': 12.0}, 1200), ({'pounds': '.5'}, 50),
                ({'pounds': '£1,250.50'}, 125050), ({'pounds': decimal.Decimal('19.990')}, 1999),
                ({'pounds': decimal.Decimal('19.989999999999998')}, 1999),
                ({'pounds': decimal.Decimal('1E+3')}, 100000),
                ({'pounds': '5', 'pence': ''}, 500), ({'pence': '5', 'pounds': ''}, 5), ({'Pounds': 1}, 100)):
            with self.subTest(fields):
                event = store('fund', 'received', from_='police', **fields)
                self.assertEqual(event['pence'], pence)
                self.assertNotIn('pounds', event)

    def test_every_penny_of_a_float_is_exact(self):
        fund = AREA.create('fund')
        amounts = [*range(1, 120), *range(99_999_950, 100_000_050)]
        for pence in amounts:
            fund.add('spent', heading='training', pounds=pence / 100)
        self.assertEqual([event['pence'] for event in list_stored(fund)], amounts)

    def test_bad_amounts_are_rejected(self):
        for fields, code in (
                ({'pounds': 19.999}, 'wrong-type'), ({'pounds': '0.001'}, 'wrong-type'),
                ({'pounds': 1e-9}, 'wrong-type'), ({'pounds': -1}, 'out-of-range'),
                ({'pounds': '-'}, 'wrong-type'), ({'pounds': '£ -'}, 'wrong-type'), ({'pounds': '()'}, 'wrong-type'),
                ({'pounds': '1.500'}, 'wrong-type'), ({'pounds': '£14.000'}, 'wrong-type'),
                ({'pounds': '12,50'}, 'wrong-type'), ({'pounds': '5k'}, 'wrong-type'), ({'pounds': True}, 'wrong-type'),
                ({'pounds': [1, 2]}, 'wrong-type'), ({'pounds': '5 CR'}, 'wrong-type'),
                ({'pounds': '9' * 30}, 'out-of-range'), ({'pounds': 1, 'pence': 100}, 'duplicate-key'),
                ({'pence': 100, 'pounds': 1}, 'duplicate-key')):
            with self.subTest(fields):
                self.assertEqual(self.reject('fund', 'received', from_='police', **fields), (code, 'pounds'))
        self.assertEqual(self.reject('fund', 'received', from_='police', amount=1), ('unknown-key', 'amount'))
        self.assertEqual(self.reject('fund', 'period-locked', period='2025-26', pounds=1), ('unknown-key', 'pounds'))

    def test_a_correction_and_a_retry_can_use_pounds(self):
        fund = AREA.create('fund')
        fund.add('received', id='a', from_='police', pence=1999)
        with self.assertRaises(safeguard.Error) as caught:
            fund.add('received', id='a', from_='police', pounds=19.99)
        self.assertEqual(caught.exception.code, 'duplicate-event')
        fund.correct('a', 'Wrong amount', pounds=25)
        self.assertEqual(list_stored(fund)[-1]['pence'], 2500)


class ChoicesTest(Case):
    def test_a_choice_can_be_its_words(self):
        self.assertEqual(store('partnership', 'duty-done', duty='Yearly report')['duty'], 'yearly-report')
        event = store('concern', 'placement-made', placement_type='Temporary carer')
        self.assertEqual(event['placement-type'], 'temporary-carer')
        self.assertEqual(store('concern', 'judgement', duty='Section 47', by='a', reason='b')['duty'], 'section-47')

    def test_a_job_is_stored_as_it_was_typed(self):
        for job in 'housing officer', 'Probation Officer', 'paediatrician', 'SENCO':
            with self.subTest(job):
                event = store('concern', 'facts', reporter=job, record_keeper=job)
                self.assertEqual((event['reporter'], event['record-keeper']), (job, job))

    def test_a_job_gets_the_advice_for_its_role(self):
        def advise(who):
            record = safeguard.Area.open('leeds', now='2026-12-01T10:00').create('concern', 'c')
            record.add('facts', reporter=who, record_keeper=who, neglect=True)
            result = record.evaluate()
            return str(result.summary), [task.id for task in result.checklist]

        for job, role in (('housing officer', 'professional'), ('Probation Officer', 'professional'),
                          ('paediatrician', 'nurse'), ('SENCO', 'teacher')):
            self.assertEqual(advise(job), advise(role), job)

    def test_doubtful_words_still_ask(self):
        for job in ('team manager', 'manager', 'family support worker'):
            self.assertEqual(self.reject('concern', 'facts', record_keeper=job), ('wrong-value', 'record-keeper'))
        for word in ('kinship', 'relative', 'parent'):
            self.assertEqual(self.reject('concern', 'placement-made', placement_type=word),
                             ('wrong-value', 'placement-type'))

    def test_foster_care_is_explained_until_it_is_corrected(self):
        case = AREA.create('concern')
        entry = case.add('became-looked-after', placement_type='Foster care')
        self.assertEqual(list_stored(case)[0]['placement-type'], 'other')
        self.assertEqual(len(find_notices(case, "'temporary-carer'", entry)), 1)
        case.correct(entry, 'The approval is temporary', placement_type='temporary-carer')
        self.assertEqual(find_notices(case, "'temporary-carer'"), [])

    def test_foster_care_is_not_explained_after_an_older_version_corrects_it(self):
        case = AREA.create('concern')
        case.add('became-looked-after', placement_type='foster-care')
        stored = json.loads(case.to_json())
        stored['events'][0]['placement-type'] = 'temporary-carer'
        self.assertEqual(find_notices(AREA.load(json.dumps(stored)), "'foster-care'"), [])


class OtherNamesTest(Case):
    def start(self, name):
        incident = AREA.create('incident')
        incident.add('facts', child_died=True, abuse=True, in_area=True)
        incident.add('notification-sent')
        incident.add(name, id='met')
        return incident

    def test_the_summary_says_what_was_recorded(self):
        for name, stored in (('notified', 'notification-sent'), ('aware', 'authority-aware'),
                             ('serious-incident-notification', 'notification-sent'),
                             ('rapid-review-held', 'review-undertaken'), ('lcspr', 'local-review-decided')):
            with self.subTest(name):
                incident = self.start(name)
                self.assertEqual(list_stored(incident)[-1]['type'], stored)
                self.assertEqual(len(find_notices(incident, name, stored, 'retract entry met')), 1)
                self.assertEqual(find_notices(self.start(stored), 'retract entry'), [])
                self.assertEqual(*([(item.id, item.state) for item in one.evaluate().checklist]
                                   for one in (incident, self.start(stored))))

    def test_a_future_act_is_rejected(self):
        for kind, name, real in (('incident', 'notification-to-be-sent', 'notification-sent'),
                                 ('incident', 'Panel to be notified', 'notification-sent'),
                                 ('incident', 'rapid-review-to-be-held', 'review-undertaken'),
                                 ('dispute', 'to-be-resolved', 'resolved')):
            with self.subTest(name):
                record = AREA.create(kind)
                with self.assertRaises(safeguard.Error) as caught:
                    record.add(name, reason='The baby is not breathing')
                error = caught.exception
                self.assertEqual((error.code, error.path, record.revision), ('unknown-event', 'type', 0))
                self.assertIn(f"'{real}'", error.remedy)
                self.assertIsNotNone(error.danger)
                with self.assertRaises(safeguard.Error):
                    AREA.import_record(kind, [{'type': name, 'at': '2026-09-01'}])
        self.assertEqual(store('concern', 'Ceased to be looked after')['type'], 'ceased-to-be-looked-after')

    def test_a_stored_future_act_is_explained(self):
        event = {'id': 'soon', 'type': 'notification-sent', 'at': '2026-09-01', 'entered-as': 'notification-to-be-sent'}
        incident = AREA.load({**json.loads(AREA.create('incident').to_json()), 'events': [event]})
        self.assertEqual(len(find_notices(incident, 'already happened', 'retract entry soon')), 1)
        incident.correct('soon', 'Wrong date', at='2026-09-02')

    def test_a_name_that_could_end_tasks_by_mistake_is_rejected(self):
        for name in ('rapid-review-started', 'rapid-review-is-started', 'the-rapid-review-started',
                     'rapidReviewStarted', 'Rapid review started'):
            with self.subTest(name):
                incident = self.start('information-requested')
                with self.assertRaises(safeguard.Error) as caught:
                    incident.add(name, reason='The baby is not breathing')
                error = caught.exception
                self.assertEqual((error.code, error.path, incident.revision), ('unknown-event', 'type', 3))
                self.assertRegex(error.remedy, "'information-requested'.*'rapid-review-convened'")
                self.assertIsNotNone(error.danger)

    def test_a_stored_entry_with_that_name_keeps_its_meaning(self):
        real = self.start('rapid-review-convened')
        stored = json.loads(real.to_json())
        stored['events'][-1]['entered-as'] = 'rapid-review-started'
        incident = AREA.load(stored)
        self.assertEqual(*([(item.id, item.state) for item in one.evaluate().checklist] for one in (incident, real)))
        self.assertEqual(len(find_notices(incident, 'rapid-review-convened', 'retract entry met')), 1)
        incident.correct('met', 'Wrong agency', by='police')

    def test_every_spelling_of_a_doubtful_name_is_explained(self):
        for name in ('rapid-review-is-held', 'the-rapid-review-held', 'rapidReviewHeld'):
            with self.subTest(name):
                incident = self.start(name)
                self.assertEqual(list_stored(incident)[-1]['entered-as'], 'rapid-review-held')
                self.assertEqual(len(find_notices(incident, 'review-undertaken', 'retract entry met')), 1)
        for name in ('rapid-review-meeting', 'the-panel-is-notified', 'Rapid review convened'):
            self.assertNotIn('entered-as', store('incident', name))

    def test_the_notice_ends_once_the_record_has_moved_on(self):
        incident = self.start('rapid-review-held')
        incident.add('facts-gathered')
        self.assertEqual(len(find_notices(incident, 'retract entry met')), 1)
        later = safeguard.Area.open('rutland', now='2026-09-22T12:00').load(incident.to_json())
        self.assertEqual(find_notices(later, 'retract entry met'), [])

    def test_a_retry_matches_an_entry_with_the_events_own_name(self):
        with self.assertRaises(safeguard.Error) as caught:
            self.start('review-undertaken').add('rapid-review-held', id='met')
        self.assertEqual(caught.exception.code, 'duplicate-event')


class NightRangeTest(Case):
    def test_a_time_that_may_be_a_range_is_rejected(self):
        for fields, path in (({'at': '2026-07-02 22:00-02:00'}, 'at'), ({'at': '2026-07-02 22:00-02'}, 'at'),
                             ({'at': '2026-07-02 05:00-05:00'}, 'at'), ({'at': '2026-07-02 22:00-00:00'}, 'at'),
                             ({'at': '2026-07-02', 'time': '22:00-02:00'}, 'time')):
            record = AREA.create('concern')
            with self.subTest(fields), self.assertRaises(safeguard.Error) as caught:
                record.add('facts', immediate_danger=True, **fields)
            error = caught.exception
            self.assertEqual((error.code, error.path, record.revision), ('impossible-time', path, 0))
            self.assertIn('one time', error.remedy)
            self.assertIsNotNone(error.danger)

    def test_a_fields_date_and_a_timescales_start_are_checked_too(self):
        with self.assertRaises(safeguard.Error) as caught:
            AREA.create('incident').add('action-agreed', what='Write the plan', due='2026-10-02 22:00-02:00')
        self.assertEqual((caught.exception.code, caught.exception.path), ('impossible-time', 'due'))
        with self.assertRaises(safeguard.Error) as caught:
            safeguard.Door().answer({'safeguard-request': 1, 'verb': 'due', 'policy': 'england',
                                     'clock': 'rapid review', 'from': '2026-07-02 22:00-02:00'})
        self.assertEqual(caught.exception.code, 'impossible-time')

    def test_clear_offsets_and_ranges_are_accepted(self):
        for typed, stored in (('2026-07-02T22:00-02:00', '03T01:00'), ('2026-07-02 22:00:00-02', '03T01:00'),
                              ('2026-07-02 22:00:00-02:00', '03T01:00'), ('2026-07-02 22:00-0200', '03T01:00'),
                              ('2026-07-02 22:00+02:00', '02T21:00'), ('2026-07-02 22:00 to 02:00', '02T22:00'),
                              ('2026-07-02 22:00 - 02:00', '02T22:00'), ('2026-07-02 04:59-05:00', '02T04:59'),
                              ('02/07/2026 22:00-02:00', '02T22:00')):
            record = AREA.create('concern')
            record.add('child-seen', at=typed)
            self.assertEqual(list_stored(record)[-1]['at'][8:16], stored, typed)

    def test_history_and_retries_are_not_new_entries(self):
        for event in ({'type': 'authority-aware', 'at': '2026-07-02 22:00:00-02:00'},
                      {'type': 'rapid-review-started', 'at': '2026-07-03'}):
            rows = [{'id': 'sent', 'type': 'notification-sent', 'at': '2026-07-03'}, {'id': 'old', **event}]
            fed, imported = AREA.create('incident'), AREA.import_record('incident', rows)
            self.assertEqual([row['outcome'] for row in fed.sync(rows).rows], ['added'] * 2)
            # An earlier release stored the same time from this spelling.
            rows[1]['at'] = event['at'].replace('22:00:00', '22:00')
            self.assertNotIn('rejected', [row['outcome'] for row in fed.sync(rows).rows])
            with self.assertRaises(safeguard.Error) as caught:
                imported.add(event['type'], at=rows[1]['at'], id='old')
            self.assertEqual(caught.exception.code, 'duplicate-event')

    def test_a_new_fed_or_imported_one_is_rejected(self):
        # The second would be midnight in London.
        for fields in ({'at': '2026-07-02 22:00-02:00'}, {'at': '2026-07-02 21:00-02:00'},
                       {'at': '2026-07-02', 'time': '22:00-02:00'}):
            rows, record = [{'id': 'a', 'type': 'went-missing', **fields}], AREA.create('concern')
            for _ in range(2):
                self.assertEqual([row['outcome'] for row in record.sync(rows).rows], ['rejected'])
            self.assertEqual([event['at'] for event in list_stored(record) if event['type'] == 'went-missing'],
                             ['2026-07-02'])
            with self.assertRaises(safeguard.Error) as caught:
                AREA.import_record('concern', rows)
            self.assertEqual(caught.exception.code, 'impossible-time')

    def test_a_stored_one_keeps_its_offset(self):
        event = {'id': 'seen', 'type': 'child-seen', 'at': '2026-07-02 22:00-02:00'}
        record = AREA.load({**json.loads(AREA.create('concern').to_json()), 'events': [event]})
        record.correct('seen', 'Wrong agency', by='police')
        self.assertEqual(list_stored(record)[-1]['at'][:16], '2026-07-03T01:00')
        self.assertTrue(record.evaluate().summary.headline)


class MotionsTest(Case):
    def vote_twice(self, words, first, second):
        meeting = AREA.create('meeting')
        meeting.add('opened', at='2026-09-15', body='executive')
        for agency in ('local-authority', 'health', 'police'):
            meeting.add('attended', person=agency, agency=agency)
        meeting.add('vote', decision=words, item=first, local_authority='yes', health='yes', police='no')
        meeting.add('vote', decision=words.lower(), item=second, police='yes')
        return meeting

    def test_votes_in_the_same_words_are_queried_only_if_an_item_would_join_them(self):
        strategy = 'Adopt the neglect strategy'
        for words, first, second, n_notices in (
                (strategy, '', '', 1), (strategy, '4', '', 1), (strategy, '4', '4', 0), (strategy, '4', '5', 0),
                ('Approve the budget', '', '', 0), ('Notify the panel of the incident', '', '', 0)):
            with self.subTest(words=words, first=first, second=second):
                meeting = self.vote_twice(words, first, second)
                self.assertEqual(len(find_notices(meeting, "'item'", 'e5', 'e6')), n_notices)


if __name__ == '__main__':
    unittest.main()
