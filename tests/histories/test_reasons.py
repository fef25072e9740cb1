# SPDX-License-Identifier: LGPL-2.1-or-later
"""A reason may be the only place where harm is written down.

The wording is invented, and the judgements are model-labelled.
"""
import json
import unittest
from datetime import date, timedelta

import safeguard
from case import play

KEEPER, APPROVED = 'facts record-keeper=social-worker age=9', 'approved-by=team_manager reason=Unfounded'
PLAN = (f'{KEEPER} neglect; referral-received; referral-decided; wait 2; child-seen alone; tick; wait 28; '
        'assessment-completed; child-in-need-plan-began; wait 19; child-seen alone; tick')
RAPE = 'She has told her teacher that her uncle rapes her.'
NEGLECT = 'School reports that he comes in hungry and unwashed, and there is no food at home.'
PAST = 'She told her teacher that her uncle raped her.'
AGAIN = 'Yesterday she told her teacher that her uncle raped her last weekend.'
NEGLECT_TODAY = 'The children were left alone last night, and there is no food in the house.'
ENQUIRY = (f'{KEEPER} sexual-abuse; referral-received; referral-decided; strategy-discussion; child-seen alone; tick; '
           'wait 9')
BELT = 'He told his teacher that dad hit him with a belt.'
BOTH = 'She said that her uncle raped her and that dad hit her with a belt.'
ATTACKS = ('He told his teacher that dad threw him down the stairs.', 'He told his teacher that dad had shaken him.',
           'She said that dad pushed her down the stairs.', 'She told her teacher that dad stabbed her.',
           'He said that dad tried to drown him.', 'He said that dad stamped on him.',
           'He said that dad slapped his face.', 'He said that dad hit his head against the wall.',
           'He said that dad hit his son.',
           'He said that dad had slapped his face.', 'He said that he was shaken by his parents.')
STARVED, LOCKED = 'She said that dad starved her.', 'She told her teacher that dad locked her in a cupboard.'
CRUELTY = (*ATTACKS, STARVED, LOCKED)
BLOWS_AND_CRUELTY = ('She said that dad hit her and locked her in a cupboard.',
                     'She told her teacher that dad hits her with a belt and starves her.',
                     'He said that dad tied him to a chair and punched him.',
                     'Dad hits him as well as starving him.', 'Dad hit him - locks him in the shed.',
                     'She said dad hit her locked her in a cupboard.', 'She was beaten and starved by her father.',
                     'He said that dad hit him with a belt whilst he was tied to a chair.')
CHILLI = 'He told his teacher that mum slapped him, then put chilli in his mouth.'
SCARED = 'He said that dad hit him with a belt and he is scared to go home.'
BLOWS_RETOLD = SCARED, 'He said that dad assaulted him.', 'He said that dad hit the toddler.'
SHAKEN_UP = ('She was sexually abused by her uncle and was shaken by it.',
             'She was abused by her uncle and mum is burnt out.',
             'She was abused by her uncle and was badly shaken by the interview.',
             "She was sexually abused by her uncle and was shaken by her father's reaction.",
             'He was sexually abused by his uncle and hits his head on the wall when upset.',
             'She was sexually abused by her uncle and was shaken by her boyfriend leaving.',
             'He was sexually abused by his uncle and now hits his brother.',
             'He was abused by his uncle and shook his head when asked about it.')
NOT_BLOWS = ('The child was starved and neglected by his parents.', 'She was raped and assaulted by her uncle.',
             'She was raped by her uncle, who attacked her.', 'She was sexually-assaulted by her uncle.')
RAPED = 'She was raped by her uncle.'
INJURY = 'The child was admitted to hospital with a serious head injury.'
EXPLOITED = 'He was found in another town carrying drugs for older men.'
TODAY = date(2026, 12, 10)
AREA = safeguard.Area.open('kent', now=f'{TODAY}T12:00')


def say(event, words):
    return f'{event} reason={words.replace(" ", "_")}'


def refer(words):
    return say('referral-received', words)


def is_checked(*moves):
    return any(step.startswith('check-for-harm') for step in play(*moves).view.steps)


def tick_check(case):
    check, = [step for step in case.view.steps if step.startswith('check-for-harm')]
    return case.then(f'tick {check}')


def has_check(record):
    return any(item.id.startswith('check-for-harm') and item.state == 'due' for item in record.evaluate().checklist)


def refuse(days_ago=0, words=RAPE):
    record = AREA.create('concern', 'c')
    day = TODAY - timedelta(days_ago)
    record.add('facts', at=day, record_keeper='social-worker')
    record.add('referral-received', id='r', at=day, reason=words)
    record.add('no-further-action', at=day)
    return record


class Referrals(unittest.TestCase):
    def test_a_refusal_does_not_close_a_disclosure(self):
        for event in 'referral-received', 'contact-received':
            case = play(KEEPER, say(event, RAPE), 'wait 1; no-further-action')
            self.assertEqual((case.view.status, case.view.urgency), ('open', 'today'))
            check, = [step for step in case.view.steps if step.startswith('check-for-harm')]
            self.assertEqual(case.then(f'tick {check}').view.status, 'closed')

    def test_the_same_harm_explains_it_in_either_order(self):
        for report, words in (('facts neglect', NEGLECT), ('facts sexual-abuse', RAPE),
                              ('facts criminal-exploitation', EXPLOITED),
                              ('observed indicators=discipline/object-or-blow', BELT),
                              (f'note text={RAPE.replace(" ", "_")}', RAPE)):
            with self.subTest(report):
                self.assertTrue(is_checked(KEEPER, refer(words)))
                self.assertFalse(is_checked(KEEPER, report, refer(words)))
                self.assertFalse(is_checked(KEEPER, refer(words), report))

    def test_other_harm_does_not(self):
        closed = f'facts sexual-abuse id=r; referral-received; case-closed covers=r {APPROVED}; tick; wait 300'
        for before, after in (('facts neglect', ''), ('facts sexual-abuse id=r', 'retract r'), (closed, ''),
                              ('facts non-accidental-injury id=r', f'no-further-action covers=r {APPROVED}')):
            with self.subTest(before):
                self.assertTrue(is_checked(KEEPER, before, refer(RAPE), after))

    def test_nor_does_a_suggestion_that_was_rejected(self):
        note = f'note id=n text={RAPE.replace(" ", "_")}'
        rejection = 'note-reviewed note=n sexual-abuse=rejected child-told=rejected'
        self.assertTrue(is_checked(KEEPER, note, rejection, 'wait 60', refer(RAPE), 'no-further-action'))

    def test_what_each_decision_answers(self):
        for decision, answered in (('strategy-discussion', {NEGLECT, EXPLOITED, RAPE}),
                                   ('referral-decided', {NEGLECT, EXPLOITED}),
                                   (f'no-further-action {APPROVED}', {NEGLECT}),
                                   (f'early-help-began {APPROVED}', {NEGLECT}),
                                   ('no-further-action approved-by=none', set()), ('no-further-action', set())):
            for words in NEGLECT, EXPLOITED, RAPE:
                with self.subTest(decision=decision, words=words):
                    self.assertEqual(is_checked(KEEPER, refer(words), decision), words not in answered)

    def test_ruling_out_danger_does_not_rule_out_harm(self):
        case = play(KEEPER, refer(f'The baby is not breathing right now. {RAPE}'))
        self.assertEqual(case.view.urgency, 'now')
        self.assertTrue(is_checked(str(case), 'facts immediate-danger=no'))

    def test_a_school_can_say_why_it_referred(self):
        school = 'facts record-keeper=safeguarding-lead'
        self.assertFalse(is_checked(f'{school} sexual-abuse', say('referral-sent', AGAIN)))
        self.assertTrue(is_checked(f'{school} neglect', say('referral-sent', RAPE)))


class DescribedHarm(unittest.TestCase):
    EVENTS = 'referral-received', 'child-in-need-plan-began', 'went-missing', 'assessment-completed'
    USED = 'He said he was being exploited.'

    def expect(self, expected, reports, *texts):
        """A strategy discussion that is still due would answer any reason, so it is held first."""
        for report in reports:
            for words in texts:
                for event in self.EVENTS:
                    with self.subTest(report=report, words=words, event=event):
                        moves = KEEPER, report, 'strategy-discussion', say(event, words)
                        self.assertEqual(is_checked(*moves), expected)

    def note(self, words):
        return f'note text={words.replace(" ", "_")}'

    def test_another_kind_of_harm_does_not_explain_it(self):
        self.expect(True, ['facts sexual-abuse', 'facts sexual-abuse child-told', 'facts neglect', self.note(PAST),
                           self.note('She disclosed sexual abuse by her uncle.')], BELT, self.USED)
        self.expect(True, ['facts sexual-abuse'], 'Dad slapped her across the face.', 'He gets the belt at home.',
                    'He was beaten by his stepfather.', 'She disclosed physical abuse by her father.', BOTH)
        self.expect(True, ['facts criminal-exploitation', 'facts exploitation'], BELT)
        self.expect(True, ['facts non-accidental-injury'], self.USED)

    def test_any_report_explains_the_general_word(self):
        self.expect(False, ['facts sexual-abuse'], 'She disclosed abuse by her uncle.',
                    'She disclosed abuse by her uncle, which hit the family hard.',
                    'She was sexually abused by her uncle, who has never hit her.',
                    'She was groomed and raped by her uncle.', 'She was abused by her uncle and is badly shaken.',
                    'Her uncle abused her and exploited her trust.')

    def test_a_blow_to_a_parent_is_domestic_abuse(self):
        self.expect(False, ['facts domestic-abuse high-risk-domestic-abuse'], 'Dad hit mum and the children saw it.',
                    'She said that dad hit her mum.', 'Mother said that her partner punched her.',
                    'Mother was physically assaulted by her partner.', 'Mother said that he hit her.',
                    'Mum told police that dad strangled her.', 'Mother reported physical abuse by father.',
                    'Her mother said that he hit her.', 'Police attended and mother said that he hit her.')
        self.expect(True, ['facts sexual-abuse'], 'Mother said that dad hit him.',
                    'Mother was hitting her with a belt.')

    def test_a_mother_can_give_a_blow_or_report_one(self):
        self.expect(True, ['facts sexual-abuse', 'facts domestic-abuse high-risk-domestic-abuse'],
                    'She said that mum was angry and punched her.', 'She said mum is violent and hits her.',
                    'Mother said that dad hit Amy with a stick.', 'Mother said that she hit the toddler with a shoe.',
                    'Mother disclosed physical abuse of the twins by their father.',
                    'Mother said he is being exploited by a gang.',
                    'She told her teacher that dad hit her, and mum reported domestic abuse.',
                    'Mum reported that she is being exploited by older men.')
        self.expect(True, ['facts sexual-abuse'], 'Mother said that he hit her.')

    def test_other_cruelty_is_checked_as_a_blow_is(self):
        self.expect(True, ['facts sexual-abuse'], *CRUELTY, 'The child was shaken by his father.',
                    'She has been shaken and thrown by her dad.', 'She was badly shaken by her father.',
                    'She said that her uncle raped her and that dad starved her.',
                    'She disclosed abuse by her uncle, and said that dad starved her.')
        self.expect(False, ['facts sexual-abuse'], 'She was sexually assaulted by her uncle.',
                    'She was sexually  assaulted by her uncle.',
                    'She said that her uncle hurt her.', 'She has been mistreated by her uncle.')
        self.expect(False, ['facts abuse'], *CRUELTY)
        both = 'She was raped by her uncle and locked in a cupboard.'
        self.expect(False, [self.note(both)], both)
        self.expect(True, ['facts domestic-abuse high-risk-domestic-abuse'],
                    'He told his teacher that dad hit mum and threw him down the stairs.',
                    'Dad hit mum and locked the children in a cupboard.',
                    'She said that dad hit mum and locked her in a cupboard.',
                    'Dad beat mum and tied Jack to the radiator.', 'Dad hit mum and scalded the boys.',
                    'Dad hit mum and pushed the toddler down the stairs.',
                    'Dad hit mum and the children saw it, and he dragged them.',
                    'Dad hit mum and made the children stand outside all night.',
                    'There is domestic abuse so mum locks him in a cupboard.')

    def test_cruelty_to_a_parent_is_domestic_abuse(self):
        self.expect(False, ['facts domestic-abuse high-risk-domestic-abuse'], 'Dad hit mum and pushed mum over.',
                    'He said that dad hit his mum and locked his mum in the flat.', 'Dad strangled mum.',
                    'He said dad hit mum and he is scared to go home.',
                    'Mum was assaulted by dad and the children saw it.',
                    'Mother said that her partner hit her and locked her in the flat.')

    def test_a_known_blow_explains_only_a_physical_attack(self):
        blows = ['facts non-accidental-injury', 'observed indicators=discipline/object-or-blow', self.note(BELT)]
        self.expect(True, blows, STARVED, LOCKED, CHILLI, *BLOWS_AND_CRUELTY)
        self.expect(True, [self.note(SCARED), self.note(CHILLI)], LOCKED)
        self.expect(False, blows, *BLOWS_RETOLD)
        self.expect(False, blows, BELT, *ATTACKS, 'She disclosed physical abuse by her father.',
                    'Dad slapped her across the face.', 'He gets the belt at home.', 'He was beaten by his stepfather.',
                    'The child was shaken by his father.', 'He was punched, kicked and slapped by his stepfather.')

    def test_known_cruelty_explains_only_cruelty(self):
        cruelty = ['observed indicators=discipline/cruel', self.note(LOCKED)]
        self.expect(True, cruelty, BELT, *ATTACKS, *BLOWS_AND_CRUELTY, self.USED, 'He said that dad kicked his sister.')
        self.expect(False, cruelty, STARVED, LOCKED, 'She disclosed abuse by her father.')

    def test_an_everyday_use_of_a_word_is_not_a_known_blow(self):
        self.expect(True, [self.note(words) for words in SHAKEN_UP], BELT)

    def test_an_everyday_use_of_a_word_is_not_known_cruelty(self):
        notes = ('She was sexually abused by her uncle and has shut down in school.',
                 'Dad hit mum and locked her in the flat.', 'He said that dad hit him in the rib cage.',
                 'He said that dad hit him and he locked himself in the toilet.',
                 'She was sexually abused by her uncle and starved of affection.',
                 'She was sexually abused by her uncle and gagged when she talked about it.',
                 'She was sexually abused by her uncle and was found shut in her room crying.')
        self.expect(True, [self.note(words) for words in notes], LOCKED, STARVED)
        self.expect(False, [self.note(BELT)], notes[2])

    def test_cruelty_and_another_act_do_not_explain_each_other(self):
        throat = 'He said that dad grabbed him by the throat.'
        self.expect(True, [self.note('Dad hit mum and locked her in the flat.'), self.note(LOCKED)], throat)
        self.expect(True, [self.note(throat)], 'He said that dad tied his hands to the bed.',
                    'She said that dad locked her brother in the shed.', 'The child was found tied to a bed.')

    def test_cruelty_does_not_hide_another_act_in_its_sentence(self):
        self.expect(True, [self.note(LOCKED)], 'He said dad locked him in the garage and put chilli in his mouth.')

    def test_a_known_fear_explains_only_itself(self):
        afraid = ['observed indicators=discipline/afraid-to-go-home']
        self.expect(False, afraid, 'He said he is scared to go home.')
        self.expect(True, [*afraid, self.note('He said he is scared to go home.')], BELT, LOCKED,
                    'He said that dad grabbed him by the throat.')

    def test_a_note_of_both_explains_both(self):
        for words in BLOWS_AND_CRUELTY:
            self.expect(False, [self.note(words)], words, BELT, LOCKED)

    def test_a_note_of_a_blow_to_the_mother_does_not_explain_one_to_the_child(self):
        self.expect(True, [self.note('Mother said that he hit her.')], BELT)

    def test_known_cruelty_does_not_explain_a_blow(self):
        for words in NOT_BLOWS:
            self.assertTrue(is_checked(KEEPER, 'facts sexual-abuse; referral-received',
                                       say('strategy-discussion', words), 'wait 9',
                                       say('child-in-need-plan-began', BELT)), words)

    def test_a_general_report_explains_it(self):
        self.expect(False, ['facts abuse', 'facts child-told', 'facts significant-harm',
                            'facts sexual-abuse; facts abuse', 'facts sexual-abuse; facts signs-of-harm'],
                    BELT, self.USED)

    def test_so_does_a_report_of_the_same_kind(self):
        self.expect(False, ['facts non-accidental-injury', 'observed indicators=discipline/object-or-blow',
                            'facts sexual-abuse; facts unexplained-injury', self.note(BELT), self.note(BOTH)], BELT)
        self.expect(False, ['facts criminal-exploitation', 'facts child-sexual-exploitation', 'facts modern-slavery'],
                    self.USED)

    def test_a_decision_answers_it_as_it_would_any_harm(self):
        start = f'{KEEPER} sexual-abuse; strategy-discussion'
        self.assertFalse(is_checked(start, refer(BELT), 'strategy-discussion'))
        self.assertFalse(is_checked(start, refer(self.USED), 'referral-decided'))

    def test_only_an_earlier_reason_with_the_same_harm_explains_it(self):
        for words, expected in (BELT, False), ('She disclosed abuse by her uncle.', True):
            self.assertEqual(is_checked(f'{KEEPER} sexual-abuse', say('strategy-discussion', words), 'wait 9',
                                        say('child-in-need-plan-began', BELT)), expected)

    def test_a_reading_from_an_earlier_version_stays(self):
        record = AREA.create('concern', 'c')
        record.add('facts', at=TODAY - timedelta(1), record_keeper='social-worker', sexual_abuse=True)
        record.add('strategy-discussion', at=TODAY - timedelta(1))
        record.add('went-missing', reason=BELT)
        stored = json.loads(record.to_json())
        self.assertTrue(has_check(AREA.load(json.dumps(stored))))
        stored['events'][2]['text-read']['reason/facts'] = 'abuse child-told'
        self.assertFalse(has_check(AREA.load(json.dumps(stored))))


class AnsweredReports(unittest.TestCase):
    def test_a_report_explains_any_reason_until_it_is_answered(self):
        for event in 'assessment-completed', 'no-further-action', 'early-help-began':
            with self.subTest(event):
                start = f'{KEEPER} neglect; referral-received; wait 2'
                self.assertFalse(is_checked(start, say(event, NEGLECT_TODAY)))
                self.assertFalse(is_checked(start, 'referral-decided', say(event, NEGLECT_TODAY)))
                self.assertTrue(is_checked(start, 'referral-decided; wait 1', say(event, NEGLECT_TODAY)))

    def test_a_second_disclosure_keeps_the_case_open_until_it_is_checked(self):
        case = play(ENQUIRY, 'section-47-enquiry-completed conference=no; assessment-completed; tick; wait 30',
                    say('case-closed', RAPE))
        self.assertEqual(case.view.status, 'open')
        self.assertEqual(tick_check(case).view.status, 'closed')

    def test_a_step_can_recount_the_harm_that_led_to_it(self):
        for event in 'section-47-enquiry-completed', 'initial-conference-held', 'became-looked-after':
            with self.subTest(event):
                self.assertFalse(is_checked(ENQUIRY, say(event, RAPE)))
                self.assertFalse(is_checked(ENQUIRY, say(event, PAST)))
                self.assertFalse(is_checked(ENQUIRY, say(event, f'{RAPE} There has been no further incident.')))
                self.assertTrue(is_checked(ENQUIRY, say(event, AGAIN)))
                self.assertTrue(is_checked(ENQUIRY, say(event, EXPLOITED)))

    def test_once_a_plan_has_begun_a_disclosure_is_news(self):
        plan = (f'{ENQUIRY}; section-47-enquiry-completed; initial-conference-held; child-protection-plan-began; '
                'wait 60')
        review = say('review-conference-held', RAPE)
        self.assertTrue(is_checked(plan, review))
        self.assertTrue(is_checked(str(tick_check(play(plan, review))), 'wait 90', review))
        self.assertFalse(is_checked(plan, 'facts sexual-abuse; strategy-discussion; wait 9',
                                    say('section-47-enquiry-completed', RAPE)))
        for words in PAST, 'On 28 April she disclosed that her uncle had raped her.':
            self.assertTrue(is_checked(plan, say('review-conference-held', words)), words)
        for words in ('In March she told her teacher that her uncle raped her.', f'{PAST} There has been no repeat.',
                      'She originally disclosed that her uncle raped her.',
                      'The plan continues because of the alleged sexual abuse by her uncle.',
                      'The plan continues because of alleged sexual abuse by her uncle.',
                      'She was raped by her uncle. She says that she likes her new school.'):
            self.assertFalse(is_checked(plan, say('review-conference-held', words)), words)

    def test_early_help_and_closure_complete_the_response_too(self):
        done = f'{ENQUIRY}; section-47-enquiry-completed conference=no; assessment-completed'
        for ending in 'early-help-began', f'case-closed {APPROVED}':
            with self.subTest(ending):
                self.assertTrue(is_checked(done, ending, 'wait 60', say('went-missing', PAST)))

    def test_harm_that_only_reasons_describe_is_checked_once(self):
        discussed = f'{KEEPER}; referral-received; {say("strategy-discussion", RAPE)}'
        for start in discussed, str(tick_check(play(KEEPER, say('early-help-began', RAPE)))):
            self.assertFalse(is_checked(start, 'wait 9', say('child-in-need-plan-began', RAPE)))
            self.assertTrue(is_checked(start, 'wait 9', say('child-in-need-plan-began', AGAIN)))

    def test_a_new_report_explains_the_second_disclosure(self):
        self.assertFalse(is_checked(PLAN, say('child-in-need-plan-ended', NEGLECT_TODAY), 'facts neglect'))


def is_checked_after(kind, account, words):
    first, event = {'dispute': ('raised', 'escalated'), 'incident': ('authority-aware', 'criteria-met')}[kind]
    record = AREA.create(kind, 'r')
    record.add(first, at=TODAY - timedelta(2), reason=account)
    entry = record.add(event, reason=words)
    return any(item.id.startswith('check-for-') and item.started_by == entry for item in record.evaluate().checklist)


class OtherRecords(unittest.TestCase):
    def expect(self, expected, account, *texts, kinds=('dispute', 'incident')):
        for kind in kinds:
            for words in texts:
                with self.subTest(kind=kind, account=account, words=words):
                    self.assertEqual(is_checked_after(kind, account, words), expected)

    def test_a_disclosure_in_the_past_tense_is_compared_with_what_the_record_is_about(self):
        for account, expected in (RAPED, False), (NEGLECT, True), ('By email.', True):
            self.expect(expected, account, PAST)

    def test_other_harm_does_not_explain_general_harm(self):
        for account in RAPED, PAST, NEGLECT, INJURY, 'She disclosed sexual abuse by her uncle.':
            self.expect(True, account, BELT, 'He said he was being exploited.')
        self.expect(True, RAPED, f'{PAST} She said that dad hit her with a belt.', BOTH)

    def test_the_same_harm_explains_general_harm(self):
        for account in BELT, 'Dad hit him with a belt.', BOTH:
            self.expect(False, account, BELT)
        self.expect(False, BOTH, BOTH, PAST)
        self.expect(False, RAPED, 'She disclosed sexual abuse by her uncle.')

    def test_the_alleged_abuse_is_not_a_disclosure(self):
        account = 'We disagree with the decision to close the case.'
        self.expect(False, account, 'The alleged physical abuse was not investigated.',
                    'The reported physical abuse was not investigated.')
        self.expect(True, account, 'She alleged physical abuse by her father.',
                    'The police informed us of an alleged rape by her uncle.',
                    'She said that the alleged abuser raped her.')

    def test_a_finding_about_an_incidents_injury_is_not_a_disclosure(self):
        findings = ('The hospital reported a fractured skull and abuse is suspected.',
                    'The paediatrician said the injuries were non-accidental.')
        self.expect(False, INJURY, *findings, kinds=['incident'])
        self.expect(True, INJURY, *findings, kinds=['dispute'])
        self.expect(True, NEGLECT, *findings)

    def test_what_a_clinician_says_now_is_always_checked(self):
        self.expect(True, INJURY, 'The doctor says that he is being beaten and has bruises.',
                    'The doctor says that the baby is being shaken at home.',
                    'The doctor says that the babysitter caused the non-accidental injuries.')
        self.expect(True, 'The child died in a road accident.', 'The pathologist has said that abuse is suspected.')

    def test_a_plainer_telling_of_the_account_is_not_new(self):
        self.expect(False, 'He has unexplained bruises and said that dad hit him with a belt.', BELT)
        self.expect(False, 'Dad hit him with a belt, causing non-accidental injuries.', BELT)
        self.expect(False, RAPED, 'She disclosed the abuse to her teacher.')
        self.expect(True, NEGLECT, 'She disclosed the abuse to her teacher.')
        self.expect(True, 'There is domestic abuse at home.', 'She disclosed abuse by her uncle.')
        self.expect(True, RAPED, *CRUELTY, 'He told his teacher that he was shaken by his father.')
        self.expect(True, 'The child has non-accidental injuries.', LOCKED)
        for account in NOT_BLOWS:
            self.expect(True, account, BELT)
        for words in CRUELTY:
            self.expect(False, words, words)
        self.expect(False, 'She is being sexually exploited.', 'She said she was being exploited.')

    def test_a_blow_and_other_cruelty_do_not_explain_each_other(self):
        self.expect(True, BELT, STARVED, LOCKED, *BLOWS_AND_CRUELTY[:3])
        self.expect(True, LOCKED, BELT, *ATTACKS, *BLOWS_AND_CRUELTY[:3])
        self.expect(False, BLOWS_AND_CRUELTY[0], BELT, LOCKED)
        self.expect(False, BELT, *BLOWS_RETOLD)
        self.expect(True, SCARED, LOCKED)
        self.expect(True, SHAKEN_UP[2], BELT)
        self.expect(True, 'There is domestic abuse at home.', 'He said that dad hit mum and scalded the boys.')
        for account in BELT, LOCKED:
            self.expect(False, account, 'She disclosed the abuse to her teacher.')
        self.expect(False, 'She disclosed abuse by her father.', BELT, LOCKED)

    def test_a_clinician_can_pass_on_a_disclosure_or_find_other_harm(self):
        self.expect(True, INJURY, 'The doctor said that she told him that dad hit her with a belt.',
                    'The teacher reported that he said that dad hit him with a belt.',
                    'The doctor said that he described being hit with a belt, which left bruises.',
                    'The doctor said that dad hit him with a belt and left bruises.',
                    'The doctor said that her injuries show that she had been raped.',
                    f'The paediatrician said the injuries were non-accidental. {BELT}',
                    f'The paediatrician said the injuries were non-accidental. {RAPE}')


class EntriesWithNoRecordedTime(unittest.TestCase):
    def test_they_count_as_typed_on_their_dates(self):
        care = f'{KEEPER}; became-looked-after; placement-made placement-type=foster-care; wait 30'
        for moves in f'{KEEPER}; {refer(RAPE)}; no-further-action', care:
            with self.subTest(moves):
                typed = play(moves)
                self.assertTrue(typed.view.is_urgent)
                self.assertEqual(typed.then('saved-in-a-file').view, typed.view)


class Endings(unittest.TestCase):
    def test_new_harm_keeps_the_case_open(self):
        for event in 'child-in-need-plan-ended', 'case-closed':
            for words in RAPE, 'Needs met. He has been carrying drugs for older men.':
                with self.subTest(event=event, words=words):
                    self.assertTrue(is_checked(PLAN, say(event, words)))

    def test_only_this_episodes_report_explains_it(self):
        closed = f'facts sexual-abuse id=r; referral-received; case-closed covers=r {APPROVED}; tick'
        self.assertFalse(is_checked(KEEPER, closed, say('case-closed', RAPE)))
        self.assertTrue(is_checked(KEEPER, closed, 'wait 400; referral-received', say('no-further-action', RAPE)))

    def test_any_stage_after_a_closure_starts_an_episode(self):
        closed = f'facts sexual-abuse id=r; referral-received; case-closed covers=r {APPROVED}; tick; wait 400'
        for start in 'early-help-began', 'assessment-started', 'child-in-need-plan-began':
            for ending in 'case-closed', 'no-further-action':
                with self.subTest(start=start, ending=ending):
                    self.assertTrue(is_checked(KEEPER, closed, start, say(ending, RAPE)))

    def test_a_report_in_the_new_episode_explains_it(self):
        closed = 'referral-received; case-closed; wait 400'
        self.assertFalse(is_checked(KEEPER, closed, 'facts neglect; early-help-began', say('case-closed', NEGLECT)))

    def test_a_refused_contact_does_not_split_a_plan_from_its_next_stage(self):
        contact = 'wait 1; contact-received; no-further-action'
        self.assertFalse(is_checked(PLAN, contact, 'child-in-need-plan-ended', say('early-help-began', NEGLECT)))

    def test_contacts_during_a_plan_start_no_episode(self):
        contact = 'wait 1; contact-received; no-further-action'
        self.assertFalse(is_checked(PLAN, contact, contact, say('became-looked-after', NEGLECT)))

    def test_a_reason_that_looks_back_closes_it(self):
        for words in ('Referred in March for neglect: no food in the house and missed appointments. Both resolved.',
                      'She was left alone overnight in February. That has not happened again.',
                      'No evidence of physical abuse or sexual abuse was found.',
                      'The children were hungry and dirty when we became involved. They are now thriving.'):
            with self.subTest(words):
                case = play(PLAN, 'child-in-need-plan-ended', say('case-closed', words))
                self.assertEqual(case.view.status, 'closed')


class StoredText(unittest.TestCase):
    def test_a_reason_that_is_typed_three_months_late_is_history(self):
        self.assertEqual([has_check(refuse(days)) for days in (91, 93)], [True, False])

    def test_a_reading_from_an_earlier_version_stays(self):
        stored = json.loads(refuse().to_json())
        stored['events'][1]['text-read'] = {'reason': 'routine'}
        self.assertEqual(AREA.load(json.dumps(stored)).evaluate().status, 'closed')

    def test_text_with_no_reading_is_read_in_the_same_way(self):
        record = refuse(words=NEGLECT)
        for is_explained in False, True:
            stored = json.loads(record.to_json())
            del stored['events'][1]['text-read']
            self.assertEqual(has_check(AREA.load(json.dumps(stored))), not is_explained)
            record.add('facts', neglect=True)

    def test_correcting_the_date_keeps_the_reading(self):
        record = refuse(1, NEGLECT)
        record.correct('r', 'Wrong date', at=TODAY - timedelta(2))
        self.assertTrue(has_check(record))
        record.add('facts', neglect=True)
        self.assertFalse(has_check(record))

    def test_correcting_a_mistyped_old_date_brings_the_check(self):
        record = refuse(330)
        record.correct('r', 'Wrong month', at=TODAY - timedelta(9))
        self.assertTrue(has_check(record))

    def test_erasing_the_reason_erases_its_facts(self):
        for how in {}, {'only': ['reason']}, {'only_replaced': True}:
            with self.subTest(how):
                record = refuse(words=AGAIN)
                self.assertIn('sexual-abuse', record.to_json())
                if 'only_replaced' in how:
                    record.correct('r', 'Wrong child', reason='Request for short breaks.')
                record.erase('r', 'Wrong child', **how)
                self.assertNotIn('sexual-abuse', record.to_json())
                self.assertNotIn('reason/', record.to_json())
                self.assertFalse(has_check(record))

    def test_a_changed_row_does_not_bring_them_back(self):
        record = AREA.create('concern', 'c')
        row = {'id': 'r', 'type': 'referral-received', 'at': str(TODAY), 'reason': RAPE}
        record.sync([row])
        self.assertTrue(has_check(record))
        record.erase('r', 'Wrong child', only=['reason'])
        record.sync([{**row, 'by': 'school'}])
        self.assertNotIn('sexual-abuse', record.to_json())


if __name__ == '__main__':
    unittest.main()
