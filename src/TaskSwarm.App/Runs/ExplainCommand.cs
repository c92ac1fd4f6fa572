using System.CommandLine;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Scenarios;

namespace TaskSwarm.App.Runs;

/// <summary><c>explain</c>: explains the outcome of a task, or what an agent did, in a stored run.</summary>
internal sealed class ExplainCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly Argument<string> _run = StoreOption.Run();
    private readonly Argument<string?> _task = Options.Optional("TASK", "Name of the task, order, session or agent");
    private readonly Option<string?> _agent = Options.Text("--agent", "ID", "Explain an agent instead of a task");
    private readonly Option<string?> _format = Options.Format("the explanation");
    private readonly StoreOption _store = new(terminal, catalog);

    public Command Build() => new DocumentedCommand(
        "explain", "Explain what happened to a task or an agent in a stored run",
        "explain k7f2 order-12", "explain k7f2 --agent van-2")
    {
        _run, _task, _agent, _format, _store,
    }.Does(parsed => parsed.GetValue(_task) is null == parsed.GetValue(_agent) is null
        ? throw new UsageException(
            "explain: expected a run, and then either a task or --agent ID; such as: explain last order-12")
        : _store.Use(parsed, _run, (archive, run) => Explain(parsed, archive, run)));

    private int Explain(ParseResult parsed, RunArchive archive, PersistedRun run)
    {
        string? agent = parsed.GetValue(_agent);
        string name = agent ?? parsed.GetValue(_task)!;
        Func<bool, Explanation> explain;
        RunMetadata facts;
        if (run.Gap is string gap)
        {
            RunResult result = archive.LastResultAsync(run).GetAwaiter().GetResult()
                ?? throw new RunArchiveException($"{gap} It was interrupted; resume it first.");
            ReplayCommand.WriteGap(terminal, run);
            facts = RunMetadata.Of(run.Record.Id, result);
            explain = isAgent => isAgent
                ? LedgerExplainer.Agent(facts, result.Ledger, name)
                : LedgerExplainer.Task(facts, result, name);
        }
        else
        {
            var history = new StoredHistory(archive, run);
            facts = history.Facts;
            explain = isAgent => isAgent ? Explainer.Agent(history, name) : Explainer.Task(history, name);
        }

        // An agent may have been given for a task, or a task for an agent.
        Explanation explanation = explain(agent is not null);
        if (explanation.Conclusion.Outcome == ExplanationOutcome.Unknown
            && explain(agent is null) is { Conclusion.Outcome: not ExplanationOutcome.Unknown } meant)
        {
            explanation = meant;
        }

        return Print(facts, explanation, isJson: parsed.GetValue(_format) == "json");
    }

    private int Print(RunMetadata facts, Explanation explanation, bool isJson)
    {
        var clock = SimTimeFormatter.Of(facts.Simulation);
        bool isUnknown = explanation.Conclusion.Outcome == ExplanationOutcome.Unknown;
        if (isJson && isUnknown)
        {
            throw new UsageException(explanation.Conclusion.Sentence.ToRoundedText(clock));
        }

        terminal.Out.WriteLine(isJson
            ? RunJson.Text(new ExplanationJson(facts, clock, RunReport.Version).Of(explanation))
            : ScreenText.Fit(terminal, explanation.ToText(clock).TrimEnd()));
        return isUnknown ? ExitCode.Usage : ExitCode.Done;
    }
}
