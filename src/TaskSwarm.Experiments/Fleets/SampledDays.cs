using TaskSwarm.Kernel.Random;
using TaskSwarm.Scenarios.Fleets;
using static System.FormattableString;

namespace TaskSwarm.Experiments.Fleets;

/// <summary>Where the orders of days come from. Jobs store these by their numbers.</summary>
internal enum DaySource
{
    Arrivals,
    Dates,
    Resampled,
}

/// <summary>What is known of a fleet before it runs.</summary>
/// <param name="Label">Its name for people, such as <c>3 × van</c>.</param>
/// <param name="Vehicles">The number of its vehicles.</param>
/// <param name="HasDailyCosts">Whether any of them has a cost per day.</param>
/// <param name="HasLoadsElsewhere">Whether a load lies at another place than for the first fleet.</param>
/// <param name="MayBreakDown">Whether its vehicles break down at random.</param>
internal sealed record ComparedFleet(
    string Label, int Vehicles, bool HasDailyCosts, bool HasLoadsElsewhere, bool MayBreakDown)
{
    /// <summary>The depot in which all loads lie although some vehicles start elsewhere; else null.</summary>
    public string? OnlyDepotWithLoads { get; init; }

    /// <summary>Clauses on the orders that would be late or unserved even with a vehicle of their own.</summary>
    public IReadOnlyList<string> LimitsOfOrders { get; init; } = [];

    /// <summary>Clauses on the delays for which its plans keep no slack.</summary>
    public IReadOnlyList<string> LimitsOfDays { get; init; } = [];
}

/// <summary>The days of a comparison of fleets. Each has one of its seeds.</summary>
/// <param name="Source">Where their orders come from.</param>
/// <param name="Dates">The dates, which the days take in turn; empty for other sources.</param>
/// <param name="Level">The share of all orders that must be on time.</param>
/// <param name="Notes">How the days are made, and what their intervals do not cover.</param>
internal sealed record SampledDays(
    DaySource Source, IReadOnlyList<string> Dates, double Level, IReadOnlyList<string> Notes)
{
    public const string Orders = "requests.total";
    public const string Served = "requests.served";
    public const string OnTime = "requests.on.time";
    public const string Cost = "cost.total";
    public const string DailyCost = "cost.daily";
    public const string CostOfUnserved = "cost.unserved";
    public const string Used = "vehicles.used";

    /// <summary>What is kept of each run, beside the metrics that are asked for.</summary>
    public static IReadOnlyList<string> Metrics => [Orders, Served, OnTime, Cost, DailyCost, Used, "distance.km"];

    /// <summary>The fleet of each column.</summary>
    public IReadOnlyList<ComparedFleet> Fleets { get; init; } = [];

    /// <summary>The files that were read with assumptions.</summary>
    public IReadOnlyList<string> AssumedFiles { get; init; } = [];

    /// <summary>The sections in which the columns' settings make the days differ.</summary>
    public IReadOnlyList<string> Unequal { get; init; } = [];

    /// <inheritdoc cref="OrderCalendar.Morning"/>
    public TimeSpan? Morning { get; init; }

    /// <inheritdoc cref="OrderCalendar.OrdersAfterTheirNight"/>
    public int OrdersAfterTheirNight { get; init; }

    /// <summary>The <see cref="DatedScenario.Orders"/> of each scenario; none where its text has them.</summary>
    public IReadOnlyList<IReadOnlyList<string[]>> DatedOrders { get; init; } = [];

    /// <summary>Some of the dates, in order. They are drawn, since every fifth one might be a Monday.</summary>
    public static string[] Choose(IReadOnlyList<string> dates, int count, ulong seed) =>
        [.. new RandomStream(seed, "dates", "sample").Shuffled(dates).Take(count).Order(StringComparer.Ordinal)];

    public static string[] SettingsOf(ulong seed) =>
        [Invariant($"sampleDay={seed}"), Invariant($"variation.day={seed}")];

    /// <summary>The settings that make a scenario the day with an index.</summary>
    public string[] SettingsOf(int day, ulong seed) => DateOf(day) is string date
        ? [$"date={OrderDates.ValueOf(date, Morning)}", .. SettingsOf(seed)]
        : SettingsOf(seed);

    /// <summary>The settings that give a scenario the orders of a day, by their indices.</summary>
    public string[] OrdersOf(int scenario, int day) =>
        DatedOrders.ElementAtOrDefault(scenario) is [_, ..] byDate ? byDate[day % Dates.Count] : [];

    public string? DateOf(int day) => Dates.Count == 0 ? null : Dates[day % Dates.Count];

    /// <summary>Groups days into independent observations: the days of one date are one.</summary>
    public int[][] Observations(IEnumerable<int> days) =>
        [.. days.GroupBy(day => Dates.Count == 0 ? day : day % Dates.Count).Select(same => same.ToArray())];
}
