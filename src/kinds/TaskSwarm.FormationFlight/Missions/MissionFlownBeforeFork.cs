using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>The part of a mission that is already flown at a fork, and that the fork so must not change.</summary>
/// <param name="Progress">The legs that have begun, and those that are over.</param>
/// <param name="Found">The targets that are found.</param>
/// <param name="DepartureIn">When the frame of a formation that is under way sets off.</param>
/// <param name="Now">The time of the fork.</param>
internal sealed record MissionFlownBeforeFork(
    MissionProgress Progress, IReadOnlyList<int> Found, Func<MissionLeg, SimTime> DepartureIn, SimTime Now)
{
    /// <summary>Places closer than this count as equal, m.</summary>
    private const double Rounding = 1e-3;

    public void RequireSame(FlightPlan before, FlightPlan after)
    {
        if (before.Targets.Where((old, i) => i >= after.Targets.Count || !IsSameSoFar(old, after.Targets[i]))
            .FirstOrDefault() is { } moved)
        {
            throw ForkPoint.ChangeOfPast($"removes the target {moved.Name}, or changes its way so far");
        }

        if (!DriftsSoFar(before).SequenceEqual(DriftsSoFar(after)))
        {
            throw ForkPoint.ChangeOfPast("changes the GPS outages so far");
        }

        foreach (MissionLeg leg in before.Legs.Where(leg => Progress.HasBegun(leg.Number)))
        {
            bool isOver = Progress.IsOver(leg.Number);
            string? change = (leg, after.LegAt(leg.Number)) switch
            {
                (_, { } now) when now.GroupNumber != leg.GroupNumber => "changes the group of",
                (FormationLeg old, FormationLeg now) => ChangeOf(old, now, isOver),
                (SearchLeg old, SearchLeg now) => ChangeOf(old, now, isOver),
                (VisitLeg old, VisitLeg now) => ChangeOf(old, now, isOver),
                (LandingLeg old, LandingLeg now) => isOver && old.Place != now.Place ? "changes" : null,
                (ShowLeg old, ShowLeg now) =>
                    old.Paths.Zip(now.Paths, IsSameSoFar).Contains(false) ? "changes the paths flown in" : null,
                _ => "removes or replaces",
            };
            if (change is not null)
            {
                string state = isOver ? "over" : "under way";
                throw ForkPoint.ChangeOfPast(
                    Invariant($"{change} leg {leg.Number + 1} ({leg.Name}), which is {state}"));
            }
        }
    }

    /// <summary>
    /// How a fork illegally changes a visit leg; null if it does not. Points may be added while the leg is under way.
    /// </summary>
    private static string? ChangeOf(VisitLeg old, VisitLeg now, bool isOver)
    {
        if (now.Points.Count < old.Points.Count
            || !old.Points.Zip(now.Points).All(two => two.First.IsSameAs(two.Second)))
        {
            return "changes the points of";
        }

        if (isOver && now.Points.Count > old.Points.Count)
        {
            return "adds a point to";
        }

        bool keepsNumbers =
            old.Tasks == now.Tasks && old.TaskOf(old.Points.Count - 1) == now.TaskOf(old.Points.Count - 1);
        return keepsNumbers ? null : "renumbers the points (add one with visit[]=, and before any new leg) of";
    }

    private static bool IsSame(Reference old, Reference now) =>
        old.Origin.DistanceTo(now.Origin) <= Rounding && old.Heading.DistanceTo(now.Heading) <= Rounding;

    private static bool IsBentAlike(Reference old, Reference now, IReadOnlyList<Vec3> offsets) =>
        (old.Track ?? now.Track) is null
        || offsets.All(offset => old.ArmOf(offset).DistanceTo(now.ArmOf(offset)) <= Rounding);

    private static bool IsSame(LegSection old, LegSection now) =>
        (old.Formation?.Value, old.Speed.Value) == (now.Formation?.Value, now.Speed.Value)
        && old.Waypoints.SequenceEqual(now.Waypoints)
        && old.Stops.SequenceEqual(now.Stops)
        && (old.FollowGround, old.Departure, old.FlyThrough) == (now.FollowGround, now.Departure, now.FlyThrough)
        && old.Speeds.Select(speed => speed.Value).SequenceEqual(now.Speeds.Select(speed => speed.Value))
        && (old.Heading, old.Hold, old.FormWithin, old.ArriveWithin, old.OnTheWay, old.Light, old.Swath)
            == (now.Heading, now.Hold, now.FormWithin, now.ArriveWithin, now.OnTheWay, now.Light, now.Swath);

    private string? ChangeOf(FormationLeg old, FormationLeg now, bool isOver)
    {
        if (old.Tasks != now.Tasks || (!isOver && old.Slots != now.Slots))
        {
            return "changes the number of slots in";
        }

        if (old.Course.At(0).Origin.DistanceTo(now.Course.At(0).Origin) > Rounding)
        {
            return "moves the start of";
        }

        if (isOver)
        {
            return IsSame(old.Route, now.Route) && old.Escort == now.Escort ? null : "changes";
        }

        if ((old.Escort?.Target, old.Escort is null) != (now.Escort?.Target, now.Escort is null))
        {
            return "changes what is followed in";
        }

        if (old.Route.Swath != now.Route.Swath)
        {
            return "changes the swath of";
        }

        if (IsSameSoFar(old.Course, now.Course, old.Shape.With(old.Slots).Offsets, DepartureIn(old)))
        {
            return null;
        }

        return "changes the way or the speed (which wind and the drones' limits bound) flown so far in";
    }

    private string? ChangeOf(SearchLeg old, SearchLeg now, bool isOver)
    {
        IReadOnlyList<Vec3> known = old.Search.Targets;
        IReadOnlyList<Vec3> targets = now.Search.Targets;
        if (!old.Strips.SequenceEqual(now.Strips))
        {
            return "changes the strips of";
        }

        if (isOver && !known.SequenceEqual(targets))
        {
            return "changes the targets of";
        }

        if (Found.Any(t => t >= targets.Count || targets[t] != known[t]))
        {
            return "moves or removes a target found in";
        }

        if ((isOver || Found.Count > 0) && old.Search.Call != now.Search.Call)
        {
            return "changes the calls to the finds of";
        }

        return null;
    }

    /// <summary>
    /// Whether two courses agree up to the fork. The frame's position follows from the time since departure, so on a
    /// different course it would jump.
    /// </summary>
    private bool IsSameSoFar(Course old, Course now, IReadOnlyList<Vec3> offsets, SimTime departure)
    {
        double flown = Now.Seconds - departure.Seconds;
        return old.Lines.Concat(now.Lines).Select(line => line.Begins).Append(old.Seconds).Append(flown)
            .All(at => at > flown || (IsSame(old.At(at), now.At(at)) && IsBentAlike(old.At(at), now.At(at), offsets)));
    }

    private IEnumerable<(int, Vec3)> DriftsSoFar(FlightPlan plan) => plan.GpsErrors.Drifts
        .Where(drift => drift.Outage.At < Now).Select(drift => (drift.Outage.Agent.Index, drift.At(Now)));

    private bool IsSameSoFar(MovingTarget old, MovingTarget now) =>
        old.Path.Points.Concat(now.Path.Points).Select(point => Math.Min(point.Seconds, Now.Seconds)).Distinct()
            .All(at => old.Path.PositionAt(at).DistanceTo(now.Path.PositionAt(at)) <= Rounding);

    /// <summary>
    /// Whether two show paths agree up to the fork, including the point that the drone is heading for.
    /// </summary>
    private bool IsSameSoFar(TimedPath old, TimedPath now)
    {
        int flown = 1 + old.Points.Count(point => point.Seconds < Now.Seconds);
        return old.Points.Take(flown).SequenceEqual(now.Points.Take(flown));
    }
}
