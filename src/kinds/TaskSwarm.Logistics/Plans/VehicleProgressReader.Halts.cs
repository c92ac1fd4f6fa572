using TaskSwarm.Kernel.World;

namespace TaskSwarm.Logistics.Plans;

/// <content>Reads the halts between the stops: breaks, charging, turns (changes of course) and breakdowns.</content>
internal sealed partial class VehicleProgressReader
{
    /// <summary>The breakdowns that have been repaired by now, and are not recorded yet.</summary>
    private Queue<PlanRow> _repaired = [];

    /// <summary>The tour's halts, other than past breakdowns, that are not recorded yet.</summary>
    private Queue<PlanRow> _halts = [];

    private PlanStop[] _stranded = [];

    /// <summary>The time up to which the planned times are taken as what really happened.</summary>
    private long _plannedUntil;

    private PastBreakDetector Breaks => field ??= new PastBreakDetector(van, _past, warnings);

    /// <summary>The breakdown that is still going on now; null if there is none.</summary>
    private PlanRow? Lasting => breakdowns is [.., var last] && !(last.Departure <= now) ? last : null;

    /// <summary>The last time at which the vehicle could move: the start of an ongoing breakdown, or else now.
    /// </summary>
    private long LastMoment => Lasting?.Arrival ?? now;

    /// <summary>Whether a delay lies after the last recorded step.</summary>
    private bool IsHeldUp => _past.Held.AnyAfter(_past.State.Time);

    private static bool IsOffStop(PlanRow row) => row.What is PlanRow.Turn or PlanRow.Breakdown;

    /// <summary>Whether a row without an order is a failed attempt at a stop, and does not lie in the future.</summary>
    private bool IsAttempt(PlanRow row) => row.Attempted is not null && !(row.Arrival > now);

    /// <summary>Reads the breakdowns and delays, and finds the first of them that the planned times do not include.
    /// </summary>
    private void ReadHoldUps(PlanTour[] tours, PlanRow[] others)
    {
        PlanRow[] delays =
            Array.FindAll(others, row => row is { What: PlanRow.Delay, IsDenied: false } && TimeOf(row) is not null);
        _past.Delays = [.. delays.Select(row => (row.Arrival, row.Departure))];
        foreach (PlanRow row in delays.Where(row => row.Arrival > now))
        {
            warnings.Add(row, $"this delay of {van.Name} is not taken over; it counts once --now is later");
        }

        PlanStop[] stops = [.. tours.SelectMany(tour => tour.Stops)];
        IEnumerable<PlanRow> ends = tours.SelectMany(
            tour => tour.Others.Where(row => row.What is "start" or "end"),
            (tour, row) => row.What == "end" ? row : row with { Arrival = null, Departure = tour.Start });
        _repaired = new(breakdowns.Where(row => row.Departure <= now));
        _stranded = Array.FindAll(stops, stop => stop.IsStranded);
        (PlanRow Row, Vec3 Place)[] timed =
        [
            .. stops.Where(stop => stop is { HasOwnRow: true, IsStranded: false }).Select(s => (s.Row, SiteOf(s).Place))
                .Concat(ends.Select(row => (Row: row, Place: van.Depot)))
                .Where(halt => TimeOf(halt.Row) is not null).OrderBy(halt => TimeOf(halt.Row)),
        ];

        // An export gives each row a place, so a delay without one was added after the times were planned.
        IEnumerable<PlanRow> added =
            from row in delays
            where row is { At: null, IsDone: null } && row.Arrival <= now && timed.Any(halt => halt.Row.At is not null)
            select row with { Tour = PlanRow.NoTour, Departure = row.Departure ?? now };
        _plannedUntil = _repaired.Concat(added).Where(row => !TimesAllowFor(row, timed))
            .Select(row => row.Arrival!.Value).Append(LastMoment).Min();
    }

    private static long? TimeOf(PlanRow row) => row.Arrival ?? row.Departure;

    /// <summary>Whether the times of the stops around a breakdown or delay leave room for it. They do not if the plan
    /// was made before it.</summary>
    private bool TimesAllowFor(PlanRow broken, (PlanRow Row, Vec3 Place)[] timed)
    {
        int next = Array.FindIndex(timed, halt => TimeOf(halt.Row) > broken.Arrival);
        if (next < 0)
        {
            return true;
        }

        long? latest = TimeOf(timed[next].Row) + PlannedTimes.Minute;
        if (next == 0 || broken.Tour != PlanRow.NoTour || timed[next].Row.What == "start")
        {
            return broken.Departure <= latest;
        }

        (PlanRow before, Vec3 from) = timed[next - 1];
        long left = Math.Min(before.Departure ?? before.Arrival!.Value, broken.Arrival!.Value);
        return left + van.TripAt(from, timed[next].Place, left).Micros + broken.Departure - broken.Arrival <= latest;
    }

    private void QueueHalts(PlanTour tour)
    {
        _halts = new(tour.Others.Where(row => row.What switch
        {
            "break" => !(row.Departure <= tour.Start) && !row.IsDenied,
            "charge" or PlanRow.Turn => true,
            PlanRow.Breakdown => row.Arrival > now,
            _ => false,
        }));
        Breaks.Expect(_halts.Where(row => row.What == "break"));
    }

    /// <summary>The next turn or breakdown that the sheet plans before a stop; null if there is none.</summary>
    private PlanRow? NextHaltBefore(PlanRow? stop) =>
        _halts.FirstOrDefault(halt => IsOffStop(halt) && halt.IsDone is null && !(halt.Arrival > stop?.Arrival));

    /// <summary>Records the halts between the last recorded step and <paramref name="time"/>. A halt after the
    /// vehicle's departure lies on the way to <paramref name="goal"/>; <paramref name="arrival"/> and
    /// <paramref name="rank"/> are the arrival time and row rank there, if known.</summary>
    private void PassHalts(long time, Vec3 goal, long? arrival = null, int rank = int.MaxValue)
    {
        while (true)
        {
            long next = _halts.TryPeek(out PlanRow? halt) ? TimeOf(halt) ?? 0 : long.MaxValue;
            if (halt is { Attempted: not null, Arrival: null } && halt.Rank > rank)
            {
                // A failed attempt without a time is ordered by its row, which comes after the goal's row.
                next = long.MaxValue;
            }

            if (_repaired.TryPeek(out PlanRow? broken) && broken.Arrival < Math.Min(time, next))
            {
                Reach(_repaired.Dequeue(), goal);
                BreakDown(broken);
                _leaves = _past.State.Time;
            }
            else if (next < time || (next == time && halt!.Rank < rank))
            {
                Pass(_halts.Dequeue(), goal, arrival);
            }
            else
            {
                return;
            }
        }
    }

    private void Pass(PlanRow halt, Vec3 goal, long? arrival)
    {
        if (IsAttempt(halt) && halt.At is { } door)
        {
            PassAttempt(halt, door);
            return;
        }

        bool isBreak = halt.What == "break";
        if (halt.Arrival is not { } begin || (isBreak ? Breaks.EndOf(halt) : halt.Departure) is not { } end)
        {
            return;
        }

        if ((isBreak && !Breaks.Open.Contains(halt)) || !HasHappened(halt, goal, arrival))
        {
            return;
        }

        Reach(halt is { What: "break", LegMillimetres: null } ? halt with { At = null } : halt, goal);
        if (halt is { What: "break", IsDone: not true } && _past.State.Time > begin + PlannedTimes.Rounding)
        {
            // A break that begins a little late keeps its length.
            end = Math.Min(arrival ?? long.MaxValue, _past.State.Time + end - begin);
        }

        end = CutShort(begin, end);
        if (isBreak)
        {
            Breaks.Record(halt, begin, end);
        }
        else if (halt.What == "charge")
        {
            _past.Charge(halt.Begin is long plugged ? Math.Clamp(plugged, begin, Math.Max(begin, end)) : begin, end);
        }

        _leaves = Math.Max(end, _past.State.Time);
    }

    /// <summary>Records the drive to a stop that failed, and the attempt there, even if the other times leave no room
    /// for them.</summary>
    private void PassAttempt(PlanRow attempt, Vec3 door)
    {
        long earliest = EarliestAt(door);
        long arrival = attempt.Arrival ?? Math.Min(attempt.Departure ?? earliest, LastMoment);
        _past.Drive(door, _leaves, arrival, attempt.LegMillimetres);
        RecordAttempt(attempt, arrival, OrderOf(attempt.Attempted!));
        _leaves = _past.State.Time;
    }

    private void WarnOfIgnoredBreaks()
    {
        IEnumerable<PlanRow> passed = Breaks.Open.Except(_halts).Where(rest => rest.Arrival <= _plannedUntil);
        foreach (PlanRow rest in passed.Where(rest => rest is { IsDone: null, Departure: not null }))
        {
            warnings.Add(rest, $"this break of {van.Name} is ignored; correct the times of the stops around it");
        }
    }

    /// <summary>Whether a halt took place: it is marked as done, or the actual times leave room for it.</summary>
    private bool HasHappened(PlanRow halt, Vec3 goal, long? arrival)
    {
        long? needed = halt.Departure - halt.Arrival + _past.MicrosTo(goal) - PastActionRecorder.PauseTolerance;
        bool isTight = arrival < halt.Departure || arrival - _past.State.Time < needed;
        bool isOvertaken = halt.Arrival + PlannedTimes.Minute < _past.State.Time || halt.Arrival > _plannedUntil;
        return halt.IsDone == true || !(isOvertaken || isTight);
    }

    /// <summary>Records the drive to a halt. If the halt has no position, the vehicle drives towards
    /// <paramref name="goal"/> until the halt begins.</summary>
    private void Reach(PlanRow halt, Vec3 goal)
    {
        long at = halt.Arrival!.Value;
        if (halt.At is { } place && (place.DistanceTo(_past.State.Place) > 1 || IsOffStop(halt)))
        {
            _past.Drive(place, _leaves, at, halt.LegMillimetres);
        }
        else if (halt.At is null && _leaves is { } left && at > left + PlannedTimes.Rounding)
        {
            _past.DriveTowards(goal, left, at);
        }
    }

    /// <summary>The end time of a service or break: <paramref name="end"/>, or the start of a breakdown that interrupts
    /// it.</summary>
    private long CutShort(long begin, long end) =>
        Array.Find(breakdowns, row => row.Arrival >= begin && row.Arrival < end)?.Arrival ?? end;

    private void BreakDownInPlace(long before)
    {
        while (_repaired.TryPeek(out PlanRow? broken) && broken.Arrival < before)
        {
            BreakDown(_repaired.Dequeue());
        }
    }

    private void RecordLasting(bool isBack)
    {
        if (Lasting is not { } broken)
        {
            return;
        }

        if (broken.Arrival + PlannedTimes.Minute < _past.State.Time)
        {
            warnings.Add(broken, $"{van.Name} has done stops after its breakdown, which is taken to follow them");
        }

        _past.EndBy(now);
        BreakDown(broken);
        if (!isBack)
        {
            _past.Stand(now + 1);
        }
    }

    private void BreakDown(PlanRow broken) => _past.BreakDown(
        broken.Arrival!.Value, broken.Departure,
        _stranded.Where(stop => stop.Row.Arrival == broken.Arrival).Select(stop => stop.Request.Id));
}
