// SPDX-License-Identifier: LGPL-2.1-or-later
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TimeZone;
import java.util.stream.IntStream;
import safeguard.Area;
import safeguard.AreaRecord;
import safeguard.AreaResult;
import safeguard.Door;

/** What is given wrongly is an exception with its code. */
final class Misuse {
    private static int wrong;

    private static void expect(String what, Object found, Object expected) {
        if (expected.equals(found))
            return;
        System.err.println(what + ": found " + found + ", expected " + expected);
        wrong++;
    }

    private static void refused(String code, Runnable call) {
        try {
            call.run();
            expect("a call to be refused", null, code);
        } catch (Door.SafeguardException error) {
            expect(error.json(), error.code(), code);
            expect(error.json(), error.getMessage().isEmpty(), false);
        }
    }

    private static String shares(Object pence) {
        return "{\"safeguard-request\": 1, \"verb\": \"fund-shares\", \"input\": {\"pence\": " + pence
            + ", \"proportions\": {\"health\": 1}}}";
    }

    private static void checkArea(Door door) {
        ZoneId london = ZoneId.of("Europe/London");
        Area area = Area.open("Rutland", door, Clock.fixed(Instant.parse("2026-09-07T12:00:00.123456789Z"), london));
        AreaRecord record = area.create("concern");
        Map<String, Object> fields = new HashMap<>();

        refused("wrong-type", () -> Area.open(null));
        refused("unknown-kind", () -> area.create("party"));
        refused("wrong-type", () -> area.load(null));
        refused("malformed-text", () -> area.load("{"));
        refused("wrong-type", () -> record.correct(null, "Typo", null));
        fields.put("immediate-danger", true);
        for (Object age : new Object[] {Double.NaN, fields, new Object(), "old"})
            try {
                fields.put("age", age);
                record.add("facts", fields);
            } catch (Door.SafeguardException error) {
                expect("the field", error.path(), "age");
                expect("the danger", error.danger().contains("999"), true);
            }
        expect("rejected events", record.revision(), 0);

        fields.clear();
        fields.put("at", LocalDate.of(2026, 9, 4).atTime(10, 0).atZone(london));
        fields.put("x-values", new Object[] {9007199254740993L, "é/😀"});
        String id = record.add("referral-received", fields);
        AreaResult before = record.evaluate();

        expect("exact values", record.toJson().contains("[9007199254740993,\"é/😀\"]"), true);
        // The library keeps fewer records than this.
        for (int i = 0; i < 100; i++)
            area.create("concern").add("contact-received");
        record.correct(id, "Typo", Collections.singletonMap("at", LocalDate.of(2026, 9, 7)));
        AreaResult after = area.load(record.toJson()).evaluate();

        expect("the step", after.summary().steps().get(0).checklistId(), "referral-decision");
        expect("one working day", after.summary().steps().get(0).due(), LocalDate.of(2026, 9, 8));
        expect("the status", after.status(), "open");
        AreaRecord dropped = area.create("concern");
        dropped.add("assessment-started");
        dropped.add("child-seen");
        dropped.add("case-closed");
        expect("a task that ended undone", dropped.evaluate().endedUndone().get(0).act(), "assessment-completed");
        AreaRecord noted = area.create("concern");
        noted.add("facts", Collections.singletonMap("record-keeper", "social-worker"));
        String note = noted.add("note", Collections.singletonMap("text", "She has an unexplained bruise."));
        AreaResult.ChecklistItem check = noted.evaluate().checklist().stream()
            .filter(item -> "report-decided".equals(item.act())).findFirst().get();
        expect("a task's report", check.fields(), Collections.singletonMap("covers", note));
        expect("an outcome's event", check.outcomes().get(1).act(), "note-reviewed");
        expect("an outcome's note", check.outcomes().get(1).fields(), Collections.singletonMap("note", note));
        expect("an earlier result", after.toBriefJson(before.toBriefJson(null)).contains("\"moved\""), true);
        expect("a Word file", new String(record.document("referral", "docx", null), 0, 2, StandardCharsets.UTF_8), "PK");
        IntStream.range(0, 40).parallel().forEach(i -> record.add("contact-received"));
        expect("events from threads", area.load(record.toJson()).revision(), 42);
        record.add("contact-received", Collections.singletonMap("x-none", null));
        expect("a null of your own", record.toJson().contains("x-none"), false);
        record.add("contact-received", Collections.singletonMap("x-row", new Object[] {
            java.sql.Date.valueOf("2026-09-04"), java.sql.Time.valueOf("14:30:00"),
            java.sql.Timestamp.valueOf("2026-09-04 14:30:00"), java.math.RoundingMode.HALF_UP}));
        expect("SQL dates and an enum",
            record.toJson().contains("[\"2026-09-04\",\"14:30\",\"2026-09-04T14:30\",\"half-up\"]"), true);

        TimeZone zone = TimeZone.getDefault();

        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        java.sql.Timestamp late = java.sql.Timestamp.valueOf("2026-07-01 23:30:00");

        record.add("contact-received", Collections.singletonMap("at", late));
        expect("a Timestamp under UTC", record.toJson().contains("2026-07-01T23:30:00+01:00"), true);
        record.add("contact-received", Collections.singletonMap("at", late.toInstant()));
        expect("its instant", record.toJson().contains("2026-07-02T00:30:00+01:00"), true);
        TimeZone.setDefault(zone);
        refused("missing-key", () -> record.add("child-seen", Collections.singletonMap("at", "")));
        expect("a null date", record.add("child-seen", Collections.singletonMap("at", null)).isEmpty(), false);
    }

    public static void main(String[] arguments) throws IOException {
        Door door = new Door();

        try (Door own = new Door(arguments[0])) {
            AreaRecord moving = Area.open("Rutland", own, Clock.systemUTC()).create("concern");

            refused("missing-layer", () -> Area.open("Kent").transfer(moving, null));
            AreaRecord sibling = moving.area().create("concern");

            sibling.add("neglect");
            refused("wrong-value", () -> moving.updateFrom(sibling, null, null));
            moving.add("facts", java.util.Collections.singletonMap("record-keeper", "social-worker"));
            expect("an update", moving.updateFrom(sibling, "sibling", null).get(0).sourceEvent(), "e1");
            expect("the revision after an update", moving.revision(), 2);

            AreaRecord fed = moving.area().create("concern");
            java.util.Map<String, Object> row = new java.util.HashMap<>();

            row.put("id", 7);
            row.put("type", "child-seen");
            row.put("at", java.time.LocalDate.of(2026, 6, 1));
            row.put("abuse", null);
            expect("a sync", fed.sync(java.util.Collections.singletonList(row), null).get(0).outcome(), "added");
            row.put("colour", "red");
            expect("a problem", fed.sync(java.util.Collections.singletonList(row), null).get(0).problem() != null, true);
            refused("other-source", () -> fed.add("neglect"));
        }
        refused("wrong-type", () -> door.answer(shares(10.5)));
        refused("missing-key", () -> door.answer(shares(null)));
        refused("wrong-value", () -> door.answer(null));
        refused("contains-nul", () -> door.answer("{}\0{}"));
        refused("not-utf8", () -> door.answer("{\"verb\": \"\ud83d\"}"));
        refused("malformed-text", () -> door.answer("{"));
        refused("file-unreadable", () -> new Door("/nowhere/\u00e9.yaml"));
        refused("wrong-type", () -> new Door((String) null));
        refused("wrong-type", () -> new Door("/nowhere.yaml", null));
        new Door((String[]) null).close();
        expect("2^53 + 1", door.answer(shares(9007199254740993L)).contains("9007199254740993"), true);
        try {
            door.answer("{\"\u00e9\\\"\": 1}");
        } catch (Door.SafeguardException error) {
            expect("a message without escapes", error.getMessage().startsWith("found the key '\u00e9\"'"), true);
        }

        String asked = "{\"safeguard-request\": 1, \"verb\": \"caseload\"}";
        byte[] census = Files.readAllBytes(Paths.get(System.getenv("SAFEGUARD_SOURCE_ROOT"), "examples", "files", "census.xml"));
        byte[] list = "Child ID,Date of referral\nA-1,2023-05-02\n".getBytes(StandardCharsets.UTF_8);
        expect("the longest overdue", door.caseload(asked, census).contains("\"days_late\" : 54"), true);
        expect("two files", door.caseload(asked, census, list).contains("\"children\" : 11"), true);
        refused("wrong-value", () -> door.caseload(null, list));
        refused("wrong-value", () -> door.caseload(asked));
        refused("wrong-type", () -> door.caseload(asked, list, null));
        refused("unknown-column", () -> door.caseload(asked, new byte[0]));
        refused("unknown-verb", () -> door.caseload(shares(1), list));
        refused("stopped", () -> door.caseload(asked, () -> true, census));

        checkArea(door);
        door.close();
        door.close();
        refused("wrong-value", () -> door.answer("{}"));
        System.exit(wrong);
    }
}
