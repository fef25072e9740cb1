// SPDX-License-Identifier: LGPL-2.1-or-later
// The Area API for .NET. Add this file and Safeguard.cs to your project. See doc/dotnet.md to get started.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Runtime.CompilerServices;
using System.Runtime.Serialization;
using System.Runtime.Serialization.Json;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml;

namespace Safeguard
{
    /// <summary>A council's rules. It is safe to share between threads.</summary>
    public sealed class Area
    {
        private static readonly Lazy<Door> DefaultDoor
            = new Lazy<Door>(() => new Door(), System.Threading.LazyThreadSafetyMode.PublicationOnly);
        private readonly Door door;
        private readonly string policy;
        private readonly object now;
        private readonly string[] overlays;

        public string Id { get; private set; }
        public string Name { get; private set; }

        private Area(string name, Door door, object now)
        {
            this.door = door;
            this.now = now;
            policy = Members.Write("policy", name);
            var answer = Door.Read<RecordAnswer>(Ask("open", Now(), null));

            overlays = answer.Overlays;
            Id = answer.Area;
            Name = answer.Name;
        }

        /// <summary>Opens a council by its name or code. Give a door to use your own packs, and a time to fix the clock
        /// in tests.</summary>
        public static Area Open(string name, Door door = null, object now = null)
        {
            return new Area(Required("name", name), door ?? DefaultDoor.Value, now);
        }

        /// <summary>Creates an empty record of a kind, such as "concern". The default id is random.</summary>
        public AreaRecord Create(string kind, string id = null)
        {
            return new AreaRecord(this, Ask("open", Now() + Members.Write("kind", Required("kind", kind), "id", id), null));
        }

        /// <summary>Loads the text from <see cref="AreaRecord.ToJson"/>.</summary>
        public AreaRecord Load(string json)
        {
            return new AreaRecord(this, Ask("open", Now(), Required("json", json)));
        }

        /// <summary>Returns a copy of another council's concern, transferred to this one.</summary>
        public AreaRecord Transfer(AreaRecord record, object fields = null)
        {
            string input = ",\"input\":" + Required("record", record).ToJson();
            string members = Members.Write("fields", fields, "overlays", record.Area.overlays);

            return new AreaRecord(this, Ask("transfer", Now() + members + input, null));
        }

        internal static T Required<T>(string name, T value)
        {
            if (value == null)
                throw Door.Refuse("wrong-type", name + " must not be null");
            return value;
        }

        internal string Now()
        {
            return Members.Write("now", now ?? DateTimeOffset.UtcNow);
        }

        internal string Ask(string type, string members, string record)
        {
            string request = "{\"safeguard-request\":1,\"compact\":true,\"verb\":\"record-" + type + "\"" + policy + members + "}";

            return record == null ? door.Answer(request) : door.AnswerWithRecord(request, record);
        }
    }

    /// <summary>The events of one case. It is safe to share between threads.</summary>
    public sealed class AreaRecord
    {
        private const string End = "]}";
        private readonly StringBuilder text = new StringBuilder();
        // Names the library's copy, so that adding an event does not read all the others.
        private string token;

        public Area Area { get; private set; }
        public string Id { get; private set; }
        public string Kind { get; private set; }

        /// <summary>Goes up with each change. Use it to detect conflicting saves.</summary>
        public int Revision { get; private set; }

        internal AreaRecord(Area area, string json)
        {
            var answer = Door.Read<RecordAnswer>(json);

            Area = area;
            Id = answer.Id;
            Kind = answer.Kind;
            Update(answer);
        }

        /// <summary>Adds an event and returns its id. The fields are a dictionary or an anonymous object.</summary>
        public string Add(string type, object fields = null)
        {
            return Change(Members.Write("type", Area.Required("type", type)), fields, false);
        }

        /// <summary>Changes some fields of an event, and keeps the earlier version. A null removes a field.</summary>
        public void Correct(string id, string reason, object fields)
        {
            Amend(null, id, reason, fields);
        }

        /// <summary>Withdraws an event, which stays in the history.</summary>
        public void Retract(string id, string reason, object fields = null)
        {
            Amend("retracted", id, reason, fields);
        }

        /// <summary>Removes an event for good. Earlier results still have its text.</summary>
        public void Erase(string id, string reason, object fields = null)
        {
            Amend("erased", id, reason, fields);
        }

        /// <summary>Adds the entries of source that affect this record. Two concerns need the relation "same-child" or
        /// "sibling". Show every row whose outcome is "to-decide".</summary>
        public RecordUpdate[] UpdateFrom(AreaRecord source, string relation = null, object fields = null)
        {
            return AskForUpdates("update", Members.Write("relation", relation, "fields", fields)
                + ",\"source\":" + Area.Required("source", source).ToJson());
        }

        /// <summary>Makes the record equal to all of a source's current rows for it. Show every row whose outcome is
        /// "rejected" or "to-decide". The fields can have live_from, accept and recorded_by.</summary>
        public RecordUpdate[] Sync(System.Collections.IEnumerable rows, object fields = null)
        {
            return AskForUpdates("sync", Members.Write("rows", Area.Required("rows", rows), "fields", fields));
        }

        private RecordUpdate[] AskForUpdates(string verb, string members)
        {
            lock (text)
            {
                var answer = Door.Read<RecordAnswer>(Area.Ask(verb, Area.Now() + members, ToJson()));

                Update(answer);
                return answer.Updates;
            }
        }

        /// <summary>Says what must be done at a time, which defaults to now. It ignores anything recorded after
        /// known.</summary>
        public AreaResult Evaluate(object at = null, object known = null)
        {
            string record = ToJson(), times = Area.Now() + Members.Write("at", at, "known", known);

            return new AreaResult(members => Area.Ask("evaluate", times + members, record));
        }

        /// <summary>Makes a document, such as "rapid-review", as "docx" or "html".</summary>
        public byte[] Document(string name, string format = "docx", string to = null)
        {
            string choice = Members.Write("name", Area.Required("name", name), "format", format, "to", to).Substring(1);
            string answer = Area.Ask("document", Area.Now() + ",\"document\":{" + choice + "}", ToJson());

            return Convert.FromBase64String(Door.Read<RecordAnswer>(answer).Content);
        }

        /// <summary>Returns the text to store.</summary>
        public string ToJson()
        {
            lock (text)
                return text + End;
        }

        private void Amend(string type, string id, string reason, object fields)
        {
            Change(Members.Write("type", type, "corrects", Area.Required("id", id), "reason", reason), fields, true);
        }

        private string Change(string members, object fields, bool isAmendment)
        {
            var invalid = new List<string>();

            members += Members.WriteFields(fields, isAmendment, invalid);
            if (invalid.Count > 0)
                throw Reject(invalid[0], members);
            lock (text)
            {
                members += Area.Now();
                var answer = Door.Read<RecordAnswer>(AddToKept(members) ?? Area.Ask("add", members + ",\"keep\":true", ToJson()));

                Update(answer);
                return answer.EventId;
            }
        }

        // A request with no record changes nothing, and its error reports any danger in the other fields.
        private SafeguardException Reject(string field, string members)
        {
            var error = Members.WrongType(field);

            try
            {
                Area.Ask("add", members, null);
            }
            catch (SafeguardException other)
            {
                error.Danger = other.Danger;
            }
            return error;
        }

        // Returns null if the library no longer has the record.
        private string AddToKept(string members)
        {
            try
            {
                return token == null ? null : Area.Ask("add", members + Members.Write("kept", token), null);
            }
            catch (SafeguardException error)
            {
                if (error.Code != "unknown-entry" || error.Path != "kept")
                    throw;
                return null;
            }
        }

        private void Update(RecordAnswer answer)
        {
            if (answer.RecordText != null)
                text.Clear().Append(answer.RecordText, 0, answer.RecordText.Length - End.Length);
            else
                text.Append(Revision > 0 ? "," : "").Append(answer.EventText);
            Revision = answer.Revision;
            token = answer.Kept;
        }
    }

    /// <summary>What must be done about a record at one time. Later events do not change it.</summary>
    public sealed class AreaResult
    {
        private readonly Func<string, string> ask;

        public Summary Summary { get; private set; }
        public IList<ChecklistItem> Checklist { get; private set; }

        /// <summary>The urgent or statutory tasks that ended without being done. "step-reopened" brings one back.</summary>
        public IList<ChecklistItem> EndedUndone { get; private set; }

        /// <summary>"open", "on-hold" or "closed".</summary>
        public string Status { get; private set; }

        /// <summary>The full result, with its next steps, findings and citations.</summary>
        public string Json { get; private set; }

        internal AreaResult(Func<string, string> ask)
        {
            this.ask = ask;
            Json = ask(",\"with-checklist\":true");
            var answer = Door.Read<RecordAnswer>(Json);

            Summary = answer.Summary;
            Checklist = answer.Checklist;
            Status = answer.Result.Status;
            var ended = answer.Result.EndedUndone.ToLookup(one => one.Id);

            EndedUndone = Checklist.Where(one => ended.Contains(one.Id)).ToList();
            int i = 0;
            var root = Members.Parse(Json);
            var outcomes = root["outcomes"].OfType<XmlElement>().ToDictionary(Members.NameOf);

            foreach (XmlElement item in root["checklist"])
            {
                var task = Checklist[i++];

                task.Fields = Members.ReadObject(item["fields"]);
                task.Outcomes = outcomes.ContainsKey(task.Id)
                    ? outcomes[task.Id].OfType<XmlElement>().Select(task.WithOutcome).ToList() : new List<ChecklistItem>();
            }
        }

        /// <summary>Returns tables such as a concern's chronology.</summary>
        public IList<ResultTable> GetTables()
        {
            return Members.Parse(ask(",\"with-tables\":true"))["tables"].Cast<XmlElement>()
                .Select(table => new ResultTable(table)).ToList();
        }

        /// <summary>Returns the short form to store. If you give an earlier one, it also lists the "changes".</summary>
        public string ToBriefJson(string earlier = null)
        {
            return ask(Members.Write("brief", true, "earlier", earlier));
        }
    }

    /// <summary>What an update did with one entry. Anything but the outcome can be null.</summary>
    [DataContract]
    public sealed class RecordUpdate
    {
        [DataMember(Name = "source_event")] public string SourceEvent { get; private set; }
        [DataMember(Name = "event")] public string Event { get; private set; }
        [DataMember(Name = "outcome")] public string Outcome { get; private set; }
        [DataMember(Name = "why")] public string Why { get; private set; }

        /// <summary>For a row that a sync rejected, the message and its remedy.</summary>
        [DataMember(Name = "problem")] public string Problem { get; private set; }
    }

    /// <summary>One step on a record's checklist.</summary>
    [DataContract]
    public sealed class ChecklistItem
    {
        [DataMember(Name = "due")] private string due = null;
        [DataMember(Name = "done")] private string done = null;

        [DataMember(Name = "id")] public string Id { get; private set; }
        [DataMember(Name = "name")] public string Name { get; private set; }
        [DataMember(Name = "section")] public string Section { get; private set; }
        [DataMember(Name = "to_do_label")] public string ToDoLabel { get; private set; }
        [DataMember(Name = "done_label")] public string DoneLabel { get; private set; }
        [DataMember(Name = "who")] public string Who { get; private set; }

        /// <summary>Such as "due", "overdue", "later" or "done".</summary>
        [DataMember(Name = "state")] public string State { get; private set; }
        [DataMember(Name = "urgency")] public string Urgency { get; private set; }
        [DataMember(Name = "basis")] public string Basis { get; private set; }

        /// <summary>The date only. For a timescale in hours, the summary's step gives the time.</summary>
        public DateTime? Due { get { return ReadDate(due); } }
        public DateTime? Done { get { return ReadDate(done); } }

        /// <summary>Whether the due date is only a suggestion.</summary>
        [DataMember(Name = "suggested")] public bool Suggested { get; private set; }

        /// <summary>The type of event that completes the item. Add it with Fields, and any others that it needs.</summary>
        [DataMember(Name = "act")] public string Act { get; private set; }
        public IDictionary<string, object> Fields { get; internal set; }

        /// <summary>A copy of the task for each way in which it can turn out. It is empty if Act is the only way.</summary>
        public IList<ChecklistItem> Outcomes { get; internal set; }
        [DataMember(Name = "subject")] public string Subject { get; private set; }
        [DataMember(Name = "started_by")] public string StartedBy { get; private set; }
        [DataMember(Name = "ended_by")] public string EndedBy { get; private set; }
        [DataMember(Name = "ended_because")] public string EndedBecause { get; private set; }

        internal ChecklistItem WithOutcome(XmlElement outcome)
        {
            var copy = (ChecklistItem)MemberwiseClone();

            copy.Act = outcome["act"].InnerText;
            copy.Name = outcome["name"].InnerText;
            copy.DoneLabel = outcome["done_label"].InnerText;
            copy.Fields = Members.ReadObject(outcome["fields"]);
            copy.Outcomes = new List<ChecklistItem>();
            return copy;
        }

        private static DateTime? ReadDate(string text)
        {
            return text == null ? (DateTime?)null : DateTime.ParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture);
        }
    }

    /// <summary>A table. Each column has an "id", "heading" and "type", and each row has a value for each id.</summary>
    public sealed class ResultTable
    {
        public string Id { get; private set; }
        public string Title { get; private set; }
        public IList<IDictionary<string, object>> Columns { get; private set; }
        public IList<IDictionary<string, object>> Rows { get; private set; }

        internal ResultTable(XmlElement table)
        {
            Id = table["id"].InnerText;
            Title = table["title"].InnerText;
            Columns = table["columns"].Cast<XmlElement>().Select(Members.ReadObject).ToList();
            Rows = table["rows"].Cast<XmlElement>().Select(Members.ReadObject).ToList();
        }
    }

    [DataContract]
    internal sealed class RecordAnswer
    {
        [DataMember(Name = "area")] internal string Area = null;
        [DataMember(Name = "name")] internal string Name = null;
        [DataMember(Name = "id")] internal string Id = null;
        [DataMember(Name = "kind")] internal string Kind = null;
        [DataMember(Name = "revision")] internal int Revision = 0;
        [DataMember(Name = "overlays")] internal string[] Overlays = null;
        [DataMember(Name = "kept")] internal string Kept = null;
        [DataMember(Name = "record_text")] internal string RecordText = null;
        [DataMember(Name = "event_text")] internal string EventText = null;
        [DataMember(Name = "event_id")] internal string EventId = null;
        [DataMember(Name = "content")] internal string Content = null;
        [DataMember(Name = "updates")] internal RecordUpdate[] Updates = null;
        [DataMember(Name = "status")] internal string Status = null;
        [DataMember(Name = "result")] internal RecordAnswer Result = null;
        [DataMember(Name = "summary")] internal Summary Summary = null;
        [DataMember(Name = "checklist")] internal ChecklistItem[] Checklist = null;
        [DataMember(Name = "ended_undone")] internal ChecklistItem[] EndedUndone = null;
    }

    // Reads and writes JSON objects with any members, which a data contract cannot describe.
    internal static class Members
    {
        private const int MaxDepth = 32;

        internal static XmlElement Parse(string json)
        {
            var document = new XmlDocument { PreserveWhitespace = true };

            using (var reader = JsonReaderWriterFactory.CreateJsonReader(Encoding.UTF8.GetBytes(json), XmlDictionaryReaderQuotas.Max))
                document.Load(reader);
            return document.DocumentElement;
        }

        internal static IDictionary<string, object> ReadObject(XmlElement node)
        {
            return node.OfType<XmlElement>().ToDictionary(NameOf, Read);
        }

        internal static string NameOf(XmlElement member)
        {
            return member.HasAttribute("item") ? member.GetAttribute("item") : member.Name;
        }

        internal static object Read(XmlElement node)
        {
            long whole;

            switch (node == null ? "null" : node.GetAttribute("type"))
            {
            case "object":
                return ReadObject(node);
            case "array":
                return node.OfType<XmlElement>().Select(Read).ToList();
            case "number":
                return long.TryParse(node.InnerText, NumberStyles.Integer, CultureInfo.InvariantCulture, out whole)
                    ? (object)whole : XmlConvert.ToDouble(node.InnerText);
            case "boolean":
                return node.InnerText == "true";
            case "string":
                return node.InnerText;
            default:
                return null;
            }
        }

        internal static SafeguardException WrongType(string name)
        {
            var error = Door.Refuse("wrong-type", "a value must be a string, finite number, boolean, date, list or dictionary");

            error.Path = name;
            return error;
        }

        // Takes names and values in turn, and leaves out nulls. Each member starts with a comma.
        internal static string Write(params object[] pairs)
        {
            string members = "";

            for (int i = 0; i < pairs.Length; i += 2)
            {
                string value = WriteValue(pairs[i + 1], 0);

                if (value == null)
                    throw WrongType((string)pairs[i]);
                if (pairs[i + 1] != null)
                    members += ",\"" + pairs[i] + "\":" + value;
            }
            return members;
        }

        // Leaves out the fields that JSON cannot represent, and adds their names to invalid.
        internal static string WriteFields(object fields, bool isAmendment, List<string> invalid)
        {
            var members = new List<string>();
            var map = AsDictionary(fields ?? new Hashtable());

            if (map == null)
                throw Door.Refuse("wrong-type", "the fields must be a dictionary or an anonymous object");
            foreach (DictionaryEntry field in map)
            {
                bool isNull = field.Value == null || field.Value is DBNull;
                string name = field.Key.ToString();

                // DBNull for the date is an empty cell, which the library rejects.
                if (!isAmendment && (name == "at" ? field.Value == null : isNull && name.StartsWith("x-", StringComparison.Ordinal)))
                    continue;
                // A request ignores a null, but an empty string removes the field.
                string member = WriteMember(field.Key, isNull ? "" : field.Value, 0);

                if (member == null)
                    invalid.Add(name);
                else
                    members.Add(member);
            }
            return ",\"fields\":{" + string.Join(",", members) + "}";
        }

        private static IDictionary AsDictionary(object value)
        {
            if (value is IEnumerable || !value.GetType().IsDefined(typeof(CompilerGeneratedAttribute), false))
                return value as IDictionary;
            var map = new Dictionary<string, object>();

            foreach (var property in value.GetType().GetProperties())
                map[property.Name.Replace('_', '-')] = property.GetValue(value, null);
            return map;
        }

        private static string WriteMember(object name, object value, int depth)
        {
            string written = name is string ? WriteValue(value, depth) : null;

            return written == null ? null : Door.Write((string)name) + ":" + written;
        }

        private static string Hyphenate(string name)
        {
            return Regex.Replace(name, "_|(?<=[a-z])(?=[A-Z0-9])|(?<=[0-9])(?=[A-Z][a-z])", "-").ToLowerInvariant();
        }

        // Returns null if JSON cannot represent the value.
        private static string WriteValue(object value, int depth)
        {
            if (value == null)
                return "null";
            if (value is bool)
                return (bool)value ? "true" : "false";
            if (value is string || value is char || value is Guid)
                return Door.Write(value.ToString());
            if (value is DateTime)
                return Door.Write(Door.Moment((DateTime)value));
            if (value is DateTimeOffset)
                return Door.Write(((DateTimeOffset)value).ToString("yyyy-MM-dd'T'HH:mm:sszzz", CultureInfo.InvariantCulture));
            // .NET Framework does not have this type, so it is found by name.
            if (value.GetType().FullName == "System.DateOnly")
                return Door.Write(((IFormattable)value).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture));
            if (value is Enum)
                return Enum.IsDefined(value.GetType(), value) ? Door.Write(Hyphenate(value.ToString())) : null;
            if (value is decimal || value.GetType().IsPrimitive)
            {
                string number = string.Format(CultureInfo.InvariantCulture, value is double || value is float ? "{0:R}" : "{0}", value);

                return char.IsDigit(number[number.Length - 1]) ? number : null;
            }
            var map = AsDictionary(value);
            var items = map ?? value as IEnumerable;
            var parts = new List<string>();

            if (items == null || depth == MaxDepth)
                return null;
            foreach (object item in map != null ? map.Keys : items)
            {
                string part = map != null ? WriteMember(item, map[item], depth + 1) : WriteValue(item, depth + 1);

                if (part == null)
                    return null;
                parts.Add(part);
            }
            return (map != null ? "{" : "[") + string.Join(",", parts) + (map != null ? "}" : "]");
        }
    }
}
