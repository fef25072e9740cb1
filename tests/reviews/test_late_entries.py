# SPDX-License-Identifier: LGPL-2.1-or-later
"""Entries that come late: under rules that have ended, after closure, or in reply to the national panel."""
import csv
import os
import pathlib
import subprocess
import tempfile
import unittest
from datetime import date

import safeguard

OVERLAY = '''safeguard-pack: 1
id: our-2025
overlays: rutland
title: Our arrangements
in-force: {from: 2025-04-01, to: 2026-03-31}
timescales:
  add:
    voice-report:
      {name: Report on the voice of the child, repeats: {times: 1, per: quarter}, starts: arrangements-in-force,
       met-by: voice-reported, holder: safeguarding-partners}
'''
NOW = '2026-06-01'


def said(record):
    result = record.evaluate()
    return ' '.join([str(result.summary), *(finding.message for finding in result.findings)])


def states(record, name):
    return [item.state for item in record.evaluate().checklist if item.id.split('@')[0] == name]


def incident(*events):
    """Each event is a type, a day and month in 2025, and any fields."""
    record = safeguard.Area.open('leeds', now='2025-03-21').create('incident')
    record.add('authority-aware', at='2025-01-06')
    record.add('facts', at='2025-01-06', child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True,
               in_area=True)
    for action in 'other-children', 'strategy-discussion':
        record.add('immediate-action-done', action=action, at='2025-01-06')
    record.add('notification-sent', at='2025-01-07')
    for event in events:
        kind, day, *fields = event.split()
        record.add(kind, dict(field.split('=') for field in fields), at=f'2025-{day}')
    return record


SENT = 'rapid-review-convened 01-20', 'no-review-decided 01-20', 'rapid-review-sent 01-22'
ASKED = *SENT, 'panel-answered 02-10 outcome=more-information'
MORE = 'more-information-sent'


class Backdated(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def run_command(self, *words, status=0):
        done = subprocess.run([os.environ['SAFEGUARD'], *words], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, status, done.stderr)
        self.assertNotRegex(' '.join(done.stdout.split()), 'needs correcting|Correct the entry|until you correct')
        return done.stdout

    def list_steps(self, name, day, *options):
        text = self.run_command('show', name, '--at', day, '--checklist', '--csv', *options)
        return list(csv.DictReader(text.lstrip('\ufeff').splitlines()))

    def test_a_duty_can_be_entered_after_its_overlay_ends(self):
        (self.folder / 'ours.yaml').write_text(OVERLAY)
        packs = '--packs', 'ours.yaml'
        self.run_command('new', 'partnership', 'p.json', '--area', 'rutland', *packs)
        self.run_command('add', 'p.json', 'opened', 'at=2025-04-01', *packs)
        self.run_command('add', 'p.json', 'duty-done', 'duty=voice-report', 'at=2026-03-20', *packs)
        self.assertIn('2026-03-20', [row['Done'] for row in self.list_steps('p.json', '2026-03-21', *packs)])
        self.run_command('add', 'p.json', 'duty-done', 'duty=voice-report', 'at=2026-04-20', *packs, status=1)

    def test_each_duty_of_each_stockport_document(self):
        for opened, day in ('2011-04-01', '2011-06-01'), ('2017-09-01', '2017-09-04'), ('2020-01-06', '2020-01-08'):
            name = f'{day}.json'
            self.run_command('new', 'partnership', name, '--area', 'stockport')
            self.run_command('add', name, 'opened', f'at={opened}')
            duties = {row['About'] for row in self.list_steps(name, day)
                      if row['Event type'] == 'duty-done' and row['Status'] == 'due'}
            self.assertGreater(len(duties), 3)
            for duty in sorted(duties):
                self.run_command('add', name, 'duty-done', f'duty={duty}', f'at={day}')
            self.assertLessEqual(duties, {row['About'] for row in self.list_steps(name, day) if row['Done'] == day})

    def test_a_lay_member_is_tested_under_the_rules_of_2010(self):
        record = safeguard.Area.open('stockport', now=NOW).create('partnership')
        entry = record.add('appointed', post='lay-member', person='A', keeps_confidences=False, at='2011-06-01')
        self.assertIn(f'review-appointment@{entry}', [item.id for item in record.evaluate('2011-06-02').checklist])
        record.correct(entry, 'Typo', keeps_confidences=True)
        self.assertNotIn(f'review-appointment@{entry}', [item.id for item in record.evaluate('2011-06-02').checklist])
        self.assertNotIn('correct', said(record))
        with self.assertRaises(safeguard.Error):
            record.add('appointed', post='lay-member', person='B', keeps_confidences=True, at='2025-06-02')

    def test_an_old_event_of_a_concern_counts_on_its_date(self):
        record = safeguard.Area.open('stockport', now=NOW).create('concern')
        record.add('referral-received', at='2011-05-03')
        entry = record.add('initial-assessment-completed', at='2011-05-09')
        self.assertIn(date(2011, 5, 9), [item.done for item in record.evaluate('2011-05-10').checklist])
        self.assertIn(f'Entry {entry} counts only under the rules of its own date', said(record))
        self.assertNotIn('correct', said(record))

    def test_an_old_sign_of_harm_is_not_ignored_today(self):
        sign = 'high-risk-of-sexual-exploitation'
        for kind, fields in (sign, {}), ('facts', {sign: True}):
            record = safeguard.Area.open('stockport', now=NOW).create('concern')
            record.add(kind, fields, at='2017-10-02')
            self.assertEqual(record.evaluate().summary.action, record.evaluate('2017-10-02').summary.action)
            self.assertNotIn('orrect the entry', said(record))


class NationalPanel(unittest.TestCase):
    def test_a_step_needs_no_suffix(self):
        for events, step in ((*SENT, 'local-review-decided 02-10'), 'tell-panel'), (ASKED, MORE):
            record = incident(*events, f'step-done 02-11 step={step}')
            self.assertEqual(states(record, step), ['done'])
            self.assertNotIn('no effect', said(record))

    def test_it_never_clears_a_later_step(self):
        tick = 'step-done 02-11 step=tell-panel'
        changes = *SENT, 'local-review-decided 02-10', tick, 'no-review-decided 02-11'
        self.assertEqual(states(incident(*changes), 'tell-panel'), ['done', 'due'])
        self.assertEqual(states(incident(*changes, tick), 'tell-panel'), ['done', 'done'])
        early = incident(*SENT, tick, 'local-review-decided 02-10')
        self.assertEqual(states(early, 'tell-panel'), ['due'])
        self.assertIn('no effect', said(early))

    def test_more_information_takes_a_date_that_a_later_request_does_not_inherit(self):
        def list_open(record):
            return [(item.state, item.due) for item in record.evaluate().checklist
                    if item.id.startswith(MORE) and item.state in ('due', 'overdue')]

        moved = f'redated 02-11 step={MORE} reason=Agreed due=2025-03-'
        self.assertEqual(list_open(incident(*ASKED, moved + '28')), [('due', date(2025, 3, 28))])
        self.assertNotIn('no effect', said(incident(*ASKED, moved + '28')))
        self.assertEqual(list_open(incident(*ASKED, moved + '10')), [('overdue', date(2025, 3, 10))])
        self.assertEqual(list_open(incident(*ASKED, moved + '28', 'panel-answered 03-03 outcome=more-information')),
                         [('due', None)])
        self.assertNotIn('no effect', said(incident(*ASKED, moved + '28', f'step-done 03-03 step={MORE}')))

    def test_the_notice_mentions_the_panel_unless_someone_is_named(self):
        for events, step in (ASKED, MORE), ((), 'rapid-review-sent'):
            moved = f'redated 02-11 step={step} reason=Agreed due=2025-03-28'
            self.assertIn('by=panel', said(incident(*events, moved)))
            self.assertNotIn('by=panel', said(incident(*events, moved + ' by=panel')))

    def test_no_other_step_moves(self):
        record = incident(*SENT, 'local-review-decided 02-10', 'redated 02-11 step=tell-panel reason=A due=2025-03-28')
        self.assertIn('no effect', said(record))


class Endings(unittest.TestCase):
    def test_signing_off_ends_setting_up(self):
        decided = 'rapid-review-convened 01-20', 'local-review-decided 01-20', 'rapid-review-sent 01-22'
        for day, state in ('03-20', 'not-recorded'), ('01-15', 'due'):
            record = incident(*decided, f'local-review-signed-off {day}')
            for step in 'local-review-commissioned', 'reviewer-checked':
                self.assertEqual(states(record, step), [state])

    def test_signing_off_does_not_suggest_closing_before_publication(self):
        record = incident('rapid-review-convened 01-20', 'local-review-decided 01-20', 'rapid-review-sent 01-22',
                          'panel-answered 02-10 outcome=agrees', 'step-done 02-11 step=local-review-announced',
                          'local-review-signed-off 03-20')
        self.assertEqual((states(record, 'review-written'), states(record, 'review-closed')), (['due'], ['later']))

    def test_a_closed_incident_cites_the_act_that_closed_it(self):
        ruled_out = 'facts 01-15 abuse-or-neglect-known-or-suspected=no', 'criteria-not-met 01-16 reason=Medical'
        for events in ruled_out, (*SENT, 'panel-answered 02-10 outcome=agrees'):
            text = str(incident(*events, 'review-closed 02-17').evaluate().summary)
            self.assertIn('Child Safeguarding Practice Review Panel', text)
            self.assertNotIn('right conversations', text)

    def test_an_urgent_step_counts_after_a_process_closes(self):
        record = safeguard.Area.open('leeds', now=NOW).create('process')
        record.add('opened', process='marac', at='2026-05-01')
        record.add('withdrawn', reason='Moved away', at='2026-05-05')
        self.assertEqual(states(record, 'marac-referral-made'), ['due'])
        record.add('marac-referral-made', at='2026-05-06')
        self.assertNotRegex(said(record), 'no effect|without being recorded as done')
        self.assertEqual(states(record, 'marac-referral-made'), ['done'])
        record.add('marac-referral-made', at='2026-05-20')
        self.assertIn('no effect', said(record))


if __name__ == '__main__':
    unittest.main()
