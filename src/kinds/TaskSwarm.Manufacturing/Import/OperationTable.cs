using System.Text.Json.Nodes;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Manufacturing.Import;

/// <summary>Jobs as an ERP system exports them, with a row for each operation.</summary>
internal static class OperationTable
{
    private const string InTurn = "columns: { step: \"\" } runs all rows in their order";

    public static TableLayout Layout { get; } = new(
        "jobs",
        [
            Label("name", "work_order production_order prod_order shop_order manufacturing_order wo mo",
                "fertigungsauftrag job", "order auftrag auftrags aufnr", "name"),
            Label("on", "machine machines maschine", "work_center work_centre work_ctr wc workstation arbeitsplatz",
                "arbpl resource resource_group station", "on") with { IsRequired = true },
            Label("step", "sequence seq op_seq opr_seq oper_seq operation_sequence", "step op oper opr vornr",
                "operation operation_activity activity vorgang arbeitsgang ag task"),
            Label("assembly", "asm assembly assembly_seq baugruppe", "sub_operation sub_op split lot batch"),
            Time("each", "time_per_piece time_per_unit run_time_per_unit run_time_per_piece cycle_time stuckzeit te",
                Joined("|run|time|run_time|cycle_time|zeit|stuckzeit", "h|hr|hrs|hours|min|mins|minutes|s|sec|seconds",
                    "|per|pro|je", "pc|piece|unit|ea|stk|stuck"),
                Joined("run|time|run_time|zeit", "|per|pro|je", "pc|piece|stk|stuck"), "each?"),
            Time("takes", "run_time processing_time process_time machine_time operation_time bearbeitungszeit laufzeit",
                "run* processing* duration dauer takes", "time zeit minutes min hours hrs minuten stunden seconds"),
            new("rate", CellForm.Number,
                Joined("|rate|run_rate|production_rate", "pcs|pieces|parts|units|stk|stuck", "|per|pro|je",
                    "h|hr|hour|std|stunde|min|minute")),
            new("base", CellForm.Number, "base_quantity base_qty basismenge bmsch", "base?"),
            Time("setup", "setup_time setup rustzeit tr"),
            new("quantity", CellForm.Number, "quantity qty lot_size menge losgroße stuckzahl",
                "batch_size pieces pcs auftragsmenge vorgangsmenge sollmenge gesamtmenge", string.Join(' ',
                    "input operation op prod production run required target total".Split(' ')
                        .Select(word => $"{word}_quantity {word}_qty"))),
            Label("family", "setup_family setup_group family product_family familie", "material item part artikel"),
            new("release", CellForm.Clock, "release release_date release_time earliest_start freigabe",
                "start_date basic_start_date eckstarttermin starttermin"),
            new("due", CellForm.Clock, "due due_date due_time deadline liefertermin",
                "delivery_date required_date basic_finish_date finish_date eckendtermin endtermin termin"),
            new("weight", CellForm.Any, "tardiness_weight", "weight"),
        ],
        row => row)
    {
        Suits = names => !names.Contains("operations"),
        Fillers = ["planned", "standard", "std", "est", "estimated", "order", "job"],
        Check = CheckColumns,
        Gather = (rows, problems) =>
            FilledDown(rows, problems).GroupBy(row => $"{row.Record["name"]}").Select(job => JobOf(job, problems)),
    };

    private static TableColumn Label(string key, params string[] names) => new(key, CellForm.Text,
    [
        .. from equal in names
           from ending in (string[])["no", "number", "num", "nr", "nummer", "id", "code", ""]
           select equal.Replace(" ", ending + " ", StringComparison.Ordinal) + ending,
    ]);

    /// <summary>All names that have one alternative of each part.</summary>
    private static string Joined(params string[] parts) => parts.Aggregate("", (names, part) =>
        string.Join(' ', names.Split(' ').SelectMany(name => part.Split('|').Select(word => $"{name}_{word}"))));

    /// <summary>Shops count in hours as often as in minutes.</summary>
    private static TableColumn Time(string key, params string[] names) =>
        new(key, CellForm.Time, names) { BareUnit = median => median is 0 or >= 10 ? "min" : null };

    private static void CheckColumns(TableReading table, TableRow row, JsonObject values)
    {
        string Any(string key) => table.Option(key, "COLUMN");
        bool isFirst = row == table.Rows[0];
        string? missing = null;
        if (table["name"] is null)
        {
            missing = "name";
        }
        else if ((table["each"] ?? table["rate"]) is not null && (table["takes"] ?? table["quantity"]) is null)
        {
            missing = "quantity";
        }

        if (table["rate"] is { } rate && (double?)values["rate"] > 0)
        {
            values["pace"] = UnitWords.SizeOf(table.Titles[rate.Place].Unit, "s") / (double?)values["rate"];
        }

        if (isFirst && missing is not null)
        {
            table.Ask(missing, "no such column", $"one among {string.Join(", ", table.Table.Names)}",
                $"say which, as in {Any(missing)}");
        }
        else if (!table.Table.HasProblems && (values["takes"] ?? values["each"] ?? values["pace"]) is null)
        {
            table.Ask("takes", "no time", "that of the operation, or a quantity and that of a piece or pcs/h",
                $"say {Any("takes")} or {Any("each")}", row.Line);
        }
        else if (table["takes"] is { } standard && table["each"] is null && table["quantity"] is not null
            && table["base"] is { } basis && (double?)values["base"] > 0)
        {
            values["isForBase"] = true;
            TableSections.Note(values, $"{standard.Title} is the time for {basis.Title} pieces; {basis.LeaveOut}");
        }
        else if (table["takes"] is { } time && table["each"] is null && table["quantity"] is { } lot)
        {
            bool isAsked = values["takes"] is null && time.Unit == "";
            string remedy = $"for that of a piece say {table.Option("each", time.Title + (isAsked ? ":min" : ""))}";
            TableSections.Note(values, $"{time.Title} is the time of the whole lot; {remedy}");
            if (isFirst && isAsked)
            {
                table.Ask(time.Title, $"a time beside {lot.Title}", "that of the whole lot", remedy, row.Line);
            }
        }
    }

    /// <summary>Reports name an order in its first row only. Where the numbers begin again, a name is lost.</summary>
    private static IEnumerable<TableItem> FilledDown(IReadOnlyList<TableItem> rows, ICollection<Problem> problems)
    {
        foreach ((int i, TableItem row) in rows.Index())
        {
            if (row.Record["name"] is null && (i == 0 || StepOf(row) < StepOf(rows[i - 1])))
            {
                problems.Add(new(row.Place, "name", "nothing", "the order, at least in its first row"));
            }
            else if (row.Record["name"] is null)
            {
                row.Record["name"] = rows[i - 1].Record["name"]?.DeepClone();
                row.Record["quantity"] ??= rows[i - 1].Record["quantity"]?.DeepClone();
                TableSections.Note(row.Record, "no order, so that of the row above is taken");
            }

            yield return row;
        }
    }

    private static double? StepOf(TableItem row) =>
        ColumnReader.NumberOf($"{row.Record["step"]}".TrimStart([.. "OPop -"]));

    private static TableItem JobOf(IGrouping<string, TableItem> rows, ICollection<Problem> problems)
    {
        IEnumerable<string> All(string key) =>
            rows.Select(row => (string?)row.Record[key]).OfType<string>().Order(StringComparer.Ordinal);
        JsonNode? First(string key) => rows.Select(row => row.Record[key]?.DeepClone()).FirstOrDefault(v => v != null);

        bool isNumbered = rows.All(row => StepOf(row) is not null);
        IEnumerable<JsonObject> operations = rows.Index()
            .GroupBy(r => isNumbered ? StepOf(r.Item) : r.Index, r => r.Item)
            .OrderBy(step => step.Key).Select(step => OperationOf(step, problems));
        Dictionary<string, JsonNode?> job = new()
        {
            ["name"] = rows.Key,
            ["family"] = First("family"),
            ["weight"] = First("weight"),
            ["release"] = All("release").FirstOrDefault(),
            ["due"] = ClockCell.LastOfDay(All("due").LastOrDefault()),
            ["operations"] = new JsonArray([.. operations]),
        };
        return new(rows.First().Place, new JsonObject(job.Where(pair => pair.Value is not null)));
    }

    /// <summary>Rows with the same number are alternatives, unless they make different things.</summary>
    private static JsonObject OperationOf(IEnumerable<TableItem> rows, ICollection<Problem> problems)
    {
        OrderedDictionary<string, string> times = [];
        foreach ((SourcePlace place, JsonObject row) in rows)
        {
            double? Seconds(string key) => TimeText.Parse($"{row[key]}")?.Seconds;
            double? whole = row["isForBase"] is null ? Seconds("takes") : null;
            JsonObject first = rows.First().Record;
            if (Array.Find(["assembly", "family", "quantity"],
                key => row[key] is { } own && !JsonNode.DeepEquals(own, first[key])) is { } other)
            {
                problems.Add(new(place, "step", $"{row["step"]} again with another {other}", "alternatives or steps",
                    $"{InTurn}, and columns: {{ {other}: \"\" }} only one of these"));
            }
            else if (whole is null && row["quantity"] is null)
            {
                problems.Add(new(place, "quantity", "nothing", "the number of pieces, as the time is that of one"));
            }
            else if (rows.Skip(1).Any())
            {
                TableSections.Note(row, $"of an order's rows with one operation number, only one is run; {InTurn}");
            }

            double basis = (double?)row["base"] is > 0 and var pieces ? pieces : 1;
            double? each = (Seconds("each") ?? Seconds("takes")) / basis ?? (double?)row["pace"];
            double work = whole ?? each * (double?)row["quantity"] ?? 0;
            foreach (string machine in $"{row["on"]}".Split([',', ';', '|'], StringSplitOptions.TrimEntries))
            {
                if (!times.TryAdd(machine, ImportText.Seconds(work + (Seconds("setup") ?? 0))))
                {
                    problems.Add(new(place, "step", $"{row["step"]} on {machine} again", "each step once", InTurn));
                }
            }
        }

        return new() { ["on"] = new JsonArray([.. times.Keys]), ["takes"] = new JsonArray([.. times.Values]) };
    }
}
