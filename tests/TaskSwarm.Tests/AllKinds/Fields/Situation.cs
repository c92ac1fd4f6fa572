using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Tests.AllKinds.Fields;

/// <summary>What a change does to a run or a fork, from the least to the most.</summary>
internal enum Effect
{
    None,
    Metrics,
    Refusal,
    Digest,
}

/// <summary>A small scenario in which fields matter. Its <c>x-fork</c> is the time of its forks, <c>x-for</c> a regular
/// expression for the start of the fields that it is for (default: all), and <c>x-try</c> has a value for each field
/// for which none can be guessed.</summary>
internal sealed class Situation
{
    private readonly string _file;
    private readonly JsonNode _scenario;
    private readonly ILookup<string, SchemaField> _fields;
    private readonly SimTime _at;
    private readonly ScenarioResult _loaded;
    private readonly RunCore _past;
    private readonly RunResult _unchanged;

    public Situation(string file, JsonNode scenario, JsonNode schema)
    {
        (_file, _scenario) = (file, scenario);
        _fields = SchemaField.In(schema, scenario)
            .Where(field => Regex.IsMatch(field.Name, $"^({scenario["x-for"]})")).ToLookup(field => field.Name);
        _at = SimTime.Zero + TimeText.Parse((string)scenario["x-fork"]!)!.Value;
        _loaded = Shipped.Loader.LoadText(file, scenario.ToJsonString(), ScenarioOverrides.None);
        Simulation simulation = _loaded.Simulation
            ?? throw new InvalidDataException($"{scenario["name"]}: {string.Join('\n', _loaded.Problems)}");
        _unchanged = SequentialHost.Run(simulation);
        _past = new RunCore(simulation, regions: 1);
        while (_past.NextEvent < _at && _past.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(_past, window);
        }

        // Otherwise every change would seem to matter.
        if (!_past.CanCapture || OfRun("description=same") != Effect.None || OfFork("description=same") != Effect.None)
        {
            throw new InvalidDataException($"{scenario["name"]} is over at {_at}, or differs without a change");
        }
    }

    /// <summary>Changes that crashed a run, or made it break a rule of its monitors.</summary>
    public List<string> Faults { get; } = [];

    /// <summary>The file with the situations of a kind.</summary>
    public static string FileOf(string kind) =>
        WorkingCopy.PathOf($"tests/TaskSwarm.Tests/AllKinds/Fields/Situations/{kind}.yaml");

    public static JsonNode Read(string file) =>
        YamlReader.Read(new SourceText(file, File.ReadAllText(file)), new Problems())!.ToJson()!;

    /// <summary>Assignments to a field: first where it is written, and to the last items, which lie in the future.
    /// </summary>
    public IEnumerable<string> ChangesOf(string name) =>
        from field in _fields[name].Reverse().OrderBy(field => field.Value is null).Take(2)
        from value in (_scenario["x-try"]?[name] is { } given
            ? [given.ToJsonString()]
            : OtherValues.Of(field).Concat(_fields[name].Select(other => other.Value?.ToJsonString()))).Distinct()
        where value is not null && value != (field.Value ?? field.Schema["default"])?.ToJsonString()
        select $"{field.Path}={value}";

    public bool IsValid(string change) => Load(new ScenarioOverrides { Set = [change] }).Simulation is not null;

    /// <summary>An invalid value shows nothing, so it has no effect.</summary>
    public Effect OfRun(string change) => Load(new ScenarioOverrides { Set = [change] }).Simulation is { } changed
        ? EffectOf($"run --set {change}", new RunCore(changed, regions: 1))
        : Effect.None;

    /// <summary>A refusal counts only if a new run accepts the change.</summary>
    public Effect OfFork(string change)
    {
        var overrides = new ScenarioOverrides
        {
            Set = [change],
            IsFork = true,
            ForkedAt = _at,
            Lists = _past.Simulation.Forks?.Lists,
        };
        if (Load(overrides).Simulation is { } changed)
        {
            return OfBranch(change, changed);
        }

        return IsValid(change) ? Effect.Refusal : Effect.None;
    }

    private ScenarioResult Load(ScenarioOverrides overrides) =>
        Shipped.Loader.LoadText(_file, _loaded.Document, overrides, _loaded.Companions);

    private Effect OfBranch(string change, Simulation changed)
    {
        RunCore fork;
        try
        {
            fork = _past.Branch(changed, regions: 1, _at);
        }
        catch (InvalidOperationException)
        {
            return Effect.Refusal;
        }

        return EffectOf($"fork --at {_at} --set {change}", fork);
    }

    private Effect EffectOf(string command, RunCore run)
    {
        RunResult result = SequentialHost.Run(run);
        if (result.Failure is { } failure)
        {
            Faults.Add($"{_scenario["name"]}: {command} crashes {failure.Agent}: {failure.Message}");
        }
        else if (result.Violations is [var violation, ..])
        {
            Faults.Add($"{_scenario["name"]}: {command} violates {violation}");
        }

        return result.Digest != _unchanged.Digest ? Effect.Digest
            : result.Metrics.Values.SequenceEqual(_unchanged.Metrics.Values) ? Effect.None
            : Effect.Metrics;
    }
}
