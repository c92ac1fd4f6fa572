using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;

namespace TaskSwarm.Logistics.Queues;

/// <summary>Tells the queue agent that a vehicle has arrived at a place with limited capacity. Times are microseconds.
/// </summary>
/// <param name="Place">The number of the place.</param>
/// <param name="Ticket">The vehicle's serial number for this visit.</param>
/// <param name="At">The arrival time.</param>
/// <param name="Since">Since when the vehicle stands there. Only a route sheet makes that earlier than its arrival.
/// </param>
/// <param name="Stay">How long the vehicle needs a dock or plug.</param>
/// <param name="LeaveBy">Breaks ties between simultaneous arrivals: the vehicle that must leave first is served first.
/// </param>
internal sealed record JoinQueue(int Place, int Ticket, long At, long Since, long Stay, long LeaveBy)
    : IUnrecordedMessage;

/// <summary>A vehicle has left a place, or its queue, before the end of its stay.</summary>
internal sealed record LeaveQueue(int Place, int Ticket, long At) : IUnrecordedMessage;

/// <summary>Tells a vehicle when its turn begins, in microseconds. A later message can only move the turn earlier.
/// </summary>
internal sealed record QueueTurn(int Ticket, long Begin) : IUnrecordedMessage;

/// <summary>Manages the queues of all shared places, first come, first served, and their
/// <see cref="BookingDesk"/>. The agent is part of the environment, so its messages are never lost or reordered. Times
/// are microseconds.</summary>
/// <remarks>A vehicle states the length of its stay, so its turn is known on arrival. The answer takes two message
/// latencies, but gives the exact start of the turn, even if that is now in the past. The messages therefore add no
/// delay.</remarks>
internal sealed class QueueAgent(FleetPlan plan) : Agent
{
    private const string Name = "queues";

    private readonly BookingDesk _desk = new(plan);

    /// <summary>By place, the stays that are not over, in the order of their turns.</summary>
    private readonly SortedDictionary<int, List<Stay>> _stays = [];

    /// <summary>The vehicles that have arrived at the current instant, and have no turn yet.</summary>
    private readonly List<(AgentId Vehicle, JoinQueue Join)> _arrivals = [];

    /// <summary>The queue agent's blueprint; empty if no place has a capacity limit.</summary>
    public static AgentBlueprint[] For(FleetPlan plan) =>
        plan.Places.HasQueues ? [new(Name, () => new QueueAgent(plan)) { IsEnvironment = true }] : [];

    /// <summary>Makes the queue agent part of the environment: it gets its own squad, so it is not restarted with the
    /// fleet, and its messages bypass the radio.</summary>
    public static Simulation AsWorld(Simulation simulation, AgentId queues) => simulation with
    {
        Agents = [.. simulation.Agents.Select((agent, k) => k == queues.Index ? agent with { Squad = Name } : agent)],
        Squads = [.. simulation.Squads, new SquadSpec(Name, SupervisionPolicy.Default)],
        SensedQueues = queues,
    };

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is JoinQueue join)
        {
            if (_arrivals is [])
            {
                context.Schedule(new SimDuration(1), new SortTag());
            }

            _arrivals.Add((sender, join));
        }
        else if (message is LeaveQueue leave)
        {
            _arrivals.RemoveAll(other => (other.Vehicle, other.Join.Ticket) == (sender, leave.Ticket));
            StaysAt(leave.Place).RemoveAll(stay => (stay.Vehicle, stay.Ticket) == (sender, leave.Ticket));
            MoveUp(context, leave);
        }
        else
        {
            _desk.OnMessage(context, sender, message);
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is BookingDesk.GrantTag)
        {
            _desk.OnTimer(context);
            return;
        }

        foreach (IGrouping<int, (AgentId Vehicle, JoinQueue Join)> arrivals in _arrivals
            .OrderBy(one => (one.Join.At, one.Join.Since, one.Join.LeaveBy, one.Vehicle.Index))
            .GroupBy(one => one.Join.Place))
        {
            List<Stay> stays = StaysAt(arrivals.Key);
            stays.RemoveAll(stay => stay.End <= arrivals.First().Join.At);
            var docks = new Docks(plan.Places.All[arrivals.Key].Capacity!.Value);
            foreach (Stay earlier in stays)
            {
                docks.Occupy(earlier);
            }

            foreach ((AgentId vehicle, JoinQueue join) in arrivals)
            {
                var stay = new Stay(vehicle, join.Ticket, join.Stay) { Begin = Math.Max(join.At, docks.FreeFrom) };
                stays.Add(stay);
                docks.Occupy(stay);
                context.Send(vehicle, new QueueTurn(stay.Ticket, stay.Begin));
            }
        }

        _arrivals.Clear();
    }

    /// <summary>Moves turns earlier after a vehicle has left early. Turns that begin before their vehicles could be
    /// told stay unchanged.</summary>
    private void MoveUp(AgentContext context, LeaveQueue leave)
    {
        // The earliest time at which a vehicle can be told, assuming the same latency as the LeaveQueue message had.
        long heard = (2 * context.Now.Micros) - leave.At;
        var docks = new Docks(plan.Places.All[leave.Place].Capacity!.Value);
        foreach (Stay stay in StaysAt(leave.Place))
        {
            long earliest = Math.Max(leave.At, docks.FreeFrom);
            if (stay.Begin > heard && earliest < stay.Begin)
            {
                stay.Begin = earliest;
                context.Send(stay.Vehicle, new QueueTurn(stay.Ticket, earliest));
            }

            docks.Occupy(stay);
        }
    }

    private List<Stay> StaysAt(int place) => _stays.GetValueOrDefault(place) ?? (_stays[place] = []);

    internal sealed record SortTag : IUnrecordedMessage;

    private sealed class Stay(AgentId vehicle, int ticket, long length)
    {
        public AgentId Vehicle { get; } = vehicle;

        public int Ticket { get; } = ticket;

        public long Length { get; } = length;

        public long Begin { get; set; }

        public long End => Begin + Length;
    }

    /// <summary>Tracks when the docks or plugs of a place become free. Each stay takes the dock or plug that is free
    /// first.</summary>
    private sealed class Docks(int capacity)
    {
        private readonly PriorityQueue<long, long> _ends = new();

        public long FreeFrom => _ends.Count < capacity ? 0 : _ends.Peek();

        public void Occupy(Stay stay)
        {
            if (_ends.Count == capacity)
            {
                _ends.Dequeue();
            }

            _ends.Enqueue(stay.End, stay.End);
        }
    }
}
