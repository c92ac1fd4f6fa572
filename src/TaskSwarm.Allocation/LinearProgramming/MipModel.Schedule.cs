using Google.OrTools.Sat;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Allocation.LinearProgramming;

/// <content>Starts, ends, windows, capacities and precedence with transfers. The tasks of a travelling agent form a
/// circuit.</content>
internal sealed partial class MipModel
{
    private readonly List<(int Agent, int Last, BoolVar Arc)> _ways = [];

    /// <summary>For each travelling agent, the time that each of its arcs takes with the task at its end.</summary>
    private readonly SortedDictionary<int, List<(BoolVar Arc, long Time)>> _arcs = [];
    private IntVar[]? _begin;
    private IntVar[]? _finish;
    private long _unit = 1;
    private long _horizon;

    private long Now => _problem.Now.Micros;

    private void AddTimes()
    {
        MeasureTime();
        int tasks = _problem.Tasks.Count;
        _begin = new IntVar[tasks];
        _finish = new IntVar[tasks];
        for (int t = 0; t < tasks; t++)
        {
            _begin[t] = _model.NewIntVar(0, _horizon, $"begin_{t}");
            _finish[t] = _model.NewIntVar(0, _horizon, $"end_{t}");
            TaskPlacement p = _start.Placements[t];
            _model.AddHint(_begin[t], p.IsPlaced ? Relative(p.Start.Micros) : 0);
            _model.AddHint(_finish[t], p.IsPlaced ? Relative(p.End.Micros) : 0);
            AddWindow(t);
            AddLength(t);
        }

        for (int t = 0; t < tasks; t++)
        {
            AddInputs(t);
        }

        for (int g = 0; g < _groups.Count; g++)
        {
            if (_problem.HasTravel)
            {
                AddWay(g);
            }
            else
            {
                AddCapacity(g);
            }
        }
    }

    private long Relative(long micros) => (micros - Now) / _unit;

    /// <summary>When the first slot of an agent becomes free.</summary>
    private long FreeAt(int agent) =>
        _problem.Agents[agent].FreeFrom is [var first, ..] ? Math.Max(0, Relative(first.Micros)) : 0;

    /// <summary>Uses the greatest common divisor of all times as the unit, for small domains.</summary>
    private void MeasureTime()
    {
        SimTime[] free =
            [.. _problem.Agents.SelectMany(a => a.FreeFrom.Concat(a.MemoryUses.Select(u => new SimTime(u.Until))))];
        List<long> amounts = [.. free.Select(f => f.Micros - Now)];
        long latest = free.Select(f => f.Micros).Append(Now).Max();
        long sum = 0;
        for (int t = 0; t < _problem.Tasks.Count; t++)
        {
            AllocationTask task = _problem.Tasks[t];
            int[] able = [.. CrewOf(t).Select(c => _groups[c.Group][0])];
            long[] lengths = [.. able.Select(a => (long)_problem.Duration[a, t])];
            long[] ready = [.. able.Select(a => ReadyAt(t, a)).Append(Math.Max(Now, task.Release.Micros))];
            IEnumerable<SimTime> bounds = new[] { task.Due, task.Deadline, task.LatestStart }
                .Where(at => at != SimTime.Never);
            amounts.AddRange([.. lengths, .. ready.Select(r => r - Now), .. bounds.Select(at => at.Micros - Now)]);
            latest = Math.Max(latest, ready.Max());
            long carried = able.Select(a => task.Inputs.Sum(i => Carry(a, i.Bytes))).DefaultIfEmpty(0).Max();
            foreach (TaskInput input in task.Inputs)
            {
                long[] sent = [.. CrewOf(input.Task).Select(m => Carry(_groups[m.Group][0], input.Bytes))];
                long[] latencies = [.. SlowLinksOf(input.Task, t).Select(link => link.Micros)];
                amounts.AddRange([.. sent, .. latencies, .. able.Select(a => Carry(a, input.Bytes))]);
                carried += sent.Concat(latencies).DefaultIfEmpty(0).Max();
            }

            sum += lengths.DefaultIfEmpty(0).Max() + carried;
        }

        sum += _problem.HasTravel ? LongestTravel(amounts) : 0;
        _unit = amounts.GreatestCommonDivisor();
        long known = _start.Placements.Where(p => p.IsPlaced).Select(p => p.End.Micros).DefaultIfEmpty(Now).Max();
        bool isCapped = _problem.Objective.IsMakespanAlone() && _placed.All(p => p is null) && !_problem.HasTravel;
        _horizon = ((isCapped ? known : Math.Max(known, latest + sum)) - Now + _unit - 1) / _unit;
    }

    private long ReadyAt(int task, int agent) => _problem.Tasks[task].KnownInputs
        .Select(k => k.ReadyAt.Micros + _problem.TransferMicros(k.Agent, agent, k.Bytes))
        .Append(Math.Max(Now, _problem.Tasks[task].Release.Micros)).Max();

    private long Carry(int agent, double bytes) => bytes > 0 ? _problem.TransferMicros(-1, agent, bytes) : 0;

    private void AddWindow(int t)
    {
        AllocationTask task = _problem.Tasks[t];
        foreach ((int g, BoolVar does) in CrewOf(t))
        {
            long ready = Relative(ReadyAt(t, _groups[g][0]));
            if (ready > 0)
            {
                _model.Add(_begin![t] >= ready).OnlyEnforceIf(does);
            }
        }

        if (task.LatestStart != SimTime.Never)
        {
            WhenPlaced(_model.Add(_begin![t] <= Relative(task.LatestStart.Micros)), t);
        }

        if (task.Deadline != SimTime.Never)
        {
            WhenPlaced(_model.Add(_finish![t] <= Relative(task.Deadline.Micros)), t);
        }

        if (_placed[t] is BoolVar placed)
        {
            _model.Add(_begin![t] == 0).OnlyEnforceIf(placed.Not());
            _model.Add(_finish![t] == 0).OnlyEnforceIf(placed.Not());
        }
    }

    private void AddLength(int t)
    {
        (int Group, BoolVar Does)[] crew = [.. CrewOf(t)];
        if (!_problem.Tasks[t].IsCoalition)
        {
            var length = LinearExpr.WeightedSum(crew.Select(c => c.Does), crew.Select(c => Length(c.Group, t)));
            _model.Add(_finish![t] == _begin![t] + length);
            return;
        }

        foreach ((int g, BoolVar does) in crew)
        {
            _model.Add(_finish![t] >= _begin![t] + Length(g, t)).OnlyEnforceIf(does);
        }
    }

    private long Length(int group, int task) => (long)_problem.Duration[_groups[group][0], task] / _unit;

    private void AddInputs(int t)
    {
        foreach (TaskInput input in _problem.Tasks[t].Inputs)
        {
            if (_placed[input.Task] is BoolVar maker)
            {
                _model.AddImplication(_placed[t]!, maker);
            }

            WhenPlaced(_model.Add(_begin![t] >= _finish![input.Task]), t);
            AddTransfer(t, input);
            foreach ((BoolVar makes, BoolVar uses, long micros) in SlowLinksOf(input.Task, t))
            {
                _model.Add(_begin![t] >= _finish![input.Task] + (micros / _unit)).OnlyEnforceIf([makes, uses]);
            }
        }
    }

    /// <summary>The pairs of agents for a task and its successor between which latency delays even no data.</summary>
    private IEnumerable<(BoolVar Makes, BoolVar Uses, long Micros)> SlowLinksOf(int maker, int user) =>
        _problem.Latencies is null
            ? []
            : from sender in CrewOf(maker)
              from receiver in CrewOf(user)
              let micros = _problem.TransferMicros(_groups[sender.Group][0], _groups[receiver.Group][0], bytes: 0)
              where micros > 0
              select (sender.Does, receiver.Does, micros);

    /// <summary>A transfer takes as long as its slower side, so each side gets its own constraint.</summary>
    private void AddTransfer(int t, TaskInput input)
    {
        for (int g = 0; g < _groups.Count; g++)
        {
            long carry = Carry(_groups[g][0], input.Bytes) / _unit;
            if (carry == 0)
            {
                continue;
            }

            BoolVar? makes = _does[g, input.Task];
            BoolVar? uses = _does[g, t];
            Constraint Carried() => _model.Add(_begin![t] >= _finish![input.Task] + carry);
            if (makes is not null)
            {
                List<ILiteral> sends = [makes];
                if (uses is not null)
                {
                    sends.Add(uses.Not());
                }

                sends.AddRange(_placed[t] is BoolVar p ? [p] : Array.Empty<ILiteral>());
                Carried().OnlyEnforceIf([.. sends]);
            }

            if (uses is not null)
            {
                Carried().OnlyEnforceIf(makes is null ? [uses] : [uses, makes.Not()]);
            }
        }
    }

    private void AddCapacity(int g)
    {
        AllocationAgent agent = _problem.Agents[_groups[g][0]];
        List<(IntervalVar Interval, int Slots)> used =
            [.. TasksOf(g).Select(t => (Interval(g, t, _does[g, t]!), _problem.Tasks[t].Slots))];
        foreach (int member in _groups[g])
        {
            foreach (long free in _problem.Agents[member].FreeFrom.Select(f => Relative(f.Micros)).Where(f => f > 0))
            {
                used.Add((_model.NewFixedSizeIntervalVar(0, free, $"busy_{member}"), 1));
            }
        }

        if (_groups[g].Count == 1 && agent.Slots == 1)
        {
            _model.AddNoOverlap(used.Select(u => u.Interval));
            return;
        }

        CumulativeConstraint capacity = _model.AddCumulative((long)_groups[g].Count * agent.Slots);
        foreach ((IntervalVar Interval, int Slots) u in used)
        {
            capacity.AddDemand(u.Interval, u.Slots);
        }

        if (agent is { Slots: > 1, Memory: < long.MaxValue } && TasksOf(g).Any(t => _problem.Tasks[t].Memory > 0))
        {
            AddMemory(agent, [.. TasksOf(g).Zip(used, (t, u) => (u.Interval, _problem.Tasks[t].Memory))]);
        }
    }

    private void AddMemory(AllocationAgent agent, List<(IntervalVar Interval, long Bytes)> used)
    {
        // CP-SAT multiplies demands by times, and the products must fit in 64 bits.
        const long MaxSteps = 1 << 20;
        foreach (MemoryUse use in agent.MemoryUses.Where(use => Relative(use.Until) > 0))
        {
            used.Add((_model.NewFixedSizeIntervalVar(0, Relative(use.Until), "memory"), use.Bytes));
        }

        long step = Math.Max(used.Select(u => u.Bytes).GreatestCommonDivisor(), agent.Memory / MaxSteps);
        CumulativeConstraint memory = _model.AddCumulative(agent.Memory / step);
        foreach ((IntervalVar interval, long bytes) in used)
        {
            // Rounding down keeps the bound valid; the schedule is rebuilt with the exact bytes.
            memory.AddDemand(interval, bytes / step);
        }
    }

    private IntervalVar Interval(int g, int t, BoolVar does) => _problem.Tasks[t].IsCoalition
        ? _model.NewOptionalIntervalVar(
            _begin![t], _model.NewIntVar(0, _horizon, $"length_{g}_{t}"), _finish![t], does, $"work_{g}_{t}")
        : _model.NewOptionalFixedSizeIntervalVar(_begin![t], Length(g, t), does, $"work_{g}_{t}");

    private void WhenPlaced(Constraint constraint, int task)
    {
        if (_placed[task] is BoolVar placed)
        {
            constraint.OnlyEnforceIf(placed);
        }
    }

    private void AddWay(int agent)
    {
        int[] tasks = TasksOf(agent);
        IReadOnlyList<int> planned = [.. _start.SequenceOf(agent)];
        CircuitConstraint circuit = _model.AddCircuit();
        BoolVar idle = Arc(agent, -1, -1, planned);
        circuit.AddArc(0, 0, idle);
        _ways.Add((agent, -1, idle));
        foreach (int to in tasks)
        {
            circuit.AddArc(to + 1, to + 1, _does[agent, to]!.Not());
            BoolVar first = Arc(agent, -1, to, planned);
            circuit.AddArc(0, to + 1, first);
            _model.Add(_begin![to] >= FreeAt(agent) + TravelTime(agent, -1, to)).OnlyEnforceIf(first);
            BoolVar last = Arc(agent, to, -1, planned);
            circuit.AddArc(to + 1, 0, last);
            _ways.Add((agent, to, last));
            foreach (int from in tasks.Where(f => f != to))
            {
                BoolVar arc = Arc(agent, from, to, planned);
                circuit.AddArc(from + 1, to + 1, arc);
                _model.Add(_begin![to] >= _finish![from] + TravelTime(agent, from, to)).OnlyEnforceIf(arc);
            }
        }
    }

    private long TravelTime(int agent, int from, int to) => _problem.TravelMicros(agent, from, to) / _unit;

    private BoolVar Arc(int agent, int from, int to, IReadOnlyList<int> planned)
    {
        BoolVar arc = _model.NewBoolVar($"arc_{agent}_{from}_{to}");
        int at = planned.TakeWhile(t => t != to).Count();
        int ahead = at > 0 ? planned[at - 1] : -1;
        bool follows = to < 0 && planned.Count == 0 ? from < 0 : ahead == from && (to < 0 || at < planned.Count);
        _model.AddHint(arc, follows);
        _arcs.TryAdd(agent, []);
        long work = to < 0 ? 0 : Length(agent, to) + (from < 0 ? FreeAt(agent) : 0);
        _arcs[agent].Add((arc, TravelTime(agent, from, to) + work));
        if (_problem.Objective.Distance > 0)
        {
            Objective.Add(_problem.Objective.Distance * MetresOf(_problem.Agents[agent], from, to), arc, 0, 1);
        }

        return arc;
    }

    /// <summary>As in a <see cref="Timetable"/>, a way home counts only as far as the tasks make it longer.</summary>
    private double MetresOf(AllocationAgent agent, int from, int to)
    {
        Vec3 start = from < 0 ? agent.Place : _problem.Tasks[from].Place!.Value;
        return to < 0
            ? agent.MetresBetween(start, agent.Home) - agent.MetresBetween(agent.Place, agent.Home)
            : agent.MetresBetween(start, _problem.Tasks[to].Place);
    }

    private long LongestTravel(List<long> amounts)
    {
        long sum = 0;
        for (int to = -1; to < _problem.Tasks.Count; to++)
        {
            long longest = 0;
            for (int a = 0; a < _problem.Agents.Count; a++)
            {
                for (int from = -1; from < _problem.Tasks.Count; from++)
                {
                    long travel = from == to && to >= 0 ? 0 : _problem.TravelMicros(a, from, to);
                    amounts.Add(travel);
                    longest = Math.Max(longest, travel);
                }
            }

            sum += longest;
        }

        return sum;
    }
}
