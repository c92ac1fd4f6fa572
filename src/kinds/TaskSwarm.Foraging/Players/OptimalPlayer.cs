using System.Collections.Immutable;
using TaskSwarm.Foraging.Field;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using static System.FormattableString;

namespace TaskSwarm.Foraging.Players;

/// <summary>Collects everything in the fewest steps: breadth-first search over the joint states of all players, which
/// is exact. Every player searches for itself and finds the same plan, so no messages are needed. The rules must have
/// no <see cref="Objection"/>.</summary>
internal sealed class OptimalPlayer(FieldRules rules, int player) : PlayerStrategy
{
    private const double MaxStates = 300_000;

    private readonly List<PlayerAction> _plan = [];
    private readonly List<long> _states = [];
    private int _next;

    [Transient]
    private readonly PlayerView _around = new(rules);

    /// <summary>Why the search cannot be used on a field, for users; null if it can.</summary>
    public static string? Objection(FieldRules rules)
    {
        double states = StableMath.Pow(rules.Size * rules.Size, rules.Players) * StableMath.Pow(2, rules.Loads);
        if (!rules.IsWholeSeen)
        {
            return "the exact search needs players who see the whole field";
        }

        if (states > MaxStates)
        {
            return Invariant(
                $"the field has {states:0.#e+0} joint states, and the exact search takes up to {MaxStates:N0}");
        }

        return null;
    }

    public override PlayerAction Act(AgentContext context, in FieldSeen seen)
    {
        _around.Update(seen);
        Piece[] players = [.. _around.Others[..player], _around.Self, .. _around.Others[player..]];
        var search = new JointSearch(rules.Size, players, [.. _around.Loads]);

        // A lost message or a slow player makes another state than planned.
        if (_next >= _plan.Count || _states[_next] != search.Start)
        {
            _plan.Clear();
            _states.Clear();
            _next = 0;
            foreach ((long state, PlayerAction[] actions) in search.Solve())
            {
                _states.Add(state);
                _plan.Add(actions[player]);
            }
        }

        return _next < _plan.Count ? _plan[_next++] : PlayerAction.None;
    }
}

/// <summary>Searches for the shortest joint plan that collects all loads.</summary>
internal sealed class JointSearch(int size, Piece[] players, Piece[] loads)
{
    private const int Actions = 5;

    private readonly int _cells = size * size;

    /// <summary>The number of the initial state: the cell of each player, a bit for each load that is left.</summary>
    public long Start => StateOf([.. players.Select(p => (p.Row * size) + p.Column)], (1 << loads.Length) - 1);

    /// <summary>The states of a shortest plan, each with the actions of all players; empty if there is none.</summary>
    public IReadOnlyList<(long State, PlayerAction[] Actions)> Solve()
    {
        var cameFrom = new Dictionary<long, (long State, int Joint)> { [Start] = (-1, 0) };
        var open = new Queue<long>([Start]);
        int joints = (int)StableMath.Pow(Actions, players.Length);
        int[] cells = new int[players.Length];
        int[] next = new int[players.Length];
        while (open.TryDequeue(out long state))
        {
            int left = Read(state, cells);
            if (left == 0)
            {
                return Trace(cameFrom, state);
            }

            for (int joint = 0; joint < joints; joint++)
            {
                long reached = StateOf(next, Step(joint, cells, left, next));
                if (cameFrom.TryAdd(reached, (state, joint)))
                {
                    open.Enqueue(reached);
                }
            }
        }

        return [];
    }

    /// <summary>Applies the rules of a field; players who stay lift the load beside them if they are strong enough.
    /// </summary>
    /// <returns>The loads that are left.</returns>
    private int Step(int joint, int[] cells, int left, int[] next)
    {
        for (int player = 0; player < cells.Length; player++, joint /= Actions)
        {
            next[player] = After(cells[player], (PlayerAction)(joint % Actions), left);
        }

        for (int player = 1; player < cells.Length; player++)
        {
            if (next.AsSpan(0, player).Contains(next[player]))
            {
                // Both would stay, as after another joint action: nothing is lost by leaving this one out.
                cells.CopyTo(next, 0);
                return left;
            }
        }

        int rest = left;
        for (int load = 0; load < loads.Length; load++)
        {
            rest &= IsLifted(load, cells, next, left) ? ~(1 << load) : ~0;
        }

        return rest;
    }

    private bool IsLifted(int load, int[] cells, int[] next, int left)
    {
        int levels = 0;
        for (int player = 0; (left >> load & 1) == 1 && player < cells.Length; player++)
        {
            levels += next[player] == cells[player] && Beside(cells[player], load) ? players[player].Level : 0;
        }

        return levels >= loads[load].Level;
    }

    private int After(int cell, PlayerAction action, int left)
    {
        Piece to = PieceAt(cell).After(action);
        for (int load = 0; load < loads.Length; load++)
        {
            if ((left >> load & 1) == 1 && loads[load].IsAt(to))
            {
                return cell;
            }
        }

        return to.IsInside(size) ? (to.Row * size) + to.Column : cell;
    }

    private List<(long State, PlayerAction[] Actions)> Trace(
        Dictionary<long, (long State, int Joint)> cameFrom, long state)
    {
        var plan = new List<(long, PlayerAction[])>();
        int[] cells = new int[players.Length];
        int[] next = new int[players.Length];
        for ((long before, int joint) = cameFrom[state]; before >= 0; (before, joint) = cameFrom[before])
        {
            int left = Read(before, cells);
            int lifted = left & ~Step(joint, cells, left, next);
            var actions = new PlayerAction[players.Length];
            for (int player = 0; player < players.Length; player++, joint /= Actions)
            {
                bool lifts = next[player] == cells[player] && Enumerable.Range(0, loads.Length).Any(
                    load => (lifted >> load & 1) == 1 && Beside(cells[player], load));
                actions[player] = lifts ? PlayerAction.Lift : (PlayerAction)(joint % Actions);
            }

            plan.Add((before, actions));
        }

        plan.Reverse();
        return plan;
    }

    private bool Beside(int cell, int load) => PieceAt(cell).DistanceTo(loads[load]) == 1;

    private Piece PieceAt(int cell) => new(cell / size, cell % size, 0);

    private long StateOf(ReadOnlySpan<int> cells, int left)
    {
        long state = left;
        foreach (int cell in cells)
        {
            state = (state * _cells) + cell;
        }

        return state;
    }

    private int Read(long state, int[] cells)
    {
        for (int player = cells.Length - 1; player >= 0; player--, state /= _cells)
        {
            cells[player] = (int)(state % _cells);
        }

        return (int)state;
    }
}
