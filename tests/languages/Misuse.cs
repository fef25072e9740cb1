// SPDX-License-Identifier: LGPL-2.1-or-later
using System;
using System.IO;
using System.Linq;
using System.Text;
using System.Threading;

// What is given wrongly is an exception with a code; the rest is as a vendor's program calls it.
static class Misuse
{
    static int wrong;

    static void Expect(string what, object found, object expected)
    {
        if (Equals(found, expected))
            return;
        Console.Error.WriteLine("{0}: found {1}, expected {2}", what, found ?? "null", expected ?? "null");
        wrong++;
    }

    static void Refused(string code, Action call)
    {
        string found = null;

        try
        {
            call();
        }
        catch (Safeguard.SafeguardException error)
        {
            found = error.Code;
            Expect("a message", string.IsNullOrEmpty(error.Message), false);
        }
        Expect("the code", found, code);
    }

    static string Shares(string pence)
    {
        return "{\"safeguard-request\": 1, \"verb\": \"fund-shares\", \"input\": {\"pence\": " + pence
               + ", \"proportions\": {\"health\": 1}}}";
    }

    static void CheckArea()
    {
        var area = Safeguard.Area.Open("Rutland", now: new DateTimeOffset(2026, 9, 7, 12, 0, 0, TimeSpan.Zero));
        var record = area.Create("concern");
        var cycle = new object[1];

        cycle[0] = cycle;
        Refused("wrong-type", () => Safeguard.Area.Open(null));
        Refused("unknown-kind", () => area.Create("party"));
        Refused("wrong-type", () => area.Load(null));
        Refused("malformed-text", () => area.Load("{"));
        Refused("wrong-type", () => record.Add("note", "text"));
        Refused("wrong-type", () => record.Correct(null, "Typo", null));
        Refused("wrong-type", () => record.Evaluate(new object()));
        foreach (object age in new object[] { double.NaN, cycle, new object(), "old" })
            try
            {
                record.Add("facts", new { age, immediate_danger = true });
            }
            catch (Safeguard.SafeguardException error)
            {
                Expect("the field", error.Path, "age");
                Expect("the danger", error.Danger.Contains("999"), true);
            }
        Expect("rejected events", record.Revision, 0);

        string id = record.Add("referral-received", new { at = new DateTime(2026, 9, 4), x_n = 9007199254740993, x_text = "é/😀" });
        var before = record.Evaluate();

        Expect("exact values", record.ToJson().Contains("9007199254740993") && record.ToJson().Contains("é/😀"), true);
        // The library keeps fewer records than this.
        for (int i = 0; i < 100; i++)
            area.Create("concern").Add("contact-received");
        record.Correct(id, "Typo", new { at = new DateTime(2026, 9, 7) });
        var after = area.Load(record.ToJson()).Evaluate();

        Expect("the step", after.Summary.Steps[0].ChecklistId, "referral-decision");
        Expect("one working day", after.Checklist.First(item => item.Id == "referral-decision").Due, new DateTime(2026, 9, 8));
        Expect("the status", after.Status, "open");
        Expect("an earlier result", after.ToBriefJson(before.ToBriefJson()).Contains("\"moved\""), true);
        Expect("a Word file", Encoding.ASCII.GetString(record.Document("referral"), 0, 2), "PK");
        System.Threading.Tasks.Parallel.For(0, 40, i => record.Add("contact-received"));
        Expect("events from threads", area.Load(record.ToJson()).Revision, 42);
        record.Add("note", new { text = "Line one\r\n\u0001<two>" });
        Expect("the chronology", record.Evaluate().GetTables()[0].Rows[0]["type"], "referral-received");
        var dropped = area.Create("concern");

        dropped.Add("assessment-started");
        dropped.Add("child-seen");
        dropped.Add("case-closed");
        Expect("a task that ended undone", dropped.Evaluate().EndedUndone[0].Act, "assessment-completed");

        var noted = area.Create("concern");

        noted.Add("facts", new { record_keeper = "social-worker" });
        var note = noted.Add("note", new { text = "She has an unexplained bruise." });
        var check = noted.Evaluate().Checklist.First(item => item.Act == "report-decided");

        Expect("an outcome's event", check.Outcomes[1].Act, "note-reviewed");
        Expect("an outcome's note", check.Outcomes[1].Fields["note"], (object)note);
        noted.Add(check.Act, new System.Collections.Generic.Dictionary<string, object>(check.Fields) { { "outcome", "no-harm" }, { "reason", "A fall" } });
        Expect("a decided report", noted.Evaluate().Checklist.First(item => item.Id == check.Id).State, "done");

        var step = after.Checklist.First(item => item.Act == "step-done");

        id = record.Add(step.Act, step.Fields);
        Expect("a completed step", record.Evaluate().Checklist.First(item => item.Id == step.Id).EndedBy, id);
        record.Add("contact-received", new { x_row = new object[] { new DateOnly(2026, 9, 4), MidpointRounding.AwayFromZero } });
        Expect("a date and an enum", record.ToJson().Contains("[\"2026-09-04\",\"away-from-zero\"]"), true);
        Refused("missing-key", () => record.Add("child-seen", new { at = DBNull.Value }));
        Expect("a null date", record.Add("child-seen", new { at = (string)null }) == "", false);
        Refused("wrong-type", () => record.Add("contact-received", new { x_day = (DayOfWeek)9 }));
    }

    static int Main(string[] arguments)
    {
        var door = new Safeguard.Door();
        var day = new DateTime(2019, 10, 1);
        var moving = Safeguard.Area.Open("Rutland", new Safeguard.Door(arguments[0])).Create("concern");

        Refused("missing-layer", () => Safeguard.Area.Open("Kent").Transfer(moving));
        moving.Add("contact-received", new { x_none = (string)null });
        Expect("a null of your own", moving.ToJson().Contains("x-none"), false);
        var sibling = moving.Area.Create("concern");

        sibling.Add("neglect");
        Refused("wrong-value", () => moving.UpdateFrom(sibling));
        moving.Add("facts", new { record_keeper = "social-worker" });
        Expect("an update", moving.UpdateFrom(sibling, "sibling", new { accept = new[] { "e1" } })[0].SourceEvent, "e1");
        Expect("the revision after an update", moving.Revision, 3);
        var fed = moving.Area.Create("concern");
        var row = new { id = 7, type = "child-seen", at = new DateTime(2026, 6, 1), abuse = (string)null };

        Expect("a sync", fed.Sync(new[] { row }, new { live_from = "2026-06-01" })[0].Outcome, "added");
        Expect("a problem", fed.Sync(new[] { new { id = 7, type = "child-seen" } })[0].Problem != null, true);
        Refused("other-source", () => fed.Add("neglect"));
        Refused("wrong-type", () => door.Answer(Shares("10.5")));
        Refused("missing-key", () => door.Answer(Shares("null")));
        Expect("2^53 + 1", door.Answer(Shares("9007199254740993")).Contains("9007199254740993"), true);
        Refused("wrong-value", () => door.Answer(null));
        Refused("contains-nul", () => door.Answer("{}\0{}"));
        Refused("not-utf8", () => door.Answer("{\"verb\": \"\ud83d\"}"));
        Refused("malformed-text", () => door.Answer("{"));
        Refused("unknown-fact", () => door.Assess("stockport", day, new[] { "signficant-harm" }));
        Refused("wrong-type", () => door.Assess("stockport", day, new string[] { null }));
        Refused("wrong-type", () => door.Assess("stockport", day, null));
        Refused("unknown-area", () => door.Due("assessment", day, "Ärea \"é\" \U0001f600"));
        Refused("missing-key", () => door.Due(null, day));
        Refused("out-of-range", () => door.WorkingDays(day, int.MaxValue));
        Refused("wrong-type", () => new Safeguard.Door((string)null).Dispose());
        new Safeguard.Door(null).Dispose();
        Refused("file-unreadable", () => new Safeguard.Door("/nowhere/é.yaml").Dispose());

        try
        {
            door.Assess("stockport", day, new[] { "signficant-harm" });
        }
        catch (Safeguard.SafeguardException error)
        {
            Expect("the place", error.Path, "input.present[0]");
        }

        Expect("in force", door.Assess("stockport", day, new[] { "significant-harm" }).Lapsed, null);
        var lapsed = door.Assess("stockport", new DateTime(2026, 1, 5), new[] { "significant-harm" }).Lapsed;
        Expect("run out", lapsed.Until, "2024-12-31");
        Expect("what to show of it", lapsed.Says.StartsWith("Stockport's 2019 "), true);

        // A deadline of the law outlives the area's own document, and needs none.
        foreach (var area in new[] { "stockport", "hull" })
        {
            var clock = door.Due("rapid review", new DateTime(2026, 1, 5), area);
            Expect(area, clock.Due, "2026-01-26");
            Expect("what stood in", string.IsNullOrEmpty(clock.Lapsed.Says), false);
        }
        Expect("of the area itself", door.Due("rapid review", new DateTime(2019, 10, 9), "stockport").Lapsed, null);

        foreach (var verb in new[] { "\"policy-list\"", "\"explain\", \"code\": \"no-edition\"" })
            Refused("wrong-value", () => door.Judge("{\"safeguard-request\": 1, \"verb\": " + verb + "}"));

        // Half past eleven at night in July is half past midnight in England.
        var night = new DateTime(2026, 7, 5, 23, 30, 0, DateTimeKind.Utc);
        Expect("from a moment", door.Due("notify-panel", night).Due, door.Due("notify-panel", night.Date.AddDays(1)).Due);
        Expect("from a day", door.Due("notify-panel", new DateTime(2026, 1, 5)).Due, "2026-01-12");
        Expect("back over Easter", door.WorkingDays(new DateTime(2026, 4, 7), -7), new DateTime(2026, 3, 25));

        var census = new Safeguard.CaseFile("census.xml", File.ReadAllBytes(
            Path.Combine(Environment.GetEnvironmentVariable("SAFEGUARD_SOURCE_ROOT"), "examples", "files", "census.xml")));
        var list = new Safeguard.CaseFile("list.csv", Encoding.UTF8.GetBytes("Child ID,Date of referral\nA-1,2023-05-02\n"));
        var caseload = door.ReadCaseload(new[] { census }, rows: 1);
        Expect("as it stood on", caseload.To, "2024-03-31");
        Expect("overdue", caseload.Overdue.Number, 3);
        Expect("rows", caseload.Overdue.Rows.Count, 1);
        Expect("days late", caseload.Overdue.Rows[0].DaysLate, 54);
        Expect("not late", caseload.DueSoon.Rows[0].DaysLate, null);
        Expect("nobody named", caseload.Overdue.Rows[0].Team ?? caseload.Overdue.Rows[0].Worker, null);
        Expect("of two files", door.ReadCaseload(new[] { census, list }).Children, 11);
        Refused("wrong-type", () => door.ReadCaseload(null));
        Refused("wrong-type", () => door.ReadCaseload(new[] { list, null }));
        Refused("wrong-type", () => door.ReadCaseload(new[] { new Safeguard.CaseFile("list.csv", null) }));
        Refused("wrong-value", () => door.ReadCaseload(new Safeguard.CaseFile[0]));
        Refused("unknown-column", () => door.ReadCaseload(new[] { new Safeguard.CaseFile("empty", new byte[0]) }));
        Refused("out-of-range", () => door.ReadCaseload(new[] { list }, rows: -1));
        Refused("stopped", () => door.ReadCaseload(new[] { census }, cancel: new CancellationToken(true)));

        var threads = Enumerable.Range(0, 8).Select(_ => new Thread(() =>
        {
            for (int i = 0; i < 20; i++)
                if (door.Assess("stockport", day, new[] { "significant-harm" }).Result.Level.Number != 4)
                    Interlocked.Increment(ref wrong);
        })).ToList();
        threads.ForEach(thread => thread.Start());
        threads.ForEach(thread => thread.Join());

        CheckArea();
        door.Dispose();
        door.Dispose();
        Refused("wrong-value", () => door.Answer("{}"));
        return wrong;
    }
}

#if !NET
namespace System
{
    // Mono does not have this type.
    internal struct DateOnly : IFormattable
    {
        readonly DateTime day;

        public DateOnly(int year, int month, int dayOfMonth)
        {
            day = new DateTime(year, month, dayOfMonth);
        }

        public string ToString(string format, IFormatProvider provider)
        {
            return day.ToString(format, provider);
        }
    }
}
#endif
