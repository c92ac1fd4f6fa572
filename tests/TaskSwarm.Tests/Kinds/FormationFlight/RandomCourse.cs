using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>One leg of right angles, a zigzag, an arc or any corners, outdoors or at the size of a room.</summary>
internal sealed class RandomCourse
{
    private readonly RandomStream _random;

    public RandomCourse(int seed)
    {
        _random = new RandomStream((ulong)seed, 0);
        double scale = Pick(1, 1, 1, 0.1);
        double length = scale * Pick(2, 8, 25, 60, 150);
        double slope = Pick(0, 0, 0.6);
        double arc = Pick(0.05, 0.2, 0.4);
        double bearing = 0;
        Points = [new Vec3(0, 0, 20 * scale)];
        for (int i = 0; i < (seed % 4 == 2 ? 12 : 5); i++)
        {
            double metres = length * (seed % 4 == 3 ? 0.1 + _random.NextDouble() : 1);
            var way = new Vec3(Math.Cos(bearing), Math.Sin(bearing), i % 2 == 0 ? slope : -slope);
            Vec3 to = Points[^1] + (way * metres);
            Points.Add(new Vec3(Math.Round(to.X, 3), Math.Round(to.Y, 3), Math.Max(Points[0].Z, Math.Round(to.Z, 3))));
            bearing += (seed % 4) switch
            {
                0 => Pick(1, -1) * Math.PI / 2,
                1 => (i % 2 == 0 ? 5 : -5) * arc,
                2 => arc,
                _ => ((2 * _random.NextDouble()) - 1) * Math.PI,
            };
        }

        Speed = scale * Pick(3, 6, 6, 10);
        Tolerance = scale < 1 ? 0.25 : 1;
        Wind = new Vec3(Pick(0, 0, -9), Pick(0, 3), 0) * scale;
        string shape = Pick("vee", "line", "column", "grid", "circle");
        string more = Pick("", "", "", ", heading: [0, 1]", ", swath: 10m");
        Text = Invariant($$"""
            drones: { count: {{Pick(1, 3, 5, 9)}} }
            wind: { mean: {{Written(Wind)}} }
            control: { tick: 100ms, tolerance: {{Tolerance}}m, separation: {{(scale < 1 ? 1 : 3)}}m }
            formations: { f: { shape: {{shape}}, spacing: {{(scale < 1 ? 2 : Pick(6, 15))}}m } }
            mission:
              at: {{Written(Points[0])}}
              legs:
                - { formation: f, speed: {{Speed}}m/s{{more}},
                    waypoints: [{{string.Join(", ", Points.Skip(1).Select(Written))}}] }

            """);
    }

    /// <summary>The start and the waypoints.</summary>
    public List<Vec3> Points { get; }

    public double Speed { get; }

    public double Tolerance { get; }

    public Vec3 Wind { get; }

    /// <summary>The scenario without its head.</summary>
    public string Text { get; }

    public static string Written(Vec3 place) => Invariant($"[{place.X:0.###}, {place.Y:0.###}, {place.Z:0.###}]");

    private T Pick<T>(params T[] choices) => choices[_random.NextInt(choices.Length)];
}
