namespace TaskSwarm.Learning.Fusion;

/// <summary>One run of <see cref="SimplexLeastSquares"/>. The last share is the slack, whose row and column of G and
/// element of c are zero. The shares always sum to 1.</summary>
internal sealed class SimplexActiveSet(double[] gram, double[] moments, double scale)
{
    /// <summary>Pivots below this share of the diagonal are rounding errors. It is ten times smaller than
    /// <see cref="Level"/>, so with such a small pivot, any significant gradient leads to the border.</summary>
    private const double PivotTolerance = 1e-13;

    /// <summary>Gradients are equal if their difference, relative to the largest number, is smaller.</summary>
    private const double Level = 1e-12;

    /// <summary>Steps on one active set: the second and third only correct rounding errors of the first.</summary>
    private const int StepsOnSet = 3;

    private readonly int _members = moments.Length;
    private readonly double _tolerance = Level * scale;
    private readonly double[] _shares = [.. new double[moments.Length], 1];
    private readonly double[] _gradient = new double[moments.Length + 1];
    private readonly double[] _direction = new double[moments.Length + 1];
    private readonly List<int> _passive = [moments.Length];
    private readonly double[] _factor = new double[gram.Length];
    private readonly double[] _solution = new double[moments.Length];

    /// <summary>The share that was added last and is still zero, or -1. The gradients of the others were equal before,
    /// so their differences are rounding errors; on ill-conditioned sets these could remove the new share
    /// again.</summary>
    private int _newcomer = -1;
    private double _level;

    public int Steps { get; private set; }

    /// <summary>The weights of the members; rounding must not raise their sum above 1.</summary>
    public double[] Weights()
    {
        double[] weights = _shares[.._members];
        double sum = weights.Sum();
        return sum > 1 ? [.. weights.Select(w => w / sum)] : weights;
    }

    public void Run()
    {
        int limit = 100 + (40 * (_members + 1));
        int onSet = 0;
        while (Steps < limit)
        {
            Steps++;
            UpdateGradient();
            if (onSet < StepsOnSet && !IsLevel())
            {
                onSet = Move() ? onSet + 1 : 0;
            }
            else if (Enter())
            {
                onSet = 0;
            }
            else
            {
                return;
            }
        }
    }

    private double Gram(int i, int j) => i < _members && j < _members ? gram[(i * _members) + j] : 0;

    private void UpdateGradient()
    {
        for (int i = 0; i < _members; i++)
        {
            _gradient[i] = NormalEquations.Dot<double>(gram.AsSpan(i * _members, _members), _shares, -moments[i]);
        }
    }

    /// <summary>Whether the gradients within the set are equal, the condition for its optimum.</summary>
    private bool IsLevel() => _passive.Max(i => _gradient[i]) - _passive.Min(i => _gradient[i]) <= _tolerance;

    /// <summary>Adds the share with the lowest gradient if that is below those of the set.</summary>
    private bool Enter()
    {
        _level = _passive.Sum(i => _shares[i] * _gradient[i]);
        double lowest = _level - (2 * _tolerance);
        int best = -1;
        for (int i = 0; i <= _members; i++)
        {
            if (_gradient[i] < lowest && !_passive.Contains(i))
            {
                lowest = _gradient[i];
                best = i;
            }
        }

        if (best >= 0)
        {
            _passive.Add(best);
        }

        _newcomer = best;
        return best >= 0;
    }

    /// <summary>Moves to the optimum on the set, or until a share would become negative.</summary>
    /// <returns>Whether the set is unchanged.</returns>
    private bool Move()
    {
        Array.Clear(_direction);
        int dependent = Factor();
        double reach = 1;
        if (dependent < 0)
        {
            PointToOptimum();
        }
        else
        {
            PointAlong(dependent);
            reach = double.PositiveInfinity;
        }

        int blocking = -1;
        foreach (int i in _passive)
        {
            if (_direction[i] < 0 && _shares[i] < reach * -_direction[i])
            {
                reach = _shares[i] / -_direction[i];
                blocking = i;
            }
        }

        foreach (int i in _passive)
        {
            _shares[i] = Math.Max(0, _shares[i] + (reach * _direction[i]));
        }

        _newcomer = _newcomer >= 0 && _shares[_newcomer] == 0 ? _newcomer : -1;
        if (blocking >= 0)
        {
            _shares[blocking] = 0;
            _passive.RemoveAll(i => _shares[i] == 0 && _direction[i] < 0);
        }

        return blocking < 0;
    }

    /// <summary>The gradient of the first share minus that of another.</summary>
    private double Fall(int share)
    {
        if (_newcomer < 0)
        {
            return _gradient[_passive[0]] - _gradient[share];
        }

        return share == _newcomer ? _level - _gradient[share] : 0;
    }

    /// <summary>
    /// Eliminates the first share of the set, which is 1 minus the others. For the others the matrix is that of
    /// differences, M_ij = (a_i - a_0)'(a_j - a_0); this computes its Cholesky factor, row by row.
    /// </summary>
    /// <returns>The first row that is linearly dependent on earlier ones, or -1 if there is none.</returns>
    private int Factor()
    {
        int first = _passive[0];
        for (int row = 0; row < _passive.Count - 1; row++)
        {
            int i = _passive[row + 1];
            for (int column = 0; column <= row; column++)
            {
                int j = _passive[column + 1];
                double sum = Gram(i, j) - Gram(i, first) - Gram(j, first) + Gram(first, first);
                for (int k = 0; k < column; k++)
                {
                    sum -= At(row, k) * At(column, k);
                }

                if (column < row)
                {
                    At(row, column) = sum / At(column, column);
                }
                else if (sum > PivotTolerance * (Gram(i, i) + Gram(first, first)))
                {
                    At(row, row) = Math.Sqrt(sum);
                }
                else
                {
                    return row;
                }
            }
        }

        return -1;
    }

    private ref double At(int row, int column) => ref _factor[(row * _members) + column];

    private void PointToOptimum()
    {
        int rows = _passive.Count - 1;
        for (int row = 0; row < rows; row++)
        {
            double sum = Fall(_passive[row + 1]);
            for (int k = 0; k < row; k++)
            {
                sum -= At(row, k) * _solution[k];
            }

            _solution[row] = sum / At(row, row);
        }

        SolveUpwards(rows);
        SetDirection(rows, 1);
    }

    /// <summary>Sets the direction along a linear dependency, which changes the fit by rounding only: down the gradient
    /// if there is one, otherwise so that the dependent share falls.</summary>
    private void PointAlong(int dependent)
    {
        for (int row = 0; row < dependent; row++)
        {
            _solution[row] = -At(dependent, row);
        }

        SolveUpwards(dependent);
        _solution[dependent] = 1;
        SetDirection(dependent + 1, 1);
        double fall = 0;
        for (int row = 0; row <= dependent; row++)
        {
            fall += _solution[row] * Fall(_passive[row + 1]);
        }

        if (fall <= _tolerance)
        {
            SetDirection(dependent + 1, -1);
        }
    }

    private void SolveUpwards(int rows)
    {
        for (int row = rows - 1; row >= 0; row--)
        {
            double sum = _solution[row];
            for (int k = row + 1; k < rows; k++)
            {
                sum -= At(k, row) * _solution[k];
            }

            _solution[row] = sum / At(row, row);
        }
    }

    private void SetDirection(int rows, int sign)
    {
        double sum = 0;
        for (int row = 0; row < rows; row++)
        {
            _direction[_passive[row + 1]] = sign * _solution[row];
            sum += sign * _solution[row];
        }

        _direction[_passive[0]] = -sum;
    }
}
