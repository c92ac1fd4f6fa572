namespace TaskSwarm.Serving.Teams;

/// <summary>
/// Predicts one number of a model's answer from the description of a task: a prior, plus an effect for each group that
/// the task is in. An effect is the group's mean residual, shrunk towards 0 as if further tasks had shown none.
/// </summary>
internal sealed class Forecast
{
    /// <summary>The number of such tasks where no record says how much groups differ.</summary>
    private const double UsualDoubt = 30;

    /// <summary>The most for each task that is learnt from, so that later awards can still show an effect.</summary>
    private const double MostDoubtPerTask = 5;

    private readonly TaskTraits _traits;
    private readonly double _prior;
    private readonly double[] _effects;

    /// <summary>For each trait the number of those further tasks.</summary>
    private readonly double[] _doubts;

    /// <summary>For each group the tasks behind its effect, real and assumed.</summary>
    private readonly double[] _weights;

    /// <param name="traits">The tasks' groups.</param>
    /// <param name="prior">What is expected without any record.</param>
    /// <param name="rows">The tasks to learn from.</param>
    /// <param name="values">The number for each of them.</param>
    /// <param name="like">The forecast whose shrinking it takes over; null to find it from the values.</param>
    public Forecast(TaskTraits traits, double prior, int[] rows, double[] values, Forecast? like = null)
    {
        _traits = traits;
        _prior = prior;
        _effects = new double[traits.Groups];
        _weights = new double[traits.Groups];
        _doubts = new double[traits.Count];
        Array.Fill(_weights, UsualDoubt);
        double[] residuals = [.. values.Select(value => value - prior)];
        for (int trait = 0; trait < traits.Count; trait++)
        {
            Fit(trait, rows, residuals, like?._doubts[trait]);
        }
    }

    /// <summary>The prediction for tasks in general.</summary>
    public double Mean => _prior + _effects[0];

    public double Of(int row)
    {
        double value = _prior;
        for (int trait = 0; trait < _traits.Count; trait++)
        {
            value += _effects[_traits.GroupOf(trait, row)];
        }

        return value;
    }

    public void Learn(int row, double value)
    {
        double residual = value - Of(row);
        for (int trait = 0; trait < _traits.Count; trait++)
        {
            int group = _traits.GroupOf(trait, row);
            double step = residual / ++_weights[group];
            _effects[group] += step;
            residual -= step;
        }
    }

    /// <summary>Sets the effects of one trait, and takes them out of the residuals.</summary>
    private void Fit(int trait, int[] rows, double[] residuals, double? given)
    {
        (int Group, int Count, double Sum)[] groups =
        [
            .. rows.Index().GroupBy(row => _traits.GroupOf(trait, row.Item))
                .Select(group => (group.Key, group.Count(), group.Sum(row => residuals[row.Index]))),
        ];
        double doubt = trait == 0 ? 1 : given ?? DoubtOf(groups, residuals);
        _doubts[trait] = doubt;
        if (trait == 0)
        {
            _weights[0] = doubt;
        }

        foreach ((int group, int count, double sum) in groups)
        {
            _weights[group] = count + doubt;
            _effects[group] = sum / _weights[group];
        }

        for (int i = 0; i < rows.Length; i++)
        {
            residuals[i] -= _effects[_traits.GroupOf(trait, rows[i])];
        }
    }

    /// <summary>The variance within groups over that between them, by a one-way analysis of variance: the weight that
    /// empirical Bayes gives the prior. Among many models some would find a difference by chance, so it has to exceed
    /// one standard deviation of that.</summary>
    private static double DoubtOf((int Group, int Count, double Sum)[] groups, double[] residuals)
    {
        double count = residuals.Length;
        if (groups.Length < 2 || groups.Length == count)
        {
            return UsualDoubt;
        }

        double explained = groups.Sum(group => group.Sum * group.Sum / group.Count);
        double within = Math.Max(0, residuals.Sum(r => r * r) - explained) / (count - groups.Length);
        double size = count - (groups.Sum(group => (double)group.Count * group.Count) / count);
        double byChance = (groups.Length - 1 + Math.Sqrt(2 * (groups.Length - 1))) * within;
        double between = (explained - byChance) / size;
        double most = MostDoubtPerTask * count;
        return between <= 0 ? most : Math.Clamp(within / between, 1, most);
    }
}
