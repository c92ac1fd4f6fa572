using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Playback;

/// <summary>
/// Where every agent is at any time. What the scene says wins over events, and events over bodies; an agent without any
/// of them stands at the task on which it works, or else in its own place.
/// </summary>
internal sealed class PlaybackStage
{
    /// <summary>An agent without a speed takes at most this part of the run so far to a task.</summary>
    private const int WalksPerRun = 300;

    private readonly PlaybackBuilder _run;
    private readonly WorkBar[] _bars;
    private readonly Dictionary<int, AgentPlace> _places;
    private readonly SceneLayout _layout;
    private readonly WorldView _world;
    private readonly List<Keyframe> _path = [];
    private int _nextBar;

    /// <summary>Sets the stage for a run so far, whose bars are ordered by agent and start.</summary>
    public PlaybackStage(PlaybackBuilder run, WorkBar[] bars)
    {
        _run = run;
        _bars = bars;
        _world = new WorldView(run.Simulation.World);
        _places = run.Scene.Agents.DistinctBy(a => a.Agent).ToDictionary(a => a.Agent.Index);
        Extent taken = run.Tasks.Extent.With(run.Movement.Extent.Corners)
            .With(run.Scene.Marks.Select(m => m.At)).With(run.Scene.Areas.SelectMany(a => new[] { a.Low, a.High }))
            .With(run.Scene.Marks.SelectMany(m => m.Path, (_, point) => point.At))
            .With(_places.Values.Select(p => p.At)).With(run.Scene.Roads.SelectMany(r => r.Line));
        int[] homeless =
        [
            .. Enumerable.Range(0, run.AgentCount).Where(
                a => !_places.ContainsKey(a) && !run.Movement.Has(a) && !run.Changes.ComesAndGoes(a)
                    && !IsEnvironment(a)),
        ];
        _layout = new SceneLayout(homeless, run.Scene, taken);
        Areas = [.. run.Scene.Areas, .. run.Changes.Areas, .. _layout.Areas];
        Grid = new PlaybackGrid(
            taken.With(_layout.Places.Values).With(_layout.Areas.SelectMany(a => new[] { a.Low, a.High })));
        bool isLaidOut = taken.IsEmpty || run.Tasks.AreLaidOut;
        Space = isLaidOut ? "graph" : run.Scene.Space.Word();
    }

    public PlaybackGrid Grid { get; }

    /// <summary>The areas of the scene, and those of its groups of agents.</summary>
    public IReadOnlyList<SceneArea> Areas { get; }

    /// <summary>The word for how the scene is drawn.</summary>
    public string Space { get; }

    /// <summary>The path of an agent, until the next call. Agents must come in order.</summary>
    public IReadOnlyList<Keyframe> PathOf(int agent)
    {
        _path.Clear();
        if (IsEnvironment(agent))
        {
            return _path;
        }

        if (_places.TryGetValue(agent, out AgentPlace place))
        {
            _path.Add(new Keyframe(SimTime.Zero, place.At));
            if (place.Speed is double speed)
            {
                Travel(agent, speed);
            }
        }
        else if (_layout.Places.TryGetValue(agent, out Vec3 home))
        {
            _path.Add(new Keyframe(SimTime.Zero, home));
            Visit(agent, home);
        }
        else
        {
            _run.Movement.Read(agent, _path);
            if (_run.Simulation.World != WorldSpec.Unbounded)
            {
                JumpAcross();
            }
        }

        return _path;
    }

    /// <summary>Where an agent is at an instant; null if it has no place in the world. Agents must come in order.
    /// </summary>
    public Vec3? PositionAt(int agent, SimTime at) =>
        _layout.Places.ContainsKey(agent) || PathOf(agent) is [] ? null : PositionOn(_path, at);

    /// <summary>The position at an instant on a path that is not empty.</summary>
    public static Vec3 PositionOn(List<Keyframe> path, SimTime at)
    {
        int next = path.FindIndex(frame => frame.At > at);
        if (next <= 0)
        {
            return path[next == 0 ? 0 : ^1].Position;
        }

        Keyframe from = path[next - 1];
        double share = (at - from.At).Seconds / (path[next].At - from.At).Seconds;
        return from.Position + ((path[next].Position - from.Position) * share);
    }

    /// <summary>A part of the simulated world has no place, so that no view draws it.</summary>
    private bool IsEnvironment(int agent) => _run.Simulation.Agents.ElementAtOrDefault(agent)?.IsEnvironment == true;

    /// <summary>An agent with a speed sets out to its next task when it is free and has the task, but does not arrive
    /// early for one that is released later.</summary>
    private void Travel(int agent, double speed)
    {
        foreach ((WorkBar bar, TaskPlace place, Keyframe last, SimTime begin) in VisitsOf(agent))
        {
            var way = SimDuration.FromSeconds(Math.Min(last.Position.DistanceTo(place.At) / speed, 1e9));
            TaskLife? task = _run.Account.Find(new TaskId(bar.Task));
            AwardRecord? award = task?.Awards.FindLast(a => a.At <= begin && a.Team.Contains(new AgentId(agent)));
            var ready = SimTime.Max(award?.At ?? SimTime.Zero, SimTime.Min(task?.Release ?? SimTime.Zero, begin - way));
            var departure = SimTime.Min(SimTime.Max(ready, last.At), begin);
            _path.Add(new Keyframe(departure, last.Position));
            _path.Add(new Keyframe(SimTime.Min(departure + way, begin), place.At));
            _path.Add(new Keyframe(begin, place.At));
            _path.Add(new Keyframe(bar.To, place.To ?? place.At));
        }
    }

    /// <summary>An agent goes from its home to the tasks on which it works, and back if it then has time.</summary>
    private void Visit(int agent, Vec3 home)
    {
        var longest = new SimDuration(Math.Max(1, _run.Now.Micros / WalksPerRun));
        foreach ((WorkBar bar, TaskPlace place, Keyframe last, SimTime begin) in VisitsOf(agent))
        {
            if (begin - last.At > longest * 3)
            {
                _path.Add(new Keyframe(last.At + longest, home));
                _path.Add(new Keyframe(begin, home));
            }

            // It arrives in the first part of its work, since it may have ended other work a moment before.
            var walk = new SimDuration(Math.Min(longest.Micros, (bar.To - begin).Micros / 4));
            _path.Add(new Keyframe(begin + walk, place.At));
            _path.Add(new Keyframe(bar.To, place.To ?? place.At));
        }

        if (_path.Count > 1 && _run.Now - _path[^1].At > longest)
        {
            _path.Add(new Keyframe(_path[^1].At + longest, home));
        }
    }

    /// <summary>An agent's work on tasks with a place, each with the end of its path so far.</summary>
    private IEnumerable<(WorkBar Bar, TaskPlace Place, Keyframe Last, SimTime Begin)> VisitsOf(int agent)
    {
        for (; _nextBar < _bars.Length && _bars[_nextBar].Agent <= agent; _nextBar++)
        {
            WorkBar bar = _bars[_nextBar];
            Keyframe last = _path[^1];
            if (bar.Agent == agent && bar.To > last.At && _run.Tasks.Places.TryGetValue(bar.Task, out TaskPlace place))
            {
                yield return (bar, place, last, SimTime.Max(bar.From, last.At));
            }
        }
    }

    /// <summary>On a torus, an agent that leaves at one side appears at the other: half-way it jumps.</summary>
    private void JumpAcross()
    {
        for (int i = _path.Count - 1; i > 0; i--)
        {
            Keyframe from = _path[i - 1];
            Keyframe to = _path[i];
            Vec3 way = _world.Displacement(from.Position, to.Position);
            if ((to.Position - from.Position - way).LengthSquared > 1e-6 * way.LengthSquared + 1e-6)
            {
                SimTime halfway = from.At + new SimDuration((to.At - from.At).Micros / 2);
                _path.Insert(i, new Keyframe(halfway, to.Position - (way / 2)));
                _path.Insert(i, new Keyframe(halfway, from.Position + (way / 2)));
            }
        }
    }
}
