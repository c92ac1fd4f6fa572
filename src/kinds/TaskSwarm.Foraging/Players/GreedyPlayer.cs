using TaskSwarm.Foraging.Field;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Foraging.Players;

/// <summary>
/// Heads for the nearest load that it can lift, or that the players in sight can lift together; those count the way of
/// the farthest. Without a word players who see the same choose the same.
/// </summary>
internal sealed class GreedyPlayer(FieldRules rules) : PlayerStrategy
{
    [Transient]
    private readonly PlayerView _around = new(rules);

    public override PlayerAction Act(AgentContext context, in FieldSeen seen)
    {
        _around.Update(seen);
        Piece? nearest = null;
        int least = int.MaxValue;
        foreach (Piece load in _around.Loads)
        {
            int steps = StepsTo(load);
            if (steps < least)
            {
                (nearest, least) = (load, steps);
            }
        }

        return nearest is { } target ? _around.GoTo(target, context.Random) : PlayerView.Wander(context.Random);
    }

    private int StepsTo(Piece load)
    {
        int own = _around.Self.DistanceTo(load);
        if (_around.Self.Level >= load.Level)
        {
            return own;
        }

        return _around.Self.Level + _around.Others.Sum(other => other.Level) >= load.Level
            ? _around.Others.Max(other => Math.Max(own, other.DistanceTo(load)))
            : int.MaxValue;
    }
}
