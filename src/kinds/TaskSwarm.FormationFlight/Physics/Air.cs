using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight.Physics;

[Section("the air")]
internal sealed record AirSection(
    [Field("height of the ground above sea level (default: origin.alt, or else 0m)", Min = "-500m", Max = "9km")]
    double? Elevation,
    [Field("temperature on the ground (default: 15C at sea level, 6.5C less for each km)", Min = "-90C", Max = "60C")]
    double? Temperature);

/// <summary>The International Standard Atmosphere (ISO 2533) up to 20 km, warmer or colder by the same amount at all
/// heights. The air is dry, and its pressure is the standard one.</summary>
/// <param name="Elevation">Height of the ground above sea level, m.</param>
/// <param name="Warmer">The temperature above that of the standard atmosphere, K.</param>
internal sealed record Air(double Elevation, double Warmer)
{
    private const double Freezing = 273.15;
    private const double SeaLevelKelvin = 288.15;

    /// <summary>The lapse rate of the temperature, K/m, and the altitude at which it ends, m.</summary>
    private const double Lapse = 0.0065, Tropopause = 11_000;

    /// <summary>Gravity over the gas constant of air, K/m.</summary>
    private const double Hydrostatic = 0.034_163_2;

    public static Air Standard { get; } = new(0, 0);

    /// <summary>The temperature on the ground, degrees Celsius.</summary>
    public double Celsius => StandardKelvin(Elevation) + Warmer - Freezing;

    /// <summary>The air of a scenario. <paramref name="altitude"/> is that of the scenario's origin, m, if it has one.
    /// </summary>
    public static Air Of(AirSection section, double? altitude)
    {
        double elevation = section.Elevation ?? altitude ?? 0;
        return new Air(elevation, (section.Temperature + Freezing - StandardKelvin(elevation)) ?? 0);
    }

    /// <summary>The density at a height above the ground, m, as a share of the standard one at sea level.</summary>
    public double DensityAt(double height)
    {
        double altitude = Elevation + height;
        double kelvin = StandardKelvin(altitude);
        double pressure = StableMath.Pow(kelvin / SeaLevelKelvin, Hydrostatic / Lapse)
            * StableMath.Exp(-Hydrostatic * Math.Max(0, altitude - Tropopause) / kelvin);
        return pressure * SeaLevelKelvin / (kelvin + Warmer);
    }

    private static double StandardKelvin(double altitude) => SeaLevelKelvin - (Lapse * Math.Min(altitude, Tropopause));
}
