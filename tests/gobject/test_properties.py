# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a screen shows is a read-only property, with the same value as its getter."""
import datetime
import json
import unittest

import gi

gi.require_version('Safeguard', '1')
from gi.repository import Gio, GLib, GObject, Safeguard  # noqa: E402

SHOWN = Safeguard.Result, Safeguard.Summary, Safeguard.SummaryStep, Safeguard.ChecklistItem, Safeguard.NextStep
# Other tests check these, because they have no getter or the overrides convert them.
APART = {'text', 'shown-rows', 'schema', 'summary'}
AREA = Safeguard.Area.open('rutland', now='2026-12-22')


def evaluate(kind, *events):
    record = AREA.create(kind)
    for event, fields in events:
        record.add(event, {'at': '2026-12-21', **fields})
    return record.evaluate()


RESULTS = [
    evaluate('incident', ('authority-aware', {}), ('notification-sent', {}), ('facts', {'child-died': True})),
    evaluate('concern', ('facts', {'immediate-danger': True})),
    evaluate('concern', ('facts', {'neglect': True})),
    evaluate('dispute', ('raised', {})),
    evaluate('fund', ('pledged', {'from': 'health', 'pence': 100})),
]


def comparable(value):
    if isinstance(value, GLib.Date):
        return datetime.date(value.get_year(), value.get_month(), value.get_day())
    if isinstance(value, GLib.Variant):
        return value.unpack()
    return list(value) if isinstance(value, (Gio.ListModel, tuple)) else value


def list_names(kind):
    return {spec.name for spec in GObject.list_properties(kind)}


class PropertiesTest(unittest.TestCase):
    def test_each_getter_has_a_property(self):
        for kind in SHOWN:
            getters = {method.get_name().split('_', 1)[1].replace('_', '-') for method in kind.__info__.get_methods()
                       if method.get_name().startswith(('get_', 'is_')) and not method.get_arguments()}
            self.assertGreater(len(getters), 5)
            # The module that makes documents calls the result's, so the result cannot call it back.
            self.assertEqual(getters - list_names(kind) - {'documents'}, set(), kind)
            self.assertFalse([spec for spec in kind.list_properties() if spec.flags & GObject.ParamFlags.WRITABLE])

    def test_properties_agree_with_getters(self):
        values = [value for result in RESULTS
                  for value in (result, result.summary, *result.summary.steps, *result.checklist, *result.next_steps)]
        self.assertEqual({type(value) for value in values}, set(SHOWN))
        for value in values:
            for name in list_names(type(value)) - APART:
                self.assertEqual(comparable(value.get_property(name)),
                                 comparable(getattr(value, name.replace('-', '_'))), (type(value), name))

    def test_text_and_rows(self):
        rows = [row for result in RESULTS for row in json.loads(result.to_json())['summary']['rows']]
        self.assertEqual({row.get('hidden', False) for row in rows}, {True, False})
        self.assertEqual([text for result in RESULTS for text in result.summary.props.shown_rows],
                         [row['text'] for row in rows if not row.get('hidden')])
        summary = RESULTS[1].props.summary
        self.assertEqual(summary.to_text(), RESULTS[1].summary.to_text())
        self.assertEqual((summary.props.danger, summary.props.text), (True, summary.to_text()))

    def test_a_blank_object_can_be_inspected(self):
        for kind in SHOWN:
            blank = GObject.new(kind.__gtype__)
            for spec in kind.list_properties():
                value = blank.get_property(spec.name)
                if spec.value_type == GObject.TYPE_STRING:
                    self.assertFalse(value, spec.name)


if __name__ == '__main__':
    unittest.main()
