using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Learning.Aggregation;
using TaskSwarm.ModelCollaboration.Audits;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.ModelCollaboration.Federated;

/// <summary>The section <c>collaboration</c> with <c>protocol: federated-averaging</c> (McMahan et al., AISTATS 2017,
/// algorithm 1).</summary>
[Section("federated averaging", Word = "federated-averaging")]
internal sealed record FederatedSection(
    [Field("maximum number of rounds", Min = 1, Max = 1_000_000, Default = 100)] int Rounds,
    [Field(
        "share of members that are drawn for each round, at least one member; C in the paper", Above = "0",
        Default = "10%")]
    double Share,
    [Inline] TrainingSection Training,
    [Aggregation("how the models of a round are aggregated", Default = "average")]
    Located<IAggregationRule> Aggregation,
    [Inline] RoundSection Round,
    [Field("adjustment when the accuracy on a held-out tenth of the training images stops improving")]
    AdjustmentSection? Adjust,
    [Operations("the server", Default = 1000)] double ServerSpeed,
    [Field("how members compress their updates", Default = "none")] Located<CompressionSection> Compression,
    [Field("secure aggregation: the server sees no single update")] Located<SecureAggregationSection>? Secure,
    [Field("servers between members and the cloud")] Located<EdgeSection>? Edges) : ProtocolSection
{
    internal override double HeldOutShare => Adjust is not null || Round.Target < 1 ? EarlyStopping.HeldOutShare : 0;

    internal override IReadOnlyList<string> Servers =>
        Edges is { Value.Count: var count } ? ["server", .. NumberedNames.Of("edge", count)] : ["server"];

    internal override TrainingTerms Terms => new(Training.Rate, Rounds, Round.Target)
    {
        Deadline = Edges switch
        {
            // Without edges left, the cloud waits for the members.
            { Value.Deadline: var ofCloud } => ofCloud >= Round.Deadline ? ofCloud : null,
            // Three steps of secure aggregation follow the training.
            _ => Round.Deadline + ((Secure?.Value.Step ?? SimDuration.Zero) * 3),
        },
        FewestAnswers = Math.Max(1, Aggregation.Value.Fewest),
        Patience = Adjust?.After,
        Changes = Adjust?.AtMost ?? 0,
    };

    internal override Simulation? Build(ProtocolContext context)
    {
        context.RequireOneModel("federated-averaging");
        CheckSecure(context);
        if (Edges is { } edges && edges.Value.Count > context.Names.Count)
        {
            context.Scenario.Problem(edges.Problem(
                $"{edges.Value.Count} edges for {context.Names.Count} members", "at least one member for each edge"));
            return null;
        }

        var plan = new FederatedPlan(context.Plan, this);
        Simulation simulation = context.Assemble(
            number => new FederatedClient(plan, number),
            Servers.Select((name, server) => new AgentBlueprint(
                name, () => server == 0 ? new FederatedServer(plan) : new EdgeServer(plan, server - 1))),
            () => [new FederatedLog(plan)],
            () => plan.Members.Select((member, number) => new AgentLink(member, plan.ServerOf(number)))
                .Concat(plan.Edges.Select(edge => new AgentLink(edge, plan.Server))));

        // Links and faults are known only now, and agents are made later.
        plan = plan.WithDeadlines(new DefaultDeadline(plan, simulation));
        return simulation;
    }

    private void CheckSecure(ProtocolContext context)
    {
        if (Secure is not { } secure)
        {
            return;
        }

        if (Aggregation.Value is not WeightedAverage)
        {
            context.Scenario.Problem(Aggregation.Problem(
                "a rule that compares models", "average, with secure",
                "only their sum reaches the server: it has no single models to compare"));
        }

        if (Compression.Value.IsOfChanges)
        {
            context.Scenario.Problem(Compression.Problem(
                "compression", "none, with secure",
                "masked updates look random, so they cannot be compressed"));
        }

        if (Edges is { } edges)
        {
            context.Scenario.Problem(edges.Problem(
                "edges", "none, with secure", "only the members' own server can remove the masks"));
        }

        int drawn = ScatterGather.SampleSize(Share, context.Names.Count);
        if (drawn < secure.Value.Needed(drawn))
        {
            context.Scenario.Problem(secure.Problem(
                "one member in a round", "at least two", "the sum of one update is that update"));
        }
    }
}

/// <summary>The field <c>adjust</c>: changes of the training terms when accuracy stagnates.</summary>
[Section("an adjustment")]
internal sealed record AdjustmentSection(
    [Field(
        "number of rounds without a new best accuracy", Min = 1, Max = 1_000_000, Default = 10)]
    int After,
    [Field("factor on the learning rate", Above = 0, Max = 10, Default = 0.5)] double Rate,
    [Field("factor on the share of members in a round", Min = 0.01, Max = 100, Default = 1)] double Share,
    [Field("maximum number of adjustments; then training ends", Min = 1, Max = 1000, Default = 3)] int AtMost);

/// <summary>
/// The field <c>secure</c>: secure aggregation, in which the server sees no single update (Bonawitz et al. 2017).
/// </summary>
[Section("secure aggregation")]
internal sealed record SecureAggregationSection(
    [Field(
        "share of a round's members that must remain so that the server can unmask the sum. It must exceed half, "
        + "or the server could collect both secrets of one member", Above = "0.5", Default = "60%")]
    double Threshold,
    [Duration(
        "timeout of each step: key shares, masked models, and shares for unmasking", Above = "0s",
        Max = "3650d", Default = "10s")]
    SimDuration Step,
    [Duration("interval at which unanswered requests are repeated", Above = "0s", Max = "3650d", Default = "1s")]
    SimDuration Resend)
{
    /// <summary>Minimum number of members for unmasking; never one, since the sum of one is its update.</summary>
    public int Needed(int members) => Math.Max(2, (int)Math.Ceiling((Threshold * members) - 1e-9));
}

/// <summary>The field <c>edges</c>: edge servers between members and the cloud (Liu et al. 2020).</summary>
[Section("edges")]
internal sealed record EdgeSection(
    [Field("number of edges; members are assigned round-robin", Min = 1, Max = 10_000)] int Count,
    [Field(
        "how often an edge averages its own members in a round of the cloud", Min = 1, Max = 1_000, Default = 1)]
    int Rounds,
    [Duration(
        "how long a round of the cloud waits for its edges (default: as long as their rounds can take)", Above = "0s",
        Max = "3650d")]
    SimDuration? Deadline);

/// <summary>The field <c>compression</c>: how members encode the difference between trained and received
/// model.</summary>
/// <param name="Bits">Bits per number, 2 to 16; 0: no quantisation.</param>
/// <param name="Top">Share of the numbers sent, above 0 to 1; 0: all.</param>
internal record CompressionSection(int Bits = 0, double Top = 0) : IShaped<CompressionSection>
{
    public static Shape<CompressionSection> Shaped { get; } = Shape.Form(
        scalar: Shape.Choice(("none", new CompressionSection())),
        map: Shape.Of<LossyCompression>().Select<CompressionSection>(declared => declared));

    /// <summary>Whether members send model differences instead of models.</summary>
    public bool IsOfChanges => Bits > 0 || Top > 0;

    /// <summary>Encoded size of a number of parameters, bytes.</summary>
    public int BytesOf(int parameters)
    {
        if (Bits > 0)
        {
            return QuantisedVector.SizeOf(Bits, parameters);
        }

        return Top > 0 ? SparseVector.SizeOf(new TopSparsification(Top).Sent(parameters)) : sizeof(float) * parameters;
    }
}

/// <summary>A compression other than none.</summary>
[Variants("a compression", typeof(QuantisationSection), typeof(SparsificationSection))]
internal abstract record LossyCompression(int Bits = 0, double Top = 0) : CompressionSection(Bits, Top);

[Section("rounding")]
internal sealed record QuantisationSection(
    [Field(
        "bits per number; each is rounded at random to one of the two nearest levels", Min = 2, Max = 16)]
    int Bits) : LossyCompression(Bits);

[Section("the largest numbers")]
internal sealed record SparsificationSection(
    [Field(
        "share of the numbers that is sent, the largest ones; the others wait for a later round", Above = "0",
        Unit = "%")]
    double Top) : LossyCompression(Top: Top);

/// <summary>A field with an aggregation rule: a word, or a map for a rule with parameters.</summary>
internal sealed class AggregationAttribute(string description) : FieldAttribute(description)
{
    protected override Shape? ShapeOf(Type type) => type != typeof(IAggregationRule) ? null : Shape.Form(
        scalar: Shape.Choice<IAggregationRule>(("average", new WeightedAverage()), ("median", new CoordinateMedian())),
        map: Shape.Of<RobustAggregation>().Select(declared => declared.Rule));
}

/// <summary>A Byzantine-resilient aggregation rule.</summary>
[Variants("an aggregation", typeof(TrimmedMeanSection), typeof(KrumSection))]
internal abstract record RobustAggregation(IAggregationRule Rule);

[Section("a trimmed mean")]
internal sealed record TrimmedMeanSection(
    [Field(
        "share of members left out at each end, number by number", Key = "trimmed-mean", Max = "0.49", Unit = "%")]
    double Share)
    : RobustAggregation(new TrimmedMean(Share));

[Section("Krum")]
internal sealed record KrumSection(
    [Field(
        "number of attackers to tolerate, f; a round needs 2 f + 3 members", Min = 0, Max = 10_000)]
    int Krum,
    [Field("number of nearest models that are averaged; 1 is plain Krum", Min = 1, Max = 100_000, Default = 1)]
    int Keep)
    : RobustAggregation(new Krum(Krum, Keep));

/// <summary>The static configuration of the agents of a federated run.</summary>
internal sealed record FederatedPlan : ModelPlan
{
    private const int FractionBits = 24;
    private const int UpdateHead = 72;

    public FederatedPlan(ModelPlan common, FederatedSection options)
        : base(common)
    {
        Options = options;
        Edges = [.. Enumerable.Range(1, options.Edges?.Value.Count ?? 0).Select(e => new AgentId(Server.Index + e))];
    }

    public FederatedSection Options { get; }

    /// <summary>The edge servers, numbered after the cloud; empty without edges.</summary>
    public IReadOnlyList<AgentId> Edges { get; }

    /// <summary>Fixed-point format of masked sums: members' parameters times their images, without overflow for any
    /// number of members.</summary>
    public FixedPoint Fixed => new(FractionBits, StableMath.Pow(2, 62 - FractionBits) / Members.Count, Members.Count);

    /// <summary>Size of a member's update, bytes.</summary>
    public int UpdateBytes => Options.Secure is null
        ? UpdateHead + Options.Compression.Value.BytesOf(Shape.ParameterCount)
        : UpdateHead + (sizeof(ulong) * (Shape.ParameterCount + 1));

    /// <summary>Size of a whole model, bytes.</summary>
    public int ModelBytes => UpdateHead + (sizeof(float) * Shape.ParameterCount);

    /// <summary>How long a server waits for members.</summary>
    public SimDuration Deadline { get; private init; }

    /// <summary>How long the cloud waits for edges.</summary>
    public SimDuration EdgeDeadline { get; private init; }

    public FederatedPlan WithDeadlines(DefaultDeadline usual)
    {
        double growth = Options.Adjust is { Share: > 1 } rule ? StableMath.Pow(rule.Share, rule.AtMost) : 1;
        double asked = ScatterGather.SampleSize(Math.Min(1, Options.Share * growth), Members.Count);
        SimDuration deadline = Options.Round.Deadline
            ?? usual.ForMembers(member => OperationsOf(member, Options.Training), (asked * ModelBytes) + UpdateBytes);
        int rounds = Options.Edges?.Value.Rounds ?? 0;
        return this with
        {
            Deadline = deadline,
            EdgeDeadline = Options.Edges?.Value.Deadline ?? usual.Of(
                rounds * deadline.Seconds, rounds * 2 * asked * Shape.ParameterCount / Options.ServerSpeed,
                (Edges.Count + 1.0) * ModelBytes),
        };
    }

    /// <summary>The initial server of a member: the cloud, or the member's edge.</summary>
    public AgentId ServerOf(int member) => Edges.Count == 0 ? Server : Edges[member % Edges.Count];

    /// <summary>
    /// The members of an edge, in ascending order. Those of failed edges are distributed round-robin.
    /// </summary>
    /// <param name="edge">Number of the edge, from 0.</param>
    /// <param name="lost">The failed edges, in ascending order.</param>
    public IReadOnlyList<AgentId> MembersOf(int edge, IReadOnlyList<int> lost)
    {
        int[] left = [.. Enumerable.Range(0, Edges.Count).Except(lost)];
        int EdgeOf(int member) => lost.Contains(member % Edges.Count)
            ? left[member / Edges.Count % left.Length]
            : member % Edges.Count;
        return [.. Members.Where((_, m) => EdgeOf(m) == edge)];
    }
}
