namespace TaskSwarm.FormationFlight.Missions;

/// <summary>Finds where the paths of a show break the limits of the drones, the separation or the airspace.</summary>
internal sealed class ShowCheck(FlightPlan plan, IReadOnlyList<TimedPath> paths)
{
    private const double StepSeconds = 0.25;
    private const double MaxSteps = 20_000;

    /// <summary>Limits may be exceeded by this factor: files round their positions.</summary>
    private const double Rounding = 1.02;

    private readonly double _step = Math.Max(StepSeconds, paths.Max(path => path.End) / MaxSteps);
    private readonly SortedDictionary<string, Breach> _breaches = new(StringComparer.Ordinal);

    /// <summary>One clause for each limit that is broken, with the worst instance and the number of drones.</summary>
    public IReadOnlyList<string> Findings()
    {
        double end = paths.Max(path => path.End);
        for (int k = 0; k * _step <= end; k++)
        {
            CheckInstant(k * _step);
        }

        return
        [
            .. _breaches.Select(breach => Invariant(
                $"the show breaks {breach.Key} with {breach.Value.Drones.Count} of {paths.Count} drones, ")
                + $"worst {breach.Value.Text}"),
        ];
    }

    private string NameOf(int drone) => FlightPlan.NameOf(drone, paths.Count);

    private void CheckInstant(double seconds)
    {
        Vec3[] now = [.. paths.Select(path => path.PositionAt(seconds))];
        Vec3[] steps = [.. paths.Select((path, i) => path.PositionAt(seconds + _step) - now[i])];
        DroneModel model = plan.Model;
        for (int i = 0; i < now.Length; i++)
        {
            // Over two steps on each side, since the corners of a sampled path are not flown.
            Vec3 bend = paths[i].PositionAt(seconds + (2 * _step))
                + paths[i].PositionAt(seconds - (2 * _step)) - (now[i] * 2);
            double acceleration = seconds < 2 * _step ? 0 : bend.Length / (4 * _step * _step);
            Limit("drones.maxSpeed", steps[i].Length / _step, model.MaxSpeed, "m/s", i, seconds);
            Limit("drones.maxClimb", steps[i].Z / _step, model.MaxClimb, "m/s", i, seconds);
            Limit("drones.maxDescent", -steps[i].Z / _step, model.MaxDescent, "m/s", i, seconds);
            Limit("drones.maxAcceleration", acceleration, model.MaxAcceleration, "m/s2", i, seconds);
            if (PreflightCheck.Obstruction(plan, now[i]) is { } where)
            {
                Note("the airspace", -now[i].Z, [i], Invariant($"{NameOf(i)} at {seconds:0.#} s: {where}"));
            }
        }

        CheckSeparation(now, steps, seconds);
    }

    private void CheckSeparation(Vec3[] now, Vec3[] steps, double seconds)
    {
        double asked = plan.Control.Separation;
        var shape = new GuardParameters(asked, Math.Max(asked, plan.Control.Downwash ?? 0), asked, asked);
        double reach = shape.Downwash + (2 * steps.Max(step => step.Length));
        foreach ((int a, int b, _) in asked > 0 ? ProximityPairs.Within(now, reach) : [])
        {
            Vec3 apart = shape.Flatten(now[a] - now[b]);
            double least = VectorMath.NearestOnSegment(apart, apart + shape.Flatten(steps[a] - steps[b])).Length;
            if (least * Rounding < asked && now[a].Z > 0 && now[b].Z > 0)
            {
                Note("control.separation", -least, [a, b], Invariant(
                    $"{NameOf(a)} and {NameOf(b)} at {seconds:0.#} s: {least:0.##} m instead of {asked:0.##}"));
            }
        }
    }

    private void Limit(string field, double value, double limit, string unit, int drone, double seconds)
    {
        if (value > limit * Rounding && !plan.Ideal)
        {
            Note(field, value, [drone], Invariant(
                $"{NameOf(drone)} at {seconds:0.#} s: {value:0.#} {unit} instead of {limit:0.#}"));
        }
    }

    private void Note(string limit, double severity, int[] drones, string text)
    {
        Breach? known = _breaches.GetValueOrDefault(limit);
        Breach worst = known is null || severity > known.Severity
            ? new Breach(severity, text, known?.Drones ?? [])
            : known;
        worst.Drones.UnionWith(drones);
        _breaches[limit] = worst;
    }

    private sealed record Breach(double Severity, string Text, SortedSet<int> Drones);
}
