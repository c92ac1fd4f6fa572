using SkiaSharp;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Reports.Pictures.Frames;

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
        double[] min = header.Box.Min;
        double[] max = header.Box.Max;
        SKPoint[] corners =
        [
            .. Enumerable.Range(0, 8).Select(i => Flat(new SKPoint3(
                (float)((i & 1) == 0 ? min[0] : max[0]), (float)((i & 2) == 0 ? min[1] : max[1]),
                (float)((i & 4) == 0 ? min[2] : max[2])))),
        ];
        float left = corners.Min(c => c.X);
        float right = corners.Max(c => c.X);
        float low = corners.Min(c => c.Y);
        float high = corners.Max(c => c.Y);
        float width = Math.Max(right - left, 1e-6f);
        float height = Math.Max(high - low, 1e-6f);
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

    public SKPoint Show(PlaybackMark mark) =>
        Show(new SKPoint3((float)mark.At[0], (float)mark.At[1], (float)mark.At[2]));

    /// <summary>A parallel projection; a volume is turned by 20 degrees and seen from 35 degrees above.</summary>
    private SKPoint Flat(SKPoint3 at)
    {
        const float Cos = 0.940f;
        const float Sin = 0.342f;
        const float Up = 0.819f;
        const float Depth = 0.574f;
        return !_isVolume ? new SKPoint(at.X, at.Y)
            : new SKPoint((at.X * Cos) + (at.Y * Sin), (((at.Y * Cos) - (at.X * Sin)) * Depth) + (at.Z * Up));
    }

    private IEnumerable<(SKPoint From, SKPoint To)> Grid(double[] min, double[] max)
    {
        double size = Math.Max(max[0] - min[0], max[1] - min[1]) / Lines;
        double power = Math.Pow(10, Math.Floor(Math.Log10(Math.Max(size, 1e-9))));
        double step = (size / power) switch
        {
            < 2 => 2 * power,
            < 5 => 5 * power,
            _ => 10 * power,
        };
        SKPoint At(double x, double y) => Show(new SKPoint3((float)x, (float)y, (float)Math.Min(0, min[2])));
        IEnumerable<double> Along(int axis) =>
            Enumerable.InfiniteSequence(Math.Ceiling(min[axis] / step) * step, step).TakeWhile(at => at <= max[axis]);
        return Along(0).Select(x => (At(x, min[1]), At(x, max[1])))
            .Concat(Along(1).Select(y => (At(min[0], y), At(max[0], y))));
    }
}
