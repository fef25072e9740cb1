# SPDX-License-Identifier: LGPL-2.1-or-later
"""Shows an incident's summary and checklist in GTK 4, and records a step.

incident.ui binds its widgets to the properties of `result`, so setting a new result updates the window.
"""
import pathlib
from typing import Any, Callable

import gi

gi.require_version('Gtk', '4.0')
gi.require_version('Safeguard', '1')
from gi.repository import GLib, GObject, Gtk, Safeguard  # noqa: E402

# A template can name only the types that are registered.
for kind in Safeguard.Summary, Safeguard.ChecklistItem, Safeguard.NextStep:
    GObject.type_ensure(kind)


def make_input(field: dict[str, Any]) -> tuple[Gtk.Widget, Callable[[], str]]:
    """A widget for one field of a step's schema, and a function that reads its value."""
    if 'oneOf' in field:
        # Start with no answer unless there is a default, so that a stray click records nothing.
        values = ['', *(choice['enum'][0] for choice in field['oneOf'])]
        choices = Gtk.DropDown.new_from_strings(['Choose one', *(choice['title'] for choice in field['oneOf'])])
        choices.props.selected = values.index(field.get('default', ''))
        return choices, lambda: values[choices.props.selected]
    entry = Gtk.Entry(hexpand=True)
    return entry, entry.get_text


@Gtk.Template(filename=str(pathlib.Path(__file__).with_suffix('.ui')))
class IncidentWindow(Gtk.Window):
    __gtype_name__ = 'IncidentWindow'
    result = GObject.Property(type=Safeguard.Result)
    steps, form, problem, button = (Gtk.Template.Child() for _ in range(4))

    def __init__(self, record: Safeguard.AreaRecord) -> None:
        super().__init__()
        self.record = record
        self.result = record.evaluate()

    @Gtk.Template.Callback()
    def show_state(self, _factory: Gtk.ListItemFactory, cell: Gtk.ListItem) -> None:
        item = cell.props.item
        day = item.done or item.due
        when = f', {day:%d %b %Y}' + ' (suggested)' * (item.suggested and not item.done) if day else ''
        cell.props.child = Gtk.Label(label=item.state.value_nick.replace('-', ' ') + when, xalign=0)

    @Gtk.Template.Callback()
    def show_step(self, _factory: Gtk.ListItemFactory, cell: Gtk.ListItem) -> None:
        cell.props.child = Gtk.Label(label=cell.props.item.name, xalign=0)

    @Gtk.Template.Callback()
    def show_form(self, *_: object) -> None:
        """Asks for the step's fields. An empty answer means not given. The date is left out, which means now."""
        while self.form.get_first_child():
            self.form.remove_row(0)
        self.readers = {}
        step = self.steps.props.selected_item
        self.button.props.sensitive = step is not None
        for row, name in enumerate(name for name in step.schema['properties'] if name != 'at') if step else ():
            field = step.schema['properties'][name]
            widget, self.readers[name] = make_input(field)
            self.form.attach(Gtk.Label(label=field['title'], mnemonic_widget=widget, xalign=0), 0, row, 1, 1)
            self.form.attach(widget, 1, row, 1, 1)

    @Gtk.Template.Callback()
    def record_step(self, _button: Gtk.Button) -> None:
        try:
            self.record.add(self.steps.props.selected_item.act, {name: read() for name, read in self.readers.items()})
            self.result = self.record.evaluate()
            self.problem.props.label = ''
        except GLib.Error as error:
            self.problem.props.label = error.message


def make_incident() -> Safeguard.AreaRecord:
    incident = Safeguard.Area.open('rutland').create('incident', 'r-1')
    incident.add('authority-aware')
    incident.add('facts', child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True, in_area=True)
    return incident


if __name__ == '__main__':
    loop, window = GLib.MainLoop(), IncidentWindow(make_incident())
    window.connect('close-request', lambda _window: loop.quit())
    window.present()
    loop.run()
