using Shouldly;
using TaskSwarm.Crews;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Storms;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Maps;
using TaskSwarm.Policies;
using TaskSwarm.Reports;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving.Teams.Rules;
using TaskSwarm.Tests.AllKinds.Protocols;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.AllKinds;

/// <summary>Captures every run reader during the run and restores it into a new one, which must continue unchanged.
/// This finds fields that Capture or Restore omits.</summary>
public sealed class ReaderCaptureTests
{
    private static readonly int MaxWindows = TestExtent.Of(2_500, 20_000);

    /// <summary>Readers without state before the end of the run.</summary>
    private static readonly Type[] GatherNothing = [typeof(CrewMonitor)];

    /// <summary>Readers that receive their events from another reader; they are compared as its fields.</summary>
    private static readonly Type[] Parts = [typeof(CrewLog)];

    [SkippableFact]
    [Trait("Category", "Long")]
    public void Every_reader_goes_on_from_what_it_captured()
    {
        var bytes = new Dictionary<Type, int>();
        Check("auction", Shipped.LoadTemplate("workflow", "sequential-auction"), bytes);
        Check("wages", Shipped.Loader.LoadText(
            "town.yaml", Shipped.Kind("logistics").Template,
            ScenarioOverrides.None with { Set = ["vehicles[0].costPerHour=28"] }), bytes);
        Check("liar", Shipped.Loader.LoadText("liar.yaml", """
            taskswarm: 1
            kind: assignment
            name: liar
            duration: 10min
            agents: [{ name: a }]
            tasks: [{ name: t1, duration: 5s }, { name: t2, duration: 5s }, { name: t3, duration: 5min }]
            allocation: { objective: { response: 1 } }
            faults: [{ at: 0s, lie: a, factor: 0.1 }]
            """, ScenarioOverrides.None), bytes);
        Check("late", Shipped.Loader.LoadText("late.yaml", """
            taskswarm: 1
            kind: logistics
            name: late
            duration: 2h
            allocation: { heartbeat: 10s }
            depots: { yard: [0, 0] }
            apart: [[mail, solvent]]
            vehicles: [{ name: van, depot: yard, speed: 10m/s }]
            requests:
              - { name: post, goods: mail, pickup: { at: [1000, 0], window: [0s, 3min] }, delivery: { at: [15km, 0] } }
            traffic: [{ during: [0s, 1h], factor: 0.3 }]
            """, ScenarioOverrides.None), bytes);
        ScenarioLoader withStrategy = TaskSwarmApp.Create().AddStrategy<OwnBidTests.MostExpensive>().Catalog.Loader;
        Check("traded", withStrategy.LoadText(
            "town.yaml", Shipped.Kind("logistics").Template,
            ScenarioOverrides.None with { Strategy = "most-expensive", Set = ["allocation.rule=reauction"] }), bytes);
        Check("hill", Shipped.Loader.LoadText(
            "hill.yaml", Shipped.Kind("formation-flight").Template,
            ScenarioOverrides.None with { Set = ["mission.ground=[[100, 0, 2]]"] }), bytes);

        string folder = Directory.CreateTempSubdirectory("taskswarm-").FullName;
        File.WriteAllText(Path.Combine(folder, "plan.csv"), "vehicle,order\nsold-van,flowers\nvan-1,furniture\n");
        Check("kept", Shipped.Loader.LoadText(
            Path.Combine(folder, "kept.yaml"), Shipped.Kind("logistics").Template + "\nfromPlan: { file: plan.csv }",
            ScenarioOverrides.None), bytes);
        var sound = new OsmWriter();
        sound.Way(
            "route=ferry,motorcar=yes,motorcar:conditional=no @ winter",
            sound.Node(new GeoPoint(0, 10)), sound.Node(new GeoPoint(0, 10.01)));
        sound.Save(Path.Combine(folder, "sound.osm.pbf"));
        Check("ferry", Shipped.Loader.LoadText(Path.Combine(folder, "ferry.yaml"), """
            taskswarm: 1
            kind: logistics
            name: ferry
            duration: 2h
            allocation: { heartbeat: 10s }
            travel: { streets: sound.osm.pbf }
            depots: { quay: { lat: 0, lon: 10 } }
            vehicles: [{ name: van, depot: quay }]
            requests: [{ name: post, delivery: { at: { lat: 0, lon: 10.01 }, service: 1h } }]
            """, ScenarioOverrides.None), bytes);
        Directory.Delete(folder, recursive: true);

        foreach (string file in ShippedRuns.ShortOnesFirst)
        {
            ScenarioResult loaded = Shipped.Loader.LoadFile(WorkingCopy.PathOf(file), ScenarioOverrides.None);
            if (TestExtent.IsAll || HasUntriedReader(loaded.Simulation.ShouldNotBeNull(), bytes))
            {
                Check(Path.GetFileName(file), loaded, bytes);
            }
        }

        Needs.Scenarios(PublicFiles.Scenarios);

        // The run of a storm, or of a team's rival, is never stored.
        bytes.Keys.ShouldBe(
            Readers().Except([.. Parts, typeof(StormLog), typeof(RivalRun.Results)]), ignoreOrder: true,
            "each reader needs a scenario here in which it reads");
        bytes.Where(b => b.Value == 0).Select(b => b.Key).ShouldBe(
            GatherNothing, ignoreOrder: true, "all others need a scenario here in which they have gathered something");
    }

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(StrategyPairs.Rows), MemberType = typeof(StrategyPairs))]
    public void Every_reader_goes_on_from_what_it_captured_under_every_strategy(string kind, string strategy) =>
        Check(strategy, Shipped.LoadTemplate(kind, strategy), []);

    /// <summary>Whether one of its readers has not gathered anything in the scenarios before it.</summary>
    private static bool HasUntriedReader(Simulation simulation, Dictionary<Type, int> bytes) =>
        simulation.CreateReaders().Concat(simulation.CreateMonitors()).Concat(simulation.CreateAudits())
            .Select(reader => reader.GetType()).Except(GatherNothing).Any(type => bytes.GetValueOrDefault(type) == 0);

    private static void Check(string name, ScenarioResult loaded, Dictionary<Type, int> bytes)
    {
        var check = ReaderCheck.Run(
            loaded.Simulation.ShouldNotBeNull(string.Join("; ", loaded.Problems)), long.IsPow2, MaxWindows,
            static () => [new AwardLog()]);
        check.Differences.Take(20).ShouldBeEmpty(name);
        foreach ((Type type, int more) in check.Bytes)
        {
            bytes[type] = Math.Max(bytes.GetValueOrDefault(type), more);
        }
    }

    /// <summary>All readers of runs; those of a stored ending read nothing.</summary>
    private static IEnumerable<Type> Readers() =>
        new[] { typeof(IRunReader).Assembly, typeof(AwardLog).Assembly, typeof(ScenarioLoader).Assembly }
            .Concat(Shipped.Kinds.Select(k => k.GetType().Assembly)).Append(typeof(CrewPlan).Assembly)
            .Append(typeof(LearningPlan).Assembly).Append(typeof(EndingData).Assembly)
            .Append(typeof(LateTasks).Assembly)
            .SelectMany(static a => a.GetTypes())
            .Where(static t => !t.IsAbstract && typeof(IRunReader).IsAssignableFrom(t)
                && t.DeclaringType != typeof(EndingData));
}
