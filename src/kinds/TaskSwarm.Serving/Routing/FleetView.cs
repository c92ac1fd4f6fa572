using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Agents;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Routing;

/// <summary>
/// What a router knows of the instances: their last reports, and the requests that it has sent since. Other routers'
/// requests show only in the next report.
/// </summary>
internal sealed class FleetView(ServingPlan plan, int router)
{
    private readonly List<KnownInstance> _known =
    [
        .. plan.Instances.Select(
            i => new KnownInstance { Model = i.IsStandby ? ModelState.Unloaded : ModelState.Ready }),
    ];

    private readonly SortedDictionary<int, double> _dearerThan = [];

    /// <summary>For each request with an open call to a shortlist, the instance that is expected to win it.</summary>
    private readonly SortedDictionary<int, int> _favourites = [];

    [Transient]
    private ReadyInstances[]? _ready;

    /// <summary>The order of preference among equal instances, from 0. Each router begins with another one, so that
    /// routers that decide at the same instant choose different instances.</summary>
    public int TurnOf(int instance) =>
        (int)((instance + _known.Count - ((long)router * _known.Count / plan.Routing.Routers)) % _known.Count);

    public void OnReport(AgentId instance, LoadReport report)
    {
        KnownInstance known = _known[instance.Index];
        if (report.Load.Outstanding > 0 || report.Model == ModelState.Loading)
        {
            NoteUse(instance, report.SentAt);
        }

        known.Model = report.Model;
        known.Load = report.Load;
        known.SentAt = report.SentAt;
        known.Since.RemoveAll(award => award.At + plan.TalkTime <= report.SentAt);
        Update(instance.Index);
    }

    /// <summary>Takes note of an award, which the next report may not show yet.</summary>
    public void NoteAward(SimTime now, AgentId instance, Request request)
    {
        _known[instance.Index].Since.Add((now, request.Prompt));
        Update(instance.Index);
    }

    /// <summary>Counts a request for the instance that is expected to win it, so that the next calls of a burst go to
    /// others.</summary>
    public void NoteCall(SimTime now, int favourite, Request request)
    {
        EndCall(request);
        _favourites[request.Number] = favourite;
        NoteAward(now, new AgentId(favourite), request);
    }

    /// <summary>Takes back what <see cref="NoteCall"/> has counted; returns the favourite, -1 for none.</summary>
    public int EndCall(Request request)
    {
        if (!_favourites.Remove(request.Number, out int favourite))
        {
            return -1;
        }

        List<(SimTime At, int Prompt)> since = _known[favourite].Since;
        if (since.FindIndex(award => award.Prompt == request.Prompt) is >= 0 and int counted)
        {
            since.RemoveAt(counted);
            Update(favourite);
        }

        return favourite;
    }

    /// <summary>Takes note of an instance that has returned or lost a request: it has no model, until it reports one.
    /// </summary>
    public void NoteFailure(AgentId instance) => NoteOrder(instance.Index, ModelState.Unloaded);

    /// <summary>Excludes models that are not dearer than the one whose answer was doubtful.</summary>
    public void Escalate(int request, AgentId holder) =>
        _dearerThan[request] = plan.PriceOf(plan.Instances[holder.Index]).Level;

    public bool IsEscalated(int request) => _dearerThan.ContainsKey(request);

    /// <summary>Allows all models for a request again.</summary>
    public void Forget(int request) => _dearerThan.Remove(request);

    /// <summary>The ready instances that may answer a request, by sort; no sort is empty.</summary>
    public List<ReadyInstances> SortsFor(Request request, double expectedOutput)
    {
        if (_ready is null)
        {
            _ready = [.. plan.Sorts.Select(_ => new ReadyInstances(TurnOf))];
            for (int instance = 0; instance < _known.Count; instance++)
            {
                Update(instance);
            }
        }

        return [.. _ready.Where(sort => sort.Count > 0 && IsAllowed(plan.Instances[sort[0]], request, expectedOutput))];
    }

    /// <summary>What an instance is expected to bid for a request of which it has nothing in its cache.</summary>
    public double CostOf(SimTime now, int instance, Request request, double expectedOutput) =>
        Expect(instance, LoadOf(instance, now), request, expectedOutput).Cost;

    /// <summary>
    /// The allocation problem of some requests: the agents are the candidates that have a model. For batches,
    /// the budget of an instance is the time for computing prompts that its service level leaves it, so that requests
    /// wait at the router, where they can still go elsewhere.
    /// </summary>
    /// <param name="now">The time.</param>
    /// <param name="requests">The requests.</param>
    /// <param name="expectedOutput">Expected tokens of output of a request.</param>
    /// <param name="candidates">Instances that are believed to be up.</param>
    public AllocationProblem ProblemOf(
        SimTime now, IReadOnlyList<Request> requests, Func<Request, double> expectedOutput, IEnumerable<int> candidates)
    {
        int[] able = [.. candidates.Where(IsReady).OrderBy(TurnOf)];
        EngineLoad[] loads = [.. able.Select(i => LoadOf(i, now))];
        bool isBatch = plan.PlansBatches;
        (double Cost, double Micros)[][] expected =
            [.. able.Select((i, a) => requests.Select(r => Expect(i, loads[a], r, expectedOutput(r))).ToArray())];

        double Computing(int a, long prompts) => prompts * plan.Instances[able[a]].Constants.Compute / 1e6;
        double level = requests.Min(r => plan.StreamOf(r).FirstToken.Seconds);
        return new AllocationProblem
        {
            Now = now,
            Agents =
            [
                .. able.Select((i, a) => new AllocationAgent(new AgentId(i), plan.Instances[i].Name)
                {
                    FreeFrom = isBatch ? [] : new SimTime[loads[a].Outstanding],
                    Budget = !isBatch
                        ? double.PositiveInfinity
                        : Math.Max(
                            level - Computing(a, loads[a].PromptTokens),
                            loads[a].Outstanding == 0 ? Computing(a, requests.Max(r => r.Prompt)) : 0),
                }),
            ],
            Tasks = [.. requests.Select(r => new AllocationTask(new TaskId(r.Number), plan.NameOf(r)))],
            Cost = PairTable.Of(able.Length, requests.Count, (a, t) => expected[a][t].Cost),
            Duration = PairTable.Of(able.Length, requests.Count, (a, t) => expected[a][t].Micros),
            Need = isBatch
                ? PairTable.Of(able.Length, requests.Count, (a, t) => Computing(a, requests[t].Prompt))
                : PairTable.Same(0),
            Objective = AllocationObjective.ForCost,
        };
    }

    /// <summary>What the bid of an instance would have been higher by, had it known of some more prompts.</summary>
    public double Surcharge(SimTime now, int instance, Request request, double expectedOutput, IEnumerable<int> prompts)
    {
        EngineLoad load = LoadOf(instance, now);
        EngineLoad more = prompts.Aggregate(load, static (sum, prompt) => sum.With(prompt));
        return Expect(instance, more, request, expectedOutput).Cost
            - Expect(instance, load, request, expectedOutput).Cost;
    }

    /// <summary>What an instance does with its model, as it has reported or was ordered since.</summary>
    public ModelState ModelOf(int instance) => _known[instance].Model;

    /// <summary>The requests that an instance had not served at its last report.</summary>
    public int OutstandingOf(int instance) => _known[instance].Load.Outstanding;

    /// <summary>When an instance was last known to serve a request or to load its model.</summary>
    public SimTime UsedAt(int instance) => _known[instance].UsedAt;

    public void NoteUse(AgentId instance, SimTime at) =>
        _known[instance.Index].UsedAt = SimTime.Max(UsedAt(instance.Index), at);

    /// <summary>Takes note of an order to load or to give up the model.</summary>
    public void NoteOrder(int instance, ModelState state)
    {
        _known[instance].Model = state;
        Update(instance);
    }

    /// <summary>The sorts of instance that may answer a request once they have their models, ascending.</summary>
    public int[] AllowedSorts(Request request, double expectedOutput) =>
        [.. plan.Sorts.Index().Where(sort => IsAllowed(sort.Item, request, expectedOutput)).Select(sort => sort.Index)];

    /// <summary>Whether an instance may answer a request as soon as it is up and has its model.</summary>
    public bool MayAnswer(int instance, Request request, double expectedOutput) =>
        (!plan.Instances[instance].IsStandby || plan.Scaling is not null)
        && IsAllowed(plan.Instances[instance], request, expectedOutput);

    private bool IsReady(int instance) => _known[instance].Model == ModelState.Ready;

    private EngineLoad LoadOf(int instance, SimTime now) =>
        _known[instance].LoadAt(now, plan.Instances[instance].Constants.Compute);

    /// <summary>Keeps the index up to date, once there is one.</summary>
    private void Update(int instance)
    {
        ReadyInstances? sort = _ready?[plan.SortOf[instance]];
        if (IsReady(instance))
        {
            sort?.Set(instance, _known[instance].Load.Outstanding + _known[instance].Since.Count);
        }
        else
        {
            sort?.Remove(instance);
        }
    }

    /// <summary>Whether the strategy allows a request on an instance; the same for all instances of a sort.</summary>
    private bool IsAllowed(InstancePlan its, Request request, double output)
    {
        double price = plan.PriceOf(its).OfThousand(request.Prompt, 0, output);
        return its.CanHold(request) && !(price > plan.StreamOf(request).Budget)
            && (plan.Allocation.Strategy.Name != RoutingRule.Cheapest || plan.IsGoodEnough(its.Model, request))
            && plan.PriceOf(its).Level > _dearerThan.GetValueOrDefault(request.Number, -1);
    }

    /// <summary>The cost of a request on an instance, and its expected latency in microseconds: infinite if the
    /// strategy does not allow the pair.</summary>
    private (double Cost, double Micros) Expect(int instance, EngineLoad load, Request request, double output)
    {
        InstancePlan its = plan.Instances[instance];
        double price = plan.PriceOf(its).OfThousand(request.Prompt, 0, output);
        LatencyEstimate expected = its.Expect(load, request.Prompt, 0, output);
        bool isPriceOnly = plan.Allocation.Strategy.Name is RoutingRule.Cheapest or RoutingRule.Cascade;
        return (
            isPriceOnly ? price : plan.CostOf(its, request, expected, 0, output),
            IsAllowed(its, request, output)
                ? Math.Round((expected.FirstToken + (expected.PerToken * output)) * 1e6)
                : double.PositiveInfinity);
    }
}

internal sealed class KnownInstance
{
    /// <summary>As it has reported, or was ordered since.</summary>
    public ModelState Model { get; set; }

    /// <summary>The load in its last report.</summary>
    public EngineLoad Load { get; set; }

    /// <summary>When that report was sent.</summary>
    public SimTime SentAt { get; set; }

    public SimTime UsedAt { get; set; }

    /// <summary>Requests sent since: when, and tokens of the prompt.</summary>
    public List<(SimTime At, int Prompt)> Since { get; } = [];

    /// <summary>The load by the last report and the requests sent since, without the prompts that may be computed by
    /// now, at <paramref name="compute"/> microseconds a token.</summary>
    public EngineLoad LoadAt(SimTime now, double compute)
    {
        EngineLoad load = Since.Aggregate(Load, static (load, award) => load.With(award.Prompt));
        double computed = (now - SentAt).Micros / Math.Max(1e-9, compute);
        return load with { PromptTokens = (long)Math.Max(0, load.PromptTokens - computed) };
    }
}
