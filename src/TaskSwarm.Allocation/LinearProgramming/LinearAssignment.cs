using Google.OrTools.Graph;

namespace TaskSwarm.Allocation.LinearProgramming;

/// <summary>
/// Linear assignment by OR-Tools' cost-scaling push-relabel (Goldberg and Kennedy, Mathematical Programming 71, 1995).
/// It uses integers and no time limit, so it is deterministic: prices are rounded to <see cref="Steps"/> steps between
/// the minimum and the maximum.
/// </summary>
internal static class LinearAssignment
{
    // Multiplied by the number of rows and of nodes, this stays far below 2^63.
    private const double Steps = 1e9;

    /// <summary>Assigns each row its own column, with the fewest infinite prices, then the least sum.</summary>
    /// <param name="price">By row and column, no more rows than columns; infinite if the pair is infeasible.</param>
    public static int[] Solve(double[,] price)
    {
        int rows = price.GetLength(0);
        double least = double.PositiveInfinity;
        double most = double.NegativeInfinity;
        foreach (double p in price)
        {
            if (double.IsFinite(p))
            {
                (least, most) = (Math.Min(least, p), Math.Max(most, p));
            }
        }

        double step = most > least ? (most - least) / Steps : 1;
        using var solver = new LinearSumAssignment();
        var place = new SortedDictionary<int, int>();
        var columns = new List<int>();
        for (int row = 0; row < rows; row++)
        {
            // With n rows, the n cheapest columns of each row suffice: one of them is always free.
            foreach (int column in Cheapest(price, row, rows))
            {
                if (place.TryAdd(column, rows + columns.Count))
                {
                    // The solver needs a square matrix. Each column gets a dummy row that takes it if no real row does,
                    // and each real row a dummy column for the dummy rows of the taken columns.
                    columns.Add(column);
                    solver.AddArcWithCost(place[column], place[column], 0);
                }

                double p = price[row, column];
                double cost = double.IsFinite(p) ? (p - least) / step : Steps * (rows + 1);
                solver.AddArcWithCost(row, place[column], (long)Math.Round(cost));
                solver.AddArcWithCost(place[column], row, 0);
            }
        }

        LinearSumAssignment.Status status = solver.Solve();
        return status == LinearSumAssignment.Status.OPTIMAL
            ? [.. Enumerable.Range(0, rows).Select(row => columns[solver.RightMate(row) - rows])]
            : throw new InvalidOperationException($"The linear assignment of [{rows}] rows ended as [{status}].");
    }

    private static IEnumerable<int> Cheapest(double[,] price, int row, int count) =>
        Enumerable.Range(0, price.GetLength(1)).OrderBy(column => price[row, column]).Take(count);
}
