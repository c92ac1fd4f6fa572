using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.ModelCollaboration.Gossip;

/// <summary>
/// A model that trains on its own images, then wakes at random times, draws a neighbour, and averages its model with
/// the neighbour's (Boyd et al. 2006, asynchronous time model).
/// </summary>
/// <remarks>
/// The answering member computes the mean and moves; the asking member keeps its model, and refuses other exchanges,
/// until it receives that mean. So both have identical bits, and the sum of all models changes only by rounding. A
/// repeated or late request gets the original answer, even a refusal, and changes nothing. Only an abandoned exchange,
/// or a crash that restores an older model, can change the sum.
/// </remarks>
internal sealed class GossipMember(PeerPlan plan, GossipSection options, int number) : Agent
{
    private readonly PeerFailureDetector _failures = new(plan, number);

    // Last answer to each neighbour: the exchange, and the mean, empty if this member was busy.
    private readonly SortedDictionary<int, (SimTime Exchange, ImmutableArray<float> Mean)> _answered = [];

    // The open exchange begun by this member: its time, and the neighbour.
    private readonly ConfirmedSender<(SimTime Exchange, int With)> _open = new();
    private ImmutableArray<float> _model = [];
    private int _begun;
    private bool _hasLearnt;
    private bool _isDone;

    private bool IsAsking => _open.Unconfirmed.Count > 0;

    public override void OnStart(AgentContext context)
    {
        _failures.Begin(context.Now);
        _model = plan.Train(context, plan.Shards[number]);
        ScheduleTraining(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        if (!restored)
        {
            OnStart(context);
            return;
        }

        _failures.Begin(context.Now);
        if (!_hasLearnt)
        {
            ScheduleTraining(context);
            return;
        }

        ReportModel(context);
        _open.OnRestart(context);
        ScheduleNext(context);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case ExchangeAsked asked:
                _failures.Hear(context, sender, asked.Incarnation);
                context.Send(sender, new ExchangeAnswered(
                    asked.Exchange, _failures.Incarnation, Answer(context, sender, asked)));
                break;
            case ExchangeAnswered answer:
                _failures.Hear(context, sender, answer.Incarnation);
                if (_open.Confirm((answer.Exchange, sender.Index)))
                {
                    Take(context, sender, answer);
                }

                break;
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case TrainingTimer:
                _hasLearnt = true;
                plan.Evaluate(context, _model, isFinal: false);
                ReportModel(context);
                ScheduleNext(context);
                break;
            case ExchangeTimer when plan.Traits[number].DropsOut(context):
                context.Emit(new MemberDroppedOut(_begun));
                ScheduleNext(context);
                break;
            case ExchangeTimer:
                BeginExchange(context);
                ScheduleNext(context);
                break;
            default:
                if (!_open.IsOverdue(tag, out (SimTime Exchange, int With) open))
                {
                    break;
                }

                if (_open.TimesOf(open) <= options.Retries)
                {
                    _open.Repeat(context, open);
                }
                else
                {
                    Abandon(context, open.Exchange, plan.Members[open.With]);
                }

                break;
        }
    }

    private void ScheduleTraining(AgentContext context) => context.Schedule(
        plan.TrainingTime(context, plan.Shards[number].Length), new TrainingTimer());

    /// <summary>Schedules the next exchange, unless the maximum is reached or the run ends before; neighbours may still
    /// ask.</summary>
    private void ScheduleNext(AgentContext context)
    {
        double micros = context.Stream(Streams.Clock).NextExponential(options.Every.Micros);
        var gap = new SimDuration(Math.Max(1, (long)micros));
        _isDone = _begun == options.Exchanges || context.Now + gap > plan.End;
        if (!_isDone)
        {
            context.Schedule(gap, new ExchangeTimer());
        }

        EvaluateIfDone(context);
    }

    private void BeginExchange(AgentContext context)
    {
        if (!IsAsking)
        {
            _begun++;
            IReadOnlyList<int> neighbours = plan.Graph.Neighbours(number);
            int chosen = context.Stream(Streams.Neighbour).NextInt(neighbours.Count);
            _open.Send(
                context, (context.Now, neighbours[chosen]), plan.Members[neighbours[chosen]],
                new ExchangeAsked(context.Now, _failures.Incarnation, _model), options.Timeout.Value);
        }
    }

    private ImmutableArray<float> Answer(AgentContext context, AgentId sender, ExchangeAsked asked)
    {
        if (_answered.TryGetValue(sender.Index, out (SimTime Exchange, ImmutableArray<float> Mean) last)
            && asked.Exchange <= last.Exchange)
        {
            return asked.Exchange == last.Exchange ? last.Mean : [];
        }

        // A request older than this incarnation may have been answered before the crash, so it is refused.
        bool isBusy = !_hasLearnt || IsAsking || asked.Exchange < _failures.Incarnation;
        if (!isBusy)
        {
            _model = MeanWith(asked.Parameters);
            ReportMove(context, asked.Exchange, sender, hasAsked: false);
        }

        _answered[sender.Index] = (asked.Exchange, isBusy ? [] : _model);
        return _answered[sender.Index].Mean;
    }

    private void Take(AgentContext context, AgentId sender, ExchangeAnswered answer)
    {
        if (answer.Mean.IsEmpty)
        {
            context.Emit(new ExchangeRefused(answer.Exchange, sender));
        }
        else
        {
            _model = answer.Mean;
            ReportMove(context, answer.Exchange, sender, hasAsked: true);
        }
    }

    private void Abandon(AgentContext context, SimTime exchange, AgentId with)
    {
        _open.Clear();
        context.Emit(new ExchangeAbandoned(exchange, with));
        _failures.Lose(context, with);
        ReportModel(context);
    }

    private ImmutableArray<float> MeanWith(ImmutableArray<float> other)
    {
        float[] mean = new float[_model.Length];
        for (int i = 0; i < mean.Length; i++)
        {
            mean[i] = (float)(((double)_model[i] + other[i]) / 2);
        }

        return ImmutableCollectionsMarshal.AsImmutableArray(mean);
    }

    private void ReportMove(AgentContext context, SimTime exchange, AgentId with, bool hasAsked)
    {
        double[] at = plan.Project(_model);
        context.Emit(new ModelAveraged(
            exchange, with, hasAsked, at[0], at[1], at[2], at[3], ModelFingerprint.Of(_model.AsSpan())));
        EvaluateIfDone(context);
    }

    private void ReportModel(AgentContext context)
    {
        double[] at = plan.Project(_model);
        context.Emit(new ModelStands(at[0], at[1], at[2], at[3], ModelFingerprint.Of(_model.AsSpan())));
    }

    /// <summary>Evaluates every later model too, since the last request of a neighbour cannot be predicted.</summary>
    private void EvaluateIfDone(AgentContext context)
    {
        if (_isDone)
        {
            plan.Evaluate(context, _model, isFinal: true);
        }
    }
}
