using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Sends heartbeats to each initiator that has given the agent an award or monitors it. Heartbeats list the
/// held awards, and unacknowledged reports are resent with them. An initiator that has not answered for a long time
/// counts as lost, until its next message.</summary>
internal sealed class AwardHeartbeats
{
    private const int MaxDoublings = 10;

    /// <summary>Unanswered heartbeats after which an initiator counts as lost; well above any lease.</summary>
    private const int MaxUnanswered = 60;

    private readonly ContractNetOptions _options;
    private readonly IParticipantHost _host;
    private readonly HeldAwards _held;
    private readonly SortedSet<int> _initiators = [];

    /// <summary>The initiators that monitor this agent; they never count as lost.</summary>
    private readonly SortedSet<int> _watchers = [];

    /// <summary>The initiators that count as lost. Reports for them are kept until they send a message again.</summary>
    private readonly SortedSet<int> _lostInitiators = [];

    /// <summary>For each initiator, the number of unanswered heartbeats since its last message.</summary>
    private readonly Dictionary<int, int> _unanswered = [];
    private bool _beating;

    /// <summary>With a directory, the number of consecutive heartbeats sent while idle (no awards or reports); each
    /// doubles the interval.</summary>
    private int _rests;
    private TimerId _beat;
    private SimTime _upSince;

    public AwardHeartbeats(ContractNetOptions options, IParticipantHost host, HeldAwards held)
    {
        _options = options;
        _host = host;
        _held = held;
        Reports = new ReportSender(options, this);
    }

    public ReportSender Reports { get; }

    /// <summary>The initiators that get heartbeats, in ascending order.</summary>
    public IEnumerable<AgentId> Initiators => _initiators.Select(static initiator => new AgentId(initiator));

    public bool IsSentTo(AgentId initiator) => _initiators.Contains(initiator.Index);

    /// <summary>Includes an initiator in the next heartbeats.</summary>
    public void Add(AgentId initiator)
    {
        if (_options.Heartbeat.Micros > 0)
        {
            _initiators.Add(initiator.Index);
        }
    }

    /// <inheritdoc cref="ContractNetParticipant.Register"/>
    public void Register(AgentContext context, AgentId initiator)
    {
        if (_options.Heartbeat.Micros > 0)
        {
            _watchers.Add(initiator.Index);
            _initiators.Add(initiator.Index);
            Beat(context);
        }
    }

    public void BeatFor(AgentContext context, AgentId initiator)
    {
        _initiators.Add(initiator.Index);
        Beat(context);
    }

    /// <summary>Records that a message has arrived. If its sender is an initiator that counted as lost, its reports and
    /// heartbeats resume.</summary>
    public void Hear(AgentContext context, AgentId sender)
    {
        _unanswered.Remove(sender.Index);
        if (!_lostInitiators.Remove(sender.Index))
        {
            return;
        }

        foreach (ContractNetMessage report in Reports.Pending.Where(report => report.Conversation.Initiator == sender))
        {
            Reports.Send(context, report);
        }

        BeatFor(context, sender);
    }

    /// <summary>The initiators that have left <see cref="MaxUnanswered"/> heartbeats unanswered, in ascending order,
    /// except those that monitor this agent.</summary>
    public AgentId[] FindSilent() => _unanswered.Count == 0 ? [] :
    [
        .. _unanswered.Where(static silence => silence.Value >= MaxUnanswered).Select(static silence => silence.Key)
            .Except(_watchers).Order().Select(static initiator => new AgentId(initiator)),
    ];

    /// <summary>Stops sending heartbeats and reports to an initiator until it sends a message again.</summary>
    public void MarkLost(AgentId initiator)
    {
        _initiators.Remove(initiator.Index);
        _unanswered.Remove(initiator.Index);
        _lostInitiators.Add(initiator.Index);
    }

    /// <summary>Notes that the timer has fired, so that the next <see cref="Beat"/> is due.</summary>
    public void OnTimer() => _beating = false;

    /// <summary>Restarts the heartbeats with a new start time, from which initiators detect the crash.</summary>
    public void OnRestart(AgentContext context)
    {
        _beating = false;
        _rests = 0;
        _upSince = context.Now;
        Beat(context);
    }

    /// <summary>Sends heartbeats and unacknowledged reports, unless the heartbeat timer is already running or there is
    /// no receiver.</summary>
    public void Beat(AgentContext context)
    {
        bool rests = _options.Directory is not null && _held.Count == 0 && Reports.Pending.Count == 0;
        bool isDue = !_beating || (_rests > 0 && !rests);
        if (!isDue || _options.Heartbeat.Micros == 0
            || (_initiators.Count == 0 && Reports.Pending.TrueForAll(IsForLostInitiator)))
        {
            return;
        }

        if (_beating)
        {
            context.Cancel(_beat);
        }

        // An idle agent's description does not change, so it registers rarely, only in case it was considered failed.
        SimDuration pause = rests ? _options.Directory!.Renew * (1L << _rests) : _options.Heartbeat;
        _beating = true;
        _rests = rests ? Math.Min(_rests + 1, MaxDoublings) : 0;
        _beat = context.Schedule(pause, new ContractNetParticipant.BeatTag());
        AgentDescription? description = _options.Directory is null ? null : _host.Describe(context);
        List<HeldTask> lapsed = _held.LeasedBefore(_options.OldestLeaseAt(context.Now));
        foreach (int initiator in _initiators)
        {
            var to = new AgentId(initiator);
            AwardList listed = _held.ListFor(to);
            Send(context, to, new ParticipantHeartbeat(_upSince, context.Now, listed.Awards)
            {
                Checksum = listed.Checksum,
                Description = description,
                Lapsed = lapsed.Count == 0 ? [] : ProgressOf(context, lapsed, to),
                Reporting = Reports.UnderWayTo(context, to),
            });
        }

        foreach (ContractNetMessage report in Reports.Pending)
        {
            if (!IsForLostInitiator(report))
            {
                Reports.Send(context, report);
            }
        }
    }

    /// <summary>The agent's progress on an awarded task; null if the agent cannot estimate it.</summary>
    public AwardProgress? ProgressOf(AgentContext context, TaskId task) =>
        _held.FindAward(task) is HeldTask held
        && ProgressOf(context, [held], held.Conversation.Initiator) is [var progress, ..] ? progress : null;

    private bool IsForLostInitiator(ContractNetMessage report) =>
        _lostInitiators.Contains(report.Conversation.Initiator.Index);

    /// <summary>The progress on those of <paramref name="awards"/> that came from <paramref name="initiator"/>, under
    /// that initiator's task numbers.</summary>
    private AwardProgress[] ProgressOf(AgentContext context, List<HeldTask> awards, AgentId initiator)
    {
        if (_host is not IProgressParticipant host)
        {
            return [];
        }

        return
        [
            .. from progress in host.ProgressOf(context)
               join held in awards on progress.Task equals held.Task.Id
               where held.Conversation.Initiator == initiator
               select progress with { Task = held.Conversation.Task },
        ];
    }

    private void Send(AgentContext context, AgentId initiator, ParticipantHeartbeat heartbeat)
    {
        int unanswered = _unanswered.GetValueOrDefault(initiator.Index);
        context.Send(initiator, unanswered > 1 ? new UnansweredHeartbeat(heartbeat) : heartbeat);

        // With a directory, the initiator answers only heartbeats that list awards.
        if (_options.Directory is null || heartbeat.Held.Count > 0)
        {
            _unanswered[initiator.Index] = unanswered + 1;
        }
    }
}
