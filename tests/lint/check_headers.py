# SPDX-License-Identifier: LGPL-2.1-or-later
"""The public headers: only the umbrella may be included, it includes them all,
and it compiles as C11 and as C++11 without a warning.

Usage: check_headers.py INCLUDE-FOLDER BUILT-FOLDER CC CXX
BUILT-FOLDER has the headers that Meson writes. CC and CXX are commands, as in 'ccache gcc'.
"""
import pathlib
import re
import shlex
import subprocess
import sys

import house

UMBRELLA = 'safeguard.h'
# Includes nothing of ours and no GLib: plain C for every language that calls functions.
PLAIN = 'safeguard-plain.h'
REFUSAL = 'Only <safeguard/safeguard.h> can be included directly.'
STRICT = ['-Wall', '-Wextra', '-pedantic', '-pedantic-errors', '-Werror', '-fsyntax-only']


def glib_flags():
    flags = subprocess.run(['pkg-config', '--cflags', 'gio-2.0'],
                           check=True, capture_output=True, text=True).stdout
    # GLib's own headers are not what is on trial.
    return [flag.replace('-I', '-isystem', 1) if flag.startswith('-I') else flag
            for flag in shlex.split(flags)]


def compile_text(text, compiler, language, standard, folders):
    command = [*shlex.split(compiler), '-x', language, f'-std={standard}', *STRICT,
               *(f'-I{folder.parent}' for folder in folders), *glib_flags(), '-']
    return subprocess.run(command, input=text, capture_output=True, text=True)


def about_headers(headers, folders, compiler):
    for header in headers:
        for name in re.findall(r'#\s*include\s+["<]([^">]+)', header.read_text()):
            if 'private' in name:
                yield f'{header.name} includes the private {name}'
    # All in one text: a refusal names its header, and does not end the compilation.
    alone = compile_text(''.join(f'#include <safeguard/{header.name}>\n' for header in headers),
                         compiler, 'c', 'c11', folders)
    refused = set(re.findall(fr'([\w.-]+):\d+:\d+: error: #error "{re.escape(REFUSAL)}', alone.stderr))
    for header in headers:
        if header.name not in refused:
            yield f'{header.name} can be included without the umbrella'


def about_umbrella(folders, headers, cc, cxx):
    source = (folders[0] / UMBRELLA).read_text()
    for header in headers:
        if f'#include <safeguard/{header.name}>' not in source:
            yield f'{UMBRELLA} does not include {header.name}'
    program = f'#include <safeguard/{UMBRELLA}>\nint main (void) {{ return 0; }}\n'
    for compiler, language, standard in ((cc, 'c', 'c11'), (cxx, 'c++', 'c++11')):
        result = compile_text(program, compiler, language, standard, folders)
        if result.returncode != 0:
            yield f'{UMBRELLA} as {standard}:\n{result.stderr}'


def about_plain(folder, cc, cxx):
    for compiler, language, standard in ((cc, 'c', 'c99'), (cxx, 'c++', 'c++11')):
        command = [*shlex.split(compiler), '-x', language, f'-std={standard}', *STRICT, f'-I{folder.parent}', '-']
        result = subprocess.run(command, input=f'#include <safeguard/{PLAIN}>\n', capture_output=True, text=True)
        if result.returncode != 0:
            yield f'{PLAIN} as {standard}:\n{result.stderr}'


def main(argument, built, cc, cxx):
    folder, built = pathlib.Path(argument), pathlib.Path(built)
    headers = sorted(path for path in folder.glob('*.h') if path.name not in (UMBRELLA, PLAIN))
    complaints = list(about_headers([*headers, *built.glob('*.h')], (folder, built), cc))
    complaints += about_umbrella((folder, built), headers, cc, cxx)
    complaints += about_plain(folder, cc, cxx)
    house.finish(complaints, len(headers), 'headers')


if __name__ == '__main__':
    main(*sys.argv[1:])
