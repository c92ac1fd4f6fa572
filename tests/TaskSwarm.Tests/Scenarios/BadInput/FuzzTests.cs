using FsCheck;
using Shouldly;
using TaskSwarm.Logistics.Import;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Tests.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.BadInput;

/// <summary>Any input to the readers gives problems or a scenario, never an exception. Limits bound the reading time; a
/// reader that hangs would hang these tests.</summary>
public class FuzzTests
{
    private const string Patrol = """
        taskswarm: 1
        kind: patrol
        name: by-night
        description: "guards: on their way"
        seed: 42
        duration: 60s
        onError: escalate
        x-crash: &crash
          at: 10s
          crash: guard-1
        network:
          latency: 20ms
          jitter: 5ms
          loss: 0.5%
          links:
            - {from: guard-1, to: [guard-2, "guard-?"], latency: 50ms, oneWay: true}
        squads:
          - name: alpha
            agents: "guard-*"
            supervision: &careful {policy: restart, backoff: 1s, maxRestarts: 3}
          - name: beta
            parent: alpha
            supervision:
              <<: *careful
              policy: stop
        faults:
          - *crash
          - {at: 20s, partition: [[guard-1], [guard-2, guard-3]], for: 5s}
          - at: 30s
            slow: guard-2
            factor: 0.5
          - {mtbf: 2h, mttr: 5m, agents: "guard-*"}
        allocation: {strategy: iterated-contract-net, replyWithin: 500ms}
        guards:
          count: 4
          mass: 1.5kg
        route: {type: circle, radius: 5m}
        points:
          - [0, 0, 10]
          - [5m, 1km, 250mm]
        odds: {dogs: 40%, cats: 0.1}
        """;

    private const string LiLim = """
        2 10 1
        0 50 50 0 0 240 0 0 0
        1 40 60 4 0 200 10 0 2
        2 30 50 -4 0 220 10 1 0
        3 60 40 6 10 180 10 0 4
        4 70 50 -6 10 200 10 3 0
        """;

    private const string Solomon = """
        R1

        VEHICLE
        NUMBER     CAPACITY
          2         20

        CUSTOMER
        CUST NO.  XCOORD.   YCOORD.    DEMAND   READY TIME  DUE DATE   SERVICE TIME

            0      35         35          0          0       230          0
            1      41         49         10        161       171         10
            2      35         17          7         50        60         10
        """;

    private static readonly ScenarioLoader Loader =
        Shipped.With([new PatrolKind(), .. Shipped.Kinds]).Loader;

    private static readonly string[] Scenarios = [Patrol, .. Shipped.Kinds.Select(kind => kind.Template)];

    [Law(1500)]
    [Trait("Category", "Long")]
    public void Changed_scenarios_are_read_or_refused(DoNotSize<int> seed)
    {
        foreach (string scenario in Scenarios)
        {
            ShouldBeReadOrRefused(Mutation.Of(scenario, seed.Item));
        }
    }

    [Law(1000)]
    [Trait("Category", "Long")]
    public void Random_bytes_are_read_or_refused(byte[] bytes) =>
        ShouldBeReadOrRefused(TextBytes.Decode(bytes, "f", []));

    [Law(1000)]
    [Trait("Category", "Long")]
    public void Random_texts_are_read_or_refused(string? text) => ShouldBeReadOrRefused(text ?? "");

    [Law(1000)]
    [Trait("Category", "Long")]
    public void Random_overrides_are_applied_or_refused(string? path, DoNotSize<int> seed)
    {
        string[] set = new[] { path ?? "", "a=" + path, Mutation.Of("faults[1].partition[0]=[guard-1]", seed.Item) };

        ScenarioResult result =
            Loader.LoadText("f", Patrol, new ScenarioOverrides { Set = set, Duration = path, Seed = path });

        (result.Simulation is null).ShouldBe(result.ProblemCount > 0);
    }

    [Property(MaxTest = 1500)]
    [Trait("Category", "Long")]
    public void Changed_instances_are_read_or_refused(DoNotSize<int> seed)
    {
        ShouldBeInstanceOrRefused(Mutation.Of(LiLim, seed.Item));
        ShouldBeInstanceOrRefused(Mutation.Of(Solomon, seed.Item));
    }

    [Property(MaxTest = 1000)]
    public void Random_texts_are_instances_or_refused(string? text) => ShouldBeInstanceOrRefused(text ?? "");

    private static void ShouldBeInstanceOrRefused(string text)
    {
        InstanceReadResult result = InstanceReader.Read(text, "f");

        (result.Instance is null).ShouldBe(result.Errors.Count > 0);
        foreach (Problem error in result.Errors)
        {
            error.ToString().ShouldStartWith("f:");
            error.ToString().ShouldNotContain("\n");
            error.ToString().ShouldNotContain("Exception");
        }
    }

    private static void ShouldBeReadOrRefused(string text)
    {
        ScenarioResult result = Loader.LoadText("f", text, ScenarioOverrides.None);

        (result.Simulation is null).ShouldBe(result.ProblemCount > 0);
        foreach (Problem problem in result.Problems)
        {
            problem.Place.Line.ShouldBeGreaterThan(0);
            problem.Place.Column.ShouldBeGreaterThan(0);
            problem.ToString().ShouldNotContain("\n");
            problem.ToString().ShouldNotContain("Exception");
        }
    }
}
