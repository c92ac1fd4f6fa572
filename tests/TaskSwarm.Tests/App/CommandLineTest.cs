using TaskSwarm.App;
using TaskSwarm.App.Output;
using TaskSwarm.Scenarios;

namespace TaskSwarm.Tests.App;

/// <summary>Runs the program's command line in this process, with a temporary folder for its files.</summary>
public abstract class CommandLineTest : IDisposable
{
    private protected readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-tests-").FullName;
    private protected readonly StringWriter _out = new();
    private protected readonly StringWriter _error = new();

    private protected Terminal Terminal => new() { Out = _out, Error = new StatusWriter(_error, watched: false) };

    public void Dispose()
    {
        Directory.Delete(_folder, recursive: true);
        GC.SuppressFinalize(this);
    }

    private protected int Call(ScenarioCatalog catalog, params string[] args) =>
        CommandLine.Run(args, Terminal, catalog);
}
