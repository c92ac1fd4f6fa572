using System.Data.Common;
using Akka.Actor;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <content>The supervisor's own database access: the lease, the ownership, the seal.</content>
internal sealed partial class JournalSupervisor
{
    private static readonly TimeSpan ReleaseLimit = TimeSpan.FromSeconds(5);

    private void ReceiveFromDatabase()
    {
        Receive<Beat>(_ => RenewAsync().PipeTo(
            Self, success: owned => new Renewed(owned), failure: e => new RenewFailed(e)));
        Receive<RenewFailed>(m =>
        {
            // Temporary errors are left to the next commit, which retries until the patience is exhausted.
            if (!_over && !_sealing
                && (m.Cause is StoreException || Database.Explain(m.Cause).Kind == DatabaseErrorKind.Corrupt))
            {
                Fail(Database.Translate(m.Cause, $"while run {Id} was written"));
            }
        });
        Receive<Renewed>(m =>
        {
            if (!m.Owned && !_over && !_sealing)
            {
                Fail(Database.TakenOver(Id));
            }
        });
        Receive<RunOwnership>(Resume);
        Receive<DatabaseFailed>(m => Trouble(m.Cause));
        Receive<SealEnded>(m =>
        {
            if (!m.Owned)
            {
                Fail(Database.TakenOver(Id));
                return;
            }

            Recovered();
            End();
            LiveOwners.Remove(_start.Owner);
            _link.Seal();
        });
        Receive<Released>(m =>
        {
            LiveOwners.Remove(_start.Owner);
            _link.Fail(m.Failure);
        });
    }

    /// <summary>Completes the link, so that no caller waits for ever.</summary>
    protected override void PostStop()
    {
        LiveOwners.Remove(_start.Owner);
        _link.Fail(new StoreException($"The store {Database.Address} was closed while run {Id} was written."));
    }

    /// <summary>Removes the epochs that were committed, and continues with the rest.</summary>
    private void Resume(RunOwnership stored)
    {
        if (_over)
        {
            return;
        }

        if (stored.Token is null ? _finish is null : !stored.Token.AsSpan().SequenceEqual(_start.Owner.Token))
        {
            Fail(Database.TakenOver(Id));
            return;
        }

        _retrying = false;
        while (_waiting.TryPeek(out JournalCommand? next)
            && next is StoreEpoch epoch && epoch.Record.Epoch <= stored.Epochs)
        {
            Done(epoch);
        }

        if (_waiting.Count == 0 && _finish is null)
        {
            Recovered();
        }

        if (_journal is null && (_waiting.Count > 0 || _finish is null))
        {
            StartJournal();
        }

        Pump();
    }

    private async Task<bool> RenewAsync()
    {
        // An open connection would keep writing to a deleted file.
        Database.Reopen();
        return await Database.WriteAsync(Id, async connection =>
        {
            bool isOwned = await _start.Runs.RenewAsync(connection, Id, _start.Owner.Token, CancellationToken.None);
            return isOwned || await RunTable.OwnershipAsync(connection, Id, CancellationToken.None) is not null
                ? isOwned
                : throw Database.Lost(Id);
        }, CancellationToken.None);
    }

    private async Task<RunOwnership> OwnershipAsync()
    {
        await using DbConnection connection = await Database.OpenAsync(CancellationToken.None);
        return await RunTable.OwnershipAsync(connection, Id, CancellationToken.None) ?? throw Database.Lost(Id);
    }

    private Task<bool> SealAsync(RunEnding? ending)
    {
        byte[] sum = _committedSum;
        return Database.WriteAsync(Id, connection => ending is null
            ? InterruptAsync(connection, CancellationToken.None)
            : _start.Runs.SealAsync(
                connection, Id, _start.Owner.Token, ending, _endedAt!.Value, sum, CancellationToken.None),
            CancellationToken.None);
    }

    /// <summary>Equal for all attempts, so that a retry recognises the seal of an earlier one.</summary>
    private DateTimeOffset? _endedAt;

    /// <summary>Seals the run after its last committed epoch, which may not have been acknowledged yet.</summary>
    private async Task<bool> InterruptAsync(DbConnection connection, CancellationToken cancellation)
    {
        _endedAt ??= Options.Clock.GetUtcNow();
        RunOwnership? stored = await RunTable.OwnershipAsync(connection, Id, cancellation);
        long own = (stored?.Epochs ?? 0) - _start.Run.ForkEpoch;
        EpochRecord? head = own > 0 ? await _start.Journal.HeadAsync(connection, Id, own, cancellation) : null;
        var ending = new RunEnding(
            RunState.Interrupted, head?.Digest ?? "", head?.TotalEvents ?? 0, head?.UntilMicros ?? 0, default);
        return await _start.Runs.SealAsync(
            connection, Id, _start.Owner.Token, ending, _endedAt.Value, head?.Sum ?? _start.Sum, cancellation);
    }

    /// <summary>Gives up: releases the run if the database allows it, then reports the failure to the writer.</summary>
    private void Fail(StoreException failure)
    {
        if (_over)
        {
            return;
        }

        End();
        if (failure is RunOwnedException or StoreCorruptException)
        {
            LiveOwners.Remove(_start.Owner);
            _link.Fail(failure);
            return;
        }

        ReleaseAsync().PipeTo(Self, success: _ => new Released(failure), failure: _ => new Released(failure));
    }

    private async Task<bool> ReleaseAsync()
    {
        using var limit = new CancellationTokenSource(ReleaseLimit);
        await using DbConnection connection = await Database.OpenAsync(limit.Token);
        return await InterruptAsync(connection, limit.Token);
    }

    private void End()
    {
        _over = true;
        _waiting.Clear();
        Timers.CancelAll();
        StopJournal();
    }

    private sealed record Renewed(bool Owned);

    private sealed record RenewFailed(Exception Cause);

    private sealed record DatabaseFailed(Exception Cause);

    private sealed record SealEnded(bool Owned);

    private sealed record Released(StoreException Failure);
}
