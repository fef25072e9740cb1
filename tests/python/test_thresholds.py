# SPDX-License-Identifier: LGPL-2.1-or-later
"""Concerns and the rulings on them, as a script reads them."""
import datetime
import json
import pathlib
import struct
import unittest
import zoneinfo

from recording import Safeguard
from gi.repository import GLib

date = datetime.date
LONDON = zoneinfo.ZoneInfo('Europe/London')
AT = datetime.datetime(2019, 10, 9, 9, tzinfo=LONDON)


class ThresholdsCase(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.policy = Safeguard.Policy.load('stockport', on=date(2019, 10, 1))
        cls.thresholds = cls.policy.thresholds

    def concern(self, **noted):
        return Safeguard.Concern(self.thresholds, **noted)

    def assess(self, **noted):
        return self.thresholds.assess(self.concern(**noted))


class Concerns(ThresholdsCase):
    def test_it_is_made_in_one_go(self):
        concern = self.concern(present=['significant-harm'], absent=['complex-needs'],
                               facts={'needs-unclear': True, 'good-progress': False,
                                      'reporter': 'public'},
                               events={'referral-received': date(2019, 10, 7)})
        self.assertIsInstance(concern, Safeguard.Concern)
        self.assertEqual([concern.get_fact(fact) for fact in (
            'significant-harm', 'complex-needs', 'needs-unclear', 'good-progress', 'reporter',
            'immediate-danger')], ['present', 'absent', 'present', 'absent', 'public', 'unknown'])
        self.assertEqual([event.event_type for event in concern.events], ['referral-received'])

    def test_or_step_by_step(self):
        concern = Safeguard.Concern.new(self.thresholds)
        self.assertTrue(concern.add_present('significant-harm'))
        self.assertTrue(concern.add_absent('complex-needs'))
        self.assertTrue(concern.set_choice('reporter', 'professional'))
        self.assertEqual(concern.get_fact('reporter'), 'professional')

    def test_in_ones_own_words(self):
        concern = Safeguard.Concern.new(self.thresholds)
        self.assertTrue(concern.add_note('his stepdad hit him with a belt'))
        self.assertEqual(concern.get_fact('abuse'), 'unknown')
        ruling = self.thresholds.assess(concern)
        summary = ruling.get_summary()
        self.assertGreaterEqual(summary.get_action(), Safeguard.Action.REFER_TODAY)
        self.assertEqual((summary.is_provisional(), summary.is_conditional()), (True, True))
        self.assertEqual((summary.get_tell_family(), summary.get_emergency_service()),
                         (Safeguard.TellFamily.NOT_FIRST, Safeguard.EmergencyService.NONE))
        abuse, = (one for one in ruling.get_suggestions() if one.get_fact() == 'abuse')
        self.assertEqual((abuse.get_said(), abuse.get_state(), abuse.get_ask()),
                         (Safeguard.Mention.STATED, Safeguard.SuggestionState.OPEN, 'Are there signs of abuse?'))
        self.assertIn('abuse', abuse.get_name())
        self.assertIn('hit him', abuse.get_words())
        self.assertTrue(concern.reject_suggestion('abuse'))
        self.assertIn(('abuse', Safeguard.SuggestionState.REJECTED),
                      [(one.fact, one.state) for one in self.thresholds.assess(concern).suggestions])
        with self.assertRaises(GLib.Error) as caught:
            concern.add_note('bananas')
        self.assertEqual(caught.exception.nick, 'unknown-fact')

    def test_with_reading_off_every_note_is_possible_harm(self):
        catalogue = Safeguard.Catalogue.new([str(pathlib.Path(__file__).resolve().parents[1] / 'walk/unread.yaml')])
        thresholds = catalogue.get_policy_with_model('rutland', date(2026, 12, 1)).thresholds
        for note in 'The baby is not breathing.', 'The dentist is booked.':
            concern = Safeguard.Concern.new(thresholds)
            concern.add_note(note)
            ruling = thresholds.assess(concern)
            self.assertEqual((ruling.get_summary().get_action(), list(ruling.get_suggestions())),
                             (Safeguard.Action.REFER_TODAY, []))

    def test_what_is_refused(self):
        for noted, nick in (({'present': ['significant-ham']}, 'unknown-fact'),
                            ({'present': ['complex-needs'], 'absent': ['complex-needs']},
                             'contradiction'),
                            ({'facts': {'needs-unclear': 2}}, 'wrong-type'),
                            ({'facts': {'reporter': 'neighbour'}}, 'wrong-value'),
                            ({'events': {'referral-received': '2019-02-30'}}, 'impossible-date')):
            with self.assertRaises(GLib.Error) as caught:
                self.concern(**noted)
            self.assertEqual(caught.exception.nick, nick)
        with self.assertRaises(TypeError):
            self.concern(present='significant-harm')
        with self.assertRaises(TypeError):
            self.concern(facts={'needs-unclear': 0.5})
        with self.assertRaises(TypeError):
            self.concern(presents=['significant-harm'])

    def test_a_table_writes_yes_and_no_as_1_and_0(self):
        for number, answer in ((1, 'present'), (0, 'absent')):
            concern = self.concern(facts={'needs-unclear': number})
            self.assertEqual(concern.get_fact('needs-unclear'), answer)

    def test_a_judgement(self):
        concern = self.concern(present=['significant-harm'])
        self.assertTrue(concern.record_judgement(3, 'social-worker', '2019-10-08', 'history'))
        with self.assertRaises(GLib.Error) as caught:
            concern.record_judgement(3, 'social-worker', '2019-10-08', '')
        self.assertEqual(caught.exception.nick, 'incomplete-judgement')
        ruling = self.thresholds.assess(concern)
        for (judgement,) in (concern.judgements, ruling.judgements):
            self.assertEqual((judgement.level, judgement.by, judgement.when_text, judgement.reason),
                             (3, 'social-worker', '2019-10-08', 'history'))
            self.assertEqual(judgement.get_level_name(), self.thresholds.get_levels()[2].name)
        self.assertIn('judgement-lower', [finding.code for finding in ruling.findings])

    def test_a_decision_on_signs_of_harm(self):
        concern = self.concern(present=['radicalisation', 'neglect'])
        self.assertTrue(concern.record_decision('early-help', ['neglect'], 'school lead', '2019-10-08', 'a visit'))
        ruling = self.thresholds.assess(concern)
        (decision,) = concern.judgements
        self.assertEqual((decision.get_duty(), list(decision.get_signs()), decision.level), ('early-help', ['neglect'], 0))
        self.assertEqual(ruling.get_duty().id, 'possible-harm')
        self.assertEqual([duty.id for duty in ruling.get_also_owed()], ['prevent-referral'])


class OfToday(unittest.TestCase):
    def test_any_area(self):
        """One call, whether the area's own arrangements are in force, have run out or are not held."""
        for area in ('leeds', 'stockport', 'Kirklees Council', 'nowhere'):
            with self.subTest(area=area):
                ruling = Safeguard.assess_contact(area, ['neglect'], ['immediate-danger'])
                self.assertEqual(ruling.summary.headline, "Tell children's social care today. You do not need to be sure.")
                self.assertEqual(ruling.on, date.today())
        night = Safeguard.assess_contact('leeds', ['neglect'], at='2026-12-24T21:00')
        shown = night.summary.to_text()
        self.assertEqual(str(night.summary), shown)
        self.assertIn('emergency duty team', shown)
        self.assertRegex(shown,
                         r'(?s)^Tell children.*\n  do +Say what.*\n\nWhat could change this answer\n  \? Is the child')
        with self.assertRaises(GLib.Error) as refused:
            Safeguard.assess_contact('leeds', ['negect'])
        self.assertEqual(refused.exception.nick, 'unknown-fact')

    def test_a_place_outside_england_gets_none_of_its_rules(self):
        for present in (['significant-harm'], ['sexual-abuse', 'immediate-danger'], ['he said that dad hit him with a belt']):
            with self.subTest(present):
                inside, outside = (Safeguard.assess_contact(area, present) for area in ('leeds', 'Cardiff'))
                danger = 'immediate-danger' in present
                self.assertIsNotNone(inside.duty)
                self.assertEqual((outside.duty, outside.level, outside.suggested_level, outside.statute), (None,) * 4)
                self.assertEqual((len(outside.clocks), len(outside.also_owed)), (0, 0))
                self.assertIsNotNone(inside.get_sharing())
                self.assertEqual((outside.get_consent(), outside.get_sharing(), outside.get_assessment(),
                                  outside.get_coordinator()), (None,) * 4)
                self.assertEqual((outside.get_outcome(), outside.get_highest_possible(), len(outside.get_trace())),
                                 ('undecided', 0, 0))
                self.assertEqual(outside.get_route(), inside.get_route() if danger else None)
                self.assertEqual([one.code for one in outside.findings], ['immediate-danger'] * danger)
                self.assertEqual((outside.summary.urgency, outside.emergency), ('now', danger))
                self.assertIn('Wales', outside.summary.to_text())


class Forms(ThresholdsCase):
    def test_a_form(self):
        """What to ask, with what was answered, and the first screen so far."""
        concern = Safeguard.Concern(self.thresholds, present=['neglect'], absent=['immediate-danger'])
        form = Safeguard.Form.new(self.policy, concern, None)
        self.assertEqual(form.get_summary().get_headline(), self.thresholds.assess(concern).get_summary().get_headline())
        asked = {question.get_fact(): question for question in form.get_questions()}
        danger, neglect = asked['immediate-danger'], asked['neglect']
        self.assertEqual((danger.get_ask(), danger.get_name(), danger.get_answer()),
                         ('Is the child in danger right now?', 'danger right now', 'no'))
        self.assertTrue(danger.get_help())
        self.assertEqual((neglect.get_group(), neglect.get_group_name(), neglect.get_narrows(), neglect.get_answer()),
                         ('shared-priorities', 'Shared priorities', None, 'yes'))
        self.assertEqual((neglect.get_kind(), neglect.get_choices()), (Safeguard.AnswerKind.YES_NO, []))
        self.assertEqual((neglect.has_least(), neglect.has_most()), ((False, 0), (False, 0)))


class Rulings(ThresholdsCase):
    def test_the_first_screen(self):
        ruling = self.assess(present=['significant-harm'])
        summary = ruling.get_summary()
        self.assertEqual((summary.get_urgency(), summary.is_danger()), (Safeguard.Urgency.NOW, False))
        self.assertIn('Children Act 1989', summary.get_why())
        self.assertIn('Do not tell the parents first', summary.get_family())
        self.assertLess(len(summary.get_short()), 50)
        self.assertIn('Call 999', list(summary.get_notices())[0])
        self.assertLessEqual(len(list(summary.get_questions())), 3)
        self.assertEqual({question.get_child() for question in ruling.get_questions()}, {None})
        first = list(summary.get_steps())[0]
        self.assertEqual((first.get_who(), first.get_by(), first.get_due_day()),
                         ('the person with the concern', 'now', None))
        self.assertIn("children's social care", first.get_act())
        self.assertIsNotNone(first.get_contact())
        self.assertEqual(summary.get_headline(), json.loads(ruling.to_json())['summary']['headline'])

    def test_it_reads_like_python(self):
        ruling = self.assess(present=['significant-harm'],
                             events={'referral-received': '2019-10-07'})
        self.assertEqual(ruling.level.name, 'Safeguarding concerns')
        self.assertEqual([clock.due for clock in ruling.clocks],
                         [date(2019, 10, 8), date(2019, 12, 9)])
        self.assertIn('Level 4, Safeguarding concerns', ruling.why())

    def test_what_it_holds(self):
        ruling = self.assess(present=['significant-welfare-concern'])
        level = ruling.level
        self.assertEqual((level.number, level.id), (4, 'safeguarding-concerns'))
        self.assertEqual(level.citations[0].document, 'Safeguarding Children in Stockport')
        self.assertEqual((ruling.outcome, ruling.highest_possible),
                         (Safeguard.Outcome.DECIDED, 4))
        self.assertEqual((ruling.statute, ruling.assessment, ruling.coordinator, ruling.route),
                         ('section-17', 'single-assessment', 'social-worker', 'massh-form'))
        self.assertIsNone(ruling.consent)
        self.assertFalse(ruling.is_emergency())
        self.assertIn(ruling.judgements, ((), None))

    def test_of_what_policy_and_moment(self):
        ruling = self.thresholds.assess_at(self.concern(present=['significant-harm']), AT)
        self.assertEqual((ruling.area, ruling.edition, ruling.on, ruling.at, ruling.known),
                         ('stockport', 'stockport-2019', date(2019, 10, 1), AT, None))
        self.assertEqual(ruling.digest, self.policy.digest)
        self.assertEqual(ruling.layers, self.policy.layers)
        self.assertEqual(json.loads(ruling.to_json())['result']['level']['number'], 4)

    def test_of_no_moment(self):
        ruling = self.thresholds.assess_at(self.concern(present=['significant-harm']), None)
        self.assertIsNone(ruling.at)

    def test_its_findings(self):
        ruling = self.assess(present=['immediate-danger'])
        danger = ruling.findings[0]
        self.assertEqual((danger.code, danger.severity),
                         ('immediate-danger', Safeguard.FindingSeverity.DUTY))
        self.assertIn('999', danger.message)
        self.assertRegex(danger.arguments['route'], r'^call 999\. Ask for an ambulance first')
        self.assertEqual(danger.facts, ['immediate-danger'])
        self.assertEqual(len(danger.citations), 1)
        self.assertTrue(danger.is_verified())
        self.assertTrue(ruling.is_emergency() and ruling.emergency)
        self.assertEqual(ruling.danger, Safeguard.Answer.YES)
        self.assertIsNone(ruling.level)

    def test_why_not(self):
        ruling = self.assess(present=['needs-unclear'], absent=['significant-harm'])
        harm, welfare = ruling.why_not(4)
        self.assertEqual((harm.row, harm.answer, harm.state),
                         ('significant-harm', '4', Safeguard.RowState.NO))
        self.assertEqual([(need.fact, need.found, need.needed) for need in harm.needs],
                         [('significant-harm', 'absent', 'present')])
        self.assertEqual(welfare.state, Safeguard.RowState.OPEN)
        self.assertEqual({row.row for row in ruling.trace}, set(self.thresholds.rows))
        change = ruling.smallest_changes(4)[0]
        self.assertEqual((change.to, len(change.needs)), ('4', 1))

    def test_questions(self):
        asked = {question.fact: question
                 for question in self.assess(present=['needs-unclear']).questions}
        question = asked['significant-welfare-concern']
        self.assertEqual((question.ask, question.from_, question.to),
                         ("Are there significant concerns for the child's welfare?", '2', ['4']))

    def test_what_the_document_leaves_open(self):
        ruling = self.assess(absent=['good-progress', 'single-need-met-by-universal', 'additional-need',
                                     'needs-unclear', 'increasing-unmet-need', 'complex-needs',
                                     'significant-welfare-concern', 'significant-harm'])
        (gap,) = ruling.undecided
        self.assertEqual(gap.id, 'level-1-lines')
        self.assertIn('does not say', gap.says)
        self.assertEqual(len(gap.citations), 1)
        self.assertEqual([(reading.id, reading.answer) for reading in gap.readings],
                         [('any-line', 'yes'), ('every-line', 'no')])
        self.assertIsNone(ruling.level)


class Duties(ThresholdsCase):
    def test_what_is_owed_in_any_area(self):
        ruling = self.assess(present=['likely-significant-harm'])
        duty = ruling.duty
        self.assertEqual((duty.id, duty.agreement), ('section-47', 'no agreement is needed'))
        self.assertIn('section 47', duty.name)
        self.assertIn('strategy discussion', duty.act)
        self.assertIn("children's social care", duty.who)
        self.assertIn('one working day', duty.by)
        self.assertEqual([citation.document for citation in duty.citations],
                         ['Children Act 1989', *2 * ['Working Together to Safeguard Children']])
        self.assertEqual((ruling.harm, ruling.level, ruling.points_to.number),
                         (Safeguard.Answer.YES, ruling.points_to, 4))
        self.assertIn("do not need the family's agreement", ruling.sharing)
        self.assertEqual([level.duty for level in self.thresholds.levels],
                         ['universal', 'early-help', 'early-help', None])


class Batch(ThresholdsCase):
    def test_a_caseload_in_one_call(self):
        flags = [fact for fact in self.thresholds.facts if fact not in ('reporter', 'age')]
        words = self.thresholds.case_words
        self.assertEqual(self.thresholds.matched_words, 1)
        cases = [['significant-harm'], ['needs-unclear'], ['immediate-danger']]
        packed = b''
        for present in cases:
            bits = sum(1 << flags.index(fact) for fact in present)
            packed += struct.pack(f'={words}Q', bits, *[0] * (words - 1))
        answers = list(struct.iter_unpack('=hhHH', self.thresholds.assess_bytes(packed)))
        decided, open_ = Safeguard.Outcome.DECIDED, Safeguard.Outcome.UNDETERMINED
        asked, danger = Safeguard.Answer.UNDETERMINED, Safeguard.Answer.YES
        self.assertEqual(answers, [(4, 4, decided, asked), (2, 4, decided, asked),
                                   (0, 4, open_, danger)])
        with self.assertRaises(GLib.Error) as caught:
            self.thresholds.assess_bytes(packed[:-1])
        self.assertEqual(caught.exception.nick, 'out-of-range')

    def test_the_levels(self):
        self.assertEqual([level.number for level in self.thresholds.levels], [1, 2, 3, 4])


if __name__ == '__main__':
    unittest.main()
