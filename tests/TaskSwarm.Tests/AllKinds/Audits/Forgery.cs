using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Tests.AllKinds.Audits;

/// <summary>Shows the audits of a scenario an outcome that is wrong.</summary>
internal static class Forgery
{
    /// <summary>The findings if the agents follow another scenario than the one that was written.</summary>
    public static string[] OfScenario(string written, string followed) => Findings(written, followed, e => e);

    /// <summary>The findings if the events of a type are replaced, or left out for null.</summary>
    public static string[] OfEvents<T>(string written, Func<T, DomainEvent?> forge)
        where T : DomainEvent => Findings(written, written, e => e is T chosen ? forge(chosen) : e);

    /// <summary>The findings if a metric has another value.</summary>
    public static string[] OfMetric(string written, string metric, double value)
    {
        RunResult result = TextRuns.Run(written);
        result.Metrics.Set(metric, value);
        return Texts(result);
    }

    private static string[] Findings(string written, string followed, Func<DomainEvent, DomainEvent?> forge)
    {
        IReadOnlyList<RunAudit> audits = TextRuns.Load(written).CreateAudits();
        RunResult result = SequentialHost.Run(TextRuns.Load(followed) with
        {
            CreateMonitors = () => [.. audits.Select(audit => new Forger(audit, forge))],
            CreateAudits = () => [],
        });
        return Texts(result with { Readers = [.. result.Readers, .. audits] });
    }

    private static string[] Texts(RunResult result) =>
        [.. AuditReport.Of(result)!.Findings.Select(f => $"{f.Rule}: {f.Subject} {f.Text}")];

    private sealed class Forger(RunAudit audit, Func<DomainEvent, DomainEvent?> forge) : IRunReader
    {
        public void OnEvent(in EventRecord record)
        {
            if (forge(record.Event) is { } forged)
            {
                audit.OnEvent(record with { Event = forged });
            }
        }

        public void OnWindow(in Window window, WorldView world) => audit.OnWindow(window, world);
    }
}
