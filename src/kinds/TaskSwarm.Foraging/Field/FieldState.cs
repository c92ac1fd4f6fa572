using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Foraging.Field;

internal sealed class FieldState(FieldRules rules)
{
    private const int MaxDraws = 1000;

    private readonly Piece[] _players = new Piece[rules.Players];
    private readonly List<Piece> _loads = [];
    private int _total;

    [Transient]
    private readonly List<Collection> _collected = [];

    [Transient]
    private readonly Piece[] _targets = new Piece[rules.Players];

    /// <summary>The players, by number.</summary>
    public ReadOnlySpan<Piece> Players => _players;

    /// <summary>The loads that are left, in row-major order.</summary>
    public IReadOnlyList<Piece> Loads => _loads;

    public IReadOnlyList<Collection> Collected => _collected;

    public int Step { get; private set; }

    public bool IsOver => _loads.Count == 0 || Step >= FieldRules.Steps;

    /// <summary>Begins an episode with random pieces.</summary>
    public void Reset(RandomStream random)
    {
        // Players may stand where the last load would have to lie.
        List<Piece>? loads;
        do
        {
            DrawPlayers(random);
            loads = DrawLoads(random);
        }
        while (loads is null);

        Begin(_players, loads);
    }

    private void DrawPlayers(RandomStream random)
    {
        Array.Fill(_players, Piece.Unseen);
        for (int player = 0; player < _players.Length; player++)
        {
            Piece drawn;
            do
            {
                drawn = new Piece(random.NextInt(rules.Size), random.NextInt(rules.Size), 0);
            }
            while (PlayerAt(drawn));

            _players[player] = drawn with { Level = 1 + random.NextInt(FieldRules.HighestPlayer) };
        }
    }

    /// <summary>All loads of an episode; null if the players leave no room for them.</summary>
    private List<Piece>? DrawLoads(RandomStream random)
    {
        int highest = _players.Select(p => p.Level).Order().Take(3).Sum();
        var loads = new List<Piece>();
        for (int draw = 0; draw < MaxDraws && loads.Count < rules.Loads; draw++)
        {
            var drawn = new Piece(1 + random.NextInt(rules.Size - 2), 1 + random.NextInt(rules.Size - 2), 0);
            if (!PlayerAt(drawn) && !loads.Exists(load => IsTooNear(load, drawn)))
            {
                loads.Add(drawn with { Level = DrawLevel(highest, random) });
            }
        }

        if (loads.Count == rules.Loads)
        {
            return loads;
        }

        // On small fields the first loads often leave no room for the others, so that their places must be searched.
        int inner = rules.Size - 2;
        Piece[] cells =
        [
            .. Enumerable.Range(0, inner * inner).Select(cell => new Piece(1 + (cell / inner), 1 + (cell % inner), 0))
                .Where(cell => !PlayerAt(cell)),
        ];
        random.Shuffle<Piece>(cells);
        loads.Clear();
        return Fill(cells, loads) ? [.. loads.Select(load => load with { Level = DrawLevel(highest, random) })] : null;
    }

    /// <summary>Adds loads in free cells until there are enough, by backtracking.</summary>
    private bool Fill(Piece[] free, List<Piece> loads)
    {
        for (int i = 0; loads.Count < rules.Loads && i < free.Length; i++)
        {
            loads.Add(free[i]);
            if (Fill([.. free.Skip(i + 1).Where(cell => !IsTooNear(free[i], cell))], loads))
            {
                return true;
            }

            loads.RemoveAt(loads.Count - 1);
        }

        return loads.Count == rules.Loads;
    }

    public void Begin(ReadOnlySpan<Piece> players, IEnumerable<Piece> loads)
    {
        players.CopyTo(_players);
        _loads.Clear();
        _loads.AddRange(loads.OrderBy(load => load.Row).ThenBy(load => load.Column));
        _total = _loads.Sum(load => load.Level);
        Step = 0;
    }

    /// <summary>Applies the actions of all players at once, and writes their rewards. Impossible actions count as
    /// none.</summary>
    public void Act(ReadOnlySpan<PlayerAction> actions, Span<double> rewards)
    {
        Step++;
        rewards.Clear();
        for (int player = 0; player < _players.Length; player++)
        {
            Piece target = _players[player].After(actions[player]);
            _targets[player] = IsPassable(target) ? target : _players[player];
        }

        for (int player = 0; player < _players.Length; player++)
        {
            // Everybody names a cell, also those who stay; a cell named twice is entered by nobody.
            if (IsNamedOnce(player))
            {
                _players[player] = _targets[player];
            }
        }

        Lift(actions, rewards);
    }

    public Percept Observe(int player)
    {
        Piece self = _players[player];
        int reach = rules.Sight;
        (int top, int left) = rules.IsWholeSeen
            ? (0, 0)
            : (Math.Max(self.Row - reach, 0), Math.Max(self.Column - reach, 0));
        var seen = new Percept();
        int place = 0;
        foreach (Piece load in _loads)
        {
            if (Math.Abs(load.Row - self.Row) <= reach && Math.Abs(load.Column - self.Column) <= reach)
            {
                seen = seen.With(place++, new Piece(load.Row - top, load.Column - left, load.Level));
            }
        }

        place = rules.Loads;
        seen = seen.With(place++, new Piece(self.Row - top, self.Column - left, self.Level));
        for (int other = 0; other < _players.Length; other++)
        {
            // As in the original, the window of another player begins at the corner, not at the player itself.
            int row = _players[other].Row - top;
            int column = _players[other].Column - left;
            if (other != player
                && (rules.IsWholeSeen || (row >= 0 && row <= 2 * reach && column >= 0 && column <= 2 * reach)))
            {
                seen = seen.With(place++, new Piece(row, column, _players[other].Level));
            }
        }

        return seen;
    }

    private void Lift(ReadOnlySpan<PlayerAction> actions, Span<double> rewards)
    {
        _collected.Clear();
        for (int i = _loads.Count - 1; i >= 0; i--)
        {
            Piece load = _loads[i];
            int levels = 0;
            int lifters = 0;
            for (int player = 0; player < _players.Length; player++)
            {
                if (actions[player] == PlayerAction.Lift && load.DistanceTo(_players[player]) == 1)
                {
                    levels += _players[player].Level;
                    lifters |= 1 << player;
                }
            }

            for (int player = 0; player < _players.Length; player++)
            {
                if ((lifters >> player & 1) == 1)
                {
                    rewards[player] = levels >= load.Level
                        ? (double)_players[player].Level * load.Level / (levels * _total)
                        : -rules.Penalty;
                }
            }

            if (levels >= load.Level)
            {
                _loads.RemoveAt(i);
                _collected.Add(new Collection(load, lifters));
            }
        }
    }

    private bool IsNamedOnce(int player)
    {
        int count = 0;
        foreach (Piece target in _targets)
        {
            count += target.IsAt(_targets[player]) ? 1 : 0;
        }

        return count == 1;
    }

    private bool IsPassable(Piece cell)
    {
        foreach (Piece load in _loads)
        {
            if (load.IsAt(cell))
            {
                return false;
            }
        }

        return cell.IsInside(rules.Size);
    }

    private bool PlayerAt(Piece cell) => Array.Exists(_players, player => player.IsAt(cell));

    /// <summary>Loads leave room for players between them, so that no cell touches two.</summary>
    private static bool IsTooNear(Piece load, Piece other) => load.DistanceTo(other) <= 2;

    private int DrawLevel(int highest, RandomStream random) => rules.Levels switch
    {
        LoadLevels.Highest => highest,
        LoadLevels.Lower => 1 + random.NextInt(Math.Max(1, highest - 1)),
        _ => 1 + random.NextInt(highest),
    };
}

/// <summary>A collected load, and a bit mask of the players who lifted it.</summary>
internal readonly record struct Collection(Piece Load, int Players);
