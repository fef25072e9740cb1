# SPDX-License-Identifier: LGPL-2.1-or-later
"""A note on an open case is read for what is new."""
import collections
import csv
import json
import pathlib
import re
import unittest

import safeguard

AREA = safeguard.Area.open('rutland', now='2026-12-09T12:00')
KNOWN_HARM = 'Referral to the sexual abuse recovery service accepted. Wait is about eight weeks.'
BROKEN_PLAN = 'Dad is back living in the house.'
INCIDENT = 'She had fresh bruises on her arm today and said that her stepdad grabbed her last night.'
SOUNDS_SERIOUS = 'Mum pulled him away at the gate and he cried.'
URGENT = ('now', 'today')
ROOT = pathlib.Path(__file__).resolve().parents[2]


def open_case(text, age=8, **fields):
    record = AREA.create('concern')
    record.add('facts', age=age, reporter='social-worker', immediate_danger=False, health_or_development_impaired=True,
               at='2026-12-07')
    for event in 'referral-received', 'referral-decided', 'assessment-started':
        record.add(event, at='2026-12-07')
    for item in record.evaluate().checklist:
        if item.act == 'step-done' and item.state in ('due', 'overdue'):
            record.add('step-done', step=item.id)
    record.add('note', text=text, id='n', **fields)
    return record


def first_concern(text):
    record = AREA.create('concern')
    record.add('note', text=text)
    return record.evaluate().summary


def with_news(record, news):
    stored = json.loads(record.to_json())
    reading = stored['events'][-1]['reading']
    del reading['open-case']
    reading.update(news)
    return AREA.load(json.dumps(stored))


class FirstNotes(unittest.TestCase):
    def test_a_mild_note_starts_with_telling_the_lead(self):
        for text, action in (('Mum has lost her job and they are behind with the rent.', 'early-help'),
                             ('He is severely disabled and the family need respite care.', 'child-in-need')):
            for fields in {}, {'reporter': 'teacher'}:
                record = AREA.create('concern')
                record.add('note', text=text, **fields)
                summary = record.evaluate().summary
                steps = [step.checklist_id.partition('@')[0] for step in summary.steps]
                self.assertEqual((summary.action, steps[0], steps.count('tell-lead')), (action, 'tell-lead', 1))
                self.assertIn('write-down', steps)

    def test_someone_with_no_lead_is_not_sent_to_one(self):
        for role in 'public', 'safeguarding-lead', 'social-worker':
            record = AREA.create('concern')
            record.add('note', text='Mum has lost her job and they are behind with the rent.', reporter=role)
            result = record.evaluate()
            self.assertEqual(result.summary.action, 'early-help')
            self.assertEqual([item.id for item in result.checklist if item.id.startswith('tell-lead')], [])

    def test_programs_may_leave_out_whether_it_is_a_new_concern(self):
        form = AREA.create('concern').describe('note')
        self.assertNotIn('new-concern', form['required'])
        self.assertEqual(form['properties']['new-concern']['description'], 'If unsure, choose Yes.')


class NoReply(unittest.TestCase):
    def test_unanswered_messages_are_no_emergency(self):
        for text in ('Mum is not responding to texts.', "Dad isn't responding to my calls or messages.",
                     'Father is unresponsive to letters.', 'Mum is not answering her phone.',
                     'Parents not responding to calls, texts or emails about the review meeting.',
                     'Mum is not responding to texts. Home visit done, the children were seen alone.',
                     'Mum has been unresponsive to calls.', 'She is not responding to emails.',
                     'Still not responding to letters.', 'GP not responding.', ' The school nurse is not responding',
                     "Children's social care have been unresponsive.\n"):
            with self.subTest(text):
                self.assertNotIn(open_case(text).evaluate().summary.urgency, URGENT)
                self.assertFalse(first_concern(text).danger)

    def test_silence_is_an_emergency_if_anything_else_suggests_one(self):
        for text in ('She is not responding to my voice.', 'He is not responding to calls or touch.',
                     'The baby is not responding to treatment.', 'He is not responding to calls of his name.',
                     'He is lying in the garden, not responding to our calls.',
                     'She texted goodbye and is not responding to calls.',
                     'She took an overdose. She is not responding to messages.',
                     'Dad threatened to drive the kids into the river and is not responding to calls.',
                     'Mum is not responding to texts. The baby has stopped breathing.'):
            with self.subTest(text):
                self.assertTrue(open_case(text, new_concern=False).evaluate().summary.danger)
                self.assertTrue(first_concern(text).danger)

    def test_a_call_or_a_request_may_be_spoken_to_the_child(self):
        for text in ('Ben was hit by a ball and is not responding to my calls.',
                     'He fell over at break and is unresponsive to requests.',
                     'He vaped something and is unresponsive to our calls.', 'Tom is unresponsive to verbal requests.'):
            self.assertTrue(first_concern(text).danger, text)
        self.assertFalse(first_concern('Dad is still not responding to calls.').danger)

    def test_a_message_to_someone_else_does_not_explain_a_silent_child(self):
        for text in ('Ben was hit by a ball and is not responding to my calls. I phoned mum.',
                     'He vaped something and is unresponsive to our calls. Mum is not answering her phone.',
                     'He dropped his phone, fell over and is unresponsive to requests.',
                     'Tom fell off the climbing frame at school not responding to calls.',
                     'Ben was hit by a ball. I have texted mum but Ben is not responding.',
                     'Ben was hit by a ball. I texted aunt but he is not responding.',
                     'Amy vaped something. I texted mum but she has been unresponsive.',
                     'Tom fell off the climbing frame with teacher not responding to calls.',
                     'Ben was hit by a ball. I have texted mum but he is not responding.'):
            with self.subTest(text):
                self.assertTrue(first_concern(text).danger)
        for text in ("Mum's not responding to calls.", 'Stepdad is not responding to calls.',
                     'CAMHS are not responding to requests.', 'Once again mum is not responding to my calls.'):
            with self.subTest(text):
                self.assertFalse(first_concern(text).danger)

    def test_it_never_guesses_who_is_silent(self):
        for text in ('Noah choked at lunch. We messaged the nurse and he is unresponsive.',
                     'I have texted mum but she is not responding.', 'She is not responding to texts.',
                     "Noah choked at lunch and is not responding to mum's calls.",
                     "Noah is unresponsive to his teacher's requests.",
                     'Noah was found by his teacher unresponsive to calls.',
                     'The boy with the social worker is not responding to calls.'):
            with self.subTest(text):
                self.assertTrue(first_concern(text).danger)
                self.assertEqual(open_case(text).evaluate().summary.urgency, 'now')

    def test_a_longer_name_for_a_bystander_still_needs_action_today(self):
        for adult in 'his class teacher', 'mum and dad':
            self.assertIn(first_concern(f'Noah was found by {adult} unresponsive to calls.').urgency, ('now', 'today'))

    def test_a_silent_agency_is_quiet_only_if_the_note_says_nothing_else(self):
        for text in ('Mum not responding.', 'Noah choked. GP not responding.', 'GP not responding.\nNoah choked.',
                     'At school not responding.', 'Teacher not responding to voice.'):
            with self.subTest(text):
                self.assertTrue(first_concern(text).danger)

    def test_a_silent_agency_is_no_emergency_in_an_incident(self):
        for text, is_urgent in ('GP not responding.', False), ('Her brother choked. GP not responding.', True):
            record = AREA.create('incident')
            record.add('authority-aware', at='2026-12-07')
            record.add('note', text=text)
            self.assertEqual(record.evaluate().summary.urgency == 'now', is_urgent, text)

    def test_a_goodbye_or_threat_can_be_in_any_words(self):
        for text in ('She left a note for her mum and is not responding to calls.',
                     'She said she wants it all to stop, and is not responding to messages.',
                     'He said he would shoot them all. Mum is not answering the phone.',
                     'Dad is going to stab mum tonight. Mum is not responding to calls.',
                     'She posted that this is the end and is not responding to messages.',
                     'He is diabetic and is not responding to calls from the bathroom.',
                     'The baby is not responding to her calls.'):
            with self.subTest(text):
                self.assertTrue(first_concern(text).danger)
                self.assertEqual(open_case(text).evaluate().summary.urgency, 'now')


class CaseNotes(unittest.TestCase):
    def test_known_harm_is_quiet_only_on_an_open_case(self):
        self.assertIn(first_concern(KNOWN_HARM).action, ('refer-today', 'refer-now'))
        self.assertNotIn(open_case(KNOWN_HARM).evaluate().summary.urgency, URGENT)

    def test_a_person_can_overrule_the_reader(self):
        self.assertIn(open_case(KNOWN_HARM, new_concern=True).evaluate().summary.urgency, URGENT)
        record = open_case(KNOWN_HARM)
        record.add('note-reviewed', note='n', sexual_abuse='confirmed')
        self.assertIn(record.evaluate().summary.urgency, URGENT)

    def test_not_a_new_concern_outweighs_only_a_guess(self):
        for news, urgencies in ('concern', ()), ('incident', ('today',)), ('emergency', ('now',)):
            summary = with_news(open_case(BROKEN_PLAN, new_concern=False), {'open-case': news}).evaluate().summary
            self.assertEqual(tuple(one for one in URGENT if summary.urgency == one), urgencies, news)
        self.assertIn(open_case(INCIDENT, new_concern=False).evaluate().summary.urgency, URGENT)

    def test_a_clerical_note_reopens_nothing(self):
        def after_closure(text, **fields):
            record = open_case('Visit booked.', new_concern=False)
            record.add('assessment-completed')
            record.add('case-closed', reason='Needs met')
            record.add('note', text=text, **fields)
            return record.evaluate().summary

        for text in ('Category corrected from neglect to emotional abuse for the census return.',
                     'Copy of child protection conference minutes sent to new GP.',
                     KNOWN_HARM):
            self.assertEqual(after_closure(text, new_concern=False).action, 'none', text)
        self.assertIn(after_closure(KNOWN_HARM).urgency, URGENT)
        self.assertIn(after_closure(INCIDENT, new_concern=False).urgency, URGENT)
        self.assertEqual(after_closure('He is not breathing.', new_concern=False).action, 'emergency')

    def test_a_broken_plan_is_checked_today(self):
        record = open_case(BROKEN_PLAN)
        self.assertEqual(record.evaluate().summary.urgency, 'today')
        record.add('note-reviewed', note='n', signs_of_harm='rejected')
        self.assertNotIn(record.evaluate().summary.urgency, URGENT)

    def test_an_emergency_leads_until_it_is_rejected(self):
        record = with_news(open_case('Home visit completed.'), {'open-case': 'emergency'})
        self.assertEqual(record.evaluate().summary.action, 'emergency')
        record.add('note-reviewed', note='n', immediate_danger='rejected', signs_of_harm='rejected')
        self.assertNotIn(record.evaluate().summary.urgency, URGENT)

    def test_the_death_of_a_sibling_is_never_routine(self):
        self.assertIn(open_case('Her baby brother died last night.').evaluate().summary.urgency, URGENT)

    def test_any_childs_death_is_suggested_once(self):
        for text in ('Sibling died', 'His sister died in hospital.', 'Death of a sibling.',
                     'Two brothers died in a fire.', 'He and his brother died in a fire.'):
            facts = [one['fact'] for one in json.loads(open_case(text).to_json())['events'][-1]['suggested']]
            self.assertEqual(facts.count('child-died'), 1, text)

    def test_a_note_from_an_earlier_version_keeps_its_reading(self):
        self.assertIn(with_news(open_case(KNOWN_HARM), {}).evaluate().summary.urgency, URGENT)


class FullLengthNotes(unittest.TestCase):
    """Prints the figures in doc/error-rates.md. Do not change the reader to fit these notes."""

    @classmethod
    def setUpClass(cls):
        lines = (ROOT / 'tests/words/case-notes-full-length.tsv').read_text(encoding='utf-8').splitlines()
        cls.rows = list(csv.DictReader((line for line in lines if not line.startswith('#')), delimiter='\t',
                                       quoting=csv.QUOTE_NONE))

    def count(self, **fields):
        """Counts the notes of each set and label: all of them, the urgent ones and those with 999 in the headline."""
        total, urgent, emergency = (collections.Counter() for _ in range(3))
        for row in self.rows:
            summary = open_case(row['text'], int(row['age']), **fields).evaluate().summary
            key = row['set'], row['label']
            total[key] += 1
            urgent[key] += summary.urgency in URGENT
            emergency[key] += summary.urgency == 'now' and '999' in summary.headline
        for key in total:
            print(*key, fields, f'of {total[key]}: {urgent[key]} now or today, {emergency[key]} with 999')
        return total, urgent, emergency

    def test_the_reader_decides(self):
        total, urgent, emergency = self.count()
        self.assertEqual(sum(total.values()), 360)
        self.assertGreaterEqual(emergency['usual', 'emergency'], 0.97 * total['usual', 'emergency'])
        self.assertLessEqual(urgent['usual', 'routine'], 0.1 * total['usual', 'routine'])
        for key in total:
            if key[1] != 'routine':
                self.assertGreaterEqual(urgent[key], (1 if key[1] == 'emergency' else 0.97) * total[key], key)
        # These miss the aims of 97% and 10%. Tighten the limits when the reader improves.
        self.assertGreaterEqual(emergency['indirect', 'emergency'], 14)
        self.assertLessEqual(urgent['long', 'routine'], 5)

    def test_the_writer_says_no(self):
        total, urgent, emergency = self.count(new_concern=False)
        self.assertGreaterEqual(emergency['usual', 'emergency'], 0.97 * total['usual', 'emergency'])
        self.assertGreaterEqual(urgent['usual', 'new-harm'] + urgent['long', 'new-harm'], 90)
        self.assertGreaterEqual(urgent['indirect', 'emergency'], 19)
        self.assertLessEqual(urgent['usual', 'routine'] + urgent['long', 'routine'], 6)

    def test_they_are_not_training_notes(self):
        def get_words(text):
            return tuple(re.findall(r'\w+', text.lower()))

        trained = {get_words(line.split(' | ')[-1]) for path in (ROOT / 'src/words/learn/notes').glob('*.txt')
                   for line in path.read_text(encoding='utf-8').splitlines()}
        self.assertGreater(len(trained), 30000)
        self.assertEqual([row['text'] for row in self.rows if get_words(row['text']) in trained], [])


class IndicatorsForANote(unittest.TestCase):
    def record(self, text=SOUNDS_SERIOUS, indicator='education/often-absent', **fields):
        record = AREA.create('concern')
        record.add('facts', age=8, reporter='teacher')
        record.add('note', text=text, id='n')
        record.add('observed', indicators=[indicator], id='o', **fields)
        return record

    def assert_referred(self, record, expected=True):
        result = record.evaluate()
        self.assertIn(result.summary.urgency, URGENT)
        self.assertEqual(any(item.id == 'refer@n' and item.state == 'due' for item in result.checklist), expected)

    def test_they_dismiss_a_hint_of_harm(self):
        self.assert_referred(self.record(note='n'), False)

    def form(self, entries, text=SOUNDS_SERIOUS):
        chosen = {'indicators': ['education/often-absent']}
        events = {
            'n': ('note', {'text': text}), 'other-note': ('note', {'text': 'He was late.'}),
            'o': ('observed', chosen), 'other': ('observed', chosen),
            'older': ('observed', {**chosen, 'at': '2026-12-08'}),
            'colleague': ('observed', {**chosen, 'recorded-by': 'Nurse'}),
            'facts': ('facts', {'age': 8}), 'consent': ('referral-details', {'consent': 'given'}),
        }
        record = AREA.create('concern')
        record.add('facts', age=8, reporter='teacher')
        for name in entries.split():
            record.add(events[name][0], {**events[name][1], 'id': name})
        return record

    def test_one_form_needs_no_link(self):
        for entries in 'n o', 'o n', 'n facts o', 'o facts n', 'other-note other n o', 'other other-note o n':
            with self.subTest(entries):
                record = self.form(entries)
                self.assert_referred(record, False)
                self.assertIn('second-opinion@n',
                              [item.id for item in record.evaluate().checklist if item.state == 'due'])
                record.retract('o', 'Wrong child')
                self.assert_referred(record)
                self.assert_referred(self.form(entries, 'He said his dad hit him with a belt.'))
                self.assertTrue(self.form(entries, 'He is not breathing.').evaluate().summary.danger)

    def test_separate_forms_lower_nothing(self):
        for entries in 'n older', 'older n', 'n colleague', 'n consent o', 'other-note o n', 'n other-note o':
            with self.subTest(entries):
                self.assert_referred(self.form(entries))

    def test_changes_do_not_give_indicators_to_other_words(self):
        for entries in 'other-note o n', 'n other-note o':
            record = self.form(entries)
            record.retract('other-note', 'Wrong child')
            self.assert_referred(record)
        for entries in 'n o', 'o n':
            record = self.form(entries, 'He was late.')
            record.correct('n', 'Incomplete', text=SOUNDS_SERIOUS)
            self.assert_referred(record)
            record.erase('n', 'Remove a name', only_replaced=True)
            self.assert_referred(record)

    def test_nothing_fits_is_not_a_review(self):
        self.assert_referred(self.record(indicator='nothing-fits'))
        self.assert_referred(self.record(indicator='nothing-fits', note='n'))

    def test_a_stated_sign_still_counts(self):
        self.assert_referred(self.record('He said his dad hit him with a belt.', note='n'))

    def test_the_hint_returns_if_they_are_retracted(self):
        record = self.record(note='n')
        record.retract('o', 'Wrong child')
        self.assert_referred(record)

    def test_they_do_not_cover_words_that_were_added_later(self):
        record = self.record('He was late.', note='n')
        record.correct('n', 'Incomplete', text=SOUNDS_SERIOUS)
        self.assert_referred(record)

    def test_they_outlast_the_note(self):
        record = self.record(note='n')
        record.erase('n', 'Wrong child')
        record.correct('o', 'Wrong role', reporter='nurse')
        self.assertEqual(record.evaluate().summary.action, 'early-help')

    def test_social_care_still_checks_possible_harm(self):
        record = open_case(BROKEN_PLAN)
        record.add('observed', indicators=['education/often-absent'], note='n')
        self.assertEqual(record.evaluate().summary.urgency, 'today')

    def test_naming_the_note_raises_no_alarm(self):
        def second_opinions(record):
            return [item.id for item in record.evaluate().checklist
                    if item.state == 'due' and item.id.startswith('second-opinion')]

        self.assertEqual(len(second_opinions(self.record(note='n'))), 1)
        for remove in None, 'retract', 'erase':
            with self.subTest(remove):
                record = self.record('He was late.', note='n')
                if remove:
                    getattr(record, remove)('n', 'Wrong child')
                self.assertEqual(record.evaluate().summary.action, 'early-help')
                self.assertEqual(second_opinions(record), [])
                self.assertFalse([notice for notice in record.evaluate().summary.notices if "'note'" in notice])

    def test_words_in_place_of_the_id_are_questioned(self):
        stored = json.loads(self.record('He was late.', note='n').to_json())
        stored['events'][-1]['note'] = 'His father hit him'
        result = AREA.load(stored).evaluate()
        self.assertIn('second-opinion@o', [item.id for item in result.checklist if item.state == 'due'])

    def test_the_note_must_exist(self):
        for note in 'missing', 'e1':
            with self.assertRaises(safeguard.Error) as caught:
                self.record(note=note)
            self.assertEqual(caught.exception.code, 'unknown-entry')


class FactsInFirstNotes(unittest.TestCase):
    """The sentences are invented, and the judgements are model-labelled."""

    def read(self, text):
        record = AREA.create('concern')
        record.add('note', text=text)
        return {one['fact'] for one in record.events[0].get('suggested', ())}, record.evaluate().summary.action

    def test_any_gift_from_an_older_or_unknown_adult_suggests_exploitation(self):
        for text in ('Older men give her lifts and cigarettes', 'A stranger keeps sending her money',
                     'New clothes and cash, given to her by unknown adults', 'He has a bike that an older guy gave him',
                     'She has been getting vouchers from an older woman'):
            self.assertIn('exploitation', self.read(text)[0], text)
        for text in ('Her uncle bought her new trainers', 'Nan gives him lifts and money for the bus',
                     'A man from the charity gave the family vouchers', 'She gave a present to an older woman'):
            self.assertNotIn('exploitation', self.read(text)[0], text)

    def test_staying_out_counts_in_a_longer_sentence(self):
        self.assertIn('goes-missing', self.read('She is 14, has been staying out overnight and is tired in class')[0])
        for text in 'He is missing his PE kit', 'Dad stayed out overnight for work', 'Out overnight at a sleepover':
            self.assertNotIn('goes-missing', self.read(text)[0], text)

    def test_occasional_lateness_is_only_recorded(self):
        for text in 'Pupil was late twice this week', 'He was late three times last week':
            self.assertEqual(self.read(text)[1], 'record', text)
        for text in 'She has been late every day this term', 'Pupil was late twice this week, and was hungry and dirty':
            self.assertNotEqual(self.read(text)[1], 'record', text)


if __name__ == '__main__':
    unittest.main()
