// SPDX-License-Identifier: LGPL-2.1-or-later
// The JSON interface for .NET, which Area.cs uses. It needs only the C library and either
// .NET Framework 4, .NET 6 or later, or Mono. See doc/dotnet.md to get started.
using System;
using System.Collections.Generic;
using System.Globalization;
using System.IO;
using System.Runtime.InteropServices;
using System.Runtime.Serialization;
using System.Runtime.Serialization.Json;
using System.Text;
using System.Threading;

namespace Safeguard
{
    /// <summary>Thrown when a request is rejected. The message never repeats information about a person.</summary>
    public sealed class SafeguardException : Exception
    {
        /// <summary>The error code, such as "unknown-fact". The manual's error index lists the codes.</summary>
        public string Code { get; private set; }

        /// <summary>The location of the error in the request, such as "input.present[0]", or null if it has
        /// none.</summary>
        public string Path { get; internal set; }

        /// <summary>Urgent advice if the request reported immediate danger, and otherwise null. Show it first.</summary>
        public string Danger { get; internal set; }

        /// <summary>The full error as JSON, including any suggested fix as "remedy".</summary>
        public string Json { get; private set; }

        internal SafeguardException(Refusal refusal, string json)
            : base(Describe(refusal))
        {
            Code = refusal.Code;
            Path = refusal.At == null ? null : refusal.At.Path;
            Json = json;
        }

        private static string Describe(Refusal error)
        {
            string problem = error.Nearest == null ? error.Message : error.Message + "; did you mean '" + error.Nearest + "'?";

            return error.Remedy == null ? problem : problem + (error.Nearest == null ? ". " : " ") + error.Remedy;
        }

        [DataContract]
        internal sealed class Place
        {
            [DataMember(Name = "path")] internal string Path = null;
        }

        [DataContract]
        internal sealed class Refusal
        {
            [DataMember(Name = "code")] internal string Code = null;
            [DataMember(Name = "message")] internal string Message = null;
            [DataMember(Name = "nearest")] internal string Nearest = null;
            [DataMember(Name = "remedy")] internal string Remedy = null;
            [DataMember(Name = "at")] internal Place At = null;
        }

        [DataContract]
        internal sealed class Refused
        {
            [DataMember(Name = "error")] internal Refusal Error = null;
            [DataMember(Name = "danger")] internal Advice Danger = null;
        }

        [DataContract]
        internal sealed class Advice
        {
            [DataMember(Name = "says")] internal string Says = null;
        }
    }

    /// <summary>A level of need.</summary>
    [DataContract]
    public sealed class Level
    {
        [DataMember(Name = "number")] public int Number { get; private set; }
        [DataMember(Name = "id")] public string Id { get; private set; }
        [DataMember(Name = "name")] public string Name { get; private set; }
    }

    /// <summary>A duty towards the child that applies in every area of England.</summary>
    [DataContract]
    public sealed class Duty
    {
        [DataMember(Name = "id")] public string Id { get; private set; }
        [DataMember(Name = "name")] public string Name { get; private set; }
        [DataMember(Name = "do")] public string Do { get; private set; }
        [DataMember(Name = "who")] public string Who { get; private set; }
        [DataMember(Name = "by")] public string By { get; private set; }
        [DataMember(Name = "agreement")] public string Agreement { get; private set; }
    }

    /// <summary>The outcome for a contact or an incident. Properties that do not apply to the request are
    /// null.</summary>
    [DataContract]
    public sealed class Result
    {
        /// <summary>Null if no rule is definitely met. Do not treat null as a low level of need.</summary>
        [DataMember(Name = "level")] public Level Level { get; private set; }
        [DataMember(Name = "outcome")] public string Outcome { get; private set; }
        [DataMember(Name = "duty")] public Duty Duty { get; private set; }
        [DataMember(Name = "emergency")] public bool? Emergency { get; private set; }
        [DataMember(Name = "harm")] public string Harm { get; private set; }
        [DataMember(Name = "notifiable")] public string Notifiable { get; private set; }
        [DataMember(Name = "rapid_review_answer")] public string RapidReview { get; private set; }
    }

    /// <summary>A timescale, with who is responsible and the due date.</summary>
    [DataContract]
    public sealed class Clock
    {
        [DataMember(Name = "id")] public string Id { get; private set; }
        [DataMember(Name = "name")] public string Name { get; private set; }
        [DataMember(Name = "holder")] public string Holder { get; private set; }
        [DataMember(Name = "limit")] public string Limit { get; private set; }

        /// <summary>The due date, such as "2026-01-12", with a time if the timescale needs one. Null if there is no due
        /// date yet.</summary>
        [DataMember(Name = "due")] public string Due { get; private set; }

        /// <summary>Set by <see cref="Door.Due"/> if the area has no arrangements in force, and otherwise
        /// null.</summary>
        public Lapsed Lapsed { get; internal set; }
    }

    /// <summary>One finding in a result. Findings are in order of importance. Always show them, unless the severity is
    /// "information".</summary>
    [DataContract]
    public sealed class Finding
    {
        [DataMember(Name = "code")] public string Code { get; private set; }
        [DataMember(Name = "severity")] public string Severity { get; private set; }
        [DataMember(Name = "message")] public string Message { get; private set; }
    }

    /// <summary>Describes the rules that were used because the area has no arrangements in force.</summary>
    [DataContract]
    public sealed class Lapsed
    {
        [DataMember(Name = "area")] public string Area { get; private set; }

        /// <summary>The area's last edition, or null if libsafeguard includes none. Until is its end date.</summary>
        [DataMember(Name = "edition")] public string Edition { get; private set; }
        [DataMember(Name = "until")] public string Until { get; private set; }

        /// <summary>A notice that says which rules were used. Show it above the answer.</summary>
        [DataMember(Name = "says")] public string Says { get; private set; }
    }

    /// <summary>One step to take.</summary>
    [DataContract]
    public sealed class Step
    {
        [DataMember(Name = "do")] public string Do { get; private set; }
        [DataMember(Name = "who")] public string Who { get; private set; }

        /// <summary>The timescale in words.</summary>
        [DataMember(Name = "by")] public string By { get; private set; }

        /// <summary>The due date, such as "2026-01-12", or null if there is none.</summary>
        [DataMember(Name = "due")] public string Due { get; private set; }
        [DataMember(Name = "contact")] public string Contact { get; private set; }
        [DataMember(Name = "checklist_id")] public string ChecklistId { get; private set; }

        /// <summary>Whether a screen should count the step instead of showing it.</summary>
        [DataMember(Name = "hidden")] public bool Hidden { get; private set; }
    }

    /// <summary>A question that could change the answer.</summary>
    [DataContract]
    public sealed class Question
    {
        [DataMember(Name = "fact")] public string Fact { get; private set; }
        [DataMember(Name = "ask")] public string Ask { get; private set; }
        /// <summary>The id of the child that the question is about, or null. Give it as "child" with the answer.</summary>
        [DataMember(Name = "child")] public string Child { get; private set; }
    }

    /// <summary>A line that only some summaries have, such as the level of need.</summary>
    [DataContract]
    public sealed class SummaryRow
    {
        [DataMember(Name = "name")] public string Name { get; private set; }
        [DataMember(Name = "text")] public string Text { get; private set; }
    }

    /// <summary>The main points of an answer, in display order.</summary>
    [DataContract]
    public sealed class Summary
    {
        /// <summary>Whether the user should call 999.</summary>
        [DataMember(Name = "danger")] public bool Danger { get; private set; }

        /// <summary>"now", "today", "by", "next" or "unknown".</summary>
        [DataMember(Name = "urgency")] public string Urgency { get; private set; }

        /// <summary>Whether the answer depends on facts that nobody has confirmed.</summary>
        [DataMember(Name = "provisional")] public bool Provisional { get; private set; }

        /// <summary>A short form of the headline, for use in lists.</summary>
        [DataMember(Name = "short")] public string Short { get; private set; }
        [DataMember(Name = "headline")] public string Headline { get; private set; }
        [DataMember(Name = "notices")] public IList<string> Notices { get; private set; }
        [DataMember(Name = "safety_notices")] public IList<string> SafetyNotices { get; private set; }
        [DataMember(Name = "other_notices")] public IList<string> OtherNotices { get; private set; }
        [DataMember(Name = "caveat")] public string Caveat { get; private set; }
        [DataMember(Name = "steps")] public IList<Step> Steps { get; private set; }
        [DataMember(Name = "rows")] public IList<SummaryRow> Rows { get; private set; }
        [DataMember(Name = "family")] public string Family { get; private set; }
        [DataMember(Name = "why")] public string Why { get; private set; }
        [DataMember(Name = "basis")] public string Basis { get; private set; }
        [DataMember(Name = "rule")] public string Rule { get; private set; }
        [DataMember(Name = "questions")] public IList<Question> Questions { get; private set; }
    }

    /// <summary>The commonly used parts of a result. <see cref="Json"/> has the full result.</summary>
    [DataContract]
    public sealed class Ruling
    {
        /// <summary>Null if the area has arrangements in force.</summary>
        [DataMember(Name = "lapsed")] public Lapsed Lapsed { get; private set; }
        [DataMember(Name = "summary")] public Summary Summary { get; private set; }
        [DataMember(Name = "result")] public Result Result { get; private set; }
        [DataMember(Name = "clocks")] public IList<Clock> Clocks { get; private set; }
        [DataMember(Name = "findings")] public IList<Finding> Findings { get; private set; }

        /// <summary>The full result as JSON. Store this with the case.</summary>
        public string Json { get; internal set; }
    }

    /// <summary>The name and contents of a children's social care data file.</summary>
    public sealed class CaseFile
    {
        public string Name { get; private set; }
        public byte[] Data { get; private set; }

        public CaseFile(string name, byte[] data)
        {
            Name = name;
            Data = data;
        }
    }

    /// <summary>One duty towards one child, with its due date.</summary>
    [DataContract]
    public sealed class Deadline
    {
        [DataMember(Name = "child")] public string Child { get; private set; }

        /// <summary>The child's team, or null if the files do not include it. The same applies to Worker.</summary>
        [DataMember(Name = "team")] public string Team { get; private set; }
        [DataMember(Name = "worker")] public string Worker { get; private set; }

        /// <summary>The id of the duty, such as "plan-review". <see cref="Name"/> is the name to display.</summary>
        [DataMember(Name = "duty")] public string Duty { get; private set; }
        [DataMember(Name = "name")] public string Name { get; private set; }
        [DataMember(Name = "due")] public string Due { get; private set; }

        /// <summary>Null if the duty is not overdue.</summary>
        [DataMember(Name = "days_late")] public int? DaysLate { get; private set; }
    }

    /// <summary>Duties in order of due date.</summary>
    [DataContract]
    public sealed class Deadlines
    {
        /// <summary>The total number, including any left out because of the limit on rows.</summary>
        [DataMember(Name = "number")] public int Number { get; private set; }
        [DataMember(Name = "rows")] public IList<Deadline> Rows { get; private set; }
    }

    /// <summary>The overdue work in a caseload. <see cref="Json"/> also has the performance measures.</summary>
    [DataContract]
    public sealed class Caseload
    {
        /// <summary>The results show the position at the end of this date, such as "2024-03-31".</summary>
        [DataMember(Name = "to")] public string To { get; private set; }
        [DataMember(Name = "children")] public int Children { get; private set; }

        /// <summary>Describes any work that the files have no data for. It is not checked, and is never reported as
        /// overdue.</summary>
        [DataMember(Name = "unknown")] public IList<string> Unknown { get; private set; }
        [DataMember(Name = "overdue")] public Deadlines Overdue { get; private set; }

        /// <summary>The duties due within 10 working days.</summary>
        [DataMember(Name = "due_soon")] public Deadlines DueSoon { get; private set; }
        public string Json { get; internal set; }
    }

    /// <summary>The JSON interface. Open it once when the program starts. It is safe to share between
    /// threads.</summary>
    public sealed class Door : IDisposable
    {
        private readonly DoorHandle handle;

        /// <summary>Opens the bundled and installed packs, and any files or folders that you give.</summary>
        public Door(params string[] packs)
        {
            if (packs != null && Array.IndexOf(packs, null) >= 0)
                throw Refuse("wrong-type", "each pack must be the path of a file or folder, not null");
            handle = new DoorHandle(Native.Open(Utf8.Bytes(string.Join("\n", packs ?? new string[0]))));
            if (handle.IsInvalid)
                throw Failed(Utf8.Text(Native.LastError()));
        }

        /// <summary>The version of the library, such as "1.2.0".</summary>
        public static string Version
        {
            get { return Utf8.Text(Native.Version()); }
        }

        public void Dispose()
        {
            handle.Dispose();
        }

        /// <summary>Answers a JSON request and returns JSON. Throws <see cref="SafeguardException"/> if the request is
        /// rejected.</summary>
        public string Answer(string request)
        {
            return Take(Native.Answer(handle.Number, Utf8.Bytes(request)));
        }

        // The record is sent as a file, so it can be of any length.
        internal string AnswerWithRecord(string request, string record)
        {
            byte[] data = Utf8.Bytes(record);

            Array.Resize(ref data, data.Length - 1);
            return AskOfFiles(request, new List<CaseFile> { new CaseFile("record", data) }, CancellationToken.None);
        }

        private static string Take(IntPtr answered)
        {
            if (answered == IntPtr.Zero)
                throw Failed(Utf8.Text(Native.LastError()));
            try
            {
                string answer = Utf8.Text(answered);

                if (IsError(answer))
                    throw Failed(answer);
                return answer;
            }
            finally
            {
                Native.Free(answered);
            }
        }

        /// <summary>Answers a request that returns a <see cref="Ruling"/>. Use <see cref="Answer"/> for other
        /// requests.</summary>
        public Ruling Judge(string request)
        {
            string answer = Answer(request);
            var ruling = Read<Ruling>(answer);

            // No findings would pass for no danger found.
            if (ruling.Findings == null)
                throw Refuse("wrong-value", "this type of request does not return a Ruling. Use Answer() instead");
            ruling.Json = answer;
            return ruling;
        }

        /// <summary>Assesses the known facts about a child, and returns what must happen next. If you include a time,
        /// as in DateTime.Now, the answer says who to contact at that time of day.</summary>
        public Ruling Assess(string policy, DateTime day, IEnumerable<string> present,
                             IEnumerable<string> absent = null)
        {
            if (present == null)
                throw Refuse("wrong-type", "present must be a list of facts, not null");
            return Judge("{\"safeguard-request\": 1, \"verb\": \"assess\", \"model\": true, \"policy\": "
                         + Write(policy) + ", \"on\": " + Write(Day(day))
                         + (day.TimeOfDay == TimeSpan.Zero ? "" : ", \"at\": " + Write(Moment(day)))
                         + ", \"input\": {\"present\": "
                         + Write(new List<string>(present)) + ", \"absent\": "
                         + Write(new List<string>(absent ?? new string[0])) + "}}");
        }

        /// <summary>Returns the due date for a timescale. You can use its everyday name, such as "rapid review".
        /// Without a policy, national guidance applies. A time of midnight means the whole day. If the area has no
        /// arrangements in force, <see cref="Clock.Lapsed"/> says which rules were used.</summary>
        public Clock Due(string clock, DateTime from, string policy = null)
        {
            var ruling = Judge("{\"safeguard-request\": 1, \"verb\": \"due\", \"model\": true, \"clock\": "
                               + Write(clock) + ", \"from\": " + Write(Moment(from)) + ", \"policy\": " + Write(policy)
                               + "}");

            ruling.Clocks[0].Lapsed = ruling.Lapsed;
            return ruling.Clocks[0];
        }

        /// <summary>Adds working days in England to a date. A negative number counts backwards.</summary>
        public DateTime WorkingDays(DateTime day, int days)
        {
            string answer = Answer("{\"safeguard-request\": 1, \"verb\": \"working-days\", \"date\": " + Write(Day(day))
                                   + ", \"days\": " + days.ToString(CultureInfo.InvariantCulture) + "}");

            return DateTime.ParseExact(Read<Dated>(answer).Date, "yyyy-MM-dd", CultureInfo.InvariantCulture);
        }

        /// <summary>Finds overdue work in a council's files, which must cover the same children. The year, such as
        /// "2022-23", defaults to the one that the files cover. Without a policy, national timescales apply. The day is
        /// the latest date to evaluate, and defaults to today. The rows argument limits the length of each list. If
        /// cancelled, it throws with the code "stopped".</summary>
        public Caseload ReadCaseload(IEnumerable<CaseFile> files, string year = null, string by = null, string policy = null,
                                     DateTime? day = null, int rows = int.MaxValue,
                                     CancellationToken cancel = default(CancellationToken))
        {
            var list = new List<CaseFile>(files ?? new CaseFile[] { null });

            if (list.Exists(file => file == null || file.Name == null || file.Data == null))
                throw Refuse("wrong-type", "each file must have a name and data, and must not be null");
            string request = "{\"safeguard-request\": 1, \"verb\": \"caseload\", \"files\": "
                             + Write(list.ConvertAll(file => file.Name)) + ", \"year\": " + Write(year) + ", \"by\": "
                             + Write(by) + ", \"policy\": " + Write(policy) + ", \"on\": " + Write(Day(day ?? DateTime.Today))
                             + ", \"rows\": " + rows.ToString(CultureInfo.InvariantCulture) + "}";
            string answer = AskOfFiles(request, list, cancel);
            var caseload = Read<Caseload>(answer);

            caseload.Json = answer;
            return caseload;
        }

        // One file is read where it is; several are put together outside of .NET's memory.
        private string AskOfFiles(string request, List<CaseFile> files, CancellationToken cancel)
        {
            long[] sizes = files.ConvertAll(file => file.Data.LongLength).ToArray();
            Watch watch = (read, all, user) => cancel.IsCancellationRequested ? 1 : 0;
            var pinned = default(GCHandle);
            IntPtr joined = IntPtr.Zero;

            try
            {
                if (files.Count == 1)
                    pinned = GCHandle.Alloc(files[0].Data, GCHandleType.Pinned);
                else
                    joined = Join(files, sizes);
                return Take(Native.Caseload(handle.Number, Utf8.Bytes(request),
                                            files.Count == 1 ? pinned.AddrOfPinnedObject() : joined, sizes, watch));
            }
            finally
            {
                if (pinned.IsAllocated)
                    pinned.Free();
                Marshal.FreeHGlobal(joined);
                GC.KeepAlive(watch);
            }
        }

        private static IntPtr Join(List<CaseFile> files, long[] sizes)
        {
            long all = 0, at = 0;

            foreach (long size in sizes)
                all += size;
            IntPtr joined = Marshal.AllocHGlobal(new IntPtr(all));
            foreach (var file in files)
            {
                Marshal.Copy(file.Data, 0, new IntPtr(joined.ToInt64() + at), file.Data.Length);
                at += file.Data.Length;
            }
            return joined;
        }

        [DataContract]
        private sealed class Dated
        {
            [DataMember(Name = "date")] internal string Date = null;
        }

        private static string Day(DateTime day)
        {
            return day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        }

        // A time without a zone is one of England, wherever the server stands.
        internal static string Moment(DateTime time)
        {
            if (time.TimeOfDay == TimeSpan.Zero)
                return Day(time);
            if (time.Kind == DateTimeKind.Unspecified)
                return time.ToString("yyyy-MM-dd'T'HH:mm:ss", CultureInfo.InvariantCulture);
            return time.ToUniversalTime().ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
        }

        // No other answer begins with this member.
        private static bool IsError(string answer)
        {
            return answer.TrimStart('{', ' ', '\r', '\n').StartsWith("\"error\"", StringComparison.Ordinal);
        }

        private static SafeguardException Failed(string json)
        {
            var answer = Read<SafeguardException.Refused>(json);

            return new SafeguardException(answer.Error, json) { Danger = answer.Danger == null ? null : answer.Danger.Says };
        }

        internal static SafeguardException Refuse(string code, string message)
        {
            return Failed("{\"error\": {\"code\": \"" + code + "\", \"severity\": \"error\", \"message\": \""
                          + message + "\"}}");
        }

        internal static T Read<T>(string json)
        {
            using (var stream = new MemoryStream(Encoding.UTF8.GetBytes(json)))
                return (T)new DataContractJsonSerializer(typeof(T)).ReadObject(stream);
        }

        internal static string Write<T>(T value)
        {
            using (var stream = new MemoryStream())
            {
                new DataContractJsonSerializer(typeof(T)).WriteObject(stream, value);
                return Encoding.UTF8.GetString(stream.ToArray());
            }
        }

        // The library would read no further than a NUL, and a half of a letter has no UTF-8.
        private static class Utf8
        {
            private static readonly UTF8Encoding Strict = new UTF8Encoding(false, true);

            internal static byte[] Bytes(string text)
            {
                if (text == null)
                    return null;
                if (text.IndexOf('\0') >= 0)
                    throw Refuse("contains-nul", "the text contains a NUL character");
                try
                {
                    return Strict.GetBytes(text + "\0");
                }
                catch (EncoderFallbackException)
                {
                    throw Refuse("not-utf8", "the text contains an unpaired surrogate, which is not valid in UTF-8");
                }
            }

            internal static string Text(IntPtr text)
            {
                int length = 0;

                while (Marshal.ReadByte(text, length) != 0)
                    length++;
                var bytes = new byte[length];
                Marshal.Copy(text, bytes, 0, length);
                return Strict.GetString(bytes);
            }
        }

        // A door is a number that is never given again: one that was closed is refused, whoever asks.
        private sealed class DoorHandle : SafeHandle
        {
            internal readonly long Number;

            internal DoorHandle(long number) : base(IntPtr.Zero, true)
            {
                Number = number;
                SetHandle(number == 0 ? IntPtr.Zero : new IntPtr(1));
            }

            public override bool IsInvalid
            {
                get { return handle == IntPtr.Zero; }
            }

            protected override bool ReleaseHandle()
            {
                Native.Close(Number);
                return true;
            }
        }

        [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
        private delegate int Watch(long read, long all, IntPtr user);

        // Texts go as bytes and pointers: .NET's own conversion is that of the Windows code page.
        private static class Native
        {
            // Windows has the library by the first name, and so has a machine on which programs are built. A
            // server of Linux has it by the second alone.
            private static readonly bool IsNamed = FindsName();

            private static bool FindsName()
            {
                try
                {
                    Named.safeguard_plain_close(0);
                    return true;
                }
                catch (DllNotFoundException)
                {
                    return false;
                }
            }

            internal static long Open(byte[] packs)
            {
                return IsNamed ? Named.safeguard_plain_open(packs) : Numbered.safeguard_plain_open(packs);
            }

            internal static IntPtr Answer(long door, byte[] request)
            {
                return IsNamed ? Named.safeguard_plain_answer(door, request)
                               : Numbered.safeguard_plain_answer(door, request);
            }

            internal static IntPtr Caseload(long door, byte[] request, IntPtr data, long[] sizes, Watch watch)
            {
                return IsNamed
                    ? Named.safeguard_plain_caseload(door, request, data, sizes, sizes.Length, watch, IntPtr.Zero)
                    : Numbered.safeguard_plain_caseload(door, request, data, sizes, sizes.Length, watch, IntPtr.Zero);
            }

            internal static void Free(IntPtr answer)
            {
                if (IsNamed)
                    Named.safeguard_plain_free(answer);
                else
                    Numbered.safeguard_plain_free(answer);
            }

            internal static IntPtr LastError()
            {
                return IsNamed ? Named.safeguard_plain_last_error() : Numbered.safeguard_plain_last_error();
            }

            internal static IntPtr Version()
            {
                return IsNamed ? Named.safeguard_plain_version() : Numbered.safeguard_plain_version();
            }

            internal static void Close(long door)
            {
                if (IsNamed)
                    Named.safeguard_plain_close(door);
                else
                    Numbered.safeguard_plain_close(door);
            }
        }

        private static class Named
        {
            private const string Library = "safeguard-1";

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern long safeguard_plain_open(byte[] packs);

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern IntPtr safeguard_plain_answer(long door, byte[] request);

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern IntPtr safeguard_plain_caseload(long door, byte[] request, IntPtr data, long[] sizes,
                                                                   int files, Watch watch, IntPtr user);

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern void safeguard_plain_free(IntPtr answer);

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern IntPtr safeguard_plain_last_error();

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern void safeguard_plain_close(long door);

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern IntPtr safeguard_plain_version();
        }

        private static class Numbered
        {
            private const string Library = "libsafeguard-1.so.0";

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern long safeguard_plain_open(byte[] packs);

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern IntPtr safeguard_plain_answer(long door, byte[] request);

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern IntPtr safeguard_plain_caseload(long door, byte[] request, IntPtr data, long[] sizes,
                                                                   int files, Watch watch, IntPtr user);

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern void safeguard_plain_free(IntPtr answer);

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern IntPtr safeguard_plain_last_error();

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern void safeguard_plain_close(long door);

            [DllImport(Library, CallingConvention = CallingConvention.Cdecl)]
            internal static extern IntPtr safeguard_plain_version();
        }
    }
}
