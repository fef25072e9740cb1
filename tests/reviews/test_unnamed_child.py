# SPDX-License-Identifier: LGPL-2.1-or-later
"""Some of an incident's entries give a child's id, and others describe a child without one."""
import re
import unittest

import safeguard

AREA = safeguard.Area.open('salford', now='2026-11-05T12:00')
BOY, GIRL = {'sex': 'Male', 'ethnicity': 'White British'}, {'sex': 'Female', 'ethnicity': 'Indian'}


def describe(*children):
    incident = AREA.create('incident')
    incident.add('authority-aware')
    incident.add('facts', id='f', child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True, in_area=True)
    for number, details in enumerate(children):
        incident.add('incident-details', details, id=f'd{number}')
    return incident


def questions(incident):
    return [item for item in incident.evaluate().checklist
            if item.id.startswith('identify-child') and item.state == 'due']


def list_sexes(incident):
    """What the notification gives for each child."""
    tables = re.findall('<table.*?</table>', incident.document('notification', 'html').decode(), re.S)
    return [re.findall('Male|Female', table) for table in tables if 'Date of birth' in table]


class UnnamedChild(unittest.TestCase):
    def test_the_children_stay_apart_in_either_order(self):
        for children in (BOY, {**GIRL, 'child': 'K27'}), ({**GIRL, 'child': 'K27'}, BOY):
            incident = describe(*children)
            self.assertEqual(list_sexes(incident), [['Male'], ['Female']])
            self.assertEqual([item.urgency for item in questions(incident)], ['next'])

    def test_giving_the_id_makes_them_one(self):
        incident = describe(BOY, {'child': 'A', 'disability': 'None'})
        incident.correct('d0', 'The same child', child='A')
        self.assertEqual((list_sexes(incident), questions(incident)), ([['Male']], []))

    def test_ruling_out_the_first_child_leaves_a_later_ones_work(self):
        for is_first in True, False:
            incident = describe()
            incident.add('notification-sent')
            entries = [{'child_seriously_harmed': False}, {'child': 'B', 'child_seriously_harmed': True}]
            for facts in entries if is_first else reversed(entries):
                incident.add('facts', facts)
            self.assertLessEqual({'further-child/B', 'immediate-action-done/strategy-discussion'},
                                 {item.id for item in incident.evaluate().checklist if item.state == 'due'})

    def test_a_tick_keeps_them_apart(self):
        incident = describe(BOY, {**GIRL, 'child': 'B'})
        self.assertIn(b'Check whether they are about', incident.document('notification', 'html'))
        incident.add('step-done', step=questions(incident)[0].id)
        self.assertNotIn(b'Check whether they are about', incident.document('notification', 'html'))
        self.assertEqual((list_sexes(incident), questions(incident)), ([['Male'], ['Female']], []))

    def test_facts_with_no_id_add_no_third_child(self):
        incident = describe({**BOY, 'child': 'A'}, {**GIRL, 'child': 'B'})
        self.assertEqual((list_sexes(incident), questions(incident)), ([['Male'], ['Female']], []))

    def test_harm_with_no_id_is_questioned_once_facts_have_one(self):
        incident = describe()
        incident.add('facts', child='A', child_died=True)
        self.assertEqual([item.started_by for item in questions(incident)], ['f'])
        incident.correct('f', 'The same child', child='A')
        self.assertEqual(questions(incident), [])

    def test_an_age_with_no_id_is_not_given_to_a_named_child(self):
        incident = describe({**GIRL, 'child': 'B'})
        incident.add('facts', age=3)
        self.assertEqual((list_sexes(incident), len(questions(incident))), ([[], ['Female']], 1))

    def test_one_child_is_not_questioned(self):
        for details in BOY, {**BOY, 'child': 'A'}:
            incident = describe(details, {'place': 'At home'})
            self.assertEqual((list_sexes(incident), questions(incident)), ([['Male']], []))

    def test_a_girl_and_a_boy_with_no_ids_are_questioned_and_stay_apart(self):
        incident = describe(GIRL, BOY)
        self.assertEqual([item.started_by for item in questions(incident)], ['d1'])
        self.assertEqual(list_sexes(incident), [['Female'], ['Male']])
        incident.add('step-done', step='identify-child')
        self.assertEqual((list_sexes(incident), questions(incident)), ([['Female'], ['Male']], []))

    def test_details_that_fit_either_child_go_to_neither(self):
        incident = describe(GIRL, BOY, {'disability': 'Deaf'})
        incident.add('facts', age=3)
        tables = re.findall('<table.*?</table>', incident.document('notification', 'html').decode(), re.S)
        self.assertEqual([re.findall('Male|Female', table) for table in tables if 'Deaf' in table], [[]])
        self.assertEqual(list_sexes(incident), [['Female'], ['Male']])

    def test_further_details_of_one_child_ask_nothing(self):
        for first, second in ('Female', 'female'), ('F', 'Girl'), ('Not known', 'Male'), ('Boy', ' M '), ('Male', None):
            incident = describe({'sex': first}, {'sex': second} if second else {'ethnicity': 'Indian'})
            self.assertEqual((len(list_sexes(incident)), questions(incident)), (1, []), (first, second))

    def test_correcting_the_sex_asks_nothing(self):
        for children in [GIRL], [GIRL, BOY]:
            incident = describe(*children)
            incident.correct('d0', 'A typo', sex='Male')
            self.assertEqual((len(list_sexes(incident)), questions(incident)), (1, []))

    def test_every_child_has_the_rows_that_one_child_has(self):
        def list_labels(incident):
            tables = re.findall('<table.*?</table>', incident.document('notification', 'html').decode(), re.S)
            return [re.findall('<th[^>]*>(.*?)</th>', table) for table in tables if re.search('Male|Female', table)]

        alone, = list_labels(describe(GIRL))
        for ids in ('A', 'B'), ('A', None), (None, None):
            for with_facts in False, True:
                incident = describe(*[{**child, 'child': name} if name else child
                                      for child, name in zip((GIRL, BOY), ids)])
                if with_facts and ids[0]:
                    incident.correct('f', 'The first child', child=ids[0])
                self.assertEqual(list_labels(incident), [alone, alone], (ids, with_facts))


if __name__ == '__main__':
    unittest.main()
