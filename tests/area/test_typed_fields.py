# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: xlsxwriter
"""Fields and documents that a pack declares, plain notes, and priorities."""
import json
import pathlib
import tempfile
import unittest
from datetime import date

import safeguard
from results import not_empty

PACK = """
safeguard-pack: 1
id: hull-own
overlays: hull
title: Hull's own rules
in-force: {from: 2025-04-01}
governance:
  procedures:
    campaign:
      name: A campaign
      stages: [{id: work, name: The work, holder: police}]
      acts:
        started: {name: The campaign starts, also: [opened], enters: work}
        stall-held:
          name: A stall is held
          to-do: Hold a stall.
          repeats: true
          table: Stalls
          report-section: feedback
          fields:
            children: {name: Children seen, type: count, required: true, in-year: sum}
            hours: {name: Hours, type: number, least: 0, most: 24}
            cost: {name: Cost, type: money, in-year: sum}
            next-on: {name: Next stall, type: date, due-for: stall-held}
            place: {name: Place, type: choice, choices: {park: A park, shop: A shop}, in-year: count}
            topics: {name: Topics, type: choices, choices: {roads: Roads, water: Water}, in-year: count}
            busy: {name: Busy, type: yes-or-no, in-year: count}
            heard: {name: What we heard, type: text, in-year: list}
        finished: {name: The campaign finishes, closes: completed}
record-documents:
  campaign-report:
    name: Campaign report
    process: campaign
    sections:
      - {heading: Latest stall, fields: [cost, heard]}
      - {heading: Plans, prompt: Say what comes next.}
"""
STALL = dict(at='2026-06-01', children='12', hours=2.5, cost='£1,250.10', next_on='2026-07-01', place='A park',
             topics=['roads', 'water'], busy='yes', heard='<b>More lights</b>')
DANGER = 'The baby is not breathing.'
FIRST_EVENTS = {
    'dispute': ('raised', {'by': 'school', 'parties': ['school', 'police']}),
    'meeting': ('opened', {'body': 'executive'}), 'fund': ('received', {'from': 'police', 'pence': 100}),
    'audit': ('opened', {'under': 'section-11'}), 'risk': ('raised', {'what': 'Vacancies'}),
    'partnership': ('opened', {}), 'process': ('opened', {'process': 'audit'})}


def load(pack, council):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'own.yaml')
        path.write_text(pack, encoding='utf-8')
        return safeguard.Area.open(council, now='2026-12-01T12:00', packs=[path])


def open_area(old='', new=''):
    return load(PACK.replace(old, new), 'hull')


AREA = open_area()


def process(name='campaign', area=AREA):
    record = area.create('process')
    record.add('opened', at='2026-03-01', process=name, about='Neglect')
    return record


def list_courses(report):
    """The published courses, without their total."""
    return [row for row in report.table('training') if row['day']] if 'training' in report.tables else []


def rows(record, table):
    return [dict(row) for row in record.evaluate().find_table(table).rows]


def to_do(record):
    return [(item.act, item.due) for item in not_empty(record.evaluate()).checklist if item.state in ('due', 'overdue')]


class FieldTest(unittest.TestCase):
    def test_each_type_reaches_the_form_and_the_table(self):
        record = process()
        form = record.describe('stall-held')
        self.assertEqual(form['required'], ['at', 'children'])
        self.assertEqual([form['properties'][name]['type'] for name in ('children', 'hours', 'cost', 'topics')],
                         ['integer', 'number', 'number', 'array'])
        record.add('stall-held', **STALL)
        self.assertEqual(rows(AREA.load(record.to_json()), 'stall-held'), [dict(
            at=date(2026, 6, 1), children=12, hours=2.5, cost=125010, next_on=date(2026, 7, 1), place='A park',
            topics='Roads; Water', busy=True, heard='<b>More lights</b>')])

    def test_a_wrong_value_names_its_field(self):
        record = process()
        for name, value in (('children', -1), ('children', 1.5), ('children', ''), ('hours', 25), ('hours', 'nan'),
                            ('hours', '1e999'), ('hours', '0x1'), ('cost', '1.234'), ('cost', 'lots'),
                            ('next-on', '2026-02-30'), ('place', 'moon'), ('topics', ['moon']), ('busy', 'maybe'),
                            ('colour', 'red')):
            with self.subTest(name, value=value), self.assertRaisesRegex(safeguard.Error, name):
                record.add('stall-held', {'children': 1, name: value})
        self.assertEqual(record.revision, 1)

    def test_a_wrong_declaration_names_its_field(self):
        for old, new, name in (('type: money', 'type: cash', 'cost'), ('in-year: list', 'in-year: sum', 'heard'),
                               ('choices: {park: A park, shop: A shop}, ', '', 'place'), ('busy:', 'by:', "'by'"),
                               ('least: 0', 'least: 30', 'hours'), ('due-for: stall-held', 'due-for: x', 'next-on'),
                               ('name: Hours, ', '', 'hours'), ('section: feedback', 'section: x', 'report-section')):
            with self.subTest(new), self.assertRaisesRegex(safeguard.Error, name):
                process(area=open_area(old, new))

    def test_a_stored_record_outlives_a_change_to_its_fields(self):
        record = process()
        event = record.add('stall-held', **STALL)
        for old, new, field, shown in (('type: number', 'type: count', 'hours', '2.5'),
                                       ('park: A park', 'pool: A pool', 'place', 'park')):
            loaded = open_area(old, new).load(record.to_json())
            self.assertEqual(loaded.to_json(), record.to_json())
            self.assertEqual(rows(loaded, 'stall-held')[0][field], shown)
            self.assertIn('event-not-counted', [finding.code for finding in loaded.evaluate().findings])
            loaded.correct(event, 'New form', {field: ''})
            self.assertNotIn('event-not-counted', [finding.code for finding in loaded.evaluate().findings])
        renamed = open_area('heard', 'views').load(record.to_json())
        self.assertIn(b'More lights', renamed.document('record', 'html'))

    def test_renaming_a_field_does_not_hide_danger(self):
        record = process()
        record.add('stall-held', children=1, heard=DANGER)
        self.assertEqual(open_area('heard', 'views').load(record.to_json()).evaluate().summary.urgency, 'now')

    def test_a_plan_can_be_revised(self):
        record = process('early-help')
        record.add('early-help-assessed', at='2026-10-01', needs='Routines')
        record.add('early-help-planned', at='2026-10-05', goals='Enough sleep')
        record.add('early-help-planned', at='2026-11-02', goals='Arriving on time')
        self.assertEqual(to_do(record), [('early-help-reviewed', date(2026, 12, 28))])
        record.add('early-help-planned', at='2026-11-09', goals='Joining a club', review_on='2026-12-10')
        self.assertEqual(to_do(record), [('early-help-reviewed', date(2026, 12, 10))])
        page = record.document('early-help-plan', 'html')
        self.assertRegex(page, b'(?s)5 October 2026: Enough sleep.*9 November 2026: Joining a club')

        channel = process('channel')
        for support in 'Mentoring', 'Counselling':
            channel.add('channel-support-agreed', support=support)
        self.assertEqual(len(rows(channel, 'channel-support-agreed')), 2)

    def test_an_areas_own_process_is_not_merged_with_our_outline(self):
        area = load(PACK.replace('hull', 'salford').replace('    campaign:', '    training:'), 'salford')
        self.assertEqual(to_do(process('training', area)), [('stall-held', None)])

    def test_an_adopted_outline_does_not_change_a_national_process(self):
        for edition, name in ('2010', 'child-death-review'), ('2017', 'allegation'):
            area = load(PACK.split('governance:')[0].replace('hull', 'stockport')
                        + f'adopts: {{edition: stockport-{edition}, by: the executive}}', 'stockport')
            own, national = ([item.to_do_label for item in process(name, one).evaluate().checklist]
                             for one in (area, AREA))
            self.assertGreater(len(own), 3)
            self.assertEqual(own, national)

    def test_a_part_that_exceeds_its_whole_is_queried(self):
        for good in 5, 6:
            record = process('audit')
            record.add('audit-conducted', cases=5, good=good)
            self.assertEqual('Check both numbers' in ' '.join(record.evaluate().summary.notices), good > 5)

    def test_a_review_can_have_fields(self):
        area = open_area('governance:', """reviews:
  procedure:
    acts:
      staff-briefed: {name: Staff are briefed, fields: {staff: {name: Staff, type: count}}}
governance:""")
        record = area.create('incident')
        record.add('authority-aware')
        record.add('staff-briefed', staff=12)
        self.assertEqual(rows(record, 'staff-briefed')[0]['staff'], 12)

    def test_the_table_follows_the_history(self):
        record = process()
        second = record.add('stall-held', at='2026-07-01', children=2)
        record.add('stall-held', at='2026-06-01', children=1)
        record.retract(record.add('stall-held', at='2026-08-01', children=9), 'Wrong record')
        record.correct(second, 'Typo', children=3)
        record.add('finished', at='2026-09-01')
        record.add('stall-held', at='2026-10-01', children=8)
        self.assertEqual([row['children'] for row in rows(record, 'stall-held')], [1, 3])
        course = process('training')
        for _ in range(2):
            course.add('training-held', attended=20)
        self.assertEqual(len(rows(course, 'training-held')), 1)

    def test_a_course_has_one_session(self):
        course = process('training')
        first = course.add('training-held', at='2026-05-10', attended=18)
        for fields in {'at': '2026-05-11', 'attended': 18}, {'at': '2026-05-10', 'attended': 25}, {'at': '2026-05-09'}:
            with self.assertRaises(safeguard.Error) as caught:
                course.add('training-held', reason='The baby is not breathing', **fields)
            self.assertEqual(caught.exception.code, 'contradiction')
            self.assertIn('start another record', caught.exception.remedy)
            self.assertIsNotNone(caught.exception.danger)
        for agency in 'Police', 'Health':
            course.add('agency-attended', agency=agency, attended=9)
        course.correct(first, 'Wrong date', at='2026-05-12', attended=19)
        course.retract(first, 'It was postponed')
        course.add('training-held', at='2026-06-10', attended=25)
        self.assertEqual([row['attended'] for row in rows(course, 'training-held')], [25])

    def test_a_second_session_on_one_day_is_rejected_unless_it_is_imported(self):
        sessions = [{'type': 'training-held', 'at': f'2026-05-10T{hour}:00', 'attended': 18} for hour in ('09', '14')]
        course = process('training')
        course.add('training-held', at=sessions[0]['at'], attended=18)
        with self.assertRaises(safeguard.Error):
            course.add('training-held', at=sessions[1]['at'], attended=18)
        opened = {'type': 'opened', 'at': '2026-05-02', 'process': 'training'}
        self.assertEqual(course.area.import_record('process', [opened, *sessions]).revision, 3)

    def test_the_year_questions_a_stored_second_session(self):
        area = safeguard.Area.open('leeds', now='2027-04-30T12:00')
        held = {'type': 'training-held', 'at': '2026-05-10', 'attended': 18}
        for second, n_faults in (held, 0), ({**held, 'at': '2026-06-10', 'attended': 25}, 1):
            events = [{'type': 'opened', 'at': '2026-05-02', 'process': 'training'}, held, {**second, 'id': 'again'}]
            course = area.load({'safeguard-record': 1, 'kind': 'process', 'id': 't-1', 'area': 'leeds',
                                'events': events})
            self.assertEqual([one['kind'] for one in area.year([course]).answer['remarks']], ['fault'] * n_faults)
            report = area.report([course], year='2026-27').answer
            self.assertEqual(sum('retract entry again' in notice for notice in report['notices']), n_faults)
            course.correct('again', 'Wrong figure', attended=26)
            course.retract('again', 'It has its own record')
            self.assertEqual(area.year([course]).answer['remarks'], [])

    @staticmethod
    def list_sessions(*dates):
        sessions = [{'id': f's{n}', 'type': 'training-held', 'at': at, 'attended': 18} for n, at in enumerate(dates)]
        return [{'id': 'o', 'type': 'opened', 'at': '2024-05-02', 'process': 'training'}, *sessions]

    def test_the_report_withholds_training_only_in_a_year_with_one_of_several_sessions(self):
        area = safeguard.Area.open('leeds', now='2027-04-30T12:00')
        other = area.import_record('process', self.list_sessions('2026-09-01'))
        for dates, n_courses in ((['2026-05-10'], 2), (['2026-05-10', '2026-06-10'], 0),
                                 (['2026-03-30', '2026-03-31'], 1), (['2026-03-31', '2026-04-01'], 0),
                                 (['2027-03-31', '2027-04-01'], 0), (['2027-04-01', '2027-04-02'], 1),
                                 (['2025-05-10', '2025-06-10', '2026-06-10'], 0)):
            with self.subTest(dates):
                report = area.report([other, area.import_record('process', self.list_sessions(*dates))], year='2026-27')
                self.assertEqual(sum(row['came'] == 18 for row in list_courses(report)), n_courses)
                missing = {one['id']: one['missing'] for one in report.missing}
                self.assertEqual('data errors' in missing['training'], n_courses == 0)

    def test_a_record_for_each_session_releases_the_figures(self):
        area = safeguard.Area.open('leeds', now='2027-04-30T12:00')
        events = self.list_sessions('2026-05-10', '2026-06-10')
        typed, fed = area.import_record('process', events), area.create('process')
        fed.sync(events)
        second = area.import_record('process', self.list_sessions('2026-06-10'))
        for course, advice, correct in ((typed, 'retract', lambda: typed.retract('s1', 'It has its own record')),
                                        (fed, 'source', lambda: fed.sync(events[:2]))):
            with self.subTest(advice):
                report = area.report([course], year='2026-27')
                self.assertEqual(list_courses(report), [])
                notices = [notice for notice in report.answer['notices'] if 'session' in notice]
                self.assertEqual([advice in notice for notice in notices], [True, True])
                self.assertIn('in doubt', area.report([course], period='2026-27 Q1').to_html())
                correct()
                report = area.report([course, second], year='2026-27')
                self.assertEqual([row['came'] for row in list_courses(report)], [18, 18])
                self.assertNotIn('in doubt', area.report([course, second], period='2026-27 Q1').to_html())

    def test_an_agreed_date_lasts_until_the_step_is_next_done(self):
        record = process()
        record.add('stall-held', **STALL)
        self.assertEqual(to_do(record), [('stall-held', date(2026, 7, 1))])
        record.add('stall-held', children=1)
        self.assertEqual(to_do(record), [('stall-held', None)])

    def test_a_second_concern_needs_a_new_record(self):
        for name, opening, ending in (('missing-education', 'child-not-located', 'child-located'),
                                      ('missing-education', 'child-not-located', 'school-age-ended'),
                                      ('marac', 'high-risk-identified', 'safety-plan-checked'),
                                      ('encompass', 'incident-attended', 'school-notified'),
                                      ('allegation', 'allegation-known', 'designated-officer-informed')):
            with self.subTest(name, ending=ending):
                record = process(name)
                # These only give the first concern its date.
                record.add(opening, at='2026-02-27')
                record.add(opening, at='2026-03-01')
                record.add(ending, at='2026-03-02')
                before, status = to_do(record), record.evaluate().status
                self.assertNotIn('step-done', dict(before))
                record.retract(record.add(opening, at='2026-11-19'), 'Wrong child')
                again = record.add(opening, at='2026-11-20')
                result = record.evaluate()
                step, = (item for item in result.checklist if item.act == 'step-done')
                self.assertEqual((step.started_by, step.urgency, result.status), (again, 'today', 'open'))
                self.assertIn(step.id, [one.checklist_id for one in result.summary.steps])
                self.assertNotIn('Closed', result.summary.headline)
                record.add('step-done', step=step.id)
                self.assertEqual((to_do(record), record.evaluate().status), (before, status))
        course = process('training')
        course.add('training-planned')
        self.assertEqual(to_do(course), [('training-held', None)])

    def test_a_second_concern_is_counted_from_the_first_and_not_from_the_record(self):
        record = process('missing-education')
        record.add('child-not-located', at='2026-01-05')
        record.add('child-located', at='2026-01-10')
        record.add('child-not-located', at='2026-03-01')
        self.assertIn('step-done', dict(to_do(record)))
        record = process('missing-education')
        record.add('child-located', at='2026-01-10')
        record.add('child-not-located', at='2026-02-20')
        self.assertIn('step-done', dict(to_do(record)))
        record = process('complex-safeguarding')
        record.add('risk-reviewed', at='2026-03-02', risk='medium')
        record.add('imported', at='2026-03-03', stage='work')
        self.assertEqual(record.evaluate().status, 'open')
        self.assertNotIn('step-done', dict(to_do(record)))
        record = process('allegation')
        record.add('designated-officer-informed', at='2026-02-27')
        record.add('allegation-known', at='2026-03-01')
        self.assertEqual(record.evaluate().status, 'open')
        self.assertNotIn('step-done', dict(to_do(record)))
        record = process('allegation')
        record.add('allegation-known', at='2026-03-02')
        self.assertIn('designated-officer-informed', dict(to_do(record)))
        self.assertNotIn('step-done', dict(to_do(record)))

    def test_danger_in_a_text_field_needs_a_check_even_after_closure(self):
        record = process()
        record.add('finished', at='2026-05-01')
        event = record.add('stall-held', children=1, heard=DANGER)
        self.assertEqual(record.evaluate().summary.urgency, 'now')
        record.add('immediate-risk-ended')
        self.assertEqual(record.evaluate().status, 'closed')
        record.correct(event, 'More was said', heard='Her brother is unconscious.')
        self.assertEqual(record.evaluate().summary.urgency, 'now')


class NoteTest(unittest.TestCase):
    def test_a_note_changes_nothing_unless_it_describes_danger(self):
        for kind, (first, fields) in FIRST_EVENTS.items():
            with self.subTest(kind):
                record, plain = AREA.create(kind), AREA.create(kind)
                record.add('note', at='2019-01-01', text='Papers were sent.')
                for one in record, plain:
                    one.add(first, fields, at='2026-11-02')
                self.assertEqual(to_do(record), to_do(plain))
                notices = record.evaluate().summary.notices
                if kind == 'dispute':
                    self.assertIn('1 Jan 2019', notices[-1])
                    notices = notices[:-1]
                self.assertEqual(notices, plain.evaluate().summary.notices)
                self.assertEqual([row['text'] for row in rows(record, 'notes')], ['Papers were sent.'])
                self.assertIn(b'Papers were sent.', record.document('record', 'html'))
                note = record.add('note', text=DANGER)
                self.assertIn('999', ' '.join(record.evaluate().summary.notices))
                self.assertIn(b'999', record.document('record', 'html'))
                record.erase(note, 'Wrong record')
                self.assertNotIn(b'breathing', record.document('record', 'html'))

    def test_harm_in_a_note_needs_a_check_today(self):
        for kind, first in FIRST_EVENTS.items():
            with self.subTest(kind):
                record = AREA.create(kind)
                record.add(*first)
                quiet = record.evaluate().summary
                record.add('note', text='The child sexual exploitation subgroup met. Self-harm rose this quarter.')
                self.assertEqual(record.evaluate().summary.notices, quiet.notices)
                note = record.add('note', text='During the training, a pupil said that her uncle touches her.')
                result = record.evaluate()
                step, = (item for item in result.checklist if item.started_by == note)
                self.assertEqual((step.state, result.summary.urgency), ('due', 'today'))
                self.assertIn('social care', ' '.join(result.summary.notices))
                self.assertIn(step.id, [one.checklist_id for one in result.summary.steps])
                record.add('step-done', step=step.id)
                after = record.evaluate().summary
                self.assertEqual((after.notices, after.urgency), (quiet.notices, quiet.urgency))

    def test_harm_counts_unless_it_is_only_a_topic(self):
        for text, is_harm in (('The audit found that Sam is being hit at home.', True),
                              ('Jay, 7, is left alone every night.', True), ('A serious case review', False),
                              ('The domestic abuse strategy was approved.', False), ('He said it is late.', False)):
            record = process()
            record.add('note', text=text)
            self.assertEqual({act for act, _ in to_do(record)}, {'stall-held', *['step-done'] * is_harm}, text)

    def steps_for(self, text):
        """The acts that are due when @text is in a note, and when it is in a text field."""
        note, field = process(), process()
        note.add('note', text=text)
        field.add('stall-held', at='2026-04-01', children=1, heard=text)
        return [[act for act, _ in to_do(record)] for record in (note, field)]

    def test_a_finding_about_practice_needs_no_check(self):
        quiet = self.steps_for('Papers were sent.')
        self.assertTrue(quiet[0])
        for text in ('The voice of the child was clear in 14 of 20 cases.',
                     'The response to domestic abuse needs to improve.',
                     'The response to children who are victims of domestic abuse needs to improve.',
                     'Amy is 9. The response to domestic abuse needs to improve.',
                     'Staff need more confidence in asking about sexual abuse.',
                     'Referrals for girls at risk of exploitation rose by 15%.',
                     'The chair said that criminal exploitation remains a priority.'):
            self.assertEqual(self.steps_for(text), quiet, text)

    def test_a_finding_about_practice_does_not_hide_a_child(self):
        for text in ('The response to domestic abuse needs to improve. One boy is being beaten by his stepfather.',
                     'The voice of the child was clear: she said that her dad hits her.',
                     'The voice of the child revealed sexual abuse.', 'Recognition of neglect was slow for Maya.',
                     'The child was seen with a black eye in 2 of 5 visits.',
                     'Attendance fell to 60% because of neglect.', 'The audit found that Kai is self-harming.',
                     'Some children here are victims of sexual abuse.', 'We heard of pupils who self-harm.',
                     'In 1 of 20 cases we found sexual abuse with no referral.'):
            self.assertEqual(['step-done' in acts for acts in self.steps_for(text)], [True, True], text)

    def test_harm_in_a_text_field_keeps_a_process_open(self):
        record = process()
        record.add('stall-held', at='2026-04-01', children=1, heard='My dad hits me with a belt.')
        record.add('finished', at='2026-05-01')
        self.assertEqual((record.evaluate().status, record.evaluate().summary.urgency), ('open', 'today'))

    def test_a_check_covers_only_the_words_that_were_there(self):
        record = AREA.create('partnership')
        record.add('trainer-joined', trainer='Trainer A', topics='Suicide, overdose and strangulation')
        quiet = record.evaluate().summary
        self.assertNotEqual(quiet.urgency, 'now')
        note = record.add('note', text=DANGER)
        record.add('step-done', step=record.evaluate().summary.steps[0].checklist_id)
        self.assertEqual(record.evaluate().summary.notices, quiet.notices)
        record.correct(note, 'More was said', text='Her brother is unconscious.')
        self.assertEqual(record.evaluate().summary.urgency, 'now')


class DocumentTest(unittest.TestCase):
    def test_every_kind_has_a_record_and_an_action_plan(self):
        for kind in 'concern', 'incident', *FIRST_EVENTS:
            with self.subTest(kind):
                record = AREA.create(kind)
                self.assertEqual(record.document('record')[:2], b'PK')
                record.add(*FIRST_EVENTS.get(kind, ('note', {'text': 'Papers were sent.'})))
                record.add('action-agreed', action='A1', what='Update the leaflet', priority='Neglect')
                record.add('action-changed', action='A1', priority='Transitions')
                self.assertEqual(rows(record, 'actions')[0]['priority'], 'Transitions')
                for name in 'record', 'action-plan':
                    self.assertIn(b'Update the leaflet', record.document(name, 'html'))

    def test_a_pack_chooses_the_headings_and_fields(self):
        record = process()
        record.add('stall-held', **STALL)
        self.assertEqual([info.name for info in record.evaluate().documents], ['record', 'campaign-report'])
        page = record.document('campaign-report', 'html').decode()
        for text in 'Campaign report: Neglect', '£1,250.10', 'More lights', 'Say what comes next.':
            self.assertIn(text, page)
        self.assertNotIn('A park', page)
        self.assertNotIn('<b>', page)

    def test_a_document_shows_harm_until_it_is_checked(self):
        record = process('early-help')
        record.add('early-help-assessed', needs='She says that her dad hits her with a belt.')
        self.assertIn(b'harm to a child', record.document('early-help-plan', 'html'))
        self.assertIn(b'>Today<', record.document('record', 'html'))
        record.add('step-done', step=record.evaluate().summary.steps[0].checklist_id)
        page = record.document('early-help-plan', 'html')
        self.assertEqual((b'with a belt' in page, b'harm to a child' in page), (True, False))

    def test_a_wrong_layout_stops_only_the_document(self):
        for old, new, name in (('[cost, heard]', '[price]', 'price'), ('heading: Plans, ', '', 'heading'),
                               ('    sections:', '    x-sections:', 'sections'),
                               ('fields: [cost, heard]', 'table: stall-hled', 'stall-hled'),
                               ('process: campaign', 'needs: actoins', 'actoins'),
                               ('process: campaign', 'process: campain', 'campain')):
            record = process(area=open_area(old, new))
            self.assertEqual(to_do(record), [('stall-held', None)])
            with self.subTest(name), self.assertRaisesRegex(safeguard.Error, name):
                record.document('campaign-report')

    def test_a_table_with_no_rows_is_not_an_error(self):
        for table in 'stall-held', 'actions', 'training-held':
            record = process(area=open_area('fields: [cost, heard]', 'table: ' + table))
            self.assertIn(b'Latest stall', record.document('campaign-report', 'html'))

    def test_a_document_says_which_table_it_needs(self):
        with self.assertRaisesRegex(safeguard.Error, "the table 'actions'"):
            process().document('action-plan')

    def test_a_wrong_subject_is_named(self):
        record = process(area=open_area('process: campaign', 'needs: stall-held\n    for-each: plase'))
        record.add('stall-held', **STALL)
        with self.assertRaisesRegex(safeguard.Error, "no field 'plase'"):
            record.document('campaign-report', to='A park')


class PriorityTest(unittest.TestCase):
    def test_a_priority_can_change_end_and_return(self):
        record = AREA.create('partnership')
        record.add('priority-set', at='2026-05-01', priority='neglect', lead='The health trust')
        record.add('priority-set', at='2026-04-01', priority='Neglect', aim='Earlier help')
        record.add('priority-ended', at='2026-06-01', priority='NEGLECT')
        record.add('priority-set', at='2026-09-01', priority='Neglect')
        self.assertEqual([(row['aim'], row['lead'], row['until']) for row in rows(record, 'priorities')],
                         [('Earlier help', 'The health trust', date(2026, 6, 1)), (None, None, None)])
        record.add('priority-ended', priority='Housing')
        self.assertIn('event-not-counted', [finding.code for finding in record.evaluate().findings])

    def test_the_year_reports_an_unknown_priority(self):
        def faults():
            return [str(row) for row in AREA.year([record]).table('faults') if 'names a priority' in str(row)]

        record = AREA.create('partnership')
        record.add('action-agreed', action='A1', what='Update the leaflet', priority='neglct')
        record.add('action-agreed', action='A2', what='Print the leaflet', priority='NEGLECT')
        self.assertEqual(faults(), [])
        record.add('priority-set', priority='Neglect')
        fault, = faults()
        self.assertRegex(fault, 'A1.*Neglect')
        record.add('action-changed', action='A1', priority='Neglect')
        self.assertEqual(faults(), [])
        self.assertEqual([row['priority'] for row in AREA.year([record]).table('work-plan')], ['Neglect'] * 2)


class YearTest(unittest.TestCase):
    def test_the_year_totals_only_its_own_events(self):
        records = [process(), process()]
        for record in records:
            record.add('stall-held', **STALL)
            record.add('stall-held', at='2026-03-31', children=100)
        totals = {row['what']: row['number'] or row['amount'] or 0 for row in AREA.year(records).table('totals')}
        self.assertEqual(totals, {'Number recorded': 2, 'Children seen': 24, 'Cost': 250020, 'Busy': 2,
                                  'Place: A park': 2, 'Place: A shop': 0, 'Topics: Roads': 2, 'Topics: Water': 2})

    def test_the_report_hides_small_numbers_and_unapproved_text(self):
        record = process()
        for place in ['park'] * 20 + ['shop'] * 2:
            record.add('stall-held', at='2026-06-01', children=10, place=place, heard=f'Lights near the {place}')
        report = AREA.report([record], '2026-27')
        self.assertEqual([row['number'] for row in report.table('stall_held_place')], [20, 2, 22])
        page = report.to_html()
        self.assertIn('>220<', page)
        self.assertNotIn('Lights', page)
        self.assertNotIn('>2<', page)
        self.assertFalse('>20<' in page and '>22<' in page)
        with tempfile.TemporaryDirectory() as folder:
            mapping = pathlib.Path(folder, 'safeguard-year.txt')
            mapping.write_text('publish Lights near the park = yes\n', encoding='utf-8')
            report = AREA.report([record, mapping], '2026-27')
            page = report.to_html()
            report.to_docx(pathlib.Path(folder, 'report.docx'))
            report.to_workbook(pathlib.Path(folder, 'report.xlsx'))
        self.assertEqual((page.count('near the park'), page.count('near the shop')), (1, 0))

    def test_a_follow_up_after_the_year_ends_counts_for_its_course(self):
        course = process('training')
        course.add('training-held', at='2026-03-10', attended=20)
        course.add('training-followed-up', at='2026-06-10', surveyed=20, responded=9)
        self.assertEqual(AREA.report([course], '2025-26').table('training_later')[0]['answered'], 9)
        year = AREA.year([course])
        for day in '2026-03-31', '2026-03-20':
            self.assertEqual([(row['came'], row['answered']) for row in year.table('training', on=day)], [(20, None)])

    def test_a_familys_actions_are_not_the_partnerships(self):
        records = [process('early-help'), process('scrutiny')]
        for record, what in zip(records, ('See the dentist', 'Update the leaflet')):
            record.add('action-agreed', action='A1', what=what, priority='Neglect')
        self.assertEqual([row['action'] for row in AREA.year(records).table('work-plan')], ['Update the leaflet'])


class Counts(unittest.TestCase):
    def test_commas_between_thousands(self):
        record = process()
        for text, number in ('1,200', 1200), (' 120,000 ', 120000):
            record.add('stall-held', children=text)
            self.assertEqual(json.loads(record.to_json())['events'][-1]['children'], number)
        for text in '1,2', '1,2000', ',200', '0,200', '1200,000', '1,200,', '1,200.5':
            self.assertRaises(safeguard.Error, record.add, 'stall-held', children=text)
        self.assertRaises(safeguard.Error, AREA.create('fund').add, 'received', from_='police', pence='1,200')


if __name__ == '__main__':
    unittest.main()
