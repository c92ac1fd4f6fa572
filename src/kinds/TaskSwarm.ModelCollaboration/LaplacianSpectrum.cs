using System.Numerics.Tensors;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Learning.Fusion;
using TaskSwarm.Scenarios.Graphs;

namespace TaskSwarm.ModelCollaboration;

/// <summary>The eigenvalues of a graph's Laplacian that determine how fast averaging converges.</summary>
internal readonly record struct LaplacianSpectrum(double Second, double Largest)
{
    private const int MaxSteps = 2000;
    private const int FewestSteps = 100;
    private const int MaxEdgeVisits = 200_000_000;

    /// <summary>Computes them by the Lanczos method (Golub and Van Loan, Matrix Computations, 4th ed., 10.1), in time
    /// linear in the edges. They are exact but for rounding, except on paths and rings of thousands of vertices: there
    /// both lie inside the spectrum, within 0.1% of its width. The graph must be connected, with at least two vertices
    /// and weights above 0.</summary>
    public static LaplacianSpectrum Of(InteractionGraph graph, Func<int, int, double> weightOf)
    {
        (int A, int B, double Weight)[] edges = [.. graph.Edges.Select(e => (e.A, e.B, weightOf(e.A, e.B)))];
        int steps = Math.Min(4 * graph.Count, Math.Clamp(MaxEdgeVisits / edges.Length, FewestSteps, MaxSteps));
        var random = new RandomStream(0, "graph", "spectrum");
        double[] current = [.. Enumerable.Range(0, graph.Count).Select(_ => random.NextDouble())];
        double[] other = new double[graph.Count];
        Normalise(current);
        var rows = new List<(double Diagonal, double Left)>();
        double left = 0;
        do
        {
            TensorPrimitives.Multiply(other, -left, other);
            foreach ((int a, int b, double weight) in edges)
            {
                double flow = weight * (current[a] - current[b]);
                other[a] += flow;
                other[b] -= flow;
            }

            double diagonal = NormalEquations.Dot(other, current);
            TensorPrimitives.MultiplyAdd<double>(current, -diagonal, other, other);
            rows.Add((diagonal, left));
            left = Normalise(other);
            (current, other) = (other, current);
        }
        while (rows.Count < steps && left > 1e-10 * rows[0].Diagonal);

        return new LaplacianSpectrum(Eigenvalue(rows, 0), Eigenvalue(rows, rows.Count - 1));
    }

    /// <summary>An eigenvalue of a tridiagonal matrix by its rank from 0, by bisection: as many eigenvalues are below
    /// x as the matrix minus x has negative pivots.</summary>
    private static double Eigenvalue(List<(double Diagonal, double Left)> rows, int rank)
    {
        double low = 0;
        double high = rows.Max(r => r.Diagonal) + (2 * rows.Max(r => r.Left));
        for (double x = high / 2; x > low && x < high; x = (low + high) / 2)
        {
            double pivot = 1;
            int below = 0;
            foreach ((double diagonal, double left) in rows)
            {
                pivot = diagonal - x - (left * left / pivot);
                below += pivot < 0 ? 1 : 0;
            }

            (low, high) = below > rank ? (low, x) : (x, high);
        }

        return high;
    }

    /// <summary>Removes the mean, which belongs to the eigenvalue 0, and scales to length 1.</summary>
    /// <returns>The length before scaling.</returns>
    private static double Normalise(double[] vector)
    {
        TensorPrimitives.Subtract(vector, vector.Sum() / vector.Length, vector);
        double length = Math.Sqrt(NormalEquations.Dot(vector, vector));
        TensorPrimitives.Multiply(vector, 1 / length, vector);
        return length;
    }
}
