using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>The parts of a mission that are not simulated, but belong in its exported flight plans.</summary>
/// <param name="RallyPointsOf">The places at which an agent's autopilot may land instead of at home, m.</param>
/// <param name="FenceOf">The polygons of an agent's own geofence, beside those of the scene.</param>
/// <param name="CommandsIn">Finds the commands of all agents from the events of a run, each agent's in their order.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AutopilotItems(
    Func<AgentId, IReadOnlyList<Vec3>> RallyPointsOf,
    Func<AgentId, IReadOnlyList<SceneArea>> FenceOf,
    Func<IEnumerable<EventRecord>, IEnumerable<AutopilotCommand>> CommandsIn);

/// <summary>A MAVLink command that moves no vehicle, such as one for a camera.</summary>
/// <param name="Agent">The agent whose plan has it.</param>
/// <param name="Seconds">When it is due, in seconds of the run.</param>
/// <param name="Command">Its number in MAV_CMD.</param>
/// <param name="Parameters">Its seven parameters; null for NaN.</param>
/// <param name="At">The place that replaces the last three parameters, m; null if it has none.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AutopilotCommand(
    AgentId Agent, double Seconds, int Command, IReadOnlyList<double?> Parameters, Vec3? At)
{
    /// <summary>The number of parameters before the latitude, longitude and altitude.</summary>
    public const int ParametersBeforePlace = 4;
}
