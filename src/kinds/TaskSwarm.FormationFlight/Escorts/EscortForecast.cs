using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Escorts;

/// <summary>The mission as its author can foresee it, for the checks before take-off: each leg that follows a target
/// gets the part of the target's true path as its course. No drone steers by these legs.</summary>
[Immutable]
internal sealed class EscortForecast
{
    /// <summary>The time to award the slots of a leg, to settle in them, and to signal the departure, s.</summary>
    private const double FormingSeconds = 5;

    /// <summary>The most instants at which a target's path is looked at, and the most lines of a course.</summary>
    private const int MaxSteps = 20_000, MaxLines = 2000;

    private readonly FlightPlan _plan;
    private readonly MissionLeg[] _legs;

    /// <summary>When each leg ends, s. Searches and visits count as taking no time.</summary>
    private readonly double[] _ends;
    private readonly List<string> _warnings = [];

    public EscortForecast(FlightPlan plan)
    {
        _plan = plan;
        _legs = [.. plan.Legs];
        _ends = new double[_legs.Length];
        Dictionary<int, TargetProgress> progress = [];
        foreach (MissionLeg leg in plan.Legs)
        {
            _ends[leg.Number] = leg.Awaits.Select(before => _ends[before]).DefaultIfEmpty().Max();
            if (leg is FormationLeg flown)
            {
                progress.TryAdd(leg.GroupNumber, new TargetProgress(plan));
                Add(flown, begins: _ends[leg.Number], progress[leg.GroupNumber]);
            }
        }
    }

    public IReadOnlyList<MissionLeg> Legs => _legs;

    /// <summary>The warnings of legs whose drones will not find their target, or that will end early or never.
    /// </summary>
    public IReadOnlyList<string> Warnings => _warnings;

    /// <summary>Instants between two times, s, as often as the station looks at the target, or fewer.</summary>
    private static IEnumerable<double> Instants(double from, double until)
    {
        double step = Math.Max(FrameHeading.RampSeconds, (until - from) / MaxSteps);
        return Enumerable.Range(0, 2 + (int)(Math.Max(0, until - from) / step)).Select(k => from + (k * step));
    }

    private void Add(FormationLeg leg, double begins, TargetProgress progress)
    {
        Vec3 from = leg.Awaits.Select(before => _legs[before]).OfType<FormationLeg>()
            .Select(before => before.Course.End.Origin).LastOrDefault(_plan.Pads[_plan.DronesOf(leg)[0].Index]);
        Vec3 start = leg.Course.At(0).Origin;
        double travel = Navigator.ProfileOf(_plan.For(leg.Group), start - from).Seconds;
        double formed = leg.Change is null ? begins + travel + FormingSeconds : begins;
        double ready = Math.Max(formed, leg.Route.Departure.Seconds);
        double braking = leg.FliesThrough ? 0 : leg.OrbitSpeed / EscortControl.TurnAcceleration;
        if (leg.Escort?.Target is not int index)
        {
            SimDuration hold = (leg.Escort?.For ?? leg.Route.Hold) + SimDuration.FromSeconds(braking);
            _legs[leg.Number] = leg with { Route = leg.Route with { Hold = hold } };
            _ends[leg.Number] = ready + leg.Course.Seconds + hold.Seconds;
            return;
        }

        MovingTarget target = _plan.Targets[index];
        double reach = target.Range + leg.Shape.With(leg.Slots).Reach;
        Vec3 OriginAt(double seconds) => from + (start - from).ClampLength(_plan.CruiseSpeed * (seconds - begins));
        double looks = Math.Max(begins, leg.FollowsFrom.Seconds);
        double seen = leg.Change is not null ? begins : Instants(looks, Math.Max(formed, target.Path.End))
            .FirstOrDefault(at => OriginAt(at).DistanceTo(target.Path.PositionAt(at)) <= reach, double.NaN);
        if (double.IsNaN(seen))
        {
            _warnings.Add(Invariant($"the drones of leg {leg.Number + 1} will not see {target.Name}, and wait for it; ")
                + "give the leg an at near its way, or raise its range");
            seen = ready;
        }

        double follows = Math.Max(formed, seen);
        _ends[leg.Number] = Math.Max(follows, EndOf(leg, seen, ready, progress)) + braking;
        Course course = CourseAlong(leg, target.Path, follows, _ends[leg.Number]);
        _legs[leg.Number] = leg with
        {
            Course = course,
            Detoured = course,
            Joules = EnergyBudget.ForCourse(_plan.For(leg.Group), course),
            Route = leg.Route with { Hold = SimDuration.FromSeconds(_ends[leg.Number] - formed - course.Seconds) },
        };
    }

    private double EndOf(FormationLeg leg, double seen, double ready, TargetProgress progress)
    {
        Escort escort = leg.Escort!;
        int index = escort.Target!.Value;
        TimedPath path = _plan.Targets[index].Path;
        double latest = Math.Max(ready, Math.Max(seen, path.End)) + (escort.For ?? escort.Stop).Seconds;
        progress.Begin(escort, goesOn: leg.Change is not null);
        double patient = latest + (TargetProgress.Patience * (latest - seen));
        foreach (double at in Instants(seen, latest).Concat(Instants(latest, patient).Skip(2)))
        {
            progress.Note(index, path.PositionAt(at), SimTime.FromSeconds(at));
            if (progress.IsOver(escort, SimTime.FromSeconds(ready), SimTime.FromSeconds(at)))
            {
                WarnIfItMovesOn(leg, path, at);
                return at;
            }
        }

        string why = escort.Until is null ? "is not seen to move" : "does not pass the place of until";
        _warnings.Add(Invariant($"leg {leg.Number + 1} will not end, since {path.Name} {why}; give the leg a for"));
        return latest;
    }

    /// <summary>A halt on the way, as at a traffic light, looks to the drones like the end of the way.</summary>
    private void WarnIfItMovesOn(FormationLeg leg, TimedPath path, double ends)
    {
        Escort escort = leg.Escort!;
        double left = path.Points.Where(point => point.Seconds > ends)
            .Select(point => path.PositionAt(ends).DistanceTo(path.PositionAt(point.Seconds))).DefaultIfEmpty().Max();
        bool isFollowedOn = _plan.Legs.Skip(leg.Number + 1).OfType<FormationLeg>()
            .Any(next => next.Escort?.Target == escort.Target);
        if (escort is { For: null, Until: null } && left > _plan.Control.Tolerance && !isFollowedOn)
        {
            _warnings.Add(Invariant($"leg {leg.Number + 1} will end at {ends:0} s, since {path.Name} stands, but that ")
                + "moves on later; give the leg a longer hold, or an until");
        }
    }

    /// <summary>The course of an origin that stays above a path between two times, s.</summary>
    private Course CourseAlong(FormationLeg leg, TimedPath path, double from, double until)
    {
        double[] corners = [.. path.Points.Select(point => point.Seconds).Where(at => at > from && at < until)];
        double[] times = [from, .. corners.Where((_, i) => i % (1 + (corners.Length / MaxLines)) == 0), until];
        Vec3 OriginAt(double seconds) => path.PositionAt(seconds) + leg.Escort!.Lift;
        double braking = _plan.For(leg.Group).Model.Braking;
        Reference start = leg.Course.End with { Origin = OriginAt(from) };
        List<(double Begins, Course.Step Step)> moves = [];
        foreach ((double begins, double ends) in times.Zip(times.Skip(1)))
        {
            double metres = OriginAt(ends).DistanceTo(moves is [.., var last] ? last.Step.To : start.Origin);
            if (metres >= Course.Shortest)
            {
                moves.Add((begins - from, new Course.Step(OriginAt(ends), metres / (ends - begins), braking, braking)));
            }
        }

        TimedPiece PieceOf(CourseSegment line, (double Begins, Course.Step Step) move) => new(
            new CoursePiece(line, Along: 0, line.Length, Deviation: default, Swap: default, IsSwapped: false),
            move.Begins, new SpeedProfile(line.Length, move.Step.Speed, move.Step.Speed, move.Step.Speed, braking),
            move.Step.Speed + leg.OrbitSpeed);
        double turnsFrom = leg.Route.Heading is null ? _plan.Control.Tolerance : double.PositiveInfinity;
        List<CourseSegment> lines = CourseSegment.Through(start, [.. moves.Select(move => move.Step)], turnsFrom);
        return new Course(start, [.. lines.Zip(moves, PieceOf)]);
    }
}
