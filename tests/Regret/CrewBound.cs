using Google.OrTools.Sat;
using Google.OrTools.Util;
using TaskSwarm.Crews;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Regret;

/// <summary>
/// How many tasks of a crew can be done without a worker: a schedule for the others, with skills, teams, budgets, task
/// limits, slots, precedence, windows and shifts. Ways, set-ups, transfers and maintenance take no time in it. Times
/// are microseconds.
/// </summary>
internal sealed class CrewBound
{
    /// <summary>Needs and budgets count in millionths, rounded in the crew's favour.</summary>
    private const double NeedScale = 1e6;

    private readonly CpModel _model = new();
    private readonly CrewPlan _plan;
    private readonly StateAtLoss _state;
    private readonly WorkCommitted[] _finished;
    private readonly bool _hasSpeedUps;

    /// <summary>By agent and task, when work on it first began before the loss.</summary>
    private readonly Dictionary<(int Agent, int Task), SimTime> _begun = [];
    private readonly SortedDictionary<int, OpenTask> _open = [];
    private readonly List<Share> _shares = [];

    private CrewBound(CrewPlan plan, StateAtLoss state)
    {
        _plan = plan;
        _state = state;
        _finished = [.. state.Past.Select(record => record.Event).OfType<WorkCommitted>()];
        _hasSpeedUps = state.Simulation.Faults.OfType<Fault.SlowDown>().Any(fault => fault.Factor > 1);
        foreach (EventRecord record in state.Past)
        {
            if (record.Event is WorkBegan work)
            {
                foreach (int agent in work.Team)
                {
                    _begun.TryAdd((agent, work.Task.Number), record.Time);
                }
            }
        }
    }

    private AllocationProblem Whole => _plan.Whole;

    private IEnumerable<int> Survivors =>
        Enumerable.Range(0, Whole.Agents.Count).Where(agent => Whole.Agents[agent].Id != _state.Lost);

    /// <summary>Each run decides into how many parts it splits a divisible task, so their count has no bound.</summary>
    public static int Of(CrewPlan plan, StateAtLoss state, int wanted) =>
        plan.Divisible.Count > 0 ? wanted : new CrewBound(plan, state).Solve(wanted);

    private int Solve(int wanted)
    {
        HashSet<int> done = [.. _finished.Select(work => work.Task.Number)];
        foreach (int task in Enumerable.Range(0, Whole.Tasks.Count).Except(done))
        {
            _open[task] = AddTask(task);
        }

        foreach (int task in _open.Keys)
        {
            AddWorkers(task);
            AddInputs(task);
        }

        foreach (int agent in Survivors)
        {
            AddLimits(agent);
        }

        return done.Count + CountBound.Of(_model, _open.Values.Select(task => task.IsDone), wanted - done.Count);
    }

    private OpenTask AddTask(int task)
    {
        AllocationTask declared = Whole.Tasks[task];
        long end = _state.Simulation.End.Micros;
        var open = new OpenTask(_model.NewBoolVar(""), _model.NewIntVar(0, end, ""), _model.NewIntVar(0, end, ""));
        _model.Add(open.Start >= SimTime.Max(declared.Release, _plan.Opening).Micros).OnlyEnforceIf(open.IsDone);
        _model.Add(open.Start <= Math.Min(end, declared.LatestStart.Micros)).OnlyEnforceIf(open.IsDone);
        _model.Add(open.End <= Math.Min(end, declared.Deadline.Micros)).OnlyEnforceIf(open.IsDone);
        if (_plan.Shifts is { } shifts && !declared.IsCoalition)
        {
            long[][] hours = [.. shifts.Open.Select(s => new[] { s.From.Micros, (s.From + s.For).Micros - 1 })];
            IntVar day = _model.NewIntVar(0, end / shifts.Every.Micros, "");
            IntVar hour = _model.NewIntVarFromDomain(Domain.FromIntervals(hours), "");
            _model.Add(open.Start == _plan.Opening.Micros + (day * shifts.Every.Micros) + hour)
                .OnlyEnforceIf(open.IsDone);
        }

        return open;
    }

    /// <summary>A task needs a worker, and each of its skills one who has it. Only a team has several workers.
    /// </summary>
    private void AddWorkers(int task)
    {
        AllocationTask declared = Whole.Tasks[task];
        Share[] shares =
        [
            .. Survivors.Where(agent => double.IsFinite(Whole.Duration[agent, task]))
                .Select(agent => AddShare(agent, task)),
        ];
        BoolVar isDone = _open[task].IsDone;
        var workers = LinearExpr.Sum(shares.Select(share => share.IsTaken));
        _model.Add(workers >= isDone);
        _model.Add(workers <= isDone * (declared.IsCoalition ? shares.Length : 1));
        for (ulong skill = 1; skill != 0; skill <<= 1)
        {
            if ((declared.Skills & skill) != 0)
            {
                Share[] skilled = Array.FindAll(shares, share => (Whole.Agents[share.Agent].Skills & skill) != 0);
                _model.Add(LinearExpr.Sum(skilled.Select(share => share.IsTaken)) >= isDone);
            }
        }
    }

    /// <summary>Work that is under way at the loss may keep its start.</summary>
    private Share AddShare(int agent, int task)
    {
        OpenTask open = _open[task];
        long takes = _hasSpeedUps ? 0 : (long)Whole.Duration[agent, task];
        BoolVar isTaken = _model.NewBoolVar("");
        _model.Add(open.Start >= _begun.GetValueOrDefault((agent, task), _state.At).Micros).OnlyEnforceIf(isTaken);
        _model.Add(open.End >= open.Start + takes).OnlyEnforceIf(isTaken);
        var share = new Share(
            agent, task, isTaken, _model.NewOptionalFixedSizeIntervalVar(open.Start, takes, isTaken, ""));
        _shares.Add(share);
        return share;
    }

    private void AddInputs(int task)
    {
        OpenTask open = _open[task];
        foreach (TaskInput input in Whole.Tasks[task].Inputs)
        {
            if (_open.TryGetValue(input.Task, out OpenTask? before))
            {
                _model.AddImplication(open.IsDone, before.IsDone);
                _model.Add(open.Start >= before.End).OnlyEnforceIf(open.IsDone);
            }
        }
    }

    /// <summary>What an agent has finished before the loss counts against its budget and its task limit.</summary>
    private void AddLimits(int agent)
    {
        AllocationAgent limits = Whole.Agents[agent];
        Share[] shares = [.. _shares.Where(share => share.Agent == agent)];
        int[] finished = [.. _finished.Where(work => work.Team.Contains(agent)).Select(w => w.Task.Number).Distinct()];
        BoolVar[] taken = [.. shares.Select(share => share.IsTaken)];
        _model.Add(LinearExpr.Sum(taken) <= Math.Max(0, limits.MaxTasks - finished.Length));
        if (double.IsFinite(limits.Budget))
        {
            double left = Math.Max(0, limits.Limit - finished.Sum(task => Whole.Need[agent, task]));
            long[] needs = [.. shares.Select(share => (long)Math.Floor(Whole.Need[agent, share.Task] * NeedScale))];
            _model.Add(LinearExpr.WeightedSum(taken, needs) <= (long)Math.Ceiling(left * NeedScale));
        }

        CumulativeConstraint slots = _model.AddCumulative(limits.Slots);
        foreach (Share share in shares)
        {
            slots.AddDemand(share.Work, Whole.Tasks[share.Task].Slots);
        }
    }

    private sealed record OpenTask(BoolVar IsDone, IntVar Start, IntVar End);

    /// <summary>The work of an agent on a task, if it takes it.</summary>
    private sealed record Share(int Agent, int Task, BoolVar IsTaken, IntervalVar Work);
}
