using System.Numerics;

namespace TaskSwarm.Experiments.Sweeps;

/// <summary>
/// Sobol's sequence of points that fill the unit cube evenly, in the order of Antonov and Saleev, with the direction
/// numbers of Joe and Kuo, "Constructing Sobol sequences with better two-dimensional projections" (SIAM J. Sci. Comput.
/// 30, 2008; table new-joe-kuo-6.21201).
/// </summary>
internal static class SobolSequence
{
    private const int Bits = 32;

    /// <summary>For each dimension from the second: the coefficients of its primitive polynomial between the highest
    /// and the lowest, as bits, and the initial direction numbers, as many as its degree.</summary>
    private static readonly (uint Polynomial, uint[] Initial)[] Numbers =
    [
        (0, [1]), (1, [1, 3]), (1, [1, 3, 1]), (2, [1, 1, 1]), (1, [1, 1, 3, 3]), (4, [1, 3, 5, 13]),
        (2, [1, 1, 5, 5, 17]), (4, [1, 1, 5, 5, 5]), (7, [1, 1, 7, 11, 19]), (11, [1, 1, 5, 1, 1]),
        (13, [1, 1, 1, 3, 11]), (14, [1, 3, 5, 5, 31]), (1, [1, 3, 3, 9, 7, 49]), (13, [1, 1, 1, 15, 21, 21]),
        (16, [1, 3, 1, 13, 27, 49]), (19, [1, 1, 1, 15, 7, 5]), (22, [1, 3, 1, 15, 13, 25]),
        (25, [1, 1, 5, 5, 19, 61]), (1, [1, 3, 7, 11, 23, 15, 103]), (4, [1, 3, 7, 13, 13, 15, 69]),
    ];

    private static readonly uint[][] Directions =
        [.. Enumerable.Range(0, Numbers.Length + 1).Select(DirectionsOf)];

    public static int Dimensions => Directions.Length;

    /// <summary>A coordinate of a point, in units of 2^-32. Points and dimensions count from 0.</summary>
    public static uint Coordinate(uint index, int dimension)
    {
        uint coordinate = 0;
        for (uint gray = index ^ (index >> 1); gray != 0; gray &= gray - 1)
        {
            coordinate ^= Directions[dimension][BitOperations.TrailingZeroCount(gray)];
        }

        return coordinate;
    }

    private static uint[] DirectionsOf(int dimension)
    {
        uint[] directions = new uint[Bits];
        if (dimension == 0)
        {
            return [.. directions.Select((_, i) => 1u << (Bits - 1 - i))];
        }

        (uint polynomial, uint[] initial) = Numbers[dimension - 1];
        int degree = initial.Length;
        for (int i = 0; i < Bits; i++)
        {
            if (i < degree)
            {
                directions[i] = initial[i] << (Bits - 1 - i);
                continue;
            }

            directions[i] = directions[i - degree] ^ (directions[i - degree] >> degree);
            for (int k = 1; k < degree; k++)
            {
                directions[i] ^= ((polynomial >> (degree - 1 - k)) & 1) * directions[i - k];
            }
        }

        return directions;
    }
}
