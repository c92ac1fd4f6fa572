using System.Diagnostics;
using Shouldly;
using SkiaSharp;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Pictures;
using TaskSwarm.Reports.Pictures.Frames;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Hosting;
using Xunit;

namespace TaskSwarm.Tests.App;

public sealed class VideoTests : IDisposable
{
    private static readonly Lazy<byte[]> Playback = new(static () =>
    {
        var history = LiveHistory.Of(ShippedRuns.Load("scenarios/workflow/montage.yaml"));
        var playback = new PlaybackBuilder(history.Facts.Simulation);
        foreach (WindowRecord window in history.Windows(SimTime.Zero, SimTime.Never))
        {
            playback.Add(window);
        }

        return PlaybackWriter.Write(
            playback, history.Facts, new PlaybackState("completed", "", ""), new PlaybackLimits());
    });

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-video-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData("run.mp4", "1280,720,30")]
    [MoreData("run.webm", "1280,720,30")]
    [MoreData("run.gif", "960,540,15")]
    public void A_video_has_its_size_and_all_its_frames(string name, string expected)
    {
        string file = Path.Combine(_folder, name);
        Skip.If(VideoFile.Objection(file) is not null, VideoFile.Objection(file));

        VideoFile.Save(Playback.Value, SimTimeFormatter.Elapsed, file, seconds: 1);

        using Process probe = Process.Start(new ProcessStartInfo("ffprobe", [
            "-v", "error", "-count_frames", "-show_entries", "stream=width,height,nb_read_frames", "-of", "csv=p=0",
            file,
        ])
        {
            RedirectStandardOutput = true,
        })!;
        probe.StandardOutput.ReadToEnd().Trim().TrimEnd(',').ShouldBe(expected);
    }

    [Fact]
    public void Only_formats_that_can_be_written_are_taken() =>
        VideoFile.Objection("run.avi").ShouldBe("expected a name that ends in .mp4, .webm or .gif");

    [Fact]
    [Trait("Category", "Long")]
    public void Captions_name_the_agent_that_lost_a_task_and_no_empty_cause()
    {
        (AgentId van, TaskId job, SimTime at) = (new(0), new(0), SimTime.FromSeconds(1));
        DomainEvent[] events =
        [
            new TaskAnnounced(job, "job", at, SimTime.Never), new TaskAwarded(job, 1, van, 0),
            new AgentCrashed(new CrashCause.Scripted(), default, SimTime.Never),
            new TaskFailed(job, ReasonCode.HolderCrashed),
        ];
        var run = new PlaybackBuilder(Shipped.LoadTemplate("assignment", "contract-net").Simulation!);
        run.Add(new WindowRecord(new(1, at, at), 0, [.. events.Select(e => new EventRecord(at, van, 0, e))], [], []));
        var facts =
            new RunMetadata { Name = "r", Simulation = run.Simulation, AgentNames = ["van"], SimulatedTime = at };

        byte[] file = PlaybackWriter.Write(run, facts, new PlaybackState("completed", "", ""), new PlaybackLimits());

        FrameDrawing.IncidentsOf(new PlaybackReader(file)).Select(incident => incident.Text)
            .ShouldBe(["van crashes", "job: van crashed"]);
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public void Every_agent_is_drawn_where_it_is_and_looks_otherwise_when_it_is_down()
    {
        var run = new PlaybackReader(Playback.Value);
        var camera = new Camera(run.Header, FrameDrawing.Area);
        var drawing = new FrameDrawing(run, SimTimeFormatter.Elapsed, length: 30);
        int victim = run.Header.Agents.ToList().IndexOf("medium-2");

        run.StatusAt(victim, TickAt(0.8)).Status.ShouldBeOneOf(PlaybackStatus.Down, PlaybackStatus.Gone);
        (Pixel(0.2, besides: 6) == Frame.Paper).ShouldBeFalse("a disc or a ring");
        (Pixel(0.8, besides: 6) == Frame.Paper).ShouldBeTrue("beside a cross");
        (Pixel(0.8, besides: 0) == Frame.Paper).ShouldBeFalse("a cross");

        double TickAt(double part) => part * run.Header.End / run.Header.Tick;

        SKColor Pixel(double part, int besides)
        {
            using var bitmap = new SKBitmap(VideoFile.Width, VideoFile.Height);
            using var canvas = new SKCanvas(bitmap);
            drawing.Draw(canvas, part);
            SKPoint at = camera.Show(run.PositionAt(victim, TickAt(part))!.Value);
            return bitmap.GetPixel((int)at.X + besides, (int)at.Y);
        }
    }
}
