# SPDX-License-Identifier: LGPL-2.1-or-later
"""The stub is what mypy accepts, and says what the library is in Python.

Usage: check_stub.py STUB
"""
import ast
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

import gi

gi.require_version('Safeguard', '1')
from gi.repository import GObject, Safeguard  # noqa: E402  (the version comes first)

GOOD = '''
import datetime
import pathlib
from typing import Optional
from gi.repository import Safeguard

def describe(issue: Safeguard.Issue, citation: Safeguard.Citation) -> str:
    page: Optional[str] = citation.page
    if issue.code == Safeguard.Error.UNKNOWN_FACT and page is None:
        return issue.code.value_nick
    print(dict(issue))
    return issue.to_text() + str(issue.get_line() + issue.line)

def record(policy: Safeguard.Policy, partnership: Safeguard.Partnership) -> None:
    concern = Safeguard.Concern(policy.thresholds, facts={'neglect': None, 'abuse': True},
                                events={'type': 'referral-received', 'at': datetime.date(2019, 10, 7)})
    policy.thresholds.assess_at(concern, '2019-10-08T12:00')
    partnership.hold_seat('chair', 'p1', from_=datetime.datetime(2019, 10, 7), until=None)
    Safeguard.Vote(policy.governance, 'summon').cast('police', 'yes')
    Safeguard.Catalogue(pathlib.Path(name) for name in ('a.yaml', 'b.yaml'))

def use_the_handles(area: Safeguard.Area) -> None:
    clock = Safeguard.Reviews(area).ask([{'type': 'authority-aware'}], datetime.date(2027, 1, 4)).notification
    risk = Safeguard.Governance(area).start(None, 'k-1', kind='risk')
    print(clock and clock.due, risk.to_typed().id, Safeguard.Thresholds(area).find_level(['neglect'], age=7).duty)
    print(area.sync_folder('rows.csv', 'cases', dry_run=True)['in_danger'])
    print([team['headline'] for team in area.list_due('cases', by='team').teams or []])

def use_an_area() -> None:
    area = Safeguard.Area.open('leeds', packs=['ours.yaml'], now=datetime.date(2026, 12, 22))
    record = area.create('incident', 'r-1')
    aware = record.add('authority-aware', at='2026-12-12', by='local-authority')
    record.add('facts', {'in-area': True}, child_died=None)
    record.correct(aware, 'Wrong date entered', at=datetime.date(2026, 12, 21))
    record.retract(aware, reason='Wrong record')
    result = area.load(record.to_json()).evaluate(known='2026-12-22')
    print([(clock.name, clock.due, clock.overdue) for clock in result.due if clock.state == 'overdue'])
    assert result.concern and result.concern.level and result.meeting and result.dispute and result.fund
    print(result.provisional, result.concern.level.name, result.meeting.quorate, result.dispute.stage)
    print([line.pence / 100 for line in result.fund.income + result.fund.expenditure], result.votes[0].pivotal)
    print((result.next_steps[0].schema or {})['properties'], [dict(event) for event in record.current_events])
'''
BAD = '''
from gi.repository import Safeguard

def describe(issue: Safeguard.Issue) -> int:
    return issue.to_text()
'''


def run_mypy(stub, program):
    with tempfile.TemporaryDirectory() as folder:
        package = pathlib.Path(folder, 'gi', 'repository')
        package.mkdir(parents=True)
        (package.parent / '__init__.pyi').touch()
        (package / '__init__.pyi').touch()
        (package / 'Safeguard.pyi').write_text(stub)
        path = pathlib.Path(folder, 'program.py')
        path.write_text(program)
        return subprocess.run(
            [sys.executable, '-m', 'mypy', '--strict', '--no-incremental', '--cache-dir=/dev/null',
             str(path), str(package / 'Safeguard.pyi')],
            cwd=folder, capture_output=True, text=True, env={'MYPYPATH': folder, 'PATH': ''})


def about_neighbours(stub):
    """Installed beside other libraries of `gi`, the stub takes nothing from them."""
    source = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'], 'bindings/python/gi-stubs')
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([sys.executable, '-m', 'venv', '--system-site-packages', '--without-pip', folder], check=True)
        package = next(pathlib.Path(folder).glob('lib/python*/site-packages')) / 'gi-stubs' / 'repository'
        shutil.copytree(source, package.parent)
        (package / 'Safeguard.pyi').write_text(stub)
        program = pathlib.Path(folder, 'program.py')
        program.write_text('import gi; gi.require_version("Safeguard", "1"); from gi.repository import GLib, Safeguard\n'
                           'GLib.get_home_dir()\nnumber: int = Safeguard.Citation().get_page()\n')
        result = subprocess.run(
            [sys.executable, '-m', 'mypy', f'--python-executable={folder}/bin/python', '--cache-dir=/dev/null',
             str(program)], capture_output=True, text=True, check=False)
    wrong = [line for line in result.stdout.splitlines() if ': error:' in line]
    if len(wrong) != 1 or ':3:' not in wrong[0]:
        yield f'beside other libraries, mypy says of line 3 only that it is wrong, not:\n{result.stdout}{result.stderr}'


def stubbed(tree):
    """Class name -> the names that the stub gives it."""
    return {node.name: {member.name if isinstance(member, ast.FunctionDef)
                        else member.targets[0].id for member in node.body
                        if isinstance(member, (ast.FunctionDef, ast.Assign))}
            for node in tree.body if isinstance(node, ast.ClassDef)}


def real(klass):
    return {name for name in vars(klass) if not name.startswith(('_', 'do_'))} - {'props'}


def main(path):
    stub = pathlib.Path(path).read_text()
    complaints = []
    for program, wanted in ((GOOD, 0), (BAD, 1)):
        result = run_mypy(stub, program)
        if result.returncode != wanted:
            complaints.append(f'mypy exits {result.returncode}, not {wanted}:\n'
                              f'{result.stdout}{result.stderr}{program}')
    complaints += about_neighbours(stub)
    classes = stubbed(ast.parse(stub))
    for name, members in classes.items():
        klass = getattr(Safeguard, name)
        complaints += [f'{name}.{member} is in the stub only' for member in sorted(members)
                       if not hasattr(klass, member)]
        complaints += [f'{name}.{member} is not in the stub' for member in sorted(real(klass))
                       if issubclass(klass, GObject.Object) and member not in members]
    for complaint in complaints:
        print(complaint)
    return 1 if complaints or not classes else 0


if __name__ == '__main__':
    sys.exit(main(*sys.argv[1:]))
