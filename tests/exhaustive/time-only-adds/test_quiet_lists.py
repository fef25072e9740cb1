# SPDX-License-Identifier: LGPL-2.1-or-later
"""A school's list and a nurse's stay quiet if social care works well, although they are often not told.

Each is read every other Monday for a year. The histories are invented.
"""
import unittest
from datetime import date, timedelta

from readings import Reading, is_pressing, keep_record


def every(first, gap, last, act):
    return '; '.join(f'{day} {act}' for day in range(first, last, gap))


REFER = '0 facts significant-welfare-concern=yes; 0 referral-sent; 1 referral-decided'
HARM = '0 facts child-told=yes; 0 referral-sent; 0 referral-decided; 1 strategy-discussion enquiry=yes'
CONFERENCE = f'{HARM}; 9 section-47-enquiry-completed conference=yes; 20 initial-conference-held plan=yes'
REVIEWS = every(104, 175, 1500, 'review-conference-held')
CORE_GROUPS = every(29, 40, 1500, 'core-group-held')
CARE = '0 became-looked-after'
CARE_REVIEWS = '25 looked-after-review-held; ' + every(110, 175, 2600, 'looked-after-review-held')
HEALTH = '24 initial-health-assessment-completed; ' + every(200, 175, 2600, 'review-health-assessment-completed')
MISSING = '0 went-missing; 0 referral-sent; 1 child-found-or-returned; 1 referral-decided'
FIRST_MORNING = date(2026, 9, 7)
# The name, the age, the start in days from the first morning, and the entries.
SCHOOL = [
    ('in care for five years, with every review', 9, -1800, f'{CARE}; {CARE_REVIEWS}'),
    ('in care for three years, with every review', 11, -1100, f'{CARE}; {CARE_REVIEWS}'),
    ('in care for two years, with reviews typed a week later', 12, -700,
     f'{CARE}; ' + CARE_REVIEWS.replace('held', 'held late=7')),
    ('came into care this year', 8, 40, f'{CARE}; {CARE_REVIEWS}'),
    ('in care, and the school records no reviews', 10, -400, CARE),
    ('joined the school after four years in care', 9, -1500, f'{CARE} late=1495'),
    ('recorded only as looked after', 13, -300, '0 facts looked-after=yes immediate-danger=no signs-of-harm=no'),
    ('in care, and moved placement', 12, -500, f'{CARE}; {CARE_REVIEWS}; 600 placement-made'),
    ('on a plan for two years, with every meeting', 7, -600, f'{CONFERENCE}; {CORE_GROUPS}; {REVIEWS}'),
    ('on a plan, with only the conferences', 9, -200, f'{CONFERENCE}; {REVIEWS}'),
    ('on a plan, with meetings typed ten days later', 6, -90,
     f'{CONFERENCE}; ' + f'{CORE_GROUPS}; {REVIEWS}'.replace('held', 'held late=10')),
    ('on a plan that ends', 10, 10,
     f'{CONFERENCE}; 29 core-group-held; 104 review-conference-held; 270 review-conference-held; '
     '270 child-protection-plan-ended; 271 case-closed'),
    ('joined the school on a plan', 8, -300,
     '0 child-protection-plan-began late=310; ' + every(440, 175, 900, 'review-conference-held')),
    ('a review conference in August, heard of in September', 11, -140,
     f'{CONFERENCE}; 29 core-group-held; 104 review-conference-held late=37; '
     + every(279, 175, 900, 'review-conference-held')),
    ('an enquiry with no conference', 9, 60,
     f'{HARM}; 12 section-47-enquiry-completed conference=no; 55 assessment-completed; 56 case-closed'),
    ('an enquiry whose outcome came two months later', 12, 100,
     f'{HARM}; 12 section-47-enquiry-completed conference=no late=55; 70 case-closed'),
    ('assessed and closed', 5, 20, f'{REFER}; 3 assessment-started; 58 assessment-completed; 59 case-closed'),
    ('assessed, but never told the outcome', 14, 120, f'{REFER}; 3 assessment-started'),
    ('a child in need for two years', 8, -700, f'{REFER}; 50 assessment-completed; 50 child-in-need-plan-began; '
                                               + every(130, 85, 1100, 'child-in-need-review-held')),
    ('a child in need, with no reviews recorded', 6, -250, f'{REFER}; 50 child-in-need-plan-began'),
    ('went missing once', 14, 30, f'{MISSING}; 40 case-closed'),
    ('went missing from care', 15, -200,
     f'{CARE}; {CARE_REVIEWS}; 300 went-missing; 300 referral-sent; 301 child-found-or-returned; 301 referral-decided'),
    ('privately fostered', 13, -100, '0 private-fostering-notified'),
    ('early help', 7, -30, '0 early-help-began; ' + every(40, 42, 500, 'early-help-reviewed')),
    ('a referral that was refused', 10, 150,
     '0 facts significant-welfare-concern=yes; 0 referral-sent; 1 no-further-action; 3 early-help-began; '
     + every(43, 42, 300, 'early-help-reviewed'))]
NURSE = [
    *((f'in care for {years} years, with each health assessment', 3 + years, -365 * years, f'{CARE}; {HEALTH}')
      for years in (1, 2, 4, 6)),
    ('in care, with reviews too', 8, -800, f'{CARE}; {CARE_REVIEWS}; {HEALTH}'),
    ('came into care this year', 2, 70, f'{CARE}; {HEALTH}'),
    ('in care, with assessments typed ten days later', 1, 15,
     f'{CARE}; ' + HEALTH.replace('completed', 'completed late=10')),
    ('placed here by another council, which kept the first assessment', 12, -500,
     f'{CARE} late=520; ' + every(560, 350, 1000, 'review-health-assessment-completed')),
    ('in care, and another team assesses health', 14, -200, CARE),
    ('on a plan, with every meeting', 3, -250, f'{CONFERENCE}; {CORE_GROUPS}; {REVIEWS}'),
    ('on a plan, with only the conferences', 4, 30, f'{CONFERENCE}; {REVIEWS}'),
    ('left a plan after the first conference, having no health need', 11, -20, f'{CONFERENCE}; 30 case-closed'),
    ('attended one strategy discussion, and heard no more', 6, 200, HARM),
    ('referred, and told the outcome', 2, 90, f'{REFER}; 55 assessment-completed; 56 case-closed'),
    ('a child in need', 5, -300,
     f'{REFER}; 50 child-in-need-plan-began; ' + every(130, 85, 800, 'child-in-need-review-held'))]
MORNINGS = [FIRST_MORNING + timedelta(14 * n) for n in range(26)]


def list_rows(keeper, age, start, entries):
    seen = keep_record(keeper, age, FIRST_MORNING + timedelta(start), entries, MORNINGS[-1])
    for morning in MORNINGS:
        if history := next((one for one in reversed(seen) if one.today <= morning), None):
            yield from Reading(history, morning).rows


class QuietListsTest(unittest.TestCase):
    def test_a_conference_that_never_happens_is_pressing(self):
        for keeper in 'safeguarding-lead', 'nurse':
            with self.subTest(keeper):
                self.assertTrue(any(map(is_pressing, list_rows(keeper, 9, 0, CONFERENCE))))

    def test_a_list_gains_under_two_rows_and_almost_none_for_today(self):
        for keeper, children in ('safeguarding-lead', SCHOOL), ('nurse', NURSE):
            with self.subTest(keeper):
                rows = [row for _, *story in children for row in list_rows(keeper, *story)]
                chases = [row for row in rows if (row['checklist_id'] or '').startswith('chase/')]
                n_pressing = sum(map(is_pressing, rows))
                print(f'{keeper}: {len(children)} children on {len(MORNINGS)} mornings have {len(rows)} rows, '
                      f'of which {len(chases)} are chases and {n_pressing} are pressing')
                self.assertLess(len(chases), 2 * len(MORNINGS))
                self.assertLess(len(rows), len(children) * len(MORNINGS) / 3)
                # A school can miss the news of one conference in its summer holiday.
                self.assertLessEqual(n_pressing, 1)


if __name__ == '__main__':
    unittest.main()
