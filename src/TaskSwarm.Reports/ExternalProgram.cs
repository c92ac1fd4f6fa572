using System.Collections.Concurrent;
using System.Diagnostics;

namespace TaskSwarm.Reports;

/// <summary>Another program, which ends with this object at the latest. Its output is read meanwhile: a full pipe would
/// block it.</summary>
internal sealed class ExternalProgram : IDisposable
{
    private readonly Process _process;
    private readonly ConcurrentQueue<string> _errors = new();

    public ExternalProgram(ProcessStartInfo start)
    {
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        _process = Process.Start(start)!;
        _process.ErrorDataReceived += (_, line) =>
        {
            if (!string.IsNullOrEmpty(line.Data))
            {
                _errors.Enqueue(line.Data);
            }
        };
        _process.BeginErrorReadLine();
        _process.BeginOutputReadLine();
    }

    public Stream Input => _process.StandardInput.BaseStream;

    /// <summary>The lines of its standard error so far, without empty ones.</summary>
    public IEnumerable<string> Errors => _errors;

    public string? LastError => _errors.LastOrDefault();

    public int WaitForExit()
    {
        _process.WaitForExit();
        return _process.ExitCode;
    }

    public void Dispose()
    {
        _process.Kill();
        WaitForExit();
        _process.Dispose();
    }
}
