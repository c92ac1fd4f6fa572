using Google.OrTools.Sat;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Allocation.LinearProgramming;

internal sealed partial class MipModel
{
    /// <summary>The model's penalty for a task that is left out, and the largest sum of all other terms.</summary>
    private (double Penalty, double MostOfRest) _unplaced;

    private double SecondsPerUnit => _unit / 1e6;

    /// <summary>Whether the warm start is better than any plan with an unplaced task.</summary>
    private bool MustPlaceAll()
    {
        AllocationObjective o = _problem.Objective;
        double least = 0;
        for (int t = 0; t < _problem.Tasks.Count; t++)
        {
            double cost = 0;
            for (int a = 0; o.Cost > 0 && a < _problem.Agents.Count; a++)
            {
                cost = Math.Min(cost, _problem.Cost[a, t] * o.Cost);
            }

            least += _problem.Tasks[t].IsCoalition ? cost * _problem.Agents.Count : cost;
            least -= o.Worth * Math.Max(0, _problem.Tasks[t].Value);
        }

        return _start.Placed == _problem.Tasks.Count && o.Unplaced + least > _start.Objective;
    }

    private void AddObjective()
    {
        AllocationObjective o = _problem.Objective;
        for (int t = 0; t < _problem.Tasks.Count; t++)
        {
            AddCostAndWorth(t, o);
            AddLateness(t, o);
        }

        AddMakespan(o.Makespan);
        AddImbalance(o.Imbalance);

        // Any penalty above the range of the other terms has the same optimum, and a small one keeps the precision.
        double penalty = Math.Min(o.Unplaced, Objective.Range + 1);
        _unplaced = (penalty, Objective.Most);
        foreach (BoolVar placed in _placed.OfType<BoolVar>())
        {
            Objective.AddConstant(penalty);
            Objective.Add(-penalty, placed, 0, 1);
        }

        Objective.MinimiseIn(_model);
    }

    /// <summary>Converts CP-SAT's bound to one on the objective, with the full penalty of each task that the bound
    /// proves must be left out.</summary>
    public double BoundOf(double solverBound)
    {
        const double Rounding = 1e-9;
        double bound = Objective.BoundOf(solverBound);
        double lacking = _problem.Objective.Unplaced - _unplaced.Penalty;
        double leftOut = Math.Ceiling(((bound - _unplaced.MostOfRest) / _unplaced.Penalty) - Rounding);
        return lacking > 0 && leftOut > 0 ? bound + (lacking * leftOut) : bound;
    }

    private void AddIfPlaced(double amount, int task)
    {
        if (_placed[task] is BoolVar placed)
        {
            Objective.Add(amount, placed, 0, 1);
        }
        else
        {
            Objective.AddConstant(amount);
        }
    }

    private void AddCostAndWorth(int t, AllocationObjective o)
    {
        foreach ((int g, BoolVar does) in CrewOf(t))
        {
            Objective.Add(o.Cost * _problem.Cost[_groups[g][0], t], does, 0, 1);
        }

        AddIfPlaced(o.Worth > 0 ? -o.Worth * PlacementBid.Worth(_problem.Tasks[t], Now) : 0, t);
    }

    private void AddLateness(int t, AllocationObjective o)
    {
        AllocationTask task = _problem.Tasks[t];
        if (o.Tardiness > 0 && task.Due != SimTime.Never)
        {
            long due = Relative(task.Due.Micros);
            long most = Math.Max(0, _horizon - due);
            IntVar late = _model.NewIntVar(0, most, $"late_{t}");
            WhenPlaced(_model.Add(late >= _finish![t] - due), t);
            TaskPlacement p = _start.Placements[t];
            _model.AddHint(late, p.IsPlaced ? Math.Max(0, Relative(p.End.Micros) - due) : 0);
            Objective.Add(o.Tardiness * task.Weight * SecondsPerUnit, late, 0, most);
        }

        if (o.Response > 0)
        {
            Objective.Add(o.Response * SecondsPerUnit, _finish![t], 0, _horizon);
            AddIfPlaced(o.Response * (Now - task.Release.Micros) / 1e6, t);
        }
    }

    private void AddMakespan(double weight)
    {
        if (weight <= 0)
        {
            return;
        }

        if (_begin is null)
        {
            AddLoadMakespan(weight);
            return;
        }

        IntVar makespan = _model.NewIntVar(0, _horizon, "makespan");
        _model.AddMaxEquality(makespan, _problem.HasTravel ? [.. _finish!, .. Arrivals()] : _finish!);
        for (int g = 0; g < _groups.Count && !_problem.Tasks.Any(t => t.IsCoalition); g++)
        {
            _model.Add((makespan * _groups[g].Count * _problem.Agents[_groups[g][0]].Slots) >= WorkOf(g));

            // This follows from the times, but the linear relaxation knows no travel without it.
            if (_arcs.TryGetValue(g, out List<(BoolVar Arc, long Time)>? arcs))
            {
                _model.Add(makespan >= LinearExpr.WeightedSum(arcs.Select(a => a.Arc), arcs.Select(a => a.Time)));
            }
        }

        Objective.Add(weight * SecondsPerUnit, makespan, 0, _horizon);
    }

    private IEnumerable<IntVar> Arrivals()
    {
        foreach ((int agent, int last, BoolVar arc) in _ways)
        {
            if (_problem.Travel is null && _problem.Agents[agent].Home is null)
            {
                continue;
            }

            long way = TravelTime(agent, last, -1);
            IntVar home = _model.NewIntVar(0, _horizon, $"home_{agent}_{last}");
            _model.Add(last < 0 ? home == FreeAt(agent) + way : home == _finish![last] + way).OnlyEnforceIf(arc);
            _model.Add(home == 0).OnlyEnforceIf(arc.Not());
            yield return home;
        }
    }

    private void AddLoadMakespan(double weight)
    {
        _unit = Enumerable.Range(0, _problem.Tasks.Count)
            .SelectMany(t => CrewOf(t).Select(c => (long)_problem.Duration[_groups[c.Group][0], t]))
            .Concat(_problem.Agents.SelectMany(a => a.FreeFrom.Select(f => f.Micros - Now)))
            .GreatestCommonDivisor();
        long sum = Enumerable.Range(0, _problem.Tasks.Count)
            .Sum(t => CrewOf(t).Select(c => Length(c.Group, t)).DefaultIfEmpty(0).Max());
        long most = sum + _problem.Agents.SelectMany(a => a.FreeFrom).Select(f => Relative(f.Micros)).Append(0).Max();
        IntVar makespan = _model.NewIntVar(0, most, "makespan");
        for (int g = 0; g < _groups.Count; g++)
        {
            long free = FreeAt(_groups[g][0]);
            LinearExpr load = SumOf(g, t => Length(g, t));
            _model.Add(makespan >= load);
            if (free > 0)
            {
                foreach (int task in TasksOf(g))
                {
                    _model.Add(makespan >= load + free).OnlyEnforceIf(_does[g, task]!);
                }
            }
        }

        Objective.Add(weight * SecondsPerUnit, makespan, 0, most);
    }

    private void AddImbalance(double weight)
    {
        if (weight <= 0)
        {
            return;
        }

        long Earlier(int group) => _problem.Agents[_groups[group][0]].Load.Micros / _unit;
        LinearExpr[] loads = [.. Enumerable.Range(0, _groups.Count).Select(g => WorkOf(g) + Earlier(g))];
        long sum = Enumerable.Range(0, _groups.Count)
            .Sum(g => Earlier(g) + TasksOf(g).Sum(t => Length(g, t) * _problem.Tasks[t].Slots));
        IntVar most = _model.NewIntVar(0, sum, "most");
        foreach (LinearExpr load in loads)
        {
            _model.Add(most >= load);
        }

        Objective.Add(weight * SecondsPerUnit, most, 0, sum);
        Objective.Add(-weight * SecondsPerUnit / _groups.Count, LinearExpr.Sum(loads), 0, sum);
    }

    /// <summary>The busy time of a group's slots.</summary>
    private LinearExpr WorkOf(int group) => SumOf(group, t => Length(group, t) * _problem.Tasks[t].Slots);
}
