using System.Buffers;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <content>A region's window as bytes, for the processes that execute other regions of the run.</content>
public sealed partial class RegionCore
{
    private readonly ReadOnlyMemory<byte>[][] _arrived = [[], []];
    private readonly List<Envelope> _pushedHere = [];
    private readonly StateWriter _envelopes = new();
    private SimTime _remoteEarliest = SimTime.Never;
    private ulong _remoteSum;

    /// <summary>A remote region's part of a <see cref="DividedState"/>; empty if its process has stored it.</summary>
    private ReadOnlySequence<byte>? _remoteState;

    /// <summary>Whether another process executes this region; its windows arrive as reports.</summary>
    public bool IsRemote { get; private set; }

    /// <summary>Whether the state of a remote region after the last window has arrived.</summary>
    internal bool HasRemoteState => _remoteState is not null;

    /// <summary>Marks this region as executed by another process.</summary>
    internal void Detach()
    {
        _remoteEarliest = Earliest;
        IsRemote = true;
        _queue.RemoveAll(static _ => true);
    }

    /// <summary>Notes the time of an event that waits in another process.</summary>
    internal void ExpectRemotely(SimTime time) => _remoteEarliest = SimTime.Min(_remoteEarliest, time);

    /// <summary>The store's reference to the state of a remote region after the last window.</summary>
    internal byte[]? StoredPart { get; private set; }

    internal void ForgetRemoteState()
    {
        _remoteState = null;
        StoredPart = null;
    }

    /// <summary>Queues what this region has sent to the local ones in the last window.</summary>
    internal void Settle(RegionCore[] here)
    {
        if (IsRemote)
        {
            ForgetRemoteState();
            foreach (RegionCore to in here)
            {
                Import(to.Number, Window, to._queue);
            }
        }
        else
        {
            EndWindow(Window.Start);
        }
    }

    /// <summary>Writes the report of a window that the region has closed.</summary>
    /// <param name="writer">The output.</param>
    /// <param name="to">The regions of the receiving process, ascending: the report contains the messages in transit to
    /// them.</param>
    /// <param name="commitsEvents">Whether the receiver also commits events and messages.</param>
    /// <param name="withState">Whether the report includes the region's whole state; only if the receiver commits
    /// events.</param>
    /// <exception cref="InvalidOperationException">An agent was spawned: only its parent's process can create
    /// it.</exception>
    public void WriteReport(StateWriter writer, int[] to, bool commitsEvents, bool withState) =>
        WriteReport(writer, to, commitsEvents, withState, halo: null, store: null);

    /// <summary>With a <paramref name="halo"/>, only the bodies that concern it are written. <paramref name="store"/>
    /// may take the state, and return a reference to it.</summary>
    /// <returns>False if a receiver that commits no events learns nothing from it but the time of the next event.
    /// </returns>
    internal bool WriteReport(
        StateWriter writer, int[] to, bool commitsEvents, bool withState, Area? halo,
        Func<ReadOnlySequence<byte>, byte[]?>? store)
    {
        if (_outbox.Spawns.Count > 0)
        {
            throw new InvalidOperationException(
                $"{_outbox.Spawns[0].Parent.Name} spawns {_outbox.Spawns[0].Blueprint.Name}; a run on several nodes "
                + "keeps the agents of its scenario; run it on one.");
        }

        writer.Write(Number);
        writer.Write(Window.Number);
        writer.Write(Earliest);
        ObjectCodec<Outbox>.Write(writer, _outbox);

        // After a crash, the bodies of one agent do not follow each other.
        bool hasNews = World.Table.WriteChanges(writer, _outbox.Bodies, _crashed.Count > 0 ? null : halo) > 0;
        foreach (int region in to)
        {
            hasNews |= !_outbox.For(region).IsEmpty;
            _envelopes.Clear();
            WriteEnvelopes(_envelopes, _outbox.For(region), Window.End);
            writer.Write(_envelopes.Written.Span);
        }

        FieldCodec<CommittedWindow?>.Write(writer, !commitsEvents ? null : new CommittedWindow(
            Events, ChainSum(), _outbox.Events, _outbox.Messages, _run.SumUp(_outbox.Events), withState));
        if (commitsEvents && withState)
        {
            var state = new StateWriter { PieceBytes = writer.PieceBytes };
            WritePart(state);
            byte[]? stored = store?.Invoke(state.Content);
            FieldCodec<byte[]?>.Write(writer, stored);
            writer.WriteSequence(stored is null ? state.Content : ReadOnlySequence<byte>.Empty);
        }

        return hasNews || _outbox.ConcernsAll;
    }

    /// <summary>Forgets the last window of a remote region, whose next event is now at an instant or later.</summary>
    internal void BeginReport(in Window window, SimTime earliest)
    {
        _outbox = _outboxes[window.Number & 1];
        _outbox.Clear();
        _pushedHere.Clear();
        ForgetRemoteState();
        _remoteEarliest = earliest;
    }

    /// <summary>Applies another process's report of this region's window.</summary>
    internal void Accept(StateReader reader, in Window window, ReadOnlySpan<int> to)
    {
        BeginReport(window, reader.ReadTime());
        ObjectCodec<Outbox>.Fill(reader, _outbox);
        _outbox.Bodies.AddRange(BodyTable.BodiesIn(reader));
        int side = (int)(window.Number & 1);
        ReadOnlyMemory<byte>[] arrived = _arrived[side];
        if (arrived.Length < _run.Regions.Count)
        {
            arrived = _arrived[side] = new ReadOnlyMemory<byte>[_run.Regions.Count];
        }

        foreach (int region in to)
        {
            arrived[region] = reader.ReadSlice();
        }

        if (FieldCodec<CommittedWindow?>.Read(reader) is CommittedWindow whole)
        {
            Events = whole.Handled;
            _remoteSum = whole.ChainSum;
            _outbox.Events.AddRange(whole.Events);
            _outbox.Messages.AddRange(whole.Messages);
            _outbox.Sums.AddRange(whole.Sums);
            StoredPart = whole.HasState ? reader.Read<byte[]?>() : null;
            _remoteState = whole.HasState ? reader.ReadSequence() : null;
        }
    }

    /// <summary>Queues the events that a remote region sent to a local one in a window.</summary>
    internal void Import(int to, in Window window, EventQueue queue)
    {
        ReadOnlyMemory<byte>[] arrived = _arrived[(int)(window.Number & 1)];
        if (to < arrived.Length && !arrived[to].IsEmpty)
        {
            ReadEnvelopes(new StateReader(arrived[to]), window.End, queue);
            arrived[to] = default;
        }
    }

    /// <summary>A sum over the agents that reacted, independent of their order.</summary>
    internal ulong ChainSum()
    {
        if (IsRemote)
        {
            return _remoteSum;
        }

        ulong sum = 0;
        foreach (int agent in Due.Agents)
        {
            sum += StableHash.Combine((ulong)agent, _run.CellAt(new AgentId(agent)).Digest);
        }

        return sum;
    }

    /// <summary>The states of a remote region's cells, as written by its own process.</summary>
    internal IEnumerable<(int, ReadOnlySequence<byte>)> RemoteCells =>
        IsRemote ? DividedState.CellsIn(StateReader.Of(_remoteState!.Value).ReadSequence()) : [];

    private IReadOnlyList<Envelope> RemotePending
    {
        get
        {
            var part = StateReader.Of(_remoteState!.Value);
            part.ReadSequence();
            return StateReader.Of(part.ReadSequence()).Read<IReadOnlyList<Envelope>>();
        }
    }

    private void PushRemote(in Envelope envelope)
    {
        ExpectRemotely(envelope.Time);
        if (_run.CommitsEvents)
        {
            // For a snapshot: the region's report was written before this event.
            _pushedHere.Add(envelope);
        }
    }

    /// <summary>Writes what this process has of the region's part of a <see cref="DividedState"/>.</summary>
    internal void WritePart(StateWriter writer)
    {
        writer.WriteSequenceRaw(_remoteState ?? ReadOnlySequence<byte>.Empty);
        DividedState.WritePart(writer, IsRemote ? [] : _run.CellsOf(Number), IsRemote ? _pushedHere : Pending);
    }

    /// <summary>Writes the messages in transit to another region; numbers are differences from the previous
    /// message.</summary>
    private static void WriteEnvelopes(StateWriter writer, ReadOnlySpan<Envelope> envelopes, SimTime from)
    {
        writer.Write(envelopes.Length);
        IMessage? before = null;
        int receiver = 0;
        int sender = 0;
        long sequence = 0;
        foreach (ref readonly Envelope envelope in envelopes)
        {
            // A broadcast, such as a call for proposals, shares one payload object, which is written once.
            bool same = ReferenceEquals(envelope.Payload, before);
            writer.Write(((envelope.Time.Micros - from.Micros) << 1) | (same ? 1L : 0));
            writer.Write(envelope.Receiver.Index - receiver);
            writer.Write(envelope.Sender.Index - sender);
            writer.Write(envelope.Sequence - sequence);
            receiver = envelope.Receiver.Index;
            sender = envelope.Sender.Index;
            sequence = envelope.Sequence;
            if (!same)
            {
                RecordTypes.Write(writer, envelope.Payload);
                before = envelope.Payload;
            }
        }
    }

    private static void ReadEnvelopes(StateReader reader, SimTime from, EventQueue queue)
    {
        IMessage? before = null;
        int receiver = 0;
        int sender = 0;
        long sequence = 0;
        for (int left = reader.ReadInt32(); left > 0; left--)
        {
            long head = reader.ReadInt64();
            receiver += reader.ReadInt32();
            sender += reader.ReadInt32();
            sequence += reader.ReadInt64();
            if ((head & 1) == 0)
            {
                before = (IMessage)RecordTypes.Read(reader);
            }

            queue.Push(new Envelope(
                new SimTime(from.Micros + (head >> 1)), new AgentId(receiver), new AgentId(sender), sequence,
                before!));
        }
    }

    /// <summary>The part of a window's report for the process that commits events.</summary>
    private sealed record CommittedWindow(
        long Handled, ulong ChainSum, IReadOnlyList<EventRecord> Events, IReadOnlyList<MessageRecord> Messages,
        IReadOnlyList<ReaderSum> Sums, bool HasState);
}
