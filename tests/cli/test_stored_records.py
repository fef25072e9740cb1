# SPDX-License-Identifier: LGPL-2.1-or-later
"""The command and the JSON interface with stored records, and the hints that only the command gives."""
import csv
import datetime
import json
import os
import pathlib
import re
import unittest

from command import CommandTest

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
STORED = ROOT / 'tests' / 'area' / 'format-1'
AT = ('--at', '2026-12-26T12:00')


def path(kind):
    return str(STORED / f'{kind}.json')


def record(kind, **changes):
    return {**json.loads((STORED / f'{kind}.json').read_text(encoding='utf-8')), **changes}


def started(answer):
    return {clock['started'] for clock in answer['clocks']} - {None}


class Checklist(CommandTest):
    def test_text_csv_and_json_have_the_same_steps(self):
        review = ('review', *AT, '--checklist', path('incident'))
        items = self.answer(*review)['checklist']
        # 5 working days from 21 December: 22, 23, 24, 29 and 30 December.
        steps = [(one['id'], one['state'], one['due']) for one in items]
        self.assertIn(('notification-sent', 'due', '2026-12-30'), steps)
        rows = csv.DictReader(self.text(*review, '--csv').splitlines())
        self.assertEqual([(row['Id'], row['Status'], row['Due'] or None) for row in rows], steps)
        shown = ' '.join(self.text(*review).split())
        self.assertIn('30 Dec 2026', shown)
        for one in items:
            label = one['done_label' if one['state'] == 'done' else 'to_do_label']
            self.assertIn(f'{one["state"].replace("-", " ")} {label}', shown)

    def test_later_steps_are_counted_and_overdue_steps_are_never_cut(self):
        def shown(due, *options):
            actions = [{'id': f'a{n}', 'type': 'immediate-action-determined', 'at': '2026-12-21',
                        'action': f'Visit home {n}', 'due': due} for n in range(30)]
            events = [*record('incident')['events'], *actions]
            words = ('review', *AT, self.file('many.json', json.dumps(record('incident', events=events))))
            return self.answer(*words)['summary']['steps'], ' '.join(self.text(*words, *options).split())

        steps, text = shown('2027-03-01')
        # The last step has a national deadline.
        self.assertEqual(['hidden' in step for step in steps], [5 <= n < len(steps) - 1 for n in range(len(steps))])
        self.assertIn(f'and {len(steps) - 6} more steps', text)
        for _, text in shown('2027-03-01', '--explain'), shown('2026-12-21'):
            for n in range(30):
                self.assertIn(f'Visit home {n}.', text)

    def test_each_kind_of_record(self):
        for *words, kind in (('assess', 'concern'), ('incident', 'incident'), ('dispute', 'dispute'),
                             ('meeting', 'meeting'), ('vote', 'meeting'), ('fund', 'statement', 'fund')):
            with self.subTest(words):
                answer = self.answer(*words, *AT, '--checklist', '--tables', path(kind))
                self.assertTrue(answer['checklist'] or kind == 'fund')
                for table in answer['tables']:
                    self.assertEqual(self.answer(*words, *AT, '--table', table['id'], path(kind))['tables'], [table])

    def test_danger_is_shown_even_with_csv(self):
        risk = {'id': 'e9', 'type': 'immediate-risk', 'at': '2026-12-23'}
        file = self.file('risk.json', json.dumps(record('dispute', events=[*record('dispute')['events'], risk])))
        self.assertTrue(self.text('dispute', *AT, '--checklist', file).startswith('!!! '))
        _, out, err = self.run_command('dispute', *AT, '--checklist', '--csv', file)
        self.assertTrue(out.startswith('"Section"'))
        self.assertIn('999', err)

    def test_mistakes(self):
        for option in ('--checklist', '--tables', '--table=checklist', '--csv'):
            self.assert_misused(['show', option, '--events', path('incident')], '--events')
        self.assert_misused(['review', '--csv', path('incident')], '--checklist')
        self.assert_misused(['review', '--table', 'nothing', path('incident')], '--table', 'checklist')
        self.assert_misused(['assess', '--checklist', 'bruise on baby'], 'stored record')
        self.assert_misused(['fund', 'statement', '--tables', '--year', '2026-27', path('fund')], '--at')


class OneRecord(CommandTest):
    def test_each_command_reads_its_kind_in_its_own_area(self):
        for words, kind, member, expected in (
                (['assess'], 'concern', 'level', None), (['incident'], 'incident', 'notifiable', 'yes'),
                (['review'], 'incident', 'id', 'r-1'), (['dispute'], 'dispute', 'id', 'd-1'),
                (['meeting'], 'meeting', 'quorate', 'yes'), (['vote'], 'meeting', 'outcome', 'carried'),
                (['fund', 'statement'], 'fund', 'year', '2026-27')):
            with self.subTest(words):
                answer = self.answer(*words, *AT, path(kind))
                self.assertIn(member, answer['result'])
                if expected is not None:
                    self.assertEqual(answer['result'][member], expected)
                self.assertEqual(self.answer(*words, *AT, '--policy', record(kind)['area'].title(), path(kind)), answer)
                shown = ' '.join(self.text(*words, *AT, '--explain', path(kind)).split())
                self.assertIn(answer['summary']['headline'][1:30], shown)

    def test_a_fund_is_read_with_its_corrections(self):
        export = ('fund', 'export', '--format', 'hledger', path('fund'))
        self.assertIn('45000.00', self.answer(*export)['text'])
        self.assertIn('4500.00', self.answer(*export, '--known-on', '2026-12-23')['text'])
        self.assertEqual(self.answer('fund', 'check', '--year', '2025-26', path('fund'))['year'], '2025-26')

    def test_dates(self):
        review = ('review', path('incident'))
        self.assertIn('2026-12-21', started(self.answer(*review, *AT)))
        self.assertIn('2026-12-12', started(self.answer(*review, *AT, '--known-on', '2026-12-23')))
        self.assertEqual(started(self.answer(*review, '--at', '2026-12-20')), set())
        self.assertEqual(self.answer(*review, *AT, '--on', '2026-12-01')['policy']['on'], '2026-12-01')

    def test_files_as_people_save_them(self):
        expected = self.answer('dispute', *AT, path('dispute'))
        text = json.dumps(record('dispute'), indent=2)
        for encoding in ('utf-8', 'utf-8-sig', 'utf-16'):
            self.assertEqual(self.answer('dispute', *AT, self.file('d.json', text.encode(encoding))), expected)
        self.assertEqual(self.answer('dispute', *AT, '-', given=text.encode()), expected)

    def test_requests(self):
        request = {'safeguard-request': 1, 'at': AT[1]}
        requests = [{**request, 'verb': verb, **given}
                    for verb, kind in (('review', 'incident'), ('fund-check', 'fund'))
                    for given in ({'input': record(kind)}, {'input-text': json.dumps(record(kind))})]
        requests.append({**request, 'verb': 'diary', 'inputs': [record('incident'), record('dispute')]})
        lines = self.text('serve', given=''.join(f'{json.dumps(one)}\n' for one in requests).encode())
        answers = [json.loads(line) for line in lines.splitlines()]
        self.assertEqual(answers[0], self.answer('review', *AT, path('incident')))
        self.assertEqual((answers[1], answers[3]), (answers[0], answers[2]))
        self.assertEqual(answers[2]['year'], '2026-27')
        self.assertEqual({entry['record'] for entry in answers[4]['entries']}, {'r-1', 'd-1'})

    def test_errors(self):
        for policy in ('salford', 'england'):
            self.assert_refused(['review', '--policy', policy, path('incident')], 'other-policy', "'leeds'")
        self.assert_refused(['assess', path('dispute')], 'unknown-kind', "'safeguard dispute'")
        self.assert_refused(['meeting', path('fund')], 'unknown-kind', "'safeguard fund statement'")
        self.assert_refused(['fund', 'check', path('concern')], 'unknown-kind', "'safeguard assess'")
        self.assert_refused(['vote', *AT, path('incident')], 'missing-key', "'vote'")
        for changes, code in (({'safeguard-record': 4}, 'newer-format'), ({'area': 'nowhere'}, 'unknown-area'),
                              ({'events': [{'type': 'raised'}]}, 'missing-key')):
            name = self.file('d.json', json.dumps(record('dispute', **changes)))
            self.assertEqual(self.assert_refused(['dispute', name], code)['source'], name)

    def test_only_append_changes_a_stored_record(self):
        before = json.dumps(record('fund'))
        self.file('fund.json', before)
        self.file('bank.csv', 'Date,Amount\n2026-12-01,10.00\n')
        self.file('mapping.json', json.dumps({
            'safeguard-mapping': 1, 'source': 'bank', 'columns': {'date': 'Date', 'amount': 'Amount'},
            'rules': [{'then': {'type': 'received', 'from': 'health'}}]}))
        words = ['fund', 'import', '--policy', 'leeds', '--mapping', 'mapping.json', 'bank.csv']
        self.assertEqual(len(self.answer(*words, '--fund', 'fund.json')['events']), 1)
        self.assertEqual((self.folder / 'fund.json').read_text(), before)
        self.answer(*words, '--append', 'fund.json')
        self.assertEqual(json.loads((self.folder / 'fund.json').read_text())['events'][-1]['pence'], 1000)


class ManyRecords(CommandTest):
    def write(self, name, content):
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        return self.file(name, json.dumps(content))

    def test_a_folder_of_every_kind(self):
        entries = self.answer('diary', *AT, str(STORED))['entries']
        self.assertLessEqual({'c-1', 'r-1', 'd-1'}, {entry['record'] for entry in entries})
        own = self.answer('review', *AT, path('incident'))['clocks']
        self.assertEqual({entry['due'] for entry in entries if entry['record'] == 'r-1'},
                         {clock['due'] for clock in own if clock['state'] in ('running', 'overdue')} - {None})
        # The dispute, the incident and the process have stages.
        self.assertEqual(self.answer('statistics', *AT, str(STORED))['matters'], 3)

    def test_an_assumed_date_is_marked_and_not_counted(self):
        self.text('new', 'incident', 'r.json', '--area', 'kent')
        self.text('add', 'r.json', 'facts', 'child-seriously-harmed=yes', 'abuse-or-neglect-known-or-suspected=yes',
                  'in-area=yes')
        later = ('--at', str(datetime.date.today() + datetime.timedelta(days=30)))

        def observe():
            return (sum(holder['overdue'] for holder in self.answer('statistics', *later, 'r.json')['holders']),
                    'due date assumed' in ' '.join(self.text('review', *later, '--explain', 'r.json').split()))

        self.assertEqual(observe(), (0, True))
        self.text('add', 'r.json', 'authority-aware')
        self.assertEqual(observe(), (1, False))

    def test_a_mix_with_older_files(self):
        self.write('all/a.json', record('incident'))
        self.write('all/salford/b.json', record('incident', area='salford'))
        self.write('all/.hidden.json', [1])
        self.file('all/README.txt', 'Not a record')
        older = self.write('older.json', {'id': 'old', 'events': [{'type': 'authority-aware', 'at': '2026-12-21'}]})
        answer = self.answer('diary', *AT, '--policy', 'england', 'all', older)
        self.assertEqual({entry['record'] for entry in answer['entries']}, {'r-1', 'r-1 (salford incident)', 'old'})
        self.assert_misused(['diary', older], '--policy is missing')
        status, text, _ = self.run_command('diary', 'all', older, '--json')
        self.assertEqual((status, [row['code'] for row in json.loads(text)['unreadable']]), (1, ['missing-key']))
        status, text, _ = self.run_command('diary', *AT, 'all', 'all/a.json', '--json')
        self.assertEqual((status, json.loads(text)['unreadable'], json.loads(text)['copies']), (0, [], ['all/a.json']))

    def test_danger_and_urgent_concerns_come_first(self):
        for kind, event, code in (
                ('concern', {'type': 'facts', 'immediate-danger': 'yes'}, 'immediate-danger'),
                ('concern', {'type': 'facts', 'significant-harm': 'yes'}, 'harm-comes-first'),
                ('incident', {'type': 'immediate-risk'}, 'immediate-danger'),
                ('dispute', {'type': 'immediate-risk'}, 'immediate-danger')):
            with self.subTest(kind=kind, event=event):
                first = [] if kind == 'concern' else record(kind)['events']
                name = self.write('r.json', record(kind, events=[*first, {**event, 'at': '2026-12-26'}]))
                self.assertEqual([alarm['code'] for alarm in self.answer('diary', *AT, name)['alarms']], [code])

    def test_an_event_in_the_future_is_reported(self):
        event = {'type': 'authority-aware', 'at': '2062-12-21', 'recorded': '2026-12-22T09:00:00+00:00'}
        name = self.write('r.json', record('incident', events=[event]))
        self.assertEqual([issue['source'] for issue in self.answer('diary', *AT, name)['left_out']], [name])


class Hints(CommandTest):
    COMMAND_LINE = re.compile(r"(?<![\w-])--[a-z]|\bsafeguard (?:policy|year|search|fund|who|due|report|caseload)\b")

    def test_no_remedy_of_the_library_mentions_the_command(self):
        registry = (ROOT / 'src' / 'base' / 'safeguard-error-registry.def').read_text(encoding='utf-8')
        remedies = re.findall(r'"(.*)"\)$', registry, re.M)
        self.assertEqual(len(remedies), registry.count('\nISSUE ('))
        self.assertEqual([remedy for remedy in remedies if self.COMMAND_LINE.search(remedy)], [])

    def test_no_message_about_a_business_units_files_mentions_the_command(self):
        for module in ('sheet', 'office', 'year', 'report'):
            for source in (ROOT / 'src' / module).glob('*.c'):
                code = re.sub(r'/\*.*?\*/|\'(?:\\.|.)\'', '', source.read_text(encoding='utf-8'), flags=re.S)
                strings = re.findall(r'"((?:\\.|[^"\\\n])*)"', re.sub(r'"\s+"', '', code))
                self.assertEqual([text for text in strings if self.COMMAND_LINE.search(text)], [], source.name)

    def test_the_library_and_the_command_have_the_same_hints(self):
        def find(pattern, *files):
            return {name for file in files for name in re.findall(pattern, file.read_text(encoding='utf-8'), re.M)}

        source = ROOT / 'src'
        marked = find(r'SAFEGUARD_HINT \(\s*"([a-z-]+)"', *source.rglob('*.[ch]'))
        codes = find(r'^ISSUE \(\w+, "([a-z-]+)"', source / 'base' / 'safeguard-error-registry.def')
        worded = find(r'^(?:ADD|REPLACE) \("([a-z-]+)"', source / 'cli' / 'safeguard-cli-hints.def')
        self.assertIn('event-schema', marked)
        self.assertEqual(marked - worded, set())
        # The id of a request type is not written beside SAFEGUARD_HINT.
        self.assertEqual(worded - marked - codes, {'fund-statement'})

    def test_a_hint_is_kept_when_its_error_is_given_an_event_and_a_place(self):
        self.assertEqual(self.run_command('new', 'fund', 'f.json', '--area', 'leeds')[0], 0)
        for fields, code, hint in ((['received', 'from=police', 'qqqq=1'], 'unknown-key', 'TYPE --list'),
                                   (['review-ended'], 'missing-key', 'FIELD=VALUE')):
            error = self.assert_refused(['add', 'f.json', *fields], code, hint)
            self.assertNotIn(hint, error['message'] + error['remedy'])
            self.assertTrue((error['message'] + error['remedy']).isprintable())

    def test_a_hint_is_kept_when_its_error_is_given_the_choices(self):
        self.assertEqual(self.run_command('new', 'concern', 'c.json', '--area', 'leeds')[0], 0)
        words = 'add', 'c.json', 'judgement', 'duty=wizard', 'by=a', 'reason=b'
        self.assertIn("'safeguard add FILE TYPE --list'", ' '.join(self.run_command(*words)[2].split()))

    def test_only_people_get_the_hint_in_a_reports_notice(self):
        name = self.file('actions.csv', 'Action,Owner,Due,Raised\nWrite the plan,Police,01/05/2025,01/06/2025\n')
        words = 'report', name, '--year', '2025-26'
        self.assertIn("'safeguard year --faults'", ' '.join(self.run_command(*words)[1].split()))
        notices = ' '.join(self.answer(*words)['notices'])
        self.assertIn('Data errors in the records', notices)
        self.assertNotRegex(notices, self.COMMAND_LINE)
        self.assertTrue(notices.isprintable())

    def test_only_people_get_the_hint(self):
        name = self.file('contact.json', '{"present": ["child-dyed"]}')
        for words, code, hint in ((['incident', '-p', 'stockport', name], 'unknown-fact', 'safeguard policy show'),
                                  (['policy', 'show', 'stokport'], 'unknown-area', 'safeguard policy list')):
            error = self.assert_refused([*words, '--on', '2019-10-01'], code, hint)
            self.assertNotRegex(error['message'] + error['remedy'], self.COMMAND_LINE)


if __name__ == '__main__':
    unittest.main()
