# SPDX-License-Identifier: LGPL-2.1-or-later
"""NEWS.md, debian/changelog, meson.build and the list of releases agree about each version.

Usage: check_releases.py SOURCE-ROOT
"""
import datetime
import email.utils
import re
import sys

import house

RELEASES = 'doc/reference/releases.md'


def find_problems(news, changelog, releases, current):
    """Each argument is a file's text, except for the current version."""
    headings = re.findall(r'^## (\S+)(?: \((\d+ \w+ \d{4})\))?', news, re.M)
    versions = [version for version, _date in headings]
    dates = {version: datetime.datetime.strptime(date, '%d %B %Y').date() for version, date in headings if date}
    entries = re.findall(r'^libsafeguard \((\S+)-\d+\).*?^ -- .*?>  (.*?)$', changelog, re.M | re.S)
    yield from (f'NEWS.md: give {version} a date.' for version in versions if version not in dates)
    if versions[:1] != [current] or [version for version, _date in entries[:1]] != [current]:
        yield f'NEWS.md and debian/changelog must start with {current}, as in meson.build.'
    for version, date in entries:
        if email.utils.parsedate_to_datetime(date).date() != dates.get(version):
            yield f'debian/changelog: give {version} the same date as in NEWS.md.'
    if re.findall(r'^\| (\S+) \| `[0-9a-f]{40}` \|', releases, re.M) != versions[1:]:
        yield f'{RELEASES}: list the full commit of each version before {current}, newest first.'


def main(argument):
    root = house.root_of(argument)
    texts = [house.text_of(root / name) for name in ('NEWS.md', 'debian/changelog', RELEASES)]
    current = re.search(r"^ *version: '(.+?)'", house.text_of(root / 'meson.build'), re.M)[1]
    house.finish(list(find_problems(*texts, current)), len(texts), 'files')


if __name__ == '__main__':
    main(*sys.argv[1:])
