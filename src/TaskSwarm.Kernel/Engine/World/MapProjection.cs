namespace TaskSwarm.Kernel.World;

/// <summary>A place on the Earth, in degrees of WGS 84.</summary>
/// <param name="Latitude">Degrees north of the equator, -90 to 90.</param>
/// <param name="Longitude">Degrees east of Greenwich, -180 to 180.</param>
public readonly record struct GeoPoint(double Latitude, double Longitude);

/// <summary>
/// The plane on which a scenario in degrees takes place: a transverse Mercator projection whose central meridian passes
/// through its origin, by the series of Krüger (1912) to the fourth power of the third flattening. Lengths are true on
/// that meridian, and too long by 0.01% at 100 km east or west of it, by 0.3% at 500 km.
/// </summary>
/// <param name="Origin">The place that has the coordinates (0, 0).</param>
public sealed record MapProjection(GeoPoint Origin)
{
    private const double Flattening = 1 / 298.257223563;
    private const double N = Flattening / (2 - Flattening);
    private const double N2 = N * N;
    private const double N3 = N2 * N;
    private const double N4 = N3 * N;

    /// <summary>Length of a radian of a meridian on average, metres.</summary>
    private const double MeridianRadius = 6378137 / (1 + N) * (1 + (N2 / 4) + (N4 / 64));

    private static readonly double Eccentricity = Math.Sqrt(Flattening * (2 - Flattening));

    private static readonly double[] Alpha =
    [
        (N / 2) - (2 * N2 / 3) + (5 * N3 / 16) + (41 * N4 / 180),
        (13 * N2 / 48) - (3 * N3 / 5) + (557 * N4 / 1440),
        (61 * N3 / 240) - (103 * N4 / 140),
        49561 * N4 / 161280,
    ];

    private static readonly double[] Beta =
    [
        (N / 2) - (2 * N2 / 3) + (37 * N3 / 96) - (N4 / 360),
        (N2 / 48) + (N3 / 15) - (437 * N4 / 1440),
        (17 * N3 / 480) - (37 * N4 / 840),
        4397 * N4 / 161280,
    ];

    private readonly double _north = Project(Origin.Latitude, 0).Y;

    /// <summary>Height of the plane above sea level, m; null if it is unknown.</summary>
    public double? Altitude { get; init; }

    /// <summary>Metres east and north of the origin, to the millimetre: every computer gets the same place.</summary>
    public Vec3 ToPlane(GeoPoint place)
    {
        (double x, double y) = Project(place.Latitude, Math.IEEERemainder(place.Longitude - Origin.Longitude, 360));
        return new Vec3(Math.Round(x, 3) + 0.0, Math.Round(y - _north, 3) + 0.0, 0);
    }

    /// <summary>The place on the Earth of a position.</summary>
    public GeoPoint ToEarth(Vec3 position)
    {
        (double xi0, double eta0) =
            AddSeries((position.Y + _north) / MeridianRadius, position.X / MeridianRadius, Beta, sign: -1);
        double conformal = StableMath.Sin(xi0) / StableMath.Cosh(eta0);
        double longitude = StableMath.Atan2(StableMath.Sinh(eta0), StableMath.Cos(xi0));
        return new GeoPoint(
            double.RadiansToDegrees(LatitudeOf(StableMath.Atanh(conformal))),
            Math.IEEERemainder(Origin.Longitude + double.RadiansToDegrees(longitude), 360));
    }

    /// <summary>Projects a place: metres east of the central meridian, and metres north of the equator.</summary>
    private static (double X, double Y) Project(double latitude, double east)
    {
        double sin = StableMath.Sin(double.DegreesToRadians(latitude));
        double isometric = StableMath.Atanh(sin) - (Eccentricity * StableMath.Atanh(Eccentricity * sin));
        double xi0 = StableMath.Atan2(StableMath.Sinh(isometric), StableMath.Cos(double.DegreesToRadians(east)));
        double eta0 = StableMath.Atanh(StableMath.Sin(double.DegreesToRadians(east)) / StableMath.Cosh(isometric));
        (double xi, double eta) = AddSeries(xi0, eta0, Alpha, sign: 1);
        return (MeridianRadius * eta, MeridianRadius * xi);
    }

    /// <summary>Krüger's series: <see cref="Alpha"/> is added to project, <see cref="Beta"/> subtracted to invert.
    /// </summary>
    private static (double Xi, double Eta) AddSeries(double xi, double eta, double[] coefficients, int sign)
    {
        (double Xi, double Eta) sum = (xi, eta);
        for (int j = 0; j < coefficients.Length; j++)
        {
            double k = 2 * (j + 1);
            sum.Xi += sign * coefficients[j] * StableMath.Sin(k * xi) * StableMath.Cosh(k * eta);
            sum.Eta += sign * coefficients[j] * StableMath.Cos(k * xi) * StableMath.Sinh(k * eta);
        }

        return sum;
    }

    /// <summary>The latitude whose isometric latitude is given, by iteration; each step gains more than two digits.
    /// </summary>
    private static double LatitudeOf(double isometric)
    {
        double sin = StableMath.Tanh(isometric);
        for (int i = 0; i < 8; i++)
        {
            sin = StableMath.Tanh(isometric + (Eccentricity * StableMath.Atanh(Eccentricity * sin)));
        }

        return StableMath.Asin(sin);
    }
}
