using System.Globalization;
using Shouldly;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.AllKinds;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>The run of a day with a depot <c>hub</c> at the origin. It must pass its audit.</summary>
internal sealed class StopDay
{
    private static readonly TimeSpan Planning = TimeSpan.FromMinutes(10);

    private readonly string _text;

    public StopDay(string sections, string duration = "20h")
    {
        _text = TextOf(sections, duration);
        (Result, Events) = SomeTown.Watch(_text);
        Result.Violations.ShouldBeEmpty();
        Result.Audit!.Findings.ShouldBeEmpty();
    }

    public RunResult Result { get; }

    public SomeTown.EventKeeper Events { get; }

    public static string TextOf(string sections, string duration = "20h") =>
        $"taskswarm: 1\nkind: logistics\nname: day\nduration: {duration}\ndepots: {{ hub: [0km, 0km] }}\n{sections}";

    public double Metric(string name) => Result.Metrics.Find(name).ShouldNotBeNull(name);

    /// <summary>The rows of its route sheet.</summary>
    public DrivenRoutes Routes() => DayDriver.Run(
        Shipped.Loader.LoadText("day.yaml", _text, ScenarioOverrides.None).Simulation!, keepsReaders: false).Routes;

    /// <summary>The service level that an order has missed, as explanations have it.</summary>
    public MissedLevel MissOf(int order)
    {
        var account = new RunAccount(TextRuns.Load(_text));
        foreach (EventRecord record in Events.Records)
        {
            account.OnEvent(record);
        }

        return account.Lives[order].Missed.ShouldNotBeNull();
    }

    /// <summary>The times of day of some events, rounded to the minute.</summary>
    public string TimesOf<T>()
        where T : DomainEvent => string.Join(
        ' ',
        from record in Events.Records
        where record.Event is T
        let time = TimeSpan.FromMinutes(Math.Round(record.Time.Seconds / 60)) - Planning
        select time.ToString(@"hh\:mm", CultureInfo.InvariantCulture));
}
