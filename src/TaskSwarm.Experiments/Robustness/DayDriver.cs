using TaskSwarm.Experiments.Fleets;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Experiments.Robustness;

/// <summary>The days of one trial, by their seeds.</summary>
internal sealed record DayRange(int First, int Count);

/// <summary>What the report of <c>robustness</c> needs beside its trials, whose scenarios are those of its plans.
/// </summary>
/// <param name="Plans">For each plan, the arguments that give it alone the same days; its name is the first.</param>
/// <param name="ShowsAll">Whether all stops are listed.</param>
internal sealed record RobustnessOrder(IReadOnlyList<string[]> Plans, bool ShowsAll);

/// <summary>What became of a plan on a day. Stops are numbered as in <see cref="DayDriver.Stops"/>.</summary>
/// <param name="Day">Its seed.</param>
/// <param name="Cost">In the scenario's unit.</param>
/// <param name="Overtime">Minutes beyond shifts or longest duties, of all vehicles.</param>
/// <param name="LateBreaks">The number of breaks that began after their window.</param>
/// <param name="Begins">The second of the run in which each stop's service began; -1 if it was not served.</param>
/// <param name="Missed">The stops that were late or not served.</param>
/// <param name="Setbacks">One for each vehicle with a late stop.</param>
internal sealed record DayOutcome(
    int Day, double Cost, double Overtime, int LateBreaks, int[] Begins, int[] Missed, Setback[] Setbacks);

/// <summary>The first stop of a vehicle that missed the window in which it was planned, the largest part of its delay,
/// and how many stops were late from there on.</summary>
internal sealed record Setback(int Stop, DelayCause Cause, int Late);

/// <summary>Drives a plan through days. Each is an ordinary run without a store, so any can be repeated in full.
/// </summary>
internal sealed class DayDriver
{
    private readonly IVaryingDays _days;
    private readonly Dictionary<string, VehicleSpec> _fleet;
    private readonly Dictionary<(TaskId, RouteStopKind), (int Number, Passage Planned)> _stops = [];

    public DayDriver(Simulation simulation)
    {
        _days = simulation.Days!;
        _fleet = simulation.Days!.Fleet.ToDictionary(van => van.Name);
        (Calm, Planned) = Run(simulation, keepsReaders: true);
        foreach (Passage passage in Planned.Tours.GroupBy(tour => tour.Vehicle).SelectMany(PassagesOf))
        {
            _stops.TryAdd(passage.Key, (_stops.Count, passage));
        }

        Stops = [.. _stops.Values.OrderBy(stop => stop.Number).Select(stop => stop.Planned.Stop)];
    }

    /// <summary>The run in which all goes as planned.</summary>
    public RunResult Calm { get; }

    public DrivenRoutes Planned { get; }

    public double CostOfUnserved => Calm.Metrics.Values.GetValueOrDefault(SampledDays.CostOfUnserved);

    /// <summary>The planned stops at customers.</summary>
    public IReadOnlyList<RouteStop> Stops { get; }

    /// <summary>Makes a run, and reads its routes.</summary>
    public static (RunResult Result, DrivenRoutes Routes) Run(Simulation simulation, bool keepsReaders)
    {
        var tap = new RouteTap(simulation.CreateReaders().OfType<IRouteSource>().First().NewRouteReader());
        if (!keepsReaders)
        {
            simulation = simulation with
            {
                CreateReaders = () => [],
                CreateMonitors = () => [],
                CreateAudits = () => [],
            };
        }

        RunResult result = SequentialHost.Run(new RunCore(simulation, regions: 1) { Observer = tap });
        return result.Failure is { } failure
            ? throw new InvalidOperationException($"{failure}")
            : (result, tap.Reader.Routes);
    }

    /// <summary>The cost of a day: its tours and lateness, the vehicles' daily costs, and the orders that the plan
    /// leaves unserved.</summary>
    public double CostOf(DrivenRoutes routes) => routes.Tours.Sum(tour => tour.Cost) + routes.CostOfLateness
        + Calm.Metrics.Values.GetValueOrDefault(SampledDays.DailyCost) + CostOfUnserved;

    public DayOutcome Drive(int day)
    {
        DrivenRoutes routes = Run(_days.On(day), keepsReaders: false).Routes;
        int[] begins = [.. Stops.Select(_ => -1)];
        HashSet<int> punctual = [];
        List<Setback> setbacks = [];
        long overtime = 0;
        int lateBreaks = 0;
        ILookup<DelayCause, string> mishaps = _days.MishapsOn(day);
        foreach (IGrouping<string, DrivenTour> tours in routes.Tours.GroupBy(tour => tour.Vehicle))
        {
            Passage[] passages = [.. PassagesOf(tours).Where(passage => _stops.ContainsKey(passage.Key))];
            foreach (Passage passage in passages)
            {
                int number = _stops[passage.Key].Number;
                begins[number] = (int)Math.Round(passage.Stop.Began.Seconds);
                _ = passage.IsLate || punctual.Add(number);
            }

            VehicleSpec van = _fleet[tours.Key];
            RouteStop[] all = [.. tours.SelectMany(tour => tour.Stops)];
            long left = all.TakeWhile(stop => stop is { Order: null, Metres: 0 }).Last().Served.Micros;
            long limit = Math.Min(van.Shift.Due, left + (van.Duty?.MaxDutyMicros ?? DutyRules.Unlimited));
            overtime += Math.Max(0, all[^1].Served.Micros - limit);
            lateBreaks += van.Duty is not { Breaks: { } breaks, BreakAfter: null } ? 0 : all.Count(stop =>
                stop is { Kind: RouteStopKind.Break, Began.Micros: var at }
                && !breaks.Any(rest => rest.Window.Ready < stop.Served.Micros && at <= rest.Window.Due));
            if (passages.Any(passage => passage.IsLate))
            {
                setbacks.Add(SetbackOf(van, passages, mishaps));
            }
        }

        return new DayOutcome(
            day, CostOf(routes), overtime / 60e6, lateBreaks, begins,
            [.. Enumerable.Range(0, Stops.Count).Except(punctual)], [.. setbacks]);
    }

    private static IEnumerable<Passage> PassagesOf(IEnumerable<DrivenTour> tours)
    {
        long driving = 0;
        long service = 0;
        long queued = 0;
        foreach (RouteStop stop in tours.SelectMany(tour => tour.Stops))
        {
            driving += stop.Driving.Micros;
            queued += stop.Queued.Micros;
            if (stop is { Order: not null, TakenFrom: null })
            {
                yield return new Passage(stop, driving, service, queued);
                service += (stop.Served - stop.Began).Micros;
            }
        }
    }

    /// <summary>Only what happened since the vehicle last kept to its plan counts as a cause.</summary>
    private Setback SetbackOf(VehicleSpec van, Passage[] passages, ILookup<DelayCause, string> mishaps)
    {
        Passage Plan(Passage passage) => _stops[passage.Key].Planned;
        int late = Array.FindIndex(passages, passage => passage.IsLate);
        int since = Array.FindLastIndex(passages[..late], passage => passage.Stop.Began <= Plan(passage).Stop.Began);
        int first = Array.FindIndex(passages, since + 1, p => p.IsLate || p.Stop.Began > Plan(p).Stop.Closes);
        long Gained(Func<Passage, long> part) => part(passages[first]) - part(Plan(passages[first]))
            - (since < 0 ? 0 : part(passages[since]) - part(Plan(passages[since])));
        long driving = Gained(p => p.Driving);
        long service = Gained(p => p.Service);
        long standing = (passages[first].Stop.Arrived - Plan(passages[first]).Stop.Arrived).Micros - driving - service;
        bool Strikes(DelayCause mishap, Range stops) =>
            passages[stops].Any(passage => mishaps[mishap].Contains(passage.Stop.Order!.Name));
        DelayCause cause = DelayCause.BreaksOrCharging;
        if (passages[first] is { IsLate: true, Stop: var stop } && !(stop.Began > stop.Closes))
        {
            cause = DelayCause.LongRides;
        }
        else if (Plan(passages[first]) is { IsLate: true } planned)
        {
            cause = planned.Queued >= planned.Stop.Late.Micros ? DelayCause.Queues : DelayCause.ThePlanItself;
        }
        else if (Gained(p => p.Queued) is > 0 and long queued && queued >= Math.Max(driving, service))
        {
            cause = DelayCause.Queues;
        }
        else if (driving >= Math.Max(service, standing))
        {
            cause = DelayCause.SlowTraffic;
        }
        else if (service >= standing && Strikes(DelayCause.CustomersNotAtHome, Math.Max(0, since)..first))
        {
            cause = DelayCause.CustomersNotAtHome;
        }
        else if (service >= standing)
        {
            cause = DelayCause.LongStops;
        }
        else if (mishaps[DelayCause.Breakdowns].Contains(van.Name))
        {
            cause = DelayCause.Breakdowns;
        }
        else if (Strikes(DelayCause.LateOrders, ..))
        {
            cause = DelayCause.LateOrders;
        }

        return new Setback(_stops[passages[first].Key].Number, cause, passages.Count(passage => passage.IsLate));
    }

    /// <summary>A stop, and the microseconds that its vehicle has driven, served and queued before it.</summary>
    private sealed record Passage(RouteStop Stop, long Driving, long Service, long Queued)
    {
        public (TaskId, RouteStopKind) Key => (Stop.Order!.Task, Stop.Kind);

        public bool IsLate => Stop.Late.Micros > 0;
    }

    private sealed record RouteTap(IRouteReader Reader) : IRunObserver
    {
        public void OnOpen(in Window window)
        {
        }

        public void OnCommit(RunCore run, in WindowTally tally)
        {
            foreach (EventRecord record in tally.Events)
            {
                Reader.OnEvent(record);
            }
        }
    }
}
