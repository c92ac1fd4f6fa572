using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Traffic.Agents;
using TaskSwarm.Traffic.Roads;

namespace TaskSwarm.Traffic.Signals;

/// <summary>
/// An auction of green: each approaching vehicle bids what a second of its time is worth, and the phase wins whose
/// vehicles bid most for a second of green. A phase that is not on yet loses its yellow time, so platoons stay together
/// (after Lämmer and Helbing, J. Stat. Mech. 2008). Vehicles with a budget pay the second price.
/// </summary>
/// <remarks>Neighbours announce platoons to each other. One that is silent is taken to have failed: its announcements
/// are forgotten until it is heard again.</remarks>
internal sealed class GreenAuction(TrafficPlan plan, SectionPlan section) : SignalControl(section)
{
    /// <summary>Seconds for which green is planned.</summary>
    private const int Horizon = 60;

    /// <summary>Seconds between two vehicles of a queue at the stop line.</summary>
    private const double Headway = 2;

    /// <summary>Seconds until the first vehicle of a queue crosses the stop line.</summary>
    private const double StartUp = 2;

    /// <summary>Seconds added to the time of every phase: without them, a phase for a single vehicle that is just there
    /// would win, and yellow would take most of the time.</summary>
    private const double Overhead = 2;

    /// <summary>The least green, s.</summary>
    private const int ShortestGreen = 3;

    /// <summary>The bid of a vehicle doubles when it has waited so long, s: nobody waits for ever.</summary>
    private const double DoublingSeconds = 200;

    /// <summary>Share of an announced bid that counts: the vehicle may come later, or not at all.</summary>
    private const double Trust = 0.2;

    /// <summary>Seconds on the way through a crossing.</summary>
    private const int CrossingTime = 4;

    private static readonly SimDuration HeartbeatEvery = 5.Seconds();

    private readonly int _yellow = (int)plan.Signals.Yellow.Seconds;
    private readonly List<GreenBid>[] _bids = ListsFor(section);
    private readonly List<GreenBid>[] _announced = ListsFor(section);
    private readonly PeerWatch _neighbours = new(HeartbeatEvery * 3);
    private readonly HeartbeatSender _heartbeat = new(HeartbeatEvery);
    private int _since;
    private double _price;

    public override void OnStart(AgentContext context)
    {
        foreach (AdjacentSection neighbour in Section.Neighbours)
        {
            _neighbours.Watch(plan.Agents.SignalOf(neighbour.Crossing), context.Now);
        }

        _heartbeat.Begin(context);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        _heartbeat.Begin(context);
        foreach (AdjacentSection neighbour in Section.Neighbours)
        {
            _heartbeat.Send(context, plan.Agents.SignalOf(neighbour.Crossing));
        }

        foreach (AgentId silent in _neighbours.FindSilent(context.Now))
        {
            context.Emit(new FailureDetected(silent));
            foreach (int lane in Section.Neighbours.First(n => plan.Agents.SignalOf(n.Crossing) == silent).Entrances)
            {
                _announced[lane].Clear();
            }
        }
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case GreenBid bid:
                Forget(bid.Vehicle);
                _bids[bid.Lane].Add(bid);
                break;
            case PlatoonAnnounced platoon:
                foreach (GreenBid bid in platoon.Bids)
                {
                    Forget(bid.Vehicle);
                    _announced[bid.Lane].Add(bid);
                }

                break;
            case Heartbeat heartbeat:
                _neighbours.Hear(sender, context.Now, heartbeat.UpSince);
                break;
        }
    }

    public override int Choose(AgentContext context, in TrafficReport report, int phase)
    {
        int now = report.Second;
        for (int lane = 0; lane < _bids.Length; lane++)
        {
            RemoveGone(context, _bids[lane], report.Vehicles[lane]);
            _announced[lane].RemoveAll(bid => bid.Arrival < now);
            while (_bids[lane].Count < report.Queued[lane])
            {
                // The detectors see a vehicle whose bid was lost. It counts as a car.
                _bids[lane].Add(new GreenBid(-1, lane, -1, now, 1, Pays: false, -1, -1));
            }
        }

        if (report.Phase == SignalLights.Yellow || now - _since < ShortestGreen + _yellow)
        {
            return phase;
        }

        Span<double> offers = stackalloc double[Section.Waiting.Count];
        for (int i = 0; i < offers.Length; i++)
        {
            offers[i] = OfferOf(i, report, i == phase);
        }

        int best = Best(offers);
        best = offers[best] > offers[phase] ? best : phase;
        double highest = offers[best];
        offers[best] = 0;
        _price = highest > 0 ? offers[Best(offers)] / highest : 0;
        if (best != phase)
        {
            _since = now;
            Announce(context, best, now);
        }

        return best;
    }

    private static List<GreenBid>[] ListsFor(SectionPlan section) =>
        [.. Enumerable.Range(0, section.Incoming).Select(_ => new List<GreenBid>())];

    /// <summary>What the vehicles of a phase bid for a second of green, at the length of green for which that is
    /// most. Who has red or no room behind the crossing does not count, nor do those who wait behind.</summary>
    private double OfferOf(int phase, in TrafficReport report, bool isOn)
    {
        int now = report.Second;
        Span<int> room = stackalloc int[report.Room.Length];
        report.Room.CopyTo(room);
        Span<double> worth = stackalloc double[Horizon];
        worth.Clear();
        foreach (int lane in Section.Waiting[phase])
        {
            double next = isOn ? 0 : _yellow + StartUp;
            foreach (GreenBid bid in _bids[lane])
            {
                if (bid.Exit >= 0 && (HasRed(bid, phase) || room[bid.Exit - Section.Incoming]-- <= 0))
                {
                    break;
                }

                double urgency = 1 + (Math.Max(0, now - bid.Arrival) / DoublingSeconds);
                next = AddAt(worth, Math.Max(next, bid.Arrival - now), bid.Amount * urgency);
            }

            foreach (GreenBid bid in _announced[lane])
            {
                next = AddAt(worth, Math.Max(next, bid.Arrival - now), bid.Amount * Trust);
            }
        }

        double best = 0;
        double sum = 0;
        for (int second = 0; second < Horizon; second++)
        {
            sum += worth[second];
            best = Math.Max(best, sum / (second + 1 + Overhead));
        }

        return best;
    }

    /// <summary>Whether a vehicle has to wait in a phase that serves its lane: a program can give the turns of one lane
    /// green at different times.</summary>
    private bool HasRed(in GreenBid bid, int phase) =>
        Section.Crossing.Program is not null && !Section.Greens[phase].Contains((bid.Lane, bid.Exit));

    /// <summary>Adds a bid at the time when its vehicle crosses the stop line.</summary>
    /// <returns>When the next one can.</returns>
    private static double AddAt(Span<double> worth, double time, double amount)
    {
        if (time < Horizon)
        {
            worth[(int)time] += amount;
        }

        return time + Headway;
    }

    /// <summary>Removes the bids of vehicles that have left a lane, the first ones first, and charges them.</summary>
    private void RemoveGone(AgentContext context, List<GreenBid> bids, int left)
    {
        int gone = Math.Max(0, bids.Count - left);
        for (int i = 0; i < gone; i++)
        {
            if (bids[i].Pays && _price > 0)
            {
                context.Send(plan.Agents.VehicleOf(bids[i].Vehicle), new GreenCharged(bids[i].Amount * _price));
            }
        }

        bids.RemoveRange(0, gone);
    }

    private void Forget(int vehicle)
    {
        foreach (List<GreenBid> lane in _announced)
        {
            lane.RemoveAll(bid => bid.Vehicle == vehicle);
        }
    }

    /// <summary>Announces to the neighbours the vehicles that a phase releases, with their arrivals.</summary>
    private void Announce(AgentContext context, int phase, int now)
    {
        var platoons = new SortedDictionary<int, ImmutableArray<GreenBid>.Builder>();
        foreach (int lane in Section.Waiting[phase])
        {
            double next = _yellow + StartUp;
            foreach (GreenBid bid in _bids[lane])
            {
                next = Math.Max(next, bid.Arrival - now);
                if (bid.After >= 0 && next < Horizon)
                {
                    Road road = plan.Network.Roads[bid.Next];
                    platoons.TryAdd(road.To.Number, ImmutableArray.CreateBuilder<GreenBid>());
                    platoons[road.To.Number].Add(bid with
                    {
                        Exit = -1,
                        Lane = plan.Sections[road.To.Number].LanesTo(road.Number, bid.After).First(),
                        Arrival = now + (int)(next + CrossingTime + road.FreeSeconds),
                    });
                }

                next += Headway;
            }
        }

        foreach ((int crossing, ImmutableArray<GreenBid>.Builder bids) in platoons)
        {
            context.Send(plan.Agents.SignalOf(crossing), new PlatoonAnnounced(bids.ToImmutable()));
        }
    }
}
