using FsCheck;
using FsCheck.Fluent;
using Microsoft.FSharp.Core;

namespace TaskSwarm.Tests;

/// <summary>Checks invariants on random cases, whose seed and number <see cref="LawSeeds"/> can change.</summary>
internal static class LawCases
{
    private static FSharpOption<Replay> Start => new Replay(new Rnd(PropertyAttribute.Seed, 1), null);

    /// <summary>The number of cases, given that of the full <see cref="TestExtent"/>. The usual sample is a sixth.
    /// </summary>
    public static int Or(int all) => LawSeeds.Count ?? TestExtent.Of((int)Math.Ceiling(all / 6.0), all);

    /// <summary>Consecutive seeds, given the law's own first seed and their number at the full extent.</summary>
    public static IEnumerable<int> Seeds(int first, int all) => LawSeeds.From(first, Or(all));

    /// <summary>Checks an invariant for random seeds; prints the seed that violates it.</summary>
    public static void ForSeeds(int all, Action<int> law) => For(Gen.Choose(0, 100_000_000), all, law);

    /// <summary>Checks an invariant for random cases; prints the case that violates it.</summary>
    public static void For<T>(Gen<T> cases, int all, Action<T> law) => Prop.ForAll(cases.ToArbitrary(), law)
        .Check(Config.QuickThrowOnFailure.WithMaxTest(Or(all)).WithReplay(Start));
}

/// <summary>A property whose cases are whole runs: few are tried unless <c>TASKSWARM_CASES</c> sets more.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class LawAttribute : PropertyAttribute
{
    /// <summary>Sets the number of cases.</summary>
    /// <param name="all">Their number at the full <see cref="TestExtent"/>.</param>
    public LawAttribute(int all) => MaxTest = LawCases.Or(all);
}
