# SPDX-License-Identifier: LGPL-2.1-or-later
"""The examples that help, manual and README print, and the folder in which they run."""
import collections
import os
import pathlib
import re
import shutil
import subprocess
import textwrap

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
COMMAND = pathlib.Path(os.environ['SAFEGUARD'])
FILES = ROOT / 'examples' / 'files'
PAGES = ['README.md', *(str(path.relative_to(ROOT)) for path in sorted((ROOT / 'doc').rglob('*.md')))]
# Followed step by step, in tests of their own.
for followed in ('writing-a-pack', 'c', 'dotnet', 'handles', 'http', 'javascript', 'java', 'sql',
                 'reference/older-calls'):
    PAGES.remove(f'doc/{followed}.md')

BLOCK = re.compile(r'^```(\w*)\n(.*?)^```$', re.M | re.S)
HERE = re.compile(r"<<-?\s*'?(\w+)'?")
VERB = re.compile(r'  ((?:(?:policy|fund) |report (?=check))?[a-z][a-z-]*)\b.*?  +\S')
# "safeguard ...   # refused: no-edition" is how an example says that it is to be refused.
REFUSED = re.compile(r'# refused: ([a-z-]+)$')
# A page that says this is exempt from the comparison of its Python output.
DEPENDS_ON_TODAY = "output depends on today's date"

Example = collections.namedtuple('Example', 'source text')


# What the package faketime preloads. Its command shares memory under the number of its process, which
# may be taken.
CLOCK = next(pathlib.Path('/usr/lib').glob('*/faketime/libfaketime.so.1'), None)
# The first process with that clock makes files in /dev/shm, and removes them in an exit handler. A shell runs no such
# handlers, so this program starts it.
CLOCK_OWNER = ['timeout', '--foreground', '600']


def clock(date):
    """The environment in which it is ten o'clock on that date."""
    if CLOCK is None:
        raise AssertionError('the package faketime is missing: without it every date would be today')
    return {'LD_PRELOAD': str(CLOCK), 'FAKETIME': f'@{date} 10:00:00', 'NO_FAKE_STAT': '1'}


def run(command, folder, date=None):
    """As somebody would who has `safeguard` on the PATH, in that folder."""
    environment = {**os.environ, 'PATH': f'{COMMAND.parent}{os.pathsep}{os.environ["PATH"]}',
                   'LC_ALL': 'C.UTF-8', **(clock(date) if date else {})}
    environment.pop('COLUMNS', None)
    return subprocess.run([*CLOCK_OWNER, *command], cwd=folder, env=environment, stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=120, check=False)


def said(*arguments):
    """What the command prints."""
    return run([COMMAND, *arguments], ROOT).stdout


def commands(text):
    """One command each, with the lines that it goes on over and what is fed to it."""
    whole, until = '', None
    for line in text.splitlines():
        whole += line + '\n'
        here = HERE.search(line)
        if until is None and here:
            until = here[1]
        elif until == line:
            until = None
        if until is None and not line.endswith('\\'):
            if whole.strip() and not whole.startswith('#'):
                yield whole.strip()
            whole = ''


def verbs():
    found = (VERB.match(line) for line in said('help', '--all').splitlines())
    return [match[1] for match in found if match]


def in_help(*verb):
    return textwrap.dedent(said(*verb, '--help').partition('Examples:\n')[2])


def in_manual_page():
    text = (ROOT / 'doc' / 'safeguard.1.rst').read_text(encoding='utf-8')
    return textwrap.dedent(text.partition('EXAMPLES\n')[2].partition('::\n')[2])


def on_page(name):
    """Its blocks for the shell, with or without a prompt, and the indented lines and the cells of tables that
    call the command. Programs in C are followed by a test of their own."""
    text = (ROOT / name).read_text(encoding='utf-8')
    found = [re.sub(r'^\$ ', '', block, flags=re.M) for language, block in BLOCK.findall(text)
             if language == 'sh' and not block.startswith('cc ') or block.startswith('$ ')]
    text = BLOCK.sub('', text)
    cells = (f'{cell}\n' for cell in re.findall(r'\| `(safeguard [^`|]+)` (?=\|)', text))
    return ''.join([*found, *re.findall(r'^    (safeguard .*\n)', text, re.M), *cells])


def examples():
    """The examples by where they are printed. Those of one source follow on each other."""
    texts = {'safeguard help': in_help(), 'doc/safeguard.1.rst': in_manual_page()}
    texts.update((f'safeguard help {verb}', in_help(*verb.split())) for verb in verbs())
    texts.update((name, on_page(name)) for name in PAGES)
    return {source: [Example(source, command) for command in commands(text)]
            for source, text in texts.items() if text}


def programs():
    """The Python of each page: its blocks are one program."""
    found = {name: ''.join(block for language, block in BLOCK.findall(
        (ROOT / name).read_text(encoding='utf-8')) if language == 'python') for name in PAGES}
    return {name: program for name, program in found.items() if program}


def python_steps(name):
    """A page's Python blocks, each with its printed output, or None if the page does not show it.

    The output is a text block that follows directly, or after one line that ends with a colon.
    """
    text = (ROOT / name).read_text(encoding='utf-8')
    blocks = list(BLOCK.finditer(text))
    steps = []
    for block, following in zip(blocks, [*blocks[1:], None]):
        if block[1] == 'python':
            shown = (following and following[1] == 'text'
                     and re.fullmatch(r'\s*(.*:\s*)?', text[block.end():following.start()]))
            steps.append((block[2], following[2] if shown else None))
    return steps


def programs_with_output():
    """The steps of each page that shows Python output, unless the page says that it depends on today's date."""
    pages = {name: python_steps(name) for name in PAGES
             if DEPENDS_ON_TODAY not in ' '.join((ROOT / name).read_text(encoding='utf-8').split())}
    return {name: steps for name, steps in pages.items() if any(output for _code, output in steps)}


def folder_of(source):
    """Below the files: a page whose commands read all the files of a folder has one of its own."""
    own = pathlib.Path(source).stem
    return own if source.startswith('doc/') and (FILES / own).is_dir() else '.'


def prepare(folder):
    """The files in a new folder, with what their README has the reader make."""
    shutil.copytree(FILES, folder)
    for command in commands(on_page('examples/files/README.md')):
        done = run(['sh', '-c', command], folder)
        if done.returncode:
            raise AssertionError(f'{command}: {done.stderr}')
