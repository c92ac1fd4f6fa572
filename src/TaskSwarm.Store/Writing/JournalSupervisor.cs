using System.Globalization;
using Akka.Actor;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>
/// Mediates between a writer and its journal: compresses and chains epochs, passes them on one at a time, and replaces
/// a failed journal, continuing after the last committed epoch.
/// </summary>
internal sealed partial class JournalSupervisor : ReceiveActor, IWithTimers
{
    /// <summary>Longer than the databases' own timeouts; exceeded only if an answer is lost.</summary>
    private static readonly TimeSpan ShortestAttempt = TimeSpan.FromSeconds(45);

    /// <summary>When a snapshot that is not stored yet makes the lease be renewed. The plugin writes snapshots, out of
    /// sight of <see cref="HangWatch"/>; the renewal shows whether the database hangs.</summary>
    private static readonly TimeSpan Probe = TimeSpan.FromSeconds(1);

    private readonly WriterStart _start;
    private readonly WriterLink _link;
    private readonly Queue<JournalCommand> _waiting = new();
    private readonly SortedSet<long> _snapshots;
    private byte[] _packedSum;
    private byte[] _committedSum;
    private long _packed;
    private long _packedEvents;
    private bool _sent;
    private FinishRun? _finish;
    private bool _sealing;
    private bool _over;

    public JournalSupervisor(WriterStart start)
    {
        _start = start;
        _link = start.Link;
        _packedSum = start.Sum;
        _committedSum = start.Sum;
        _packed = start.OwnEpochs;
        _packedEvents = start.TotalEvents;
        _snapshots = [.. start.Snapshots];
        ReceiveFromWriter();
        ReceiveFromJournal();
        ReceiveFromDatabase();
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private Database Database => _start.Database;

    private StoreOptions Options => _start.Database.Options;

    private string Id => _start.Run.Id;

    public static Props Props(WriterStart start) => Akka.Actor.Props.Create(() => new JournalSupervisor(start));

    protected override void PreStart()
    {
        Timers.StartPeriodicTimer(nameof(Beat), new Beat(), Options.Lease / 3);
        // Early, so that the journal is ready before the first epoch.
        if (_start.Run.Keep != RunKeep.Summary)
        {
            StartJournal();
        }
    }

    /// <summary>Stops a journal on any exception: only a new journal reads the current sequence number.</summary>
    protected override SupervisorStrategy SupervisorStrategy() => Supervision;

    internal static readonly SupervisorStrategy Supervision =
        new OneForOneStrategy(_ => Directive.Stop, loggingEnabled: false);

    private void ReceiveFromWriter()
    {
        Receive<AcceptEpoch>(m =>
        {
            if (_over)
            {
                return;
            }

            EpochRecord record = EpochRecord.Of(m.Block, _start.Owner.Token, _packedSum, _packedEvents);
            m.Block.OnPacked?.Invoke();
            _packedSum = record.Sum;
            _packedEvents = record.TotalEvents;
            _packed++;
            _waiting.Enqueue(new StoreEpoch(_packed, record));
            Pump();
        });
        Receive<AcceptSnapshot>(m =>
        {
            if (_over)
            {
                return;
            }

            SnapshotRecord record = SnapshotRecord.Of(m.Block, _start.Owner.Token, m.EpochSum ?? _packedSum);
            long sequence = m.Block.Epoch - _start.Run.ForkEpoch;
            _waiting.Enqueue(new StoreSnapshot(sequence, record, Thin(sequence)));
            Pump();
        });
        Receive<FinishRun>(m =>
        {
            _finish ??= m;
            _endedAt ??= m.EndedAt;
            Pump();
        });
    }

    /// <summary>Sends the next command if none is in progress.</summary>
    private void Pump()
    {
        if (_over || _sent || _sealing || _retrying)
        {
            return;
        }

        if (_waiting.TryPeek(out JournalCommand? next))
        {
            if (_journal is null)
            {
                StartJournal();
            }
            else if (_ready)
            {
                _sent = true;
                Timers.StartSingleTimer(nameof(Overdue), new Overdue(),
                    Options.Patience > ShortestAttempt ? Options.Patience : ShortestAttempt);
                _journal.Tell(next);
                if (next is StoreSnapshot)
                {
                    Timers.StartSingleTimer(nameof(Probe), new Beat(), Probe);
                }
            }
        }
        else if (_finish is not null)
        {
            _sealing = true;
            SealAsync(_finish.Ending).PipeTo(
                Self, success: ok => new SealEnded(ok), failure: e => new DatabaseFailed(e));
        }
    }

    private void Done(JournalCommand command)
    {
        _waiting.Dequeue();
        _sent = false;
        Timers.Cancel(nameof(Overdue));
        Timers.Cancel(nameof(Probe));
        switch (command)
        {
            case StoreEpoch epoch:
                _committedSum = epoch.Record.Sum;
                _link.Commit(epoch.Record.Epoch);
                break;
            case StoreSnapshot:
                _link.LeaveRoom();
                break;
        }

        Recovered();
        Pump();
    }

    /// <summary>Adds a snapshot, and returns those that it makes surplus. Later ones do not count: a run that repeats
    /// their epochs could not use them.</summary>
    private List<long> Thin(long sequence)
    {
        _snapshots.Add(sequence);
        List<long> surplus = SnapshotThinning.Surplus([.. _snapshots.Where(s => s <= sequence)]);
        _snapshots.ExceptWith(surplus);
        return surplus;
    }

    private sealed record Beat;

    private sealed record Overdue;

    private IActorRef? _journal;
    private int _journals;
    private bool _ready;
    private bool _retrying;
    private long? _troubleSince;
    private TimeSpan _pause = Database.FirstPause;
    private string _troubleWords = "";

    private void ReceiveFromJournal()
    {
        Receive<JournalReady>(m => IsJournal(Sender), m =>
        {
            long expected = CommittedHere();
            if (m.Sequence != expected)
            {
                Trouble(new InvalidOperationException(string.Create(CultureInfo.InvariantCulture,
                    $"the journal stands at {m.Sequence} where {expected} was expected")));
                return;
            }

            _ready = true;
            Pump();
        });
        Receive<JournalDone>(m => IsJournal(Sender), m => Done(m.Command));
        Receive<JournalFailed>(m => IsJournal(Sender), m => Trouble(m.Cause));
        Receive<Terminated>(m => IsJournal(m.ActorRef), _ => Trouble(new InvalidOperationException(
            "the journal stopped")));
        Receive<Overdue>(_ =>
        {
            // A single attempt has used up the whole patience.
            _troubleSince = Options.Clock.GetTimestamp()
                - (long)(Options.Patience.TotalSeconds * Options.Clock.TimestampFrequency);
            Trouble(new TimeoutException());
        });
        Receive<Retry>(_ => OwnershipAsync().PipeTo(Self, failure: e => new DatabaseFailed(e)));
        // Ignore late messages from a replaced journal, and its termination.
        Receive<JournalReady>(_ => { });
        Receive<JournalDone>(_ => { });
        Receive<JournalFailed>(_ => { });
        Receive<Terminated>(_ => { });
    }

    private bool IsJournal(IActorRef sender) => _journal is not null && sender.Equals(_journal);

    private long CommittedHere() => _link.Committed - _start.Run.ForkEpoch;

    private void StartJournal()
    {
        _ready = false;
        _journals++;
        string name = string.Create(CultureInfo.InvariantCulture, $"journal-{_journals}");
        _journal = Context.Watch(Context.ActorOf(RunJournal.Props(Id), name));
    }

    private void StopJournal()
    {
        if (_journal is not null)
        {
            Context.Unwatch(_journal);
            Context.Stop(_journal);
            _journal = null;
        }
    }

    /// <summary>
    /// Replaces the journal: after a delay, queries the run's state in the database and continues with a new journal.
    /// </summary>
    private void Trouble(Exception cause)
    {
        if (_over)
        {
            return;
        }

        StopJournal();
        _ready = false;
        _sent = false;
        _sealing = false;
        _retrying = true;
        Timers.Cancel(nameof(Overdue));
        long now = Options.Clock.GetTimestamp();
        _troubleSince ??= now;
        TimeSpan since = Options.Clock.GetElapsedTime(_troubleSince.Value, now);
        DatabaseError error = Database.Explain(cause);
        if (error.Kind == DatabaseErrorKind.Corrupt || cause is StoreException)
        {
            Fail(Database.Translate(cause, $"while run {Id} was written"));
        }
        else if (error.Kind == DatabaseErrorKind.Permanent || since >= Options.Patience)
        {
            Fail(GaveUp(error, since, cause));
        }
        else
        {
            Warn(error);
            TimeSpan left = Options.Patience - since;
            Timers.StartSingleTimer(nameof(Retry), new Retry(), _pause < left ? _pause : left);
            _pause = Database.PauseAfter(_pause);
        }
    }

    private void Warn(DatabaseError error)
    {
        if (error.Words != _troubleWords)
        {
            _troubleWords = error.Words;
            Options.OnTrouble?.Invoke($"The store {Database.Address} does not take run {Id}: {error.Words}. "
                + string.Create(
                    CultureInfo.InvariantCulture, $"Trying again for {Options.Patience.TotalSeconds:0.#} s."));
        }
    }

    private void Recovered()
    {
        if (_troubleSince is not long since)
        {
            return;
        }

        double seconds = Options.Clock.GetElapsedTime(since).TotalSeconds;
        _troubleSince = null;
        _troubleWords = "";
        _pause = Database.FirstPause;
        Options.OnTrouble?.Invoke(string.Create(CultureInfo.InvariantCulture,
            $"The store {Database.Address} takes run {Id} again after {seconds:0.0} s."));
    }

    private StoreUnavailableException GaveUp(DatabaseError error, TimeSpan since, Exception cause)
    {
        string what = string.Create(CultureInfo.InvariantCulture,
            $"did not take run {Id}: {error.Words} (tried for {since.TotalSeconds:0.#} s)");
        return _link.GaveUp($"The store {Database.Address} {what}.", cause);
    }

    private sealed record Retry;
}

/// <summary>
/// Selects the snapshots to keep: the newest three, and older ones at ages that roughly double.
/// </summary>
/// <remarks>
/// Ages are counted in epochs from the newest snapshot. A snapshot is deleted if its older neighbour is at most twice
/// as old as its next newer kept one. The number that remains grows with the logarithm of the run's length.
/// </remarks>
internal static class SnapshotThinning
{
    public const int Newest = 3;

    /// <summary>The snapshots to delete.</summary>
    /// <param name="places">Sequence numbers of all snapshots, ascending.</param>
    public static List<long> Surplus(IReadOnlyList<long> places)
    {
        var surplus = new List<long>();
        if (places.Count <= Newest + 1)
        {
            return surplus;
        }

        long newest = places[^1];
        long kept = places[^Newest];
        // The oldest snapshot is always kept, for restoring early times.
        for (int i = places.Count - Newest - 1; i > 0; i--)
        {
            long ageAfter = newest - kept;
            long ageBefore = newest - places[i - 1];
            if (ageBefore <= 2 * ageAfter)
            {
                surplus.Add(places[i]);
            }
            else
            {
                kept = places[i];
            }
        }

        return surplus;
    }
}
