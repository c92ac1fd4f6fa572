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
        return _around.Loads.Count > 0 && _around.Loads.MinBy(StepsTo) is var target && StepsTo(target) < int.MaxValue
            ? _around.GoTo(target, context.Random)
            : PlayerView.Wander(context.Random);
    }

    private int StepsTo(Piece load)
    {
        int own = _around.Self.DistanceTo(load);
        return _around.Self.Level >= load.Level ? own
            : _around.Self.Level + _around.Others.Sum(other => other.Level) < load.Level ? int.MaxValue
            : _around.Others.Max(other => Math.Max(own, other.DistanceTo(load)));
    }
}
