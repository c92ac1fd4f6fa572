using Shouldly;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

/// <summary>
/// Programs that use what the manual and the samples show compile against every later version: what
/// <c>tests/Released/RELEASE/api</c> lists of the <see cref="TaughtApi"/> stays, and nothing more is demanded of a
/// program. Additions are free.
/// </summary>
/// <remarks>
/// <para>A new member of an interface or an abstract class needs a default implementation, a new property of a record a
/// default value instead of a place in its constructor. A change that users gain from needs its step in the changelog,
/// and its line in <c>tests/Released/changed-api.txt</c>.</para>
/// <para>A release adds its lists with the environment variable TASKSWARM_RELEASE, such as
/// <c>TASKSWARM_RELEASE=0.3.0 dotnet test -c Release tests/TaskSwarm.Conventions.Tests</c>. Existing lists are never
/// overwritten, and hold as long as they are there.</para>
/// </remarks>
public sealed class PublicApiTests
{
    [Fact]
    public void What_a_release_offers_to_programs_is_still_there()
    {
        var now = Source.Packaged.ToDictionary(a => a.GetName().Name!, ApiSurface.Of);
        foreach ((string assembly, SortedDictionary<string, SortedSet<string>> api) in now)
        {
            Release.New?.Write(assembly, api);
        }

        HashSet<string> taught = [.. TaughtApi.Types().Select(ApiText.Of)];
        bool IsPromised(string assembly, string type) => taught.Contains(type)
            || (TaughtApi.IsNamed(type.Split('<')[0].Split('.')[^1])
                && now.GetValueOrDefault(assembly)?.ContainsKey(type) != true);
        Release.All.ShouldNotBeEmpty();
        IEnumerable<string> breaks =
            from release in Release.All
            from assembly in release.Assemblies
            from type in release.Api(assembly)
            where IsPromised(assembly, type.Key)
            let today = now.GetValueOrDefault(assembly)?.GetValueOrDefault(type.Key)
            from problem in ApiSurface.Breaks(type.Key, type.Value, today)
            select problem;
        string[] changed = File.ReadAllLines(Source.At("tests", "Released", "changed-api.txt"));
        string.Join('\n', breaks.Except(changed)).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(nameof(Before.Renamed), "static int Count()")]
    [InlineData(nameof(Before.OtherParameter), "static int Twice(int number)")]
    [InlineData(nameof(Before.OtherParameterName), "static int Twice(int number)")]
    [InlineData(nameof(Before.OtherDefault), "static int Twice(int number) with number = 1")]
    [InlineData(nameof(Before.OtherReturn), "static int Count()")]
    [InlineData(nameof(Before.OtherTuple), "static (int First, int Last) Ends()")]
    [InlineData(nameof(Before.OtherConstant), "const int Limit = 3")]
    [InlineData(nameof(Before.NoConstant), "const int Limit = 3")]
    [InlineData(nameof(Before.OtherValue), "Second = 1")]
    [InlineData(nameof(Before.NoSetter), "int Count { set; }")]
    [InlineData(nameof(Before.NoRecord), "is record class")]
    [InlineData(nameof(Before.NoInterface), "is a System.IDisposable")]
    [InlineData(nameof(Before.NoVirtual), "can override int Count")]
    [InlineData(nameof(Before.Sealed), "can be a base")]
    [InlineData(nameof(Before.Required), "must set string Name")]
    [InlineData(nameof(Before.Abstract), "must implement int Count()")]
    [InlineData(nameof(Before.IInterface), "must implement int Count()")]
    [InlineData(nameof(Before.Withdrawn), "static int Count()")]
    public void A_change_that_breaks_programs_is_found(string type, string fact) =>
        Breaks(type).ShouldContain(problem => problem.StartsWith($"{type}: \"{fact}\" is ", StringComparison.Ordinal));

    [Fact]
    public void Each_breaking_change_is_reported_once_with_advice() =>
        Breaks(nameof(Before.Renamed)).Concat(Breaks(nameof(Before.Required)))
            .ShouldBe(
            [
                "Renamed: \"static int Count()\" is gone or changed",
                "Required: \"must set string Name\" is new, and programs do not: give it a default",
            ]);

    [Fact]
    public void A_type_that_is_gone_is_found() =>
        ApiSurface.Breaks("Bid", new HashSet<string> { "is class" }, now: null)
            .ShouldBe(["Bid is gone"]);

    [Theory]
    [InlineData(nameof(Before.More))]
    [InlineData(nameof(Before.IMore))]
    [InlineData(nameof(Before.MoreValues))]
    [InlineData(nameof(Before.MovedToBase))]
    [InlineData(nameof(Before.Obsolete))]
    public void An_addition_is_accepted(string type) => Breaks(type).ShouldBeEmpty();

    private static IEnumerable<string> Breaks(string type) => ApiSurface.Breaks(
        type, ApiSurface.Of(typeof(Before).GetNestedType(type)!), ApiSurface.Of(typeof(After).GetNestedType(type)!));
}
