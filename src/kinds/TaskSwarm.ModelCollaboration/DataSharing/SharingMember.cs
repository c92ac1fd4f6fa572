using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.ModelCollaboration.DataSharing;

/// <summary>
/// A member that collects records, replicates those of all members through its neighbours, and trains on all of them.
/// </summary>
/// <remarks>
/// It sends its version vector to its neighbours; each returns the next missing records, in order. Lost records are
/// requested again; duplicates and runs after a gap are ignored. Records are persisted before they are sent: otherwise
/// a member that lost some in a crash would reuse their numbers.
/// </remarks>
internal sealed class SharingMember(SharingPlan plan, int number) : Agent
{
    // At 10% loss in each direction, a live neighbour leaves this many requests unanswered once in 590,000 times.
    private const int MaxUnanswered = 8;

    private readonly PeerFailureDetector _failures = new(
        plan, number, plan.Options.Every.Value * MaxUnanswered);
    private readonly RecordStore _store = new(plan, number);
    private ImmutableArray<float> _shared = [];
    private int _sharedImages;
    private long _ticks;
    private bool _hasLearntAlone;
    private bool _hasLearnt;

    public override bool KeepsJournal => true;

    public override void OnStart(AgentContext context)
    {
        _failures.Begin(context.Now);
        context.Schedule(
            new SimDuration(1 + (long)(context.Stream(Streams.Phase).NextDouble() * plan.Options.Every.Value.Micros)),
            new CollectionTimer());
        if (plan.Options.LearnAt is { } at)
        {
            context.Schedule(SimTime.Zero + at.Value - context.Now, new LearningTimer());
        }
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        if (!restored)
        {
            OnStart(context);
            return;
        }

        _failures.Begin(context.Now);
        Tell(context, plan.Graph.Neighbours(number));
        context.Schedule(plan.Options.Every.Value, new CollectionTimer());
        if (_sharedImages > 0 && !_hasLearnt)
        {
            ScheduleLearnt(context);
        }
        else if (_sharedImages == 0 && plan.Options.LearnAt is { } at)
        {
            SimDuration left = SimTime.Zero + at.Value - context.Now;
            context.Schedule(new SimDuration(Math.Max(1, left.Micros)), new LearningTimer());
        }
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case CountsTold told:
                _failures.Hear(context, sender, told.Incarnation);
                ImmutableArray<RecordRun> runs = _store.Beyond(told.Counts, plan.Options.PerMessage, out bool hasMore);
                context.Send(sender, new RecordsSent(_failures.Incarnation, hasMore, runs));
                break;
            case RecordsSent sent:
                _failures.Hear(context, sender, sent.Incarnation);
                bool isNew = Take(context, sender, sent.Runs);
                LearnIfComplete(context);
                if (isNew && sent.HasMore)
                {
                    Tell(context, [sender.Index]);
                }

                break;
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case CollectionTimer:
                Collect(context);
                LearnIfComplete(context);
                AskAll(context);
                break;
            case LearningTimer when _sharedImages == 0:
                Learn(context);
                break;
            case TrainingTimer:
                _hasLearnt = true;
                plan.Evaluate(context, _shared, isFinal: true);
                _shared = [];
                break;
        }
    }

    /// <summary>Collects the records due for one period; none are collected while the member is down.</summary>
    private void Collect(AgentContext context)
    {
        double perTick = plan.Options.PerSecond * plan.Options.Every.Value.Seconds;
        double due = Math.Floor(perTick * (_ticks + 1)) - Math.Floor(perTick * _ticks);
        _ticks++;
        int first = _store.Collected;
        int count = _store.Collect((int)Math.Min(due, plan.Shards[number].Length));
        if (count > 0)
        {
            context.Emit(new RecordsCollected(first, count));
        }

        if (_store.HasCollectedAll && !_hasLearntAlone)
        {
            // Baseline without sharing, which takes no simulated time.
            _hasLearntAlone = true;
            ImmutableArray<float> alone = plan.Train(context, plan.Shards[number]);
            plan.Evaluate(context, alone, isFinal: false);
        }
    }

    /// <summary>Requests missing records from all neighbours; a member with all records only answers.</summary>
    private void AskAll(AgentContext context)
    {
        if (_store.IsComplete)
        {
            return;
        }

        context.Schedule(plan.Options.Every.Value, new CollectionTimer());
        if (plan.Traits[number].DropsOut(context))
        {
            context.Emit(new MemberDroppedOut((int)_ticks));
            return;
        }

        _failures.CheckSilence(context);
        Tell(context, plan.Graph.Neighbours(number));
    }

    private void Tell(AgentContext context, IEnumerable<int> neighbours) => context.Broadcast(
        [.. neighbours.Select(n => plan.Members[n])], new CountsTold(_failures.Incarnation, _store.Counts()));

    /// <summary>Adds received records; true if any of them was new.</summary>
    private bool Take(AgentContext context, AgentId sender, ImmutableArray<RecordRun> runs)
    {
        bool isNew = false;
        foreach (RecordRun run in runs)
        {
            AgentId origin = plan.Members[run.Origin];
            if (!plan.CanRead(number, run.Origin))
            {
                if (_store.Refuse(run.Origin))
                {
                    context.Emit(new RecordsRefused(origin, run.Version));
                    isNew = true;
                }

                continue;
            }

            int taken = _store.Take(run);
            if (taken > 0)
            {
                context.Emit(new RecordsTaken(
                    sender, origin, run.First + run.Images.Length - taken, taken, run.Version));
                isNew = true;
            }
        }

        return isNew;
    }

    private void LearnIfComplete(AgentContext context)
    {
        if (_sharedImages == 0 && _store.IsComplete)
        {
            Learn(context);
        }
    }

    private void Learn(AgentContext context)
    {
        int[] images = _store.Images();
        if (images.Length == 0)
        {
            return;
        }

        context.Emit(new RecordsCounted(images.Length, RecordsCounted.FingerprintOf(_store.PerClass)));
        _sharedImages = images.Length;
        _shared = plan.Train(context, images);
        ScheduleLearnt(context);
    }

    private void ScheduleLearnt(AgentContext context) =>
        context.Schedule(plan.TrainingTime(context, _sharedImages), new TrainingTimer());
}
