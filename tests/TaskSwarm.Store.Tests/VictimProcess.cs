using System.Diagnostics;

namespace TaskSwarm.Store.Tests;

/// <summary>A separate process that writes a run until it is killed.</summary>
internal sealed class VictimProcess : IDisposable
{
    private readonly Process _process;

    /// <param name="address">The store.</param>
    /// <param name="run">The run to write; null to only list the runs; or <see cref="Victim.Migration"/>.</param>
    public VictimProcess(StoreAddress address, string? run)
    {
        var start = new ProcessStartInfo("dotnet") { RedirectStandardInput = true, RedirectStandardOutput = true };
        start.ArgumentList.Add(typeof(Victim).Assembly.Location);
        start.ArgumentList.Add(address.ForOtherProcess());
        if (run is not null)
        {
            start.ArgumentList.Add(run);
        }

        start.Environment["DOTNET_TieredPGO"] = "0";
        _process = Process.Start(start)!;
    }

    /// <summary>Waits for a line that it prints: first "writing", then the number of every fiftieth epoch.</summary>
    public Task<string?> LineAsync() => _process.StandardOutput.ReadLineAsync();

    /// <summary>Waits for it to exit.</summary>
    public Task EndAsync() => _process.WaitForExitAsync();

    /// <summary>SIGKILL: no handler runs, nothing is flushed.</summary>
    public void Kill()
    {
        _process.Kill();
        _process.WaitForExit();
    }

    public void Dispose()
    {
        if (!_process.HasExited)
        {
            Kill();
        }

        _process.Dispose();
    }
}
