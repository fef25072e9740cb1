# SPDX-License-Identifier: LGPL-2.1-or-later
# Needs: openssl
"""Every kind of file that the command writes, for the tests of writing."""
import collections
import os
import pathlib
import shutil
import subprocess

from command import CommandTest

FILES = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'examples', 'files')
ACTIONS = ('Ref,Action,Group,Owner,Raised,Due,Finished,Status\n'
           'A1,{},Executive,Police,15/05/2025,30/06/2025,,Open\n'
           'A2,Train staff,Audit Group,Health,15/05/2025,30/06/2025,,Open\n')
CHILDREN = ('Child ID,Date of referral,Assessment start date,Assessment completed\n'
            'KID{},2024-05-01,2024-05-01,2024-09-02\n')

# `command` writes different content with `first` and with `second`.
Kind = collections.namedtuple('Kind', 'command path first second mode')
DAYS = ('--on', '2025-12-31'), ('--on', '2026-05-29')
YEARS = ('--year', '2024-25'), ('--year', '2025-26')
YEAR, REPORT = ('year', 'actions.csv', '--output'), ('report', 'actions.csv', '--year', '2025-26', '--output')
AUTUMN = ('--on', '2025-09-30'), ('--on', '2026-05-29')
MINUTES = ('document', 'minutes', 'meeting-record.json', '--output')
DECEMBER = ('--at', '2026-12-16'), ('--at', '2026-12-17')
KINDS = {
    'caseload workbook': Kind(('caseload', 'children.csv', '--output'), 'out/a.xlsx', *YEARS, 0o600),
    'published workbook': Kind(('caseload', 'children.csv', '--publish', '--output'), 'out/a.xlsx', *YEARS, 0o644),
    'trend page': Kind(('caseload', 'children.csv', '--trend', '--output'), 'out/a.html', *YEARS, 0o600),
    'published trend page': Kind(('caseload', 'children.csv', '--trend', '--publish', '--output'), 'out/a.html', *YEARS,
                                 0o644),
    'caseload picture': Kind(('caseload', 'children.csv', '--svg'), 'out/a.svg', *YEARS, 0o644),
    'incident picture': Kind(('incident', '-p', 'stockport', 'incident.json', '--svg'), 'out/a.svg',
                             ('--at', '2019-10-11'), ('--at', '2019-10-18'), 0o600),
    'empty workbook': Kind(('year', '--new'), 'out/a.xlsx', *DAYS, 0o644),
    'year workbook': Kind(YEAR, 'out/a.xlsx', *DAYS, 0o600),
    'year page': Kind(YEAR, 'out/a.html', *DAYS, 0o600),
    'agenda': Kind(('year', 'actions.csv', '--agenda', 'Executive', '--output'), 'out/a.docx', *DAYS, 0o600),
    'year pages': Kind(YEAR, 'out/executive.html', *DAYS, 0o600),
    'report page': Kind(REPORT, 'out/a.html', *AUTUMN, 0o644),
    'report in Word': Kind(REPORT, 'out/a.docx', *AUTUMN, 0o644),
    'report workbook': Kind(('report', 'actions.csv', '--output'), 'out/a.xlsx', *YEARS, 0o600),
    'report folder': Kind(REPORT, 'out/actions_by_source.csv', ('--on', '2025-04-02'), AUTUMN[1], 0o644),
    'Word document': Kind(MINUTES, 'out/a.docx', *DECEMBER, 0o600),
    'document page': Kind(MINUTES, 'out/a.html', *DECEMBER, 0o600),
    'team lists': Kind(('show', 'meeting-record.json', '--by', 'team', '--output'), 'out/no-team.txt',
                       DECEMBER[0], ('--at', '2027-06-01'), 0o600),
    'rules': Kind(('policy', 'show', 'england', '--output'), 'out/a.docx', *DAYS, 0o644),
    'pack': Kind(('policy', 'new', 'borchester', '--output'), 'out/a.yaml',
                 ('--from', '2027-04-01'), ('--from', '2028-04-01'), 0o644),
    'signature': Kind(('policy', 'sign'), 'out/pack.yaml.sig', ('--key', 'one.pem'), ('--key', 'two.pem'), 0o644),
}
if os.environ.get('SAFEGUARD_WORKBOOKS') == 'false':
    KINDS = {name: kind for name, kind in KINDS.items() if not kind.path.endswith('.xlsx')}


def arguments(kind, variant):
    target = kind.path.removesuffix('.sig') if kind.path.startswith(('out/a.', 'out/pack.')) else 'out/'
    return (*kind.command, target, *variant)


class OutputTest(CommandTest):
    def setUp(self):
        super().setUp()
        self.addCleanup(os.umask, os.umask(0o022))
        self.out = self.folder / 'out'
        self.file('actions.csv', ACTIONS.format('Agree the budget'))
        self.file('children.csv', CHILDREN.format(1))
        shutil.copy(FILES / 'incident.json', self.folder)
        shutil.copy(FILES / 'meeting-record.json', self.folder)
        for name in ('one.pem', 'two.pem'):
            subprocess.run(['openssl', 'genpkey', '-algorithm', 'ed25519', '-out', self.folder / name], check=True)
        self.reset()

    def reset(self, files=None):
        shutil.rmtree(self.out, ignore_errors=True)
        self.out.mkdir()
        for name, content in (files or {'pack.yaml': b'id: ours\n'}).items():
            (self.out / name).write_bytes(content)

    def saved(self):
        return {path.name: path.read_bytes() for path in self.out.iterdir()}

    def expect(self, status, *words):
        """Returns what the command printed on standard error."""
        found, _out, err = self.run_command(*words)
        self.assertEqual(found, status, err)
        return err

    def each_kind(self, check):
        for name, kind in KINDS.items():
            with self.subTest(name):
                self.reset()
                check(kind, self.folder / kind.path)
