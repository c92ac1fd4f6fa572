using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>The commit at the end of each window: the only place where the agents' output changes the run.</summary>
internal sealed class WindowCommitter(RunCore run)
{
    private readonly List<EventRecord> _committed = [];
    private readonly List<RegionSummaryOfReader> _sums = [];
    private List<MessageRecord> _messages = [];

    /// <summary>The number of events that agents have handled.</summary>
    public long Events { get; private set; }

    public TrafficCounts Traffic { get; private set; }

    /// <summary>A hash over the state of every agent that reacted in any window; computed only for a
    /// recorder.</summary>
    public ulong Chain { get; private set; }

    public void Restore(long events, TrafficCounts traffic, ulong chain)
    {
        Events = events;
        Traffic = traffic;
        Chain = chain;
    }

    /// <inheritdoc cref="RunCore.CommitWindow"/>
    public void CommitWindow()
    {
        if (run.IsWindowDropped)
        {
            return;
        }

        // Every node receives the failures of all regions, so all nodes drop the same window.
        bool hasRareOutput = Array.Exists(run.AllRegions, static region => region.Outbox.HasRareOutput);
        if (hasRareOutput && FirstFailure() is (RunFailure failure, IsResumable: true))
        {
            run.Termination.Fail(failure);
            run.DropWindow();
            return;
        }

        run.CloseWindow();
        if (run.CommitsEvents)
        {
            CommitEvents();
            run.Log?.OnWindow(run, _committed, _messages);
        }

        CommitWorld();
        if (hasRareOutput)
        {
            CommitSpawns();
            CommitFailedChildren();
            CommitLoads();
            foreach (EscalatedFailure escalation in InOrder(o => o.Escalations, e => (e.At, e.Agent)))
            {
                run.Squads.Commit(escalation);
            }

            CommitEnds();
        }

        WindowTally tally = run.Observer is null ? default : LocalTally();
        foreach (RegionCore region in run.AllRegions)
        {
            Events += region.Events;
            region.Events = 0;
            Traffic += region.Outbox.Traffic;
        }

        if (run.CommitsEvents && run.Readers.Trail is null)
        {
            foreach (IRunReader reader in run.Readers.All)
            {
                reader.OnWindow(run.Window, run.World);
            }
        }

        run.Progress.Advance(run.Window.End, Events, run.Window.Number);
        if (run.Recorder is not null)
        {
            Record(run.Recorder);
        }

        run.Observer?.OnCommit(run, tally);
    }

    /// <summary>Counts of this process's regions in the window, before they are added to the totals.</summary>
    private WindowTally LocalTally()
    {
        long handled = 0;
        long delivered = 0;
        foreach (RegionCore region in run.AllRegions)
        {
            if (!region.IsRemote)
            {
                handled += region.Events;
                TrafficCounts traffic = region.Outbox.Traffic;
                delivered += traffic.Sent - traffic.Lost - traffic.Dropped;
            }
        }

        return new WindowTally(run.Window, _committed, handled, delivered);
    }

    private void Record(IRunRecorder recorder)
    {
        // A sum does not depend on the order of its terms, and so not on the partition.
        ulong sum = run.AllRegions.Aggregate(0UL, static (sum, region) => unchecked(sum + region.ChainSum()));
        Chain = StableHash.Combine(StableHash.Combine(Chain, (ulong)run.Window.Start.Micros), sum);
        recorder.OnWindow(run, new WindowCommit(run.Window, _committed, _messages, Chain));
    }

    private void CommitEvents()
    {
        GatherEvents();
        if (run.Readers.ReadsMessages)
        {
            GatherMessages();
        }

        ReadOnlySpan<RegionSummaryOfReader> sums = CollectionsMarshal.AsSpan(_sums);
        ReadOnlySpan<EventRecord> events = CollectionsMarshal.AsSpan(_committed);
        ReadOnlySpan<MessageRecord> messages = CollectionsMarshal.AsSpan(_messages);
        if (run.Readers.Trail is null)
        {
            run.Readers.Read(sums, events, messages);
        }
        else
        {
            run.Readers.Trail.Add(sums, events, messages);
        }
    }

    private void GatherEvents()
    {
        _committed.Clear();
        _sums.Clear();
        foreach (RegionCore region in run.AllRegions)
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

    /// <summary>An agent lives in one region, so that region's list already has its messages in order.</summary>
    private void GatherMessages()
    {
        _messages.Clear();
        bool inOrder = true;
        foreach (RegionCore region in run.AllRegions)
        {
            foreach (MessageRecord message in region.Outbox.Messages)
            {
                inOrder &= _messages.Count == 0 || IsBefore(_messages[^1], message);
                _messages.Add(message);
            }
        }

        if (!inOrder)
        {
            _messages = [.. _messages.OrderBy(static m => m.Time.Micros).ThenBy(static m => m.Agent.Index)];
        }
    }

    private static bool IsBefore(in MessageRecord a, in MessageRecord b) =>
        a.Time < b.Time || (a.Time == b.Time && a.Agent.Index <= b.Agent.Index);

    private void CommitWorld()
    {
        foreach (RegionCore region in run.AllRegions)
        {
            foreach (ref readonly (int Agent, Body Body) published in CollectionsMarshal.AsSpan(region.Outbox.Bodies))
            {
                run.World.Publish(published.Agent, published.Body);
            }

            foreach ((int agent, SimTime since) in region.Outbox.Outages)
            {
                run.World.Table.SetDownSince(agent, since);
            }

            foreach (LeaderFailoverHost holder in region.Outbox.Holders)
            {
                run.World.Table.SetHolder(holder);
            }

            foreach (int agent in region.Outbox.Removed)
            {
                run.World.Table.Dismiss(agent);
            }
        }
    }

    /// <summary>
    /// Collects one list from the outboxes of all regions, ordered by time and agent, then in the agent's own order.
    /// </summary>
    private List<T> InOrder<T>(Func<Outbox, List<T>> output, Func<T, (SimTime, AgentId)> key) =>
        [.. run.AllRegions.SelectMany(region => output(region.Outbox)).OrderBy(key)];

    private void CommitSpawns()
    {
        foreach (SpawnRequest spawn in InOrder(o => o.Spawns, s => (s.At, s.Parent.Id)))
        {
            string name = $"{spawn.Parent.Name}/{spawn.Blueprint.Name}-{spawn.Ordinal}";
            AgentId child = run.Agents.Spawn(spawn.Blueprint, name, spawn.Parent.Id);
            SimTime birth = spawn.At + run.Simulation.Network.Lookahead;
            run.Tell(child, birth, KernelCommand.Start.Instance);
            run.Tell(spawn.Parent.Id, birth, new AgentSpawned(child, name));
        }
    }

    private void CommitFailedChildren()
    {
        foreach ((SimTime at, KernelCommand.ChildFailed notice) in
            InOrder(o => o.FailedChildren, f => (f.At, f.Notice.Child)))
        {
            AgentId parent = run.Agents.ParentOf(notice.Child);
            if (run.CellAt(parent).Agent.WatchesChildren)
            {
                run.Tell(parent, at + run.Simulation.Network.Lookahead, notice);
            }
        }
    }

    /// <summary>Applies the moves of loads. Agents see loads as they were when the window opened, so two agents may
    /// take the same load; the earlier one gets it.</summary>
    private void CommitLoads()
    {
        foreach (CargoPickupOrDrop move in InOrder(o => o.LoadMoves, m => (m.At, m.Agent)))
        {
            if (!run.Loads.Apply(move))
            {
                run.Tell(move.Agent, move.At + run.Simulation.Network.Lookahead, new AnotherWasQuicker(move.Load));
            }
        }
    }

    /// <summary>
    /// The first failure by time and agent, not by arrival: the result must not depend on the regions' speed.
    /// </summary>
    private (RunFailure Failure, bool IsResumable)? FirstFailure() =>
        InOrder(o => o.Failures, f => (f.At, f.Agent)) is [var first, ..] ? (first.Failure, first.IsResumable) : null;

    private void CommitEnds()
    {
        if (FirstFailure() is (RunFailure failure, _))
        {
            run.Termination.Fail(failure);
        }

        if (InOrder(o => o.Finishes, f => (f.At, f.Agent)) is [(_, _, var reason), ..])
        {
            run.Termination.End(reason);
        }
    }
}
