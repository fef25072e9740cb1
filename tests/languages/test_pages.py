# SPDX-License-Identifier: LGPL-2.1-or-later
"""The pages for those who call the library from another language, followed from top to bottom.

SAFEGUARD_PAGES lists those whose tools are on this machine. A block whose first line is a comment with the
name of a file is that file, or its next part; commands run as they are printed, and the block after them is what
they print, where "..." stands for anything.
"""
import atexit
import collections
import datetime
import functools
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
BLOCK = re.compile(r'^```(\w+)\n(.*?)^```$', re.M | re.S)
NAMED = re.compile(r'(?://|#|--) ([\w.-]+\.\w+)\n')
# Nothing is asked of a registry, and nothing is kept outside of the folder.
NPM = {'npm_config_offline': 'true', 'npm_config_audit': 'false', 'npm_config_fund': 'false',
       'npm_config_update_notifier': 'false'}


# What the package faketime preloads.
CLOCK = next(pathlib.Path('/usr/lib').glob('*/faketime/libfaketime.so.1'), None)
IN_A_YEAR = datetime.date.today() + datetime.timedelta(days=365)


@functools.cache
def pkg_config_environment():
    """Makes pkg-config name the uninstalled library through links whose paths have no spaces.

    The pages are written for an installed library. Their $(pkg-config ...) would split a path that has a space.
    """
    original = pathlib.Path(os.environ.get('PKG_CONFIG_PATH', ''), 'safeguard-1-uninstalled.pc')
    if not original.exists():
        return {}
    links = pathlib.Path(tempfile.mkdtemp())
    atexit.register(shutil.rmtree, links)
    names = {}
    for name, target in {'build': original.parents[1], 'source': ROOT}.items():
        (links / name).symlink_to(target)
        names[str(target).replace(' ', r'\ ')] = str(links / name)
    # One folder may be inside the other, so the longer path is tried first.
    paths = '|'.join(map(re.escape, sorted(names, key=len, reverse=True)))
    text = re.sub(f'(?<==)({paths})', lambda path: names[path[0]], original.read_text(encoding='utf-8'))
    (links / original.name).write_text(text, encoding='utf-8')
    return {'PKG_CONFIG_PATH': str(links)}


def run(commands, folder, **clock):
    environment = {**os.environ, **NPM, **pkg_config_environment(), 'HOME': str(folder), 'LC_ALL': 'C.UTF-8', **clock}
    # A page names Debian's Python because it has PyGObject. Another toolchain's library needs that toolchain's Python.
    commands = commands.replace('/usr/bin/python3', shlex.quote(sys.executable))
    # libfaketime would leave its files in /dev/shm if the shell were its first process.
    owner = ['timeout', '--foreground', '600'] if clock else []
    return subprocess.run([*owner, 'sh', '-eu', '-c', commands], cwd=folder, env=environment, stdin=subprocess.DEVNULL,
                          capture_output=True, encoding='utf-8', timeout=120, check=False)


def write_files(page, folder):
    files = collections.defaultdict(str)
    for _language, text in BLOCK.findall(page):
        named = NAMED.match(text)
        if named:
            files[named[1]] += text
    for name, text in files.items():
        (folder / name).write_text(text, encoding='utf-8')


def output_pattern(text):
    """A regular expression for output as a page prints it."""
    return '(?s)' + re.escape(text).replace(r'\.\.\.', '.*') + r'\Z'


def python_tutorial():
    """The numbered steps of python.md as one program, and the pattern of its output."""
    page = (ROOT / 'doc' / 'python.md').read_text(encoding='utf-8')
    blocks = BLOCK.findall(page[:page.index('\n## Notebooks and pandas\n')])
    program, output = (''.join(text for language, text in blocks if language == wanted)
                       for wanted in ('python', 'text'))
    return program, output_pattern(output)


def read_page(name):
    """A whole page, or one of its main sections if the name has an anchor, as in javascript.md#gjs."""
    file, _, anchor = name.partition('#')
    page = (ROOT / 'doc' / file).read_text(encoding='utf-8')
    sections = {text.partition('\n')[0].lower().replace(' ', '-'): text for text in page.split('\n## ')}
    return sections[anchor] if anchor else page


def follow(test, name, run=run, place=None):
    """In a new folder of the place, by a function that runs commands there."""
    page = read_page(name)
    printed, n_checked = None, 0
    with tempfile.TemporaryDirectory(dir=place) as folder:
        write_files(page, pathlib.Path(folder))
        for language, text in BLOCK.findall(page):
            if language == 'sh':
                done = run(text, pathlib.Path(folder))
                test.assertEqual(done.returncode, 0, f'{text}\n{done.stdout}{done.stderr}')
                printed = done.stdout
            elif language == 'text':
                test.assertRegex(printed, output_pattern(text))
                n_checked += 1
    test.assertGreater(n_checked, 0)


class PagesTest(unittest.TestCase):
    def test_each_page(self):
        for name in os.environ['SAFEGUARD_PAGES'].split():
            with self.subTest(name):
                follow(self, name)

    def test_python_tutorial(self):
        program, expected = python_tutorial()
        done = subprocess.run([sys.executable, '-c', program], capture_output=True, encoding='utf-8', timeout=120,
                              check=False)
        self.assertRegex(done.stdout, expected, done.stderr)

    @unittest.skipUnless('c.md' in os.environ.get('SAFEGUARD_PAGES', '').split() and shutil.which('c++'),
                         'C++ is not installed')
    def test_c_programs_as_cpp(self):
        compiler = 'c++ -x c++ -std=c++11 -Wall -Wextra -Werror $(pkg-config --cflags safeguard-1)'
        with tempfile.TemporaryDirectory() as name:
            folder = shutil.copytree(ROOT / 'examples' / 'area', pathlib.Path(name, 'area'))
            checked = run(f'{compiler} -fsyntax-only *.c', folder)
            self.assertEqual(checked.returncode, 0, checked.stderr)
            write_files(read_page('c.md'), folder)
            done = run(f'{compiler} incident.c $(pkg-config --libs safeguard-1) && ./a.out', folder)
        self.assertIn('Notification of a serious incident: 2026-12-30\n', done.stdout, done.stderr)

    @unittest.skipUnless(CLOCK, 'faketime is not installed')
    def test_each_page_in_a_year(self):
        def run_then(commands, folder):
            return run(commands, folder, LD_PRELOAD=str(CLOCK), FAKETIME=f'@{IN_A_YEAR} 10:00:00', NO_FAKE_STAT='1')
        for name in os.environ['SAFEGUARD_PAGES'].split():
            with self.subTest(name):
                follow(self, name, run_then)


if __name__ == '__main__':
    unittest.main()
