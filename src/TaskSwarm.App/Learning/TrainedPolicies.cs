using System.CommandLine;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Policies;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.App.Learning;

/// <summary>Writes the policies that the agents of a run have learnt.</summary>
internal static class TrainedPolicies
{
    /// <summary>Why a scenario that cannot be loaded for a training cannot be trained at all; null if it could, so that
    /// its problems are reported instead.</summary>
    public static IReadOnlyList<string>? Objection(ScenarioCatalog catalog, RunOptions options, string text)
    {
        IEnumerable<string> kinds = catalog.Kinds.Where(CanLearn).Select(k => k.Name);
        return options.Overrides.Strategy == LearningPlan.Strategy
            && catalog.Loader.LoadText(options.File, text, ScenarioOverrides.None).Simulation is { Kind: var kind }
            && !kinds.Contains(kind)
            ? [$"{options.File}: found a scenario of kind {kind}, whose agents do not learn; expected one of kind "
                + string.Join(" or ", kinds)]
            : null;
    }

    /// <summary>Checks before a training whether its policies can be written to a file.</summary>
    /// <exception cref="UsageException">They cannot.</exception>
    public static void Require(Simulation simulation, string file)
    {
        LearningLog log = simulation.CreateReaders().OfType<LearningLog>().FirstOrDefault()
            ?? throw new UsageException(
                $"--strategy {simulation.Strategy}: cannot be trained; expected {LearningPlan.Strategy}");
        if (!log.HasFiles)
        {
            throw new UsageException(
                "learning.algorithm: a q-learning table cannot be saved as ONNX; use ppo or dqn, or 'run' "
                    + "with --set learning.train=true");
        }

        if (!log.IsShared && simulation.Agents.Count > 1
            && !file.Contains(LearningPlan.AgentsName, StringComparison.Ordinal))
        {
            throw new UsageException(
                $"--out {file}: each agent learns its own policy; expected {LearningPlan.AgentsName} in the name, "
                    + $"such as policy-{LearningPlan.AgentsName}.onnx");
        }
    }

    /// <returns>Null, or the reason why they could not be written.</returns>
    public static string? Write(Terminal terminal, RunResult result, string file)
    {
        if (result.Reader<IFileSource>()?.Files(result.AgentNames) is not { Count: > 0 } policies)
        {
            return "the run ended before a policy was saved";
        }

        foreach (RunFile policy in policies)
        {
            string path = file.Replace(LearningPlan.AgentsName, policy.Agent, StringComparison.Ordinal);
            if (OutputFile.Write(path, draft => File.WriteAllBytes(draft, policy.Content.Span)) is string reason)
            {
                return reason;
            }
        }

        terminal.Error.WriteLine(policies.Count == 1 ? $"{file}: written" : $"{file}: {policies.Count} files written");
        return null;
    }

    private static bool CanLearn(IScenarioKind kind) =>
        kind.SectionsType.GetProperties().Any(property => property.PropertyType == typeof(LearningSection));
}

/// <summary><c>policy</c>: writes the policy of a stored training.</summary>
internal sealed class PolicyCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly Argument<string> _run = StoreOption.Run();
    private readonly StoreOption _store = new(terminal, catalog);
    private readonly Option<string> _out = new TrainingOptions().Out;

    public Command Build() => new DocumentedCommand(
        "policy", "Export the policy of a stored training run",
        "policy k7f2 --out policy.onnx")
    {
        _run, _out, _store,
    }.Does(parsed => _store.Use(parsed, _run, (archive, run) => Write(archive, run, parsed.GetRequiredValue(_out))));

    private int Write(RunArchive archive, PersistedRun run, string file)
    {
        RunResult result = archive.LastResultAsync(run).GetAwaiter().GetResult() ?? throw new UsageException(
            $"Run {run.Record.Id} was interrupted before its first snapshot; resume it first.");
        if (result.Reader<IFileSource>() is null)
        {
            throw new UsageException($"Run {run.Record.Id} is not a training run and has no policy.");
        }

        OutputFile.Require(file, mayReplace: true, "--out");
        return OutputFile.Report(terminal, file, TrainedPolicies.Write(terminal, result, file), written: null);
    }
}
