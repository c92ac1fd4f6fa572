namespace TaskSwarm.Tests.Kinds.FormationFlight.Exports;

/// <summary>Where a mission asks the slots of a formation to be, by the rules of the model's declaration: straight
/// lines at 2 m/s², and at each corner a stop for a turn or a swap of sides at 1 m/s². The corners must be sharp.
/// </summary>
internal sealed class AskedFormation
{
    private const double AlongLines = 2;
    private const double InTurns = 1;

    private readonly List<Phase> _phases = [];

    /// <summary>Lays out the course through some points.</summary>
    /// <param name="shape">The name of the shape: vee, line or column.</param>
    /// <param name="slots">Their number.</param>
    /// <param name="spacing">Their distance.</param>
    /// <param name="points">The start and the waypoints.</param>
    /// <param name="speed">The speed on the lines.</param>
    public AskedFormation(string shape, int slots, double spacing, IReadOnlyList<Xyz> points, double speed)
    {
        Xyz[] offsets = [.. Enumerable.Range(0, slots).Select(slot => OffsetOf(shape, slot, slots) * spacing)];
        Xyz[]? mirrored = Mirrored(shape, offsets);
        double reach = offsets.Max(offset => offset.Length);
        double course = CourseOf(points[1] - points[0]);
        var pose = new Pose(points[0], course, offsets);
        foreach (Xyz next in points.Skip(1))
        {
            double angle = Math.IEEERemainder(CourseOf(next - pose.Origin) - course, 2 * Math.PI);
            course += angle;
            Pose turned = pose with { Heading = pose.Heading + angle };
            double sweep = Math.Abs(angle) * reach;
            double rest = angle - (Math.Sign(angle) * Math.PI);
            double swap = (Math.Abs(rest) * reach) + (mirrored?.Zip(offsets, (a, b) => (a - b).Length).Max() ?? sweep);
            if (Math.Abs(angle) > Math.PI / 2 && swap < sweep - 1)
            {
                turned = new Pose(pose.Origin, pose.Heading + rest, pose.Offsets == offsets ? mirrored! : offsets);
                sweep = swap;
            }

            _phases.Add(new Phase(pose, turned, sweep, Math.Min(speed, Math.Sqrt(InTurns * reach)), InTurns));
            pose = turned with { Origin = next };
            _phases.Add(new Phase(turned, pose, (next - turned.Origin).Length, speed, AlongLines));
        }
    }

    /// <summary>The places of the slots some seconds after the departure.</summary>
    public Xyz[] At(double seconds)
    {
        foreach (Phase phase in _phases)
        {
            if (seconds < phase.Seconds)
            {
                return phase.SlotsAt(phase.ShareAt(Math.Max(0, seconds)));
            }

            seconds -= phase.Seconds;
        }

        return _phases[^1].SlotsAt(1);
    }

    private static double CourseOf(Xyz way) => Math.Atan2(way.Y, way.X);

    private static Xyz OffsetOf(string shape, int slot, int slots)
    {
        int rank = (slot + 1) / 2;
        int side = slot % 2 == 1 ? 1 : -1;
        return shape switch
        {
            "vee" => new Xyz(-rank, side * rank, 0) * Math.Sqrt(0.5),
            "line" => new Xyz(0, (side * rank) - (slots % 2 == 0 ? 0.5 : 0), 0),
            _ => new Xyz(-slot, 0, 0),
        };
    }

    /// <summary>Where the drones are, seen in the old heading, when the shape faces the other way; null for a vee
    /// with arms of two lengths.</summary>
    private static Xyz[]? Mirrored(string shape, Xyz[] offsets)
    {
        if (shape == "vee")
        {
            return offsets.Length % 2 == 1 ? [.. offsets.Select(offset => offset with { X = -offset.X })] : null;
        }

        double length = -offsets.Min(offset => offset.X);
        return [.. offsets.Select(offset => offset with { X = offset.X + length })];
    }

    private sealed record Pose(Xyz Origin, double Heading, Xyz[] Offsets);

    /// <summary>A motion from rest to rest over some metres.</summary>
    private sealed record Phase(Pose From, Pose To, double Metres, double Speed, double Acceleration)
    {
        public double Seconds => Metres < 1e-6 ? 0 : (Metres / Peak) + (Peak / Acceleration);

        private double Peak => Math.Min(Speed, Math.Sqrt(Metres * Acceleration));

        public double ShareAt(double seconds)
        {
            double ramp = Peak / Acceleration;
            double braking = Math.Max(0, seconds - (Seconds - ramp));
            double cruising = Math.Max(0, seconds - ramp);
            return Seconds == 0 ? 0
                : Acceleration / 2 * ((seconds * seconds) - (cruising * cruising) - (braking * braking)) / Metres;
        }

        public Xyz[] SlotsAt(double share) =>
        [
            .. From.Offsets.Zip(To.Offsets, (before, after) => before + ((after - before) * share))
                .Select(offset => offset.Turned(double.Lerp(From.Heading, To.Heading, share)))
                .Select(arm => From.Origin + ((To.Origin - From.Origin) * share) + arm),
        ];
    }
}
