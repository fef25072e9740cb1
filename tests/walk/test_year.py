# SPDX-License-Identifier: LGPL-2.1-or-later
"""The business unit's year agrees with the checklist of each stored record."""
import json
import pathlib
import random
import runpy
import unittest
from datetime import date

import safeguard
import yaml
from history import DAY, LIMITS, OPEN, SETTINGS, door_of
from user import walk

COLUMNS = {'notification': 'notification-sent', 'rapid_review': 'rapid-review-sent',
           'local_review': 'local-review-published'}
MODEL = yaml.safe_load((pathlib.Path(__file__).parents[2] / 'src/packs/models/model-processes.yaml').read_text())
ABOUT_A_CHILD = {name for name, process in MODEL['governance']['procedures'].items() if process.get('about') == 'child'}
ASSUMED = ' (due date assumed)'


def describe_state(item):
    state = 'late' if item.state == 'overdue' else 'due'
    return state + ASSUMED if 'the due date is assumed' in item.to_do_label else state


class Agreement(unittest.TestCase):
    def compare(self, history):
        """Returns the number of deadlines that were compared."""
        year = safeguard.Year(history.stored.encode(), on=str(history.today), door=door_of(history.setting))
        items = [item for item in history.record.evaluate(f'{history.today}T23:59').checklist
                 if item.due and not item.suggested
                 and (item.state in OPEN or item.state == 'later' and item.due >= history.today)]
        # The year goes to many people, so it leaves out the actions of a process about a child.
        is_private = any(event.get('process') in ABOUT_A_CHILD for event in json.loads(history.stored)['events'])
        deadlines = {item.due for item in items if item.due <= history.today + 28 * DAY
                     and not (is_private and item.act == 'action-completed')}
        self.assertEqual({row['due'] for row in year.table('late') if row['place']}, deadlines)
        for row in year.table('incidents'):
            for column, act in COLUMNS.items():
                states = {(item.due, describe_state(item)) for item in items if item.act == act}
                if states or str(row[column]).removesuffix(ASSUMED) in ('due', 'late'):
                    self.assertIn((row[column + '_due'], row[column]), states)
        for row in year.table('disputes'):
            if row['timing'] in ('due', 'late'):
                self.assertIn((row['due'], row['timing'] == 'late'),
                              {(item.due, item.state == 'overdue') for item in items})
        return len(deadlines)

    def test_random_histories(self):
        others = [(kind, SETTINGS[1:10:4]) for kind in ('audit', 'risk', 'process', 'partnership')]
        for kind, settings in (('incident', SETTINGS[1:10:3]), ('dispute', (*SETTINGS[1:10], LIMITS, LIMITS)), *others):
            rng, compared = random.Random(kind), 0
            # A few short walks may have no deadline, so carry on until one does.
            for number, setting in enumerate(settings * 5):
                if compared and number >= len(settings):
                    break
                for history in [history for history in walk(setting, kind, rng) if history.entries][::3]:
                    history = history.later(rng.choice((0, 10, 200)))
                    with self.subTest(str(history)):
                        compared += self.compare(history)
            self.assertGreater(compared, 0, kind)

    def test_every_open_step_is_a_task_in_any_year(self):
        for kind in 'dispute', 'meeting', 'fund', 'audit', 'partnership', 'risk', 'process':
            rng, compared = random.Random(kind), 0
            for setting in SETTINGS[:2] + SETTINGS[6:8]:
                for history in [history for history in walk(setting, kind, rng) if history.entries][::3]:
                    history = history.later(rng.choice((0, 400, 800)))
                    year = safeguard.Year(history.stored.encode(), on=str(history.today), door=door_of(setting))
                    own = [(item.to_do_label.rstrip('.'), item.state)
                           for item in history.record.evaluate(f'{history.today}T23:59').checklist
                           if item.state in OPEN and not (item.act == 'action-completed' and item.subject)]
                    self.assertCountEqual(cells(year.table('tasks'), 'what', 'state'), own, str(history))
                    compared += len(own)
            self.assertGreater(compared, 0, kind)

    def test_a_dispute_is_closed_until_it_is_reopened(self):
        record = safeguard.Area.open('rutland', now='2026-09-10').create('dispute', 'D1')
        record.add('raised', at='2026-06-01', by='school', parties=['school', 'police'])
        record.add('resolved', at='2026-06-03')

        def summary(on):
            return safeguard.Year(record.to_json().encode(), on=on).answer['summary']['headline']

        before = summary('2026-07-01'), summary('2026-09-01')
        record.add('raised', at='2026-09-01', by='school', parties=['school', 'police'])
        self.assertEqual(summary('2026-07-01'), before[0])
        self.assertNotEqual(summary('2026-09-01'), before[1])

    def test_an_overdue_immediate_action_leads_without_its_words(self):
        record = safeguard.Area.open('rutland', now='2026-06-10').create('incident', 'R1')
        record.add('authority-aware', at='2026-06-01')
        record.add('notification-sent', at='2026-06-02')
        record.add('immediate-action-determined', at='2026-06-02', action='Visit the sibling', due='2026-06-03')
        year = safeguard.Year(record.to_json().encode(), on='2026-06-10')
        self.assertIn('3 Jun 2026', year.answer['summary']['headline'])
        self.assertNotIn('sibling', str(list(year.table('late'))))


def cells(table, *columns):
    return [tuple(row[column] for column in columns) for row in table]


class Records(unittest.TestCase):
    example = runpy.run_path(str(pathlib.Path(__file__).parents[2] / 'examples/stockport/year.py'))
    area = safeguard.Area.open('rutland', now='2026-09-10')

    def meeting(self, id='M1', at='2026-06-01'):
        record = self.area.create('meeting', id)
        record.add('opened', at=at, body='executive')
        record.add('attended', at=at, person='p1', agency='health')
        record.add('action-agreed', at=at, action='A1', what='Write the plan', owner='police', due='2026-07-01')
        return record

    def test_an_earlier_date_does_not_see_later_events(self):
        record = self.meeting()
        record.add('action-changed', at='2026-07-10', action='A1', due='2026-08-01', owner='health')
        record.add('action-completed', at='2026-08-03', action='A1')
        record.add('action-moderated', at='2026-08-05', action='A1', outcome='returned')
        record.add('action-dropped', at='2026-08-10', action='A1', reason='Replaced')
        year = self.area.year([record])
        days_late = {'05-31': [], '07-05': [4], '07-10': [None], '08-03': [], '08-06': [5], '08-10': []}
        for on, late in days_late.items():
            self.assertEqual([row['days_late'] for row in year.table('actions', on=f'2026-{on}')], late, on)
        self.assertEqual(cells(year.table('late', on='2026-07-05', owner='police'), 'ref'), [('M1/A1',)])
        self.assertEqual(cells(self.area.report([record]).table('action_rows'), 'done', 'no_longer_needed'), [(0, 1)])

    def test_each_action_counts_once(self):
        sheet = b'Ref,Action,Owner,Due\nA1,Write the plan,Police,1 July 2026\nA2,Book a room,Police,1 July 2026\n'
        year = self.area.year([self.meeting(), self.meeting(), self.meeting('M2', '2026-06-08'), sheet])
        self.assertEqual(year.answer['actions']['late_by_owner'], {'Police': ['A2', 'M1/A1', 'M2/A1']})

    def test_a_shared_action_is_listed_under_each_owner(self):
        record = self.meeting()
        record.add('action-changed', at='2026-06-02', action='A1', owner='police; health')
        self.assertEqual(self.area.year([record]).answer['actions']['late_by_owner'],
                         {'Police': ['M1/A1'], 'Health partner': ['M1/A1']})

    def test_apologies_count(self):
        record = self.meeting()
        record.add('apologies', at='2026-06-01', agency='police')
        self.assertIn(('Police', 0, 1), cells(self.area.year([record]).table('attendance'),
                                              'agency', 'present', 'apologies'))

    def test_a_meeting_that_was_held_is_no_longer_due(self):
        area = self.example['open_two_councils'](date(2026, 6, 20)).area
        for held, due in (('2026-03-31', date(2026, 6, 30)), ('2026-04-01', date(2026, 9, 30))):
            duties = area.year([self.meeting(at=held)]).table('duties')
            self.assertIn(('Meeting of the executive', due), cells(duties, 'duty', 'due'))

    def test_empty_records_add_nothing(self):
        kinds = 'concern', 'incident', 'dispute', 'meeting', 'fund', 'audit', 'risk', 'process', 'partnership'
        year = self.area.year([self.meeting(), *map(self.area.create, kinds)])
        self.assertEqual([row['ref'] for row in year.table('late') if row['place']], ['M1/A1'])

    def test_no_records_is_not_a_fault_in_a_workbook(self):
        for make in self.area.year, self.area.report:
            for records in [], [self.area.create('concern')]:
                with self.assertRaises(safeguard.Error) as caught:
                    make(records)
                self.assertEqual(caught.exception.code, 'wrong-value')
                self.assertIn('record', caught.exception.remedy)

    def test_urgent_steps_need_no_date(self):
        death, risk = self.area.create('process', 'C1'), self.area.create('risk', 'K1')
        death.add('opened', process='child-death-review')
        death.add('joint-response-begun')
        death.add('abuse-suspected')
        risk.add('raised', score=20)
        notices = {'Processes with a step to do now: C1.', 'Risks not yet escalated: K1.'}
        self.assertLessEqual(notices, set(self.area.year([death, risk]).answer['summary']['notices']))
        self.assertIn('needs attention', self.area.year([death]).answer['summary']['headline'])
        summary = self.area.year([risk]).answer['summary']
        self.assertIn('K1 (20, suggested limit 11)', str(summary['notices']))
        self.assertNotRegex(str(summary), 'no score|no actions')
        death.add('partners-informed')
        risk.add('escalated')
        self.assertFalse(notices & set(self.area.year([death, risk]).answer['summary']['notices']))

    def test_a_process_shows_danger_but_not_its_words(self):
        record = self.area.create('process', 'L1')
        record.add('opened', at='2026-09-10', process='allegation', about='The child is not breathing')
        record.add('action-agreed', at='2026-09-10', action='A1', what='Visit the sibling', due='2026-09-11')
        year = self.area.year([record])
        self.assertEqual(len(year.answer['overview']['dangers']), 1)
        self.assertNotRegex(str(year.answer) + self.area.report([record]).to_html(), 'sibling|breathing')

    def test_a_table_with_only_suppressed_figures_is_left_out(self):
        record = self.area.create('dispute', 'D1')
        record.add('raised', at='2026-06-01', by='school', parties=['school', 'police'])
        record.add('resolved', at='2026-06-03')
        report = self.area.report([record])
        self.assertEqual(cells(report.table('disputes'), 'number'), [(1,), (1,)])
        self.assertNotIn('disputes', report.to_csv())
        self.assertNotIn('Disputes raised', report.to_html())
        self.assertIn('The figures in “Disputes between agencies” are not published', report.to_html())

    def test_the_example_year(self):
        example = self.example
        for one, n_partners in ((example['open_stockport'](), 3), (example['open_two_councils'](date(2027, 3, 31)), 4)):
            with self.subTest(one.area.id):
                records = one.run()
                year, report = one.area.year(records), one.area.report(records)
                self.assertEqual(year.answer['partnership'], one.rules.name)
                self.assertEqual(year.answer['actions']['late_days'], {'R1/A1': 56})
                # Stockport's document has no quorum and no votes.
                self.assertEqual(cells(year.table('meetings'), 'quorate'),
                                 [('yes' if n_partners == 4 else 'undecided',)] * 4)
                self.assertEqual(cells(year.table('decisions'), 'vote'),
                                 [('carried' if n_partners == 4 else 'agreed',), ('agreed',)])
                self.assertEqual(cells(year.table('risks'), 'ref', 'score'), [('K1', 16)])
                self.assertEqual(cells(year.table('audits'), 'asked', 'state'),
                                 [(n_partners, 'late'), (None, 'reported')])
                self.assertLessEqual({'R1/A1', 'S1', 'K1'}, {row['ref'] for row in year.table('agenda')})
                self.assertEqual(cells(report.table('contributions'), 'agreed', 'paid')[-1],
                                 (n_partners * 2_000_000, (n_partners - 1) * 2_000_000))
                self.assertIn(('Review', 1), cells(report.table('actions_by_source'), 'source', 'raised'))
                self.assertIn(one.rules.name, report.to_html())


if __name__ == '__main__':
    unittest.main()
