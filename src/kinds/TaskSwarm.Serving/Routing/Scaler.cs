using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Agents;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Routing;

/// <summary>
/// One check of a router whether instances on standby should load or give up their models. Requests count only for the
/// instances that may answer them, so a model is loaded if a single request needs it, however idle the others are.
/// </summary>
/// <param name="plan">The plan.</param>
/// <param name="fleet">What the router knows of the instances.</param>
/// <param name="open">Its open requests, with their expected tokens of output.</param>
/// <param name="up">The instances that it believes to be up.</param>
internal sealed class Scaler(
    ServingPlan plan, FleetView fleet, IEnumerable<(Request Request, double Output)> open, IEnumerable<int> up)
{
    private readonly int[] _up = [.. up];
    private readonly Need[] _needs = Merged(
        open.Select(one => new Need(fleet.AllowedSorts(one.Request, one.Output), 1, one.Request, one.Output)),
        plan.Routing.Routers);

    private ScalingSection Limits => plan.Scaling!;

    /// <summary>Loads an instance for each group of requests that is too large. The first router also unloads one if
    /// none is loaded; the others only load what their requests could not be answered without.</summary>
    public void Scale(AgentContext context, bool isFirstRouter)
    {
        bool isShort = false;
        foreach ((int[] sorts, int requests, Request first, double output) in _needs)
        {
            int loaded = LoadedOf(sorts);
            if (isFirstRouter ? requests > Limits.Above * loaded : loaded == 0)
            {
                // One that still drains is there at once.
                isShort |= Order(context, ModelState.Loading, StandbyOf(sorts)
                    .Where(i => fleet.ModelOf(i) is ModelState.Unloaded or ModelState.Draining)
                    .OrderBy(i => fleet.ModelOf(i) != ModelState.Draining)
                    .ThenBy(i => plan.CostOf(plan.Instances[i], first, expected: default, cached: 0, output))
                    .ThenBy(i => plan.Instances[i].PricePerHour));
            }
        }

        if (isFirstRouter && !isShort)
        {
            Order(context, ModelState.Draining, StandbyOf([.. Enumerable.Range(0, plan.Sorts.Count).Where(HasSpare)])
                .Where(i => fleet.ModelOf(i) == ModelState.Ready && !IsWorthKeeping(i, context.Now))
                .OrderBy(i => (fleet.OutstandingOf(i), -plan.Instances[i].PricePerHour)));
        }
    }

    private static Need[] Merged(IEnumerable<Need> needs, int routers)
    {
        Need[] alike =
        [
            .. needs.Where(need => need.Sorts.Length > 0).GroupBy(need => string.Join(' ', need.Sorts))
                .Select(group => group.First() with { Requests = group.Count() }).OrderBy(need => need.Sorts.Length),
        ];

        // The other routers are taken to have as many.
        int Within(int[] sorts) => alike.Where(need => !need.Sorts.Except(sorts).Any()).Sum(need => need.Requests);
        return [.. alike.Select(need => need with { Requests = routers * Within(need.Sorts) })];
    }

    /// <summary>Whether the requests that a sort may answer are few, and would not be too many with an instance less.
    /// </summary>
    private bool HasSpare(int sort)
    {
        Need[] served = [.. _needs.Where(need => need.Sorts.Contains(sort))];
        return Limits.Below > 0 && Array.TrueForAll(served, need => LoadedOf(need.Sorts) is int loaded
            && need.Requests < Limits.Below * loaded && need.Requests <= Limits.Above * (loaded - 1));
    }

    /// <summary>The last instance of a model stays until it has been idle for as long as loading takes, so that a gap
    /// between two requests does not cause a cold start.</summary>
    private bool IsWorthKeeping(int instance, SimTime now)
    {
        InstancePlan its = plan.Instances[instance];
        return now - fleet.UsedAt(instance) < its.Loading && !_up.Any(other => other != instance
            && plan.Instances[other].Model == its.Model && fleet.ModelOf(other) == ModelState.Ready);
    }

    private int LoadedOf(int[] sorts) =>
        _up.Count(i => fleet.ModelOf(i) is ModelState.Ready or ModelState.Loading && sorts.Contains(plan.SortOf[i]));

    private IEnumerable<int> StandbyOf(int[] sorts) =>
        _up.Where(i => plan.Instances[i].IsStandby && sorts.Contains(plan.SortOf[i]));

    private bool Order(AgentContext context, ModelState state, IEnumerable<int> candidates)
    {
        int instance = candidates.FirstOrDefault(-1);
        if (instance >= 0)
        {
            fleet.NoteOrder(instance, state);
            context.Send(new AgentId(instance), new ScaleOrder(Loads: state == ModelState.Loading));
        }

        return instance >= 0;
    }

    /// <summary>The sorts of instance that may answer some open requests; the number of requests that no other sort may
    /// answer; and the first of them, with its expected output.</summary>
    private sealed record Need(int[] Sorts, int Requests, Request First, double Output);
}
