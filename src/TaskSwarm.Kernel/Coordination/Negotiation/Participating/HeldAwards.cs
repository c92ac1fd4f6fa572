using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// A participant's awards and their leases. Work that several initiators have awarded has an entry for each. They all
/// have the task of the first award, which the agent knows, and each has its initiator's number for it in its
/// conversation.
/// </summary>
/// <remarks>A long queue lasts for many heartbeats, so none of them may take time for each award. While an initiator
/// confirms all its awards, they therefore share one lease. That also covers an award which arrives before the
/// confirmation does, whose own lease is at most a message's delay older.</remarks>
internal sealed class HeldAwards
{
    /// <summary>Up to so many awards, each has its latest lease in <see cref="HeldTask.LeasedFrom"/>.</summary>
    private const int ShortQueue = 16;

    private readonly List<HeldTask> _awards = [];

    // Columns of the awards, which are searched much faster than the awards themselves.
    private readonly List<int> _tasks = [];
    private readonly List<int> _numbers = [];

    private readonly List<Account> _accounts = [];

    [Transient]
    private IReadOnlyList<TaskSpec>? _specs;

    /// <summary>In order of arrival.</summary>
    public IReadOnlyList<HeldTask> All => _awards;

    public int Count => _awards.Count;

    /// <summary>Their tasks, each once. The list does not change when they do.</summary>
    public IReadOnlyList<TaskSpec> Tasks =>
        _specs ??= [.. _awards.Where(IsFirstOfItsTask).Select(static held => held.Task)];

    /// <summary>Those who have given any of the awards.</summary>
    public IEnumerable<AgentId> Initiators => _accounts.Select(static account => account.Initiator);

    /// <summary>An award by the number under which the agent knows its task.</summary>
    public HeldTask? Find(TaskId task) => At(_tasks.IndexOf(task.Number));

    /// <summary>An award by its initiator's number for the task.</summary>
    public HeldTask? FindAward(TaskId task) => At(_numbers.IndexOf(task.Number));

    /// <summary>All awards of a task.</summary>
    public List<HeldTask> FindAll(TaskId task)
    {
        List<HeldTask> found = [];
        for (int at = _tasks.IndexOf(task.Number); at >= 0; at = _tasks.IndexOf(task.Number, at + 1))
        {
            found.Add(_awards[at]);
        }

        return found;
    }

    public List<HeldTask> FindAll(AgentId initiator) =>
        _awards.FindAll(held => held.Conversation.Initiator == initiator);

    /// <summary>Adds an award, or puts it in the place of an earlier one with its number.</summary>
    public void Put(HeldTask held)
    {
        AgentId initiator = held.Conversation.Initiator;
        int place = PlaceOf(held);
        if (place >= 0)
        {
            Remove(held);
        }
        else
        {
            place = Count;
        }

        if (AccountOf(initiator) is not Account account)
        {
            _accounts.Add(account = new Account(initiator));
        }

        _awards.Insert(place, held);
        _tasks.Insert(place, held.Task.Id.Number);
        _numbers.Insert(place, held.Conversation.Task.Number);
        _specs = null;
        int before = place == Count - 1
            ? account.Awards.Count
            : _awards.Take(place).Count(other => other.Conversation.Initiator == initiator);
        account.Insert(before, held);
    }

    /// <summary>Removes the award with the number of this one, if there is any.</summary>
    public void Remove(HeldTask held)
    {
        int place = PlaceOf(held);
        if (place < 0)
        {
            return;
        }

        HeldTask removed = _awards[place];
        Account account = AccountOf(removed.Conversation.Initiator)!;
        account.Remove(removed);
        if (account.Awards.Count == 0)
        {
            _accounts.Remove(account);
        }

        _awards.RemoveAt(place);
        _tasks.RemoveAt(place);
        _numbers.RemoveAt(place);
        _specs = null;
    }

    public void Start(HeldTask held) => _awards[PlaceOf(held)] = held with { Started = true };

    /// <summary>What a heartbeat to an initiator lists.</summary>
    public AwardList ListFor(AgentId initiator) => AccountOf(initiator)?.List() ?? AwardList.Empty;

    /// <summary>The start of an award's lease.</summary>
    public SimTime LeaseOf(HeldTask held) =>
        SimTime.Max(held.LeasedFrom, AccountOf(held.Conversation.Initiator)?.SharedLease ?? SimTime.Zero);

    /// <summary>The awards whose leases began before an instant.</summary>
    public List<HeldTask> LeasedBefore(SimTime at)
    {
        bool areAllShared = true;
        foreach (Account account in _accounts)
        {
            areAllShared &= account.SharedLease >= at;
        }

        List<HeldTask> found = [];
        for (int i = 0; i < Count && !areAllShared; i++)
        {
            if (_awards[i].LeasedFrom < at && LeaseOf(_awards[i]) < at)
            {
                found.Add(_awards[i]);
            }
        }

        return found;
    }

    public void Prolong(AgentId initiator, HeartbeatHeard heard)
    {
        if (AccountOf(initiator) is not Account account)
        {
            return;
        }

        // Answers may arrive out of order.
        bool confirmsAll = account.Sent?.Awards is { } sent
            && (ReferenceEquals(sent, heard.Confirmed) || sent.SequenceEqual(heard.Confirmed));
        if (confirmsAll && Count > ShortQueue)
        {
            account.SharedLease = SimTime.Max(account.SharedLease ?? heard.SentAt, heard.SentAt);
            return;
        }

        HashSet<(ConversationId, int)>? confirmed =
            confirmsAll && !account.HasGrown ? null : [.. heard.Confirmed];
        SetLeases(initiator, held => confirmed?.Contains((held.Conversation, held.Attempt)) != false
            ? SimTime.Max(held.LeasedFrom, heard.SentAt)
            : held.LeasedFrom);
    }

    /// <summary>Gives each award of an initiator a new start of its lease.</summary>
    public void SetLeases(AgentId initiator, Func<HeldTask, SimTime> start)
    {
        EndSharing(initiator);
        for (int i = 0; i < Count; i++)
        {
            if (_awards[i].Conversation.Initiator == initiator)
            {
                _awards[i] = _awards[i] with { LeasedFrom = start(_awards[i]) };
            }
        }
    }

    private void EndSharing(AgentId initiator)
    {
        if (AccountOf(initiator) is { SharedLease: SimTime shared } account)
        {
            account.SharedLease = null;
            SetLeases(initiator, held => SimTime.Max(held.LeasedFrom, shared));
        }
    }

    private bool IsFirstOfItsTask(HeldTask held, int place) =>
        _tasks[place] == _numbers[place]
        || (!_numbers.Contains(_tasks[place]) && _tasks.IndexOf(held.Task.Id.Number) == place);

    private HeldTask? At(int place) => place < 0 ? null : _awards[place];

    private int PlaceOf(HeldTask held) => _numbers.IndexOf(held.Conversation.Task.Number);

    private Account? AccountOf(AgentId initiator)
    {
        foreach (Account account in _accounts)
        {
            if (account.Initiator == initiator)
            {
                return account;
            }
        }

        return null;
    }

    /// <summary>What the awards of one initiator have in common.</summary>
    private sealed class Account(AgentId initiator)
    {
        private ulong _checksum;

        /// <summary>The awards of a long queue once more, in a form that a heartbeat can list without a copy.</summary>
        [Transient]
        private ImmutableList<(ConversationId, int)>? _listed;

        public AgentId Initiator { get; } = initiator;

        public List<(ConversationId Conversation, int Attempt)> Awards { get; } = [];

        /// <summary>What the last heartbeat has listed.</summary>
        public AwardList? Sent { get; private set; }

        /// <summary>Whether an award has come since.</summary>
        public bool HasGrown { get; private set; }

        public SimTime? SharedLease { get; set; }

        public void Insert(int place, HeldTask held)
        {
            Awards.Insert(place, (held.Conversation, held.Attempt));
            _listed = _listed?.Insert(place, Awards[place]);
            _checksum += AwardList.HashOf(held.Conversation.Task, held.Attempt);
            HasGrown = true;
        }

        public void Remove(HeldTask held)
        {
            int place = Awards.IndexOf((held.Conversation, held.Attempt));
            Awards.RemoveAt(place);
            _listed = _listed?.RemoveAt(place);
            _checksum -= AwardList.HashOf(held.Conversation.Task, held.Attempt);
        }

        public AwardList List()
        {
            if (HasGrown || Sent?.Awards.Count != Awards.Count)
            {
                _listed = Awards.Count > ShortQueue ? _listed ?? [.. Awards] : null;
                Sent = new AwardList(_listed ?? (IReadOnlyList<(ConversationId, int)>)Awards.ToArray(), _checksum);
                HasGrown = false;
            }

            return Sent;
        }
    }
}
