# SPDX-License-Identifier: LGPL-2.1-or-later
"""new, add, correct and show."""
import concurrent.futures
import datetime
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import unittest

import typist
from command import PROGRAM, CommandTest

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
KINDS = ('concern', 'incident', 'dispute', 'meeting', 'fund', 'audit', 'risk', 'partnership', 'process')
typist.PROMPT = '] '


class RecordTest(CommandTest):
    def new(self, kind, *lines):
        self.text('new', kind, 'r.json', '--area', 'rutland')
        self.add(*lines)

    def add(self, *lines):
        for line in lines:
            self.text('add', 'r.json', *shlex.split(line))

    def events(self):
        return self.answer('show', 'r.json', '--events')['current_events']

    def result(self, at):
        return self.answer('show', 'r.json', '--at', at)['result']

    def states(self, at):
        return {item['act']: item['state']
                for item in self.answer('show', 'r.json', '--checklist', '--at', at)['checklist']}


class Tasks(RecordTest):
    def test_a_referral_is_taken_to_closure(self):
        self.new('concern', 'referral-received at=2026-09-07')
        self.assertEqual({clock['id']: clock['due'] for clock in self.result('2026-09-07')['due']},
                         {'referral-decision': '2026-09-08', 'assessment': '2026-11-09'})
        self.add('referral-decided at=8/9/2026')
        self.assertEqual([(one['record'], one['due']) for one in self.answer('show', '.')['entries'] if one['due']],
                         [('r', '2026-11-09')])
        self.add('child-seen at=2026-09-10', 'assessment-completed at=2026-10-20', 'case-closed at=2026-10-21')
        self.assertEqual(self.result('2026-10-22')['status'], 'closed')
        self.assertEqual(self.answer('show', '.')['entries'], [])

    def test_a_folder_shows_the_work_before_any_warning(self):
        self.text('new', 'concern', 'r.json', '--area', 'stockport')
        self.add('referral-received at=2026-09-07', 'referral-decided at=2062-09-08')
        self.assertRegex(self.text('show', '.'), r'(?s)^\d+ overdue.*OVERDUE +r: .*CHECK: r: .*2062.*999.*expired')
        status, calendar, warnings = self.run_command('diary', '--ics', '.')
        self.assertEqual((status, calendar.split()[0], calendar.split()[-1]), (0, 'BEGIN:VCALENDAR', 'END:VCALENDAR'))
        self.assertIn('2062', warnings)

    def test_no_choice_is_suggested_if_two_are_as_near(self):
        self.new('concern')
        for stage, nearest in (('CP plan', None), ('protection plan', 'child-protection-plan')):
            answer = self.run_command('add', 'r.json', 'imported', 'at=today', f'stage={stage}', '--json')[1]
            self.assertEqual(json.loads(answer)['error']['nearest'], nearest)

    def test_a_due_date_with_no_year_follows_its_event(self):
        self.new('incident', 'information-requested agencies=police due=29/12 at=2024-12-18T10:00',
                 'information-requested agencies=GP at=2024-12-18 due=29/12')
        self.text('correct', 'r.json', 'e2', 'due=3/1', '--reason', 'Extended')
        self.assertEqual([event['due'] for event in self.events()], ['2024-12-29', '2025-01-03'])

    def test_a_risk_of_16_is_escalated(self):
        self.new('risk', 'raised at=2026-10-01 what="Too few chairs" likelihood=4 impact=4 owner=health')
        self.assertEqual(self.states('2026-10-01')['escalated'], 'due')
        self.add('escalated at=2026-10-02')
        self.assertEqual(self.states('2026-10-02')['escalated'], 'done')

    def test_a_fund_moves_into_its_second_year(self):
        self.new('fund', 'received at=2025-05-01 from=health pence=6000000',
                 'spent at=2025-11-03 heading=partnership-work pence=4500000',
                 'received at=2026-05-01 from=police pence=2000000')
        first, second = (self.result(at)['fund']['result'] for at in ('2026-03-31', '2026-06-01'))
        self.assertEqual((first['year'], first['surplus']), ('2025-26', 1500000))
        self.assertEqual((second['year'], second['income_total']), ('2026-27', 2000000))
        self.assertIn('£35,000', self.text('show', 'r.json', '--at', '2026-06-01'))


class Numbers(RecordTest):
    def number_of(self, act):
        """The number that `show` prints for the first open task that `act` completes, and its id."""
        answer = self.answer('show', 'r.json', '--checklist')
        ids = [item['id'] for item in answer['checklist'] if item['act'] == act and item['state'] in ('due', 'overdue')]
        step = next(step for step in answer['summary']['steps'] if step['checklist_id'] in ids)
        shown = ' '.join(self.text('show', 'r.json').split())
        found = re.search(r'\[(\d+)\] ' + re.escape(step['do']), shown)
        # The headline's own task is not repeated.
        if found is None and step == answer['summary']['steps'][0]:
            found = re.search(r' task \[(\d+)\]', shown)
        return found[1], step['checklist_id']

    def test_a_school_records_its_tasks(self):
        self.new('concern', 'facts record-keeper=teacher neglect=yes immediate-danger=no')
        likely, others = self.text('add', 'r.json', '--list', '--explain').split('Other events')
        self.assertEqual(self.text('add', 'r.json', '--list').splitlines()[:-1], likely.rstrip().splitlines())
        self.assertEqual(['referral-sent' in likely, 'core-group-held' in likely, 'core-group-held' in others],
                         [True, False, True])
        number, = re.findall(r'\[(\d+)\]', self.text('show', 'r.json'))  # Advice has no number.
        self.assertNotIn(f'[{number}]', self.text('show', 'r.json', '--at', 'tomorrow'))
        self.add(f'{number} by=lead')
        self.assertIn('no-further-action', self.text('add', 'r.json', '--list'))
        self.add(self.number_of('referral-decided')[0] + ' no-further-action')
        number, step = self.number_of('step-done')
        self.assertIn(step, self.text('add', 'r.json', 'step-done', '--list'))
        self.add(f'{number} step-done')
        self.assertEqual([(event['type'], event.get('step'), event.get('by')) for event in self.events()[1:]],
                         [('referral-sent', None, 'lead'), ('no-further-action', None, None),
                          ('step-done', step, None)])

    def test_a_refusal_is_challenged_and_overturned(self):
        self.new('concern', 'facts record-keeper=gp abuse=yes immediate-danger=no', 'referral-sent')
        for act, outcome in (('referral-decided', 'no-further-action'), ('step-done', 'decision-challenged'),
                             ('referral-decided', 'referral-decided')):
            self.add(f'{self.number_of(act)[0]} {outcome}')
            self.assertEqual((self.events()[-1]['type'], self.answer('show', 'r.json')['result']['status']),
                             (outcome, 'open'))

    def test_a_gp_cannot_close_until_a_second_report_is_sent(self):
        def status():
            return self.answer('show', 'r.json')['result']['status']

        def record(act):
            self.add(f'{self.number_of(act)[0]} {act}')

        self.new('concern', 'facts record-keeper=gp age=8 neglect=yes immediate-danger=no')
        record('referral-sent')
        self.add('facts sexual-abuse=yes immediate-danger=no')
        record('referral-decided')
        self.add('case-closed')
        self.assertEqual((status(), self.number_of('referral-sent')[1]), ('open', 'refer@e3'))
        record('referral-sent')
        record('referral-decided')
        for item in self.answer('show', 'r.json', '--checklist')['checklist']:
            if item['state'] == 'due':
                record(item['act'])
        self.assertEqual((status(), self.answer('show', 'r.json')['result']['ended_undone']), ('closed', []))

    def test_a_task_that_ended_undone_is_offered_for_reopening(self):
        self.new('concern', 'facts record-keeper=social-worker', 'referral-received', 'assessment-started',
                 'child-seen', 'case-closed')
        self.assertIn('step-reopened', self.text('show', 'r.json'))
        self.assertIn('assessment', self.text('add', 'r.json', 'step-reopened', '--list'))
        self.add('step-reopened step=assessment')
        self.assertEqual(self.number_of('assessment-completed')[1], 'assessment')

    def returns(self):
        shown = ' '.join(self.text('show', 'r.json', '--checklist').split())
        return {school: number for number, school in re.findall(r'\[(\d+)\] Chase [a-z ]+ (School \d+)', shown)}

    def start_audit(self, n_schools):
        schools = ','.join(f'School {n}' for n in range(n_schools))
        self.new('audit', 'opened under=section-175 at=2025-11-03',
                 f'return-requested "agencies={schools}" at=2025-11-03 due=2025-11-20')

    def test_a_number_keeps_its_meaning(self):
        self.start_audit(120)
        numbers = self.returns()
        self.assertEqual(len(set(numbers.values())), 120)
        for school in ('School 0', 'School 1', max(reversed(numbers), key=lambda name: len(numbers[name]))):
            self.add(numbers[school] + ' excused reason=Closed')
            self.assertEqual(self.events()[-1]['agencies'], [school])
            self.assert_misused(('add', 'r.json', numbers.pop(school)), 'no open task')
        self.assertEqual(self.returns(), numbers)

    def test_repeating_a_command_records_no_other_task(self):
        self.new('incident', 'authority-aware', 'facts child-seriously-harmed=yes in-area=yes '
                 'abuse-or-neglect-known-or-suspected=yes immediate-danger=no')
        for words in (['1'], ['2'], ['2', 'notification-sent']):
            self.assert_misused(('add', 'r.json', *words), 'Name the event')
        number = self.number_of('notification-sent')[0]
        self.add(f'{number} notification-sent')
        self.assert_misused(('add', 'r.json', number, 'notification-sent'), 'no open task')
        self.assertEqual([event['type'] for event in self.events()], ['authority-aware', 'facts', 'notification-sent'])

    def test_an_earlier_years_contribution_is_chased(self):
        self.new('fund', 'pledged from=police pence=£2,000 at=2025-05-01',
                 'contribution-requested from=police at=2025-05-02')
        number = self.number_of('received')[0]
        self.add(number + ' contribution-requested')
        self.assertEqual([self.events()[-1][name] for name in ('from', 'year')], ['police', '2025-26'])
        self.assertEqual(self.number_of('received')[0], number)

    def test_an_outcome_is_never_guessed(self):
        self.start_audit(2)
        number = self.returns()['School 1']
        for words in ((), ('at=today',), ('signed-off',)):
            self.assert_misused(('add', 'r.json', number, *words), 'reminder-sent')
        self.assertRegex(self.run_command('add', 'r.json', number, 'reason=he is not breathing')[1], '^!!! ')
        user = typist.Typist(self, [PROGRAM, 'add', 'r.json', number], self.folder)
        user.answer('Outcome [', '2')
        user.answer('at [', '.')
        self.assertEqual(user.status(), 0)
        self.assertEqual([(event['type'], event['agencies']) for event in self.events()[2:]],
                         [('reminder-sent', ['School 1'])])

    def test_advice_is_offered_until_it_is_recorded(self):
        self.new('concern', 'facts reporter=teacher neglect=yes immediate-danger=no')
        self.assertIn('tell-lead@e1', self.text('add', 'r.json', 'step-done', '--list'))
        self.add('step-done step=tell-lead@e1')
        states = {item['id']: item['state'] for item in self.answer('show', 'r.json', '--checklist')['checklist']}
        self.assertEqual((states['tell-lead@e1'], states['refer@e1']), ('done', 'due'))
        self.assertNotIn('tell-lead', self.text('add', 'r.json', 'step-done', '--list'))

    def test_a_note_and_its_confirmation_need_one_referral(self):
        def referrals():
            return [(item['id'], item['state']) for item in self.answer('show', 'r.json', '--checklist')['checklist']
                    if item['act'] == 'referral-sent']
        self.new('concern', 'facts record-keeper=teacher', 'note text="He is neglected at home"',
                 'note-reviewed note=e2 neglect=confirmed')
        self.assertEqual(referrals(), [('refer@e2', 'due')])
        self.add(self.number_of('referral-sent')[0])
        self.assertEqual(referrals(), [('refer@e2', 'done')])

    def test_the_checklist_numbers_every_open_task(self):
        self.new('incident', 'authority-aware', 'notification-sent',
                 'facts child-seriously-harmed=yes in-area=yes abuse-or-neglect-known-or-suspected=yes')
        answer = self.answer('show', 'r.json', '--checklist')
        tasks = [item for item in answer['checklist'] if item['state'] in ('due', 'overdue') and item['act']]
        shown = ' '.join(self.text('show', 'r.json', '--checklist').split())
        numbers = {item['act']: re.search(r'\[(\d+)\] ' + re.escape(item['to_do_label']), shown)[1] for item in tasks}
        self.assertEqual(len(set(re.findall(r'\[(\d+)\]', shown))), len(tasks))
        self.assertEqual(numbers['rapid-review-sent'], self.number_of('rapid-review-sent')[0])
        self.assertNotIn('facts-gathered', [step['checklist_id'] for step in answer['summary']['steps']])
        self.add(numbers['facts-gathered'])
        self.assertEqual(self.events()[-1]['type'], 'facts-gathered')
        self.assertRegex(self.text('show', 'r.json', '--checklist', '--at', 'tomorrow'), r'^[^[]*  due  [^[]*$')

    def test_a_task_that_stays_open_is_not_reported_as_done(self):
        self.new('fund', 'pledged from=police pence=£2,000', 'contribution-requested from=police')
        last_lines = [self.text('add', 'r.json', self.number_of('received')[0], 'pence=£1,000').splitlines()[-1]
                      for _ in range(2)]
        self.assertRegex(last_lines[0], r"^Added e3\. The task is still open\. Stored as 'received'\.")
        self.assertRegex(last_lines[1], '^Added e4: ')

    def test_every_note_to_review_is_offered(self):
        self.new('concern', 'note text="He had no coat"', 'note text="He is neglected at home"')
        self.assertEqual(re.findall(r'^  (e\d) ', self.text('add', 'r.json', 'note-reviewed', '--list'), re.M),
                         ['e1', 'e2'])

    def test_a_missing_field_points_to_the_list(self):
        self.new('concern', 'facts neglect=yes')
        self.assert_refused(('add', 'r.json', 'step-done'), 'missing-key', '--list')

    def test_a_number_cannot_end_danger(self):
        self.new('concern', 'facts record-keeper=teacher neglect=yes')
        number = self.number_of('referral-sent')[0]
        self.add('facts immediate-danger=yes')
        status, out, _ = self.run_command('add', 'r.json', number)
        self.assertEqual((status, out[:3], len(self.events())), (2, '!!!', 2))

    def test_a_decision_covers_its_report(self):
        self.new('concern', 'facts record-keeper=social-worker neglect=yes', 'referral-received', 'referral-decided',
                 'facts neglect=yes')
        self.add(self.number_of('report-decided')[0] + ' outcome=already-known reason=Same', 'facts neglect=yes')
        user = typist.Typist(self, [PROGRAM, 'add', 'r.json', self.number_of('report-decided')[0]], self.folder)
        user.answer('Outcome [', '1')
        user.answer('at [', '.')
        user.answer('outcome [', '1')
        user.answer('reason [', 'Same')
        self.assertEqual(user.status(), 0)
        self.assertEqual([event['covers'] for event in self.events() if 'covers' in event], [['e4'], ['e6']])

    def test_a_wrong_number_adds_nothing_but_shows_danger(self):
        self.new('concern', 'facts neglect=yes')
        for number in ('0', '40'):
            self.assert_misused(('add', 'r.json', number), 'safeguard show')
        for name in ('r.json', 'none.json'):
            self.assertRegex(self.run_command('add', name, '40', 'reason=he is not breathing')[1], '^!!! ')
        self.assertEqual(len(self.events()), 1)

    def test_pounds(self):
        self.new('fund', 'received from=health pence=£1,250.50', 'received from=police pence=£12')
        for amount in ('£', '£1.005', '£12 DR'):
            self.assert_refused(('add', 'r.json', 'received', 'from=health', f'pence={amount}'), 'wrong-type')
        self.assert_refused(('add', 'r.json', 'received', 'from=health', 'pence=12.50'), 'wrong-type', "'pounds'")
        for amount in ('-', '1.500'):
            self.assert_refused(('add', 'r.json', 'received', 'from=health', f'pounds={amount}'), 'wrong-type')
        self.assertEqual([event['pence'] for event in self.events()], [125050, 1200])


class Changes(RecordTest):
    def test_every_kind(self):
        for kind in KINDS:
            name = f'{kind}.json'
            self.assertEqual(self.answer('new', kind, name, '--area', 'leeds')['result']['kind'], kind)
            added = self.answer('add', name, 'action-agreed', 'action=A1', 'what=Book a room', 'due=tomorrow')
            self.assertEqual((added['event_id'], added['result']['revision']), ('e1', 1))
            self.assertIn('Book a room', self.text('correct', name, 'e1', 'what=Book a hall', '--reason', 'Typo'))
            self.assertEqual((self.folder / name).stat().st_mode & 0o777, 0o600)
        self.text('show', '.')

    def test_values(self):
        self.new('dispute', 'raised at=yesterday parties=police,health x-a=1 x-a=2 x-b=c=d,£ \'x-c:={"d": [1]}\'')
        event, = self.events()
        self.assertEqual([event[name] for name in ('parties', 'x-a', 'x-b', 'x-c')],
                         [['police', 'health'], ['1', '2'], 'c=d,£', {'d': [1]}])
        recorded, at = (datetime.date.fromisoformat(event[name][:10]) for name in ('recorded', 'at'))
        self.assertEqual((recorded - at).days, 1)

    def test_retracting_and_erasing(self):
        self.new('concern', 'note text=Marker')
        for option, is_kept in (('--retract', True), ('--erase', False)):
            self.assert_misused(('correct', 'r.json', 'e1', option), '--reason')
            self.text('correct', 'r.json', 'e1', option, '--reason', 'Wrong child')
            self.assertEqual(self.events(), [])
            self.assertEqual(b'Marker' in (self.folder / 'r.json').read_bytes(), is_kept)

    def test_bash_reads_a_printed_value_as_it_was_given(self):
        value = 'A!b "$HOME"!'
        self.new('incident', shlex.join(['facts', f'child={value}', 'child-seriously-harmed=yes']),
                 'facts child=B child-died=no')
        self.text('new', 'concern', 'c.json', '--area', 'rutland')
        shown = (self.text('show', 'r.json', '--explain', columns=300)
                 + self.text('add', 'c.json', 'note', f'id={value}', 'text=He is neglected at home', columns=300))
        words = re.findall(r'add FILE (?:facts child|note-reviewed note)=(".*") \S+=', shown)
        self.assertEqual(len(words), 2, shown)
        for word in words:
            done = subprocess.run(['bash'], input=f'set -o history -H\nprintf %s {word}\n', capture_output=True,
                                  text=True, check=True, env={**os.environ, 'HISTFILE': os.devnull})
            self.assertEqual(done.stdout, value)

    def test_an_answer_without_the_records_overlay_fails(self):
        packs = ('--packs', self.file('ours.yaml', 'safeguard-pack: 1\nid: ours\noverlays: leeds\ntitle: Ours\n'
                                      'in-force: {from: 2026-01-01}\ntimescales: {assessment: 20 working days}\n'))
        self.text('new', 'concern', 'r.json', '--area', 'leeds', *packs)
        self.add('referral-received at=2026-03-02')
        for line in ('show r.json', 'show r.json --json', 'show r.json --events', 'show r.json --checklist --csv',
                     'journey r.json', 'document record r.json --output r.html --force'):
            status, out, err = self.run_command(*line.split())
            self.assertEqual((status, bool(out), '--packs' in err), (1, True, True), line)
            self.text(*line.split(), *packs)

    def test_only_a_plain_reference_becomes_the_id(self):
        for kind, name, is_kept in [*(('concern', name, True) for name in ('r1', 'C-17', 'case_204', '2026-014')),
                                    *(('concern', name, False) for name in ('ada', 'ae-2015', '9434765919', '4-3-15')),
                                    ('incident', 'ada-example', False), ('dispute', 'ada 2', False),
                                    ('process', 'r1-ada', False), ('meeting', 'executive-march', True)]:
            given = self.answer('new', kind, f'{name}.json', '--area', 'leeds')['result']['id']
            self.assertRegex(given, f'^{name}$' if is_kept else '^[-0-9a-f]{36}$')
        self.assertEqual(self.answer('new', 'concern', 'x.json', '--area', 'leeds', '--id', 'LCS 7')['result']['id'],
                         'LCS 7')

    def test_only_the_printed_list_names_the_file(self):
        record = self.answer('new', 'concern', 'zada.json', '--area', 'leeds')['result']['id']
        for entry in 'referral-received at=2026-03-02', 'facts immediate-danger=yes', 'child-seen at=2062-03-02':
            self.text('add', 'zada.json', *entry.split())
        for words in (['show', '.'], ['show', '.', '--explain'], ['diary', 'zada.json']):
            shown = self.text(*words, columns=300)
            self.assertIn(f'zada.json ({record[:8]})', shown)
            self.assertNotIn(record, shown)
        for words in (['show', '--csv'], ['show', '--owner', 'police'], ['diary', '--ics']):
            shared = self.run_command(*words, '.')[1].replace('\r\n ', '')
            self.assertEqual((record in shared, 'zada' in shared), (True, False), words)

    def test_erasing_names_the_copies_that_it_cannot_reach(self):
        self.new('concern', 'note text=Marker')
        record = self.folder / 'r.json'
        inode = record.stat().st_ino
        (self.folder / 'backup').mkdir()
        for name in ('linked.json', 'backup/r.json'):
            os.link(record, self.folder / name)
        for name in ('r.json.unsaved', 'r.json.3.unsaved', 'other.json.unsaved'):
            self.file(name, record.read_bytes())
        self.assert_refused(('correct', 'r.json', 'e9', '--erase', '--reason', 'Wrong child'), 'unknown-entry')
        status, _, err = self.run_command('correct', 'r.json', 'e1', '--erase', '--reason', 'Wrong child')
        self.assertEqual((status, self.events()), (1, []))
        self.assertCountEqual(re.findall(r'\./(\S+)', err), ['linked.json', 'r.json.unsaved', 'r.json.3.unsaved'])
        self.assertRegex(err, f'(?s)1 hard link elsewhere.*-inum {inode}')
        self.assertEqual(sum(b'Marker' in path.read_bytes() for path in self.folder.rglob('*.json*')), 5)

    def test_a_change_that_cannot_be_printed_says_that_it_was_saved(self):
        def run_unread(*words):
            reader, writer = os.pipe()
            os.close(reader)
            with open(writer, 'wb') as closed:
                return subprocess.run([PROGRAM, *words], cwd=self.folder, stdout=closed, stderr=subprocess.PIPE,
                                      text=True, check=False).stderr

        self.assertIn('was saved', run_unread('new', 'concern', 'r.json', '--area', 'leeds'))
        self.assertIn('was saved', run_unread('add', 'r.json', 'child-seen', '--json'))
        self.assertRegex(run_unread('add', 'r.json', 'facts', 'immediate-danger=yes'), '(?s)999.*was saved')
        self.assertNotIn('was saved', run_unread('add', 'r.json', 'child-seen', 'at=never'))
        self.assertEqual(len(self.events()), 2)

    def test_commands_at_once_lose_nothing(self):
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            made = pool.map(lambda _: self.run_command('new', 'concern', 'r.json', '--area', 'leeds')[0], range(4))
            self.assertEqual(sorted(made), [0, 1, 1, 1])
            list(pool.map(self.add, (f'contact-received x-n={n}' for n in range(8))))
        self.assertEqual(sorted(int(event['x-n']) for event in self.events()), list(range(8)))

    def test_other_files_are_left_alone(self):
        for content in ('', '{"present": ["neglect"]}'):
            self.assert_refused(('new', 'concern', self.file('f.json', content), '--area', 'leeds'), 'file-unwritable')
            self.assert_refused(('add', 'f.json', 'contact-received'), 'wrong-value', 'f.json')
            self.assertEqual((self.folder / 'f.json').read_text(), content)
        self.assert_refused(('add', 'none.json', 'contact-received'), 'file-unreadable')
        self.assert_refused(('new', 'concern', 'g.json', '--area', 'leedz'), 'unknown-area', '--area:')
        self.assertEqual(os.listdir(self.folder), ['f.json'])

    def test_a_file_that_an_editor_saved(self):
        self.new('concern')
        for encoding in ('utf-16', 'utf-8-sig'):
            stored = json.loads((self.folder / 'r.json').read_bytes())
            self.file('r.json', json.dumps(stored, indent=1).encode(encoding))
            self.add('contact-received')
        self.assertEqual(len(self.events()), 2)

    def test_an_error_repeats_only_a_safe_value(self):
        self.new('concern')
        for field, is_named in (('at=2026-02-30', True), ('neglect=unknwn', True), ('at=Child Name', False),
                                ('neglect=Noah', False), ('age=03/04/2015', False),
                                ('neglect=zebedee', False), ('age=999 000 0000', False)):
            status, _, err = self.run_command('add', 'r.json', 'facts', field)
            self.assertEqual((status, field.partition('=')[2] in err), (1, is_named), err)
        self.assertEqual(self.events(), [])

    def test_an_error_repeats_a_wrong_option(self):
        self.new('fund')
        self.assert_refused(('fund', 'budget', '--uplift', 'lots', 'r.json'), 'wrong-value', "'lots'")

    def test_danger_comes_first_whatever_is_wrong(self):
        self.new('concern')
        self.file('case.txt', '{"present": ["immediate-danger"]}')
        for line in ('add r.json facts immediate-danger=yes at=never', 'add none.json facts immediate-danger=yes',
                     'add none.json immediate-risk', 'add r.json note text=the baby is not breathing',
                     'add r.json "the baby is not breathing"', 'add r.json immediate-danger=yes',
                     'add r.json note --text "he is not breathing"', 'add r.json facts --immediate-danger=yes',
                     'add r.json facts immediate-danger=yes --list', 'correct r.json e1 --reason "he is not breathing"',
                     'correct r.json e1 immediate-danger=yes', 'add r.json facts immediate-danger=yes',
                     'add r.json note "text=he is not breathing" -z', 'add none.json note text=999',
                     'new concern n.json "he is not breathing"', 'assess --urgent --no-model baby not breathing',
                     'assess "he is not breathing" --at', 'incident --model --no-model "he is not breathing"',
                     'journey --urgent x --confirm immediate-danger', 'dispute --urgent immediate-risk',
                     'assess --urgent case.txt', 'show r.json --events', 'show .'):
            self.assertRegex(self.run_command(*shlex.split(line))[1], '^!!! .*(DANGER|999)', line)

    def test_a_mistake_alone_is_not_danger(self):
        self.new('fund', 'received from=health pence=999')
        for line in ('add r.json spent pence=999', 'add r.json spent pence=£999', 'add r.json spent --pence 999',
                     'add r.json facts --immediate-danger no', 'add r.json facts immediate-danger=no -z',
                     'assess --wrong "often late" --reject immediate-danger', 'assess --wrong "" - = --'):
            status, out, _ = self.run_command(*shlex.split(line))
            self.assertEqual((status > 0, out), (True, ''), line)

    def test_two_areas(self):
        self.assert_misused(('new', 'concern', 'r.json', '--area', 'leeds', '-p', 'kent'), '--area')
        self.assertEqual(os.listdir(self.folder), [])

    def test_a_role_that_the_packs_lack_is_accepted(self):
        for verb in ('assess', 'incident'):
            for role in ('childminder', 'dsl'):
                case = self.file('c.json', '{"facts": {"reporter": "%s"}, "present": ["neglect"]}' % role)
                self.assertEqual(self.run_command(verb, '-p', 'leeds', case)[0], 0, (verb, role))

    def test_a_correction_is_corrected_with_a_relative_date(self):
        self.new('concern', 'contact-received')
        for event, day in (('e1', '2026-01-05'), ('e2', 'today')):
            self.text('correct', 'r.json', event, f'at={day}', '--reason', 'Wrong date')
        self.assertNotEqual(self.events()[0]['at'], '2026-01-05')


class Words(RecordTest):
    def test_bare_words_get_the_entry_and_are_not_stored(self):
        self.new('incident')
        for words, entry in (('child died', 'facts child-died=yes'), ('notification sent', 'FILE notification-sent'),
                             ('panel told', 'notification-sent'), ('note Zebedee fell', 'text=TEXT'),
                             ('facts neglect', 'neglect=yes/no'), ('Zebedee fell', 'note text=TEXT')):
            with self.subTest(words):
                status, _, said = self.run_command('add', 'r.json', *words.split())
                self.assertEqual(status, 2)
                self.assertIn(entry, said)
                self.assertNotIn('zebedee', said.lower())
        self.assertRegex(self.run_command('add', 'r.json', 'not', 'breathing')[1], '^!!! ')
        self.assertEqual(self.events(), [])

    def test_a_future_act_is_not_recommended(self):
        self.new('incident')
        status, _, said = self.run_command('add', 'r.json', 'notification', 'to', 'be', 'sent')
        self.assertEqual((status, self.events()), (2, []))
        self.assertIn('text=TEXT', said)
        self.assertNotIn('-sent', said)

    def test_a_name_that_means_another_act_is_not_recommended(self):
        self.new('incident')
        status, _, said = self.run_command('add', 'r.json', 'rapid', 'review', 'started')
        self.assertEqual((status, self.events()), (2, []))
        self.assertIn('--list', said)
        self.assertNotIn('rapid-review-started', said)

    def test_a_fact_keeps_its_answer(self):
        self.new('concern')
        for words, entry in (('neglect no', 'neglect=no'), ('facts neglect No', 'neglect=no'),
                             ('immediate danger yes', 'immediate-danger=yes')):
            with self.subTest(words):
                status, _, said = self.run_command('add', 'r.json', *words.split())
                self.assertEqual(status, 2)
                self.assertIn(f'facts {entry}', said)
        self.assertEqual(self.events(), [])

    def test_a_subject_gets_its_kind_of_record(self):
        for words, kind in (('new rapid-review', 'incident'), ('new escalation x.json --area leeds', 'dispute'),
                            ('new rapid review x.json', 'incident'), ('new pooled fund x.json', 'fund'),
                            ('thresholds', 'concern'), ('rapid review', 'incident'), ('funding', 'fund')):
            with self.subTest(words):
                status, _, said = self.run_command(*words.split())
                self.assertNotEqual(status, 0)
                self.assertIn(f'safeguard new {kind} ', said)

    def test_a_task_takes_pounds(self):
        self.new('fund', 'pledged from=police pounds=100', 'due from=police at=yesterday')
        self.add(re.search(r'\[(\d+)\]', self.text('show', 'r.json'))[1] + ' pounds=19.99')
        self.assertEqual([(event['type'], event['pence']) for event in self.events()[2:]], [('received', 1999)])

    def test_the_entries_in_the_guide_to_the_handles_work(self):
        """A row with no kind adds to the record of the row above."""
        rows = re.findall(r'\| (?:`([a-z]+)` )?\| `([^`]+)` \|$', (ROOT / 'doc/handles.md').read_text('utf-8'), re.M)
        self.assertCountEqual([kind for kind, _ in rows if kind], KINDS)
        self.assertLessEqual({'attended', 'spent'}, {entry.split()[0] for _, entry in rows})
        for kind, entry in rows:
            if kind:
                name = f'{kind}.json'
                self.text('new', kind, name, '--area', 'leeds')
            self.text('add', name, *shlex.split(entry))


class Terminal(RecordTest):
    def start(self):
        return typist.Typist(self, [PROGRAM, 'add', 'r.json'], self.folder)

    def test_a_wrong_answer_is_asked_again(self):
        self.new('fund')
        user = self.start()
        user.type(user.number_of('Money is spent'))
        user.answer('at [', '1/10/2026')
        user.answer('heading [', '1')
        user.answer('pence [', '')
        self.assertIn('[wrong-type]', user.answer('pence [', '12.50'))
        self.add('received at=2026-09-01 from=health pence=5000')  # The form must not lock the file.
        user.answer('pence [', '1250')
        user.type('.')
        self.assertEqual(user.status(), 0)
        self.assertEqual([(event['at'], event['pence']) for event in self.events()],
                         [('2026-09-01', 5000), ('2026-10-01', 1250)])

    def test_an_amount_is_asked_for_in_pounds(self):
        self.new('fund')
        user = self.start()
        user.type(user.number_of('Money is spent'))
        user.answer('at [', '1/10/2026')
        user.answer('heading [', '1')
        self.assertRegex(user.said, r'(?s)£1,250\.50.*in pence')
        self.assertNotIn('Amount in pence', user.said)
        user.answer('pence [', '£12.50')
        user.type('.')
        self.assertEqual((user.status(), self.events()[0]['pence']), (0, 1250))

    def test_danger_does_not_wait_and_stopping_saves_nothing(self):
        self.new('concern')
        user = self.start()
        self.assertIn('referral-received', user.type('?'))
        user.type('facts')
        while 'immediate-danger [' not in user.said:
            user.type('')
        self.assertIn('999', user.type('y'))
        user.press(b'\x04')
        self.assertEqual((user.status(), self.events()), (1, []))

    def fill_in(self, step, answers):
        """Returns the name of each question. Those that `answers` does not list are not known."""
        user, asked = self.start(), []
        user.type(step)
        while user.said.endswith('] '):
            asked.append(user.said.splitlines()[-1].split(' [')[0])
            replies = answers.get(asked[-1])
            reply = replies.pop(0) if replies else ''
            user.type(user.number_of(reply) if asked[-1] == 'signs' and reply else reply)
        self.assertEqual(user.status(), 0)
        return asked

    def test_signs_of_harm_lead_to_which_harm(self):
        self.new('concern')
        asked = self.fill_in('1', {'immediate-danger': ['no'], 'signs-of-harm': ['yse', 'yes'],
                                   'signs': ['signs of sexual abuse']})
        self.assertEqual(asked[:6],
                         ['at', 'immediate-danger', 'record-keeper', 'signs-of-harm', 'signs-of-harm', 'signs'])
        self.assertNotIn('bullying', asked)
        self.assertEqual([(event['signs-of-harm'], event['sexual-abuse']) for event in self.events()], [('yes', 'yes')])

    def test_an_earlier_no_does_not_hide_a_new_report(self):
        self.new('concern', 'facts immediate-danger=no signs-of-harm=no likely-significant-harm=no at=yesterday')
        asked = self.fill_in('facts', {'signs-of-harm': ['yes'], 'signs': ['signs of sexual abuse']})
        self.assertEqual(asked[:2], ['immediate-danger', 'signs-of-harm'])
        self.assertEqual(asked.count('signs-of-harm'), 1)
        self.assertEqual(self.events()[-1]['sexual-abuse'], 'yes')

    def test_an_earlier_no_does_not_hide_a_death(self):
        self.new('incident', 'facts child-died=no child-seriously-harmed=yes at=yesterday')
        self.fill_in('facts', {'child-died': ['yes']})
        self.assertEqual(self.events()[-1]['child-died'], 'yes')

    def test_an_incidents_facts_start_with_the_death_and_can_include_any_other(self):
        self.new('incident')
        asked = self.fill_in('facts', {'child-died': ['yes'], 'Another fact': ['qqqq', 'neglect'], 'neglect': ['yes']})
        self.assertIn('child-died', asked[:4])
        self.assertIn('immediate-danger', asked)
        self.assertNotIn('child-seriously-harmed', asked)
        self.assertEqual([(event['child-died'], event['neglect']) for event in self.events()], [('yes', 'yes')])

    def test_a_script_is_not_asked(self):
        self.new('risk')
        self.assert_misused(('add', 'r.json'), '--list')


class Help(RecordTest):
    def test_the_error_for_a_missing_field_has_its_label(self):
        self.new('meeting')
        given = {'action': 'A1', 'what': 'Brief staff', 'owner': 'police', 'due': '2027-06-01'}
        for missing, label in (('action', 'Reference'), ('what', 'What needs to be done?')):
            fields = [f'{name}={value}' for name, value in given.items() if name != missing]
            error = self.assert_refused(('add', 'r.json', 'action-agreed', *fields), 'missing-key')
            self.assertIn(f"field '{missing}' ({label})", error['message'])

    def test_completion(self):
        self.new('risk')
        script = ('. "$0"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _safeguard "$1" "${@: -1}" "${@: -2:1}"; '
                  'echo "${COMPREPLY[@]}"')
        for line, expected in (('cor', ['correct']), ('fund st', ['statement']), ('fund check --ar', ['--area']),
                               ('new ', KINDS), ('add r.json esc', ['escalated']), ('show r', []),
                               ('add r.json scored lik', ['likelihood=']),
                               ('new risk r.json --area rut', ['rutland']), ('who -p sal', ['salford']),
                               ('new risk r.json --area = lee', ['leeds']), ('show --at lee', [])):
            words = subprocess.check_output(['bash', '-c', script, ROOT / 'src/cli/safeguard.bash', PROGRAM,
                                             *line.split(' ')], cwd=self.folder, text=True)
            self.assertCountEqual(words.split(), expected, line)

    def test_the_lists_of_commands_are_current(self):
        script = ROOT / 'doc/scripts/command_index.py'
        self.assertEqual(subprocess.call([sys.executable, script, PROGRAM, '--check']), 0)


if __name__ == '__main__':
    unittest.main()
