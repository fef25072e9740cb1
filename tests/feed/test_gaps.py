# SPDX-License-Identifier: LGPL-2.1-or-later
"""A missing, rejected or amended row ends no protection in silence. No event has the column `ref`."""
import pathlib
import re
import tempfile
import unittest

from feeding import OK, PLAN, TOLD, Feed, abuse, accepted, area, child, list_open, rows

DISCUSSION = 'strategy-discussion'
PROTECTED = (f'{accepted(90, "abuse")} ; 88 strategy-discussion enquiry ; 80 section-47-enquiry-completed conference ; '
             '75 initial-conference-held ; 75 child-protection-plan-began ; 20 became-looked-after')


def list_dates(feed):
    return {(item.id, item.due) for item in list_open(feed.record) if item.due}


class WithdrawnApproval(unittest.TestCase):
    def test_a_mark_of_a_missing_value_takes_back_an_approval(self):
        closure = '5 case-closed covers=r2 reason=Done approved-by='
        for mark in 'None', 'N/A':
            feed = Feed(abuse(9), closure + 'manager', ago=2)
            self.assertNotIn(DISCUSSION, feed.work)
            self.assertIn(DISCUSSION, feed.send(abuse(9), closure + mark).work)

    def test_even_if_the_mark_is_in_its_reason(self):
        closure = '5 case-closed covers=r2'
        feed = Feed(abuse(9), f'{closure} reason=Done {OK}', ago=2).send(abuse(9), f'{closure} reason=N/A')
        self.assertEqual((feed.having('rejected'), DISCUSSION in feed.work), (set(), True))

    def test_a_note_that_was_always_such_a_mark_can_be_amended(self):
        feed = Feed(PLAN, '2 note text=None').send(PLAN, '1 note text=None')
        self.assertEqual(feed.having('changed'), {'r9'})

    def test_but_it_does_not_replace_the_reason_for_a_referral(self):
        feed = Feed(child(9), f'1 referral-received reason={TOLD}')
        before = feed.work
        feed.send(child(9), '1 referral-received reason=N/A')
        self.assertTrue(feed.having('rejected'))
        self.assertLessEqual(set(before), set(feed.work))


class Missing(unittest.TestCase):
    def test_a_row_stays_until_accepted_if_losing_it_would_end_protection(self):
        for row in ('1 facts immediate-danger', '1 facts sexual-abuse', '1 contact-received', '5 became-looked-after',
                    '1 fact immediate-danger=yes', '1 facts child-died ref=7', '1 referral-received ref=7'):
            with self.subTest(row):
                feed = Feed(PLAN, row)
                before = feed.work, feed.send(PLAN).record.revision
                for _ in range(2):
                    self.assertEqual(feed.send(PLAN).having('to-decide'), {'r9'})
                    self.assertEqual((feed.work, feed.record.revision), before)
                self.assertEqual(feed.send(PLAN, accept=['r9']).work, Feed(PLAN).work)

    def test_or_if_it_shares_its_task_with_another_report(self):
        for first, second in (5, 1), (1, 5):
            kept = PLAN, f'{first} facts sexual-abuse'
            self.assertEqual(Feed(*kept, f'{second} facts abuse id=x').send(*kept).having('to-decide'), {'x'})

    def test_but_not_a_routine_note_or_an_earlier_row_beside_that_report(self):
        kept = PLAN, '5 facts sexual-abuse'
        for row in '1 note text=Routine new-concern=no', '40 facts good-progress':
            self.assertEqual(Feed(*kept, f'{row} id=x').send(*kept).having('retracted'), {'x'}, row)

    def test_or_would_delay_a_deadline(self):
        later = child(9), '3 referral-received id=b'
        self.assertEqual(Feed(*later, '9 referral-received id=a').send(*later).having('to-decide'), {'a'})

    def test_another_duty_with_the_same_event_is_no_substitute(self):
        start = '200 opened'
        feed = Feed(start, '30 duty-done duty=yearly-report id=x', kind='partnership', live=300)
        self.assertEqual((feed.having('rejected'), feed.send(start).having('to-decide')), (set(), {'x'}))

    def test_a_deleted_visit_or_review_is_retracted_so_that_it_is_due_again(self):
        for row in '5 looked-after-review-held', '15 looked-after-child-visited', '3 unheard-of':
            feed = Feed(PROTECTED, f'{row} id=x').send(PROTECTED)
            self.assertEqual((feed.having('retracted'), list_dates(feed)), ({'x'}, list_dates(Feed(PROTECTED))))

    def test_a_deleted_return_does_not_wait_for_its_interview_or_another_row(self):
        kept = PLAN, '2 went-missing'
        for other, waiting in ('', set()), ('5 became-looked-after id=y', {'y'}), ('4 child-seen id=y', set()):
            with self.subTest(other):
                feed = Feed(*kept, '1 child-found-or-returned id=x', other).send(*kept)
                self.assertEqual((feed.table['x'], feed.having('to-decide')),
                                 (('retracted', 'protection-ended'), waiting))
                self.assertIn('report-missing', feed.work)

    def test_an_enquiry_that_reopens_keeps_its_conference(self):
        kept = accepted(20, 'abuse'), '18 strategy-discussion enquiry'
        feed = Feed(*kept, '9 section-47-enquiry-completed conference id=x').send(*kept)
        self.assertLessEqual({'section-47-enquiry', 'initial-conference'}, feed.work)


class Amended(unittest.TestCase):
    def test_a_dropped_column_that_would_end_danger_waits(self):
        for type in 'facts', 'fact':
            feed = Feed(PLAN, f'1 {type} neglect immediate-danger').send(PLAN, '1 facts neglect')
            self.assertEqual((feed.danger, feed.table['r9']), (True, ('to-decide', 'blanked')))
            feed.send(PLAN, '1 facts neglect', accept=['r9'])
            self.assertEqual((feed.danger, feed.table['r9']), (False, ('changed', 'danger-ended')))
            self.assertEqual(feed.send(PLAN, '1 facts neglect ; 0 child-seen').having('danger-ended'), set())

    def test_so_is_one_that_ends_other_protection(self):
        feed = Feed(PLAN, '1 facts sexual-abuse').send(PLAN, '1 facts sexual-abuse=no')
        self.assertEqual(feed.having('protection-ended'), {'r9'})

    def test_or_a_warning_about_the_family(self):
        feed = Feed(PLAN, '1 facts self-harm domestic-abuse').send(PLAN, '1 facts self-harm')
        self.assertEqual(feed.having('blanked'), {'r9'})
        feed.send(PLAN, '1 facts self-harm', accept=['r9'])
        self.assertEqual(feed.having('protection-ended'), {'r9'})

    def test_or_danger_that_only_a_rejected_row_had(self):
        feed = Feed(PLAN, '5 became-looked-after').send(PLAN, '5 became-looked-after immediate-danger')
        self.assertEqual(feed.send(PLAN, '5 became-looked-after').having('danger-ended'), {'r9'})

    def test_or_a_death_that_only_a_rejected_row_had(self):
        self.assertEqual([Feed(PLAN, '1 facts child-died ref=7').send(PLAN, f'1 facts {fact}').table['r9'][1]
                          for fact in ('neglect=no', 'child-died ref=8')], ['protection-ended', 'unknown-fact'])

    def test_but_not_if_the_corrected_row_now_counts(self):
        corrected = Feed(PLAN, '1 contact-received ref=7').send(PLAN, '1 contact-received')
        self.assertEqual(corrected.table['r9'], ('changed', None))

    def test_but_not_if_a_new_row_ended_it(self):
        feed = Feed(PLAN, '2 facts immediate-danger')
        feed.send(PLAN, '2T10:00 facts immediate-danger ; 1 immediate-danger-ended')
        self.assertEqual((feed.danger, feed.table['r9']), (False, ('changed', None)))


class Rejected(unittest.TestCase):
    def test_a_new_column_loses_no_date(self):
        feed = Feed(PROTECTED)
        before, revision = list_dates(feed), feed.record.revision
        for ago in range(2):
            feed.send([{**row, 'loaded': str(ago)} for row in rows(PROTECTED)])
            self.assertEqual((list_dates(feed), len(feed.having('rejected'))), (before, 10))
            self.assertEqual(feed.record.revision, revision + 10)
        self.assertNotIn('correct-row', feed.send(PROTECTED).work)

    def test_a_row_that_names_a_rejected_row_is_not_rejected_with_it(self):
        meeting = '1 strategy-discussion covers=r9 enquiry=no'
        feed = Feed(PLAN, '2 facts abuse', meeting).send(PLAN, '2 facts abuse ref=7', meeting)
        self.assertEqual(feed.having('rejected'), {'r9'})

    def test_its_harm_counts(self):
        for row, tasks in (('facts significant-harm ref=7', {DISCUSSION}),
                           ('facts nobody-to-care ref=7', {'find-carer'}),
                           ('facts sexual-abuse=suspected', {DISCUSSION}), ('child-seen sexual-abuse', {DISCUSSION}),
                           ('facts abuze', {'decide-on-harm'}), ('facts abuse=perhaps', {'decide-on-harm'}),
                           ('went-missing ref=7', {'report-missing'}),
                           ('went-missing sexual-abuse', {'report-missing', DISCUSSION}),
                           (f'note text={TOLD} ref=7', {'check-note'}), (f'case-note details={TOLD}', {'check-note'}),
                           (f'facts disabled details={TOLD}', {'decide-on-harm'})):
            with self.subTest(row):
                feed = Feed(PLAN, f'0 {row}')
                self.assertEqual((feed.having('rejected'), tasks - feed.pressing), ({'r9'}, set()))

    def test_harm_or_work_that_cannot_count_is_read_today(self):
        for row in ({'type': 'facts', 'sexual-abuse': ['yes']}, {'type': 'facts', 'facts': {'sexual-abuse': 'yes'}},
                    {'type': 'facts', 'category': 'sexual-abuse'}, {'type': 'fact', 'sexual-abuze': 'yes'},
                    {'type': 'referral-received', 'ref': 7}, {'type': 'strategy-discussion', 'ref': 7}):
            with self.subTest(row):
                self.assertIn('read-row', Feed([*rows(PLAN), {**rows('1 note id=x')[0], **row}]).pressing)

    def test_so_is_a_yes_in_a_record_that_has_no_facts(self):
        feed = Feed('3 raised kind=between-practitioners by=school ; 1 facts sexual-abuse', kind='dispute')
        self.assertIn('read-row', feed.pressing)

    def test_harm_is_not_read_in_a_record_that_is_not_about_a_child(self):
        feed = Feed(f'3 raised what=Staffing ; 1 case-note text={TOLD}', kind='risk')
        self.assertEqual(feed.work - Feed('3 raised what=Staffing', kind='risk').work, {'correct-row'})

    def test_a_row_that_only_identifies_the_child_is_only_corrected(self):
        self.assertEqual(Feed(PLAN, '0 facts date-of-birth=soon').work, Feed(PLAN).work | {'correct-row'})

    def test_a_no_or_routine_text_raises_no_alarm(self):
        for row in 'facts neglect=f abuse=0 ref=7', 'child-seen details="Seen at home, and doing well."':
            self.assertEqual(Feed(PLAN, f'0 {row}').work, Feed(PLAN).work | {'correct-row'})

    def test_no_fact_or_type_in_it_ends_protection(self):
        history = rows(PROTECTED, '1 went-missing ; 1 facts immediate-danger non-accidental-injury')
        feed = Feed(history)
        before = {item.id.partition('@')[0] for item in list_open(feed.record)
                  if item.urgency in ('now', 'today') or (item.due and not item.suggested)}
        facts = [name for name, field in feed.record.describe('facts')['properties'].items()
                 if ['yes'] in [choice.get('enum') for choice in field.get('oneOf', [])]]
        types = list(feed.record.list_event_types())
        self.assertGreater(min(len(facts), len(types)), 50)
        for row in [f'facts {fact}' for fact in facts] + types:
            with self.subTest(row):
                after = list_open(Feed([*history, *rows(f'0 {row} ref=7 id=x')]).record)
                self.assertEqual(before - {item.id.partition('@')[0] for item in after}, set())

    def test_a_death_is_todays_question_in_a_concern_and_counts_in_an_incident(self):
        for row in 'facts child-died', 'child-death-known':
            self.assertEqual(Feed(PLAN, f'0 {row} ref=7').pressing, {'read-row'})
        incident = Feed('1 authority-aware ; 1 facts child-died ref=7', kind='incident')
        self.assertIn('immediate-action-done/joint-response', [item.id for item in list_open(incident.record)])

    def test_an_undated_return_ends_nothing_and_an_undated_report_counts_from_today(self):
        given = rows(PLAN, '2 went-missing ; 1 strategy-discussion')
        feed = Feed([*given, {'id': 'x', 'type': 'child-found-or-returned'}, {'id': 'y', 'type': 'sexual-abuse'}])
        self.assertLessEqual({'report-missing', DISCUSSION}, feed.work)

    def test_undated_rows_are_stored_once(self):
        given = [*rows(accepted(30)), {'id': 'x', 'type': 'child-seen'}, {'id': 'y', 'type': 'facts', 'abuse': 'yes'}]
        feed = Feed(given, ago=9)
        revision = feed.record.revision
        for ago in range(8, -1, -1):
            given += rows(f'{ago} child-seen id=v{ago}')
            feed.send(given, ago=ago)
        self.assertEqual(feed.record.revision, revision + 9)

    def test_a_bad_character_stops_no_other_row(self):
        for bad in '\0', '\ud83d', '\ude00':
            feed = Feed([*rows(abuse(3)), {**rows('1 note id=n')[0], 'text': f'Phoned \\u0000 \U0001f600{bad}'},
                         {**rows('1 child-seen id=v')[0], 'alone': f'no{bad}t'}])
            self.assertEqual((feed.having('rejected'), DISCUSSION in feed.work), ({'v'}, True))
            self.assertEqual(feed.record.current_events[-1]['text'], 'Phoned \\u0000 \U0001f600\ufffd')


class RejectedAmendments(unittest.TestCase):
    def amend(self, start, old, new):
        feed = Feed(start, f'{old} id=x', ago=1).send(start, f'{new} id=x')
        self.assertEqual(feed.having('rejected'), {'x'})
        work, revision = feed.work, feed.record.revision
        self.assertEqual((feed.send(start, f'{new} id=x').work, feed.record.revision), (work, revision))
        return feed

    def test_a_withdrawn_ending_stops_counting(self):
        self.assertIn('report-missing', self.amend(
            f'{PLAN} ; 2 went-missing', '1 child-found-or-returned', '1 went-missing ref=7').work)
        self.assertTrue(self.amend(f'{PLAN} ; 2 facts immediate-danger', '1 immediate-danger-ended',
                                   '1 goes-on').danger)
        enquiry = f'{PLAN} ; 9 facts abuse ; 9 strategy-discussion enquiry ; 8 child-seen alone'
        self.assertIn('section-47-enquiry', self.amend(
            enquiry, *(f'2 section-47-enquiry-completed {OK} conference={answer}' for answer in ('no', 'ICPC'))).work)

    def test_an_ending_with_only_a_stray_column_stays(self):
        self.assertFalse(self.amend(f'{PLAN} ; 2 facts immediate-danger', '1 immediate-danger-ended',
                                    '1 immediate-danger-ended ref=7').danger)

    def test_a_report_is_not_withdrawn(self):
        self.assertIn(DISCUSSION, self.amend(PLAN, '1 facts sexual-abuse', '1 facts sexual-abuse=no ref=7').work)

    def test_new_harm_joins_the_old(self):
        self.assertLessEqual({'report-missing', DISCUSSION},
                             self.amend(PLAN, '1 facts goes-missing', '1 facts sexual-abuse ref=7').work)
        self.assertIn('check-note', self.amend(PLAN, '1 note text="Visit booked."', f'1 note text={TOLD} ref=7').work)

    def test_a_row_that_began_care_stays_and_its_new_harm_is_read_today(self):
        feed = self.amend(PLAN, '5 became-looked-after', '5 became-looked-after sexual-abuse')
        self.assertEqual({'looked-after-first-review', 'read-row'} - feed.work, set())

    def test_erased_text_does_not_come_back_as_a_note(self):
        feed = Feed(PLAN, '1 contact-received reason="A call."')
        feed.record.erase('r9', 'Asked', only=['reason'])
        feed.send(PLAN, f'1 contact-received reason={TOLD} ref=7')
        self.assertEqual((feed.having('rejected'), 'read-row' in feed.work), ({'r9'}, False))
        self.assertNotIn('uncle', feed.record.to_json())

    def test_so_is_its_new_danger(self):
        self.assertTrue(self.amend(PLAN, '5 became-looked-after', '5 became-looked-after immediate-danger').danger)


class Figures(unittest.TestCase):
    def test_a_total_and_its_documents_are_marked(self):
        good = '90 received from=police pounds=13800 ; 60 spent heading=training pounds=500'
        for last, is_marked in ('30 spent heading=training pounds=lots', True), ('', False):
            record = Feed(good, last, kind='fund').record
            result = record.evaluate()
            self.assertEqual(any('rejected' in notice for notice in result.summary.notices), is_marked)
            self.assertTrue(result.documents)
            for document in result.documents:
                page = record.document(document.name, 'html', document.to).decode()
                self.assertEqual(bool(re.search('row from the source was rejected', page)), is_marked, document.name)

    def test_the_year_lists_a_data_error(self):
        counts = []
        for pounds in 'lots', '500':
            record = Feed(f'90 received from=police pounds=13800 ; 60 spent heading=training pounds={pounds}',
                          kind='fund').record
            with tempfile.TemporaryDirectory() as folder:
                record.save(pathlib.Path(folder, 'fund.json'))
                counts.append(len(area().year(folder).table('faults')))
        self.assertEqual(counts[0], counts[1] + 1)


class PlanVisit(unittest.TestCase):
    def read(self, *more):
        record = Feed(child(97), '97 child-protection-plan-began ; 90 core-group-held ; 60 child-seen alone', *more,
                      live=100).record
        return ([str(item.due) for item in list_open(record) if item.id.startswith('plan-visit')],
                re.findall(r'Last recorded visit[^.]*', str(record.evaluate().summary)))

    def test_a_schools_sighting_is_not_the_plans_visit(self):
        unseen, seen = self.read(), self.read('1 child-seen')
        self.assertEqual([unseen[0], seen[0]], [['2026-10-23'], ['2026-12-23']])
        self.assertNotEqual(unseen[1], seen[1])
        for by, expected in (('teacher', unseen), ('Teacher', unseen), ('School', unseen), ('social-worker', seen),
                             ('u1042', seen)):
            self.assertEqual(self.read(f'1 child-seen by={by}'), expected, by)


class AfterDanger(unittest.TestCase):
    def test_a_further_sign_keeps_the_warning_about_the_family(self):
        form = area().create('concern').describe('facts')['properties']
        facts = {name for name, field in form.items() if ['yes'] in [one.get('enum') for one in field.get('oneOf', [])]}
        results = {fact: Feed(child(5), f'5 facts immediate-danger {fact} ; 4 immediate-danger-ended').record.evaluate()
                   for fact in facts}
        self.assertEqual({fact for fact, result in results.items() if result.summary.tell_family == 'yes'},
                         {'overdose', 'suicidal'})


class Size(unittest.TestCase):
    def test_only_the_first_unknown_types_get_slow_advice(self):
        table = area().create('concern').sync(rows(*(f'{40 - n} child-seen{n}' for n in range(40))))
        self.assertEqual(['child-seen' in row['problem'] for row in table.rows], [True] * 20 + [False] * 20)

    def test_a_thousand_rejected_rows_each_get_a_task(self):
        visits = rows(*(f'{number // 3} child-seen id=v{number}' for number in range(1000)))
        record = area().create('concern')
        record.sync(visits)
        record.sync([{**visit, 'type': 'child-sene'} for visit in visits])
        self.assertEqual(sum(item.id.startswith('correct-row') for item in list_open(record)), 1000)


if __name__ == '__main__':
    unittest.main()
