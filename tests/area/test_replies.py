# SPDX-License-Identifier: LGPL-2.1-or-later
"""No error or notice leads to an entry that loses work."""
import re
import unittest

from safeguard import Area, Error

AREA = Area.open('leeds', now='2026-09-09T12:00')
ACCEPTED, REFUSED = 'referral-decided', 'no-further-action'


def concern(keeper, **facts):
    record = AREA.create('concern')
    record.add('facts', record_keeper=keeper, age=7, **facts)
    return record


def list_offers(record, name, **fields):
    """The types of event in the error for an entry, in the order in which they first appear."""
    try:
        record.add(name, **fields)
    except Error as error:
        words = re.findall(r'[a-z0-9]+(?:-[a-z0-9]+)*', str(error).replace(f"'{name}'", ''))
        types = set(record.list_event_types())
        return list(dict.fromkeys(word for word in words if word in types and ('-' in word or word == 'facts')))
    raise AssertionError(f'{name} was accepted')


def list_open(record):
    return [item.id for item in record.evaluate().checklist if item.state in ('due', 'overdue')]


class Referrals(unittest.TestCase):
    def setUp(self):
        self.record = concern('safeguarding-lead', abuse=True)
        self.record.add('referral-sent')

    def test_a_refusal_is_never_offered_as_accepted(self):
        for name in ('referral-declined', 'referral-refused', 'Referral rejected', 'referralDeclined',
                     'referral-denied', 'referral-not-accepted', 'referral-turned-down', 'referral-not-taken-up',
                     'threshold-not-met', 'social-care-said-no', 'referral-returned', 'declined', 'turned-down',
                     'not-accepted', 'nfa', 'child-protection-referral-declined', 'child-in-need-referral-rejected',
                     'social-worker-declined-referral', 'front-door-declined', 'front-door-said-no', 'knocked-back',
                     'returned-by-social-care', 'below-threshold', 'social-care-turned-it-down',
                     'mash-turned-referral-down', 'referral-turned-back', 'referral-turned-away',
                     'referral-not-opened', 'mash-turned-our-referral-down', 'social-care-turned-us-down',
                     'turned-child-protection-referral-down'):
            offers = list_offers(self.record, name)
            self.assertEqual(offers[0], REFUSED, name)
            self.assertNotIn(ACCEPTED, offers, name)

    def test_an_acceptance_after_a_refusal_names_the_entry_that_reopens_the_case(self):
        record, counts = concern('social-worker', additional_need=True), []
        for event in 'referral-received', REFUSED, ACCEPTED, 'assessment-started':
            record.add(event)
            counts.append(sum("'Assessment started'" in notice for notice in record.evaluate().summary.notices))
        self.assertEqual((counts, record.evaluate().status), ([0, 0, 1, 0], 'open'))

    def test_that_notice_lasts_only_while_the_acceptance_has_no_effect(self):
        for events, expected in ((['case-closed', ACCEPTED], 1), (['case-closed'], 0),
                                 (['case-closed', 'referral-received', ACCEPTED], 0),
                                 ([ACCEPTED, 'assessment-completed'], 0), ([ACCEPTED, 'early-help-began'], 0),
                                 ([ACCEPTED, 'strategy-discussion'], 0)):
            record = concern('social-worker', additional_need=True)
            for event in 'referral-received', REFUSED, *events:
                record.add(event)
            notices = record.evaluate().summary.notices
            self.assertEqual(sum("'Assessment started'" in notice for notice in notices), expected, events)

    def test_the_first_offer_leaves_the_decision_to_accept_or_challenge(self):
        self.record.add(list_offers(self.record, 'referral-declined')[0])
        self.assertIn('challenge-decision', [item.split('@')[0] for item in list_open(self.record)])

    def test_the_label_gives_the_outcome(self):
        self.assertEqual(self.record.describe(ACCEPTED)['title'], 'Referral accepted')

    def test_another_refusal_is_not_social_cares(self):
        for name in 'camhs-referral-declined', 'parents-refused-referral', 'early-help-refused':
            offers = list_offers(self.record, name)
            self.assertNotEqual(offers[0], REFUSED, name)
            self.assertNotIn(ACCEPTED, offers, name)

    def test_words_that_may_mean_something_else_do_not_close_the_referral(self):
        for name in ('returned', 'turned-up', 'failed', 'assessment-refused', 'referral-not-yet-accepted',
                     'door-not-opened', 'child-returned-to-social-care', 'referral-still-not-accepted',
                     'referral-failed-to-send', 'care-refused', 'refused-care', 'turned-away', 'front-door-not-opened',
                     'social-worker-turned-away', 'social-worker-refused-entry',
                     'social-worker-knocked-and-will-call-back', 'referral-turned-out-to-be-down-to-error',
                     'social-worker-knocked-on-back-door', 'social-worker-knocked-and-will-call-us-back'):
            offers = list_offers(self.record, name)
            self.assertNotEqual(offers[0], REFUSED, name)
            self.assertNotIn(ACCEPTED, offers, name)

    def test_a_visit_or_a_wait_for_a_worker_is_not_a_refusal(self):
        for name in 'not-allocated', 'referral-not-allocated', 'knocked', 'door-knocked', 'social-worker-turned-up':
            self.assertNotEqual(list_offers(self.record, name)[0], REFUSED, name)

    def test_other_words_get_both_outcomes(self):
        for name in ('referral-outcome', 'referral-decision', 'referral-accepted', 'referral-decidd',
                     'referral-not-refused'):
            self.assertLessEqual({ACCEPTED, REFUSED}, set(list_offers(self.record, name)), name)

    def test_a_field_for_the_outcome_gets_the_other_event(self):
        self.assertIn(REFUSED, list_offers(self.record, ACCEPTED, outcome='declined'))


class Facts(unittest.TestCase):
    def test_the_event_that_opens_a_stage_comes_before_the_fact(self):
        for name, event in (('looked-after', 'became-looked-after'), ('in-care', 'became-looked-after'),
                            ('cp-plan', 'child-protection-plan-began'), ('epo', 'emergency-protection-order-made'),
                            ('police-protection', 'taken-into-police-protection'),
                            ('privately-fostered', 'private-fostering-notified')):
            record = concern('social-worker')
            before = set(list_open(record))
            self.assertEqual(list_offers(record, name), [event, 'facts'], name)
            record.add(event)
            self.assertTrue(set(list_open(record)) - before, name)

    def test_other_facts_have_no_event(self):
        self.assertEqual(list_offers(concern('social-worker'), 'death-of-a-looked-after-child'), ['facts'])
        self.assertEqual(list_offers(AREA.create('incident'), 'looked-after'), ['facts'])


class Headlines(unittest.TestCase):
    def test_social_care_has_the_case_only_once_it_is_told(self):
        for events, has_case in (([], False), (['early-help-began'], False),
                                 (['referral-sent', 'referral-received', ACCEPTED], True)):
            record = concern('teacher')
            record.add('facts', home_educated=True, immediate_danger=False, signs_of_harm=False)
            for event in events:
                record.add(event)
            self.assertEqual('has the case' in record.evaluate().summary.headline, has_case, events)


class StepDone(unittest.TestCase):
    def test_its_notice_lists_the_open_steps(self):
        incident = AREA.create('incident')
        incident.add('facts', child_died=True, death_expected=True, abuse_or_neglect_known_or_suspected=False)
        for record in concern('safeguarding-lead', forced_marriage=True), incident:
            record.add('step-done', step='phoned-them')
            result = record.evaluate()
            [notice] = [notice for notice in result.summary.notices if 'Entry e2' in notice]
            names = {item.id if item.act == 'step-done' else item.act for item in result.checklist
                     if item.state in ('due', 'overdue')}
            self.assertGreater(len(names), 1)
            self.assertEqual(set(re.findall(r"'([^']+)'", notice)), names)


class LeadPartners(unittest.TestCase):
    def escalate(self, to, **fields):
        record = Area.open('rutland', now='2026-06-09').create('dispute')
        record.add('raised', at='2026-06-01', parties=['police', 'health'], **fields)
        record.add('escalated', to=to)
        return record

    def read(self, record):
        result = record.evaluate()
        return str(result.dispute.stage), any("'between-partners'" in notice and 'lead partners' in notice
                                              for notice in result.summary.notices)

    def test_a_process_without_their_stage_says_how_to_reach_them(self):
        for to in 'lead-safeguarding-partners', 'lead partners', 'LSPs', 'chief officers':
            record = self.escalate(to, kind='between-practitioners')
            self.assertEqual(self.read(record), ('model-delegated-partners', True), to)
            record.correct('e1', 'It is between the partners', kind='between-partners')
            self.assertEqual(self.read(record), ('model-lead-partners', False), to)

    def test_the_delegates_need_no_notice(self):
        record = self.escalate('delegated partners', kind='between-practitioners')
        self.assertEqual(self.read(record), ('model-delegated-partners', False))


class ReplacedCouncils(unittest.TestCase):
    def count_warnings(self, area, today, kind='concern', at=None):
        record = Area.open(area, now=today).create(kind)
        record.add('facts', at=at or today, neglect=True)
        return ' '.join(record.evaluate().summary.notices).count('East Surrey and West Surrey')

    def test_surrey_is_replaced_on_1_april_2027(self):
        for area in 'surrey', 'Surrey County Council', 'Guildford', 'E10000030':
            self.assertEqual([self.count_warnings(area, day) for day in ('2027-03-31', '2027-04-01')], [0, 1], area)
        self.assertEqual(self.count_warnings('kent', '2027-04-01'), 0)

    def test_an_earlier_record_gets_one_warning(self):
        for area in 'surrey', 'Guildford', 'East Surrey':
            for kind in 'concern', 'incident':
                self.assertEqual(self.count_warnings(area, '2027-04-06', kind, '2027-03-29'), 1, (area, kind))


if __name__ == '__main__':
    unittest.main()
