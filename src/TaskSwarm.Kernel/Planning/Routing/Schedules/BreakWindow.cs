using System.Runtime.CompilerServices;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>The rule of a <see cref="DriverBreak"/>: it begins within its window, at a stop or in the depot, and the
/// driver waits for the window if need be. Evaluator, segments and slack all take it from here.</summary>
internal readonly record struct BreakWindow(Instant Ready, Instant Due, Duration Takes)
{
    public static BreakWindow Of(DriverBreak rest) =>
        new(new Instant(rest.Window.Ready), new Instant(rest.Window.Due), new Duration(rest.DurationMicros));

    /// <summary>Whether it stands for a break that overlaps a turnaround, and so may take no time of its own.</summary>
    public bool Overlaps { get; private init; }

    /// <summary>Its earliest end in the depot, before the first tour.</summary>
    public Instant EndBeforeShift => EndFrom(default);

    /// <summary>When a driver who is free from a time on begins it, even if that is too late.</summary>
    public Instant BeginFrom(Instant free) => Instant.Max(free, Ready);

    /// <summary>When a driver who is free from a time on has had it; never, if that is too late.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Instant EndFrom(Instant free) => BeginFrom(free) <= Due ? BeginFrom(free) + Takes : Instant.Never;

    /// <summary>By when a driver must be free to have had it by a time; too early, if that cannot be.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Instant LatestBeginFor(Instant end) =>
        end - Takes < Ready ? Instant.TooEarly : Instant.Min(end - Takes, Due);

    /// <summary>A break that may begin with the arrival in the depot, as it appears from the end of the turnaround.
    /// </summary>
    public BreakWindow During(Duration turnaround)
    {
        var beyond = Duration.Max(Duration.Zero, Takes - turnaround);
        return new BreakWindow(Ready + (Takes - beyond), Due + turnaround, beyond) { Overlaps = Takes > Duration.Zero };
    }

    /// <summary>This break and a later one that can follow it, as one break that includes the wait between them.
    /// </summary>
    public BreakWindow Then(BreakWindow next)
    {
        var due = Instant.Min(Due, next.Due - Takes);
        var ready = Instant.Min(Instant.Max(Ready, next.Ready - Takes), due);
        return new BreakWindow(ready, due, next.EndFrom(ready + Takes) - ready) { Overlaps = Overlaps };
    }

    /// <summary>By when the last tour must end if the break is to follow it.</summary>
    /// <param name="shiftEnd">The end of the shift.</param>
    /// <param name="isInShift">Whether it must then end within the shift; see
    /// <see cref="DutyRules.TakesAllBreaks"/>.</param>
    public Instant LatestReturn(Instant shiftEnd, bool isInShift) => isInShift ? LatestBeginFor(shiftEnd) : Due;
}
