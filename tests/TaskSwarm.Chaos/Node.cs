using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using TaskSwarm.Chaos.Networks;

namespace TaskSwarm.Chaos;

/// <summary>A node process of the program.</summary>
internal sealed class Node : IDisposable
{
    private readonly Process _process;
    private readonly TaskCompletionSource _up = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentQueue<string> _errors = new();
    private readonly long _started = Stopwatch.GetTimestamp();

    private Node(Process process, Place place) => (_process, Place) = (process, place);

    /// <summary>Its network address.</summary>
    public Place Place { get; }

    /// <summary>Its process id.</summary>
    public int Id => _process.Id;

    /// <summary>Time since its start.</summary>
    public TimeSpan Age => Stopwatch.GetElapsedTime(_started);

    /// <summary>Completes when the node has reported that it is up.</summary>
    public Task Up => _up.Task;

    /// <summary>Completes when the process has exited.</summary>
    public Task Ended => _process.WaitForExitAsync();

    /// <summary>Whether the process is running.</summary>
    public bool IsAlive => !_process.HasExited;

    /// <summary>The exit code, once it has ended.</summary>
    public int ExitCode => _process.ExitCode;

    /// <summary>The last lines of its standard error.</summary>
    public string LastError => string.Join(' ', _errors.TakeLast(5));

    /// <summary>Starts a node.</summary>
    public static Node Start(Launcher launcher, Place place, IEnumerable<Place> seeds, params string[] options) =>
        Start(launcher, place, seeds, options, Storm.Tell);

    /// <summary>Starts a node whose output goes to a log.</summary>
    public static Node Start(
        Launcher launcher, Place place, IEnumerable<Place> seeds, string[] options, Action<string> log)
    {
        string members = string.Join(',', seeds.Select(s => s.Address));
        Process process = launcher.Start(
            place,
            [
                "node", "-v", "--host", place.Host, "--port", place.Port.ToString(CultureInfo.InvariantCulture),
                .. members.Length == 0 ? Array.Empty<string>() : ["--seed-nodes", members], .. options,
            ]);
        var node = new Node(process, place);
        process.OutputDataReceived += (_, line) =>
        {
            if (line.Data is null || line.Data.EndsWith("is up", StringComparison.Ordinal))
            {
                log($"{place.Address}: {line.Data ?? "ends"}");
                node._up.TrySetResult();
            }
        };
        process.ErrorDataReceived += (_, line) =>
        {
            if (line.Data is not null)
            {
                node._errors.Enqueue(line.Data);
                log($"{place.Address}: {line.Data}");
            }
        };
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return node;
    }

    /// <summary>Sends it a signal, such as <c>KILL</c>.</summary>
    public void Signal(string name)
    {
        using var kill = Process.Start("kill", ["-" + name, Id.ToString(CultureInfo.InvariantCulture)]);
        kill.WaitForExit();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (IsAlive)
        {
            _process.Kill(entireProcessTree: true);
            _process.WaitForExit();
        }

        _process.Dispose();
    }
}
