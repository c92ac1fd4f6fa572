namespace TaskSwarm.Serving.Teams.Forecasts;

/// <summary>
/// Finds the effects of one trait's conditions on some series of numbers, by ridge regression. Each of several
/// penalties counts by how well it predicts tasks that are left out one at a time (Allen, Technometrics 16, 1974), so
/// a trait that tells nothing gets next to no effect.
/// </summary>
internal sealed class RidgeRegression
{
    /// <summary>In tasks that are assumed to show no effect. The last stands for none at all.</summary>
    private static readonly double[] Penalties = [0.3, 1, 3, 10, 30, 100, 300, 1000, 3000, 1e12];

    private readonly Trait _trait;

    /// <summary>For each task its conditions, counted from the trait's first, and then the intercept.</summary>
    private readonly int[][] _tasks;

    /// <summary>For each penalty the inverse of the normal equations, and each task's leverage.</summary>
    private readonly (double[][] Inverse, double[] Leverages)[] _systems;

    public RidgeRegression(TaskTraits traits, Trait trait, int[] rows)
    {
        _trait = trait;
        _tasks = Array.ConvertAll(
            rows, row => traits.MetBy(row).Where(trait.Has).Select(k => k - trait.First).Append(trait.Count).ToArray());
        double[][] together = Zeros(trait.Count + 1);
        foreach (int[] task in _tasks)
        {
            foreach (int one in task)
            {
                AddAt(together[one], task, 1);
            }
        }

        _systems =
        [
            .. from penalty in Penalties
               let inverse = InverseOf(together, penalty)
               select (inverse, Array.ConvertAll(_tasks, task => task.Sum(k => SumAt(inverse[k], task)))),
        ];
    }

    /// <summary>Takes out of some series what the trait explains.</summary>
    /// <param name="residuals">By series and task, with a mean of 0.</param>
    /// <returns>For each series the effect of each condition, and then the intercept.</returns>
    public double[][] Explain(double[][] residuals)
    {
        const double Nothing = 1e-18;
        double[][] effects = Zeros(residuals.Length);
        if (residuals.Sum(series => Dot(series, series)) < Nothing)
        {
            return effects;
        }

        double[][] sums = Array.ConvertAll(residuals, SumsOf);
        double[][][] fits =
            Array.ConvertAll(_systems, system => Array.ConvertAll(sums, sum => Times(system.Inverse, sum)));
        double[] errors = [.. fits.Select((fit, p) => Nothing + ErrorOf(fit, residuals, _systems[p].Leverages))];
        if (_trait.Kind == ConditionKind.HasWord && errors[^1] == errors.Min())
        {
            return effects;
        }

        // The likelihood of normal errors. Several series add up to 0, so one of them is not free.
        double freedom = Math.Max(1, residuals.Length - 1) * _tasks.Length;
        double[] weights = Array.ConvertAll(errors, error => StableMath.Pow(errors.Min() / error, freedom / 2));
        foreach ((int series, double[] own) in effects.Index())
        {
            foreach ((double[][] fit, double weight) in fits.Zip(weights))
            {
                AddTo(own, fit[series], weight / weights.Sum());
            }

            AddTo(residuals[series], Array.ConvertAll(_tasks, task => SumAt(own, task)), -1);
        }

        return effects;
    }

    public static double Dot(double[] one, double[] other)
    {
        double sum = 0;
        for (int i = 0; i < one.Length; i++)
        {
            sum += one[i] * other[i];
        }

        return sum;
    }

    public static void AddTo(double[] sum, double[] values, double factor)
    {
        for (int i = 0; i < sum.Length; i++)
        {
            sum[i] += factor * values[i];
        }
    }

    private static void AddAt(double[] sums, int[] places, double value)
    {
        foreach (int place in places)
        {
            sums[place] += value;
        }
    }

    private static double SumAt(double[] values, int[] places)
    {
        double sum = 0;
        foreach (int place in places)
        {
            sum += values[place];
        }

        return sum;
    }

    private static double[] Times(double[][] matrix, double[] vector) =>
        Array.ConvertAll(matrix, row => Dot(row, vector));

    /// <summary>By Gauss and Jordan. The matrix is positive definite, so no rows are exchanged. Libraries add in an
    /// order that depends on the processor.</summary>
    private static double[][] InverseOf(double[][] together, double penalty)
    {
        double[][] matrix = Array.ConvertAll(together, row => row.ToArray());
        for (int k = 0; k < matrix.Length; k++)
        {
            bool isIntercept = k == matrix.Length - 1;
            double pivot = matrix[k][k] + (isIntercept ? 0 : penalty);
            matrix[k][k] = 1;
            matrix[k] = Array.ConvertAll(matrix[k], value => value / pivot);
            foreach (double[] row in matrix.Where(row => row != matrix[k] && row[k] != 0))
            {
                double factor = row[k];
                row[k] = 0;
                AddTo(row, matrix[k], -factor);
            }
        }

        return matrix;
    }

    private double[][] Zeros(int rows) => [.. Enumerable.Range(0, rows).Select(_ => new double[_trait.Count + 1])];

    private double[] SumsOf(double[] series)
    {
        double[] sums = new double[_trait.Count + 1];
        foreach ((int[] task, double value) in _tasks.Zip(series))
        {
            AddAt(sums, task, value);
        }

        return sums;
    }

    /// <summary>The squared errors that a fit would make on each task if it had not seen that one.</summary>
    private double ErrorOf(double[][] fit, double[][] values, double[] leverages) =>
        fit.SelectMany((effects, series) => _tasks.Select(
                (task, i) => (values[series][i] - SumAt(effects, task)) / (1 - leverages[i])))
            .Sum(error => error * error);
}
