using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>The facts of a kind whose scenarios count the times of tasks from the end of the planning.</summary>
internal interface IPlanningTime
{
    SimDuration Planning { get; }
}
