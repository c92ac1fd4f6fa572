using System.ComponentModel;
using System.Numerics;
using MathNet.Numerics.LinearRegression;
using MathNet.Numerics.Providers.LinearAlgebra;

namespace TaskSwarm.Scenarios.Graphs;

/// <summary>
/// Theoretical properties of consensus on a connected undirected graph: convergence rate, step limit and delay margin
/// (Olfati-Saber and Murray, IEEE TAC 49(9), 2004).
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ConsensusTheory
{
    /// <summary>Up to this many vertices, a known spectrum is computed too, so that its last digits stay as released.
    /// </summary>
    private const int MaxComputed = 1000;

    /// <summary>Computes the spectrum of a graph's Laplacian: in cubic time, unless it is one that scenarios can name.
    /// </summary>
    /// <exception cref="ArgumentException">The graph has fewer than two vertices.</exception>
    public ConsensusTheory(InteractionGraph graph)
    {
        if (graph.Count < 2)
        {
            throw new ArgumentException("Consensus needs at least two vertices.", nameof(graph));
        }

        Spectrum = graph is { Count: > MaxComputed, KnownSpectrum: { } known }
            ? [.. known.Order()]
            : SymmetricEigenvalues.Of(graph.Laplacian());
    }

    /// <summary>Eigenvalues of the Laplacian in ascending order; the first is zero.</summary>
    public IReadOnlyList<double> Spectrum { get; }

    /// <summary>Algebraic connectivity: the second smallest eigenvalue, zero for a disconnected graph. The disagreement
    /// of dx/dt = -L x decays at least as fast as exp(-lambda_2 t).</summary>
    public double Lambda2 => Spectrum[1];

    /// <summary>The largest eigenvalue.</summary>
    public double LambdaMax => Spectrum[^1];

    /// <summary>Discrete steps x - step L x are stable below this.</summary>
    public double StepLimit => 2 / LambdaMax;

    /// <summary>Worst-case factor by which the disagreement shrinks in one discrete step.</summary>
    public double StepFactor(double step) =>
        Math.Max(Math.Abs(1 - (step * Lambda2)), Math.Abs(1 - (step * LambdaMax)));

    /// <summary>dx/dt = -gain L x(t - tau) is stable exactly for tau below pi / (2 gain lambda_max), s.</summary>
    public double DelayMargin(double gain = 1) => Math.PI / (2 * gain * LambdaMax);
}

/// <summary>Eigenvalues of a dense symmetric matrix, in O(n^3) time.</summary>
internal static class SymmetricEigenvalues
{
    /// <summary>All eigenvalues in ascending order.</summary>
    public static double[] Of(double[,] symmetric)
    {
        int n = symmetric.GetLength(0);
        var values = new Complex[n];
        if (n > 0)
        {
            // The managed routine runs on one thread, whichever provider the process has selected.
            ManagedLinearAlgebraProvider.Instance.EigenDecomp(
                isSymmetric: true, n, [.. symmetric.Cast<double>()], new double[n * n], values, new double[n * n]);
        }

        return [.. values.Select(value => value.Real).Order()];
    }
}

/// <summary>Fits an exponential decay to a series of positive values.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class DecayFit
{
    /// <summary>
    /// Rate r of value = c exp(-r t) by least squares on the logarithm, over the interval in which the value falls from
    /// <paramref name="upper"/> to <paramref name="lower"/> of its maximum; 1/s. NaN with fewer than ten points. The
    /// interval excludes the fast modes at the start and rounding errors at the end.
    /// </summary>
    public static double Rate(IReadOnlyList<(double Seconds, double Value)> series, double upper, double lower)
    {
        double peak = series.Count == 0 ? 0 : series.Max(p => p.Value);
        IEnumerable<(double Seconds, double Value)> after =
            series.SkipWhile(p => p.Value < peak).SkipWhile(p => p.Value > upper * peak);
        (double Seconds, double Value)[] part = after.TakeWhile(p => p.Value > lower * peak).ToArray();
        return part.Length < 10
            ? double.NaN
            : -SimpleRegression.Fit(part.Select(p => (p.Seconds, StableMath.Log(p.Value)))).B;
    }
}
