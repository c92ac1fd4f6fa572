using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using static System.FormattableString;

namespace TaskSwarm.Routing.Lots;

/// <summary>How <c>explain</c> tells that a task has changed hands in a market.</summary>
internal static class AuctionWords
{
    public static FormattableString InLot(TaskId task, int round, int together, double saving)
    {
        string change = Invariant($"{(saving < 0 ? "costs" : "saves")} {Math.Abs(saving):#,0.###}");
        return $"auctions {task} again in round {round}, in a lot of {together} that {change}";
    }

    public static EventExplanation Explain(
        TaskId task, FormattableString how, string winner, double bid, string? runnerUp, double nextBid,
        string? unit = null)
    {
        string suffix = string.IsNullOrEmpty(unit) ? "" : $" {unit}";
        string rival = runnerUp is null ? "" : Invariant($", {runnerUp} bids {nextBid:#,0.###}{suffix}");
        FormattableString words = $"{how}: {winner} wins with {bid:#,0.###}{suffix}{rival}";
        return EventExplanation.Of(ExplanationKind.Plan, task, words) with
        {
            Bids = runnerUp is null ? [(winner, bid)] : [(winner, bid), (runnerUp, nextBid)],
        };
    }
}
