# SPDX-License-Identifier: LGPL-2.1-or-later
"""The usual linters over new files of a language, and mypy over what of new Python is no test.

Usage: check_linters.py SOURCE-ROOT LANGUAGE CACHE

The languages are c, python and javascript; shell has check-shell.sh. What older-files.txt lists is left
out. CACHE is a folder for what a linter keeps from one run to the next.
"""
import collections
import os
import pathlib
import subprocess
import sys

import house
import used_declarations

HERE = pathlib.Path(__file__).parent
OLDER = HERE / 'older-files.txt'
FLAKE8 = ['flake8', '--isolated', '--max-line-length=120']
# Modules without types, such as gi, are taken as they are. With namespace packages, mypy would find the GI overrides
# under two names and stop.
MYPY = ['mypy', '--disallow-untyped-defs', '--disallow-incomplete-defs', '--ignore-missing-imports',
        '--no-namespace-packages', '--cache-dir=/dev/null']
ESLINT = [HERE / 'javascript/node_modules/.bin/eslint', f'--config={HERE / "javascript/eslint.config.mjs"}',
          '--max-warnings=0', '--no-color']
# cppcheck's description of these GLib functions is wrong, so it is given other names for them.
MISDESCRIBED = ('g_array_set_clear_func', 'g_ascii_formatd', 'g_date_strftime', 'g_file_open_tmp',
                'g_ptr_array_set_free_func', 'g_strchomp', 'g_strchug', 'g_string_free', 'g_unichar_to_utf8')
MACROS = ('SAFEGUARD_COMPILATION', 'G_GNUC_PRINTF(a,b)=', 'G_DEFINE_ENUM_TYPE(...)=',
          'G_ENCODE_VERSION(a,b)=((a)<<16|(b)<<8)', 'G_GINT64_MODIFIER="l"', 'G_GINT64_FORMAT="lld"',
          'G_GUINT64_FORMAT="llu"', 'G_GSIZE_FORMAT="zu"', *(f'{name}=other_{name}' for name in MISDESCRIBED))
# Without --std, cppcheck uses the newest C standard that it knows.
CPPCHECK = [os.environ.get('CPPCHECK', 'cppcheck'), '--quiet', '--language=c', '--library=gtk', '--inline-suppr',
            '--enable=warning,performance,portability', '--template=gcc', '--error-exitcode=1', '-j2',
            f'--suppressions-list={HERE.resolve() / "cppcheck-allowed.txt"}', *(f'-D{macro}' for macro in MACROS)]
ENDINGS = {'c': ('.c',), 'python': ('.py',), 'javascript': ('.js', '.cjs', '.mjs')}


def is_of(language, path):
    if path.suffix or language != 'python':
        return path.suffix in ENDINGS[language]
    with path.open('rb') as file:
        first = file.readline()
    return first.startswith(b'#!') and b'python' in first


def new_files(root, older, language):
    """Their names from the top of the tree."""
    names = (str(path.relative_to(root)) for path in house.files(root) if is_of(language, path))
    return [name for name in names if name not in older]


def split_namesakes(names):
    """mypy rejects two scripts with the same name in one run, so the second goes in another group."""
    groups, seen = collections.defaultdict(list), collections.Counter()
    for name in sorted(names):
        path = pathlib.PurePath(name)
        module = path.parent.name if path.stem == '__init__' else path.stem
        groups[seen[module]].append(name)
        seen[module] += 1
    return groups.values()


def commands(root, language, names, cache):
    """Yields each command, the files that it checks and the folder that it runs in."""
    if language == 'c':
        folders = (root / 'include', root / 'src', *sorted({path.parent for path in (root / 'src').rglob('*.h')}))
        copies = pathlib.Path(cache) / 'sources'
        for name in names:
            used_declarations.copy(root / name, copies / name, folders)
        yield [*CPPCHECK, *(f'-I{folder}' for folder in folders), '--cppcheck-build-dir=..'], names, copies
    elif language == 'javascript':
        yield ESLINT, names, root
    else:
        yield FLAKE8, names, root
        for group in split_namesakes(name for name in names if not name.startswith('tests/')):
            yield MYPY, group, root


def complaints(root, language, names, cache):
    for command, checked, folder in commands(root, language, names, cache):
        if checked:
            done = subprocess.run([*command, *checked], cwd=folder, capture_output=True, text=True, check=False)
            if done.returncode:
                yield done.stdout + done.stderr


def main(argument, language, cache):
    root = house.root_of(argument)
    names = new_files(root, set(house.text_of(OLDER).splitlines()), language)
    pathlib.Path(cache).mkdir(parents=True, exist_ok=True)
    house.finish(list(complaints(root, language, names, cache)), len(names), 'new files')


if __name__ == '__main__':
    main(*sys.argv[1:])
