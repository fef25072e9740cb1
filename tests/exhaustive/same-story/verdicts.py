# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reads a table whose rows have patterns, then a verdict and a reason."""
from fnmatch import fnmatchcase


def fits(key, row):
    return all(any(fnmatchcase(value, pattern) for pattern in cell.split())
               for value, cell in zip(key, row[:-2], strict=True))


def list_problems(found, path):
    """`found` has an example for each key. Each key needs a row, and each row needs a key."""
    rows = [line.split('\t') for line in path.read_text().splitlines() if not line.startswith('#')]
    places = {key: next((place for place, row in enumerate(rows) if fits(key, row)), None) for key in found}
    return [*(f'Not judged: {" ".join(key)}\n    {found[key]}' for key in sorted(found) if places[key] is None),
            *(f'Not needed: {" | ".join(row[:-2])}' for place, row in enumerate(rows) if place not in places.values())]
