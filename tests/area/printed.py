# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reads a record's documents as lines of text."""
import html
import re


def read(record, name, at=None, to=None):
    """The cells of a table's row are on one line, with " | " between them."""
    page = re.sub(r'\s*\n\s*', '', record.document(name, 'html', to=to, at=at).decode().partition('<body')[2])
    page = re.sub(r'</(tr|p|h\d|li)>', '\n', re.sub(r'<br\s*/?>', '; ', re.sub(r'</t[dh]>', ' | ', page)))
    return html.unescape(re.sub(r'<[^>]+>', '', page))


def list_rows(page, heading):
    """The cells of each row in the last table under the heading, without its own headings."""
    lines = page.rsplit(heading + '\n', 1)[1].split('\n')[1:]
    n_rows = next(place for place, line in enumerate(lines + ['']) if not line.endswith(' | '))
    return [line.split(' | ')[:-1] for line in lines[:n_rows]]


def list_history(record, at=None):
    return list_rows(read(record, 'record', at), 'History')
