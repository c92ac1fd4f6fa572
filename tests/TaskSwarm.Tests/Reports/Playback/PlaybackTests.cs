using FsCheck;
using FsCheck.Fluent;
using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Hosting;
using TaskSwarm.Tests.Kernel;
using TaskSwarm.Tests.Reports.Export;
using Xunit;

namespace TaskSwarm.Tests.Reports.Playback;

public sealed class PlaybackTests(StoredRun stored) : IClassFixture<StoredRun>
{
    public static TheoryData<string> Kinds => [.. Shipped.Kinds.Select(k => k.Name)];

    [Property(MaxTest = 12)]
    [Trait("Category", "Long")]
    public Property Any_run_gives_a_consistent_file() => Prop.ForAll(RandomWorkshops.Any().ToArbitrary(), shop =>
    {
        var history = LiveHistory.Of(shop.Build());
        var read = PlaybackReader.Of(history);
        read.ShouldBeConsistent();

        // Every task ends, so that in the end nobody holds any.
        string[] states = [.. read.Column<byte>("change.kind").Select(kind => read.Header.ChangeKinds[kind])];
        states.Count(s => s == "completed").ShouldBe(history.Result.Ledger.Done);
        uint[] first = read.Column<uint>("status.first");
        ushort[] held = read.Column<ushort>("status.held");
        Enumerable.Range(0, read.Header.AgentCount).Where(a => first[a] < first[a + 1])
            .ShouldAllBe(a => held[first[a + 1] - 1] == 0);
    });

    [Property(MaxTest = 8)]
    [Trait("Category", "Long")]
    public Property A_playback_that_is_written_on_the_way_ends_as_one_built_at_once() => Prop.ForAll(
        RandomWorkshops.Any().ToArbitrary(), Gen.Choose(1, 40).ToArbitrary(), (shop, step) =>
        {
            var history = LiveHistory.Of(shop.Build());
            var builder = new PlaybackBuilder(history.Facts.Simulation);
            int windows = 0;
            foreach (WindowRecord window in history.Windows(SimTime.Zero, SimTime.Never))
            {
                builder.Add(window);
                if (++windows % (100 * step) == 0)
                {
                    new PlaybackReader(PlaybackReader.Write(builder, history.Facts)).ShouldBeConsistent();
                }
            }

            PlaybackReader.Write(builder, history.Facts)
                .ShouldBe(PlaybackReader.Write(PlaybackReader.BuilderOf(history), history.Facts));
        });

    [Property(MaxTest = 30)]
    public Property Every_sampled_position_is_reproduced_within_the_tolerance() => Prop.ForAll(
        Gen.Choose(-3000, 3000).Two().ListOf(60).ToArbitrary(), Gen.Choose(1, 200).ToArbitrary(), (steps, error) =>
        {
            // Speeds change rarely, so that some points lie on a line.
            var positions = new List<Vec3> { Vec3.Zero };
            positions.AddRange(steps.Select((s, i) => steps[i / 7 * 7]).Select(s => new Vec3(s.Item1, s.Item2, 0)));
            for (int i = 1; i < positions.Count; i++)
            {
                positions[i] += positions[i - 1];
            }

            PlaybackBuilder run = Walk(positions, WorldSpec.Unbounded);
            var limits = new PlaybackLimits { Width = 1000, Height = 1000, PathError = error / 10.0 };
            var read = new PlaybackReader(PlaybackReader.Write(run, FactsOf(run), limits));
            double size = Enumerable.Range(0, 2).Max(axis => read.Header.Box.Max[axis] - read.Header.Box.Min[axis]);
            double tolerance = size * ((limits.PathError / 1000) + (1.1 / ushort.MaxValue));
            for (int i = 0; i < positions.Count; i++)
            {
                Vec3 gap = read.PositionAt(0, i) - positions[i];
                Math.Max(Math.Abs(gap.X), Math.Abs(gap.Y)).ShouldBeLessThanOrEqualTo(tolerance);
            }
        });

    [Theory]
    [InlineData(ReasonCode.NoBids, "3 refused", "nobody made a bid")]
    [InlineData(ReasonCode.InputNotDone, "cut", "waited for cut, which was not done")]
    [InlineData(ReasonCode.Other, "jam (north)", "jam (north)")]
    public void The_brief_text_of_a_setback_lacks_only_the_details_of_its_code(
        ReasonCode code, string detail, string brief)
    {
        PlaybackBuilder run = Walk([Vec3.Zero], WorldSpec.Unbounded);
        var failed = new TaskFailed(new TaskId(0), new Reason(code, detail));
        run.Add(new WindowRecord(
            new Window(1, Stage.At(0), Stage.At(1)), 0, [new EventRecord(Stage.At(0), new(0), 0, failed)], [], []));

        var read = new PlaybackReader(PlaybackReader.Write(run, FactsOf(run)));
        read.Header.Texts[(int)read.Column<uint>("moment.brief").Single()].ShouldBe(brief);
    }

    [Fact]
    public void On_a_torus_an_agent_jumps_from_one_side_to_the_other()
    {
        var world = new WorldSpec { WrapX = 100 };
        Vec3[] positions = [.. Enumerable.Range(0, 5).Select(i => new Vec3((50 + (20 * i)) % 100, 10, 0))];
        PlaybackBuilder run = Walk(positions, world);
        var read = new PlaybackReader(PlaybackReader.Write(run, FactsOf(run)));
        for (double at = 2; at <= 3; at += 0.01)
        {
            read.PositionAt(0, at).X.ShouldNotBeInRange(10.5, 89.5);
        }
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(PlaybackLimits.LeastPackedBytes)]
    [InlineData(50_000)]
    public void A_file_is_never_larger_than_its_limit(int bytes)
    {
        var history = LiveHistory.Of((new Workshop { Workers = 60, Jobs = 400, EndSeconds = 3000 }).Build());
        PlaybackBuilder run = PlaybackReader.BuilderOf(history);
        PlaybackFile.Pack(PlaybackReader.Write(run, history.Facts)).Length.ShouldBeGreaterThan(bytes);

        byte[] file = PlaybackReader.Write(run, history.Facts, new PlaybackLimits { PackedBytes = bytes });
        PlaybackFile.Pack(file).Length.ShouldBeLessThanOrEqualTo(bytes);
        new PlaybackReader(file).Header.Tasks.Count.ShouldBe(400);
    }

    /// <summary>At each point of the curves, it would make the report of 200 drones take longer than their run.
    /// </summary>
    [Fact]
    [Trait("Category", "Long")]
    public void The_spectrum_of_a_fleet_is_computed_only_for_the_end_of_a_playback()
    {
        Simulation simulation = TextRuns.Load("""
            taskswarm: 1
            kind: formation-flight
            name: hover
            duration: 1min
            drones: { count: 3 }
            formations: { line: { shape: line } }
            mission: { at: [0, 0, 10], legs: [{ formation: line, hold: 2s }] }
            """);
        var replay = new MetricReplay(simulation);
        foreach (WindowRecord window
            in LiveHistory.Of(simulation, samplesEvery: 20).Windows(SimTime.Zero, SimTime.Never))
        {
            foreach (EventRecord record in window.Events)
            {
                replay.OnEvent(record);
            }

            replay.OnWindow(window.Window);
        }

        replay.Report(isInterim: true).Find("order.connectivity.final").ShouldBeNull();
        replay.Report().Find("order.connectivity.final").ShouldNotBeNull();
    }

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Kinds))]
    public void Metrics_of_a_recorded_run_end_as_those_of_the_run_however_often_they_are_asked_for(string kind)
    {
        Simulation simulation = Shipped.Loader.LoadText(
            $"{kind}.yaml", Shipped.Kind(kind).Template, ScenarioOverrides.None).Simulation!;
        var history = LiveHistory.Of(simulation, samplesEvery: 20);
        PlaybackReader.Of(history).ShouldBeConsistent();

        // Without the metrics of the result, the last ones are those of the readers.
        var read = PlaybackReader.Of(history.With(f => f with { Metrics = new SortedDictionary<string, double>() }));
        read.Header.Metrics.ShouldNotBeEmpty();
        read.Header.Columns["curve.time"].Length.ShouldBeGreaterThan(10);
        foreach (PlaybackMetric metric in read.Header.Metrics)
        {
            read.Column<float>(metric.Column)[^1]
                .ShouldBe((float)(history.Result.Metrics.Find(metric.Name) ?? double.NaN), metric.Name);
        }

        read.Header.Figures.Count.ShouldBeInRange(4, 5);
        foreach (PlaybackFigure counted in read.Header.Figures.Where(figure => figure.Times != MetricCurves.Times))
        {
            ((double)read.Column<uint>(counted.Values)[^1]).ShouldBe(counted.Role switch
            {
                "done" => history.Result.Ledger.Done,
                "late" => history.Result.Metrics.Values["tasks.deadline.misses"],
                _ => history.Result.Metrics.Values["failures.total"],
            }, counted.Label);
        }
    }

    [Fact]
    public void A_message_that_nobody_receives_is_lost_and_others_are_not()
    {
        Workshop shop = new() { Workers = 3, Jobs = 5, EndSeconds = 60 };
        var cut = new LinkCut(Stage.At(0.4), Stage.At(0.6), new HashSet<AgentId> { Workshop.Worker(1) });
        LossesOf(shop).ShouldBeEmpty();
        LossesOf(shop with { Cuts = [cut] }).ShouldNotBeEmpty();
        LossesOf(shop with { Cuts = [cut] }).ShouldAllBe(
            m => m.From == Workshop.Worker(1) || m.To == Workshop.Worker(1));
    }

    [Fact]
    public void A_crash_is_marked_and_shown_as_time_down()
    {
        var crash = new Fault.Crash(Workshop.Worker(1), Stage.At(2.25), "burnt out");
        var read = PlaybackReader.Of(LiveHistory.Of((new Workshop { Faults = [crash], EndSeconds = 60 }).Build()));
        read.Header.Texts.ShouldContain("burnt out");
        int bar = Array.IndexOf(read.Column<byte>("bar.kind"), (byte)read.Header.BarKinds.ToList().IndexOf("down"));
        int[] agents = read.Column<int>("bar.agent");
        uint[] from = read.Column<uint>("bar.from"), to = read.Column<uint>("bar.to");
        agents[bar].ShouldBe(2);
        (from[bar] * read.Header.Tick).ShouldBe(2.25, 1e-6);

        // Its work ends with the crash, not when others notice it.
        int[] before = [.. Enumerable.Range(0, bar).Where(i => agents[i] == 2)];
        before.ShouldNotBeEmpty();
        before.Max(i => to[i]).ShouldBe(from[bar]);
    }

    /// <summary>A silent agent keeps its work, and a crashed one does not.</summary>
    [Theory]
    [InlineData("silence: bob, for: 120s", 210)]
    [InlineData("crash: bob, repair: 120s", 25)]
    public void A_bar_lasts_until_its_work_ends_or_is_broken_off(string fault, double until)
    {
        string text = $$"""
            { taskswarm: 1, kind: assignment, name: three, duration: 20min, allocation: { heartbeat: 10s },
              agents: [{ name: ada }, { name: bob }], tasks: [{ name: job, count: 2, duration: 200s }],
              faults: [{ at: 25s, {{fault}} }] }
            """;

        var read =
            PlaybackReader.Of(LiveHistory.Of(Shipped.Catalog.Loader.LoadText("a.yaml", text, new()).Simulation!));

        int first = Array.IndexOf(read.Column<int>("bar.agent"), 2);
        (read.Column<uint>("bar.from")[first] * read.Header.Tick).ShouldBe(10, 0.1);
        (read.Column<uint>("bar.to")[first] * read.Header.Tick).ShouldBe(until, 0.1);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Too_many_agents_are_counted_in_grids()
    {
        var history = LiveHistory.Of((new Workshop { Workers = 99 }).Build());
        var read = PlaybackReader.Of(history, new PlaybackLimits { Agents = 50, Cells = 200 });
        PlaybackDensity density = read.Header.Density.ShouldNotBeNull();
        read.Header.Agents.ShouldBeEmpty();
        byte[] cells = read.Column<byte>("density.cells");
        int frames = read.Column<uint>("density.time").Length;
        cells.Length.ShouldBe(frames * density.Width * density.Height);
        cells[..(density.Width * density.Height)].Sum(c => (int)Math.Floor(c * density.Most / 255.0)).ShouldBe(100);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_stored_run_is_read_on_from_where_it_was()
    {
        using var playback = new RunPlayback(stored.Archive, stored.Whole.Record.Id);
        byte[][] files = await Task.WhenAll(
            playback.ReadAsync(new PlaybackLimits()), playback.ReadAsync(new PlaybackLimits()));
        byte[] file = files[0];
        files[1].ShouldBe(file);
        (await playback.ReadAsync(new PlaybackLimits())).ShouldBe(file);

        var read = new PlaybackReader(file);
        read.ShouldBeConsistent();
        read.Header.Run.State.ShouldBe("completed");
        read.Header.Metrics.ShouldContain(m => m.Name == "network.messages");
        var facts = RunMetadata.Of(stored.Whole);
        read.Header.Agents.ShouldBe(facts.AgentNames);
        read.Header.End.ShouldBe(facts.SimulatedTime.Seconds);
    }

    [Fact]
    public async Task A_run_without_its_events_cannot_be_watched()
    {
        using var playback = new RunPlayback(stored.Archive, stored.Summary.Record.Id);
        RunArchiveException refusal =
            await Should.ThrowAsync<RunArchiveException>(() => playback.ReadAsync(new PlaybackLimits()));
        refusal.Message.ShouldContain("--keep");
    }

    private static MatchedMessage[] LossesOf(Workshop shop)
    {
        PlaybackBuilder run = PlaybackReader.BuilderOf(LiveHistory.Of(shop.Build()));
        return [.. run.Messages.Lost(run.Now, 1000)];
    }

    /// <summary>A run in which one agent is at a position each second.</summary>
    private static PlaybackBuilder Walk(IReadOnlyList<Vec3> positions, WorldSpec world)
    {
        var run = new PlaybackBuilder(new Stage { Agents = [] }.Build(new EventLog()) with
        {
            World = world,
            Agents = [new AgentBlueprint("walker", () => new Scripted()) { Body = Body.At(positions[0]) }],
        });
        for (int i = 1; i < positions.Count; i++)
        {
            run.Add(new WindowRecord(
                new Window(i, Stage.At(i - 1), Stage.At(i)), 0, [], [],
                [new AgentPositionSample(new AgentId(0), positions[i])]));
        }

        return run;
    }

    private static RunMetadata FactsOf(PlaybackBuilder run) => new()
    {
        Name = "run",
        Simulation = run.Simulation,
        AgentNames = [.. run.Simulation.Agents.Select(a => a.Name)],
        SimulatedTime = run.Now,
    };
}
