# SPDX-License-Identifier: LGPL-2.1-or-later
"""An answer about one report, service or enquiry leaves the other open."""
import json
import os
import pathlib
import pty
import re
import subprocess
import tempfile
import unittest

import safeguard

NOW = '2025-11-20T16:30'
AREA = safeguard.Area.open('rutland', now=NOW)
BRUISE, DISCLOSURE = 'She has an unexplained bruise on her arm.', 'She said that her uncle touched her.'
NO_HARM = {'outcome': 'no-harm', 'reason': 'A teacher saw her fall'}


def open_case(*events, area=AREA):
    record = area.create('concern')
    record.add('facts', at='2025-11-03', record_keeper='social-worker', age=9, neglect=True)
    for event in ('referral-received', 'referral-decided', 'child-seen', *events):
        record.add(event, at='2025-11-03')
    return record


def add_notes(record):
    return record.add('note', at='2025-11-18', text=BRUISE), record.add('note', at='2025-11-19', text=DISCLOSURE)


def evaluate(record):
    return safeguard.Door().ask('record-evaluate', policy='rutland', now=NOW, input=json.loads(record.to_json()),
                                with_checklist=True, with_next_steps=True)


def open_tasks(record, act):
    """By the entry that started each."""
    return {item['started_by']: item for item in evaluate(record)['checklist']
            if item['state'] in ('due', 'overdue') and item['act'] == act}


def preset_reports(record):
    step = next(step for step in record.evaluate().next_steps if step.act == 'report-decided')
    return step.schema['properties']['covers']['default']


class Reports(unittest.TestCase):
    def test_a_task_names_its_own_report(self):
        record = open_case()
        bruise, disclosure = add_notes(record)
        tasks = open_tasks(record, 'report-decided')
        self.assertEqual({entry: task['fields'] for entry, task in tasks.items()},
                         {bruise: {'covers': bruise}, disclosure: {'covers': disclosure}})
        record.add('report-decided', {**tasks[bruise]['fields'], **NO_HARM})
        self.assertEqual(list(open_tasks(record, 'report-decided')), [disclosure])

    def test_an_id_with_a_comma_is_one_report(self):
        record = open_case()
        for report in 'form,7', 'form', '7':
            record.add('note', at='2025-11-18', id=report, text=BRUISE)
        record.add('report-decided', {**open_tasks(record, 'report-decided')['form,7']['fields'], **NO_HARM})
        self.assertEqual(set(open_tasks(record, 'report-decided')), {'form', '7'})

    def test_a_shared_form_ticks_only_a_lone_report_or_repeats_of_one_sign(self):
        for signs, is_ticked in ((['neglect'], True), (['neglect', 'neglect'], True),
                                 (['neglect', 'domestic-abuse'], False), (['radicalisation'] * 2, False),
                                 (['neglect', 'neglect', 'radicalisation'], False)):
            with self.subTest(signs):
                record = open_case('assessment-completed', 'child-in-need-plan-began')
                reports = [record.add('facts', {'at': f'2025-11-1{n}', sign: True}) for n, sign in enumerate(signs)]
                self.assertEqual(sorted(open_tasks(record, 'report-decided')), reports)
                self.assertEqual(sorted(preset_reports(record)), reports if is_ticked else [])

    def test_two_notes_are_never_ticked_together(self):
        record = open_case()
        for day in 18, 19:
            record.add('note', at=f'2025-11-{day}', text=BRUISE)
        self.assertEqual(preset_reports(record), [])

    def test_two_reports_of_one_day_can_be_told_apart(self):
        for entries in ([('note', {'text': BRUISE}), ('note', {'text': DISCLOSURE})],
                        [('facts', {'neglect': True}), ('facts', {'domestic-abuse': True})]):
            record = open_case()
            reports = [record.add(event, fields, at='2025-11-18') for event, fields in entries]
            tasks = open_tasks(record, 'report-decided')
            self.assertEqual([[one for one in reports if one in tasks[report]['to_do_label']] for report in reports],
                             [[report] for report in reports])

    def test_a_note_can_be_confirmed_from_its_task(self):
        record = open_case()
        notes = add_notes(record)
        answer = evaluate(record)
        for note in notes:
            task = open_tasks(record, 'report-decided')[note]
            self.assertEqual({one['act']: one['fields'] for one in answer['outcomes'][task['id']]},
                             {'report-decided': {'covers': note}, 'note-reviewed': {'note': note}})
            forms = [step['schema'] for step in answer['next_steps']
                     if step['act'] == 'note-reviewed' and task['id'] in step['checklist_ids']]
            self.assertEqual([form['properties']['note']['default'] for form in forms], [note])

    def test_a_strategy_discussion_is_not_limited_to_one_report(self):
        record = open_case()
        report = record.add('facts', at='2025-11-18', domestic_abuse=True)
        outcomes = evaluate(record)['outcomes'][open_tasks(record, 'report-decided')[report]['id']]
        self.assertEqual({one['act']: one['fields'] for one in outcomes},
                         {'report-decided': {'covers': report}, 'strategy-discussion': {}})

    def test_an_answer_that_an_overlay_requires_is_not_copied(self):
        risk = {'name': 'Risk', 'type': 'choice', 'required': True, 'choices': {'low': 'Low', 'high': 'High'}}
        casework = {'events': {'risk-meeting-held': {'name': 'Risk meeting held', 'fields': {'risk': risk}}},
                    'steps': {'risk-meeting': {'in': 'assessment', 'starts': ['risk-meeting-held'], 'once': True,
                                               'do': 'Hold the next risk meeting.', 'act': 'risk-meeting-held'}}}
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, 'ours.yaml').write_text(json.dumps({
                'safeguard-pack': 1, 'id': 'ours', 'title': 'Invented rules', 'overlays': 'rutland',
                'in-force': {'from': '2025-01-01'}, 'casework': casework}))
            record = open_case(area=safeguard.Area.open('rutland', now=NOW, packs=folder))
            record.add('risk-meeting-held', at='2025-11-04', risk='low')
            checklist = safeguard.Door(packs=folder).ask(
                'record-evaluate', policy='rutland', now=NOW, with_checklist=True,
                input=json.loads(record.to_json()))['checklist']
        self.assertEqual([item['fields'] for item in checklist if item['act'] == 'risk-meeting-held'], [{}])


class Command(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.file = pathlib.Path(folder.name, 'case.json')
        record = open_case()
        self.bruise, self.disclosure = add_notes(record)
        self.file.write_text(record.to_json())
        self.number = re.search(r'\[(\d+)\][^[]*18\s+Nov', self.run_command('show', '--checklist').stdout)[1]

    def run_command(self, command, *words):
        return subprocess.run([os.environ['SAFEGUARD'], command, self.file, *words], capture_output=True, text=True,
                              stdin=subprocess.DEVNULL)

    def add(self, *words):
        done = self.run_command('add', *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(self.file.read_text())['events'][-1]

    def test_a_number_answers_only_its_own_report(self):
        self.assertEqual(self.add(self.number, 'outcome=no-harm', 'reason=A fall')['covers'], [self.bruise])

    def test_the_prompt_says_which_report_is_the_default(self):
        keyboard, terminal = pty.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        # The date and the report are left as they are, and then the input ends.
        os.write(keyboard, b'\n\n\x04')
        subprocess.run([os.environ['SAFEGUARD'], 'add', self.file, self.number, 'report-decided'], stdin=terminal,
                       stdout=terminal, stderr=terminal, timeout=60)
        os.write(terminal, b'END')
        shown = b''
        while not shown.endswith(b'END'):
            shown += os.read(keyboard, 4096)
        self.assertRegex(shown.decode(), r'Default: .*unexplained injury')

    def test_a_person_can_name_more(self):
        both = f'covers={self.bruise},{self.disclosure}'
        event = self.add(self.number, 'outcome=already-known', 'reason=Known', both)
        self.assertEqual(event['covers'], [self.bruise, self.disclosure])

    def test_a_number_can_confirm_its_note(self):
        event = self.add(self.number, 'note-reviewed', 'unexplained-injury=confirmed')
        self.assertEqual((event['type'], event['note']), ('note-reviewed', self.bruise))

    def test_a_decision_with_no_number_must_name_its_reports(self):
        before = self.file.read_text()
        self.assertEqual(self.run_command('add', 'report-decided', 'outcome=no-harm', 'reason=A fall').returncode, 1)
        self.assertEqual(self.file.read_text(), before)


class Services(unittest.TestCase):
    def refer(self, *services):
        record = open_case()
        return record, [record.add('onward-referral-sent', at=f'2025-11-0{day}', service=service)
                        for day, service in enumerate(services, 4)]

    def test_a_chase_names_its_service(self):
        record, (housing, other) = self.refer('housing', 'other')
        tasks = open_tasks(record, 'onward-referral-decided')
        self.assertEqual({entry: task['fields'] for entry, task in tasks.items()},
                         {housing: {'service': 'housing'}, other: {'service': 'other'}})

    def test_an_answer_from_another_service_ends_only_the_oldest_chase(self):
        record, (_, second, housing, third) = self.refer('other', 'other', 'housing', 'other')
        for left in [second, housing, third], [housing, third], [housing]:
            record.add('onward-referral-decided', at='2025-11-12', service='other', taken_on=True)
            self.assertEqual(sorted(open_tasks(record, 'onward-referral-decided')), left)

    def test_a_named_service_answers_every_referral_to_it(self):
        record, (_, _, other) = self.refer('housing', 'housing', 'other')
        record.add('onward-referral-decided', at='2025-11-12', service='housing', taken_on=True)
        self.assertEqual(list(open_tasks(record, 'onward-referral-decided')), [other])


class Enquiries(unittest.TestCase):
    def setUp(self):
        self.record = open_case()
        self.first = self.record.add('facts', at='2025-11-04', sexual_abuse=True)
        self.record.add('strategy-discussion', at='2025-11-04')
        self.second = self.record.add('facts', at='2025-11-06', unexplained_injury=True)

    def say_no(self, *covers):
        self.record.add('section-47-enquiry-completed', at='2025-11-10', conference=False, covers=covers or None)

    def conference_dates(self):
        return [task['due'] for task in open_tasks(self.record, 'initial-conference-held').values()]

    def test_the_first_no_about_one_report_keeps_the_conference(self):
        self.record.add('strategy-discussion', at='2025-11-06', covers=[self.second])
        self.say_no(self.second)
        self.assertEqual(self.conference_dates(), ['2025-11-25'])  # 15 working days from 4 November.
        self.say_no(self.second)
        self.assertEqual(self.conference_dates(), ['2025-11-25'], 'the same "no" was entered twice')
        self.say_no(self.first)
        self.assertEqual(self.conference_dates(), [])

    def test_a_no_about_both_ends_it(self):
        for covers in (), (self.first, self.second):
            self.setUp()
            self.record.add('strategy-discussion', at='2025-11-06')
            self.assertEqual(self.conference_dates(), ['2025-11-25'])
            self.say_no(*covers)
            self.assertEqual(self.conference_dates(), [])

    def test_a_discussion_that_starts_no_enquiry_does_not_keep_it(self):
        self.record.add('strategy-discussion', at='2025-11-06', covers=[self.second], enquiry=False)
        self.assertEqual(self.conference_dates(), ['2025-11-25'])
        self.say_no(self.first)
        self.assertEqual(self.conference_dates(), [])


if __name__ == '__main__':
    unittest.main()
