using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Crews.Passes;

/// <summary>A priority rule. A task's path is that to the end of all its successors.</summary>
internal enum CallOrder
{
    DueTime,
    ShortestPath,
    LongestPath,
    Release,
}

/// <summary>Draws what passes try: an auction of all tasks in the order of a priority rule, or of a few that start at
/// about the same time in a good pass (ruin and recreate; Schrimpf et al. 2000).</summary>
internal readonly struct PassPlans(PassTasks tasks, RandomStream random)
{
    /// <summary>The most tasks that are auctioned again together.</summary>
    private const int MaxTogether = 30;

    /// <summary>The most mean durations by which chance shifts a task in the order.</summary>
    private const double MaxShift = 3;

    /// <summary>The range of a rent that is not 0.</summary>
    private const double LeastRent = 0.15, MostRent = 8;

    /// <summary>So often the first task of those together may not stay with its holder, and so often it is called
    /// anywhere in the order.</summary>
    private const double BarredShare = 0.3, AnywhereShare = 0.3;

    private static readonly (int, int) NoneBarred = (-1, -1);

    private CrewObjective Objective => tasks.Table.Objective;

    /// <summary>Untimed tasks still need different keys.</summary>
    private double MeanSeconds => Math.Max(Objective.MeanSeconds, 1e-6);

    public PassPlan Present()
    {
        double[] keys = new double[tasks.Count];
        var holdings = new PassAward?[tasks.Count];
        for (int task = 0; task < keys.Length; task++)
        {
            holdings[task] = new PassAward([.. tasks[task].Holders.Select(tasks[task].IndexOf)]);
        }

        return new PassPlan(tasks.InOrderOf(keys), holdings, Haste: 1, Rent: 0, NoneBarred);
    }

    /// <summary>The priority rules that suit the objective, the best first.</summary>
    public CallOrder[] Rules => (tasks.Weights.Tardiness > 0, tasks.Weights.Response > 0) switch
    {
        (true, true) => [CallOrder.DueTime, CallOrder.ShortestPath, CallOrder.LongestPath, CallOrder.Release],
        (true, false) => [CallOrder.DueTime, CallOrder.LongestPath, CallOrder.Release],
        (false, true) => [CallOrder.ShortestPath, CallOrder.LongestPath, CallOrder.Release],
        (false, false) => [CallOrder.LongestPath, CallOrder.Release],
    };

    /// <param name="drawn">How many such passes came before. The first follow their rules exactly.</param>
    public PassPlan OfAllTasks(int drawn)
    {
        CallOrder[] rules = Rules;
        bool isExact = drawn < rules.Length;
        double shift = isExact ? 0 : random.NextDouble() * MeanSeconds;
        CallOrder rule = rules[isExact || random.NextInt(2) == 0 ? drawn % rules.Length : 0];
        double[] keys = new double[tasks.Count];
        for (int task = 0; task < keys.Length; task++)
        {
            keys[task] = KeyOf(tasks[task].Number, rule) + (shift * Noise());
        }

        PutOldestFirst(keys, static _ => 0);
        (double haste, double rent) = isExact ? (1, 0) : (Haste(), Rent());
        return new PassPlan(tasks.InOrderOf(keys), new PassAward?[tasks.Count], haste, rent, NoneBarred);
    }

    /// <summary>A finished pass with the equal tasks of each queue in the order of their arrival; null if they are.
    /// </summary>
    public PassPlan? InOrderOfArrival(Pass pass)
    {
        double[] starts = StartsOf(pass);
        double[] keys = [.. starts];
        PutOldestFirst(keys, pass.LeaderOf);
        return keys.SequenceEqual(starts)
            ? null
            : pass.Plan with { Order = tasks.InOrderOf(keys), Holdings = [.. pass.Plan.Holdings] };
    }

    /// <summary>Auctions some tasks of a finished pass again; the others stay with their holders.</summary>
    public PassPlan Varying(Pass pass)
    {
        double[] keys = StartsOf(pass);
        var holdings = (PassAward?[])pass.Plan.Holdings.Clone();
        int first = random.NextInt(tasks.Count);
        int together = (int)LogUniform(1, Math.Min(tasks.Count, MaxTogether) + 1);
        double shift = random.NextDouble() * MaxShift * MeanSeconds;
        double around = random.NextDouble() < AnywhereShare ? keys[random.NextInt(keys.Length)] : keys[first];
        keys[first] = around;
        foreach (int task in Nearest(keys, first, together))
        {
            holdings[task] = null;
            keys[task] += shift * Noise();
        }

        PutOldestFirst(keys, pass.LeaderOf);
        int[] team = pass.Plan.Holdings[first]!.Team;
        bool isBarred = team.Length > 0 && random.NextDouble() < BarredShare
            && (tasks[first].Candidates.Length > 1 || !tasks[first].MustStay);
        (double haste, double rent) = random.NextInt(2) == 0 ? (pass.Plan.Haste, pass.Plan.Rent) : (Haste(), Rent());
        return new PassPlan(
            tasks.InOrderOf(keys), holdings, haste, rent,
            isBarred ? (first, team[random.NextInt(team.Length)]) : NoneBarred);
    }

    /// <summary>A task, and others with the nearest keys.</summary>
    private static ReadOnlySpan<int> Nearest(double[] keys, int task, int count)
    {
        double[] distances = new double[keys.Length];
        int[] nearest = new int[keys.Length];
        for (int other = 0; other < keys.Length; other++)
        {
            (distances[other], nearest[other]) = (other == task ? -1 : Math.Abs(keys[other] - keys[task]), other);
        }

        Array.Sort(distances, nearest);
        return nearest.AsSpan(0, count);
    }

    /// <summary>Deals out the keys of equal tasks in one queue by their arrival, since chance could otherwise let the
    /// same task be overtaken again and again.</summary>
    private void PutOldestFirst(double[] keys, Func<int, int> queueOf)
    {
        foreach (IEnumerable<int> equal in tasks.Equal.SelectMany(group => group.GroupBy(queueOf)))
        {
            double[] sorted = [.. equal.Select(task => keys[task]).Order()];
            foreach ((int task, double key) in equal.Zip(sorted))
            {
                keys[task] = key;
            }
        }
    }

    /// <summary>In seconds. A task that is left out gets the start of any other.</summary>
    private double[] StartsOf(Pass pass)
    {
        double[] starts = new double[tasks.Count];
        for (int task = 0; task < starts.Length; task++)
        {
            int timed = pass.IsPlaced(task) ? task : random.NextInt(starts.Length);
            starts[task] = (pass.IsPlaced(timed) ? pass.StartOf(timed) : tasks.Schedule.HandedOver).Seconds;
        }

        return starts;
    }

    /// <summary>In seconds. Priorities come before any rule.</summary>
    private double KeyOf(int task, CallOrder rule)
    {
        const double SecondsOfPriority = 1e9, NeverDue = 1e8;
        double rank = Objective.RankOf(task);
        double key = rule switch
        {
            CallOrder.LongestPath => -rank,
            CallOrder.Release => tasks.Table.EarliestOf(task).Seconds,
            CallOrder.DueTime => Math.Min(Objective.DueOf(task), NeverDue + rank),
            _ => rank,
        };
        return key - (SecondsOfPriority * Objective.PriorityOf(task));
    }

    /// <summary>From -1 to 1, mostly near 0.</summary>
    private double Noise() => random.NextDouble() + random.NextDouble() - 1;

    private double LogUniform(double least, double most) => least * StableMath.Pow(most / least, random.NextDouble());

    private double Rent() => random.NextInt(3) == 0 ? 0 : LogUniform(LeastRent, MostRent);

    /// <summary>Only one task ends last, so against costs, the others' ends should weigh less.</summary>
    private double Haste() =>
        tasks.Weights is { Cost: 0, Distance: 0, Worth: 0 } ? 1 : LogUniform(1.0 / tasks.Count, 1);
}
