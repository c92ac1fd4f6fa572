using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Pictures;

namespace TaskSwarm.App.Output;

/// <summary>Writes output files atomically, after an early check that they are writable.</summary>
internal static class OutputFile
{
    /// <summary>Why a file cannot be written, as far as this can be checked in advance; null if no obstacle is
    /// found.</summary>
    public static string? Objection(string path, bool mayReplace)
    {
        string? folder = FolderOf(path);
        if (folder is null)
        {
            return "is not a file path";
        }

        if (Directory.Exists(path))
        {
            return "is a folder";
        }

        if (!Directory.Exists(folder))
        {
            return $"cannot be written: folder {folder} does not exist";
        }

        return File.Exists(path) && !mayReplace ? "already exists; use --force to overwrite it" : null;
    }

    /// <summary>Refuses a file that cannot be written, with the name of its option if it has one.</summary>
    /// <exception cref="UsageException">There is an <see cref="Objection"/>.</exception>
    public static void Require(string? path, bool mayReplace, string option = "")
    {
        if (path is not null && Objection(path, mayReplace) is string objection)
        {
            throw new UsageException($"{(option.Length > 0 ? option + " " : "")}{path}: {objection}");
        }
    }

    /// <summary>Checks the value of <c>--plot</c> before the runs are made.</summary>
    /// <exception cref="UsageException">The format is unknown, or the file cannot be written.</exception>
    public static void RequirePlot(string? path, string option = "--plot")
    {
        if (path is not null && !PlotFile.IsSupported(path))
        {
            throw new UsageException($"{option} {path}: expected a file that ends in .png, .svg or .csv");
        }

        if (path is not null && PlotFile.Objection(path) is string objection)
        {
            throw new UsageException($"{option} {path}: {objection}");
        }

        Require(path, mayReplace: true, option);
    }

    /// <summary>Writes a file atomically: first to a temporary file beside it, which is then renamed.</summary>
    /// <param name="path">The file, or a link to it; devices and pipes are written directly.</param>
    /// <param name="write">Writes the content to a path.</param>
    /// <returns>Null, or the reason why the file could not be written.</returns>
    public static string? Write(string path, Action<string> write)
    {
        string? draft = null;
        try
        {
            string place = new FileInfo(path).LinkTarget is null
                ? path
                : File.ResolveLinkTarget(path, returnFinalTarget: true)!.FullName;
            if (IsStream(path) || IsStream(place))
            {
                write(path);
                return null;
            }

            // Keep the extension: some writers choose the format by it.
            draft = Path.Combine(
                FolderOf(place) ?? ".", $".{Environment.ProcessId}-draft-{Path.GetFileName(place)}");
            write(draft);
            File.Move(draft, place, overwrite: true);
            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            return Readable.FileError(e);
        }
        finally
        {
            Discard(draft);
        }
    }

    /// <summary>The first of <c>stem</c>, <c>stem-2</c> and so on, with an ending, that is not taken.</summary>
    public static string FreeName(string stem, string ending, Func<string, bool> isTaken) => Enumerable
        .Range(2, int.MaxValue - 2).Select(n => $"{stem}-{n}{ending}").Prepend(stem + ending).First(n => !isTaken(n));

    public static string? WriteText(string path, string text) => Write(path, draft =>
    {
        // File.WriteAllText allocates the space first, and its message for a full disk names only the temporary file.
        using var writer = new StreamWriter(draft);
        writer.Write(text);
    });

    /// <summary>Writes a plot, and returns the exit code; only a failure is reported.</summary>
    public static int SavePlot(Terminal terminal, string file, RunPlot plot) =>
        Report(terminal, file, Write(file, draft => PlotFile.Save(plot, draft)), written: null);

    /// <summary>Writes a command's only output file, reports it, and returns the exit code.</summary>
    public static int Create(Terminal terminal, string file, string text, bool mayReplace)
    {
        if (Objection(file, mayReplace) is string objection)
        {
            terminal.Error.WriteLine($"{file}: {objection}");
            return ExitCode.Usage;
        }

        return Report(terminal, file, WriteText(file, text));
    }

    /// <summary>Writes a command's output file, which may take long, unless the user interrupts it.</summary>
    /// <returns>The exit code.</returns>
    public static int Export(Terminal terminal, string file, string written, Action<Stream, CancellationToken> write) =>
        Interruptible(terminal, file, interrupts => Report(
            terminal, file, WriteStream(file, stream => write(stream, interrupts)), written));

    public static string? WriteStream(string path, Action<Stream> write) => Write(path, draft =>
    {
        using FileStream stream = File.Create(draft);
        write(stream);
    });

    /// <summary>Executes the writing of a file or folder, which Ctrl-C cancels.</summary>
    /// <returns>The exit code.</returns>
    public static int Interruptible(Terminal terminal, string path, Func<CancellationToken, int> write)
    {
        using var signals = new TerminationSignals(() => { });
        try
        {
            return write(signals.Token);
        }
        catch (OperationCanceledException) when (signals.Token.IsCancellationRequested)
        {
            terminal.Error.WriteLine($"Interrupted: {path} was not written.");
            return ExitCode.Interrupted;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return Report(terminal, path, Readable.FileError(e));
        }
    }

    /// <summary>Says why a file could not be written or, without a reason, that it was; null says nothing.</summary>
    /// <returns>The exit code.</returns>
    public static int Report(Terminal terminal, string file, string? reason, string? written = "written")
    {
        string? message = reason is null ? written : $"cannot be written ({reason})";
        if (message is not null)
        {
            terminal.Error.WriteLine($"{file}: {message}");
        }

        return reason is null ? ExitCode.Done : ExitCode.Failed;
    }

    /// <summary>Whether a path is a device, a pipe or an open file descriptor, which a rename would replace. All of
    /// them have length zero; an empty regular file can be overwritten without loss.</summary>
    private static bool IsStream(string path)
    {
        string full = Path.GetFullPath(path);
        return full.StartsWith("/dev/fd/", StringComparison.Ordinal)
            || full.StartsWith("/dev/std", StringComparison.Ordinal)
            || full.StartsWith("/proc/", StringComparison.Ordinal)
            || new FileInfo(full) is { Exists: true, LinkTarget: null, Length: 0 };
    }

    private static void Discard(string? draft)
    {
        try
        {
            if (draft is not null)
            {
                File.Delete(draft);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Report only the original error, not the temporary file that remains.
        }
    }

    private static string? FolderOf(string path)
    {
        try
        {
            return path.Length == 0 ? null : Path.GetDirectoryName(Path.GetFullPath(path));
        }
        catch (ArgumentException)
        {
            return null;
        }
    }
}

/// <summary>Saves the details of a failure for developers if there is no log file.</summary>
internal static class FailureDetails
{
    /// <summary>Writes a headline and a stack trace to a temporary file that only the user can read.</summary>
    /// <returns>The file; null if it cannot be written.</returns>
    public static string? Write(string head, string details)
    {
        try
        {
            string file = Path.Combine(Directory.CreateTempSubdirectory("taskswarm-failure-").FullName, "details.txt");
            File.WriteAllText(file, head + Environment.NewLine + details + Environment.NewLine);
            return file;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
