using TaskSwarm.Hosting;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.Reports.Playback;

/// <summary>The values of the column <c>message.fate</c>.</summary>
internal enum PlaybackFate : byte
{
    Received,
    Lost,
    OnItsWay,
}

/// <summary>A selection of the messages of a run: awards, losses, and others.</summary>
internal sealed class MessageLog(NetworkModel network, MessageFates fates)
{
    private const int MaxKept = 60_000;
    private const int FirstSweep = 20_000;

    // Beyond this number, only the messages of every second interval are read, then of every third...
    private const long ManyMessages = 1_000_000;
    private const int LatenciesPerInterval = 50;

    private readonly WordTable _kinds = new(byte.MaxValue);
    private readonly Dictionary<string, string> _names = [];
    private readonly Dictionary<string, string?> _roles = [];
    private readonly MessageMatcher _open = new(network, fates);
    private readonly long _intervalMicros = LatenciesPerInterval * MessageFates.UsualDelayOn(network).Micros;
    private readonly Thinned<MatchedMessage> _awards = new(MaxKept);
    private readonly Thinned<MatchedMessage> _lost = new(MaxKept);
    private readonly Thinned<MatchedMessage> _others = new(MaxKept);
    private int _sweepAt = FirstSweep;
    private long _skipped;

    /// <summary>Names of the messages' types, and what was transferred, by <see cref="MatchedMessage.Kind"/>.</summary>
    public IReadOnlyList<string> Kinds => _kinds.Words;

    /// <summary>The role of each of <see cref="Kinds"/> in the contract net; null for none.</summary>
    public IEnumerable<string?> Roles => Kinds.Select(kind => _roles.GetValueOrDefault(kind));

    public long Total => _awards.Total + _others.Total + _skipped;

    /// <summary>Whether the messages of the next window are needed: a file shows only a small part of very
    /// many.</summary>
    public bool Wants(SimTime start) => start.Micros / _intervalMicros % (1 + (Total / ManyMessages)) == 0;

    /// <summary>Leaves out some messages, sent and received. What is on its way by then has an unknown fate.</summary>
    public void Skip(int messages, SimTime start)
    {
        _skipped += messages / 2;
        SetLostAside(start);
        _open.Clear();
    }

    public void OnMessage(in MessageRecord record)
    {
        if (record.IsSent)
        {
            (record.Message is AcceptProposal ? _awards : _others).Add(_open.Send(record, KindOf(record.Message)));
        }
        else
        {
            _open.Receive(record);
        }
    }

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is ITransferEvent passing && passing.Transfer is Transfer transfer)
        {
            byte kind = (byte)_kinds.Of(transfer.Content);
            _others.Add(new MatchedMessage(
                transfer.Sent ?? record.Time, transfer.From, transfer.To ?? record.Agent, kind,
                transfer.Task?.Number ?? -1)
            {
                Received = transfer.Received ?? record.Time,
            });
        }
    }

    /// <summary>Sets aside the messages that can no longer arrive, at the end of a window.</summary>
    public void Sweep(SimTime now)
    {
        if (_open.Open >= _sweepAt)
        {
            SetLostAside(now);
            _sweepAt = Math.Max(FirstSweep, 2 * _open.Open);
        }
    }

    /// <summary>Lost messages, in the order of sending.</summary>
    public IEnumerable<MatchedMessage> Lost(SimTime now, int limit) => new Thinned<MatchedMessage>(Math.Max(1, limit))
        .AddRange(_lost.Kept).AddRange(_open.Lost(now, forget: false)).Kept;

    /// <summary>A selection of all messages in the order of sending: first awards, losses and those on their way, then
    /// as many others as a limit allows.</summary>
    public (MatchedMessage Message, PlaybackFate Fate)[] Take(SimTime now, int limit)
    {
        static bool HasArrived(MatchedMessage message) => message.Received < SimTime.Never;
        List<(MatchedMessage Message, PlaybackFate Fate)> taken =
        [
            .. _awards.Take(limit / 3).Where(HasArrived).Select(m => (m, PlaybackFate.Received)),
            .. Lost(now, limit / 3).Select(m => (m, PlaybackFate.Lost)),
            .. _open.OnTheirWay(now).Take(limit / 10).Select(m => (m, PlaybackFate.OnItsWay)),
        ];
        taken.AddRange(_others.Take(limit - taken.Count).Where(HasArrived).Select(m => (m, PlaybackFate.Received)));
        return [.. taken.OrderBy(one => one.Message.Sent).ThenBy(one => one.Message.From)];
    }

    private void SetLostAside(SimTime now)
    {
        foreach (MatchedMessage entry in _open.Lost(now, forget: true))
        {
            _lost.Add(entry);
        }
    }

    private static string? RoleOf(INegotiationMessage message) => message switch
    {
        CallForProposals => "call",
        Refuse => "refusal",
        AcceptProposal => "award",
        RejectProposal => "rejection",
        _ => null,
    };

    private byte KindOf(INegotiationMessage message)
    {
        string kind = message is DataTransfer data
            ? data.Content
            : _names.GetOrAdd(FormerRecord.NameOf(message), Readable.Words);
        _roles.TryAdd(kind, RoleOf(message));
        return (byte)_kinds.Of(kind);
    }
}
