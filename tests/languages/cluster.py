# SPDX-License-Identifier: LGPL-2.1-or-later
"""A PostgreSQL server of one's own, on a socket in a folder that goes with it."""
import contextlib
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile

# Debian keeps each version in a folder of its own.
BIN = next((path for path in sorted(pathlib.Path('/usr/lib/postgresql').glob('*/bin'), reverse=True)
            if (path.parent / 'lib' / 'plpython3.so').exists()), None)
SETTINGS = "-c listen_addresses='' -c fsync=off -c log_min_messages=fatal -k "


def run(*command, **environment):
    """As the user of the server, who may not be root."""
    user = ['runuser', '-u', 'postgres', '--'] if os.getuid() == 0 else []
    done = subprocess.run([*user, *command], cwd='/', env={**os.environ, **environment}, stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=120, check=False)
    if done.returncode:
        raise AssertionError(f'{command}: {done.stdout}')


@contextlib.contextmanager
def cluster(library):
    """What a client's environment needs to reach it. The server finds the library in a folder that it may read."""
    with contextlib.ExitStack() as stack:
        name = stack.enter_context(tempfile.TemporaryDirectory(prefix='pg-', dir='/tmp'))
        os.chmod(shutil.copy(library, f'{name}/libsafeguard-1.so.0'), 0o755)
        if os.getuid() == 0:
            shutil.chown(name, 'postgres')
        run(f'{BIN}/initdb', '--pgdata', f'{name}/data', '--username=postgres', '--auth=trust', '--encoding=UTF8',
            '--locale=C.UTF-8', '--no-sync')
        run(f'{BIN}/pg_ctl', '--pgdata', f'{name}/data', '--log', f'{name}/log', '--options', SETTINGS + name, '--wait',
            'start', LD_LIBRARY_PATH=name)
        stack.callback(run, f'{BIN}/pg_ctl', '--pgdata', f'{name}/data', '--mode=immediate', '--wait', 'stop')

        def end(*_signal):
            """A test that is ended for its time leaves no server behind."""
            stack.close()
            os._exit(1)

        signal.signal(signal.SIGTERM, end)
        yield {'PGHOST': name, 'PGUSER': 'postgres', 'PGDATABASE': 'postgres'}
