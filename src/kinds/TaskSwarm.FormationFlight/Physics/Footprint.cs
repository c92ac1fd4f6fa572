namespace TaskSwarm.FormationFlight.Physics;

/// <summary>A sensor that looks straight down, and sees a disc.</summary>
internal static class Footprint
{
    /// <summary>The diameter of the disc from a height, for a swath at a planned height; all in metres. From lower it
    /// sees less. From higher it sees no more, since the rim would lack the planned resolution.</summary>
    public static double SwathAt(double swath, double planned, double height) =>
        planned > 0 ? swath * Math.Clamp(height / planned, 0, 1) : 0;
}
