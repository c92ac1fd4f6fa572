using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>What is left of the routes of a search at an instant.</summary>
internal sealed class OpenRoutes
{
    /// <summary>A route is divided if it then ends sooner by so many seconds.</summary>
    private const double LeastGain = 8;

    /// <summary>Routes are planned anew for up to so many strips and drones, in so many rounds.</summary>
    private const int MaxReplanned = 400, Rounds = 3;

    private readonly FlightPlan _plan;
    private readonly SearchLeg _leg;
    private readonly Fleet _fleet;
    private readonly RouteBook _book;
    private readonly Dictionary<int, Strip> _waiting;
    private readonly SortedSet<int> _unclaimed;
    private readonly SortedDictionary<AgentId, int[]> _routes = [];

    public OpenRoutes(
        FlightPlan plan, SearchLeg leg, Fleet fleet, TaskSpec[] waiting, RouteBook book,
        Func<AgentId, TaskId, bool> canDo)
    {
        _plan = plan;
        _leg = leg;
        _fleet = fleet;
        _book = book;
        _waiting = waiting.Where(task => leg.IsStrip(task.Id)).ToDictionary(task => leg.IndexOf(task.Id), LineOf);
        _unclaimed = [.. _waiting.Keys];
        foreach (AgentId drone in leg.Survey.HasRoutes ? plan.Drones.Where(fleet.IsAble) : [])
        {
            if (Claim(drone, strip => canDo(drone, leg.TaskOf(strip))) is [_, ..] route)
            {
                _routes[drone] = route;
            }
        }

        HashSet<int> firsts = [.. _unclaimed.Except(_unclaimed.Select(book.After))];
        Unclaimed = Array.FindAll(waiting, task => firsts.Contains(leg.IndexOf(task.Id)));
        Visits = Array.FindAll(waiting, task => !leg.IsStrip(task.Id));
    }

    /// <summary>The task at which each drone is.</summary>
    public IReadOnlyDictionary<AgentId, TaskSpec> Held { get; init; } = new Dictionary<AgentId, TaskSpec>();

    public TaskSpec[] Visits { get; }

    /// <summary>The first strips of the routes that no drone has.</summary>
    public TaskSpec[] Unclaimed { get; }

    /// <summary>The drones that are at work on a route, the one that ends last first.</summary>
    private Queue<AgentId> Longest => field ??=
        new(_routes.Keys.Where(Held.ContainsKey).OrderByDescending(drone => EndsOf(drone)[^1]));

    public TaskId? NextOf(AgentId drone) => _routes.TryGetValue(drone, out int[]? route) ? _leg.TaskOf(route[0]) : null;

    /// <summary>The strip from which a free drone should take over the longest route; null if that does not pay.
    /// </summary>
    public TaskId? Divide(AgentId helper, Predicate<TaskId> isWanted)
    {
        if (!Longest.TryPeek(out AgentId holder))
        {
            return null;
        }

        int[] route = _routes[holder];
        double[] ends = EndsOf(holder);
        SurveyTimes times = TimesOf(helper);
        double EndFrom(int k) => Math.Max(
            ends[k], times.Through(times.Start, _waiting[route[k]].SeenFrom(times.Start)) + ends[^1] - ends[k + 1]);
        int[] paying =
        [
            .. Enumerable.Range(0, route.Length)
                .Where(k => EndFrom(k) < ends[^1] - LeastGain && isWanted(_leg.TaskOf(route[k]))),
        ];
        if (paying is [])
        {
            return null;
        }

        Longest.Dequeue();
        return _leg.TaskOf(route[paying.MinBy(EndFrom)]);
    }

    /// <summary>Writes new routes over all waiting strips into the book. Otherwise those of a lost drone would wait
    /// until the others have come home.</summary>
    public void Replan()
    {
        AgentId[] drones = [.. _plan.Drones.Where(drone => _fleet.IsAble(drone) && _leg.Detection[drone.Index] > 0)];
        if (drones is [] || _waiting.Count + drones.Length > MaxReplanned)
        {
            return;
        }

        List<Strip>[] routes =
            [.. drones.Select(drone => _routes.GetValueOrDefault(drone, []).Select(strip => _waiting[strip]).ToList())];
        routes.MinBy(route => route.Count)!.AddRange(_unclaimed.Select(strip => _waiting[strip]));
        ILookup<Vec3, int> numbers = _waiting.Keys.Order().ToLookup(strip => _waiting[strip].From + _waiting[strip].To);
        var improver = new RouteImprover([.. drones.Select(TimesOf)], _leg.Search.Speed);
        foreach ((AgentId drone, List<Strip> route) in drones.Zip(improver.Improved(improver.Oriented(routes), Rounds)))
        {
            _book.Set(drone, [.. route.SelectMany(strip => numbers[strip.From + strip.To]).Distinct()]);
        }
    }

    private static Strip LineOf(TaskSpec task) => new(task.Locations[0], task.Locations[^1]);

    /// <summary>A strip that the drone has handed back comes first.</summary>
    private int[] Claim(AgentId drone, Predicate<int> canDo)
    {
        int last = _book.LastOf(drone);
        List<int> route = canDo(last) && _unclaimed.Remove(last) ? [last] : [];
        for (int strip = _book.NextOf(drone); _waiting.ContainsKey(strip); strip = _book.After(strip))
        {
            if (canDo(strip) && _unclaimed.Remove(strip))
            {
                route.Add(strip);
            }
        }

        return [.. route];
    }

    /// <summary>From the end of its present task on.</summary>
    private SurveyTimes TimesOf(AgentId drone)
    {
        FlightPlan own = _plan.For(drone.Index);
        Vec3? home = _leg.EndsAtHome(_plan) ? _plan.Pads[drone.Index] : null;
        var times = new SurveyTimes(own, _leg.Search, _fleet.PositionOf(drone), home);
        if (Held.GetValueOrDefault(drone) is not { } task)
        {
            return times;
        }

        Strip left = _fleet.ReportOf(drone)?.Rest is { } rest && rest.Task == task.Id
            ? new Strip(times.Start, rest.To)
            : LineOf(task).SeenFrom(times.Start);
        double delay = times.Through(times.Start, left) + task.Duration.Seconds;
        return new SurveyTimes(own, _leg.Search, left.To, home) { Delay = delay };
    }

    /// <summary>In how many seconds a drone ends its present task, and each strip of its route.</summary>
    private double[] EndsOf(AgentId drone)
    {
        SurveyTimes times = TimesOf(drone);
        Vec3 place = times.Start;
        List<double> ends = [times.Delay];
        foreach (int number in _routes[drone])
        {
            Strip strip = _waiting[number].SeenFrom(place);
            ends.Add(ends[^1] + times.Through(place, strip));
            place = strip.To;
        }

        return [.. ends];
    }
}
