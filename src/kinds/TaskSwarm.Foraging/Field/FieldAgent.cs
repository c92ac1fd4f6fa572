using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Foraging.Field;

/// <summary>A field, part of the environment: it asks all players at once, and lets them act when all have
/// answered.</summary>
internal sealed class FieldAgent(ForagingPlan plan, int number) : Agent
{
    private const string Pieces = "pieces";

    private readonly FieldState _state = new(plan.Rules);
    private readonly PlayerAction[] _actions = new PlayerAction[plan.Rules.Players];
    private readonly bool[] _hasAnswered = new bool[plan.Rules.Players];
    private int _silent;
    private int _done;
    private long _round;
    private long _lastRound = -1;
    private int _episode;
    private int _loads;
    private int _collected;
    private int _left;
    private double _return;
    private SimTime _asked;

    [Transient]
    private readonly double[] _rewards = new double[plan.Rules.Players];

    public override void OnStart(AgentContext context)
    {
        Begin(context);
        Ask(context, 0);
        context.Schedule(plan.Patience, SilenceTimer.Instance);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is FieldIsDone)
        {
            if (++_done == plan.Fields)
            {
                context.Schedule(plan.Closing, ClosingTimer.Instance);
            }

            return;
        }

        int player = sender.Index - plan.PlayerAt(number, 0).Index;
        if (message is ActionChosen chosen && chosen.Round == _round && !_hasAnswered[player])
        {
            _actions[player] = chosen.Action;
            _hasAnswered[player] = true;
            if (--_silent == 0)
            {
                StepWhenDue(context);
            }
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is StepTimer)
        {
            Step(context);
        }
        else if (tag is ClosingTimer)
        {
            context.FinishRun(new EpisodesOver());
        }
        else if (_episode < plan.Episodes)
        {
            // One timer for many steps is much cheaper than one for each; a silent player is noticed after up to twice
            // the time.
            if (_round == _lastRound && _silent > 0)
            {
                _silent = 0;
                StepWhenDue(context);
            }

            _lastRound = _round;
            context.Schedule(plan.Patience, SilenceTimer.Instance);
        }
    }

    private void StepWhenDue(AgentContext context)
    {
        SimTime due = _asked + plan.Step;
        if (due > context.Now)
        {
            context.Schedule(due - context.Now, StepTimer.Instance);
        }
        else
        {
            Step(context);
        }
    }

    private void Step(AgentContext context)
    {
        _state.Act(_actions, _rewards);
        double reward = _rewards.Sum();
        _return += reward;
        _collected += _state.Collected.Count;
        if (!plan.IsTraining)
        {
            EmitCollected(context);
        }

        if (_state.IsOver)
        {
            context.Emit(new EpisodeEnded(_episode, _return, _state.Step, _collected, _loads));
            _episode++;
            _left = _state.Loads.Count;
            Begin(context);
        }

        _round++;
        Ask(context, (float)reward);
        if (_episode == plan.Episodes)
        {
            context.Send(plan.FieldAt(0), FieldIsDone.Instance);
        }
    }

    private void Begin(AgentContext context)
    {
        _state.Reset(context.Stream(Pieces));
        _loads = _state.Loads.Count;
        _collected = 0;
        _return = 0;
    }

    private void Ask(AgentContext context, float reward)
    {
        _asked = context.Now;
        _silent = plan.Rules.Players;
        Array.Clear(_actions);
        Array.Clear(_hasAnswered);
        for (int player = 0; player < _actions.Length; player++)
        {
            Piece self = _state.Players[player];
            context.Send(plan.PlayerAt(number, player), new FieldSeen(
                _round, _episode, reward, _left, self.Row, self.Column, _state.Observe(player)));
        }
    }

    private void EmitCollected(AgentContext context)
    {
        foreach ((Piece load, int players) in _state.Collected)
        {
            AgentId[] lifters = [.. plan.PlayersOf(number).Where((_, player) => (players >> player & 1) == 1)];
            context.Emit(new LoadCollected(load.Level, lifters, _episode, _state.Step, _asked));
        }
    }

    /// <summary>The loads with which the first episodes of a field begin: they are drawn from a random stream of their
    /// own, so they do not depend on the players.</summary>
    internal static IEnumerable<(int Episode, int Number, Piece Load)> Loads(
        ForagingPlan plan, ulong seed, string field, int episodes)
    {
        var state = new FieldState(plan.Rules);
        var random = new RandomStream(seed, field, Pieces);
        for (int episode = 0; episode < episodes; episode++)
        {
            state.Reset(random);
            for (int load = 0; load < state.Loads.Count; load++)
            {
                yield return (episode, load, state.Loads[load]);
            }
        }
    }
}

internal sealed record EpisodesOver : Ending
{
    public override FormattableString Words => $"all episodes are over";
}
