# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each Debian package, installed in a root with what it depends on and nothing else, does its main job there.

What its user brings besides, such as a compiler, comes when the libraries of its programs are found without it.
"""
import contextlib
import os
import pathlib
import shutil
import sys
import tempfile
import unittest

import clean_root

SOURCE = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
DEBS = pathlib.Path(os.environ['SAFEGUARD_DEBS'])
sys.path.insert(0, str(SOURCE / 'tests' / 'languages'))
import test_pages  # noqa: E402

NODE = '''
mkdir node_modules
ln -s "$(pkg-config --variable=nodedir safeguard-1)" node_modules/libsafeguard
node incident.mjs
'''
HTTP = r'''
coproc server { exec safeguard-http --port 0 2>log; }
trap "kill $server_PID" EXIT
read -r line <&"${server[0]}"
exec 3<>"/dev/tcp/127.0.0.1/${line##*:}"
printf 'GET /health HTTP/1.0\r\nHost: %s\r\n\r\n' "${line##*/}" >&3
cat <&3
'''


def deb(name):
    [found] = DEBS.glob(f'{name}_*.deb')
    return found


def with_own(names):
    """These packages, and those of the same source that they depend on."""
    found, waiting = {}, list(names)
    while waiting:
        name = waiting.pop()
        if name not in found:
            found[name] = deb(name)
            depends = clean_root.output('dpkg-deb', '--field', found[name], 'Depends')
            waiting += [other for either in clean_root.alternatives(depends) for other in either
                        if any(DEBS.glob(f'{other}_*.deb'))]
    return found


class DebsTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.machine = clean_root.Machine()

    def said(self, root, commands):
        done = root.run(commands, root.folder / 'tmp')
        self.assertEqual((done.returncode, done.stderr), (0, ''), commands)
        return done.stdout

    @contextlib.contextmanager
    def installed(self, *names, brought=()):
        """A root with these packages and those of the commands that are brought."""
        own = with_own(names)
        with clean_root.clean_root(self.machine, *own.values()) as root:
            self.assertEqual(self.missing_libraries(root, own), [])
            if brought:
                root.bring(brought)
            yield root

    def missing_libraries(self, root, names):
        files = [path for name in names for path in self.said(root, f'dpkg --listfiles {name}').splitlines()]
        programs = []
        for path in files:
            file = root.folder / path[1:]
            if file.is_file() and not file.is_symlink():
                with open(file, 'rb') as opened:
                    if opened.read(4) == b'\x7fELF':
                        programs.append(path)
        return [line.strip() for path in programs for line in self.said(root, f'ldd {path}').splitlines()
                if 'not found' in line]

    def assert_judged(self, text):
        """What the concern of the README comes to in every language."""
        self.assertRegex(text, r"(?s)^Tell children's social care today\..*Children Act 1989")

    def test_a_dependency_that_is_left_out(self):
        with tempfile.TemporaryDirectory() as folder:
            clean_root.output('dpkg-deb', '--raw-extract', deb('safeguard'), f'{folder}/safeguard')
            control = pathlib.Path(folder, 'safeguard', 'DEBIAN', 'control')
            fields = control.read_text(encoding='utf-8')
            control.write_text(fields.replace(' libyaml-0-2,', ''), encoding='utf-8')
            self.assertNotEqual(control.read_text(encoding='utf-8'), fields)
            package = pathlib.Path(folder, 'safeguard.deb')
            clean_root.output('dpkg-deb', '--build', '--root-owner-group', '-Znone', f'{folder}/safeguard', package)
            with clean_root.clean_root(self.machine, package) as root:
                self.assertEqual(self.missing_libraries(root, ['safeguard']), ['libyaml-0.so.2 => not found'])

    def test_c(self):
        """A program is compiled with the one package, and runs with the other."""
        with self.installed('libsafeguard-dev', brought=['cc', 'pkg-config']) as root, \
                self.installed('libsafeguard-1-0') as server:
            shutil.copy(SOURCE / 'examples' / 'c' / 'concern.c', root.folder / 'tmp')
            self.said(root, 'cc concern.c -o concern $(pkg-config --cflags --libs safeguard-1)')
            self.said(root, '''
                library=$(pkg-config --variable=libdir safeguard-1)/libsafeguard-1.a
                cc concern.c -o static $(pkg-config --static --cflags --libs safeguard-1 |
                  sed "s|-lsafeguard-1|$library|")''')
            shutil.copy(root.folder / 'tmp' / 'concern', server.folder / 'tmp')
            self.assert_judged(self.said(server, './concern'))
            self.assertEqual(self.said(root, './static'), self.said(server, './concern'))
            self.assertNotIn('libsafeguard', self.said(root, 'ldd static'))
            test_pages.follow(self, 'c.md', root.run, root.folder / 'tmp')

    def test_python(self):
        with self.installed('python3-safeguard') as root:
            shutil.copy(SOURCE / 'examples' / 'python' / 'concern.py', root.folder / 'tmp')
            self.assert_judged(self.said(root, 'python3 concern.py'))
            page = (SOURCE / 'doc' / 'python.md').read_text(encoding='utf-8')
            tutorial, expected = test_pages.python_tutorial()
            introspected = next(text for _, text in test_pages.BLOCK.findall(page) if 'import gi\n' in text)
            for program, pattern in ((tutorial, expected), (introspected, "^Tell children's social care today")):
                (root.folder / 'tmp' / 'page.py').write_text(program, encoding='utf-8')
                self.assertRegex(self.said(root, 'python3 page.py'), pattern)

    def test_gjs(self):
        with self.installed('gir1.2-safeguard-1', brought=['gjs']) as root:
            test_pages.follow(self, 'javascript.md#gjs', root.run, root.folder / 'tmp')

    def test_node(self):
        """A server has the package alone. Then as its page says, but for npm, which is a way to copy files."""
        with self.installed('node-libsafeguard', brought=['node']) as root:
            self.assertEqual(self.said(root, """
                folder=$(dpkg --listfiles node-libsafeguard | sed -n 's,/index.cjs$,,p')
                node -p "require('$folder').open().workingDays('2019-12-20', 15)" """), '2020-01-15\n')
            root.install(*with_own(['libsafeguard-dev']).values())
            root.bring(['pkg-config'])
            page = (SOURCE / 'doc' / 'javascript.md').read_text(encoding='utf-8')
            test_pages.write_files(page, root.folder / 'tmp')
            self.assertIn('Notification of a serious incident: 2026-12-30\n', self.said(root, NODE))

    def test_command(self):
        with self.installed('safeguard') as root:
            self.assertEqual(self.said(root, 'safeguard working-days 2026-01-05 5'), '2026-01-12  Mon 12 Jan 2026\n')
            self.assert_judged(self.said(root, """
                echo '{"present": ["neglect"]}' | safeguard assess --policy leeds -"""))

    def test_the_command_brings_its_libraries(self):
        with self.installed('safeguard') as root:
            shutil.copy(SOURCE / 'examples' / 'files' / 'census.xml', root.folder / 'tmp')
            # The second reads the workbook of the first before it replaces it.
            for _ in range(2):
                self.said(root, 'safeguard caseload census.xml --output caseload.xlsx')
            self.assertEqual((root.folder / 'tmp' / 'caseload.xlsx').read_bytes()[:2], b'PK')
            self.assertRegex(clean_root.output('dpkg-deb', '--field', deb('safeguard'), 'Depends'), r'\blibssl3')

    def test_http(self):
        with self.installed('safeguard-http') as root:
            self.assertTrue((root.folder / 'lib/systemd/system/safeguard-http.service').is_file())
            self.assertEqual(list(root.folder.glob('etc/systemd/**/safeguard-http*')), [])
            (root.folder / 'tmp' / 'health.sh').write_text(HTTP, encoding='utf-8')
            self.assertRegex(self.said(root, 'bash -e health.sh'), r'(?s)^HTTP/1.1 200 .*"packs_version"')

    def test_sqlite(self):
        with self.installed('safeguard-sqlite', brought=['sqlite3']) as root:
            self.assertEqual(self.said(root, '''
                sqlite3 -cmd ".load $(dpkg --listfiles safeguard-sqlite | sed -n 's/[.]so$//p')" :memory: \\
                  "SELECT safeguard_working_days('2026-01-05', 5)"'''), '2026-01-12\n')


if __name__ == '__main__':
    unittest.main()
