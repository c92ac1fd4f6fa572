using System.Globalization;
using TaskSwarm.App.Comparisons;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Fleets;
using TaskSwarm.Hosting;
using static System.FormattableString;

namespace TaskSwarm.App.Fleets;

/// <summary>The findings of a comparison over days, in the wording that all formats share.</summary>
/// <param name="result">The runs.</param>
/// <param name="choice">What follows from them.</param>
/// <param name="usesLabels">Whether fleets have their labels for people, or else the names of their columns.</param>
internal sealed class FleetSummary(ComparisonResult result, FleetChoice choice, bool usesLabels)
{
    public const string Legend = "Shares are of all orders: one that is not served is not on time. Fleets are ranked "
        + "by their cost per served order. Ranges and ± are 95 % confidence intervals.";

    public static IReadOnlyList<string> Heads =>
        ["fleet", "used", "served", "on time", "worst\nday", "cost\nper day", "per\norder"];

    public FleetChoice Choice => choice;

    public string Title
    {
        get
        {
            string finished = Choice.Days.Length < result.Seeds.Count ? Invariant($"{Choice.Days.Length} of ") : "";
            return $"{result.Plan.Scenario}: {Readable.Of(result.Columns.Count, "fleet")} over "
                + finished + Readable.Of(result.Seeds.Count, "day");
        }
    }

    public IEnumerable<string[]> Rows =>
        from fleet in Choice.Fleets
        let onTime = fleet.OnTimeShare.AsShare()
        let range = double.IsNaN(onTime.Low) ? "" : $" ({Percent(onTime.Low)}-{Percent(onTime.High)})"
        select new[]
        {
            NameOf(fleet), Invariant($"{fleet.MeanUsed:0.0}/{fleet.Vehicles}"), Percent(fleet.ServedShare.Value) + " %",
            $"{Percent(onTime.Mean)} %{range}", Percent(fleet.WorstShare) + " %", Cost(fleet.CostPerDay.AsMean()),
            double.IsFinite(fleet.CostPerOrder.Value) ? Invariant($"{fleet.CostPerOrder.Value:0.00}") : "-",
        };

    /// <summary>The lists below the table, by their titles. Some may be empty.</summary>
    public (string Title, IEnumerable<string> Lines)[] Lists =>
    [
        ($"Against {NameOf(Choice.Reference!)}, day by day", Choice.Fleets.Where(IsOther).Select(Difference)),
        .. result.Metrics.Take(result.Plan.Metrics.Count).Select(metric => (
            metric.Label.Title,
            Choice.Fleets.Select(fleet => $"{NameOf(fleet)}: {ComparisonSummary.Mean(metric, fleet.Column)}"))),
        (ComparisonSummary.WithFindingsTitle, ComparisonSummary.WithFindings(result)),
        (ComparisonWarnings.Title, ComparisonWarnings.Lines(result)),
        ("The days", result.Plan.Sample!.Notes),
    ];

    public string Verdict
    {
        get
        {
            string level = Invariant($"{100 * result.Plan.Sample!.Level:0.###} % of the orders on time");
            return Choice switch
            {
                { Obstacle: string obstacle } => $"The days do not decide: {obstacle}.",
                { IsDecided: false } => $"The days do not decide which is the cheapest fleet with {level}. {Doubts()}"
                    + (Choice.Candidate is null ? Limit(Choice.Reference!) : ""),
                { Candidate: { } best } =>
                    $"{NameOf(best)} is the cheapest fleet with at least {level}.{Unserved(best)}",
                _ => $"No fleet has {level}. The nearest is {NameOf(Choice.Reference!)}, with "
                    + $"{Percent(Choice.Reference!.OnTimeShare.Value)} %.{Limit(Choice.Reference)}",
            };
        }
    }

    /// <summary>What may make the verdict wrong, whatever the days show.</summary>
    public IEnumerable<string> Caveats()
    {
        SampledDays sample = result.Plan.Sample!;
        string[] Those(Func<ComparedFleet, bool> isMeant) =>
            [.. Choice.Fleets.Where(fleet => isMeant(sample.Fleets[fleet.Column])).Select(NameOf)];
        if (Those(fleet => fleet.HasLoadsElsewhere) is [_, ..] moved)
        {
            yield return $"The loads lie at other places for {Readable.List(moved)} than for "
                + $"{NameOf(Choice.Fleets[0])}, which changes costs and times. If that is not meant, give all fleets "
                + "a depot at the same place, and the orders no other. With "
                + "tables, --depot LAT,LON puts the loads and the vehicles at one place.";
        }

        if (Those(fleet => fleet.OnlyDepotWithLoads is not null) is [_, ..] fetching)
        {
            string depot = sample.Fleets.Select(fleet => fleet.OnlyDepotWithLoads).OfType<string>().First();
            yield return $"All loads lie in the depot {depot}, so the vehicles of {Readable.List(fetching)} that start "
                + "elsewhere must fetch them there, and their depots cannot pay. If every depot has the goods, give "
                + "the orders the depot 'any' (column depot); else give each order the depot that has its load.";
        }

        if (Those(fleet => !fleet.HasDailyCosts) is [_, ..] free && free.Length < sample.Fleets.Count)
        {
            yield return $"Some fleets have daily costs, but not {Readable.List(free)}, whose cost may be too low. "
                + "Give all vehicles a costPerDay (column cost_per_day).";
        }

        if (sample.OrdersAfterTheirNight > 0)
        {
            yield return Invariant($@"Working days begin at {sample.Morning:hh\:mm} for all fleets. That keeps ")
                + $"{Readable.Of(sample.OrdersAfterTheirNight, "order")} from the end of the night shift before, so "
                + "a fleet that works only nights may look worse than it is. Compare such fleets among themselves.";
        }

        if (sample.AssumedFiles is not [])
        {
            yield return $"Assumptions about {Readable.List(sample.AssumedFiles)} could change this result; "
                + "the warnings name them.";
        }
    }

    public string NameOf(FleetRecord fleet) => usesLabels ? result.Plan.Sample!.Fleets[fleet.Column].Label : fleet.Name;

    public string WorstDayTitle(FleetRecord fleet) => $"Open the worst day of {NameOf(fleet)}, "
        + $"{result.Plan.Sample!.DateOf(fleet.WorstDay) ?? Invariant($"day {result.Seeds[fleet.WorstDay]}")}:";

    /// <summary>Only all orders are 100 %.</summary>
    private static string Percent(double share) => share switch
    {
        double.NaN => "-",
        >= 1 => "100",
        _ => Invariant($"{Math.Min(100 * share, 99.9):0.0}"),
    };

    private static string Cost(ConfidenceInterval cost) =>
        Written(cost, 1, Math.Abs(cost.Mean) < 100 ? "0.0" : "#,0");

    private static string Written(ConfidenceInterval estimate, double scale, string format)
    {
        string Number(double value) => (scale * value).ToString(format, CultureInfo.InvariantCulture);
        double half = estimate.High - estimate.Mean;
        return Number(estimate.Mean) + (double.IsNaN(half) ? "" : $" ± {Number(half)}");
    }

    private static string Unserved(FleetRecord fleet) => fleet.ServedShare.Value < 1
        ? $" It leaves {Readable.Significant(100 * (1 - fleet.ServedShare.Value), 2)} % of the orders unserved."
        : "";

    /// <summary>What keeps a fleet below the level, other than its size.</summary>
    private string Limit(FleetRecord fleet)
    {
        if (fleet.OnTimeShare.Value >= result.Plan.Sample!.Level)
        {
            return "";
        }

        ComparedFleet known = result.Plan.Sample.Fleets[fleet.Column];
        if (fleet.MeanUsed > fleet.Vehicles - 1)
        {
            return known.LimitsOfOrders is []
                ? ""
                : $" More of the same vehicles would not help all orders: {string.Join("; ", known.LimitsOfOrders)}.";
        }

        string[] limits = [.. known.LimitsOfOrders, .. known.LimitsOfDays];
        return $" {NameOf(fleet)} leaves vehicles unused, so its size is not the limit" + (limits is []
            ? ". Its worst day shows which orders are late; a higher --on-time plans more slack."
            : $": {string.Join("; ", limits)}.");
    }

    private bool IsOther(FleetRecord fleet) => fleet != Choice.Reference;

    private string Difference(FleetRecord fleet)
    {
        static string Sign(ConfidenceInterval difference) => difference.Mean >= 0 ? "+" : "";
        ConfidenceInterval onTime = fleet.OnTimeShare.ShareAbove(Choice.Reference!.OnTimeShare);
        ConfidenceInterval cost = fleet.CostPerDay.CostAbove(Choice.Reference.CostPerDay);
        return $"{NameOf(fleet)}: on time {Sign(onTime)}{Written(onTime, 100, "0.0")} points, "
            + $"cost per day {Sign(cost)}{Cost(cost)}";
    }

    private string Doubts()
    {
        string[] RivalsThat(bool? meet) => [.. Choice.Rivals.Where(f => f.MeetsLevel == meet).Select(NameOf)];
        List<string> sentences = [];
        if (Choice.Candidate is { } safe)
        {
            sentences.Add(RivalsThat(meet: true) is [_, ..] equals
                ? $"{Readable.List([NameOf(safe), .. equals])} meet that level, at costs that may differ by chance."
                : $"{NameOf(safe)} meets that level.");
        }

        if (RivalsThat(meet: null) is [_, ..] open)
        {
            sentences.Add($"{Readable.List(open)} may or may not meet it.");
        }

        sentences.Add(result.Plan.Sample!.Dates.Count > 0 ? "More dates may decide." : "More --days may decide.");
        return string.Join(' ', sentences);
    }
}
