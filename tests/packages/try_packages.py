# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs each script beside this one over the packages that were made, and writes a log as Meson's tests do. The scripts
are also given a git repository of the sources in the tarball.

Usage: try_packages.py SOURCE-ROOT PACKAGES LOG [SCRIPT]
"""
import json
import pathlib
import subprocess
import sys
import tempfile


def make_repository(packages, folder):
    [archive] = pathlib.Path(packages).glob('libsafeguard-*.tar.gz')
    git = ['git', '-C', folder, '-c', 'user.name=test', '-c', 'user.email=test@example.com']
    for command in (['tar', '-C', folder, '--strip-components=1', '-xzf', archive], [*git, 'init', '--quiet'],
                    [*git, 'add', '--all'], [*git, 'commit', '--quiet', '--message=The library']):
        subprocess.run(command, check=True)
    broken = [path for path in pathlib.Path(folder).rglob('*') if path.is_symlink() and not path.exists()]
    assert not broken, f'links in the sources that lead nowhere: {broken}'


def main(source, packages, log, only='*'):
    scripts = sorted(pathlib.Path(__file__).parent.glob(f'{only}.sh'))
    with open(log, 'w', encoding='utf-8') as lines, tempfile.TemporaryDirectory() as repository:
        make_repository(packages, repository)
        for script in scripts:
            done = subprocess.run(['sh', script, source, packages, repository], stdin=subprocess.DEVNULL,
                                  capture_output=True, text=True, timeout=1800, check=False)
            result = 'FAIL' if done.returncode else 'OK'
            print(f'{script.stem}: {result}', flush=True)
            json.dump({'name': f'package-{script.stem}', 'result': result, 'stdout': done.stdout,
                       'stderr': done.stderr}, lines)
            lines.write('\n')


if __name__ == '__main__':
    main(*sys.argv[1:])
