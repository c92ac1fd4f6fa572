using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Export.Trajectories;
using TaskSwarm.Tests.Hosting;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Exports;

/// <summary>Every figure of a flight's summary is worked out again from its export, on missions with noise, wind, lost
/// messages and a lost drone. Even seeds are formations that survey a field, odd ones searches.</summary>
public sealed class SummaryLaws
{
    /// <summary>Half of a drone's greatest acceleration times the square of the export's step, m.</summary>
    private const double Resolution = 0.1;

    /// <summary>The same for speeds, m/s, and for shares that are counted on random points.</summary>
    private const double SpeedResolution = 0.5, ShareResolution = 0.004;

    /// <summary>The delay of a message, s. A formation departs 0.5 s and three of them after it is sent off. An auction
    /// takes four, so a drone that changes its slot is dark in at least one row.</summary>
    private const double Latency = 0.06;

    private const double Tick = 0.1;

    private static readonly string[] Aftermaths = ["descend", "fall", "hover"];

    /// <summary>Seeds that are kept apart: look for faults with those below 10,000.</summary>
    public static TheoryData<int> Many => [.. LawSeeds.From(20_000, TestExtent.Of(8, 100))];

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(0)]
    [InlineData(1)]
    public void The_summary_says_what_the_export_shows(int seed) => Judge(seed);

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Many))]
    public void The_summary_says_what_the_export_shows_on_many_missions(int seed) => Judge(seed);

    private static void Judge(int seed)
    {
        var mission = new Draws(seed);
        if (seed % 2 == 0)
        {
            JudgeFormation(mission);
        }
        else
        {
            JudgeSearch(mission);
        }
    }

    private static void JudgeFormation(Draws draws)
    {
        string shape = draws.Pick("vee", "line", "column");
        int slots = draws.Whole(3, 5);
        int spares = draws.Whole(0, 1);
        int spacing = draws.Whole(12, 16);
        int speed = draws.Whole(5, 8);
        int swath = draws.Whole(8, 20);
        int height = draws.Whole(20, 40);
        double noise = draws.Whole(5, 50) / 100.0;
        double tolerance = 1 + (4 * noise);
        Xyz[] points = draws.Course(height);
        var field = new Xyz(draws.Whole(60, 120), draws.Whole(40, 80), 0);
        var loss = new Loss(draws.Whole(1, slots + spares), draws.Whole(30, 45), draws.Pick(Aftermaths));
        string text = Head(draws, loss) + Invariant($$"""
            drones: { count: {{slots + spares}}, slots: {{slots}}, gps: { noise: {{noise}}m }, start: { spacing: 10m } }
            control: { tick: {{Tick}}s, tolerance: {{tolerance}}m }
            formations: { f: { shape: {{shape}}, spacing: {{spacing}}m } }
            mission:
              at: {{points[0]}}
              area: {{Rectangle(field)}}
              legs:
                - { formation: f, waypoints: [{{string.Join(", ", points.Skip(1))}}], speed: {{speed}}m/s,
                    swath: {{swath}}m, light: red }
                - { land: home }
            """);

        (RunResult run, ExportedTracks tracks) = Fly(text);
        var referee = new FormationReferee(
            tracks, new AskedFormation(shape, slots, spacing, points, speed), notice: 0.5 + (3 * Latency));

        JudgeTracks(run, tracks, text);
        run.Metric("formation.time.to.form.seconds.mean")
            .ShouldBe(referee.TimeToForm(slots, tolerance), tracks.Step + 1e-6, text);

        // A drone that falls is as silent as one without a link. The course waits for it, which no track shows.
        if (!text.Contains("then: fall", StringComparison.Ordinal))
        {
            run.Metric("formation.rmse.m.mean").ShouldBe(referee.MeanError, Resolution, text);
        }

        run.Metric("formation.rmse.final.m").ShouldBe(referee.FinalError, Resolution, text);
        run.Metric("formation.coverage").ShouldBe(
            tracks.ShareSeen(field, (d, row) => tracks.IsLit(d, row) ? Seen(swath, height, tracks.At(d, row)) : 0),
            ShareResolution, text);
    }

    private static void JudgeSearch(Draws draws)
    {
        int drones = draws.Whole(2, 4);
        int swath = draws.Whole(12, 25);
        int height = draws.Whole(15, 40);
        var area = new Xyz(draws.Whole(60, 140), draws.Whole(50, 100), 0);
        var loss = new Loss(draws.Whole(1, drones), draws.Whole(5, 40), draws.Pick(Aftermaths));

        // Some searches run out of time, so that not every coverage is near 100 %.
        string text = Head(draws, loss, seconds: draws.Pick(45, 240)) + Invariant($$"""
            drones: { count: {{drones}}, gps: { noise: {{draws.Whole(1, 20) / 10.0}}m },
                start: { at: [-30, 0, 0], spacing: 15m } }
            control: { tick: {{Tick}}s, sensing: 500m }
            search: { area: {{Rectangle(area)}}, swath: {{swath}}m, height: {{height}}m, speed: 8m/s }
            """);

        (RunResult run, ExportedTracks tracks) = Fly(text);

        JudgeTracks(run, tracks, text);
        bool Looks(int drone, int row) => drone + 1 != loss.Drone || row * tracks.Step < loss.Second - 1e-6;
        run.Metric("search.coverage").ShouldBe(
            tracks.ShareSeen(area, (drone, row) => Looks(drone, row) ? Seen(swath, height, tracks.At(drone, row)) : 0),
            ShareResolution, text);
    }

    private static void JudgeTracks(RunResult run, ExportedTracks tracks, string text)
    {
        run.Metric("failures.total").ShouldBeGreaterThanOrEqualTo(1, text);
        run.Metric("height.highest.m").ShouldBe(tracks.Highest, 0.001, text);
        run.Metric("speed.highest.metres.per.second").ShouldBe(tracks.Fastest, SpeedResolution, text);
        run.Metric("distance.km").ShouldBe(tracks.Kilometres, 0.002, text);

        // An export cannot tell when between two rows a drone leaves the ground, and ends before the last tick does.
        double least = Math.Min(tracks.Separation(rowsAloft: 1), tracks.SeparationAfterTheEnd(Tick));
        run.Metric("separation.smallest.m")
            .ShouldBeInRange(least - Resolution, tracks.Separation(rowsAloft: 2) + Resolution, text);
    }

    private static (RunResult Run, ExportedTracks Tracks) Fly(string text)
    {
        var history = LiveHistory.Of(SomeFlight.Of(text));
        using var zip = new MemoryStream();
        TrajectoryFormat.All.Single(format => format.Name == "skybrush").Write(
            TrajectorySet.Of(history, new TrajectoryRequest(SimTime.Zero, SimTime.Never)), "show.zip", zip, default);
        return (history.Result, new ExportedTracks(zip));
    }

    private static double Seen(double swath, double height, Xyz place) => swath * Math.Min(1, place.Z / height);

    private static string Rectangle(Xyz corner) =>
        Invariant($"[[0, 0], [{corner.X}, 0], [{corner.X}, {corner.Y}], [0, {corner.Y}]]");

    private static string Head(Draws draws, Loss loss, int seconds = 240) => Invariant($$"""
        taskswarm: 1
        kind: formation-flight
        name: random
        seed: {{draws.Whole(1, 1_000_000)}}
        duration: {{seconds}}s
        network: { latency: {{Latency}}s, loss: {{draws.Whole(1, 5)}}% }
        wind: { mean: [{{draws.Whole(-3, 3)}}, {{draws.Whole(-3, 3)}}, 0], gust: {{draws.Whole(0, 2)}}m/s }
        faults: [{ at: {{loss.Second}}s, crash: drone-0{{loss.Drone}}, permanent: true, then: {{loss.Then}} }]

        """);

    private sealed record Loss(int Drone, int Second, string Then);

    private sealed class Draws(int seed)
    {
        private readonly Random _random = new(seed);

        public int Whole(int least, int most) => _random.Next(least, most + 1);

        public T Pick<T>(params T[] choices) => choices[_random.Next(choices.Length)];

        /// <summary>Three lines, with corners from 30 degrees to a reversal.</summary>
        public Xyz[] Course(double height)
        {
            List<Xyz> points = [new(Whole(-10, 10), Whole(0, 20), height)];
            double course = Whole(-20, 40) * Math.PI / 180;
            for (int line = 0; line < 3; line++)
            {
                points.Add(points[^1] + new Xyz(Whole(70, 110), 0, 0).Turned(course));
                course += Pick(1, -1) * Pick(Whole(30, 160), 90, 179) * Math.PI / 180;
            }

            return [.. points];
        }
    }
}
