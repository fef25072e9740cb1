# SPDX-License-Identifier: LGPL-2.1-or-later
"""Follows some of the documents' systems to their end, doing only what the checklist says."""
import unittest

from safeguard import Area

ABUSE = {'abuse_or_neglect_known_or_suspected': True, 'in_area': True}


def list_states(record):
    return {item.id: str(item.state) for item in record.evaluate().checklist}


def list_open(record):
    return [item for item in record.evaluate().checklist if item.state in ('due', 'overdue')]


def follow(record, instead=None, fields=None):
    """Does the first open task until there is none, and returns the ids. `instead` has other events for some."""
    done = []
    while (tasks := list_open(record)) and len(done) < 60:
        task = tasks[0]
        event = (instead or {}).get(task.id, task.act)
        record.add(event, {'step': task.id} if event == 'step-done' else (fields or {}).get(event, {}))
        done.append(task.id)
    return done


def start_process(area, today, process):
    record = Area.open(area, now=today).create('process')
    record.add('opened', process=process)
    return record


class SeriousCaseReview(unittest.TestCase):
    """Stockport's report for 2017/18: "Learning and Improvement Committee" and "Communication Sub Group"."""
    PANEL, PUBLISHED = 'learning-panel-considered', 'local-review-published'

    def start(self, *events, area='stockport', today='2018-03-01'):
        record = Area.open(area, now=today).create('incident')
        record.add('authority-aware')
        record.add('facts', child_died=True, **ABUSE)
        for event in events:
            record.add(event, reason='Agreed')
        return record

    def test_it_goes_to_the_panel_and_is_published(self):
        record = self.start()
        steps = [self.PANEL, 'serious-case-review-decided', 'serious-case-review-completed', self.PUBLISHED]
        self.assertEqual([step for step in follow(record) if step in steps], steps)
        self.assertEqual(record.evaluate().status, 'closed')

    def test_the_panel_can_choose_a_learning_review(self):
        record = self.start()
        done = follow(record, {'serious-case-review-decided': 'learning-review-decided'})
        self.assertLessEqual({'learning-review-completed', 'panel-of-experts-told'}, set(done))
        self.assertFalse({self.PUBLISHED, 'serious-case-review-completed'} & set(done))
        self.assertEqual(record.evaluate().status, 'closed')

    def test_a_learning_review_does_not_end_the_duty_to_notify(self):
        self.assertEqual(list_states(self.start('learning-review-decided'))['ofsted-told'], 'due')

    def test_a_learning_review_does_not_make_an_incident_notifiable(self):
        for events in [], ['authority-aware']:
            record = Area.open('stockport', now='2018-03-01').create('incident')
            record.add('facts', child_died=False, child_seriously_harmed=False, **ABUSE)
            for event in *events, 'learning-review-decided':
                record.add(event)
            done = follow(record)
            self.assertIn('learning-review-completed', done)
            self.assertFalse({'ofsted-told', 'criteria-met'} & set(done), events)
            self.assertEqual(record.evaluate().status, 'closed')

    def test_completing_a_learning_review_does_not_call_off_a_serious_case_review(self):
        record = self.start('ofsted-told', 'serious-case-review-decided', 'learning-review-completed')
        self.assertEqual(list_states(record)['serious-case-review-completed'], 'due')

    def test_a_later_decision_replaces_an_earlier_one(self):
        reviews = {'learning-review-decided': 'learning-review-completed',
                   'serious-case-review-decided': 'serious-case-review-completed'}
        for first, second in list(reviews), reversed(reviews):
            done = follow(self.start('ofsted-told', first, second))
            self.assertEqual([step for step in done if step in reviews.values()], [reviews[second]])

    def test_a_closed_or_withheld_review_is_not_published(self):
        for last in 'review-closed', 'publication-withheld':
            record = self.start('ofsted-told', 'serious-case-review-decided', 'serious-case-review-completed', last)
            self.assertNotIn(list_states(record).get(self.PUBLISHED), ('due', 'overdue', 'later'))
            self.assertFalse({self.PANEL, self.PUBLISHED} & set(follow(record)))
            self.assertEqual(record.evaluate().status, 'closed')

    def test_the_panel_is_only_for_stockports_serious_case_reviews(self):
        for place in {'area': 'leeds'}, {'today': '2018-10-01'}:
            states = list_states(self.start('notification-sent', **place))
            self.assertTrue(states)
            self.assertNotIn(self.PANEL, states)


class Nspcc(unittest.TestCase):
    """Cheshire West's arrangements, section 8."""

    def get_state(self, *events):
        record = Area.open('cheshire-west-and-chester', now='2021-05-10').create('incident')
        record.add('authority-aware')
        record.add('facts', child_seriously_harmed=True, **ABUSE)
        for event in ('notification-sent', 'local-review-decided', 'rapid-review-sent', 'local-review-commissioned',
                      'review-written', *events):
            record.add(event, reason='Agreed')
        return list_states(record).get('published-in-nspcc-repository')

    def test_it_waits_for_publication(self):
        self.assertEqual((self.get_state(), self.get_state('local-review-published')), ('later', 'due'))

    def test_it_ends_with_withholding_or_closure(self):
        for events in ['publication-withheld'], ['local-review-published', 'review-closed']:
            self.assertNotIn(self.get_state(*events), ('due', 'overdue', 'later'))

    def test_a_report_that_is_published_after_all_needs_it(self):
        self.assertEqual(self.get_state('publication-withheld', 'local-review-published'), 'due')


class ChildDeaths(unittest.TestCase):
    def test_the_2010_response_supports_the_family(self):
        record = start_process('stockport', '2010-10-04', 'child-death-review')
        self.assertEqual(follow(record), ['joint-response-begun', 'family-supported', 'panel-reviewed'])
        self.assertEqual(record.evaluate().status, 'closed')

    def test_that_step_reopens_nothing(self):
        record = start_process('stockport', '2010-10-04', 'child-death-review')
        record.add('joint-response-begun')
        record.add('panel-reviewed')
        self.assertEqual((record.evaluate().status, list_open(record)), ('closed', []))

    def test_the_2019_panel_escalates_a_concern(self):
        for has_concern in False, True:
            record = start_process('stockport', '2019-10-07', 'child-death-review')
            done = follow(record, fields={'panel-reviewed': {'safety-concern': has_concern}})
            self.assertEqual((done[0], len(done), record.evaluate().status),
                             ('panel-reviewed', 1 + has_concern, 'closed'))


class TaskGroups(unittest.TestCase):
    """Cheshire West's arrangements, section 4.8."""

    def start(self, completion):
        record = Area.open('cheshire-west-and-chester', now='2019-12-10').create('process')
        record.add('opened', at='2019-10-01', process='task-and-finish')
        record.add('team-appointed', at='2019-10-01', lead='police')
        record.add('brief-produced', at='2019-10-01', objective='A protocol', completion=completion)
        record.add('process-agreed', at='2019-10-07')
        return record

    def test_sign_off_is_due_on_the_date_for_completion(self):
        for text, expected in (('2019-12-02', ('overdue', '2019-12-02')), ('31/01/2020', ('due', '2020-01-31')),
                               ('By the spring', ('due', 'None')), ('6 weeks', ('due', 'None'))):
            record = self.start(text)
            self.assertEqual([(str(item.state), str(item.due)[:10]) for item in list_open(record)], [expected], text)
            self.assertEqual(follow(record)[0], 'work-signed-off')
            self.assertEqual(record.evaluate().status, 'closed')


class PrivateFostering(unittest.TestCase):
    """SI 2005/1533, regulations 7 and 8."""

    def test_each_visit_has_advice_on_suitability_and_the_report(self):
        record = Area.open('leeds', now='2026-12-07T11:00').create('concern')
        record.add('facts', record_keeper='social-worker', age=13)
        for event, visit in (('private-fostering-notified', 'private-fostering-visit'),
                             ('private-fostering-visited', 'private-fostering-visit-in-the-first-year'),
                             ('private-fostering-a-year-old', 'private-fostering-visit-later')):
            record.add(event)
            advice = {item.id.split('@')[0]: str(item.basis)
                      for item in record.evaluate().checklist if item.state == 'advice'}
            self.assertEqual([advice.get(f'{visit}/{name}') for name in ('suitability', 'report')],
                             ['law', 'law'], visit)


class WhoseRule(unittest.TestCase):
    def list_bases(self, *setting):
        return {str(item.basis) for item in start_process(*setting).evaluate().checklist
                if item.state in ('due', 'later')}

    def test_stockport_only_plans_operation_encompass(self):
        self.assertEqual(self.list_bases('stockport', '2018-03-01', 'encompass'), {'model'})

    def test_salford_describes_the_whole_listening_loop(self):
        self.assertEqual(self.list_bases('salford', '2022-10-03', 'feedback'), {'local'})

    def test_stockport_carries_forward_only_an_underspend(self):
        fund = Area.open('stockport', now='2020-03-31').create('fund')
        fund.add('spent', heading='training', pounds=500)
        self.assertIn('any underspend', fund.evaluate().summary.rule)


if __name__ == '__main__':
    unittest.main()
