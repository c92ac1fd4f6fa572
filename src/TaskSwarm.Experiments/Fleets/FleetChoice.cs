using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Store;
using static TaskSwarm.Experiments.Fleets.SampledDays;

namespace TaskSwarm.Experiments.Fleets;

/// <summary>One column of a comparison over days.</summary>
internal sealed class FleetRecord
{
    public FleetRecord(ComparisonResult result, int column, int[] days)
    {
        SampledDays sample = result.Plan.Sample!;
        int[][] observations = sample.Observations(days);
        double On(int day, string metric) => result.Runs[column][day].Metrics.GetValueOrDefault(metric);
        double[] Of(string metric) => [.. observations.Select(same => same.Average(day => On(day, metric)))];
        double ShareOn(int day) => On(day, Orders) == 0 ? 1 : On(day, OnTime) / On(day, Orders);
        double unseen = sample.Fleets[column] is { Vehicles: 1, MayBreakDown: true }
            ? RatioEstimate.LoneBreakdownLoss
            : RatioEstimate.UsualLoss;

        Column = column;
        Name = result.Columns[column].Name;
        Vehicles = sample.Fleets[column].Vehicles;
        MeanUsed = Of(Used).Average();
        ServedShare = RatioEstimate.Of(Of(Served), Of(Orders)) with { UnseenLoss = unseen };
        OnTimeShare = RatioEstimate.Of(Of(OnTime), Of(Orders)) with { UnseenLoss = unseen };
        CostPerDay = RatioEstimate.Of(Of(Cost), [.. observations.Select(_ => 1.0)]);
        CostPerOrder = RatioEstimate.Of(Of(Cost), Of(Served));
        WorstDay = days.MinBy(day => (ShareOn(day), -On(day, Orders)));
        WorstShare = ShareOn(WorstDay);
        ConfidenceInterval onTime = OnTimeShare.AsShare();
        if (onTime.Low >= sample.Level || onTime.High < sample.Level)
        {
            MeetsLevel = onTime.Low >= sample.Level;
        }
    }

    public int Column { get; }

    public string Name { get; }

    public int Vehicles { get; }

    public double MeanUsed { get; }

    public RatioEstimate ServedShare { get; }

    /// <summary>Of all orders, served or not.</summary>
    public RatioEstimate OnTimeShare { get; }

    public RatioEstimate CostPerDay { get; }

    /// <summary>For each served order, so that serving fewer saves nothing.</summary>
    public RatioEstimate CostPerOrder { get; }

    /// <summary>A day's orders at that cost. It ranks fleets alike, without the noise of how many orders came.
    /// </summary>
    public RatioEstimate CostOfAllOrders => CostPerDay.Over(ServedShare);

    /// <summary>The index of the day with the lowest share on time; of several, the busiest.</summary>
    public int WorstDay { get; }

    public double WorstShare { get; }

    /// <summary>Null if the level lies within its interval.</summary>
    public bool? MeetsLevel { get; }
}

/// <summary>Finds the cheapest fleet that meets a level of service, on the days that all fleets have finished.
/// </summary>
internal sealed class FleetChoice
{
    /// <summary>Figures that agree to so many decimals differ only in the order of their sums.</summary>
    private const int Decimals = 9;

    public FleetChoice(ComparisonResult result)
    {
        Days = [.. Enumerable.Range(0, result.Seeds.Count).Where(day => result.Runs.All(runs => runs[day].Counts))];
        Fleets = Days is [] ? [] : [.. result.Columns.Select((_, column) => new FleetRecord(result, column, Days))];
        Obstacle = ObstacleOf(result);
        FleetRecord[] byCost = [.. Fleets.OrderBy(CostOf).ThenBy(fleet => fleet.Vehicles)];
        Candidate = Array.Find(byCost, fleet => fleet.MeetsLevel == true);
        Rivals = Array.FindAll(byCost, fleet => fleet != Candidate && fleet.MeetsLevel != false && MayBeCheaper(fleet));
        Reference = Candidate ?? byCost.MaxBy(fleet => Math.Round(fleet.OnTimeShare.Value, Decimals));
    }

    /// <summary>The indices of the days that count.</summary>
    public int[] Days { get; }

    /// <summary>By column; empty if no day counts.</summary>
    public FleetRecord[] Fleets { get; }

    /// <summary>Why no choice can be made, whatever the figures are; null if one can.</summary>
    public string? Obstacle { get; }

    /// <summary>The cheapest of the fleets that are shown to meet the level; null if none is.</summary>
    public FleetRecord? Candidate { get; }

    /// <summary>The others that may meet it for less, the cheapest first.</summary>
    public FleetRecord[] Rivals { get; }

    /// <summary>Whether the answer is known, which may be that no fleet will do.</summary>
    public bool IsDecided => Obstacle is null && Rivals is [];

    /// <summary>The fleet with which the others are compared: the candidate, or else the cheapest of the most punctual.
    /// Null if no day counts.</summary>
    public FleetRecord? Reference { get; }

    /// <summary>The fleets whose worst day is worth opening: the reference, and the next cheaper by the day that is not
    /// shown to meet the level. A fleet that is never late has no such day.</summary>
    public FleetRecord[] WithWorstDays()
    {
        FleetRecord[] late = Array.FindAll(Fleets, fleet => fleet.WorstShare < 1);
        IEnumerable<FleetRecord> cheaper = late
            .Where(fleet => fleet.MeetsLevel != true && fleet.CostPerDay.Value < Reference!.CostPerDay.Value)
            .OrderByDescending(fleet => fleet.CostPerDay.Value);
        return [.. late.Where(fleet => fleet == Reference), .. cheaper.Take(1)];
    }

    private static double CostOf(FleetRecord fleet) =>
        fleet.ServedShare.Value > 0 ? Math.Round(fleet.CostPerOrder.Value, Decimals) : double.PositiveInfinity;

    /// <summary>At the very same cost, a fleet has only added vehicles that are never used.</summary>
    private bool MayBeCheaper(FleetRecord fleet) => Candidate is null
        || (CostOf(fleet) != CostOf(Candidate) && fleet.CostOfAllOrders.CostAbove(Candidate.CostOfAllOrders).Low < 0);

    private string? ObstacleOf(ComparisonResult result)
    {
        if (result.All.Any(run => run.Outcome == RunState.Failed && !run.Counts))
        {
            return "runs have failed, and their days may be the hard ones";
        }

        bool HasOtherOrders(int day) => result.Runs.DistinctBy(runs => runs[day].Metrics[Orders]).Count() > 1;
        string[] unequal = [.. result.Plan.Sample!.Unequal.Union(Days.Any(HasOtherOrders) ? ["orders"] : [])];
        if (unequal is not [])
        {
            return $"the fleets do not meet the same {string.Join(" and ", unequal)}";
        }

        return result.Plan.Sample.Observations(Days).Length < 2 ? "an interval needs two different days" : null;
    }
}
