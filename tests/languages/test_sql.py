# SPDX-License-Identifier: LGPL-2.1-or-later
"""The functions of doc/sql.md, in real databases: they answer as plain C does, and refuse as SQL does."""
import contextlib
import json
import os
import sqlite3
import subprocess
import sys
import tempfile
import unittest

import cluster
import records_expected
import test_pages
from doors import REQUESTS, plain_answers

EXTENSION = os.environ['SAFEGUARD_SQLITE']
FUNCTIONS = test_pages.ROOT / 'bindings' / 'sql' / 'functions.sql'
SCRIPT = FUNCTIONS.read_text(encoding='utf-8')
# The default search path then puts everything in the owner's schema.
OWN_SCHEMA = 'SET ROLE casework; CREATE SCHEMA casework;'
SHARES = '{"safeguard-request": 1, "verb": "fund-shares", "input": {"pence": %s, "proportions": {"health": 1}}}'
CONCERN = ('{"safeguard-request": 1, "verb": "assess", "policy": "stockport", "on": "2019-10-01", '
           '"input": {"present": ["%s"]}}')
# By code, what either refuses.
REFUSED = [
    ('wrong-type', f"SELECT safeguard('{SHARES % 10.5}')"),
    ('missing-key', f"SELECT safeguard('{SHARES % 'null'}')"),
    ('unknown-fact', f"SELECT safeguard('{CONCERN % 'signficant-harm'}')"),
    ('unknown-area', "SELECT safeguard_due('Ärea \"é\" 😀', 'rapid review', '2019-10-09')"),
    ('unknown-timescale', "SELECT safeguard_due('stockport', '', '2019-10-09')"),
    ('impossible-date', "SELECT safeguard_due('leeds', 'rapid review', 'today')"),
    ('out-of-range', "SELECT safeguard_working_days('2019-12-20', 2147483647)"),
]
# What either answers, as text.
ANSWERED = [
    ("SELECT safeguard_working_days('2026-04-07', -7)", '2026-03-25'),
    ("SELECT safeguard_due('stockport', 'rapid review', '2019-10-09')", '2019-10-30'),
    # A deadline of the law outlives the area's own document, and needs none.
    ("SELECT safeguard_due('stockport', 'rapid review', '2026-01-05')", '2026-01-26'),
    ("SELECT safeguard_due('hull', 'rapid review', '2026-01-05')", '2026-01-26'),
    ("SELECT substr(safeguard_due_notice('stockport', 'rapid review', '2026-01-05'), 1, 9)", 'Stockport'),
    ("SELECT safeguard_due_notice('hull', 'rapid review', '2026-01-05') LIKE '%does not include%'", True),
    ("SELECT safeguard_due_notice('stockport', 'rapid review', '2019-10-09')", None),
    ("SELECT safeguard_due('england', 'strategy discussion', '2019-10-09')", None),
    # Each is late on 1 July in London. The 15th working day after it is 22 July.
    ("SELECT safeguard_due('leeds', 'rapid review', 'Wed Jul 01 2026 23:30:00 GMT+0100')", '2026-07-22'),
    ("SELECT safeguard_due('leeds', 'rapid review', '2026-07-01 23:30 UTC+01:00')", '2026-07-22'),
    ("SELECT safeguard_due('leeds', 'rapid review', '2026-07-01 23:30 GMT+1')", '2026-07-22'),
    ("SELECT safeguard_due('leeds', 'rapid review', '2026-07-01 23:30 UTC')", '2026-07-23'),
    ("SELECT safeguard_due('stockport', 'rapid review', NULL)", None),
    ('SELECT safeguard(NULL)', None),
    (f"SELECT safeguard_error('{CONCERN % 'significant-harm'}')", None),
    (f"SELECT substr(safeguard_error('{CONCERN % 'signficant-harm'}'), 1, 13)", 'unknown-fact:'),
]
# Between them, these columns and the index call every function.
TABLE_TO_BACK_UP = f"""
    CREATE TABLE incidents (notified timestamp, request jsonb,
      due text GENERATED ALWAYS AS (safeguard_due('leeds', 'rapid review', notified)) STORED,
      notice text GENERATED ALWAYS AS (safeguard_due_notice('england', 'rapid review', notified)) STORED,
      error text GENERATED ALWAYS AS (safeguard_error(request)) STORED);
    INSERT INTO incidents VALUES ('2026-11-04', '{CONCERN % 'signficant-harm'}'), ('2026-12-22', NULL);
    CREATE INDEX fifth_day ON incidents (safeguard_working_days(notified::date, 5));"""

# Each connection is asked after an overlay is installed, changed and damaged. 4 November 2026 is a Wednesday.
THREE_CONNECTIONS = """
import os, pathlib, sqlite3
overlay = pathlib.Path(os.environ['XDG_DATA_HOME'], 'safeguard', 'packs', 'ours.yaml')
overlay.parent.mkdir(parents=True)
connections = []
for days in None, 10, 5, '[':
    if days:
        overlay.write_text('safeguard-pack: 1\\nid: ours\\ntitle: Ours\\noverlays: leeds\\n'
                           'in-force: {from: 2026-04-01}\\n'
                           f'timescales: {{rapid-review: {{name: Rapid review, limit: {days} working days, '
                           'starts: notification-sent, met-by: rapid-review-sent}}')
    database = sqlite3.connect(':memory:')
    database.enable_load_extension(True)
    try:
        database.load_extension(os.environ['SAFEGUARD_SQLITE'])
        connections.append(database)
    except sqlite3.OperationalError as error:
        print('ours.yaml' in str(error))
for database in connections:
    print(*database.execute("SELECT safeguard_due('leeds', 'rapid review', '2026-11-04')").fetchone())
"""


class SqliteTest(unittest.TestCase):
    def setUp(self):
        self.database = self.enterContext(contextlib.closing(sqlite3.connect(':memory:')))
        self.database.enable_load_extension(True)
        self.database.load_extension(EXTENSION)

    def value(self, query, *arguments):
        return self.database.execute(query, arguments).fetchone()[0]

    def refused(self, code, query, *arguments):
        with self.subTest(query), self.assertRaisesRegex(sqlite3.OperationalError, f'^{code}: .'):
            self.value(query, *arguments)

    def test_vectors(self):
        for request, plain in zip(REQUESTS, plain_answers()):
            with self.subTest(request):
                if 'error' in plain:
                    self.refused(plain['error']['code'], 'SELECT safeguard(?)', request)
                else:
                    self.assertEqual(json.loads(self.value('SELECT safeguard(?)', request)), plain)

    def test_record_scripts(self):
        for request, plain in zip(*records_expected.as_requests(with_packs=False)):
            with self.subTest(request):
                if 'error' in plain:
                    self.refused(plain['error']['code'], 'SELECT safeguard(?)', request)
                else:
                    self.assertEqual(json.loads(self.value('SELECT safeguard(?)', request)), plain)

    def test_values(self):
        for query, expected in ANSWERED:
            with self.subTest(query):
                self.assertEqual(self.value(query), expected)
        self.assertIn('9007199254740993', self.value('SELECT safeguard(?)', SHARES % 9007199254740993))

    def test_refusals(self):
        for code, query in REFUSED:
            self.refused(code, query)
        self.refused('wrong-type', "SELECT safeguard_working_days('2019-12-20', 1.5)")
        self.refused('contains-nul', 'SELECT safeguard(?)', '{}\0{}')
        self.refused('contains-nul', 'SELECT safeguard_working_days(?, 1)', '2019-12-20\0')
        self.refused('not-utf8', "SELECT safeguard(CAST(x'ff' AS TEXT))")

    def test_a_record_without_its_overlay(self):
        record = {'safeguard-record': 1, 'kind': 'concern', 'id': 'c-1', 'area': 'kent',
                  'x-safeguard-overlays': ['ours'], 'events': []}
        request = json.dumps({'safeguard-request': 1, 'verb': 'diary', 'at': '2026-12-01', 'inputs': [record]})
        self.assertEqual(self.value("SELECT json_extract(safeguard(?), '$.warnings[0].record_id')", request), 'c-1')

    def test_each_connection_reads_the_installed_overlays_once(self):
        with tempfile.TemporaryDirectory() as folder:
            done = subprocess.run([sys.executable, '-c', THREE_CONNECTIONS],
                                  env={**os.environ, 'XDG_DATA_HOME': folder},
                                  capture_output=True, text=True, check=False)
        self.assertEqual(done.stdout.split(), ['True', '2026-11-25', '2026-11-18', '2026-11-11'], done.stderr)

    def test_an_index(self):
        """Only what gives the same answer for ever may stand in one."""
        self.database.executescript("""
            CREATE TABLE reviews (aware TEXT, due TEXT AS (safeguard_due('stockport', 'rapid review', aware)) STORED);
            CREATE INDEX due ON reviews (safeguard_working_days(aware, 5));
            INSERT INTO reviews VALUES ('2019-10-09');""")
        self.assertEqual(self.value('SELECT due FROM reviews'), '2019-10-30')


@unittest.skipUnless(cluster.BIN, 'PostgreSQL with PL/Python is not installed')
class PostgresqlTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(cluster.cluster(os.environ['SAFEGUARD_LIBRARY']))
        cls.psql('--file', FUNCTIONS)
        cls.psql(script='CREATE ROLE casework SUPERUSER; CREATE ROLE analyst')

    @classmethod
    def psql(cls, *arguments, script=''):
        """What it prints, each value with a NUL behind it, and what it complains of."""
        done = subprocess.run(
            ['psql', '--no-psqlrc', '--quiet', '--tuples-only', '--no-align', '--record-separator-zero',
             '--pset=null=null', *arguments],
            env={**os.environ, **cls.server}, input=script, capture_output=True, encoding='utf-8', timeout=120,
            check=False)
        return done.stdout.split('\0')[:-1], done.stderr

    def test_vectors(self):
        script = ''.join(f'SELECT safeguard_answer($request${request}$request$);\n' for request in REQUESTS)
        answers, complaints = self.psql(script=script)
        self.assertEqual((complaints, len(answers)), ('', len(REQUESTS)))
        for request, answer, plain in zip(REQUESTS, answers, plain_answers()):
            with self.subTest(request):
                self.assertEqual(json.loads(answer), plain)

    def test_record_scripts(self):
        requests, expected = records_expected.as_requests(with_packs=False)
        answers, complaints = self.psql(
            script=''.join(f'SELECT safeguard_answer($request${request}$request$);\n' for request in requests))
        self.assertEqual((complaints, [json.loads(answer) for answer in answers]), ('', expected))

    def test_values(self):
        answers, complaints = self.psql(script=''.join(f'{query};\n' for query, _expected in ANSWERED))
        self.assertEqual(complaints, '')
        self.assertEqual(answers, ['t' if expected is True else expected or 'null' for _query, expected in ANSWERED])
        self.assertIn('9007199254740993', self.psql(script=f"SELECT safeguard('{SHARES % 9007199254740993}')")[0][0])

    def test_refusals(self):
        for code, query in REFUSED:
            with self.subTest(query):
                self.assertRegex(self.psql(script=query)[1], f'ERROR:  {code}: .')

    def test_a_time_keeps_its_zone(self):
        """Each is 1 July in London. The 15th working day after it is 22 July, and the first is 2 July."""
        texts = ["'2026-06-30T23:00:00.000+00:00'", "'2026-07-02 05:00+09'", "'2026-06-30 23:30 UTC'",
                 "'2026-07-01 23:30'", "'01/07/2026'", "'2026-06-30T23:00Z'::varchar",
                 "'Wed Jul 01 2026 23:30:00 GMT+0100'", "'2026-07-01 23:30 UTC+01:00'"]
        others = ["timestamptz '2026-06-30 23:00Z'", "timestamp '2026-07-01 23:30'", "date '2026-07-01'"]
        for zone in ('UTC', 'Asia/Tokyo', 'America/New_York'):
            found = self.psql(script=f"SET timezone = '{zone}'; SET datestyle = 'ISO, MDY';" + ''.join(
                [*(f"SELECT safeguard_due('leeds', 'rapid review', {one});" for one in texts + others),
                 *(f'SELECT safeguard_working_days({one}, 1);' for one in texts)]))
            self.assertEqual(found, (['2026-07-22'] * len(texts + others) + ['2026-07-02'] * len(texts), ''), zone)

    def test_text_in_postgresqls_own_formats_keeps_its_time(self):
        texts = ('2026-07-01', '2026-07-01 00:00:00', '2026-06-30T23:00:00.000Z', '2026-07-01 00:01',
                 '2026-07-01 14:30:15.123456+01', '2026-12-01 14:30:00-05')
        found, errors = self.psql(script="SET timezone = 'Europe/London';" + ''.join(
            f"SELECT safeguard_london_time('{text}') = date_trunc('second', timestamptz '{text}'::timestamp);"
            for text in texts))
        self.assertEqual((found, errors), (['t'] * len(texts), ''))

    def test_every_type_of_time_can_be_in_a_generated_column(self):
        for type in ('text', 'date', 'timestamp', 'timestamptz'):
            found = self.psql(script=f"""
                CREATE TEMPORARY TABLE one (notified {type},
                  due text GENERATED ALWAYS AS (safeguard_due('stockport', 'rapid review', notified)) STORED,
                  says text GENERATED ALWAYS AS (safeguard_due_notice('stockport', 'rapid review', notified)) STORED);
                INSERT INTO one VALUES ('2026-07-01 12:00Z');
                SELECT due, left(says, 9) FROM one;""")
            self.assertEqual(found, (['2026-07-22|Stockport'], ''), type)

    def new_database(self, name, script):
        """Returns the option that connects to it."""
        self.assertEqual(self.psql(script=f'CREATE DATABASE {name}'), ([], ''))
        self.run_quietly(f'--dbname={name}', script)
        return f'--dbname={name}'

    def run_quietly(self, database, script):
        self.assertEqual(self.psql(database, script=f'SET client_min_messages = warning;\n{script}'), ([], ''))

    def check_another_role(self, database, schema):
        """The role cannot find the functions by its own search path."""
        found = self.psql(database, script=f"""
            GRANT USAGE ON SCHEMA {schema} TO analyst;
            SET ROLE analyst;
            SET search_path = '';
            SELECT {schema}.safeguard_due('leeds', 'rapid review', '2026-11-04'),
              {schema}.safeguard_due_notice('england', 'rapid review', '2026-11-04'),
              {schema}.safeguard_working_days('2026-11-04', 5),
              left({schema}.safeguard_error('{CONCERN % 'signficant-harm'}'), 12);""")
        self.assertEqual(found, (['2026-11-25|null|2026-11-11|unknown-fact'], ''))

    def check_backup(self, database, schema):
        """A restore has an empty search path, and psql carries on without a table that it cannot create or fill."""
        backup = subprocess.run([cluster.BIN / 'pg_dump', database], env={**os.environ, **self.server},
                                capture_output=True, encoding='utf-8', timeout=120, check=True).stdout
        restored = self.new_database(f'{database.removeprefix("--dbname=")}_restored', '')
        self.assertEqual(self.psql(restored, script=backup)[1], '')
        found = self.psql(restored, script=f"""
            SELECT due, notice IS NULL, left(error, 12) FROM {schema}.incidents ORDER BY notified;
            SELECT indexname FROM pg_indexes WHERE tablename = 'incidents';""")
        self.assertEqual(found, (['2026-11-25|t|unknown-fact', '2027-01-15|t|null', 'fifth_day'], ''))

    def test_any_schema(self):
        for name, schema, prepare in [('usual', 'public', ''),
                                      ('chosen', 'rules', 'CREATE SCHEMA rules; SET search_path = rules;'),
                                      ('own', 'casework', OWN_SCHEMA)]:
            with self.subTest(schema):
                database = self.new_database(name, prepare + SCRIPT + TABLE_TO_BACK_UP)
                self.check_another_role(database, schema)
                self.check_backup(database, schema)

    def test_running_the_script_twice(self):
        database = self.new_database('twice', OWN_SCHEMA + SCRIPT + TABLE_TO_BACK_UP + SCRIPT)
        # A function that is missing from the script's last statement would still have "$user".
        self.assertEqual(self.psql(database, script="""
            SELECT DISTINCT proconfig FROM pg_proc
              WHERE proname LIKE 'safeguard%' AND proname NOT IN ('safeguard_answer', 'safeguard_london_time')"""),
                         (['{search_path=casework}'], ''))
        self.check_backup(database, 'casework')

    def test_an_older_copy_in_another_schema(self):
        """Version 1.13 had no last statement, and earlier versions set no search path."""
        without_last = SCRIPT[:SCRIPT.index('DO $$')]
        without_path = without_last.replace('SET search_path FROM CURRENT', '')
        for name, older in [('recent', without_last), ('early', without_path)]:
            with self.subTest(name):
                database = self.new_database(name, OWN_SCHEMA + older + TABLE_TO_BACK_UP)
                self.assertIn('does not exist', self.psql(database, script="SELECT casework.safeguard_error('{}')")[1])
                self.run_quietly(database, SCRIPT)
                for schema in ('casework', 'public'):
                    self.check_another_role(database, schema)
                self.check_backup(database, 'casework')

    def test_a_renamed_schema(self):
        schema = '"Early help, 100%"'
        database = self.new_database('renamed', OWN_SCHEMA + SCRIPT + TABLE_TO_BACK_UP)
        self.run_quietly(database, f'ALTER SCHEMA casework RENAME TO {schema};{SCRIPT}')
        # The script has put a new copy in public, which the renamed functions must not depend on.
        self.run_quietly(database, 'DROP SCHEMA public CASCADE')
        self.check_another_role(database, schema)
        self.check_backup(database, schema)

    def test_a_councils_own_functions_are_left_alone(self):
        names = ['safeguard_due(id integer)', 'safeguard_total()', 'ours.safeguard(request jsonb)']
        database = self.new_database('mixed', 'CREATE SCHEMA ours;' + ''.join(
            f"CREATE FUNCTION {name} RETURNS integer LANGUAGE sql AS 'SELECT 1';" for name in names) + SCRIPT)
        self.assertEqual(self.psql(database, script="SELECT proconfig FROM pg_proc WHERE prosrc = 'SELECT 1'"),
                         (['null'] * len(names), ''))

    def test_the_page(self):
        os.environ.update(self.server)
        test_pages.follow(self, 'sql.md')


if __name__ == '__main__':
    unittest.main()
