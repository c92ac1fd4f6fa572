using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Crews.Passes;

/// <summary>Decides which passes begin in a session, and keeps the best. Passes vary one that may be slightly worse
/// (threshold accepting; Dueck and Scheuer 1990).</summary>
/// <param name="tasks">The session's tasks.</param>
/// <param name="budget">The bids that all passes together may ask for.</param>
internal sealed class PassSearch(PassTasks tasks, long budget)
{
    /// <summary>The share of the bids for passes of all tasks.</summary>
    private const double AllTasksShare = 0.15;

    /// <summary>At first, a pass may be worse by the price of this share of a mean duration.</summary>
    private const double Tolerance = 0.1;

    /// <summary>Prices that differ by less than this share are equal.</summary>
    private const double Rounding = 1e-9;

    /// <summary>Bounds the size of messages and drafts.</summary>
    private const int MaxLanes = 256;

    private long _bids;
    private int _begun;
    private int _ofAllTasks;

    /// <summary>The number of the pass that restores the order of arrival, which need not be cheaper; 0 until it is
    /// known whether one is needed.</summary>
    private int _restoring;
    private Pass? _varied;
    private double _variedPrice;

    /// <summary>Null until the times of the present plan are known.</summary>
    public Pass? Best { get; private set; }

    public double BestPrice { get; private set; }

    public double PresentPrice { get; private set; }

    /// <summary>Takes the passes that are over from their lanes, and begins as many as the bids so far allow.</summary>
    /// <param name="lanes">See <see cref="PassAuction.Lanes"/>.</param>
    /// <param name="progress">The share of the session's time that has passed.</param>
    /// <param name="random">The dispatcher's stream.</param>
    /// <returns>Whether any pass is under way.</returns>
    public bool Turn(List<Pass?> lanes, double progress, RandomStream random)
    {
        bool isAnyUnderWay = false;
        for (int lane = 0; lane < lanes.Count; lane++)
        {
            if (lanes[lane] is { IsOver: true } over && (Best is not null || over.IsPresent))
            {
                Judge(over, progress);
                lanes[lane] = null;
            }

            isAnyUnderWay |= lanes[lane] is not null;
        }

        double allowed = budget * Math.Min(1, progress + (tasks.Schedule.Lead / 2));
        var plans = new PassPlans(tasks, random);
        for (int lane = 0; lane < MaxLanes && progress < 1 && _bids < (isAnyUnderWay ? allowed : budget); lane++)
        {
            if (lane == lanes.Count)
            {
                lanes.Add(null);
            }

            if (lanes[lane] is null && Next(plans) is { } plan)
            {
                lanes[lane] = new Pass(tasks, plan, ++_begun, lane);
                _bids += BidsOf(plan);
                isAnyUnderWay = true;
            }
        }

        return isAnyUnderWay;
    }

    private PassPlan? Next(PassPlans plans)
    {
        if (_begun == 0)
        {
            return plans.Present();
        }

        if (_restoring == 0 && Best is not null)
        {
            PassPlan? restored = plans.InOrderOfArrival(Best);
            _restoring = restored is null ? -1 : _begun + 1;
            return restored ?? Next(plans);
        }

        if (_bids < AllTasksShare * budget || (_ofAllTasks < plans.Rules.Length && _bids < budget / 2))
        {
            return plans.OfAllTasks(_ofAllTasks++);
        }

        return _varied is null ? null : plans.Varying(_varied);
    }

    private long BidsOf(PassPlan plan)
    {
        long bids = 0;
        for (int task = 0; task < tasks.Count; task++)
        {
            bids += Math.Max(1, plan.Holdings[task]?.Team.Length ?? tasks[task].Candidates.Length);
        }

        return bids;
    }

    private void Judge(Pass pass, double progress)
    {
        double price = pass.Price();
        if (pass.IsPresent)
        {
            tasks.KeepTo(pass);
            PresentPrice = price;
        }

        double rounding = Rounding * Math.Abs(BestPrice);
        if (pass.IsPresent || price < BestPrice + (pass.Number == _restoring ? rounding : -rounding))
        {
            Best = pass;
            BestPrice = price;
        }

        CrewObjective objective = tasks.Table.Objective;
        double pace = objective.Pace + tasks.Weights.Tardiness;
        double threshold = Tolerance * (1 - progress) * pace * objective.MeanSeconds;
        if (pass.IsPresent || price <= Math.Max(_variedPrice, BestPrice + threshold))
        {
            _varied = pass;
            _variedPrice = price;
        }
    }
}
