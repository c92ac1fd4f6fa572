using TaskSwarm.Allocation.GeneralizedAssignment;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Allocation.ContractNet;

/// <summary>
/// Re-auction for objectives of cost and budgets alone (generalised assignment). Initial awards by regret (Martello and
/// Toth, 1981): the best of four bid criteria and of the current awards. Then local search by shifts, swaps and
/// ejections until the cost no longer falls; then random tasks are released and announced again.
/// </summary>
internal sealed class CostReauction : IReauction
{
    private readonly GapModel _model;
    private readonly long _maxBids;
    private GapSolution _now;
    private GapSolution _best;
    private long _tried;

    /// <summary>Announces each task once, with about <paramref name="maxTries"/> placements tried at most.</summary>
    public CostReauction(AllocationProblem problem, long maxTries)
    {
        _model = new GapModel(problem);
        _maxBids = Math.Min(30_000_000, maxTries / 4);
        _now = _best = new GapSolution(_model);
        if (problem.Tasks.Any(static t => t.Holder >= 0))
        {
            _now = new GapSolution(_model, [.. problem.Tasks.Select(t => t.Holder)]);
            Call([.. Enumerable.Range(0, _model.Tasks).Where(t => _now.Agent[t] == _model.Nobody)], 0);
            Keep();
        }

        for (int kind = 0; kind < 4; kind++)
        {
            _now = new GapSolution(_model);
            Call([.. Enumerable.Range(0, _model.Tasks)], kind);
            Keep();
        }
    }

    public bool Round(RandomStream random, long tries)
    {
        double before = _best.Value;
        long until = _tried + tries;
        _now = new GapSolution(_model, _best.Agent);
        Improve(until);
        Keep();
        while (_tried < until && _model.Tasks > 1)
        {
            ReactionCancellation.ThrowIfRequested();
            int[] tasks = random.Shuffled(Enumerable.Range(0, _model.Tasks));
            int[] back = tasks[..Math.Min(_model.Tasks, 2 + random.NextInt(4 + (_model.Tasks / 20)))];
            foreach (int t in back)
            {
                _now.Move(t, _model.Nobody);
            }

            Call([.. back.Order()], random.NextInt(4));
            Improve(until);
            Keep();
            if (_now.Value > _best.Value)
            {
                _now = new GapSolution(_model, _best.Agent);
            }
        }

        return _best.Value < before;
    }

    public Assignment ToAssignment() => _best.ToAssignment(TaskOrder.Of(_model.Problem), _tried);

    private void Keep()
    {
        _now.Recompute();
        if (_now.Value < _best.Value)
        {
            _best = new GapSolution(_now);
        }
    }

    // The task with the largest regret, the gap between its best and second bid, is awarded first.
    private void Call(List<int> open, int kind)
    {
        bool once = (long)open.Count * open.Count * _model.Nobody > _maxBids;
        while (open.Count > 0)
        {
            var calls = open.Select(t => (Task: t, Call: Bids(t, kind))).OrderByDescending(c => c.Call.Regret).ToList();
            foreach ((int task, (int winner, _)) in once ? calls : calls.Take(1))
            {
                _now.Move(task, once ? Bids(task, kind).Winner : winner);
                open.Remove(task);
            }
        }
    }

    private (int Winner, double Regret) Bids(int task, int kind)
    {
        int winner = _model.Nobody;

        // Leaving the task out is the last resort, so its price bounds the regret of a bid by price.
        double first = kind == 0 ? _now.CostOf(task, _model.Nobody) : double.PositiveInfinity;
        double second = first;
        for (int a = 0; a < _model.Nobody; a++)
        {
            double price = _now.CostOf(task, a);
            double need = _now.NeedOf(task, a);
            if (!_now.Fits(task, a) || price >= _now.CostOf(task, _model.Nobody))
            {
                continue;
            }

            double bid = kind switch
            {
                0 => price,
                1 => need,
                2 => need / Math.Max(1e-9, _model.Problem.Agents[a].Budget),
                _ => price + (need / Math.Max(1e-9, _now.RoomOf(a)) * Math.Abs(price)),
            };
            (winner, first, second) = bid < first ? (a, bid, first) : (winner, first, Math.Min(second, bid));
        }

        _tried += _model.Nobody;
        return (winner, winner == _model.Nobody ? double.NegativeInfinity : second - first);
    }

    private void Improve(long until)
    {
        long before = _now.Effort;
        _now.Improve(until - _tried);
        _tried += Math.Max(1, _now.Effort - before);
    }
}
