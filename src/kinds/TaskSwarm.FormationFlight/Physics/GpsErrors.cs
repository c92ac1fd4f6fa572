using System.Runtime.CompilerServices;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>The position error of each drone's latest GPS fix: a first-order Gauss-Markov process, plus the drift in
/// outages. The error is a function of seed, drone and time, so every listener computes the same error as the drone
/// itself, on any node and without a message.</summary>
/// <remarks>The stored fixes are only a cache: a request for an earlier time recomputes the process from the start.
/// </remarks>
[Kernel.Codec.Immutable]
internal sealed class GpsErrors(ulong seed, int drones, IReadOnlyList<GpsDrift> drifts)
{
    private const double CorrelationSeconds = 30;

    /// <summary>The time that a drone takes to follow a change of its estimate.</summary>
    private static readonly SimDuration Settling = SimDuration.FromSeconds(3);

    private readonly Fix?[] _latest = new Fix?[drones];
    private readonly Lock _advancing = new();
    private readonly ILookup<int, GpsDrift> _driftsOf = drifts.ToLookup(drift => drift.Outage.Agent.Index);

    public IReadOnlyList<GpsDrift> Drifts { get; } = drifts;

    /// <summary>A bound on the error that outages add to a drone's estimate between two instants, m.</summary>
    public double LargestDrift(int drone, SimTime from, SimTime until) =>
        Drifts.Count == 0 ? 0 : _driftsOf[drone].Sum(drift => drift.LargestBetween(from, until));

    /// <summary>A bound on how far outages have taken a drone from where it wants to be at an instant, m.</summary>
    public double DisplacementAt(int drone, SimTime now) => LargestDrift(drone, now - Settling, now);

    /// <summary>The error at an instant, m.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec3 Of(FlightPlan plan, int drone, SimTime now) =>
        _latest[drone] is { } fix && fix.From <= now && now < fix.Until ? fix.Error : Advance(plan, drone, now);

    /// <summary>Advances the errors of the given agents to an instant, ahead of their use. In this short loop the
    /// processor fetches many entries from memory at once; in a swarm that outgrows the processor's cache, waiting for
    /// each entry took a fifth of the run.</summary>
    public void Prepare(FlightPlan plan, ReadOnlySpan<Neighbour> agents, SimTime now)
    {
        foreach (ref readonly Neighbour agent in agents)
        {
            if (agent.Id.Index < drones)
            {
                _ = Of(plan, agent.Id.Index, now);
            }
        }
    }

    private Vec3 Advance(FlightPlan plan, int drone, SimTime now)
    {
        GpsSection gps = plan.TypeOf(drone).Gps;
        if (gps.Noise <= 0)
        {
            return Vec3.Zero;
        }

        SimTime After(SimTime taken) =>
            Ticks.After(Ticks.After(taken, SimDuration.FromSeconds(1 / gps.Rate)) - new SimDuration(1), plan.Tick);
        lock (_advancing)
        {
            Fix? fix = _latest[drone]?.From <= now ? _latest[drone] : null;
            RandomStream random = fix?.Random ?? new RandomStream(seed, FlightPlan.NameOf(drone, drones), "gps");
            while (fix is null || now >= fix.Until)
            {
                SimTime taken = fix is null ? SimTime.Zero + plan.Tick : After(fix.Taken);
                double kept = fix is null ? 0 : Math.Max(0, 1 - ((taken - fix.Taken).Seconds / CorrelationSeconds));
                var draw = new Vec3(random.NextNormal(), random.NextNormal(), random.NextNormal());
                Vec3 noise = ((fix?.Noise ?? Vec3.Zero) * kept) + (draw * (gps.Noise * Math.Sqrt(1 - (kept * kept))));
                Vec3 error = Drifts.Count == 0 ? noise : Drifted(noise, drone, taken);
                fix = new Fix(taken, fix?.Until ?? SimTime.Zero, After(taken) + gps.Delay, noise, error, random);
            }

            _latest[drone] = fix;
            return fix.Error;
        }
    }

    private Vec3 Drifted(Vec3 noise, int drone, SimTime at) =>
        _driftsOf[drone].Aggregate(noise, (sum, drift) => sum + drift.At(at));

    /// <summary>A GPS fix. From <c>From</c> until <c>Until</c> it is the latest that the drone has received.</summary>
    private sealed record Fix(SimTime Taken, SimTime From, SimTime Until, Vec3 Noise, Vec3 Error, RandomStream Random);
}
