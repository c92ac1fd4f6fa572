using TaskSwarm.Crews.Protocols;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Crews.Runs;

/// <summary>
/// Checks the guarantees of CBBA for each consensus: no task in two bundles, and convergence within N_min * D rounds.
/// They hold for a connected graph and synchronous rounds without loss; a consensus with lost or late messages, or a
/// crashed agent, is not checked. Also counts rounds, messages and rising marginal gains; with rising gains, half of
/// the optimum is not guaranteed.
/// </summary>
/// <param name="plan">The scenario.</param>
internal sealed class ConsensusMonitor(CrewPlan plan) : IRunMonitor, IMessageReader
{
    private const string Law = "cbba";

    private readonly SortedDictionary<int, Consensus> _known = [];
    private readonly ViolationList _violations = new();
    private long _messages;

    /// <inheritdoc/>
    public IReadOnlyList<Violation> Violations => _violations;

    /// <inheritdoc/>
    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case BundleClaimed claimed:
                Find(claimed.Epoch).Claims[record.Agent] = (record.Time, claimed);
                break;
            case ConsensusReached reached:
                Find(reached.Epoch).Reached = reached;
                break;
            case AgentCrashed:
                foreach (Consensus open in _known.Values.Where(c => c.Reached is null))
                {
                    open.IsDisturbed = true;
                }

                break;
        }
    }

    /// <inheritdoc/>
    public void OnMessage(in MessageRecord record)
    {
        switch (record.Message)
        {
            case ConsensusCall call when record.IsSent:
                Find(call.Epoch).Call = call;
                break;
            case ConsensusCall call when record.Time >= call.Begins:
                Find(call.Epoch).IsDisturbed = true;
                break;
            case MemberLost lost:
                Find(lost.Epoch).IsDisturbed = true;
                break;
            case ConsensusUpdate talk:
                Consensus known = Find(talk.Epoch);
                _messages += record.IsSent ? 1 : 0;
                known.OnTheWay += record.IsSent ? 1 : -1;
                known.IsDisturbed |= !record.IsSent
                    && (known.Call is null || record.Time > known.Call.StartOf(talk.Round + 1));
                break;
        }
    }

    /// <inheritdoc/>
    public void Report(MetricSet metrics)
    {
        ArgumentNullException.ThrowIfNull(metrics);
        Consensus[] over = [.. _known.Values.Where(c => c.Reached is not null)];
        foreach (Consensus consensus in over.Where(GuaranteesApply))
        {
            CheckConflicts(consensus);
            CheckRounds(consensus);
        }

        metrics.Set(CbbaMetrics.Agreements, over.Length);
        metrics.Set(CbbaMetrics.Rounds, over.Sum(c => (long)c.Reached!.Rounds));
        metrics.Set(CbbaMetrics.RoundsBound, over.Sum(c => c.Reached!.Bound));
        metrics.Set(CbbaMetrics.Messages, _messages);
        metrics.Set(CbbaMetrics.Conflicts, over.Sum(c => (long)c.Reached!.Conflicts));
        metrics.Set(CbbaMetrics.RisingGains, over.Sum(c => c.Reached!.RisingGains));
        metrics.Set(CbbaMetrics.Disturbed, over.Count(c => !GuaranteesApply(c)));
    }

    private bool GuaranteesApply(Consensus consensus) => !consensus.IsDisturbed && consensus.OnTheWay == 0
        && consensus.Reached is { Missing: 0 } && consensus.Call is ConsensusCall call
        && CommunicationGraph.IsConnected(plan.Links, call.Members);

    private void CheckConflicts(Consensus consensus)
    {
        var owner = new SortedDictionary<int, AgentId>();
        foreach ((AgentId agent, (SimTime at, BundleClaimed claim)) in consensus.Claims)
        {
            foreach (int task in claim.Items)
            {
                if (!owner.TryAdd(task, agent))
                {
                    Add(at, agent, claim.Epoch, Invariant($"claims task {task}, which {owner[task]} claims too"));
                }
            }
        }
    }

    /// <summary>Computes the bound from the bundle limits that the agents reported.</summary>
    private void CheckRounds(Consensus consensus)
    {
        int tasks = consensus.Call!.Tasks.Count;
        long least = Math.Min(tasks, consensus.Claims.Values.Sum(c => (long)c.Claim.Limit));
        long bound = least * CommunicationGraph.DiameterOf(plan.Links, consensus.Call.Members);
        foreach ((AgentId agent, (SimTime at, BundleClaimed claim)) in consensus.Claims)
        {
            if (claim.Rounds > bound)
            {
                Add(at, agent, claim.Epoch,
                    Invariant($"agrees after {claim.Rounds} rounds, where N_min * D is {bound}"));
            }
        }
    }

    private void Add(SimTime at, AgentId agent, int epoch, string message) => _violations.Add(new Violation(
        Law, at, agent, Invariant($"consensus {epoch}"), message));

    private Consensus Find(int epoch) => _known.GetOrAdd(epoch, static _ => new Consensus());

    private sealed class Consensus
    {
        public SortedDictionary<AgentId, (SimTime At, BundleClaimed Claim)> Claims { get; } = [];

        public ConsensusCall? Call { get; set; }

        public ConsensusReached? Reached { get; set; }

        /// <summary>Messages in transit: sent and not yet handled.</summary>
        public long OnTheWay { get; set; }

        public bool IsDisturbed { get; set; }
    }
}
