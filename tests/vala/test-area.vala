// SPDX-License-Identifier: LGPL-2.1-or-later
// A Vala program can use the .vapi: methods, errors, lists and properties.

void test_correction () throws Error {
    var now = new DateTime.utc (2026, 12, 22, 9, 0, 0);
    var area = new Safeguard.Area.open_full ("leeds", null, now);
    var record = area.create ("incident", "r-1");
    string id = record.add ("authority-aware", new Variant.parsed ("{'at': <'2026-12-11'>}"));

    record.correct (id, "Wrong date entered", new Variant.parsed ("{'at': <'2026-12-16'>}"));

    var result = area.load (record.to_json (), null).evaluate (null, null);
    var clock = (Safeguard.Clock) result.due.get_item (0);
    var event = (Safeguard.Event) record.current_events.get_item (0);

    assert (record.revision == 2);
    assert (event.at == "2026-12-16" && event.get_event_type () == "authority-aware");
    assert (clock.due_text == "2026-12-23" && clock.state == Safeguard.ClockState.RUNNING && !clock.overdue);
}

void test_handle () throws Error {
    var area = new Safeguard.Area.open ("leeds");
    Safeguard.Area own = new Safeguard.Reviews (area).area;

    assert (own == area);
}

void test_error () throws Error {
    try {
        new Safeguard.Area.open ("leds");
    } catch (Safeguard.Error.UNKNOWN_AREA error) {
        return;
    }
    assert_not_reached ();
}

int main () {
    try {
        test_correction ();
        test_handle ();
        test_error ();
    } catch (Error error) {
        printerr ("%s\n", error.message);
        return 1;
    }
    return 0;
}
