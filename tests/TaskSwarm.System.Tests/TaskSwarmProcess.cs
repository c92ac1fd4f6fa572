using System.Diagnostics;
using System.Text;
using System.Text.Json.Nodes;

namespace TaskSwarm.System.Tests;

/// <summary>A process of the program, as a user starts it.</summary>
internal sealed class TaskSwarmProcess : IDisposable
{
    // Far above any expected duration; it only ends a hang.
    private static readonly TimeSpan WaitLimit = TimeSpan.FromMinutes(5);

    /// <summary>Folder of the tests' default store.</summary>
    internal static readonly string Data = Directory.CreateTempSubdirectory("taskswarm-data-").FullName;

    // Background jobs inherit an ignored SIGINT, and programs leave it ignored, as nohup and scripts expect. The
    // launcher restores the default, as in a user's terminal.
    private static readonly string[] Launcher =
        IgnoresInterrupt() ? ["env", "--default-signal=INT", "dotnet"] : ["dotnet"];

    private readonly Process _process;
    private readonly Task<string> _output;
    private readonly Task<string> _error;
    private readonly StringBuilder _said = new();

    private TaskSwarmProcess(Process process)
    {
        _process = process;
        _output = process.StandardOutput.ReadToEndAsync();
        _error = ReadAsync(process.StandardError);
    }

    /// <summary>Its process id.</summary>
    public int Id => _process.Id;

    /// <summary>Starts the program in the root of the working copy.</summary>
    public static TaskSwarmProcess Start(params string[] args) =>
        StartProgram(Repository.Program, Repository.Root, args);

    /// <summary>Starts a program that has the same commands.</summary>
    public static TaskSwarmProcess StartProgram(string program, string folder, params string[] args) =>
        StartWithData(Data, program, folder, args);

    /// <summary>Starts a program whose default store is its own, so that no other test makes its last run.</summary>
    public static TaskSwarmProcess StartWithData(
        string data, string program, string folder, string[] args, long? heapBytes = null)
    {
        var start = new ProcessStartInfo(Launcher[0], [.. Launcher[1..], program, .. args])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            RedirectStandardInput = true,
        };
        start.Environment["XDG_DATA_HOME"] = data;
        if (heapBytes is not null)
        {
            start.Environment["DOTNET_GCHeapHardLimit"] = $"{heapBytes:x}";
        }

        // Profile-guided recompilation comes too late for runs of seconds and takes a third of their time.
        start.Environment["DOTNET_TieredPGO"] = "0";
        start.Environment["DOTNET_TC_CallCountingDelayMs"] = "1000";
        return new TaskSwarmProcess(Process.Start(start)!);
    }

    /// <summary>Runs the program to its end.</summary>
    public static Ended Run(params string[] args)
    {
        using TaskSwarmProcess process = Start(args);
        return process.End();
    }

    /// <summary>Its child processes, once there are that many. Linux only.</summary>
    public IReadOnlyList<Child> Children(int count)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            int[] children =
            [
                .. Directory.GetDirectories($"/proc/{_process.Id}/task")
                    .SelectMany(task => File.ReadAllText(Path.Combine(task, "children")).Split(' '))
                    .Where(id => id.Length > 0).Select(int.Parse).Order(),
            ];
            if (children.Length >= count)
            {
                return [.. children.Select(id => new Child(id))];
            }

            if (clock.Elapsed > WaitLimit || _process.WaitForExit(50))
            {
                throw new TimeoutException($"{children.Length} of {count} processes were started.");
            }
        }
    }

    /// <summary>Whether it exits within a time.</summary>
    public bool HasEnded(TimeSpan within) => _process.WaitForExit(within);

    /// <summary>Waits until it has written a text to standard error.</summary>
    public void UntilSaid(string words)
    {
        var clock = Stopwatch.StartNew();
        while (!Said().Contains(words, StringComparison.Ordinal))
        {
            if (clock.Elapsed > WaitLimit || _process.WaitForExit(20))
            {
                throw new TimeoutException($"The program did not say '{words}': {Said()}");
            }
        }
    }

    /// <summary>Kills it and its nodes with SIGKILL after a time, unless it exits earlier.</summary>
    public void KillAfter(TimeSpan time)
    {
        if (!_process.WaitForExit(time))
        {
            _process.Kill(entireProcessTree: true);
            _process.WaitForExit();
        }
    }

    /// <summary>Waits for its exit.</summary>
    public Ended End()
    {
        if (!_process.WaitForExit(WaitLimit))
        {
            _process.Kill(entireProcessTree: true);
            throw new TimeoutException($"The program did not end within {WaitLimit}: {_error.Result}");
        }

        return new Ended(_process.ExitCode, _output.Result, _error.Result);
    }

    /// <inheritdoc/>
    public void Dispose() => _process.Dispose();

    private static bool IgnoresInterrupt()
    {
        const string Ignored = "SigIgn:";
        const int Interrupt = 2;
        if (!OperatingSystem.IsLinux())
        {
            return false;
        }

        string line = File.ReadLines("/proc/self/status").First(l => l.StartsWith(Ignored, StringComparison.Ordinal));
        return ((Convert.ToUInt64(line[Ignored.Length..].Trim(), 16) >> (Interrupt - 1)) & 1) == 1;
    }

    private async Task<string> ReadAsync(StreamReader reader)
    {
        char[] buffer = new char[4096];
        int read;
        while ((read = await reader.ReadAsync(buffer)) > 0)
        {
            lock (_said)
            {
                _said.Append(buffer, 0, read);
            }
        }

        return Said();
    }

    public string Said()
    {
        lock (_said)
        {
            return _said.ToString();
        }
    }

    /// <summary>Exit code and output of a process.</summary>
    /// <param name="Code">Its exit code.</param>
    /// <param name="Output">Its standard output.</param>
    /// <param name="Error">Its standard error.</param>
    internal sealed record Ended(int Code, string Output, string Error)
    {
        /// <summary>The output, which must be one JSON object.</summary>
        public JsonObject Json => JsonNode.Parse(Output)!.AsObject();

        /// <summary>The run's id.</summary>
        public string Run => Json["run"]!.GetValue<string>();

        /// <summary>The run's digest.</summary>
        public string Digest => Json["digest"]!.GetValue<string>();
    }

    /// <summary>A child process.</summary>
    internal sealed class Child(int id)
    {
        /// <summary>Kills it with SIGKILL after a time, unless it exits earlier.</summary>
        public void KillAfter(TimeSpan time)
        {
            using var process = Process.GetProcessById(id);
            if (!process.WaitForExit(time))
            {
                process.Kill();
            }
        }

        /// <summary>Whether it exits within a time. A zombie process has an empty command line.</summary>
        public bool HasEnded(TimeSpan within) => SpinWait.SpinUntil(
            () =>
            {
                string commandLine = $"/proc/{id}/cmdline";
                return !File.Exists(commandLine) || File.ReadAllText(commandLine).Length == 0;
            },
            within);
    }
}
