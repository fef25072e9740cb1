# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invented records that schools, health, the police and housing keep, each with what its printed summary must say.

The dates come from the timescales and a calendar. The expectations are model-labelled.
"""
import re
import unittest
from datetime import date

import safeguard

ALL_CLEAR = 'Nothing (more )?is due'
WAITING = "Waiting for children's social care"
NEED = '2026-09-14 facts significant-welfare-concern=yes; 2026-09-14 referral-sent; 2026-09-15 referral-decided'
ENQUIRY = ('2026-10-05 facts child-told=yes; 2026-10-05 referral-sent; 2026-10-05 referral-decided; '
           '2026-10-06 strategy-discussion enquiry=yes')
CALLED = f'{ENQUIRY}; 2026-10-14 section-47-enquiry-completed conference=yes'  # The conference is due on 27 October.
# The core group is due on 5 November, and the review on 22 January.
PLAN = f'{CALLED}; 2026-10-22 initial-conference-held plan=yes'
CARE = '2026-06-01 became-looked-after'  # The first review and the health assessment are due on 29 June.

# The keeper, the child's age, the entries, the date of reading, what the summary must say, and what it must not.
STORIES = {
    'a school hears only that its referral was accepted':
        ('safeguarding-lead', 8, NEED, '2026-10-01', [f'{WAITING}.*[Aa]ssess.*16 Nov 2026', 'When you hear'],
         ['No news']),
    'the school has still heard nothing after the 45 days':
        ('teacher', 8, NEED, '2026-12-01', [r'No news of the assessment \(due Mon 16 Nov 2026\)', 'stop waiting'],
         [ALL_CLEAR, 'overdue']),
    'a health visitor hears that the assessment began five weeks late':
        ('nurse', 1, f'{NEED}; 2026-10-19 assessment-started', '2026-10-20', ['assessment.*16 Nov 2026'], ['Dec 2026']),
    'housing sends its referral twice':
        ('housing officer', 4,
         '2026-09-14 facts significant-welfare-concern=yes; 2026-09-14 referral-sent; 2026-09-21 referral-sent; '
         '2026-09-22 referral-decided; 2026-09-23 assessment-started', '2026-10-01', ['assessment.*16 Nov 2026'],
         ['23 Nov|25 Nov']),
    'housing refers again after a refusal':
        ('housing officer', 6,
         '2026-09-14 facts significant-welfare-concern=yes; 2026-09-14 referral-sent; 2026-09-15 no-further-action; '
         '2026-10-05 facts significant-welfare-concern=yes; 2026-10-05 referral-sent; 2026-10-06 referral-decided; '
         '2026-10-07 assessment-started', '2026-10-12', ['assessment.*7 Dec 2026'], ['16 Nov']),
    'housing stops waiting for the assessment':
        ('housing officer', 4, f'{NEED}; 2026-09-16 assessment-started; 2026-12-07 step-done step=assessment',
         '2026-12-14', ['social care'], ['No news', 'no effect', 'Assessment completed']),
    'the police hear nothing after a strategy discussion':
        ('police-officer', 12, ENQUIRY, '2026-11-20', ['No news of.*conference.*27 Oct 2026', 'enquiry.*When you hear'],
         [ALL_CLEAR, 'today']),
    'a school nurse reads that a conference is three days late':
        ('nurse', 9, CALLED, '2026-10-30', ['conference.*27 Oct 2026.*ask if you have not heard'],
         [ALL_CLEAR, 'overdue']),
    'a school reads that it is three weeks late':
        ('safeguarding-lead', 9, CALLED, '2026-11-17',
         ['^Ask the social worker about.*conference.*27 Oct 2026', 'today'], []),
    'the school asked on Monday':
        ('safeguarding-lead', 9, f'{CALLED}; 2026-11-16 step-done step=chase/initial-conference', '2026-11-18',
         ['Ask the social worker', 'last asked on Mon 16 Nov 2026'], ['Do this today', 'no effect']),
    'the police are invited to a conference that is in time':
        ('police-officer', 5, f'{CALLED}; 2026-10-15 step-booked step=initial-conference-held for=2026-10-23T10:30',
         '2026-10-19', ['Booked for Fri 23 Oct 2026.{0,4}10:30', '27 Oct 2026'], ['after the due date']),
    'a midwife is invited to a conference that is too late':
        ('nurse', 0, f'{CALLED}; 2026-10-15 step-booked step=initial-conference-held for=2026-11-05', '2026-10-19',
         ['5 Nov 2026 is after the due date.*27 Oct 2026', 'earlier date'], []),
    'a booked conference has passed, and the school recorded nothing':
        ('teacher', 7, f'{CALLED}; 2026-10-15 step-booked step=initial-conference for=2026-10-23', '2026-10-26',
         ['was booked for Fri 23 Oct 2026', 'Record what happened'], [ALL_CLEAR]),
    'a school has a pupil on a plan, and missed the core group':
        ('safeguarding-lead', 10, PLAN, '2026-11-20',
         ['Child protection plan since', 'No news of the first core group.*5 Nov 2026',
          'review conference.*22 Jan 2027'],
         ['Ask the social worker about', ALL_CLEAR]),
    'that pupil discloses again while the review is late':
        ('safeguarding-lead', 10, f'{PLAN}; 2026-11-02 core-group-held; 2027-02-22 facts child-told=yes', '2027-02-22',
         ['^(Tell|Call|Update)[^.]*(social care|social worker)', 'review conference.*22 Jan 2027'],
         ['^Ask the social worker about']),
    'the police find that child in danger':
        ('police-officer', 10, f'{PLAN}; 2027-02-22 immediate-danger', '2027-02-22', ['^[^.]*(999|safe|protect)'],
         ['No news', 'Ask the social worker about']),
    'a nurse has no news of a health assessment':
        ('nurse', 7, f'{CARE}; 2026-06-24 looked-after-review-held', '2026-07-20',
         [r'No news of.*the first health assessment \(due Mon 29 Jun 2026\)', 'Looked after since'], [ALL_CLEAR]),
    'a school stops waiting for a review in care':
        ('teacher', 13,
         f'{CARE}; 2026-06-20 initial-health-assessment-completed; 2026-07-15 step-done step=looked-after-first-review',
         '2026-08-03', ['next looked-after review.*15 Oct 2026'], ['first looked-after review', 'no effect']),
    'the police find a missing child, and no interview is recorded':
        ('police-officer', 15, '2026-10-05 went-missing; 2026-10-05 referral-sent; 2026-10-06 child-found-or-returned; '
         '2026-10-06 referral-decided', '2026-10-14', ['No news of the return home interview.*9 Oct 2026'],
         [ALL_CLEAR]),
    'housing closes its record when the family leaves':
        ('housing officer', 3, f'{PLAN}; 2026-12-01 case-closed', '2027-03-01', ['closed on Tue 1 Dec 2026'],
         ['No news', WAITING, 'Ask the social worker']),
}


def read(keeper, age, entries, day):
    """Returns the summary on one line. Each entry is made on its own date."""
    first = f'{entries[:10]} facts'
    stored = None
    for entry in first, *entries.split('; '):
        at, act, *words = entry.split()
        area = safeguard.Area.open('leeds', now=f'{at}T16:00')
        record = area.load(stored) if stored else area.create('concern', 'R1')
        fields = dict(word.split('=') for word in words) if stored else {'record-keeper': keeper, 'age': age}
        record.add(act, {'at': date.fromisoformat(at), **fields})
        stored = record.to_json()
    return ' '.join(str(safeguard.Area.open('leeds', now=f'{day}T16:30').load(stored).evaluate().summary).split())


class StoriesTest(unittest.TestCase):
    def test_each_summary_says_what_its_worker_needs(self):
        for title, (*story, needed, unwanted) in STORIES.items():
            with self.subTest(title):
                text = read(*story)
                self.assertEqual([words for words in needed if not re.search(words, text)], [], text)
                self.assertEqual([words for words in unwanted if re.search(words, text)], [], text)


if __name__ == '__main__':
    unittest.main()
