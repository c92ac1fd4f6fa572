using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <content>The commit at the end of a window: the only place where the agents' output changes the run.</content>
public sealed partial class RunCore
{
    private readonly List<EventRecord> _committed = [];
    private readonly List<ReaderSum> _sums = [];
    private List<MessageRecord> _said = [];
    private List<SimTime>?[] _squadRestarts;
    private long _events;
    private TrafficCounts _traffic;
    private long _environmentSequence;
    private long _supervisorSequence;
    private bool _ended;
    private bool _isOpen;
    private volatile bool _isWindowDropped;
    private string _endReason = "nothing left to do";
    private RunFailure? _failure;

    /// <summary>Records committed windows; null: none. Set before the first window.</summary>
    public IRunRecorder? Recorder { get; set; }

    /// <summary>A hash over the state of every agent that reacted in any window; computed only for a
    /// recorder.</summary>
    internal ulong WindowChain { get; private set; }

    /// <summary>Where the loads are; agents sense them only at their own places.</summary>
    internal LoadTable Loads { get; } = new();

    /// <summary>Cancelled when long computations of agents should end; see <see cref="Interruption"/>.</summary>
    internal CancellationToken Stopping { get; set; }

    /// <summary>Whether a reaction of the open window was cut short. The run can then only be finished.</summary>
    internal bool IsWindowDropped => _isWindowDropped;

    /// <summary>Keeps the open window from being committed. Thread-safe.</summary>
    internal void DropWindow() => _isWindowDropped = true;

    /// <summary>Commits a window that every region has closed, unless an interruption has cut it short.</summary>
    public void CommitWindow()
    {
        if (_isWindowDropped)
        {
            return;
        }

        // All nodes have the failures of all regions, so all drop the window.
        bool hasRareOutput = Array.Exists(_regions, static region => region.Outbox.HasRareOutput);
        if (hasRareOutput && FirstFailure() is (RunFailure failure, IsResumable: true))
        {
            Fail(failure);
            DropWindow();
            return;
        }

        _isOpen = false;
        if (_commitsEvents)
        {
            CommitEvents();
            Log?.OnWindow(this, _committed, _said);
        }

        CommitWorld();
        if (hasRareOutput)
        {
            CommitSpawns();
            CommitLoads();
            foreach (Escalation escalation in InOrder(o => o.Escalations, e => (e.At, e.Agent)))
            {
                Escalate(escalation);
            }

            CommitEnds();
        }

        WindowTally tally = Observer is null ? default : TallyHere();
        foreach (RegionCore region in _regions)
        {
            _events += region.Events;
            region.Events = 0;
            _traffic += region.Outbox.Traffic;
        }

        if (_commitsEvents && Trail is null)
        {
            foreach (IRunReader reader in _readers)
            {
                reader.OnWindow(_window, World);
            }
        }

        Progress.Advance(_window.End, _events, _window.Number);
        if (Recorder is not null)
        {
            Record(Recorder);
        }

        Observer?.OnCommit(this, tally);
    }

    private void Record(IRunRecorder recorder)
    {
        // A sum does not depend on the order of its terms, and so not on the partition.
        ulong sum = _regions.Aggregate(0UL, static (sum, region) => unchecked(sum + region.ChainSum()));
        WindowChain = StableHash.Combine(StableHash.Combine(WindowChain, (ulong)_window.Start.Micros), sum);
        recorder.OnWindow(this, new WindowCommit(_window, _committed, _said, WindowChain));
    }

    private void CommitEvents()
    {
        GatherEvents();
        if (ReadsMessages)
        {
            GatherMessages();
        }

        ReadOnlySpan<ReaderSum> sums = CollectionsMarshal.AsSpan(_sums);
        ReadOnlySpan<EventRecord> events = CollectionsMarshal.AsSpan(_committed);
        ReadOnlySpan<MessageRecord> messages = CollectionsMarshal.AsSpan(_said);
        if (Trail is null)
        {
            Read(sums, events, messages);
        }
        else
        {
            Trail.Add(sums, events, messages);
        }
    }

    private void GatherEvents()
    {
        _committed.Clear();
        _sums.Clear();
        foreach (RegionCore region in _regions)
        {
            _committed.AddRange(region.Outbox.Events);
            _sums.AddRange(region.Outbox.Sums);
        }

        if (!IsInOrder(_committed))
        {
            _committed.Sort(Compare);
        }
    }

    // With equal latencies and contiguous regions, events are usually in order already.
    private static bool IsInOrder(List<EventRecord> events)
    {
        for (int i = 1; i < events.Count; i++)
        {
            if (Compare(events[i - 1], events[i]) > 0)
            {
                return false;
            }
        }

        return true;
    }

    private static int Compare(EventRecord a, EventRecord b)
    {
        int byTime = a.Time.Micros.CompareTo(b.Time.Micros);
        int byAgent = byTime != 0 ? byTime : a.Agent.Index.CompareTo(b.Agent.Index);
        return byAgent != 0 ? byAgent : a.Ordinal.CompareTo(b.Ordinal);
    }

    private void CommitWorld()
    {
        foreach (RegionCore region in _regions)
        {
            foreach (ref readonly (int Agent, Body Body) published in CollectionsMarshal.AsSpan(region.Outbox.Bodies))
            {
                World.Publish(published.Agent, published.Body);
            }

            foreach ((int agent, SimTime since) in region.Outbox.Outages)
            {
                World.Table.SetDownSince(agent, since);
            }

            foreach (RoleHolder holder in region.Outbox.Holders)
            {
                World.Table.SetHolder(holder);
            }

            foreach (int agent in region.Outbox.Removed)
            {
                World.Table.Dismiss(agent);
            }
        }
    }

    /// <summary>Rare output of all regions by time and agent, then in the agent's own order.</summary>
    private List<T> InOrder<T>(Func<Outbox, List<T>> output, Func<T, (SimTime, AgentId)> key) =>
        [.. _regions.SelectMany(region => output(region.Outbox)).OrderBy(key)];

    private void CommitSpawns()
    {
        foreach (SpawnRequest spawn in InOrder(o => o.Spawns, s => (s.At, s.Parent.Id)))
        {
            string name = $"{spawn.Parent.Name}/{spawn.Blueprint.Name}-{spawn.Ordinal}";
            AgentId child = Spawn(spawn.Blueprint, name, _regionOf[spawn.Parent.Id.Index]);
            SimTime birth = spawn.At + Simulation.Network.Lookahead;
            Tell(child, birth, KernelCommand.Start.Instance);
            Tell(spawn.Parent.Id, birth, new AgentSpawned(child, name));
        }
    }

    /// <summary>Agents see loads as they were when the window opened, so two may take the same. The first has it.
    /// </summary>
    private void CommitLoads()
    {
        foreach (LoadMove move in InOrder(o => o.LoadMoves, m => (m.At, m.Agent)))
        {
            if (!Loads.Apply(move))
            {
                Tell(move.Agent, move.At + Simulation.Network.Lookahead, new AnotherWasQuicker(move.Load));
            }
        }
    }

    private void Escalate(Escalation escalation)
    {
        int squad = escalation.Squad;
        while (Simulation.Squads[squad].OnEscalation.Directive == SupervisionDirective.Escalate)
        {
            if (Simulation.Squads[squad].Parent is not string parent)
            {
                Fail(new RunFailure(
                    NameOf(escalation.Agent), escalation.At, nameof(AgentCrashed),
                    $"the failure ({escalation.Cause}) was escalated beyond the top squad " +
                    $"{Simulation.Squads[squad].Name}", Simulation.Seed, escalation.Cause));
                return;
            }

            squad = _squadNumbers[parent];
        }

        SupervisionPolicy policy = Simulation.Squads[squad].OnEscalation;
        List<SimTime> restarts = _squadRestarts[squad] ??= [];
        SimTime at = escalation.At + Simulation.Network.Lookahead;
        restarts.RemoveAll(t => at - t > policy.Within);
        bool stop = policy.Directive == SupervisionDirective.Stop || restarts.Count >= policy.MaxRestarts;
        string name = Simulation.Squads[squad].Name;
        KernelCommand command = stop
            ? new KernelCommand.SquadStop(name)
            : new KernelCommand.SquadRestart(name, at + policy.DelayAfter(restarts.Count));
        restarts.Add(at);
        foreach (AgentCell cell in _cells)
        {
            if (cell.Status != AgentStatus.Stopped && IsWithin(cell.Squad, squad))
            {
                Push(new Envelope(at, cell.Id, AgentId.Supervisor, _supervisorSequence++, command));
            }
        }
    }

    private bool IsWithin(int squad, int ancestor) => squad == ancestor
        || (Simulation.Squads[squad].Parent is string parent && IsWithin(_squadNumbers[parent], ancestor));

    /// <summary>The first in key order, not in arrival order: the result must not depend on the regions' speed.
    /// </summary>
    private (RunFailure Failure, bool IsResumable)? FirstFailure() =>
        InOrder(o => o.Failures, f => (f.At, f.Agent)) is [var first, ..] ? (first.Failure, first.IsResumable) : null;

    private void CommitEnds()
    {
        if (FirstFailure() is (RunFailure failure, _))
        {
            Fail(failure);
        }

        if (InOrder(o => o.Finishes, f => (f.At, f.Agent)) is [(_, _, string reason), ..])
        {
            _ended = true;
            _endReason = reason;
        }
    }

    private void Fail(RunFailure failure)
    {
        // All failures of a run lie in its last window; the earliest is reported.
        if (_failure is null || failure.Time < _failure.Time)
        {
            _failure = failure;
        }

        _ended = true;
        _endReason = "an error has stopped the run";
    }

    /// <summary>An agent lives in one region, so that region's list already has its messages in order.</summary>
    private void GatherMessages()
    {
        _said.Clear();
        bool inOrder = true;
        foreach (RegionCore region in _regions)
        {
            foreach (MessageRecord message in region.Outbox.Messages)
            {
                inOrder &= _said.Count == 0 || IsBefore(_said[^1], message);
                _said.Add(message);
            }
        }

        if (!inOrder)
        {
            _said = [.. _said.OrderBy(static m => m.Time.Micros).ThenBy(static m => m.Agent.Index)];
        }
    }

    private static bool IsBefore(in MessageRecord a, in MessageRecord b) =>
        a.Time < b.Time || (a.Time == b.Time && a.Agent.Index <= b.Agent.Index);
}
