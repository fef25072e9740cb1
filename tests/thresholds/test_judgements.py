# SPDX-License-Identifier: LGPL-2.1-or-later
"""A professional's judgement can raise the advice, and never lowers the answer to a later report."""
import itertools
import json
import pathlib
import re
import tempfile
import unittest

import safeguard
from advice import NO_HARM, NOW, concern, list_signs, summarise
from results import not_empty

DOOR = safeguard.Door()
RULED_OUT = {**NO_HARM, 'at': '2026-12-10'}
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
        for events, action in (([judge(4)], 'refer-today'), ([RULED_OUT, judge(4)], 'child-in-need'),
                               ([judge(4), RULED_OUT], 'child-in-need'),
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
                ([judge(4, by='teacher'), judge(2, 11)], 'refer-now'),
                ([judge(4, by='teacher'), judge(2, 11, covers=['e2'], **{'approved-by': 'manager'})], 'early-help'),
                ([signs, judge('section-47', signs=['abuse']), judge('early-help', 11, signs=['neglect'])],
                 'refer-now'),
                ([danger], 'emergency'),
                ([judge('immediate-protection', by='nurse'), judge('section-17', 11)], 'emergency'),
                ([judge('immediate-protection', by='nurse'), judge('section-47', 11, 'nurse')], 'refer-now'),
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
            result = concern(NEED, *sorted([held, judge('section-47')], key=lambda event: event[1]['at'])).evaluate()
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
        report, referral = {'significant-harm': True}, step('referral-received', 1)
        self.assertEqual(outline(summarise(judge('section-47'), report)), outline(REFER))
        for history, item in (([{'reporter': 'teacher'}, referral], 'update-social-worker@e3'),
                              ([referral, step('assessment-completed', 2)], 'strategy-discussion/pass-on@e3')):
            summary = summarise(*history, report)
            self.assertEqual((summary.action, summary.urgency), ('refer-now', 'now'))
            self.assertIn(item, [one.checklist_id for one in summary.steps])

    def test_a_contradiction_leads_the_summary(self):
        for choice in ('early-help', 3):
            summary = summarise({**NEED, 'significant-harm': True}, judge(choice))
            self.assertEqual((summary.action, summary.urgency, summary.steps[0].checklist_id),
                             ('refer-now', 'today', 'strategy-discussion@e1'))
            summary = summarise({**NEED, 'significant-harm': True}, judge(choice, by='teacher'))
            self.assertEqual((summary.action, summary.urgency, summary.short), ('refer-now', 'now', REFER.short))
            self.assertRegex(summary.headline, f'10 Dec 2026.*{REFER.headline}')

    def test_assess(self):
        for choice in ({'duty': 'section-47'}, {'level': 4}):
            judgement = {**choice, 'by': 'social worker', 'when': '2026-12-10', 'reason': 'Seen at home'}
            answer = DOOR.assess('kent', {'present': ['additional-need'], 'judgements': [judgement]}, on=NOW[:10])
            self.assertEqual((answer['summary']['action'], answer['summary']['headline']),
                             ('refer-now', DISCUSS.headline))


def open_with(thresholds, now=NOW):
    """Rutland, with rules of its own from 1 December."""
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'own.yaml')
        path.write_text(json.dumps({'safeguard-pack': 1, 'id': 'own', 'overlays': 'rutland', 'title': 'Invented',
                                    'in-force': {'from': '2026-12-01'}, 'thresholds': thresholds}))
        return safeguard.Area.open('rutland', now=now, packs=str(path))


def choose(level, day=10, **more):
    return 'judgement', {'level': level, 'at': f'2026-12-{day:02}', 'by': 'teacher', 'reason': 'Seen', **more}


def see(*indicators, day=9):
    return 'observed', {'indicators': list(indicators), 'at': f'2026-12-{day:02}'}


def contacts(*days):
    return [('contact-received', {'at': day}) for day in days]


def list_items(record, rule):
    return [item for item in not_empty(record.evaluate()).checklist if item.id.startswith(rule)]


def list_states(record, rule):
    return [item.state for item in list_items(record, rule)]


# One for each response, from the mildest.
SEEN = ['adult-disability/' + name for name in ('managing', 'routines-slip', 'needs-regular-help',
                                                'care-often-missed', 'cannot-keep-safe')]


class StoredLevelTest(unittest.TestCase):
    FIVE = {'levels': {'Universal': 'universal', 'Early support': 'early-help', 'Targeted support': 'early-help',
                       'Child in need': 'section-17', 'Child protection': 'section-47'}}

    def test_a_level_without_a_number(self):
        for facts, action in (([], 'refer-today'), ([RULED_OUT], 'child-in-need')):
            result = concern(*facts, choose('Specialist Services'), area='leeds').evaluate()
            stored = json.loads(result.to_json())['result']['concern']['result']['judgements'][0]
            self.assertEqual([stored[key] for key in ('level', 'level_id', 'level_name', 'level_duty')],
                             [0, 'specialist-services', 'Specialist Services', 'section-17'])
            self.assertEqual(result.summary.action, action)

    def test_new_levels_do_not_change_its_meaning(self):
        def read(record):
            judgement = record.evaluate().concern.judgements[0]
            return judgement.level, judgement.level_name

        first = open_with(self.FIVE, '2026-11-27T10:00').create('concern', 'c-1')
        first.add('judgement', id='j', level=4, by='teacher', reason='Seen')
        only_number = json.loads(first.to_json(), object_hook=lambda fields: {
            key: value for key, value in fields.items() if not key.startswith('level-')})
        for stored in (first.to_json(), json.dumps(only_number)):
            record = open_with(self.FIVE).load(stored)
            self.assertEqual(read(record), (5, 'Child protection'))
            record.correct('j', 'More detail', {'reason': 'Seen twice'})
            self.assertEqual(read(record), (5, 'Child protection'))
            record.correct('j', 'Wrong level', {'level': 'Child in need'})
            self.assertEqual(read(record), (4, 'Child in need'))


class ManagerReviewTest(unittest.TestCase):
    def test_only_a_lower_level_is_reviewed(self):
        for area in ('rutland', 'leeds', 'kent'):
            levels = [concern(see(one), area=area).evaluate().concern.suggested_level.id for one in SEEN]
            for seen, judged in itertools.product(range(5), repeat=2):
                record = concern(see(SEEN[seen]), choose(levels[judged]), area=area)
                is_lower = judged < seen and levels[judged] != levels[seen]
                self.assertEqual(list_states(record, 'manager-review'), ['due'] * is_lower, (area, seen, judged))
                shown = [one.checklist_id.startswith('manager-review') for one in record.evaluate().summary.steps]
                # The review is for today, so it leads a child in need referral but not one for protection.
                self.assertEqual((any(shown[:1]), any(shown)), (is_lower and seen == 3, is_lower), (area, seen, judged))

    def test_a_long_summary_still_challenges_it(self):
        facts = {**PatternsTest.BABY, 'young-carer': True, 'at': '2026-12-09'}
        self.assertIn("judgement of 'Universal'", str(summarise(facts, choose(1))))

    def test_a_closure_ends_the_review_of_a_pattern_but_not_of_a_low_judgement(self):
        events = [{**PatternsTest.BABY, 'at': '2026-12-09'}, choose(2), step('case-closed', 11)]
        for rule, state in (('manager-review', 'due'), ('review-pattern', 'not-needed')):
            self.assertEqual(list_states(concern(*events), rule), [state])

    def test_what_ends_it(self):
        low = [see(SEEN[3]), choose(2, id='j')]
        for later, states in ((choose(3, 11), ['not-needed']), (choose(1, 11), ['due', 'due']),
                              (choose(3, 11, by='mother'), ['due']), (step('case-closed', 11), ['due']),
                              (('step-done', {'step': 'manager-review@j'}), ['done'])):
            self.assertEqual(list_states(concern(*low, later), 'manager-review'), states, later)

    def test_a_judgement_is_not_blamed_for_a_later_report(self):
        self.assertEqual(list_states(concern(choose(1), see(SEEN[3], day=12)), 'manager-review'), [])


class PatternsTest(unittest.TestCase):
    CONTACTS = 'review-pattern/repeated-contacts'
    BABY = {'unborn-child': True, 'sibling-harmed': True, 'substance-misuse-in-the-family': True,
            'mental-health-problems-in-the-family': True, **NO_HARM}

    def test_three_contacts_in_twelve_months(self):
        for first, states in (('2025-12-01', ['due']), ('2025-11-30', []), ('2026-06-01', [])):
            for days in itertools.permutations((first, '2026-06-01', '2026-12-01')):
                self.assertEqual(list_states(concern(*contacts(*days)), self.CONTACTS), states, days)

    def test_one_review_at_a_time(self):
        record = concern(*contacts('2026-03-02', '2026-04-01', '2026-05-01'))
        item, = list_items(record, self.CONTACTS)
        self.assertEqual(item.basis, 'model')
        for event in contacts('2026-02-02', '2026-06-01'):
            record.add(*event)
        record.add('step-done', step=item.id, at='2026-06-02')
        self.assertEqual(list_states(record, self.CONTACTS), ['done'])
        record.add('contact-received', at='2026-07-01')
        self.assertEqual(list_states(record, self.CONTACTS), ['done', 'due'])
        record.add('case-closed', at='2026-07-02')
        self.assertEqual(list_states(record, self.CONTACTS), ['done', 'not-needed'])

    def test_a_report_after_a_step_down(self):
        helped = [('early-help-began', {'at': '2026-01-05'}), ('early-help-ended', {'at': '2026-03-02'})]
        for day, states in (('2026-03-02', []), ('2026-03-03', ['due']), ('2026-09-02', ['due']), ('2026-09-03', [])):
            for report in (*contacts(day), {'neglect': True, 'at': day}):
                self.assertEqual(list_states(concern(*helped, report), 'review-pattern/soon'), states, report)

    def test_a_resent_refusal_needs_no_second_review(self):
        record = concern({'help-refused': True})
        record.add('step-done', step=list_items(record, 'review-pattern')[0].id)
        record.add('facts', help_refused=True)
        self.assertEqual(list_states(record, 'review-pattern'), ['done'])

    def test_risks_around_a_baby(self):
        mild = see(SEEN[2], 'adults-around/many-visitors', 'family-history/hard-childhood')
        for events, response, action in (([self.BABY], 'child-in-need', 'child-in-need'),
                                         ([{'age': 1, **NO_HARM}, mild], 'targeted-help', 'early-help')):
            result = concern(*events).evaluate()
            self.assertEqual((result.concern.suggested_level.response, result.summary.action), (response, action))
        self.assertIsNone(concern({**self.BABY, 'unborn-child': False, 'age': 2}).evaluate().concern.suggested_level)

    def test_an_area_has_its_own(self):
        def open_counting(term):
            return open_with({'patterns': {'twice': {'name': 'Two contacts', 'response': 'early-help',
                                                     'count': {'of': [term], 'at-least': 2, 'months': 1}}}})

        record = open_counting('contact-received').create('concern', 'c-1')
        for event in contacts('2026-12-01', '2026-12-02', '2026-12-03'):
            record.add(*event)
        level = record.evaluate().concern.suggested_level
        self.assertEqual((level.response, level.basis), ('early-help', 'local'))
        self.assertEqual(list_items(record, 'review-pattern'), [])
        for term in ('contact-recieved', 'housing/none', 'none/*', 'age'):
            with self.assertRaises(safeguard.Error, msg=term) as caught:
                open_counting(term).create('concern', 'c-1').evaluate()
            self.assertEqual(caught.exception.code, 'wrong-value')


class ChosenLevelTest(unittest.TestCase):
    @staticmethod
    def row(area, *events):
        rows = json.loads(concern(*events, area=area).evaluate().to_json())['summary']['rows']
        return ' '.join(row['text'] for row in rows if row['name'] == 'level')

    def test_it_is_never_shown_as_a_lower_one(self):
        # In these areas, several levels share early help. Surrey's levels have no numbers.
        for area in 'essex', 'barnsley', 'kent', 'surrey':
            levels = [level.name for level in safeguard.Area.open(area, now=NOW).arrangements().levels]
            self.assertGreater(len(levels), 3)
            for facts, name in itertools.product(([], [NEED]), levels[2:]):
                with self.subTest(area=area, facts=facts, level=name):
                    chosen = 'judgement', {'level': name, 'at': '2026-12-10', 'by': 'teacher', 'reason': 'Needs'}
                    heading = self.row(area, *facts, chosen).partition('. ')[0]
                    self.assertRegex(heading, rf'^A professional judged this to be (level \d: )?{re.escape(name)}$')

    def test_it_does_not_hide_a_higher_one(self):
        for fact in 'complex-needs', 'abuse':
            report = {'at': '2026-12-09', fact: True}
            alone = self.row('essex', report)
            self.assertRegex(alone, 'level [34]')
            self.assertEqual(self.row('essex', report, judge(2, by='teacher')), alone)


if __name__ == '__main__':
    unittest.main()
