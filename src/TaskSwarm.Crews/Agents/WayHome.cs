using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Keeps a run going after its last task until the workers that have a home are expected to be back there.
/// </summary>
internal sealed class WayHome(CrewState crew)
{
    /// <summary>When the last open task was closed; <see cref="SimTime.Never"/> while tasks are open.</summary>
    private SimTime _idleSince = SimTime.Never;

    private SimTime _awaited;

    /// <summary>Whether the run can end. Asked only while no task is open.</summary>
    public bool IsOver(AgentContext context)
    {
        _idleSince = SimTime.Min(_idleSince, context.Now);
        SimTime last = crew.Up.Where(IsAway).Select(ArrivalOf).Append(context.Now).Max();
        if (last > context.Now && last != _awaited)
        {
            _awaited = last;
            context.Schedule(last - context.Now, new HomeTag());
        }

        return last == context.Now;
    }

    /// <summary>Cancels the wait, because there is work again.</summary>
    public void Reset() => _idleSince = SimTime.Never;

    private bool IsAway(int agent) => crew.Plan.Whole.Agents[agent].Home is not null && CrewAgents.HasPlaces(crew.Plan)
        && crew.LegOf(agent) != Leg.AtStart(crew.Plan, agent);

    /// <summary>
    /// When a worker is expected home. Its departure is assumed if not reported: the report may be late or lost.
    /// </summary>
    private SimTime ArrivalOf(int agent)
    {
        Leg leg = crew.LegOf(agent);
        AllocationAgent worker = crew.Plan.Whole.Agents[agent];
        var leaves = SimTime.Max(_idleSince, crew.LegKnownAt(agent));
        return (leg.To == worker.Home ? leg : leg.Homeward(worker, leaves, speedFactor: 1)).Until + crew.Plan.Arrival;
    }

    private sealed record HomeTag : IUnrecordedMessage;
}
