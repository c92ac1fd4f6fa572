using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>Chooses the heights at which an unheard drone may fly home: below the drones around it if there is room,
/// since that takes no energy, and else above them.</summary>
[Immutable]
internal sealed class ExitLayers
{
    private const int MaxLayers = 6;

    /// <summary>The distance between layers, in vertical distances of the guard.</summary>
    private const double Room = 1.1;

    private readonly double _ceiling;

    /// <summary>The lowest and highest work of the mission, and the height of its tallest formation, m.</summary>
    private readonly double _lowest, _highest, _tallest;

    /// <summary>From the lowest layer to the highest, where nothing limits them, m.</summary>
    private readonly double _span;

    public ExitLayers(FlightPlan plan)
    {
        var layers = new FlightLayers(plan);
        Gap = Room * plan.Guard!.Downwash;
        _ceiling = plan.Airspace.Ceiling;
        _lowest = layers.Lowest;
        _highest = layers.Highest;
        _tallest = layers.Tallest;
        _span = Gap * Math.Min(MaxLayers - 1, Math.Ceiling(Math.Sqrt(plan.Drones.Count) / 2));
    }

    /// <summary>The distance between two layers, m.</summary>
    public double Gap { get; }

    /// <summary>The layers for a drone at a height that has to stay above a floor, both in metres. A drone that is in
    /// its layers already gets about the same again.</summary>
    public HeightBand For(double height, double floor)
    {
        double top = Math.Min(Math.Max(height - _tallest, _lowest) - Gap, Math.Max(height, floor + _span));
        var below = new HeightBand(Math.Max(floor, top - _span), Math.Min(top, _ceiling), IsFree: true);
        double over = Math.Min(Math.Max(height, _lowest) + _tallest, _highest) + Gap;
        double bottom = Math.Max(Math.Max(floor, over), height - _span);
        var above = new HeightBand(bottom, Math.Min(_ceiling, bottom + _span), IsFree: true);
        HeightBand best = below.Depth >= Math.Min(_span / 4, above.Depth) ? below : above;
        return best.Depth >= 0 ? best : new HeightBand(floor, Math.Min(_ceiling, floor + _span), IsFree: false);
    }
}

/// <summary>A range of heights, m. It is free unless other drones work in it.</summary>
internal readonly record struct HeightBand(double Bottom, double Top, bool IsFree)
{
    public double Depth => Top - Bottom;
}
