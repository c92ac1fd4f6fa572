using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Learning.Reinforcement;

namespace TaskSwarm.Policies;

/// <summary>An agent reports its latest decisions to the learner.</summary>
/// <param name="Trajectory">The decisions.</param>
/// <param name="Episodes">Episodes that ended since its last report.</param>
/// <param name="Return">Sum of all rewards of these episodes.</param>
/// <param name="IsLast">Whether the agent has finished its last episode.</param>
internal sealed record ExperienceReported(Trajectory Trajectory, int Episodes, double Return, bool IsLast)
    : IDataMessage
{
    string? IDataMessage.Content => "experience";

    public int SizeBytes => 72 + (sizeof(float) * Trajectory.Observations.Length) + (16 * Trajectory.Steps.Length);
}

/// <summary>The critic sends all reports to the learner with its judgement.</summary>
/// <param name="Trajectories">The decisions of all agents.</param>
/// <param name="Advantages">How much better each was than the policy's mean, in their order.</param>
/// <param name="Loss">Mean squared error of the critic.</param>
/// <param name="Members">The agents that have reported so far, in this update or an earlier one.</param>
/// <param name="Totals">The episodes that they report.</param>
internal sealed record ExperienceJudged(
    ImmutableArray<Trajectory> Trajectories, ImmutableArray<float> Advantages, double Loss,
    ImmutableArray<AgentId> Members, EpisodeTotals Totals) : IDataMessage
{
    string? IDataMessage.Content => "experience";

    public int SizeBytes => 72 + (sizeof(float) * (Advantages.Length + Trajectories.Sum(t => t.Observations.Length)));
}

/// <summary>The critic tells itself to train its own network, while the learner trains the policy.</summary>
internal sealed record ImprovementDue : IMessage
{
    public static readonly ImprovementDue Instance = new();
}

/// <summary>The episodes that agents report for an update.</summary>
/// <param name="Before">Episodes that ended before, counted for each agent.</param>
/// <param name="Ended">Episodes that have ended since.</param>
/// <param name="Return">Sum of all rewards of these.</param>
/// <param name="AreLast">Whether all agents have finished their last episode.</param>
internal readonly record struct EpisodeTotals(long Before, int Ended, double Return, bool AreLast);

/// <summary>The learner sends the new parameters of the policy.</summary>
internal sealed record ParametersSent(ImmutableArray<float> Parameters) : IDataMessage
{
    string? IDataMessage.Content => "policy";

    public int SizeBytes => 64 + (sizeof(float) * Parameters.Length);
}

/// <summary>A policy has learnt: an update of a shared policy, or an episode of an agent with its own.</summary>
/// <param name="Episodes">Episodes that ended since the last such event.</param>
/// <param name="Return">Sum of all rewards of these episodes.</param>
/// <param name="Loss">Mean squared error of the estimated values.</param>
/// <param name="Exploration">How undecided the policy is: mean entropy in nats, or the probability of random actions.
/// </param>
/// <param name="Fingerprint">A hash of the parameters.</param>
internal sealed record PolicyImproved(int Episodes, double Return, double Loss, double Exploration, long Fingerprint)
    : DomainEvent;

/// <summary>The state of a policy: some twenty times in a training, and at its end.</summary>
/// <param name="Agent">The agent whose policy it is; null if all share it.</param>
/// <param name="Parameters">The parameters of its network.</param>
/// <param name="Fingerprint">A hash of their exact bits.</param>
internal sealed record PolicySaved(AgentId? Agent, IReadOnlyList<float> Parameters, long Fingerprint) : DomainEvent;
