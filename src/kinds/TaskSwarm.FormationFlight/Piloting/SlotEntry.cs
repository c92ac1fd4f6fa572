namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>
/// Fills a formation from the inside if its slots leave no room to pass. A drone waits at its place in a wider copy,
/// and moves in when it hears drones on their last way to the neighbouring slots that are nearer to the centre.
/// </summary>
internal sealed class SlotEntry(FlightPlan plan)
{
    /// <summary>The copy is wider by this share.</summary>
    private const double Widening = 0.5;

    /// <summary>Speed of moving in, at the radius of the formation, m/s.</summary>
    private const double Speed = 1.5;

    /// <summary>An inner slot may have lost its drone, so nobody waits longer, s.</summary>
    private const double Patience = 15;

    private double _waitsSince;
    private double _entersAt = double.NegativeInfinity;

    /// <summary>A drone that is in its slot already, or has no room to wait, goes there directly.</summary>
    public void Begin(Formation shape, int slot, Reference frame, Vec3 position)
    {
        Vec3 wide = frame.Place(shape.Widened(shape.Offsets[slot], Widening));
        bool waits = plan.Guard is not null && !plan.IsAdrift
            && shape.SmallestSpacing() < Margins.RoomToPass * plan.Control.Separation && shape.HasInside
            && position.DistanceTo(frame.Place(shape.Offsets[slot])) > plan.Control.Tolerance
            && plan.Airspace.IsFree(wide);
        (_waitsSince, _entersAt) = (double.PositiveInfinity, waits ? double.PositiveInfinity : double.NegativeInfinity);
    }

    /// <summary>The offset to fly to at a time, s.</summary>
    public Vec3 Offset(Formation shape, int slot, Reference frame, DroneBody body, double now)
    {
        Vec3 own = shape.Offsets[slot];
        if (now < _entersAt
            && body.Estimate.Position.DistanceTo(frame.Place(shape.Widened(own, Widening))) < plan.Control.Separation)
        {
            _waitsSince = Math.Min(_waitsSince, now);
            _entersAt = IsNext(shape, own, frame, body.Around.Drones) ? now : _waitsSince + Patience;
        }

        double share = Widening - (Math.Max(0, now - _entersAt) * Speed / shape.Radius);
        return share > 0 ? shape.Widened(own, share) : own;
    }

    private bool IsNext(Formation shape, Vec3 own, Reference frame, List<Contact> heard) =>
        shape.InnerNeighbours(own).All(inner => heard.Exists(other => VectorMath.NearestOnSegment(
            frame.Place(inner) - other.Body.Position,
            frame.Place(shape.Widened(inner, Widening)) - other.Body.Position).Length < plan.Control.Separation / 3));
}
