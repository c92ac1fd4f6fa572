using TaskSwarm.Serving.Engine;

namespace TaskSwarm.Serving.Fit;

/// <summary>A measured step of an engine.</summary>
/// <param name="Prompt">Tokens of prompts that it computed.</param>
/// <param name="Done">Tokens of these prompts that were computed before.</param>
/// <param name="Decodes">Sequences that decoded.</param>
/// <param name="Context">Tokens of all their contexts.</param>
/// <param name="Millis">Its time, ms.</param>
internal readonly record struct MeasuredStep(double Prompt, double Done, double Decodes, double Context, double Millis)
{
    public double Tokens => Prompt + Decodes;

    /// <summary>Pairs of tokens in the attention of prompts.</summary>
    public double Pairs => Prompt * (Done + (Prompt / 2));
}

/// <summary>
/// Fits the constants of <see cref="StepTime"/> to measured steps by least squares of the relative errors. Small steps
/// are bound by reading weights and large ones by computing; where one begins is tried out, and within each the time is
/// linear in the constants. A constant that would be negative is 0.
/// </summary>
internal static class StepTimeFit
{
    /// <summary>Fewest steps: one more than constants.</summary>
    public const int Fewest = 8;

    private const int MaxThresholds = 100;

    // Columns of the linear model.
    private const int Fixed = 0;
    private const int Weights = 1;
    private const int Token = 2;
    private const int Compute = 3;
    private const int Context = 4;
    private const int MixedContext = 5;
    private const int Attention = 6;
    private const int Columns = 7;

    /// <summary>The constants with the least error.</summary>
    /// <returns>The constants, and the mean relative error of the steps.</returns>
    public static (StepConstants Constants, double Error) Of(IReadOnlyList<MeasuredStep> steps)
    {
        double[] sizes = [.. steps.Select(s => s.Tokens).Distinct().Order()];
        int stride = Math.Max(1, sizes.Length / MaxThresholds);
        (StepConstants Constants, double Error)? best = null;
        for (int i = 0; i < sizes.Length; i += stride)
        {
            StepConstants found = ConstantsOf(Solve(steps, sizes[i]));
            double error = steps.Average(s => Math.Abs((TimeOf(found, s) / s.Millis) - 1));
            if (best is null || error < best.Value.Error)
            {
                best = (found, error);
            }
        }

        return best!.Value;
    }

    /// <summary>The time of a step by the model, ms.</summary>
    public static double TimeOf(StepConstants constants, MeasuredStep step) => constants.Fixed
        + Math.Max(
            constants.Weights + (constants.Token * step.Tokens / 1000), constants.Compute * step.Tokens / 1000)
        + (constants.Context * step.Context / 1000 * (step.Pairs > 0 ? constants.Mixed : 1))
        + (constants.Attention * step.Pairs / 1e6);

    private static StepConstants ConstantsOf(double[] x) => new(
        x[Fixed], x[Weights], x[Compute] * 1000, x[Token] * 1000, 0, x[Context] * 1000, 0,
        x[Context] > 0 ? Math.Max(1, x[MixedContext] / x[Context]) : 1, x[Attention] * 1e6);

    /// <summary>Least squares for steps that are bound by computing from a number of tokens on.</summary>
    private static double[] Solve(IReadOnlyList<MeasuredStep> steps, double largeFrom)
    {
        var used = Enumerable.Range(0, Columns).ToList();
        while (true)
        {
            double[] solution = Solve(steps, largeFrom, used);
            int worst = used.MinBy(column => solution[column]);
            if (solution[worst] >= 0)
            {
                return solution;
            }

            used.Remove(worst);
        }
    }

    /// <summary>Solves the normal equations for some columns by elimination; a column that the steps do not determine
    /// is 0.</summary>
    private static double[] Solve(IReadOnlyList<MeasuredStep> steps, double largeFrom, List<int> used)
    {
        double[][] rows = [.. steps.Select(s => RowOf(s, largeFrom))];
        double[] scale = [.. Enumerable.Range(0, Columns).Select(c => Math.Sqrt(rows.Sum(r => r[c] * r[c])))];
        int n = used.Count;
        double[,] matrix = new double[n, n + 1];
        for (int i = 0; i < n; i++)
        {
            for (int j = 0; j < n; j++)
            {
                matrix[i, j] = rows.Sum(r => r[used[i]] * r[used[j]])
                    / Math.Max(1e-300, scale[used[i]] * scale[used[j]]);
            }

            matrix[i, n] = rows.Sum(r => r[used[i]]) / Math.Max(1e-300, scale[used[i]]);
        }

        double[] solution = new double[Columns];
        bool[] isDetermined = Eliminate(matrix, n);
        for (int i = 0; i < n; i++)
        {
            solution[used[i]] = isDetermined[i] ? matrix[i, n] / matrix[i, i] / scale[used[i]] : 0;
        }

        return solution;
    }

    /// <summary>Gauss-Jordan elimination; the matrix is symmetric and has ones in its diagonal, so the diagonal serves
    /// as pivots.</summary>
    private static bool[] Eliminate(double[,] matrix, int n)
    {
        bool[] isDetermined = new bool[n];
        for (int pivot = 0; pivot < n; pivot++)
        {
            isDetermined[pivot] = matrix[pivot, pivot] > 1e-9;
            for (int row = 0; isDetermined[pivot] && row < n; row++)
            {
                double factor = row == pivot ? 0 : matrix[row, pivot] / matrix[pivot, pivot];
                for (int column = 0; column <= n; column++)
                {
                    matrix[row, column] -= factor * matrix[pivot, column];
                }
            }
        }

        return isDetermined;
    }

    /// <summary>The coefficients of a step, divided by its time: their sum with the constants should be 1.</summary>
    private static double[] RowOf(MeasuredStep step, double largeFrom)
    {
        bool isLarge = step.Tokens >= largeFrom;
        bool isMixed = step.Pairs > 0;
        double[] row =
        [
            1, isLarge ? 0 : 1, isLarge ? 0 : step.Tokens, isLarge ? step.Tokens : 0, isMixed ? 0 : step.Context,
            isMixed ? step.Context : 0, step.Pairs,
        ];
        return [.. row.Select(value => value / step.Millis)];
    }
}
