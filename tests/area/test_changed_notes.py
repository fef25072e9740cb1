# SPDX-License-Identifier: LGPL-2.1-or-later
"""A note is retracted or corrected after a fact was confirmed from it."""
import unittest

import safeguard

CHECK = 'check-confirmation@e3'
ASK = 'check-withdrawn-note'
KNIFE = 'He has a knife and is attacking her right now'
OVERDOSE = 'She has just taken an overdose and is unconscious'
ABUSE = 'She told me her stepdad sexually abused her'
LATE = 'She was late for school.'
HIT = 'A pupil said her stepfather hit her.'
CHANGES = {'retracted': lambda record: record.retract('e2', 'Wrong pupil'),
           'corrected': lambda record: record.correct('e2', 'Wrong text', text='She forgot her PE kit.')}


def create(kind):
    return safeguard.Area.open('leeds', now='2027-01-28T12:00').create(kind)


def disclosure():
    record = create('concern')
    record.add('facts', at='2027-01-26', record_keeper='teacher', age=9)
    record.add('note', at='2027-01-27', text=HIT)
    record.add('note-reviewed', at='2027-01-27', note='e2', child_told='confirmed')
    return record


def answer(record, value, fact='child-told'):
    return record.add('note-reviewed', {'note': 'e2', fact: value})


def tasks(record):
    stored = record.area.load(record.to_json())
    return {item.id if item.id == CHECK else item.id.split('@')[0]
            for item in stored.evaluate().checklist if item.state in ('due', 'overdue')}


def check(record):
    return next(item for item in record.evaluate().checklist if item.id == CHECK)


class EitherChange(unittest.TestCase):
    def changed(self, *entries):
        for change in CHANGES.values():
            record = disclosure()
            for entry in entries:
                record.add(*entry)
            change(record)
            yield record

    def test_the_steps_stay_and_a_task_asks_today(self):
        for record in self.changed():
            self.assertLessEqual({'refer', CHECK}, tasks(record))
            item = check(record)
            self.assertEqual((item.urgency, item.act, item.subject), ('today', 'note-reviewed', 'e2'))
            self.assertIn(CHECK, [step.checklist_id for step in record.evaluate().summary.steps])

    def test_the_task_has_its_own_form(self):
        for record in self.changed(('note', {'text': 'He has an unexplained bruise.'})):
            forms = [step for step in record.evaluate().next_steps if step.act == 'note-reviewed']
            own = [step for step in forms if CHECK in step.checklist_ids]
            self.assertGreater(len(forms), 1)
            self.assertEqual(len(own), 1)
            self.assertEqual(own[0].checklist_id, CHECK)
            self.assertEqual(own[0].schema['properties']['note']['default'], 'e2')
            self.assertIn('child-told', own[0].schema['required'])

    def test_no_ends_what_rested_on_it(self):
        for record in self.changed():
            no = answer(record, 'rejected')
            self.assertFalse({'refer', 'tell-lead', CHECK} & tasks(record))
            self.assertEqual((check(record).state, check(record).ended_by), ('done', no))
            self.assertNotIn(b'Disclosure by the child', record.document('referral', 'html'))
            record.retract(no, 'Answered for another pupil')
            self.assertLessEqual({'refer', CHECK}, tasks(record))

    def test_no_leaves_another_report(self):
        for record in self.changed(('facts', {'child-told': 'yes'})):
            answer(record, 'rejected')
            self.assertEqual({'refer', CHECK} & tasks(record), {'refer'})

    def test_yes_keeps_the_steps(self):
        for record in self.changed():
            answer(record, 'confirmed')
            self.assertEqual({'refer', CHECK} & tasks(record), {'refer'})
            self.assertEqual(check(record).state, 'done')

    def test_yes_is_not_a_new_report(self):
        for record in self.changed(('referral-sent', {'at': '2027-01-27'})):
            before = tasks(record)
            answer(record, 'confirmed')
            self.assertEqual(tasks(record), before - {CHECK})

    def test_yes_after_no_restores_it(self):
        for record in self.changed():
            answer(record, 'rejected')
            answer(record, 'confirmed')
            self.assertEqual({'refer', CHECK} & tasks(record), {'refer'})

    def test_yes_stands_alone_if_the_first_review_is_retracted(self):
        for record in self.changed():
            answer(record, 'confirmed')
            record.retract('e3', 'Entered twice')
            self.assertIn('refer', tasks(record))

    def test_not_sure_is_not_an_answer(self):
        for record in self.changed():
            answer(record, 'unsure')
            self.assertLessEqual({'refer', CHECK}, tasks(record))

    def test_an_earlier_rejection_is_not_undone(self):
        for record in self.changed(('note-reviewed', {'note': 'e2', 'child-told': 'rejected'})):
            self.assertNotIn('refer', tasks(record))
            self.assertNotIn(CHECK, [item.id for item in record.evaluate().checklist])

    def test_an_incident_asks_too(self):
        for change in CHANGES.values():
            record = create('incident')
            record.add('authority-aware', at='2027-01-26')
            record.add('note', at='2027-01-27', text='The baby died in hospital.')
            record.add('note-reviewed', at='2027-01-27', note='e2', child_died='confirmed')
            record.add('facts', at='2027-01-27', abuse_or_neglect=True, in_area=True)
            change(record)
            self.assertIn(CHECK, tasks(record))
            self.assertEqual(record.evaluate().incident.notifiable, 'yes')
            answer(record, 'rejected', 'child-died')
            self.assertNotIn(CHECK, tasks(record))
            self.assertNotEqual(record.evaluate().incident.notifiable, 'yes')


class OneChange(unittest.TestCase):
    def test_a_correction_that_still_suggests_it_asks_nothing(self):
        record = disclosure()
        record.correct('e2', 'More detail', text='A pupil said her stepfather hit her on Sunday.')
        self.assertEqual({'refer', CHECK} & tasks(record), {'refer'})

    def test_a_correction_that_denies_it_asks(self):
        record = disclosure()
        record.correct('e2', 'Misheard', text='A pupil said her stepfather has never hit her.')
        self.assertIn(CHECK, tasks(record))

    def test_not_sure_loses_nothing_at_the_next_change(self):
        record = disclosure()
        CHANGES['corrected'](record)
        answer(record, 'unsure')
        CHANGES['retracted'](record)
        self.assertLessEqual({'refer', CHECK}, tasks(record))

    def test_a_retracted_note_takes_only_answers_about_what_was_confirmed(self):
        record = disclosure()
        CHANGES['retracted'](record)
        for fields in {'neglect': 'confirmed'}, {}:
            with self.assertRaises(safeguard.Error):
                record.add('note-reviewed', fields, note='e2')

    def test_each_fact_has_its_own_answer(self):
        record = create('concern')
        record.add('facts', record_keeper='teacher', age=9)
        record.add('note', text=f'{HIT} She has an unexplained bruise.')
        record.add('note-reviewed', note='e2', child_told='confirmed', unexplained_injury='confirmed')
        CHANGES['retracted'](record)
        answer(record, 'rejected')
        self.assertIn(CHECK, tasks(record))
        answer(record, 'confirmed', 'unexplained-injury')
        self.assertEqual({'refer', CHECK} & tasks(record), {'refer'})
        referral = record.document('referral', 'html').decode().lower()
        self.assertIn('injury', referral)
        self.assertNotIn('disclosure by the child', referral)

    def test_danger_stays_first_and_the_summary_still_asks(self):
        record = create('concern')
        record.add('facts', record_keeper='teacher', age=9)
        record.add('note', text='The child is in immediate danger now.')
        answer(record, 'confirmed', 'immediate-danger')
        CHANGES['retracted'](record)
        summary = record.evaluate().summary
        self.assertTrue(summary.danger)
        self.assertIn('still true', summary.to_text())
        answer(record, 'rejected', 'immediate-danger')
        self.assertFalse(record.evaluate().summary.danger)

    def test_a_closed_record_stays_closed(self):
        record = create('concern')
        record.add('facts', at='2027-01-04', record_keeper='social-worker', age=9)
        record.add('note', at='2027-01-04', text=HIT)
        record.add('note-reviewed', at='2027-01-04', note='e2', child_told='confirmed')
        record.add('referral-received', at='2027-01-04')
        record.add('strategy-discussion', at='2027-01-05', enquiry=False)
        record.add('child-seen', at='2027-01-05')
        record.add('assessment-completed', at='2027-01-20')
        record.add('report-decided', at='2027-01-20', covers=['e3'], outcome='no-harm', reason='Seen at home.')
        record.add('case-closed', at='2027-01-21')
        CHANGES['retracted'](record)
        self.assertEqual((record.evaluate().status, check(record).state), ('closed', 'not-needed'))
        self.assertIn('still true', ' '.join(record.evaluate().summary.notices))


class WrongPupil(unittest.TestCase):
    WORDS = 'She said that her uncle touches her private parts. She was upset.'

    def confirm(self, kind='concern', **answers):
        record = create(kind)
        record.add('facts', at='2027-01-26', age=9)
        record.add('note', at='2027-01-27', text=self.WORDS)
        record.add('note-reviewed', {'sexual_abuse': 'confirmed', **answers}, at='2027-01-27', note='e2')
        return record

    def names_it(self, record):
        return 'sexual' in record.document('record', 'html').decode().lower()

    def test_the_full_record_drops_the_allegation_once_it_is_rejected(self):
        for kind in 'concern', 'incident':
            for name, change in CHANGES.items():
                with self.subTest(kind=kind, change=name):
                    record = self.confirm(kind)
                    change(record)
                    self.assertTrue(self.names_it(record))
                    answer(record, 'rejected', 'sexual-abuse')
                    self.assertFalse(self.names_it(record))
                    self.assertIn(record.events[-2]['correction-reason'], record.document('record', 'html').decode())

    def test_a_rejection_is_shown_only_while_its_note_is(self):
        record = self.confirm(sexual_abuse='rejected')
        self.assertTrue(self.names_it(record))
        record.retract('e2', 'Wrong pupil')
        self.assertFalse(self.names_it(record))

    def test_correcting_a_typo_keeps_the_confirmation(self):
        for kind in 'concern', 'incident':
            for answers in {}, {'child_told': 'confirmed'}:
                with self.subTest(kind=kind, answers=answers):
                    record = self.confirm(kind, **answers)
                    before = tasks(record)
                    record.correct('e2', 'Typo', text=self.WORDS.replace('upset', 'very upset'))
                    self.assertEqual(tasks(record), before)

    def test_one_word_can_need_a_new_check(self):
        self.WORDS += ' Tim, 12, told her mother.'
        for old, new, is_checked_again in (
                ('uncle', 'uncle & dad', True), ('uncle', 'uncle, dad', True), ('mother.', 'mother. Again.', True),
                ('was upset', 'was not upset', True), ('was upset', 'was', True), ('mother', 'brother', True),
                ('mother', 'mothers', True), ('Tim', 'Tom', True), ('12', '112', True), ('upset', 'upst', False),
                ('upset', 'upest', False), ('upset', 'upsit', False), ('mother', 'motther', False)):
            with self.subTest(new):
                record = self.confirm(child_told='confirmed')
                record.correct('e2', 'Typo', text=self.WORDS.replace(old, new))
                self.assertEqual('note-reviewed' in tasks(record), is_checked_again)

    def test_new_harm_or_a_rejected_fact_is_checked_again(self):
        for answer_, words in (('confirmed', ' Her dad punched her.'), ('confirmed', ' Her dad does it too.'),
                               ('rejected', ' Crying.')):
            record = self.confirm(child_told=answer_)
            self.assertNotIn('note-reviewed', tasks(record))
            record.correct('e2', 'More', text=self.WORDS + words)
            self.assertIn('note-reviewed', tasks(record))
            self.assertNotRegex(record.document('referral', 'html').decode(), 'suggests [^.<]*sexual')

    def test_a_typo_reopens_nothing(self):
        for answers in {'child_told': 'confirmed'}, {'child_told': 'rejected'}:
            record = self.confirm(**answers)
            for item in record.evaluate().checklist:
                if item.act == 'step-done' and item.state == 'due':
                    record.add(item.act, item.fields)
            record.add('referral-sent')
            before = tasks(record)
            record.correct('e2', 'Typo', text=self.WORDS.replace('upset', 'upest'))
            self.assertEqual(tasks(record), before)
            record.correct('e2', 'More', text=self.WORDS + ' Her dad punched her.')
            self.assertIn('refer', tasks(record))

    def withdraw(self, record):
        record.retract('e2', 'Wrong pupil')
        answer(record, 'rejected', 'sexual-abuse')
        return record

    def start(self, text=WORDS):
        """The entries that the web app's first form makes."""
        record = create('concern')
        record.add('facts', record_keeper='teacher', reporter='teacher')
        record.add('note', text=text)
        record.add('facts', age=9)
        return record

    def start_and_confirm(self):
        record = self.start()
        answer(record, 'confirmed', 'sexual-abuse')
        return record

    def assert_asks(self, record, urgency, others=frozenset()):
        result = record.evaluate()
        self.assertEqual((tasks(record), result.status, result.summary.urgency), ({ASK} | others, 'open', urgency))
        (item,) = [item for item in result.checklist if item.id.startswith(ASK)]
        record.add(item.act, item.fields)
        result = record.evaluate()
        self.assertEqual((tasks(record), result.status), (others, 'open' if others else 'closed'))
        self.assertNotIn('no effect', ' '.join(result.summary.notices))

    def test_the_only_note_leaves_nothing_to_do(self):
        record = self.withdraw(self.start_and_confirm())
        self.assertEqual((tasks(record), record.evaluate().status), (set(), 'closed'))
        self.assertEqual(list(record.area.list_due([record])), [])
        record.add('note', text=HIT)
        self.assertIn('refer', tasks(record))

    def test_only_the_wrong_child_closes_the_record(self):
        for reason in 'Entered on the wrong pupil', "wrong child's record.":
            record = self.start()
            record.correct('e2', 'Typo', text=HIT)
            record.retract('e2', reason)
            self.assertEqual((tasks(record), record.evaluate().status), (set(), 'closed'))
        for reason in 'Will retype', 'Not the wrong pupil', 'Wrong child named, will retype':
            for text, urgency in (LATE, 'next'), (self.WORDS, 'today'):
                record = self.start(text)
                record.retract('e2', reason)
                self.assert_asks(record, urgency)

    def after_ordinary_note(self, *texts, reason='Will retype'):
        record = self.start(LATE)
        for note in [record.add('note', id=f'n{number}', text=text) for number, text in enumerate(texts, 1)]:
            record.retract(note, reason)
        return record

    def checks(self, record):
        return {item.id.split('@')[1]: item for item in record.evaluate().checklist
                if item.id.startswith(ASK) and item.state == 'due'}

    def test_withdrawn_harm_is_checked_today(self):
        record = self.after_ordinary_note(ABUSE)
        self.assertEqual(self.checks(record)['n1'].urgency, 'today')
        self.assertIn(f'{ASK}@n1', [step.checklist_id for step in record.evaluate().summary.steps])
        self.assertNotIn('sexual', record.evaluate().summary.to_text())
        self.assertFalse(self.checks(self.after_ordinary_note('She forgot her PE kit.')))

    def test_only_the_same_harm_replaces_it(self):
        for entry, is_asked in ((('note', {'text': ABUSE}), False), (('facts', {'sexual-abuse': 'yes'}), False),
                                (('note', {'text': 'She said that her stepdad has sexually abused her.'}), False),
                                (('note', {'text': 'Mum rang about the school trip.'}), True),
                                (('note', {'text': 'He has an unexplained bruise.'}), True),
                                (('facts', {'immediate-danger': 'no'}), True)):
            record = self.after_ordinary_note(ABUSE)
            record.add(*entry)
            self.assertEqual(ASK in tasks(record), is_asked, entry)

    def test_a_confirmed_note_is_asked_about_once(self):
        record = self.confirm(child_told='confirmed')
        record.retract('e2', 'Will retype')
        self.assertEqual({ASK, CHECK} & tasks(record), {CHECK})
        answer(record, 'rejected', 'sexual-abuse')
        answer(record, 'rejected')
        self.assertFalse({ASK, CHECK} & tasks(record))

    def test_harm_on_the_wrong_pupil_leaves_no_task(self):
        record = self.after_ordinary_note(ABUSE, reason='Wrong pupil')
        self.assertEqual(tasks(record), tasks(self.start(LATE)))
        self.assertFalse(self.names_it(record))

    def test_a_tick_for_a_retracted_entry_gives_no_warning(self):
        for kind in 'concern', 'dispute':
            record = create(kind)
            record.add('note', at='2027-01-27', id='n1', text=ABUSE)
            step = next(item.id for item in record.evaluate().checklist
                        if item.act == 'step-done' and item.id.endswith('@n1'))
            record.add('step-done', at='2027-01-27', step=step)
            record.retract('n1', 'Wrong pupil')
            self.assertNotIn('no effect', record.evaluate().to_json(), kind)
            record.add('step-done', at='2027-01-27', step='chek-text@n1')
            self.assertIn('no effect', record.evaluate().to_json(), kind)

    def test_a_note_that_was_entered_in_error_is_checked_only_for_danger(self):
        for reason, expected in (('Entered in error', {'n1'}), ('A mistake', {'n1'}), ('Typing mistake', {'n1', 'n2'}),
                                 ('Wrong record', {'n1'}), ('Wrong record, will retype', {'n1', 'n2'}),
                                 ('Added by mistake', {'n1'}), ('Mistake', {'n1', 'n2'}), ('Error', {'n1', 'n2'}),
                                 ('A mistake, will retype', {'n1', 'n2'})):
            self.assertEqual(set(self.checks(self.after_ordinary_note(KNIFE, ABUSE, reason=reason))), expected, reason)

    def test_a_copy_with_no_check_leaves_the_first_check(self):
        for reason, expected in ('Entered in error', 'n1'), ('Wrong pupil', 'n1'), ('Will retype', 'n2'):
            record = self.after_ordinary_note(ABUSE)
            record.retract(record.add('note', id='n2', text=ABUSE), reason)
            self.assertEqual(set(self.checks(record)), {expected}, reason)

    def test_only_a_later_closure_ends_the_check(self):
        for text in ABUSE, KNIFE:
            record = create('concern')
            record.add('facts', at='2027-01-25', record_keeper='social-worker', age=9)
            record.add('referral-received', at='2027-01-25')
            record.add('no-further-action', at='2027-01-25')
            record.retract(record.add('note', id='n1', text=text), 'Will retype')
            record.add('child-seen')
            self.assertEqual((set(self.checks(record)), record.evaluate().status), ({'n1'}, 'open'), text)
            record.add('no-further-action')
            self.assertEqual((set(self.checks(record)), record.evaluate().status), (set(), 'closed'), text)

    def test_each_withdrawn_note_has_its_own_check(self):
        for reason, expected in ('Will retype', {'n1', 'n2', 'n3'}), ('Wrong pupil', {'n1', 'n2'}):
            record = self.after_ordinary_note(KNIFE, OVERDOSE, ABUSE, reason=reason)
            checks = self.checks(record)
            self.assertEqual(set(checks), expected)
            self.assertEqual(len({item.to_do_label for item in checks.values()}), len(expected))
            record.add('step-done', checks['n2'].fields)
            self.assertEqual(set(self.checks(record)), expected - {'n2'})
        self.assertEqual(set(self.checks(self.after_ordinary_note(KNIFE, KNIFE))), {'n2'})

    def test_withdrawn_danger_comes_before_withdrawn_harm(self):
        record = self.after_ordinary_note(ABUSE, KNIFE)
        self.assertEqual(record.evaluate().summary.steps[0].checklist_id, f'{ASK}@n2')

    def test_typing_one_note_again_leaves_the_other(self):
        record = self.after_ordinary_note(KNIFE, OVERDOSE)
        record.add('note', text=OVERDOSE)
        self.assertEqual(set(self.checks(record)), {'n1'})

    def test_an_earlier_concern_stays(self):
        for day, expected in ('2027-01-27', ASK), ('2027-01-26', 'find-out'):
            record = create('concern')
            record.add('facts', at=day, record_keeper='teacher', age=9)
            record.retract(record.add('note', at='2027-01-27', text=self.WORDS), 'Wrong pupil')
            self.assertEqual(tasks(record), {expected})
        self.assertEqual(tasks(self.withdraw(self.confirm())), {'find-out'})

    def test_withdrawn_danger_is_checked_today(self):
        for reason in 'Will retype', 'Wrong pupil':
            record = self.start()
            record.retract('e2', 'Wrong pupil')
            record.retract(record.add('note', text=KNIFE), reason)
            self.assert_asks(record, 'today')
        record = create('concern')
        record.add('facts', at='2027-01-26', record_keeper='teacher', age=9)
        record.retract(record.add('note', text=KNIFE), 'Will retype')
        self.assert_asks(record, 'today', {'find-out'})

    def test_withdrawn_danger_can_be_replaced_or_ruled_out(self):
        for entry, is_asked in ((('note', {'text': KNIFE}), False), (('facts', {'immediate-danger': 'no'}), False),
                                (('facts', {'immediate-danger': 'unknown'}), True), (('facts', {'age': 10}), True),
                                (('note', {'text': 'Mum rang about the school trip.'}), True)):
            record = self.start(KNIFE)
            record.retract('e2', 'Will retype')
            record.add(*entry)
            self.assertEqual(any('999' in item.to_do_label for item in self.checks(record).values()), is_asked, entry)
            # The attack is still missing from the record, even if the danger has passed.
            self.assertEqual(ASK in tasks(record), entry[1].get('text') != KNIFE, entry)

    def test_an_answer_about_this_child_does_not_end_the_check_for_another(self):
        record = self.start(KNIFE)
        record.retract('e2', 'Wrong pupil')
        record.add('facts', immediate_danger='no')
        self.assertIn(ASK, tasks(record))

    def test_any_other_report_keeps_its_work(self):
        for entry in (('facts', {'neglect': 'yes'}), ('facts', {'immediate-danger': 'unknown'}),
                      ('note', {'text': 'She was late.'}), ('referral-received', {})):
            record = self.start_and_confirm()
            record.add(*entry)
            self.assertTrue(tasks(self.withdraw(record)), entry)
        record = self.withdraw(self.start_and_confirm())
        record.add('facts', age=10)
        self.assertIn('find-out', tasks(record))

    def test_a_ticked_task_does_not_repeat_the_allegation(self):
        record = self.confirm()
        record.add('step-done', step='fgm-report@e3')
        self.assertNotIn('fgm', self.withdraw(record).document('record', 'html').decode().lower())
        record.erase('e2', 'Wrong pupil')
        self.assertNotIn('fgm', record.document('record', 'html').decode().lower())

    def test_a_screen_is_told_what_to_leave_out(self):
        def hidden():
            return safeguard.Door().ask('record-evaluate', policy='leeds', now='2027-01-28T12:00',
                                        input_text=record.to_json(), with_checklist=True).get('withdrawn_fields')

        record = self.confirm()
        record.add('step-done', id='tick', step='fgm-report@e3')
        record.add('step-done', step='find-out@e1')
        self.assertIsNone(hidden())
        record.retract('e2', 'Wrong pupil')
        self.assertNotIn('e3', hidden() or {})
        no = answer(record, 'rejected', 'sexual-abuse')
        expected = {'e3': ['sexual-abuse'], 'tick': ['step'], no: ['sexual-abuse']}
        self.assertEqual(hidden(), expected)
        record.retract('e3', 'Wrong pupil')
        self.assertEqual(hidden(), expected)
        record.erase('e2', 'Wrong pupil')
        self.assertEqual(hidden(), {'tick': ['step']})


class DatedAfterItsMeeting(unittest.TestCase):
    def hold(self, *, first=False):
        record = create('concern')
        record.add('facts', at='2027-01-20', record_keeper='social-worker', age=9)
        if first:
            record.add('strategy-discussion', at='2027-01-27')
        record.add('note', id='n', text=WrongPupil.WORDS)
        record.add('note-reviewed', note='n', sexual_abuse='confirmed', child_told='confirmed')
        if not first:
            record.add('strategy-discussion', at='2027-01-27')
        return record

    def says_why(self, record):
        result = record.evaluate()
        found = [finding.message for finding in result.findings if finding.code == 'event-before-start']
        return any(message in result.summary.notices for message in found)

    def test_it_says_so_until_the_date_is_corrected(self):
        record = self.hold()
        self.assertEqual(('strategy-discussion' in tasks(record), self.says_why(record)), (True, True))
        record.correct('n', 'Date', at='2027-01-26')
        self.assertEqual(('strategy-discussion' in tasks(record), self.says_why(record)), (False, False))

    def test_a_meeting_that_was_entered_first_answers_nothing(self):
        record = self.hold(first=True)
        before = tasks(record)
        record.correct('n', 'Date', at='2027-01-26')
        self.assertEqual((tasks(record), self.says_why(record)), (before, False))


class Documents(unittest.TestCase):
    WARNINGS = {'retracted': 'A note has been withdrawn', 'corrected': 'A note has been corrected'}

    def test_they_say_so_until_someone_answers(self):
        for kind, name in (('concern', 'referral'), ('concern', 'record'), ('incident', 'notification'),
                           ('incident', 'rapid-review'), ('incident', 'record')):
            for how, change in CHANGES.items():
                with self.subTest(kind=kind, document=name, change=how):
                    record = create(kind)
                    record.add('facts', child_seriously_harmed=True)
                    record.add('note', text=ABUSE)
                    record.add('note-reviewed', note='e2', sexual_abuse='confirmed')
                    self.assertNotIn('A note has been', record.document(name, 'html').decode())
                    change(record)
                    page = record.document(name, 'html').decode()
                    self.assertRegex(page, self.WARNINGS[how] + '[^<]*sexual abuse')
                    self.assertNotIn('stepdad', page)
                    answer(record, 'confirmed', 'sexual-abuse')
                    self.assertNotIn('A note has been', record.document(name, 'html').decode())


class Erasure(unittest.TestCase):
    def erased(self, reason, *earlier, text=LATE, is_retracted=False):
        record = create('concern')
        for fields in {'record_keeper': 'teacher'}, *earlier:
            record.add('facts', **fields)
        note = record.add('note', text=text)
        record.add('facts', reporter='teacher')
        if is_retracted:
            record.retract(note, reason)
        record.erase(note, reason)
        return record

    def test_a_wrong_pupils_note_leaves_nothing(self):
        for text in LATE, ABUSE:
            for is_retracted in False, True:
                record = self.erased('Wrong pupil', text=text, is_retracted=is_retracted)
                self.assertEqual((record.evaluate().status, tasks(record)), ('closed', set()))

    def test_another_reason_or_an_earlier_start_gets_the_routine_check(self):
        for record in self.erased('A parent asked'), self.erased('Wrong pupil', {'age': 9}):
            item, = [item for item in record.evaluate().checklist if item.state == 'due']
            self.assertEqual((item.id.split('@')[0], item.urgency), (ASK, 'next'))
            record.add(item.act, item.fields)
            self.assertEqual(record.evaluate().status, 'closed')

    def test_nothing_shows_that_an_erased_note_was_about_danger(self):
        for reason in 'Wrong pupil', 'A parent asked':
            mild, grave = (self.erased(reason, text=text) for text in (LATE, 'The baby is not breathing.'))
            self.assertEqual(grave.events, mild.events)

    def test_other_reports_keep_their_tasks(self):
        self.assertIn('refer', tasks(self.erased('Wrong pupil', {'neglect': True})))

    def test_a_new_entry_opens_the_record_again(self):
        record = self.erased('Wrong pupil')
        record.add('facts', age=9)
        self.assertIn('find-out', tasks(record))

    def test_erasing_only_a_field_withdraws_nothing(self):
        record = create('concern')
        record.erase(record.add('facts', record_keeper='teacher', x_name='Sam'), 'Wrong pupil', only=['x-name'])
        self.assertIn('find-out', tasks(record))


if __name__ == '__main__':
    unittest.main()
