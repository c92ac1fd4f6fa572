using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;
using Amounts = System.Collections.Generic.IReadOnlyList<System.Collections.Generic.KeyValuePair<string, double>>;

namespace TaskSwarm.Logistics;

/// <summary>An entry of <c>vehicles</c>: a group of identical vehicles.</summary>
[Section("a group of vehicles")]
internal sealed record VehicleGroup(
    [Name("name of the vehicle; with a count, the prefix of numbered names")] Located<string> Name,
    [Field("number of vehicles", Min = 0, Max = 100_000, Default = 1)] int Count,
    [Field(
        "where it starts, and by default ends: the name of a depot, or a place. With first-stop it starts at its "
        + "first customer, and needs the field end")]
    Located<TourEndpoint> Depot,
    [Field(
        "speed on a free road; with a matrix, only for estimates and 40km/h by default", Min = "0.01m/s",
        Max = "1000m/s")]
    double? Speed,
    [Field("route length over straight-line distance; 1 for drones", Min = 1, Max = 10, Default = 1)] double Detour,
    [Field(
        "capacity per vehicle in each dimension (default: unlimited)", Min = 0, Max = 1_000_000_000,
        MinItems = 1, MaxItems = LoadVector.MaxDimensions)]
    Located<Amounts>? Capacity,
    [Field("maximum distance of a tour, unless the vehicle charges on the way", Above = "0m")] double? Range,
    [Instant("earliest departure and latest return, as times of day")] DayWindow? Shift,
    [Duration("time between two tours", Default = "0s")] SimDuration Turnaround,
    [Field("cost per kilometre", Min = 0.001, Max = 1_000_000, Default = 1)] double CostPerKm,
    [Field("cost of each tour", Min = 0, Max = 1_000_000, Default = 0)] double FixedCost,
    [Name("equipment and driver skills that orders can require", OrSingle = true, MaxItems = 1000)]
    IReadOnlyList<Located<string>>? Skills,
    [Field("end of the last tour: the name of a depot, a place, or last-stop (default: their depot)")]
    Located<TourEndpoint>? End,
    [Field(
        "wages for each hour from leaving the depot to the end of the tour, waiting included", Min = 0, Max = 1_000_000,
        Default = 0)]
    double CostPerHour,
    [Field(
        "maximum stops in a shift; consecutive orders at one door count as one stop, and loading at its depot does "
        + "not count", Min = 1, Max = 1_000_000)]
    int? MaxStops,
    [Duration("maximum time from first leaving the depot to the end of the last tour", Above = "0s", Max = "3650d")]
    SimDuration? MaxDuty,
    [Field("breaks of their drivers", MinItems = 1, MaxItems = 64)] IReadOnlyList<BreakDeclaration>? Breaks,
    [Name("travel time profile, such as van, truck or bike")] Located<string>? Profile,
    [Field("factor on its speed, also on that of a matrix or of streets", Min = 0.01, Max = 10, Default = 1)]
    double SpeedFactor,
    [Field("cost per hour of driving, in addition to wages", Min = 0, Max = 1_000_000, Default = 0)]
    double CostPerDrivingHour,
    [Duration("time to charge the whole range, in their depot or at chargers", Above = "0s", Max = "10d")]
    SimDuration? ChargeTime,
    [Field("id of the first vehicle in plans for VROOM", Min = 0)] long? Id,
    [Field("description in plans for VROOM")] string? Description,
    [Field(
        "maximum number of pickups and deliveries, each counted separately; instead of maxStops",
        Min = 0, Max = 1_000_000)] int? MaxTasks,
    [Duration("maximum driving time per vehicle and shift", Max = "3650d")] SimDuration? MaxDriving,
    [Field("whether breaks that fall before or after the tours must also fit into the shift", Default = false)]
    bool AllBreaks,
    [Field(
        "a break that the driver must take each time after so much work or driving")] BreakAfterDeclaration? BreakAfter,
    [Field(
        "where the vehicle is at fromPlan.now (default: where the plan implies)", Min = "-20000km", Max = "20000km",
        Dimensions = 2, FixedAtStart = "the plan is read at the start")]
    Vec3? Position,
    [Field("gross weight, for limits on streets (default: the profile's)", Above = 0, Max = 200)] double? Tonnes,
    [Field("height, for limits on streets (default: the profile's)", Above = "0m", Max = "10m")] double? Height,
    [Field("width, for limits on streets (default: the profile's)", Above = "0m", Max = "10m")] double? Width,
    [Field("texts for its route sheet, such as \"driver: Kim\"", OrSingle = true, MaxItems = 1000)]
    IReadOnlyList<string>? Notes,
    [Field("mass of a drone without load; its range then shrinks with the load's kg", Above = "0kg", Max = "10t")]
    double? Mass,
    [Field("cost of having a vehicle for a day, used or not", Min = 0, Max = 1_000_000, Default = 0)] double CostPerDay,
    [Field("share of its range that it has at the start", Default = "100%")] double Charge)
    : ICheckedSection
{
    /// <summary>Converts cost per kilometre in the scenario's currency to internal units per millimetre.</summary>
    private const double CostScale = 1000;

    private const double UsualSpeed = 40 / 3.6;

    /// <summary>Whether the group uses a feature that only works with an <see cref="ITravelModel"/>.</summary>
    public bool NeedsTravelModel => ChargeTime is not null || CostPerDrivingHour > 0 || IsOpenEnded || HasOpenStart;

    public bool HasOpenStart => Depot.Value.Depot == TourEndpoint.FirstStop && End is not null && !IsOpenEnded;

    public bool IsOpenEnded => End?.Value.Depot == TourEndpoint.LastStop;

    /// <summary>The breaks in the order in which they are planned.</summary>
    public IEnumerable<BreakDeclaration>? BreaksInOrder() => Breaks?.OrderBy(b => AllBreaks ? 0 : b.Window.To.Micros);

    /// <summary>The ids of the breaks in VROOM's format, in the same order. Charging has the other positive ids.
    /// </summary>
    public IEnumerable<long> BreakIds() => (BreaksInOrder() ?? []).Select((rest, number) => rest.Id ?? number + 1);

    public void Check(SectionProblems problems)
    {
        Shift?.Check(problems, nameof(Shift));
        if (MaxTasks is not null && MaxStops is not null)
        {
            problems.Add(nameof(MaxTasks), "a second limit beside maxStops", "only one of the two");
        }

        if (Mass is not null && Range is null)
        {
            problems.Add(nameof(Range), "a mass without a range", "how far the drone gets without a load");
        }

        if (Charge < 1 && Range is null)
        {
            problems.Add(nameof(Range), "a charge without a range", "how far a full battery lasts");
        }

        if (ChargeTime is not null && Range is null)
        {
            problems.Add(nameof(Range), "a chargeTime without a range", "how far a full battery lasts");
        }
    }

    public int ShiftsOn(TimeOfDayConverter days) => Shift is null ? 1 : days.Count;

    public TimeWindow ShiftOn(TimeOfDayConverter days, int day) =>
        Shift is null ? TimeWindow.Always with { Ready = days.Start } : days.On(day, Shift);

    /// <summary>Creates the vehicles, without skills and roads. Without an end they return to their depot.</summary>
    public IEnumerable<VehicleSpec> Make(Vec3 depot, LoadVector capacity, TimeOfDayConverter days, Vec3? end) =>
        from name in NumberedNames.Of(Name.Value, Count)
        from day in Enumerable.Range(0, ShiftsOn(days))
        let elsewhere = end == depot ? null : end
        select new VehicleSpec(
            ShiftsOn(days) == 1 ? name : Invariant($"{name}/day-{day + 1}"),
            depot,
            capacity,
            PaceNanos: (long)Math.Ceiling(1_000_000 / ((Speed ?? UsualSpeed) * SpeedFactor)),
            DetourPermille: (long)Math.Ceiling(Detour * 1000),
            Range is { } metres ? (long)(metres * 1000) : VehicleSpec.Unlimited,
            ShiftOn(days, day),
            CostPerMillimetre: Math.Max(1, (long)Math.Round(CostPerKm * CostScale)),
            FixedCost: (long)Math.Round(FixedCost * CostScale * 1_000_000),
            Turnaround.Micros)
        {
            End = IsOpenEnded ? depot : elsewhere,
            IsOpenEnded = IsOpenEnded,
            HasOpenStart = HasOpenStart,
            Duty = DutyOn(days, day),
            TimeFactor = 1 / SpeedFactor,
            ChargeMicros = ChargeTime?.Micros ?? 0,
            UsedAtStartMillimetres = day == 0 ? (long)Math.Round((1 - Charge) * 1000 * (Range ?? 0)) : 0,
        };

    private DayWindow InShift(DayWindow rest) =>
        Shift?.From > rest.From && (AllBreaks || Shift.From < rest.To) ? rest with { From = Shift.From } : rest;

    private static long PerSecond(double perHour) => (long)Math.Round(perHour * CostScale * 1_000_000 / 3600);

    /// <summary>The group's working-time rules for one day; null if the scenario sets none.</summary>
    private DutyRules? DutyOn(TimeOfDayConverter days, int day)
    {
        var rules = new DutyRules
        {
            Breaks = BreaksInOrder()
                ?.Select(b => new DriverBreak(days.On(day, InShift(b.Window)), b.Duration.Micros)).ToArray(),
            BreakAfter = BreakAfter?.ToRule(),
            TakesAllBreaks = AllBreaks,
            CountsTasks = MaxTasks is not null,
            MaxDrivingMicros = MaxDriving?.Micros,
            CostPerSecond = PerSecond(CostPerHour),
            CostPerDrivingSecond = PerSecond(CostPerDrivingHour),
            MaxStops = MaxStops ?? MaxTasks ?? int.MaxValue,
            MaxDutyMicros = MaxDuty?.Micros ?? DutyRules.Unlimited,
        };
        return rules == new DutyRules { TakesAllBreaks = AllBreaks } ? null : rules;
    }
}

[Section("a break")]
internal sealed record BreakDeclaration(
    [Instant("time window for the start of the break, as times of day")] DayWindow Window,
    [Duration("duration of the break", Above = "0s", Max = "3650d")] SimDuration Duration,
    [Field("id in plans for VROOM", Min = 0)] long? Id,
    [Field("description on route sheets")] string? Description) : ICheckedSection
{
    public void Check(SectionProblems problems) => Window.Check(problems, nameof(Window));
}

[Section("a rule for breaks")]
internal sealed record BreakAfterDeclaration(
    [Duration("longest work without a break, short waits included", Min = "1min", Max = "10d")] SimDuration? Work,
    [Duration("longest driving without a break", Min = "1min", Max = "10d")] SimDuration? Driving,
    [Duration("duration of the break", Min = "1min", Max = "2d")] SimDuration Takes) : ICheckedSection
{
    public BreakRule ToRule() =>
        new(Work?.Micros ?? DutyRules.Unlimited, Driving?.Micros ?? DutyRules.Unlimited, Takes.Micros);

    public void Check(SectionProblems problems)
    {
        if ((Work ?? Driving) is null)
        {
            problems.Add(nameof(Work), "a break that is never due", "work, driving or both, such as work: 6h");
        }
    }
}

/// <summary>Where a vehicle starts or ends: a depot by its name, or any place.</summary>
internal sealed record TourEndpoint(string? Depot, Vec3 At) : IShaped<TourEndpoint>
{
    /// <summary>The special depot name which means that a tour ends at its last stop.</summary>
    public const string LastStop = "last-stop";

    /// <summary>The special depot name which means that a tour begins at its first stop.</summary>
    public const string FirstStop = "first-stop";

    public static Shape<TourEndpoint> Shaped { get; } = Shape.Form(
        scalar: Shape.Name().Select(name => new TourEndpoint(name, default)),
        list: PlaceShape.OnEarth.Select(at => new TourEndpoint(null, at)));
}
