# SPDX-License-Identifier: LGPL-2.1-or-later
"""Decisions in an incident that come from the national panel or from the partners' votes."""
import pathlib
import tempfile
import unittest
from datetime import date

from printed import list_history, list_rows, read
from results import not_empty
from safeguard import Area

ABUSE = 'abuse-or-neglect-known-or-suspected'
NOTIFY, REVIEW = 'notify-serious-incident', 'commission-local-review'
SENT = (4, 'notification-sent'), (12, 'rapid-review-convened'), (13, 'rapid-review-sent')
OVERLAY = '''
safeguard-pack: 1
id: leeds-words
overlays: leeds
title: Our words
in-force: {from: 2025-01-01}
reviews: {checklist: {criteria-met: {done-by-vote: By our vote, rests-on-vote: Only the vote requires this.}}}
'''


def create(*entries, abuse='yes', council='leeds', month='2025-06', now='2026-06-01', **options):
    """Each entry has a day of the month, an event and any fields. The council becomes aware on the 2nd."""
    record = Area.open(council, now=now, **options).create('incident')
    facts = {'child-seriously-harmed': 'yes', 'child-died': 'no', ABUSE: abuse, 'in-area': 'yes'}
    first_day = [(2, 'authority-aware'), (2, 'partners-aware'), (2, 'facts', facts),
                 (2, 'immediate-action-done', {'action': 'other-children'}),
                 (2, 'immediate-action-done', {'action': 'strategy-discussion'})]
    for day, *event in first_day + list(entries):
        record.add(*event, at=f'{month}-{day:02}')
    return record


def vote(day, decision, ballots='yes yes yes'):
    return day, 'vote', {'decision': decision, **dict(zip(('local-authority', 'health', 'police'), ballots.split()))}


def find_item(record, step, at='2025-06-30'):
    return next((item for item in not_empty(record.evaluate(at)).checklist if item.id == step), None)


def find_due(record, step, at='2025-06-30'):
    """The step's due date, or None if it is not to be done."""
    item = find_item(record, step, at)
    return item.due if item and item.state in ('due', 'overdue', 'later') else None


class VoteToNotifyTest(unittest.TestCase):
    def test_an_outvoted_council_notifies_and_holds_the_rapid_review(self):
        views = [(3, 'partners-for-notifying', {'by': by}) for by in ('police', 'health')]
        views.append((3, 'partners-against-notifying', {'by': 'local-authority'}))
        for entries in views, [vote(3, NOTIFY, 'no yes yes')]:
            record = create((2, 'criteria-not-met'), (3, 'teleconference-held'), *entries, abuse='no',
                            council='cheshire-west-and-chester', month='2019-12')
            summary = record.evaluate('2019-12-04').summary
            self.assertEqual(summary.steps[0].checklist_id, 'notification-sent')
            self.assertNotIn('disputes', summary.to_text())
            self.assertEqual(find_due(record, 'notification-sent', '2019-12-04'), date(2019, 12, 9))
            record.add('notification-sent', at='2019-12-05')
            self.assertEqual(find_due(record, 'rapid-review-sent', '2019-12-05'), date(2019, 12, 23))
            for event in 'rapid-review-convened', 'no-review-decided', 'rapid-review-sent':
                record.add(event, at='2019-12-16')
            record.add('panel-answered', at='2020-01-10', outcome='agrees')
            record.add('review-closed', at='2020-01-10')
            self.assertEqual(record.evaluate('2020-01-11').status, 'closed')

    def test_the_latest_vote_or_decision_counts(self):
        carried, lost, refused = vote(3, NOTIFY), vote(4, NOTIFY, 'no no no'), (4, 'criteria-not-met')
        for entries, is_due in (([], False), ([carried], True), ([carried, vote(5, NOTIFY)], True),
                                ([carried, lost], False), ([carried, refused], False),
                                ([refused, carried], False), ([lost, refused, vote(5, NOTIFY)], True)):
            with self.subTest(entries):
                self.assertEqual(find_due(create(*entries, abuse='no'), 'notification-sent'),
                                 date(2025, 6, 9) if is_due else None)

    def test_a_vote_with_too_few_ballots_does_not_replace_a_carried_one(self):
        view = 5, 'partners-for-notifying', {'by': 'police'}
        empty = vote(4, NOTIFY, '')
        for later in [empty], [vote(4, NOTIFY, 'yes')], [empty, view]:
            with self.subTest(later):
                record = create(vote(3, NOTIFY), *later, abuse='no')
                self.assertEqual(find_due(record, 'notification-sent'), date(2025, 6, 9))

    def test_a_vote_against_never_ends_a_duty_that_the_facts_give(self):
        record = create(vote(3, NOTIFY), vote(4, NOTIFY, 'no no no'))
        self.assertEqual(find_due(record, 'notification-sent'), date(2025, 6, 9))

    def test_a_retracted_or_corrected_vote_decides_nothing(self):
        for mend, fields in ('retract', {}), ('correct', dict.fromkeys(('local_authority', 'health', 'police'), 'no')):
            record = create(abuse='no')
            entry = record.add(*vote(3, NOTIFY)[1:], at='2025-06-03')
            self.assertIsNotNone(find_due(record, 'notification-sent'))
            getattr(record, mend)(entry, 'Entered wrongly', **fields)
            self.assertIsNone(find_due(record, 'notification-sent'))

    def test_a_closed_incident_reopens_if_its_voted_duty_is_undone(self):
        refused, closed = (2, 'criteria-not-met'), (4, 'review-closed')
        self.assertEqual(create(refused, closed, abuse='no').evaluate().status, 'closed')
        for day in 3, 5:
            self.assertEqual(create(refused, vote(day, NOTIFY), closed, abuse='no').evaluate().status, 'open')

    def test_an_overlay_can_reword_the_label_and_the_notice(self):
        with tempfile.TemporaryDirectory() as folder:
            pack = pathlib.Path(folder, 'words.yaml')
            pack.write_text(OVERLAY)
            for abuse, earlier in ('yes', []), ('no', []), ('no', [(2, 'criteria-not-met')]):
                record = create(*earlier, vote(3, NOTIFY), abuse=abuse, packs=[pack])
                self.assertEqual(find_item(record, 'criteria-met').done_label, 'By our vote')
                notices = record.evaluate('2025-06-04').summary.notices
                self.assertEqual('Only the vote requires this.' in notices, abuse == 'no')
            self.assertNotEqual(find_item(create((3, 'criteria-met'), packs=[pack]), 'criteria-met').done_label,
                                'By our vote')


class VoteForReviewTest(unittest.TestCase):
    def test_the_six_months_run_from_the_vote_that_still_counts(self):
        carried = vote(16, REVIEW)
        for entries, day in (([carried], 16), ([(13, 'no-review-decided'), carried], 16),
                             ([carried, vote(20, REVIEW)], 16), ([carried, vote(20, REVIEW, 'yes no yes')], 16),
                             ([carried, vote(20, REVIEW, 'no no no')], None),
                             ([carried, (18, 'local-review-commissioned'), vote(20, REVIEW, 'no no no')], 16),
                             ([(16, 'no-review-decided'), carried], None), ([carried, (16, 'no-review-decided')], None),
                             ([carried, (20, 'learning-review-commissioned')], None),
                             ([(14, 'local-review-decided'), carried], 14)):
            with self.subTest(entries):
                self.assertEqual(find_due(create(*SENT, *entries), 'local-review-published'),
                                 day and date(2025, 12, day))


class AsEnteredTest(unittest.TestCase):
    def test_each_vote_is_printed_once_and_its_decision_never(self):
        record = create(vote(3, NOTIFY), (12, 'rapid-review-convened'), vote(12, REVIEW))
        chronology = list_rows(read(record, 'rapid-review'), 'Chronology of this review')
        for rows in list_history(record), chronology:
            self.assertEqual([row[1] for row in rows].count(record.describe('vote')['title']), 2)
        result = record.evaluate()
        everything = ' '.join([*(f'{item.name} {item.done_label}' for item in result.checklist if item.state == 'done'),
                               *(finding.message for finding in result.findings), result.summary.to_text(),
                               *(read(record, name) for name in ('record', 'notification', 'rapid-review'))])
        for decision in 'criteria-met', 'local-review-decided':
            self.assertNotIn(record.describe(decision)['title'], everything)

    def test_a_finding_names_the_vote(self):
        record = create((2, 'criteria-not-met'), (4, 'review-closed'), vote(5, NOTIFY), abuse='no')
        messages = {finding.code: finding.message for finding in record.evaluate('2025-06-06').findings}
        self.assertIn('vote', messages['clock-stands-again'])
        self.assertNotIn('act-after-closure', messages)

    def test_the_notification_does_not_make_a_voted_duty_depend_on_the_criteria(self):
        page = read(create(vote(3, NOTIFY), abuse='no'), 'notification', '2025-06-04')
        line = next(line for line in page.splitlines() if '9 June 2025' in line)
        self.assertIn('voted', line)

    def test_a_meetings_vote_does_not_reach_the_incident(self):
        record = create(abuse='no')
        meeting = record.area.create('meeting')
        meeting.add('opened', at='2025-06-03', body='executive')
        meeting.add(*vote(3, NOTIFY)[1:], at='2025-06-03')
        record.update_from(meeting)
        self.assertIsNone(find_due(record, 'notification-sent'))


class NationalReviewTest(unittest.TestCase):
    def test_discussing_it_leads_after_closure(self):
        record = create((4, 'notification-sent'), (18, 'no-review-decided'), (20, 'rapid-review-sent'),
                        (30, 'review-closed'))
        record.add('national-review-decided', at='2025-07-22')
        result = record.evaluate('2025-07-23')
        self.assertEqual(result.status, 'open')
        self.assertEqual(result.summary.steps[0].checklist_id.partition('@')[0], 'national-review-discussed')
        self.assertIn('national review', result.summary.headline)


if __name__ == '__main__':
    unittest.main()
