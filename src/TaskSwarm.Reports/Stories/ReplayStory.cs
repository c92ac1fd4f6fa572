using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Stories;

/// <summary>The part of a run that a story tells: an interval with both its ends, and if given an agent, and a task
/// or those of a job.</summary>
internal sealed record StoryScope(SimTime From, SimTime To, AgentId? Agent = null, TaskId[]? Tasks = null)
{
    public bool IsNarrowed => Agent is not null || Tasks is not null;
}

/// <summary>The story of a stored run. It is written while the run is read, one passage after another.</summary>
internal sealed class ReplayStory(IRunHistory history, StoryScope scope)
{
    private readonly SentenceValueFormatter _writer = new(history.Facts);

    /// <summary>The lines for a terminal, each with the instant at which it is due.</summary>
    public IEnumerable<(SimTime At, string Text)> Lines(CancellationToken cancellation)
    {
        // Whole minutes are written shorter, so each end is measured with its neighbouring second.
        var second = SimDuration.FromSeconds(1);
        SimTime end = history.Facts.SimulatedTime;
        SimTime[] samples = [scope.From, scope.From + second, end, end + second];
        int width = Math.Max("100.5 s".Length, samples.Max(time => _writer.TextOf(time).Length));
        var routine = new RoutineReauctions(_writer);
        IEnumerable<NarratedEvent> events =
            Events(cancellation).Where(told => scope.IsNarrowed || !routine.Counts(told));
        SimTime last = scope.From;
        IEnumerable<PassageLine> lines = WithOutcomes(Passages(events).SelectMany(passage => passage), cancellation);
        foreach ((SimTime time, string text, bool continues) in lines)
        {
            string margin = continues ? new string(' ', width + 2) : _writer.TextOf(time).PadLeft(width);
            yield return (time, $"{margin}  {Readable.OneLine(text)}");
            last = time;
        }

        if (routine.Summary is string leftOut)
        {
            yield return (last, Readable.OneLine(leftOut));
        }
    }

    /// <summary>Adds the outcome of each failure after the other lines of its instant, and ends with the undone
    /// tasks. These lines are never folded.</summary>
    private IEnumerable<PassageLine> WithOutcomes(IEnumerable<PassageLine> lines, CancellationToken cancellation)
    {
        RunMetadata facts = history.Facts;
        var account = new RunAccount(facts.Simulation);
        var outcomes = new FailureOutcomes(facts, account, scope);
        using IEnumerator<PassageLine> line = lines.GetEnumerator();
        bool hasLine = line.MoveNext();
        foreach (EventRecord record in history.Events()
            .TakeWhile(e => e.Time <= scope.To && !cancellation.IsCancellationRequested))
        {
            for (; hasLine && line.Current.Time <= record.Time; hasLine = line.MoveNext())
            {
                yield return line.Current;
            }

            foreach (PassageLine outcome in outcomes.OnEvent(record))
            {
                yield return outcome;
            }
        }

        for (; hasLine; hasLine = line.MoveNext())
        {
            yield return line.Current;
        }

        if (scope.To < facts.SimulatedTime || cancellation.IsCancellationRequested)
        {
            yield break;
        }

        account.Close(facts);
        foreach (PassageLine outcome in outcomes.OnEnd().Concat(UndoneLines(account)))
        {
            yield return outcome;
        }
    }

    /// <summary>Why tasks are not done, as the summary says. No event tells that of a task that is still open.
    /// </summary>
    private IEnumerable<PassageLine> UndoneLines(RunAccount account)
    {
        const int MaxReasons = 10;
        RunMetadata facts = history.Facts;
        if (scope.Agent is not null || scope.From > facts.SimulatedTime || !facts.IsOver)
        {
            return [];
        }

        var clock = SimTimeFormatter.Of(facts.Simulation);
        IEnumerable<Sentence> reasons =
            from alike in account.Undone(facts)
            let names = alike.Tasks.Where(task => scope.Tasks?.Contains(task.Id) != false).Select(task => task.Name)
            where names.Any()
            select (Sentence)$"not done in the end: {Readable.List([.. names])}: {new Quote(alike.Why.Cause)}";
        return reasons.Take(MaxReasons).Select(why => new PassageLine(facts.SimulatedTime, why.ToRoundedText(clock)));
    }

    /// <summary>What follows a crash, a restart or another fault is never folded into what came before it.</summary>
    private IEnumerable<PassageLine[]> Passages(IEnumerable<NarratedEvent> events)
    {
        var passage = new StoryPassage(_writer, scope.IsNarrowed);
        RunFork? fork = history.Facts.Fork is { } made && made.At >= scope.From && made.At <= scope.To ? made : null;
        SimTime begun = SimTime.Never;
        foreach (NarratedEvent told in events)
        {
            if (fork is not null && told.Time >= fork.At)
            {
                yield return [.. passage.Close(), LineOf(fork)];
                fork = null;
            }

            if (passage.IsFull || (told.Event is null or AgentCrashed or AgentRestarted && told.Time != begun))
            {
                yield return passage.Close();
                begun = told.Time;
            }

            passage.Add(told);
        }

        yield return fork is null ? passage.Close() : [.. passage.Close(), LineOf(fork)];
    }

    private static PassageLine LineOf(RunFork fork)
    {
        string changes = string.Join(", ", fork.Changes.Select(static change => $"{change.Path}={change.After}"));
        return new(fork.At, $"this run forks from {fork.Parent}" + (changes.Length == 0 ? "" : $", with {changes}"));
    }

    private IEnumerable<NarratedEvent> Events(CancellationToken cancellation)
    {
        var narrator = new RunNarrator(
            _writer, scope.IsNarrowed ? EventImportance.Routine : EventImportance.Negotiation, scope.From);
        KindAccount kind = history.Facts.Simulation.CreateAccount();
        IEnumerable<EventRecord> past = scope.From == SimTime.Zero ? [] : history.Events();
        foreach (EventRecord record in
            past.TakeWhile(e => e.Time < scope.From && !cancellation.IsCancellationRequested))
        {
            narrator.Remember(kind.Read(record));
        }

        return Tell(narrator, kind, cancellation).Where(told => IsInScope(told, narrator.Memory));
    }

    private IEnumerable<NarratedEvent> Tell(RunNarrator narrator, KindAccount kind, CancellationToken cancellation)
    {
        foreach (WindowRecord window in history.Windows(scope.From, scope.To))
        {
            if (cancellation.IsCancellationRequested)
            {
                yield break;
            }

            List<EventRecord> events = [];
            foreach (EventRecord record in window.Events.Where(record => record.Time >= scope.From))
            {
                events.Add(kind.Read(record));
            }

            foreach (NarratedEvent told in narrator.Tell(events, window.Messages))
            {
                yield return told;
            }
        }

        while (narrator.NextFault(history.Facts.SimulatedTime) is NarratedEvent fault)
        {
            yield return fault;
        }
    }

    private bool IsInScope(NarratedEvent told, NarrationContext memory)
    {
        if (told.Time > scope.To || (scope.Agent is AgentId agent && !told.Concerns(agent)))
        {
            return false;
        }

        if (scope.Tasks is not { } tasks || told.Tasks.Any(tasks.Contains))
        {
            return true;
        }

        // What befalls its holder or its team is a part of the task's story.
        return told.Importance >= EventImportance.Recovery && !told.Tasks.Any()
            && tasks.SelectMany(memory.TeamOf).Any(told.Concerns);
    }
}
