using TaskSwarm.Kernel.Random;

using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Growth;

/// <summary>Drones in formation, in a search and in a flock.</summary>
internal static class FlightCases
{
    public static IEnumerable<GrowthCase> All =>
    [
        new("formation", "60 drones take off, fly 150 m, lose one, land", Formation),
        new("search", "10 drones sweep 20 strips for 2 targets", Search),
        new("visits", "20 drones bid for 200 points", Visits),
        new("flocking", "300 drones for a minute", Flock),
    ];

    /// <summary>The grid stands above the pads, so that the way to a slot is as long at every size. The drones that
    /// are lost are in the last rows, near those in reserve.</summary>
    private static string Formation(int size)
    {
        int drones = 60 * size;
        double front = 3 * (Math.Ceiling(Math.Sqrt(drones)) - 1);
        return Invariant($$"""
            taskswarm: 1
            kind: formation-flight
            name: formation
            duration: 10min
            network: { latency: 20ms }
            drones: { count: {{drones}}, slots: {{58 * size}}, start: { spacing: 6m } }
            wind: { mean: [2, 0, 0], gust: 1m/s }
            control: { tick: 100ms }
            formations: { grid: { shape: grid, spacing: 6m } }
            mission:
              at: [{{front}}, 0, 30]
              legs:
                - { formation: grid, waypoints: [[{{front + 150}}, 0, 30]], hold: 5s }
                - { land: here }
            faults:
              - { at: 30s, crash: drone-{{57 * size}}, permanent: true }

            """);
    }

    /// <summary>Fields of 400 by 600 m side by side, with the pads along their edge.</summary>
    private static string Search(int size)
    {
        static string Places(int count, Func<int, (int X, int Y)> place) => string.Join(
            ", ", Enumerable.Range(0, count).Select(place).Select(at => Invariant($"[{at.X}, {at.Y}]")));
        string pads = string.Join(", ", Enumerable.Range(0, 10 * size).Select(i => Invariant($"[{40 * i}, -20, 0]")));
        return Invariant($$"""
            taskswarm: 1
            kind: formation-flight
            name: search
            duration: 30min
            network: { latency: 20ms, jitter: 5ms }
            drones: { count: {{10 * size}}, start: { pads: [{{pads}}] } }
            wind: { mean: [3, 1, 0], gust: 1.5m/s }
            control: { tick: 100ms }
            search:
              area: [{{Places(size + 1, i => (400 * i, 0))}}, {{Places(size + 1, i => (400 * (size - i), 600))}}]
              swath: 23m
              speed: 8m/s
              targets: [{{Places(2 * size, i => ((200 * i) + 70, 50 + (i * 137 % 500)))}}]

            """);
    }

    /// <summary>Fields of 400 by 400 m side by side, with the pads along their edge.</summary>
    private static string Visits(int size)
    {
        var random = new RandomStream(1, "visits", "growth");
        string Between(int low, int high) => Invariant($"{random.NextUniform(low, high):0.0}");
        string Point(int _) => $"{{ at: [{Between(0, 400 * size)}, {Between(0, 400)}, {Between(15, 45)}] }}";
        string pads = string.Join(", ", Enumerable.Range(0, 20 * size).Select(i => Invariant($"[{20 * i}, -20, 0]")));
        return Invariant($$"""
            taskswarm: 1
            kind: formation-flight
            name: visits
            duration: 30min
            network: { latency: 20ms, jitter: 5ms }
            drones: { start: { pads: [{{pads}}] } }
            control: { tick: 100ms }
            mission:
              legs:
                - { hold: 5s, visit: [{{string.Join(", ", Enumerable.Range(0, 200 * size).Select(Point))}}] }
                - { land: home }

            """);
    }

    private static string Flock(int size) => Invariant($$"""
        taskswarm: 1
        kind: formation-flight
        name: flock
        duration: 60s
        network: { latency: 50ms }
        drones:
          count: {{300 * size}}
          maxSpeed: 8m/s
          maxAcceleration: 6m/s2
          timeConstant: 1
          start: { at: [0, 0, 50], spacing: 8m, scatter: {{400 * Math.Sqrt(size):0}}m }
        control: { law: flocking, tick: 200ms, sample: 1s, separation: 0m, collision: 3m }
        flock:
          arena: {{600 * Math.Sqrt(size):0}}m
          height: 50m
          repulsionGain: 0.13
          frictionOffset: 85.3m
          frictionStrength: 0.05
          frictionSlack: 0.63m/s
          frictionGain: 3.2
          frictionDeceleration: 4.16m/s2

        """);
}
