using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Traffic.Agents;
using TaskSwarm.Traffic.Roads;
using TaskSwarm.Traffic.Signals;

namespace TaskSwarm.Traffic.Runs;

/// <summary>The map on which the vehicles of a run are animated, with its signals and the speeds on its roads.
/// </summary>
internal sealed class TrafficScene(TrafficPlan plan) : ISceneReader
{
    private readonly Dictionary<AgentId, int> _crossings =
        Enumerable.Range(0, plan.Sections.Count).ToDictionary(plan.Agents.RoadsOf);

    /// <summary>For each crossing the phase that it shows, and the last one that was not yellow.</summary>
    private readonly (int Shown, int Green)[] _phases = new (int, int)[plan.Sections.Count];

    private readonly SimTime[] _counted = new SimTime[plan.Sections.Count];

    public static Scene Of(TrafficPlan plan) => new()
    {
        Agents =
        [
            .. plan.Sections.Select(s => s.Crossing.Junction)
                .Select(j => new AgentPlace(plan.Agents.SignalOf(j.Number), j.At)),
        ],
        Marks =
        [
            .. plan.Network.Junctions.Where(j => j.IsExit).Select(j => new Mark(j.Name, j.At, MarkKind.Exit)),
        ],
        Links =
        [
            .. plan.Network.Roads.Where(r => !r.From.IsExit && !r.To.IsExit && r.From.Number < r.To.Number)
                .Select(r => new AgentLink(
                    plan.Agents.SignalOf(r.From.Number), plan.Agents.SignalOf(r.To.Number))).Distinct(),
        ],
        Roads =
        [
            .. plan.Network.Roads.Select(
                r => new SceneRoad([r.From.At, .. r.Shape.Bends, r.To.At], r.Lanes.Count, r.Shape.LaneWidth)
                {
                    StopLine = r.To.Width,
                }),
        ],
        Roles = [.. RolesOf(plan)],
        CreateReader = () => new TrafficScene(plan),
    };

    public void OnStart(ISceneChanges changes)
    {
        for (int vehicle = 0; vehicle < plan.Trips.Count; vehicle++)
        {
            changes.SetActivity(plan.Agents.VehicleOf(vehicle), SimTime.Zero, AgentActivity.Absent);
        }

        for (int crossing = 0; crossing < plan.Sections.Count; crossing++)
        {
            changes.SetActivity(plan.Agents.RoadsOf(crossing), SimTime.Zero, AgentActivity.Absent);
            ShowSignals(crossing, SimTime.Zero, changes);
        }
    }

    public void OnEvent(in EventRecord record, ISceneChanges changes)
    {
        switch (record.Event)
        {
            // Vehicles that stand in a queue are on their trip, too.
            case TaskStarted:
                changes.SetActivity(record.Agent, record.Time, AgentActivity.Busy);
                break;
            case VehicleArrived:
                changes.SetActivity(record.Agent, record.Time, AgentActivity.Absent);
                break;
            case PhaseShown { Phase: var phase }:
                int crossing = _crossings[record.Agent];
                _phases[crossing] = (phase, phase == SignalLights.Yellow ? _phases[crossing].Green : phase);
                ShowSignals(crossing, record.Time, changes);
                break;
            case IncidentNoted:
                ShowSignals(_crossings[record.Agent], record.Time, changes);
                break;
            case TrafficCounted counted:
                ShowSpeeds(_crossings[record.Agent], record.Time, counted, changes);
                break;
        }
    }

    /// <summary>The types that drive, by priority; the highest stands out, unless all have the same.</summary>
    private static IEnumerable<AgentRole> RolesOf(TrafficPlan plan)
    {
        IGrouping<int, int>[] types =
        [
            .. Enumerable.Range(0, plan.Trips.Count).GroupBy(trip => plan.Trips[trip].Type)
                .OrderBy(type => plan.Types[type.Key].Priority).ThenByDescending(type => type.Count()),
        ];
        double PriorityOf(IGrouping<int, int> type) => plan.Types[type.Key].Priority;
        return types.Select(type => new AgentRole(plan.Types[type.Key].Name, [.. type.Select(plan.Agents.VehicleOf)])
        {
            IsProminent = PriorityOf(type) >= PriorityOf(types[^1]) && PriorityOf(type) > PriorityOf(types[0]),
        });
    }

    /// <summary>A lane for several turns shows the signal of the one with the right of way.</summary>
    private void ShowSignals(int number, SimTime at, ISceneChanges changes)
    {
        SignalCrossing crossing = plan.Network.Crossings[number];
        (int shown, int green) = _phases[number];
        int second = (int)at.Seconds % plan.EpisodeSeconds;
        bool isDark = plan.IncidentsAt[number].Any(i => i is Incident.DarkSignal && i.IsOn(second));
        foreach (IGrouping<(int Road, int Lane), TurnMovement> lane in crossing.Movements
            .SelectMany(m => m.Lanes, (m, lane) => (m, lane)).GroupBy(l => (l.m.From.Number, l.lane), l => l.m))
        {
            TurnMovement main = lane.MaxBy(m => m.Turn)!;
            SignalAspect aspect = SignalAspect.Green;
            if (isDark)
            {
                aspect = SignalAspect.Dark;
            }
            else if (crossing.StaysGreen(main, plan.Signals))
            {
                aspect = SignalAspect.Green;
            }
            else if (!crossing.Phases[green].IsGreen[main.Number])
            {
                aspect = SignalAspect.Red;
            }
            else if (shown == SignalLights.Yellow)
            {
                aspect = SignalAspect.Yellow;
            }

            changes.SetSignal(lane.Key.Road, lane.Key.Lane, at, aspect);
        }
    }

    /// <summary>A count covers the time since the one before: see <see cref="RoadsAgent.CountEvery"/>.</summary>
    private void ShowSpeeds(int crossing, SimTime at, TrafficCounted counted, ISceneChanges changes)
    {
        foreach (Road road in plan.Sections[crossing].OwnRoads)
        {
            RoadCount count = counted.Roads.FirstOrDefault(c => c.Road == road.Number);
            changes.SetSpeed(
                road.Number, _counted[crossing],
                count.Vehicles == 0 ? null : count.Metres / count.Vehicles / road.Limit);
        }

        _counted[crossing] = at;
    }
}
