using System.Globalization;
using System.Text;
using TaskSwarm.Kernel.Random;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Growth;

/// <summary>The kinds whose tasks a crew shares out: assignment, workflow and manufacturing.</summary>
internal static class CrewCases
{
    private static readonly string[] Trades = ["gas", "water", "lift", "grid"];

    public static IEnumerable<GrowthCase> All =>
    [
        Case("assignment", "20 technicians, 200 repairs in 2 h", size => Repairs(size, arrive: true)),
        Case("assignment-planned", "20 technicians, 200 known repairs", size => Repairs(size, arrive: false)),
        Case("workflow", "8 units, a graph of 120 tasks, stragglers", Graph),
        Case("workflow-jobs", "12 units, 600 tasks of jobs that arrive", Jobs),
        Case("manufacturing", "9 machines, 250 operations in a day", Shop),
    ];

    private static GrowthCase Case(string name, string usualSize, Func<int, string> scenario) =>
        new(name, usualSize, scenario) { StartOptions = ["--set", "planning=1us"] };

    /// <summary>One technician for each square kilometre, with two of four trades.</summary>
    private static string Repairs(int size, bool arrive)
    {
        var random = new RandomStream(1, "growth", "repairs");
        double half = Math.Sqrt(20.0 * size) / 2;
        string Place() => Invariant(
            $"[{random.NextUniform(-half, half):0.00}km, {random.NextUniform(-half, half):0.00}km]");

        var text = new StringBuilder(Invariant($$"""
            taskswarm: 1
            kind: assignment
            name: repairs
            duration: 12h
            network: { latency: 10ms, jitter: 5ms }
            allocation: { heartbeat: 60s, objective: { response: 1 } }
            agents:

            """));
        for (int a = 0; a < 20 * size; a++)
        {
            string skills = $"{Trades[a % 4]}, {Trades[(a + 1 + (a / 4 % 3)) % 4]}";
            text.Append(CultureInfo.InvariantCulture, $"  - {{ name: technician-{a + 1}, skills: [{skills}], ")
                .AppendLine(CultureInfo.InvariantCulture, $"at: {Place()}, speed: 30km/h }}");
        }

        text.AppendLine("tasks:");
        for (int t = 0; t < 200 * size; t++)
        {
            double at = 7200.0 * t / (200 * size);
            string arrival = arrive ? Invariant($", release: {at:0.000}s, known: {at:0.000}s") : "";
            text.Append(CultureInfo.InvariantCulture, $"  - {{ name: order-{t + 1}, skills: [{Trades[t % 4]}], ")
                .Append(CultureInfo.InvariantCulture, $"at: {Place()}, duration: {random.NextUniform(60, 600):0}s")
                .AppendLine(arrival + " }");
        }

        return text.ToString();
    }

    /// <summary>Ten layers; each task fetches from two of the layer before.</summary>
    private static string Graph(int size)
    {
        var random = new RandomStream(1, "growth", "graph");
        int width = 12 * size;
        var text = new StringBuilder(Invariant($$"""
            taskswarm: 1
            kind: workflow
            name: graph
            duration: 4h
            network: { latency: 1ms, jitter: 1ms }
            units:
              - { name: big, count: {{2 * size}}, speed: 2, cores: 2, bandwidth: 1Gbit/s, price: 4 }
              - { name: small, count: {{6 * size}}, speed: 1, bandwidth: 200Mbit/s, price: 1 }
            stragglers: { share: 10%, factor: [2, 4], takeBackAfter: 1.5 }
            tasks:

            """));
        for (int t = 0; t < 10 * width; t++)
        {
            int layer = t / width;
            string Input(int place) => Invariant(
                $"{{ from: t-{((layer - 1) * width) + (place % width)}, bytes: {random.NextUniform(1, 40):0}MB }}");
            string inputs = layer == 0 ? "" : $"{Input(t)}, {Input(t + (int)random.NextUniform(1, width))}";
            text.AppendLine(
                CultureInfo.InvariantCulture,
                $"  - {{ name: t-{t}, work: {random.NextUniform(5, 40):0.0}, inputs: [{inputs}] }}");
        }

        return text.ToString();
    }

    private static string Jobs(int size) => Invariant($$"""
        taskswarm: 1
        kind: workflow
        name: jobs
        duration: 2h
        network: { latency: 1ms, jitter: 1ms }
        units:
          - { name: fast, count: {{2 * size}}, speed: 4, bandwidth: 1Gbit/s, price: 4 }
          - { name: even, count: {{4 * size}}, speed: 2, bandwidth: 500Mbit/s, price: 2 }
          - { name: slow, count: {{6 * size}}, speed: 1, bandwidth: 200Mbit/s, price: 1 }
        jobs:
          most: 100000
          templates:
            report:
              due: 90s
              tasks:
                - { name: read, work: 4 }
                - { name: left, work: 20, inputs: [{ from: read, bytes: 20MB }] }
                - { name: middle, work: 16, inputs: [{ from: read, bytes: 20MB }] }
                - { name: right, work: 12, inputs: [{ from: read, bytes: 20MB }] }
                - { name: join, work: 8, after: [left, middle], inputs: [{ from: right, bytes: 10MB }] }
          phases:
            - { name: day, for: 8min, arrivals: [{ job: report, every: {{4_000_000 / size}}us, scale: [0.5, 1.5] }] }

        """);

    private static string Shop(int size) => Invariant($$"""
        taskswarm: 1
        kind: manufacturing
        name: shop
        duration: 3d
        network: { latency: 50ms, jitter: 50ms }
        allocation: { heartbeat: 1min }
        machines:
          - { name: saw, count: {{size}} }
          - { name: lathe, count: {{2 * size}} }
          - { name: mill, count: {{3 * size}} }
          - { name: drill, count: {{size}}, speed: 1.5 }
          - { name: paint, count: {{size}} }
          - { name: bench, count: {{size}} }
        setups:
          - { on: ["lathe*", "mill*", "paint*"], takes: 5min }
        transport: 2min
        products:
          - name: bracket
            every: {{22 * 60_000 / size}}ms
            until: 14h
            due: 3h
            operations:
              - { on: "saw*", takes: 6min }
              - { on: "mill*", takes: 25min }
              - { on: "drill*", takes: 12min }
              - { on: "paint*", takes: 8min }
          - name: housing
            every: {{45 * 60_000 / size}}ms
            until: 14h
            due: 5h
            operations:
              - { on: "saw*", takes: 8min }
              - { on: "mill*", takes: 40min }
              - { on: "lathe*", takes: 45min }
              - { on: "paint*", takes: 10min }
              - { on: "bench*", takes: 20min }
        breakdowns: { on: ["lathe*", "drill*"], mtbf: 20h, mttr: 45min, crews: {{size}} }
        rework: 3%

        """);
}
