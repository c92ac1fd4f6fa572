using System.Collections.Concurrent;
using System.Diagnostics;
using static System.FormattableString;

namespace TaskSwarm.Chaos.Hosts;

/// <summary>A command of the program on the submitter's host. Disposal kills it.</summary>
internal sealed class HostCommand : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    private readonly Process _process;
    private readonly CancellationToken _interrupt;
    private readonly Task<string> _output;
    private readonly ConcurrentQueue<string> _errors = new();

    public HostCommand(Process process, HostLog log, CancellationToken interrupt)
    {
        _process = process;
        _interrupt = interrupt;
        _output = process.StandardOutput.ReadToEndAsync(CancellationToken.None);
        process.ErrorDataReceived += (_, line) =>
        {
            if (line.Data is not null)
            {
                _errors.Enqueue(line.Data);
                log.Add($"submitter: {line.Data}");
            }
        };
        process.BeginErrorReadLine();
    }

    public bool HasExited => _process.HasExited;

    /// <summary>Whether a line of its standard error so far contains a text.</summary>
    public bool HasSaid(string text) => _errors.Any(line => line.Contains(text, StringComparison.Ordinal));

    /// <summary>Waits for its end, and returns its standard output.</summary>
    /// <exception cref="HostCheckException">It has failed, or does not end.</exception>
    public async Task<string> OutputAsync()
    {
        await Moments.EndOrAfterAsync(_process, Limit, _interrupt);
        if (!HasExited)
        {
            throw new HostCheckException(Invariant($"the command did not end in {Limit.TotalMinutes} minutes"));
        }

        if (_process.ExitCode != 0)
        {
            throw new HostCheckException(
                Invariant($"exit code {_process.ExitCode}: {string.Join(' ', _errors.TakeLast(3))}"));
        }

        return await _output;
    }

    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }
}
