# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every text field is read once, by one rule. A vendor can add suggestions, or switch reading off."""
import json
import pathlib
import unittest

import safeguard
from test_added_fields import open_with
from test_case_notes import AREA, URGENT, open_case, with_news

HARM = 'She told me that her stepfather raped her on Saturday.'
OTHER_HARM = 'He said that his dad hit him with a belt last night.'
DANGER = 'I am at the house. The baby is not breathing.'
ROUTINE = 'Police update received, see the attached report.'
KINDS = 'concern', 'incident', 'dispute', 'meeting', 'fund', 'audit', 'risk', 'partnership', 'process'


def quiet_case():
    return open_case(ROUTINE, new_concern=False)


def checks(record):
    return [item for item in record.evaluate().checklist
            if item.state == 'due' and item.id.startswith(('check-for-', 'check-danger'))]


def urgencies(record):
    return [item.urgency for item in checks(record)]


def last_event(record):
    return json.loads(record.to_json())['events'][-1]


class OneRule(unittest.TestCase):
    def test_every_kind_reads_the_evidence_for_an_action(self):
        for kind in KINDS:
            for text, expected in (ROUTINE, []), (HARM, ['today']), (DANGER, ['now']):
                with self.subTest(kind, text=text):
                    record = AREA.create(kind)
                    record.add('action-agreed', action='A1', what='Visit the home', owner='Domestic abuse lead')
                    record.add('action-completed', action='A1', evidence=text)
                    self.assertEqual(urgencies(record), expected)

    def test_harm_in_a_visit_leads_until_it_is_checked(self):
        record = quiet_case()
        record.add('child-seen', reason=HARM)
        check, = checks(record)
        summary = record.evaluate().summary
        self.assertEqual((summary.urgency, summary.steps[0].checklist_id), ('today', check.id))
        tick = record.add('step-done', step=check.id)
        self.assertNotIn(record.evaluate().summary.urgency, URGENT)
        self.assertLessEqual(set(record.evaluate().summary.notices), set(summary.notices))
        record.retract(tick, 'Not done')
        record.add('note', text=OTHER_HARM)
        self.assertEqual(urgencies(record), ['today'])
        record.add('note', text=HARM)
        self.assertEqual(urgencies(record), [])

    def test_harm_after_closure_opens_the_record(self):
        record = quiet_case()
        record.add('assessment-completed')
        record.add('case-closed', reason='Needs met')
        visit = record.add('child-seen', reason=HARM)
        self.assertEqual((record.evaluate().status, urgencies(record)), ('open', ['today']))
        record.retract(visit, 'Wrong child')
        self.assertEqual(urgencies(record), [])

    def test_answering_a_report_raises_no_other_unless_its_reason_has_other_harm(self):
        for reason, expected in ((OTHER_HARM, []), ('He was found unconscious in May. We knew this.', []),
                                 ('She took an overdose last night and was seen in hospital.', ['today']),
                                 (HARM, ['today']), (DANGER, ['now'])):
            record = open_case(OTHER_HARM)
            record.add('report-decided', covers=['n'], outcome='already-known', reason=reason)
            self.assertEqual(urgencies(record), expected, reason)

    def test_a_briefing_is_checked_only_for_present_danger(self):
        for text, expected in ('A baby was seriously injured by her father.', []), (DANGER, ['now']):
            record = AREA.create('process')
            record.add('opened', process='seven-minute-briefing', about='Neglect')
            record.add('briefing-written', background=text, findings=text, learning=text)
            self.assertEqual(urgencies(record), expected)

    def test_the_injuries_under_review_do_not_hide_other_harm(self):
        record = AREA.create('incident')
        record.add('authority-aware', at='2026-12-01')
        record.add('facts', child_seriously_harmed=True, at='2026-12-01')
        record.add('information-received', by='police', summary='She has a fractured arm and her uncle rapes her.')
        self.assertTrue(checks(record))

    def test_danger_on_the_first_day_does_not_hide_other_harm(self):
        for more, expected in ('', []), (' Her uncle sexually abused her.', ['today']):
            record = AREA.create('incident')
            record.add('authority-aware')
            record.add('facts', child_seriously_harmed=True)
            record.add('information-received', by='police', summary='She was found unconscious.' + more)
            self.assertEqual(urgencies(record), expected)

    def test_a_short_month_is_a_date_and_not_a_name(self):
        for day, expected in ('20 Aug', ['now']), ('31 Jul', []):
            record = AREA.create('incident')
            record.add('authority-aware', at='2026-08-01')
            record.add('facts', child_seriously_harmed=True, at='2026-08-01')
            record.add('criteria-met', at='2026-08-21', reason=f'She was found unconscious on {day}.')
            self.assertEqual(urgencies(record), expected, day)

    def test_an_overlay_can_say_that_a_field_recounts_harm(self):
        record = open_with(**{'text-reading': {'known-harm': ['concern/child-seen/*']}}).create('concern')
        record.add('child-seen', reason=HARM)
        self.assertEqual(last_event(record)['text-read'], {'reason': 'routine'})

    def test_one_tick_covers_the_text_that_was_there(self):
        record = AREA.create('partnership')
        record.add('note', text=HARM)
        second = record.add('note', text=OTHER_HARM)
        check, = checks(record)
        record.add('step-done', step=check.id)
        record.correct(second, 'Wrong date', at='2026-12-01')
        self.assertEqual(checks(record), [])
        late = record.add('note', text=OTHER_HARM, at='2026-11-01')
        record.add('step-done', step=check.id)
        self.assertEqual([item.started_by for item in checks(record)], [late])
        record.add('note', text=DANGER)
        self.assertEqual(urgencies(record), ['now'])
        record.add('step-done', step=checks(record)[0].id)
        self.assertEqual(urgencies(record), ['today'])

    def test_harm_and_danger_share_one_item_and_each_needs_an_answer(self):
        for kind in KINDS:
            for texts in (HARM, DANGER), (DANGER, HARM):
                with self.subTest(kind, first=texts[0]):
                    record = AREA.create(kind)
                    for number, text in enumerate(texts):
                        record.add('action-agreed', action=f'A{number}', what='Visit the home', owner='Lead')
                        record.add('action-completed', action=f'A{number}', evidence=text)
                    check, = checks(record)
                    self.assertEqual(check.urgency, 'now')
                    fields = {'facts': {'immediate-danger': False}, 'step-done': {'step': check.id}}
                    answer = record.add(check.act, fields.get(check.act, {}))
                    self.assertEqual(urgencies(record), ['today'])
                    record.retract(answer, 'Not checked')
                    self.assertEqual(urgencies(record), ['now'])

    def test_ruling_out_danger_leaves_harm_in_the_same_field(self):
        for kind in sorted(set(KINDS) - {'incident'}):
            for text, left in (f'{HARM} {DANGER}', ['today']), (DANGER, []):
                with self.subTest(kind, text=text):
                    record = AREA.create(kind)
                    record.add('action-agreed', action='A1', what='Visit the home', owner='Lead')
                    record.add('action-completed', action='A1', evidence=text)
                    check, = checks(record)
                    fields = {'facts': {'immediate-danger': False}, 'step-done': {'step': check.id}}
                    record.add(check.act, fields.get(check.act, {}))
                    self.assertEqual(urgencies(record), left)
                    for check in checks(record):
                        record.add('step-done', step=check.id)
                    self.assertEqual(checks(record), [])

    def test_ruling_out_danger_in_a_review_leaves_other_harm(self):
        sister = 'Her sister told me today that her stepfather raped her.'
        incident = 'On 30 November her father punched her and broke her ribs.'
        belt = 'Dad hits her with a belt.'
        for fields, left in (({'summary': sister}, ['today']), ({'reason': sister}, ['today']),
                             ({'summary': f'{sister} {DANGER}'}, ['today']),
                             ({'summary': f'{HARM} {DANGER}', 'at': '2026-12-01'}, ['today']),
                             ({'summary': f'The baby was not breathing when police arrived. {belt}'}, ['today']),
                             ({'summary': f'She was found unconscious and not breathing. {belt}'}, ['today']),
                             ({'summary': f'She was found unconscious and {belt}'}, ['today']),
                             ({'summary': 'She was found unconscious after her uncle raped her.'}, ['today']),
                             ({'summary': 'She was found unconscious. She is 12 and pregnant.'}, ['today']),
                             ({'summary': 'She was found unconscious. Mum and dad attended and were upset.'}, []),
                             ({'summary': 'He was stabbed and taken to hospital.'}, []),
                             ({'summary': f'{incident} {DANGER}'}, [])):
            with self.subTest(fields):
                record = AREA.create('incident')
                record.add('authority-aware', at='2026-12-01')
                record.add('facts', child_seriously_harmed=True, at='2026-12-01')
                record.add('criteria-met' if 'reason' in fields else 'information-received', by='police', **fields)
                self.assertEqual(record.evaluate().summary.urgency, 'now')
                for _ in range(2):
                    record.add('facts', immediate_danger=False)
                    self.assertEqual(urgencies(record), left)
                for check in checks(record):
                    tick = record.add('step-done', step=check.id)
                    self.assertEqual(checks(record), [])
                    record.retract(tick, 'Not done')
                    self.assertEqual(urgencies(record), left)

    def test_a_sentence_about_an_organisation_needs_a_sign_of_danger(self):
        for text, expected in (('Their employer is one of the bidders.', []),
                               ('Their charity is in the consortium.', []),
                               ('Their employer is at the door with a knife.', ['now']),
                               ('The agency says the toddler is in the canal.', ['now']),
                               ('The charity says the baby is not breathing.', ['now'])):
            record = quiet_case()
            record.add('child-seen', reason=text)
            self.assertEqual(urgencies(record), expected, text)

    def test_the_name_of_a_team_is_routine(self):
        for text, expected in (('Front door', []), ('Ambulance service', []), ('EMERGENCY  DEPARTMENT: ', []),
                               ('Ambulance service now', ['now']), ('Ambulance needed', ['now'])):
            record = quiet_case()
            record.add('child-seen', reason=text)
            self.assertEqual(urgencies(record), expected, text)

    def test_settling_in_is_not_an_emergency(self):
        for text in 'She has settled in well', 'He joins in well.', 'He is fitting in at school.':
            self.assertNotIn(open_case(text).evaluate().summary.urgency, URGENT, text)
        for text in ('He is fitting in class.', 'Baby is fitting in well baby clinic', 'Boy fell in well',
                     f'She had settled in well. {DANGER}'):
            self.assertTrue(open_case(text).evaluate().summary.danger, text)

    def test_a_doubtful_emergency_is_checked_now(self):
        for type, fields, danger in (('facts', {'immediate-danger': False}, False),
                                     ('note-reviewed', {'note': 'n', 'signs-of-harm': 'rejected'}, False),
                                     ('note-reviewed', {'note': 'n', 'immediate-danger': 'confirmed'}, True)):
            record = with_news(open_case(ROUTINE), {'open-case': 'possible-emergency'})
            summary = record.evaluate().summary
            self.assertEqual((summary.urgency, summary.danger, '999' in summary.headline), ('now', False, True))
            record.add(type, fields)
            self.assertEqual((checks(record), record.evaluate().summary.danger), ([], danger))


class ReadOnce(unittest.TestCase):
    def test_the_stored_reading_counts_until_the_text_changes(self):
        record = quiet_case()
        visit = record.add('child-seen', reason=ROUTINE)
        record = AREA.load(record.to_json().replace('"routine"', '"harm"'))
        record.correct(visit, 'Wrong date', at='2026-12-08')
        self.assertEqual(urgencies(record), ['today'])
        record.correct(visit, 'Wrong text', reason='Statutory visit')
        self.assertEqual(urgencies(record), [])

    def test_a_note_keeps_its_reading_when_its_date_changes(self):
        record = with_news(open_case(ROUTINE), {'open-case': 'incident'})
        record.correct('n', 'Wrong date', at='2026-12-08')
        self.assertEqual(last_event(record)['reading']['open-case'], 'incident')

    def test_a_caller_cannot_supply_the_reading(self):
        record = quiet_case()
        record.add('child-seen', {'reason': HARM, 'text-read': {'reason': 'routine'}})
        self.assertEqual(urgencies(record), ['today'])


class Vendor(unittest.TestCase):
    OFF = open_with(**{'text-reading': {'enabled': False}})

    def test_suggestions_are_kept_unconfirmed_with_their_source(self):
        record = open_case(ROUTINE, suggested=['sexual-abuse'], suggested_by='model-2')
        for change in {'at': '2026-12-08'}, {'text': 'Report attached, please read.'}:
            record.correct('n', 'Typo', change)
            self.assertEqual([(one['fact'], one['source']) for one in last_event(record)['suggested']],
                             [('sexual-abuse', 'model-2')])
        result = AREA.load(record.to_json()).evaluate()
        self.assertEqual([(one.fact, one.state) for one in result.suggestions], [('sexual-abuse', 'open')])
        self.assertIn(result.summary.urgency, URGENT)
        record.add('note-reviewed', note='n', sexual_abuse='rejected')
        self.assertNotIn(record.evaluate().summary.urgency, URGENT)

    def test_they_do_not_replace_what_the_reader_found(self):
        self.assertTrue(open_case(DANGER, suggested=['bullying']).evaluate().summary.danger)

    def test_the_readers_own_suggestions_go_with_their_text(self):
        record = open_case(HARM)
        record.correct('n', 'Wrong child', text=ROUTINE, suggested=last_event(record)['suggested'])
        self.assertEqual(last_event(record)['suggested'], [])

    def test_an_unknown_suggestion_is_rejected_only_if_it_has_a_source(self):
        for suggested in ['no-such-fact'], ['age'], [{'words': 'x'}], [['neglect']], 7:
            with self.subTest(suggested), self.assertRaises(safeguard.Error) as caught:
                open_case(ROUTINE, suggested=suggested, suggested_by='model-2')
            self.assertEqual(caught.exception.code, 'unknown-fact')
            self.assertEqual(last_event(open_case(ROUTINE, suggested=suggested))['suggested'], [])

    def unread(self, **fields):
        record = self.OFF.create('concern')
        record.add('facts', age=8, record_keeper='social-worker', immediate_danger=False, at='2026-11-30')
        for event in 'referral-received', 'referral-decided', 'assessment-started', 'child-seen':
            record.add(event, at='2026-11-30', reason=DANGER)
        record.add('note', text=DANGER, id='n', **fields)
        return record

    def test_with_reading_off_the_writer_decides(self):
        for fields, is_new in ({}, True), ({'new_concern': True}, True), ({'new_concern': False}, False):
            record = self.unread(**fields)
            result = record.evaluate()
            self.assertEqual((result.summary.danger, checks(record), list(result.suggestions)), (False, [], []))
            self.assertEqual(any(item.started_by == 'n' and item.urgency == 'today' for item in result.checklist),
                             is_new)
            self.assertIn('not read', ' '.join(result.summary.notices))
        self.assertTrue(self.unread(suggested=['immediate-danger']).evaluate().summary.danger)

    def test_with_reading_off_the_form_requires_an_answer(self):
        for area, is_required in (AREA, False), (self.OFF, True):
            self.assertEqual('new-concern' in area.create('concern').describe('note')['required'], is_required)

    def test_switching_off_keeps_an_open_check(self):
        record = open_with().create('partnership')
        record.add('note', text=HARM)
        self.assertEqual(urgencies(self.OFF.load(record.to_json())), ['today'])

    def test_a_mistake_in_the_overlay_is_rejected(self):
        for section in {'enabld': False}, {'enabled': 'never'}, False:
            with self.subTest(section), self.assertRaises(safeguard.Error):
                open_with(**{'text-reading': section})


class ReadingOffElsewhere(unittest.TestCase):
    """Rutland has switched reading off, and Leeds has not."""
    DOOR = safeguard.Door(pathlib.Path(__file__).resolve().parents[1] / 'walk/unread.yaml')

    def ask(self, verb, area, **keys):
        return self.DOOR.ask(verb, policy=area, lapsed=True, today='2026-12-01', **keys)

    def reject(self, verb, area, record):
        with self.assertRaises(safeguard.Error) as caught:
            self.ask(verb, area, input=record)
        return caught.exception

    def test_search(self):
        for area, is_read in ('rutland', False), ('leeds', True):
            answer = self.ask('search', area, query=DANGER)
            self.assertEqual((answer['may_be_a_concern'], answer['summary']['danger']), (is_read, is_read))

    def test_an_error_warns_only_of_recorded_danger(self):
        self.assertIsNone(self.reject('assess', 'rutland', {'wrong': DANGER}).danger)
        self.assertTrue(self.reject('assess', 'leeds', {'wrong': DANGER}).danger)
        self.assertTrue(self.reject('assess', 'rutland', {'wrong': 1, 'present': ['immediate-danger']}).danger)
        for area, is_read in (Vendor.OFF, False), (AREA, True):
            with self.assertRaises(safeguard.Error) as caught:
                area.create('concern').add('note', text=DANGER, at='never')
            self.assertEqual('999' in str(caught.exception), is_read)

    def test_an_older_request_treats_every_note_the_same(self):
        for verb in 'assess', 'incident':
            one, other = (self.ask(verb, 'rutland', input={'present': [text]}) for text in (DANGER, ROUTINE))
            self.assertEqual((one['summary'], one['taken']), (other['summary'], other['taken']))
            self.assertEqual(one['summary']['urgency'], 'today')

    def test_an_unclear_answer_about_danger_is_not_taken_as_a_note(self):
        for facts in {'immediate-danger': 'yes he has a knife'}, {'immediate-danger': 'yse'}, {'imediate danger': True}:
            self.assertTrue(self.reject('assess', 'rutland', {'facts': facts}).danger, facts)
        error = self.reject('assess', 'rutland', {'facts': {'Is the child breathing?': 'no'}})
        self.assertEqual(error.code, 'unknown-fact')

    def test_a_note_cannot_replace_events(self):
        for verb in 'journey', 'dispute':
            self.assertEqual(self.reject(verb, 'rutland', {'note': DANGER}).path, 'input.note')

    def test_a_typo_is_still_an_error(self):
        self.assertEqual(self.reject('assess', 'rutland', {'present': ['bananas']}).code, 'unknown-fact')
        record = {'id': 'a', 'events': [{'type': 'referal-recieved', 'at': '2026-12-01'}]}
        self.assertEqual(self.reject('journey', 'rutland', record).code, 'unknown-event')


if __name__ == '__main__':
    unittest.main()
