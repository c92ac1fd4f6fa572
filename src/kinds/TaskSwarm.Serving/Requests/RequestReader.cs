using System.Collections.Immutable;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Sessions;
using TaskSwarm.Serving.Traces;
using static System.FormattableString;

namespace TaskSwarm.Serving.Requests;

/// <summary>
/// Reads the requests that a scenario takes from a trace. A small trace travels whole with the scenario, into the store
/// and to other nodes; of a large one only these requests do.
/// </summary>
/// <param name="scenario">Provides the file; receives problems.</param>
/// <param name="section">The trace.</param>
/// <param name="longest">The longest context that an instance can hold, tokens.</param>
/// <param name="models">The indices of the models that instances run, by name.</param>
internal sealed class RequestReader(
    ScenarioReading scenario, TraceSection section, int longest, IReadOnlyDictionary<string, int> models)
{
    /// <summary>Most requests of a scenario: BurstGPT's longest file has 5.3 million.</summary>
    public const int MaxRequests = 10_000_000;

    /// <summary>Most requests that are drawn at random, and most of a training.</summary>
    public const int MaxDrawn = 1_000_000;

    /// <summary>Bytes of the largest trace that travels whole.</summary>
    public const int SmallBytes = 16 * 1024 * 1024;

    /// <summary>Bytes of the largest trace.</summary>
    private const int MaxBytes = 2_000_000_000;

    /// <summary>Up to so many characters, a trace is read to its end, whatever part is taken.</summary>
    private const int ThoroughChars = 128 * 1024 * 1024;

    /// <summary>Requests that were taken at most by the versions that stored large traces whole.</summary>
    private const int FormerMax = 1_000_000;

    private readonly List<Problem> _problems = [];
    private bool _hasSessions;

    /// <summary>The name under which the part of a large trace is kept.</summary>
    private string PartName => section.File
        + Invariant($" (from {section.From.Micros} for {section.For?.Micros} most {section.Most} of {section.Block})");

    /// <summary>The same for a trace of agents, whose part ends with the run.</summary>
    private string SessionsName => Invariant($"{PartName} until {ReachMicros}");

    /// <summary>The time of the trace that the run can replay.</summary>
    private long ReachMicros => double.ConvertToInteger<long>(Math.Ceiling(scenario.End.Micros * section.Load));

    /// <summary>The sessions of a stream in order of arrival; null if problems were reported.</summary>
    public IReadOnlyList<DrawnSession>? Read(int stream, string name)
    {
        List<TracedRequest> taken = Take();
        IEnumerable<(int Line, int Prompt, string? Model)> calls = taken.SelectMany(
            r => r.Steps?.Select(step => step.Call).OfType<TracedCall>().Select(c => (c.Line, c.Prompt, c.Model))
                ?? [(r.Line, r.Prompt, r.Model)]);
        _problems.AddRange(calls.Where(r => r.Prompt >= longest).Take(InstanceLimits.MaxErrors).Select(r => new Problem(
            new SourcePlace(section.File, r.Line, 1), "request", Invariant($"a prompt of {r.Prompt} tokens"),
            Invariant($"less than {longest}, the longest context that an instance holds"))));
        if (_problems.Count > 0)
        {
            foreach (Problem problem in _problems)
            {
                scenario.Problem(problem);
            }

            return null;
        }

        TellOfUnknownModels(calls.Select(call => (call.Line, call.Model)));
        return [.. taken.Select((item, i) => SessionOf(item, stream, name, i + 1))];
    }

    private DrawnSession SessionOf(TracedRequest item, int stream, string name, int number)
    {
        Request RequestOf(TracedCall call) => new(0, stream, ArrivalOf(item), Math.Max(1, call.Prompt), call.Output)
        {
            Prefix = call.Prefix,
            Models = call.Model is not null && models.TryGetValue(call.Model, out int model) ? [model] : [],
            AnswerSeed = StableHash.Mix(StableHash.Combine(scenario.Seed, (ulong)call.Line)),
        };

        if (item.Steps is { } steps)
        {
            return TracedSessions.Of(Invariant($"{name}-{number}"), steps, RequestOf);
        }

        ImmutableArray<PrefixSegment> prefix = TraceFile.PrefixOf(item.Blocks ?? [], item.Prompt, section.Block);
        return DrawnSession.Of(RequestOf(new TracedCall(item.Line, item.Prompt, item.Output, item.Model, prefix)));
    }

    /// <summary>A trace is often replayed on other models than those that it was recorded with.</summary>
    private void TellOfUnknownModels(IEnumerable<(int Line, string? Model)> asked)
    {
        const int MaxNamed = 5;
        (int Line, string? Model)[] unknown =
            [.. asked.Where(call => call.Model is { } name && !models.ContainsKey(name)).DistinctBy(c => c.Model)];
        if (unknown.Length > 0)
        {
            string names = Listing.Some(unknown.Select(c => Invariant($"{c.Model} (line {c.Line})")), MaxNamed);
            scenario.Note($"{section.File}: no instance runs {names}, so any model may answer such requests; "
                + "give a model that name to choose it");
        }
    }

    private SimTime ArrivalOf(TracedRequest request) =>
        SimTime.FromSeconds(new SimDuration(request.Micros).Seconds / section.Load);

    private List<TracedRequest> Take()
    {
        // A stored part comes first, as the file may have changed since. No file is read with a limit of 0.
        bool IsStored(string name) => scenario.ReadText(name, out _, most: 0) is not null;
        if (Array.Find([PartName, SessionsName], IsStored) is { } kept)
        {
            return Stored(kept);
        }

        if (scenario.ReadText(section.File, out Problem? error, SmallBytes)?.TrimStart('\uFEFF') is { } text)
        {
            return Select(() => new StringReader(text), text.Length > SmallBytes ? FormerMax : MaxRequests, false);
        }

        string path = scenario.Resolve(section.File);
        if (!HasContent(path) || InstanceFile.OpenText(path, out error, MaxBytes) is not { } open)
        {
            _problems.Add(error!);
            return [];
        }

        List<TracedRequest> taken = TakeFromLarge(open);
        _ = scenario.ReadBytes(_hasSessions ? SessionsName : PartName, _ => TracePart.Pack(taken));
        return taken;
    }

    private List<TracedRequest> Stored(string name)
    {
        try
        {
            return TracePart.Unpack(scenario.ReadBytes(name, _ => []));
        }
        catch (InvalidDataException e)
        {
            _problems.Add(new Problem(new SourcePlace(section.File, 0, 0), "file", e.Message, "an undamaged store"));
            return [];
        }
    }

    /// <summary>Whether a path leads to a regular file that is not empty; a pipe may block for ever.</summary>
    private static bool HasContent(string path) => File.Exists(path)
        && (File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path))
            is FileInfo { Exists: true, Length: > 0 };

    private List<TracedRequest> TakeFromLarge(Func<TextReader> open)
    {
        List<TracedRequest> taken = Select(open, MaxRequests, isLarge: true);
        int late = taken.Count(r => ArrivalOf(r) >= scenario.End);
        if (late > taken.Count / 2 && section is { For: null, Most: null })
        {
            double needed = Math.Ceiling(scenario.End.Seconds * section.Load);
            scenario.Note(Invariant($"{section.File}: {late} of {taken.Count} requests come after the end of the run; ")
                + Invariant($"\"for: {needed}s\" in the trace saves their time and memory"));
        }

        return taken;
    }

    private List<TracedRequest> Select(Func<TextReader> text, int most, bool isLarge)
    {
        var file = new TraceFile(section, text, _problems);
        bool isHuge = isLarge && IsLonger(text, ThoroughChars);
        var part = new TracePart(section.From, section.For, section.Most ?? most, mayStopEarly: isHuge);
        List<TracedRequest> taken =
            part.Of(() => file.Requests().TakeWhile(_ => !ReplaysSessions(file)), () => _problems.Count == 0);
        if (ReplaysSessions(file))
        {
            taken = SelectSessions(file, part, isLarge);
        }
        else if (file is { HasSessions: true, Dependency: null })
        {
            scenario.Lack(new Problem(
                new SourcePlace(section.File, 0, 0), "file", "a run that took dependent requests for independent ones",
                "a new run, which replays the dependencies"));
        }

        if (file.Dependency is { } dependency && _problems.Count > 0)
        {
            // What else it lacks, such as timestamps, is no use to mend.
            _problems.Clear();
            _problems.Add(dependency);
        }
        else if (file.Dependency is not null)
        {
            // Older versions replayed such traces, and their runs can still be read.
            scenario.Lack(file.Dependency);
        }

        if (file.Misspelt is (int at, string key, string meant))
        {
            scenario.Note(Invariant($"{section.File}:{at}: warning: \"{key}\" is not read; did you mean \"{meant}\"?"));
        }

        if (file.HasUnixSeconds)
        {
            scenario.Note($"{section.File}: timestamp is read as seconds since 1970, not as milliseconds");
        }

        if (part.Unanswered > 0)
        {
            scenario.Note(Invariant(
                $"{section.File}: skipped failed requests, which have no output tokens: {part.Unanswered}"));
        }

        if (part.LastLineRead is int line)
        {
            scenario.Note(Invariant(
                $"{section.File}: read up to line {line}; it is in order of time so far, and the rest is taken to be"));
        }

        if (section.Most is null && taken.Count == most)
        {
            scenario.Note(Invariant($"{section.File}: only {most} requests are taken; from and for choose others"));
        }

        return taken;
    }

    /// <summary>Whether a text has more than so many characters.</summary>
    private static bool IsLonger(Func<TextReader> text, long most)
    {
        using TextReader reader = text();
        char[] chunk = new char[1 << 16];
        while (most >= 0 && reader.Read(chunk) is > 0 and int read)
        {
            most -= read;
        }

        return most < 0;
    }

    /// <summary>Older versions replayed traces of agents as independent requests, whatever their dependencies. Their
    /// runs, which are stored without a plan, can still be read.</summary>
    private bool ReplaysSessions(TraceFile file) => file is { HasSessions: true, Dependency: null }
        && scenario.PlanOnce(section.File, () => nameof(SessionGraph)) is not null;

    /// <summary>Reads a trace again, as one of agents. Of a large one, only the sessions that the run has time for.
    /// </summary>
    private List<TracedRequest> SelectSessions(TraceFile file, TracePart part, bool isLarge)
    {
        var notes = new List<string>();
        HashSet<int> Choose(SessionIndex index)
        {
            long length = Math.Min(section.For?.Micros ?? long.MaxValue, ReachMicros);
            HashSet<int> chosen = index.Select(section.From.Micros, length, section.Most ?? MaxRequests, out int later);
            if (later > 0 && length == ReachMicros && section.Most is null)
            {
                notes.Add(Invariant($"sessions that arrive after the end of the run, and are left out: {later}"));
            }

            return chosen;
        }

        _problems.Clear();
        _hasSessions = true;
        List<TracedRequest> sessions = file.Sessions(isLarge ? Choose : null, notes.Add);
        List<TracedRequest> taken = part.Of(() => sessions, () => true);
        int calls = taken.Sum(session => session.Steps!.Count(step => step.Call is not null));
        int tools = taken.Sum(session => session.Steps!.Count(step => step.Takes is not null));
        string found = $"{Counted.Of(taken.Count, "session")} with {Counted.Of(calls, "call")}"
            + (tools > 0 ? $" and {Counted.Of(tools, "tool")}" : "");
        foreach (string note in _problems.Count == 0 ? notes.Prepend(found) : [])
        {
            scenario.Note($"{section.File}: {note}");
        }

        return taken;
    }
}
