using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>Reads from the events which legs have begun and ended, and how many slots their formations have.</summary>
internal sealed class MissionProgress(FlightPlan plan)
{
    private readonly SortedDictionary<int, BegunLeg> _legs = [];
    private readonly SortedSet<int> _current = [];
    private readonly List<(int Leg, int Slot)> _gaps = [];

    /// <summary>
    /// The legs that have begun, and whose drones have not begun a later leg. Each group may have one.
    /// </summary>
    public IReadOnlyCollection<int> Current => _current;

    public IEnumerable<(int Leg, SimTime At)> Beginnings => _legs.Select(leg => (leg.Key, leg.Value.At));

    public IEnumerable<MissionLeg> Unflown => plan.Legs.Where(leg => !IsOver(leg.Number));

    public bool HasEndedAny => _legs.Values.Any(leg => leg.IsOver);

    public bool HasBegun(int leg) => _legs.ContainsKey(leg);

    public bool IsCurrent(int leg) => _current.Contains(leg);

    public bool IsOver(int leg) => _legs.GetValueOrDefault(leg).IsOver;

    public int SlotsOf(int leg) => _legs.GetValueOrDefault(leg).Slots;

    /// <summary>The slots that a leg's formation leaves empty.</summary>
    public IEnumerable<int> GapsOf(int leg) =>
        _gaps.Where(gap => gap.Leg == leg && gap.Slot < SlotsOf(leg)).Select(gap => gap.Slot);

    public bool IsDropped(TaskId task) => plan.LegOf(task) is FormationLeg leg
        && (leg.IndexOf(task) >= SlotsOf(leg.Number) || GapsOf(leg.Number).Contains(leg.IndexOf(task)));

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case LegBegan began:
                _legs[began.Leg] = new BegunLeg(record.Time, began.Slots, IsOver: false);
                _current.ExceptWith(plan.LegAt(began.Leg)?.Awaits ?? []);
                _current.Add(began.Leg);
                break;
            case FormationShrank shrank:
                SetSlots(shrank.Leg, shrank.Slots);
                break;
            case TaskAnnounced slot when plan.LegOf(slot.Task) is FormationLeg leg:
                SetSlots(leg.Number, Math.Max(SlotsOf(leg.Number), leg.IndexOf(slot.Task) + 1));
                break;
            case TaskCancelled slot when plan.LegOf(slot.Task) is FormationLeg leg && !IsOver(leg.Number)
                && leg.IndexOf(slot.Task) < SlotsOf(leg.Number):
                _gaps.Add((leg.Number, leg.IndexOf(slot.Task)));
                break;
            case LegEnded ended:
                _legs[ended.Leg] = _legs.GetValueOrDefault(ended.Leg) with { IsOver = true };
                break;
        }
    }

    private void SetSlots(int leg, int slots) => _legs[leg] = _legs.GetValueOrDefault(leg) with { Slots = slots };

    private readonly record struct BegunLeg(SimTime At, int Slots, bool IsOver);
}
