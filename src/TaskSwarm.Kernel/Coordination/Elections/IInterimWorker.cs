using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;

namespace TaskSwarm.Kernel.Elections;

/// <summary>
/// An agent whose tasks are worth doing without the leader's journal, so that it works for an
/// <see cref="InterimLeader"/>. It keeps its awards when their lease ends, because its side of a partition will elect a
/// leader, if necessary the agent itself.
/// </summary>
public interface IInterimWorker
{
    /// <summary>The agent's side of the contract net.</summary>
    ContractNetParticipant Participant { get; }

    /// <summary>The cost of a task; null to refuse it. The terms are those of its last award, if it had one.</summary>
    double? Quote(AgentContext context, CallForProposals call);

    /// <summary>Accepts an interim leader's award, which has the same terms as the call.</summary>
    void Take(AgentContext context, AcceptProposal award);
}
