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
internal sealed record RequestTimes(int Number, ImmutableArray<PlaceStay> Stays, bool IsPartOfPlan)
    : IUnrecordedMessage;

/// <summary>The times of all vehicles. <c>Number</c> is that of the receiver's last request, or null if its own times
/// are as it knows them.</summary>
internal sealed record TimesGranted(int? Number, PlaceCalendar Calendar, ImmutableArray<PlaceItinerary> Itineraries)
    : IUnrecordedMessage;

/// <summary>The stays of a vehicle's draft in a re-auction, or those that it would have with a lot.</summary>
internal sealed record DraftStays(ImmutableArray<PlaceStay> Stays, bool IsTrial) : IUnrecordedMessage;

/// <summary>Grants the times of the shared places by a <see cref="PlaceTimetable"/>, and tells all vehicles when they
/// change. It also clears the lots of a re-auction, so that the dispatcher learns nothing of any stay.</summary>
internal sealed class BookingDesk(FleetPlan plan)
{
    private readonly PlaceItinerary[] _booked = ItinerariesOf(plan);
    private readonly PlaceItinerary[] _drafts = ItinerariesOf(plan);
    private readonly PlaceItinerary[] _trials = ItinerariesOf(plan);
    private readonly int[] _numbers = new int[plan.Fleet.Count];
    private readonly SortedSet<int> _unanswered = [];
    private ImmutableArray<PlaceItinerary> _published = [];
    private int _edition;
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
                (draft.IsTrial ? _trials : _drafts)[vehicle] = new(plan.Fleet[vehicle].Name, draft.Stays);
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
        (PlaceItinerary[] granted, PlaceCalendar calendar) = PlaceTimetable.Of(plan.Places, From(now, _booked)).Grant();
        _unanswered.UnionWith(Vehicles.Where(vehicle => !HaveSameTimes(granted[vehicle], _booked[vehicle])));
        granted.CopyTo(_booked, 0);
        bool isNews = !Ahead(granted, now).SequenceEqual(Ahead(_published, now));
        _published = [.. granted];
        calendar = calendar with { Edition = ++_edition };
        foreach (int vehicle in isNews ? Vehicles : _unanswered)
        {
            int? number = _unanswered.Contains(vehicle) ? _numbers[vehicle] : null;
            context.Send(FleetAgentIds.Vehicle(vehicle), new TimesGranted(number, calendar, _published));
        }

        _unanswered.Clear();
    }

    private static PlaceItinerary[] ItinerariesOf(FleetPlan plan) =>
        [.. plan.Fleet.Select(van => new PlaceItinerary(van.Name, []))];

    private static bool HaveSameTimes(PlaceItinerary one, PlaceItinerary other) =>
        one.Stays.SequenceEqual(other.Stays, static (stay, same) => stay.Begin == same.Begin);

    /// <summary>Who has which place when from now on, and how far that can be put off.</summary>
    private static IEnumerable<(string, int, long, long, long)> Ahead(
        IEnumerable<PlaceItinerary> itineraries, long now) =>
        from itinerary in itineraries
        from stay in itinerary.Stays
        where stay.End > now
        select (itinerary.Vehicle, stay.Key.Place, stay.Begin, stay.End, stay.Latest);

    /// <summary>No stay moves up into the past. One whose time has just come keeps it, since the vehicle's word that it
    /// is there may be on its way.</summary>
    private static PlaceItinerary[] From(long now, PlaceItinerary[] itineraries)
    {
        PlaceStay FromNow(PlaceStay stay) =>
            stay with { Earliest = Math.Max(stay.Earliest, Math.Min(now, stay.Begin)) };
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
        PlaceItinerary[] present = From(now, With(_booked, _drafts, call.Members));
        var before = PlaceTimetable.Of(plan.Places, present, goodEnough: default(Lateness));
        List<double> changes = [];
        foreach ((ImmutableArray<int> agents, double ceiling) in call.Lots)
        {
            PlaceItinerary[] changed = From(now, With(present, _trials, agents));
            var after = PlaceTimetable.Of(plan.Places, changed, goodEnough: before.Lateness);
            double change = after.Price - before.Price;
            bool fits = !after.Lateness.IsWorseThan(before.Lateness) && change <= ceiling;
            (present, before) = fits ? (changed, after) : (present, before);
            changes.Add(fits ? change : double.PositiveInfinity);
        }

        return [.. changes];
    }

    /// <summary>Some vehicles' itineraries replaced by others, except for their fixed stays.</summary>
    private static PlaceItinerary[] With(PlaceItinerary[] all, PlaceItinerary[] others, ImmutableArray<int> vehicles)
    {
        PlaceItinerary[] changed = [.. all];
        foreach (int vehicle in vehicles)
        {
            changed[vehicle] = all[vehicle].WithMovable(others[vehicle].Stays);
        }

        return changed;
    }

    internal sealed record GrantTag : IUnrecordedMessage;
}
