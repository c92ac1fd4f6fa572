using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Cryptography;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>
/// The writer of a run: a random token that the database checks, and its process, to determine whether it is alive.
/// </summary>
/// <param name="Token">16 random bytes, unique per writer.</param>
/// <param name="Machine">The machine, and on Linux the PID namespace.</param>
/// <param name="Process">Process id and start time, to detect a reused id.</param>
internal sealed record Owner(byte[] Token, string Machine, string Process)
{
    private static readonly string ThisMachine = Environment.MachineName + Namespace();

    private static readonly string ThisProcess = string.Create(
        CultureInfo.InvariantCulture, $"{Environment.ProcessId}:{StartOf(Environment.ProcessId)}");

    /// <summary>The writers of this process, whose state is known exactly.</summary>
    private static readonly ConcurrentDictionary<string, bool> Live = [];

    public static Owner Create() =>
        new(RandomNumberGenerator.GetBytes(StoredRecord.OwnerSize), ThisMachine, ThisProcess);

    public void Enter() => Live[Convert.ToHexString(Token)] = true;

    public void Leave() => Live.TryRemove(Convert.ToHexString(Token), out _);

    /// <summary>Whether the writer may still be writing, given the remaining time of its lease. For a writer on another
    /// machine, only the lease is checked.</summary>
    public bool IsAlive(TimeSpan leaseLeft) => leaseLeft > TimeSpan.Zero && (Machine != ThisMachine || IsRunningHere());

    private bool IsRunningHere() => Process == ThisProcess
        ? Live.ContainsKey(Convert.ToHexString(Token))
        : Process.Split(':', 2) is [var number, var start]
            && int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out int id)
            && StartOf(id) == start;

    /// <summary>The start time of a process, which distinguishes processes with a reused id; "" if unknown.</summary>
    private static string StartOf(int id)
    {
        try
        {
            if (OperatingSystem.IsLinux())
            {
                // Clock ticks since boot, independent of the wall clock; the process name in brackets may contain
                // spaces.
                string stat = File.ReadAllText(string.Create(CultureInfo.InvariantCulture, $"/proc/{id}/stat"));
                string[] fields = stat[(stat.LastIndexOf(')') + 2)..].Split(' ');
                return fields[0] is "Z" or "X" ? "" : Boot() + fields[19];
            }

            using var process = System.Diagnostics.Process.GetProcessById(id);
            return process.StartTime.ToUniversalTime().ToString("yyyyMMddHHmmss", CultureInfo.InvariantCulture);
        }
        catch (Exception e) when (e is IOException or ArgumentException or InvalidOperationException
            or UnauthorizedAccessException or System.ComponentModel.Win32Exception)
        {
            return "";
        }
    }

    private static string Boot()
    {
        const string File = "/proc/sys/kernel/random/boot_id";
        return System.IO.File.Exists(File) ? System.IO.File.ReadAllText(File).Trim()[..8] + "-" : "";
    }

    private static string Namespace()
    {
        const string Link = "/proc/self/ns/pid";
        return OperatingSystem.IsLinux() && new FileInfo(Link).LinkTarget is string target ? " " + target : "";
    }
}
