#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes population.csv: the children aged 0 to 17 of each authority in the middle of each year.

usage: from-estimates.py FILE > population.csv

FILE has the mid-year estimates of the Office for National Statistics by the Department for Education's numbers of the
authorities, as the Department keeps them for its rates (github.com/dfe-analytical-services/CSC_outcomes_and_enablers,
data-raw/ons_mid-year_population_estimates_*.csv). A year without an estimate is left empty.
"""
import csv
import sys
from typing import Dict


def main() -> None:
    found: Dict[str, Dict[str, str]] = {}
    with open(sys.argv[1], encoding='utf-8-sig', newline='') as file:
        for row in csv.DictReader(file):
            if (row['geographic_level'] == 'Local authority' and row['age_group'] == 'Children aged 0 to 17 years'
                    and row['population_estimate'].isdigit()):
                found.setdefault(row['old_la_code'], {})[row['time_period']] = row['population_estimate']
    years = sorted({year for estimates in found.values() for year in estimates})
    out = csv.writer(sys.stdout, lineterminator='\n')
    out.writerow(['authority', *years])
    for authority, estimates in sorted(found.items()):
        out.writerow([authority, *(estimates.get(year, '') for year in years)])


if __name__ == '__main__':
    main()
