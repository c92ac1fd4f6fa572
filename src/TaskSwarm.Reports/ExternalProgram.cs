using System.Diagnostics;

namespace TaskSwarm.Reports;

/// <summary>Another program, which ends with this object at the latest. Its output is read meanwhile: a full pipe would
/// block it.</summary>
internal sealed class ExternalProgram : IDisposable
{
    private readonly Process _process;

    public ExternalProgram(ProcessStartInfo start)
    {
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        _process = Process.Start(start)!;
        _process.ErrorDataReceived += (_, line) => LastError = string.IsNullOrEmpty(line.Data) ? LastError : line.Data;
        _process.BeginErrorReadLine();
        _process.BeginOutputReadLine();
    }

    public Stream Input => _process.StandardInput.BaseStream;

    public string? LastError { get; private set; }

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
