#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Keeps the packs of a release, byte for byte, in one archive that is named by their version.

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


def read_archive(path: Path) -> dict[str, bytes]:
    with zipfile.ZipFile(path) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def write_archive(path: Path, packs: dict[str, bytes]) -> None:
    """Nothing of the day or the machine is in it."""
    with zipfile.ZipFile(path, 'w') as archive:
        for name in sorted(packs):
            entry = zipfile.ZipInfo(name)
            entry.create_system = 3
            entry.external_attr = 0o100644 << 16
            archive.writestr(entry, packs[name], zipfile.ZIP_DEFLATED, 9)


def keep(folder: Path, releases: Path) -> None:
    version = (folder / 'VERSION').read_text().strip()
    path = releases / f'{version}.zip'
    packs = read_packs(folder)
    if not path.exists():
        write_archive(path, packs)
    elif read_archive(path) != packs:
        sys.exit(f'{path} has other packs, which somebody may have pinned: set {folder / "VERSION"} to a later day')
    files = ''.join(f'    <file alias="{kept.stem}">{kept.name}</file>\n' for kept in sorted(releases.glob('*.zip')))
    (releases / 'safeguard-kept.gresource.xml').write_text(RESOURCES.format(files))
    print(f'{path}: {len(packs)} packs')


if __name__ == '__main__':
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    keep(Path(sys.argv[1]), Path(sys.argv[2]))
