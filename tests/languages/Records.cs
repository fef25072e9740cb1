// SPDX-License-Identifier: LGPL-2.1-or-later
using System;
using System.IO;
using System.Linq;
using System.Text;
using System.Xml;
using Safeguard;
using static Safeguard.Members;

// Runs the record scripts, and prints a JSON value for each step. Usage: Records.exe SCRIPTS PACK...
static class Records
{
    static string Run(AreaRecord record, XmlElement step)
    {
        string id = step["id"]?.InnerText, reason = step["reason"]?.InnerText;
        object fields = Read(step["fields"]);

        switch (step["do"].InnerText)
        {
        case "reload":
        case "transfer":
            return record.ToJson();
        case "evaluate":
            return record.Evaluate(Read(step["at"]), Read(step["known"])).Json;
        case "compare":
            return record.Evaluate().ToBriefJson(Members.Write("", Read(step["earlier"])).Substring(",\"\":".Length));
        case "list":
            var result = record.Evaluate(Read(step["at"]));
            var tables = result.GetTables().Select(table => new { id = table.Id, rows = table.Rows });

            return "{\"checklist\":" + Door.Write(result.Checklist) + Write("tables", tables) + "}";
        case "add":
            return "{\"id\":" + Door.Write(record.Add(step["type"].InnerText, fields)) + "}";
        case "correct":
            record.Correct(id, reason, fields);
            break;
        case "retract":
            record.Retract(id, reason, fields);
            break;
        case "erase":
            record.Erase(id, reason, fields);
            break;
        }
        return "{\"revision\":" + record.Revision + "}";
    }

    static void Main(string[] arguments)
    {
        var door = new Door(arguments.Skip(1).ToArray());

        Console.OutputEncoding = new UTF8Encoding(false);
        foreach (XmlElement script in Parse(File.ReadAllText(arguments[0])))
        {
            string area = script["area"].InnerText;
            var record = Area.Open(area, door, Read(script["now"])).Create(script["kind"].InnerText, script["id"].InnerText);

            foreach (XmlElement step in script["steps"])
                try
                {
                    if (step["now"] != null)
                    {
                        var later = Area.Open(step["area"]?.InnerText ?? area, door, Read(step["now"]));

                        record = step["do"].InnerText == "transfer" ? later.Transfer(record) : later.Load(record.ToJson());
                    }
                    Console.WriteLine(Run(record, step));
                }
                catch (SafeguardException error)
                {
                    Console.WriteLine("{\"error\":" + Door.Write(error.Code) + "}");
                }
        }
    }
}
