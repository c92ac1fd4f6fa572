using System.Diagnostics;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>A process that makes one trial at a time for its node, and keeps the input of the last job. It reads
/// messages from standard input, one to a line, and prints results as JSON.</summary>
internal sealed class WorkerProcess
{
    /// <summary>Exit codes: ENOMEM, EX_CONFIG of sysexits.h, and SIGKILL.</summary>
    public const int NoMemory = 12, OtherBuild = 78, Killed = 137;

    /// <summary>Marks a worker, and has the build of its node.</summary>
    public const string Variable = "TASKSWARM_WORKER";

    /// <summary>Precedes a worker's answer, since agents may print too.</summary>
    private const char Mark = '\u001e';

    private readonly Process _process;

    /// <summary>Whether the runtime has given up with no more than a line of text, and the code of any crash.</summary>
    private volatile bool _isStarved;

    /// <exception cref="System.ComponentModel.Win32Exception">The process cannot be started.</exception>
    public WorkerProcess(ProcessStartInfo start, long heap)
    {
        start.Environment["DOTNET_GCHeapHardLimit"] = $"{heap:x}";

        // With the address space that it reserves for a small heap, .NET 10 may crash where it should throw.
        start.Environment["DOTNET_GCRegionRange"] = $"{Math.Max(5 * heap, 4L << 30):x}";
        start.RedirectStandardError = true;
        _process = Process.Start(start)!;
        _process.ErrorDataReceived += (_, line) =>
        {
            Console.Error.Write(line.Data is null ? "" : line.Data + Environment.NewLine);
            _isStarved |= line.Data == "Out of memory.";
        };
        _process.BeginErrorReadLine();
    }

    /// <summary>The build of the node that has started this process; null if it is no worker.</summary>
    public static string? BuildOfNode => Environment.GetEnvironmentVariable(Variable);

    /// <summary>The job whose input it has; null for none.</summary>
    public string? Job { get; private set; }

    public bool HasEnded => _process.HasExited;

    /// <summary>Makes the trials that a node writes to this process, until the node is gone.</summary>
    public static void Serve(ScenarioLoader loader)
    {
        ComparisonService? service = null;
        void Make(PlannedTrial trial)
        {
            try
            {
                Console.WriteLine(Mark + service!.Make(trial, default).ToJson());
            }
            catch (OutOfMemoryException)
            {
                Environment.Exit(NoMemory);
            }
        }

        while (Console.ReadLine() is string line)
        {
            switch (ClusterMessage.Read(Convert.FromBase64String(line)))
            {
                case JobInput input:
                    service = new ComparisonService(loader, input.Scenarios);
                    break;
                case MakeTrial order:
                    ComparisonService.Start(() => Make(order.Trial));
                    break;
            }
        }
    }

    /// <returns>The result; null if the process has ended, or was stopped.</returns>
    public string? Make(JobInput input, MakeTrial order, CancellationToken stop)
    {
        using CancellationTokenRegistration kill = stop.Register(_process.Kill);
        try
        {
            foreach (ClusterMessage message in Job == input.Job ? [order] : (ClusterMessage[])[input, order])
            {
                _process.StandardInput.WriteLine(Convert.ToBase64String(message.ToBytes()));
            }
        }
        catch (IOException)
        {
            return null;
        }

        Job = input.Job;
        string? line;
        while ((line = _process.StandardOutput.ReadLine())?.Contains(Mark, StringComparison.Ordinal) == false)
        {
            Console.WriteLine(line);
        }

        return line?.EndsWith('}') == true ? line.Split(Mark)[^1] : null;
    }

    /// <returns>The exit code.</returns>
    public int End()
    {
        using (_process)
        {
            _process.Kill();
            _process.WaitForExit();
            return _isStarved ? NoMemory : _process.ExitCode;
        }
    }
}
