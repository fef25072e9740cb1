# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the law and the guidance tie to a circumstance: the duty, who acts and by when, in any area."""
import json
import unittest

from command import CommandTest

AT = ('--at', '2026-12-24T11:00')
NO_HURRY = ('universal', 'early-help')

# The circumstance; the duty that is the least; who does something that belongs to it, by when.
OWED = (
    ('homeless-at-16-or-17', 'section-17', 'social worker', 'tonight'),
    ('nobody-to-care', 'section-17', 'anyone present', 'now'),
    ('young-carer', 'section-17', 'the person with the concern', 'today'),
    ('privately-fostered', 'section-17', 'the council', 'by Thu 7 Jan 2027'),
    ('unaccompanied-asylum-seeker', 'section-17', 'social worker', 'tonight'),
    ('age-disputed', 'section-17', 'everyone who meets them', 'now'),
    ('family-without-a-home', 'section-17', 'the family, with your help', 'today'),
    ('child-protection-plan', 'section-17', "the child's social worker", 'today'),
    ('in-police-protection', 'section-47', 'social worker', 'within 72 hours of its start'),
    ('emergency-protection-order', 'section-47', 'social worker', 'within eight days of the order'),
    # The question of harm comes first.
    ('person-posing-a-risk', 'possible-harm', 'social worker', 'today'),
    ('sibling-harmed', 'possible-harm', 'social worker', 'today'),
    ('suspect-released', 'possible-harm', 'police and social worker', 'before the release, otherwise today'),
    ('allegation-against-staff', 'possible-harm', 'the employer', 'by Tue 29 Dec 2026'),
    ('harms-others', 'possible-harm', 'social worker', 'today'),
    ('substance-misuse-in-the-family', 'possible-harm', 'someone who knows the family', 'as soon as you can'),
    # Reason by themselves.
    ('forced-marriage', 'suspected-harm', 'the person with the concern', 'now'),
    ('honour-based-abuse', 'suspected-harm', 'the person with the concern', 'today'),
    ('abuse-linked-to-faith-or-belief', 'suspected-harm', 'social worker', 'today'),
    ('fgm-found', 'suspected-harm', 'the teacher, nurse, doctor or social worker who found it or was told',
     'today'),
    # No duty by themselves, and somebody who asks.
    ('mental-health-problems-in-the-family', 'early-help', 'someone who knows the parent', 'now'),
    ('learning-disability-in-the-family', 'early-help', 'someone who knows the family', 'as soon as you can'),
    ('illness-in-the-family', 'early-help', 'someone who knows the family', 'as soon as you can'),
    ('parent-in-prison', 'early-help', 'someone who knows the family', 'as soon as you can'),
    ('eating-disorder', 'early-help', 'the eating disorder team', 'within one week if urgent, otherwise four weeks'),
    ('child-misuses-substances', 'early-help', 'an adult the child trusts', 'as soon as you can'),
    ('bullying', 'early-help', 'the school', 'today'),
    ('unborn-child', None, 'midwife, or anyone concerned', 'as soon as you have a concern'),
    ('home-educated', None, "the council's education service", 'allow at least 15 days for a reply'),
    ('in-custody', None, 'someone who knows the child', 'as soon as you can'),
    ('kinship-care', None, 'someone who knows the child', 'as soon as you can'),
    ('protective-factor', None, None, None),
)
# What a sign means at an age: the duty, and words of the answer.
AGES = (
    ({'unexplained-injury'}, 0, 'suspected-harm', "Arrange for a paediatrician to see the baby."),
    ({'unexplained-injury'}, 9, 'suspected-harm', "Pass on what you know"),
    ({'sexual-activity'}, 12, 'suspected-harm', 'Hold a strategy discussion'),
    ({'sexual-activity'}, 15, 'possible-harm', 'Assess the risk of harm'),
    ({'family-without-a-home'}, 16, 'section-17', 'somewhere safe to stay tonight'),
    ({'abuse'}, 18, 'suspected-harm', "tell adult social care"),
)
# What began, and when: the day by which it ends, or something is done.
BEGAN = (
    ('in-police-protection', {'taken-into-police-protection': '2026-12-24T02:00'}, '2026-12-27',
     'by Sun 27 Dec 2026 02:00'),
    ('goes-missing', {'goes-missing': '2026-12-22', 'child-found-or-returned': '2026-12-23T20:00'}, '2026-12-26',
     'by Sat 26 Dec 2026 20:00'),
    ('in-police-protection', {'taken-into-police-protection': '2026-12-23'}, '2026-12-26',
     'by the start of Sat 26 Dec 2026'),
    ('goes-missing', {'child-found-or-returned': '2026-12-23'}, '2026-12-26', 'by the start of Sat 26 Dec 2026'),
    ('fgm-found', {'fgm-found': '2026-12-23'}, '2026-12-24', 'today, which is the due date'),
)
# What people call it, and the first line of the answer for 23 December 2026, 10 o'clock.
ASKED = (
    ('FGM report', 'Report the FGM to the police yourself by Thu 24 Dec 2026'),
    ('mandatory reporting', 'Report the FGM to the police yourself by Thu 24 Dec 2026'),
    ('private fostering visit', 'Visit the home and see the child by Wed 6 Jan 2027'),
    ('private fostering notification',
     'Tell the council about the private fostering today (overdue since Wed 11 Nov 2026)'),
    ('missing child interview', 'Hold the return home interview by Sat 26 Dec 2026 10:00'),
    ('allegation against a teacher', "Tell the council's designated officer by Thu 24 Dec 2026"),
    ('police protection order', 'Decide today where the child can safely go next'),
    ('emergency order', 'Decide by Wed 30 Dec 2026 where the child can safely go next'),
    ('unborn baby assessment', 'Begin the pre-birth assessment today'),
    ("young carer's assessment", "Ask the council for a young carer's assessment"),
    ('initial health assessment', 'Complete the initial health assessment by Mon 25 Jan 2027'),
    ('referral response', 'Decide on the referral by Thu 24 Dec 2026'),
)


class Owed(CommandTest):
    def assess(self, present, **record):
        return self.answer('assess', *AT, '-', given=json.dumps({'present': sorted(present), **record}).encode())

    def test_who_acts_and_by_when(self):
        for fact, duty, who, by in OWED:
            with self.subTest(fact=fact):
                answer = self.assess({fact})
                self.assertEqual((answer['result']['duty'] or {}).get('id'), duty)
                steps = [(step['who'], step['by']) for step in answer['summary']['steps']]
                self.assertTrue((who, by) in steps or who is None, steps)
                self.assertTrue(all(all(step) for step in steps), steps)

    def test_none_lowers_an_answer(self):
        for fact, *_ in OWED:
            with self.subTest(fact=fact):
                self.assertIn(self.assess({fact, 'abuse'})['result']['duty']['id'], ('suspected-harm', 'section-47'))

    def test_no_further_worry_makes_it_wait(self):
        for worry in ('abuse', 'neglect', 'unborn-child', 'disabled', 'child-told'):
            with self.subTest(worry=worry):
                summary = self.assess({'nobody-to-care', worry})['summary']
                self.assertEqual(summary['urgency'], 'now')
                self.assertIn('Stay with the child until help arrives.', [step['do'] for step in summary['steps']])

    def test_one_that_says_little_asks_of_harm_first(self):
        for fact, duty, *_ in OWED:
            if duty in NO_HURRY or duty is None:
                with self.subTest(fact=fact):
                    answer = self.assess({fact})
                    self.assertEqual(answer['result']['danger'], 'undetermined')
                    own = {'eating-disorder': '^Get a physical check', 'home-educated': '^Ask', 'kinship-care': '^Ask'}
                self.assertRegex(answer['summary']['headline'], own.get(fact, '^(Find out|Talk to the child) today'))

    def test_age_changes_what_a_sign_means(self):
        for present, age, duty, words in AGES:
            with self.subTest(present=present, age=age):
                answer = self.assess(present, facts={'age': age})
                self.assertEqual(answer['result']['duty']['id'], duty)
                self.assertIn(words, ' '.join(step['do'] for step in answer['summary']['steps']))

    def test_the_day_where_the_start_is_known(self):
        for fact, events, due, by in BEGAN:
            with self.subTest(fact=fact):
                steps = self.assess({fact}, events=events)['summary']['steps']
                self.assertIn((due, by), [(step['due'], step['by']) for step in steps])

    def test_a_disabled_child_is_assessed_beside_a_sign(self):
        steps = self.assess({'disabled', 'young-carer', 'abuse'})['summary']['steps']
        for words in ('disabled child', "young carer's assessment", 'strategy discussion'):
            self.assertIn(words, ' '.join(step['do'] for step in steps))

    def test_time_limits_by_their_everyday_names(self):
        for asked, first in ASKED:
            with self.subTest(asked=asked):
                said = self.text('due', asked, '2026-12-23 10:00', '--at', '2026-12-23T10:00')
                self.assertEqual(said.splitlines()[0], first)

    def test_both_limits_of_the_report_to_the_police(self):
        said = ' '.join(self.text('due', 'FGM report', '2026-12-23', '--readings').split())
        for words in ('the teacher, nurse, doctor', 'police', '2026-12-24', 'one month', '23 Jan 2027'):
            self.assertIn(words, said)


if __name__ == '__main__':
    unittest.main()
