using TaskSwarm.Kernel.Random;
using TaskSwarm.Routing;

namespace TaskSwarm.FormationFlight.Surveys;

/// <summary>Improves routes over pieces of strips, one for each drone, at a speed along the strips in m/s.</summary>
internal sealed class RouteImprover(IReadOnlyList<SurveyTimes> drones, double speed)
{
    /// <summary>The search keeps a table of the ways between all pieces.</summary>
    public const int MaxSearched = 1000;

    /// <summary>The effort of a round of the search, for each piece and in all.</summary>
    private const double EffortPerPiece = 100, MaxEffort = 20_000;

    private static readonly Cooling Cooling = new(4, 0.2, Fleet: 0);

    private readonly RandomStream _random = new(0, "scenario", "survey");

    /// <summary>The longest time, and of equal ones the lower sum.</summary>
    public double CostOf(List<Strip>[] routes)
    {
        const double ShareOfMean = 0.1;
        double[] seconds = [.. drones.Zip(routes, (drone, route) => drone.Of(route))];
        return SurveyTimes.Rounded(seconds.Max() + (ShareOfMean * seconds.Average()));
    }

    /// <summary>The route search turns no piece round, so that is done between its rounds.</summary>
    public List<Strip>[] Improved(List<Strip>[] routes, int rounds)
    {
        int pieces = routes.Sum(route => route.Count);
        double effort = Math.Min(MaxEffort, EffortPerPiece * pieces);
        for (int round = 0; round < rounds && pieces <= MaxSearched; round++)
        {
            List<Strip>[] found =
                Oriented(new SurveyRouting(drones, routes, speed).Improve(effort, Cooling, _random));
            routes = CostOf(found) <= CostOf(routes) ? found : routes;
        }

        return routes;
    }

    public List<Strip>[] Oriented(List<Strip>[] routes) => [.. drones.Zip(routes, Oriented)];

    /// <summary>Pieces that continue each other are turned round together.</summary>
    private static List<Strip> Oriented(SurveyTimes drone, List<Strip> pieces)
    {
        List<Strip> strips = Strip.Join(pieces);
        List<Strip> oriented = [];
        foreach ((Strip before, Strip after) in strips.Zip(drone.Oriented(strips)))
        {
            int first = oriented.Count;
            List<Strip> own = pieces[first..(pieces.FindIndex(first, piece => piece.To == before.To) + 1)];
            oriented.AddRange(before == after ? own : own.Select(piece => piece.Reversed()).Reverse());
        }

        return oriented;
    }
}
