# SPDX-License-Identifier: LGPL-2.1-or-later
"""Uses the GTK 4 example through its widgets. It needs a display, such as xvfb-run's."""
import json
import pathlib
import sys
import time
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / 'examples' / 'gtk'))
from incident import GLib, Gtk, IncidentWindow, make_incident  # noqa: E402

NOTIFY = 'Notify the national panel of the serious incident.'


def find(widget, kind):
    if isinstance(widget, kind):
        yield widget
    for child in widget:
        yield from find(child, kind)


class ExampleTest(unittest.TestCase):
    def setUp(self):
        # PyGObject only prints an exception that is raised in a callback.
        raised = []
        sys.excepthook = lambda *error: raised.append(error)
        self.addCleanup(lambda: self.assertEqual(raised, []))
        self.window = IncidentWindow(make_incident())
        self.addCleanup(self.window.destroy)
        self.window.present()
        self.wait_until(lambda: NOTIFY in self.rows())

    def wait_until(self, condition):
        limit = time.monotonic() + 60
        while not condition():
            self.assertLess(time.monotonic(), limit, self.rows())
            if not GLib.MainContext.default().iteration(False):
                time.sleep(0.01)

    def widget(self, name):
        return next(one for one in find(self.window, Gtk.Widget) if one.get_buildable_id() == name)

    def rows(self):
        texts = [label.get_text() for label in find(next(find(self.widget('checklist'), Gtk.ListView)), Gtk.Label)]
        return dict(zip(texts[::2], texts[1::2]))

    def choose(self, act):
        self.window.steps.set_selected([step.act for step in self.window.result.next_steps].index(act))

    def record(self, act, *choices):
        """Each choice is a position in one of the form's lists."""
        self.choose(act)
        for widget, choice in zip(find(self.window.form, Gtk.DropDown), choices):
            widget.set_selected(choice)
        self.window.button.emit('clicked')

    def test_it_shows_the_summary_and_the_checklist(self):
        result = self.window.result
        shown = self.widget('summary').get_text()
        self.assertTrue(result.summary.safety_notices)
        for line in result.summary.headline, *result.summary.safety_notices:
            self.assertIn(line, shown)
        self.assertEqual(list(self.rows()), [item.to_do_label for item in result.checklist])
        self.assertRegex(self.rows()[NOTIFY], r'^due, \d\d \w+ \d{4}$')

    def test_recording_a_step_updates_the_checklist(self):
        self.record('notification-sent')
        self.assertEqual(self.window.record.events[-1].type, 'notification-sent')
        self.wait_until(lambda: self.rows().get(NOTIFY, '').startswith('done'))

    def test_a_step_with_a_choice_updates_the_summary(self):
        before = self.widget('summary').get_text()
        self.record('immediate-action-done', 2)
        self.assertEqual(json.loads(self.window.record.to_json())['events'][-1]['action'], 'strategy-discussion')
        self.assertEqual((self.window.problem.get_text(), self.window.record.revision), ('', 3))
        self.assertNotEqual(self.widget('summary').get_text(), before)

    def test_no_step_is_chosen_at_first_or_after_recording_one(self):
        for _ in range(2):
            self.assertEqual((self.window.steps.props.selected_item, self.window.button.props.sensitive), (None, False))
            self.record('facts', 2)

    def test_a_choice_that_nobody_made_is_not_recorded(self):
        self.record('immediate-action-done')
        self.assertEqual(self.window.record.revision, 2)
        self.assertIn('action', self.window.problem.get_text())

    def test_only_the_facts_that_were_answered_are_recorded(self):
        self.record('facts', 1)
        self.assertTrue(self.window.result.summary.is_danger())
        event = json.loads(self.window.record.to_json())['events'][-1]
        self.assertEqual([name for name in event if name in ('immediate-danger', 'child-died')], ['immediate-danger'])

    def test_every_step_has_a_form(self):
        for step in self.window.result.next_steps:
            self.choose(step.act)
            self.assertEqual(set(self.window.readers), set(step.schema['properties']) - {'at'})

    def test_a_rejected_step_shows_the_error(self):
        self.record('note')
        self.assertIn('text', self.window.problem.get_text())
        self.assertEqual(self.window.record.revision, 2)


if __name__ == '__main__':
    unittest.main()
