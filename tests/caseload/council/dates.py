# SPDX-License-Identifier: LGPL-2.1-or-later
"""Working days and calendar months, calculated without the library."""
import calendar
from datetime import date, timedelta

BANK_HOLIDAYS = {date(year, int(day[:2]), int(day[2:])) for year, days in {
    2020: '0101 0410 0413 0508 0525 0831 1225 1228',
    2021: '0101 0402 0405 0503 0531 0830 1227 1228',
    2022: '0103 0415 0418 0502 0602 0603 0829 0919 1226 1227',
    2023: '0102 0407 0410 0501 0508 0529 0828 1225 1226',
    2024: '0101 0329 0401 0506 0527 0826 1225 1226',
    2025: '0101 0418 0421 0505 0526 0825 1225 1226',
    2026: '0101 0403 0406 0504 0525 0831 1225 1228',
}.items() for day in days.split()}
ONE_DAY = timedelta(1)


def add_days(day, number):
    return day + timedelta(number)


def add_working_days(day, number):
    while number:
        day += ONE_DAY
        number -= day.weekday() < 5 and day not in BANK_HOLIDAYS
    return day


def add_months(day, number):
    year, month = divmod(day.year * 12 + day.month - 1 + number, 12)
    return date(year, month + 1, min(day.day, calendar.monthrange(year, month + 1)[1]))


class Period:
    def __init__(self, first, last):
        self.first, self.last = first, last

    @classmethod
    def months_to(cls, last, months):
        return cls(add_months(last + ONE_DAY, -months), last)

    @classmethod
    def year(cls, year):
        """The year to 31 March."""
        return cls.months_to(date(year, 3, 31), 12)

    def __contains__(self, day):
        return day is not None and self.first <= day <= self.last

    def overlaps(self, record):
        return record.start <= self.last and (record.end is None or record.end >= self.first)

    def __str__(self):
        return f'{self.first} to {self.last}'
