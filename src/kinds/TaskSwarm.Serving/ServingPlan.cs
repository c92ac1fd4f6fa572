using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Policies;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Routing;
using TaskSwarm.Serving.Sessions;
using static System.FormattableString;

namespace TaskSwarm.Serving;

/// <summary>The fixed facts of a run, which all its agents and readers share.</summary>
/// <param name="Instances">The instances; they have the lowest agent numbers.</param>
/// <param name="Models">The models, which instances name by index.</param>
/// <param name="Streams">The streams, which requests name by index.</param>
/// <param name="Requests">All requests that may be sent, by number; those of a session follow one another.</param>
/// <param name="Routing">The routers, and what they know.</param>
/// <param name="Scaling">When instances on standby load their models; null: never.</param>
/// <param name="Allocation">The strategy and its options.</param>
/// <param name="FirstCalled">How many instances are first called for a request; null: all.</param>
/// <param name="Learning">The training or the policy of learned bids; null with other strategies.</param>
/// <param name="Episodes">When each episode of a training ends; empty in other runs.</param>
/// <param name="TalkTime">The greatest delay of a message.</param>
[Immutable]
internal sealed record ServingPlan(
    IReadOnlyList<InstancePlan> Instances, IReadOnlyList<ModelSection> Models, IReadOnlyList<StreamSection> Streams,
    IReadOnlyList<Request> Requests, RoutingSection Routing, ScalingSection? Scaling, AllocationSettings Allocation,
    int? FirstCalled, LearningPlan? Learning, IReadOnlyList<SimTime> Episodes, SimDuration TalkTime)
{
    /// <summary>The largest fleet in which a router considers all instances for each request.</summary>
    public const int SmallFleet = 32;

    private readonly bool _hasJobs = Requests.Any(request => request.Role is not null);

    /// <summary>The first instance of each sort. Instances of a sort serve requests alike.</summary>
    public IReadOnlyList<InstancePlan> Sorts { get; private init; } = [.. Instances.DistinctBy(SortKey)];

    /// <summary>For each instance, its index in <see cref="Sorts"/>.</summary>
    public IReadOnlyList<int> SortOf { get; private init; } = NumberSorts(Instances);

    /// <summary>The links; known only after the agents are assembled, see <see cref="With"/>.</summary>
    public FleetLinks Links { get; private init; } = null!;

    /// <summary>The graphs of the sessions, by number, except those of independent requests.</summary>
    public required IReadOnlyDictionary<int, SessionGraph> Graphs { get; init; }

    /// <summary>Whether the user's own program bids or awards.</summary>
    public bool HasOutsideRules { get; init; }

    /// <summary>Whether no forecast may stand for the user's decisions: they come from outside the run, or distant
    /// instances would never be asked for theirs.</summary>
    public bool NeedsAllBids { get; init; }

    /// <summary>Tokens that the caches of all instances hold together.</summary>
    public long CacheTokens { get; } = Instances.Sum(i => (long)i.Limits.Blocks * KvCache.BlockTokens);

    /// <summary>The earliest end of the run: a training goes on until the learner has made its last update.</summary>
    public SimTime EarliestEnd => Episodes.Count == 0 ? SimTime.Zero : Episodes[^1] + Learning!.Closing;

    /// <summary>The longest context that an instance can hold, tokens.</summary>
    public int LongestContext => Sorts.Max(i => i.Context);

    public IReadOnlyList<AgentId> Members { get; } = [.. Instances.Select((_, i) => new AgentId(i))];

    /// <summary>The routers, which come after the instances.</summary>
    public IReadOnlyList<AgentId> Routers =>
        [.. Enumerable.Range(Instances.Count, Routing.Routers).Select(i => new AgentId(i))];

    /// <summary>Whether instances bid for requests; otherwise routers decide by what they last heard.</summary>
    public bool IsByBids => Allocation.Strategy.Family == StrategyFamily.ContractNet;

    /// <summary>Whether engines admit requests by their <see cref="SessionTargets"/>, not as they come.</summary>
    public bool RanksCalls => IsByBids && _hasJobs;

    /// <summary>Whether a strategy plans batches of requests, not each by itself.</summary>
    public bool PlansBatches => !IsByBids && !RoutingRule.All.Contains(Allocation.Strategy);

    /// <summary>Whether routers consider only a few instances for each request.</summary>
    public bool UsesIndex => IsByBids ? FirstCalled is not null : Instances.Count > SmallFleet && !PlansBatches;

    /// <summary>Whether instances bid, and routers can tell from load reports what they would bid.</summary>
    public bool PredictsBids => IsByBids && Learning is null && !NeedsAllBids;

    /// <summary>Whether some instances are not called, since every request would wait for their bids.</summary>
    public bool SkipsDistant => PredictsBids && Links.HasDistant;

    /// <summary>Whether instances report their loads even while they are idle.</summary>
    public bool NeedsReports => !IsByBids || UsesIndex || SkipsDistant || Scaling is not null;

    private bool IsCascade => Allocation.Strategy.Name == RoutingRule.Cascade;

    /// <summary>The plan on a network. Instances with different links are of different sorts.</summary>
    public ServingPlan With(FleetLinks links)
    {
        InstancePlan[] placed = [.. Instances.Select((instance, i) => instance with { Site = links.SiteOf(i) })];
        return this with
        {
            Links = links,
            Instances = placed,
            Sorts = [.. placed.DistinctBy(SortKey)],
            SortOf = NumberSorts(placed),
        };
    }

    /// <summary>The longest context that an instance of a model can hold, tokens.</summary>
    public int LongestContextOf(int model) => Sorts.Where(i => i.Model == model).Max(i => i.Context);

    public SessionGraph GraphOf(int session) => Graphs.GetValueOrDefault(session, SessionGraph.OfOneCall);

    public StreamSection StreamOf(Request request) => Streams[request.Stream];

    /// <summary>The requests that arrive whatever the routers do: not the later turns of conversations, which wait for
    /// an answer, nor the calls of jobs.</summary>
    public IEnumerable<Request> ArrivingBefore(SimTime end) =>
        SessionsBefore(end).Where(first => first.IsUnconditional);

    /// <summary>The first request of each session that arrives before an instant.</summary>
    public IEnumerable<Request> SessionsBefore(SimTime end) =>
        Requests.Where(request => request.Place == 0 && request.Arrival < end);

    /// <summary>The most that the answer to a request may cost by itself, in US dollars per 1,000.</summary>
    public double? BudgetOf(Request request) => request.Role is null ? StreamOf(request).Budget : null;

    /// <summary>The most that all calls of a request's job may cost, in US dollars per 1,000.</summary>
    public double? SessionBudgetOf(Request request) => request.Role is null ? null : StreamOf(request).Budget;

    public PriceSection PriceOf(InstancePlan instance) => Models[instance.Model].Price;

    public string NameOf(Request request) =>
        request.Role?.Name ?? Invariant($"{StreamOf(request).Name}-{request.Number + 1}");

    /// <summary>Share of right answers of a model to such requests.</summary>
    public double QualityOf(int model, Request request) => Models[model].QualityOf(TaskOf(request));

    /// <summary>Whether a model has the quality that a request requires.</summary>
    public bool ReachesQuality(int model, Request request) =>
        Models[model].Reaches(StreamOf(request).Quality.Value, TaskOf(request));

    /// <summary>Whether a model has the required quality, or no better one could take the request, for the expected
    /// tokens of <paramref name="output"/>.</summary>
    public bool IsGoodEnough(int model, Request request, double output) =>
        ReachesQuality(model, request) || !Sorts.Any(
            sort => QualityOf(sort.Model, request) > QualityOf(model, request) && Fits(sort, request, output));

    /// <summary>Whether a request can be served by an instance, and within its budget.</summary>
    public bool Fits(InstancePlan instance, Request request, double output) => instance.CanServe(request)
        && !(PriceOf(instance).OfThousand(request.Prompt, 0, output) > BudgetOf(request));

    /// <summary>
    /// Whether a model answers a request rightly. Some requests are as hard for all models: if all erred independently,
    /// one of them would be right nearly always, which measurements refute (RouterBench, arXiv 2403.12031).
    /// </summary>
    public bool IsRight(int model, Request request)
    {
        bool isSameForAll = Draw(request, 0) < Routing.Correlation;
        return Draw(request, isSameForAll ? 1 : 2 + (ulong)model) < QualityOf(model, request);
    }

    /// <summary>Whether the fleet has a dearer model to answer a request again: only in a cascade.</summary>
    public bool CanEscalate(int model, Request request) =>
        IsCascade && Sorts.Any(sort => IsDearer(sort, model) && request.Allows(sort.Model));

    public bool IsDearer(InstancePlan instance, int model) => PriceOf(instance).Level > Models[model].Price.Level;

    /// <summary>Whether the judge of a cascade accepts an answer; it errs independently for each model.</summary>
    public bool IsAccepted(int model, Request request) =>
        IsRight(model, request) == Draw(request, 1_000_000 + (ulong)model) < Routing.JudgeAccuracy;

    /// <summary>
    /// What it costs to give a request to an instance, in US dollars for a thousand such requests: its price, what
    /// wrong answers lose, and what delay loses, in proportion to the shares of the service level that are expected to
    /// be used up, its own and those of the requests that it slows down. Without the latter, the fastest instances
    /// would take requests until they are as slow as the others.
    /// </summary>
    public double CostOf(InstancePlan instance, Request request, LatencyEstimate expected, int cached, double output)
    {
        StreamSection stream = StreamOf(request);
        double perToken = expected.PerToken + expected.Imposed;
        double used = (expected.FirstToken / stream.FirstToken.Seconds) + (perToken / stream.PerToken.Seconds);
        return PriceOf(instance).OfThousand(request.Prompt, cached, output)
            + (stream.Worth * (1 - QualityOf(instance.Model, request))) + (stream.Late * used);
    }

    private string? TaskOf(Request request) => request.Role?.Task ?? StreamOf(request).Task?.Value;

    private static (int, StepConstants, EngineLimits, int) SortKey(InstancePlan i) =>
        (i.Model, i.Constants, i.Limits, i.Site);

    private static int[] NumberSorts(IReadOnlyList<InstancePlan> instances)
    {
        var numbers = instances.Select(SortKey).Distinct().Index().ToDictionary(sort => sort.Item, sort => sort.Index);
        return [.. instances.Select(instance => numbers[SortKey(instance)])];
    }

    private static double Draw(Request request, ulong purpose) =>
        (StableHash.Mix(StableHash.Combine(request.AnswerSeed, purpose)) >> 11) * (1.0 / (1UL << 53));
}
