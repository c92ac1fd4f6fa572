using System.Numerics;
using System.Numerics.Tensors;

namespace TaskSwarm.Learning.Fusion;

/// <summary>
/// The linear opinion pool with the least squared error on held-out images (Breiman 1996, Stacked Regressions:
/// non-negative weights). If the weights sum to less than 1, the uniform distribution gets the rest, so that an
/// uninformative ensemble gives a uniform output.
/// </summary>
/// <remarks>
/// The squared error is the Brier score (Brier 1950): fused probabilities against 1 for the true class and 0 for the
/// others. On the held-out images it is never above that of any member, of their mean or of the uniform distribution,
/// since all of them are feasible weights.
/// </remarks>
internal sealed class LeastSquaresFusion : IFusionRule
{
    private LeastSquaresFusion(SimplexFit solution) => Solution = solution;

    /// <summary>The weights of the members and their distance from the optimum.</summary>
    public SimplexFit Solution { get; }

    /// <summary>Fits the weights.</summary>
    /// <param name="members">The members' outputs for held-out images.</param>
    /// <param name="labels">The true class of each image.</param>
    /// <param name="classes">Number of classes, at least 1.</param>
    /// <exception cref="ArgumentException">The sizes of members, labels and classes do not match.</exception>
    public static LeastSquaresFusion Fit(IReadOnlyList<float[]> members, ReadOnlySpan<byte> labels, int classes)
    {
        int images = MemberOutputs.Check(members, labels, classes);
        double uniform = 1.0 / classes;
        double[][] columns = [.. members.Select(m => Array.ConvertAll(m, p => p - uniform))];
        double[] target = [.. Enumerable.Repeat(-uniform, images * classes)];
        for (int image = 0; image < images; image++)
        {
            target[(image * classes) + labels[image]] += 1;
        }

        return new LeastSquaresFusion(SimplexLeastSquares.Solve(NormalEquations.Of(columns, target)));
    }

    /// <inheritdoc/>
    public float[] Fuse(IReadOnlyList<float[]> members, int classes)
    {
        MemberOutputs.Check(members, classes);
        MemberOutputs.CheckCount(Solution.Weights.Count, members.Count);
        double rest = Math.Max(0, 1 - Solution.Weights.Sum()) / classes;
        double[] sum = MemberOutputs.Sum(members, Solution.Weights);
        return [.. sum.Select(x => (float)(x + rest))];
    }
}

/// <summary>The normal equations of a least-squares problem ||A w - b||^2, without the constant b'b. The columns of A
/// are the members, so the size is that of the ensemble, whatever the number of examples.</summary>
/// <param name="Gram">G = A'A, row by row.</param>
/// <param name="Moments">c = A'b.</param>
internal sealed record NormalEquations(double[] Gram, double[] Moments)
{
    /// <summary>Computes the equations in double precision, with sums in the order of the examples.</summary>
    /// <param name="columns">The outputs of each member for all examples; at least one member.</param>
    /// <param name="target">The true values.</param>
    /// <exception cref="ArgumentException">There is no member, or one differs in length from the target.</exception>
    public static NormalEquations Of(IReadOnlyList<double[]> columns, double[] target)
    {
        ArgumentOutOfRangeException.ThrowIfZero(columns.Count, nameof(columns));
        int members = columns.Count;
        double[] gram = new double[members * members];
        double[] moments = new double[members];
        for (int i = 0; i < members; i++)
        {
            if (columns[i].Length != target.Length)
            {
                throw new ArgumentException(
                    $"Member {i} says {columns[i].Length} numbers of {target.Length}.", nameof(columns));
            }

            moments[i] = Dot(columns[i], target);
            for (int j = 0; j <= i; j++)
            {
                gram[(i * members) + j] = gram[(j * members) + i] = Dot(columns[i], columns[j]);
            }
        }

        return new NormalEquations(gram, moments);
    }

    /// <summary>Adds the products from left to right, so that the width of SIMD vectors has no influence.</summary>
    internal static double Dot<T>(ReadOnlySpan<T> x, ReadOnlySpan<T> y, double sum = 0)
        where T : INumber<T>
    {
        for (int i = 0; i < x.Length; i++)
        {
            sum += double.CreateTruncating(x[i]) * double.CreateTruncating(y[i]);
        }

        return sum;
    }
}

/// <summary>
/// Least squares with non-negative weights that sum to at most 1: min ||A w - b||^2 over w >= 0, sum w &lt;= 1.
/// </summary>
/// <remarks>
/// The non-negative least squares method of Lawson and Hanson (Solving Least Squares Problems, 1974, chapter 23) with
/// the sum as an additional constraint: a slack s = 1 - sum w joins the weights, so that all of them sum to 1. This
/// active-set method solves the equality-constrained problem on the set of weights that may be positive. It stops at
/// the first weight that would become negative and removes it, or adds the weight with the steepest descent; ties go to
/// the first. If members are equal up to rounding, those added first keep the weight.
/// </remarks>
internal static class SimplexLeastSquares
{
    public static SimplexFit Solve(NormalEquations problem) => Solve(problem.Gram, problem.Moments);

    /// <summary>Fits weights.</summary>
    /// <param name="gram">G = A'A, row by row; symmetric and positive semidefinite, singular or not.</param>
    /// <param name="moments">c = A'b.</param>
    /// <returns>The weights. The method takes at most 100 + 40 (members + 1) steps; the residual shows whether it
    /// reached an optimum.</returns>
    /// <exception cref="ArgumentException">G is not square or does not match c, or a number is not finite.</exception>
    public static SimplexFit Solve(ReadOnlySpan<double> gram, ReadOnlySpan<double> moments)
    {
        double scale = CheckedScale(gram, moments);
        var walk = new SimplexActiveSet(gram.ToArray(), moments.ToArray(), scale);
        walk.Run();
        double[] weights = walk.Weights();
        return new SimplexFit(weights, KktResidual(gram, moments, weights), walk.Steps);
    }

    /// <summary>
    /// The violation of the Karush-Kuhn-Tucker conditions, which are sufficient since the problem is convex: with g = G
    /// w - c there is a multiplier m >= 0 of the sum such that w >= 0, sum w &lt;= 1, g + m >= 0, w (g + m) = 0 and m
    /// (1 - sum w) = 0.
    /// </summary>
    /// <returns>The largest violation, 0 at an optimum; gradients relative to the largest element of G and c.</returns>
    /// <exception cref="ArgumentException">The sizes do not match, or a number of G or c is not finite.</exception>
    public static double KktResidual(
        ReadOnlySpan<double> gram, ReadOnlySpan<double> moments, ReadOnlySpan<double> weights)
    {
        double scale = CheckedScale(gram, moments);
        int n = moments.Length;
        ArgumentOutOfRangeException.ThrowIfNotEqual(weights.Length, n, nameof(weights));
        double[] gradient = new double[n];
        double sum = 0;
        for (int i = 0; i < n; i++)
        {
            gradient[i] = NormalEquations.Dot(gram.Slice(i * n, n), weights, -moments[i]);
            sum += weights[i];
        }

        // At an optimum w (g + m) sums to zero, and m is zero unless the weights sum to 1: that determines m.
        double multiplier = Math.Max(0, -NormalEquations.Dot(weights, gradient));
        double worst = Math.Max(sum - 1, multiplier * (1 - sum) / scale);
        for (int i = 0; i < n; i++)
        {
            double reduced = (gradient[i] + multiplier) / scale;
            worst = Math.Max(worst, Math.Max(-weights[i], Math.Max(-reduced, Math.Abs(weights[i] * reduced))));
        }

        return worst;
    }

    private static double CheckedScale(ReadOnlySpan<double> gram, ReadOnlySpan<double> moments)
    {
        ArgumentOutOfRangeException.ThrowIfZero(moments.Length, nameof(moments));
        if (gram.Length != (long)moments.Length * moments.Length)
        {
            throw new ArgumentException(
                $"{gram.Length} elements are no matrix for {moments.Length} members.", nameof(gram));
        }

        // Both propagate NaN.
        double scale = Math.Max(
            Math.Abs(TensorPrimitives.MaxMagnitude(gram)), Math.Abs(TensorPrimitives.MaxMagnitude(moments)));
        if (double.IsFinite(scale))
        {
            return scale == 0 ? 1 : scale;
        }

        throw new ArgumentException("G and c must be finite.", nameof(gram));
    }
}

/// <summary>The weights found by <see cref="SimplexLeastSquares"/>.</summary>
/// <param name="Weights">One for each member, not negative, with a sum of at most 1.</param>
/// <param name="KktResidual">The violation of the optimality conditions; see
/// <see cref="SimplexLeastSquares.KktResidual"/>.</param>
/// <param name="Steps">Steps of the active-set method.</param>
internal sealed record SimplexFit(IReadOnlyList<double> Weights, double KktResidual, int Steps);
