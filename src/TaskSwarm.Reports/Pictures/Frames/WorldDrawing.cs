using SkiaSharp;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Playback;
using static TaskSwarm.Reports.Pictures.Frames.Frame;

namespace TaskSwarm.Reports.Pictures.Frames;

/// <summary>Draws what lies below the agents of a frame: the ground, tasks and messages.</summary>
internal sealed class WorldDrawing(PlaybackReader run, Camera camera)
{
    private const int MaxMessages = 200;

    /// <summary>How long a message is seen, in seconds of the video.</summary>
    private const double MessageLasts = 0.3;

    private readonly (SKPoint From, SKPoint To)?[] _tasks = [.. run.Column<byte>("task.placed")
        .Zip(run.Places("task.x", "task.y", "task.z"), run.Places("task.toX", "task.toY", "task.toZ"))
        .Select(t => t.First == 0 ? ((SKPoint, SKPoint)?)null : (camera.Show(t.Second), camera.Show(t.Third)))];

    private readonly (int From, int To)[] _edges = run.Pairs("edge");
    private readonly (int From, int To)[] _links = run.Pairs("link");
    private readonly (int From, int To)[] _messages = run.Pairs("message");
    private readonly uint[] _sent = run.Column<uint>("message.sent");
    private readonly uint[] _received = run.Column<uint>("message.received");

    /// <summary>The lines below the map, drawn once for all frames; null if there are none.</summary>
    public SKBitmap? Backdrop => field ??= run.Column<byte>("outline.kind") is [] ? null : DrawLines();

    public void DrawGround(Frame frame)
    {
        if (Backdrop is null)
        {
            foreach ((SKPoint from, SKPoint to) in camera.Ground)
            {
                frame.Line(from, to, Grid, 1);
            }
        }

        foreach (PlaybackArea area in run.Header.Areas.Where(area => area.HoldsAt(frame.Tick * run.Header.Tick)))
        {
            SKColor colour = Faint.WithAlpha((byte)(area.IsObstacle ? 200 : 100));
            foreach ((SKPoint3 from, SKPoint3 to) in AreaOutlines.Of(area, run.Header.Space == "volume"))
            {
                frame.Line(camera.Show(from), camera.Show(to), colour, 1.2f);
            }
        }

        foreach (PlaybackMark mark in run.Header.Marks)
        {
            SKPoint at = camera.Show(mark.MovedTo(frame.Tick * run.Header.Tick));
            frame.Circle(at, Math.Max(6, (float)mark.Radius * camera.Scale), mark.Path is null ? Faint : Open, 1.5f);
        }

        foreach ((SKPoint? start, SKPoint? end) in _links.Select(l => (frame.Places[l.From], frame.Places[l.To]))
            .Concat(_edges.Select(e => (_tasks[e.From]?.From, _tasks[e.To]?.From))))
        {
            if (start is SKPoint from && end is SKPoint to)
            {
                frame.Line(from, to, Grid, 1.5f);
            }
        }
    }

    private SKBitmap DrawLines()
    {
        uint[] first = run.Column<uint>("outline.first");
        double[] min = run.Header.Box.Min;
        var corner = new SKPoint3((float)min[0], (float)min[1], 0);
        SKPoint[] points = [.. run.Column<float>("outline.x").Zip(
            run.Column<float>("outline.y"), (x, y) => camera.Show(corner + new SKPoint3(x, y, 0)))];
        var bitmap = new SKBitmap(VideoFile.Width, VideoFile.Height);
        using var canvas = new SKCanvas(bitmap);
        canvas.Clear(Paper);
        StreetDrawing.Draw(canvas, run.Column<MapLineKind>("outline.kind")
            .Select((kind, i) => (kind, points[(int)first[i]..(int)first[i + 1]])));
        return bitmap;
    }

    public void DrawTasks(Frame frame)
    {
        float size = _tasks.Length switch
        {
            <= 100 => 6,
            <= 1000 => 4,
            _ => 2.5f,
        };
        for (int task = 0; task < _tasks.Length; task++)
        {
            if (_tasks[task] is not var (at, end))
            {
                continue;
            }

            switch (run.ChangeOf(task, frame.Tick))
            {
                case null when _edges.Length > 0:
                    frame.Rectangle(Square(at, size), Grid, 1.5f);
                    break;
                // Among lights, the signs of tasks would blur the figure.
                case not ("failed" or "expired") when run.HasLights:
                case null or "cancelled":
                    break;
                case "completed":
                    frame.Rectangle(Square(end, size * 0.7f), Good.WithAlpha(150));
                    break;
                case "failed" or "expired":
                    frame.Cross(at, size, Bad, 2);
                    break;
                case "started":
                    frame.Line(at, end, Open.WithAlpha(70), 1);
                    frame.Rectangle(Square(_edges.Length > 0 ? at : end, size), Open);
                    break;
                default:
                    frame.Rectangle(Square(at, size), Open, 1.5f);
                    break;
            }
        }
    }

    public void DrawMessages(Frame frame)
    {
        int last = PlaybackReader.LastUpTo(_sent, 0, _sent.Length, frame.Tick);
        double length = frame.TicksIn(MessageLasts);
        var drawn = new HashSet<(int, int)>();
        for (int i = last; i >= 0 && i > last - MaxMessages && _sent[i] > frame.Tick - length; i--)
        {
            (int sender, int receiver) = _messages[i];
            if (sender >= 0 && receiver >= 0 && drawn.Add((Math.Min(sender, receiver), Math.Max(sender, receiver)))
                && frame.Places[sender] is SKPoint from && frame.Places[receiver] is SKPoint to)
            {
                byte alpha = (byte)(110 * (1 - ((frame.Tick - _sent[i]) / length)));
                frame.Line(from, to, (_received[i] == PlaybackClock.Never ? Bad : Ink).WithAlpha(alpha), 1);
            }
        }
    }
}
