# SPDX-License-Identifier: LGPL-2.1-or-later
"""When each duty from a council's tables applies, and when it does not. The judgements are model-labelled."""
import unittest
from datetime import timedelta

from council import KEY, TODAY, Child, Council, leave_care

CONTACT, PATHWAY, BASIS = 'care-leaver-contact', 'pathway-plan-review', 'confirm-legal-basis'


def leaver(age, eligibility='Former Relevant', in_touch='YES', contact=100, review=200, closed=None):
    return leave_care(age, closed).allocate(300).add('care_leavers', eligibility, in_touch, contact, review)


def in_care(status='V2', place='U6', has_plan=True):
    return Child(15).assess(260).care(200, status, place=place).look_after(200, has_plan=has_plan)


def on_breaks(*visits):
    child = Child().assess(460).allocate(460).care(400, 'V4').add('cla_care_plan', 401, None)
    for day in 330, 170, 20:
        child.add('cla_reviews', KEY, day, 'N')
    for day in visits:
        child.add('cla_visits', KEY, day, 'Y')
    return child


def protected(status='L1', status_end=None):
    return Child().assess(260).allocate(260).care(200, status, status_end=status_end).look_after(200)


def without_care(end=None):
    return Child().refer(12).allocate(12).add('legal_status', 12, end, 'L1')


LATE_LEAVER = {CONTACT: 'overdue', PATHWAY: 'overdue'}
CHILDREN = {
    'leaver-in-time': (leaver(19, contact=55, review=175), {}),
    'leaver-late': (leaver(19), LATE_LEAVER),
    'leaver-case-closed': (leaver(19, closed=30), LATE_LEAVER),
    'leaver-closed-in-time': (leaver(19, contact=40, review=60, closed=300), {}),
    'leaver-refusing': (leaver(19, in_touch='REFU'), {PATHWAY: 'overdue'}),
    'leaver-21': (leaver(21.5), {}),
    'leaver-21-closed': (leaver(21.5, closed=30), {}),
    'leaver-qualifying': (leaver(19, 'Qualifying'), {}),
    **{f'leaver-{code}': (leaver(19, in_touch=code), {}) for code in ('DIED', 'RHOM', 'NREQ')},
    'leaver-no-row': (leave_care(19).allocate(300), {}),
    'leaver-referred': (Child(19).refer(100, 'CARE_LEAVER').allocate(100).add(
        'care_leavers', 'Former Relevant', 'YES', 10, 20), {}),
    'breaks-in-time': (on_breaks(330, 170), {}),
    'breaks-late': (on_breaks(330, 190), {'short-break-visit': 'overdue'}),
    'plan-missing': (in_care(has_plan=False).allocate(260), {'care-plan': 'overdue'}),
    'plan-in-proceedings': (in_care('C1', has_plan=False).allocate(260), {'care-plan': 'today'}),
    'plan-in-custody': (in_care('J1', 'R5', has_plan=False).allocate(260), {}),
    'power-and-reviews': (protected(), {BASIS: 'urgent'}),
    'power-ended-alone': (protected(status_end=198), {BASIS: 'urgent'}),
    'power-then-agreement': (protected(status_end=198).add('legal_status', 198, None, 'V2'), {}),
    'power-then-order': (protected('L2').add('legal_status', 188, None, 'C1'), {}),
    'power-without-care': (without_care(), {'ask-about-legal-basis': 'urgent'}),
    'power-ended-without-care': (without_care(5), {}),
    'worker-left': (in_care().allocate(260, 4), {'allocate-worker-in-care': 'today'}),
    'worker-starts-tomorrow': (in_care().allocate(260, 4).allocate(-1), {}),
    'worker-starts-next-week': (in_care().allocate(260, 4).allocate(-7), {'allocate-worker-in-care': 'today'}),
    'conference-overtaken': (in_care('C1').allocate(260).enquire(210, 204), {}),
}


class LimitsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.council = Council(cls).load({name: child for name, (child, _) in CHILDREN.items()})

    def test_each_child(self):
        for name, (_, work) in CHILDREN.items():
            with self.subTest(name):
                self.assertEqual(self.council.list_work(name), work)

    def test_an_overtaken_conference_is_a_data_query(self):
        self.assertIn('conference-overtaken', self.council.list_queried())

    def test_doing_the_work_ends_it_and_nothing_is_gone(self):
        council = Council(type(self)).load({'a': in_care().allocate(260, 4), 'b': leaver(19), 'c': protected()})
        self.assertTrue(all(map(council.list_work, 'abc')))
        council.load({'a': in_care().allocate(260, 4).allocate(0), 'b': leaver(19, contact=0, review=0),
                      'c': protected().add('legal_status', 198, None, 'V2')}, day=TODAY + timedelta(1))
        self.assertEqual({row['Status'] for row in council.rows}, {'not-checked'})

    def test_a_council_can_say_that_it_does_not_record_reviews(self):
        children = {'a': Child().assess(100).allocate(100).care(60)}
        self.assertEqual(Council(type(self)).load(children).list_work('a')['looked-after-first-review'], 'overdue')
        council = Council(type(self)).load(children, '--not-held', 'looked-after-review-held')
        self.assertNotIn('looked-after-first-review', council.list_work('a'))


if __name__ == '__main__':
    unittest.main()
