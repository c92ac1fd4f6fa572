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

    /// <summary>Bytes of the largest trace: what an array holds.</summary>
    private const int MaxBytes = 2_000_000_000;

    /// <summary>Up to so many bytes, a trace is read to its end, whatever part is taken.</summary>
    private const int ThoroughBytes = 128 * 1024 * 1024;

    /// <summary>Requests that were taken at most by the versions that stored large traces whole.</summary>
    private const int FormerMax = 1_000_000;

    private readonly List<Problem> _problems = [];

    /// <summary>The name under which the part of a large trace is kept.</summary>
    private string PartName => section.File
        + Invariant($" (from {section.From.Micros} for {section.For?.Micros} most {section.Most} of {section.Block})");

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

        TellOfUnknownModels(calls.Select(call => call.Model));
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
    private void TellOfUnknownModels(IEnumerable<string?> asked)
    {
        const int MaxNamed = 5;
        string[] unknown = [.. asked.OfType<string>().Distinct().Where(name => !models.ContainsKey(name))];
        if (unknown.Length > 0)
        {
            string names = Listing.Some(unknown, MaxNamed);
            scenario.Note($"{section.File}: no instance runs {names}, so any model may answer such requests");
        }
    }

    private SimTime ArrivalOf(TracedRequest request) =>
        SimTime.FromSeconds(new SimDuration(request.Micros).Seconds / section.Load);

    private List<TracedRequest> Take()
    {
        // A stored part comes first, as the file may have changed since. No file is read with a limit of 0.
        if (scenario.ReadText(PartName, out _, most: 0) is null)
        {
            if (scenario.ReadText(section.File, out Problem? error, SmallBytes)?.TrimStart('\uFEFF') is { } text)
            {
                return Select(() => new StringReader(text), text.Length > SmallBytes ? FormerMax : MaxRequests, false);
            }

            if (!HasContent(scenario.Resolve(section.File)))
            {
                _problems.Add(error!);
                return [];
            }
        }

        try
        {
            List<TracedRequest>? taken = null;
            byte[] packed = scenario.ReadBytes(PartName, _ => TracePart.Pack(taken = TakeFromLarge()));
            return taken ?? TracePart.Unpack(packed);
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

    private List<TracedRequest> TakeFromLarge()
    {
        if (InstanceFile.ReadContent(scenario.Resolve(section.File), out Problem? error, MaxBytes) is not { } bytes)
        {
            _problems.Add(error!);
            return [];
        }

        List<TracedRequest> taken = Select(() => TextBytes.Reader(bytes), MaxRequests, bytes.Length > ThoroughBytes);
        int late = taken.Count(r => ArrivalOf(r) >= scenario.End);
        if (late > taken.Count / 2 && section is { For: null, Most: null })
        {
            double needed = Math.Ceiling(scenario.End.Seconds * section.Load);
            scenario.Note(Invariant($"{section.File}: {late} of {taken.Count} requests come after the end of the run; ")
                + Invariant($"\"for: {needed}s\" in the trace saves their time and memory"));
        }

        return taken;
    }

    private List<TracedRequest> Select(Func<TextReader> text, int most, bool isHuge)
    {
        var file = new TraceFile(section, text, isHuge, _problems);
        var part = new TracePart(section.From, section.For, section.Most ?? most, mayStopEarly: isHuge);
        List<TracedRequest> taken = part.Of(file.Requests, () => _problems.Count == 0);
        if (file.HasSessions && file.Dependency is null)
        {
            taken = SelectSessions(file, part, taken);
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

    /// <summary>Reads a trace again, as one of agents. Older versions replayed such traces as independent requests,
    /// whatever their dependencies. Their runs, which are stored without a plan, can still be read.</summary>
    private List<TracedRequest> SelectSessions(TraceFile file, TracePart part, List<TracedRequest> independent)
    {
        if (scenario.PlanOnce(section.File, () => nameof(SessionGraph)) is null)
        {
            scenario.Lack(new Problem(
                new SourcePlace(section.File, 0, 0), "file", "a run that took dependent requests for independent ones",
                "a new run, which replays the dependencies"));
            return independent;
        }

        _problems.Clear();
        List<TracedRequest> sessions = file.Sessions(note => scenario.Note($"{section.File}: {note}"));
        return part.Of(() => sessions, () => true);
    }
}
