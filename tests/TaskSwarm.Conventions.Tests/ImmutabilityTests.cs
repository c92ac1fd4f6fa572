using Shouldly;
using TaskSwarm.Kernel.Events;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

public sealed class ImmutabilityTests
{
    [Fact]
    public void Messages_and_events_cannot_be_changed() =>
        Source.Deciding.SelectMany(Immutability.Offences).ShouldBeEmpty();

    [Fact]
    public void A_message_that_can_be_changed_is_found() => Immutability.Offences(typeof(Careless)).ShouldBe(
        ["Careless.Items is a List<int>, which can be changed", "Careless.Open can be set"]);

    [Fact]
    public void A_message_that_is_no_record_is_found() =>
        Immutability.Offences(typeof(Plain)).ShouldBe(["Plain is no record"]);

    private sealed record Careless(List<int> Items) : IMessage
    {
        public int Open { get; set; }
    }

    private sealed class Plain : IMessage;
}
