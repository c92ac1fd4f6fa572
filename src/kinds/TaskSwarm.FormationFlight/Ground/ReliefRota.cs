using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>
/// Chooses which members of a formation are replaced by spares with fuller batteries. Spares wait on the ground, and
/// are called up early enough to take over one by one, although all members took off together. If the spares could not
/// sustain that rotation, members stay until their batteries are low.
/// </summary>
internal sealed class ReliefRota(FlightPlan plan, Fleet fleet)
{
    /// <summary>Time for taking off, or for changing places, s.</summary>
    private const double Handover = 30;

    /// <summary>A spare so near to its place in reserve has arrived, m.</summary>
    private const double Near = 15;

    private readonly SortedSet<AgentId> _called = [];

    /// <summary>
    /// The time by which the last relieved drones will have reported leaving, and no longer count as free.
    /// </summary>
    private SimTime _leaversHeard;

    public bool IsCalled(AgentId spare) => _called.Contains(spare);

    /// <summary>
    /// Whether there are free drones for all vacant slots. Filling only some would make the first drones drain their
    /// batteries while waiting for the last.
    /// </summary>
    public bool CanFill(FormationLeg leg, int vacant, SimTime now) =>
        now >= _leaversHeard && fleet.FreeFor(leg).Count() >= vacant;

    public void OnRelieved(SimTime now) => _leaversHeard = now + plan.Control.Beacon + plan.TalkTime;

    /// <summary>Calls the spares that are due.</summary>
    /// <param name="leg">The current leg.</param>
    /// <param name="flown">Seconds of its course and hold that are over.</param>
    /// <param name="members">The drones that are in their slots.</param>
    /// <param name="vacant">Slots without a holder.</param>
    /// <param name="isHalted">Whether the formation waits for a member.</param>
    /// <returns>The members that leave now.</returns>
    public AgentId[] Proceed(FormationLeg leg, double flown, IEnumerable<AgentId> members, int vacant, bool isHalted)
    {
        Vec3 origin = leg.Course.At(flown).Origin;
        BatteryPad pad = plan.BatteryPads.MinBy(pad => pad.Spots[0].DistanceTo(origin))!;
        double way = Handover + (pad.Spots[0].DistanceTo(origin) / plan.CruiseSpeed);
        double round = (2 * way) + pad.SecondsFor(1);
        AgentId[] spares = [.. fleet.FreeFor(leg).OrderByDescending(IsCalled).ThenByDescending(LeftOf)];
        if (isHalted)
        {
            // Members that cannot outlast the wait leave at once; otherwise each would return just as another leaves.
            double wait = vacant > spares.Length ? round : way;
            return vacant > spares.Count(IsFlying) ? [.. members.Where(drone => LeftOf(drone) < 2 * wait)] : [];
        }

        double rest = way - flown + FormationsFrom(leg).Sum(next => next.Course.Seconds + next.Route.Hold.Seconds);
        AgentId[] due = [.. members.Where(drone => LeftOf(drone) < rest).OrderBy(LeftOf)];
        double interval = Math.Max(
            round / Math.Max(1, spares.Length + fleet.AwayFrom(leg)), pad.SecondsFor(1) / pad.Section.Places);
        int wanted = KeepsUp(leg.Slots * interval, way) ? SparesFor(due, way, interval) : 0;
        spares = [.. spares.Take(Math.Min(due.Length, Math.Max(wanted, spares.Count(IsCalled))))
            .Where((spare, turn) => IsCalled(spare) || LeftOf(spare) > LeftOf(due[turn]) + way)];
        _called.Clear();
        _called.UnionWith(spares);
        double reach = (Near * plan.Scale) + leg.ReservePlace(plan, leg.Slots, spares.Length).Length;
        return
        [
            .. spares.Where(spare => IsFlying(spare) && fleet.PositionOf(spare).DistanceTo(origin) < reach)
                .Zip(due).Where(pair => LeftOf(pair.First) > LeftOf(pair.Second) + Handover)
                .Select(pair => pair.Second),
        ];
    }

    /// <summary>A leg, and the formations that its drones fly straight after it.</summary>
    private IEnumerable<FormationLeg> FormationsFrom(FormationLeg first)
    {
        for (FormationLeg? leg = first; leg is not null; leg = plan.LegAt(leg.Next) as FormationLeg)
        {
            yield return leg;
        }
    }

    /// <summary>
    /// Whether one battery lasts for the flight out and back plus one rotation, in which every member is relieved once.
    /// Both arguments are in seconds.
    /// </summary>
    private bool KeepsUp(double rotation, double way) =>
        EnergyBudget.ForHover(plan, (2 * way) + Handover + rotation) <= plan.Model.Battery * (1 - plan.Model.Reserve);

    /// <summary>
    /// How many spares must be in the air if one member can be relieved every <paramref name="interval"/> seconds.
    /// </summary>
    private int SparesFor(AgentId[] due, double way, double interval) => (int)Math.Ceiling(
        due.Select((drone, turn) => turn + Math.Min(1, (way + Handover - LeftOf(drone)) / interval)).Append(0).Max());

    private bool IsFlying(AgentId drone) => fleet.ReportOf(drone)?.IsAirborne == true;

    private double LeftOf(AgentId drone) => fleet.PadReportOf(drone)?.SecondsLeft ?? 0;
}
