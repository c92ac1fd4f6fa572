namespace TaskSwarm.FormationFlight.Control;

/// <summary>How much room a formation takes for a corner, in ascending order.</summary>
internal enum CornerRounding
{
    /// <summary>The formation stops, and turns on the spot.</summary>
    Stop,

    /// <summary>The formation keeps moving, but stays very close to the straight lines.</summary>
    Tight,

    /// <summary>The formation cuts the corner by half as much as with <see cref="Wide"/>.</summary>
    Narrow,

    /// <summary>The formation may cut the corner by the full allowed distance from the waypoint.</summary>
    Wide,
}

/// <summary>The distances before and after a corner over which the reference frame changes from one segment to the
/// next.</summary>
/// <param name="Shift">The distance over which the origin's direction of travel changes, m; 0 at a stop.</param>
/// <param name="Yaw">The distance over which the heading changes, m; 0 at a stop. At the start of a course, the whole
/// change lies after the corner.</param>
internal readonly record struct CornerBlend(double Shift, double Yaw)
{
    /// <summary>The share of the largest allowed corner cut that a tight corner may use.</summary>
    private const double TightShare = 1.0 / 16;

    /// <summary>Waypoints that follow each other within this time are smoothed together, s.</summary>
    private const double SmoothingSeconds = 0.25;

    /// <summary>Half of a turn takes at least this time at cruise speed, s.</summary>
    private const double YawSeconds = 2;

    /// <summary>Half of a wide turn is at least this many times as long as the formation's radius. At a right angle,
    /// the inner slots then still fly forwards.</summary>
    private const double YawRadii = 2;

    /// <summary>A corner is rounded no more than is needed to fly it with this share of the allowed acceleration.
    /// </summary>
    private const double EasyShare = 0.25;

    public bool IsStop => Yaw == 0;

    /// <summary>The blend at the start of each segment.</summary>
    /// <param name="segments">The course.</param>
    /// <param name="roundings">The rounding of each corner.</param>
    /// <param name="maxCut">The greatest distance at which the origin may pass a waypoint, m.</param>
    /// <param name="reach">Level distance of the outermost slot from the origin, m.</param>
    public static CornerBlend[] Of(
        IReadOnlyList<CourseSegment> segments, IReadOnlyList<CornerRounding> roundings, double maxCut, double reach)
    {
        var blends = new CornerBlend[segments.Count + 1];
        for (int i = 1; i < segments.Count; i++)
        {
            blends[i] = Wanted(segments[i - 1], segments[i], roundings[i], maxCut, reach)
                .ShortenedFor(blends[i - 1], segments[i - 1].Length);
        }

        for (int i = segments.Count - 1; i > 0; i--)
        {
            blends[i] = blends[i].ShortenedFor(blends[i + 1], segments[i].Length);
        }

        if (segments is [var first, ..] && roundings[0] != CornerRounding.Stop)
        {
            blends[0] = new CornerBlend(0, Math.Min(first.Length, 2 * YawSeconds * first.Step.Speed));
        }

        return blends[..^1];
    }

    private static CornerBlend Wanted(
        CourseSegment before, CourseSegment after, CornerRounding rounding, double maxCut, double reach)
    {
        if (rounding == CornerRounding.Stop)
        {
            return default;
        }

        double share = rounding switch
        {
            CornerRounding.Wide => 1,
            CornerRounding.Narrow => 0.5,
            _ => TightShare,
        };
        double speed = Math.Max(before.Step.Speed, after.Step.Speed);
        double acceleration = Math.Min(before.Step.TurnAcceleration, after.Step.TurnAcceleration);
        double kink = after.Kink.Length;

        // A parabola that begins at a distance d passes at d kink / 4, with an acceleration of v^2 kink / (2 d).
        double allowed = 4 * share * maxCut / kink;
        double easy = speed * speed * kink / (2 * EasyShare * acceleration);
        double room = Math.Min(before.Length, after.Length) / 2;
        double least = Math.Min(maxCut, SmoothingSeconds * speed);
        return new CornerBlend(
            Math.Min(allowed, Math.Max(least, Math.Min(easy, room))),
            Math.Max(YawSeconds * speed, share * YawRadii * reach));
    }

    /// <summary>This blend, shortened so that it does not reach beyond the far end of the blend of a corner that is
    /// <paramref name="metres"/> away. Blends then begin and end in order, so that direction and heading never
    /// overshoot, and no blend spans a stop.</summary>
    private CornerBlend ShortenedFor(CornerBlend other, double metres) =>
        new(Math.Min(Shift, other.Shift + metres), Math.Min(Yaw, other.Yaw + metres));
}
