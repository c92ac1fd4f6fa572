using System.Text.Json;

namespace TaskSwarm.Workflow.Import;

/// <summary>A task of a recorded workflow, with its path in the JSON and the files that it reads and writes.</summary>
internal sealed record WfTask(
    string Path, string Id, double Seconds, string[] Parents, string[] Children, SortedSet<string> Read,
    SortedSet<string> Written);

/// <summary>
/// The tasks and files of a workflow in WfFormat. Version 1.5 keeps them in <c>specification</c> and the run times in
/// <c>execution</c>. Before, each item of <c>tasks</c> (until 1.2: <c>jobs</c>) had its run time and its files. The
/// fields decide how a file is read, not its <c>schemaVersion</c>.
/// </summary>
internal sealed class WfRecord(JsonInstance json)
{
    private const int MaxFiles = 1_000_000;
    private const int LongestId = 1000;
    private const double MaxBytes = 1e15;
    private const string Specification = "workflow.specification";
    private const string Execution = "workflow.execution";

    private Dictionary<string, double> _bytes = new(StringComparer.Ordinal);
    private bool _hasSizesWithoutUnit;

    public List<WfTask> Tasks { get; } = [];

    /// <summary>The position of a task, by each text that others may call it.</summary>
    public Dictionary<string, int> Numbers { get; } = new(StringComparer.Ordinal);

    /// <summary>What was assumed.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>Whether it has the layout of version 1.5.</summary>
    public bool HasSpecification { get; private set; }

    /// <summary>The size of files, bytes; one that is not listed has none.</summary>
    public double BytesOf(IEnumerable<string> files) => files.Sum(f => _bytes.GetValueOrDefault(f));

    /// <summary>Reads a document; its problems go to the <see cref="JsonInstance"/>.</summary>
    public void Read(JsonElement root)
    {
        JsonElement workflow = Field(root, "workflow");
        JsonElement specification = Field(workflow, "specification"), execution = Field(workflow, "execution");
        HasSpecification = specification.ValueKind == JsonValueKind.Object;
        string list = HasSpecification ? Specification + ".tasks"
            : Has(workflow, "jobs") ? "workflow.jobs"
            : "workflow.tasks";
        if (HasSpecification && execution.ValueKind == JsonValueKind.Object)
        {
            ReadSpecification(specification, execution);
        }
        else if (HasSpecification)
        {
            json.Add("workflow", "no execution", "a recorded workflow, whose execution has the run times");
        }
        else if (Has(workflow, JsonInstance.LastOf(list)))
        {
            ReadWholeTasks(json.List(workflow, list, GraphText.MaxTasks), list);
        }
        else
        {
            json.Add("workflow", "no tasks", "specification and execution (WfFormat 1.5), or tasks (1.3 and 1.4)");
        }

        if (json.Problems.Count == 0 && Tasks.Count == 0)
        {
            json.Add(list, "an empty list", "at least one task");
        }
    }

    private void ReadSpecification(JsonElement specification, JsonElement execution)
    {
        Dictionary<string, double> seconds = NumbersById(
            execution, Execution + ".tasks", "runtimeInSeconds", InstanceLimits.MaxNumber);
        if (Has(specification, "files"))
        {
            _bytes = NumbersById(specification, Specification + ".files", "sizeInBytes", MaxBytes);
        }

        IReadOnlyList<JsonElement> tasks = json.List(specification, Specification + ".tasks", GraphText.MaxTasks);
        foreach ((int t, JsonElement task) in tasks.Index())
        {
            string path = Invariant($"{Specification}.tasks[{t}]");
            string? id = Text(task, "id");
            if (Register(id, t, path + ".id") && !seconds.ContainsKey(id!))
            {
                json.Add(
                    path + ".id", InstanceText.Quoted(id!),
                    $"the id of an item of {Execution}.tasks, which has its run time");
            }

            Add(
                task, path, id ?? "", seconds.GetValueOrDefault(id ?? ""), Texts(task, path + ".inputFiles"),
                Texts(task, path + ".outputFiles"));
        }
    }

    private void ReadWholeTasks(IReadOnlyList<JsonElement> tasks, string list)
    {
        // Records of Nextflow name a task after its process, so names repeat. WfInstances then appends the id.
        string?[] names = [.. tasks.Select(task => Text(task, "name"))];
        string[] ids = [.. tasks.Select((task, t) => Text(task, "id") ?? Invariant($"{t + 1}"))];
        bool areDistinct = names.Distinct().Count() == names.Length;
        foreach ((int t, JsonElement task) in tasks.Index())
        {
            string path = Invariant($"{list}[{t}]");
            string? id = areDistinct || names[t] is null ? names[t] : $"{names[t]}_{ids[t]}";
            Register(id, t, path + ".name");
            string runtime = Has(task, "runtime") && !Has(task, "runtimeInSeconds") ? "runtime" : "runtimeInSeconds";
            ILookup<bool, string> files = Items(task, path + ".files")
                .Select((file, f) => ReadFile(file, Invariant($"{path}.files[{f}]")))
                .ToLookup(file => file.IsInput, file => file.Name);
            Add(
                task, path, id ?? "", json.Number(task, $"{path}.{runtime}", 0, InstanceLimits.MaxNumber), files[true],
                files[false]);
        }

        foreach (IGrouping<string?, int> alias in new[] { names, ids }.SelectMany(
            texts => Enumerable.Range(0, texts.Length).GroupBy(t => texts[t])))
        {
            if (alias.Key is { } text && alias.Count() == 1)
            {
                Numbers.TryAdd(text, alias.First());
            }
        }

        if (_hasSizesWithoutUnit)
        {
            Notes.Add("the size of a file is read as bytes, as in WfCommons' records; before 1.4 the schema says KB");
        }
    }

    private (string Name, bool IsInput) ReadFile(JsonElement file, string path)
    {
        string name = Text(file, "path") + json.Text(file, path + ".name");
        string link = json.Text(file, path + ".link");
        bool isInput = link.Equals("input", StringComparison.OrdinalIgnoreCase);
        if (!isInput && Text(file, "link") is not null && !link.Equals("output", StringComparison.OrdinalIgnoreCase))
        {
            json.Add(path + ".link", InstanceText.Quoted(link), "input or output");
        }

        bool lacksUnit = Has(file, "size") && !Has(file, "sizeInBytes");
        _hasSizesWithoutUnit |= lacksUnit;
        _bytes.TryAdd(name, json.Number(file, path + (lacksUnit ? ".size" : ".sizeInBytes"), 0, MaxBytes));
        return (name, isInput);
    }

    private void Add(
        JsonElement task, string path, string id, double seconds, IEnumerable<string> read,
        IEnumerable<string> written) => Tasks.Add(new WfTask(
        path, id, seconds, Texts(task, path + ".parents"), ChildrenOf(task),
        new SortedSet<string>(read, StringComparer.Ordinal), new SortedSet<string>(written, StringComparer.Ordinal)));

    // Children mostly repeat what parents say, so their form is no reason to refuse a file.
    private static string[] ChildrenOf(JsonElement task) =>
        Field(task, "children") is { ValueKind: JsonValueKind.Array } list
            ? [.. list.EnumerateArray().Where(c => c.ValueKind == JsonValueKind.String).Select(c => c.GetString()!)]
            : [];

    private bool Register(string? id, int task, string path)
    {
        if (string.IsNullOrEmpty(id) || id.Length > LongestId)
        {
            json.Add(
                path, id is null ? "nothing" : InstanceText.Quoted(id),
                Invariant($"a text of 1 to {LongestId} characters"));
            return false;
        }

        if (!Numbers.TryAdd(id, task))
        {
            json.Add(path, $"{InstanceText.Quoted(id)} a second time", "an id that no other task has");
            return false;
        }

        return true;
    }

    /// <summary>The number for each id in the list named by the last word of <c>list</c>.</summary>
    private Dictionary<string, double> NumbersById(JsonElement of, string list, string field, double max)
    {
        var numbers = new Dictionary<string, double>(StringComparer.Ordinal);
        foreach ((int i, JsonElement item) in json.List(of, list, MaxFiles).Index())
        {
            string path = Invariant($"{list}[{i}]");
            if (Text(item, "id") is string id)
            {
                numbers[id] = json.Number(item, $"{path}.{field}", 0, max);
            }
            else
            {
                json.Add($"{path}.id", "nothing", "a text");
            }
        }

        return numbers;
    }

    private static JsonElement Field(JsonElement of, string name) => JsonInstance.Find(of, name) ?? default;

    private static bool Has(JsonElement of, string name) => JsonInstance.Find(of, name) is not null;

    private static string? Text(JsonElement of, string name) =>
        Field(of, name) is { ValueKind: JsonValueKind.String } value ? value.GetString() : null;

    private IReadOnlyList<JsonElement> Items(JsonElement of, string path) =>
        Has(of, JsonInstance.LastOf(path)) ? json.List(of, path, MaxFiles) : [];

    private string[] Texts(JsonElement of, string path)
    {
        IReadOnlyList<JsonElement> items = Items(of, path);
        if (items.Any(i => i.ValueKind != JsonValueKind.String))
        {
            json.Add(path, "an item that is no text", "a list of texts");
            return [];
        }

        return [.. items.Select(i => i.GetString()!)];
    }
}
