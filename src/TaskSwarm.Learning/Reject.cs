using System.Runtime.CompilerServices;
using TaskSwarm.Kernel;

namespace TaskSwarm.Learning;

/// <summary>Throws for a caller's wrong argument, or for wrong data in a user's file.</summary>
internal static class Reject
{
    public static void ArgumentIf(
        bool isWrong, [InterpolatedStringHandlerArgument(nameof(isWrong))] ConditionalText message, string? name = null)
    {
        if (isWrong)
        {
            throw new ArgumentException(message.ToString(), name);
        }
    }

    public static void DataIf(bool isWrong, [InterpolatedStringHandlerArgument(nameof(isWrong))] ConditionalText why)
    {
        if (isWrong)
        {
            throw new InvalidDataException(why.ToString());
        }
    }
}
