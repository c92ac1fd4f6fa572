using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Allocation.Routing;

/// <summary>
/// Fleet minimisation (Christiaens and Vanden Berghe 2020): empties the route whose requests have the lowest sum of
/// absence counters; further ruin-and-recreate steps insert its requests elsewhere. An absence counter is the number of
/// times a request was left out.
/// </summary>
internal sealed class FleetMinimisation(RuinAndRecreate search, RandomStream random)
{
    private readonly long[] _absences = new long[search.Movable];

    /// <summary>Runs the steps and restores the best plan found.</summary>
    /// <param name="cooling">The steps and their temperatures.</param>
    /// <param name="patience">Stops after this many steps without a complete plan of fewer vehicles.</param>
    /// <returns>The number of steps run.</returns>
    public long Run(CoolingSchedule cooling, long patience)
    {
        Stop[][] best = search.Save();
        int fewest = int.MaxValue;
        (long steps, long complete) = (0, 0);
        for (; !cooling.IsOver(search.Effort) && steps - complete < patience; steps++)
        {
            Interruption.ThrowIfRequested();
            if (search.Absent.Count == 0 || search.Absent.Count < fewest)
            {
                (best, fewest) = (search.Save(), search.Absent.Count);
                complete = fewest == 0 ? steps : complete;
                if (fewest == 0 && !Dissolve())
                {
                    break;
                }
            }

            Step(cooling.Next());
        }

        search.Load(best);
        return steps;
    }

    private void Step(double temperature)
    {
        long absencesBefore = SumOfAbsences();
        double limit = search.Cost + random.NextExponential(temperature);
        search.Ruin();
        search.Recreate(double.PositiveInfinity, opens: false);
        long absences = SumOfAbsences();
        foreach (int request in search.Absent)
        {
            _absences[request]++;
        }

        if (search.Absent.Count == 0 || absences < absencesBefore
            || (absences == absencesBefore && search.Cost <= limit))
        {
            search.Accept();
        }
        else
        {
            search.Undo();
        }
    }

    /// <summary>Empties the route with the lowest sum of absence counters.</summary>
    /// <returns>False if no route can be emptied.</returns>
    private bool Dissolve()
    {
        int easiest = -1;
        long fewest = long.MaxValue;
        foreach (int v in search.Active)
        {
            long sum = search.CanBeEmptied(v)
                ? search.Routes[v].Stops.Sum(s => _absences[s.Request.Id])
                : long.MaxValue;
            if (sum < fewest)
            {
                (easiest, fewest) = (v, sum);
            }
        }

        if (easiest < 0 || search.Active.Count == 1)
        {
            return false;
        }

        search.Empty(easiest);
        search.Accept();
        return true;
    }

    private long SumOfAbsences()
    {
        long sum = 0;
        foreach (int request in search.Absent)
        {
            sum += _absences[request];
        }

        return sum;
    }
}
