using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>
/// Records crashes, lost links and other incidents of drones and station, to explain delays in the summary.
/// </summary>
internal sealed class Setbacks(FlightPlan plan, IReadOnlyList<Fault> faults)
{
    private readonly List<Setback> _all = [];
    private readonly SortedSet<AgentId> _down = [];

    /// <summary>Older snapshots have these names as words.</summary>
    private enum Incident
    {
        Failed,
        HadToRestart,
        LostContact,
        RanLowOnBattery,
        LeftTheMission,
        Fell,
        LeftForAFreshBattery,
        Slowed,
        LostGps,
    }

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case AgentCrashed crash:
                _down.Add(record.Agent);
                Add(record, crash.UpAt == SimTime.Never ? Incident.Failed : Incident.HadToRestart);
                break;
            case AgentRestarted:
                _down.Remove(record.Agent);
                Add(record, Incident.HadToRestart);
                break;
            case FailureDetected(AgentId drone) when IsDrone(drone) && !_down.Contains(drone):
                _all.Add(new Setback(drone, record.Time, Incident.LostContact));
                break;
            case LinkLost:
                Add(record, Incident.LostContact);
                break;
            case DroneRetired:
                Add(record, Incident.RanLowOnBattery);
                break;
            case DroneWithdrew:
                Add(record, Incident.LeftTheMission);
                break;
            case DroneFell:
                Add(record, Incident.Fell);
                break;
            case DroneLanded { IsEmergency: false } when plan.HasPads:
                Add(record, Incident.LeftForAFreshBattery);
                break;
        }
    }

    /// <summary>The drones that were out of contact with the station at some time, though they were up.</summary>
    public IEnumerable<AgentId> Unheard() =>
        _all.Where(static one => one.What == Incident.LostContact).Select(static one => one.Agent).Distinct();

    /// <summary>A clause on each agent's first incident in a time span; null if there is none.</summary>
    /// <param name="from">The beginning of a delay. Its cause may lie a link timeout before that.</param>
    /// <param name="until">Its end.</param>
    /// <param name="only">
    /// The drone whose own lag is to be explained; null for all agents. Leaving for a pad explains no lag, since the
    /// drone gives up its slot.
    /// </param>
    public string? During(SimTime from, SimTime until, AgentId? only = null)
    {
        IEnumerable<Setback> slowed = faults.OfType<Fault.SlowDown>()
            .Where(slow => IsDrone(slow.Agent) && slow.Factor < 1 && slow.At <= until && slow.Until >= from)
            .Select(static slow => new Setback(slow.Agent, slow.At, Incident.Slowed));
        IEnumerable<Setback> drifted = plan.GpsErrors.Drifts
            .Where(drift => drift.Outage.At <= until && (drift.Outage.Until >= from || drift.At(from) != Vec3.Zero))
            .Select(static drift => new Setback(drift.Outage.Agent, drift.Outage.At, Incident.LostGps));
        string[] clauses =
        [
            .. _all.Where(one => one.At + plan.Control.LinkTimeout >= from && one.At <= until)
                .Concat(slowed).Concat(drifted)
                .Where(one => only is null || (one.Agent == only && one.What != Incident.LeftForAFreshBattery))
                .DistinctBy(static one => one.Agent)
                .GroupBy(one => (one.What, IsDrone: IsDrone(one.Agent)), static one => one.Agent)
                .Select(same => ClauseOn([.. same], same.Key.What, isOwn: only is not null)),
        ];
        return clauses.Length == 0 ? null : string.Join(", and ", clauses);
    }

    private string ClauseOn(AgentId[] agents, Incident what, bool isOwn)
    {
        string name = IsDrone(agents[0]) ? MissionVerdict.NameOrCount(plan, agents) : "the station";
        string subject = isOwn ? "it" : name;
        string verb = agents.Length == 1 ? "was" : "were";
        return subject + what switch
        {
            Incident.Failed => " failed",
            Incident.HadToRestart => " had to restart",
            Incident.LostContact => " lost contact",
            Incident.RanLowOnBattery => " ran low on battery",
            Incident.LeftTheMission => " left the mission",
            Incident.Fell => " fell",
            Incident.LostGps => " had no GPS",
            Incident.LeftForAFreshBattery => " left for a fresh battery",
            _ => $" {verb} slowed by a fault",
        };
    }

    private bool IsDrone(AgentId agent) => (uint)agent.Index < (uint)plan.Drones.Count;

    private void Add(in EventRecord record, Incident what) => _all.Add(new Setback(record.Agent, record.Time, what));

    private readonly record struct Setback(AgentId Agent, SimTime At, Incident What);
}

/// <summary>A clause on a drone that lagged, or on a hold that took longer than planned.</summary>
/// <param name="Text">The clause, with the reason.</param>
/// <param name="IsTrouble">Whether the summary lists it as a problem even if all else went well.</param>
internal readonly record struct FlightDelayNote(string Text, bool IsTrouble);
