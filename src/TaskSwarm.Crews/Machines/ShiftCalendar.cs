using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Crews;

/// <summary>
/// The section <c>shifts</c>: when a crew may start work and travel. Work under way at the end of a shift is finished,
/// unless it pauses. Bids, forecasts and workers observe it. A central strategy plans in working time, without the
/// breaks.
/// </summary>
[Section("the shifts")]
internal sealed record ShiftCalendar(
    [Duration("period with which the shifts repeat", Above = "0s", Max = "3650d", Default = "1d")] SimDuration Every,
    [Field("shifts in which work may start, in order", MinItems = 1, MaxItems = 1000)] IReadOnlyList<Shift> Open)
    : ICheckedSection
{
    /// <summary>
    /// The shifts of one period. A daily shift that spans the end of the period, such as a night shift at midnight, is
    /// split in two: the last and the first of the list.
    /// </summary>
    public IReadOnlyList<Shift> Open { get; init; } =
        Every == 24.Hours() && Open.FirstOrDefault(s => s.From < Every && s.From + s.For > Every) is { } cut
            ? [.. Open.Select(s => s == cut ? s with { For = Every - s.From } : s)
                .Append(new(SimDuration.Zero, cut.From + cut.For - Every)).OrderBy(s => s.From)]
            : Open;

    /// <summary>The earliest time at or after <paramref name="at"/> that is in a shift.</summary>
    /// <param name="at">The time from which to search.</param>
    /// <param name="opening">Reference time of the calendar; earlier times are returned unchanged.</param>
    public SimTime FirstFrom(SimTime at, SimTime opening)
    {
        if (at < opening || at == SimTime.Never)
        {
            return at;
        }

        long since = (at - opening).Micros;
        long start = since / Every.Micros * Every.Micros;
        int next = 0;
        while (next < Open.Count && since - start >= Open[next].From.Micros + Open[next].For.Micros)
        {
            next++;
        }

        long from = next == Open.Count ? Every.Micros + Open[0].From.Micros : Open[next].From.Micros;
        return opening + new SimDuration(Math.Max(since, start + from));
    }

    /// <summary>The total time within shifts from the opening until <paramref name="at"/>.</summary>
    public SimDuration LengthUntil(SimTime at, SimTime opening)
    {
        long since = Math.Max(0, (at - opening).Micros);
        (long cycles, long rest) = Math.DivRem(since, Every.Micros);
        long length = 0;
        for (int i = 0; i < Open.Count; i++)
        {
            length += (cycles * Open[i].For.Micros) + Math.Clamp(rest - Open[i].From.Micros, 0, Open[i].For.Micros);
        }

        return new SimDuration(length);
    }

    /// <summary>
    /// The instant at which <paramref name="worked"/> of shift time has passed since the opening: the inverse of
    /// <see cref="LengthUntil"/>. The end of a shift maps to the beginning of the next shift.
    /// </summary>
    public SimTime After(SimDuration worked, SimTime opening)
    {
        long each = Open.Sum(s => s.For.Micros);
        (long cycles, long rest) = Math.DivRem(worked.Micros, each);
        int shift = 0;
        for (; rest >= Open[shift].For.Micros; shift++)
        {
            rest -= Open[shift].For.Micros;
        }

        return opening + (Every * cycles) + new SimDuration(Open[shift].From.Micros + rest);
    }

    /// <summary>The parts of a span of time that lie within shifts.</summary>
    internal IEnumerable<(SimTime From, SimTime Until)> Within(SimTime from, SimTime until, SimTime opening)
    {
        for (SimTime at = FirstFrom(SimTime.Max(from, opening), opening); at < until;)
        {
            long inPeriod = (at - opening).Micros % Every.Micros;
            long left = Open.Select(shift => (shift.From + shift.For).Micros - inPeriod).First(micros => micros > 0);
            yield return (at, SimTime.Min(at + new SimDuration(left), until));
            at = FirstFrom(at + new SimDuration(left), opening);
        }
    }

    /// <inheritdoc/>
    public void Check(SectionProblems problems)
    {
        ArgumentNullException.ThrowIfNull(problems);
        SimDuration last = SimDuration.Zero;
        foreach (Shift shift in Open)
        {
            if (shift.From < last || shift.From + shift.For > Every)
            {
                problems.Add(
                    nameof(Open), Invariant($"a shift from {shift.From} for {shift.For}"),
                    Invariant($"shifts one after another within {Every}"));
                return;
            }

            last = shift.From + shift.For;
        }
    }
}

/// <summary>An interval in which an agent does not work. The agent starts no task that would run into it.</summary>
/// <param name="Agent">The agent's index in the plan.</param>
/// <param name="From">The beginning.</param>
/// <param name="Until">The end.</param>
internal sealed record PlannedAbsence(int Agent, SimTime From, SimTime Until);

/// <summary>An entry of <c>shifts.open</c>.</summary>
[Section("a shift")]
internal sealed record Shift(
    [Instant("start of the shift, from the opening", Max = "3650d")] SimDuration From,
    [Duration("length of the shift", Above = "0s", Max = "3650d")] SimDuration For);
