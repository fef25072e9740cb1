# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that a worrying answer and a harmless one get different guidance, in a state where people would enter them.

test_reasons.py passes a field that matters in any state. These must matter in this one. They are model-labelled."""
import re
import unittest

from filling import parse, shift
from guidance import read_guidance
from routes import COUNCIL, SCHOOL
from safeguard import Area
from situations import CARE, THREE

TODAY = 'rutland', '2026-09-07'
IN_2010, IN_2018, IN_2019 = (('stockport', day) for day in ('2010-10-04', '2018-02-05', '2019-10-07'))
ON_PLAN = (f'{COUNCIL} neglect; referral-received; referral-decided; strategy-discussion; child-seen alone; '
           '@5 section-47-enquiry-completed conference; assessment-completed; @14 initial-conference-held plan; '
           '@21 core-group-held')
UNBORN_ON_PLAN = ON_PLAN.replace('age=9', 'unborn-child').replace(' child-seen alone;', '')
HARMED = 'authority-aware; facts child-seriously-harmed abuse in-area'
UNHURT = 'authority-aware; facts child-died=no child-seriously-harmed=no abuse in-area'
SENT = (f'{HARMED}; @1 partners-aware; notification-sent; @8 rapid-review-convened; local-review-decided; '
        'rapid-review-sent')
NEW_FACTS = ('happened-again', 'death-sudden-unexplained', 'death-external-cause', 'death-in-custody',
             'death-possibly-unnatural', 'abuse-possible-cause-of-death')
ALL_FOR = '; '.join(f'partners-for-notifying by={by}' for by in ('police', 'health', 'local-authority'))
# Each has the kind, the place, the entries, the worrying and harmless answers that replace "$", and the day to look.
# "@N" moves to day N.
STORIES = [
    ('concern', TODAY, f'{SCHOOL} additional-need; early-help-began; @20 $', 'abuse-suspected', '', 20),
    *(('concern', TODAY, f'{ON_PLAN}; @25 $', f'facts {fact}', '', 25) for fact in NEW_FACTS),
    ('concern', TODAY, f'{UNBORN_ON_PLAN}; @25 $', 'facts unattended-stillbirth', '', 25),
    ('concern', TODAY, f'{SCHOOL} neglect; referral-details consent=$', 'not-safe', 'given', 0),
    ('concern', TODAY, f'{CARE} placement-type=other; @3 looked-after-child-visited alone=$; '
     '@15 looked-after-review-held; initial-health-assessment-completed; @40 looked-after-child-visited alone=$',
     'no', 'yes', 79),
    ('concern', TODAY, f'{COUNCIL}; private-fostering-notified; @3 private-fostering-visited alone=$; '
     '@40 private-fostering-visited alone=$', 'no', 'yes', 79),
    ('incident', TODAY, f'{UNHURT}; $', ALL_FOR, '', 1),
    ('incident', TODAY, f'{HARMED}; partners-for-notifying by=police; $',
     'partners-against-notifying by=local-authority', '', 1),
    ('incident', TODAY, f'{SENT}; @30 $', 'national-review-decided', '', 31),
    ('dispute', TODAY, 'raised by=police parties=police,local-authority kind=between-practitioners; @1 escalated; '
     'escalated; escalated; $', 'partners-split', '', 20),
    *(('dispute', place, 'raised by=police parties=police,local-authority; @1 $', 'partners-split', '', 2)
      for place in (IN_2010, IN_2018, IN_2019)),
    ('meeting', TODAY, f'opened body=executive; {THREE}; $; '
     'vote decision=decision item=Contract local-authority health police',
     "interest-declared person=P1 what='Her trust is a bidder' item=Contract stood-aside=no", '', 0),
    ('partnership', TODAY, "opened; subgroup-reported group=Training progress='Two courses ran' on-track=$",
     'no', 'yes', 1),
    ('fund', IN_2010, 'case-submitted heading=projects-and-developments pence=500000; '
     'tested case=e1 test=improves-outcomes reason=Seen answer=$', 'no', 'yes', 1),
    *(('process', IN_2010, f'opened process=child-death-review; @100 panel-reviewed {field}=$', 'yes', 'no', 101)
      for field in ('needs-review', 'safety-concern', 'public-health-concern')),
    ('process', IN_2019, 'opened process=early-help; early-help-assessed needs=Routines family-agrees=$',
     'no', 'yes', 1),
    ('process', IN_2018, 'opened process=channel; prevent-referral-made; channel-panel-held; channel-closed outcome=$',
     'consent-refused', 'support-completed', 1),
    ('process', IN_2018, 'opened process=transition; transition-plan-begun; transition-completed outcome=$',
     'support-declined', 'adult-services', 1),
    ('process', TODAY, 'opened process=home-education; home-education-recorded known-to-social-care=$', 'yes', 'no', 1),
    ('process', TODAY, 'opened process=complex-safeguarding; social-care-informed; '
     'risk-assessed risk=medium concerns=$', 'female-genital-mutilation', 'going-missing', 1),
]


def follow(kind, place, entries, last_day):
    """Returns the guidance, and any notice that an entry has no effect, which is enough."""
    council, first_day = place
    record, day = Area.open(council, now=shift(first_day, last_day) + 'T15:00').create(kind), first_day
    for entry in entries.split('; '):
        days, text = re.fullmatch(r'(?:@(\d+) ?)?(.*)', entry).groups()
        day = shift(first_day, int(days)) if days else day
        if text:
            record.add(*parse(text, first_day), at=day)
    result = record.evaluate()
    return read_guidance(result), {notice for notice in result.summary.notices if 'no effect' in notice}


class Stories(unittest.TestCase):
    def test_a_worrying_answer_changes_the_guidance(self):
        for kind, place, entries, worrying, harmless, last_day in STORIES:
            with self.subTest(kind=kind, entry=entries.rpartition('; ')[2].replace('$', worrying)):
                first, second = (follow(kind, place, entries.replace('$', answer), last_day)
                                 for answer in (worrying, harmless))
                self.assertTrue(first != second, 'Both answers get the same guidance.')


if __name__ == '__main__':
    unittest.main()
