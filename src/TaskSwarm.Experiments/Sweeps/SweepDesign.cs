using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Experiments.Sweeps;

internal enum DesignMethod
{
    Grid,
    LatinHypercube,
    Sobol,
    Morris,
}

/// <summary>The experimental design of a sweep: distinct points, each with a value for every parameter.</summary>
internal sealed record SweepDesign(
    DesignMethod Method, IReadOnlyList<SweepParameter> Parameters, IReadOnlyList<IReadOnlyList<string>> Points)
{
    private const decimal TwoTo32 = 4294967296m;

    /// <summary>Number of levels of each parameter in Morris' design.</summary>
    private const int Levels = 4;

    /// <summary>The trajectories of Morris' design; empty for the others.</summary>
    public IReadOnlyList<MorrisTrajectory> Trajectories { get; init; } = [];

    /// <summary>All combinations of at least 2 steps of each range, the last parameter changing fastest.</summary>
    /// <returns>The design; null if it would have more than <paramref name="max"/> points.</returns>
    public static SweepDesign? Grid(IReadOnlyList<SweepParameter> parameters, int steps, int max)
    {
        IReadOnlyList<string>[] points = [[]];
        foreach (IReadOnlyList<string> values in parameters.Select(p => p.Grid(steps)))
        {
            if ((long)points.Length * values.Count > max)
            {
                return null;
            }

            points = [.. points.SelectMany(_ => values, (head, value) => (IReadOnlyList<string>)[.. head, value])];
        }

        return new SweepDesign(DesignMethod.Grid, parameters, points);
    }

    /// <summary>Latin hypercube sampling (McKay, Beckman and Conover 1979): the range of each parameter is cut into as
    /// many intervals as there are points, and each interval has one point, at a random place. Equal points are left
    /// out.</summary>
    public static SweepDesign LatinHypercube(IReadOnlyList<SweepParameter> parameters, int count, ulong seed)
    {
        decimal[][] positions = [.. parameters.Select(parameter =>
        {
            var random = new RandomStream(seed, parameter.Path, "latin-hypercube");
            int[] intervals = random.Shuffled(Enumerable.Range(0, count));
            return intervals.Select(i => (i + ((random.NextUInt64() >> 32) / TwoTo32)) / count).ToArray();
        })];
        return Sampled(DesignMethod.LatinHypercube, parameters, count, (point, p) => positions[p][point]);
    }

    /// <summary>The first points of Sobol's sequence; see <see cref="SobolSequence"/>.</summary>
    /// <param name="parameters">The parameters, at most <see cref="SobolSequence.Dimensions"/>.</param>
    /// <param name="count">Number of points; equal ones are left out. Powers of two fill the space most evenly.</param>
    /// <param name="seed">The seed of a random digital shift, which moves all points but keeps them as even; 0 for
    /// none.</param>
    public static SweepDesign Sobol(IReadOnlyList<SweepParameter> parameters, int count, ulong seed)
    {
        uint[] shifts = [.. parameters.Select(parameter =>
            seed == 0 ? 0 : (uint)(new RandomStream(seed, parameter.Path, "sobol").NextUInt64() >> 32))];
        return Sampled(
            DesignMethod.Sobol, parameters, count,
            (point, p) => (SobolSequence.Coordinate((uint)point, p) ^ shifts[p]) / TwoTo32);
    }

    /// <summary>Trajectories of Morris, "Factorial sampling plans for preliminary computational experiments"
    /// (Technometrics 33, 1991): from a random point of a grid with four levels, every parameter in turn moves by two
    /// levels. Those with one value never move.</summary>
    public static SweepDesign Morris(IReadOnlyList<SweepParameter> parameters, int count, ulong seed)
    {
        var points = new OrderedDictionary<string, IReadOnlyList<string>>();
        int PointAt(int[] levels)
        {
            string[] point = [.. parameters.Select((p, k) => p.AtLevel(levels[k] / (Levels - 1m)))];
            points.TryAdd(string.Join('\n', point), point, out int number);
            return number;
        }

        var trajectories = new List<MorrisTrajectory>();
        var random = new RandomStream(seed, "trajectories", "morris");
        int[] order = [.. Enumerable.Range(0, parameters.Count).Where(p => !parameters[p].IsFixed)];
        for (int i = 0; i < count; i++)
        {
            int[] levels = [.. parameters.Select(_ => random.NextInt(Levels))];
            random.Shuffle<int>(order);
            var visited = new List<int> { PointAt(levels) };
            foreach (int moved in order)
            {
                levels[moved] += levels[moved] < Levels / 2 ? Levels / 2 : -Levels / 2;
                visited.Add(PointAt(levels));
            }

            trajectories.Add(new MorrisTrajectory(visited, [.. order]));
        }

        return new SweepDesign(DesignMethod.Morris, parameters, points.Values) { Trajectories = trajectories };
    }

    private static SweepDesign Sampled(
        DesignMethod method, IReadOnlyList<SweepParameter> parameters, int count, Func<int, int, decimal> position) =>
        new(method, parameters,
        [
            .. Enumerable.Range(0, count)
                .Select(point => parameters.Select((parameter, p) => parameter.At(position(point, p))).ToArray())
                .DistinctBy(point => string.Join('\n', point)),
        ]);
}

/// <summary>A path through the points of a design on which one parameter changes at each step.</summary>
/// <param name="Points">Indices of the points, one more than steps.</param>
/// <param name="Moved">Index of the parameter that changes at each step.</param>
internal sealed record MorrisTrajectory(IReadOnlyList<int> Points, IReadOnlyList<int> Moved);
