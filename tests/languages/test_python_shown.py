# SPDX-License-Identifier: LGPL-2.1-or-later
"""How values look in a log, in a notebook, in help() and in pandas."""
import datetime
import inspect
import pickle
import random
import sys
import unittest
from unittest import mock

import pandas

import safeguard
from safeguard import results
from safeguard._values import Value

AREA = safeguard.Area.open('luton', now='2026-12-15')
KINDS = ('concern', 'incident', 'dispute', 'meeting', 'fund', 'audit', 'risk', 'partnership', 'process')
TYPED = ['Zyx', 'Zyx <zyx> and Zyxa; Zyxb', 'the Zyx of ' + 'Zyxc ' * 60, 'Zyx/Zyxd']
# These would be read again for every value that leads to them.
REPEATED = ('readings', 'overridden', 'citations', 'trace', 'clocks')


def make_incident():
    incident = AREA.create('incident', 'r-1')
    incident.add('authority-aware', at='2026-11-02')
    incident.add('facts', at='2026-11-02', child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True,
                 in_area=True)
    return incident


def choose_value(schema, chance):
    if schema.get('type') == 'array':
        return [choose_value(schema.get('items', {}), chance)]
    if schema.get('format') in ('date', 'date-time'):
        return chance.choice(['2026-11-20', '2026-12-18'])
    choices = [one['enum'][0] for one in schema.get('oneOf', ()) if 'enum' in one]
    if choices and chance.random() < 0.7:
        return chance.choice(choices)
    return chance.choice([1, 3, 5000]) if schema.get('type') in ('integer', 'number') else chance.choice(TYPED)


def walk(kind, seed):
    """Yields a record after each event. Its text fields are all typed with one invented word."""
    chance, record = random.Random(seed), AREA.create(kind, 'r')
    for turn in range(24):
        likely = [step.act for step in record.evaluate().next_steps][:4]
        event = chance.choice(likely if likely and turn % 2 == 0 else record.list_event_types() + ['action-agreed'] * 4)
        try:
            schema = record.describe(event)
            fields = list(schema['properties'].items())[:12]
            record.add(event, {name: choose_value(field, chance) for name, field in fields
                               if name not in ('at', 'time') and (name in schema['required'] or chance.random() < 0.6)},
                       at='2026-11-10')
        except safeguard.Error:
            continue  # random values are often rejected
        yield record


def list_parts(value, depth=2):
    yield value
    for name in value.keys():
        for part in value[name] if isinstance(value[name], tuple) else [value[name]]:
            if isinstance(part, Value) and depth > 0 and name not in REPEATED:
                yield from list_parts(part, depth - 1)


def is_optional(value, name):
    return 'Optional' in next(one.__annotations__[name] for one in type(value).__mro__
                              if name in vars(one).get('__annotations__', ()))


class ShownTest(unittest.TestCase):
    def setUp(self):
        self.result = make_incident().evaluate('2026-11-03')

    def test_a_repr_has_the_main_facts(self):
        self.assertIn(self.result.summary.headline, repr(self.result))
        # Five working days after Monday 2 November.
        self.assertRegex(repr(self.result.due[0]), r'Clock notify-panel state=\w+ due=2026-11-09>')
        self.assertIn('notification-sent state=due due=2026-11-09>', repr(self.result.checklist))

    def test_a_repr_still_shows_danger(self):
        concern = AREA.create('concern')
        concern.add('facts', immediate_danger=True)
        concern.add('note', text='Call 999 now')
        for result in (concern.evaluate(), pickle.loads(pickle.dumps(concern.evaluate()))):
            self.assertIn('urgency=now danger', repr(result))

    def test_a_note_hides_no_advice(self):
        for text in ('He is not breathing', 'Call 999 now, he is not breathing', 'Bruise on baby',
                     "Tell children's social care today"):
            concern = AREA.create('concern')
            concern.add('note', text=text)
            self.assertIn(concern.evaluate().summary.headline, repr(concern.evaluate()))

    def test_typed_text_stays_out_of_logs_and_markup(self):
        n_quoted = 0
        for kind in KINDS:
            for seed in range(3):
                for record in walk(kind, seed):
                    result = record.evaluate()
                    n_quoted += 'zyx' in result.summary.headline.lower()
                    self.assertNotIn('zyx', repr([result, result.summary]).lower())
                for part in list_parts(result):
                    self.assertNotIn('zyx', repr(part).lower())
                    self.assertNotIn('<zyx', getattr(part, '_repr_html_', str)())
                    for name in part.keys():
                        self.assertTrue(part[name] is not None or is_optional(part, name), (part, name))
                others = [record, record.events, AREA.list_due(record), *(table.rows for table in result.tables)]
                self.assertNotIn('zyx', repr([*others, pickle.loads(pickle.dumps(result))]).lower())
                self.assertNotIn('<zyx', ''.join(one._repr_html_() for one in others[1:]))
                for name in result.keys():
                    if isinstance(result[name], tuple):
                        self.assertEqual(len(result[name].to_pandas()), len(result[name]))
        self.assertGreater(n_quoted, 10)

    def test_a_notebook_shows_the_summary_and_the_checklist(self):
        page = self.result._repr_html_()
        self.assertIn(self.result.summary.shown_steps[0].act, page)
        self.assertEqual(page.count('<tr>'), len(self.result.checklist) + 1)

    def test_a_long_table_says_how_much_it_shows(self):
        page = safeguard.Table({'n': 'Int32'}, ({'n': n} for n in range(1000)))._repr_html_()
        self.assertEqual((page.count('<td'), '1,000' in page), (60, True))

    def test_everything_has_its_own_help(self):
        classes = [one for one in vars(results).values() if isinstance(one, type) and issubclass(one, Value)]
        self.assertGreaterEqual(len(classes), 38)
        for one in classes:
            texts = [one.__doc__, *(inspect.getdoc(member) for name, member in vars(one).items() if name[0] != '_')]
            with self.subTest(one.__name__):
                self.assertTrue(all(texts))
                self.assertEqual(len(set(texts)), len(texts))
                self.assertNotRegex(' '.join(texts), r'%[A-Z]|\[\w+@|g_free|```')

    def test_frames_have_real_dates(self):
        clocks, tasks = self.result.due.to_pandas(), self.result.checklist.to_pandas().set_index('id')
        self.assertEqual((clocks['due'][0], clocks['started'][0]),
                         (pandas.Timestamp('2026-11-09'), pandas.Timestamp('2026-11-02')))
        self.assertEqual(tasks['due']['notification-sent'], pandas.Timestamp('2026-11-09'))
        self.assertEqual(list(make_incident().events.to_pandas()['day']), [pandas.Timestamp('2026-11-02')] * 2)

    def test_a_clock_in_hours_keeps_its_time(self):
        concern = AREA.create('concern')
        concern.add('taken-into-police-protection', at='2026-06-01T14:30')
        frame = concern.evaluate('2026-06-02').clocks.to_pandas().dropna(subset='due_time')
        self.assertIn(pandas.Timestamp('2026-06-04 14:30', tz='Europe/London'), list(frame['due_time']))
        self.assertIn((datetime.date(2026, 6, 4), '14:30'),
                      [(row['due'], row['time']) for row in AREA.list_due(concern, '2026-06-02')])

    def test_an_empty_list_has_the_same_columns(self):
        empty = AREA.create('meeting').evaluate().due.to_pandas()
        self.assertEqual((len(empty), dict(empty.dtypes)), (0, dict(self.result.due.to_pandas().dtypes)))

    def test_a_list_is_still_a_tuple(self):
        copy = pickle.loads(pickle.dumps(self.result.due))
        self.assertEqual(copy, tuple(self.result.due))
        self.assertEqual(len(copy.to_pandas()), len(copy))

    def test_pandas_is_optional(self):
        with mock.patch.dict(sys.modules, pandas=None):
            self.assertIn('<table', self.result.due._repr_html_())
            with self.assertRaisesRegex(ImportError, 'pip install pandas'):
                self.result.due.to_pandas()


if __name__ == '__main__':
    unittest.main()
