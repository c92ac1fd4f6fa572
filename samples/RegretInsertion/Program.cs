// The program taskswarm with a custom strategy.
return await TaskSwarmApp.Create(args).AddStrategy<RegretInsertion>().RunAsync();

/// <summary>Awards the task with the largest regret: second-best minus best bid (Potvin and Rousseau 1993).</summary>
internal sealed class RegretInsertion : GreedyStrategy
{
    public override string Name => "regret-insertion";

    public override string Description => "first what would lose most by its second-best bid";

    protected override TaskBid Choose(IReadOnlyList<TaskBid> bids) => bids
        .GroupBy(bid => bid.Task.Id)
        .Select(task => task.OrderBy(bid => bid.Cost).Take(2).ToArray())
        .MaxBy(best => best[^1].Cost - best[0].Cost)![0];
}
