using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace TaskSwarm.Learning.Models;

/// <summary>Single-precision matrix products, C = beta C + alpha A B as in BLAS (GEMM), on one thread.</summary>
/// <remarks>
/// Each element of A B is one chain of fused multiply-adds over the inner index in ascending order, starting at zero.
/// Vectors run across the columns of C, so the result is bit-identical for every vector width and tiling.
/// </remarks>
internal static class MatrixProduct
{
    private const int TileRows = 5;
    private const int Lane = 16;
    private const int TileColumns = 4 * Lane;
    private const int Half = Lane / 2;

    /// <summary>C = <paramref name="beta"/> C + <paramref name="alpha"/> A B.</summary>
    /// <param name="alpha">Factor of the product.</param>
    /// <param name="a">m x k.</param>
    /// <param name="b">k x n, with contiguous rows.</param>
    /// <param name="beta">Factor of the old C. With 0 it is not read, so it may be uninitialised.</param>
    /// <param name="c">m x n, with contiguous rows; must not overlap the others.</param>
    /// <exception cref="ArgumentException">The shapes do not match, or b or c is in column-major order.</exception>
    public static void Accumulate(float alpha, MatrixView a, MatrixView b, float beta, MatrixView c)
    {
        if (a.Columns != b.Rows || a.Rows != c.Rows || b.Columns != c.Columns)
        {
            throw new ArgumentException(
                $"{a.Rows} x {a.Columns} by {b.Rows} x {b.Columns} gives no {c.Rows} x {c.Columns} matrix.");
        }

        if (b.ColumnStride != 1 || c.ColumnStride != 1)
        {
            throw new ArgumentException("The second factor and the result must lie in rows.");
        }

        for (int column = 0; column < c.Columns;)
        {
            int width = WidthAt(c.Columns - column);
            int row = 0;
            for (; row + TileRows <= c.Rows; row += TileRows)
            {
                Tile(width, alpha, a, b, beta, c, row, TileRows, column);
            }

            for (; row < c.Rows; row++)
            {
                Tile(width, alpha, a, b, beta, c, row, 1, column);
            }

            column += width;
        }
    }

    private static int WidthAt(int left)
    {
        if (left >= TileColumns)
        {
            return TileColumns;
        }

        if (left >= Lane)
        {
            return Lane;
        }

        return left >= Half ? Half : left;
    }

    private static void Tile(
        int width, float alpha, MatrixView a, MatrixView b, float beta, MatrixView c, int row, int rows, int column)
    {
        ref float first = ref a.At(row, 0);
        ref float right = ref b.At(0, column);
        ref float to = ref c.At(row, column);
        var strides = new Strides(a, b, c);
        if (width < Half)
        {
            Few(width, rows, alpha, ref first, ref right, beta, ref to, strides);
            return;
        }

        switch (width, rows)
        {
            case (TileColumns, TileRows):
                FiveByFour(alpha, ref first, ref right, beta, ref to, strides);
                break;
            case (TileColumns, _):
                OneByFour(alpha, ref first, ref right, beta, ref to, strides);
                break;
            case (Lane, TileRows):
                FiveByOne(alpha, ref first, ref right, beta, ref to, strides);
                break;
            default:
                for (int r = 0; r < rows; r++)
                {
                    Narrow(
                        width, alpha, ref Unsafe.Add(ref first, r * strides.ARow), ref right, beta,
                        ref Unsafe.Add(ref to, r * strides.CRow), strides);
                }

                break;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void FiveByFour(
        float alpha, ref float a, ref float b, float beta, ref float c, in Strides strides)
    {
        nint row = strides.ARow;
        nint step = strides.AColumn;
        nint down = strides.BRow;
        Vector512<float> s00 = default;
        Vector512<float> s01 = default;
        Vector512<float> s02 = default;
        Vector512<float> s03 = default;
        Vector512<float> s10 = default;
        Vector512<float> s11 = default;
        Vector512<float> s12 = default;
        Vector512<float> s13 = default;
        Vector512<float> s20 = default;
        Vector512<float> s21 = default;
        Vector512<float> s22 = default;
        Vector512<float> s23 = default;
        Vector512<float> s30 = default;
        Vector512<float> s31 = default;
        Vector512<float> s32 = default;
        Vector512<float> s33 = default;
        Vector512<float> s40 = default;
        Vector512<float> s41 = default;
        Vector512<float> s42 = default;
        Vector512<float> s43 = default;
        for (nint k = strides.Depth; k > 0; k--)
        {
            var b0 = Vector512.LoadUnsafe(ref b);
            var b1 = Vector512.LoadUnsafe(ref b, Lane);
            var b2 = Vector512.LoadUnsafe(ref b, 2 * Lane);
            var b3 = Vector512.LoadUnsafe(ref b, 3 * Lane);
            var x = Vector512.Create(a);
            s00 = Fused(x, b0, s00);
            s01 = Fused(x, b1, s01);
            s02 = Fused(x, b2, s02);
            s03 = Fused(x, b3, s03);
            x = Vector512.Create(Unsafe.Add(ref a, row));
            s10 = Fused(x, b0, s10);
            s11 = Fused(x, b1, s11);
            s12 = Fused(x, b2, s12);
            s13 = Fused(x, b3, s13);
            x = Vector512.Create(Unsafe.Add(ref a, 2 * row));
            s20 = Fused(x, b0, s20);
            s21 = Fused(x, b1, s21);
            s22 = Fused(x, b2, s22);
            s23 = Fused(x, b3, s23);
            x = Vector512.Create(Unsafe.Add(ref a, 3 * row));
            s30 = Fused(x, b0, s30);
            s31 = Fused(x, b1, s31);
            s32 = Fused(x, b2, s32);
            s33 = Fused(x, b3, s33);
            x = Vector512.Create(Unsafe.Add(ref a, 4 * row));
            s40 = Fused(x, b0, s40);
            s41 = Fused(x, b1, s41);
            s42 = Fused(x, b2, s42);
            s43 = Fused(x, b3, s43);
            a = ref Unsafe.Add(ref a, step);
            b = ref Unsafe.Add(ref b, down);
        }

        nint next = strides.CRow;
        StoreFour(alpha, beta, ref c, s00, s01, s02, s03);
        StoreFour(alpha, beta, ref Unsafe.Add(ref c, next), s10, s11, s12, s13);
        StoreFour(alpha, beta, ref Unsafe.Add(ref c, 2 * next), s20, s21, s22, s23);
        StoreFour(alpha, beta, ref Unsafe.Add(ref c, 3 * next), s30, s31, s32, s33);
        StoreFour(alpha, beta, ref Unsafe.Add(ref c, 4 * next), s40, s41, s42, s43);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void OneByFour(float alpha, ref float a, ref float b, float beta, ref float c, in Strides strides)
    {
        Vector512<float> s0 = default;
        Vector512<float> s1 = default;
        Vector512<float> s2 = default;
        Vector512<float> s3 = default;
        for (nint k = strides.Depth; k > 0; k--)
        {
            var x = Vector512.Create(a);
            s0 = Fused(x, Vector512.LoadUnsafe(ref b), s0);
            s1 = Fused(x, Vector512.LoadUnsafe(ref b, Lane), s1);
            s2 = Fused(x, Vector512.LoadUnsafe(ref b, 2 * Lane), s2);
            s3 = Fused(x, Vector512.LoadUnsafe(ref b, 3 * Lane), s3);
            a = ref Unsafe.Add(ref a, strides.AColumn);
            b = ref Unsafe.Add(ref b, strides.BRow);
        }

        StoreFour(alpha, beta, ref c, s0, s1, s2, s3);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void FiveByOne(float alpha, ref float a, ref float b, float beta, ref float c, in Strides strides)
    {
        Vector512<float> s0 = default;
        Vector512<float> s1 = default;
        Vector512<float> s2 = default;
        Vector512<float> s3 = default;
        Vector512<float> s4 = default;
        nint row = strides.ARow;
        for (nint k = strides.Depth; k > 0; k--)
        {
            var right = Vector512.LoadUnsafe(ref b);
            s0 = Fused(Vector512.Create(a), right, s0);
            s1 = Fused(Vector512.Create(Unsafe.Add(ref a, row)), right, s1);
            s2 = Fused(Vector512.Create(Unsafe.Add(ref a, 2 * row)), right, s2);
            s3 = Fused(Vector512.Create(Unsafe.Add(ref a, 3 * row)), right, s3);
            s4 = Fused(Vector512.Create(Unsafe.Add(ref a, 4 * row)), right, s4);
            a = ref Unsafe.Add(ref a, strides.AColumn);
            b = ref Unsafe.Add(ref b, strides.BRow);
        }

        nint next = strides.CRow;
        Store(alpha, beta, ref c, s0);
        Store(alpha, beta, ref Unsafe.Add(ref c, next), s1);
        Store(alpha, beta, ref Unsafe.Add(ref c, 2 * next), s2);
        Store(alpha, beta, ref Unsafe.Add(ref c, 3 * next), s3);
        Store(alpha, beta, ref Unsafe.Add(ref c, 4 * next), s4);
    }

    /// <summary>Computes one row of 16 or 8 columns.</summary>
    private static void Narrow(
        int width, float alpha, ref float a, ref float b, float beta, ref float c, in Strides strides)
    {
        switch (width)
        {
            case Lane:
                var sixteen = default(Vector512<float>);
                for (nint k = 0; k < strides.Depth; k++)
                {
                    sixteen = Fused(
                        Vector512.Create(Unsafe.Add(ref a, k * strides.AColumn)),
                        Vector512.LoadUnsafe(ref Unsafe.Add(ref b, k * strides.BRow)), sixteen);
                }

                Store(alpha, beta, ref c, sixteen);
                break;
            default:
                var eight = default(Vector256<float>);
                for (nint k = 0; k < strides.Depth; k++)
                {
                    eight = Vector256.FusedMultiplyAdd(
                        Vector256.Create(Unsafe.Add(ref a, k * strides.AColumn)),
                        Vector256.LoadUnsafe(ref Unsafe.Add(ref b, k * strides.BRow)), eight);
                }

                (beta == 0 ? eight * alpha
                    : Vector256.FusedMultiplyAdd(
                        eight, Vector256.Create(alpha), Vector256.LoadUnsafe(ref c) * beta)).StoreUnsafe(ref c);
                break;
        }
    }

    /// <summary>Computes one or five rows of fewer than eight columns, such as those of a model's output.</summary>
    /// <remarks>Each load takes eight numbers of B. Those beyond the columns belong to the next rows and are dropped;
    /// where B ends, the numbers are taken one by one.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Few(
        int width, int rows, float alpha, ref float a, ref float b, float beta, ref float c, in Strides strides)
    {
        nint row = rows == 1 ? 0 : strides.ARow;
        Vector256<float> s0 = default;
        Vector256<float> s1 = default;
        Vector256<float> s2 = default;
        Vector256<float> s3 = default;
        Vector256<float> s4 = default;
        nint whole = Math.Max(0, strides.Depth - ((Half - width + strides.BRow - 1) / strides.BRow));
        for (nint k = 0; k < strides.Depth; k++)
        {
            Vector256<float> right = k < whole ? Vector256.LoadUnsafe(ref b) : LoadFew(ref b, width);
            s0 = Vector256.FusedMultiplyAdd(Vector256.Create(a), right, s0);
            if (rows > 1)
            {
                s1 = Vector256.FusedMultiplyAdd(Vector256.Create(Unsafe.Add(ref a, row)), right, s1);
                s2 = Vector256.FusedMultiplyAdd(Vector256.Create(Unsafe.Add(ref a, 2 * row)), right, s2);
                s3 = Vector256.FusedMultiplyAdd(Vector256.Create(Unsafe.Add(ref a, 3 * row)), right, s3);
                s4 = Vector256.FusedMultiplyAdd(Vector256.Create(Unsafe.Add(ref a, 4 * row)), right, s4);
            }

            a = ref Unsafe.Add(ref a, strides.AColumn);
            b = ref Unsafe.Add(ref b, strides.BRow);
        }

        StoreFew(width, alpha, beta, ref c, s0);
        if (rows > 1)
        {
            nint next = strides.CRow;
            StoreFew(width, alpha, beta, ref Unsafe.Add(ref c, next), s1);
            StoreFew(width, alpha, beta, ref Unsafe.Add(ref c, 2 * next), s2);
            StoreFew(width, alpha, beta, ref Unsafe.Add(ref c, 3 * next), s3);
            StoreFew(width, alpha, beta, ref Unsafe.Add(ref c, 4 * next), s4);
        }
    }

    private static Vector256<float> LoadFew(ref float from, int width)
    {
        Span<float> numbers = stackalloc float[Half];
        numbers.Clear();
        MemoryMarshal.CreateReadOnlySpan(ref from, width).CopyTo(numbers);
        return Vector256.LoadUnsafe(ref MemoryMarshal.GetReference(numbers));
    }

    private static void StoreFew(int width, float alpha, float beta, ref float c, Vector256<float> sums)
    {
        for (int column = 0; column < width; column++)
        {
            ref float to = ref Unsafe.Add(ref c, column);
            float sum = sums.GetElement(column);
            to = beta == 0 ? sum * alpha : MathF.FusedMultiplyAdd(sum, alpha, to * beta);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void StoreFour(
        float alpha, float beta, ref float c, Vector512<float> s0, Vector512<float> s1, Vector512<float> s2,
        Vector512<float> s3)
    {
        Store(alpha, beta, ref c, s0);
        Store(alpha, beta, ref Unsafe.Add(ref c, Lane), s1);
        Store(alpha, beta, ref Unsafe.Add(ref c, 2 * Lane), s2);
        Store(alpha, beta, ref Unsafe.Add(ref c, 3 * Lane), s3);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Store(float alpha, float beta, ref float c, Vector512<float> sum) =>
        (beta == 0 ? sum * alpha : Fused(sum, Vector512.Create(alpha), Vector512.LoadUnsafe(ref c) * beta))
            .StoreUnsafe(ref c);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector512<float> Fused(Vector512<float> x, Vector512<float> y, Vector512<float> sum) =>
        Vector512.FusedMultiplyAdd(x, y, sum);

    [StructLayout(LayoutKind.Auto)]
    private readonly struct Strides(MatrixView a, MatrixView b, MatrixView c)
    {
        public readonly nint Depth = a.Columns;
        public readonly nint ARow = a.RowStride;
        public readonly nint AColumn = a.ColumnStride;
        public readonly nint BRow = b.RowStride;
        public readonly nint CRow = c.RowStride;
    }
}

/// <summary>A view of a matrix in row-major or column-major order.</summary>
internal readonly ref struct MatrixView
{
    private readonly Span<float> _numbers;

    private MatrixView(Span<float> numbers, int rows, int columns, int rowStride, int columnStride)
    {
        _numbers = numbers;
        Rows = rows;
        Columns = columns;
        RowStride = rowStride;
        ColumnStride = columnStride;
    }

    /// <summary>A view of a matrix in row-major order.</summary>
    /// <param name="numbers">At least rows x columns; further ones are ignored.</param>
    /// <param name="rows">Above zero.</param>
    /// <param name="columns">Above zero.</param>
    /// <exception cref="ArgumentException">There are fewer numbers than elements.</exception>
    public static MatrixView InRows(Span<float> numbers, int rows, int columns)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(rows);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(columns);
        if (numbers.Length < (long)rows * columns)
        {
            throw new ArgumentException($"{numbers.Length} numbers are no {rows} x {columns} matrix.", nameof(numbers));
        }

        return new MatrixView(numbers[..(rows * columns)], rows, columns, columns, 1);
    }

    /// <summary>A view of read-only numbers; must not be used as a result.</summary>
    internal static MatrixView OfConstant(ReadOnlySpan<float> numbers, int rows, int columns) => InRows(
        MemoryMarshal.CreateSpan(ref MemoryMarshal.GetReference(numbers), numbers.Length), rows, columns);

    /// <summary>Number of rows.</summary>
    public int Rows { get; }

    /// <summary>Number of columns.</summary>
    public int Columns { get; }

    /// <summary>Distance between elements of neighbouring rows.</summary>
    internal int RowStride { get; }

    /// <summary>Distance between elements of neighbouring columns.</summary>
    internal int ColumnStride { get; }

    /// <summary>The transposed matrix, as a view of the same numbers.</summary>
    public MatrixView Transposed => new(_numbers, Columns, Rows, ColumnStride, RowStride);

    /// <summary>Copies the transposed matrix in row-major order.</summary>
    /// <param name="to">As many numbers as elements.</param>
    public void CopyTransposed(Span<float> to)
    {
        const int block = 16;
        for (int top = 0; top < Rows; top += block)
        {
            for (int left = 0; left < Columns; left += block)
            {
                for (int column = left; column < Math.Min(Columns, left + block); column++)
                {
                    for (int row = top; row < Math.Min(Rows, top + block); row++)
                    {
                        to[(column * Rows) + row] = _numbers[(row * RowStride) + (column * ColumnStride)];
                    }
                }
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal ref float At(int row, int column) => ref Unsafe.Add(
        ref MemoryMarshal.GetReference(_numbers), (nint)((row * RowStride) + (column * ColumnStride)));
}
