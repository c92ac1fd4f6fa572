using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Plans;

/// <summary>Infers from a route sheet when a driver took the breaks that have time windows. Each break counts once: at
/// the actual times of its row, or else in the first long enough gap between two stops, wherever its row stands, unless
/// the sheet says otherwise. Times are microseconds.</summary>
internal sealed class PastBreakDetector(VehicleSpec van, PastActionRecorder past, PlanWarnings warnings)
{
    /// <summary>The share of a break's length by which a gap may be too short and still count as the break, since the
    /// driver may have driven faster than planned.</summary>
    private const double MissingShare = 0.2;

    /// <summary>The rows of breaks that the driver has not taken yet.</summary>
    private readonly List<PlanRow> _open = [];

    /// <summary>For each break, the row (of any tour) that states whether the driver has taken it.</summary>
    private readonly Dictionary<DriverBreak, PlanRow> _stated = [];

    public IReadOnlyList<PlanRow> Open => _open;

    /// <summary>Assigns each break row that is marked as done or not done to the nearest of the driver's breaks. Rows
    /// without times get the breaks in order.</summary>
    public void NoteStated(IEnumerable<PlanRow> others)
    {
        IEnumerable<PlanRow> rows = others.Where(row => row.What == "break" && (row.IsDone == true || row.IsDenied));
        foreach (PlanRow row in rows.OrderBy(row => row.IsDenied))
        {
            if (NearestTo(row, (van.Duty?.Breaks ?? []).Except(_stated.Keys)) is { } rest && !IsOther(row, rest))
            {
                _stated[rest] = row;
            }
        }
    }

    /// <summary>Marks breaks as taken that the driver has had although no time was recorded.</summary>
    public void CountUnlisted() => past.CountUnlistedBreaks(rest => _stated.GetValueOrDefault(rest)?.IsDone);

    public void Expect(IEnumerable<PlanRow> rows) => _open.AddRange(rows);

    /// <summary>The end time of a row's break. A break that has begun but has no end time lasts as long as planned.
    /// </summary>
    public long? EndOf(PlanRow row) => row is { IsDone: true, Departure: null }
        ? row.Arrival + (NearestTo(row, past.OpenBreaks())?.DurationMicros ?? van.Duty?.BreakAfter?.Takes)
        : row.Departure;

    /// <summary>Records a break, and warns if it began outside its window. <paramref name="row"/> is the break's row,
    /// or the row of the stop after it.</summary>
    public void Record(PlanRow row, long begin, long end)
    {
        _open.Remove(row);
        if (past.Rest(begin, end)?.Window is not var (opens, closes) || row.IsDone != true)
        {
            return;
        }

        if (Math.Max(opens - begin, begin - closes) / PlannedTimes.Minute is > 0 and long minutes)
        {
            string side = begin < opens ? "before" : "after";
            warnings.Add(row, Invariant($"{van.Name} began a break {minutes} min {side} its window"));
        }
    }

    /// <summary>Warns of each break that was not taken within its window. The warning points to the break's row if
    /// there is one, else to <paramref name="row"/>.</summary>
    public void WarnOfMissed(PlanRow row)
    {
        foreach (DriverBreak rest in past.OpenBreaks().Where(rest => rest.Window.Due < past.State.Time))
        {
            string missed = Invariant($"a break of {rest.DurationMicros / PlannedTimes.Minute} min");
            string reason = _stated.ContainsKey(rest)
                ? $"{van.Name} has not had"
                : $"the times of {van.Name} leave no room for";
            warnings.Add(_stated.GetValueOrDefault(rest, row), $"{reason} {missed}; it is taken next");
        }
    }

    /// <summary>Records a break if there was time for one on the way to a stop.</summary>
    /// <param name="stop">The stop's row.</param>
    /// <param name="place">The stop's place.</param>
    /// <param name="arrival">The arrival there.</param>
    /// <param name="left">The departure from the previous stop.</param>
    public bool TryRecordBefore(PlanRow stop, Vec3 place, long arrival, long left)
    {
        foreach (DriverBreak rest in past.OpenBreaks())
        {
            PlanRow? row = _open.Find(own => NearestTo(own, van.Duty!.Breaks!) == rest);
            bool isDue = row?.Rank < stop.Rank;
            long length = rest.DurationMicros;
            long drive = isDue ? past.MicrosTo(place) : MicrosInTraffic(place, left);
            long latest = arrival - drive - length - past.DelayWithin(past.State.Time, arrival);
            long wanted = Math.Max(left, isDue ? row!.Arrival ?? 0 : rest.Window.Ready);
            long begin = Math.Max(past.State.Time, Math.Min(latest, wanted));

            // A gap well before the break's window is more likely a delay or, in planned times, a wait.
            long earliest = rest.Window.Ready - (isDue ? PastActionRecorder.BreakTolerance : 0);
            bool fits = begin >= earliest && begin - latest <= MissingShare * length;

            // A break that is marked as done without a time can lie only directly before the stop that follows its row.
            bool isStatedOtherwise = _stated.TryGetValue(rest, out PlanRow? stated)
                && (stated.IsDenied || stated.Arrival is not null || stated.Rank + 1 != stop.Rank);
            if (!fits || isStatedOtherwise || (!isDue && stop.IsDone != true))
            {
                continue;
            }

            if (!isDue)
            {
                warnings.Add(
                    stop, $"{van.Name} is taken to have had its break in the gap before this stop; if that was a "
                        + "delay, add a row with delay under what, and its actual times");
            }

            _open.RemoveAll(own => own == row);
            Record(stop, begin, Math.Min(arrival, begin + length));
            return true;
        }

        return false;
    }

    /// <summary>Whether a row is not the given break: far from the break's window, it may be a short pause or the break
    /// of a <see cref="BreakRule"/>.</summary>
    private bool IsOther(PlanRow row, DriverBreak rest)
    {
        bool isEarly = row.Arrival < rest.Window.Ready - PastActionRecorder.BreakTolerance;
        bool isLate = row.Arrival > rest.Window.Due + PastActionRecorder.BreakTolerance;
        bool isShort = row.Departure - row.Arrival < rest.DurationMicros - PastActionRecorder.PauseTolerance;
        return ((isEarly || isLate) && isShort) || (isEarly && van.Duty!.BreakAfter is not null);
    }

    /// <summary>The driving time to a place including the scenario's jams, so that time lost in a jam is not mistaken
    /// for a break.</summary>
    private long MicrosInTraffic(Vec3 place, long left)
    {
        long departure = Math.Max(left, past.State.Time);
        return past.ArrivalAt(place, departure) - departure;
    }

    private static DriverBreak? NearestTo(PlanRow row, IEnumerable<DriverBreak> breaks) => (
        from rest in breaks
        let begin = row.Arrival ?? row.Departure ?? 0
        orderby Math.Abs(begin - Math.Min(Math.Max(begin, rest.Window.Ready), rest.Window.Due))
        select (DriverBreak?)rest).FirstOrDefault();
}
