using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight.LongMissions;

/// <summary>Judges a flight by the mission as it was generated, and by the sampled positions and energies alone. It
/// shares no code with planners, metrics and audits.</summary>
internal sealed class MissionReferee(RandomMission mission, FlownMission flown)
{
    private const double Collision = 0.6;

    private readonly DroneSampled[][] _tracks =
        [.. flown.Samples.GroupBy(s => s.Drone, s => s.Event).OrderBy(g => g.Key).Select(g => g.ToArray())];

    /// <summary>How far a drone may be from where it should be, m.</summary>
    private double Slack => 1 + (5 * mission.Noise);

    private int Instants => _tracks.Min(track => track.Length);

    public IEnumerable<string> Findings() => Enumerable.Range(0, _tracks.Length)
        .SelectMany(drone => OfTrack(drone).Take(1))
        .Concat(Closest() < Collision ? ["two drones collide"] : [])
        .Concat((mission.IsSearch ? Unseen() : Unvisited()).Take(1));

    /// <summary>The smallest distance between a drone in the air and any other, also between samples, m.</summary>
    public double Closest()
    {
        double least = double.PositiveInfinity;
        foreach ((DroneSampled[] a, DroneSampled[] b) in _tracks.SelectMany((a, i) => _tracks[..i].Select(b => (a, b))))
        {
            for (int k = 1; k < Math.Min(a.Length, b.Length); k++)
            {
                least = a[k].Position.Z + b[k].Position.Z <= 0 ? least : Math.Min(least, Outline.Distance(
                    a[k - 1].Position - b[k - 1].Position, a[k].Position - b[k].Position, Vec3.Zero));
            }
        }

        return least;
    }

    private static Vec3 Below(DroneSampled sample) => sample.Position with { Z = 0 };

    private IEnumerable<string> OfTrack(int drone)
    {
        // No swap takes less than 30 s. A pad is as large as the grid on which the fleet starts.
        const int SamplesOfSwap = 59;
        const int SamplesOfCharge = 360;
        double padRadius = _tracks.Max(track => Below(track[0]).Length);
        (double renewed, int parked) = (0, 0);
        foreach ((int k, DroneSampled sample) in _tracks[drone].Index())
        {
            Vec3 at = sample.Position;
            bool isAtHome = at.DistanceTo(Below(_tracks[drone][0])) < Slack + 1;
            bool isOnPad = mission.Pad is Vec3 pad ? at.DistanceTo(pad) < padRadius + Slack + 1 : isAtHome;
            parked = at.Z <= 0 && isOnPad ? parked + 1 : 0;
            if (mission.IsCharged && parked > 0)
            {
                renewed = Math.Min(sample.Energy, renewed + (mission.Batteries[drone] / SamplesOfCharge));
            }
            else if (parked >= SamplesOfSwap)
            {
                renewed = sample.Energy;
            }

            string? fault = !mission.IsFree(at) || at.Z > 80 ? "is beyond the fence"
                : at.Z <= 0 && !isAtHome && !isOnPad ? "is on the ground away from the pads"
                : sample.Energy - renewed >= mission.Batteries[drone] ? "has used more than its battery"
                : at.Z > 0.5 && k == _tracks[drone].Length - 1 ? "has not landed"
                : null;
            if (fault is not null)
            {
                yield return Invariant($"drone {drone + 1} {fault} at {at} after {(k + 1) / 2.0} s");
            }
        }
    }

    /// <summary>Points of a grid over the area that no drone has passed. Strips end short of the zones.</summary>
    private IEnumerable<string> Unseen()
    {
        const double Step = 7;
        double reach = (mission.Swath / 2) + 1 + (3 * mission.Noise);
        HashSet<(int, int)> seen = [];
        foreach ((DroneSampled from, DroneSampled to) in _tracks.SelectMany(track => track.Zip(track.Skip(1)))
            .Where(step => Math.Abs(step.First.Position.Z - RandomMission.Height) < 10 + Slack))
        {
            (Vec3 a, Vec3 b) = (Below(from), Below(to));
            for (int x = (int)((Math.Min(a.X, b.X) - reach) / Step); x * Step <= Math.Max(a.X, b.X) + reach; x++)
            {
                for (int y = (int)((Math.Min(a.Y, b.Y) - reach) / Step); y * Step <= Math.Max(a.Y, b.Y) + reach; y++)
                {
                    if (Outline.Distance(a, b, new Vec3(x, y, 0) * Step) <= reach)
                    {
                        seen.Add((x, y));
                    }
                }
            }
        }

        Vec3[] unseen =
        [
            .. from x in Enumerable.Range(0, 70)
               from y in Enumerable.Range(-30, 61)
               let place = new Vec3(x, y, 0) * Step
               where !seen.Contains((x, y)) && Outline.Contains(mission.Area, place)
                   && mission.IsFree(place, (mission.Swath / 2) + Slack + 2)
               select place,
        ];
        return unseen.Select(place => Invariant($"{unseen.Length} points were not searched, such as {place}"));
    }

    /// <summary>Waypoints, in order, at which the formation never was with all its drones.</summary>
    private IEnumerable<string> Unvisited()
    {
        (int k, int instants) = (0, Instants);
        foreach ((int number, Vec3 waypoint) in mission.Waypoints.Index())
        {
            bool IsThere(DroneSampled[] track) =>
                track[k].Position.Z > 0 && Below(track[k]).DistanceTo(waypoint) < mission.Radius + Slack + 3;
            while (k < instants && _tracks.Count(IsThere) < mission.Slots)
            {
                k++;
            }

            if (k == instants)
            {
                yield return Invariant($"the formation was never whole at waypoint {number + 1}");
            }
        }
    }
}
