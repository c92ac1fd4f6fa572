using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Prefetch hints, so that memory is read while the processor does other work. They have no effect on
/// processors other than x86.</summary>
internal static unsafe class ProcessorCache
{
    /// <summary>Size of a cache line in bytes.</summary>
    public const int Line = 64;

    /// <summary>Prefetches an object, which may be null.</summary>
    /// <param name="reference">The reference to it, which is read now.</param>
    /// <param name="offset">Bytes from its start.</param>
    public static void ReadObject<T>(in T? reference, int offset = 0)
        where T : class
    {
        if (Sse.IsSupported)
        {
            // Wrong if the object moves at this very moment, but a prefetch has no effect on the program.
            nint start = Unsafe.As<T?, nint>(ref Unsafe.AsRef(in reference));
            Sse.Prefetch0((void*)(start + offset));
        }
    }

    /// <summary>Prefetches a value in an array.</summary>
    public static void ReadValue<T>(in T value)
    {
        if (Sse.IsSupported)
        {
            Sse.Prefetch0(Unsafe.AsPointer(ref Unsafe.AsRef(in value)));
        }
    }
}
