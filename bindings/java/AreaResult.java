// SPDX-License-Identifier: LGPL-2.1-or-later
package safeguard;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** What must be done about a record at one time. Later events do not change it. */
public final class AreaResult {
    private final Function<JsonObject, JsonObject> ask;
    private final JsonObject answer;

    AreaResult(Function<JsonObject, JsonObject> ask) {
        this.ask = ask;
        answer = ask.apply(Area.members("with-checklist", true));
    }

    public Summary summary() {
        return Area.GSON.fromJson(answer.get("summary"), Summary.class);
    }

    public List<ChecklistItem> checklist() {
        List<ChecklistItem> items = new ArrayList<>();

        for (JsonElement task : answer.getAsJsonArray("checklist")) {
            ChecklistItem item = Area.GSON.fromJson(task, ChecklistItem.class);
            JsonArray outcomes = answer.getAsJsonObject("outcomes").getAsJsonArray(item.id);

            for (JsonElement outcome : outcomes == null ? new JsonArray() : outcomes)
                item.outcomes.add(readOutcome(task, outcome));
            items.add(item);
        }
        return items;
    }

    private static ChecklistItem readOutcome(JsonElement task, JsonElement outcome) {
        JsonObject copy = task.getAsJsonObject().deepCopy();

        outcome.getAsJsonObject().entrySet().forEach(member -> copy.add(member.getKey(), member.getValue()));
        return Area.GSON.fromJson(copy, ChecklistItem.class);
    }

    /** Returns the urgent or statutory tasks that ended without being done. The event "step-reopened" brings one back. */
    public List<ChecklistItem> endedUndone() {
        return Arrays.asList(Area.GSON.fromJson(answer.getAsJsonObject("result").get("ended_undone"), ChecklistItem[].class));
    }

    /** Returns "open", "on-hold" or "closed". */
    public String status() {
        return answer.getAsJsonObject("result").get("status").getAsString();
    }

    /** Returns tables such as a concern's chronology. */
    public List<Table> tables() {
        return Arrays.asList(Area.GSON.fromJson(ask.apply(Area.members("with-tables", true)).get("tables"), Table[].class));
    }

    /** Returns the full result, with its next steps, findings and citations. */
    public String toJson() {
        return answer.toString();
    }

    /** Returns the short form to store. Unless {@code earlier} is null, it also lists the "changes" since then. */
    public String toBriefJson(String earlier) {
        return ask.apply(Area.members("brief", true, "earlier", earlier)).toString();
    }

    private static LocalDate readDate(String text) {
        return text == null ? null : LocalDate.parse(text);
    }

    /** The main points of an answer, in display order. */
    public static final class Summary {
        private boolean danger;
        private String urgency;
        private boolean provisional;
        @SerializedName("short") private String shortHeadline;
        private String headline;
        private List<String> safetyNotices;
        private List<Step> steps;
        private List<String> otherNotices;
        private List<Row> rows;
        private String family;
        private String why;
        private String basis;
        private String rule;
        private String caveat;
        private List<Question> questions;

        /** Whether the user should call 999. */
        public boolean danger() { return danger; }
        /** "now", "today", "by", "next" or "unknown". */
        public String urgency() { return urgency; }
        /** Whether the answer depends on facts that nobody has confirmed. */
        public boolean provisional() { return provisional; }
        public String shortHeadline() { return shortHeadline; }
        public String headline() { return headline; }
        public List<String> safetyNotices() { return safetyNotices; }
        public List<Step> steps() { return steps; }
        public List<String> otherNotices() { return otherNotices; }
        public List<Row> rows() { return rows; }
        public String family() { return family; }
        public String why() { return why; }
        public String basis() { return basis; }
        public String rule() { return rule; }
        public String caveat() { return caveat; }
        public List<Question> questions() { return questions; }
    }

    /** One step to take. */
    public static final class Step {
        @SerializedName("do") private String instruction;
        private String who;
        private String by;
        private String due;
        private String contact;
        private String checklistId;
        private boolean hidden;

        public String instruction() { return instruction; }
        public String who() { return who; }
        /** The timescale in words. */
        public String by() { return by; }
        public LocalDate due() { return readDate(due); }
        public String contact() { return contact; }
        public String checklistId() { return checklistId; }
        /** Whether a screen should count the step instead of showing it. */
        public boolean hidden() { return hidden; }
    }

    /** A line that only some summaries have, such as the level of need. */
    public static final class Row {
        private String name;
        private String text;

        public String name() { return name; }
        public String text() { return text; }
    }

    /** A question that could change the answer. */
    public static final class Question {
        private String fact;
        private String ask;
        private String child;

        public String fact() { return fact; }
        public String ask() { return ask; }
        /** The id of the child that the question is about, or null. Give it as "child" with the answer. */
        public String child() { return child; }
    }

    /** One step on a record's checklist. */
    public static final class ChecklistItem {
        private String id;
        private String name;
        private String section;
        private String toDoLabel;
        private String doneLabel;
        private String who;
        private String state;
        private String urgency;
        private String basis;
        private String due;
        private String done;
        private boolean suggested;
        private String act;
        private JsonObject fields;
        private final transient List<ChecklistItem> outcomes = new ArrayList<>();
        private String subject;
        private String startedBy;
        private String endedBy;
        private String endedBecause;

        public String id() { return id; }
        public String name() { return name; }
        public String section() { return section; }
        public String toDoLabel() { return toDoLabel; }
        public String doneLabel() { return doneLabel; }
        public String who() { return who; }
        /** Such as "due", "overdue", "later" or "done". */
        public String state() { return state; }
        public String urgency() { return urgency; }
        public String basis() { return basis; }
        /** The date only. For a timescale in hours, the summary's step gives the time. */
        public LocalDate due() { return readDate(due); }
        public LocalDate done() { return readDate(done); }
        /** Whether the due date is only a suggestion. */
        public boolean suggested() { return suggested; }
        /** The type of event that completes the item. Add it with fields(), and any others that it needs. */
        public String act() { return act; }
        /** What the event is about. An outcome's list, such as "agencies", has one value, which add() accepts as a string. */
        public Map<String, String> fields() {
            Map<String, String> values = new LinkedHashMap<>();

            fields.entrySet().forEach(field -> values.put(field.getKey(), field.getValue().getAsString()));
            return values;
        }
        /** A copy of the task for each way in which it can turn out. It is empty if act() is the only way. */
        public List<ChecklistItem> outcomes() { return Collections.unmodifiableList(outcomes); }
        public String subject() { return subject; }
        public String startedBy() { return startedBy; }
        public String endedBy() { return endedBy; }
        public String endedBecause() { return endedBecause; }
    }

    /** A table. Each column has an "id", "heading" and "type", and each row has a value for each id. */
    public static final class Table {
        private String id;
        private String title;
        private List<Map<String, String>> columns;
        private List<JsonObject> rows;

        public String id() { return id; }
        public String title() { return title; }
        public List<Map<String, String>> columns() { return columns; }
        public List<JsonObject> rows() { return rows; }
    }
}
