using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Queues;

/// <summary>A vehicle asks for times for all its stays, instead of those that it has.</summary>
/// <param name="Number">The vehicle's serial number for this request.</param>
/// <param name="Stays">The stays, in the vehicle's order.</param>
/// <param name="IsPartOfPlan">Whether other vehicles are changing their routes together with this one.</param>
internal sealed record RequestTimes(int Number, ImmutableArray<Stay> Stays, bool IsPartOfPlan) : IUnrecordedMessage;

/// <summary>The times of all vehicles. <c>Number</c> is that of the receiver's last request, or null if its own times
/// are as it knows them.</summary>
internal sealed record TimesGranted(int? Number, PlaceCalendar Calendar) : IUnrecordedMessage;

/// <summary>The stays of a vehicle's draft in a re-auction, or those that it would have with a lot.</summary>
internal sealed record DraftStays(ImmutableArray<Stay> Stays, bool IsTrial) : IUnrecordedMessage;

/// <summary>Grants the times of the shared places by a <see cref="Timetable"/>, and tells all vehicles when they
/// change. It also clears the lots of a re-auction, so that the dispatcher learns nothing of any stay.</summary>
internal sealed class BookingDesk(FleetPlan plan)
{
    private readonly Itinerary[] _booked = ItinerariesOf(plan);
    private readonly Itinerary[] _drafts = ItinerariesOf(plan);
    private readonly Itinerary[] _trials = ItinerariesOf(plan);
    private readonly int[] _numbers = new int[plan.Fleet.Count];
    private readonly SortedSet<int> _unanswered = [];
    private PlaceCalendar _published = PlaceCalendar.EmptyFor(plan.Places);
    private SimTime _grantsAt;

    private IEnumerable<int> Vehicles => Enumerable.Range(0, _booked.Length);

    public void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        int vehicle = FleetAgentIds.IndexOf(sender);
        switch (message)
        {
            case RequestTimes request:
                Note(context, vehicle, request);
                break;
            case DraftStays draft:
                (draft.IsTrial ? _trials : _drafts)[vehicle] = new Itinerary(plan.Fleet[vehicle].Name, draft.Stays);
                break;
            case CallForClearance call:
                context.Send(sender, new LotsCleared(call.At, Clear(call, context.Now.Micros)));
                break;
        }
    }

    public void OnTimer(AgentContext context)
    {
        if (context.Now < _grantsAt)
        {
            context.Schedule(_grantsAt - context.Now, new GrantTag());
            return;
        }

        long now = context.Now.Micros;
        (Itinerary[] granted, PlaceCalendar calendar) = Timetable.Of(plan.Places, From(now, _booked)).Grant();
        _unanswered.UnionWith(Vehicles.Where(vehicle => !HaveSameTimes(granted[vehicle], _booked[vehicle])));
        granted.CopyTo(_booked, 0);
        bool isNews = !Ahead(calendar, now).SequenceEqual(Ahead(_published, now));
        _published = calendar with { Edition = _published.Edition + 1 };
        foreach (int vehicle in isNews ? Vehicles : _unanswered)
        {
            int? number = _unanswered.Contains(vehicle) ? _numbers[vehicle] : null;
            context.Send(FleetAgentIds.Vehicle(vehicle), new TimesGranted(number, _published));
        }

        _unanswered.Clear();
    }

    private static Itinerary[] ItinerariesOf(FleetPlan plan) =>
        [.. plan.Fleet.Select(van => new Itinerary(van.Name, []))];

    private static bool HaveSameTimes(Itinerary one, Itinerary other) =>
        one.Stays.SequenceEqual(other.Stays, static (stay, same) => stay.Begin == same.Begin);

    /// <summary>Who has which place when, from now on.</summary>
    private static IEnumerable<(int, long, long, string)> Ahead(PlaceCalendar calendar, long now) =>
        from place in calendar.Bookings
        from booking in place
        where booking.End > now
        select (booking.Key.Place, booking.Begin, booking.End, booking.Vehicle);

    /// <summary>No stay moves up into the past. One whose time has just come keeps it, since the vehicle's word that it
    /// is there may be on its way.</summary>
    private static Itinerary[] From(long now, Itinerary[] itineraries)
    {
        Stay FromNow(Stay stay) => stay with { Earliest = Math.Max(stay.Earliest, Math.Min(now, stay.Begin)) };
        return Array.ConvertAll(itineraries, one => one with { Stays = [.. one.Stays.Select(FromNow)] });
    }

    /// <summary>The routes of a plan fit only together, so the desk waits until all can have arrived.</summary>
    private void Note(AgentContext context, int vehicle, RequestTimes request)
    {
        var soon = new SimDuration(1);
        if (_unanswered.Count == 0)
        {
            context.Schedule(soon, new GrantTag());
        }

        _grantsAt = SimTime.Max(_grantsAt, context.Now + (request.IsPartOfPlan ? plan.TalkTime : soon));
        _unanswered.Add(vehicle);
        _numbers[vehicle] = request.Number;
        _booked[vehicle] = _booked[vehicle] with { Stays = request.Stays };
    }

    /// <summary>A lot fits if the fleet is no later with it and with those before it that fit, and if its waits cost no
    /// more than it has room for.</summary>
    private ImmutableArray<double> Clear(CallForClearance call, long now)
    {
        Itinerary[] present = From(now, With(_booked, _drafts, call.Members));
        var before = Timetable.Of(plan.Places, present, goodEnough: default(Lateness));
        List<double> changes = [];
        foreach ((ImmutableArray<int> agents, double ceiling) in call.Lots)
        {
            Itinerary[] changed = From(now, With(present, _trials, agents));
            var after = Timetable.Of(plan.Places, changed, goodEnough: before.Lateness);
            double change = after.Price - before.Price;
            bool fits = !after.Lateness.IsWorseThan(before.Lateness) && change <= ceiling;
            (present, before) = fits ? (changed, after) : (present, before);
            changes.Add(fits ? change : double.PositiveInfinity);
        }

        return [.. changes];
    }

    /// <summary>Some vehicles' itineraries replaced by others, except for their fixed stays.</summary>
    private static Itinerary[] With(Itinerary[] all, Itinerary[] others, ImmutableArray<int> vehicles)
    {
        Itinerary[] changed = [.. all];
        foreach (int vehicle in vehicles)
        {
            changed[vehicle] = all[vehicle] with
            {
                Stays = [.. all[vehicle].Stays.Where(static stay => stay.IsFixed), .. others[vehicle].Stays],
            };
        }

        return changed;
    }

    internal sealed record GrantTag : IUnrecordedMessage;
}
