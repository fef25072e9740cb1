// SPDX-License-Identifier: LGPL-2.1-or-later
package safeguard;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/** A council's rules. It is safe to share between threads. See doc/java.md to get started. */
public final class Area {
    static final Gson GSON = new GsonBuilder().setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES).create();
    private static final int MAX_DEPTH = 32;
    private static Door defaultDoor;

    private final Door door;
    private final Clock clock;
    private final String policy;
    private final JsonObject found;

    private Area(String name, Door door, Clock clock) {
        this.door = required("door", door);
        this.clock = required("clock", clock);
        policy = required("name", name);
        found = ask("open", null, members("now", now()));
    }

    /** Opens a council by its name or code. */
    public static Area open(String name) {
        return new Area(name, defaultDoor(), Clock.systemUTC());
    }

    /** Opens a council with the packs of {@code door}. The clock's time zone is ignored. */
    public static Area open(String name, Door door, Clock clock) {
        return new Area(name, door, clock);
    }

    public String id() {
        return found.get("area").getAsString();
    }

    public String name() {
        return found.get("name").getAsString();
    }

    /** Creates an empty record of a kind, such as "concern", with a random id. */
    public AreaRecord create(String kind) {
        return create(kind, null);
    }

    public AreaRecord create(String kind, String id) {
        return new AreaRecord(this, ask("open", null, members("now", now(), "kind", required("kind", kind), "id", id)));
    }

    /** Loads the text from {@link AreaRecord#toJson}. */
    public AreaRecord load(String json) {
        return new AreaRecord(this, ask("open", required("json", json), members("now", now())));
    }

    /** Returns a copy of another council's concern, transferred to this one. {@code fields} may be null. */
    public AreaRecord transfer(AreaRecord record, Map<String, ?> fields) {
        JsonElement input = JsonParser.parseString(required("record", record).toJson());
        JsonObject previous = members("input", input, "overlays", record.area().found.get("overlays"));

        return new AreaRecord(this, ask("transfer", null, members("now", now(), "fields", fields), previous));
    }

    private static synchronized Door defaultDoor() {
        if (defaultDoor == null)
            defaultDoor = new Door();
        return defaultDoor;
    }

    Instant now() {
        return clock.instant();
    }

    JsonObject ask(String type, String record, JsonObject... parts) {
        JsonObject request = members("safeguard-request", 1, "compact", true, "verb", "record-" + type, "policy", policy);

        for (JsonObject part : parts)
            part.entrySet().forEach(member -> request.add(member.getKey(), member.getValue()));
        String text = request.toString();

        return JsonParser.parseString(record == null ? door.answer(text) : door.answerWithRecord(text, record)).getAsJsonObject();
    }

    static <T> T required(String name, T value) {
        if (value == null)
            throw Door.refusal("wrong-type", name + " must not be null");
        return value;
    }

    /** Takes names and values in turn, and leaves out nulls. */
    static JsonObject members(Object... pairs) {
        JsonObject members = new JsonObject();

        for (int i = 0; i < pairs.length; i += 2)
            if (pairs[i + 1] != null)
                members.add((String) pairs[i], write(pairs[i + 1], 0));
        return members;
    }

    // Gson alone would write any object's private fields, and overflow the stack on a cycle.
    static JsonElement write(Object value, int depth) {
        if (value instanceof JsonElement)
            return (JsonElement) value;
        if (value == null || value instanceof Boolean
            || (value instanceof Number && Double.isFinite(((Number) value).doubleValue())))
            return GSON.toJsonTree(value);
        if (value instanceof CharSequence || value instanceof Temporal || value instanceof UUID)
            return new JsonPrimitive(value.toString());
        if (value instanceof Enum)
            return new JsonPrimitive(((Enum<?>) value).name().replaceAll("_|(?<=[a-z])(?=[A-Z0-9])|(?<=[0-9])(?=[A-Z][a-z])", "-")
                .toLowerCase(Locale.ROOT));
        // Only a date loads the module java.sql, which a small runtime may not have.
        if (value instanceof java.util.Date) {
            if (value instanceof java.sql.Date)
                return write(((java.sql.Date) value).toLocalDate(), depth);
            if (value instanceof java.sql.Time)
                return write(((java.sql.Time) value).toLocalTime(), depth);
            if (value instanceof java.sql.Timestamp)
                return write(((java.sql.Timestamp) value).toLocalDateTime(), depth);
        }
        if (value instanceof Object[])
            return write(Arrays.asList((Object[]) value), depth);
        if (value instanceof Collection && depth < MAX_DEPTH) {
            JsonArray array = new JsonArray();

            ((Collection<?>) value).forEach(item -> array.add(write(item, depth + 1)));
            return array;
        }
        if (value instanceof Map && depth < MAX_DEPTH) {
            JsonObject object = new JsonObject();

            ((Map<?, ?>) value).forEach((name, item) -> object.add(String.valueOf(name), write(item, depth + 1)));
            return object;
        }
        throw Door.refusal("wrong-type", "a value must be a string, finite number, boolean, enum, java.time or java.sql date, list or map");
    }
}
