using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Fleets;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics;
using TaskSwarm.Logistics.Days;
using TaskSwarm.Scenarios.Fleets;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Scenarios.Import.Inference;
using static System.FormattableString;

namespace TaskSwarm.App.Fleets;

/// <summary>Decides which days a comparison of fleets has, and checks that all its columns meet the same.</summary>
/// <remarks>An order belongs to the date on which its first window opens. If any fleet has a night shift, the working
/// day begins with the earliest shift of all fleets.</remarks>
/// <param name="seeds">One for each day.</param>
/// <param name="level">The share of orders that must be on time.</param>
/// <param name="planned">The share that plans keep slack for; null for that of the scenario.</param>
internal sealed class DaySampler(IReadOnlyList<ulong> seeds, double level, double? planned)
{
    private const string OnTimeIs = "variation.onTime=";
    private const double MaxPlanned = 0.9999;

    private static readonly string[] SetByDays = ["sampleDay=", "variation.day=", "arrivals.day="];

    private readonly List<ComparedFleet> _fleets = [];
    private readonly HashSet<int> _inputs = [];
    private readonly HashSet<TimeSpan?> _mornings = [];
    private readonly SortedSet<string> _unequal = new(StringComparer.Ordinal);
    private readonly HashSet<Vec3> _usualDepots = [];

    /// <summary>The places at which all fleets have a depot, beginning with that of the first fleet's loads.</summary>
    private Vec3[]? _commonDepots;
    private (string Section, ulong Hash)[]? _conditions;
    private GeoPoint? _origin;
    private Dictionary<string, Vec3?>? _loads;
    private bool _hasTimedFaults;
    private ScenarioResult? _first;
    private FleetShifts _shifts = new([]);
    private string? _refusal;

    /// <summary>The shifts of all columns, if their own would divide dated orders differently; else null.</summary>
    public FleetShifts? ShiftsToShare => _mornings.Count > 1 ? _shifts : null;

    /// <summary>A depot that all fleets have, if they would by default load at different ones; else null.</summary>
    public Vec3? DepotToShare => _usualDepots.Count > 1 && _commonDepots is [var first, ..] ? first : null;

    /// <summary>Where the loads lie whose orders name no depot; null to leave that to each fleet.</summary>
    public Vec3? SharedDepot { get; set; }

    /// <summary>What the seeds of a comparison do not show; null for a scenario without orders.</summary>
    public static string? NoteWithoutDays(Simulation simulation)
    {
        if (simulation.Days is not DaySimulationBuilder { Sections: var sections })
        {
            return null;
        }

        string period = sections.Days == 1 ? "one day" : $"one period of {Readable.Of(sections.Days, "day")}";
        return $"These results are of {period}: every seed has the same orders."
            + (sections is { Instance: null, FromPlan: null } ? " Add --days 30 to compare over many days." : "");
    }

    /// <summary>Whether an assumption says only what <c>--days</c> asks for.</summary>
    public static bool Confirms(InputTableAssumption assumption) => assumption.Reading == TitleRule.ReadingOfDates;

    /// <summary>Takes note of a column, and returns it with what it needs to meet the days of the first.</summary>
    /// <exception cref="UsageException">It has no days.</exception>
    public ComparisonColumn Add(
        ComparisonColumn column, ScenarioResult loaded, Func<ComparisonColumn, ScenarioResult> load)
    {
        if (column.Overrides.Set.FirstOrDefault(IsSetByDays) is string replaced)
        {
            throw new UsageException($"--set {replaced}: --days numbers the days itself; --seeds 2 chooses others");
        }

        List<string> added = [];
        if (loaded.OrderCalendar is { } calendar)
        {
            _shifts = _shifts.With(calendar.Shifts);
            _mornings.Add(calendar.Morning);
            added.AddRange(calendar.SettingsOfOneNight);
        }

        // A further depot moves the middle of the map, and delays are drawn by the places on it.
        GeoPoint? own = loaded.Simulation!.Map?.Origin;
        _origin ??= own;
        if (own is not null && _origin is { } origin && own != origin)
        {
            added.Add(Invariant($"origin={{ lat: {origin.Latitude}, lon: {origin.Longitude} }}"));
        }

        bool hasOwnShare = column.Overrides.Set.Any(set => set.StartsWith(OnTimeIs, StringComparison.Ordinal));
        if (planned is { } share && !hasOwnShare && loaded.Simulation.Days is DaySimulationBuilder)
        {
            added.Add(Invariant($"{OnTimeIs}{100 * Math.Min(share, MaxPlanned):0.######}%"));
        }

        void Set(IEnumerable<string> settings)
        {
            column = column with { Overrides = column.Overrides with { Set = [.. column.Overrides.Set, .. settings] } };
            loaded = load(column);
        }

        if (added is not [])
        {
            Set(added);
        }

        if (DepotToName(DaysOf(loaded)) is { } depot)
        {
            Set(["defaultDepot=" + TableImport.ToYaml(depot)]);
        }

        _first ??= loaded;
        DaySimulationBuilder days = DaysOf(loaded);
        string dates = string.Join(' ', loaded.OrderCalendar?.Dates ?? []);
        Compare(column, [.. days.Conditions, ("dates", StableHash.Of(dates))]);
        _fleets.Add(FleetOf(column, days, loaded.Simulation!.Faults));
        _hasTimedFaults |= loaded.Simulation!.Faults.Any(fault => fault is not Fault.RandomCrashes);
        return column;
    }

    /// <summary>The days, once all columns are added.</summary>
    /// <exception cref="UsageException">A file has other days than the first.</exception>
    public SampledDays Sample(IEnumerable<InputTableAssumption> assumptions)
    {
        if (_refusal is not null)
        {
            throw new UsageException(_refusal);
        }

        OrderCalendar? calendar = _first!.OrderCalendar;
        DaySimulationBuilder days = DaysOf(_first);
        LogisticsSections sections = days.Sections;
        IReadOnlyList<string> dates = calendar?.Dates ?? [];
        (DaySource source, string orders) = sections switch
        {
            { Date: not null } => (DaySource.Dates, OfDates(dates)),
            { Arrivals: not null } => (DaySource.Arrivals, "Each day's orders are drawn from the scenario's arrivals."),
            _ => (DaySource.Resampled, OfResampling(sections)),
        };
        List<string> notes = [orders, $"The section variation gives the {days.Variation}."];
        if (days.BidsByDefault)
        {
            notes.Add("Routes are planned centrally; --set allocation.rule=reauction lets the vehicles bid instead.");
        }

        if (sections.Days > 1)
        {
            notes.Add($"Each of these days is a whole run of the scenario's {Readable.Of(sections.Days, "day")}.");
        }

        if (_hasTimedFaults)
        {
            notes.Add("Faults at a time of day recur on every day; --set 'faults=[]' removes them.");
        }

        if (!_fleets.Exists(fleet => fleet.HasDailyCosts))
        {
            notes.Add("A vehicle that stays in its depot costs nothing: give it a costPerDay (column cost_per_day).");
        }

        return new SampledDays(source, SampledDays.Choose(dates, seeds.Count, seeds[0]), level, notes)
        {
            Fleets = _fleets,
            Morning = calendar?.Morning,
            OrdersAfterTheirNight = calendar?.OrdersAfterTheirNight ?? 0,
            AssumedFiles = [.. assumptions.Where(one => !Confirms(one)).Select(one => one.File).Distinct()],
            Unequal = [.. _unequal],
        };
    }

    private static bool IsSetByDays(string set) =>
        SetByDays.Any(path => set.StartsWith(path, StringComparison.Ordinal));

    private static DaySimulationBuilder DaysOf(ScenarioResult loaded) => loaded.Simulation switch
    {
        null => throw new UsageException(loaded.Problems),
        { Days: DaySimulationBuilder { Sections.Instance: not null } } => throw new UsageException(
            $"--days: the orders are in an instance file; '{CommandLine.Program} import' makes a scenario of them"),
        { Days: DaySimulationBuilder { Sections.FromPlan: not null } } => throw new UsageException(
            $"--days: fromPlan is for one day's orders; '{CommandLine.Program} robustness' drives a plan on many days"),
        { Days: DaySimulationBuilder days } => days,
        var other => throw new UsageException(
            $"--days: {other.Name} is of kind {other.Kind}, and only logistics has days of orders; use --seeds 1..30, "
            + "since each seed draws its own arrivals and faults"),
    };

    private static string OfResampling(LogisticsSections sections)
    {
        int count = sections.AllRequests!.Count;
        string where = sections.HasRoads
            ? "at the same doors, which is easier than new customers would be"
            : "at new places nearby";
        return $"The days are resampled from one day of {Readable.Of(count, "order")}. "
            + Invariant($"Their number varies by about {Math.Sqrt(count):0}: ")
            + $"a quiet day omits some, and a busy day repeats some {where}. "
            + "The intervals do not cover how your real days differ from this one.";
    }

    /// <summary>Takes note of a fleet's depots, and returns its name for the <see cref="SharedDepot"/> if it would load
    /// elsewhere.</summary>
    private string? DepotToName(DaySimulationBuilder days)
    {
        if (days.Sections.DefaultDepot is not null && SharedDepot is not null)
        {
            return null;
        }

        IReadOnlyList<KeyValuePair<string, Vec3>> depots = days.Sections.Depots!;
        Vec3[] places = [days.DepotOfLoads, .. depots.Select(depot => depot.Value)];
        _commonDepots = [.. (_commonDepots ?? places).Intersect(places)];
        _usualDepots.Add(days.DepotOfLoads);
        return SharedDepot is { } shared && shared != days.DepotOfLoads
            ? depots.First(depot => depot.Value == shared).Key
            : null;
    }

    private ComparedFleet FleetOf(ComparisonColumn column, DaySimulationBuilder days, IEnumerable<Fault> faults)
    {
        Dictionary<string, Vec3?> loads = days.PlacesOfLoads();
        _loads ??= loads;
        LateOrderDiagnosis limits = days.Limits;
        return new ComparedFleet(
            FleetLabel.Of(column, [.. days.Sections.Vehicles!.Select(group => (group.Name.Value, group.Count))]),
            days.Vehicles,
            HasDailyCosts: days.Sections.DailyCosts > 0,
            HasLoadsElsewhere: _loads.Any(first => loads.TryGetValue(first.Key, out Vec3? own) && own != first.Value),
            MayBreakDown: days.Sections.Variation.Breakdowns > 0 || faults.Any(fault => fault is Fault.RandomCrashes))
        {
            OnlyDepotWithLoads = days.OnlyDepotWithLoads(),
            LimitsOfOrders = [.. limits.OfOrders()],
            LimitsOfDays = [.. limits.OfDays(faults)],
        };
    }

    private string OfDates(IReadOnlyList<string> dates)
    {
        string all = $"the {Readable.Of(dates.Count, "date")} of the orders, {dates[0]} to {dates[^1]}";
        string which = (seeds.Count - dates.Count) switch
        {
            < 0 => $"The days are drawn from {all}.",
            0 => $"The days are {all}.",
            _ => $"The days repeat {all}, with other delays. Each date counts once in the means and intervals.",
        };
        return which + " The intervals cover neither other seasons nor growth.";
    }

    /// <summary>A setting that changes the days is meant to; a file that does is a slip.</summary>
    private void Compare(ComparisonColumn column, (string Section, ulong Hash)[] conditions)
    {
        _conditions ??= conditions;
        string[] unequal = [.. conditions.Except(_conditions).Select(condition => condition.Section)];
        if (_inputs.Add(column.Scenario) && unequal is not [])
        {
            _refusal ??= $"--days: {column.Name} differs from the first fleet in its {string.Join(" and ", unequal)}; "
                + "all must meet the same days, so give them the same, or compare without --days";
        }

        _unequal.UnionWith(unequal);
    }
}
