using System.Globalization;
using SkiaSharp;
using TaskSwarm.Hosting.Playback;
using TaskSwarm.Hosting.Runs;

namespace TaskSwarm.App.Pictures;

/// <summary>Draws the frames of a video: the world with agents, tasks and messages, below a clock, above the faults.
/// </summary>
internal sealed class FrameDrawing : IDisposable
{
    private const float Margin = 48;
    private const float Above = 84;
    private const float Below = 96;
    private const int MostNames = 40;
    private const int MostTrails = 3000;
    private const int MostMessages = 200;

    /// <summary>How long a trail, a flash and a caption last, in seconds of the video.</summary>
    private const double TrailLasts = 2.5;
    private const double FlashLasts = 1.2;
    private const double CaptionLasts = 4;
    private const double MessageLasts = 0.3;

    // The colours of the page in its dark theme.
    public static readonly SKColor Paper = new(0x10, 0x13, 0x17);
    private static readonly SKColor Line = new(0x2c, 0x32, 0x3a);
    private static readonly SKColor Ink = new(0xe6, 0xe8, 0xeb);
    private static readonly SKColor Faint = new(0x98, 0xa0, 0xab);
    private static readonly SKColor Good = new(0x2b, 0xbf, 0x95);
    private static readonly SKColor Open = new(0xf0, 0xb4, 0x29);
    private static readonly SKColor Bad = new(0xff, 0x7a, 0x33);
    private static readonly SKColor[] Colours =
    [
        new(0x56, 0xb4, 0xe9), new(0x2b, 0xbf, 0x95), new(0xdd, 0x92, 0xba), new(0xf0, 0xe4, 0x42),
        new(0x3a, 0x9f, 0xe0), new(0xf0, 0xb4, 0x29),
    ];

    /// <summary>Where the world is in a frame.</summary>
    public static readonly SKRect Area = new(Margin, Above, VideoFile.Width - Margin, VideoFile.Height - Below);

    /// <summary>The moments that are told; others, such as awards, are too many.</summary>
    private static readonly string[] Told = ["crash", "stop", "recovery", "loss", "fault", "late"];

    private readonly PlaybackReader _run;
    private readonly PlaybackHeader _header;
    private readonly Camera _camera;
    private readonly double _lastTick;
    private readonly double _ticksPerSecond;
    private readonly SKPaint _paint = new() { IsAntialias = true };
    private readonly SKFont _small = new(EmbeddedFont.Typeface, 14);
    private readonly SKFont _text = new(EmbeddedFont.Typeface, 17);
    private readonly SKFont _title = new(EmbeddedFont.Typeface, 26);
    private readonly ushort[] _squads;
    private readonly (SKPoint3 From, SKPoint3 To)?[] _tasks;
    private readonly int[] _edgeFrom, _edgeTo, _linkFrom, _linkTo, _messageFrom, _messageTo;
    private readonly uint[] _sent, _received;
    private readonly Moment[] _moments;
    private readonly SKPoint?[] _places;
    private readonly List<SKRect> _names = [];

    /// <summary>Prepares the frames.</summary>
    /// <param name="run">The run.</param>
    /// <param name="seconds">Length of the video.</param>
    public FrameDrawing(PlaybackReader run, double seconds)
    {
        (_run, _header) = (run, run.Header);
        _camera = new Camera(_header, Area);
        _lastTick = _header.End / _header.Tick;
        _ticksPerSecond = _lastTick / seconds;
        _squads = run.Column<ushort>("squad");
        _places = new SKPoint?[_header.AgentCount];
        _tasks = ReadTasks(run);
        (_edgeFrom, _edgeTo) = (run.Column<int>("edge.from"), run.Column<int>("edge.to"));
        (_linkFrom, _linkTo) = (run.Column<int>("link.from"), run.Column<int>("link.to"));
        (_messageFrom, _messageTo) = (run.Column<int>("message.from"), run.Column<int>("message.to"));
        (_sent, _received) = (run.Column<uint>("message.sent"), run.Column<uint>("message.received"));
        _moments = ReadMoments(run);
    }

    /// <summary>Draws a frame.</summary>
    /// <param name="canvas">The canvas.</param>
    /// <param name="part">Its place in the video, from 0 to 1.</param>
    public void Draw(SKCanvas canvas, double part)
    {
        double tick = part * _lastTick;
        canvas.Clear(Paper);
        for (int agent = 0; agent < _places.Length; agent++)
        {
            _places[agent] = !_run.IsAbsent(agent, tick) && _run.PositionAt(agent, tick) is SKPoint3 at
                ? _camera.Show(at) : null;
        }

        DrawGround(canvas, tick * _header.Tick);
        DrawTasks(canvas, tick);
        DrawTrails(canvas, tick);
        DrawMessages(canvas, tick);
        DrawAgents(canvas, tick);
        DrawFlashes(canvas, tick);
        DrawTexts(canvas, tick);
        DrawTimeBar(canvas, part);
    }

    public void Dispose()
    {
        _paint.Dispose();
        _small.Dispose();
        _text.Dispose();
        _title.Dispose();
    }

    private static (SKPoint3 From, SKPoint3 To)?[] ReadTasks(PlaybackReader run)
    {
        byte[] placed = run.Column<byte>("task.placed");
        SKPoint3[] Places(string x, string y, string z)
        {
            (ushort[] xs, ushort[] ys, ushort[] zs) = (
                run.Column<ushort>(x), run.Column<ushort>(y), run.Column<ushort>(z));
            return [.. xs.Select((_, i) => run.Place(xs[i], ys[i], zs[i]))];
        }

        SKPoint3[] from = Places("task.x", "task.y", "task.z"), to = Places("task.toX", "task.toY", "task.toZ");
        return
        [
            .. placed.Select((p, i) => p == 0
                ? ((SKPoint3, SKPoint3)?)null
                : (from[i], to.Length > i ? to[i] : from[i])),
        ];
    }

    private static Moment[] ReadMoments(PlaybackReader run)
    {
        (uint[] times, byte[] kinds) = (run.Column<uint>("moment.time"), run.Column<byte>("moment.kind"));
        (int[] agents, int[] tasks) = (run.Column<int>("moment.agent"), run.Column<int>("moment.task"));
        uint[] texts = run.Column<uint>("moment.text");
        string Tell(int i)
        {
            string who = tasks[i] >= 0 ? run.Header.Tasks[tasks[i]]
                : agents[i] >= 0 && agents[i] < run.Header.Agents.Count ? run.Header.Agents[agents[i]]
                : "somebody";
            string text = run.Header.Texts[(int)texts[i]];
            return run.Header.MomentKinds[kinds[i]] switch
            {
                "crash" => $"{who} crashes: {text}",
                "recovery" => $"{who} is up again",
                "stop" => $"{who} does not come back",
                "late" => $"{who} is late by {text}",
                _ => $"{who}: {text}",
            };
        }

        return
        [
            .. times.Select((time, i) => (time, Kind: run.Header.MomentKinds[kinds[i]], i))
                .Where(m => Told.Contains(m.Kind))
                .Select(m => new Moment(m.time, m.Kind, agents[m.i], Tell(m.i))),
        ];
    }

    private void DrawGround(SKCanvas canvas, double seconds)
    {
        Stroke(Line, 1);
        foreach ((SKPoint from, SKPoint to) in _camera.Ground)
        {
            canvas.DrawLine(from, to, _paint);
        }

        foreach (PlaybackArea area in _header.Areas.Where(area => area.HoldsAt(seconds)))
        {
            Stroke(Faint.WithAlpha((byte)(area.IsObstacle ? 200 : 100)), 1.2f);
            foreach ((SKPoint3 from, SKPoint3 to) in AreaOutlines.Of(area, _header.Space == "volume"))
            {
                canvas.DrawLine(_camera.Show(from), _camera.Show(to), _paint);
            }
        }

        foreach (PlaybackMark mark in _header.Marks)
        {
            Stroke(Faint, 1.5f);
            canvas.DrawCircle(PlaceOf(mark), Math.Max(6, (float)mark.Radius * _camera.Scale), _paint);
        }

        Stroke(Line, 1.5f);
        for (int i = 0; i < _linkFrom.Length; i++)
        {
            if (_places[_linkFrom[i]] is SKPoint from && _places[_linkTo[i]] is SKPoint to)
            {
                canvas.DrawLine(from, to, _paint);
            }
        }

        for (int i = 0; i < _edgeFrom.Length; i++)
        {
            if (_tasks[_edgeFrom[i]] is var (from, _) && _tasks[_edgeTo[i]] is var (to, _))
            {
                canvas.DrawLine(_camera.Show(from), _camera.Show(to), _paint);
            }
        }
    }

    private void DrawTasks(SKCanvas canvas, double tick)
    {
        float size = _tasks.Length <= 100 ? 6 : _tasks.Length <= 1000 ? 4 : 2.5f;
        for (int task = 0; task < _tasks.Length; task++)
        {
            if (_tasks[task] is not var (from, to))
            {
                continue;
            }

            (SKPoint at, SKPoint end) = (_camera.Show(from), _camera.Show(to));
            string? change = _run.ChangeOf(task, tick);
            switch (change)
            {
                case null when _edgeFrom.Length > 0:
                    Stroke(Line, 1.5f);
                    canvas.DrawRect(Square(at, size), _paint);
                    break;
                // Among lights, the signs of tasks would blur the figure.
                case not ("failed" or "expired") when _run.HasLights:
                case null or "cancelled":
                    break;
                case "completed":
                    Fill(Good.WithAlpha(150));
                    canvas.DrawRect(Square(end, size * 0.7f), _paint);
                    break;
                case "failed" or "expired":
                    Stroke(Bad, 2);
                    DrawCross(canvas, at, size);
                    break;
                case "started":
                    Stroke(Open.WithAlpha(70), 1);
                    canvas.DrawLine(at, end, _paint);
                    Fill(Open);
                    canvas.DrawRect(Square(_edgeFrom.Length > 0 ? at : end, size), _paint);
                    break;
                default:
                    Stroke(Open, 1.5f);
                    canvas.DrawRect(Square(at, size), _paint);
                    break;
            }
        }
    }

    private void DrawTrails(SKCanvas canvas, double tick)
    {
        // In a graph agents jump from task to task.
        if (_header.Space == "graph" || _places.Length > MostTrails)
        {
            return;
        }

        double length = TrailLasts * _ticksPerSecond;
        float width = _places.Length <= MostNames ? 2.5f : 1.5f;
        for (int agent = 0; agent < _places.Length; agent++)
        {
            (double Tick, SKPoint At)? before = null;
            foreach ((double time, SKPoint3 place) in _run.PathOf(agent, Math.Max(0, tick - length), tick))
            {
                SKPoint at = _camera.Show(place);
                if (before is var (earlier, from) && time > earlier && from != at)
                {
                    double age = (tick - ((time + earlier) / 2)) / length;
                    Stroke(ColourOf(agent, time).WithAlpha((byte)((_run.HasLights ? 70 : 170) * (1 - age))), width);
                    canvas.DrawLine(from, at, _paint);
                }

                before = (time, at);
            }
        }
    }

    private void DrawMessages(SKCanvas canvas, double tick)
    {
        int last = PlaybackReader.LastUpTo(_sent, 0, _sent.Length, tick);
        double length = MessageLasts * _ticksPerSecond;
        var drawn = new HashSet<(int, int)>();
        for (int i = last; i >= 0 && i > last - MostMessages && _sent[i] > tick - length; i--)
        {
            if (_messageFrom[i] >= 0 && _messageTo[i] >= 0
                && drawn.Add((Math.Min(_messageFrom[i], _messageTo[i]), Math.Max(_messageFrom[i], _messageTo[i])))
                && _places[_messageFrom[i]] is SKPoint from && _places[_messageTo[i]] is SKPoint to)
            {
                byte alpha = (byte)(110 * (1 - ((tick - _sent[i]) / length)));
                Stroke((_received[i] == PlaybackClock.Never ? Bad : Ink).WithAlpha(alpha), 1);
                canvas.DrawLine(from, to, _paint);
            }
        }
    }

    private void DrawAgents(SKCanvas canvas, double tick)
    {
        _names.Clear();
        _names.AddRange(_places.OfType<SKPoint>().Take(MostNames).Select(p => Square(p, 7)));
        float radius = _places.Length switch
        {
            <= MostNames => 7,
            <= 400 => 4,
            <= 5000 => 2.5f,
            _ => 1.2f,
        };
        for (int agent = 0; agent < _places.Length; agent++)
        {
            if (_places[agent] is not SKPoint at)
            {
                continue;
            }

            (int status, int held) = _run.StatusAt(agent, tick);
            if (status >= 2)
            {
                Stroke(status == 2 ? Bad : Bad.WithAlpha(110), 3);
                DrawCross(canvas, at, radius * 0.8f);
            }
            else if (_run.HasLights)
            {
                DrawLight(canvas, at, radius, _run.LightAt(agent, tick));
            }
            else
            {
                Fill(Paper);
                canvas.DrawCircle(at, radius + 2, _paint);
                Fill(ColourOf(agent, tick));
                canvas.DrawCircle(at, radius, _paint);
                if (status == 0 && _tasks.Length > 0)
                {
                    Fill(Paper);
                    canvas.DrawCircle(at, radius - 2.5f, _paint);
                }
            }

            if (_places.Length <= MostNames && _header.Agents.Count > agent)
            {
                WriteBeside(canvas, at, _header.Agents[agent], held, status >= 2 ? Bad : Ink);
            }
        }

        foreach (PlaybackMark mark in _header.Marks.Take(MostNames))
        {
            WriteBeside(canvas, PlaceOf(mark), mark.Name, 0, Faint);
        }
    }

    /// <summary>A light with its glow; a dark one is small and grey.</summary>
    private void DrawLight(SKCanvas canvas, SKPoint at, float radius, SKColor? light)
    {
        Fill(light?.WithAlpha(50) ?? SKColors.Transparent);
        canvas.DrawCircle(at, 1.8f * radius, _paint);
        Fill(light ?? Faint);
        canvas.DrawCircle(at, light is null ? 0.6f * radius : radius, _paint);
    }

    private SKPoint PlaceOf(PlaybackMark mark) =>
        _camera.Show(new SKPoint3((float)mark.At[0], (float)mark.At[1], (float)mark.At[2]));

    /// <summary>Writes a name, with the number of tasks held, where no other name is; if there is no room, not at
    /// all.</summary>
    private void WriteBeside(SKCanvas canvas, SKPoint at, string name, int held, SKColor colour)
    {
        const float Away = 13, Line = 17;
        string count = held > 0 ? $"  {held}" : "";
        float wide = _small.MeasureText(name), width = wide + _small.MeasureText(count);
        foreach ((float x, float y) in (ReadOnlySpan<(float, float)>)
        [
            (Away, 5), (-Away - width, 5), (-width / 2, -Away), (-width / 2, Away + 10),
        ])
        {
            var room = SKRect.Create(at.X + x, at.Y + y - Line + 4, width, Line);
            if (room.Left > 0 && room.Right < VideoFile.Width && !_names.Exists(room.IntersectsWith))
            {
                _names.Add(room);
                Write(canvas, name, at.X + x, at.Y + y, _small, colour);
                Write(canvas, count, at.X + x + wide, at.Y + y, _small, Faint);
                return;
            }
        }
    }

    private void DrawFlashes(SKCanvas canvas, double tick)
    {
        foreach (Moment moment in Recent(tick, FlashLasts))
        {
            if (moment.Agent >= 0 && _places[moment.Agent] is SKPoint at)
            {
                float age = (float)((tick - moment.Tick) / (FlashLasts * _ticksPerSecond));
                Stroke((moment.Kind == "recovery" ? Good : Bad).WithAlpha((byte)(255 * (1 - age))), 3);
                canvas.DrawCircle(at, 10 + (40 * age), _paint);
            }
        }
    }

    private void DrawTexts(SKCanvas canvas, double tick)
    {
        Write(canvas, _header.Run.Name, Margin, 46, _title, Ink);
        Write(canvas, $"{_header.Run.Kind}, {_header.Run.Strategy}", Margin, 70, _text, Faint);
        Write(canvas, Clock(tick * _header.Tick), VideoFile.Width - Margin, 46, _title, Ink, SKTextAlign.Right);
        if (_tasks.Length > 0)
        {
            int done = Enumerable.Range(0, _tasks.Length).Count(t => _run.ChangeOf(t, tick) == "completed");
            Write(
                canvas, string.Create(CultureInfo.InvariantCulture, $"{done:N0} of {_tasks.Length:N0} tasks done"),
                VideoFile.Width - Margin, 70, _text, Faint, SKTextAlign.Right);
        }

        float line = VideoFile.Height - 40;
        foreach (Moment moment in Recent(tick, CaptionLasts).Where(m => m.Text.Length > 0).TakeLast(2).Reverse())
        {
            Write(
                canvas, $"{Clock(moment.Tick * _header.Tick)}  {moment.Text}", Margin, line, _text,
                moment.Kind == "recovery" ? Good : Bad);
            line -= 24;
        }
    }

    private void DrawTimeBar(SKCanvas canvas, double part)
    {
        (float left, float right, float y) = (Margin, VideoFile.Width - Margin, VideoFile.Height - 20);
        Fill(Line);
        canvas.DrawRect(new SKRect(left, y, right, y + 4), _paint);
        Fill(Faint);
        canvas.DrawRect(new SKRect(left, y, left + ((right - left) * (float)part), y + 4), _paint);
        foreach (Moment moment in _moments)
        {
            float x = left + (float)((right - left) * moment.Tick / _lastTick);
            Fill(moment.Kind == "recovery" ? Good : Bad);
            canvas.DrawRect(new SKRect(x - 1, y - 4, x + 1, y + 8), _paint);
        }
    }

    private IEnumerable<Moment> Recent(double tick, double seconds) =>
        _moments.Where(m => m.Tick <= tick && m.Tick > tick - (seconds * _ticksPerSecond));

    private SKColor ColourOf(int agent, double tick) => _run.HasLights ? _run.LightAt(agent, tick) ?? Faint : Colours[
        (_header.Squads.Count > 1 ? _squads[agent] : _places.Length <= MostNames ? agent : 0) % Colours.Length];

    private string Clock(double seconds)
    {
        if (_header.Clock is { } periods)
        {
            return new LocalClock(periods).TextOf(
                seconds, _header.End < 120 ? "HH:mm:ss.f" : _header.End < 86_400 ? "HH:mm:ss" : "d MMM HH:mm");
        }

        var time = TimeSpan.FromSeconds(seconds);
        return _header.End < 120 ? string.Create(CultureInfo.InvariantCulture, $"{seconds:0.0} s")
            : _header.End < 86_400 ? time.ToString(@"h\:mm\:ss", CultureInfo.InvariantCulture)
            : string.Create(CultureInfo.InvariantCulture, $"day {time.Days + 1}, {time:hh\\:mm}");
    }

    private void Write(
        SKCanvas canvas, string text, float x, float y, SKFont font, SKColor colour,
        SKTextAlign align = SKTextAlign.Left)
    {
        Fill(colour);
        canvas.DrawText(text, x, y, align, font, _paint);
    }

    private void DrawCross(SKCanvas canvas, SKPoint at, float size)
    {
        canvas.DrawLine(at.X - size, at.Y - size, at.X + size, at.Y + size, _paint);
        canvas.DrawLine(at.X - size, at.Y + size, at.X + size, at.Y - size, _paint);
    }

    private void Fill(SKColor colour) => (_paint.Color, _paint.Style) = (colour, SKPaintStyle.Fill);

    private void Stroke(SKColor colour, float width) =>
        (_paint.Color, _paint.Style, _paint.StrokeWidth) = (colour, SKPaintStyle.Stroke, width);

    private static SKRect Square(SKPoint at, float size) => new(at.X - size, at.Y - size, at.X + size, at.Y + size);

    /// <summary>A fault, a loss or a recovery.</summary>
    private readonly record struct Moment(uint Tick, string Kind, int Agent, string Text);
}

/// <summary>Shows the world from above, or a volume from the front and above, as large as all of it fits.</summary>
internal sealed class Camera
{
    private const int Lines = 10;

    private readonly bool _isVolume;
    private readonly SKPoint _centre;
    private readonly SKPoint _middle;
    private readonly float _stretch;

    public Camera(PlaybackHeader header, SKRect area)
    {
        _isVolume = header.Space == "volume";
        (double[] min, double[] max) = (header.Box.Min, header.Box.Max);
        SKPoint[] corners =
        [
            .. Enumerable.Range(0, 8).Select(i => Flat(new SKPoint3(
                (float)((i & 1) == 0 ? min[0] : max[0]), (float)((i & 2) == 0 ? min[1] : max[1]),
                (float)((i & 4) == 0 ? min[2] : max[2])))),
        ];
        float left = corners.Min(c => c.X), right = corners.Max(c => c.X);
        float low = corners.Min(c => c.Y), high = corners.Max(c => c.Y);
        float width = Math.Max(right - left, 1e-6f), height = Math.Max(high - low, 1e-6f);
        Scale = Math.Min(area.Width / width, area.Height / height);

        // A graph has no scale, so it may fill the picture.
        _stretch = header.Space == "graph" ? Math.Clamp(area.Width / (width * Scale), 1, 1.8f) : 1;
        _centre = new SKPoint((left + right) / 2, (low + high) / 2);
        _middle = new SKPoint(area.MidX, area.MidY);
        Ground = header.Space == "graph" ? [] : [.. Grid(min, max)];
    }

    /// <summary>Pixels in a metre.</summary>
    public float Scale { get; }

    /// <summary>A grid on the ground.</summary>
    public IReadOnlyList<(SKPoint From, SKPoint To)> Ground { get; }

    /// <summary>Where a place is in the picture.</summary>
    public SKPoint Show(SKPoint3 at)
    {
        SKPoint flat = Flat(at);
        return new SKPoint(
            _middle.X + ((flat.X - _centre.X) * Scale * _stretch), _middle.Y - ((flat.Y - _centre.Y) * Scale));
    }

    /// <summary>A parallel projection; a volume is turned by 20 degrees and seen from 35 degrees above.</summary>
    private SKPoint Flat(SKPoint3 at)
    {
        if (!_isVolume)
        {
            return new SKPoint(at.X, at.Y);
        }

        const float Cos = 0.940f, Sin = 0.342f, Up = 0.819f, Depth = 0.574f;
        return new SKPoint((at.X * Cos) + (at.Y * Sin), (((at.Y * Cos) - (at.X * Sin)) * Depth) + (at.Z * Up));
    }

    private IEnumerable<(SKPoint From, SKPoint To)> Grid(double[] min, double[] max)
    {
        double size = Math.Max(max[0] - min[0], max[1] - min[1]) / Lines;
        double power = Math.Pow(10, Math.Floor(Math.Log10(Math.Max(size, 1e-9))));
        double step = power * (size / power < 2 ? 2 : size / power < 5 ? 5 : 10);
        SKPoint At(double x, double y) => Show(new SKPoint3((float)x, (float)y, (float)Math.Min(0, min[2])));
        for (double x = Math.Ceiling(min[0] / step) * step; x <= max[0]; x += step)
        {
            yield return (At(x, min[1]), At(x, max[1]));
        }

        for (double y = Math.Ceiling(min[1] / step) * step; y <= max[1]; y += step)
        {
            yield return (At(min[0], y), At(max[0], y));
        }
    }
}
