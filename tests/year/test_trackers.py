# SPDX-License-Identifier: LGPL-2.1-or-later
"""Review trackers, statuses, due dates and owners, as business units type them."""
import csv
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

ON = '2026-12-21'
# Notified on Wed 11 Nov 2026, so the 15 working days end on Wed 2 Dec.
NOVEMBER = {'known': '09/11/2026', 'notified': '11/11/2026'}
# Notified on Wed 3 Jun 2026, so they end on Wed 24 Jun.
JUNE = {'known': '01/06/2026', 'notified': '03/06/2026', 'meeting': '16/06/2026', 'sent': '23/06/2026'}
FIELDS = ('ref', 'occurred', 'known', 'notified', 'deadline', 'meeting', 'sent', 'response', 'decision', 'decided',
          'commissioned', 'due', 'extension', 'published', 'status', 'notes')
HEADINGS = (
    'Ref|Date of incident|Became known|Notified|Rapid review due|Rapid review meeting|Rapid review sent|'
    'National Panel response|Decision|Date of decision|LCSPR commissioned|Report due|Extension|Published|Status|Notes',
    'Case ref|Incident date|Date LA aware|SIN submitted|RR deadline|RR meeting|RR submitted to NP|NP response|'
    'RR outcome|Decision date|Date CSPR commissioned|CSPR due date|Extended to|Date published|Current status|Comments',
    'Case|Date of death|Date referred|Date notified to National Panel|Rapid Review deadline (15 working days)|'
    'Date of Rapid Review meeting|Date Rapid Review report sent to Panel|Response from Panel|Outcome|Date decided|'
    'Reviewer appointed|Target publication date|Extension agreed|LCSPR published|Case status|Latest update')
STEPS = ('notification', 'rapid_review', 'local_review')


def run(files, *options, command='year', on=ON):
    with tempfile.TemporaryDirectory() as folder:
        for name, content in files.items():
            with pathlib.Path(folder, name).open('w', newline='', encoding='utf-8') as file:
                if isinstance(content, dict):
                    json.dump(content, file)
                else:
                    csv.writer(file).writerows(content)
        done = subprocess.run([os.environ['SAFEGUARD'], command, folder, '--on', on, '--json', *options],
                              capture_output=True, check=True)
    return json.loads(done.stdout)


def tracker(cases, headings=HEADINGS[0], without=()):
    columns = [(field, name) for field, name in zip(FIELDS, headings.split('|')) if field not in without]
    return [[name for _, name in columns]] + [[{'ref': f'RR{i}', **case}.get(field, '') for field, _ in columns]
                                              for i, case in enumerate(cases, 1)]


def rows(answer, table='incidents'):
    return answer['tables'][table]['rows']


def statuses(answer):
    return [tuple(row[step] for step in STEPS) for row in rows(answer)]


def faults(answer):
    return sorted({remark['row'] for remark in answer['remarks'] if remark['kind'] == 'fault'})


def record(kind, name, *events, area='england'):
    return {'safeguard-record': 1, 'kind': kind, 'area': area, 'id': name,
            'events': [{'id': f'e{i}', 'type': event[0], 'at': event[1], **dict(*event[2:])}
                       for i, event in enumerate(events)]}


class ReviewsTest(unittest.TestCase):
    CASES = (
        ({**NOVEMBER, 'deadline': '02/12/2026', 'meeting': '25/11/2026', 'decision': 'No LCSPR'},
         ('in time', 'late', None)),
        ({**NOVEMBER, 'meeting': '25/11/2026', 'sent': '04/01/2027'}, ('in time', 'late', None)),
        ({**NOVEMBER, 'sent': 'Due 02/12/2026'}, ('in time', 'late', None)),
        ({**NOVEMBER, 'deadline': '23/12/2026'}, ('in time', 'late', None)),
        ({**NOVEMBER, 'extension': '08/01/2027'}, ('in time', 'due', None)),
        ({**NOVEMBER, 'notes': 'Panel agreed an extension to 08/01/2027'}, ('in time', 'due', None)),
        ({**NOVEMBER, 'notes': 'Requested an extension to 08/01/2027'}, ('in time', 'late', None)),
        ({**NOVEMBER, 'response': '15/12/2026'}, ('in time', 'not known', None)),
        ({**NOVEMBER, 'response': 'Awaited', 'sent': '03/12/2026'}, ('in time', 'done late', None)),
        ({'known': '09/11/2026'}, ('late', None, None)),
        ({'known': '09/11/2026', 'notified': 'N/A', 'decision': 'Criteria not met'}, (None, None, None)),
        ({'occurred': '09/11/2026', 'notified': '11/11/2026', 'sent': '01/12/2026'}, ('in time', 'in time', None)),
        ({'occurred': '01/10/2026', 'notified': '11/11/2026', 'sent': '01/12/2026'}, ('not known', 'in time', None)),
        ({**JUNE, 'decision': 'LCSPR', 'decided': '16/06/2026'}, ('in time', 'in time', 'late')),
        ({**JUNE, 'decision': 'LCSPR', 'commissioned': '01/08/2026'}, ('in time', 'in time', 'due')),
        ({**JUNE, 'decision': 'LCSPR', 'due': 'Autumn 2026'}, ('in time', 'in time', 'late')),
        ({**JUNE, 'decision': 'LCSPR', 'due': '01/12/2026', 'extension': 'March 2027'}, ('in time', 'in time', 'due')),
        ({**JUNE, 'decision': 'LCSPR', 'due': '01/12/2026', 'published': 'Expected 15/12/2026'},
         ('in time', 'in time', 'late')),
        ({**JUNE, 'decision': 'LCSPR', 'published': 'Not to be published'}, ('in time', 'in time', None)),
        ({**JUNE, 'decision': 'LCSPR', 'published': '01/12/2026'}, ('in time', 'in time', 'in time')),
        ({**JUNE, 'decision': 'No LCSPR', 'due': '01/12/2026'}, ('in time', 'in time', None)))

    def test_each_step_under_any_headings(self):
        for headings in HEADINGS:
            with self.subTest(headings=headings):
                answer = run({'reviews.csv': tracker([case for case, _ in self.CASES], headings)})
                self.assertEqual(statuses(answer), [expected for _, expected in self.CASES])
                self.assertEqual([row['rapid_review_due'] for row in rows(answer)[3:5]], ['2026-12-02', '2027-01-08'])
                self.assertIn('23 Dec 2026', rows(answer)[3]['note'])
                self.assertEqual(answer['questions'], [])
                self.assertEqual(faults(answer), [])

    def test_one_case_per_column(self):
        table = [['Review tracker'], *zip(*tracker([case for case, _ in self.CASES]))]
        self.assertEqual(statuses(run({'cases.csv': table})), [expected for _, expected in self.CASES])

    def test_decisions(self):
        local = ('LCSPR', 'Criteria met - LCSPR', 'Criteria not met but CSPR agreed', 'LCSPR, not yet started',
                 'No national review, LCSPR to be commissioned', 'No LCSPR; the panel disagreed, so LCSPR', 'SCR',
                 'Local Child Safeguarding Practice Review', 'LCSPR - no national review')
        others = ('Does not meet criteria for LCSPR', 'LCSPR not required', 'LCSPR: no', 'No CSPR - local learning',
                  'Criteria not met', 'NFA', 'Criteria for an LCSPR not met', 'LCSPR criteria not met', 'TBC',
                  'Awaiting decision', 'Possible LCSPR', 'LCSPR?', 'Local learning review', 'National review',
                  'Learning event instead of an LCSPR', 'Criteria met, but no LCSPR', 'LCSPR was not recommended')
        texts = (*local, *others, 'See minutes')
        answer = run({'reviews.csv': tracker([{**JUNE, 'decision': text} for text in texts])})
        self.assertEqual([text for text, row in zip(texts, rows(answer)) if row['local_review']], list(local))
        self.assertEqual(faults(answer), [len(texts) + 1])

    def test_a_meeting_is_not_the_sending(self):
        answer = run({'reviews.csv': tracker([{**NOVEMBER, 'meeting': '25/11/2026'}], without=['sent'])})
        self.assertEqual(statuses(answer), [('in time', 'not known', None)])
        self.assertIn('rapid review of RR1', ' '.join(answer['summary']['lines']))

    def test_references_that_look_like_dates(self):
        for refs in (['RR/26/1', 'RR/26/2'], ['SIN 26/01', 'SIN 26/02'], ['26/01', '26/02']):
            with self.subTest(refs=refs):
                answer = run({'reviews.csv': tracker([{**JUNE, 'ref': ref} for ref in refs], without=['known'])})
                self.assertEqual([(row['ref'], row['known']) for row in rows(answer)], [(ref, None) for ref in refs])

    def test_a_tracker_without_notifications(self):
        answer = run({'reviews.csv': tracker([{'known': '09/11/2026', 'deadline': '02/12/2026'},
                                              {'known': '09/11/2026', 'meeting': '25/11/2026'}], without=['notified'])})
        self.assertEqual(statuses(answer), [('not known', 'late', None), ('not known', 'not known', None)])
        self.assertIn('rapid review of RR2', ' '.join(answer['summary']['lines']))

    def test_dates_in_the_wrong_order(self):
        swapped = {**JUNE, 'known': JUNE['notified'], 'notified': JUNE['known']}
        typo = run({'reviews.csv': tracker([JUNE, JUNE, swapped])})
        self.assertEqual((faults(typo), typo['questions']), ([4], []))
        misread = run({'reviews.csv': tracker([swapped, swapped, JUNE])})
        self.assertEqual({question['column'] for question in misread['questions']}, {3, 4})

    def test_a_bare_deadline_is_placed_by_its_dates(self):
        answer = run({'reviews.csv': [['Ref', 'Became known', 'Notified', 'Deadline', 'Rapid review sent'],
                                      ['RR1', '01/06/2026', '03/06/2026', '24/06/2026', '23/06/2026']]})
        self.assertEqual([row['local_review_due'] for row in rows(answer)], [None])
        self.assertEqual([question['column'] for question in answer['questions']], [4])


class StoredRecordsTest(unittest.TestCase):
    TYPES = {'known': 'authority-aware', 'notified': 'notification-sent', 'decided': 'local-review-decided',
             'sent': 'rapid-review-sent', 'published': 'local-review-published'}

    def test_a_row_and_its_incident_record_agree(self):
        cases = ({'known': '2026-12-17'}, {'known': '2026-11-09'}, {'known': '2026-11-02', 'notified': '2026-11-11'},
                 {'known': '2026-04-01', 'notified': '2026-04-08', 'decided': '2026-04-28', 'sent': '2026-05-05'},
                 {'known': '2025-12-19', 'notified': '2025-12-24', 'decided': '2026-01-14', 'sent': '2026-01-16',
                  'published': '2026-07-15'})
        sheet = {'reviews.csv': tracker([{**case, 'decision': 'LCSPR' * ('decided' in case)} for case in cases])}
        stored = {f'{i}.json': record('incident', f'RR{i}', *((self.TYPES[key], case[key]) for key in case))
                  for i, case in enumerate(cases, 1)}
        answers = [run(files) for files in (sheet, stored, {**sheet, **stored})]
        tables = [[{**row, 'place': None} for row in rows(answer)] for answer in answers]
        self.assertEqual(statuses(answers[0]), [('due', None, None), ('late', None, None), ('done late', 'late', None),
                                                ('in time', 'done late', 'late'), ('in time', 'in time', 'done late')])
        self.assertEqual(tables[1], tables[0])
        self.assertEqual(tables[2], tables[0])

    def test_a_row_and_its_dispute_record_agree(self):
        cases = (('2025-10-20', ''), ('2025-05-19', '2025-05-27'), ('2025-05-19', '2025-09-01'))
        sheet = {'disputes.csv': [['Ref', 'Raised', 'Raised by', 'Raised with', 'Stage', 'Date resolved'],
                                  *([f'D{i}', raised, 'Police', 'Health', 1, resolved]
                                    for i, (raised, resolved) in enumerate(cases))]}
        head = {'kind': 'between-practitioners', 'parties': ['police', 'health']}
        stored = {f'{i}.json': record('dispute', f'D{i}', ('raised', raised, head),
                                      *[('resolved', resolved)] * bool(resolved), area='islington')
                  for i, (raised, resolved) in enumerate(cases)}
        pack = pathlib.Path(__file__).resolve().parents[1] / 'escalation/london-adopted.yaml'
        tables = [[[row[key] for key in ('timing', 'due', 'stage', 'state', 'working_days')]
                   for row in rows(run(files, '--policy', 'islington', '--packs', pack, on='2025-12-31'), 'disputes')]
                  for files in (sheet, stored)]
        self.assertEqual([row[0] for row in tables[0]], ['late', 'in time', 'done late'])
        self.assertEqual(tables[1], tables[0])

    def test_a_dispute_names_the_policy_that_is_not_included(self):
        sheet = {'disputes.csv': [['Ref', 'Raised', 'Raised by', 'Raised with'],
                                  ['D1', '2025-10-20', 'Police', 'Health']]}
        (row,) = rows(run(sheet, '--policy', 'stockport', on='2025-12-31'), 'disputes')
        self.assertIn('Greater Manchester Escalation Policy', row['note'])

    def test_danger_that_only_words_suggest_is_not_stated_as_a_fact(self):
        raised = {'kind': 'between-practitioners', 'parties': ['police', 'health']}
        answer = run({
            'a.json': record('dispute', 'D1', ('raised', ON, {**raised, 'challenge': 'He is being strangled now'})),
            'b.json': record('dispute', 'D2', ('raised', ON, raised), ('immediate-risk', ON)),
            'c.json': record('dispute', 'D3', ('raised', '2026-12-17', raised), ('immediate-risk', '2026-12-17'),
                             ('immediate-risk-ended', '2026-12-18'),
                             ('escalated', ON, {'challenge': 'He is being strangled now'}))})
        self.assertEqual({row['ref']: row['note'] for row in rows(answer, 'disputes')},
                         {'D1': 'A child may be at immediate risk', 'D2': 'A child is at immediate risk',
                          'D3': 'A child may be at immediate risk'})
        confirmed, suggested = answer['overview']['dangers']
        self.assertRegex(confirmed, '999.*: D2')
        self.assertRegex(suggested, '999 if a child is in danger.*: D1')

    def test_danger_in_a_stored_incident_is_shown(self):
        answer = run({'a.json': record('incident', 'RR1', ('authority-aware', ON), ('immediate-risk', ON))})
        self.assertRegex(' '.join(answer['summary']['lines']), 'Call 999.*RR1')


class ActionsTest(unittest.TestCase):
    def read(self, heading, texts, above=()):
        usual = {'Owner': 'Police', 'Raised': '01/05/2026', 'Due': '01/06/2026'}
        table = [*above, ['Ref', 'Action', *{**usual, heading: ''}],
                 *([f'A{i}', f'Write guide number {i}', *{**usual, heading: text}.values()]
                   for i, text in enumerate(texts))]
        answer = run({'actions.csv': table})
        return {texts[int(row['ref'][1:])]: row for row in rows(answer, 'actions')}, answer

    def check(self, heading, still_open, ended, above=()):
        found, answer = self.read(heading, (*still_open, *ended), above)
        self.assertEqual(set(found), set(still_open))
        return answer

    def test_statuses(self):
        answer = self.check(
            'Status', ('Completed in part', 'Partially complete', 'Not yet complete', 'To be completed', '90%', 'TBC',
                       'Complete (90%)', 'Awaiting decision', 'Complete - subject to sign-off', 'Incomplete',
                       'Nearing completion', 'Red'),
            ('Complete', '100%', 'Closed - superseded', 'Not required', 'Completed late', 'NFA',
             'Action no longer needed'))
        self.assertEqual(faults(answer), [])

    def test_an_unknown_status_is_open_and_asked_about(self):
        answer = self.check('Status', ('Embedded', 'Blue', 'Green', '2 of 5 completed', 'N/A'), ('Done',))
        self.assertEqual([question['row'] for question in answer['questions']], [2, 3, 4, 5, 6])

    def test_a_key_outranks_the_defaults(self):
        key = [['Key: Blue = complete, Green = on track, Closed = no more evidence'], []]
        self.assertEqual(faults(self.check('Status', ('Green',), ('Blue', 'Closed'), key)), [])

    def test_closing_dates(self):
        self.check('Date completed',
                   ('Expected 03/07/2026', 'In part 03/07/2026', '03/07/2026 (planned)', '03/07/2027'),
                   ('03/07/2026', '04/07/2026', '05/07/2026', 'Yes', '03/07/2026 (due 01/06/2027)'))

    def test_running_updates(self):
        self.check('Updates', ('05/08/26 Reopened\n03/07/26 Complete', '03/07/26 Survey completed. 05/08/26 Delayed',
                               'Police input is not required', '03/07/26 Done. 05/08/26 Reopened'),
                   ('05/08/26 Complete\n03/07/26 Still waiting', '03/07/26 Chased. 05/08/26 Done',
                    '05/09/26 Done\n05/08/26 Reopened\n03/07/26 Done', '03/07/26 Done. 05/01/27 Reported'))

    def test_months_and_seasons(self):
        dates = {'Autumn 2026': '2026-11-30', 'Spring term': '2027-03-31', 'Summer 26': '2026-08-31',
                 'Winter 2026/27': '2027-02-28', 'Sept': '2026-09-30', 'Summer term 2026/27': '2027-07-31',
                 'End of autumn term': '2026-12-31', 'Spring 2027': '2027-05-31',
                 '30/09/26\n30/06/26': '2026-09-30', '30/06/26 extended to October 2026': '2026-10-31'}
        found, _ = self.read('Due', list(dates))
        self.assertEqual({text: row['due'] for text, row in found.items()}, dates)

    def test_owners_on_separate_lines(self):
        for text, owners in (('Police\nHealth', {'Police', 'Health'}), ('Ann Abel\nBo Brand', {'Ann Abel', 'Bo Brand'}),
                             ('Early Help\nPolice', {'Early Help', 'Police'}),
                             ('Ann Abel\nHead of Service', {'Ann Abel (Head of Service)'}),
                             ('Ann Abel\nPolice\nBo Brand\n(Health)', {'Ann Abel (Police)', 'Bo Brand (Health)'})):
            with self.subTest(text=text):
                self.assertEqual(set(self.read('Owner', [text])[1]['actions']['late_by_owner']), owners)

    def test_audits_and_disputes(self):
        states = ('Partly resolved', 'Unresolved', 'Withdrawn', 'Resolved')
        answer = run({
            'audits.csv': [['Ref', 'Audit theme', 'Planned for', 'Date completed', 'Status'],
                           *([f'AU{i}', f'Theme number {i}', '01/06/2026', '', status]
                             for i, status in enumerate(('Completed in part', 'Cancelled', 'Complete')))],
            'disputes.csv': [['Ref', 'Raised', 'Raised by', 'Raised with', 'Status'],
                             *([f'D{i}', '01/06/2026', 'Police', 'Health', status]
                               for i, status in enumerate(states))]})
        self.assertEqual([row['ref'] for row in rows(answer, 'late') if row['kind'] == 'audit'], ['AU0'])
        self.assertEqual([row['state'] for row in rows(answer, 'disputes')], ['open', 'open', 'withdrawn', 'settled'])


if __name__ == '__main__':
    unittest.main()
