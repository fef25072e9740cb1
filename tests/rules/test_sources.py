# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each age, limit and list in law or statutory guidance, as its source gives it. Nothing here is read from a pack.

"WT" is Working Together to Safeguard Children 2023, by paragraph or page.
"""
import calendar
import csv
import unittest
from datetime import date, datetime, timedelta

from conditions import as_input
from library import ENGLAND, HERE, Library

ABUSE = 'abuse-or-neglect-known-or-suspected'
PARTNERS = ['health', 'local-authority', 'police']
with open(HERE.parent / 'calendar/bank-holidays-england-and-wales.csv', encoding='utf-8') as file:
    HOLIDAYS = {date.fromisoformat(row['date']) for row in csv.DictReader(file)}
# Before Easter, at the end of a long month, before Christmas, and under the 2026 guidance.
STARTS = (date(2024, 3, 27), date(2024, 8, 30), date(2025, 12, 23), date(2026, 10, 1))

# The timescale, its length, the event that starts it, and the source. A negative length counts back.
LIMITS = [
    ('referral-decision', 1, 'working days', 'referral-received', 'WT 153'),
    ('assessment', 45, 'working days', 'referral-received', 'WT 155'),
    ('initial-conference', 15, 'working days', 'strategy-discussion', 'WT page 92'),
    ('core-group', 10, 'working days', 'initial-conference-held', 'WT page 97'),
    ('first-review-conference', 3, 'months', 'initial-conference-held', 'WT page 97'),
    ('review-conference', 6, 'months', 'first-review-conference-held', 'WT page 97'),
    ('transfer-in-conference', 15, 'working days', 'transferred-in', 'WT page 100'),
    ('conference-elsewhere', 15, 'working days', 'transferred-out', 'WT page 100'),
    ('lado-informed', 1, 'working days', 'allegation-known', 'WT 226'),
    ('notify-panel', 5, 'working days', 'authority-aware', 'WT 330'),
    ('notify-looked-after-death', 5, 'working days', 'authority-aware', "the Department's page on notifying"),
    # The page counts from the incident. The library counts from the notification, as the manual explains.
    ('rapid-review', 15, 'working days', 'notification-sent', 'WT page 144'),
    ('report-before-publication', -7, 'working days', 'local-review-published', 'WT 364'),
    ('publish-local-review', 6, 'months', 'local-review-decided', 'WT 365'),
    ('yearly-report-copies', 7, 'days', 'annual-report-published', 'WT 109'),
    # The day of the order is the first of the eight.
    ('emergency-protection-order', 8 - 1, 'days', 'emergency-protection-order-made', 'Children Act 1989, s45(1)'),
    ('emergency-protection-order-extension', 7, 'days', 'emergency-protection-order-extended', 'the same, s45(5)'),
    ('looked-after-first-review', 20, 'working days', 'became-looked-after', 'SI 2010/959, regulation 33'),
    ('looked-after-second-review', 3, 'months', 'looked-after-first-review-held', 'SI 2010/959, regulation 33'),
    ('looked-after-later-review', 6, 'months', 'looked-after-second-review-held', 'SI 2010/959, regulation 33'),
    ('looked-after-first-visit', 1, 'weeks', 'placement-made', 'SI 2010/959, regulation 28'),
    ('looked-after-visit', 6, 'weeks', 'looked-after-first-visit-held', 'SI 2010/959, regulation 28'),
    ('looked-after-visit-in-a-lasting-placement', 3, 'months', 'lasting-placement-a-year-old', 'the same'),
    ('initial-health-assessment', 20, 'working days', 'first-day-in-care', "the 2022 guidance on children's health"),
    ('review-health-assessment', 6, 'months', 'initial-health-assessment-completed', 'the same, for a child under 5'),
    ('private-fostering-notice', -6, 'weeks', 'private-fostering-begins', 'SI 2005/1533, regulation 3'),
    ('private-fostering-visit', 7, 'working days', 'private-fostering-notified', 'SI 2005/1533, regulation 4'),
    ('private-fostering-visit-in-the-first-year', 6, 'weeks', 'private-fostering-known', 'SI 2005/1533, regulation 8'),
    ('private-fostering-visit-later', 12, 'weeks', 'private-fostering-a-year-old', 'SI 2005/1533, regulation 8'),
]


def add(day, number, unit):
    if unit == 'months':
        year, month = divmod(day.year * 12 + day.month - 1 + number, 12)
        return date(year, month + 1, min(day.day, calendar.monthrange(year, month + 1)[1]))
    if unit != 'working days':
        return day + timedelta(**{unit: number})
    for _ in range(abs(number)):
        day += timedelta(number // abs(number))
        while day.weekday() > 4 or day in HOLIDAYS:
            day += timedelta(number // abs(number))
    return day


class SourceTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.library = Library()

    def ask(self, verb, day=ENGLAND.day, **keys):
        return self.library.ask(ENGLAND._replace(day=str(day)), verb, **keys)

    def judge(self, verb, *present, day=ENGLAND.day, absent=(), **numbers):
        case = {**dict.fromkeys(present, 'yes'), **dict.fromkeys(absent, 'no'), **numbers}
        return self.ask(verb, day, input=as_input(case))

    def clock(self, name, start):
        return self.ask('due', str(start)[:10], clock=name, readings=True, **{'from': str(start)})['clocks'][0]

    def steps(self, *present, **keys):
        summary = self.judge('assess', *present, **keys)['summary']
        return {(step['checklist_id'] or '').partition('@')[0] for step in summary['steps']}

    def actions(self, *present, **keys):
        answer = self.judge('incident', *present, **keys)
        routine = [found['args'] for found in answer['findings'] if found['code'] == 'incident-routine']
        return {action['row'] for action in [*answer['result']['at_once'], *routine]}

    def recipients(self, *present, **keys):
        return sorted(self.judge('incident', *present, **keys)['result']['to'])


class Limits(SourceTest):
    def test_each_limit(self):
        for name, number, unit, event, source in LIMITS:
            for start in STARTS:
                with self.subTest(name, start=start, source=source):
                    clock = self.clock(name, start)
                    self.assertEqual((clock['starts'], clock['due']), (event, str(add(start, number, unit))))

    def test_72_hours(self):
        """Children Act 1989, s46(6), and the 2014 guidance on children who go missing."""
        for name in 'police-protection', 'return-home-interview':
            due = datetime.fromisoformat(self.clock(name, '2026-12-24T22:30')['due'])
            self.assertEqual(due.replace(tzinfo=None), datetime(2026, 12, 27, 22, 30))

    def test_ten_school_days_of_absence(self):
        """The attendance regulations. The tenth day from Monday 5 October is Friday 16 October."""
        self.assertEqual(self.clock('missing-from-school', '2026-10-05')['due'], '2026-10-16')

    def test_limits_with_a_second_reading(self):
        """FGM Act 2003, s5B, gives a month. From the age of 5, a health review is yearly."""
        for name, months in ('fgm-report', 1), ('review-health-assessment', 12):
            dates = [reading['due'] for reading in self.clock(name, STARTS[-1])['readings']]
            self.assertIn(str(add(STARTS[-1], months, 'months')), dates)

    def test_the_yearly_report_is_due_by_the_end_of_september(self):
        """WT 109."""
        self.assertEqual(self.clock('yearly-report', '2026-04-01')['due'], '2026-09-30')

    def test_the_guidance_sets_no_limit(self):
        """WT page 86 and paragraph 142."""
        for name in 'strategy-discussion', 'pre-birth-assessment':
            self.assertIsNone(self.clock(name, STARTS[0])['due'])

    def test_the_2026_act_starts(self):
        """Sections 2 and 3."""
        for pack, start in ('england-2027-education', date(2027, 1, 31)), ('england-2027-teams', date(2027, 4, 1)):
            applies = [pack in (layer['id'] for layer in self.ask('policy-show', day, section='layers')['layers'])
                       for day in (start - timedelta(1), start)]
            self.assertEqual(applies, [False, True])


class Ages(SourceTest):
    def test_a_child_under_13_cannot_consent(self):
        """Keeping Children Safe in Education 2025, part 5."""
        answers = [self.judge('assess', 'sexual-activity', age=age) for age in (12, 13)]
        self.assertEqual([answer['result']['duty']['id'] for answer in answers], ['suspected-harm', 'possible-harm'])
        self.assertEqual([answer['summary']['urgency'] for answer in answers], ['now', 'today'])

    def test_a_child_is_under_18(self):
        """Children Act 2004, s65."""
        self.assertEqual(['tell-adult-social-care' in self.steps('abuse', age=age) for age in (17, 18)], [False, True])
        self.assertEqual([self.recipients(ABUSE, 'child-died', 'in-area', age=age) for age in (17, 18)],
                         [['panel'], []])
        self.assertEqual(['child-death-review' in self.actions('child-died', age=age) for age in (17, 18)],
                         [True, False])

    def test_a_homeless_child_of_16_or_17_needs_a_bed(self):
        """Children Act 1989, s20."""
        self.assertEqual([age for age in range(14, 20) if 'safe-bed' in self.steps('family-without-a-home', age=age)],
                         [16, 17])

    def test_a_care_leavers_death_is_notified_up_to_24(self):
        """WT 332."""
        result = self.judge('incident', 'child-died', 'care-leaver-under-25', age=24)['result']
        self.assertEqual((sorted(result['to']), result['rapid_review']), (['ofsted', 'secretary-of-state'], False))


class Lists(SourceTest):
    def test_what_is_notified_to_the_panel(self):
        """Children Act 2004, s16C(1)."""
        for day in '2020-12-18', ENGLAND.day:
            for harm in 'child-died', 'child-seriously-harmed':
                for place in ['in-area'], ['normally-resident-here', 'outside-england']:
                    facts = [ABUSE, harm, *place]
                    with self.subTest(facts, day=day):
                        self.assertEqual(self.recipients(*facts, day=day), ['panel'])
                        for fact in facts:
                            others = set(facts) - {fact}
                            self.assertEqual(self.recipients(*others, day=day, absent=[fact]), [], fact)

    def test_any_death_in_care_is_notified(self):
        """WT 331."""
        self.assertEqual(self.recipients('child-died', 'looked-after', absent=[ABUSE]),
                         ['ofsted', 'secretary-of-state'])

    def test_the_deaths_that_need_a_joint_response(self):
        """WT 396."""
        self.assertEqual(self.actions('child-died', 'death-expected', absent=[ABUSE]), {'child-death-review'})
        for fact in ('death-external-cause', 'death-sudden-unexplained', 'death-in-custody', 'death-possibly-unnatural',
                     'unattended-stillbirth'):
            self.assertIn('joint-response', self.actions('child-died', 'death-expected', fact, absent=[ABUSE]), fact)

    def test_an_unattended_stillbirth_is_reviewed_as_a_death(self):
        """WT 394 and 396."""
        self.assertLessEqual({'joint-response', 'child-death-review'}, self.actions('unattended-stillbirth'))

    def test_the_children_who_may_need_early_help(self):
        """WT 124. Each gets early help or more."""
        for fact in ('disabled', 'special-educational-needs', 'young-carer', 'bereaved', 'anti-social-behaviour',
                     'goes-missing', 'modern-slavery', 'child-sexual-exploitation', 'criminal-exploitation',
                     'radicalisation', 'viewing-harmful-content', 'substance-misuse-in-the-family',
                     'mental-health-problems-in-the-family', 'domestic-abuse', 'child-misuses-substances',
                     'child-mental-ill-health', 'returned-from-care', 'privately-fostered', 'parent-in-prison',
                     'missing-from-education', 'excluded-from-school'):
            duty = self.judge('assess', fact)['result']['duty'] or {}
            self.assertIn(duty.get('id'), ('early-help', 'section-17', 'possible-harm', 'suspected-harm'), fact)

    def test_the_grounds_for_enquiries(self):
        """Children Act 1989, s47(1)."""
        for fact in 'emergency-protection-order', 'in-police-protection', 'significant-harm', 'likely-significant-harm':
            self.assertEqual(self.judge('assess', fact)['result']['duty']['id'], 'section-47', fact)

    def test_the_children_in_need(self):
        """Children Act 1989, s17(10)."""
        for fact in 'health-or-development-impaired', 'disabled':
            self.assertEqual(self.judge('assess', fact)['result']['duty']['id'], 'section-17', fact)

    def test_the_three_partners(self):
        """Children Act 2004, s16E(3). WT page 86 puts all three in a strategy discussion."""
        agencies = self.ask('policy-show', section='agencies')['agencies']
        self.assertEqual(sorted(agency['id'] for agency in agencies if agency['partner']), PARTNERS)
        members = self.ask('who', who='strategy-discussion')['who']['members']
        self.assertEqual(sorted(member['id'] for member in members), PARTNERS)

    def test_what_the_lead_partners_sign_off(self):
        """WT 50."""
        for matter in 'arrangements', 'budget', 'yearly-report', 'threshold-document':
            result = self.ask('may', body='lead-safeguarding-partners', act='sign-off', matter=matter)['result']
            self.assertEqual(result['may'], 'yes', matter)

    def test_the_contents_of_the_published_arrangements(self):
        """WT 103 has three compulsory contents, and WT 104 has twelve more."""
        tests = self.ask('check', checklist='published-arrangements', input={})['result']['tests']
        self.assertEqual([test['id'] for test in tests if test['force'] == 'must'],
                         ['joint-working', 'commissioning-reviews', 'scrutiny'])
        self.assertEqual(sum(test['force'] == 'should' for test in tests), 12)

    def test_the_contents_of_the_yearly_report(self):
        """Children Act 2004, s16G(7), and WT 106 to 109."""
        report, = self.ask('policy-show', section='reports')['reports']
        self.assertEqual(sorted(report['recipients']), ['department-for-education', 'panel', 'public'])
        self.assertCountEqual(report['contents'], [
            'what-was-done', 'local-reviews', 'how-effective-it-was', 'role-of-each-partner', 'themes-from-scrutiny',
            'evidence-of-impact', 'impact-of-training', 'where-there-was-little-progress', 'learning-from-incidents',
            'key-decisions', 'action-on-recommendations', 'feedback-from-children-and-families', 'costs-and-value',
            'what-each-agency-gave', 'education-involvement', 'data-and-sharing', 'effect-of-scrutiny',
            'arrangement-updates', 'national-reforms', 'restraint-review'])


if __name__ == '__main__':
    unittest.main()
