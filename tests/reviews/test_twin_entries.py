# SPDX-License-Identifier: LGPL-2.1-or-later
"""Two entries that mean the same have the same effect, and a worrying answer is never silent."""
import unittest

from safeguard import Area

LEEDS = Area.open('leeds', now='2026-06-08T15:00')
FOR, AGAINST = 'partners-for-notifying', 'partners-against-notifying'
CAUSE = 'abuse-or-neglect-known-or-suspected'


def incident(*views, area=LEEDS, is_serious=False):
    record = area.create('incident')
    record.add('authority-aware')
    record.add('facts', child_died=False, child_seriously_harmed=is_serious, in_area=True, **{CAUSE: True})
    for view, partner in views:
        record.add(view, by=partner)
    return record


def list_open(record):
    return [item.id for item in record.evaluate().checklist if item.state in ('due', 'overdue')]


def list_new_notices(record, before):
    return set(record.evaluate().summary.notices) - set(before.evaluate().summary.notices)


class ViewsOnNotifying(unittest.TestCase):
    def test_views_in_favour_work_as_a_vote(self):
        voted = incident()
        self.assertNotIn('notification-sent', list_open(voted))
        voted.add('vote', decision='notify-serious-incident', local_authority='yes', health='yes', police='yes')
        self.assertIn('notification-sent', list_open(voted))
        for partners in ['local-authority', 'police', 'health'], ['safeguarding-partners'], ['dcs']:
            self.assertEqual(list_open(incident(*((FOR, one) for one in partners))), list_open(voted), partners)

    def test_officers_vote_under_the_local_rule(self):
        area = Area.open('cheshire-west-and-chester', now='2019-10-01T15:00')
        record = incident((AGAINST, 'director-of-childrens-services'), (AGAINST, 'police'),
                          (FOR, 'director-of-quality-and-patient-experience'), area=area)
        self.assertNotIn('notification-sent', list_open(record))
        record.add(FOR, by='detective-superintendent')
        self.assertIn('notification-sent', list_open(record))
        record.add('notification-sent')
        self.assertIn('rapid-review-sent', list_open(record))

    def test_a_view_never_ends_the_task(self):
        voted = incident()
        voted.add('vote', decision='notify-serious-incident', local_authority='yes')
        for record in incident(is_serious=True), incident((FOR, 'local-authority')), voted:
            for partner in 'local-authority', 'police', 'health':
                record.add(AGAINST, by=partner)
            self.assertIn('notification-sent', list_open(record))

    def test_a_later_vote_or_a_retraction_replaces_a_view(self):
        voted, retracted = incident((FOR, 'local-authority')), incident((FOR, 'local-authority'))
        voted.add('vote', decision='notify-serious-incident', local_authority='no', health='no', police='no')
        retracted.retract('e3', 'Wrong record')
        self.assertNotIn('notification-sent', list_open(voted) + list_open(retracted))

    def test_only_an_unsettled_view_gets_a_notice(self):
        split = (FOR, 'police'), (AGAINST, 'local-authority')
        for views, is_serious, expected in (split, True, 1), (split[:1], False, 1), (split[:1], True, 0):
            notices = list_new_notices(incident(*views, is_serious=is_serious), incident(is_serious=is_serious))
            self.assertEqual(len(notices), expected, views)


class OtherIncidentEntries(unittest.TestCase):
    def test_a_national_review_is_the_panels_answer(self):
        decided, answered = incident(is_serious=True), incident(is_serious=True)
        for record in decided, answered:
            for event in 'notification-sent', 'rapid-review-convened', 'no-review-decided', 'rapid-review-sent':
                record.add(event)
        decided.add('national-review-decided', by='panel', reason='It raises national issues')
        answered.add('panel-answered', outcome='national-review')
        self.assertEqual(list_open(decided), ['national-review-discussed@e7'])
        self.assertEqual(str(decided.evaluate().summary), str(answered.evaluate().summary))
        decided.add('step-done', step='national-review-discussed@e7')
        self.assertEqual(list_open(decided), ['review-closed'])

    def test_abuse_or_neglect_answers_the_legal_test(self):
        def read(kind, **facts):
            record = LEEDS.create(kind)
            record.add('facts', child_seriously_harmed=True, **facts)
            return {item.id: item.state for item in record.evaluate().checklist}, list_findings(record)

        for answer in True, False:
            self.assertEqual(read('incident', abuse_or_neglect=answer), read('incident', **{CAUSE: answer}))
            self.assertEqual(read('concern', abuse_or_neglect=answer), read('concern', abuse=answer))
        self.assertNotEqual(read('incident', abuse_or_neglect=False), read('incident', abuse=False))
        self.assertEqual(read('incident', abuse_or_neglect=False, **{CAUSE: True}),
                         read('incident', abuse=False, **{CAUSE: True}))


def list_findings(record):
    return [finding.code for finding in record.evaluate().findings]


class SplitPartners(unittest.TestCase):
    def dispute(self, *events):
        record = Area.open('rutland', now='2026-06-08T15:00').create('dispute')
        record.add('raised', by='police', parties=['police', 'local-authority'], kind='between-practitioners')
        for event in events:
            record.add(event)
        return record

    def test_only_a_split_leads_to_the_lead_partners(self):
        for events, stage in ([], 'model-delegated-partners'), (['partners-split'], 'model-lead-partners'):
            in_turn, direct = self.dispute(*['escalated'] * 3, *events, 'escalated'), self.dispute(*events)
            direct.add('escalated', to='lead partners')
            for record in in_turn, direct:
                self.assertEqual(str(record.evaluate().dispute.stage), stage)
                record.add('decided')
                self.assertEqual(record.evaluate().status, 'closed')

    def test_the_extra_stage_is_counted_only_after_a_split(self):
        self.assertIn('1 of 4', self.dispute().evaluate().summary.headline)
        self.assertIn('1 of 5', self.dispute('partners-split').evaluate().summary.headline)


class Interests(unittest.TestCase):
    def meeting(self, ballot, **interest):
        record = LEEDS.create('meeting')
        record.add('opened', body='executive')
        for person, agency in ('P1', 'local-authority'), ('P2', 'health'), ('P3', 'police'):
            record.add('attended', person=person, agency=agency)
        if interest:
            record.add('interest-declared', person='P2', what='Her trust is a bidder', **interest)
        record.add('vote', decision='decision', item='Contract', local_authority='yes', health=ballot, police='yes')
        return list_findings(record)

    def test_a_member_who_stays_and_votes_gets_a_finding_and_nothing_else_changes(self):
        for interest in {'stood_aside': False}, {}:
            self.assertCountEqual(self.meeting('yes', item='Contract', **interest),
                                  self.meeting('yes') + ['conflict-and-voted'])

    def test_an_abstention_or_another_item_changes_nothing(self):
        self.assertEqual(self.meeting('abstain', item='Contract', stood_aside=False), self.meeting('abstain'))
        self.assertEqual(self.meeting('yes', item='Budget', stood_aside=False), self.meeting('yes'))


class BusinessCases(unittest.TestCase):
    def fund(self, is_cheap):
        record = Area.open('stockport', now='2010-10-11T12:00').create('fund')
        record.add('received', pounds=12000, **{'from': 'police'})
        record.add('case-submitted', id='bid', heading='partnership-work', pounds=3000)
        for test in 'improves-outcomes', 'multi-agency-perspective', 'links-to-objectives', 'adds-value-elsewhere':
            record.add('tested', case='bid', test=test, answer=True, reason='See the paper')
        record.add('tested', case='bid', test='low-cost-tested', answer=is_cheap, reason='See the paper')
        return record

    def test_a_failed_test_is_shown_until_the_decision(self):
        record = self.fund(False)
        [notice] = list_new_notices(record, self.fund(True))
        self.assertIn('low-cost', notice)
        self.assertIn(notice, record.evaluate('2010-10-20').summary.notices)
        record.add('decided', case='bid', by='partnership')
        record.add('signed', case='bid', by='chair-of-the-board')
        self.assertNotIn(notice, record.evaluate().summary.notices)
        self.assertIn('spending-test-not-met', list_findings(record))
        self.assertEqual([one for one in list_open(record) if one.endswith('@bid')], [])

    def test_a_refusal_ends_the_notice(self):
        record = self.fund(False)
        record.add('case-refused', case='bid')
        self.assertEqual(list_new_notices(record, self.fund(True)), set())


if __name__ == '__main__':
    unittest.main()
