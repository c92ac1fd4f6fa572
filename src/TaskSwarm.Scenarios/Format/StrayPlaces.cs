using TaskSwarm.Kernel.World;
using static System.FormattableString;
using Site = TaskSwarm.Scenarios.Format.Located<TaskSwarm.Kernel.World.GeoPoint>;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Finds the places of a fleet or crew that do not belong with the others.</summary>
internal static class StrayPlaces
{
    /// <summary>Kilometres within which a place is never doubted.</summary>
    private const double Near = 100;

    /// <summary>Kilometres from which a place would distort a map that is centred between it and the others.</summary>
    private const double Remote = 2000;

    /// <summary>Warns of stray places, and returns the remote ones among them.</summary>
    public static IEnumerable<GeoPoint> Find(List<Site> places, Problems problems)
    {
        Site[] starts = [.. places.Where(p => SectionOf(p) is "depots" or "vehicles" or "agents")];
        Site[] all = [.. starts, .. places.Where(p => SectionOf(p) is "requests" or "tasks")];
        Site[] known = [.. all.Where(p => p.Value != default).DistinctBy(p => p.Value)];
        if (known.Length == 0)
        {
            return [];
        }

        double Median(Func<GeoPoint, double> of) =>
            known.Select(p => of(p.Value)).Order().ElementAt((known.Length - 1) / 2);
        var middle = new GeoPoint(Median(p => p.Latitude), Median(p => p.Longitude));
        Site centre = known.MinBy(p => Kilometres(p.Value, middle));
        double reach = Math.Max(Near, 10 * Median(p => Kilometres(p, centre.Value)));
        double Away(GeoPoint p) => Kilometres(p, centre.Value);
        bool IsSwapped(GeoPoint p) => Away(p) > reach && Away(Swapped(p)) < Math.Min(reach, Away(p) / 10);

        // Where all starts disagree with most stops, either table may be the wrong one.
        bool isEither = starts.Length > 0 && starts.All(p => IsSwapped(p.Value));
        if (isEither)
        {
            centre = starts[0];
        }

        var squares = known.CountBy(p => SquareOf(p.Value, 0, 0)).ToDictionary();
        int Around(GeoPoint p) =>
            Enumerable.Range(0, 9).Sum(i => squares.GetValueOrDefault(SquareOf(p, (i / 3) - 1, (i % 3) - 1)));
        string? FaultOf(GeoPoint p)
        {
            if (p == default && Away(p) > Near)
            {
                return "0, 0 is what geocoders give for an unknown address; correct the place";
            }

            if (IsSwapped(p))
            {
                return $"latitude and longitude seem swapped{(isEither ? ", here or in " + centre.Path : "")}: "
                    + Invariant($"{Text(p)} is {Away(p):N0} km from {Text(centre.Value)}; exchange the ")
                    + (isEither ? "columns, as in --column lat=lon --column lon=lat" : "numbers");
            }

            if (known.Length > 2 && Away(p) > reach && Around(p) <= (Away(p) > Remote ? 1 + (known.Length / 10) : 1))
            {
                return Invariant(
                    $"{Text(p)} is far from the other places, {Away(p):N0} km from their middle; check it");
            }

            return null;
        }

        problems.Warn(all.Select(p => new Located<string?>(FaultOf(p.Value), p.Place, p.Path)));
        return all.Select(p => p.Value).Where(p => Away(p) > Remote && FaultOf(p) is not null);
    }

    private static string SectionOf(Site place) => place.Path.Split('.', '[')[0];

    private static string Text(GeoPoint p) => Invariant($"{p.Latitude:0.#####}, {p.Longitude:0.#####}");

    private static GeoPoint Swapped(GeoPoint p) => new(p.Longitude, p.Latitude);

    private static (int, int) SquareOf(GeoPoint p, int north, int east) =>
        ((int)Math.Floor(p.Latitude) + north, (int)Math.Floor(p.Longitude) + east);

    /// <summary>By the haversine formula, since no plane holds places that are continents apart.</summary>
    private static double Kilometres(GeoPoint a, GeoPoint b) => 12_742 * StableMath.Asin(Math.Sqrt(Math.Clamp(
        Haversine(a.Latitude - b.Latitude) + (StableMath.SinCosPi(a.Latitude / 180).Cos
            * StableMath.SinCosPi(b.Latitude / 180).Cos * Haversine(a.Longitude - b.Longitude)), 0, 1)));

    private static double Haversine(double degrees) => StableMath.Pow(StableMath.SinCosPi(degrees / 360).Sin, 2);
}
