using Google.OrTools.Sat;

namespace TaskSwarm.Allocation.LinearProgramming;

/// <summary>Converts a weighted sum of real numbers to the integers that CP-SAT needs.</summary>
internal sealed class IntegerObjective
{
    // Above 2^52 the bound, which CP-SAT returns as a double, would lose its last digits.
    private const double Largest = 4e15;

    private readonly List<(double Weight, LinearExpr Term, double Least, double Most)> _terms = [];
    private double _constant;
    private double _factor = 1;
    private double _error;

    /// <summary>The range of the sum of all terms.</summary>
    public double Range => _terms.Sum(t => Math.Abs(t.Weight) * (t.Most - t.Least));

    /// <summary>The largest value that the sum can have.</summary>
    public double Most => _constant + _terms.Sum(t => Math.Max(t.Weight * t.Least, t.Weight * t.Most));

    /// <summary>Adds a term with its lower and upper bound; terms of weight 0 are skipped.</summary>
    public void Add(double weight, LinearExpr term, double least, double most)
    {
        if (weight != 0)
        {
            _terms.Add((weight, term, least, most));
        }
    }

    public void AddConstant(double constant) => _constant += constant;

    /// <summary>Sets the model's objective. If no power of ten makes all weights integers, they are rounded, and the
    /// bound is lowered by the largest possible rounding error.</summary>
    public void MinimiseIn(CpModel model)
    {
        double size = Math.Max(1e-9, _terms.Sum(t =>
            Math.Abs(t.Weight) * Math.Max(Math.Abs(t.Least), Math.Abs(t.Most))));
        double most = StableMath.Pow(10, Math.Floor(StableMath.Log10(Largest / size)));
        double? exact = IntegerScaling.Factor([.. _terms.Select(t => t.Weight)]);
        _factor = exact is double f && f <= most ? f : Math.Min(most, 1e12);
        LinearExprBuilder sum = LinearExpr.NewBuilder();
        foreach ((double weight, LinearExpr term, double least, double highest) in _terms)
        {
            double whole = Math.Round(weight * _factor);
            _error += Math.Abs((whole / _factor) - weight) * Math.Max(Math.Abs(least), Math.Abs(highest));
            sum.AddTerm(term, (long)whole);
        }

        model.Minimize(sum);
    }

    /// <summary>Converts CP-SAT's bound to a bound on the real-valued sum.</summary>
    public double BoundOf(double solverBound) => (Math.Ceiling(solverBound - 1e-6) / _factor) + _constant - _error;
}

/// <summary>Scaling factors to integers, since CP-SAT only accepts integers.</summary>
internal static class IntegerScaling
{
    private const int MaxDigits = 9;

    /// <summary>The smallest power of ten that makes all numbers integers up to rounding; null if none does.</summary>
    public static double? Factor(IReadOnlyCollection<double> numbers)
    {
        double factor = 1;
        for (int digits = 0; digits <= MaxDigits; digits++, factor *= 10)
        {
            if (numbers.All(n => IsWhole(n * factor)))
            {
                return factor;
            }
        }

        return null;
    }

    private static bool IsWhole(double n) => Math.Abs(n - Math.Round(n)) <= 1e-9 * Math.Max(1, Math.Abs(n));
}
