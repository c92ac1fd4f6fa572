namespace TaskSwarm.Logistics.Plans;

/// <summary>Computes the <see cref="DeparturesAndBreaks"/> of each row of one vehicle from the start and break rows
/// before it.</summary>
internal sealed class StopTimingTracker
{
    private DeparturesAndBreaks _timing = new();
    private (string What, long? Departure)? _before;
    private bool _hasLeft;
    private bool _hasEnded;
    private bool _hasTimedStop;
    private bool _hasUntimedStop;
    private bool _runsBackwards;
    private long? _lastArrival;
    private int _rows;

    /// <summary>The last time in the rows so far, microseconds.</summary>
    public long? Latest { get; private set; }

    /// <summary>Whether the times cannot come from one schedule: only some stops have times, or arrivals run backwards.
    /// </summary>
    public bool HasGaps => _runsBackwards || (_hasTimedStop && _hasUntimedStop);

    public PlanRow Next(PlanRow row, long? arrival, long? departure)
    {
        _timing = row.What switch
        {
            "start" => _timing with
            {
                Departure = departure ?? arrival,
                OnEarlierTours = _hasEnded ? _timing.OnEarlierTours : _timing.Breaks,
            },
            "end" => _timing with { OnEarlierTours = _timing.Breaks },
            "break" when arrival <= _timing.Departure =>
                _timing with { Departure = departure ?? arrival, Breaks = _timing.Breaks + (_hasLeft ? 1 : 0) },
            "break" => _timing with
            {
                Breaks = _timing.Breaks + 1,
                RestsOnRoad = arrival > _before?.Departure + PlannedTimes.Rounding,
            },
            _ => _timing with { RestsOnRoad = _timing.RestsOnRoad && _before?.What == "break" },
        };
        PlanRow timed = row with
        {
            Timing = _timing with { SetsOut = _before?.Departure },
            Rank = _rows++,
            Arrival = arrival,
            Departure = departure,
        };
        if (row.Order != "")
        {
            _hasLeft = true;
            _hasTimedStop |= (arrival ?? departure) is not null;
            _hasUntimedStop |= (arrival ?? departure) is null;
            _runsBackwards |= arrival < _lastArrival;
            _lastArrival = arrival ?? _lastArrival;
        }

        Latest = departure ?? arrival ?? Latest;
        _before = row.What == PlanRow.Delay ? _before : (row.What, departure);
        _hasEnded = row.What == "end" || (_hasEnded && row.Order == "");
        return timed;
    }
}
