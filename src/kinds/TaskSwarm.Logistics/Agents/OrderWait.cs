using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Logistics.Plans;

namespace TaskSwarm.Logistics.Agents;

/// <summary>Decides whether a standing vehicle waits for further orders. Where the dispatcher draws futures, it asks
/// before it leaves its depot, and before it drives home. Otherwise it judges by the orders so far. Either way it
/// leaves while its route is still in time. Times are microseconds.</summary>
internal sealed class OrderWait(FleetPlan plan, VehicleSpec spec, Route route, TourLog tour, WakeTimer timer)
{
    /// <summary>The vehicle waits so many reply times for an answer, which may take two sessions.</summary>
    private const int RepliesAwaited = 20;

    /// <summary>The last moment is found to a second.</summary>
    private const long Resolution = 1_000_000;

    /// <summary>A vehicle on tour waits for orders at most so long after its last service.</summary>
    private const long LongestOnTour = 45 * PlannedTimes.Minute;

    private DepartureAdvice? _advice;

    /// <summary>Until when it waits for the answer to its question; null if it has not asked.</summary>
    private long? _answerBy;

    /// <summary>The last result of <see cref="WaitsUntil"/>, with what it depends on.</summary>
    private (int Version, long Expected, long Until) _wait;

    public ArrivalsSoFar Arrivals { get; } = new(plan, spec);

    /// <summary>Nobody is kept aboard, and no load, for the sake of orders that may come.</summary>
    private long StandsUntil => (route.Start.InDepot, tour.HasPickedUp) switch
    {
        (true, _) => TimeWindow.Latest,
        (_, true) => 0,
        _ => tour.Served + LongestOnTour,
    };

    private long AnswerMicros => RepliesAwaited * plan.ContractNet.ReplyWithin.Micros;

    /// <summary>Follows advice, unless the vehicle cannot wait so long.</summary>
    public void Hear(DepartureAdvice advice, long now)
    {
        if (plan.Outlook is { } outlook)
        {
            long until = advice.Until + outlook.Reserve;
            _advice = advice with { Stays = advice.Stays && LastMoment(now, until) == until };
            _answerBy = null;
        }
    }

    /// <summary>When a vehicle that is ready at a time leaves if it hears nothing more.</summary>
    public long LeavesAt(long ready) => route.Start.InDepot && NeedsAdvice(ready)
        ? LastMoment(ready, _answerBy ?? (Math.Max(ready, _advice?.Until ?? 0) + AnswerMicros))
        : ready;

    /// <summary>Whether a vehicle without stops stays where it is, and does not drive home yet.</summary>
    public bool StaysOut(AgentContext context) =>
        (context.Now.Micros < StandsUntil && AwaitsAdvice(context))
        || timer.TrySetBy(context, WaitsUntil(context.Now.Micros));

    /// <summary>Until when a standing vehicle waits for further orders; no later than now if it does not.</summary>
    public long WaitsUntil(long now)
    {
        long expected = Math.Min(Arrivals.ExpectedUntil, StandsUntil);
        if (expected <= now || now < plan.Kept.Now || !plan.VehiclesWait || !GainsByWaiting())
        {
            return now;
        }

        if ((_wait.Version, _wait.Expected) != (route.Version, expected))
        {
            long until = LastMoment(now, expected + Arrivals.Reserve) - Arrivals.Reserve;
            _wait = (route.Version, expected, until - (until % PlannedTimes.Minute));
        }

        return _wait.Until;
    }

    /// <summary>In the depot it needs room for another load. On tour, waiting must be free, and further loads at hand.
    /// </summary>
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

    /// <summary>Asks when that is due. True while the vehicle stays, or waits for the answer.</summary>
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
            if (timer.TrySetBy(context, LastMoment(now, staysUntil + reserve) - reserve))
            {
                return true;
            }

            context.Send(plan.Dispatcher, new ReadyToLeave());
            _answerBy = now + AnswerMicros;
        }

        return timer.TrySetBy(context, LastMoment(now, _answerBy.Value));
    }

    public void ForgetAdvice()
    {
        _advice = null;
        _answerBy = null;
    }

    /// <summary>The latest departure between two times that keeps all rules, and ends the route within the run; the
    /// first time if there is none.</summary>
    private long LastMoment(long from, long until)
    {
        Route trial = route.Copy();
        bool MayLeaveAt(long time)
        {
            trial.StartFrom(route.Start with { Time = Math.Max(route.Start.Time, time) });
            return trial.IsFeasible && trial.ReturnTime <= plan.EndMicros && KeepsBreaks(trial, from);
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

    /// <summary>A route lets a delayed driver take a break after its window, but a wait by choice is no delay. So the
    /// vehicle leaves while the window is open, or is home by then if it has planned to be.</summary>
    private bool KeepsBreaks(Route later, long now)
    {
        IEnumerable<long> dues =
            from rest in (route.Start.InDepot ? [] : spec.Duty?.Breaks ?? []).Index()
            where rest.Item.Window.Due >= now && !route.Start.Duty.HasRested(rest.Index)
            select rest.Item.Window.Due;
        return dues.All(due => (route.ReturnTime <= due ? later.ReturnTime : later.Start.Time) <= due);
    }
}
