using System.Diagnostics.CodeAnalysis;

namespace TaskSwarm.Kernel;

internal static class Guard
{
    /// <summary>Refuses an operation. The message is made in any case: keep it constant on hot paths.</summary>
    public static void ThrowIf([DoesNotReturnIf(true)] bool isInvalid, string message)
    {
        if (isInvalid)
        {
            throw new InvalidOperationException(message);
        }
    }
}
