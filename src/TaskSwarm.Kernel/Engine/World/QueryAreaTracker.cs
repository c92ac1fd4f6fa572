namespace TaskSwarm.Kernel.World;

/// <summary>
/// Tracks the area in which a region's agents query their neighbours, so that the region's grid indexes only the bodies
/// there, and its cost does not grow with the other regions. After a query outside that area, the grid is filled again
/// with all bodies.
/// </summary>
internal sealed class QueryAreaTracker
{
    /// <summary>
    /// The tracked area is reset after this many fills of the grid, to drop places that are no longer queried.
    /// </summary>
    private const int FillsBetweenResets = 32;

    /// <summary>The margin around the tracked area, as a fraction of its shorter side; it allows agents to move before
    /// the next fill.</summary>
    private const double Margin = 0.05;

    private Area _looked = Area.None;
    private Area? _covered;
    private int _fills;

    /// <summary>Notes a query; radius in metres.</summary>
    /// <returns>Whether the query lies within the area that <see cref="Choose"/> returned last.</returns>
    public bool Look(Vec3 at, double radius)
    {
        radius = Padded(at, radius);
        if (!_looked.Holds(at, radius))
        {
            _looked = _looked.With(at, radius);
        }

        return _covered?.Holds(at, radius) != false;
    }

    /// <summary>The area to index in the next fill, which covers the given query; null for the whole world.</summary>
    public Area? Choose(Vec3 at, double radius, bool mayBeLimited)
    {
        Area wanted = _looked.Widened(Margin);
        _covered = mayBeLimited && _fills > 0 && wanted.Holds(at, Padded(at, radius)) ? wanted : null;
        if (++_fills % FillsBetweenResets == 0)
        {
            _looked = Area.None;
        }

        return _covered;
    }

    /// <summary>Enlarges a radius slightly, so that rounding cannot hide a body on the border.</summary>
    private static double Padded(Vec3 at, double radius) =>
        radius + (1e-6 * (radius + Math.Abs(at.X) + Math.Abs(at.Y)));
}
