using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Cluster.Runs;

/// <summary>
/// The barrier of a divided run: exchanges reports over a network that may lose, repeat and reorder messages.
/// </summary>
/// <remarks>
/// A node closes a window when it has the reports of all other nodes, so it is at most one window ahead of any of them.
/// The reports of a window acknowledge those of the previous one; the reports of two windows are kept for resending.
/// Missing reports are requested again; duplicates are dropped. Large reports go in pieces: all at once over a direct
/// connection, which makes the sender wait, else each when the receiver asks for it. A handover is a round of the
/// same barrier, and takes a number like a window.
/// </remarks>
[SuppressMessage("Design", "CA1001", Justification = "A source without a timer or wait handle holds nothing.")]
internal sealed partial class NodeExchange : IMovingExchange
{
    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _breaking = new();
    private readonly TakePart _part;
    private readonly Action<int, ClusterMessage> _send;
    private readonly int _pieceBytes;
    private readonly StateWriter[][] _reports;
    private readonly ArrivingPieces?[][] _arrived;
    private readonly Dictionary<long, ReadOnlySequence<byte>[]> _kept = [];
    private readonly (long Bytes, long Ticks)[] _told;
    private long _bytesSent;
    private long _windows;
    private readonly TimeSpan[] _waitedFor;
    private Action? _whenArrived;
    private Exception? _broken;
    private long _awaited;
    private long _since;
    private StateWish _state;
    private bool _stopAsked;
    private bool _pauseAsked;
    private ExchangeVerdict _verdict;
    private StateWish _stateNext;

    /// <summary>Creates the exchange for one node's part.</summary>
    /// <param name="part">The part.</param>
    /// <param name="firstWindow">The number of the first window to close.</param>
    /// <param name="send">Sends a message to the node with an index in the division.</param>
    /// <param name="pieceBytes">The most bytes of reports in one message.</param>
    public NodeExchange(TakePart part, long firstWindow, Action<int, ClusterMessage> send, int pieceBytes = 1 << 20)
    {
        _pieceBytes = pieceBytes;
        _part = part;
        _send = send;
        _awaited = firstWindow;
        int nodes = part.Nodes.Count;
        _waitedFor = new TimeSpan[nodes];
        _reports = [.. part.Nodes.Select(_ => part.MyRegions.Select(_ => NewWriter()).ToArray())];
        _told = new (long, long)[nodes];
        _arrived = [.. Enumerable.Range(0, 3).Select(_ => new ArrivingPieces?[nodes])];
    }

    public long Division => _part.Division;

    /// <summary>Cancelled once the barrier is aborted: what agents are computing is then of no use.</summary>
    public CancellationToken Broken => _breaking.Token;

    /// <summary>The window that is being closed.</summary>
    public long Window => Volatile.Read(ref _awaited);

    public long BytesSent => Interlocked.Read(ref _bytesSent);

    /// <summary>Real time spent waiting for other nodes so far.</summary>
    public TimeSpan Waited { get; private set; }

    /// <summary>Timeout after which missing reports are requested again.</summary>
    public TimeSpan Overdue { get; init; } = TimeSpan.FromMilliseconds(700);

    /// <summary>Sends reports over a direct connection; false if there is none to that node. Lost reports are requested
    /// again and then resent by remoting.</summary>
    public Func<int, WindowReports, bool> Direct { get; init; } = static (_, _) => false;

    /// <summary>Called before each window on the coordinator's node: whether the state is needed after the next
    /// window.</summary>
    public Func<bool> WantsState { get; init; } = static () => false;

    /// <summary>Stores a region's part of a snapshot and returns its reference; null sends it to the coordinator.
    /// </summary>
    public Func<ReadOnlySequence<byte>, byte[]?>? StorePart { get; set; }

    /// <summary>The synchronisation cost of all nodes, as they reported it. Read after the end.</summary>
    public ClusterCost Cost => new(
        _told.Length, 1, _windows, BytesSent + _told.Sum(static t => t.Bytes),
        (Waited + new TimeSpan(_told.Sum(static t => t.Ticks))).TotalSeconds / _told.Length);

    /// <summary>How long this node has been waiting at the current barrier; zero if it is not waiting.</summary>
    public TimeSpan Waiting
    {
        get
        {
            lock (_lock)
            {
                return _whenArrived is null ? TimeSpan.Zero : Stopwatch.GetElapsedTime(_since);
            }
        }
    }

    /// <summary>Real time spent waiting for each node of the division so far, by index.</summary>
    public IReadOnlyList<TimeSpan> WaitedFor
    {
        get
        {
            lock (_lock)
            {
                return [.. _waitedFor];
            }
        }
    }

    /// <summary>What becomes of the regions' states after a window.</summary>
    private enum StateWish
    {
        None,
        Stored,
        Sent,
    }

    private bool Leads => _part.Me == 0;

    private ArrivingPieces?[] Awaited => _arrived[_awaited == WindowReports.End ? 2 : (int)(_awaited % 2)];

    /// <summary>Keeps the state of each node's regions, by index, until the nodes have fetched them.</summary>
    public void Offer(ReadOnlySequence<byte>[] states)
    {
        lock (_lock)
        {
            _kept[WindowReports.Start] = states;
        }
    }

    /// <summary>Ends the run, on all nodes after the same window.</summary>
    public void Stop() => Volatile.Write(ref _stopAsked, true);

    /// <summary>Pauses the run after a window whose reports include the state of all regions.</summary>
    public void Pause() => Volatile.Write(ref _pauseAsked, true);

    /// <summary>Aborts the barrier because a node was lost.</summary>
    public void Break(string reason) => Break(new WindowExchangeException(reason));

    /// <summary>Aborts the barrier because a node cannot continue.</summary>
    public void Fail(string reason) => Break(new RunArchiveException(reason));

    private void Break(Exception reason)
    {
        Action? resume;
        lock (_lock)
        {
            _broken ??= reason;
            resume = _whenArrived;
            _whenArrived = null;
        }

        _breaking.Cancel();
        resume?.Invoke();
    }

    public void Close(RegionCore region)
    {
        int place = Array.IndexOf(_part.MyRegions, region.Number);
        for (int to = 0; to < _part.Nodes.Count; to++)
        {
            if (to != _part.Me)
            {
                StateWriter writer = _reports[to][place];
                writer.Clear();
                bool whole = to == 0;
                region.WriteReport(
                    writer, _part.Nodes[to].Regions, whole, whole && _state != StateWish.None, Borders?.Halos[to],
                    _state == StateWish.Stored ? StorePart : null);
            }
        }
    }

    public void Send(RunCore run, Action arrived)
    {
        if (Leads)
        {
            Decide();
        }

        _bodies = run.World.Table;
        BorderNote note = Borders?.Note(run, () => FetchBodies(run)) ?? default;
        var messages = new ReadOnlySequence<byte>[_part.Nodes.Count];
        for (int to = 0; to < messages.Length; to++)
        {
            if (to != _part.Me)
            {
                messages[to] = Compose(note, _reports[to]);
            }
        }

        Dispatch(_awaited, messages, arrived);
    }

    public ExchangeVerdict Accept(RunCore run)
    {
        ThrowIfBroken();
        ArrivingPieces?[] arrived = _arrived[(int)(_awaited % 2)];
        for (int from = 0; from < arrived.Length; from++)
        {
            if (arrived[from] is not ArrivingPieces message)
            {
                continue;
            }

            var reader = StateReader.Of(message.Content);
            var verdict = (ExchangeVerdict)reader.ReadInt32();
            var stateNext = (StateWish)reader.ReadInt32();
            BorderNote note = reader.Read<BorderNote>();
            Borders?.Take(from, note);
            if (from == 0)
            {
                (_verdict, _stateNext) = (verdict, stateNext);
            }

            _told[from] = (reader.ReadInt64(), reader.ReadInt64());
            while (!reader.AtEnd)
            {
                run.Accept(StateReader.Of(reader.ReadSequence()));
            }
        }

        EndRound();
        _windows++;
        _state = _stateNext;
        return _verdict;
    }

    public void SendEnd(RunCore run, Action arrived)
    {
        StateWriter end = NewWriter();
        WriteCost(end);
        run.WriteEnd(end);
        var messages = new ReadOnlySequence<byte>[_part.Nodes.Count];
        if (!Leads)
        {
            messages[0] = end.Content;
        }

        Volatile.Write(ref _awaited, WindowReports.End);
        Dispatch(WindowReports.End, messages, arrived);
    }

    public void AcceptEnd(RunCore run)
    {
        ThrowIfBroken();
        for (int from = 0; from < _told.Length; from++)
        {
            if (_arrived[2][from] is ArrivingPieces end)
            {
                var reader = StateReader.Of(end.Content);
                _told[from] = (reader.ReadInt64(), reader.ReadInt64());
                run.AcceptEnd(reader);
            }
        }
    }

    /// <summary>Receives a piece of the reports of another node.</summary>
    /// <param name="message">The piece.</param>
    /// <param name="isDirect">Whether it came over a direct connection, where the next follows by itself.</param>
    public void Receive(WindowReports message, bool isDirect = false)
    {
        Volatile.Read(ref _download)?.Receive(message);
        Action? resume = null;
        int? next = null;
        lock (_lock)
        {
            bool isEnd = message.Window == WindowReports.End;
            if ((uint)message.From >= (uint)_part.Nodes.Count || message.From == _part.Me
                || (!isEnd && (message.Window < _awaited || message.Window > _awaited + 1)))
            {
                return;
            }

            ArrivingPieces pieces = _arrived[isEnd ? 2 : (int)(message.Window % 2)][message.From] ??= new();
            if (!pieces.Add(message))
            {
                return;
            }

            if (!pieces.IsWhole)
            {
                next = isDirect ? null : pieces.Count;
            }
            else if (message.Window == _awaited && _whenArrived is not null)
            {
                _waitedFor[message.From] += Stopwatch.GetElapsedTime(_since);
                resume = IsWhole() ? Take() : null;
            }
        }

        if (next is int piece)
        {
            _send(message.From, new ReportsMissing(Division, _part.Me, message.Window, piece, IsOverdue: false));
        }

        resume?.Invoke();
    }

    /// <summary>Sends a piece that another node is missing, if it is still kept.</summary>
    public void Repeat(ReportsMissing message)
    {
        ReadOnlySequence<byte> reports;
        lock (_lock)
        {
            OfferBodies(message.Window);
            if ((uint)message.From >= (uint)_part.Nodes.Count
                || !_kept.TryGetValue(message.Window, out ReadOnlySequence<byte>[]? messages))
            {
                return;
            }

            reports = messages[message.From];
        }

        if ((uint)message.Piece >= (uint)PiecesOf(reports))
        {
            return;
        }

        WindowReports piece = PieceOf(message.Window, reports, message.Piece);
        if (message.IsOverdue)
        {
            Interlocked.Add(ref _bytesSent, piece.Reports.Length);
            Traffic.CountResent(MessageFragment.CountOf(piece.Reports.Length));
        }

        _send(message.From, piece);
    }

    /// <summary>Requests overdue reports again. Called periodically.</summary>
    public void Remind()
    {
        (int Node, ReportsMissing Request)[] missing;
        lock (_lock)
        {
            if (_whenArrived is null || Stopwatch.GetElapsedTime(_since) < Overdue)
            {
                return;
            }

            ArrivingPieces?[] arrived = Awaited;
            missing =
            [
                .. Missing().Where(node => arrived[node] is not { } some || some.Silence >= Overdue).Select(
                    node => (node, new ReportsMissing(Division, _part.Me, _awaited, arrived[node]?.Count ?? 0))),
            ];
        }

        foreach ((int node, ReportsMissing request) in missing)
        {
            _send(node, request);
        }
    }

    private void EndRound()
    {
        lock (_lock)
        {
            Array.Clear(Awaited);
            _kept.Remove(WindowReports.Start);
            _kept.Remove(-_awaited);
            Volatile.Write(ref _awaited, _awaited + 1);
        }
    }

    private void Decide()
    {
        bool pause = Volatile.Read(ref _pauseAsked);
        _verdict = Volatile.Read(ref _stopAsked) ? ExchangeVerdict.Stop
            : pause && _state == StateWish.Sent ? ExchangeVerdict.Pause
            : ExchangeVerdict.Continue;
        _stateNext = _verdict != ExchangeVerdict.Continue ? StateWish.None
            : pause ? StateWish.Sent
            : _state == StateWish.None && WantsState() ? StateWish.Stored
            : StateWish.None;
    }

    private StateWriter NewWriter() => new() { PieceBytes = 16 * _pieceBytes };

    private ReadOnlySequence<byte> Compose(BorderNote note, StateWriter[] reports)
    {
        StateWriter writer = NewWriter();
        writer.Write((int)_verdict);
        writer.Write((int)_stateNext);
        FieldCodec<BorderNote>.Write(writer, note);
        WriteCost(writer);
        foreach (StateWriter report in reports)
        {
            writer.WriteSequence(report.Content);
        }

        return writer.Content;
    }

    private void WriteCost(StateWriter writer)
    {
        writer.Write(BytesSent);
        writer.Write(Waited.Ticks);
    }

    private void Dispatch(long window, ReadOnlySequence<byte>[] messages, Action arrived)
    {
        bool isWhole;
        lock (_lock)
        {
            _kept.Remove(window - 2);
            _kept[window] = messages;
        }

        for (int to = 0; to < messages.Length; to++)
        {
            if (!messages[to].IsEmpty)
            {
                Interlocked.Add(ref _bytesSent, messages[to].Length);
                Send(to, window, messages[to]);
            }
        }

        lock (_lock)
        {
            _since = Stopwatch.GetTimestamp();
            isWhole = _broken is not null || IsWhole();
            if (!isWhole)
            {
                _whenArrived = arrived;
            }
        }

        if (isWhole)
        {
            arrived();
        }
    }

    private void Send(int to, long window, in ReadOnlySequence<byte> reports)
    {
        for (int i = 0; i < PiecesOf(reports); i++)
        {
            WindowReports piece = PieceOf(window, reports, i);
            if (!Direct(to, piece))
            {
                _send(to, piece);
                return;
            }
        }
    }

    private int PiecesOf(in ReadOnlySequence<byte> reports) => (int)((reports.Length + _pieceBytes - 1) / _pieceBytes);

    private WindowReports PieceOf(long window, in ReadOnlySequence<byte> reports, int piece)
    {
        long from = (long)piece * _pieceBytes;
        ReadOnlySequence<byte> bytes = reports.Slice(from, Math.Min(_pieceBytes, reports.Length - from));
        return new WindowReports(Division, _part.Me, window, BytePieces.InOne(bytes), piece, PiecesOf(reports));
    }

    private Action? Take()
    {
        Action? resume = _whenArrived;
        _whenArrived = null;
        Waited += Stopwatch.GetElapsedTime(_since);
        return resume;
    }

    private bool IsWhole() => !Missing().Any();

    private IEnumerable<int> Missing() =>
        Enumerable.Range(0, _part.Nodes.Count).Where(i => Expects(i) && Awaited[i]?.IsWhole != true);

    /// <summary>After the last window, only the coordinator waits for the other nodes.</summary>
    private bool Expects(int node) => node != _part.Me && (_awaited != WindowReports.End || Leads);

    private void ThrowIfBroken()
    {
        lock (_lock)
        {
            if (_broken is not null)
            {
                throw _broken;
            }
        }
    }
}
