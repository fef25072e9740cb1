# SPDX-License-Identifier: LGPL-2.1-or-later
"""A short headline puts any due date first, and has no full stop at the end."""
import unittest

import safeguard

AREA = safeguard.Area.open('rutland', now='2026-12-31')
START = '2026-11-02'
REVIEW = ('authority-aware', 'notification-sent')
REFERRAL = ('referral-received', 'referral-decided')
ATTENDED = [('attended', {'person': agency, 'agency': agency}) for agency in ('local-authority', 'health', 'police')]
ACTION = [('raised', {'score': 1}), 'closed',
          ('action-agreed', {'action': 'A1', 'what': 'Recruit', 'due': '2026-11-20'})]
NOTIFIABLE = ['authority-aware',
              ('facts', {'child-seriously-harmed': True, 'abuse-or-neglect-known-or-suspected': True, 'in-area': True}),
              *(('immediate-action-done', {'action': action}) for action in ('strategy-discussion', 'other-children'))]


def make(kind, events):
    record = AREA.create(kind, 'R1')
    for event in events:
        record.add(*([event] if isinstance(event, str) else event), at=START)
    return record


class ShortHeadlines(unittest.TestCase):
    def test_each_kind_has_the_same_style(self):
        for kind, events, at, expected in (
                ('incident', NOTIFIABLE, START, 'By Mon 9 Nov 2026: notify the national panel'),
                ('incident', NOTIFIABLE, '2026-11-10', 'Overdue: notify the national panel'),
                ('incident', REVIEW, START, 'By Mon 23 Nov 2026: send the rapid review'),
                ('incident', REVIEW, '2026-11-24', 'Overdue: send the rapid review'),
                ('concern', REFERRAL[:1], START, 'By Tue 3 Nov 2026: decide on the referral'),
                ('concern', REFERRAL, START, 'See the child, alone if possible'),
                ('dispute', [('raised', {'parties': ['school', 'police']}), 'escalated'], START,
                 'By Thu 5 Nov 2026 (suggested): agree a solution'),
                ('risk', ACTION, START, 'By Fri 20 Nov 2026: complete action A1'),
                ('risk', ACTION, '2026-11-23', 'Overdue: complete action A1'),
                ('meeting', [('opened', {'body': 'executive'}), *ATTENDED], START, 'The executive was quorate')):
            with self.subTest(expected):
                self.assertEqual(make(kind, events).evaluate(at).summary.short, expected)

    def test_the_year_gives_each_date_once(self):
        for on in '2026-11-10', '2026-11-24':
            text = str(AREA.year([make('incident', [*REVIEW, ACTION[-1]])], on))
            self.assertIn('send the rapid review for R1', text)
            self.assertNotRegex(text, r'(2026|verdue): (send|complete)')

    def test_the_year_says_to_notify_only_if_the_criteria_are_met(self):
        undecided = ['authority-aware', ('facts', {'child-seriously-harmed': True})]
        for events, expected in ((NOTIFIABLE, 'notify'), (undecided, 'decide whether to notify'),
                                 ([*undecided, 'criteria-met'], 'notify')):
            text = ' '.join(str(AREA.year([make('incident', events)], '2026-11-10')).split())
            self.assertIn(f'incident: {expected} the national panel for R1', text)


if __name__ == '__main__':
    unittest.main()
