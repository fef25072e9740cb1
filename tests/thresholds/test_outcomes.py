# SPDX-License-Identifier: LGPL-2.1-or-later
"""A task offers each way in which it can turn out, and bad news changes the advice."""
import os
import pathlib
import subprocess
import tempfile
import unittest

import safeguard

NOW = '2026-12-15T12:00'
AREA = safeguard.Area.open('rutland', now=NOW)


def make(kind, *events, area=AREA):
    record = area.create(kind)
    for day, (event, fields) in enumerate(events, 2):
        record.add(event, {'at': f'2026-11-{day:02}', **fields})
    return record


def offered(record, act):
    """The events that are offered for the same task as `act`."""
    steps = record.evaluate().next_steps
    task = next(step.checklist_id for step in steps if step.act == act)
    return {step.act for step in steps if task and step.checklist_id == task}


AUDIT = ('opened', {'under': 'section-175'}), ('return-requested', {'agencies': ['Oak', 'Elm'], 'due': '2026-11-20'})


class Outcomes(unittest.TestCase):
    def test_each_kind_of_record_offers_them(self):
        for kind, events, acts in (
            ('concern', [('facts', {'record-keeper': 'teacher', 'abuse': True}), ('referral-sent', {})],
             ['referral-decided', 'no-further-action']),
            ('audit', AUDIT, ['return-received', 'reminder-sent', 'excused']),
            ('incident', [('notification-sent', {}), ('information-requested', {'agencies': ['police']})],
             ['information-received', 'reminder-sent']),
            ('dispute', [('raised', {'parties': ['school', 'local-authority']})], ['resolved', 'escalated']),
            ('process', [('opened', {'process': 'information-request'}), ('request-sent', {})],
             ['information-provided', 'reminder-sent', 'request-refused']),
            ('meeting', [('planned', {'body': 'executive', 'date': '2026-12-01'})], ['opened', 'cancelled']),
            ('fund', [('case-submitted', {'heading': 'training', 'pence': 100})], ['decided', 'case-refused']),
            ('fund', [('pledged', {'from': 'police', 'pence': 100}), ('contribution-requested', {'from': 'police'})],
             ['received', 'contribution-requested', 'lapsed']),
            ('risk', [('raised', {'what': 'Vacancies', 'likelihood': 1, 'impact': 1})], ['reviewed', 'closed']),
            ('partnership', [('action-agreed', {'action': 'A1', 'what': 'Book a room'})],
             ['action-completed', 'action-dropped']),
        ):
            with self.subTest(kind):
                self.assertLessEqual(set(acts), offered(make(kind, *events), acts[0]))

    def test_a_shared_step_names_every_task(self):
        record = make('audit', *AUDIT)
        for count in (2, 1):
            result = record.evaluate()
            tasks = {item.id for item in result.checklist if item.state == 'overdue'}
            self.assertEqual(len(tasks), count)
            self.assertEqual({step.act for step in result.next_steps if set(step.checklist_ids) == tasks},
                             {'return-received', 'reminder-sent', 'excused'})
            record.add('excused', agencies=[['Oak', 'Elm'][count - 1]], reason='Closed')

    def write_pack(self, outcomes):
        path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / 'ours.yaml'
        path.write_text('safeguard-pack: 1\nid: ours\noverlays: rutland\nin-force: {from: 2026-01-01}\n'
                        f'task-outcomes: {outcomes}\n')
        return path

    def test_a_pack_replaces_a_list(self):
        path = self.write_pack('{audit: {return-received: [{act: reminder-sent, name: Phoned, list: agencies}]}}')
        record = make('audit', *AUDIT, area=safeguard.Area.open('rutland', packs=path, now=NOW))
        self.assertEqual(offered(record, 'return-received'), {'return-received', 'reminder-sent'})
        self.assertIn('Phoned', [step.name for step in record.evaluate().next_steps])

    def test_a_malformed_list_is_reported_and_loses_no_step(self):
        for text in ('[]', '{audit: 3}', '{audit: {return-received: [{name: Done}, []]}}'):
            path = self.write_pack(text)
            done = subprocess.run([os.environ['SAFEGUARD'], 'policy', 'check', path], capture_output=True, text=True)
            self.assertEqual((done.returncode, 'task-outcomes' in done.stdout + done.stderr), (1, True), text)
            record = make('audit', *AUDIT, area=safeguard.Area.open('rutland', packs=path, now=NOW))
            self.assertIn('return-received', offered(record, 'return-received'))

    def test_the_headline_moves_on_once_a_death_is_notified(self):
        for fact, event in (('looked-after', ''), ('care-leaver-under-25', '-of-care-leaver')):
            facts = {'child-died': True, 'in-area': True, 'abuse-or-neglect-known-or-suspected': False, fact: True}
            record = make('incident', ('authority-aware', {}), ('facts', facts))
            for item in record.evaluate().checklist:
                if item.act == 'immediate-action-done':
                    record.add(item.act, action=item.subject)
            self.assertIn('Ofsted', record.evaluate().summary.headline)
            record.add('secretary-of-state-and-ofsted-notified' + event)
            self.assertNotIn('Ofsted', record.evaluate().summary.headline)


def follow_ups(record):
    return [item for item in record.evaluate().checklist if item.id.startswith('follow-up/') and item.state == 'due']


def early_help(*changes):
    return make('process', ('opened', {'process': 'early-help'}), ('early-help-assessed', {'needs': 'Routines'}),
                ('early-help-planned', {'goals': 'Attend school'}),
                *(('early-help-reviewed', {'change': change}) for change in changes))


class BadNews(unittest.TestCase):
    def test_worse_reviews_leave_one_task_until_it_is_done(self):
        self.assertEqual(follow_ups(early_help('better', 'the-same')), [])
        record = early_help('worse', 'worse', 'better')
        task, = follow_ups(record)
        self.assertEqual((task.urgency, record.evaluate().summary.steps[0].checklist_id), ('today', task.id))
        record.add('step-done', step=task.id)
        self.assertEqual(follow_ups(record), [])
        again = record.add('early-help-reviewed', change='worse')
        self.assertEqual(len(follow_ups(record)), 1)
        record.retract(again, 'Wrong child')
        self.assertEqual(follow_ups(record), [])

    def test_a_task_for_today_outlasts_closure_and_an_earlier_tick(self):
        record = make('process', ('opened', {'process': 'early-help', 'at': '2025-03-03'}),
                      ('early-help-reviewed', {'change': 'worse', 'at': '2025-05-02'}))
        record.add('step-done', step=follow_ups(record)[0].id)
        record.add('early-help-reviewed', change='worse', at='2025-05-01')
        record.add('early-help-ended', outcome='moved')
        self.assertEqual(len(follow_ups(record)), 1)

    def test_risk_must_rise(self):
        for first, second, count in (('low', 'medium', 1), ('medium', 'high', 1), ('medium', 'medium', 0),
                                     ('medium', 'low', 0)):
            record = make('process', ('opened', {'process': 'complex-safeguarding'}),
                          ('risk-assessed', {'risk': first}), ('risk-reviewed', {'risk': second}))
            self.assertEqual(len(follow_ups(record)), count, (first, second))

    def test_a_high_risk_is_reviewed_sooner(self):
        def review():
            item, = (one for one in record.evaluate().checklist if one.act == 'risk-reviewed' and one.state != 'done')
            return str(item.due), item.state

        record = make('process', ('opened', {'process': 'complex-safeguarding', 'at': '2025-03-03'}),
                      ('risk-assessed', {'risk': 'high', 'at': '2025-03-03'}))
        self.assertEqual(review(), ('2025-03-17', 'due'))
        for at, risk, due in ('03-17', 'low', '04-28'), ('03-10', 'high', '04-28'), ('04-01', 'high', '04-15'):
            record.add('risk-reviewed', at=f'2025-{at}', risk=risk)
            self.assertEqual(review(), (f'2025-{due}', 'due'))
        record.add('risk-reviewed', at='2025-04-02', risk='high', review_on='2025-04-23')
        self.assertEqual(review(), ('2025-04-23', 'overdue'))

    def test_a_child_who_is_not_seen_twice_running(self):
        for answers, count in (([False], 0), ([False, True, False], 0), ([False, False], 1)):
            record = make('process', ('opened', {'process': 'home-education'}), ('home-education-recorded', {}),
                          *(('home-education-reviewed', {'child-seen': seen}) for seen in answers))
            self.assertEqual(len(follow_ups(record)), count, answers)

    def test_declined_help_is_not_completed(self):
        for answer, outcome, count in (('needs-met', 'completed', 0), ('declined', 'declined', 1)):
            record = early_help()
            record.add('early-help-ended', outcome=answer)
            self.assertEqual(len(follow_ups(record)), count)
            for task in follow_ups(record):
                record.add('step-done', step=task.id)
            self.assertEqual(record.evaluate().status, 'closed')
            self.assertIn(outcome, record.evaluate().summary.headline)


if __name__ == '__main__':
    unittest.main()
