// SPDX-License-Identifier: LGPL-2.1-or-later
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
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

    public static void main(String[] arguments) throws IOException {
        Door door = new Door();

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

        door.close();
        door.close();
        refused("wrong-value", () -> door.answer("{}"));
        System.exit(wrong);
    }
}
