using Google.OrTools.Sat;

namespace TaskSwarm.Regret;

/// <summary>Proves with CP-SAT how many tasks of a model can be done at most.</summary>
internal static class CountBound
{
    /// <summary>One thread and a limit in steps give the same bound on every machine. The presolve of OR-Tools 9.15
    /// drops feasible schedules from some of these models, and so proves bounds that runs exceed. Its handler of
    /// SIGINT would replace that of the process.</summary>
    private const string Settings = "num_workers:1 max_deterministic_time:1 linearization_level:2 "
        + "cp_model_presolve:false cp_model_probing_level:0 symmetry_level:0 catch_sigint_signal:false";

    /// <summary>An upper bound of the tasks done.</summary>
    /// <param name="model">Rules that allow doing nothing.</param>
    /// <param name="tasks">Variables, each of which says that a task is done.</param>
    /// <param name="wanted">A count beyond which the bound is of no interest.</param>
    /// <returns>What the solver has proved, not what it has found: <paramref name="wanted"/> if that is nothing.
    /// </returns>
    public static int Of(CpModel model, IEnumerable<BoolVar> tasks, int wanted)
    {
        if (wanted <= 0)
        {
            return wanted;
        }

        // A solver that is stopped early reports a bound of 0. As a shortfall, that excuses nothing.
        IntVar shortfall = model.NewIntVar(0, wanted, "");
        model.Add(LinearExpr.Sum(tasks) + shortfall >= wanted);
        model.Minimize(shortfall);
        using var solver = new CpSolver { StringParameters = Settings };
        CpSolverStatus status = solver.Solve(model);
        if (status is CpSolverStatus.Infeasible or CpSolverStatus.ModelInvalid)
        {
            throw new InvalidOperationException($"The referee's model is {status}. {model.Validate()}");
        }

        return wanted - (int)Math.Round(Math.Max(0, solver.BestObjectiveBound));
    }
}
