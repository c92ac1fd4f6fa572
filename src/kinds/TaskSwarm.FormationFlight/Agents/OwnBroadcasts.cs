using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Agents;

/// <summary>
/// A drone's own recent broadcasts. From them it computes where it appears to be to drones that hear it late, or have
/// just stopped hearing it.
/// </summary>
internal sealed class OwnBroadcasts(FlightPlan plan)
{
    private readonly long _kept = plan.Lateness.Micros > 0 || plan.Guard is not null
        ? ((plan.TalkTime + Hearing.MemoryOf(plan)).Micros / plan.Tick.Micros) + 2
        : 0;

    /// <summary>One for each tick, the oldest first.</summary>
    private readonly List<Body> _past = [];

    public void Reset() => _past.Clear();

    /// <summary>Notes the broadcast of this tick.</summary>
    public void Add(Body reported)
    {
        if (_kept == 0)
        {
            return;
        }

        _past.Add(reported);
        if (_past.Count > _kept)
        {
            _past.RemoveAt(0);
        }
    }

    /// <summary>The state broadcast <paramref name="delay"/> ago, extrapolated linearly to this tick.</summary>
    public Body HeardAfter(SimDuration delay)
    {
        double tick = plan.Tick.Seconds;
        double age = Math.Min(delay.Seconds, (_past.Count - 1) * tick);
        double place = Math.Max(0, _past.Count - 1 - (age / tick));
        int index = (int)place;
        double share = place - index;
        Body before = _past[index];
        Body after = _past[Math.Min(index + 1, _past.Count - 1)];

        // Acceleration is constant during a tick.
        Vec3 velocity = before.Velocity + ((after.Velocity - before.Velocity) * share);
        Vec3 position = before.Position + ((before.Velocity + velocity) * (0.5 * share * tick));
        return new Body(position + (velocity * age), velocity);
    }
}
