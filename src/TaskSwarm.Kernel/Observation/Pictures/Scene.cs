using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>The static parts of a run's animation; see <see cref="Simulation.Scene"/>. Everything is optional. Agents
/// with a body move by their recorded positions and by <see cref="Events.IMovementEvent"/>s. Agents without a position
/// are laid out along their links; if tasks form a graph or have positions, such an agent is shown at the task that it
/// works on.</summary>
public sealed record Scene
{
    /// <summary>How the picture is drawn.</summary>
    public SceneSpace Space { get; init; } = SceneSpace.Map;

    /// <summary>Fixed points, such as depots and waypoints.</summary>
    public IReadOnlyList<Mark> Marks { get; init; } = [];

    /// <summary>Obstacles, and areas with a name, such as a group of machines.</summary>
    public IReadOnlyList<SceneArea> Areas { get; init; } = [];

    /// <summary>The greatest height at which agents may fly, m; null if there is none.</summary>
    public double? Ceiling { get; init; }

    /// <summary>What flight plans hold beside the paths; null for nothing.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public AutopilotItems? Autopilot { get; init; }

    /// <summary>The positions of agents that have no physical body to provide one.</summary>
    public IReadOnlyList<AgentPlace> Agents { get; init; } = [];

    /// <summary>Groups of agents, such as machines of a type. Agents without a position are laid out group by group, in
    /// this order.</summary>
    public IReadOnlyList<AgentGroup> Groups { get; init; } = [];

    /// <summary>Pairs of agents that are connected, such as neighbours in a network.</summary>
    public IReadOnlyList<AgentLink> Links { get; init; } = [];

    /// <summary>Places of tasks, such as where a load is picked up.</summary>
    public IReadOnlyList<TaskPlace> Tasks { get; init; } = [];

    /// <summary>The labels for the start place and the end place of a task that has both.</summary>
    public (string At, string To) TaskEnds { get; init; } = ("start", "end");

    /// <summary>The edges of the tasks' precedence graph. If agents form <see cref="Groups"/>, the graph is not drawn;
    /// instead, the tasks' outputs are shown moving from agent to agent.</summary>
    public IReadOnlyList<TaskPrecedence> Precedences { get; init; } = [];

    /// <summary>The parts of tasks that may be split. A part is shown at the position of its whole task.</summary>
    public IReadOnlyList<TaskPart> Parts { get; init; } = [];

    /// <summary>Roads on a map. If roads are drawn, <see cref="Links"/> are not.</summary>
    public IReadOnlyList<SceneRoad> Roads { get; init; } = [];

    /// <summary>Types of agents that are drawn differently, such as cars and buses. The first role is the default, also
    /// for agents that no role lists.</summary>
    public IReadOnlyList<AgentRole> Roles { get; init; } = [];

    /// <summary>Whether each agent that moves has a colour of its own, which its tasks share.</summary>
    public bool ColoursAgents { get; init; }

    /// <summary>Agents that only direct others, and so count neither as idle nor as working; null for all agents except
    /// the <see cref="IScenarioFacts.Workers"/>.</summary>
    public IReadOnlyList<AgentId>? Coordinators { get; init; }

    /// <summary>The background image of a map; null for none.</summary>
    public ScenePicture? Picture { get; init; }

    /// <summary>Background lines of a map, such as streets and borders, each with at least two points in metres.
    /// </summary>
    public IReadOnlyList<IReadOnlyList<Vec3>> Outlines { get; init; } = [];

    /// <summary>The attribution of the map data, shown wherever the map is drawn.</summary>
    public string? Credit { get; init; }

    /// <summary>Returns the intermediate points of a movement event, each with the share of the travel time at which it
    /// is passed; null for a straight line.</summary>
    public Func<EventRecord, IEnumerable<(double Share, Vec3 At)>?>? CornersOf { get; init; }

    /// <summary>Creates the reader of changes to the scene; null if only agents and tasks change.</summary>
    public Func<ISceneReader>? CreateReader { get; init; }
}

/// <summary>How a scene is drawn.</summary>
public enum SceneSpace
{
    /// <summary>Seen from above, in metres.</summary>
    Map,

    /// <summary>In three dimensions, in metres.</summary>
    Volume,

    /// <summary>A graph or plant: positions have no unit.</summary>
    Graph,
}

/// <summary>An obstacle, or an area with a name.</summary>
/// <param name="Name">Display name.</param>
/// <param name="Form">The area's shape, which lies within the box between the two corners.</param>
/// <param name="Low">The corner with the smallest coordinates.</param>
/// <param name="High">The corner with the largest coordinates; on a map or in a graph, heights do not count.</param>
/// <param name="IsObstacle">Whether agents must stay outside.</param>
public sealed record SceneArea(string Name, AreaForm Form, Vec3 Low, Vec3 High, bool IsObstacle = false)
{
    /// <summary>The corners of a <see cref="AreaForm.Polygon"/> in order; their heights do not count.</summary>
    public IReadOnlyList<Vec3> Corners { get; init; } = [];

    /// <summary>The interval in which the area exists, as for a traffic jam, with the end excluded; null for always.
    /// </summary>
    public (SimTime From, SimTime Until)? During { get; init; }

    /// <summary>Whether its outline is a wall that keeps agents inside.</summary>
    public bool IsWalled { get; init; }

    /// <summary>Whether agents must stay inside. Exported flight plans have such a polygon as their fence.</summary>
    public bool IsFence { get; init; }

    /// <summary>A polygon on the ground with upright walls.</summary>
    /// <param name="name">Display name.</param>
    /// <param name="corners">At least three, in order.</param>
    /// <param name="height">Height of the walls, m; 0 for a flat area.</param>
    /// <param name="isObstacle">Whether agents must stay outside.</param>
    public static SceneArea Polygon(string name, IReadOnlyList<Vec3> corners, double height, bool isObstacle = false) =>
        new(
            name, AreaForm.Polygon, new Vec3(corners.Min(c => c.X), corners.Min(c => c.Y), 0),
            new Vec3(corners.Max(c => c.X), corners.Max(c => c.Y), height), isObstacle)
        {
            Corners = corners,
        };
}

/// <summary>The form of an area.</summary>
public enum AreaForm
{
    /// <summary>A box along the axes; from above a rectangle.</summary>
    Box,

    /// <summary>An upright cylinder; from above a circle.</summary>
    Cylinder,

    /// <summary>A sphere; from above a circle.</summary>
    Sphere,

    /// <summary>An upright prism; from above the polygon of <see cref="SceneArea.Corners"/>.</summary>
    Polygon,
}

/// <summary>The place of an agent.</summary>
/// <param name="Agent">The agent.</param>
/// <param name="At">The agent's position at the start of the run.</param>
/// <param name="Speed">The speed at which the agent travels to the places of its tasks, m/s; null if it does not move.
/// </param>
public readonly record struct AgentPlace(AgentId Agent, Vec3 At, double? Speed = null);

/// <summary>A group of agents that are shown together.</summary>
/// <param name="Name">Display name.</param>
/// <param name="Agents">Its agents, in the order in which they are shown.</param>
public sealed record AgentGroup(string Name, IReadOnlyList<AgentId> Agents);

/// <summary>A type of agents that is drawn in its own style, such as buses.</summary>
public sealed record AgentRole(string Name, IReadOnlyList<AgentId> Agents)
{
    /// <summary>Whether these agents must stand out among many others, as ambulances must.</summary>
    public bool IsProminent { get; init; }
}

/// <summary>The lanes of a road in one direction.</summary>
/// <param name="Line">Its left edge in the direction of travel, m; at least two points.</param>
/// <param name="Lanes">Number of lanes, at least 1.</param>
/// <param name="LaneWidth">Width of a lane, m.</param>
public sealed record SceneRoad(IReadOnlyList<Vec3> Line, int Lanes, double LaneWidth)
{
    /// <summary>Distance from the road's stop line, where its signals stand, to the end of the road, m.</summary>
    public double StopLine { get; init; }
}

/// <summary>The background image of a map, with north at the top.</summary>
/// <param name="File">A PNG, JPEG or WebP file.</param>
/// <param name="Low">Its lower left corner, m.</param>
/// <param name="High">Its upper right corner, m.</param>
public sealed record ScenePicture(ReadOnlyMemory<byte> File, Vec3 Low, Vec3 High);

/// <summary>Two connected agents.</summary>
public readonly record struct AgentLink(AgentId First, AgentId Second);

/// <summary>The place of a task.</summary>
/// <param name="Task">The task.</param>
/// <param name="At">Where the task is done, or begins.</param>
/// <param name="To">Where the task ends, such as the delivery place of a load; null if it ends where it begins.</param>
public readonly record struct TaskPlace(TaskId Task, Vec3 At, Vec3? To = null);

/// <summary>A task that can start only after another.</summary>
public readonly record struct TaskPrecedence(TaskId Before, TaskId After);

/// <summary>A part of a task that may be split.</summary>
public readonly record struct TaskPart(TaskId Part, TaskId Whole);
