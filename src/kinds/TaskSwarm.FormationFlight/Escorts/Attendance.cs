using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Escorts;

/// <summary>Measures on the true tracks for how long legs that follow or orbit went on with empty slots. Other legs
/// halt for a missing drone, but a target or an orbit waits for nobody.</summary>
internal sealed class Attendance(FlightPlan plan)
{
    /// <summary>The legs that are under way.</summary>
    private readonly SortedSet<int> _legs = [];

    /// <summary>The drones that have reached the slots that they hold. If one falls back, <see cref="SlotLags"/> tells.
    /// </summary>
    private readonly SortedSet<AgentId> _arrived = [];

    /// <summary>By leg, the time with any slot empty, and that with all slots empty, s.</summary>
    private readonly SortedDictionary<int, (double Incomplete, double Unattended)> _seconds = [];

    /// <summary>A clause on the leg that was worst off; null if none was for long.</summary>
    public FlightDelayNote? Worst
    {
        get
        {
            int[] legs = [.. _seconds.Keys.Where(leg => _seconds[leg].Incomplete >= SlotLags.NamedSeconds)];
            if (legs.Length == 0)
            {
                return null;
            }

            int worst = legs.MaxBy(leg => (_seconds[leg].Unattended, _seconds[leg].Incomplete));
            (double incomplete, double unattended) = _seconds[worst];
            bool isTrouble = unattended >= SlotLags.NamedSeconds;
            string text = isTrouble
                ? Invariant($"leg {worst + 1} went on without a drone for {unattended:0} s")
                : Invariant($"leg {worst + 1} went on with an empty slot for {incomplete:0} s");
            string others = $", and {MissionVerdict.Some(legs.Length - 1, "other leg")} had empty slots too";
            return new FlightDelayNote(text + (legs.Length > 1 ? others : ""), isTrouble);
        }
    }

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case FormationReady ready when plan.LegAt(ready.Leg) is FormationLeg { Escort: not null }:
                _legs.Add(ready.Leg);
                break;
            case LegEnded ended:
                _legs.Remove(ended.Leg);
                break;
            case GroupGivenUp givenUp:
                _legs.Remove(givenUp.Leg);
                break;
            case MissionGivenUp:
                _legs.Clear();
                break;
        }
    }

    /// <summary>Takes the samples of an instant for a current leg.</summary>
    public void OnInstant(int number, List<(AgentId Agent, DroneSampled Sample)> samples)
    {
        if (!_legs.Contains(number))
        {
            return;
        }

        var leg = (FormationLeg)plan.Legs[number];
        double reach = SlotLags.LagFrom(plan) + (leg.Change?.Longest.Length ?? 0);
        int present = 0;
        foreach ((AgentId drone, DroneSampled sample) in samples.Where(each => leg.IsFlownBy(each.Agent)))
        {
            if (sample.Slot < 0 || sample.Leg != number)
            {
                _arrived.Remove(drone);
            }
            else if (_arrived.Contains(drone) || sample.Position.DistanceTo(sample.Target) <= reach)
            {
                _arrived.Add(drone);
                present++;
            }
        }

        if (present < leg.Slots)
        {
            double step = plan.Control.Sample.Seconds;
            (double incomplete, double unattended) = _seconds.GetValueOrDefault(number);
            _seconds[number] = (incomplete + step, unattended + (present == 0 ? step : 0));
        }
    }
}
