using System.Collections.Concurrent;
using static System.FormattableString;

namespace TaskSwarm.Chaos.Hosts;

/// <summary>The output of all hosts and the faults between them, in the order of time. Thread-safe.</summary>
internal sealed class HostLog
{
    private const string Folder = "artifacts/hosts";

    private readonly ConcurrentQueue<string> _lines = new();

    public void Add(string line)
    {
        _lines.Enqueue(Invariant($"{DateTime.UtcNow:HH:mm:ss.f} {line}"));
        Storm.Tell(line);
    }

    /// <summary>Moves the lines to a file. Those of earlier trials are among them, since a fault can show late.
    /// </summary>
    /// <returns>The file's path.</returns>
    public string Save(string name)
    {
        Directory.CreateDirectory(Folder);
        string file = Path.Combine(Folder, $"{name}.log");
        File.WriteAllLines(file, _lines);
        _lines.Clear();
        return file;
    }
}
