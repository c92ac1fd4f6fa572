using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Regret;

/// <summary>How many tasks of a flight can be done without a drone: in each leg, a matching of drones to tasks. Time
/// and batteries are left out.</summary>
internal static class FlightBound
{
    /// <summary>A drone that moves up to close a gap completes two slots of a formation, but fills only one.</summary>
    public static int DoneIn(FlightPlan plan, TaskLedger ledger) => ledger.Tasks
        .Where(task => task.State == TaskState.Done).GroupBy(task => plan.LegOf(task.Id).Number)
        .Sum(leg => plan.Legs[leg.Key] is FormationLeg ? leg.DistinctBy(task => task.Holder).Count() : leg.Count());

    public static int Of(FlightPlan plan, StateAtLoss state) => plan.Legs.Sum(leg => MostIn(leg, plan, state));

    private static int MostIn(MissionLeg leg, FlightPlan plan, StateAtLoss state)
    {
        if (leg is SearchLeg search)
        {
            bool hasSensor = search.Detection.Where((_, drone) => drone != state.Lost.Index).Any(chance => chance > 0);
            int unswept = Enumerable.Range(leg.FirstTask, search.Strips.Count).Count(s => !state.Done.Contains(s));
            return hasSensor ? leg.Tasks : leg.Tasks - unswept;
        }

        // A drone has one slot, one landing or one path in a leg.
        bool hasDoneItsPart = state.Events.Select(record => record.Event).OfType<TaskCompleted>()
            .Where(done => done.By == state.Lost && done.CompletedAt <= state.At)
            .Any(done => plan.LegOf(done.Task).Number == leg.Number);
        return Math.Min(leg.Tasks, hasDoneItsPart ? plan.Drones.Count : plan.Drones.Count - 1);
    }
}
