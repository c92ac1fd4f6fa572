using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Routing.Lots;

/// <summary>A market that allocates the open tasks, and moves none that is held. The tasks of the highest rank are on
/// offer until nobody wants any more of them, then those of the next.</summary>
internal abstract class BundleMarket(ILotTasks tasks) : Market(tasks)
{
    /// <summary>The ranks that have not been offered yet, ascending.</summary>
    private readonly List<int> _ranks = [];
    private bool _isHurried;

    public int Rounds { get; private set; }

    /// <summary>Whether all tasks that are still open have been offered in vain.</summary>
    public bool IsOver => Offered.Count == 0 && _ranks.Count == 0;

    /// <summary>The tasks on offer, ascending.</summary>
    protected List<int> Offered { get; } = [];

    /// <summary>About how many round trips it takes without losses, for so many tasks and agents.</summary>
    public abstract int StepsFor(int tasks, int agents);

    /// <summary>Begins the next round. Once the time is up, though not before the first round, it only awards what can
    /// be awarded without one.</summary>
    /// <returns>False if the market can only be closed.</returns>
    public bool TryBeginStep(bool isTimeUp, RandomStream random)
    {
        if (IsOver || HasLostAgent || _isHurried)
        {
            return false;
        }

        _isHurried = isTimeUp && Rounds > 0;
        if (_isHurried)
        {
            Hurry(random);
        }
        else
        {
            BeginRound(random);
        }

        return true;
    }

    /// <summary>Awards what can be awarded without a further round.</summary>
    protected virtual void Hurry(RandomStream random)
    {
    }

    /// <param name="isFirst">Whether the tasks on offer are new.</param>
    protected abstract void CallForRound(bool isFirst);

    protected override void OnOpened()
    {
        Rounds = 0;
        _isHurried = false;
        Offered.Clear();
        _ranks.Clear();
        _ranks.AddRange(Allotment.Open.Select(Tasks.RankOf).Distinct().Order());
    }

    /// <summary>Tells an agent what it has won, in a step that has begun. It answers with <see cref="BundleTaken"/>.
    /// </summary>
    protected void Award(int agent, IReadOnlyList<(int Task, WinningBid Bid)> won)
    {
        foreach ((int task, WinningBid bid) in won)
        {
            Allotment.Move(task, agent, bid with { Round = Rounds });
            Offered.Remove(task);
        }

        Allotment.MarkAsBest(Tasks);
        Call(agent, new TakeBundle(Current, [.. won.Select(static one => one.Task).Order()]));
    }

    private void BeginRound(RandomStream random)
    {
        bool isFirst = Offered.Count == 0;
        if (isFirst)
        {
            Offered.AddRange(Allotment.Open.Where(task => Tasks.RankOf(task) == _ranks[^1]).Order());
            _ranks.RemoveAt(_ranks.Count - 1);
        }

        Rounds++;
        BeginStep();
        CallForRound(isFirst);
        Advance(random);
    }
}
