using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Surveys;

/// <summary>A line along which a drone looks at the ground, m.</summary>
internal readonly record struct Strip(Vec3 From, Vec3 To)
{
    public double Length => From.DistanceTo(To);

    public Vec3 Direction => (To - From).Normalized();

    public Strip Reversed() => this with { From = To, To = From };

    /// <summary>This strip, starting at the end that is nearer to a place.</summary>
    public Strip FromNearerEnd(Vec3 place) => place.DistanceTo(From) <= place.DistanceTo(To) ? this : Reversed();

    public static List<Strip> Backwards(List<Strip> route) => [.. route.Select(strip => strip.Reversed()).Reverse()];

    /// <summary>Merges consecutive strips of a route where one begins at the end of the other.</summary>
    public static List<Strip> Join(IEnumerable<Strip> route)
    {
        List<Strip> joined = [];
        foreach (Strip strip in route)
        {
            if (joined is [.., var last] && last.To == strip.From)
            {
                joined[^1] = last with { To = strip.To };
            }
            else
            {
                joined.Add(strip);
            }
        }

        return joined;
    }
}
