# SPDX-License-Identifier: LGPL-2.1-or-later
safeguard-pack: 1
id: bank-holidays-england-and-wales
area: england-and-wales
title: Bank holidays in England and Wales
in-force: {from: 1978-01-01}
# The rules; what was announced later has its own `published` below.
published: 1978-01-01
sources:
  act: {title: Banking and Financial Dealings Act 1971, published: 1971, url: "https://www.legislation.gov.uk/ukpga/1971/80"}
  common-law: {title: Common law holidays, note: Christmas Day and Good Friday are not bank holidays under the 1971 Act}
  proclamation: {title: Royal proclamations under section 1 of the Banking and Financial Dealings Act 1971}
  list: {title: The government's list of UK bank holidays, url: "https://www.gov.uk/bank-holidays"}

# A working day is not a Saturday, a Sunday or one of these days. A calendar as known on an earlier day
# leaves out what was published later: a moved holiday is then back on its old day.
calendar:
  # What each year has. The rules for 25 and 26 December and 1 January bring their substitute days
  # with them when the day falls on a weekend.
  holidays:
    new-year: {name: "New Year's Day", rule: first-of-january, cite: {document: proclamation}}
    good-friday: {name: Good Friday, rule: good-friday, cite: {document: common-law}}
    easter-monday: {name: Easter Monday, rule: easter-monday, cite: {document: act, section: Schedule 1}}
    early-may: {name: Early May bank holiday, rule: first-monday-of-may, from: 1978, cite: {document: proclamation}}
    spring: {name: Spring bank holiday, rule: last-monday-of-may, cite: {document: act, section: Schedule 1}}
    summer: {name: Summer bank holiday, rule: last-monday-of-august, cite: {document: act, section: Schedule 1}}
    christmas: {name: Christmas Day, rule: christmas-day, cite: {document: common-law}}
    boxing-day: {name: Boxing Day, rule: boxing-day, cite: {document: act, section: Schedule 1}}

  # When the government's list first carried each year: the commit time of its public repository,
  # so close to and never before the decision. The horizon is the last day of the last year.
  lists:
    cite: {document: list}
    years:
      2012: 2012-01-13T15:28:14+00:00
      2013: 2012-01-24T16:26:26+00:00
      2014: 2012-12-12T15:22:29+00:00
      2015: 2012-12-12T15:22:29+00:00
      2016: 2014-04-27T20:25:14+01:00
      2017: 2015-10-26T12:19:26+00:00
      2018: 2016-12-19T15:25:30+00:00
      2019: 2017-10-26T14:38:20+01:00
      2020: 2018-12-06T12:04:27+00:00
      2021: 2019-12-09T09:41:20+00:00
      2022: 2020-11-12T13:56:22+00:00
      2023: 2021-12-03T15:43:37+00:00
      2024: 2022-11-10T16:44:55+00:00
      2025: 2022-11-10T16:44:55+00:00
      2026: 2023-12-15T12:43:14+00:00
      2027: 2024-11-27T12:39:15+00:00
      2028: 2025-11-24T12:44:10+00:00

  # A holiday of one year on another day. Without `published` it is not known when that was made known.
  moves:
    early-may-1995: {holiday: early-may, year: 1995, to: 1995-05-08, cite: {document: proclamation}}
    spring-2002: {holiday: spring, year: 2002, to: 2002-06-04, cite: {document: proclamation}}
    spring-2012: {holiday: spring, year: 2012, to: 2012-06-04, published: 2012-01-13T15:28:14+00:00, cite: {document: proclamation}}
    early-may-2020: {holiday: early-may, year: 2020, to: 2020-05-08, name: Early May bank holiday (VE Day), published: 2019-06-09T13:41:09+00:00, cite: {document: proclamation}}
    spring-2022: {holiday: spring, year: 2022, to: 2022-06-02, published: 2020-11-12T14:08:18+00:00, cite: {document: proclamation}}

  # Days off that no rule brings.
  one-offs:
    royal-wedding-1981: {date: 1981-07-29, name: Royal wedding, cite: {document: proclamation}}
    millennium-1999: {date: 1999-12-31, name: Millennium Eve, cite: {document: proclamation}}
    golden-jubilee-2002: {date: 2002-06-03, name: "Queen's Golden Jubilee", cite: {document: proclamation}}
    royal-wedding-2011: {date: 2011-04-29, name: Royal wedding, cite: {document: proclamation}}
    diamond-jubilee-2012: {date: 2012-06-05, name: "Queen's Diamond Jubilee", published: 2012-01-13T15:28:14+00:00, cite: {document: proclamation}}
    platinum-jubilee-2022: {date: 2022-06-03, name: Platinum Jubilee bank holiday, published: 2020-11-12T14:08:18+00:00, cite: {document: proclamation}}
    state-funeral-2022: {date: 2022-09-19, name: State Funeral of Queen Elizabeth II, published: 2022-09-09T18:51:37+01:00, cite: {document: proclamation}}
    coronation-2023: {date: 2023-05-08, name: Coronation of King Charles III, published: 2022-11-10T16:44:55+00:00, cite: {document: proclamation}}
