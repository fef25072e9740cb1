// SPDX-License-Identifier: LGPL-2.1-or-later
import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import safeguard.Area;
import safeguard.AreaRecord;
import safeguard.AreaResult;
import safeguard.Door;

/** Runs the record scripts, and prints a JSON value for each step. Usage: Records SCRIPTS PACK... */
final class Records {
    private static final Gson GSON = new GsonBuilder().serializeNulls()
        .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES).create();

    private static String text(JsonObject object, String name) {
        return object.has(name) ? object.get(name).getAsString() : null;
    }

    private static Temporal time(JsonObject object, String name) {
        return !object.has(name) ? null : (Temporal) DateTimeFormatter.ofPattern("uuuu-MM-dd['T'HH:mm[:ss][XXXXX]]")
            .parseBest(text(object, name), OffsetDateTime::from, LocalDateTime::from, LocalDate::from);
    }

    private static Area open(JsonObject script, Door door, JsonObject step) {
        return Area.open(text(step.has("area") ? step : script, "area"), door,
            Clock.fixed(Instant.from(time(step, "now")), ZoneOffset.UTC));
    }

    private static String run(AreaRecord record, JsonObject step) {
        Map<String, Object> fields = new LinkedHashMap<>();

        if (step.has("fields"))
            step.getAsJsonObject("fields").entrySet().forEach(field -> fields.put(field.getKey(), field.getValue()));
        switch (text(step, "do")) {
        case "reload":
        case "transfer":
            return record.toJson();
        case "evaluate":
            return record.evaluate(time(step, "at"), time(step, "known")).toJson();
        case "compare":
            return record.evaluate().toBriefJson(step.get("earlier").toString());
        case "list":
            AreaResult result = record.evaluate(time(step, "at"), null);

            return "{\"checklist\":" + GSON.toJson(result.checklist()) + ",\"tables\":" + GSON.toJson(result.tables()) + "}";
        case "add":
            return "{\"id\":" + GSON.toJson(record.add(text(step, "type"), fields)) + "}";
        case "correct":
            record.correct(text(step, "id"), text(step, "reason"), fields);
            break;
        case "retract":
            record.retract(text(step, "id"), text(step, "reason"), fields);
            break;
        case "erase":
            record.erase(text(step, "id"), text(step, "reason"), fields);
        }
        return "{\"revision\":" + record.revision() + "}";
    }

    public static void main(String[] arguments) throws IOException {
        Door door = new Door(Arrays.copyOfRange(arguments, 1, arguments.length));
        PrintStream out = new PrintStream(System.out, true, "UTF-8");

        for (JsonElement each : JsonParser.parseReader(Files.newBufferedReader(Paths.get(arguments[0]))).getAsJsonArray()) {
            JsonObject script = each.getAsJsonObject();
            AreaRecord record = open(script, door, script).create(text(script, "kind"), text(script, "id"));

            for (JsonElement step : script.getAsJsonArray("steps"))
                try {
                    if (text(step.getAsJsonObject(), "do").equals("transfer"))
                        record = open(script, door, step.getAsJsonObject()).transfer(record, null);
                    else if (step.getAsJsonObject().has("now"))
                        record = open(script, door, step.getAsJsonObject()).load(record.toJson());
                    out.println(run(record, step.getAsJsonObject()));
                } catch (Door.SafeguardException error) {
                    out.println("{\"error\":" + GSON.toJson(error.code()) + "}");
                }
        }
    }
}
