using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Logistics.Plans;

namespace TaskSwarm.Logistics.Agents;

/// <summary>Decides whether a standing vehicle waits for further orders. If the dispatcher samples futures, the vehicle
/// asks it before leaving the depot and before driving home. Otherwise the vehicle decides from the orders seen so far.
/// Either way it leaves early enough to keep its route on time. Times are microseconds.</summary>
internal sealed class OrderWait(FleetPlan plan, VehicleSpec spec, Route route, TourLog tour, WakeTimer timer)
{
    /// <summary>The timeout for the dispatcher's advice, in reply timeouts. The advice may take two sessions.</summary>
    private const int RepliesAwaited = 20;

    /// <summary>The precision of the bisection for the latest departure: one second.</summary>
    private const long Resolution = 1_000_000;

    /// <summary>The longest time after its last service for which a vehicle on tour waits for orders.</summary>
    private const long LongestOnTour = 45 * PlannedTimes.Minute;

    private DepartureAdvice? _advice;

    /// <summary>The deadline for the dispatcher's advice; null if the vehicle has not asked.</summary>
    private long? _answerBy;

    /// <summary>Caches the last result of <see cref="WaitsUntil"/>, keyed by route version and expected end of the
    /// wait.</summary>
    private (int Version, long Expected, long Until) _wait;

    public ArrivalsSoFar Arrivals { get; } = new(plan, spec);

    /// <summary>The latest time until which the vehicle may wait for orders. On tour, it does not wait at all while a
    /// passenger or load picked up on the way is aboard.</summary>
    private long StandsUntil => (route.Start.InDepot, tour.HasPickedUp) switch
    {
        (true, _) => TimeWindow.Latest,
        (_, true) => 0,
        _ => tour.Served + LongestOnTour,
    };

    private long AnswerMicros => RepliesAwaited * plan.ContractNet.ReplyWithin.Micros;

    /// <summary>Accepts the dispatcher's departure advice. Advice to stay is ignored if the route cannot wait that
    /// long.</summary>
    public void Hear(DepartureAdvice advice, long now)
    {
        if (plan.Outlook is { } outlook)
        {
            long until = advice.Until + outlook.Reserve;
            _advice = advice with { Stays = advice.Stays && LatestDeparture(now, until) == until };
            _answerBy = null;
        }
    }

    /// <summary>When a vehicle that is ready at time <paramref name="ready"/> leaves if no advice arrives.</summary>
    public long LeavesAt(long ready) => route.Start.InDepot && NeedsAdvice(ready)
        ? LatestDeparture(ready, _answerBy ?? (Math.Max(ready, _advice?.Until ?? 0) + AnswerMicros))
        : ready;

    /// <summary>Whether a vehicle without stops waits where it is instead of driving home. Sets the timer if so.
    /// </summary>
    public bool StaysOut(AgentContext context) =>
        (context.Now.Micros < StandsUntil && AwaitsAdvice(context))
        || timer.TrySetBy(context, WaitsUntil(context.Now.Micros));

    /// <summary>Until when a standing vehicle waits for further orders; at most <paramref name="now"/> if it does not
    /// wait.</summary>
    public long WaitsUntil(long now)
    {
        long expected = Math.Min(Arrivals.ExpectedUntil, StandsUntil);
        if (expected <= now || now < plan.Kept.Now || !plan.VehiclesWait || !GainsByWaiting())
        {
            return now;
        }

        if ((_wait.Version, _wait.Expected) != (route.Version, expected))
        {
            long until = LatestDeparture(now, expected + Arrivals.Reserve) - Arrivals.Reserve;
            _wait = (route.Version, expected, until - (until % PlannedTimes.Minute));
        }

        return _wait.Until;
    }

    /// <summary>Whether waiting for orders can pay off. In the depot, the vehicle needs room for another load of
    /// average size. On tour, the driver's time must cost nothing, and further pickups must be likely nearby.</summary>
    private bool GainsByWaiting()
    {
        if (route.Start.InDepot)
        {
            int loads = RouteSteps.StopsOfTour(route).Count(stop => stop.Kind == StopKind.DropOff);
            return route.InitialLoad.ShareOf(spec.Capacity) * (loads + 1) <= loads;
        }

        bool fetchesInDepot = route.Stops is [{ Kind: StopKind.Pickup } next, ..] && next.Place == spec.Depot;
        return (Arrivals.AreMostlyInTown || fetchesInDepot) && spec.Duty is not { CostPerSecond: > 0 };
    }

    private bool NeedsAdvice(long now) =>
        plan.Outlook is not null && (_advice is not { Stays: false } || now >= _advice.Until);

    /// <summary>Asks the dispatcher for departure advice when that is due. True while the vehicle has been told to
    /// stay, or waits for the answer.</summary>
    public bool AwaitsAdvice(AgentContext context)
    {
        long now = context.Now.Micros;
        if (!NeedsAdvice(now))
        {
            return false;
        }

        if (_answerBy is null)
        {
            long reserve = plan.Outlook!.Reserve;
            long staysUntil = _advice is { Stays: true } ? Math.Max(now, _advice.Until) : now;
            if (timer.TrySetBy(context, LatestDeparture(now, staysUntil + reserve) - reserve))
            {
                return true;
            }

            context.Send(plan.Dispatcher, new ReadyToLeave());
            _answerBy = now + AnswerMicros;
        }

        return timer.TrySetBy(context, LatestDeparture(now, _answerBy.Value));
    }

    public void ForgetAdvice()
    {
        _advice = null;
        _answerBy = null;
    }

    /// <summary>The latest departure between <paramref name="from"/> and <paramref name="until"/> that keeps the route
    /// feasible, adds no lateness and ends it within the run; <paramref name="from"/> if there is none.
    /// </summary>
    private long LatestDeparture(long from, long until)
    {
        var trial = new Route(route.Vehicle, route.Start with { Time = Math.Max(route.Start.Time, from) }, route.Stops);
        long lateness = trial.CostOfLateness;
        bool MayLeaveAt(long time)
        {
            trial.StartFrom(route.Start with { Time = Math.Max(route.Start.Time, time) });
            return trial.IsFeasible && trial.CostOfLateness <= lateness && trial.ReturnTime <= plan.EndMicros
                && KeepsBreaks(trial, from);
        }

        if (until <= from || MayLeaveAt(until))
        {
            return Math.Max(from, until);
        }

        while (until - from > Resolution)
        {
            long middle = from + ((until - from) / 2);
            if (MayLeaveAt(middle))
            {
                from = middle;
            }
            else
            {
                until = middle;
            }
        }

        return from;
    }

    /// <summary>Whether a voluntary wait still lets the driver take each break within its window. A route allows late
    /// breaks, but only real delays may cause them. So the vehicle must leave before the window closes, or be home by
    /// then if the route planned that.</summary>
    private bool KeepsBreaks(Route later, long now)
    {
        IEnumerable<long> dues =
            from rest in (route.Start.InDepot ? [] : spec.Duty?.Breaks ?? []).Index()
            where rest.Item.Window.Due >= now && !route.Start.Duty.HasRested(rest.Index)
            select rest.Item.Window.Due;
        return dues.All(due => (route.ReturnTime <= due ? later.ReturnTime : later.Start.Time) <= due);
    }
}
