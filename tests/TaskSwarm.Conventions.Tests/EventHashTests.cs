using System.Reflection;
using Shouldly;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

/// <summary>Equal digests must mean equal runs, so every property of an event that agents emit must change
/// the hash.</summary>
public sealed class EventHashTests
{
    public static TheoryData<Type> Events() =>
        [.. Source.Implementations(typeof(DomainEvent), [.. Source.Deciding]).Where(t => t != typeof(FormerEvent))];

    [Theory]
    [MemberData(nameof(Events))]
    public void Every_property_of_an_event_changes_its_hash(Type type)
    {
        var whole = (DomainEvent)Sample.Of(type);
        foreach (object variant in Sample.Variants(type))
        {
            Hash((DomainEvent)variant).ShouldNotBe(Hash(whole), $"{whole} and {variant} have one hash");
        }
    }

    [Theory]
    [MemberData(nameof(Events))]
    public void Every_property_of_an_event_is_one_that_the_test_can_vary(Type type) => type
        .GetProperties(BindingFlags.Public | BindingFlags.Instance)
        .Where(p => p.SetMethod is not null)
        .Select(p => p.Name)
        .ShouldBe(Sample.Constructor(type).GetParameters().Select(p => p.Name!), ignoreOrder: true);

    [Fact]
    public void Every_reason_has_words_and_another_hash_than_the_rest_of_its_family()
    {
        ReasonData[] reasons =
            [.. Source.Implementations(typeof(ReasonData), [.. Source.Deciding]).Select(Sample.Of).Cast<ReasonData>()];

        reasons.Length.ShouldBeGreaterThan(200);
        reasons.ShouldAllBe(reason => reason.Text != "");
        foreach (IGrouping<Type?, ReasonData> family in reasons.GroupBy(reason => reason.GetType().BaseType))
        {
            family.Select(reason => Hash(new TaskFailed(new TaskId(0), reason))).ShouldBeUnique();
        }
    }

    private static ulong Hash(DomainEvent domainEvent) => EventHash.Fold(1, SimTime.Zero, domainEvent);
}
