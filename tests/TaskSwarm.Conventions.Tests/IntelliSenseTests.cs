using Shouldly;
using TaskSwarm.Kernel.Agents;
using Xunit;
using Xunit.Abstractions;

namespace TaskSwarm.Conventions.Tests;

/// <summary>Editors offer the <see cref="TaughtApi"/>. Other types are public only because other projects need them,
/// and are marked <c>[EditorBrowsable(EditorBrowsableState.Never)]</c>.</summary>
public sealed class IntelliSenseTests(ITestOutputHelper output)
{
    private static readonly HashSet<Type> Taught = TaughtApi.Types();

    [Fact]
    public void A_public_type_that_users_are_not_taught_is_hidden()
    {
        foreach (IGrouping<string?, Type> types in TaughtApi.Public.GroupBy(type => type.Assembly.GetName().Name))
        {
            output.WriteLine($"{types.Key}: {types.Count(type => !TaughtApi.IsHidden(type))} of {types.Count()} shown");
        }

        TaughtApi.Public.Except(Taught).Where(type => !type.IsNested && !TaughtApi.IsHidden(type))
            .Select(type => $"hide {type.FullName}")
            .ShouldBeEmpty("Make it internal, name it in the manual, or mark it with EditorBrowsableState.Never.");
    }

    [Fact]
    public void A_type_that_neither_users_nor_other_projects_need_is_internal() => string.Join(
        ' ', TaughtApi.Public.Except(SharedApi.Types()).Where(type => !type.IsNested).Select(type => type.FullName))
        .ShouldBeEmpty();

    [Fact]
    public void A_type_that_users_are_taught_is_shown() => Taught.Where(TaughtApi.IsHidden)
        .Select(type => $"show {type.FullName}").ShouldBeEmpty("Remove its attribute EditorBrowsable.");

    [Fact]
    public void A_member_that_the_manual_or_a_sample_names_is_shown() => Taught.Where(type => !TaughtApi.IsHidden(type))
        .SelectMany(TaughtApi.MembersOf).Where(TaughtApi.IsHidden)
        .Where(member => TaughtApi.Names.Contains(member.Name))
        .Select(member => $"{member.DeclaringType}.{member.Name}").ShouldBeEmpty();

    [Fact]
    public void An_agent_is_not_offered_the_loads_of_vehicles() =>
        TaughtApi.IsHidden(typeof(AgentContext).GetMethod(nameof(AgentContext.TakeLoad))!).ShouldBeTrue();
}
