using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Tests.AllKinds.Referee;

/// <summary>
/// Judges a day of a fleet from its scenario and its committed events, with arithmetic of its own: it shares no code
/// with routes and bids, so an error there cannot excuse itself.
/// </summary>
internal sealed class FleetReferee(FleetDay day, DayLog log)
{
    /// <summary>The time that the dispatcher may take to hear of an order or a repair and to award an order, minutes.
    /// </summary>
    private const double Notice = 15;

    /// <summary>A plan must have so much time left, minutes: messages take time, and lengths are rounded up.</summary>
    private const double Slack = 1;

    /// <summary>The faults of the day, one for each order.</summary>
    public IEnumerable<Finding> Judge(TaskLedger ledger)
    {
        for (int order = 0; order < day.Orders.Count; order++)
        {
            TaskRecord? task = ledger.Find(new TaskId(order));
            if ((task is null ? new Finding(Law.ClosesEveryTask, "was never announced") : Judge(order, task)) is { } f)
            {
                yield return f with { What = $"{day.Orders[order].Name} {f.What}" };
            }
        }
    }

    private Finding? Judge(int order, TaskRecord task)
    {
        if (task.State == TaskState.Done)
        {
            return IsDelivered(order) ? null : new Finding(
                Law.ReportsOnlyWhatIsDone, "counts as done without its stops, one after the other");
        }

        string state = $"is {task.State} at the end ({task.Reason ?? "no reason"})";
        if (log.Of<StopServed>().Any(s => s.Event.Request == order) || task.State == TaskState.Started)
        {
            return new Finding(Law.CompletesWhatIsBegun, $"{state}, its load aboard a vehicle that was repaired");
        }

        return !task.IsFinal && (task.State == TaskState.Awarded || task.Reason is null)
            ? new Finding(Law.ClosesEveryTask, state)
            : Chance(order) is { } chance ? chance with { What = $"{state}, but {chance.What}" } : null;
    }

    private bool IsDelivered(int order)
    {
        StopServed[] stops = [.. log.Of<StopServed>().Select(s => s.Event).Where(s => s.Request == order)];
        Order wanted = day.Orders[order];
        int fetched = wanted.Pickup is { } pickup
            ? Array.FindIndex(stops, s => s.Kind == StopKind.Pickup && IsAt(s.At, pickup.At))
            : 0;
        return fetched >= 0
            && stops.Skip(fetched).Any(s => s.Kind != StopKind.Pickup && IsAt(s.At, wanted.Delivery.At));
    }

    private static bool IsAt(Vec3 place, Spot spot) =>
        Math.Abs(place.X - (1000 * spot.X)) < 1 && Math.Abs(place.Y - (1000 * spot.Y)) < 1;

    /// <summary>The best chance to serve an order that was given up.</summary>
    private Finding? Chance(int order) => Enumerable.Range(0, day.Vans.Count)
        .SelectMany(van => ChancesOf(van, day.Orders[order], SeekingFrom(order)))
        .OrderBy(f => f.Law).FirstOrDefault();

    /// <summary>From when on an order needed a vehicle, minutes of the day: it was released, or its holder had broken
    /// down. That an idle vehicle should have had it instead is known only afterwards.</summary>
    private double SeekingFrom(int order)
    {
        double from = day.Orders[order].Release is { } release ? release + Notice : 0;
        (double At, int Agent, TaskAwarded Event)[] awards =
            [.. log.Of<TaskAwarded>().Where(a => a.Event.Task.Number == order)];
        foreach ((double at, int agent, _) in log.Of<AgentCrashed>())
        {
            if (awards.LastOrDefault(a => a.At <= at).Event?.Winner.Index == agent)
            {
                from = Math.Max(from, Clock(at) + Notice);
            }
        }

        return from;
    }

    private IEnumerable<Finding> ChancesOf(int van, Order order, double seeking)
    {
        Van vehicle = day.Vans[van];
        if (order.Load > vehicle.Capacity)
        {
            yield break;
        }

        foreach ((Span free, bool isLast) in FreeTimes(van))
        {
            double from = Math.Max(free.From, seeking);
            foreach (bool isLate in isLast ? [false, true] : new[] { false })
            {
                if (HomeAt(vehicle, order, from, isLate) is { } home && home + Slack <= free.To)
                {
                    Law law = isLate ? Law.PrefersLateToNever
                        : isLast ? Law.GivesUpNothingPossible : Law.UsesTimeBetweenTours;
                    yield return new Finding(law, FormattableString.Invariant(
                        $"{vehicle.Name}, in its depot at minute {from:0} of the day, could be home at {home:0}")
                        + (isLate ? ", late at a stop" : ""));
                }
            }
        }
    }

    /// <summary>When a vehicle was up, in its depot and in its shift, minutes of the day; the last of these times
    /// follow its last tour.</summary>
    private IEnumerable<(Span Free, bool IsLast)> FreeTimes(int van)
    {
        Van vehicle = day.Vans[van];
        double[] left = [.. log.Of<TourBegan>().Where(t => t.Agent == van + 1).Select(t => Clock(t.At))];
        double[] back = [.. log.Of<TourEnded>().Where(t => t.Agent == van + 1).Select(t => Clock(t.At))];
        for (int tour = 0; tour <= left.Length && tour <= back.Length; tour++)
        {
            bool isLast = tour == left.Length;
            IEnumerable<Span> free =
            [
                new Span(
                    tour == 0 ? vehicle.From : Math.Max(vehicle.From, back[tour - 1] + vehicle.Turnaround),
                    isLast ? vehicle.To : Math.Min(vehicle.To, left[tour] - vehicle.Turnaround)),
            ];
            foreach (Span outage in log.OutagesOf(van + 1))
            {
                var down = new Span(Clock(outage.From), Clock(outage.To) + Notice);
                free = [.. free.SelectMany(f => f.Without(down))];
            }

            foreach (Span span in free.Where(f => f.From < f.To))
            {
                yield return (span, isLast);
            }
        }
    }

    private static double Clock(double seconds) => (seconds / 60) - FleetDay.Planning;

    /// <summary>When a vehicle that serves nothing but this order is back, minutes of the day; null if it cannot.
    /// </summary>
    private static double? HomeAt(Van van, Order order, double from, bool mayBeLate)
    {
        (double time, double length, Spot place) = (from, 0, van.Depot);
        foreach (Site site in order.Pickup is { } pickup ? [pickup, order.Delivery] : new[] { order.Delivery })
        {
            Drive(site.At);
            time = Math.Max(time, site.From);
            if (!mayBeLate && time + Slack > site.To)
            {
                return null;
            }

            time += site.Service;
        }

        Drive(van.Depot);
        return length < (van.Range ?? double.PositiveInfinity) ? time : null;

        void Drive(Spot to)
        {
            double leg = van.Detour * Math.Sqrt(Math.Pow(to.X - place.X, 2) + Math.Pow(to.Y - place.Y, 2));
            (time, length, place) = (time + (60 * leg / van.Speed), length + leg, to);
        }
    }
}
