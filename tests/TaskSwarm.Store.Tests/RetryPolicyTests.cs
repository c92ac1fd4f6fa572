using Shouldly;
using TaskSwarm.Store.Databases;
using Xunit;

namespace TaskSwarm.Store.Tests;

public sealed class RetryPolicyTests
{
    [Theory]
    [InlineData(1, 50)]
    [InlineData(2, 100)]
    [InlineData(6, 1600)]
    [InlineData(7, 2000)]
    [InlineData(int.MaxValue, 2000)]
    public void Pauses_double_from_50_ms_up_to_2_s(int failures, double millis) =>
        PauseMillis(DatabaseErrorKind.Transient, failures, elapsedMillis: 0).ShouldBe(millis);

    [Fact]
    public void The_last_attempt_is_made_when_the_patience_ends()
    {
        PauseMillis(DatabaseErrorKind.Transient, 30, elapsedMillis: 59_700).ShouldBe(300);
        PauseMillis(DatabaseErrorKind.Transient, 31, elapsedMillis: 60_000).ShouldBeNull();
    }

    [Fact]
    public void A_permanent_error_or_damage_ends_the_attempts_at_once()
    {
        PauseMillis(DatabaseErrorKind.Permanent, 1, elapsedMillis: 0).ShouldBeNull();
        PauseMillis(DatabaseErrorKind.Corrupt, 1, elapsedMillis: 0).ShouldBeNull();
    }

    [Fact]
    public void A_refused_row_gets_another_attempt_since_an_earlier_one_may_have_written_it() =>
        PauseMillis(DatabaseErrorKind.Refused, 1, elapsedMillis: 0).ShouldBe(50);

    private static double? PauseMillis(DatabaseErrorKind error, int failures, long elapsedMillis) => RetryPolicy
        .PauseAfter(error, failures, TimeSpan.FromMilliseconds(elapsedMillis), TimeSpan.FromSeconds(60))
        ?.TotalMilliseconds;
}
