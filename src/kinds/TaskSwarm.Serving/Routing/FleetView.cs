using TaskSwarm.Serving.Agents;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Routing;

/// <summary>
/// What a router knows of the instances: their last reports, and the requests that it has sent since. Other routers'
/// requests show only in the next report.
/// </summary>
internal sealed class FleetView(ServingPlan plan)
{
    private readonly List<KnownInstance> _known =
    [
        .. plan.Instances.Select(
            i => new KnownInstance { Model = i.IsStandby ? ModelState.Unloaded : ModelState.Ready }),
    ];

    private readonly SortedDictionary<int, double> _dearerThan = [];

    [Transient]
    private ReadyInstances[]? _ready;

    public void OnReport(AgentId instance, LoadReport report)
    {
        KnownInstance known = _known[instance.Index];
        (known.Model, known.Load, known.SentAt) = (report.Model, report.Load, report.SentAt);
        known.Since.RemoveAll(award => award.At + plan.TalkTime <= report.SentAt);
        Update(instance.Index);
    }

    /// <summary>Takes note of an award, which the next report may not show yet.</summary>
    public void NoteAward(SimTime now, AgentId instance, Request request)
    {
        _known[instance.Index].Since.Add((now, request.Prompt));
        Update(instance.Index);
    }

    /// <summary>Takes note of an instance that has returned or lost a request: it has no model, until it reports one.
    /// </summary>
    public void NoteFailure(AgentId instance)
    {
        _known[instance.Index].Model = ModelState.Unloaded;
        Update(instance.Index);
    }

    /// <summary>Excludes models that are not dearer than the one whose answer was doubtful.</summary>
    public void Escalate(int request, AgentId holder) => _dearerThan[request] = LevelOf(holder.Index);

    /// <summary>Forgets a request that is closed.</summary>
    public void Forget(int request) => _dearerThan.Remove(request);

    /// <summary>The ready instances that may answer a request, by sort; no sort is empty.</summary>
    public List<ReadyInstances> SortsFor(Request request, double expectedOutput)
    {
        if (_ready is null)
        {
            _ready = [.. plan.Sorts.Select(_ => new ReadyInstances())];
            for (int instance = 0; instance < _known.Count; instance++)
            {
                Update(instance);
            }
        }

        return [.. _ready.Where(sort => sort.Count > 0 && IsAllowed(sort[0], request, expectedOutput))];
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
    /// <param name="candidates">Instances that are believed to be up, in ascending order.</param>
    public AllocationProblem ProblemOf(
        SimTime now, IReadOnlyList<Request> requests, Func<Request, double> expectedOutput, IEnumerable<int> candidates)
    {
        int[] able = [.. candidates.Where(IsReady)];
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

    /// <summary>Has an instance on standby load its model, or give it up, by the number of open requests for each
    /// instance.</summary>
    public void Scale(AgentContext context, int open, Func<AgentId, bool> isUp)
    {
        int[] up = [.. Enumerable.Range(0, _known.Count).Where(i => isUp(new AgentId(i)))];
        int[] standby = [.. up.Where(i => plan.Instances[i].IsStandby)];
        int count = up.Count(i => _known[i].Model is ModelState.Ready or ModelState.Loading);
        if (open > plan.Scaling!.Above * count)
        {
            // One that still drains is there at once.
            int[] free = [.. standby.Where(i => _known[i].Model is ModelState.Unloaded or ModelState.Draining)];
            Order(free.OrderBy(i => _known[i].Model == ModelState.Draining ? 0 : 1), ModelState.Loading);
        }
        else if (count > 1 && open < plan.Scaling.Below * count && open <= plan.Scaling.Above * (count - 1))
        {
            Order(standby.Where(IsReady).OrderBy(i => _known[i].Load.Outstanding), ModelState.Draining);
        }

        void Order(IEnumerable<int> instances, ModelState state)
        {
            foreach (int instance in instances.Take(1))
            {
                _known[instance].Model = state;
                Update(instance);
                context.Send(new AgentId(instance), new ScaleOrder(Loads: state == ModelState.Loading));
            }
        }
    }

    /// <summary>Whether an instance may answer a request as soon as it is up and has its model.</summary>
    public bool MayAnswer(int instance, Request request, double expectedOutput) =>
        (!plan.Instances[instance].IsStandby || plan.Scaling is not null)
        && IsAllowed(instance, request, expectedOutput);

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
    private bool IsAllowed(int instance, Request request, double output)
    {
        InstancePlan its = plan.Instances[instance];
        double price = plan.PriceOf(its).OfThousand(request.Prompt, 0, output);
        return its.CanHold(request) && !(price > plan.StreamOf(request).Budget)
            && (plan.Allocation.Strategy.Name != RoutingRule.Cheapest || plan.IsGoodEnough(its.Model, request))
            && LevelOf(instance) > _dearerThan.GetValueOrDefault(request.Number, -1);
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
            IsAllowed(instance, request, output)
                ? Math.Round((expected.FirstToken + (expected.PerToken * output)) * 1e6)
                : double.PositiveInfinity);
    }

    private double LevelOf(int instance) => plan.PriceOf(plan.Instances[instance]).Level;
}

internal sealed class KnownInstance
{
    /// <summary>As it has reported, or was ordered since.</summary>
    public ModelState Model { get; set; }

    /// <summary>The load in its last report.</summary>
    public EngineLoad Load { get; set; }

    /// <summary>When that report was sent.</summary>
    public SimTime SentAt { get; set; }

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
