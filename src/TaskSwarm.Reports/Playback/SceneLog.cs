using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Playback;

/// <summary>What changes in a scene: lights and activities of agents, speeds on roads, and signals.</summary>
internal sealed class SceneLog : ISceneChanges
{
    private readonly ISceneReader? _reader;
    private readonly int[] _firstLanes;
    private readonly StepLog _lights;
    private readonly StepLog _absences;
    private readonly StepLog _speeds;
    private readonly StepLog _signals;

    public SceneLog(Scene scene, PlaybackClock clock)
    {
        _lights = new(clock);
        _absences = new(clock);
        Work = new(clock);
        _speeds = new(clock);
        _signals = new(clock);
        _firstLanes = scene.Roads.Select(road => road.Lanes).PrefixSums();

        _reader = scene.CreateReader?.Invoke();
        _reader?.OnStart(this);
    }

    /// <summary>The ticks at which each agent begins (1) and ceases (0) to be busy, in turn.</summary>
    public StepLog Work { get; }

    /// <inheritdoc cref="ISceneReader.Areas"/>
    public IEnumerable<SceneArea> Areas => _reader?.Areas ?? [];

    /// <summary>Whether the reader of a scene has its own <see cref="ISceneReader.OnDataSent"/>.</summary>
    public static bool ReadsMessages(Scene scene) =>
        scene.CreateReader?.Invoke().GetType().GetMethod(nameof(ISceneReader.OnDataSent)) is not null;

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is ILightEvent light)
        {
            _lights.Set(record.Agent.Index, record.Time, light.Rgb & 0xFFFFFF, isAlways: true);
        }

        _reader?.OnEvent(record, this);
    }

    public void OnMessage(in MessageRecord record)
    {
        if (record is { IsSent: true, Message: DataTransfer or IDataMessage })
        {
            _reader?.OnDataSent(record.Agent, record.Time, this);
        }
    }

    public void SetActivity(AgentId agent, SimTime from, AgentActivity activity)
    {
        Work.Set(agent.Index, from, activity == AgentActivity.Busy ? 1 : 0);
        _absences.Set(agent.Index, from, activity == AgentActivity.Absent ? 1 : 0);
    }

    public void SetSpeed(int road, SimTime from, double? share) =>
        _speeds.Set(road, from, share is double known ? (int)Math.Clamp(Math.Ceiling(100 * known), 1, 100) : 0);

    public void SetSignal(int road, int lane, SimTime from, SignalAspect aspect) =>
        _signals.Set(_firstLanes[road] + lane, from, (int)aspect);

    /// <summary>Whether an agent is absent at any time.</summary>
    public bool ComesAndGoes(int agent) => _absences.Of(agent).Count > 0;

    /// <summary>Writes the columns of agents, each with about a number of changes at most.</summary>
    public void WriteAgents(PlaybackFile file, int agents, int limit)
    {
        _lights.Write(file, ("light", "rgb"), agents, limit);
        _absences.Write(file, ("absent", "value"), agents, Math.Max(limit, 3 * agents));
    }

    /// <summary>Writes the columns of roads and lanes, each with about a number of changes at most.</summary>
    public void WriteRoads(PlaybackFile file, int limit)
    {
        _speeds.Write(file, ("speed", "value"), _firstLanes.Length - 1, limit);
        _signals.Write(file, ("signal", "value"), _firstLanes[^1], limit);
    }
}
