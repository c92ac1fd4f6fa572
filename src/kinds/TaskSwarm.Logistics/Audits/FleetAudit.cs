using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Logistics.Travel;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Audits;

/// <summary>Replays each vehicle's day from the events, and checks its legs, range, shift, breaks and costs.</summary>
/// <param name="plan">The scenario.</param>
/// <param name="faults">The scenario's faults, some of which make vehicles faster.</param>
internal sealed class FleetAudit(FleetPlan plan, IReadOnlyList<Fault> faults) : RunAudit
{
    /// <summary>The tolerance of time checks, in microseconds, which covers rounding and message latency.</summary>
    public const long Slack = 1_000_000;

    private const long SlackMillimetres = 1000;
    private const string Travel = "travel";
    private const string Range = "range";
    private const string Shifts = "shifts";
    private const string Breaks = "breaks";

    private readonly SortedDictionary<int, Day> _days = [];

    /// <summary>The time of the last fork, or else <c>fromPlan.now</c>, in microseconds. Earlier activity is exempt
    /// from most checks: it had other rules, or was only reported.</summary>
    private long _changed = plan.Kept.Now;
    private long _millimetres;
    private double _cost;
    private bool _isRepriced;

    /// <summary>What each closed order with a <c>costIfUnserved</c> costs; null if there is none.</summary>
    private SortedDictionary<int, double>? _unserved;

    /// <inheritdoc cref="LogisticsSections.DailyCosts"/>
    [Transient]
    public double DailyCosts { get; init; }

    /// <inheritdoc cref="LogisticsReader.Declared"/>
    [Transient]
    public IReadOnlyList<RequestDeclaration> Declared { get; init; } = [];

    public override IReadOnlyList<string> Rules => [Travel, Range, Shifts, Breaks];

    private string ChangeInWords => _changed == plan.Kept.Now ? "the day so far" : "the fork";

    public override void OnScenarioChanged(SimTime at) => _changed = at.Micros;

    public override void OnEvent(in EventRecord record)
    {
        NoteFate(record.Event);
        int index = FleetAgentIds.IndexOf(record.Agent);
        if ((uint)index >= (uint)plan.Fleet.Count || record.Event is TaskEvent)
        {
            return;
        }

        VehicleSpec van = plan.Fleet[index];
        Day day = _days.GetValueOrDefault(index) ?? (_days[index] = new Day { Place = van.Depot });
        (long, long?, long?) rates = (van.CostPerMillimetre, van.Duty?.CostPerSecond, van.Duty?.CostPerDrivingSecond);
        _isRepriced = _isRepriced || (day.Since is not null && rates != day.Rates);
        day.Rates = rates;
        long now = record.Time.Micros;
        if (record.Event is StopServed or VehicleCharged or TourEnded)
        {
            CheckPace(van, day, record);
        }

        switch (record.Event)
        {
            case TourBegan:
                Leave(van, day, record.Time);
                break;
            case LegDriven leg:
                Drive(van, day, leg, record);
                break;
            case StopServed stop:
                _cost += 1e9 * (stop.LateMicros / 60e6 * (OrderOf(stop.Request)?.CostPerLateMinute ?? 0));
                Work(van, day, stop.At, stop.Began, now);
                CheckStretch(van, day, stop.Began.Micros, day.EndOf(stop.Began.Micros, now));
                break;
            case VehicleCharged charge:
                Work(van, day, charge.At, charge.Began, now);
                CheckStretch(van, day, charge.Began.Micros, now);
                day.Used = Math.Max(0, day.Used - charge.Millimetres);
                break;
            case BreakBegan rest:
                day.Rests.Add((now, rest.Until.Micros));
                Work(van, day, rest.At, record.Time, rest.Until.Micros);
                break;
            case QueueJoined queue:
                day.Delay ??= $"a queue at {queue.Place}";
                break;
            case TourEnded:
                day.Back = now;
                break;
            case AgentCrashed crash:
                day.BreakDown(now, crash.UpAt);
                break;
            case BreakdownRecalled recalled:
                day.BreakDown(now, recalled.UpAt);
                break;
        }
    }

    public override IEnumerable<AuditFinding> Conclude(RunResult result) =>
    [
        .. _days.Where(day => day.Value.Since is not null).SelectMany(day => Overruns(plan.Fleet[day.Key], day.Value)),
        .. _days.Where(d => d.Value is { Since: not null, Back: null, IsLost: false }).Select(d => new AuditFinding(
            Travel, plan.Fleet[d.Key].Name,
            $"is not back when the run ends{(d.Value.HasBrokenDown ? ", since it has broken down" : "")}; "
            + "distance and cost lack its last leg",
            IsDelay: true)),
        .. Total(result, CommonMetrics.DistanceKm, _millimetres / 1e6, 1e-3),
        .. Total(result, FleetMetrics.VehiclesUsed, _days.Values.Count(day => day.Since is not null), 0),

        // Skip the cost check if a fork changed prices, since a leg or wait that spans the fork has two prices.
        .. _isRepriced
            ? []
            : Total(
                result, CommonMetrics.CostTotal, (_cost / 1e9) + DailyCosts + (_unserved?.Values.Sum() ?? 0),
                0.005 + (_cost / 1e18)),
    ];

    public override Reason TrueEnding(Reason stated)
    {
        int[] away = [.. _days.Where(day => day.Value is { Since: not null, Back: null }).Select(day => day.Key)];
        if (stated.Data is not FleetEnding.AllBack || away.Length == 0)
        {
            return stated;
        }

        IEnumerable<string> clauses = away.GroupBy(van => _days[van].HasBrokenDown, van => plan.Fleet[van].Name)
            .OrderByDescending(same => same.Key).Select(same => NotBack([.. same], haveBrokenDown: same.Key));
        return new FleetEnding.NotAllBack(string.Join(", and ", clauses));
    }

    /// <summary>Formats a duration in microseconds for a message.</summary>
    public static string Span(long micros) => new SimDuration(micros).InWords();

    private static string NotBack(string[] names, bool haveBrokenDown)
    {
        const int MaxNamed = 3;
        if (names is [string name])
        {
            return haveBrokenDown ? $"{name} has broken down and is not back" : $"{name} is not back";
        }

        string who = names.Length <= MaxNamed
            ? $"{string.Join(", ", names[..^1])} and {names[^1]}"
            : Invariant($"{names.Length:N0} vehicles");
        return haveBrokenDown ? $"{who} have broken down and are not back" : $"{who} are not back";
    }

    private void Leave(VehicleSpec van, Day day, SimTime at)
    {
        long now = at.Micros;
        if (van.Shift.Ready + van.LoadingMicros - now is var early and > Slack && now > plan.Kept.Now)
        {
            string ready = van.LoadingMicros > 0 ? "it can be loaded" : "its shift";
            Find(Shifts, van.Name, $"leaves {Span(early)} before {ready}", at);
        }

        if (day.Back >= _changed && now + Slack < day.Back + van.TurnaroundMicros)
        {
            string needed = Span(van.TurnaroundMicros);
            Find(Shifts, van.Name, $"leaves again after {Span(now - day.Busy)}; its turnaround is {needed}", at);
        }

        if (day.Back is { } back && van.Duty?.BreakAfter is { } rule && van.TurnaroundMicros <= rule.Work)
        {
            // No event records when the vehicle was loaded. Assume right after its return, unless a break was due
            // first.
            long loading = van.TurnaroundMicros;
            long rested = Math.Min(day.Stretch.Until + rule.Takes, now - loading);
            long from = back + van.TurnaroundAfter(day.Used) - day.Stretch.Since <= rule.Work ? back : rested;
            CheckStretch(van, day, from, from + loading);
        }

        day.Rests.Add((day.Busy, now));
        day.Used = day.Since is null ? van.UsedAtStartMillimetres : 0;
        day.Since = day.Since ?? now;
        day.Back = null;
        day.Busy = now;
        _cost += van.FixedCost;
    }

    private RequestDeclaration? OrderOf(int request) => Declared.ElementAtOrDefault(request);

    /// <summary>A dispatcher that is cut off may give up an order that a vehicle serves all the same.</summary>
    private void NoteFate(DomainEvent happened)
    {
        (int request, bool isServed) = happened switch
        {
            TaskFailed failed => (failed.Task.Number, false),
            StopServed { Kind: not StopKind.Pickup } stop => (stop.Request, true),
            _ => (-1, false),
        };
        if (OrderOf(request)?.CostIfUnserved is double cost && (isServed || _unserved?.ContainsKey(request) != true))
        {
            (_unserved ??= [])[request] = isServed ? 0 : cost;
        }
    }

    private void Drive(VehicleSpec van, Day day, LegDriven leg, in EventRecord record)
    {
        long left = leg.Departed.Micros;
        long now = record.Time.Micros;
        if (day.Legs is [.., var (last, _)] && day.BrokeDown >= last.Departed.Micros && day.BrokeDown <= left)
        {
            CheckPace(van, day, record);
        }

        day.Legs.Add((leg, now - left));
        if (van.Duty?.BreakAfter is null || van.Roads?.Locate(leg.To).Node is null or >= 0)
        {
            CheckPace(van, day, record);
        }

        long driving = day.EndOf(left, now) - left;
        if (driving > 0 && leg.Millimetres > 0)
        {
            CheckStretch(van, day, left, left + driving, driving);
        }

        _cost += ((double)leg.Millimetres * van.CostPerMillimetre)
            + (driving / 1e6 * (van.Duty?.CostPerDrivingSecond ?? 0));
        Work(van, day, leg.From, leg.Departed, now);
        _millimetres += leg.Millimetres;
        day.Place = leg.To;
        day.Used += leg.Millimetres;
        day.Driving += driving;
        if (day.Used - van.RangeMillimetres is var beyond and > SlackMillimetres && now > plan.Kept.Now)
        {
            Find(Range, van.Name, Invariant($"drives {beyond / 1e6:0.###} km beyond its range"), record.Time);
            day.Used = van.RangeMillimetres;
        }
    }

    /// <summary>Adds work to the vehicle's current stretch without a break, and reports a stretch that exceeds
    /// <c>breakAfter</c>. Idle time as long as a break starts a new stretch.</summary>
    private void CheckStretch(VehicleSpec van, Day day, long from, long until, long driving = 0)
    {
        if (van.Duty?.BreakAfter is not { } rule)
        {
            return;
        }

        bool isRested = day.Stretch == default || from - day.Stretch.Until + Slack >= rule.Takes;
        day.Stretch = new(isRested ? from : day.Stretch.Since, until, driving + (isRested ? 0 : day.Stretch.Driving));
        (string verb, long done, long limit) = day.Stretch.Driving > rule.Driving + Slack
            ? ("drives", day.Stretch.Driving, rule.Driving)
            : ("works", until - day.Stretch.Since, rule.Work);
        if (done > limit + Slack && from >= plan.Kept.Now)
        {
            Find(Breaks, van.Name, $"{verb} {Span(done - limit)} too long without a break", new SimTime(until));
            day.Stretch = default;
        }
    }

    /// <summary>Checks the speed of all legs since the last check as one trip, since road data has no travel times for
    /// the partial legs between breaks.</summary>
    private void CheckPace(VehicleSpec van, Day day, in EventRecord record)
    {
        if (day.Legs is [var (first, _), ..] legs && first.Departed.Micros >= _changed)
        {
            LegDriven whole = first with { To = legs[^1].Leg.To, Millimetres = legs.Sum(l => l.Leg.Millimetres) };
            CheckPace(van, day, whole, legs.Sum(l => l.Took), record);
        }

        day.Legs.Clear();
    }

    private void CheckPace(VehicleSpec van, Day day, LegDriven leg, long took, in EventRecord record)
    {
        var streets = StreetPathFinder.Of(van.Roads);
        if (streets?.MeetsClosure(leg.From, leg.To) == true)
        {
            day.Delay ??= "a closed street"; // A detour may be shorter than the fastest way.
            return;
        }

        double straight = leg.From.DistanceTo(leg.To) * van.DetourPermille;
        Trip right = van.Roads?.Between(van, van.Roads.Locate(leg.From), van.Roads.Locate(leg.To), leg.Departed.Micros)
            ?? new Trip((long)straight, (long)(straight * van.PaceNanos / 1000));
        if (took > right.Micros + Slack)
        {
            day.Delay ??= "a slow drive";
        }
        else if (plan.Day is not null)
        {
            day.Delay ??= "the day's delays";
        }

        if (right.Exists)
        {
            right = plan.Day?.AtLeast(van, leg, right) ?? right;
        }

        // Skip a partial leg, cut by a breakdown or a change of speed: a matrix has no travel time for it.
        if (van.Roads is { } roads && (roads.Locate(leg.From).Node < 0, roads.Locate(leg.To).Node < 0) is var (a, b)
            && (a != b || (a && streets is not null)))
        {
            return;
        }

        AgentId agent = record.Agent;
        bool isShort = leg.Millimetres + SlackMillimetres < right.Millimetres;
        if ((isShort || took + Slack < right.Micros)
            && !faults.OfType<Fault.SlowDown>().Any(f => f.Agent == agent && (f.Factor > 1 || van.Roads is not null)))
        {
            string text;
            if (!right.Exists)
            {
                text = "drives where no road leads";
            }
            else if (isShort)
            {
                text = Invariant($"counts {leg.Millimetres / 1e6:0.###} km for {right.Millimetres / 1e6:0.###} km");
            }
            else
            {
                text = $"takes {Span(took)} for a drive of {Span(right.Micros)}";
            }

            Find(Travel, van.Name, text, record.Time);
        }
    }

    /// <summary>Books an activity of a vehicle: checks that it starts at the vehicle's position, and adds the wages.
    /// </summary>
    private void Work(VehicleSpec van, Day day, Vec3 place, SimTime from, long until)
    {
        if (day.Place.DistanceTo(place) is var metres and > 1)
        {
            Find(Travel, van.Name, Invariant($"gets {metres / 1e3:0.###} km further without driving"), from);
        }

        if (day.Back is { } back)
        {
            day.Rests.Add((back, from.Micros));
        }

        _cost += (until - day.Busy) / 1e6 * (van.Duty?.CostPerSecond ?? 0);
        day.Place = place;
        day.Busy = until;
        day.Back = null;
    }

    private IEnumerable<AuditFinding> Overruns(VehicleSpec van, Day day)
    {
        string? delay = day.Delay ?? (day.Since < _changed ? ChangeInWords : null);
        AuditFinding Overrun(string rule, string text, long at) => new(
            rule, van.Name, delay is null ? text : $"{text}, after {delay}", new SimTime(at), delay is not null);

        // Skip vehicles that finished before the last fork, since other limits may have applied then.
        if (day.Busy >= _changed && day.Busy - van.Shift.Due is var overtime and > Slack)
        {
            yield return Overrun(Shifts, $"works {Span(overtime)} beyond its shift", day.Busy);
        }

        if (day.Busy >= _changed && day.Busy - day.Since - van.Duty?.MaxDutyMicros is long beyond and > Slack)
        {
            yield return Overrun(Shifts, $"is on duty {Span(beyond)} longer than its maxDuty", day.Busy);
        }

        if (day.Busy >= _changed && day.Driving - van.Duty?.MaxDrivingMicros is long driven and > Slack)
        {
            yield return Overrun(Shifts, $"drives {Span(driven)} longer than its maxDriving", day.Busy);
        }

        List<(long From, long Until)> rests =
            [.. day.Rests, (day.Busy, van.Duty is { TakesAllBreaks: true } ? van.Shift.Due : long.MaxValue)];
        foreach (((long opens, long closes), long length) in van.Duty?.Breaks ?? [])
        {
            int found = rests.FindIndex(
                rest => rest.From <= closes + Slack && Math.Max(rest.From, opens) + length - Slack <= rest.Until);

            // A break before the first tour uses up its time, so that a second break cannot count the same time.
            rests[0] = found == 0 ? (Math.Max(rests[0].From, opens) + length, rests[0].Until) : rests[0];
            if (found < 0 && closes >= plan.Kept.Now)
            {
                yield return Overrun(Breaks, $"has not begun its break of {Span(length)} in its window", closes);
            }
        }
    }

    /// <summary>What a vehicle has done so far; times in microseconds.</summary>
    private sealed class Day
    {
        public Vec3 Place { get; set; }

        /// <summary>The vehicle's first departure; null if it has not left yet.</summary>
        public long? Since { get; set; }

        /// <summary>The end of the vehicle's last activity.</summary>
        public long Busy { get; set; }

        /// <summary>When the vehicle's last tour ended; null during a tour and before the first.</summary>
        public long? Back { get; set; }

        /// <summary>The time of the vehicle's last breakdown; 0 if it had none.</summary>
        public long BrokeDown { get; set; }

        public long Driving { get; set; }

        public bool IsLost { get; set; }

        public (long Length, long? Work, long? Driving) Rates { get; set; }

        /// <summary>Range used, millimetres.</summary>
        public long Used { get; set; }

        /// <summary>An unforeseeable cause of delay, in words, such as "a breakdown"; null if there was none.</summary>
        public string? Delay { get; set; }

        /// <summary>The vehicle's breaks, repairs and times between tours.</summary>
        public List<(long From, long Until)> Rests { get; } = [];

        public List<(LegDriven Leg, long Took)> Legs { get; } = [];

        public WorkClock Stretch { get; set; }

        /// <summary>Whether the vehicle has broken down and has not worked since.</summary>
        public bool HasBrokenDown =>
            BrokeDown > 0 && Rests.Exists(rest => rest.From == BrokeDown && rest.Until >= Busy);

        public void BreakDown(long now, SimTime upAt)
        {
            Rests.Add((now, upAt.Micros));
            BrokeDown = now;
            IsLost = upAt == SimTime.Never;
            Delay = "a breakdown";
        }

        /// <summary>The true end of an activity. Older runs recorded an activity that a breakdown cut short only after
        /// the repair.</summary>
        public long EndOf(long from, long recorded) => BrokeDown > from ? BrokeDown : recorded;
    }
}
