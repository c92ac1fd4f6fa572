using System.Diagnostics;
using Shouldly;
using Xunit;

namespace TaskSwarm.Actors.Tests;

public sealed class ParallelismTunerTests
{
    private static readonly long Microsecond = Stopwatch.Frequency / 1_000_000;

    [Theory]
    [InlineData(60, true)]
    [InlineData(150, false)]
    public void Many_short_events_are_shared_if_that_is_measured_to_be_faster(int shared, bool expected)
    {
        var decision = new ParallelismTuner();
        int windowsShared = Execute(decision, 2000, events: 1000, alone: 100, shared);
        decision.IsShared.ShouldBe(expected);
        (expected ? 2000 - windowsShared : windowsShared).ShouldBeInRange(4, 200);
    }

    [Fact]
    public void The_choice_to_share_work_among_threads_is_measured_again_later()
    {
        var decision = new ParallelismTuner();
        Execute(decision, 1000, events: 1000, alone: 100, shared: 150);
        Execute(decision, 20_000, events: 1000, alone: 100, shared: 50);
        decision.IsShared.ShouldBeTrue();
    }

    [Fact]
    public void Windows_of_few_short_events_are_not_even_tried()
    {
        var decision = new ParallelismTuner();
        Execute(decision, 2000, events: 10, alone: 20, shared: 10).ShouldBe(0);
    }

    [Fact]
    public void Each_thread_has_four_regions_while_events_are_long_and_one_for_short_events()
    {
        var decision = new ParallelismTuner();
        decision.RegionsFor(workers: 2, present: 1).ShouldBe(1);

        Execute(decision, 2000, events: 1000, alone: 100, shared: 60);
        decision.RegionsFor(workers: 2, present: 1).ShouldBe(2);

        decision = new ParallelismTuner();
        decision.Add(10, 400_000 * Microsecond);
        decision.RegionsFor(workers: 2, present: 1).ShouldBe(8);
    }

    [Fact]
    public void Long_events_are_shared_from_the_next_window_on()
    {
        var decision = new ParallelismTuner();
        Execute(decision, 1000, events: 10, alone: 20, shared: 20);
        decision.Add(10, 400_000 * Microsecond);
        decision.IsShared.ShouldBeTrue();
    }

    [Fact]
    public void Short_windows_of_some_dozen_bids_are_shared_from_their_beginning()
    {
        var decision = new ParallelismTuner();
        Execute(decision, 1000, events: 60, alone: 600, shared: 400);
        decision.SharesAtOnce(events: 60).ShouldBeTrue();
        decision.SharesAtOnce(events: 1).ShouldBeFalse();
    }

    /// <returns>Number of windows that were shared.</returns>
    private static int Execute(ParallelismTuner decision, int windows, int events, int alone, int shared)
    {
        int count = 0;
        for (int i = 0; i < windows; i++)
        {
            count += decision.IsShared ? 1 : 0;
            decision.Add(events, (decision.IsShared ? shared : alone) * Microsecond);
        }

        return count;
    }
}
