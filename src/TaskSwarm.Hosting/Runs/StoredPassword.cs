using System.Text;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>Early versions ended a fork or a resumed run with a command that has the store's password.</summary>
/// <remarks>This version cannot write their layouts, so it finds the command among the bytes, and keeps its length.
/// </remarks>
internal static partial class StoredPassword
{
    /// <summary>The lowest byte after which a length goes on.</summary>
    private const byte Continued = 0x80;

    /// <summary>Overwrites the option <c>--store</c> in an ending with spaces, if it has a password.</summary>
    /// <returns>Whether it had one.</returns>
    public static bool TryErase(byte[] ending)
    {
        Span<byte> command = CommandIn(ending);

        // Latin-1 has one character for each byte.
        Match option = StoreOption().Match(Encoding.Latin1.GetString(command));
        if (!option.Success || !HasPassword(option.Groups["address"].Value))
        {
            return false;
        }

        command.Slice(option.Index, option.Length).Fill((byte)' ');
        return true;
    }

    private static Span<byte> CommandIn(byte[] ending)
    {
        int start = ending.AsSpan().IndexOf("taskswarm "u8);
        if (start < 1)
        {
            return [];
        }

        // Its length follows the run's wall time, whose last byte has no sign.
        int prefix = ending.AsSpan(0, start - 1).LastIndexOfAnyExceptInRange(Continued, byte.MaxValue) + 1;
        long length = new StateReader(ending.AsMemory(prefix)).ReadInt64();
        return ending.AsSpan(start, (int)Math.Clamp(length, 0, ending.Length - start));
    }

    private static bool HasPassword(string quoted)
    {
        string address = quoted.Replace(@"'\''", "'", StringComparison.Ordinal);
        try
        {
            return StoreAddress.HasPassword(address);
        }
        catch (StoreException)
        {
            // An address of PostgreSQL that only the other version could read may have one.
            return true;
        }
    }

    [GeneratedRegex(@" --store (?:'(?<address>(?:'\\''|[^'])*)'|(?<address>[^ ]+))")]
    private static partial Regex StoreOption();
}
