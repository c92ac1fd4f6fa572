using System.Diagnostics;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Data;

namespace TaskSwarm.System.Tests;

/// <summary>Runs the commands of one page of the manual, in a folder with the shipped scenarios, the samples and an
/// empty store. A command may have quotes and a final <c>&amp;</c>, but no other syntax of a shell.</summary>
internal sealed partial class ManualShell : IDisposable
{
    private readonly List<TaskSwarmProcess> _background = [];
    private readonly SortedSet<string> _ids = new(StringComparer.Ordinal);
    private readonly CommandHost _host;

    public ManualShell(CommandHost host)
    {
        _host = host;
        foreach (string name in (string[])["scenarios", "samples"])
        {
            Directory.CreateSymbolicLink(PathOf(name), Path.Combine(Repository.Root, name));
        }
    }

    public string Folder { get; } = Directory.CreateTempSubdirectory("taskswarm-manual-").FullName;

    /// <summary>The ids of the runs and jobs that commands have printed.</summary>
    public IEnumerable<string> Ids => _ids;

    public string PathOf(string name) => Path.Combine(Folder, name);

    public void Dispose()
    {
        foreach (TaskSwarmProcess process in _background)
        {
            process.KillAfter(TimeSpan.Zero);
            process.Dispose();
        }

        Directory.Delete(Folder, recursive: true);
    }

    public TaskSwarmProcess.Ended Run(string command)
    {
        string[] words =
        [
            .. Word().Matches(command).Select(word => string.Concat(word.Groups["part"].Captures.Select(c => c.Value))),
        ];
        foreach (string name in words.Where(word => PublicDataSets.Named(word) is not null))
        {
            Needs.DataSet(name);
        }

        TaskSwarmProcess.Ended ended = words switch
        {
            ["taskswarm", .. string[] args, "&"] => StartInBackground(args),

            // Nodes are copies of the process that starts them, so it must be the program itself.
            ["taskswarm", .. string[] args] when args.Contains("--nodes") => RunProcess(Repository.Program, args),
            ["taskswarm", .. string[] args] => _host.Run(Folder, args),
            ["dotnet", "run", "-c", "Release", "--project", string project, .. string[] args] =>
                RunProcess(BuildOf(project), [.. args.Skip(1)]),
            ["dotnet", "run", string file, .. string[] args] => RunProcess(Compile(file), [.. args.Skip(1)]),
            ["python", string file] => RunPython(file),
            ["cat", string file] => new(0, File.ReadAllText(PathOf(file)), ""),
            _ => throw new NotSupportedException($"An example cannot start '{command}'."),
        };
        _ids.UnionWith(Id().Matches(ended.Output + ended.Error).Select(id => id.Value));
        return ended;
    }

    private static string BuildOf(string project) => Path.Combine(
        Repository.Root, project, "bin", Repository.Configuration, "net11.0", Path.GetFileName(project) + ".dll");

    private string Compile(string file) => UserProgram.Standalone(
        UserProgram.Compile(Path.GetFileNameWithoutExtension(file), File.ReadAllText(PathOf(file))));

    private TaskSwarmProcess.Ended StartInBackground(string[] args)
    {
        _background.Add(TaskSwarmProcess.StartWithData(Folder, Repository.Program, Folder, args));
        return new TaskSwarmProcess.Ended(0, "", "");
    }

    private TaskSwarmProcess.Ended RunProcess(string program, string[] args)
    {
        using var process = TaskSwarmProcess.StartWithData(Folder, program, Folder, args);
        return process.End();
    }

    private TaskSwarmProcess.Ended RunPython(string file)
    {
        var start = new ProcessStartInfo(Needs.Tool("python"), ["-B", file])
        {
            WorkingDirectory = Folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["PYTHONPATH"] = Path.Combine(Repository.Root, "src", "python");
        start.Environment["TASKSWARM_PROGRAM"] = Repository.Program;
        start.Environment["XDG_DATA_HOME"] = Folder;
        using Process python = Process.Start(start)!;
        Task<string> error = python.StandardError.ReadToEndAsync();
        string output = python.StandardOutput.ReadToEnd();
        python.WaitForExit();
        return new TaskSwarmProcess.Ended(python.ExitCode, output, error.Result);
    }

    /// <summary>A word as a shell splits it, in parts without their quotes.</summary>
    [GeneratedRegex("""(?:(?<part>[^ "'])|"(?<part>[^"]*)"|'(?<part>[^']*)')+""")]
    private static partial Regex Word();

    [GeneratedRegex(@"(?m)(?<=^  run +| jobs attach )\w+")]
    private static partial Regex Id();
}
