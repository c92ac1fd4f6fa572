namespace TaskSwarm.Tests.AllKinds.Referee;

/// <summary>The random days of the fuzzing program, which tests repeat by the number of the trial.</summary>
internal static class RandomDays
{
    /// <summary>Trials with vehicles and orders.</summary>
    public const string Fleets = "fleets";

    /// <summary>Trials with workers, processing units or machines.</summary>
    public const string Crews = "crews";

    private static readonly string[] CrewKinds = ["workflow", "assignment", "manufacturing"];

    /// <summary>The day of a trial, under any strategy that its kind supports.</summary>
    public static RandomDay Of(string trial, Random random)
    {
        string kind = trial == Fleets ? "logistics" : CrewKinds[random.Next(CrewKinds.Length)];
        string[] strategies = [.. Shipped.StrategiesOf(Shipped.Kind(kind))];
        return Of(kind, random.Next(1_000_000), strategies[random.Next(strategies.Length)]);
    }

    /// <summary>The day of a seed.</summary>
    public static RandomDay Of(string kind, int seed, string strategy) =>
        kind == "logistics" ? FleetDay.Random(seed, strategy) : CrewDay.Random(kind, seed, strategy);
}
