namespace TaskSwarm.Kernel.World;

/// <summary>Learns where the agents of a region look, so that its grid holds only the bodies there, and its cost does
/// not grow with the other regions. A look beyond that area has the grid filled again with all bodies.</summary>
internal sealed class FieldOfView
{
    /// <summary>After so many fills, the places at which nobody looks any more are forgotten.</summary>
    private const int Memory = 32;

    /// <summary>The share of the area's shorter side by which agents may move before the next fill.</summary>
    private const double Margin = 0.05;

    private Area _looked = Area.None;
    private Area? _covered;
    private int _fills;

    /// <summary>Notes a query; radius in metres.</summary>
    /// <returns>Whether the area that was chosen last has all that it can find.</returns>
    public bool Look(Vec3 at, double radius)
    {
        radius = Padded(at, radius);
        if (!_looked.Holds(at, radius))
        {
            _looked = _looked.With(at, radius);
        }

        return _covered?.Holds(at, radius) != false;
    }

    /// <summary>The area for the next fill, which has all that a query can find; null for everywhere.</summary>
    public Area? Choose(Vec3 at, double radius, bool mayBeLimited)
    {
        Area wanted = _looked.Widened(Margin);
        _covered = mayBeLimited && _fills > 0 && wanted.Holds(at, Padded(at, radius)) ? wanted : null;
        if (++_fills % Memory == 0)
        {
            _looked = Area.None;
        }

        return _covered;
    }

    /// <summary>A little more, so that rounding cannot hide a body on the border.</summary>
    private static double Padded(Vec3 at, double radius) =>
        radius + (1e-6 * (radius + Math.Abs(at.X) + Math.Abs(at.Y)));
}
