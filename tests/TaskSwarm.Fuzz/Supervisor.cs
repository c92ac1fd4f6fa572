using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;

namespace TaskSwarm.Fuzz;

/// <summary>Starts worker processes one at a time and monitors them: a hang, excessive memory or a crash is a finding,
/// and the next process continues with the next trial.</summary>
internal sealed class Supervisor(FuzzOptions options)
{
    private const long MaxBytes = 3L << 30;
    private const int LongestQuote = 20;

    // On a busy machine a process gets only a part of the time: processor time counts in full, wall time is divided by
    // this number.
    private const int MaxNeighbours = 2;

    private static readonly TimeSpan LongestRound = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan UntilInterrupt = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(120);

    private readonly SortedDictionary<string, (int Made, int Bad)> _counts = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();
    private readonly List<string> _last = [];
    private readonly List<string> _errors = [];
    private readonly string _data = Directory.CreateTempSubdirectory("taskswarm-fuzz-").FullName;
    private ITrial _kind = TrialCatalog.All[0];
    private long _since;
    private int? _current;
    private volatile bool _isInterrupted;

    /// <summary>Runs trials for the requested time, in rounds in which each kind has its share.</summary>
    /// <returns>1 if there was a finding.</returns>
    public int Run()
    {
        Console.WriteLine(FormattableString.Invariant($"seed {options.Seed}"));
        Console.CancelKeyPress += (_, e) =>
        {
            e.Cancel = true;
            _isInterrupted = true;
        };
        long begun = Stopwatch.GetTimestamp();
        ITrial[] kinds = [.. TrialCatalog.All.Where(t =>
            (options.Only ?? t.Name) == t.Name && !options.Without.Contains(t.Name))];
        TimeSpan round = options.Time < LongestRound ? options.Time : LongestRound;
        do
        {
            foreach (ITrial kind in kinds)
            {
                Make(kind, round * kind.Share / kinds.Sum(static k => k.Share));
            }
        }
        while (GoesOn(begun, options.Time));

        Tidy();
        foreach ((string kind, (int made, int bad)) in _counts)
        {
            Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{kind,-14} {made,7:n0} trials, {bad} bad"));
        }

        return _counts.Values.Any(static c => c.Bad > 0) ? 1 : 0;
    }

    private int Next => options.Trial ?? _counts.GetValueOrDefault(_kind.Name).Made;

    private bool GoesOn(long begun, TimeSpan time) =>
        !_isInterrupted && options.Trial is null && Stopwatch.GetElapsedTime(begun) < time;

    /// <summary>Runs trials of one kind; after a trial that ended its process, in a new one.</summary>
    private void Make(ITrial kind, TimeSpan time)
    {
        _kind = kind;
        long begun = Stopwatch.GetTimestamp();
        bool isWhole = _isInterrupted;
        while (!isWhole)
        {
            isWhole = Watch(time - Stopwatch.GetElapsedTime(begun)) || !GoesOn(begun, time);
        }
    }

    /// <summary>Runs a worker process until it exits or must be killed.</summary>
    /// <returns>Whether it exited normally.</returns>
    private bool Watch(TimeSpan time)
    {
        using Process process = Start(time);
        process.OutputDataReceived += (_, line) => Hear(line.Data);
        process.ErrorDataReceived += (_, line) => HearError(line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        int signals = 0;
        (long? of, TimeSpan workedBefore) = (null, TimeSpan.Zero);
        while (!process.WaitForExit(Glance))
        {
            (bool isAtTrial, long since, TimeSpan taken) = Now();
            (TimeSpan worked, long bytes) = UseOf(process);
            if (since != of)
            {
                (of, workedBefore, signals) = (since, worked, 0);
            }

            TimeSpan counted = Longer(worked - workedBefore, taken / MaxNeighbours);
            string? wrong = bytes > MaxBytes
                ? FormattableString.Invariant($"took {bytes >> 20} MiB of memory")
                : counted > WaitLimit
                    ? FormattableString.Invariant($"did not end within {taken.TotalSeconds:n0} s")
                    : null;
            if (wrong is not null || _isInterrupted)
            {
                process.Kill(entireProcessTree: true);
                process.WaitForExit();
                Close(wrong);
                return false;
            }

            if (isAtTrial && _kind.IsInterrupted && counted > UntilInterrupt * (signals + 1))
            {
                signals++;
                Signals.Send("INT", process.Id);
            }
        }

        process.WaitForExit();
        bool isGood = process.ExitCode == 0 && _current is null;
        Close(isGood ? null : FormattableString.Invariant($"ended the process with {process.ExitCode}"));
        return isGood;
    }

    private static TimeSpan Longer(TimeSpan one, TimeSpan other) => one > other ? one : other;

    /// <summary>The processor time and the memory of a process.</summary>
    private static (TimeSpan Worked, long Bytes) UseOf(Process process)
    {
        try
        {
            process.Refresh();
            return (process.TotalProcessorTime, process.WorkingSet64);
        }
        catch (Exception e) when (e is InvalidOperationException or Win32Exception)
        {
            // It has just exited.
            return default;
        }
    }

    private Process Start(TimeSpan time)
    {
        // Zero time allows one trial.
        string[] args = options.ForTrials(_kind.Name, Next, options.Trial is null ? time : TimeSpan.Zero);
        var start = new ProcessStartInfo("dotnet", [typeof(Supervisor).Assembly.Location, .. args])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["XDG_DATA_HOME"] = _data;
        start.Environment["TMPDIR"] = _data;
        start.Environment["NO_COLOR"] = "1";
        lock (_gate)
        {
            (_current, _since) = (null, Stopwatch.GetTimestamp());
            _last.Clear();
            _errors.Clear();
        }

        Process process = Process.Start(start)!;
        process.StandardInput.Close();
        return process;
    }

    private void Hear(string? line)
    {
        if (line is null)
        {
            return;
        }

        lock (_gate)
        {
            if (!line.StartsWith(TrialProcess.Mark, StringComparison.Ordinal))
            {
                if (_last.Count < LongestQuote)
                {
                    _last.Add(line);
                }

                return;
            }

            string[] words = line[TrialProcess.Mark.Length..].Split(' ', 3);
            int number = int.Parse(words[1], CultureInfo.InvariantCulture);
            if (words[0] == TrialProcess.Begun)
            {
                (_current, _since) = (number, Stopwatch.GetTimestamp());
                _last.Clear();
                return;
            }

            Count(number, words[0] == TrialProcess.Bad
                ? words[2].Replace("\u2028", "\n  ", StringComparison.Ordinal)
                : null);
        }
    }

    // A crashing process writes the reason here, which may arrive before its earlier standard output.
    private void HearError(string? line)
    {
        lock (_gate)
        {
            if (line is not null && _errors.Count < LongestQuote)
            {
                _errors.Add(line);
            }
        }
    }

    private (bool IsAtTrial, long Since, TimeSpan Taken) Now()
    {
        lock (_gate)
        {
            return (_current is not null, _since, Stopwatch.GetElapsedTime(_since));
        }
    }

    /// <summary>Reports the current trial of an exited process as a finding, unless the user ended it.</summary>
    private void Close(string? wrong)
    {
        lock (_gate)
        {
            if (wrong is not null)
            {
                Count(_current ?? Next, wrong + string.Concat(_last.Concat(_errors).Select(static l => "\n  " + l)));
            }
        }
    }

    private void Count(int number, string? wrong)
    {
        (int made, int bad) = _counts.GetValueOrDefault(_kind.Name);
        _counts[_kind.Name] = (made + 1, bad + (wrong is null ? 0 : 1));
        _current = null;
        if (wrong is not null)
        {
            string program = Path.GetRelativePath(".", typeof(Supervisor).Assembly.Location);
            Console.WriteLine(FormattableString.Invariant(
                $"FAILED  {_kind.Name}, trial {number} of seed {options.Seed}: {wrong}"));
            Console.WriteLine(FormattableString.Invariant(
                $"  again: dotnet {program} --seed {options.Seed} --only {_kind.Name} --trial {number}"));
        }
    }

    private void Tidy()
    {
        try
        {
            Directory.Delete(_data, recursive: true);
        }
        catch (IOException)
        {
            // A killed process still has files open.
        }
    }
}
