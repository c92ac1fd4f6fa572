using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Surveys;

/// <summary>The heights at which a search is flown. Strips are laid out level, and then raised over the ground.
/// </summary>
internal sealed record StripHeights(SearchSection Search, Airspace Airspace)
{
    public bool FollowsGround { get; } = Search.FollowGround && Airspace.Terrain.IsStated;

    /// <summary>The height of the search above a place, counted from the launch point, m.</summary>
    public double Above(Vec3 place) => FollowsGround
        ? Math.Min(Search.Height + Airspace.Terrain.LevelAt(place), Airspace.Ceiling)
        : Search.Height;

    public Vec3 Raised(Vec3 place) => FollowsGround ? place with { Z = Above(place) } : place;

    public Strip Raised(Strip strip) => new(Raised(strip.From), Raised(strip.To));

    /// <summary>The straight lines in which a strip is flown.</summary>
    public IReadOnlyList<Strip> LinesOf(Strip strip)
    {
        if (!FollowsGround || strip.From == strip.To)
        {
            return [strip];
        }

        (Vec3 from, Vec3 to) = Raised(strip);
        List<Vec3> corners = GroundProfile.Corners(Airspace, from, to, place => Above(place) - Search.Height);
        return [.. corners.Prepend(from).Zip(corners, (start, end) => new Strip(start, end))];
    }
}
