# SPDX-License-Identifier: LGPL-2.1-or-later
"""year reads one true history in many layouts, saved by LibreOffice, and is never wrong without saying so.

SAFEGUARD_LAYOUT_SEEDS gives other seeds, such as 100-299. SAFEGUARD_LAYOUT_KEEP names a folder to keep the files in.
"""
import collections
import json
import os
import pathlib
import random
import shutil
import subprocess
import tempfile
import unittest

import history
import saving
import trackers

FIRST, LAST = map(int, os.environ.get('SAFEGUARD_LAYOUT_SEEDS', '0-59').split('-'))
FORMATS = ['xlsx', 'ods', 'xls', 'csv', 'docx']
FORMATTING = {'merge', 'strike', 'colour', 'hide', 'symbol'}
NEEDS_FORMATTING = {'merged', 'struck', 'colour', 'hidden'}
MAX_ROUNDS = 12
READS_XLS = os.environ.get('READS_XLS') == 'true'


class Office:
    """One history in one format. For docx, the actions are in minutes and the rest is in a workbook."""

    def __init__(self, seed, root):
        chance = random.Random(seed)
        self.seed, self.format, self.is_plain = seed, FORMATS[seed % 5], seed % 40 < 5
        self.folder = root / f'{seed}-{self.format}'
        self.workbook_format = 'xlsx' if self.format == 'docx' else self.format
        events = history.invent(chance)
        self.truth = history.true_answers(events)
        self.sheets = []
        for topic, lay_out in trackers.LAYOUTS.items():
            abilities = ({'merge', 'strike'} if (self.format, topic) == ('docx', 'actions')
                         else {'title'} if self.format == 'csv' else {'title'} | FORMATTING)
            self.sheets += lay_out(trackers.Style(chance, self.is_plain, abilities), getattr(events, topic))
        self.minutes = self.sheets[0] if self.format == 'docx' else None
        # FreeXL gives no formatting. The command must say so, and the remedy is to save the file as .xlsx.
        self.loses_formatting = self.format == 'xls' and bool(NEEDS_FORMATTING & set(self.sheets[0].features))
        self.resaved = root / f'{seed}-xls-saved-as-xlsx'
        # An export loses formatting, so only a sheet that does not depend on it is also saved as CSV.
        exportable = [sheet for sheet in self.sheets if sheet is not self.minutes
                      and not (NEEDS_FORMATTING | {'ticks'}) & set(sheet.features)]
        self.exports = (self.sheets if self.format == 'csv'
                        else [chance.choice(exportable)] if not self.is_plain and chance.random() < 0.3 else [])

    def write(self, scratch, jobs):
        stem = scratch / str(self.seed)
        workbook = saving.write_workbook(stem, [sheet for sheet in self.sheets if sheet is not self.minutes])
        for ending in {self.workbook_format} | ({'csv'} if self.exports else set()):
            jobs[ending].append(workbook)
        if self.loses_formatting:
            jobs['xlsx'].append(stem.with_suffix('.xls'))
        if self.minutes:
            jobs['docx'].append(saving.write_minutes(stem, self.minutes))

    def collect(self, scratch):
        self.folder.mkdir(parents=True)
        for sheet in self.exports:
            shutil.move(scratch / f'{self.seed}-{sheet.name}.csv', self.folder / f'{sheet.name}.csv')
        if self.loses_formatting:
            shutil.copytree(self.folder, self.resaved)
            shutil.move(scratch / f'{self.seed}.xlsx', self.resaved / 'Tracker.xlsx')
        if self.format != 'csv':
            ending = self.workbook_format
            shutil.move(scratch / f'{self.seed}.{ending}', self.folder / f'Tracker.{ending}')
        if self.minutes:
            shutil.move(scratch / f'{self.seed}.docx', self.folder / 'Minutes.docx')

    def ask(self, folder):
        return subprocess.run([os.environ['SAFEGUARD'], 'year', folder, '--on', str(history.ON), '--json'],
                              stdin=subprocess.DEVNULL, capture_output=True, text=True)

    def find_sheet(self, place):
        name = pathlib.PurePath(place['file'] or '')
        if '.docx' in name.name:
            return self.minutes
        return next((sheet for sheet in self.sheets
                     if sheet.name == (name.stem if name.suffix == '.csv' else place['sheet'])), None)

    def reply(self, question):
        """Returns the line that the keeper of the sheet would choose, or None if no choice is true."""
        sheet = self.find_sheet(question)
        choices = {line.rsplit(' = ', 1)[1]: line for line in question['lines']}
        subject = question['lines'][0].split()[0]
        if subject == 'first':
            true = [history.GROUPS[0]]
        elif sheet is None:
            true = []
        elif subject == 'table':
            true = [sheet.kind, 'nothing']
        elif subject == 'column':
            field = sheet.fields.get(question['column'])
            true = [field, {'actual': 'amount', 'status': 'notes'}.get(field), 'nothing']
        elif subject == 'copy':
            true = ['yes']
        else:
            true = sheet.meanings.get((question['row'], question['column'])) or sheet.meanings.get(question['row'], [])
        return next((choices[word] for word in true if word in choices), None)

    def find_warnings(self, answer, kind):
        """The questions and warnings that point to a sheet of this kind, and to a column of it that matters."""
        if self.loses_formatting and kind == 'actions' and self.warns_of_formatting(answer):
            return answer['not_read']
        warnings = answer['questions'] + [one for one in answer['remarks'] if one['kind'] == 'fault'] + [
            one for one in answer['not_read'] if not self.is_meant_to_be_left_out(one)]
        return [one for one in warnings if (sheet := self.find_sheet(one)) and sheet.kind == kind
                and sheet.fields.get(one['column']) != 'ref']

    def warns_of_formatting(self, answer):
        return any((one['file'], one['sheet']) == ('Tracker.xls', None) for one in answer['not_read'])

    def is_meant_to_be_left_out(self, omission):
        sheet = self.find_sheet(omission)
        return sheet and (sheet.is_hidden or (sheet.has_struck_row and omission['row'] == len(sheet.rows)))

    def describe(self, kind, found):
        features = {feature for sheet in self.sheets if sheet.kind == kind for feature in sheet.features}
        features |= {'exported' for sheet in self.exports if sheet.kind == kind and self.format != 'csv'}
        missing, extra = (sorted(facts, key=str)[:2] for facts in (self.truth[kind] - found, found - self.truth[kind]))
        return f'{self.folder.name} {kind} {sorted(features)}: missing {missing}, extra {extra}'


def read_answers(answer):
    """Each fact ends with the number of times that it was given."""
    rows = collections.defaultdict(list, {name: table['rows'] for name, table in answer['tables'].items()})
    facts = {
        'actions': [(one['action'], tuple(sorted(name for name in history.AGENCIES if name in (one['owner'] or ''))),
                     one['due'], max(one['days_late'] or 0, 0)) for one in rows['actions']],
        'incidents': [(one['known'], one['notification'], str(one['rapid_review_finished']), one['rapid_review'],
                       one['local_review'] is not None, str(one['published'])) for one in rows['incidents']],
        'disputes': [(one['raised'], one['step'], str(one['settled']), one['state'] == 'open')
                     for one in rows['disputes']],
        'attendance': [(one['group'], one['agency'], one['present'], one['expected']) for one in rows['attendance']
                       if one['group'] in history.GROUPS and one['agency'] != 'All agencies']
        + [(one['group'], one['day']) for one in rows['meetings']],
        'fund': [(one['part'], one['pence']) for one in rows['fund']
                 if one['part'] in ('All income', 'All spending', 'Balance')],
        'risks': [(one['risk'], one['score']) for one in rows['risks']],
    }
    return {kind: {(*fact, count) for fact, count in collections.Counter(found).items()}
            for kind, found in facts.items()}


@unittest.skipUnless(shutil.which('soffice'), 'LibreOffice is not installed')
class LayoutTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        temporary = tempfile.TemporaryDirectory()
        cls.addClassCleanup(temporary.cleanup)
        scratch = pathlib.Path(temporary.name)
        root = pathlib.Path(os.environ.get('SAFEGUARD_LAYOUT_KEEP', scratch / 'offices'))
        cls.offices = [Office(seed, root) for seed in range(FIRST, LAST + 1)]
        # A kept folder is used again, because LibreOffice takes most of the time.
        new = [office for office in cls.offices if not office.folder.exists()]
        jobs = collections.defaultdict(list)
        for office in new:
            office.write(scratch, jobs)
        for ending in sorted(jobs):
            saving.convert(jobs[ending], ending, scratch)
        for office in new:
            office.collect(scratch)
        for office in cls.offices:
            for folder in (office.folder, office.resaved):
                (folder / 'safeguard-year.txt').unlink(missing_ok=True)
            done = office.ask(office.folder)
            if office.format == 'xls' and not READS_XLS and 'as .xlsx' in done.stdout:
                office.answer = None
            elif done.returncode != 0:
                raise AssertionError(f'{office.folder.name}: {done.stdout} {done.stderr}')
            else:
                office.answer = json.loads(done.stdout)
        cls.offices = [office for office in cls.offices if office.answer]

    def assert_none(self, problems):
        self.assertFalse(bool(problems), f'{len(problems)} in {len(self.offices)} offices:\n' + '\n'.join(problems))

    def test_plain_layouts_are_right_with_no_questions(self):
        problems = []
        for office in self.offices:
            if office.is_plain:
                problems += [f'{office.folder.name} asks: {one["asks"]}' for one in office.answer['questions']]
                problems += [f'{office.folder.name} warns: {one["place"]}' for kind in office.truth
                             for one in office.find_warnings(office.answer, kind)]
                problems += [office.describe(kind, found) for kind, found in read_answers(office.answer).items()
                             if found != office.truth[kind]]
        self.assert_none(problems)

    def test_no_answer_is_wrong_without_a_warning(self):
        self.assert_none([office.describe(kind, found) for office in self.offices
                          for kind, found in read_answers(office.answer).items()
                          if found != office.truth[kind] and not office.find_warnings(office.answer, kind)])

    def test_hidden_sheets_and_struck_rows_are_named(self):
        self.assert_none([f'{office.folder.name}: {sheet.name}' for office in self.offices for sheet in office.sheets
                          if (sheet.is_hidden or sheet.has_struck_row)
                          and not (office.loses_formatting and office.warns_of_formatting(office.answer))
                          and sheet not in map(office.find_sheet, office.answer['not_read'])])

    def test_true_replies_give_true_answers(self):
        problems = []
        for office in self.offices:
            folder, lines = office.resaved if office.loses_formatting else office.folder, []
            answer = json.loads(office.ask(folder).stdout) if office.loses_formatting else office.answer
            for _ in range(MAX_ROUNDS):
                new = [line for line in map(office.reply, answer['questions']) if line and line not in lines]
                if not new:
                    break
                lines += new
                (folder / 'safeguard-year.txt').write_text('\n'.join(lines) + '\n', encoding='utf-8')
                answer = json.loads(office.ask(folder).stdout)
            problems += [f'{office.folder.name} still asks at {one["place"]}: {one["asks"]} {one["lines"][:4]}'
                         for one in answer['questions']]
            problems += [office.describe(kind, found) for kind, found in read_answers(answer).items()
                         if found != office.truth[kind]]
        self.assert_none(problems)


if __name__ == '__main__':
    unittest.main()
