using System.Numerics;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Surveys;

/// <summary>A central optimiser that shares no code with the product. It lays strips along each side of a field, whole
/// or in parts, and anneals the routes over them. Its drones wait for no award and are never in each other's way.
/// </summary>
internal sealed class CentralSurvey
{
    /// <summary>The default drone: m/s in transit and in a landing, and m/s² in transit and on a strip.</summary>
    private const double Cruise = 9.6, Descent = 2, InTransit = 2.86, OnStrip = 2;

    /// <summary>The ends of strip k are 2k and 2k + 1. The last two are the launch point, which parts two routes.
    /// </summary>
    private readonly Complex[] _ends;
    private readonly double[,] _seconds;
    private readonly int[] _tour;

    private CentralSurvey(RandomField field, Complex along, int parts)
    {
        _ends = [.. EndsOf(field, along, parts), field.Launch, field.Launch];
        double[,] metres = WaysBetween(_ends, field.Holes);
        _seconds = new double[_ends.Length, _ends.Length];
        for (int from = 0; from < _ends.Length; from++)
        {
            for (int to = 0; to < _ends.Length; to++)
            {
                double strip = (_ends[to] - _ends[to ^ 1]).Magnitude;
                _seconds[from, to] = metres[from, to] < 0.01
                    ? strip / RandomField.Speed
                    : Trapezoid(metres[from, to], Cruise, InTransit) + Trapezoid(strip, RandomField.Speed, OnStrip);
            }
        }

        _tour = [.. Enumerable.Range(0, Launch / 2).Select(k => 2 * k), .. Enumerable.Repeat(Launch, field.Drones - 1)];
    }

    private int Launch => _ends.Length - 2;

    /// <summary>The time until the last drone has landed.</summary>
    public static double SecondsFor(RandomField field) => (RandomField.Height / Descent) + (
        from side in RandomField.SidesOf(field.Outline)
        from parts in Enumerable.Range(1, 1 + (field.Drones / 4))
        let survey = new CentralSurvey(field, (side.To - side.From) / (side.To - side.From).Magnitude, parts)
        let first = survey.Anneal(steps: 60_000)
        orderby first
        select (survey, first)).Take(3).Min(tried => Math.Min(tried.first, tried.survey.Anneal(steps: 600_000)));

    private static double Trapezoid(double metres, double speed, double acceleration) =>
        metres * acceleration < speed * speed
            ? 2 * Math.Sqrt(metres / acceleration)
            : (metres / speed) + (speed / acceleration);

    private static double[] Crossings(Complex[] corners, Complex along, double y) =>
    [
        .. from side in RandomField.SidesOf(corners)
           let a = side.From / along
           let b = side.To / along
           where a.Imaginary > y != b.Imaginary > y
           select a.Real + ((b.Real - a.Real) * (y - a.Imaginary) / (b.Imaginary - a.Imaginary)),
    ];

    private static IEnumerable<Complex> EndsOf(RandomField field, Complex along, int parts)
    {
        double low = field.Outline.Min(corner => (corner / along).Imaginary);
        double high = field.Outline.Max(corner => (corner / along).Imaginary);
        int rows = (int)Math.Ceiling((high - low) / RandomField.Spacing);
        double width = (high - low) / rows;
        return from row in Enumerable.Range(0, rows)
               let y = low + ((row + 0.5) * width)
               let band =
                   Enumerable.Range(-1, 3).SelectMany(k => Crossings(field.Outline, along, y + (0.49 * k * width)))
               let holes = field.Holes.SelectMany(hole => Crossings(hole, along, y))
               let all = band.Concat(holes).ToArray()
               from span in holes.Append(all.Min()).Append(all.Max()).Order().Chunk(2)
               from part in Enumerable.Range(0, parts)
               from cut in Enumerable.Range(part, 2)
               select new Complex(span[0] + ((span[1] - span[0]) * cut / parts), y) * along;
    }

    /// <summary>Shortest ways by the corners of the holes. A line is blocked if it crosses a diagonal of one.</summary>
    private static double[,] WaysBetween(Complex[] ends, Complex[][] holes)
    {
        static double Side(Complex a, Complex b, Complex at) => ((at - a) * Complex.Conjugate(b - a)).Imaginary;
        static bool Cross(Complex a, Complex b, Complex c, Complex d) =>
            Side(a, b, c) * Side(a, b, d) < -1 && Side(c, d, a) * Side(c, d, b) < -1;
        Complex[] places = [.. ends, .. holes.SelectMany(hole => hole)];
        (int, int)[] pairs = [.. from i in places.Index() from j in places.Index() select (i.Index, j.Index)];
        double[,] metres = new double[places.Length, places.Length];
        foreach ((int i, int j) in pairs)
        {
            bool Blocks(Complex[] hole) =>
                Cross(places[i], places[j], hole[0], hole[2]) || Cross(places[i], places[j], hole[1], hole[3]);
            metres[i, j] = holes.Any(Blocks) ? 1e6 : (places[i] - places[j]).Magnitude;
        }

        for (int corner = ends.Length; corner < places.Length; corner++)
        {
            foreach ((int i, int j) in pairs)
            {
                metres[i, j] = Math.Min(metres[i, j], metres[i, corner] + metres[corner, j]);
            }
        }

        return metres;
    }

    private static void Reverse(Span<int> part)
    {
        part.Reverse();
        foreach (ref int end in part)
        {
            end ^= 1;
        }
    }

    private double Anneal(int steps)
    {
        var random = new Random(1);
        (double best, double cost) = Judge(_tour);
        int[] trial = new int[_tour.Length];
        for (int step = 0; step < steps; step++)
        {
            _tour.CopyTo(trial, 0);
            int first = random.Next(trial.Length);
            Span<int> part = trial.AsSpan(first..(1 + random.Next(first, trial.Length)));

            // Further reversals move a stretch, or swap two strips.
            Reverse(part);
            int cut = random.Next(part.Length);
            int move = random.Next(4);
            Reverse(move is 1 or 2 ? part[cut..] : []);
            Reverse(move == 2 ? part[..cut] : []);
            Reverse(move == 3 && part.Length > 2 ? part[1..^1] : []);
            (double longest, double tried) = Judge(trial);
            best = Math.Min(best, longest);
            if (tried < cost - (5 * Math.Pow(0.02, (double)step / steps) * Math.Log(random.NextDouble())))
            {
                trial.CopyTo(_tour, 0);
                cost = tried;
            }
        }

        return best;
    }

    /// <summary>The longest route, and a smooth form of it.</summary>
    private (double Longest, double Cost) Judge(int[] tour)
    {
        double longest = 0;
        double powers = 0;
        double seconds = 0;
        int at = Launch;
        for (int k = 0; k <= tour.Length; k++)
        {
            int next = k < tour.Length ? tour[k] : Launch;
            seconds += _seconds[at, next];
            at = next ^ 1;
            if (next >= Launch)
            {
                double fourth = seconds * seconds * seconds * seconds;
                longest = Math.Max(longest, seconds);
                powers += fourth * fourth;
                seconds = 0;
            }
        }

        return (longest, Math.Pow(powers, 1 / 8.0));
    }
}
