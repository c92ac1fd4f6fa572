using System.Net;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Reports.Export.Routes;

/// <summary>Draws routes as SVG, with each stop and the way to it in the colour of its chance of being on time.
/// </summary>
internal sealed class RiskMap
{
    private const double Width = 1000;
    private const double Height = 640;
    private const double Border = 40;
    private const int Labelled = 5;

    /// <summary>The most that a letter and a line of a label take, and its gap to the middle of its stop.</summary>
    private const double LetterWidth = 8;
    private const double LineHeight = 17;
    private const double Gap = 11;

    /// <summary>From blue to red, which most colour-blind readers tell apart; riskier stops are larger too.</summary>
    private static readonly (double From, string Colour, string Name)[] Classes =
    [
        (0.99, "#2166ac", "99 % or more"), (0.95, "#67a9cf", "95 to 99 %"), (0.8, "#ef9b20", "80 to 95 %"),
        (0, "#c2182b", "below 80 %"),
    ];

    private readonly RouteSheet _sheet;
    private readonly RouteStop[] _stops;
    private readonly Vec3 _centre;
    private readonly double _scale;

    public RiskMap(RouteSheet sheet)
    {
        _sheet = sheet;
        _stops = [.. sheet.Routes.Tours.SelectMany(tour => tour.Stops)];
        Vec3[] all =
            [.. _stops.SelectMany(stop => stop.Way.Append(stop.Place)), .. sheet.Undone.Select(u => u.Order.Delivery)];
        Vec3 low = new(all.Min(p => p.X), all.Min(p => p.Y), 0);
        Vec3 high = new(all.Max(p => p.X), all.Max(p => p.Y), 0);
        _centre = 0.5 * (low + high);
        _scale =
            Math.Min((Width - (2 * Border)) / (1 + high.X - low.X), (Height - (2 * Border)) / (1 + high.Y - low.Y));
    }

    public IEnumerable<string> Html()
    {
        Scene scene = _sheet.Simulation.Scene();
        RouteStop[] rated =
            [.. _stops.Where(stop => stop.Risk is not null).OrderByDescending(stop => stop.Risk!.OnTime)];
        return
        [
            Invariant($"<svg viewBox='0 0 {Width} {Height}' role='img' aria-label='Routes by risk' fill='none'>"),
            .. scene.Outlines.GroupBy(line => MapLine.KindOf(line) == MapLineKind.Water ? "#b9d4e6" : "#deded9", Line)
                .Select(lines => $"<path stroke='{lines.Key}' d='{string.Concat(lines)}'/>"),
            .. from tour in _sheet.Routes.Tours
               from leg in tour.Stops.Zip(tour.Stops.Skip(1))
               orderby ClassOf(leg.Second)
               select $"<path stroke='{(leg.Second.Risk is null ? "#888" : Classes[ClassOf(leg.Second)].Colour)}' "
                   + $"stroke-width='2' d='{Line([leg.First.Place, .. leg.Second.Way, leg.Second.Place])}'/>",
            .. _sheet.Routes.Tours.Select(
                tour => At(tour.Stops[0].Place, "start", "<path fill='#222' d='M-6-6h12v12h-12z'/>")).Distinct(),
            .. _sheet.Undone.Select(u => At(u.Order.Delivery, $"{u.Order.Name}: {u.Reason}",
                "<path stroke='#222' stroke-width='3' d='M-6-6L6 6M6-6L-6 6'/>")),
            .. rated.Select(stop => At(stop.Place, Caption(stop), Invariant(
                $"<circle r='{4 + (1.5 * ClassOf(stop))}' stroke='white' fill='{Classes[ClassOf(stop)].Colour}'/>"))),
            .. Labels([.. rated.TakeLast(Labelled).Where(stop => ClassOf(stop) > 1).Reverse()]),
            "</svg><p>On time:", .. Classes.Select(c => $"<b style='color: {c.Colour}'>●</b> {c.Name} &nbsp;"),
            "■ start &nbsp;", _sheet.Undone is [] ? "" : "✕ left out &nbsp;",
            WebUtility.HtmlEncode(scene.Credit) + "</p>",
        ];
    }

    private static int ClassOf(RouteStop stop) => Array.FindIndex(Classes, c => stop.Risk?.OnTime >= c.From);

    private static string Caption(RouteStop stop) => $"{stop.Order!.Name}: {RouteTable.Percent(stop.Risk!.OnTime)}";

    /// <summary>Puts each label in the nearest free place around its stop, and joins the two by a line.</summary>
    private IEnumerable<string> Labels(RouteStop[] stops)
    {
        List<(Vec3 Middle, Vec3 Half)> taken = [.. stops.Select(s => (Pixel(s.Place), new Vec3(Gap - 2, Gap - 2, 0)))];
        foreach (RouteStop stop in stops)
        {
            Vec3 at = Pixel(stop.Place);
            var half = new Vec3(LetterWidth * Caption(stop).Length / 2, LineHeight / 2, 0);
            bool IsFree(Vec3 middle) => middle.Y > half.Y && middle.Y < Height - half.Y && taken.TrueForAll(other =>
                Math.Abs(other.Middle.X - middle.X) >= other.Half.X + half.X
                || Math.Abs(other.Middle.Y - middle.Y) >= other.Half.Y + half.Y);

            // Beyond all other labels and stops, there is room above or below.
            Vec3 middle = Enumerable.Range(0, 4 * Labelled).SelectMany(
                    _ => (int[])[-1, 1], (line, side) => side * (Gap + half.Y + (line * LineHeight)))
                .Select(down => new Vec3(Math.Max(half.X, Math.Min(at.X, Width - half.X)), at.Y + down, 0))
                .FirstOrDefault(IsFree, at);
            taken.Add((middle, half));
            double edge = middle.Y + (Math.Sign(at.Y - middle.Y) * half.Y);
            yield return Invariant($"<path stroke='#222' stroke-width='.7' d='M{at.X:0.#} {at.Y:0.#}V{edge:0.#}'/>");
        }

        foreach ((RouteStop stop, (Vec3 middle, _)) in stops.Zip(taken.Skip(stops.Length)))
        {
            string text = WebUtility.HtmlEncode(Caption(stop));
            yield return Invariant($"<text x='{middle.X:0.#}' y='{middle.Y:0.#}' dy='.35em'>{text}</text>");
        }
    }

    private string At(Vec3 place, string title, string shape) =>
        $"<g transform='translate({Point(place)})'><title>{WebUtility.HtmlEncode(title)}</title>{shape}</g>";

    private string Line(IEnumerable<Vec3> corners) => "M" + string.Join('L', corners.Select(Point));

    private string Point(Vec3 place) => Invariant($"{Pixel(place).X:0.#} {Pixel(place).Y:0.#}");

    private Vec3 Pixel(Vec3 place) =>
        new((Width / 2) + ((place.X - _centre.X) * _scale), (Height / 2) - ((place.Y - _centre.Y) * _scale), 0);
}
