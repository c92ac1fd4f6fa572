using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>A round of a contract net was decided.</summary>
/// <param name="Task">The task.</param>
/// <param name="Round">The round, from 1.</param>
/// <param name="Called">Number of agents called.</param>
/// <param name="Proposals">Number of proposals in time.</param>
/// <param name="Refusals">Number of refusals.</param>
public sealed record RoundDecided(TaskId Task, int Round, int Called, int Proposals, int Refusals) : DomainEvent;

/// <summary>A proposal arrived after its round had been decided, and was rejected.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record BidCameLate(TaskId Task, AgentId Bidder) : DomainEvent;

/// <summary>A result arrived for a task that was already done: the work was redundant.</summary>
internal sealed record WorkWasRedundant(TaskId Task, AgentId By) : DomainEvent;

/// <summary>Counts calls, bids, refusals, missing answers, late bids and redundant work.</summary>
internal sealed class NegotiationMetrics : IRunReader
{
    private long _rounds;
    private long _called;
    private long _proposals;
    private long _refusals;
    private long _late;
    private long _redundant;

    /// <summary>Whether the run has peers. Their count of redundant work is reported even if it is 0, so that means
    /// over several runs include every run.</summary>
    [Transient]
    public bool HasPeers { get; init; }

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case RoundDecided round:
                _rounds++;
                _called += round.Called;
                _proposals += round.Proposals;
                _refusals += round.Refusals;
                break;
            case BidCameLate:
                _late++;
                break;
            case WorkWasRedundant:
                _redundant++;
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        // Strategies without calls for proposals can cause redundant work too.
        if (_rounds + _redundant > 0 || HasPeers)
        {
            metrics.Set(CommonMetrics.TasksRedundant, _redundant);
        }

        if (_rounds == 0)
        {
            return;
        }

        metrics.Set(CommonMetrics.NegotiationRounds, _rounds);
        metrics.Set(CommonMetrics.NegotiationCalled, _called);
        metrics.Set(CommonMetrics.NegotiationProposals, _proposals);
        metrics.Set(CommonMetrics.NegotiationRefusals, _refusals);
        metrics.Set(CommonMetrics.NegotiationSilent, _called - _proposals - _refusals);
        metrics.Set(CommonMetrics.NegotiationLate, _late);
    }
}
