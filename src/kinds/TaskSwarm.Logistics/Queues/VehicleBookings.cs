using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Logistics.Agents;

namespace TaskSwarm.Logistics.Queues;

/// <summary>A vehicle's side of the <see cref="BookingDesk"/>: it asks for times whenever its stays change, and times
/// its route by those that it gets. Times are microseconds.</summary>
internal sealed class VehicleBookings(FleetPlan plan, OwnedRoute own)
{
    /// <summary>New times can change a route's stays again, as by another charger. After so many requests in a row
    /// for that reason, the vehicle waits for its next event, so that the exchange ends.</summary>
    private const int MaxRevisions = 6;

    private readonly SortedSet<int> _lackingTurn = [];
    private ImmutableArray<PlaceStay> _requested = [];
    private ImmutableArray<PlaceItinerary> _itineraries = [];
    private int _number;
    private int _revisions;
    private bool _hasAnswer;
    private bool _mustAsk;

    /// <summary>The times of all vehicles as the desk has last told them; null if no place has a queue.</summary>
    public PlaceCalendar? Calendar { get; private set; } =
        plan.Places.HasQueues ? PlaceCalendar.EmptyFor(plan.Places) : null;

    /// <summary>The stay at the end of the present leg.</summary>
    public PlaceStay? Next { get; set; }

    private Route Route => own.Route;

    /// <summary>A stop whose window opens no sooner than the time booked for <see cref="Next"/>.</summary>
    public Stop AtBookedTime(Stop stop) => Next is { } stay ? RouteSteps.NotBefore(stop, stay.Begin) : stop;

    /// <summary>A route timed for a bid: each stay gets the first time that the others leave free.</summary>
    public Route ForBids(Route route) => route.TimedBy(Calendar);

    /// <summary>For a change of a route that the free times do not allow: the result if other vehicles put off their
    /// stays, as the desk will have them do if that makes none of them late; else null.</summary>
    public Route? WithOthersMoved(Route route, Func<Route, Route?> change)
    {
        if (_itineraries.IsEmpty || change(route.TimedBy(PlaceCalendar.EmptyFor(plan.Places))) is not { } free)
        {
            return null;
        }

        PlaceItinerary wanted = free.Itinerary();
        PlaceItinerary[] changed =
            [.. _itineraries.Select(one => one.Vehicle == wanted.Vehicle ? one.WithMovable(wanted.Stays) : one)];
        Lateness before = PlaceTimetable.Of(plan.Places, _itineraries, goodEnough: default(Lateness)).Lateness;
        var table = PlaceTimetable.Of(plan.Places, changed, goodEnough: before);
        Route? timed = table.Lateness.IsWorseThan(before) ? null : free.TimedBy(table.Grant().Calendar.AsBinding());
        return timed is { IsFeasible: true } ? timed : null;
    }

    /// <summary>Records the first refusal of an order for want of a turn, so that reports can name the place.</summary>
    public void NoteRefusal(AgentContext context, int request, BidDecision bid)
    {
        if (bid.UnmetConstraint?.Detail.Data is FleetReason.NoTurn turn && _lackingTurn.Add(request))
        {
            context.Emit(new TurnLacking(request, turn.Place));
        }
    }

    /// <returns>Whether the message has times for the vehicle's present stays.</returns>
    public bool Hear(TimesGranted granted)
    {
        Calendar = granted.Calendar;
        _itineraries = granted.Itineraries;
        if (granted.Number != _number)
        {
            return false;
        }

        _hasAnswer = true;
        _revisions++;
        return true;
    }

    /// <summary>Lets the vehicle ask even if its stays are the same: it plans other times, or has missed answers.
    /// </summary>
    public void AskAgain() => _mustAsk = true;

    /// <summary>Times the route by the desk's answer, and moves <see cref="Next"/> up if its place has become free.
    /// </summary>
    /// <returns>False if there is no new answer.</returns>
    public bool TryTakeAnswer()
    {
        if (Calendar is null || !(_hasAnswer || Route.Vehicle.Calendar is null))
        {
            return false;
        }

        _hasAnswer = false;
        own.Change(route => route.Retime(route.Vehicle with { Calendar = Calendar.AsBinding() }));
        if (Next is { } next
            && Calendar.BookedFor(Route.Vehicle.Name, next.Key, next.Begin, isFixed: true) is long begin)
        {
            Next = next with { Begin = Math.Min(next.Begin, begin) };
        }

        return true;
    }

    /// <summary>Asks for times unless the desk knows these stays.</summary>
    public void Request(AgentContext context, ImmutableArray<PlaceStay> stays, bool isAfterAnswer)
    {
        _revisions = isAfterAnswer ? _revisions : 0;
        bool isKnown = !_mustAsk && stays.Select(Needs).SequenceEqual(_requested.Select(Needs));
        if (Calendar is null || isKnown || _revisions > MaxRevisions)
        {
            return;
        }

        _requested = stays;
        _mustAsk = false;
        _hasAnswer = false;
        context.Send(plan.Queues, new RequestTimes(++_number, stays, IsPartOfPlan: own.OpenRound != 0));
    }

    /// <summary>The begin of a stay that can move is the desk's own choice.</summary>
    private static PlaceStay Needs(PlaceStay stay) => stay.IsFixed ? stay : stay with { Begin = 0 };
}
