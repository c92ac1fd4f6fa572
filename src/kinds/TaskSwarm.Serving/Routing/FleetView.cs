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
    /// <summary>Intervals without a report after which an instance gets no request without a bid.</summary>
    private const int MissedReports = 3;

    private readonly List<KnownInstance> _known =
    [
        .. plan.Instances.Select(
            i => new KnownInstance { Model = i.IsStandby ? ModelState.Unloaded : ModelState.Ready }),
    ];

    private readonly AgentId _self = new(plan.Instances.Count + router);
    private readonly SortedDictionary<int, double> _dearerThan = [];

    /// <summary>For each open call of a job with a budget, the models that it can afford.</summary>
    private readonly SortedDictionary<int, List<int>> _affordable = [];

    /// <summary>For each request with an open call or a pending move, the instance that is expected to get it.
    /// </summary>
    private readonly SortedDictionary<int, int> _favourites = [];

    [Transient]
    private ReadyInstances[]? _ready;

    /// <summary>The order of preference among equal instances, from 0. Each router begins with another one, so that
    /// routers that decide at the same instant choose different instances.</summary>
    public int TurnOf(int instance) =>
        (int)((instance + _known.Count - ((long)router * _known.Count / plan.Routing.Routers)) % _known.Count);

    public void OnReport(AgentId instance, LoadReport report, double speed)
    {
        KnownInstance known = _known[instance.Index];
        if (report.Load.Outstanding > 0 || report.Model == ModelState.Loading)
        {
            NoteUse(instance, report.SentAt);
        }

        known.Model = report.Model;
        known.Load = report.Load;
        known.Speed = speed;
        known.SentAt = report.SentAt;
        SimDuration way = plan.Links.LongestDelayOf(_self, instance.Index);
        known.Since.RemoveAll(award => award.At + way <= report.SentAt);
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

    /// <summary>Allows the cheaper models for a request again.</summary>
    public void EndEscalation(int request) => _dearerThan.Remove(request);

    /// <summary>Excludes all but some models for a request, whose job cannot afford the others.</summary>
    public void Restrict(int request, IEnumerable<int> models) => _affordable[request] = [.. models];

    /// <summary>Whether a request allows a model, and can afford it.</summary>
    public bool Admits(Request request, int model) =>
        request.Allows(model) && _affordable.GetValueOrDefault(request.Number)?.Contains(model) != false;

    /// <summary>Forgets a request that is closed.</summary>
    public void Forget(int request)
    {
        _dearerThan.Remove(request);
        _affordable.Remove(request);
    }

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

    /// <summary>The cost and the latency of a request on an instance under a load. The output and the cached part of
    /// the prompt are in tokens.</summary>
    public (double Cost, LatencyEstimate Latency) Estimate(
        int instance, EngineLoad load, Request request, double output, int cached = 0)
    {
        InstancePlan its = plan.Instances[instance];
        LatencyEstimate expected = its.Expect(load, request.Prompt, cached, output)
            .Adjusted(_known[instance].Speed, DelayTo(instance, request));
        double cost = plan.Allocation.Strategy.Name is RoutingRule.Cheapest or RoutingRule.Cascade
            ? plan.PriceOf(its).OfThousand(request.Prompt, cached, output)
            : plan.CostOf(its, request, expected, cached, output);
        return (cost, expected);
    }

    /// <summary>The seconds for which a request stays in an instance that always has some like it.</summary>
    public double LatencyAt(int instance, double requests, int prompt, double output)
    {
        int others = Math.Max(0, (int)Math.Round(requests) - 1);
        LatencyEstimate expected = plan.Instances[instance]
            .Expect(new EngineLoad(others, 0, (long)others * prompt, 0), prompt, cached: 0, output)
            .Adjusted(_known[instance].Speed, delay: 0);
        return expected.FirstToken + (expected.PerToken * output);
    }

    /// <summary>The seconds that a request takes to an instance.</summary>
    public double DelayTo(int instance, Request request) => plan.Links.DelayOf(_self, instance, request.Prompt);

    /// <summary>Whether an instance gets no calls, since its load report stands for its bid.</summary>
    public bool IsDistant(int instance) => plan.SkipsDistant && plan.Links.IsDistant(_self, instance);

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

    /// <summary>What the bid of an instance would have been higher by, had it known of the prompts that were awarded
    /// to it since. The other routers are taken to have awarded it as many.</summary>
    public double Surcharge(SimTime now, int instance, Request request, double expectedOutput, IEnumerable<int> prompts)
    {
        EngineLoad before = prompts.Aggregate(LoadOf(instance, now), static (sum, prompt) => sum.Without(prompt));
        EngineLoad after = prompts.Aggregate(before, (sum, prompt) => sum.With(prompt, plan.Routing.Routers));
        return Estimate(instance, after, request, expectedOutput).Cost
            - Estimate(instance, before, request, expectedOutput).Cost;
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

    public bool IsReady(int instance) => _known[instance].Model == ModelState.Ready;

    /// <summary>Whether an instance has missed several reports. It may have crashed, and would look ever less loaded.
    /// </summary>
    public bool IsOverdue(int instance, SimTime now)
    {
        KnownInstance known = _known[instance];
        bool isReporting = plan.NeedsReports || known.Load.Outstanding > 0;
        if (!isReporting && known.Since.Count == 0)
        {
            return false;
        }

        SimTime since = isReporting ? known.SentAt : known.Since[0].At;
        return now - since > (plan.Routing.Reports * MissedReports) + (plan.Links.LongestDelayOf(_self, instance) * 2);
    }

    /// <inheritdoc cref="KnownInstance.LoadAt"/>
    public EngineLoad LoadOf(int instance, SimTime now) =>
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
    private bool IsAllowed(InstancePlan its, Request request, double output) =>
        plan.Fits(its, request, output) && Admits(request, its.Model) && plan.IsGoodEnough(its.Model, request, output)
        && plan.PriceOf(its).Level > _dearerThan.GetValueOrDefault(request.Number, -1);

    /// <summary>The cost of a request on an instance, and its expected latency in microseconds: infinite if the
    /// strategy does not allow the pair.</summary>
    private (double Cost, double Micros) Expect(int instance, EngineLoad load, Request request, double output)
    {
        (double cost, LatencyEstimate expected) = Estimate(instance, load, request, output);
        return (
            cost,
            IsAllowed(plan.Instances[instance], request, output)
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

    /// <summary>The factor on its usual speed in that report.</summary>
    public double Speed { get; set; } = 1;

    /// <summary>When that report was sent.</summary>
    public SimTime SentAt { get; set; }

    public SimTime UsedAt { get; set; }

    /// <summary>Requests sent since: when, and tokens of the prompt.</summary>
    public List<(SimTime At, int Prompt)> Since { get; } = [];

    /// <summary>The load by the last report and the requests sent since, without the prompts that may be computed by
    /// now, at <paramref name="compute"/> microseconds a token.</summary>
    public EngineLoad LoadAt(SimTime now, double compute)
    {
        double perMicro = Speed / Math.Max(1e-9, compute);
        EngineLoad load = Load;
        double left = Load.PromptTokens;
        SimTime at = SentAt;
        foreach ((SimTime awarded, int prompt) in Since)
        {
            var next = SimTime.Max(at, awarded);
            left = Math.Max(0, left - ((next - at).Micros * perMicro)) + prompt;
            load = load.With(prompt);
            at = next;
        }

        return load with { PromptTokens = (long)Math.Max(0, left - ((now - at).Micros * perMicro)) };
    }
}
