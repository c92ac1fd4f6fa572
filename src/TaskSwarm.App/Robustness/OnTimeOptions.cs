using System.CommandLine;
using System.Text;
using TaskSwarm.App.Output;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics;
using TaskSwarm.Logistics.Days;
using TaskSwarm.Reports.Export;
using TaskSwarm.Reports.Export.Routes;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Robustness;

/// <summary><c>--on-time</c> and <c>--fit</c>. The plan is made before the run, which starts from it as from any other,
/// so that a replay need not search again.</summary>
/// <remarks>The run has a single dispatcher, even if the scenario has districts.</remarks>
internal sealed class OnTimeOptions(Terminal terminal)
{
    private const string PlanName = "on-time.csv";
    private const int MaxRounds = 4;

    /// <summary>No <c>--seed</c> of <c>robustness</c> reaches these, so its days are unseen.</summary>
    private static readonly DayRange Checks = new(2_000_000_001, 1000);

    public Option<double?> Share { get; } =
        ShareOption("Plan with slack, so that each stop is in time on this share of varying days");

    public Option<string?> Fit { get; } = Options.Text(
        "--fit", "STOPS.csv", "Take the variation of days from a table of planned and actual times");

    public static Option<double?> ShareOption(string description) => Options.Of<double?>(
        "--on-time", "SHARE", description,
        text => (ColumnReader.NumberOf(text.TrimEnd('%', ' ')) / (text.EndsWith('%') ? 100 : 1))
            is >= 0.5 and <= 0.9991 and var share ? share : null,
        "a share from 50% to 99.9%");

    /// <summary>The settings of <see cref="Fit"/>.</summary>
    public List<string> Fitted(ParseResult parsed, TableChoices? choices = null)
    {
        try
        {
            VariationFit? fit = parsed.GetValue(Fit) is { } file ? new(file, choices ?? new()) : null;
            List<string> settings = fit?.Read() ?? [];
            terminal.Error.WriteLines(fit?.Notes ?? []);
            return settings;
        }
        catch (InputException e)
        {
            throw new UsageException(e.Problems);
        }
    }

    /// <summary>The scenario with a plan that has slack, what that costs and achieves, and whether it is enough.
    /// </summary>
    public static (ScenarioResult Loaded, string[] Verdict, bool Holds) Plan(
        Terminal terminal, PortableScenario scenario, double share)
    {
        if (scenario.Simulation.HasPeers)
        {
            throw new UsageException("--on-time: peers cannot keep a plan");
        }

        PortableScenario plain = scenario;
        if (scenario.Simulation.Days is DaySimulationBuilder { BidsByDefault: true })
        {
            scenario = scenario.With($"allocation.rule={StrategyOptions.CentralRule}");
        }

        T Showing<T>(string doing, Func<T> work)
        {
            using var display = new ProgressDisplay(terminal, (time, _) => $"{doing}, {(int)time.TotalSeconds} s");
            return work();
        }

        double aim = PlanRisk.SafelyAbove(share, Checks.Count);
        double enough = (share + aim) / 2;
        ISlackPlanner planner = Showing("planning", () => scenario.With("faults=[]").Simulation.Days!.PlannerFor(aim));
        Candidate Check(PortableScenario planned)
        {
            (byte[] sheet, int late) = planned.Drive();
            var plan = new TestedPlan(scenario, PlanName, sheet);
            DayTrials checks = DayTrials.Of([plan], Checks, renegotiated: 0).MakeHere(terminal, scenario.Loader);
            return new Candidate(planned, late, plan, new(plan.Driver, checks.DaysOf(0, renegotiated: false)));
        }

        List<Candidate> rounds = [];
        RouteStop[] missed = [];
        do
        {
            string sheet = Showing("adding slack", () => string.Concat(
                planner.Plan(missed.Select(stop => (stop.Order!.Task, stop.Risk!.OnTime))).Select(CsvWriter.Line)));
            rounds.Add(Check(scenario.Following(PlanName, Encoding.UTF8.GetBytes(sheet), "fromPlan.central=true")));
            missed = Below(rounds[^1].Risk, enough);
        }
        while (missed.Length > 0 && rounds.Count < MaxRounds);

        // The search only estimates risks, so the plan without slack may be the better one.
        Candidate usual = Check(plain);
        (PortableScenario best, _, TestedPlan tested, PlanRisk risk) = rounds.Where(round => !round.IsWorseThan(usual))
            .Append(usual).MinBy(round => (
                round.Unserved, Below(round.Risk, share).Length, Below(round.Risk, enough).Length,
                round.Risk.PlannedCost))!;
        return (best.Loaded, [.. Verdict(planner.Usual, tested, risk, share)], Below(risk, share) is []);
    }

    private static RouteStop[] Below(PlanRisk risk, double share) =>
        [.. risk.Stops.Where(stop => stop.Risk!.OnTime < share).OrderBy(stop => stop.Risk!.OnTime)];

    /// <summary>A plan's times include the queues of the run that made it, so those count for its own lateness.
    /// </summary>
    private static string AdviceOn(RouteStop[] missed, RunResult usual, PlanRisk risk)
    {
        IEnumerable<string> places = usual.Metrics.Values.Where(metric => metric.Value > 0)
            .Select(metric => FleetMetrics.PlaceVisits.For(metric.Key)?.Part).OfType<string>();
        string queues = $"vehicles queue at {Listing.Some(places)}: try more capacity or fewer vehicles";
        return risk.Culprits.Select(culprit => culprit.Cause).FirstOrDefault() switch
        {
            DelayCause.Queues => queues,
            DelayCause.ThePlanItself when usual.Metrics.Find(FleetMetrics.QueuesWaitSeconds) > 0 => queues,
            DelayCause.LongRides => "rides get too long: try a longer maxRide",
            _ when missed.Any(stop => usual.Ledger.Find(stop.Order!.Task)?.Release > SimTime.Zero) =>
                "orders that are released during the day get no slack",
            _ => "try wider windows, earlier shifts, a longer maxDuty or another vehicle",
        };
    }

    private static IEnumerable<string> Verdict(RunResult usual, TestedPlan plan, PlanRisk risk, double share)
    {
        RouteStop[] missed = Below(risk, share);
        string days = $"on {Readable.Count(Checks.Count)} simulated days";
        yield return $"--on-time {RouteTable.Percent(share)} " + (missed is []
            ? $"holds {days}: the least punctual stop has {RouteTable.Percent(risk.Least)}"
            : $"is NOT reached for {Readable.Of(missed.Length, "stop")} {days}: "
                + Listing.Some(missed.Select(stop => $"{stop.Order!.Name} {RouteTable.Percent(stop.Risk!.OnTime)}"))
                + $"; {AdviceOn(missed, usual, risk)}");
        static string Use(RunResult run) => $"{Readable.Digits(run.Metrics.Values[CommonMetrics.CostTotal])} for "
            + $"{Readable.Of((long)run.Metrics.Values[FleetMetrics.RequestsServed], "order")} with "
            + Readable.Of((long)run.Metrics.Values[FleetMetrics.VehiclesUsed], "vehicle");
        double before = usual.Metrics.Values[CommonMetrics.CostTotal];
        double more = before > 0 ? (risk.PlannedCost / before) - 1 : 0;
        yield return FormattableString.Invariant(
            $"  slack costs {more:+0.0 %;-0.0 %}: {Use(plan.Driver.Calm)}, against {Use(usual)}");
        if (usual.Metrics.Find(FleetMetrics.PlanningDisclosed) == 0)
        {
            yield return "  warning: only a central search adds slack; it overrules the bids, and its savings are in "
                + "that difference";
        }

        if (risk.Days.Average(day => day.LateBreaks) is > 0 and var breaks)
        {
            yield return $"  breaks get no slack: {Readable.Digits(breaks)} a day begin after their window";
        }

        yield return "  " + plan.Scenario.Simulation.Days!.Variation;
    }

    /// <summary>A scenario with its plan, the stops that are late without any delay, and its risks.</summary>
    private sealed record Candidate(PortableScenario Scenario, int Late, TestedPlan Plan, PlanRisk Risk)
    {
        /// <summary>The orders that it leaves out, except those whose price is in its cost.</summary>
        public int Unserved => Plan.LeftOut.Count(
            order => ((IRoutingFacts)Scenario.Simulation.Facts!).RequestOf(order.Task)?.CostIfUnserved is null);

        /// <summary>Whether it is both dearer and less punctual than another, and serves no more orders.</summary>
        public bool IsWorseThan(Candidate other) => Unserved >= other.Unserved
            && Risk.PlannedCost > other.Risk.PlannedCost && (Late > other.Late || Risk.Missed > other.Risk.Missed);
    }
}
