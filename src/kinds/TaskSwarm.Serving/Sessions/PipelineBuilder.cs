using System.Collections.Immutable;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;
using static System.FormattableString;

namespace TaskSwarm.Serving.Sessions;

/// <summary>Resolves the names in the steps of a stream, and checks that the steps can run.</summary>
internal sealed class PipelineBuilder(
    ScenarioReading<ServingSections> scenario, StreamSection stream, IReadOnlyList<InstancePlan> instances)
{
    private readonly string[] _names = [.. stream.Steps.Select(step => step.Name.Value)];

    /// <summary>The indices of the models that instances run, ascending.</summary>
    private readonly int[] _served = [.. instances.Select(instance => instance.Model).Distinct().Order()];
    private readonly List<PipelineEntry> _entries = [];

    /// <summary>For each entry, itself and all that it waits for, also through others.</summary>
    private readonly Dictionary<int, HashSet<int>> _upTo = [];

    /// <summary>For each checker and each end of a loop, the entries that it repeats.</summary>
    private readonly SortedDictionary<int, HashSet<int>> _repeated = [];
    private bool _hasProblems;

    /// <summary>The pipeline; null if problems were reported.</summary>
    public Pipeline? Build()
    {
        foreach ((int entry, SessionStepSection step) in stream.Steps.Index())
        {
            _entries.Add(Resolve(entry, step));
        }

        HashSet<int> all = [.. Enumerable.Range(0, _entries.Count)];
        List<PipelinePart> inOrder = _hasProblems ? [] : Sort([.. all.Order().Select(Single)]);
        if (_hasProblems)
        {
            return null;
        }

        foreach (int entry in inOrder.Select(part => part.Last))
        {
            _upTo[entry] = [entry, .. _entries[entry].After.SelectMany(before => _upTo[before])];
            CheckContinues(entry);
            FindRepeated(entry);
        }

        List<PipelinePart> parts = _hasProblems ? [] : PartsOf(all, except: null);
        return _hasProblems ? null : new Pipeline(_entries, parts);
    }

    private static PipelinePart Single(int entry) => new(entry, new HashSet<int> { entry }, []);

    private PipelineEntry Resolve(int entry, SessionStepSection step)
    {
        if (Array.IndexOf(_names, step.Name.Value) < entry)
        {
            Refuse(step.Name, $"a second step called \"{step.Name.Value}\"", "unique names");
        }

        return new PipelineEntry(
            step, [.. step.After.Select(name => IndexOf(name, _names, "a step")).Distinct()], EntryOf(step.Continues),
            step.Takes is null ? ModelsOf(step) : [], EntryOf(step.Checker?.Of ?? step.Loop?.From),
            EntryOf(step.Loop?.Continues));
    }

    private int? EntryOf(Located<string>? name) => name is { } given ? IndexOf(given, _names, "a step") : null;

    private int IndexOf(Located<string> name, string[] known, string what)
    {
        int index = scenario.IndexOf(name, known, what);
        _hasProblems |= index < 0;
        return index;
    }

    private ImmutableArray<int>[] ModelsOf(SessionStepSection step)
    {
        IReadOnlyList<ModelSection> models = scenario.Sections.Models;
        string[] names = [.. _served.Select(model => models[model].Name)];
        ImmutableArray<int> only =
        [
            .. step.Only.Select(name => IndexOf(name, names, "a model that an instance runs"))
                .Where(index => index >= 0).Select(index => _served[index]),
        ];
        int longest = instances.Where(i => only.IsEmpty || only.Contains(i.Model)).Max(i => i.Context);
        if (stream.Arrivals!.SystemPrompt + step.Prompt + step.Output is int tokens && tokens > longest)
        {
            Refuse(
                step.Name, Invariant($"a call of {tokens} tokens"),
                Invariant($"at most {longest}, the longest context that an instance of its models holds"));
        }

        if (step.Votes is not { } votes)
        {
            return only.Length == step.Count
                ? [.. only.Select(model => ImmutableArray.Create(model))]
                : [.. Enumerable.Repeat(only, step.Count)];
        }

        bool MayVote(int model) => models[model].Reaches(stream.Quality.Value, step.Task ?? stream.Task?.Value);
        int[] voters = [.. step.Only.Count == 0 ? _served.Where(MayVote) : only.Distinct()];
        if (voters.Length < votes.Value && !_hasProblems)
        {
            Refuse(
                votes, Invariant($"{votes.Value} votes"),
                Invariant($"at most {voters.Length}, the number of different models that may answer"),
                "add models with instances; count asks one model several times");
        }

        return [.. voters.Select(model => ImmutableArray.Create(model))];
    }

    private void CheckContinues(int entry)
    {
        if (_entries[entry] is { Continues: int earlier, Section.Continues: { } name })
        {
            if (earlier == entry || !_upTo[entry].Contains(earlier))
            {
                RefuseAsNotEarlier(name, entry);
            }
            else
            {
                CheckContext(name, earlier, entry);
            }
        }
    }

    /// <summary>Checks that it is clear which call of an entry each call of another one continues.</summary>
    private void CheckContext(Located<string> name, int earlier, int later)
    {
        SessionStepSection step = _entries[earlier].Section;
        if (step.Takes is not null || _entries[later].Section.Takes is not null)
        {
            string tool = _names[step.Takes is null ? later : earlier];
            Refuse(name, $"the tool \"{tool}\"", "a call that continues a call", "a tool has no prompt");
        }
        else if (!step.UsesAllAnswers || (step.Count > 1 && step.Count != _entries[later].Section.Count))
        {
            Refuse(
                name, $"\"{name.Value}\", which has several answers",
                "a step with one call, or one with the same count and without first",
                "to merge answers, count their tokens in prompt");
        }
    }

    private void FindRepeated(int last)
    {
        PipelineEntry entry = _entries[last];
        if (entry.From is not int from)
        {
            return;
        }

        Located<string> name = entry.Section.Checker?.Of ?? entry.Section.Loop!.From;
        bool isChecker = entry.Section.Checker is not null;
        if (!_upTo[last].Contains(from) || (isChecker && from == last))
        {
            RefuseAsNotEarlier(name, last);
            return;
        }

        if (isChecker && _entries[from].Section is { Takes: not null } or { Checker: not null })
        {
            Refuse(name, $"\"{name.Value}\", which gives no answer to judge", "a call that is no checker");
        }

        HashSet<int> own = [.. _upTo[last].Where(between => _upTo[between].Contains(from))];
        foreach ((int other, _) in _repeated.Where(its => own.Overlaps(its.Value) && !own.IsSupersetOf(its.Value)))
        {
            Refuse(
                name, $"only some of the steps that {_names[other]} repeats", "all of them or none",
                $"let {_names[last]} come after {_names[other]}, and go back at least as far");
        }

        _repeated[last] = own;
        if (entry is { Carried: int carried, Section.Loop.Continues: { } continued })
        {
            if (own.Contains(carried))
            {
                CheckContext(continued, carried, from);
            }
            else
            {
                Refuse(continued, $"\"{continued.Value}\"", $"a step of the loop from {name.Value} to {_names[last]}");
            }
        }
    }

    /// <summary>Divides entries into the largest parts that are repeated, and single steps.</summary>
    private List<PipelinePart> PartsOf(HashSet<int> entries, int? except)
    {
        var parts = new List<PipelinePart>();
        HashSet<int> left = [.. entries];
        foreach ((int last, HashSet<int> own) in _repeated.OrderByDescending(its => its.Value.Count))
        {
            if (last != except && left.Contains(last))
            {
                left.ExceptWith(own);
                parts.Add(new PipelinePart(last, own, PartsOf(own, except: last)));
            }
        }

        return Sort([.. parts.Concat(left.Select(Single)).OrderBy(part => part.Last)]);
    }

    /// <summary>Puts each part after those that it waits for, or reports a cycle.</summary>
    private List<PipelinePart> Sort(PipelinePart[] parts)
    {
        var partOf = parts.SelectMany(part => part.Entries, (part, entry) => (entry, part)).ToDictionary();
        var sorted = new List<PipelinePart>();
        var path = new List<int>();
        var seen = new HashSet<int>();
        foreach (PipelinePart part in parts)
        {
            Visit(part);
        }

        return sorted;

        void Visit(PipelinePart part)
        {
            if (!seen.Add(part.Last))
            {
                if (!_hasProblems && path.Contains(part.Last))
                {
                    RefuseCycle([.. path.SkipWhile(last => last != part.Last), part.Last]);
                }

                return;
            }

            path.Add(part.Last);
            foreach (int before in part.Entries.Order().SelectMany(entry => _entries[entry].After))
            {
                bool isInside = part.Repeated.Count > 0 && part.Entries.Contains(before);
                if (!isInside && partOf.TryGetValue(before, out PipelinePart? awaited))
                {
                    Visit(awaited);
                }
            }

            path.RemoveAt(path.Count - 1);
            sorted.Add(part);
        }
    }

    private void RefuseCycle(int[] cycle) => Refuse(
        _entries[cycle[0]].Section.Name, $"the cycle {string.Join(" after ", cycle.Select(entry => _names[entry]))}",
        "steps that do not wait for each other",
        _repeated.Count == 0
            ? "a loop or a checker repeats steps"
            : "whatever waits for a repeated step waits for the end of its loop, or for its checker");

    private void RefuseAsNotEarlier(Located<string> name, int entry) => Refuse(
        name, $"\"{name.Value}\"", $"a step that ends before {_names[entry]} begins",
        name.Value == _names[entry] ? "to repeat a step, give it a loop" : $"add {name.Value} to after");

    private void Refuse<T>(Located<T> field, string found, string expected, string? hint = null)
    {
        scenario.Problem(field.Problem(found, expected, hint));
        _hasProblems = true;
    }
}
