#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Keeps the packs of a release, byte for byte, in an archive that is named after their version.

An archive has only the files that differ from the release before it. An empty file means that a pack was removed.

Usage: keep.py PACKS RELEASES     the folder of the packs, and that of the archives
"""
import sys
import zipfile
from pathlib import Path
from xml.etree import ElementTree

RESOURCES = '''<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!-- Written by ./run keep-packs. -->
<gresources>
  <gresource prefix="/org/safeguard/releases">
{}  </gresource>
</gresources>
'''


def read_packs(folder: Path) -> dict[str, bytes]:
    """Those that the library has, by the names that it has them under."""
    listed = ElementTree.parse(folder / 'safeguard-packs.gresource.xml')
    paths = [folder / str(file.text) for file in listed.findall('gresource[@prefix="/org/safeguard/packs"]/file')]
    return {path.name: path.read_bytes() for path in paths}


def list_versions(releases: Path) -> list[str]:
    return sorted(path.stem for path in releases.glob('*.zip'))


def read_release(releases: Path, version: str) -> dict[str, bytes]:
    """All the packs of the last release up to this version."""
    packs: dict[str, bytes] = {}
    for kept in list_versions(releases):
        if kept <= version:
            with zipfile.ZipFile(releases / f'{kept}.zip') as archive:
                packs.update((name, archive.read(name)) for name in archive.namelist())
    return {name: text for name, text in packs.items() if text}


def write_changes(path: Path, before: dict[str, bytes], packs: dict[str, bytes]) -> None:
    """The archive does not depend on the date or the machine."""
    with zipfile.ZipFile(path, 'w') as archive:
        for name in sorted(before.keys() | packs.keys()):
            if before.get(name) != packs.get(name):
                entry = zipfile.ZipInfo(name)
                entry.create_system = 3
                entry.external_attr = 0o100644 << 16
                archive.writestr(entry, packs.get(name, b''), zipfile.ZIP_DEFLATED, 9)


def keep(folder: Path, releases: Path) -> None:
    version = (folder / 'VERSION').read_text().strip()
    path = releases / f'{version}.zip'
    packs, before = read_packs(folder), read_release(releases, version)
    if all(kept < version for kept in list_versions(releases)):
        write_changes(path, before, packs)
    elif not path.exists():
        sys.exit(f'a later release is already kept: set {folder / "VERSION"} to a later day')
    elif before != packs:
        sys.exit(f'{path} has other packs, which somebody may have pinned: set {folder / "VERSION"} to a later day')
    files = ''.join(f'    <file alias="{kept}">{kept}.zip</file>\n' for kept in list_versions(releases))
    (releases / 'safeguard-kept.gresource.xml').write_text(RESOURCES.format(files))
    print(f'{path}: {len(packs)} packs')


if __name__ == '__main__':
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    keep(Path(sys.argv[1]), Path(sys.argv[2]))
