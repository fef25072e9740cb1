# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs one program in each of the five languages. Each is written once for C, Python and JavaScript."""
import json
import os
import pathlib
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
C_PROGRAM = os.path.abspath(sys.argv[1])


def list_commands(name):
    return {'C': [C_PROGRAM],
            'PyGObject': [sys.executable, HERE / f'{name}.py', 'gi'],
            'import safeguard': [sys.executable, HERE / f'{name}.py', 'safeguard'],
            'GJS': [os.environ['GJS'], '-m', HERE / f'{name}.mjs', 'gi://Safeguard?version=1'],
            'Node.js': [os.environ['NODE'], HERE / f'{name}.mjs', f'{os.environ["SAFEGUARD_NODE"]}/index.mjs']}


def run(command, *arguments, folder=None):
    """Returns the JSON that the program prints."""
    done = subprocess.run([*command, *arguments], cwd=folder, capture_output=True, encoding='utf-8', check=False)
    if done.returncode or done.stderr:
        raise AssertionError(f'{command}: {done.returncode}\n{done.stderr}')
    return json.loads(done.stdout)
