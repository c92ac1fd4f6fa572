using TaskSwarm.Kernel.Random;
using static TaskSwarm.Regret.Written;

namespace TaskSwarm.Regret;

/// <summary>Units with one core or several, and jobs that are single tasks or graphs. Jobs that arrive are of a few
/// templates. Where units have prices and nothing is due, half of the scenarios weigh the bill against the time.
/// </summary>
internal sealed class WorkflowRegret : CrewRegret
{
    private const int MinJobs = 4;
    private const int WideCores = 8;
    private const int FarCores = 16;

    private static readonly JobMetrics OfJobs =
        new("jobs.response.seconds.mean", "jobs.tardiness.seconds", "jobs.deadline.misses");

    public override string Name => "workflow";

    protected override string Prefix => "u";

    protected override RegretCase Draw(CrewShape shape)
    {
        RandomStream random = shape.Random;
        var units = new Units(shape);
        GraphStyle style = DrawStyle(shape, units);
        int count = Math.Max(MinJobs, 3 * shape.Tasks / ((2 * style.MaxTasks) + 1));
        int sorts = shape.IsStatic ? count : random.LogBetween(1, Math.Min(12, count));
        TaskGraph[] graphs =
            [.. Enumerable.Range(0, sorts).Select(j => new TaskGraph(shape, style, shape.IsStatic ? $"j{j}t" : "t"))];
        TaskGraph[] jobs = shape.IsStatic ? graphs : [.. Enumerable.Range(0, count).Select(_ => random.Pick(graphs))];

        double work = jobs.Sum(job => job.Job.Seconds);
        double seconds = work / shape.Groups.Sum(units.CapacityOf);
        double[] times = shape.DrawTimes(count, seconds / count);
        string body = shape.IsStatic ? DrawTasks(shape, graphs, seconds) : DrawJobs(shape, jobs, times, seconds);
        bool hasStragglers = random.OneIn(8) && shape.Limits.StreamLoad is null;
        bool isBilled = units.HasPrices && !shape.Sort.HasDueTimes && random.OneIn(2);

        // The bill at a price of 1 is a third to three times the time that counts.
        double time = shape.IsStatic ? seconds : work;
        double perCost = Digits(random.LogUniform(1 / 3.0, 3) * time / work);
        string objective = Text($"objective: {{ cost: {perCost:0.#########}, ")
            + $"{(shape.IsStatic ? "makespan" : "response")}: 1 }}";
        double length = times[^1] + (seconds / Math.Min(1, shape.Load)) + jobs.Max(job => job.PathSeconds);
        string text = Head(shape, length, isBilled ? [objective] : [])
            + $"units:\n{Lines(shape.ListedGroups().Select(group => units.FieldsOf(group, Prefix)))}"
            + (units.HasSharedLinks ? "sharedLinks: true\n" : "")
            + (hasStragglers ? "stragglers: { share: 5%, factor: [2, 4] }\n" : "") + body;
        string traits = shape.Describe(
            (shape.Sort.HasDueTimes, "due times"), (shape.HasScarceSkill, "scarce skill"),
            (style.MaxTasks > 1, Text($"graphs of up to {style.MaxTasks}")), (style.MeanBytes > 0, "transfers"),
            (units.HasSharedLinks, "shared links"), (units.HasCores, "cores"), (style.IsDivisible, "divisible"),
            (hasStragglers, "stragglers"), (units.HasPrices, "prices"), (isBilled, "the bill counts"),
            (units.Extras.HasMemory, "memory"), (units.Extras.HasCheckpoints, "checkpoints"),
            (units.Extras.HasFailures, "failures"), (shape.Harsh.HasWideTasks, "wide tasks"),
            (shape.Harsh.HasOnlyPipelines && style.MaxTasks > 1, "pipelines"),
            (shape.Harsh.HasLargeOutputs && units.HasSharedLinks, "large outputs"));
        RegretCase drawn = CaseOf(
            shape, traits, text, [.. jobs.Select(job => job.Job)], shape.IsStatic ? JobMetrics.OfTasks : OfJobs);
        return isBilled ? WithBill(shape, drawn, jobs, perCost) : drawn;
    }

    /// <summary>The loss is the objective that the file states, in which the response time of every task counts.
    /// </summary>
    private static RegretCase WithBill(CrewShape shape, RegretCase drawn, TaskGraph[] jobs, double perCost) =>
        drawn with
        {
            Loss = IfAllDone(metrics => (perCost * metrics.Values["crew.cost"]) + (shape.IsStatic
                ? metrics.Values[Makespan]
                : metrics.Values[JobMetrics.OfTasks.Response] * metrics.Values["crew.tasks.done"])),
            Allowance = shape.IsStatic ? drawn.Allowance : jobs.Sum(job => job.DepthSum) * shape.LongestRoundTrip,
        };

    private static GraphStyle DrawStyle(CrewShape shape, Units units)
    {
        RandomStream random = shape.Random;
        int most = Math.Clamp(shape.Tasks / MinJobs, 3, 20);
        int size = random.LogBetween(shape.Sort.HasFeature ? 2 : 1, most);
        double transfer = shape.Harsh.HasLargeOutputs ? random.LogUniform(0.5, 2) : random.LogUniform(0.03, 1);
        double bytes = units.BitsPerSecond / 8 * shape.TaskSeconds * transfer;
        int cores = random.OneIn(3) ? Math.Min(4, units.CoresOf(shape.Groups[0])) : 1;
        double scarceShare = shape.DrawScarceShare(units.CapacityOf);

        // Only a dispatcher splits tasks.
        bool isDivisible = random.OneIn(8) && !shape.Limits.Allocation.Contains(ScenarioLimits.Peers);
        return new GraphStyle(
            size, scarceShare, bytes, shape.Harsh.HasWideTasks ? WideCores : cores, isDivisible, units.Extras);
    }

    private static string DrawTasks(CrewShape shape, TaskGraph[] graphs, double seconds)
    {
        List<string> tasks = [];
        foreach (TaskGraph graph in graphs)
        {
            tasks.AddRange(graph.Tasks);
            double due = shape.DrawAllowed(graph.PathSeconds, seconds);
            tasks[^1] += shape.Sort.HasDueTimes ? $", due: {shape.Time(due)}" : "";
        }

        return $"tasks:\n{Lines(shape.Listed(tasks))}";
    }

    /// <summary>The entries of <c>arrivals</c> keep their order, on which their random streams depend.</summary>
    private static string DrawJobs(CrewShape shape, TaskGraph[] jobs, double[] times, double seconds)
    {
        bool isPoisson = DrawIsPoisson(shape, jobs.Length);
        double span = isPoisson ? seconds / shape.Load : times[^1] + shape.TaskSeconds;
        string scale = shape.Random.OneIn(2) ? ", scale: [0.5, 1.5]" : "";
        List<string> templates = [];
        List<string> arrivals = [];
        foreach ((int j, TaskGraph graph) in jobs.Distinct().Index())
        {
            double due = shape.DrawAllowed(graph.PathSeconds, seconds);
            templates.Add(Text($"    j{j}:\n") + (shape.Sort.HasDueTimes ? $"      due: {shape.Time(due)}\n" : "")
                + $"      tasks:\n{Lines(shape.Listed(graph.Tasks), indent: 8)}");
            string[] own = [.. times.Where((_, job) => jobs[job] == graph).Select(shape.Time)];
            string when = isPoisson
                ? $"every: {Exact(span / own.Length)}"
                : $"at: [{string.Join(", ", own)}]";
            arrivals.Add(Text($"job: j{j}, {when}{scale}"));
        }

        string most = shape.Limits.StreamLoad is null ? "" : Text($"  most: {2 * jobs.Length}\n");
        return $"jobs:\n{most}  templates:\n{string.Concat(shape.Listed(templates))}"
            + $"  phases:\n    - name: day\n      for: {Exact(span * shape.Limits.StreamShare)}\n"
            + $"      arrivals:\n{Lines(arrivals, indent: 8)}";
    }

    /// <summary>What the groups of a workflow have beside their speeds.</summary>
    private sealed class Units
    {
        private readonly bool _hasScarceSkill;
        private readonly int[] _cores;
        private readonly double[] _prices;

        public Units(CrewShape shape)
        {
            RandomStream random = shape.Random;
            _hasScarceSkill = shape.HasScarceSkill;
            HasCores = random.OneIn(2);
            HasPrices = random.OneIn(3);
            BitsPerSecond = shape.Sort.HasFeature ? random.Pick(2e7, 1e8, 1e9) : 0;
            HasSharedLinks = shape.Sort.HasFeature && (random.OneIn(4) || shape.Harsh.HasLargeOutputs);
            _cores = [.. shape.Groups.Select(group => DrawCores(shape, group))];
            _prices = [.. shape.Groups.Select(group => Digits(group.Speed * random.LogUniform(0.3, 3)))];
            Extras = new TaskExtras(shape.Seed, BitsPerSecond / 8, areAllowed: shape.Limits.StreamLoad is null);
        }

        public TaskExtras Extras { get; }

        public bool HasCores { get; }

        public bool HasPrices { get; }

        public bool HasSharedLinks { get; }

        /// <summary>0 if transfers take no time.</summary>
        public double BitsPerSecond { get; }

        public int CoresOf(CrewGroup group) => _cores[group.Index];

        public double CapacityOf(CrewGroup group) => group.Count * group.Speed * CoresOf(group);

        public string FieldsOf(CrewGroup group, string prefix) =>
            Text($"name: {group.Name(prefix)}, count: {group.Count}, speed: {group.Speed}, cores: {CoresOf(group)}")
            + (BitsPerSecond > 0 ? Text($", bandwidth: {BitsPerSecond / 1e6}Mbit/s") : "")
            + (HasPrices ? Text($", price: {_prices[group.Index]}") : "")
            + Extras.OfUnit(CoresOf(group))
            + (_hasScarceSkill && group.Index == 0 ? ", skills: [gpu]" : "");

        private int DrawCores(CrewShape shape, CrewGroup group)
        {
            if (shape.Harsh.HasLargeFarUnits && group.Latency is not null)
            {
                return FarCores;
            }

            if (shape.Harsh.HasWideTasks)
            {
                return WideCores;
            }

            return HasCores ? shape.Random.Pick(1, 2, 4, 8) : 1;
        }
    }
}
