using System.Numerics;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Surveys;

/// <summary>A field of 5 to 30 hectares with up to two square holes, and 1 to 12 drones beside it. Places are complex
/// numbers, in metres.</summary>
internal sealed record RandomField(Complex[] Outline, Complex[][] Holes, Complex Launch, int Drones)
{
    public const double Swath = 25, Spacing = 22.5, Speed = 8, Height = 30;

    public static RandomField Of(int seed)
    {
        var random = new Random(seed);
        double Between(double low, double high) => low + ((high - low) * random.NextDouble());
        double length = Between(200, 450);
        double width = Between(120, 250);
        int corners = random.Next(4, 8);
        Complex At(double radius, double turns) =>
            new(radius * length * Math.Cos(Math.Tau * turns), radius * width * Math.Sin(Math.Tau * turns));
        Complex[] Square(Complex centre, Complex arm) =>
            [.. Enumerable.Range(0, 4).Select(k => centre + (arm * Complex.Pow(Complex.ImaginaryOne, k)))];
        return new RandomField(
            [.. Enumerable.Range(0, corners).Select(k => At(Between(0.75, 1), (k + Between(0, 0.5)) / corners))],
            [
                .. Enumerable.Range(0, random.Next(1, 3))
                    .Select(
                        k => Square(At(0.3, k / 2.0), Complex.FromPolarCoordinates(Between(20, 50), Between(0, 2)))),
            ],
            At(1.15, Between(0, 1)), 1 + (seed % 12));
    }

    public RandomField Turned(double radians)
    {
        var turn = Complex.FromPolarCoordinates(1, radians);
        Complex[] Turn(Complex[] corners) => [.. corners.Select(corner => corner * turn)];
        return new RandomField(Turn(Outline), [.. Holes.Select(Turn)], Launch * turn, Drones);
    }

    /// <summary>The same field, with a point about every 40 m of its outline.</summary>
    public RandomField WithExtraPoints() => this with
    {
        Outline =
        [
            .. from side in SidesOf(Outline)
               let parts = 1 + (int)((side.To - side.From).Magnitude / 40)
               from part in Enumerable.Range(0, parts)
               select side.From + ((side.To - side.From) * part / parts),
        ],
    };

    public static IEnumerable<(Complex From, Complex To)> SidesOf(Complex[] corners) =>
        corners.Zip([.. corners[1..], corners[0]]);

    public string Sections() => Invariant($$"""
        drones: { count: {{Drones}}, battery: 150Wh, start: { pads: {{TextOf(Pads(), height: ", 0")}} } }
        control: { tick: 200ms }
        fence: { keepOut: [{{string.Join(", ", Holes.Select(hole => TextOf(hole)))}}] }
        search: { area: {{TextOf(Outline)}}, swath: {{Swath}}m, speed: {{Speed}}m/s, height: {{Height}}m }
        """);

    /// <summary>Rows of three, 6 m apart, that face the field and so turn with it.</summary>
    private Complex[] Pads()
    {
        Complex[] grid = [.. Enumerable.Range(0, Drones).Select(k => 6 * new Complex(k / 3, k % 3))];
        Complex centre = grid.Aggregate(Complex.Add) / Drones;
        return [.. grid.Select(pad => Launch + ((pad - centre) * Launch / Launch.Magnitude))];
    }

    private static string TextOf(Complex[] corners, string height = "") =>
        $"[{string.Join(", ", corners.Select(at => Invariant($"[{at.Real:0.000}, {at.Imaginary:0.000}{height}]")))}]";
}
