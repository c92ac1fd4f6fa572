using TaskSwarm.Kernel.Random;
using static System.FormattableString;
using static TaskSwarm.Regret.Written;

namespace TaskSwarm.Regret;

/// <summary>Agents that are alike, and share an entry of the file.</summary>
/// <param name="Index">The number of the group, from 0 to 8. A variant's extra agent is like those of group 0.</param>
/// <param name="Count">The number of agents.</param>
/// <param name="Speed">A factor on the speed of their work or travel.</param>
/// <param name="Latency">Seconds of their own link; null for the usual one.</param>
internal sealed record CrewGroup(int Index, int Count, double Speed, double? Latency)
{
    public bool IsExtra { get; init; }

    /// <summary>The pattern <c>PREFIX0*</c> matches the extra agent too.</summary>
    public string Name(string prefix) => Invariant($"{prefix}{Index}{(IsExtra ? "x" : "")}");
}

/// <summary>What the random scenarios of crews and of the library have in common: the number of agents and tasks, the
/// network, the length of tasks and the load, each over orders of magnitude.</summary>
internal sealed class CrewShape
{
    private const double MaxTaskSeconds = 4 * 3600;
    private const int MaxGroups = 9;
    private const int MinTasks = 8;
    private const double SlowFactor = 0.1;
    private const double DistantLatency = 0.1;

    private readonly RandomStream _order;
    private readonly double _spread;
    private readonly double _timeUnit;

    public CrewShape(int seed, RandomStream random, ScenarioLimits limits)
    {
        Seed = seed;
        Random = random;
        Limits = limits;
        Sort = Workload.Of(seed);
        Harsh = limits.IsHarsh ? HarshTraits.Draw(seed) : default;
        _order = new RandomStream((ulong)seed, "crew", "order");

        int leastGroups = limits.HasTeams || limits.HasSquads ? 3 : 2;
        Agents = random.LogBetween(leastGroups, limits.MaxAgents);
        int least = Math.Clamp(2 * Agents, MinTasks, limits.MaxTasks);
        Tasks = random.LogBetween(least, Math.Clamp(50 * Agents, least, limits.MaxTasks));
        Load = Sort.IsOverload ? random.NextUniform(1.1, 2) : random.NextUniform(0.2, 0.9);
        if (limits.StreamLoad is double load)
        {
            Sort = new Workload(Arrivals.Steady, IsOverload: load > 1, Sort.HasDueTimes, HasFeature: false);
            Tasks = limits.MaxTasks;
            Load = load;
        }

        Network = RandomNetwork.Draw(random);
        Groups = DrawGroups(random.Between(leastGroups, Math.Min(Agents, MaxGroups)));

        double shortest = Math.Max(RoundTrip, limits.MinTaskSeconds);
        double longest = Math.Min(MaxTaskSeconds, limits.MaxSeconds * Math.Min(1, Load) * Agents / Tasks);
        TaskSeconds = random.LogUniform(shortest, Math.Max(shortest, longest));
        _spread = random.Pick(1.0, 2, 3, 10);
        _timeUnit = StableMath.Pow(10, Math.Max(-6, Math.Floor(StableMath.Log10(TaskSeconds)) - 3));
        HasScarceSkill = random.OneIn(3);
    }

    public int Seed { get; }

    public RandomStream Random { get; }

    public ScenarioLimits Limits { get; }

    public Workload Sort { get; }

    public HarshTraits Harsh { get; }

    public int Agents { get; }

    /// <summary>About how many tasks there are.</summary>
    public int Tasks { get; }

    /// <summary>The work that arrives in a time, as a share of what can be done in it.</summary>
    public double Load { get; }

    public RandomNetwork Network { get; }

    /// <summary>The most seconds that one call and its bids take on the usual link.</summary>
    public double RoundTrip => 2 * (Network.Latency + Network.Jitter);

    /// <summary>The same on the longest link, behind which the best agents may be. That is what a bid costs, and a
    /// central rule does not.</summary>
    public double LongestRoundTrip =>
        2 * ((Groups.Max(group => group.Latency) ?? Network.Latency) + Network.Jitter);

    /// <summary>The mean length of a task at speed 1.</summary>
    public double TaskSeconds { get; }

    /// <summary>The agents as drawn. Those of the first group are never far.</summary>
    public IReadOnlyList<CrewGroup> Groups { get; private set; }

    /// <summary>Whether some tasks need a skill that only the first group has.</summary>
    public bool HasScarceSkill { get; }

    public bool IsStatic => Sort.Arrivals == Arrivals.AtTheStart;

    /// <summary>Seconds, to about a thousandth of a task.</summary>
    public double Rounded(double seconds) => Math.Round(Math.Round(seconds / _timeUnit) * _timeUnit, 6);

    /// <summary>A time in a file, to about a thousandth of a task.</summary>
    public string Time(double seconds) => Exact(Rounded(seconds));

    /// <summary>The length of a task at speed 1: log-uniform around <see cref="TaskSeconds"/>, which is its mean.
    /// </summary>
    public double DrawSeconds()
    {
        double mean = _spread > 1 ? (_spread - (1 / _spread)) / (2 * StableMath.Log(_spread)) : 1;
        return Rounded(TaskSeconds * Random.LogUniform(1 / _spread, _spread) / mean);
    }

    /// <summary>The seconds at which some jobs arrive, ascending. A burst has up to half of them.</summary>
    /// <param name="count">The number of jobs, from 4.</param>
    /// <param name="pace">The seconds that the whole crew needs for one more job.</param>
    public double[] DrawTimes(int count, double pace)
    {
        double[] times = new double[count];
        int burst = Sort.Arrivals == Arrivals.Bursts ? Random.LogBetween(2, count / 2) : 1;
        double now = 0;
        for (int first = 0; first < count && !IsStatic;)
        {
            int together = Math.Min(count - first, Random.Between((burst + 1) / 2, burst));
            Array.Fill(times, Rounded(now), first, together);
            first += together;
            now += Math.Max(_timeUnit, Random.NextExponential(together * pace / Load));
        }

        return times;
    }

    /// <summary>The seconds that a job is allowed: one and a half to four times its own, and where all are there from
    /// the start, a share of the time that all take, which is too small under overload.</summary>
    public double DrawAllowed(double own, double all) =>
        (own * Random.NextUniform(1.5, 4)) + (IsStatic ? Random.NextDouble() * all / Load : 0);

    /// <summary>The chance that a task needs the scarce skill. Its holders can just keep up with such tasks, if they
    /// leave most other work alone.</summary>
    /// <param name="capacityOf">The work that a group does in a second.</param>
    public double DrawScarceShare(Func<CrewGroup, double> capacityOf) =>
        HasScarceSkill ? Random.NextUniform(0.3, 0.9) * capacityOf(Groups[0]) / Groups.Sum(capacityOf) : 0;

    /// <summary>Changes the drawn groups where a kind cannot have them as they are.</summary>
    public void ChangeGroups(Func<CrewGroup, CrewGroup> change) => Groups = [.. Groups.Select(change)];

    /// <summary>The groups as the <see cref="Variant"/> lists them.</summary>
    public CrewGroup[] ListedGroups() => Listed([.. Groups, .. ExtraAgent()]);

    /// <summary>Entries in the order of the <see cref="Variant"/>. It takes no numbers from <see cref="Random"/>.
    /// </summary>
    public T[] Listed<T>(IReadOnlyList<T> entries) =>
        Limits.Variant == Variant.Shuffled ? _order.Shuffled(entries) : [.. entries];

    /// <summary>The link of each group that has its own; the extra agent's comes last.</summary>
    public IEnumerable<CrewGroup> FarGroups() => Groups.Concat(ExtraAgent()).Where(group => group.Latency is not null);

    /// <summary>What sort of scenario it is, with those traits of a kind that it has.</summary>
    public string Describe(params (bool Has, string Name)[] traits)
    {
        (bool Has, string Name)[] common =
        [
            (true, Invariant($"{Agents} agents, {Tasks} tasks of {Digits(TaskSeconds)} s")),
            (true, Invariant($"{Digits(TaskSeconds / RoundTrip)} round trips a task, {Sort.Arrivals}")),
            (!IsStatic || Sort.HasDueTimes, Invariant($"load {Load:0.0}")),
            (Groups.Any(group => group.Latency is not null), "unequal links"),
            (Groups.DistinctBy(group => group.Speed).Count() > 1, "unequal speeds"),
        ];
        return string.Join(", ", common.Concat(traits).Where(trait => trait.Has).Select(trait => trait.Name));
    }

    private CrewGroup[] DrawGroups(int groups)
    {
        double[] weights = [.. Enumerable.Range(0, groups).Select(_ => Random.LogUniform(1, 10))];
        int[] counts = [.. weights.Select(_ => 1)];
        for (int agent = groups; agent < Agents; agent++)
        {
            counts[Random.Weighted(weights)]++;
        }

        double speedSpread = Random.Pick(1.0, 1.5, 3);
        bool hasFar = Random.OneIn(3);
        var drawn = new CrewGroup[groups];
        for (int g = 0; g < groups; g++)
        {
            bool isFar = hasFar && g > 0 && (g == groups - 1 || Random.OneIn(4));
            double speed = Digits(Random.LogUniform(1 / speedSpread, speedSpread));
            double? latency = isFar ? Network.DrawFarLatency(Random) : null;
            drawn[g] = new CrewGroup(g, counts[g], speed, latency);
        }

        return drawn;
    }

    private CrewGroup[] ExtraAgent()
    {
        CrewGroup extra = Groups[0] with { Count = 1, IsExtra = true };
        return Limits.Variant switch
        {
            Variant.SlowAgent => [extra with { Speed = Digits(SlowFactor * Groups.Min(group => group.Speed)) }],
            Variant.DistantAgent => [extra with { Latency = Math.Max(DistantLatency, 2 * Network.Latency) }],
            _ => [],
        };
    }
}
