using System.Diagnostics;

namespace TaskSwarm.Actors;

/// <summary>
/// Decides by measurement whether windows run on one thread, or in parallel on several. Messages between agents on
/// different processors are slow, and how slow depends on the machine. The other mode is tried from time to time, and
/// times are measured in blocks of windows.
/// </summary>
internal sealed class ParallelismTuner
{
    /// <summary>Regions for each worker if events are long. Agents then differ much in their work, and a worker that is
    /// done early can take another region.</summary>
    public const int RegionsOfLongEvents = 4;

    /// <summary>
    /// The fewest events for which a window may be worth running in parallel: some 10 microseconds of work.
    /// </summary>
    private const int ManyEvents = 100;

    /// <summary>The fewest events for a parallel window while events take long to handle.</summary>
    private const int SeveralEvents = 8;

    /// <summary>The fewest windows in a block; a round of a contract net takes four.</summary>
    private const int BlockLength = 4;

    /// <summary>The time between two trials of the other mode, as a multiple of the duration of a trial.</summary>
    private const int BetweenTrials = 100;

    /// <summary>Cost ratio below which a mode counts as faster; smaller differences may be noise.</summary>
    private const double SignificantCostRatio = 0.95;

    /// <summary>Least duration of a block: 2 ms.</summary>
    private static readonly long BlockTime = Stopwatch.Frequency / 500;

    /// <summary>A window counts as long if its events take over 10 microseconds on average, far more than a message
    /// costs, and if it lasts over 2 ms, since helpers join only after 1 ms.</summary>
    private static readonly long LongEvent = Stopwatch.Frequency / 100_000;
    private static readonly long LongWindow = Stopwatch.Frequency / 500;

    /// <summary>The lower thresholds for windows with at least <see cref="SeveralEvents"/> events, which helpers join
    /// at once: 3 microseconds for an event, and 200 for the window.</summary>
    private static readonly long LongEventOfSeveral = Stopwatch.Frequency * 3 / 1_000_000;
    private static readonly long LongWindowOfSeveral = Stopwatch.Frequency / 5000;

    /// <summary>
    /// The time in long windows that justifies the first switch to parallel mode, which costs some 30 ms: 0.3 s.
    /// </summary>
    private static readonly long MinTimeInLongWindows = Stopwatch.Frequency * 3 / 10;

    /// <summary>The recorded times of long and short windows are halved when their sum exceeds this: 4 s.</summary>
    private static readonly long HistoryLength = 4 * Stopwatch.Frequency;

    private long _timeOfLong;
    private long _timeOfShort;
    private bool _hasLongEvents;
    private int _windows;
    private long _events;
    private long _time;
    private Phase _phase;
    private long _phaseTime;
    private long _untilTrial;
    private double _costBefore;

    private enum Phase
    {
        /// <summary>One mode is used until the next trial.</summary>
        Settled,

        /// <summary>
        /// The other mode is in use, but not measured yet: the agents are still in the cache of another processor.
        /// </summary>
        Changing,

        /// <summary>The other mode is measured.</summary>
        Trying,
    }

    /// <summary>Whether several threads share the next window.</summary>
    public bool IsShared { get; private set; }

    /// <summary>The number of regions for the next window.</summary>
    /// <param name="workers">The threads.</param>
    /// <param name="present">The regions so far. Their number falls only to one, since a change takes time.</param>
    public int RegionsFor(int workers, int present) =>
        IsShared ? Math.Max(present, workers * (_hasLongEvents ? RegionsOfLongEvents : 1)) : 1;

    /// <summary>Whether helpers join a window with this many events from its start.</summary>
    public bool SharesAtOnce(int events) => IsShared && events >= (_hasLongEvents ? SeveralEvents : ManyEvents);

    /// <summary>Records a window's number of events and its duration, in ticks of <see cref="Stopwatch"/>.</summary>
    public void Add(int events, long time)
    {
        _windows++;
        _events += events;
        _time += time;
        _phaseTime += time;
        _hasLongEvents = HasLongEvents(events, time);
        if (_hasLongEvents)
        {
            IsShared = true;
            _phase = Phase.Settled;
            _phaseTime = 0;
        }
        else if (_windows < BlockLength || _time < BlockTime)
        {
            return;
        }
        else
        {
            EndBlock((double)_time / Math.Max(1, _events), _events / _windows);
        }

        _windows = 0;
        _events = 0;
        _time = 0;
    }

    /// <summary>Records how long it took to switch from one mode to the other.</summary>
    public void AddChange(long time) => _phaseTime += time;

    /// <summary>Whether much of the recent time, a fifth or more, went into long windows with long events.</summary>
    private bool HasLongEvents(int events, long time)
    {
        long least = events >= SeveralEvents
            ? Math.Max(LongWindowOfSeveral, events * LongEventOfSeveral)
            : Math.Max(LongWindow, events * LongEvent);
        if (time > least)
        {
            _timeOfLong += time;
        }
        else
        {
            _timeOfShort += time;
        }

        if (_timeOfLong + _timeOfShort > HistoryLength)
        {
            _timeOfLong = _timeOfLong / 2;
            _timeOfShort = _timeOfShort / 2;
        }

        return _timeOfLong > Math.Max(MinTimeInLongWindows, _timeOfShort / 4);
    }

    private void EndBlock(double cost, long eventsPerWindow)
    {
        if (_phase == Phase.Changing)
        {
            _phase = Phase.Trying;
        }
        else if (_phase == Phase.Trying)
        {
            IsShared = cost < SignificantCostRatio * _costBefore ? IsShared : !IsShared;
            _untilTrial = BetweenTrials * _phaseTime;
            _phase = Phase.Settled;
            _phaseTime = 0;
        }
        else if (_phaseTime >= _untilTrial && (IsShared || eventsPerWindow >= ManyEvents))
        {
            IsShared = !IsShared;
            _phase = Phase.Changing;
            _phaseTime = 0;
            _costBefore = cost;
        }
    }
}
