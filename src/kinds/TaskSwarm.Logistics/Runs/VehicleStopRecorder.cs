using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Queues;

namespace TaskSwarm.Logistics.Runs;

/// <summary>A stop as recorded from events, without details from the scenario. For a break, <c>Label.Id</c> is the
/// break's index.</summary>
internal sealed record RecordedStop(
    RouteStopKind Kind, int Request, Vec3 Place, SimTime Arrived, SimTime Began, SimTime Served, SimDuration Late)
{
    public SimTime? Left { get; init; }

    public StopLabel Label { get; init; }

    public string? TakenFrom { get; init; }

    /// <summary>The reason for a failed attempt at this stop; null for any other stop.</summary>
    public string? Failure { get; init; }

    public LoadVector Aboard { get; init; }

    public long Millimetres { get; init; }

    public SimDuration Driving { get; init; }

    public SimDuration Queued { get; init; }

    public LegDriven[] Legs { get; init; } = [];

    /// <summary>When the repair of a breakdown ends; null if never.</summary>
    public SimTime? Repaired { get; init; }

    /// <summary>The requests whose loads were aboard at a breakdown, in the order of their loading.</summary>
    public int[] Carried { get; init; } = [];

    /// <summary>The requests in <see cref="Carried"/> whose loads stay at the breakdown site.</summary>
    public int[] Stranded { get; init; } = [];
}

/// <summary>Records the tours and stops of one vehicle, for its route sheet.</summary>
internal sealed class VehicleStopRecorder(VehicleSpec vehicle)
{
    /// <summary>The smallest detour, in millimetres, for which the route sheet shows a turn between two legs.</summary>
    private const long MinDetourMillimetres = 10_000;

    private readonly List<List<RecordedStop>> _tours = [];
    private readonly List<RecordedStop> _offTour = [];
    private LegDriven[] _legs = [];
    private LoadVector _aboard;
    private long _millimetres;
    private SimDuration _driving;
    private Vec3 _position = vehicle.Depot;
    private SimTime _reached;
    private SimTime? _queuedSince;
    private SimDuration _queued;

    /// <summary>Whether the vehicle has begun a tour but has not left its depot yet.</summary>
    public bool IsLoading => _tours is [.., [_]] && _position == vehicle.Depot && _millimetres < MinDetourMillimetres;

    public IEnumerable<RecordedStop> BreakdownsOffTour => _offTour;

    private RecordedStop Last { get => _tours[^1][^1]; set => _tours[^1][^1] = value; }

    /// <summary>Whether the vehicle broke down on tour and has not moved on since.</summary>
    private bool IsDown => _tours is [.., [.., { Kind: RouteStopKind.Breakdown, Left: null }]];

    public IEnumerable<DrivenTour> Tours(long number, Func<RecordedStop, RouteStop> toStop)
    {
        List<RecordedStop>[] tours = [.. _tours.Select(stops => stops.ToList())];
        if (IsDown)
        {
            tours[^1][^1] = Last with { Left = Last.Repaired, Stranded = Last.Carried };
        }

        double[] costs = [.. tours.Select(CostOf)];
        if (vehicle.Duty is { } rules && tours.Length > 0)
        {
            AddBreaks(rules, tours);
        }

        return tours.Select(
            (stops, i) => new DrivenTour(vehicle.Name, number, i + 1, costs[i], [.. stops.Select(toStop)]));
    }

    /// <summary>Inserts the breaks before, between and after the tours, for which there are no events. Without
    /// <c>allBreaks</c>, a break before the first tour is listed only if it fits into the shift and ends at the
    /// departure.</summary>
    private void AddBreaks(DutyRules rules, List<RecordedStop>[] tours)
    {
        ulong rested = _tours.SelectMany(t => t).Where(s => s is { Kind: RouteStopKind.Break, Label.Id: >= 0 })
            .Aggregate(0UL, (bits, s) => bits | (1UL << (int)s.Label.Id!));
        IEnumerable<(int, DriverBreak)> Among(ulong bits) =>
            (rules.Breaks ?? []).Index().Where(b => (bits >> b.Index & 1) == 1);
        long back = 0;
        foreach (List<RecordedStop> tour in tours)
        {
            void Prepend(int number, long begin, long length)
            {
                tour.Insert(1, Break(tour[0], number, begin, length) with { Left = tour[0].Left });
                tour[0] = During(tour[0], new(begin), new(begin));
            }

            long left = tour[0].Began.Micros;
            ulong had = rules.RestedBy(new DutyLog(0, 0, 0) { Back = back, Rested = rested }, left) & ~rested;
            foreach ((int b, (TimeWindow window, long length)) in Among(had).Reverse())
            {
                long begin = tour[0].Began.Micros - length;
                if (rules.TakesAllBreaks || back > 0 || (begin <= window.Due && begin >= vehicle.Shift.Ready))
                {
                    Prepend(b, Math.Min(begin, window.Due), length);
                }
            }

            if (back > 0 && had == 0 && left - back - vehicle.TurnaroundMicros >= rules.BreakAfter?.Takes)
            {
                Prepend(BreakBegan.ByRule, back, rules.BreakAfter.Takes);
            }

            rested |= had;
            back = tour[^1].Served.Micros;
        }

        List<RecordedStop> last = tours[^1];
        if (last[^1].Kind != RouteStopKind.End)
        {
            return;
        }

        foreach ((int b, long begin, long over) in LastBreaks.Of(rules, rested, back))
        {
            RecordedStop end = last[^1];
            last[^1] = Break(end, b, begin, over - begin) with { Arrived = end.Arrived, Aboard = last[^2].Aboard };
            last.Add(Here(RouteStopKind.End, new SimTime(over)));
        }
    }

    private static RecordedStop During(RecordedStop stop, SimTime from, SimTime until) =>
        stop with { Arrived = from, Began = from, Served = until, Left = until };

    private static RecordedStop Break(RecordedStop at, int number, long begin, long length) =>
        During(at, new(begin), new(begin + length)) with { Kind = RouteStopKind.Break, Label = new(number, null) };

    public void Begin(SimTime at)
    {
        _tours.Add([]);
        Add(new RecordedStop(RouteStopKind.Start, -1, vehicle.Depot, at, at, at, default) { Left = at });
        _position = vehicle.Depot;
    }

    public void Change(LoadVector load) => _aboard += load;

    /// <summary>Adds the loads taken aboard in the depot to the tour's start stop.</summary>
    public void NoteLoadAtStart()
    {
        if (IsLoading)
        {
            Last = Last with { Aboard = _aboard };
        }
    }

    public void Drive(LegDriven leg, SimTime ended)
    {
        // Older runs recorded the leg of a breakdown after the repair.
        if (IsDown && leg.Departed < Last.Arrived)
        {
            InsertBeforeBreakdown(at => Drive(leg, at));
            return;
        }

        if (TurnsFor(leg))
        {
            Add(Here(RouteStopKind.Turn, _reached));
        }

        _millimetres += leg.Millimetres;
        _driving += ended - leg.Departed;
        _position = leg.To;
        _reached = leg.Millimetres > 0 ? ended : _reached;
        _legs = [.. _legs, leg];
        Leave(leg.Departed);
        if (vehicle.HasOpenStart && leg.From == vehicle.Depot)
        {
            _tours[^1][0] = _tours[^1][0] with { Place = leg.To };
        }
    }

    /// <summary>Records a breakdown and the loads aboard. A second breakdown during the first only changes the repair
    /// time.</summary>
    public void BreakDown(SimTime at, SimTime upAt, int[] carried)
    {
        SimTime? repaired = upAt == SimTime.Never ? null : upAt;
        if (IsDown)
        {
            Last = Last with { Repaired = repaired };
        }
        else if (_tours is [.., [.., { Kind: not RouteStopKind.End }]])
        {
            if (HasStoodOnTheWay(at))
            {
                Add(Here(RouteStopKind.Turn, _reached));
            }

            Leave(at);
            Add(Here(RouteStopKind.Breakdown, at) with { Repaired = repaired, Carried = carried });
        }
        else if (_offTour is [.., var earlier] && !(earlier.Left < at))
        {
            _offTour[^1] = earlier with { Left = repaired };
        }
        else
        {
            _offTour.Add(Here(RouteStopKind.Breakdown, at) with { Left = repaired });
        }
    }

    /// <summary>Records that a load stays behind at the last breakdown at which it was aboard.</summary>
    public void Strand(int request)
    {
        List<RecordedStop> tour = _tours[^1];
        if (tour.FindLastIndex(stop => stop.Carried.Contains(request)) is >= 0 and int k)
        {
            tour[k] = tour[k] with { Stranded = [.. tour[k].Carried.Intersect([.. tour[k].Stranded, request])] };
        }
    }

    public void Serve(StopServed stop, SimTime ended, RouteStopKind kind, string? takenFrom)
    {
        if (IsDown && stop.Began < Last.Arrived)
        {
            InsertBeforeBreakdown(at => Serve(stop, at, kind, takenFrom));
            return;
        }

        // If the driver took a break at the customer's door, the break's row gets the arrival time and lasts until the
        // service starts.
        bool isAfterBreak = Last.Kind == RouteStopKind.Break && _driving == default;
        Last = isAfterBreak ? Last with { Left = stop.Began } : Last;
        SimTime arrived = isAfterBreak ? stop.Began : stop.Arrived;
        var late = new SimDuration(stop.LateMicros);
        Add(new RecordedStop(kind, stop.Request, stop.At, arrived, stop.Began, ended, late) { TakenFrom = takenFrom });
    }

    public void Fail(StopFailed stop, SimTime ended) =>
        Add(new RecordedStop(RouteStopKind.Failed, stop.Request, _position, stop.Arrived, stop.Arrived, ended, default)
        {
            Failure = stop.Reason,
        });

    /// <summary>Records a break or charging where the vehicle is.</summary>
    public void Pause(RouteStopKind kind, SimTime from, SimTime until, StopLabel label)
    {
        SimTime arrived = kind == RouteStopKind.Charge && _queuedSince < from ? _queuedSince.Value : from;
        Leave(arrived);
        Add(new RecordedStop(kind, -1, _position, arrived, from, until, default) { Label = label });
    }

    public void Queue(QueueJoined queue)
    {
        _queuedSince = queue.For == StayFor.Stops ? queue.Since : _queuedSince;
        _queued += queue.Turn - queue.Since;
    }

    public void End(SimTime at)
    {
        _aboard = LoadVector.Zero;
        Add(Here(RouteStopKind.End, at));
    }

    private void Leave(SimTime at) => Last = Last with { Left = Last.Left ?? at };

    private bool HasStoodOnTheWay(SimTime until) =>
        _millimetres >= MinDetourMillimetres && (until - _reached).Micros > PlannedTimes.Minute;

    private bool TurnsFor(LegDriven next)
    {
        if (_millimetres < MinDetourMillimetres / 2 || next.Millimetres == 0)
        {
            return false;
        }

        LegDriven first = _legs[0];
        Trip direct = vehicle.TripAt(first.From, next.To, first.Departed.Micros);

        // Ignore earlier detours that were too small for a row of their own, since the sheet does not show them.
        long soFar = vehicle.Roads is null ? vehicle.Way(first.From, next.From) : _millimetres;
        return soFar + next.Millimetres - direct.Millimetres > MinDetourMillimetres || HasStoodOnTheWay(next.Departed);
    }

    /// <summary>Inserts a leg or stop before the breakdown that is currently the last stop. <paramref name="record"/>
    /// adds it, and is passed the time of the breakdown.</summary>
    private void InsertBeforeBreakdown(Action<SimTime> record)
    {
        RecordedStop broken = Last;
        _tours[^1].RemoveAt(_tours[^1].Count - 1);
        Last = Last.Left == broken.Arrived ? Last with { Left = null } : Last;
        _millimetres = broken.Millimetres;
        _driving = broken.Driving;
        _legs = broken.Legs;
        record(broken.Arrived);
        BreakDown(broken.Arrived, broken.Repaired ?? SimTime.Never, broken.Carried);
    }

    private RecordedStop Here(RouteStopKind kind, SimTime at) => new(kind, -1, _position, at, at, at, default);

    private RecordedStop WithWay(RecordedStop stop) =>
        stop with { Aboard = _aboard, Millimetres = _millimetres, Driving = _driving, Queued = _queued, Legs = _legs };

    private double CostOf(List<RecordedStop> stops) => vehicle.CostOf(
        1, stops.Sum(s => s.Millimetres), (stops[^1].Served - stops[0].Arrived).Micros,
        stops.Sum(s => s.Driving.Micros)) / 1e9;

    private void Add(RecordedStop stop)
    {
        _tours[^1].Add(WithWay(stop));
        _queuedSince = null;
        _queued = default;
        _millimetres = 0;
        _driving = default;
        _legs = [];
    }
}
