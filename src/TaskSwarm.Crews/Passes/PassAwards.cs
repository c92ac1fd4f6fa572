using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Passes;

/// <summary>A bid for a task, with the index of its bidder in <see cref="PassTask.Candidates"/>.</summary>
internal readonly record struct CandidateBid(int Candidate, PassBid Bid);

/// <summary>Winner determination in a pass: the lowest bid wins, or the cheapest team.</summary>
internal static class PassAwards
{
    /// <summary>Settles a task by its bids, which are no refusals and ascend by candidate. If its holders cannot keep
    /// it, it stays unsettled, to be auctioned.</summary>
    public static void Decide(PassTasks tasks, Pass pass, int task, ReadOnlySpan<CandidateBid> bids)
    {
        PassAward? kept = pass.Plan.Holdings[task];
        PassAward? holding = kept ?? Winner(tasks, pass, task, bids);
        if (holding is not null && bids.Length >= holding.Team.Length && TryPlace(tasks, pass, task, holding, bids))
        {
            return;
        }

        if (kept is null || pass.IsPresent)
        {
            pass.LeaveOut(task);
        }
        else
        {
            pass.Plan.Holdings[task] = null;
        }
    }

    private static bool TryPlace(
        PassTasks tasks, Pass pass, int task, PassAward holding, ReadOnlySpan<CandidateBid> bids)
    {
        CrewTaskTable table = tasks.Table;
        int number = tasks[task].Number;
        (SimTime start, SimTime end, _, _, _) = BidOf(holding.Team[0], bids);
        if (holding.Team.Length > 1)
        {
            long work = 0;
            foreach (int member in holding.Team)
            {
                PassBid bid = BidOf(member, bids);
                start = SimTime.Max(start, bid.Start);
                work = Math.Max(work, table.WorkedOn(number, bid.Start, bid.End).Micros);
            }

            end = table.EndOf(number, start, work);
            if (table.IsTooLate(number, start, end))
            {
                return false;
            }
        }

        pass.Place(task, holding, start, end);
        foreach (int member in holding.Team)
        {
            pass.Add(task, tasks[task].Candidates[member], BidOf(member, bids));
        }

        return true;
    }

    private static PassBid BidOf(int candidate, ReadOnlySpan<CandidateBid> bids)
    {
        int at = 0;
        while (bids[at].Candidate != candidate)
        {
            at++;
        }

        return bids[at].Bid;
    }

    private static PassAward? Winner(PassTasks tasks, Pass pass, int task, ReadOnlySpan<CandidateBid> bids)
    {
        if (tasks.Table[tasks[task].Number].IsCoalition)
        {
            return CheapestTeam(tasks, pass, task, bids);
        }

        (int At, double Price) best = (-1, double.PositiveInfinity);
        (int At, double Price) next = best;
        foreach (ref readonly CandidateBid bid in bids)
        {
            double price = PriceOf(tasks, pass, task, bid);
            if (price < next.Price)
            {
                (best, next) = price < best.Price ? ((bid.Candidate, price), best) : (best, (bid.Candidate, price));
            }
        }

        return best.At < 0 ? null : new PassAward(
            [best.At], pass.Number, best.Price, next.At < 0 ? -1 : tasks[task].Candidates[next.At].Agent,
            next.At < 0 ? 0 : next.Price);
    }

    private static PassAward? CheapestTeam(PassTasks tasks, Pass pass, int task, ReadOnlySpan<CandidateBid> bids)
    {
        Invitee[] candidates = tasks[task].Candidates;
        var teams = new CheapestTeamSelector(tasks.Table.Plan.Whole, tasks.Table.WholeOf(tasks[task].Number));
        foreach (ref readonly CandidateBid bid in bids)
        {
            teams.Add(candidates[bid.Candidate].Agent, PriceOf(tasks, pass, task, bid), bid.Bid.Cost);
        }

        return teams.Compose(out double price) is { } team
            ? new PassAward([.. team.Select(tasks[task].IndexOf)], pass.Number, price)
            : null;
    }

    /// <summary>As in a first call, the task is priced as if it ended last.</summary>
    private static double PriceOf(PassTasks tasks, Pass pass, int task, in CandidateBid made)
    {
        (_, PassBid bid) = made;
        PassTask offered = tasks[task];
        ref readonly Invitee bidder = ref offered.Candidates[made.Candidate];
        AllocationObjective weights = tasks.Weights;
        CrewObjective objective = tasks.Table.Objective;
        double end = (bid.End - tasks.Table.Plan.Opening).Seconds;
        double pace = weights.Makespan + weights.Response + weights.Tardiness + weights.Imbalance;
        double byTime = (weights.Makespan * end) + (weights.Imbalance * (pass.LoadOf(bidder.Agent) + bid.Busy))
            + (pace * pass.Plan.Rent * bid.Busy);
        return bid.Cost + bidder.Premium + objective.Estimate(offered.Number, bid.End)
            - objective.WorthOf(offered.Number, offered.Parts, bid.Start)
            + (pass.Plan.Haste * byTime) + (QueueForecast.LeastPace * end);
    }
}
