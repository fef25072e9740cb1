# SPDX-License-Identifier: LGPL-2.1-or-later
"""A professional's judgement can raise the advice, and never lowers the answer to a later report."""
import itertools
import json
import unittest

import safeguard
from advice import NO_HARM, NOW, concern, list_signs, summarise

DOOR = safeguard.Door()
NEED = {'at': '2026-11-02', 'immediate-danger': False, 'additional-need': True}


def judge(choice, day=10, by='social worker', **more):
    key = 'level' if isinstance(choice, int) else 'duty'
    return 'judgement', {key: choice, 'at': f'2026-12-{day:02}', 'by': by, 'reason': 'Seen at home', **more}


def step(name, day):
    return name, {'at': f'2026-12-{day:02}'}


def outline(summary):
    return summary.action, summary.urgency, summary.headline, summary.danger


def list_alarms(record):
    diary = DOOR.ask('diary', policy='rutland', at=NOW, inputs=[json.loads(record.to_json())])
    return [alarm['message'] for alarm in diary['alarms']]


REFER = summarise({'significant-harm': True})
DISCUSS = summarise({'significant-harm': True, 'reporter': 'social-worker'})


class JudgementsTest(unittest.TestCase):
    def test_the_advice_suits_who_decided(self):
        for area, choice, facts in itertools.product(('rutland', 'kent'), ('section-47', 4), ([], [NEED])):
            for by, expected in (('social worker', DISCUSS), ('teacher', REFER)):
                summary = summarise(*facts, judge(choice, by=by), area=area)
                self.assertEqual(outline(summary), outline(expected), (area, choice, facts, by))
                self.assertEqual(summary.tell_family, 'not-first')

    def test_a_level_for_both_need_and_protection(self):
        for events, action in (([judge(4)], 'refer-today'), ([NO_HARM, judge(4)], 'child-in-need'),
                               ([judge(4, duty='section-17')], 'child-in-need'),
                               ([judge(4, duty='section-47')], 'refer-now')):
            self.assertEqual(summarise(NEED, *events, area='stockport').action, action, events)

    def test_histories(self):
        enquiry, danger = judge('section-47'), judge('immediate-protection')
        signs = {'at': '2026-12-01', 'abuse': True, 'neglect': True}
        for events, action in (
                ([judge(3)], 'child-in-need'),
                ([judge('universal')], 'early-help'),
                ([judge('section-47', by='mother')], 'early-help'),
                ([judge('section-47', level=2)], 'refer-now'),
                ([judge('section-17', 9), enquiry], 'refer-now'),
                ([enquiry, judge('section-17', 11)], 'child-in-need'),
                ([enquiry, judge('section-17')], 'child-in-need'),
                ([enquiry, judge('section-17', 9)], 'refer-now'),
                ([enquiry, judge('early-help', 11, 'teacher')], 'refer-now'),
                ([enquiry, judge('prevent-referral', 11)], 'refer-now'),
                ([judge(4, by='teacher'), judge(2, 11, 'nurse')], 'refer-now'),
                ([judge(4, by='teacher'), judge(2, 11, 'Teacher')], 'early-help'),
                ([judge(4, by='teacher'), judge(2, 11)], 'early-help'),
                ([signs, judge('section-47', signs=['abuse']), judge('early-help', 11, signs=['neglect'])],
                 'refer-now'),
                ([danger], 'emergency'),
                ([danger, {'at': '2026-12-10', 'immediate-danger': False}], 'refer-now')):
            self.assertEqual(summarise(NEED, *events).action, action, events)

    def test_before_it_was_made_and_after_it_is_retracted(self):
        record = concern(NEED)
        entry = record.add(*judge('section-47'))
        self.assertEqual(record.evaluate('2026-12-09').summary.action, 'early-help')
        record.retract(entry, 'Wrong child')
        self.assertEqual(outline(record.evaluate().summary), outline(summarise(NEED)))
        self.assertEqual(list_alarms(record), [])

    def test_diary_and_checklist(self):
        closed = [step('strategy-discussion', 1), step('section-47-enquiry-completed', 3),
                  step('conference-not-required', 3)]
        for history in ([], [step('referral-received', 9)], closed):
            record = concern(NEED, *history, judge('section-47'))
            self.assertEqual(list_alarms(record), [DISCUSS.headline], history)
            self.assertIn(('strategy-discussion', 'now'),
                          [(item.act, item.urgency) for item in record.evaluate().checklist])

    def test_the_strategy_discussion_is_not_asked_for_twice(self):
        for day in (9, 10, 11):
            held = step('strategy-discussion', day)
            result = concern(NEED, held, judge('section-47')).evaluate()
            expected = concern({**NEED, 'significant-harm': True}, held).evaluate()
            self.assertEqual(outline(result.summary), outline(expected.summary))
            self.assertEqual([one.id for one in result.due], [one.id for one in expected.due])

    def test_a_decision_about_signs_that_finds_harm(self):
        summary = summarise({**NEED, 'neglect': True}, judge('section-47', signs=['neglect']))
        self.assertEqual(outline(summary), outline(DISCUSS))

    def test_a_later_report_is_answered_in_full(self):
        earlier = [{'at': '2026-12-01', 'harms-others': True}, judge('early-help', signs=['harms-others'])]
        facts = set(list_signs()) - {'harms-others'} | {'immediate-danger', 'significant-harm', 'nobody-to-care'}
        for fact, history in itertools.product(sorted(facts), (earlier, [judge(1)])):
            report = {fact: True, 'at': '2026-12-10'}
            alone, after = summarise(report), summarise(*history, report)
            self.assertEqual((outline(after), after.tell_family), (outline(alone), alone.tell_family), fact)
            self.assertLessEqual({one.act for one in alone.steps}, {one.act for one in after.steps})
            self.assertIn('10 Dec 2026', after.notices[0])

    def test_social_care_is_told_of_a_later_report(self):
        for history in ([judge('section-47')], [{'reporter': 'teacher'}, step('referral-received', 1)],
                        [step('referral-received', 1), step('assessment-completed', 2)]):
            self.assertEqual(outline(summarise(*history, {'significant-harm': True})), outline(REFER), history)

    def test_a_contradiction_leads_the_summary(self):
        for choice in ('early-help', 3):
            summary = summarise({**NEED, 'significant-harm': True}, judge(choice))
            self.assertEqual((summary.action, summary.urgency, summary.short), ('refer-now', 'now', REFER.short))
            self.assertRegex(summary.headline, f'10 Dec 2026.*{REFER.headline}')

    def test_assess(self):
        for choice in ({'duty': 'section-47'}, {'level': 4}):
            judgement = {**choice, 'by': 'social worker', 'when': '2026-12-10', 'reason': 'Seen at home'}
            answer = DOOR.assess('kent', {'present': ['additional-need'], 'judgements': [judgement]}, on=NOW[:10])
            self.assertEqual((answer['summary']['action'], answer['summary']['headline']),
                             ('refer-now', DISCUSS.headline))


if __name__ == '__main__':
    unittest.main()
