# SPDX-License-Identifier: LGPL-2.1-or-later
"""A worrying answer in a process or a subgroup's report gets a task or a notice."""
import itertools
import json
import unittest

import safeguard

TODAY = safeguard.Area.open('rutland', now='2026-09-07T12:00')
STOCKPORT_2010 = safeguard.Area.open('stockport', now='2011-01-05T12:00')
STOCKPORT_2017 = safeguard.Area.open('stockport', now='2018-02-05T12:00')
STOCKPORT_2019 = safeguard.Area.open('stockport', now='2019-10-07T12:00')
PANEL_FINDINGS = ('needs-review', 'public-health-concern', 'safety-concern')


def start(area, process, *events, at=None):
    record = area.create('process')
    record.add('opened', process=process, at=at)
    for event in events:
        record.add(event, at=at)
    return record


def list_open(record, day=None):
    return [item for item in record.evaluate(day).checklist if item.state in ('due', 'overdue')]


def list_follow_ups(record):
    return {item.id.split('/')[1].split('@')[0]: item for item in list_open(record) if item.id.startswith('follow-up/')}


class ChildDeathPanel(unittest.TestCase):
    def review(self, findings):
        record = start(STOCKPORT_2010, 'child-death-review', 'joint-response-begun', 'family-supported',
                       at='2010-10-04')
        record.add('panel-reviewed', {name: name in findings for name in PANEL_FINDINGS})
        return record

    def test_each_finding_has_a_task_until_it_is_done(self):
        for findings in [(name,) for name in PANEL_FINDINGS] + [PANEL_FINDINGS]:
            with self.subTest(findings):
                record = self.review(findings)
                self.assertEqual(set(list_follow_ups(record)), set(findings))
                self.assertEqual(len(list_open(record, '2011-03-01')), len(findings))
                for item in list_open(record):
                    self.assertNotEqual(record.evaluate().status, 'closed')
                    record.add('step-done', step=item.id)
                self.assertEqual((record.evaluate().status, list_open(record)), ('closed', []))

    def test_a_death_with_no_finding_closes(self):
        record = self.review(())
        self.assertEqual((record.evaluate().status, list_open(record)), ('closed', []))

    def test_retracting_the_review_removes_its_task(self):
        record = self.review(['needs-review'])
        record.retract('e4', 'It was about another child.')
        self.assertEqual([item.act for item in list_open(record)], ['panel-reviewed'])


class Processes(unittest.TestCase):
    def test_only_the_worrying_answer_starts_a_task(self):
        rows = [
            ((STOCKPORT_2017, STOCKPORT_2019), 'early-help', 'early-help-assessed', 'family-agrees', 'no', 'yes'),
            ((STOCKPORT_2017, STOCKPORT_2019), 'early-help', 'early-help-ended', 'outcome', 'declined', 'needs-met'),
            ((STOCKPORT_2017,), 'channel', 'channel-closed', 'outcome', 'consent-refused', 'support-completed'),
            ((STOCKPORT_2017,), 'transition', 'transition-completed', 'outcome', 'support-declined', 'adult-services'),
            ((STOCKPORT_2017,), 'home-education', 'home-education-recorded', 'known-to-social-care', 'yes', 'no'),
        ]
        for areas, process, event, field, worrying, harmless in rows:
            for area, answer in itertools.product((TODAY, *areas), (worrying, harmless)):
                with self.subTest(event=event, answer=answer):
                    record = start(area, process)
                    record.add(event, {field: answer} | ({'needs': 'Routines'} if field == 'family-agrees' else {}))
                    self.assertEqual(list(list_follow_ups(record)), [field] if answer == worrying else [])

    def test_a_harm_with_its_own_duties_is_for_today_even_at_low_risk(self):
        harms = 'modern-slavery', 'forced-marriage', 'female-genital-mutilation', 'radicalisation'
        for area, harm in itertools.product((TODAY, STOCKPORT_2017), harms):
            with self.subTest(harm):
                record = start(area, 'complex-safeguarding', 'social-care-informed')
                record.add('risk-assessed', risk='low', concerns=['going-missing', harm])
                self.assertEqual(list_follow_ups(record)['concerns'].urgency, 'today')

    def test_other_concerns_add_no_task(self):
        for fields in {}, {'concerns': ['going-missing', 'sexual-exploitation']}:
            record = start(TODAY, 'complex-safeguarding', 'social-care-informed')
            record.add('risk-assessed', fields, risk='low')
            self.assertEqual(list_follow_ups(record), {})


class WorkPlans(unittest.TestCase):
    def count_notices(self, record, group, day=None):
        """Counts only the notices that the same record would not have if nobody had answered `on-track`."""
        stored = json.loads(record.to_json())
        for event in stored['events']:
            event.pop('on-track', None)
        area = STOCKPORT_2019 if stored['area'] == 'stockport' else TODAY
        others = area.load(json.dumps(stored)).evaluate(day).summary.notices
        return sum(group in notice and notice not in others for notice in record.evaluate(day).summary.notices)

    def test_the_notice_lasts_until_that_group_is_on_track(self):
        record = TODAY.create('partnership')
        record.add('opened')
        for group, answer, count in (('Training', 'no', 1), ('Training', 'no', 1), ('Audit', 'yes', 1),
                                     ('Training', None, 1), ('training', 'yes', 0)):
            record.add('subgroup-reported', {'on-track': answer} if answer else {}, group=group, progress='Two met')
            self.assertEqual(self.count_notices(record, 'Training'), count)

    def test_only_a_stored_answer_that_can_be_read_replaces_a_no(self):
        for answers, count in ((['n'], 1), (['No'], 1), (['y'], 0), ([False, 'y'], 0), ([False, 'unknown'], 1)):
            events = [{'id': f'e{day}', 'type': 'subgroup-reported', 'at': f'2026-09-0{day}', 'group': 'Training',
                       'progress': 'Two met', 'on-track': answer} for day, answer in enumerate(answers, 1)]
            record = TODAY.load(json.dumps({'safeguard-record': 1, 'kind': 'partnership', 'id': 'p-1',
                                            'area': 'rutland', 'events': events}))
            self.assertEqual(self.count_notices(record, 'Training'), count, answers)

    def test_the_notice_names_a_listed_group_for_a_year(self):
        record = STOCKPORT_2019.create('partnership')
        record.add('opened')
        record.add('subgroup-reported', group='quality-assurance', progress='One audit', on_track=False)
        self.assertEqual([self.count_notices(record, 'Quality Assurance and Scrutiny Partnership', day)
                          for day in ('2020-10-06', '2020-10-07')], [1, 0])


if __name__ == '__main__':
    unittest.main()
