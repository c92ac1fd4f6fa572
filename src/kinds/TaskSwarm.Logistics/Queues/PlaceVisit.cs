using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Logistics.Queues;

/// <summary>What a vehicle needs a place for.</summary>
internal enum StayFor
{
    /// <summary>Stops in a row, or charging, on tour.</summary>
    Stops,

    /// <summary>Loading in its depot before a tour.</summary>
    Loading,

    /// <summary>Charging in its depot after a tour.</summary>
    Recharging,
}

/// <summary>A vehicle has found a place full.</summary>
internal sealed record QueueJoined(string Place, StayFor For, SimTime Since, SimTime Turn) : DomainEvent;

/// <summary>A vehicle has left a place. If it was never served, its stay begins when it ends.</summary>
internal sealed record PlaceLeft(string Place, StayFor For, SimTime Joined, SimTime Began, SimTime Until)
    : DomainEvent, IExplainedEvent
{
    public WorkInterval? Work() => For == StayFor.Stops || Began == Until
        ? null
        : new(Began) { Activity = For == StayFor.Loading ? "load" : "charge" };
}

/// <summary>A vehicle's side of its visit to a place; see <see cref="QueueAgent"/>. Times are microseconds.</summary>
internal sealed class PlaceVisit(SharedPlaces places, AgentId queues)
{
    private int _ticket;
    private int? _place;
    private long _joined;
    private long _stay;

    /// <summary>Null unless it is at a place.</summary>
    public StayFor? For { get; private set; }

    /// <summary>When its stay begins; null until it knows.</summary>
    public long? Begin { get; private set; }

    public long? End => Begin + _stay;

    /// <summary>Asks for a stay from now on. Without a capacity, it begins at once.</summary>
    public void Join(AgentContext context, SharedPlace place, StayFor purpose, long stay, long leaveBy)
    {
        Leave(context, context.Now.Micros);
        _ticket++;
        _place = place.Number;
        _joined = context.Now.Micros;
        _stay = stay;
        For = purpose;
        if (place.Capacity is null)
        {
            Begin = _joined;
            return;
        }

        context.Send(queues, new JoinQueue(place.Number, _ticket, _joined, stay, leaveBy));
    }

    /// <returns>False if the turn is that of a visit which is over.</returns>
    public bool Hear(AgentContext context, QueueTurn turn)
    {
        if (turn.Ticket != _ticket || _place is not int place)
        {
            return false;
        }

        if (Begin is null && turn.Begin > _joined)
        {
            context.Emit(new QueueJoined(places.All[place].Name, For!.Value, new(_joined), new(turn.Begin)));
        }

        Begin = turn.Begin;
        return true;
    }

    /// <summary>Ends the visit, if there is one.</summary>
    public void Leave(AgentContext context, long at)
    {
        if (_place is not int number)
        {
            return;
        }

        SharedPlace place = places.All[number];
        if (place.Capacity is not null && !(End <= at))
        {
            context.Send(queues, new LeaveQueue(number, _ticket, context.Now.Micros));
        }

        long until = Math.Min(at, End ?? at);
        context.Emit(new PlaceLeft(place.Name, For!.Value, new(_joined), new(Math.Min(Begin ?? at, at)), new(until)));
        _place = null;
        For = null;
        Begin = null;
    }
}
