using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Learning.Models;
using TaskSwarm.Learning.Reinforcement;

namespace TaskSwarm.Policies;

/// <summary>
/// The agent that improves a shared policy by proximal policy optimisation: it updates the policy by the decisions of
/// all agents, and sends the new parameters to them. Without a <see cref="ValueLearner"/> it also collects the
/// decisions and trains the value network.
/// </summary>
internal sealed class PolicyLearner(LearningPlan plan) : Agent
{
    private readonly ExperienceCollector _collector = new(plan.Agents.Count);
    private readonly PpoPolicy _policy = new(plan.Section.PpoSettings, plan.Shape, plan.First.AsSpan());
    private readonly PpoCritic? _critic = plan.CriticId is null ? ValueLearner.CriticOf(plan) : null;

    [Transient]
    private readonly PpoBatch _batch = new(plan.Shape.Inputs);

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is ExperienceJudged judged)
        {
            _batch.Fill(judged.Trajectories);
            judged.Advantages.CopyTo(_batch.Advantages);
            Update(context, judged.Totals, judged.Loss, judged.Members);
        }
        else if (message is ExperienceReported report)
        {
            _collector.Add(sender, report, () => UpdateBoth(context));
        }
    }

    private void UpdateBoth(AgentContext context)
    {
        (ImmutableArray<Trajectory> trajectories, EpisodeTotals totals) = _collector.Take();
        _batch.Fill(trajectories);
        double loss = _critic!.Judge(_batch);
        _critic.Improve(_batch, plan.ProgressAt(totals.Before), context.Stream("values"));
        Update(context, totals, loss, _collector.Members);
    }

    private void Update(AgentContext context, EpisodeTotals totals, double loss, ImmutableArray<AgentId> members)
    {
        double entropy = _policy.Improve(_batch, plan.ProgressAt(totals.Before), context.Stream("updates"));
        ImmutableArray<float> parameters = [.. _policy.Parameters];
        long fingerprint = ModelFingerprint.Of(parameters.AsSpan());
        if (!Perceptron.AreFinite(parameters.AsSpan()) || !double.IsFinite(loss))
        {
            throw new InvalidOperationException("Training diverged; try a lower learning.rate.");
        }

        context.Emit(new PolicyImproved(totals.Ended, totals.Return, loss, entropy, fingerprint));
        if (totals.AreLast || LearningPlan.IsSaved(totals.Before, totals.Before + totals.Ended, plan.AllEpisodes))
        {
            context.Emit(new PolicySaved(null, parameters, fingerprint));
        }

        context.Broadcast(members, new ParametersSent(parameters));
    }
}

/// <summary>
/// The agent that trains the value network of proximal policy optimisation, while the <see cref="PolicyLearner"/>
/// trains the policy: it collects the decisions of all agents, and tells the learner how good they were.
/// </summary>
internal sealed class ValueLearner(LearningPlan plan) : Agent
{
    private readonly ExperienceCollector _collector = new(plan.Agents.Count);
    private readonly PpoCritic _critic = CriticOf(plan);
    private readonly List<ExperienceJudged> _judged = [];

    [Transient]
    private readonly PpoBatch _batch = new(plan.Shape.Inputs);

    public static PpoCritic CriticOf(LearningPlan plan) =>
        new(plan.Section.PpoSettings, plan.Shape, new RandomStream(plan.Seed, "critic", "weights"));

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is ImprovementDue)
        {
            Improve(context);
        }
        else if (message is ExperienceReported report)
        {
            _collector.Add(sender, report, () => Judge(context));
        }
    }

    private void Improve(AgentContext context)
    {
        foreach (ExperienceJudged judged in _judged)
        {
            // Judged again, since only messages are part of the agent's state, and this takes much less than training.
            _batch.Fill(judged.Trajectories);
            _critic.Judge(_batch);
            _critic.Improve(_batch, plan.ProgressAt(judged.Totals.Before), context.Stream("values"));
        }

        _judged.Clear();
    }

    private void Judge(AgentContext context)
    {
        (ImmutableArray<Trajectory> trajectories, EpisodeTotals totals) = _collector.Take();
        _batch.Fill(trajectories);
        double loss = _critic.Judge(_batch);
        var judged = new ExperienceJudged(
            trajectories, [.. _batch.Advantages.AsSpan(0, trajectories.Sum(t => t.Steps.Length))], loss,
            _collector.Members, totals);
        context.Send(plan.LearnerId, judged);
        _judged.Add(judged);
        if (_judged.Count == 1)
        {
            // The learner gets its message at the same instant, so both train in the same window.
            context.Send(context.Self, ImprovementDue.Instance);
        }
    }
}
