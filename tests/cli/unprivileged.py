# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs a program as a user to whom file permissions apply, even when root runs the tests.

That user may be unable to reach the sources, the build or TMPDIR, so everything that the program needs is copied.
"""
import contextlib
import os
import pathlib
import re
import shutil
import subprocess
import tempfile

NOBODY = {'user': 65534, 'group': 65534, 'extra_groups': []}
SUPPRESSIONS = re.compile(r'(?<![^:\s,])suppressions=(?:"([^"]*)"|([^:\s,]+))')


@contextlib.contextmanager
def public_folder():
    """A temporary folder that every user can read."""
    with tempfile.TemporaryDirectory(dir='/tmp') as name:
        os.chmod(name, 0o755)
        yield pathlib.Path(name)


def copy(path, folder, mode):
    copied = shutil.copy(path, folder)
    os.chmod(copied, mode)
    return copied


def sanitizer_options(folder):
    """The options of the sanitizers, with their suppression files copied into the folder."""
    return {name: SUPPRESSIONS.sub(lambda found: f'suppressions={copy(found[1] or found[2], folder, 0o644)}', value)
            for name, value in os.environ.items() if name.endswith('SAN_OPTIONS')}


def run(program, *arguments, cwd):
    options = {'cwd': cwd, 'capture_output': True, 'text': True, 'check': False}
    if os.geteuid() != 0:
        return subprocess.run([program, *arguments], **options)
    with public_folder() as folder:
        return subprocess.run([copy(program, folder, 0o755), *arguments],
                              env={**os.environ, **sanitizer_options(folder)}, **NOBODY, **options)
