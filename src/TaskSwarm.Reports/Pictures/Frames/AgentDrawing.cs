using SkiaSharp;
using TaskSwarm.Reports.Playback;
using static TaskSwarm.Reports.Pictures.Frames.Frame;

namespace TaskSwarm.Reports.Pictures.Frames;

/// <summary>Draws the agents of a frame, with their trails and names.</summary>
internal sealed class AgentDrawing(PlaybackReader run, Camera camera)
{
    private const int MaxNames = 40;
    private const int MaxTrails = 3000;

    /// <summary>How long a trail lasts, in seconds of the video.</summary>
    private const double TrailLasts = 2.5;

    private static readonly SKFont Small = new(EmbeddedFont.Typeface, 14);
    private static readonly SKColor[] Colours = Array.ConvertAll(
        [Hues.Sky.Light, Hues.Green.Dark, Hues.Pink.Dark, Hues.Yellow.Dark, Hues.Blue.Dark, Hues.Orange.Dark],
        SKColor.Parse);

    private readonly ushort[] _squads = run.Column<ushort>("squad");
    private readonly List<SKRect> _names = [];

    public void DrawTrails(Frame frame)
    {
        // In a graph agents jump from task to task.
        if (run.Header.Space == "graph" || frame.Places.Length > MaxTrails)
        {
            return;
        }

        double length = frame.TicksIn(TrailLasts);
        double start = Math.Max(0, frame.Tick - length);
        float width = frame.Places.Length <= MaxNames ? 2.5f : 1.5f;
        for (int agent = 0; agent < frame.Places.Length; agent++)
        {
            IEnumerable<(double, SKPoint)> path =
                [.. run.PathOf(agent, start, frame.Tick).Select(p => (p.Tick, camera.Show(p.At)))];
            foreach (((double earlier, SKPoint from), (double time, SKPoint at)) in path.Zip(path.Skip(1)))
            {
                if (time > earlier && from != at)
                {
                    double age = (frame.Tick - ((time + earlier) / 2)) / length;
                    byte alpha = (byte)((run.HasLights ? 70 : 170) * (1 - age));
                    frame.Line(from, at, ColourOf(agent, time).WithAlpha(alpha), width);
                }
            }
        }
    }

    public void DrawAgents(Frame frame)
    {
        _names.Clear();
        _names.AddRange(frame.Places.OfType<SKPoint>().Take(MaxNames).Select(p => Square(p, 7)));
        float radius = frame.Places.Length switch
        {
            <= MaxNames => 7,
            <= 400 => 4,
            <= 5000 => 2.5f,
            _ => 1.2f,
        };
        for (int agent = 0; agent < frame.Places.Length; agent++)
        {
            if (frame.Places[agent] is not SKPoint at)
            {
                continue;
            }

            (PlaybackStatus status, int held) = run.StatusAt(agent, frame.Tick);
            if (status >= PlaybackStatus.Down)
            {
                frame.Cross(at, radius * 0.8f, status == PlaybackStatus.Down ? Bad : Bad.WithAlpha(110), 3);
            }
            else if (run.HasLights)
            {
                // A light has a glow; a dark one is small and grey.
                SKColor? light = run.LightAt(agent, frame.Tick);
                frame.Circle(at, 1.8f * radius, light?.WithAlpha(50) ?? SKColors.Transparent);
                frame.Circle(at, light is null ? 0.6f * radius : radius, light ?? Faint);
            }
            else
            {
                frame.Circle(at, radius + 2, Paper);
                frame.Circle(at, radius, ColourOf(agent, frame.Tick));
                if (status == PlaybackStatus.Idle && run.Header.Tasks.Count > 0)
                {
                    frame.Circle(at, radius - 2.5f, Paper);
                }
            }

            if (frame.Places.Length <= MaxNames && run.Header.Agents.Count > agent)
            {
                WriteBeside(frame, at, run.Header.Agents[agent], held, status >= PlaybackStatus.Down ? Bad : Ink);
            }
        }

        foreach (PlaybackMark mark in run.Header.Marks.Take(MaxNames))
        {
            WriteBeside(frame, camera.Show(mark.MovedTo(frame.Tick * run.Header.Tick)), mark.Name, 0, Faint);
        }
    }

    /// <summary>Writes a name, with the number of tasks held, where no other name is; if there is no room, not at
    /// all.</summary>
    private void WriteBeside(Frame frame, SKPoint at, string name, int held, SKColor colour)
    {
        const float Away = 13;
        const float Height = 17;
        string count = held > 0 ? $"  {held}" : "";
        float wide = Small.MeasureText(name);
        float width = wide + Small.MeasureText(count);
        foreach ((float x, float y) in (ReadOnlySpan<(float, float)>)
        [
            (Away, 5), (-Away - width, 5), (-width / 2, -Away), (-width / 2, Away + 10),
        ])
        {
            var room = SKRect.Create(at.X + x, at.Y + y - Height + 4, width, Height);
            if (room.Left > 0 && room.Right < VideoFile.Width && !_names.Exists(room.IntersectsWith))
            {
                _names.Add(room);
                frame.Text(name, at.X + x, at.Y + y, Small, colour);
                frame.Text(count, at.X + x + wide, at.Y + y, Small, Faint);
                return;
            }
        }
    }

    private SKColor ColourOf(int agent, double tick)
    {
        int number = 0;
        if (run.Header.Squads.Count > 1)
        {
            number = _squads[agent];
        }
        else if (run.Header.AgentCount <= MaxNames)
        {
            number = agent;
        }

        return run.HasLights ? run.LightAt(agent, tick) ?? Faint : Colours[number % Colours.Length];
    }
}
