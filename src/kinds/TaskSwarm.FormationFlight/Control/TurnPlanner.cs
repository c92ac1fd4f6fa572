namespace TaskSwarm.FormationFlight.Control;

/// <summary>How a formation turns at a stop.</summary>
/// <param name="Angle">The change of heading, rad, positive to the left.</param>
/// <param name="Swaps">Whether the formation swaps sides during the turn.</param>
/// <param name="Sweep">The speed profile of the slot that moves farthest.</param>
internal sealed record CornerTurn(double Angle, bool Swaps, SpeedProfile Sweep);

/// <summary>Plans the turns that a formation makes on the spot.</summary>
/// <param name="shape">The formation.</param>
/// <param name="fastest">The speed that a slot can fly in every direction, m/s.</param>
/// <param name="acceleration">Acceleration of the outermost slot, both tangential and centripetal, m/s^2.</param>
/// <param name="spacing">The distance that slots keep while they swap sides, m.</param>
internal sealed class TurnPlanner(Formation shape, double fastest, double acceleration, double spacing)
{
    /// <summary>A turn is slight if it moves the outermost slot by at most this distance, m.</summary>
    private const double ShortSweep = 1;

    /// <summary>Replaces <see cref="ShortSweep"/> for turns up to <see cref="SlightAngle"/>, m.</summary>
    private const double SlightSweep = 8;
    private const double SlightAngle = 15 * Math.PI / 180;

    /// <summary>An off-centre formation swaps sides only in turns of at least this angle, since the swap changes its
    /// shape.</summary>
    private const double ReversalAngle = 165 * Math.PI / 180;

    private readonly Lazy<FormationReversal?> _swap = new(() => FormationReversal.Of(shape, spacing));

    public Formation Shape => shape;

    public double Reach => shape.Reach;

    /// <summary>The side swap that is used in turns that swap sides.</summary>
    public FormationReversal Swap => _swap.Value.GetValueOrDefault();

    /// <summary>Whether a turn by an angle, rad, moves the slots so little that a tight corner has room for it.
    /// </summary>
    public bool IsSlight(double angle) =>
        Math.Abs(angle) * Reach <= (Math.Abs(angle) <= SlightAngle ? SlightSweep : ShortSweep);

    /// <summary>The turn for a change of course by an angle, rad, from -pi to pi.</summary>
    public CornerTurn For(double angle)
    {
        double sweep = Math.Abs(angle) * Reach;
        if (Math.Abs(angle) > Math.PI / 2 && _swap.Value is { } swap
            && (!swap.IsOffCentre || Math.Abs(angle) >= ReversalAngle))
        {
            double rest = angle - Math.CopySign(Math.PI, angle);
            double swapping = (Math.Abs(rest) * Reach) + shape.Offsets.Max(offset => swap.WayOf(offset).Length);

            // Demand a clear gain, or at a right angle a rounding error would decide which way a line abreast turns.
            if (swapping < sweep - ShortSweep)
            {
                return new CornerTurn(rest, Swaps: true, OnTheSpot(swapping));
            }
        }

        return new CornerTurn(angle, Swaps: false, OnTheSpot(sweep));
    }

    private SpeedProfile OnTheSpot(double metres) =>
        SpeedProfile.Of(metres, Math.Min(fastest, Math.Sqrt(acceleration * Reach)), acceleration);
}
