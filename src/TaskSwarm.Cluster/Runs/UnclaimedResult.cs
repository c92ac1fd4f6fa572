using Microsoft.Win32.SafeHandles;
using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster.Runs;

/// <summary>The result of a run that its command has not confirmed yet, in memory or in a temporary file. No method
/// blocks: each starts its file operation in the background, and must be called again until that is done.</summary>
internal sealed class UnclaimedResult(RunEnded ended) : IDisposable
{
    private readonly RunEnded _brief = ended with { Ending = default };

    /// <summary>The result, cached so that it is transferred once however often it is requested; null while it is only
    /// in the file.</summary>
    private Task<ClusterMessage>? _inMemory = Task.FromResult<ClusterMessage>(ended);
    private Task<SafeFileHandle>? _file;

    /// <summary>The answer in place of a result that is gone.</summary>
    public static RunFailed Lost(string run, string why) => new(
        run,
        $"Run {run} has ended, but the coordinator no longer has its result: {why}. If the run was stored, "
        + $"'runs show {run}' shows it.", RunFailureKind.Failed);

    /// <returns>The result; null while it is being read from the file.</returns>
    public ClusterMessage? Find()
    {
        _inMemory ??= Task.Run(ReadAsync);
        return _inMemory.IsCompletedSuccessfully ? _inMemory.Result : null;
    }

    /// <summary>Moves the result to a temporary file. If no file can be written, the result stays in memory.</summary>
    public void MoveToFile()
    {
        if (_file is null && Find() is RunEnded whole)
        {
            _file = Task.Run(() => Write(whole.Ending));
        }

        if (_file is { IsCompletedSuccessfully: true })
        {
            _inMemory = null;
        }
    }

    public void Dispose() => _ = _file?.ContinueWith(
        static written => written.Result.Dispose(), CancellationToken.None,
        TaskContinuationOptions.OnlyOnRanToCompletion, TaskScheduler.Default);

    private static SafeFileHandle Write(ReadOnlyMemory<byte> ending)
    {
        string path = Path.GetTempFileName();
        SafeFileHandle file = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete);
        try
        {
            // The open handle keeps the deleted file's content, so a node that is killed leaves no file behind.
            File.Delete(path);
            RandomAccess.Write(file, ending.Span, fileOffset: 0);
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    private async Task<ClusterMessage> ReadAsync()
    {
        SafeFileHandle file = await _file!;
        try
        {
            byte[] ending = new byte[RandomAccess.GetLength(file)];
            for (int done = 0; done < ending.Length;)
            {
                int read = await RandomAccess.ReadAsync(file, ending.AsMemory(done), done);
                done += read > 0 ? read : throw new EndOfStreamException();
            }

            return _brief with { Ending = ending };
        }
        catch (IOException e)
        {
            return Lost(_brief.RunId, $"its temporary file cannot be read ({e.Message})");
        }
    }
}
