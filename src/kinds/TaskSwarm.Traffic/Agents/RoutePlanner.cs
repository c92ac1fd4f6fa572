using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Traffic.Roads;
using TaskSwarm.Traffic.Runs;

namespace TaskSwarm.Traffic.Agents;

/// <summary>
/// The traffic information service: collects measured travel times and the bookings of roads, and answers the
/// queries of drivers.
/// </summary>
internal sealed class TrafficInformation(TrafficPlan plan) : Agent
{
    private readonly double[] _seconds = [.. plan.Network.Roads.Select(r => r.FreeSeconds)];
    private readonly SortedDictionary<int, RoadBookings> _booked = [];

    [Transient]
    private TimesTold? _told;

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case TimesMeasured measured:
                foreach ((int road, double seconds) in measured.Seconds)
                {
                    _seconds[road] = seconds;
                }

                _told = null;
                break;
            case RoadBookings bookings:
                _booked[bookings.Road] = bookings;
                _told = null;
                break;
            case TimesAsked:
                _told ??= new TimesTold([.. _seconds], [.. _booked.Values]);
                context.Send(sender, _told);
                break;
        }
    }
}

/// <summary>What drivers have booked with a crossing: how many will come, on each road and in each minute.</summary>
internal sealed class BookingTable
{
    /// <summary>The traffic information hears of changes at most so often.</summary>
    private static readonly SimDuration ReportEvery = 10.Seconds();

    private readonly SortedDictionary<(int Road, int Minute), int> _counts = [];
    private readonly SortedDictionary<int, SimTime> _told = [];

    public void Add(AgentContext context, AgentId information, in RoadBooked booked)
    {
        int road = booked.Road;
        int now = (int)(context.Now.Seconds / 60);
        _counts[(road, booked.Minute)] = _counts.GetValueOrDefault((road, booked.Minute)) + booked.Change;
        if (_told.TryGetValue(road, out SimTime last) && context.Now - last < ReportEvery)
        {
            return;
        }

        foreach ((int Road, int Minute) old in _counts.Keys.Where(k => k.Minute < now).ToArray())
        {
            _counts.Remove(old);
        }

        _told[road] = context.Now;
        int end = _counts.Keys.Where(k => k.Road == road).Select(k => k.Minute + 1).DefaultIfEmpty(now).Max();
        IEnumerable<int> counts =
            Enumerable.Range(now, Math.Max(0, end - now)).Select(m => _counts.GetValueOrDefault((road, m)));
        context.Send(information, new RoadBookings(road, now, [.. counts]));
    }
}

/// <summary>Chooses a driver's way by the traffic information, and books it with the crossings.</summary>
internal sealed class RoutePlanner(TrafficPlan plan)
{
    /// <summary>How long a driver waits for the traffic information before the start.</summary>
    public static readonly SimDuration ReplyTimeout = 2.Seconds();

    /// <summary>Another way must save this share of the time: otherwise all would change at once, and back.</summary>
    private const double LeastSaving = 0.1;

    /// <summary>Vehicles that a lane lets through in a minute, with a quarter of the time green.</summary>
    private const double LaneCapacity = 7.5;

    private readonly List<RoadBooked> _booked = [];

    public bool HasAsked { get; private set; }

    public void Ask(AgentContext context)
    {
        HasAsked = true;
        context.Send(plan.Information!.Value, TimesAsked.Instance);
    }

    /// <summary>A quicker route; null to keep the present one. <paramref name="leg"/> is the index of the present road,
    /// -1 before the start. The road after it is fixed, since the vehicle is on its lane.</summary>
    public ImmutableArray<int>? Choose(AgentContext context, TimesTold told, ImmutableArray<int> route, int leg)
    {
        int open = leg < 0 ? 0 : leg + 1;
        if (open >= route.Length)
        {
            return null;
        }

        double now = context.Now.Seconds;
        double SecondsOn(int road, double at) => told.Seconds[road] * CrowdOn(told, road, now + at);
        ImmutableArray<int> best = plan.Finder.Find([route[open]], road => road == route[^1], SecondsOn);
        double before = RouteFinder.TimeOf(route.AsSpan()[open..], SecondsOn);
        double after = RouteFinder.TimeOf(best.AsSpan(), SecondsOn);
        bool isBetter = after < before * (1 - LeastSaving);
        if (plan.Routes == RouteChoice.Booked && (isBetter || leg < 0))
        {
            Book(context, isBetter ? best : route[open..], SecondsOn);
        }

        if (!isBetter)
        {
            return null;
        }

        context.Emit(new RouteChanged(SimDuration.FromSeconds(before - after)));
        return [.. route[..open], .. best];
    }

    /// <summary>How much longer a road takes when others have booked it (function of the Bureau of Public Roads).
    /// </summary>
    private double CrowdOn(TimesTold told, int road, double at)
    {
        int place = told.Booked.AsSpan().BinarySearch(new RoadKey(road));
        if (place < 0)
        {
            return 1;
        }

        double load = told.Booked[place].At((int)(at / 60)) / (LaneCapacity * plan.Network.Roads[road].Lanes.Count);
        return 1 + (0.15 * load * load * load * load);
    }

    /// <summary>Replaces the bookings by those of a new way.</summary>
    private void Book(AgentContext context, ImmutableArray<int> way, Func<int, double, double> secondsOn)
    {
        int minute = (int)(context.Now.Seconds / 60);
        foreach (RoadBooked old in _booked.Where(b => b.Minute >= minute))
        {
            Send(context, old with { Change = -1 });
        }

        _booked.Clear();
        double time = 0;
        foreach (int road in way)
        {
            if (!plan.Network.Roads[road].To.IsExit)
            {
                _booked.Add(new RoadBooked(road, (int)((context.Now.Seconds + time) / 60), 1));
                Send(context, _booked[^1]);
            }

            time += secondsOn(road, time);
        }
    }

    private void Send(AgentContext context, in RoadBooked booked) =>
        context.Send(plan.Agents.SignalOf(plan.Network.Roads[booked.Road].To.Number), booked);

    private readonly struct RoadKey(int road) : IComparable<RoadBookings>
    {
        public int CompareTo(RoadBookings? other) => road.CompareTo(other!.Road);
    }
}
