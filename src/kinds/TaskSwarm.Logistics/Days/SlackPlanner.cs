using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Slack;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Days;

/// <summary>Adds time buffers to the routes that the vehicles negotiated, by a route search that penalises missing
/// slack.</summary>
internal sealed class SlackPlanner : ISlackPlanner
{
    /// <summary>The number of plans built from scratch; the slack search starts from the cheapest of these and the
    /// negotiated plan. A search with slack rarely improves the choice of vehicles, and takes four times as long for
    /// the same effort.</summary>
    private const int FreshStarts = 3;
    private const double FreshEffort = 9000;

    /// <summary>The stages of the search: the price of a minute of missing slack (in mean costs per order), the effort
    /// per order, and the cooling schedule. The price rises gradually, so that routes are rearranged first; a high
    /// price from the start would only add routes.</summary>
    private static readonly (double Price, double Effort, Cooling Cooling)[] Stages =
    [
        (0.03, 5000, new(2, 0.3, 0.5)), (0.2, 5000, new(1.2, 0.1, 0.2)), (2, 1200, new(0.5, 0.05, 0)),
        (1000, 600, new(0.2, 0.02, 0)),
    ];

    private readonly ScenarioReading<LogisticsSections> _scenario;
    private readonly FleetPlan _plan;
    private readonly SlackTerm _slack;
    private readonly RandomStream _random;
    private readonly double _chance;
    private readonly double _costOfOrder;
    private RoutingProblem _problem;

    public SlackPlanner(ScenarioReading<LogisticsSections> scenario, FleetPlan plan, Simulation usual, double chance)
    {
        _scenario = scenario;
        _plan = plan;
        _chance = chance;
        _random = new RandomStream(usual.Seed, FleetAgentIds.DispatcherName, "slack");
        var run = new RunCore(usual, regions: 1);
        while (run.NextEvent.Micros < scenario.Sections.Planning.Micros && run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(run, window);
        }

        VehicleState[] vehicles =
        [
            .. ForkPoint.AgentsOf<VehicleAgent>(run)
                .Zip(plan.Fleet, (agent, van) => new VehicleState(
                    van with { Calendar = agent.Calendar }, Route.StartInDepot(van, 0), [.. agent.Route.Stops], []))
                .Where((_, vehicle) => !plan.Retired.Contains(vehicle)),
        ];
        _problem = new RoutingProblem
        {
            Vehicles = vehicles,
            Requests =
                [.. plan.Requests.Where(order => order.ReleaseMicros == 0 && !plan.Cancelled.Contains(order.Id))],
        };
        Usual = SequentialHost.Run(run);
        _costOfOrder =
            Math.Max(1, Usual.Metrics.Values[CommonMetrics.CostTotal] * PlanTerms.Unit / plan.Requests.Count);
        _slack = new SlackTerm(
            new DelayDistributions(plan, scenario.Sections.Variation, vehicles), chance, plan.Requests.Count);
    }

    public RunResult Usual { get; }

    public IEnumerable<string[]> Plan(IEnumerable<(TaskId Order, double Chance)> missed)
    {
        bool isFirst = !WidenSlack(missed.ToLookup(miss => miss.Order.Number, miss => miss.Chance));
        if (isFirst && _plan is { Kept.IsNone: true, Terms.Balance: 0 })
        {
            RoutingProblem empty = With(_problem.Vehicles.Select(_ => Array.Empty<Stop>()), calendar: null);
            RoutingPlan usual = Search(_problem, PlanTerms.None, 0, default);
            _problem = With(Enumerable.Range(0, FreshStarts)
                .Select(_ => Search(empty, PlanTerms.None, FreshEffort, new(3, 0.1, 0.7)))
                .Where(fresh => fresh.Unplaced.SequenceEqual(usual.Unplaced)).Prepend(usual)
                .MinBy(p => p.Cost)!);
        }

        PlanTerms terms =
            _plan.Terms with { Slack = _slack, MovePrice = _plan.Terms.MovePrice ?? (long)_costOfOrder };
        foreach ((double price, double effort, Cooling cooling) in isFirst ? Stages : Stages[^2..])
        {
            _slack.PriceOfMinute = price * _costOfOrder;
            _problem = With(Search(_problem, terms, effort, cooling));
        }

        IEnumerable<string[]> rows =
            _slack.TimesOf(_problem).SelectMany(route => RowsOf(route.Vehicle.Name, route.Stops));
        return [["vehicle", "what", "order", "departure"], .. rows];
    }

    /// <summary>Runs one route search. <paramref name="effort"/> is per order, and is scaled down for small problems.
    /// </summary>
    private RoutingPlan Search(RoutingProblem problem, PlanTerms terms, double effort, Cooling cooling)
    {
        int count = problem.Requests.Count;
        return new RouteSearch(problem, terms) { Passes = [cooling] }.Run(
            effort * _scenario.Allocation.Options.Effort * count * Math.Clamp(count / 150.0, 0.3, 1), _random);
    }

    private RoutingProblem With(RoutingPlan plan) => With(plan.Routes, plan.Calendar);

    private RoutingProblem With(IEnumerable<IReadOnlyList<Stop>> routes, PlaceCalendar? calendar) => new()
    {
        Vehicles =
        [
            .. _problem.Vehicles.Zip(routes, (own, stops) =>
                own with { Vehicle = own.Vehicle with { Calendar = calendar ?? own.Vehicle.Calendar }, Stops = stops }),
        ],
        Requests = _problem.Requests,
    };

    /// <summary>Increases the slack of orders that were late too often, and of the earlier orders on their routes,
    /// whose delays may be the cause. Returns false if <paramref name="missed"/> is empty.</summary>
    private bool WidenSlack(ILookup<int, double> missed)
    {
        foreach (VehicleState vehicle in _problem.Vehicles)
        {
            double factor = 1;
            foreach (int id in vehicle.Stops.Reverse().Select(stop => stop.Request.Id).Where(id => id >= 0).Distinct())
            {
                double found = Math.Max(0.1, Spread.NormalQuantile(missed[id].DefaultIfEmpty(_chance).Min()));
                factor = Math.Clamp(Spread.NormalQuantile(_chance) / found, factor, 2);
                _slack.Caution[id] *= factor * factor;
            }
        }

        return missed.Count > 0;
    }

    private IEnumerable<string[]> RowsOf(string van, TimedStop[] stops)
    {
        foreach ((Stop stop, long? departure, int breaks) in stops)
        {
            if (departure - _scenario.Sections.Planning.Micros is { } micros)
            {
                yield return [van, "start", "", Invariant($"{(micros + 999_999) / 1_000_000}s")];
            }

            for (int b = 0; b < breaks; b++)
            {
                yield return [van, "break", "", ""];
            }

            if (stop.Kind != StopKind.Reload)
            {
                yield return [van, stop.Kind == StopKind.Pickup ? "pickup" : "delivery", stop.Request.Name, ""];
            }
        }
    }
}
