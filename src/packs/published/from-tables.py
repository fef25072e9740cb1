#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes children-in-need.csv from the tables that the Department for Education publishes.

usage: from-tables.py FOLDER > children-in-need.csv

FOLDER contains CSV files from explore-education-statistics.service.gov.uk: tables C1, C2, C4, D3, D5, D6 and D7 of
"Children in need", each named by its number first. A table can be split across files, and a file whose name sorts later
replaces the rows that it repeats. A figure is left empty if the Department gives a marker, such as "c" or "x".
"""
import csv
import pathlib
import re
import sys
from typing import Dict, Iterator, List, NamedTuple, Tuple

Row = Dict[str, str]


class Place(NamedTuple):
    """England, a region or an authority, in the year to 31 March."""
    year: int
    code: str
    name: str
    region: str


# measure: table, the columns that add up to the numerator, the column of the denominator
MEASURES: Dict[str, Tuple[str, List[str], str]] = {
    'assessments-in-45-days': ('c2', ['Same_day', '1-10_days', '11-20_days', '21-30_days', '31-40_days', '41-45_days'],
                               'Assessments_completed'),
    'conferences-in-15-days': ('c4', ['Duration_0-10_days', 'Duration_11-15_days'], 'ICPC'),
    'plans-reviewed-in-time': ('d6', ['Reviewed_within_timescales'], 'CPP_At31_3Months'),
    'plans-second-or-later': ('d3', ['CPP_subsequent'], 'CPP_start'),
    'plans-ended-after-two-years': ('d7', ['2_years_or_more'], 'CPP_End'),
    'plans-at-31-march-of-two-years': ('d5', ['2_years_or_more'], 'CPP_At31'),
    're-referrals': ('c1', ['rereferral_count'], 'referral_count'),
    'referrals-no-further-action': ('c1', ['no_further_action_count'], 'referral_count'),
}

# The library's id for an authority, where it does not follow from the name.
AREAS = {'County Durham': 'durham'}

# The tables put each borough in Inner or Outer London, but its region is London.
LONDON = 'E12000007'
PARTS_OF_LONDON = ('E13000001', 'E13000002')


def short_name(name: str) -> str:
    return re.sub(r', (City|County) of$', '', name)


def area_of(name: str) -> str:
    return AREAS.get(name, re.sub(r'[^a-z]+', '-', short_name(name).replace('.', '').lower()))


def rows_of(folder: pathlib.Path, table: str) -> Iterator[Tuple[Place, Row]]:
    """The rows for England, the nine regions and each authority."""
    paths = sorted(folder.glob(f'{table}*.csv'))
    if not paths:
        sys.exit(f'{folder} has no file for table {table}.')
    for path in paths:
        with path.open(encoding='utf-8-sig', newline='') as file:
            for row in csv.DictReader(file):
                year, level, region = int(row['time_period']), row['geographic_level'], row['region_code']
                if level == 'National':
                    yield Place(year, '', 'England', ''), row
                elif level == 'Regional' and region not in PARTS_OF_LONDON:
                    yield Place(year, region, row['region_name'], ''), row
                elif level == 'Local authority':
                    yield Place(year, row['old_la_code'], row['la_name'],
                                LONDON if region in PARTS_OF_LONDON else region), row


def share_of(parts: List[str], whole: str) -> str:
    if not all(number.isdigit() for number in [*parts, whole]):
        return ''
    return f'{sum(map(int, parts))}/{whole}'


def check_latest_year(found: Dict[Place, Row]) -> None:
    """The library labels all of a row with one year, so no table may stop early."""
    england = max(place for place in found if not place.code)
    missing = [measure for measure in MEASURES if not found[england].get(measure)]
    if missing:
        sys.exit(f'The tables have no {england.year} figures for: {", ".join(missing)}.')


def main() -> None:
    folder = pathlib.Path(sys.argv[1])
    found: Dict[Place, Row] = {}
    for measure, (table, parts, whole) in MEASURES.items():
        for place, row in rows_of(folder, table):
            found.setdefault(place, {})[measure] = share_of([row[part] for part in parts], row[whole])
    check_latest_year(found)
    out = csv.writer(sys.stdout, lineterminator='\n')
    out.writerow(['year to 31 March', 'authority', 'area', 'name', 'region', *MEASURES])
    # The file compresses better with each place's years together.
    for place in sorted(found, key=lambda place: (place.code, place.year)):
        area = area_of(place.name) if place.region else ''
        # The library splits a line at every comma, so a semicolon replaces the comma in a name.
        out.writerow([place.year, place.code, area, short_name(place.name).replace(',', ';'), place.region,
                      *(found[place].get(measure, '') for measure in MEASURES)])


if __name__ == '__main__':
    main()
