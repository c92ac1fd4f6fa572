using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.ModelCollaboration.Audits;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Graphs;

namespace TaskSwarm.ModelCollaboration.DataSharing;

/// <summary>The section <c>collaboration</c> with <c>protocol: data-sharing</c>: anti-entropy (Demers et al., PODC
/// 1987) by deltas (Almeida, Shoker and Baquero, J. Parallel Distrib. Comput. 111, 2018).</summary>
[Section("data sharing", Word = "data-sharing")]
internal sealed record DataSharingSection(
    [Neighbours] Located<GraphSection> Graph,
    [Field(
        "record schemas, one per version", MinItems = 1, MaxItems = 100,
        Default = "[{ version: 1, fields: { image: pixels, label: byte } }]")]
    Located<IReadOnlyList<RecordSchema>> Schemas,
    [Field(
        "records that a member collects per second, until it has all its images", Above = 0, Max = 1e6,
        Default = 10)]
    double PerSecond,
    [Duration(
        "how often a member sends its version vector to its neighbours", Above = "0s", Max = "1d",
        Default = "1s")]
    Located<SimDuration> Every,
    [Field("maximum records per message", Min = 1, Max = 100_000, Default = 50)] int PerMessage,
    [Instant(
        "latest start of training (default: when a member has all records)", Above = "0s",
        FixedAtStart = "members read it at the start")]
    Located<SimDuration>? LearnAt,
    [Inline] TrainingSection Training) : ProtocolSection
{
    // Every member and every monitor keeps a count per member, so memory grows quadratically.
    internal override int MaxMembers => 1000;

    internal override TrainingTerms Terms => new(Training.Rate);

    internal override Simulation? Build(ProtocolContext context)
    {
        if (context.PlanPeers("data-sharing", Graph, Training) is not { } peers
            || RecordSchema.Assign(context, Schemas) is not { } schemas)
        {
            return null;
        }

        context.Scenario.RequireRoundTrip(Every, "a neighbour that cannot have answered yet would be asked again");
        if (LearnAt is { } at && SimTime.Zero + at.Value > peers.End)
        {
            context.Scenario.Problem(at.Problem(at.Value.ToString(), $"an instant before the end at {peers.End}"));
        }

        context.RefuseFalseModels("members share records, and no models");
        var plan = new SharingPlan(peers, this, schemas);
        Simulation simulation = context.Assemble(
            number => new SharingMember(plan, number), [], () => [new SharingLog(plan)],
            plan.Graph.LinksToDraw);
        Func<IReadOnlyList<IRunReader>> standard = simulation.CreateMonitors;
        return simulation with { CreateMonitors = () => [.. standard(), new RecordMonitor(plan)] };
    }
}

/// <summary>The static configuration of members that share data.</summary>
internal sealed record SharingPlan : PeerPlan
{
    private readonly IReadOnlyList<RecordSchema> _schemas;

    public SharingPlan(PeerPlan peers, DataSharingSection options, IReadOnlyList<RecordSchema> schemas)
        : base(peers)
    {
        Options = options;
        _schemas = schemas;

        // Shards are sorted by class, records are collected in random order.
        Shards = [.. Shards.Select((shard, i) => new RandomStream(Seed, "collection", $"{i}").Shuffled(shard))];
    }

    public DataSharingSection Options { get; }

    public int VersionOf(int member) => _schemas[member].Version;

    /// <summary>Size of a record collected by a member, bytes.</summary>
    public int BytesOf(int origin) => _schemas[origin].BytesOf(Training.Inputs);

    public bool CanRead(int reader, int origin) => _schemas[reader].CanRead(_schemas[origin]);
}
