using System.Diagnostics;
using System.Text;

namespace TaskSwarm.Fuzz;

/// <summary>The program as a separate process, for tests of ports, signals and stack overflows.</summary>
internal sealed class ProgramProcess : IDisposable
{
    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(120);

    private readonly Process _process;
    private readonly string[] _args;
    private readonly StringBuilder _error = new();
    private readonly Task<string> _output;

    public ProgramProcess(params string[] args)
    {
        _args = args;
        string program = Path.Combine(AppContext.BaseDirectory, "TaskSwarm.Cli.dll");
        _process = Process.Start(new ProcessStartInfo("dotnet", [program, .. args])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        _output = _process.StandardOutput.ReadToEndAsync();
        _process.ErrorDataReceived += (_, line) =>
        {
            lock (_error)
            {
                _error.AppendLine(line.Data);
            }
        };
        _process.BeginErrorReadLine();
    }

    public int Id => _process.Id;

    /// <summary>Whether it exits within a time.</summary>
    public bool HasEnded(TimeSpan within) => _process.WaitForExit(within);

    /// <summary>Sends it a signal.</summary>
    public void Signal(string name) => Signals.Send(name, Id);

    /// <summary>Waits for its exit; kills it after a time limit.</summary>
    public Answer End()
    {
        bool ended = _process.WaitForExit(WaitLimit);
        if (!ended)
        {
            _process.Kill(entireProcessTree: true);
        }

        _process.WaitForExit();
        string output = _output.GetAwaiter().GetResult();
        lock (_error)
        {
            return new Answer(_args, ended ? _process.ExitCode : -1, output, _error.ToString());
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (!_process.HasExited)
        {
            _process.Kill(entireProcessTree: true);
            _process.WaitForExit();
        }

        _process.Dispose();
    }
}
