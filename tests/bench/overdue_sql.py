# SPDX-License-Identifier: LGPL-2.1-or-later
"""overdue_sql.py sqlite|duckdb TABLES DATE: prints the list that an analyst's SQL makes from the standard tables.

It finds seven overdue duties, with each child's team and worker, in the 13 tables that those need. It stores nothing,
checks no data, and cannot say what is new, moved or gone. Its bank holidays and intervals are typed below.
"""
import csv
import importlib
import sys
from datetime import date, timedelta
from pathlib import Path

HOLIDAYS = {'2026-08-31', '2026-12-25', '2026-12-28', '2027-01-01'}
TABLES = ('cin_episodes cin_assessments s47_enquiry initial_cp_conference cp_plans cp_reviews cp_visits cin_plans '
          'cin_visits cla_episodes cla_reviews cla_visits involvements').split()
# Dates are ISO text, and each $name is the earliest date that is still in time.
SQL = """
WITH open_case AS (SELECT DISTINCT cine_person_id AS child FROM cin_episodes WHERE cine_close_date IS NULL AND
    cine_referral_nfa = 'N'),
cp AS (SELECT DISTINCT cppl_person_id AS child, cppl_cp_plan_start_date AS began FROM cp_plans
       WHERE cppl_cp_plan_end_date IS NULL AND cppl_cp_plan_ola = 'N'),
cin AS (SELECT DISTINCT cinp_person_id AS child, cinp_cin_plan_start_date AS began FROM cin_plans WHERE
    cinp_cin_plan_end_date IS NULL),
care AS (SELECT clae_person_id AS child, max(clae_entered_care_date) AS began FROM cla_episodes GROUP BY 1
         HAVING max(clae_cla_episode_start_date) = max(CASE WHEN clae_cla_episode_ceased_date IS NULL THEN
    clae_cla_episode_start_date END)),
duty AS (
  SELECT cina_person_id AS child, 'assessment' AS duty FROM cin_assessments
  WHERE cina_assessment_auth_date IS NULL AND cina_assessment_start_date < $work45
  UNION SELECT s47e_person_id, 'conference' FROM s47_enquiry
  WHERE s47e_s47_outcome_json LIKE '%"CP_CONFERENCE_FLAG": "Y"%' AND s47e_s47_start_date < $work15
    AND s47e_s47_enquiry_id NOT IN (SELECT icpc_s47_enquiry_id FROM initial_cp_conference WHERE icpc_s47_enquiry_id
    IS NOT NULL)
  UNION SELECT child, 'review conference' FROM cp LEFT JOIN cp_reviews ON cppr_person_id = child AND
    cppr_cp_review_date >= began
  GROUP BY child, began HAVING coalesce(max(cppr_cp_review_date) < $months6, began < $months3)
  UNION SELECT child, 'protection visit' FROM cp LEFT JOIN cp_visits ON cppv_person_id = child AND
    cppv_cp_visit_date >= began AND cppv_cp_visit_seen = 'Y'
  GROUP BY child, began HAVING coalesce(max(cppv_cp_visit_date), began) < $work10
  UNION SELECT child, 'need visit' FROM cin LEFT JOIN cin_visits ON cinv_person_id = child AND cinv_cin_visit_date
    >= began AND cinv_cin_visit_seen = 'Y'
  GROUP BY child, began HAVING coalesce(max(cinv_cin_visit_date), began) < $work20
  UNION SELECT child, 'care review' FROM care
  LEFT JOIN cla_reviews ON clar_cla_person_id = child AND clar_cla_review_date >= began AND
    clar_cla_review_cancelled = 'N' GROUP BY child, began
  HAVING CASE count(DISTINCT clar_cla_review_date) WHEN 0 THEN began < $work20 WHEN 1 THEN max(clar_cla_review_date)
    < $months3
         ELSE max(clar_cla_review_date) < $months6 END
  UNION SELECT child, 'care visit' FROM care LEFT JOIN cla_visits ON clav_person_id = child AND clav_cla_visit_date
    >= began AND clav_cla_visit_seen = 'Y'
  GROUP BY child, began HAVING coalesce(max(clav_cla_visit_date) < $weeks6, began < $weeks1))
SELECT DISTINCT invo_professional_team, invo_professional_id, child, duty FROM duty JOIN open_case USING (child)
LEFT JOIN involvements ON invo_person_id = child AND invo_professional_role_id = 'CW' AND invo_involvement_end_date
    IS NULL ORDER BY 1, 3, 4
"""


def make_query(today):
    def count_back_working_days(n):
        day = today
        while n:
            day -= timedelta(1)
            n -= day.weekday() < 5 and str(day) not in HOLIDAYS
        return day

    def count_back_months(n):
        year, month = divmod(today.year * 12 + today.month - 1 - n, 12)
        return date(year, month + 1, min(today.day, 28))

    limits = {**{f'work{n}': count_back_working_days(n) for n in (10, 15, 20, 45)},
              **{f'months{n}': count_back_months(n) for n in (3, 6)},
              **{f'weeks{n}': today - timedelta(weeks=n) for n in (1, 6)}}
    query = SQL
    for name, day in limits.items():
        query = query.replace(f'${name}', f"'{day}'")
    return query


def open_duckdb(folder):
    database = importlib.import_module('duckdb').connect(config={'threads': 1, 'autoinstall_known_extensions': False})
    for table in TABLES:
        path = Path(folder, f'ssd_{table}.csv')
        with path.open(encoding='utf-8-sig') as file:
            columns = dict.fromkeys(next(csv.reader(file)), 'VARCHAR')
        database.execute(f"CREATE VIEW {table} AS FROM read_csv('{path}', header=true, auto_detect=false, "
                         f"nullstr='NULL', quote='\"', escape='\"', columns={columns})")
    return database


def open_sqlite(folder):
    database = importlib.import_module('sqlite3').connect(':memory:')
    for table in TABLES:
        with Path(folder, f'ssd_{table}.csv').open(encoding='utf-8-sig', newline='') as file:
            lines = csv.reader(file)
            columns = next(lines)
            values = ','.join(["nullif(?, 'NULL')"] * len(columns))
            database.execute(f'CREATE TABLE {table} ({",".join(columns)})')
            database.executemany(f'INSERT INTO {table} VALUES ({values})', lines)
    return database


def main(engine, folder, day):
    database = {'duckdb': open_duckdb, 'sqlite': open_sqlite}[engine](folder)
    csv.writer(sys.stdout).writerows(database.execute(make_query(date.fromisoformat(day))).fetchall())


if __name__ == '__main__':
    main(*sys.argv[1:])
