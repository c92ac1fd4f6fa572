using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Allocation.Metaheuristics;

/// <summary>
/// The neighbourhood of job shops in which each task has one agent. Within a block of the critical path, which an agent
/// does without a pause, a task moves to an end of the block, or from an end into it (N7; Zhang et al., Computers and
/// Operations Research 34, 2007). The new length is estimated from the tasks moved over (Balas and Vazacopoulos,
/// Management Science 44, 1998), so that a move costs much less than one that is timed exactly.
/// </summary>
internal sealed class CriticalBlocks
{
    private readonly MachineSequences _plan;
    private readonly RandomStream _random;
    private readonly int[] _path;
    private readonly long[] _starts;

    // By pair of tasks of one agent: until when the first must not precede the second.
    private readonly long[] _tabuUntil;
    private readonly (int Row, int Column)[] _place;
    private readonly int _tenure;

    private BlockMove _best;
    private BlockMove _any;
    private int _ties;
    private int _all;

    public CriticalBlocks(AllocationProblem problem, MachineSequences plan, int[] agentOf, RandomStream random)
    {
        _plan = plan;
        _random = random;
        int tasks = problem.Tasks.Count;
        _path = new int[tasks];
        _starts = new long[tasks];
        _place = new (int, int)[tasks];
        int pairs = 0;
        foreach (IGrouping<int, int> own in Enumerable.Range(0, tasks).GroupBy(t => agentOf[t]))
        {
            int[] queue = [.. own];
            for (int i = 0; i < queue.Length; i++)
            {
                _place[queue[i]] = (pairs + (i * queue.Length), i);
            }

            pairs += queue.Length * queue.Length;
        }

        _tabuUntil = new long[pairs];
        _tenure = 10 + (tasks / problem.Agents.Count / problem.Agents.Count);
    }

    /// <summary>Work so far, in tasks moved over or timed.</summary>
    public long Effort { get; private set; }

    public void Clear() => Array.Clear(_tabuUntil);

    /// <summary>Makes the move with the shortest estimate that is not tabu, or any if all are; false if there is
    /// none.</summary>
    public bool TryMove(long iteration, long shortest)
    {
        int length = _plan.CriticalPath(_path, _random);
        _best = BlockMove.None;
        _any = BlockMove.None;
        _ties = 0;
        _all = 0;
        for (int first = 0, last; first < length; first = last + 1)
        {
            last = first;
            while (last + 1 < length && _plan.NextOf(_path[last]) == _path[last + 1])
            {
                last++;
            }

            for (int i = first; i < last; i++)
            {
                TryForward(i, last, iteration, shortest);
                TryBackward(i + 1, first, iteration, shortest);
            }

            for (int i = first + 1; i < last; i++)
            {
                TryForward(first, i, iteration, shortest);
                TryBackward(last, i, iteration, shortest);
            }
        }

        BlockMove chosen = _best.Length < long.MaxValue ? _best : _any;
        if (chosen.Length == long.MaxValue)
        {
            return false;
        }

        Apply(chosen, iteration + _tenure + _random.NextInt(_tenure));
        return true;
    }

    private void Apply(BlockMove move, long until)
    {
        int task = _path[move.From];
        int step = move.To > move.From ? 1 : -1;
        for (int i = move.From + step; i != move.To + step; i += step)
        {
            _tabuUntil[step > 0 ? Pair(task, _path[i]) : Pair(_path[i], task)] = until;
        }

        int after = step > 0 ? _path[move.To] : _plan.BeforeOf(_path[move.To]);
        Effort += _plan.Reorder(task, after, _path[move.To]);
    }

    /// <summary>Considers a task right behind a later one, or the last before it where no cycle can arise.</summary>
    private void TryForward(int from, int to, long iteration, long shortest)
    {
        int task = _path[from];
        long tail = _plan.TailOf(task);
        while (to > from + 1 && _plan.RestOf(_path[to]) < tail)
        {
            to--;
        }

        bool isTabu = false;
        long end = _plan.BeforeOf(task) is var before and >= 0 ? _plan.EndOf(before) : 0;
        for (int i = from + 1; i <= to; i++)
        {
            int other = _path[i];
            isTabu |= _tabuUntil[Pair(other, task)] > iteration;
            _starts[i] = Math.Max(end, _plan.ReadyOf(other));
            end = _starts[i] + _plan.DurationOf(other);
        }

        long rest = _plan.NextOf(_path[to]) is var next and >= 0 ? _plan.RestOf(next) : 0;
        rest = _plan.DurationOf(task) + Math.Max(rest, tail);
        long length = Math.Max(end, _plan.ReadyOf(task)) + rest;
        for (int i = to; i > from; i--)
        {
            rest = _plan.DurationOf(_path[i]) + Math.Max(rest, _plan.TailOf(_path[i]));
            length = Math.Max(length, _starts[i] + rest);
        }

        Consider(new BlockMove(from, to, length), isTabu, shortest);
    }

    /// <summary>Considers a task right before an earlier one, or the first after it where no cycle can arise.</summary>
    private void TryBackward(int from, int to, long iteration, long shortest)
    {
        int task = _path[from];
        long ready = _plan.ReadyOf(task);
        while (to < from - 1 && _plan.EndOf(_path[to]) < ready)
        {
            to++;
        }

        bool isTabu = false;
        long end = _plan.BeforeOf(_path[to]) is var before and >= 0 ? _plan.EndOf(before) : 0;
        long start = Math.Max(end, ready);
        end = start + _plan.DurationOf(task);
        for (int i = to; i < from; i++)
        {
            int other = _path[i];
            isTabu |= _tabuUntil[Pair(task, other)] > iteration;
            _starts[i] = Math.Max(end, _plan.ReadyOf(other));
            end = _starts[i] + _plan.DurationOf(other);
        }

        long rest = _plan.NextOf(task) is var next and >= 0 ? _plan.RestOf(next) : 0;
        long length = 0;
        for (int i = from - 1; i >= to; i--)
        {
            rest = _plan.DurationOf(_path[i]) + Math.Max(rest, _plan.TailOf(_path[i]));
            length = Math.Max(length, _starts[i] + rest);
        }

        length = Math.Max(length, start + _plan.DurationOf(task) + Math.Max(rest, _plan.TailOf(task)));
        Consider(new BlockMove(from, to, length), isTabu, shortest);
    }

    private void Consider(BlockMove move, bool isTabu, long shortest)
    {
        Effort += Math.Abs(move.To - move.From);
        if (_random.NextInt(++_all) == 0)
        {
            _any = move;
        }

        if (isTabu && move.Length >= shortest)
        {
            return;
        }

        if (Beats(move.Length, _best.Length, ref _ties, _random))
        {
            _best = move;
        }
    }

    /// <summary>Whether a move replaces the best so far; each of equal ones wins with the same chance.</summary>
    public static bool Beats(long length, long best, ref int ties, RandomStream random)
    {
        if (length <= best)
        {
            ties = length < best ? 1 : ties + 1;
        }

        return length < best || (length == best && random.NextInt(ties) == 0);
    }

    private int Pair(int first, int second) => _place[first].Row + _place[second].Column;

    /// <summary>A move of a task between two places of the critical path.</summary>
    /// <param name="From">Its place.</param>
    /// <param name="To">The place of the task that it goes behind, or before if that is earlier.</param>
    /// <param name="Length">The estimated longest path through the tasks that it concerns, from time 0.</param>
    private readonly record struct BlockMove(int From, int To, long Length)
    {
        public static readonly BlockMove None = new(0, 0, long.MaxValue);
    }
}
