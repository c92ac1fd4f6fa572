using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Playback;

/// <summary>Writes what a builder has collected, as far as a receiver can show it.</summary>
internal sealed class PlaybackWriter(PlaybackBuilder run, RunMetadata facts, PlaybackLimits limits, SimTime now)
{
    private const int MaxFindings = 10;

    private readonly PlaybackFile _file = new();
    private readonly int[] _tasks = [.. run.Account.Lives.Keys.Take(limits.Tasks)];
    private readonly WorkBar[] _bars = BarMerger.Merge(run.Work.Bars(now), now, limits.Bars);
    private readonly bool _isCrowd = run.AgentCount > limits.Agents;
    private SimTime _firstMove = SimTime.Never;

    /// <summary>The run as a file.</summary>
    /// <exception cref="ArgumentException">The limit of the file's size is below the least one.</exception>
    public static byte[] Write(PlaybackBuilder run, RunMetadata facts, PlaybackState state, PlaybackLimits limits)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(
            limits.PackedBytes ?? int.MaxValue, PlaybackLimits.LeastPackedBytes);
        run.Account.Close(facts);
        var now = SimTime.Max(run.Now, facts.SimulatedTime);
        byte[] file = new PlaybackWriter(run, facts, limits, now).Write(state);
        while (limits.PackedBytes is int max && PlaybackFile.Pack(file).Length is var length && length > max)
        {
            for (; length > max; length /= 2)
            {
                limits = limits.Halved();
            }

            file = new PlaybackWriter(run, facts, limits, now).Write(state);
        }

        return file;
    }

    private byte[] Write(PlaybackState state)
    {
        var stage = new PlaybackStage(run, _bars);
        PlaybackDensity? density = _isCrowd ? DensityColumns.Write(_file, run, stage, limits.Cells) : null;
        if (!_isCrowd)
        {
            GanttBar[] described = run.Curves.Activities(run.AgentCount);
            WriteAgents(stage);
            StatusColumns.Write(_file, run, run.Activities(_bars, described), 4 * limits.Bars);
            new ActivityColumns(run, described).Write(_file, _bars, now, NumberOf, limits.Bars);
        }

        WriteTasks(stage);
        WriteUndone(state);
        WordTable momentKinds = new(byte.MaxValue);
        WordTable texts = new(int.MaxValue, "");
        WriteMoments(momentKinds, texts, state);
        WriteMessages();
        if (run.Instants is { } instants && instants.Count <= limits.Instants)
        {
            _file.Add("event.time", instants);
        }

        PlaybackMetric[] metrics = [.. run.Curves.Write(_file, run.Clock, (now, facts.Metrics), limits.Metrics)];
        PlaybackFigure[] figures = FigureColumns.Write(_file, run, metrics, facts.Metrics, LateBy);
        Simulation simulation = run.Simulation;
        LocalClock? clock = LocalClock.Of(simulation, simulation.End) ?? LocalClock.Of(simulation, now);
        return _file.ToBytes(new PlaybackHeader(
            RunOf(simulation, state, SimTimeFormatter.Of(simulation)), run.Clock.Tick, clock is null ? 0 : Begin(),
            now.Seconds, simulation.End.Seconds, clock?.Periods, stage.Space, stage.Grid.Box,
            [.. run.Scene.Marks.Select(m => PlaybackMark.Of(m, Numbers(m.At)))],
            [.. stage.Areas.Select(AreaOf)], SceneColumns.Write(_file, run, stage.Grid, limits), run.AgentCount,
            Agents: [.. Enumerable.Range(0, _isCrowd ? 0 : run.AgentCount).Select(a => facts.NameOf(new AgentId(a)))],
            Squads: [.. simulation.Squads.Select(s => s.Name)],
            Tasks: [.. _tasks.Select(t => run.Account.Lives[t].Name ?? facts.NameOf(new TaskId(t)))],
            ChangeKinds: [.. Enum.GetValues<TaskChangeKind>().Select(kind => kind.Word())],
            [.. run.Work.Kinds.Select(kind => kind.Name)], momentKinds.Words, run.Messages.Kinds, texts.Words,
            run.Messages.Total, metrics, figures, density, Columns: [])
        {
            Mechanics = _isCrowd ? null : run.Supervision.Take(run.Account, now, limits.Faults),
            MessageRoles = [.. run.Messages.Roles],
            Failures = _isCrowd ? [] : new SupervisorDecisions(simulation, run.Account).Take(limits.Awards),
            Placements = [.. (state.Placements ?? []).Select(PlacementOf)],
        });
    }

    private PlaybackRun RunOf(Simulation simulation, PlaybackState state, SimTimeFormatter clock) => new(
        facts.Name, simulation.Name, simulation.Kind, simulation.Strategy,
        FormattableString.Invariant($"{simulation.Seed}"), state.Word,
        simulation.Vocabulary.Describe(state.Ending, IsAllDone(state)), state.Reproduce,
        facts.Fork is RunFork fork ? new PlaybackFork(fork.Parent, fork.At.Seconds, fork.Changes) : null,
        simulation.Description,
        state.Shortfall?.TextWith(simulation.Vocabulary.TaskNoun) ?? "",
        [.. (state.Shortfall?.Findings ?? []).Take(MaxFindings)],
        [.. (state.Shortfall?.Undone ?? []).Select(
            undone => new PlaybackUndone(clock.TextOf(undone.Why.Cause), undone.Tasks.Count))])
    {
        Noun = simulation.Vocabulary.TaskNoun,
    };

    private PlaybackPlacement PlacementOf(NodePlacement placement) => new(
        placement.From.Seconds, [.. placement.Nodes.Select(node => _isCrowd ? node with { Agents = [] } : node)]);

    private bool IsAllDone(PlaybackState state) => state.Shortfall is { Count: 0 } && run.Account.Ledger.IsAllDone;

    private static PlaybackArea AreaOf(SceneArea a) => new(
        a.Name, a.Form.Word(), Numbers(a.Low), Numbers(a.High), a.IsObstacle,
        a.Form == AreaForm.Polygon ? [.. a.Corners.Select(c => new[] { c.X, c.Y })] : null,
        a.During is var (from, until) ? [from.Seconds, until.Seconds] : null, a.IsWalled);

    /// <summary>The second from which a run is worth watching: shortly before the first movement, work or crash, if
    /// the run waits long for that, as one does that counts from midnight.</summary>
    private double Begin()
    {
        const double LongWait = 0.05;
        const double Lead = 0.02;
        double first = _bars.Select(bar => bar.From).Append(_firstMove).Min().Seconds;
        double end = now.Seconds;
        return first < end && first > LongWait * end ? Math.Floor(first - (Lead * (end - first))) : 0;
    }

    private void WriteAgents(PlaybackStage stage)
    {
        var squads = run.Simulation.Squads.Index().ToDictionary(s => s.Item.Name, s => s.Index);
        _file.Add("squad", Enumerable.Range(0, run.AgentCount).Select(run.Simulation.Agents.ElementAtOrDefault)
            .Select(agent => (ushort)(agent is null ? 0 : Math.Min(ushort.MaxValue, squads[agent.Squad]))));
        _file.Add("environment", run.Simulation.Agents.Select(agent => (byte)(agent.IsEnvironment ? 1 : 0)));
        List<(uint Time, ushort X, ushort Y, ushort Z)> points =
            _file.AddGroups("path", Enumerable.Range(0, run.AgentCount).Select(agent => CornersOf(stage, agent)));
        _file.Add("path.time", points.Select(p => p.Time));
        _file.Add("path.x", points.Select(p => p.X));
        _file.Add("path.y", points.Select(p => p.Y));
        if (stage.Space == "volume")
        {
            _file.Add("path.z", points.Select(p => p.Z));
        }

        run.Changes.WriteAgents(_file, run.AgentCount, 4 * limits.Bars);
    }

    /// <summary>An agent's path in ticks and units of the grid, with no more points than the screen needs.</summary>
    private List<(uint Time, ushort X, ushort Y, ushort Z)> CornersOf(PlaybackStage stage, int agent)
    {
        IReadOnlyList<Keyframe> path = stage.PathOf(agent);
        var points = new List<(double Time, Vec3 At)>(path.Count);
        for (int i = 0; i < path.Count; i++)
        {
            if (i > 0 && path[i - 1].At < _firstMove && path[i - 1].Position != path[i].Position)
            {
                _firstMove = path[i - 1].At;
            }

            (ushort x, ushort y, ushort z) = stage.Grid.Of(path[i].Position);
            (double, Vec3) point = (Math.Max(run.Clock.Of(path[i].At), i == 0 ? 0 : points[^1].Time), new(x, y, z));
            if (i == 0 || point != points[^1])
            {
                points.Add(point);
            }
        }

        // An agent stays at its last point, so the end of a rest needs none.
        Vec3 tolerance = stage.Grid.UnitsIn(limits.PathError, limits.Width, limits.Height);
        return SwingFilter.Corners(points, tolerance, keepsRest: false).ConvertAll(
            i => ((uint)points[i].Time, (ushort)points[i].At.X, (ushort)points[i].At.Y, (ushort)points[i].At.Z));
    }

    private void WriteTasks(PlaybackStage stage)
    {
        TaskLife[] tasks = [.. _tasks.Select(task => run.Account.Lives[task])];
        TaskPlace?[] places =
            [.. _tasks.Select(task => run.Tasks.Places.TryGetValue(task, out TaskPlace p) ? p : (TaskPlace?)null)];
        void AddPlaces(Func<TaskPlace, Vec3> end, string x, string y, string z)
        {
            (ushort X, ushort Y, ushort Z)[] at = [.. places.Select(t => t is { } p ? stage.Grid.Of(end(p)) : default)];
            _file.Add(x, at.Select(p => p.X));
            _file.Add(y, at.Select(p => p.Y));
            _file.Add(z, at.Select(p => p.Z));
        }

        _file.Add("task.placed", places.Select(place => (byte)(place switch { null => 0, { To: null } => 1, _ => 2 })));
        AddPlaces(place => place.At, "task.x", "task.y", "task.z");
        AddPlaces(place => place.To ?? place.At, "task.toX", "task.toY", "task.toZ");
        _file.Add("task.release", tasks.Select(task => run.Clock.Of(task.Release)));
        _file.Add("task.due", tasks.Select(task => run.Clock.Of(task.Due)));
        _file.Add("task.late", tasks.Select(task => (float)LateBy(task).Seconds));

        List<TaskChange> changes = _file.AddGroups("change", tasks.Select(task => task.ShownChanges()));
        _file.Add("change.time", changes.Select(c => run.Clock.Of(c.At)));
        _file.Add("change.kind", changes.Select(c => (byte)c.Kind));
        _file.Add("change.agent", changes.Select(c => Math.Max(-1, c.Agent.Index)));
        AddPairs("edge", run.Scene.Precedences.Select(p => (NumberOf(p.Before.Number), NumberOf(p.After.Number)))
            .Where(edge => edge is ( >= 0, >= 0)));
        AddPairs("link", _isCrowd ? [] : run.Scene.Links.Select(l => (l.First.Index, l.Second.Index)));
    }

    /// <summary>No event closes the tasks for which time ran out, but the verdict counts them as not done.</summary>
    private void WriteUndone(PlaybackState state) => _file.Add(
        "task.undone",
        (state.Shortfall?.Undone ?? []).SelectMany(undone => undone.Tasks).Select(task => NumberOf(task.Id.Number))
            .Where(task => task >= 0));

    private void AddPairs(string name, IEnumerable<(int From, int To)> pairs)
    {
        _file.Add($"{name}.from", pairs.Select(pair => pair.From));
        _file.Add($"{name}.to", pairs.Select(pair => pair.To));
    }

    private void WriteMoments(WordTable words, WordTable texts, PlaybackState state)
    {
        // The audit may know better than the leader why a task was given up.
        var audited = (state.Shortfall?.Undone ?? []).Where(undone => undone.Why.IsAudited)
            .SelectMany(undone => undone.Tasks, (undone, task) => (task.Id, undone.Reason)).ToDictionary();
        TimelineMark WithCause(TimelineMark mark) =>
            mark is { Kind: "loss", Task: TaskId task } && audited.TryGetValue(task, out string? cause)
                ? mark with { Text = cause, Brief = cause }
                : mark;
        TimelineMark[] moments =
        [
            .. run.Moments.Take(limits).Select(WithCause).Concat(run.Messages.Lost(now, limits.Faults / 4).Select(Loss))
                .Concat(SupervisionLog.CutsOf(run.Simulation, now).Take(limits.Faults).Select(MarkOf))
                .OrderBy(m => m.At),
        ];
        _file.Add("moment.time", moments.Select(m => run.Clock.Of(m.At)));
        _file.Add("moment.kind", moments.Select(m => (byte)words.Of(m.Kind)));
        _file.Add("moment.agent", moments.Select(m => Math.Max(-1, m.Agent)));
        _file.Add("moment.task", moments.Select(m => m.Task is TaskId task ? NumberOf(task.Number) : -1));
        _file.Add("moment.text", moments.Select(m => (uint)texts.Of(m.Text)));
        _file.Add("moment.brief", moments.Select(m => (uint)texts.Of(m.Brief)));
    }

    private TimelineMark MarkOf(LinkCut cut)
    {
        string Names(IEnumerable<AgentId> agents) =>
            ExplanationText.Enumerate([.. agents.Order().Select(facts.NameOf)]);
        string others = cut.SideB is null ? "the others" : Names(cut.SideB);
        string verb = cut.SideA.Count == 1 ? "is" : "are";
        string what = cut.IsOneWay ? "cannot send to" : $"{verb} cut off from";
        string length = cut.Until == SimTime.Never ? "good" : Readable.Span((cut.Until - cut.From).Seconds);
        int first = cut.SideA.DefaultIfEmpty(AgentId.None).Min().Index;
        return new(cut.From, "cut", first, null, $"{Names(cut.SideA)} {what} {others} for {length}");
    }

    private TimelineMark Loss(MatchedMessage message) => new(
        message.Sent, "message-lost", message.From.Index, message.Task < 0 ? null : new TaskId(message.Task),
        run.Messages.Kinds[message.Kind]);

    private SimDuration LateBy(TaskLife task) => LateTasks.DelayOf(task, facts.Metrics);

    private void WriteMessages()
    {
        (MatchedMessage Message, PlaybackFate Fate)[] taken = run.Messages.Take(now, limits.Messages);
        MatchedMessage[] messages = Array.ConvertAll(taken, one => one.Message);
        _file.Add("message.fate", taken.Select(one => (byte)one.Fate));
        _file.Add("message.sent", messages.Select(m => run.Clock.Of(m.Sent)));
        _file.Add("message.received", messages.Select(m => run.Clock.Of(m.Received)));
        AddPairs("message", messages.Select(m => (Math.Max(-1, m.From.Index), Math.Max(-1, m.To.Index))));
        _file.Add("message.kind", messages.Select(m => m.Kind));
        _file.Add("message.bid", messages.Select(m => m.Bid));
        _file.Add("message.task", messages.Select(m => NumberOf(m.Task)));
    }

    /// <summary>The number of a task in the file; -1 if it is not there.</summary>
    private int NumberOf(int task) =>
        Math.Max(-1, Array.BinarySearch(_tasks, run.Account.Find(new TaskId(task))?.Id.Number ?? task));

    private static double[] Numbers(Vec3 at) => [at.X, at.Y, at.Z];
}

/// <summary>The state of a run.</summary>
/// <param name="Word"><c>running</c>, <c>completed</c>, <c>failed</c> or <c>interrupted</c>.</param>
/// <param name="Ending">Why it ended; empty while it runs.</param>
/// <param name="Reproduce">The command that repeats it; empty while it runs.</param>
/// <param name="Shortfall">What it did not achieve; null while it runs.</param>
/// <param name="Placements">Which node had which agents; null while it runs, and without a cluster.</param>
internal sealed record PlaybackState(
    string Word, Reason Ending, string Reproduce, Shortfall? Shortfall = null,
    IReadOnlyList<NodePlacement>? Placements = null);
