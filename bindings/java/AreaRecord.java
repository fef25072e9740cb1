// SPDX-License-Identifier: LGPL-2.1-or-later
package safeguard;

import static safeguard.Area.members;
import static safeguard.Area.required;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import safeguard.Door.SafeguardException;

/** The events of one case. It is safe to share between threads. */
public final class AreaRecord {
    private static final String END = "]}";

    private final Area area;
    private final String id;
    private final String kind;
    private StringBuilder text;
    private int revision;
    // Names the library's copy, so that adding an event does not read all the others.
    private String token;

    AreaRecord(Area area, JsonObject answer) {
        this.area = area;
        id = answer.get("id").getAsString();
        kind = answer.get("kind").getAsString();
        update(answer);
    }

    public Area area() {
        return area;
    }

    public String id() {
        return id;
    }

    public String kind() {
        return kind;
    }

    /** Goes up with each change. Use it to detect conflicting saves. */
    public synchronized int revision() {
        return revision;
    }

    /** Adds an event that happened now, and returns its id. */
    public String add(String type) {
        return add(type, null);
    }

    /** Adds an event, and returns its id. */
    public String add(String type, Map<String, ?> fields) {
        return change(members("type", required("type", type)), fields);
    }

    /** Changes some fields of an event, and keeps the earlier version. A null removes a field. */
    public void correct(String id, String reason, Map<String, ?> fields) {
        amend(null, id, reason, fields);
    }

    /** Withdraws an event, which stays in the history. {@code fields} may be null. */
    public void retract(String id, String reason, Map<String, ?> fields) {
        amend("retracted", id, reason, fields);
    }

    /** Removes an event for good. Earlier results still have its text. {@code fields} may be null. */
    public void erase(String id, String reason, Map<String, ?> fields) {
        amend("erased", id, reason, fields);
    }

    /**
     * Adds the entries of {@code source} that affect this record. Show every row whose outcome is "to-decide".
     * {@code relation} is "same-child" or "sibling" for two concerns, and otherwise null. {@code fields} may be null.
     */
    public List<Update> updateFrom(AreaRecord source, String relation, Map<String, ?> fields) {
        return askForUpdates("update", members("source", JsonParser.parseString(required("source", source).toJson()),
            "relation", relation, "fields", fields));
    }

    /**
     * Makes the record equal to all of a source's current rows for it. Show every row whose outcome is "rejected" or
     * "to-decide". {@code fields} may be null, or have "live-from", "accept" and "recorded-by".
     */
    public List<Update> sync(List<? extends Map<String, ?>> rows, Map<String, ?> fields) {
        return askForUpdates("sync", members("rows", required("rows", rows), "fields", fields));
    }

    private synchronized List<Update> askForUpdates(String verb, JsonObject request) {
        JsonObject answer = area.ask(verb, toJson(), request, members("now", area.now()));

        update(answer);
        return Arrays.asList(Area.GSON.fromJson(answer.get("updates"), Update[].class));
    }

    /** Says what must be done now. */
    public AreaResult evaluate() {
        return evaluate(null, null);
    }

    /** Says what must be done at a time, ignoring anything recorded after {@code known}. Either may be null. */
    public AreaResult evaluate(Temporal at, Temporal known) {
        String record = toJson();
        JsonObject times = members("now", area.now(), "at", at, "known", known);

        return new AreaResult(options -> area.ask("evaluate", record, times, options));
    }

    /** Makes a document, such as "rapid-review", as "docx" or "html". {@code to} is null except for a letter. */
    public byte[] document(String name, String format, String to) {
        JsonObject choice = members("name", required("name", name), "format", format, "to", to);
        JsonObject answer = area.ask("document", toJson(), members("now", area.now(), "document", choice));

        return Base64.getDecoder().decode(answer.get("content").getAsString());
    }

    /** Returns the text to store. */
    public synchronized String toJson() {
        return text + END;
    }

    private void amend(String type, String id, String reason, Map<String, ?> fields) {
        change(members("type", type, "corrects", required("id", id), "reason", reason), fields);
    }

    private synchronized String change(JsonObject event, Map<String, ?> fields) {
        addFields(event, fields == null ? Collections.emptyMap() : fields);
        JsonObject answer = token == null ? null : addToKept(event);

        if (answer == null)
            answer = area.ask("add", toJson(), event, members("now", area.now(), "keep", true));
        update(answer);
        return answer.get("event_id").getAsString();
    }

    private void addFields(JsonObject event, Map<String, ?> fields) {
        JsonObject written = new JsonObject();
        SafeguardException rejection = null;

        event.add("fields", written);
        for (Map.Entry<String, ?> field : fields.entrySet())
            try {
                String name = String.valueOf(field.getKey());

                if (field.getValue() == null && !event.has("corrects") && (name.equals("at") || name.startsWith("x-")))
                    continue;
                // A request ignores a null, but an empty string removes the field.
                Object value = field.getValue() == null ? "" : field.getValue();

                written.add(required("a field's name", field.getKey()), Area.write(value, 0));
            } catch (SafeguardException error) {
                rejection = error;
                rejection.path = field.getKey();
            }
        if (rejection == null)
            return;
        // A request with no record changes nothing, and its error reports any danger in the other fields.
        try {
            area.ask("add", null, event);
        } catch (SafeguardException error) {
            rejection.danger = error.danger;
        }
        throw rejection;
    }

    // Returns null if the library no longer has the record.
    private JsonObject addToKept(JsonObject event) {
        try {
            return area.ask("add", null, event, members("now", area.now(), "kept", token));
        } catch (SafeguardException error) {
            if (!error.code().equals("unknown-entry") || !"kept".equals(error.path()))
                throw error;
            return null;
        }
    }

    private void update(JsonObject answer) {
        if (answer.has("record_text")) {
            text = new StringBuilder(answer.get("record_text").getAsString());
            text.setLength(text.length() - END.length());
        } else
            text.append(revision > 0 ? "," : "").append(answer.get("event_text").getAsString());
        revision = answer.get("revision").getAsInt();
        token = answer.has("kept") ? answer.get("kept").getAsString() : null;
    }

    /** What an update did with one entry. Anything but the outcome can be null. */
    public static final class Update {
        private String sourceEvent;
        private String event;
        private String outcome;
        private String why;
        private String problem;

        /** For a row that a sync rejected, the message and its remedy. */
        public String problem() { return problem; }
        public String sourceEvent() { return sourceEvent; }
        public String event() { return event; }
        /** "added", "changed", "left" or "to-decide". A sync also has "restored", "retracted" and "rejected". */
        public String outcome() { return outcome; }
        public String why() { return why; }
    }
}
