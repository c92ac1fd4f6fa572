using System.Text.Json.Nodes;

namespace TaskSwarm.Manufacturing.Import;

/// <summary>Jobs as an ERP system exports them, with a row for each operation.</summary>
internal static class OperationTable
{
    public static TableLayout Layout { get; } = new(
        "jobs",
        [
            Label("name", "work_order production_order prod_order shop_order manufacturing_order wo mo",
                "fertigungsauftrag job", "order auftrag auftrags aufnr", "name") with { IsRequired = true },
            Label("on", "machine machines maschine", "work_center work_centre work_ctr wc workstation arbeitsplatz",
                "arbpl resource resource_group station") with { IsRequired = true },
            Label("step", "sequence seq op_seq opr_seq oper_seq operation_sequence", "step op oper opr vornr",
                "operation operation_activity activity vorgang arbeitsgang ag task"),
            Time("takes", "run_time processing_time process_time machine_time operation_time bearbeitungszeit laufzeit",
                "run* processing* duration dauer takes", "time zeit minutes min hours hrs minuten stunden seconds"),
            Time("each", "time_per_piece time_per_unit run_time_per_unit run_time_per_piece cycle_time stuckzeit te"),
            Time("setup", "setup_time setup rustzeit tr"),
            new("quantity", CellForm.Number, "quantity qty lot_size menge losgroße stuckzahl"),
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
        Check = CheckTimes,
        Gather = (rows, problems) =>
            rows.GroupBy(row => (string)row.Record["name"]!).Select(job => JobOf(job, problems)),
    };

    private static TableColumn Label(string key, params string[] names) => new(key, CellForm.Text,
    [
        .. from equal in names
           from ending in (string[])["no", "number", "num", "nr", "nummer", "id", "code", ""]
           select equal.Replace(" ", ending + " ", StringComparison.Ordinal) + ending,
    ]);

    /// <summary>Shops count in hours as often as in minutes.</summary>
    private static TableColumn Time(string key, params string[] names) =>
        new(key, CellForm.Time, names) { BareUnit = median => median is 0 or >= 10 ? "min" : null };

    private static void CheckTimes(TableReading table, TableRow row, JsonObject values)
    {
        if (!table.Table.HasProblems
            && values["takes"] is null && (values["each"] is null || values["quantity"] is null))
        {
            table.Ask("takes", "no time", "that of the operation, or that of a piece and a quantity",
                $"say {table.Option("takes", "COLUMN")} or {table.Option("each", "COLUMN")}", row.Line);
        }
    }

    private static TableItem JobOf(IGrouping<string, TableItem> rows, ICollection<Problem> problems)
    {
        IEnumerable<string> All(string key) =>
            rows.Select(row => (string?)row.Record[key]).OfType<string>().Order(StringComparer.Ordinal);
        JsonNode? First(string key) => rows.Select(row => row.Record[key]?.DeepClone()).FirstOrDefault(v => v != null);
        static double? StepOf(TableItem row) => ColumnReader.Decimal($"{row.Record["step"]}".TrimStart([.. "OPop -"]));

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
            // A last day without a time lasts to its end.
            ["due"] = All("due").LastOrDefault()?.Replace(" 00:00:00", " 23:59:59", StringComparison.Ordinal),
            ["operations"] = new JsonArray([.. operations]),
        };
        return new(rows.First().Place, new JsonObject(job.Where(pair => pair.Value is not null)));
    }

    /// <summary>Rows with the same number are alternatives.</summary>
    private static JsonObject OperationOf(IEnumerable<TableItem> rows, ICollection<Problem> problems)
    {
        OrderedDictionary<string, string> times = [];
        foreach ((SourcePlace place, JsonObject row) in rows)
        {
            double? Seconds(string key) => TimeText.Parse($"{row[key]}")?.Seconds;
            double work = Seconds("takes") ?? Seconds("each") * (double?)row["quantity"] ?? 0;
            foreach (string machine in $"{row["on"]}".Split([',', ';', '|'], StringSplitOptions.TrimEntries))
            {
                if (!times.TryAdd(machine, ImportText.Seconds(work + (Seconds("setup") ?? 0))))
                {
                    problems.Add(new(place, "step", $"{row["step"]} on {machine} again", "each operation once"));
                }
            }
        }

        return new() { ["on"] = new JsonArray([.. times.Keys]), ["takes"] = new JsonArray([.. times.Values]) };
    }
}
