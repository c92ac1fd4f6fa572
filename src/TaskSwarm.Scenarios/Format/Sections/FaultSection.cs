using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using Names = System.Collections.Generic.IReadOnlyList<TaskSwarm.Scenarios.Format.Located<string>>;

namespace TaskSwarm.Scenarios.Format.Sections;

/// <summary>An entry of <c>faults</c>; the key for the failing part determines its type.</summary>
[Variants(
    "a fault", typeof(CrashFault), typeof(CutFault), typeof(PartitionFault), typeof(SlowFault), typeof(SilenceFault),
    typeof(ByzantineFault), typeof(GpsFault), typeof(RandomFault))]
internal abstract record FaultDeclaration
{
    public abstract void AddTo(FaultPlan plan);
}

[Section("a crash")]
internal sealed record CrashFault(
    [Instant("time of the crash")] Located<SimDuration> At,
    [Agents("agents that crash: a name or pattern, or a list of them")] Names Crash,
    [Duration("time until the restart, instead of the supervisor's back-off", Above = "0s")] SimDuration? Repair,
    [Field("true: the agent never restarts, whatever the supervision policy", Default = false)] bool Permanent,
    [Field("what a drone does after a permanent crash (default: descend)")] Aftermath? Then)
    : FaultDeclaration, ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        if (Permanent && Repair is not null)
        {
            problems.Add(nameof(Repair), "a repair of a permanent crash", "either repair or permanent: true");
        }

        if (Then is not null && !Permanent)
        {
            problems.Add(
                nameof(Then), "the end of a drone that restarts", "permanent: true beside it",
                "until its restart, a drone hovers");
        }
    }

    public override void AddTo(FaultPlan plan) => plan.AddEach(Crash, At, null, (id, from, _) =>
        new Fault.Crash(id, from, new CrashCause.Scripted())
        {
            RepairAfter = Repair,
            Permanent = Permanent,
            Then = Then ?? Aftermath.Descend,
        });
}

[Section("a cut")]
internal sealed record CutFault(
    [Instant("start time")] Located<SimDuration> At,
    [Field("links that are cut")] CutSides Cut,
    [Duration("duration (default: until the end)", Above = "0s")] SimDuration? For) : FaultDeclaration
{
    public override void AddTo(FaultPlan plan) => plan.AddCut(
        plan.Find(Cut.Between), Cut.And is null ? null : plan.Find(Cut.And), Cut.And, plan.Span(At, For), Cut.OneWay);
}

[Section("the sides of a cut")]
internal sealed record CutSides(
    [Agents("agents on one side")] Names Between,
    [Agents("agents on the other side (default: all others)")] Names? And,
    [Field("true: only messages from the first side to the other are lost", Default = false)] bool OneWay);

[Section("a partition")]
internal sealed record PartitionFault(
    [Instant("start time")] Located<SimDuration> At,
    [Agents("groups of agents that cannot reach one another", OrSingle = false, MinItems = 2, MaxItems = 20)]
    IReadOnlyList<Names> Partition,
    [Duration("duration (default: until the end)", Above = "0s")] SimDuration? For) : FaultDeclaration
{
    public override void AddTo(FaultPlan plan)
    {
        (SimTime, SimTime) span = plan.Span(At, For);
        IReadOnlyList<AgentId>[] groups = [.. Partition.Select(plan.Find)];
        for (int i = 0; i < groups.Length; i++)
        {
            for (int j = i + 1; j < groups.Length; j++)
            {
                plan.AddCut(groups[i], groups[j], Partition[j], span);
            }
        }
    }
}

[Section("a slow-down")]
internal sealed record SlowFault(
    [Instant("start time")] Located<SimDuration> At,
    [Agents("agents that move and work slower; in logistics, service at a stop takes as long as before")] Names Slow,
    [Field("factor on their speed", Above = 0, Max = 10)] double Factor,
    [Duration("duration (default: until the end)", Above = "0s")] SimDuration? For) : FaultDeclaration
{
    public override void AddTo(FaultPlan plan) =>
        plan.AddEach(Slow, At, For, (id, from, until) => new Fault.SlowDown(id, from, until, Factor));

    /// <summary>The warning of a factor that speeds up; its text is null for any other.</summary>
    public Located<string?> Warning()
    {
        string? text = Factor <= 1 ? null : FormattableString.Invariant(
            $"the factor {Factor} makes agents faster; to take {Factor} times as long, write factor: {1 / Factor:G3}");
        return new Located<string?>(text, At.Place, At.Path);
    }
}

[Section("a silence")]
internal sealed record SilenceFault(
    [Instant("start time")] Located<SimDuration> At,
    [Agents("agents that keep working but cannot send messages")] Names Silence,
    [Duration("duration (default: until the end)", Above = "0s")] SimDuration? For) : FaultDeclaration
{
    public override void AddTo(FaultPlan plan) =>
        plan.AddEach(Silence, At, For, (id, from, until) => new Fault.Silence(id, from, until));
}

[Section("a lie")]
internal sealed record ByzantineFault(
    [Instant("start time")] Located<SimDuration> At,
    [Agents("agents that bid wrong costs")] Names Lie,
    [Field("factor on their bids", Above = 0, Max = 1000)] double Factor,
    [Duration("duration (default: until the end)", Above = "0s")] SimDuration? For) : FaultDeclaration
{
    public override void AddTo(FaultPlan plan) =>
        plan.AddEach(Lie, At, For, (id, from, until) => new Fault.Lie(id, from, until, Factor));
}

[Section("a GPS outage")]
internal sealed record GpsFault(
    [Instant("start time")] Located<SimDuration> At,
    [Agents("drones that get no GPS fixes")] Names Gps,
    [Field("how fast their estimates of their positions drift", Above = "0m/s", Max = "20m/s", Default = "0.2m/s")]
    double Drift,
    [Duration("duration (default: until the end)", Above = "0s")] SimDuration? For) : FaultDeclaration
{
    public override void AddTo(FaultPlan plan) =>
        plan.AddEach(Gps, At, For, (id, from, until) => new Fault.GpsOutage(id, from, until, Drift));
}

[Section("a failure rate")]
internal sealed record RandomFault(
    [Duration("mean time between failures, exponentially distributed", Above = "0s")] SimDuration Mtbf,
    [Duration("mean time to repair, exponentially distributed", Above = "0s")] SimDuration Mttr,
    [Agents("agents that fail at random")] Names Agents) : FaultDeclaration
{
    public override void AddTo(FaultPlan plan) => plan.AddRates(Agents, Mtbf, Mttr);
}

/// <summary>Converts declared faults to the kernel's; checks them against agents and run time.</summary>
internal sealed class FaultPlan(Roster roster, SimTime end, Problems problems)
{
    private readonly HashSet<AgentId> _withRate = [];

    public List<Fault> Faults { get; } = [];

    public List<LinkCut> Cuts { get; } = [];

    /// <summary>The agents that match some names and patterns.</summary>
    public IReadOnlyList<AgentId> Find(Names names) => roster.Find(names);

    /// <summary>Adds a fault for each agent that matches some names and patterns.</summary>
    public void AddEach(
        Names names, Located<SimDuration> at, SimDuration? length, Func<AgentId, SimTime, SimTime, Fault> make)
    {
        (SimTime from, SimTime until) = Span(at, length);
        Faults.AddRange(Find(names).Select(id => make(id, from, until)));
    }

    /// <summary>The start of a fault, which must be within the run, and its end.</summary>
    public (SimTime From, SimTime Until) Span(Located<SimDuration> at, SimDuration? length)
    {
        SimTime from = SimTime.Zero + at.Value;
        if (from > end)
        {
            problems.Add(at.Problem(at.Value.ToString(), $"a time up to the end of the run at {end}"));
        }

        return (from, length is { } time ? from + time : SimTime.Never);
    }

    /// <summary>Cuts the links between two sets of agents, which must be disjoint; null for all others.</summary>
    public void AddCut(
        IReadOnlyList<AgentId> a, IReadOnlyList<AgentId>? b, Names? namesOfB, (SimTime From, SimTime Until) span,
        bool isOneWay = false)
    {
        Cuts.Add(new LinkCut(span.From, span.Until, a.ToHashSet(), b?.ToHashSet()) { IsOneWay = isOneWay });
        if (namesOfB is [var name, ..] && a.Intersect(b!).Any())
        {
            problems.Add(name.Problem($"\"{name.Value}\" on both sides", "agents that are on one side only"));
        }
    }

    /// <summary>Adds random crashes; an agent can have only one failure rate.</summary>
    public void AddRates(Names names, SimDuration mtbf, SimDuration mttr)
    {
        foreach ((Located<string> name, AgentId id) in names.SelectMany(n => Find([n]), (n, id) => (n, id)))
        {
            if (!_withRate.Add(id))
            {
                problems.Add(
                    name.Problem($"\"{name.Value}\", which has a failure rate already", "one failure rate an agent"));
            }

            Faults.Add(new Fault.RandomCrashes(id, mtbf, mttr));
        }
    }
}
