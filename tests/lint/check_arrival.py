# SPDX-License-Identifier: LGPL-2.1-or-later
"""The feed decides once whether a row is news, so casework must not work that out from when the row arrived.

Usage: check_arrival.py SOURCE-ROOT
"""
import re
import sys

import house

COMMENT_OR_STRING = re.compile(r'/\*.*?\*/|"(?:\\.|[^"\\\n])*"', re.S)
# Only a fed record's log has the dates of arrival.
ARRIVAL = re.compile(r'\w*(?:arriv|first_load|feed_mark|feed_log|feed_times|logged_row'
                     r'|FeedMark|FeedLog|FeedTimes|LoggedRow)\w*')
ORIGIN = re.compile(r'\{([^{}]*)\} SafeguardRowOrigin;')
DECISIONS = ['flags', 'live_from', 'news_day']


def read_code(path):
    return COMMENT_OR_STRING.sub('', house.text_of(path))


def main(argument):
    root = house.root_of(argument)
    paths = sorted((root / 'src' / 'casework').glob('*.[ch]'))
    complaints = [f"{path.relative_to(root)}: {name} is about a row's arrival. Use the row's news_day"
                  for path in paths for name in sorted(set(ARRIVAL.findall(read_code(path))))]
    origin = ORIGIN.search(read_code(root / 'src' / 'record' / 'safeguard-feed-mark-private.h'))
    if re.findall(r'(\w+)\s*[,;]', origin[1]) != DECISIONS:
        complaints.append(f'SafeguardRowOrigin must give the rules only {", ".join(DECISIONS)}')
    house.finish(complaints, len(paths), 'files')


if __name__ == '__main__':
    main(*sys.argv[1:])
