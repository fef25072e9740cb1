#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes children-in-need.csv from the tables that the Department for Education publishes.

usage: from-tables.py FOLDER > children-in-need.csv

FOLDER contains CSV files from explore-education-statistics.service.gov.uk: tables C1, C2, C4, D3, D5, D6 and D7 of
"Children in need", each named by its number first, and the tables la_cla_placement_stability and
la_conviction_health_outcome_cla of "Children looked after in England". A table can be split across files, and a file
whose name sorts later replaces the rows that it repeats.
A figure is left empty if the Department gives a marker, such as "c" or "x".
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

# These tables have a row for each number. measure: table, the group's label, the numerator's, the denominator's
CARE_MEASURES: Dict[str, Tuple[str, str, str, str]] = {
    'three-or-more-placements': ('la_cla_placement_stability', 'CLA on 31 March',
                                 'With 3 or more placements during the year', 'Total children'),
    'long-term-placement-stability': (
        'la_cla_placement_stability',
        'Children looked after continuously for at least 2.5 years on 31 March aged under 16 years',
        'Living with the same carer for at least 2 years', 'Total children'),
    'annual-health-checks': ('la_conviction_health_outcome_cla', 'Health assessments: Children looked after all ages',
                             'Had their annual health assessment', 'Total all ages'),
    'dental-checks': ('la_conviction_health_outcome_cla', 'Health assessments: Children looked after all ages',
                      'Had their teeth checked by a dentist', 'Total all ages'),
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


def add_care_measures(folder: pathlib.Path, found: Dict[Place, Row]) -> None:
    """These tables also have rows for years in which an authority did not exist, so they add no places."""
    for measure, (table, group, part, whole) in CARE_MEASURES.items():
        counts = {(place.year, place.code, row.get('placement_stability') or row['breakdown']): row['children_count']
                  for place, row in rows_of(folder, table) if group in row.values()}
        for place, shares in found.items():
            shares[measure] = share_of([counts.get((place.year, place.code, part), '')],
                                       counts.get((place.year, place.code, whole), ''))


def check_latest_year(found: Dict[Place, Row]) -> None:
    """The library labels all of a row with one year, so no table may stop early."""
    england = max(place for place in found if not place.code)
    missing = [measure for measure in [*MEASURES, *CARE_MEASURES] if not found[england].get(measure)]
    if missing:
        sys.exit(f'The tables have no {england.year} figures for: {", ".join(missing)}.')


def main() -> None:
    folder = pathlib.Path(sys.argv[1])
    found: Dict[Place, Row] = {}
    for measure, (table, parts, whole) in MEASURES.items():
        for place, row in rows_of(folder, table):
            found.setdefault(place, {})[measure] = share_of([row[part] for part in parts], row[whole])
    add_care_measures(folder, found)
    check_latest_year(found)
    out = csv.writer(sys.stdout, lineterminator='\n')
    out.writerow(['year to 31 March', 'authority', 'area', 'name', 'region', *MEASURES, *CARE_MEASURES])
    # The file compresses better with each place's years together.
    for place in sorted(found, key=lambda place: (place.code, place.year)):
        area = area_of(place.name) if place.region else ''
        # The library splits a line at every comma, so a semicolon replaces the comma in a name.
        out.writerow([place.year, place.code, area, short_name(place.name).replace(',', ';'), place.region,
                      *(found[place].get(measure, '') for measure in [*MEASURES, *CARE_MEASURES])])


if __name__ == '__main__':
    main()
