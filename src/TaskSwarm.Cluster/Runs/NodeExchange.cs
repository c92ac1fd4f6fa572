using System.Buffers;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Cluster.Runs;

/// <summary>The barrier of a divided run: exchanges reports over a network that may lose, repeat and reorder messages.
/// <paramref name="send"/> takes a node's index in the division; one message has at most <paramref name="pieceBytes"/>
/// of reports.</summary>
/// <remarks>
/// A node closes a window when it has the reports of all other nodes, so it is at most one window ahead of any of them.
/// The reports of a window acknowledge those of the previous one; the reports of two windows are kept for resending.
/// Missing reports are requested again; duplicates are dropped. Large reports go in pieces: all at once over a direct
/// connection, which makes the sender wait, else each when the receiver asks for it. A handover is a round of the
/// same barrier, and takes a number like a window.
/// </remarks>
[SuppressMessage("Design", "CA1001", Justification = "A source without a timer or wait handle holds nothing.")]
internal sealed partial class NodeExchange(
    TakePart part, long firstWindow, Action<int, ClusterMessage> send, int pieceBytes = 1 << 20) : IMovingExchange
{
    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _breaking = new();
    private readonly int[] _others = [.. Enumerable.Range(0, part.Nodes.Count).Where(node => node != part.Me)];
    private readonly StateWriter[][] _reports =
        [.. part.Nodes.Select(_ => Array.ConvertAll(part.MyRegions, _ => NewWriter(pieceBytes)))];
    private readonly ArrivingPieces?[][] _arrived =
        [.. Enumerable.Range(0, 3).Select(_ => new ArrivingPieces?[part.Nodes.Count])];
    private readonly Dictionary<long, ReadOnlySequence<byte>[]> _kept = [];
    private readonly (long Bytes, long Ticks)[] _told = new (long, long)[part.Nodes.Count];
    private readonly TimeSpan[] _waitedFor = new TimeSpan[part.Nodes.Count];
    private long _bytesSent;
    private long _windows;
    private Action? _whenArrived;
    private volatile Exception? _broken;
    private long _awaited = firstWindow;
    private long _since;
    private StateWish _state;
    private volatile bool _stopAsked;
    private volatile bool _pauseAsked;
    private ExchangeVerdict _verdict;
    private StateWish _stateNext;

    public long Division => part.Division;

    /// <summary>Cancelled once the barrier is aborted: what agents are computing is then of no use.</summary>
    public CancellationToken Broken => _breaking.Token;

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

    private bool Leads => part.Me == 0;

    private ArrivingPieces?[] Awaited => ArrivedFor(_awaited);

    private ArrivingPieces?[] ArrivedFor(long window) => _arrived[window == WindowReports.End ? 2 : window % 2];

    /// <summary>Keeps the state of each node's regions, by index, until the nodes have fetched them.</summary>
    public void Offer(ReadOnlySequence<byte>[] states)
    {
        lock (_lock)
        {
            _kept[WindowReports.Start] = states;
        }
    }

    /// <summary>Ends the run, on all nodes after the same window.</summary>
    public void Stop() => _stopAsked = true;

    /// <summary>Pauses the run after a window whose reports include the state of all regions.</summary>
    public void Pause() => _pauseAsked = true;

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
        int place = Array.IndexOf(part.MyRegions, region.Number);
        foreach (int to in _others)
        {
            StateWriter writer = _reports[to][place];
            writer.Clear();
            bool whole = to == 0;
            region.WriteReport(
                writer, part.Nodes[to].Regions, whole, whole && _state != StateWish.None, Borders?.Halos[to],
                _state == StateWish.Stored ? StorePart : null);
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
        Dispatch(to => Compose(note, _reports[to]), arrived);
    }

    public ExchangeVerdict Accept(RunCore run)
    {
        ThrowIfBroken();
        ArrivingPieces?[] arrived = Awaited;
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
                _verdict = verdict;
                _stateNext = stateNext;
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
        StateWriter end = NewWriter(pieceBytes);
        WriteCost(end);
        run.WriteEnd(end);
        Volatile.Write(ref _awaited, WindowReports.End);
        Dispatch(to => to == 0 ? end.Content : default, arrived);
    }

    public void AcceptEnd(RunCore run)
    {
        ThrowIfBroken();
        for (int from = 0; from < _told.Length; from++)
        {
            if (ArrivedFor(WindowReports.End)[from] is ArrivingPieces end)
            {
                var reader = StateReader.Of(end.Content);
                _told[from] = (reader.ReadInt64(), reader.ReadInt64());
                run.AcceptEnd(reader);
            }
        }
    }

    /// <summary>Receives a piece of a node's reports. Over a direct connection the next follows by itself.</summary>
    public void Receive(WindowReports message, bool isDirect = false)
    {
        Volatile.Read(ref _download)?.Receive(message);
        Action? resume = null;
        int? next = null;
        lock (_lock)
        {
            bool isEnd = message.Window == WindowReports.End;
            if ((uint)message.From >= (uint)part.Nodes.Count || message.From == part.Me
                || (!isEnd && (message.Window < _awaited || message.Window > _awaited + 1)))
            {
                return;
            }

            ArrivingPieces pieces = ArrivedFor(message.Window)[message.From] ??= new();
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
                if (!Missing().Any())
                {
                    resume = _whenArrived;
                    _whenArrived = null;
                    Waited += Stopwatch.GetElapsedTime(_since);
                }
            }
        }

        if (next is int piece)
        {
            send(message.From, new ReportsMissing(Division, part.Me, message.Window, piece, IsOverdue: false));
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
            if ((uint)message.From >= (uint)part.Nodes.Count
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

        send(message.From, piece);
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
                    node => (node, new ReportsMissing(Division, part.Me, _awaited, arrived[node]?.Count ?? 0))),
            ];
        }

        foreach ((int node, ReportsMissing request) in missing)
        {
            send(node, request);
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
        bool pause = _pauseAsked;
        if (_stopAsked)
        {
            _verdict = ExchangeVerdict.Stop;
        }
        else if (pause && _state == StateWish.Sent)
        {
            _verdict = ExchangeVerdict.Pause;
        }
        else
        {
            _verdict = ExchangeVerdict.Continue;
        }

        if (_verdict != ExchangeVerdict.Continue)
        {
            _stateNext = StateWish.None;
        }
        else if (pause)
        {
            _stateNext = StateWish.Sent;
        }
        else if (_state == StateWish.None && WantsState())
        {
            _stateNext = StateWish.Stored;
        }
        else
        {
            _stateNext = StateWish.None;
        }
    }

    private static StateWriter NewWriter(int pieceBytes) => new() { PieceBytes = 16 * pieceBytes };

    private ReadOnlySequence<byte> Compose(BorderNote note, StateWriter[] reports)
    {
        StateWriter writer = NewWriter(pieceBytes);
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

    /// <summary>Sends each other node its message of this round, unless that is empty.</summary>
    private void Dispatch(Func<int, ReadOnlySequence<byte>> messageTo, Action arrived)
    {
        ReadOnlySequence<byte>[] messages = [.. part.Nodes.Select((_, to) => to == part.Me ? default : messageTo(to))];
        lock (_lock)
        {
            _kept.Remove(_awaited - 2);
            _kept[_awaited] = messages;
        }

        foreach (int to in _others)
        {
            Interlocked.Add(ref _bytesSent, messages[to].Length);
            Send(to, _awaited, messages[to]);
        }

        lock (_lock)
        {
            _since = Stopwatch.GetTimestamp();
            if (_broken is null && Missing().Any())
            {
                _whenArrived = arrived;
                return;
            }
        }

        arrived();
    }

    private void Send(int to, long window, in ReadOnlySequence<byte> reports)
    {
        for (int i = 0; i < PiecesOf(reports); i++)
        {
            WindowReports piece = PieceOf(window, reports, i);
            if (!Direct(to, piece))
            {
                send(to, piece);
                return;
            }
        }
    }

    private int PiecesOf(in ReadOnlySequence<byte> reports) => (int)((reports.Length + pieceBytes - 1) / pieceBytes);

    private WindowReports PieceOf(long window, in ReadOnlySequence<byte> reports, int piece)
    {
        long from = (long)piece * pieceBytes;
        ReadOnlySequence<byte> bytes = reports.Slice(from, Math.Min(pieceBytes, reports.Length - from));
        return new WindowReports(Division, part.Me, window, BytePieces.InOne(bytes), piece, PiecesOf(reports));
    }

    /// <summary>After the last window, only the coordinator waits for the other nodes.</summary>
    private IEnumerable<int> Missing() =>
        _awaited == WindowReports.End && !Leads ? [] : _others.Where(node => Awaited[node]?.IsWhole != true);

    private void ThrowIfBroken()
    {
        if (_broken is Exception reason)
        {
            throw reason;
        }
    }
}
