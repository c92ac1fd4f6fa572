using Shouldly;
using TaskSwarm.Kernel.Time;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Time;

public sealed class SimTimeTests
{
    [Property]
    public void Adding_and_taking_away_a_span_leads_back(int at, int span) =>
        (new SimTime(at) + new SimDuration(span) - new SimDuration(span)).ShouldBe(new SimTime(at));

    [Property]
    public void The_difference_of_two_instants_leads_from_one_to_the_other(int a, int b) =>
        (new SimTime(b) + (new SimTime(a) - new SimTime(b))).ShouldBe(new SimTime(a));

    [Property]
    public void Order_is_the_order_of_microseconds(long a, long b)
    {
        (SimTime x, SimTime y) = (new(a), new(b));
        (SimDuration p, SimDuration q) = (new(a), new(b));
        (x < y, x <= y, x > y, x >= y, x == y).ShouldBe((a < b, a <= b, a > b, a >= b, a == b));
        (p < q, p <= q, p > q, p >= q, p == q).ShouldBe((a < b, a <= b, a > b, a >= b, a == b));
        x.CompareTo(y).ShouldBe(a.CompareTo(b));
        p.CompareTo(q).ShouldBe(a.CompareTo(b));
        SimTime.Min(x, y).Micros.ShouldBe(Math.Min(a, b));
        SimTime.Max(x, y).Micros.ShouldBe(Math.Max(a, b));
    }

    [Fact]
    public void Arithmetic_ends_at_the_longest_span_and_never_wraps()
    {
        SimDuration longest = SimDuration.Longest, shortest = new(-longest.Micros);
        var one = new SimDuration(1);
        (SimTime.Zero + longest + longest).ShouldBe(new SimTime(longest.Micros));
        (new SimTime(long.MinValue) - one).ShouldBe(new SimTime(shortest.Micros));
        (SimTime.Never - new SimTime(-1)).ShouldBe(longest);
        (new SimDuration(long.MaxValue) + one).ShouldBe(longest);
        (new SimDuration(long.MinValue) - one).ShouldBe(shortest);
        (one - new SimDuration(long.MinValue)).ShouldBe(longest);
        (longest * 2).ShouldBe(longest);
        (longest * -2).ShouldBe(shortest);
        SimDuration.FromMillis(long.MaxValue / 10).ShouldBe(longest);
    }

    [Fact]
    public void Adding_to_or_subtracting_from_Never_gives_Never()
    {
        (SimTime.Never + new SimDuration(1)).ShouldBe(SimTime.Never);
        (SimTime.Never - new SimDuration(1)).ShouldBe(SimTime.Never);
        (SimTime.Zero + SimDuration.Longest).ShouldBeLessThan(SimTime.Never);
    }

    [Theory]
    [InlineData(1.5, 1_500_000)]
    [InlineData(0.0000005, 1)]
    [InlineData(0.00000049, 0)]
    [InlineData(-0.0000005, -1)]
    [InlineData(0, 0)]
    public void Seconds_become_the_nearest_microsecond_halves_away_from_zero(double seconds, long micros)
    {
        SimDuration.FromSeconds(seconds).Micros.ShouldBe(micros);
        SimTime.FromSeconds(seconds).Micros.ShouldBe(micros);
    }

    [Theory]
    [InlineData(double.PositiveInfinity, 1)]
    [InlineData(double.NegativeInfinity, -1)]
    [InlineData(1e13, 1)]
    public void Seconds_beyond_all_runs_become_the_longest_span(double seconds, long sign)
    {
        SimDuration.FromSeconds(seconds).ShouldBe(SimDuration.Longest * sign);
        SimDuration.CeilingSeconds(seconds).ShouldBe(SimDuration.Longest * sign);
    }

    [Fact]
    public void Seconds_that_are_no_number_are_refused()
    {
        Should.Throw<ArgumentOutOfRangeException>(() => SimDuration.FromSeconds(double.NaN));
        Should.Throw<ArgumentOutOfRangeException>(() => SimDuration.CeilingSeconds(double.NaN));
    }

    [Fact]
    public void A_ceiling_is_never_shorter_than_what_was_asked()
    {
        SimDuration.CeilingSeconds(0.0000001).Micros.ShouldBe(1);
        SimDuration.CeilingSeconds(2).Micros.ShouldBe(2_000_000);
        SimDuration.CeilingSeconds(-0.0000001).Micros.ShouldBe(0);
    }

    [Fact]
    public void Times_and_durations_are_formatted_as_seconds()
    {
        SimTime.FromSeconds(1.25).ToString().ShouldBe("1.25s");
        SimTime.Never.ToString().ShouldBe("never");
        SimDuration.FromMillis(20).ToString().ShouldBe("0.02s");
    }
}
