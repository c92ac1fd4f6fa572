using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Prefetch hints, so that memory is read while the processor does other work. They have no effect on
/// processors other than x86.</summary>
internal static unsafe class Prefetch
{
    /// <summary>Size of a cache line in bytes.</summary>
    private const int Line = 64;

    /// <summary>Prefetches the first bytes of an object, which may be null. If it moves at this
    /// very moment the address is wrong, but a prefetch has no effect on the program.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void ReadObject(object? item, int bytes = 40) =>
        Read((byte*)Unsafe.As<object?, nint>(ref item), bytes);

    /// <summary>Prefetches a value in an array.</summary>
    public static void ReadValue<T>(in T value) => Read((byte*)Unsafe.AsPointer(in value), Unsafe.SizeOf<T>());

    /// <summary>
    /// Prefetches each cache line of a range. Objects are not aligned to lines, so even a small object may span two.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Read(byte* start, int bytes)
    {
        if (Sse.IsSupported && start != null)
        {
            for (int at = 0; at < bytes; at += Line)
            {
                Sse.Prefetch0(start + at);
            }

            Sse.Prefetch0(start + bytes - 1);
        }
    }
}
