using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>What the pre-flight report says of a visit.</summary>
internal sealed class VisitPreflightReport(FlightPlan plan, VisitLeg leg)
{
    private const int MaxNamed = 4;

    private ForeseenRoute[] Routes => field ??= [.. plan.VisitForecast!.RoutesOf(leg)];

    /// <summary>The highest speed of any drone, and the limit of that drone, m/s.</summary>
    public (double Speed, double Limit) Fastest => Routes.Where(static route => route.Points.Count > 0)
        .Select(route => (PeakOn(route), route.Terms.Ways.Plan.Model.MaxSpeed)).DefaultIfEmpty().Max();

    /// <summary>
    /// Warnings of points that will be left out, unless the scenario has warned of them already, and of points that are
    /// too close together.
    /// </summary>
    public IEnumerable<string> Warnings()
    {
        IEnumerable<int> all = Enumerable.Range(0, leg.Points.Count);
        foreach (IGrouping<FlightReason?, int> alike
            in all.Except(Routes.SelectMany(static route => route.Points)).GroupBy(WhyLeftOut))
        {
            if (alike.Key is FlightReason reason)
            {
                yield return reason is FlightReason.NoRoom
                    ? Invariant($"about {MissionVerdict.Some(alike.Count(), "point")} of leg {leg.Number + 1} ")
                        + "will not be visited: batteries or windows leave no room for all"
                    : $"{Name([.. alike])} will not be visited: {reason}";
            }
        }

        int[] near = [.. all.Where(point => leg.TooNear(point, plan.Guard).Any(other => MayMeet(point, other)))];
        if (near.Length > 0 && plan.DronesOf(leg).Count > 1)
        {
            yield return $"{Name(near)} are too near for two drones, so drones may wait for each other, which takes "
                + "more time and energy";
            if (near.Where(HasTimeLimit).ToArray() is [_, ..] limited)
            {
                yield return $"bids do not include that wait, so {Name(limited)} may be late or fail; give near points "
                    + "windows that do not overlap";
            }
        }

        if (Routes.Any(static route => route.IsCut))
        {
            yield return Invariant($"{plan.Visits!.Allocation.Strategy.Name} ignores battery limits, so its routes in ")
                + Invariant($"leg {leg.Number + 1} are cut to what can be flown; contract-net plans with them");
        }
    }

    private bool HasTimeLimit(int point) => leg.Points[point] is var limits
        && SimTime.Min(SimTime.Min(limits.Due, limits.Deadline), limits.LatestStart) < SimTime.Never;

    private bool MayMeet(int point, int other) =>
        leg.Points[point].Opens < leg.Points[other].Deadline && leg.Points[other].Opens < leg.Points[point].Deadline;

    private string Name(int[] points) =>
        Invariant($"{Listing.Some(points.Select(leg.LabelOf), MaxNamed)} of leg {leg.Number + 1}");

    /// <summary>
    /// Why the forecast leaves a point out; null if no drone has the skills, or if it is only too early to tell.
    /// </summary>
    private FlightReason? WhyLeftOut(int point)
    {
        if (plan.IsBeyondRadio(leg.Points[point].At))
        {
            return new FlightReason.OutOfRange();
        }

        FlightReason[] reasons =
        [
            .. Routes.Select(static route => route.Terms).Where(terms => terms.MayTake(point))
                .Select(terms => terms.Forecast([point]).Failure?.Reason ?? new FlightReason.NoRoom()),
        ];
        if (reasons.Contains(new FlightReason.TooEarly()))
        {
            return null;
        }

        return Array.Find(reasons, static reason => reason is FlightReason.NoRoom) ?? reasons.FirstOrDefault();
    }

    private double PeakOn(ForeseenRoute route)
    {
        FlightPlan own = route.Terms.Ways.Plan;
        Vec3[] places = [route.Terms.Start.Place, .. route.Points.Select(point => leg.Points[point].At)];
        Vec3 home = (route.Terms.Ways.HomePad ?? places[^1]) with { Z = places[^1].Z };
        return places.Zip(places.Skip(1).Append(home), (from, to) => Navigator.ProfileOf(own, to - from).Peak).Max();
    }
}
