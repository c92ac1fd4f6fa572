using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Allocation.ConsensusBundle;

/// <summary>
/// An agent's side of CBBA (Choi, Brunet and How, IEEE T-RO 25(4), 2009): greedy bundle construction, path by best
/// insertion, conflict table, release of all tasks after a lost one. With diminishing marginal gains, the agents
/// converge to a conflict-free assignment within N_min * D synchronous rounds. It equals the sequential greedy
/// assignment, at least half of the optimum. Otherwise each bid is capped at the previous bid in the bundle (Johnson,
/// Choi, Ponda and How, CDC 2012): this keeps convergence, but not the factor of one half.
/// </summary>
/// <remarks>
/// Time stamps record the sending, not the receipt, and updates older than the latest one from their sender are
/// dropped. With equal latencies this changes nothing; with reordered or lost messages, no old belief looks current.
/// <para>In a run, an urgent task moves less urgent ones back in the queue of the agent that has won it, where they may
/// miss their time windows. A task inherits the priority of those that need its result. If lost messages make two
/// agents claim one task, the dispatcher gives it to the higher bid, and the metric <c>cbba.conflicts</c> counts the
/// case.</para>
/// </remarks>
internal sealed class BundleConsensus : IBundleConsensus
{
    /// <summary>Two computations of one gain differ by less than this share.</summary>
    private const double Rounding = 1e-6;

    private static readonly Comparer<ConsensusBelief> ByTask =
        Comparer<ConsensusBelief>.Create((one, other) => one.Task.CompareTo(other.Task));

    private readonly AgentId _self;
    private readonly int _maxTasks;
    private readonly List<TaskId> _bundle = [];
    private readonly List<TaskId> _path = [];

    // Winning bids y and winners z of the paper, ascending by task.
    private readonly List<ConsensusBelief> _beliefs = [];

    // Tasks not won by this agent whose bids have fallen since the last build; ascending.
    private readonly SortedSet<TaskId> _cheaper = [];

    private readonly TimeStamps _heard = new();
    private readonly TimeStamps _theirs = new();

    /// <summary>Creates an agent without beliefs.</summary>
    /// <param name="self">The agent; its id is 0 or more.</param>
    /// <param name="maxTasks">L: the maximum bundle size, 0 or more.</param>
    public BundleConsensus(AgentId self, int maxTasks)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(self.Index, nameof(self));
        ArgumentOutOfRangeException.ThrowIfNegative(maxTasks);
        _self = self;
        _maxTasks = maxTasks;
    }

    public IReadOnlyList<TaskId> Bundle => _bundle;

    public IReadOnlyList<TaskId> Path => _path;

    public long RisingGains { get; private set; }

    public IReadOnlyList<ConsensusBelief> Beliefs => [.. _beliefs];

    public ConsensusNews News(SimTime now)
    {
        _heard.Raise(_self, now.Micros);
        return new ConsensusNews(_self, Beliefs, _heard.ToList());
    }

    public void Offer(TaskId task)
    {
        int at = IndexOf(task);
        if (at < 0)
        {
            _beliefs.Insert(~at, Unclaimed(task));
            _cheaper.Add(task);
        }
    }

    public void Withdraw(TaskId task)
    {
        int at = IndexOf(task);
        if (at >= 0)
        {
            _beliefs.RemoveAt(at);
            _bundle.Remove(task);
            _path.Remove(task);
            _cheaper.Remove(task);
        }
    }

    public void Forget(AgentId agent, SimTime now)
    {
        _heard.Raise(agent, now.Micros);
        for (int at = 0; at < _beliefs.Count; at++)
        {
            if (_beliefs[at].Winner == agent && agent != _self)
            {
                _beliefs[at] = Unclaimed(_beliefs[at].Task);
                _cheaper.Add(_beliefs[at].Task);
            }
        }
    }

    public bool Build(Func<IReadOnlyList<TaskId>, TaskId, (double Gain, int Position)> score)
    {
        bool changed = Reconsider(score);
        double[]? gains = null;
        while (_bundle.Count < _maxTasks
            && AddBest(score, gains ??= [.. _beliefs.Select(_ => double.PositiveInfinity)]))
        {
            changed = true;
        }

        return changed;
    }

    public bool Hear(ConsensusNews news)
    {
        ReactionCancellation.ThrowIfRequested();
        _theirs.Load(news.Stamps);
        if (_theirs[news.Sender] < _heard[news.Sender])
        {
            return false;
        }

        bool changed = Resolve(news);
        foreach (AgentStamp stamp in news.Stamps)
        {
            if (stamp.Agent != _self)
            {
                _heard.Raise(stamp.Agent, stamp.Heard.Micros);
            }
        }

        // Later tasks in the bundle were valued together with the first lost task, so they are released too.
        int lost = _bundle.FindIndex(t => BeliefOf(t).Winner != _self);
        if (lost >= 0)
        {
            GiveUpFrom(lost);
        }

        return changed;
    }

    /// <summary>Adds the best task on which the agent outbids the others, if there is one.</summary>
    /// <param name="score">Scores a task on a path.</param>
    /// <param name="gains">The gain of each task before the last one was added; receives the present gains.</param>
    private bool AddBest(Func<IReadOnlyList<TaskId>, TaskId, (double Gain, int Position)> score, double[] gains)
    {
        ReactionCancellation.ThrowIfRequested();
        double ceiling = CeilingAt(_bundle.Count);
        int best = -1;
        double bestGain = double.NegativeInfinity;
        int bestPosition = 0;
        bool hasRisen = false;
        for (int at = 0; at < _beliefs.Count; at++)
        {
            if (_beliefs[at].Winner == _self)
            {
                continue;
            }

            (double gain, int position) = score(_path, _beliefs[at].Task);
            hasRisen |= gain - gains[at] > Rounding * Math.Abs(gain);
            gains[at] = gain;
            if (gain > bestGain && Outbids(gain, ceiling, _beliefs[at]))
            {
                best = at;
                bestGain = gain;
                bestPosition = position;
            }
        }

        RisingGains += hasRisen || bestGain > ceiling ? 1 : 0;
        if (best < 0)
        {
            return false;
        }

        TaskId task = _beliefs[best].Task;
        _beliefs[best] = new ConsensusBelief(task, _self, Math.Min(bestGain, ceiling));
        _bundle.Add(task);
        _path.Insert(bestPosition, task);
        return true;
    }

    private bool Resolve(ConsensusNews news)
    {
        bool changed = false;
        int at = 0;
        foreach (ConsensusBelief theirs in news.Beliefs)
        {
            while (at < _beliefs.Count && _beliefs[at].Task < theirs.Task)
            {
                at++;
            }

            if (at < _beliefs.Count && _beliefs[at].Task == theirs.Task)
            {
                ConsensusBelief mine = _beliefs[at];
                ConflictAction action = ConflictTable.Decide(_self, news.Sender, theirs, mine, _theirs, _heard);
                changed |= action != ConflictAction.Leave
                    && Take(at, action == ConflictAction.Update ? theirs : Unclaimed(mine.Task));
            }
        }

        return changed;
    }

    private bool Take(int at, ConsensusBelief next)
    {
        ConsensusBelief mine = _beliefs[at];
        if (next != mine && next.Winner != _self && ConflictTable.Beats(mine, next))
        {
            _cheaper.Add(mine.Task);
        }

        _beliefs[at] = next;
        return next != mine;
    }

    private void GiveUpFrom(int first)
    {
        foreach (TaskId task in _bundle[first..])
        {
            int at = IndexOf(task);
            _beliefs[at] = _beliefs[at].Winner == _self ? Unclaimed(task) : _beliefs[at];
            _path.Remove(task);
        }

        _bundle.RemoveRange(first, _bundle.Count - first);
    }

    /// <summary>
    /// Releases the bundle from the position at which a task whose bid has fallen would now be selected. The paper
    /// keeps the bundle; then a withdrawn bid can permanently keep an agent from a task of the sequential greedy
    /// assignment.
    /// </summary>
    private bool Reconsider(Func<IReadOnlyList<TaskId>, TaskId, (double Gain, int Position)> score)
    {
        TaskId[] cheaper = [.. _cheaper.Where(t => BeliefOf(t).Winner != _self)];
        _cheaper.Clear();
        for (int b = 0; cheaper.Length > 0 && b < _bundle.Count; b++)
        {
            TaskId[] before = [.. _path.Where(t => _bundle.IndexOf(t) < b)];
            double ceiling = CeilingAt(b);
            double chosen = score(before, _bundle[b]).Gain;
            foreach (TaskId task in cheaper)
            {
                double gain = score(before, task).Gain;
                bool better = gain > chosen || (gain == chosen && task < _bundle[b]);
                if (better && Outbids(gain, ceiling, BeliefOf(task)))
                {
                    GiveUpFrom(b);
                    return true;
                }
            }
        }

        return false;
    }

    /// <summary>Upper limit of a bid: the previous bid in the bundle.</summary>
    private double CeilingAt(int place) => place > 0 ? BeliefOf(_bundle[place - 1]).Bid : double.PositiveInfinity;

    private bool Outbids(double gain, double ceiling, ConsensusBelief other) =>
        ConflictTable.Beats(new ConsensusBelief(other.Task, _self, Math.Min(gain, ceiling)), other);

    private ConsensusBelief BeliefOf(TaskId task) => _beliefs[IndexOf(task)];

    private int IndexOf(TaskId task) => _beliefs.BinarySearch(Unclaimed(task), ByTask);

    private static ConsensusBelief Unclaimed(TaskId task) => new(task, AgentId.None, 0);
}
