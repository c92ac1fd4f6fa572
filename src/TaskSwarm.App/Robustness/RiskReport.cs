using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Export.Routes;
using static System.FormattableString;
using static TaskSwarm.Reports.Export.Routes.RouteTable;

namespace TaskSwarm.App.Robustness;

/// <summary>The result of <c>robustness</c> for one plan, as text, JSON and route sheet.</summary>
/// <param name="Name">The plan's file or run.</param>
/// <param name="Plan">The plan.</param>
/// <param name="Risk">Its days as planned.</param>
/// <param name="Renegotiated">The first of those days with renegotiation.</param>
/// <param name="WorstDay">The command that makes a run of the worst day.</param>
internal sealed record RiskReport(
    string Name, TestedPlan Plan, PlanRisk Risk, DayOutcome[] Renegotiated, string WorstDay)
{
    private const int Culprits = 3;
    private const int Listed = 10;

    public RouteSheet Sheet =>
        new(Simulation, Risk.Routes, Clock,
            [.. Plan.LeftOut.Select(order => new UndoneOrder(order, "not in the plan"))])
        {
            Findings = Findings,
            Summary = [.. Summary()],
        };

    private Simulation Simulation => Plan.Scenario.Simulation;

    private SheetClock Clock => new(Simulation.Calendar, Risk.Routes.Day);

    private string[] Findings => Shortfall.Sentences(Plan.Driver.Calm.Audit?.Findings, Clock.TextOf);

    private double Missed => Risk.Missed + Plan.LeftOut.Count;

    private double MeanCost => Risk.Days.Average(Cost);

    private double GoodDays => Risk.Days.Average(day => day.Missed is [] ? 1.0 : 0);

    private IEnumerable<(string Vehicle, RouteStop Stop)> Stops =>
        from tour in Risk.Routes.Tours from stop in tour.Stops where stop.Risk is not null select (tour.Vehicle, stop);

    /// <summary>The cheapest of the plans that miss fewest stops, or not clearly more on the same days. A plan that
    /// breaks a rule on paper comes last.</summary>
    public static RiskReport Best(IReadOnlyList<RiskReport> all)
    {
        IEnumerable<RiskReport> lawful = all.GroupBy(plan => plan.Findings.Length > 0).MinBy(plans => plans.Key)!;
        RiskReport most = lawful.MinBy(plan => plan.Missed)!;
        return lawful.Where(plan => plan.Missed == most.Missed
                || plan.Missed - most.Missed <= plan.Risk.Saving(most.Risk.Days, Late).HalfWidth)
            .MinBy(plan => plan.MeanCost)!;
    }

    public static IEnumerable<string> Ranking(IReadOnlyList<RiskReport> all)
    {
        RiskReport best = Best(all);
        RiskReport cheapest = all.MinBy(plan => plan.MeanCost)!;
        yield return RunListText.Table(
            ["plan", "late or left out a day", "least chance", "mean cost", "overtime at 95 %", "broken rules"],
            all.Select(plan => (string[])
            [
                plan.Name, Readable.Digits(plan.Missed), Percent(plan.Risk.Least),
                Readable.Digits(plan.MeanCost), Invariant($"{plan.Risk.Quantile(Overtime, 0.95):0} min"),
                Readable.Count(plan.Findings.Length),
            ]));
        double price = (best.MeanCost - cheapest.MeanCost) / (cheapest.Missed - best.Missed);
        bool isClear = cheapest.Missed <= best.Missed || cheapest.Findings.Length > 0 || price == 0;
        yield return $"Best: {best.Name}" + (isClear ? "."
            : $", unless a missed stop costs less than {Readable.Digits(price)}; then {cheapest.Name} is better.");
    }

    public IEnumerable<string> Lines(Terminal terminal, bool showsAll)
    {
        (string Vehicle, RouteStop Stop)[] shown =
            [.. showsAll ? Stops
                : Stops.Where(s => s.Stop.Risk!.OnTime < 1).OrderBy(s => s.Stop.Risk!.OnTime).Take(Listed)];
        string table = RunListText.Table(
            ["order", "what", "vehicle", "planned", "closes", "on time", "95 % interval", "9 days in 10"],
            shown.Select(row => row.Stop is { Risk: { } risk } stop ? (string[])
            [
                stop.Order!.Name, stop.Kind.Word(), row.Vehicle, Time(stop.Began), Time(stop.Closes),
                Percent(risk.OnTime),
                Invariant($"{100 * risk.Low:0.0} to {100 * risk.High:0.0}"),
                $"{Time(Expected(stop)?.From)} to {Time(Expected(stop)?.Until)}",
            ] : []));
        int rest = Risk.Stops.Count - shown.Length;
        return
        [
            .. Summary(), .. shown is [] ? [] : new[] { "", table },
            .. rest == 0 || shown is [] ? [] : new[] { $"--all shows the other {Readable.Of(rest, "stop")}" }, "",
            $"Open the worst day, with {Readable.Of(Risk.Worst.Missed.Length, "late stop")}:",
            "  " + ShellCommand.AsStarted(terminal, WorstDay), "",
        ];
    }

    public object Json()
    {
        object Figures(Func<DayOutcome, double> of) =>
            new { mean = Risk.Days.Average(of), median = Risk.Quantile(of, 0.5), p95 = Risk.Quantile(of, 0.95) };
        object? Saved(Func<DayOutcome, double> of) => Risk.Saving(Renegotiated, of) is { Count: > 1 } saved
            ? new { mean = saved.Mean, halfWidth = saved.HalfWidth }
            : null;
        DayOutcome worst = Risk.Worst;
        return new
        {
            plan = Name,
            leftOut = Plan.LeftOut.Select(order => order.Name),
            findings = Findings,
            daysAllOnTime = GoodDays,
            lateStops = Figures(Late),
            lateBreaks = Figures(day => day.LateBreaks),
            overtimeMinutes = Figures(Overtime),
            plannedCost = Risk.PlannedCost,
            cost = Figures(Cost),
            culprits = Risk.Culprits.Take(Culprits).Select(
                c => new { order = c.Stop.Order!.Name, days = c.Days, cause = Words(c.Cause), lateStops = c.Late }),
            renegotiatedDays = Renegotiated.Length,
            unservedIfRenegotiated = Renegotiated.Select(Unserved).DefaultIfEmpty().Average(),
            renegotiationSaves = new { lateStops = Saved(Late), overtimeMinutes = Saved(Overtime), cost = Saved(Cost) },
            worstDay = new { day = worst.Day, lateStops = Late(worst), cost = worst.Cost, command = WorstDay },
            stops = Stops.Select(row => new
            {
                order = row.Stop.Order!.Name,
                what = row.Stop.Kind.Word(),
                vehicle = row.Vehicle,
                planned = Clock.TextOf(row.Stop.Began),
                onTime = row.Stop.Risk!.OnTime,
                interval = new[] { row.Stop.Risk.Low, row.Stop.Risk.High },
                range = new[] { Clock.TextOf(row.Stop.Risk.From), Clock.TextOf(row.Stop.Risk.Until) },
            }),
        };
    }

    private static double Late(DayOutcome day) => day.Missed.Length;

    private static double Unserved(DayOutcome day) => day.Begins.Count(at => at < 0);

    private static double Overtime(DayOutcome day) => day.Overtime;

    private static double Cost(DayOutcome day) => day.Cost;

    private static string Words(DelayCause cause) =>
        cause == DelayCause.LongRides ? "rides beyond maxRide" : Readable.Words($"{cause}");

    private string Time(SimTime? time) => time is { } at ? Clock.TextOf(at, Clock.DateOf(Risk.Routes.Day)?.Date) : "";

    private IEnumerable<string> Summary()
    {
        string Figures(Func<DayOutcome, double> of) => $"median {Readable.Digits(Risk.Quantile(of, 0.5))}, "
            + $"95th percentile {Readable.Digits(Risk.Quantile(of, 0.95))}";
        string Saved(Func<DayOutcome, double> of) => Risk.Saving(Renegotiated, of) is var saved && saved.HalfWidth > 0
            ? Invariant($"{-saved.Mean:+0.##;-0.##;0} ± {saved.HalfWidth:0.##}")
            : Invariant($"{-saved.Mean:+0.##;-0.##;0}");
        double breaks = Risk.Days.Average(day => day.LateBreaks);
        double undone = Risk.Days.Average(Unserved);
        string?[] lines =
        [
            Plan.LeftOut is [] ? null : $"{Name} leaves out {Readable.Of(Plan.LeftOut.Count, "order")}: "
                + Listing.Some(Plan.LeftOut.Select(order => order.Name)),
            .. Findings.Select(finding => $"{Name} breaks a rule as planned: {finding}"),
            $"{Name}: {Readable.Of(Risk.Stops.Count, "stop")}, all on time on {Percent(GoodDays)} of "
                + Readable.Of(Risk.Days.Count, "day"),
            $"  late stops     mean {Readable.Digits(Risk.Missed)}, {Figures(Late)}"
                + (undone > 0 ? $"; {Readable.Digits(undone)} a day are not served at all" : ""),
            $"  overtime, min  {Figures(day => Math.Round(day.Overtime, 1))}",
            $"  cost           planned {Readable.Digits(Risk.PlannedCost)}, {Figures(Cost)}",
            breaks == 0 ? null : $"  late breaks    mean {Readable.Digits(breaks)}",
            Renegotiated is [] ? null : $"  renegotiating  changes late stops by {Saved(Late)}, overtime by "
                + $"{Saved(Overtime)} min and cost by {Saved(Cost)} a day ({Readable.Of(Renegotiated.Length, "day")})",
            Renegotiated.Sum(Unserved) == 0 ? null
                : $"                 but {Readable.Digits(Renegotiated.Average(Unserved))}"
                + " of its late stops a day are not served at all, which lowers its cost",
            $"  variation      {Simulation.Days!.Variation}",
            .. Risk.Culprits.Take(Culprits).Select(c =>
                $"  {c.Stop.Order!.Name} ruins {Readable.Of(c.Days, "day")}, mostly by {Words(c.Cause)}: it is planned "
                + $"for {Time(c.Stop.Began)}"
                + (c.Cause == DelayCause.LongRides ? "" : $" and closes at {Time(c.Stop.Closes)}")
                + Invariant($"; late stops then: {c.Late:0.#}")),
        ];
        return lines.OfType<string>();
    }
}
