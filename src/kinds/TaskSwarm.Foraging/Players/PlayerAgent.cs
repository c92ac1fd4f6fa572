using TaskSwarm.Foraging.Field;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Policies;

namespace TaskSwarm.Foraging.Players;

/// <summary>A player: asks its <see cref="PlayerStrategy"/>, which no other player shares, what to do in each
/// step.</summary>
internal sealed class PlayerAgent(ForagingPlan plan, int field, PlayerStrategy strategy) : Agent
{
    private readonly PlayerStrategy _strategy = strategy;
    private int _row = -1;
    private int _column;
    private int _episode = -1;

    /// <summary>A player keeps its policy and its awards across a crash.</summary>
    public override bool KeepsJournal => true;

    public override void OnRestart(AgentContext context, bool restored) => _strategy.OnRestart(context);

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is not FieldSeen seen)
        {
            _strategy.OnMessage(context, sender, message);
            return;
        }

        if (!plan.IsTraining)
        {
            EmitMovement(context, seen);
        }

        PlayerAction action = _strategy.Act(context, seen);
        if (seen.Episode < plan.Episodes)
        {
            context.Send(sender, new ActionChosen(seen.Round, action));
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag) => _strategy.OnTimer(context, tag);

    private void EmitMovement(AgentContext context, in FieldSeen seen)
    {
        if ((seen.Row, seen.Column, seen.Episode) != (_row, _column, _episode) && seen.Episode < plan.Episodes)
        {
            Vec3 to = plan.PlaceOf(field, seen.Row, seen.Column);
            bool isNew = seen.Episode != _episode;
            Vec3 from = isNew ? to : plan.PlaceOf(field, _row, _column);
            context.Emit(new PlayerMoved(from, to, context.Now + new SimDuration(isNew ? 0 : plan.Step.Micros / 2)));
            _row = seen.Row;
            _column = seen.Column;
            _episode = seen.Episode;
        }
    }
}

internal abstract class PlayerStrategy
{
    /// <summary>Chooses an action. Also called after the last episode, when the answer does not count.</summary>
    public abstract PlayerAction Act(AgentContext context, in FieldSeen seen);

    /// <summary>Handles messages of other agents than the field.</summary>
    public virtual void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
    }

    /// <summary>Goes on after a crash; earlier timers are gone.</summary>
    public virtual void OnRestart(AgentContext context)
    {
    }

    public virtual void OnTimer(AgentContext context, IMessage tag)
    {
    }
}

/// <summary>Does anything, each action with the same chance.</summary>
internal sealed class RandomPlayer : PlayerStrategy
{
    public override PlayerAction Act(AgentContext context, in FieldSeen seen) =>
        (PlayerAction)context.Random.NextInt(ForagingKind.Actions);
}

/// <summary>Follows its policy, and trains it in a training run. Players share the policy, so it also gets the player's
/// number on its field.</summary>
internal sealed class LearnedPlayer(ForagingPlan plan, string name, int player) : PlayerStrategy
{
    private readonly AgentPolicy _policy = plan.Learning!.PolicyOf(name);

    [Transient]
    private readonly float[] _observation = new float[InputsOf(plan.Rules)];

    /// <summary>Numbers that the policy gets: the observation, and the player's number one-hot.</summary>
    public static int InputsOf(FieldRules rules) => rules.Inputs + rules.Players;

    public override PlayerAction Act(AgentContext context, in FieldSeen seen)
    {
        _policy.Reward(seen.Reward);

        // More than one if a message was lost.
        while (_policy.Episodes < seen.Episode)
        {
            _policy.EndEpisode(context);
        }

        if (seen.Episode >= plan.Episodes)
        {
            return PlayerAction.None;
        }

        seen.Percept.CopyTo(_observation.AsSpan(0, plan.Rules.Inputs));
        _observation[plan.Rules.Inputs + player] = 1;
        return (PlayerAction)_policy.Act(context, _observation);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
        _policy.OnMessage(message);
}
