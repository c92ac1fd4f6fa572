using TaskSwarm.Crews;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Workflow;

/// <summary>The section <c>graph</c>: a task graph in levels, with the parameters of Topcuoglu, Hariri and Wu (IEEE
/// TPDS 13(3), 2002, section 5.2).</summary>
[Section("a random graph")]
internal sealed record RandomGraph(
    [Name("prefix of the tasks' numbered names", Default = "task")] Located<string> Name,
    [Field("number of tasks", Min = 1, Max = 100_000)] int Tasks,
    [Field("mean number of tasks in a level (default: the square root of tasks)", Min = 1, Max = 100_000)] int? Width,
    [Field("range of a task's work", Min = 0, Max = 1e9, MinItems = 2, MaxItems = 2, Default = "[10, 200]")]
    Located<IReadOnlyList<double>> Work,
    [Field(
        "communication to computation ratio: the mean time of a transfer between two units, over that of a task",
        Min = 0, Max = 1000, Default = 0)]
    double Ccr)
{
    /// <summary>A task has from one to so many inputs, all from the level before its own.</summary>
    private const int MaxInputs = 3;

    /// <summary>The tasks, each after its inputs; null if problems were reported.</summary>
    public IReadOnlyList<WorkDeclaration>? Draw(ScenarioReading scenario, IReadOnlyList<UnitGroup> units)
    {
        if (!scenario.Require(
            Ccr == 0 || units.All(unit => unit.Bandwidth > 0), nameof(WorkflowSections.Units),
            "a unit without a bandwidth", "a bandwidth for each, since the graph has a ccr"))
        {
            return null;
        }

        var random = new RandomStream(scenario.Seed, Name.Value, "graph");
        double meanBytes = Ccr == 0 || units.Count == 0 ? 0 : Ccr * MeanSeconds(units) / SecondsPerByte(units);
        int width = Width ?? (int)Math.Round(Math.Sqrt(Tasks));
        List<WorkDeclaration> tasks = [];
        (int before, int level, int next) = (0, 0, 0);
        foreach (string name in NumberedNames.Of(Name.Value, Tasks))
        {
            if (tasks.Count == next)
            {
                (before, level, next) = (level, next, next + 1 + random.NextInt((2 * width) - 1));
            }

            int[] makers = level == 0
                ? []
                : [.. Enumerable.Range(0, 1 + random.NextInt(MaxInputs)).Select(_ => random.NextInt(level - before))];
            InputDeclaration[] inputs =
            [
                .. makers.Distinct().Order().Select(maker => new InputDeclaration(
                    tasks[before + maker].Name, (long)random.NextUniform(0, 2 * meanBytes))),
            ];
            tasks.Add(TaskOf(name, random.NextUniform(Work.Value[0], Work.Value[1]), inputs));
        }

        return tasks;
    }

    /// <summary>The mean over all pairs of units, of which the slower sets the pace.</summary>
    private static double SecondsPerByte(IReadOnlyList<UnitGroup> units)
    {
        double[] ascending = [.. units.Select(unit => 8.0 / unit.Bandwidth!.Value).Order()];
        double pairs = ascending.Length * (ascending.Length - 1.0) / 2;
        return pairs == 0 ? ascending[0] : ascending.Select((seconds, faster) => seconds * faster).Sum() / pairs;
    }

    private double MeanSeconds(IReadOnlyList<UnitGroup> units) =>
        Work.Value.Average() * units.Average(unit => 1 / unit.Speed);

    private WorkDeclaration TaskOf(string name, double work, InputDeclaration[] inputs) => new(
        Name with { Value = name }, Id: null, Work with { Value = [work] }, inputs, After: [], Only: null,
        new Located<IReadOnlyList<string>>([], Name.Place, Name.Path), Cores: 1, Storage: 0, Memory: 0,
        Release: SimDuration.Zero, Known: null, Due: null, Priority: 0, Divisible: null, Checkpoint: null,
        Failure: null);
}
