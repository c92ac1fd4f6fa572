using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Faults;

namespace TaskSwarm.Logistics.Audits;

/// <summary>Drives the day of each vehicle again: its legs, range, shift and breaks, and what they cost.</summary>
/// <param name="plan">The scenario.</param>
/// <param name="faults">Its faults, of which some speed vehicles up.</param>
internal sealed class FleetAudit(FleetPlan plan, IReadOnlyList<Fault> faults) : RunAudit
{
    /// <summary>Times and lengths are rounded, and messages take time: microseconds.</summary>
    public const long Slack = 1_000_000;

    private const long SlackMillimetres = 1000;
    private const string Travel = "travel";
    private const string Range = "range";
    private const string Shifts = "shifts";
    private const string Breaks = "breaks";

    private readonly SortedDictionary<int, Day> _days = [];
    private long _changed;
    private long _millimetres;
    private double _cost;
    private bool _isRepriced;

    public override IReadOnlyList<string> Rules => [Travel, Range, Shifts, Breaks];

    public override void OnScenarioChanged(SimTime at) => _changed = at.Micros;

    public override void OnEvent(in EventRecord record)
    {
        int index = FleetDirectory.IndexOf(record.Agent);
        if ((uint)index >= (uint)plan.Fleet.Count || record.Event is TaskEvent)
        {
            return;
        }

        VehicleSpec van = plan.Fleet[index];
        Day day = _days.GetValueOrDefault(index) ?? (_days[index] = new Day { Place = van.Depot });
        (long, long?, long?) rates = (van.CostPerMillimetre, van.Duty?.CostPerSecond, van.Duty?.CostPerDrivingSecond);
        (_isRepriced, day.Rates) = (_isRepriced || (day.Since is not null && rates != day.Rates), rates);
        long now = record.Time.Micros;
        switch (record.Event)
        {
            case TourBegan:
                Leave(van, day, record.Time);
                break;
            case LegDriven leg:
                Drive(van, day, leg, record);
                break;
            case StopServed stop:
                Work(van, day, stop.At, stop.Began, now);
                break;
            case VehicleCharged charge:
                Work(van, day, charge.At, charge.Began, now);
                day.Used = Math.Max(0, day.Used - charge.Millimetres);
                break;
            case BreakBegan rest:
                day.Rests.Add((now, rest.Until.Micros));
                Work(van, day, rest.At, record.Time, rest.Until.Micros);
                break;
            case TourEnded:
                day.Back = now;
                break;
            case AgentCrashed crash:
                day.Rests.Add((now, crash.UpAt.Micros));
                (day.BrokeDown, day.IsLost, day.Delay) = (now, crash.UpAt == SimTime.Never, "a breakdown");
                break;
        }
    }

    public override IEnumerable<AuditFinding> Conclude(RunResult result) =>
    [
        .. _days.Where(day => day.Value.Since is not null).SelectMany(day => Overruns(plan.Fleet[day.Key], day.Value)),
        .. _days.Where(d => d.Value is { Since: not null, Back: null, IsLost: false }).Select(d => new AuditFinding(
            Travel, plan.Fleet[d.Key].Name, "is not back when the run ends; distance and cost lack its last leg",
            IsDelay: true)),
        .. Total(result, "distance.km", _millimetres / 1e6, 1e-3),
        .. Total(result, "vehicles.used", _days.Values.Count(day => day.Since is not null), 0),

        // A leg or a wait across a change of prices has both.
        .. _isRepriced ? [] : Total(result, "cost.total", _cost / 1e9, 0.005 + (_cost / 1e18)),
    ];

    /// <summary>Microseconds in words.</summary>
    public static string Span(long micros) => new SimDuration(micros).InWords();

    private void Leave(VehicleSpec van, Day day, SimTime at)
    {
        long now = at.Micros;
        if (now + Slack < van.Shift.Ready)
        {
            Find(Shifts, van.Name, $"leaves {Span(van.Shift.Ready - now)} before its shift", at);
        }

        if (day.Back >= _changed && now + Slack < day.Back + van.TurnaroundMicros)
        {
            string needed = Span(van.TurnaroundMicros);
            Find(Shifts, van.Name, $"leaves again after {Span(now - day.Busy)}; its turnaround is {needed}", at);
        }

        day.Rests.Add((day.Busy, now));
        (day.Since, day.Back, day.Busy, day.Used) = (day.Since ?? now, null, now, 0);
        _cost += van.FixedCost;
    }

    private void Drive(VehicleSpec van, Day day, LegDriven leg, in EventRecord record)
    {
        (long left, long now) = (leg.Departed.Micros, record.Time.Micros);
        if (left >= _changed)
        {
            CheckPace(van, day, leg, record);
        }

        // The leg of a breakdown is recorded after the repair.
        long driving = (day.BrokeDown > left ? day.BrokeDown : now) - left;
        _cost += ((double)leg.Millimetres * van.CostPerMillimetre)
            + (driving / 1e6 * (van.Duty?.CostPerDrivingSecond ?? 0));
        Work(van, day, leg.From, leg.Departed, now);
        _millimetres += leg.Millimetres;
        (day.Place, day.Used, day.Driving) = (leg.To, day.Used + leg.Millimetres, day.Driving + driving);
        if (day.Used - van.RangeMillimetres is var beyond and > SlackMillimetres)
        {
            Find(Range, van.Name, Invariant($"drives {beyond / 1e6:0.###} km beyond its range"), record.Time);
            day.Used = van.RangeMillimetres;
        }
    }

    private void CheckPace(VehicleSpec van, Day day, LegDriven leg, in EventRecord record)
    {
        double straight = leg.From.DistanceTo(leg.To) * van.DetourPermille;
        Trip right = van.Roads?.Between(van, van.Roads.Locate(leg.From), van.Roads.Locate(leg.To), leg.Departed.Micros)
            ?? new Trip((long)straight, (long)(straight * van.PaceNanos / 1000));
        long took = (record.Time - leg.Departed).Micros;
        day.Delay ??= took > right.Micros + Slack ? "a slow drive" : null;

        // A matrix says nothing of the part of a road that is driven before a breakdown or a change of speed.
        if (van.Roads is { } roads && (roads.Locate(leg.From).Node < 0) != (roads.Locate(leg.To).Node < 0))
        {
            return;
        }

        AgentId agent = record.Agent;
        bool isShort = leg.Millimetres + SlackMillimetres < right.Millimetres;
        if ((isShort || took + Slack < right.Micros)
            && !faults.OfType<Fault.SlowDown>().Any(f => f.Agent == agent && (f.Factor > 1 || van.Roads is not null)))
        {
            string text = !right.Exists ? "drives where no road leads"
                : isShort ? Invariant($"counts {leg.Millimetres / 1e6:0.###} km for {right.Millimetres / 1e6:0.###} km")
                : $"takes {Span(took)} for a drive of {Span(right.Micros)}";
            Find(Travel, van.Name, text, record.Time);
        }
    }

    /// <summary>Accounts for anything that a vehicle begins at a place.</summary>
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
        (day.Place, day.Busy, day.Back) = (place, until, null);
    }

    private IEnumerable<AuditFinding> Overruns(VehicleSpec van, Day day)
    {
        string? delay = day.Delay ?? (day.Since < _changed ? "the fork" : null);
        AuditFinding Overrun(string rule, string text, long at) => new(
            rule, van.Name, delay is null ? text : $"{text}, after {delay}", new SimTime(at), delay is not null);

        // What was over before a fork had other rules.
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

        (long From, long Until) evening =
            (day.Busy, van.Duty is { TakesAllBreaks: true } ? van.Shift.Due : long.MaxValue);
        foreach (((long opens, long closes), long length) in van.Duty?.Breaks ?? [])
        {
            if (!day.Rests.Append(evening).Any(
                rest => rest.From <= closes + Slack && Math.Max(rest.From, opens) + length - Slack <= rest.Until))
            {
                yield return Overrun(Breaks, $"has not begun its break of {Span(length)} in its window", closes);
            }
        }
    }

    /// <summary>What a vehicle has done so far; times in microseconds.</summary>
    private sealed class Day
    {
        public Vec3 Place { get; set; }

        /// <summary>When it first left.</summary>
        public long? Since { get; set; }

        /// <summary>The end of its last activity.</summary>
        public long Busy { get; set; }

        /// <summary>When its last tour ended; null on tour and before the first.</summary>
        public long? Back { get; set; }

        /// <summary>Its last breakdown.</summary>
        public long BrokeDown { get; set; }

        public long Driving { get; set; }

        public bool IsLost { get; set; }

        public (long Length, long? Work, long? Driving) Rates { get; set; }

        /// <summary>Range used, millimetres.</summary>
        public long Used { get; set; }

        /// <summary>What has held it up that no plan could foresee.</summary>
        public string? Delay { get; set; }

        /// <summary>Its breaks, repairs and times between tours.</summary>
        public List<(long From, long Until)> Rests { get; } = [];
    }
}
