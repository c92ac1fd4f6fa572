using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Playback;

/// <summary>Writes what a builder has collected, as far as a receiver can show it.</summary>
internal sealed class PlaybackWriter
{
    private const int MaxFindings = 10;

    private readonly PlaybackBuilder _run;
    private readonly RunFacts _facts;
    private readonly PlaybackLimits _limits;
    private readonly PlaybackFile _file = new();
    private readonly SimTime _now;
    private readonly int[] _tasks;
    private readonly Dictionary<int, int> _taskNumbers;
    private readonly WorkBar[] _bars;
    private readonly bool _isCrowd;
    private SimTime _firstMove = SimTime.Never;

    private PlaybackWriter(PlaybackBuilder run, RunFacts facts, PlaybackLimits limits)
    {
        (_run, _facts, _limits) = (run, facts, limits);
        _isCrowd = run.AgentCount > limits.Agents;
        _now = SimTime.Max(run.Now, facts.SimulatedTime);
        _tasks = [.. run.Account.Lives.Keys.Take(limits.Tasks)];
        _taskNumbers = _tasks.Select((task, i) => (task, i)).ToDictionary(t => t.task, t => t.i);
        _bars = BarMerger.Merge(run.Work.Bars(_now), _now, limits.Bars);
    }

    /// <summary>The run as a file.</summary>
    /// <exception cref="ArgumentException">The limit of the file's size is below the least one.</exception>
    public static byte[] Write(PlaybackBuilder run, RunFacts facts, PlaybackState state, PlaybackLimits limits)
    {
        if (limits.PackedBytes < PlaybackLimits.LeastPackedBytes)
        {
            throw new ArgumentException(
                $"A playback needs at least {PlaybackLimits.LeastPackedBytes} bytes, not {limits.PackedBytes}.",
                nameof(limits));
        }

        byte[] file = new PlaybackWriter(run, facts, limits).Write(state);
        while (limits.PackedBytes is int max && PlaybackFile.Pack(file).Length is var length && length > max)
        {
            for (; length > max; length /= 2)
            {
                limits = limits.Halved();
            }

            file = new PlaybackWriter(run, facts, limits).Write(state);
        }

        return file;
    }

    private byte[] Write(PlaybackState state)
    {
        var stage = new PlaybackStage(_run, _bars);
        PlaybackDensity? density = null;
        if (_isCrowd)
        {
            density = DensityColumns.Write(_file, _run, stage, _limits.Cells);
        }
        else
        {
            WriteAgents(stage);
            ActivityColumns.Write(_file, _run, _bars, _now, NumberOf, _limits.Bars);
        }

        WriteTasks(stage);
        string[] texts = WriteMoments(out string[] momentKinds);
        WriteMessages();
        if (_run.Instants is { } instants && instants.Count <= _limits.Instants)
        {
            _file.Add("event.time", instants);
        }

        PlaybackMetric[] metrics = _run.Curves.Write(_file, _run.Clock, (_now, _facts.Metrics), _limits.Metrics);
        PlaybackFigure[] figures = FigureColumns.Write(_file, _run, metrics, LateBy);
        return _file.ToBytes(HeaderOf(stage, state) with
        {
            Scenery = SceneColumns.Write(_file, _run, stage.Grid, _limits),
            Figures = figures,
            MomentKinds = momentKinds,
            Texts = texts,
            Metrics = metrics,
            Density = density,
        });
    }

    private PlaybackHeader HeaderOf(PlaybackStage stage, PlaybackState state)
    {
        Simulation simulation = _run.Simulation;
        LocalClock? clock = LocalClock.Of(simulation, simulation.End) ?? LocalClock.Of(simulation, _now);
        return new PlaybackHeader
        {
            Run = new PlaybackRun(
                _facts.Name, simulation.Name, simulation.Kind, simulation.Strategy,
                FormattableString.Invariant($"{simulation.Seed}"), state.Word, state.EndReason, state.Reproduce,
                _facts.Fork is RunFork fork ? new PlaybackFork(fork.Parent, fork.At.Seconds, fork.Changes) : null)
            {
                Description = simulation.Description,
                Shortfall = RecordedText.Spans(state.Shortfall?.Text ?? ""),
                Findings = [.. (state.Shortfall?.Findings ?? []).Take(MaxFindings).Select(RecordedText.Spans)],
                Undone =
                [
                    .. (state.Shortfall?.Undone ?? []).Select(
                        undone => new PlaybackUndone(PlainWords.Undone(undone.Why), undone.Tasks.Count)),
                ],
            },
            Tick = _run.Clock.Tick,
            Begin = clock is null ? 0 : Begin(),
            End = _now.Seconds,
            Planned = simulation.End.Seconds,
            Clock = clock?.Periods,
            Space = stage.Space,
            Box = stage.Grid.Box,
            Marks =
            [
                .. _run.Scene.Marks.Select(m => new PlaybackMark(m.Name, m.Kind.Word(), Numbers(m.At), m.Radius)),
            ],
            Areas =
            [
                .. stage.Areas.Select(a => new PlaybackArea(
                    a.Name, a.Form.Word(), Numbers(a.Low), Numbers(a.High), a.IsObstacle)
                {
                    Corners = a.Form == AreaForm.Polygon ? [.. a.Corners.Select(c => new[] { c.X, c.Y })] : null,
                    During = a.During is var (from, until) ? [from.Seconds, until.Seconds] : null,
                    IsWalled = a.IsWalled,
                }),
            ],
            AgentCount = _run.AgentCount,
            Agents =
            [
                .. Enumerable.Range(0, _isCrowd ? 0 : _run.AgentCount).Select(a => _facts.NameOf(new AgentId(a))),
            ],
            Squads = [.. simulation.Squads.Select(s => s.Name)],
            Tasks = [.. _tasks.Select(t => NameOf(new TaskId(t)))],
            ChangeKinds = [.. Enum.GetValues<TaskChangeKind>().Select(kind => kind.Word())],
            BarKinds = _run.Work.Kinds,
            MessageKinds = _run.Messages.Kinds,
            MessageTotal = _run.Messages.Total,
        };
    }

    /// <summary>The second from which a run is worth watching: shortly before the first movement, work or crash, if
    /// the run waits long for that, as one does that counts from midnight.</summary>
    private double Begin()
    {
        const double LongWait = 0.05, Lead = 0.02;
        (double first, double end) = (_bars.Select(bar => bar.From).Append(_firstMove).Min().Seconds, _now.Seconds);
        return first < end && first > LongWait * end ? Math.Floor(first - (Lead * (end - first))) : 0;
    }

    private void WriteAgents(PlaybackStage stage)
    {
        var squads = _run.Simulation.Squads.Select((s, i) => (s.Name, i)).ToDictionary(s => s.Name, s => s.i);
        ushort[] squad = new ushort[_run.AgentCount];
        for (int i = 0; i < _run.Simulation.Agents.Count; i++)
        {
            squad[i] = (ushort)Math.Min(ushort.MaxValue, squads[_run.Simulation.Agents[i].Squad]);
        }

        _file.Add("squad", squad);
        var paths = new PathColumns(stage.Grid.UnitsIn(_limits.PathError, _limits.Width, _limits.Height));
        for (int agent = 0; agent < _run.AgentCount; agent++)
        {
            Keyframe? last = null;
            foreach (Keyframe point in stage.PathOf(agent))
            {
                if (last is { } left && left.At < _firstMove && left.Position != point.Position)
                {
                    _firstMove = left.At;
                }

                last = point;
                paths.Add(_run.Clock.Of(point.At), stage.Grid.Of(point.Position));
            }

            paths.End();
        }

        paths.Write(_file, isVolume: stage.Space == "volume");
        StatusColumns.Write(_file, _run, _bars, 4 * _limits.Bars);
        _run.Changes.WriteAgents(_file, _run.AgentCount, 4 * _limits.Bars);
    }

    private void WriteTasks(PlaybackStage stage)
    {
        int count = _tasks.Length;
        byte[] placed = new byte[count];
        var at = new (ushort X, ushort Y, ushort Z)[count];
        var to = new (ushort X, ushort Y, ushort Z)[count];
        uint[] release = new uint[count], due = new uint[count], first = new uint[count + 1];
        var changes = new List<TaskChange>();
        for (int i = 0; i < count; i++)
        {
            TaskLife task = _run.Account.Lives[_tasks[i]];
            (release[i], due[i]) = (_run.Clock.Of(task.Release), _run.Clock.Of(task.Due));
            if (_run.Tasks.Places.TryGetValue(_tasks[i], out TaskPlace place))
            {
                placed[i] = (byte)(place.To is null ? 1 : 2);
                at[i] = stage.Grid.Of(place.At);
                to[i] = stage.Grid.Of(place.To ?? place.At);
            }

            changes.AddRange(task.Changes);
            first[i + 1] = (uint)changes.Count;
        }

        _file.Add("task.placed", placed);
        _file.Add("task.x", at.Select(p => p.X));
        _file.Add("task.y", at.Select(p => p.Y));
        _file.Add("task.z", at.Select(p => p.Z));
        _file.Add("task.toX", to.Select(p => p.X));
        _file.Add("task.toY", to.Select(p => p.Y));
        _file.Add("task.toZ", to.Select(p => p.Z));
        _file.Add("task.release", release);
        _file.Add("task.due", due);
        _file.Add("task.late", _tasks.Select(task => (float)LateBy(_run.Account.Lives[task]).Seconds));
        _file.Add("change.first", first);
        _file.Add("change.time", changes.Select(c => _run.Clock.Of(c.At)));
        _file.Add("change.kind", changes.Select(c => (byte)c.Kind));
        _file.Add("change.agent", changes.Select(c => Math.Max(-1, c.Agent.Index)));
        TaskPrecedence[] edges =
        [
            .. _run.Scene.Precedences.Where(p => NumberOf(p.Before.Number) >= 0 && NumberOf(p.After.Number) >= 0),
        ];
        _file.Add("edge.from", edges.Select(e => NumberOf(e.Before.Number)));
        _file.Add("edge.to", edges.Select(e => NumberOf(e.After.Number)));
        AgentLink[] links = _isCrowd ? [] : [.. _run.Scene.Links];
        _file.Add("link.from", links.Select(l => l.First.Index));
        _file.Add("link.to", links.Select(l => l.Second.Index));
    }

    private string[] WriteMoments(out string[] kinds)
    {
        TimelineMark[] moments =
        [
            .. _run.Moments.Take(_limits).Concat(_run.Messages.Lost(_now, _limits.Faults / 4).Select(Loss))
                .OrderBy(m => m.At),
        ];
        var words = new WordTable(byte.MaxValue);
        var texts = new WordTable(int.MaxValue);
        texts.Of("");
        _file.Add("moment.time", moments.Select(m => _run.Clock.Of(m.At)));
        _file.Add("moment.kind", moments.Select(m => (byte)words.Of(m.Kind)));
        _file.Add("moment.agent", moments.Select(m => Math.Max(-1, m.Agent)));
        _file.Add("moment.task", moments.Select(m => m.Task is TaskId task ? NumberOf(task.Number) : -1));
        _file.Add("moment.text", moments.Select(m => (uint)texts.Of(m.Text)));
        kinds = [.. words.Words];
        return [.. texts.Words];
    }

    private TimelineMark Loss(MatchedMessage message) => new(
        message.Sent, "message-lost", message.From.Index, message.Task < 0 ? null : new TaskId(message.Task),
        _run.Messages.Kinds[message.Kind]);

    private SimDuration LateBy(TaskLife task) => LateTasks.DelayOf(task, _facts.Metrics);

    private string NameOf(TaskId task) => _run.Account.Find(task)?.Name ?? _facts.NameOf(task);

    private void WriteMessages()
    {
        MatchedMessage[] messages = _run.Messages.Take(_now, _limits.Messages);
        _file.Add("message.sent", messages.Select(m => _run.Clock.Of(m.Sent)));
        _file.Add("message.received", messages.Select(m => _run.Clock.Of(m.Received)));
        _file.Add("message.from", messages.Select(m => Math.Max(-1, m.From.Index)));
        _file.Add("message.to", messages.Select(m => Math.Max(-1, m.To.Index)));
        _file.Add("message.kind", messages.Select(m => m.Kind));
        _file.Add("message.task", messages.Select(m => NumberOf(m.Task)));
    }

    /// <summary>The number of a task in the file; -1 if it is not there.</summary>
    private int NumberOf(int task) => _taskNumbers.GetValueOrDefault(task, -1);

    private static double[] Numbers(Vec3 at) => [at.X, at.Y, at.Z];
}

/// <summary>The state of a run.</summary>
/// <param name="Word"><c>running</c>, <c>completed</c>, <c>failed</c> or <c>interrupted</c>.</param>
/// <param name="EndReason">Why it ended; empty while it runs.</param>
/// <param name="Reproduce">The command that repeats it; empty while it runs.</param>
internal sealed record PlaybackState(string Word, string EndReason, string Reproduce)
{
    /// <summary>What the run did not achieve; null while it runs.</summary>
    public Shortfall? Shortfall { get; init; }
}
