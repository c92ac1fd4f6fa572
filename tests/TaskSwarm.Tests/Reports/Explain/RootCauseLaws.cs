using Shouldly;
using TaskSwarm.Tests.Kinds.Logistics;
using Xunit;

namespace TaskSwarm.Tests.Reports.Explain;

/// <summary>A job would be five minutes early, but one of its machines is away for longer than that, when the job needs
/// it. So the cause of the delay is known beforehand.</summary>
public sealed class RootCauseLaws : DispatcherTest
{
    /// <summary>Most of its delay is a wait before the maintenance, since the work does not fit in.</summary>
    private const int ShortMaintenance = 67;

    public static TheoryData<int> Seeds =>
        [.. LawSeeds.From(1, TestExtent.Of(12, 100)).Union([ShortMaintenance])];

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Seeds))]
    public void The_only_disruption_of_a_job_is_named_as_the_cause_of_its_delay(int seed)
    {
        var random = new Random(seed);
        int[] minutes = [.. Enumerable.Range(0, random.Next(1, 6)).Select(_ => random.Next(10, 90))];
        int step = random.Next(minutes.Length);
        int needed = minutes[..step].Sum();
        int from = random.Next(needed + minutes[step] - 1) + 1;
        int length = Math.Max(0, needed - from) + random.Next(10, 180);
        bool isCrash = seed % 2 == 0;
        string disruption = isCrash
            ? $"faults: [{{ at: {from}min, crash: m{step}, repair: {length}min }}]"
            : $"maintenance: [{{ on: m{step}, at: {from}min, takes: {length}min }}]";
        string operations = string.Join(", ", minutes.Select((takes, m) => $"{{ on: m{m}, takes: {takes}min }}"));
        string shop = $$"""
            taskswarm: 1
            kind: manufacturing
            name: shop
            duration: 2d
            machines: [{{string.Join(", ", minutes.Select((_, m) => $"{{ name: m{m} }}"))}}]
            jobs: [{ name: job, due: {{minutes.Sum() + 5}}min, operations: [{{operations}}] }]
            {{disruption}}
            """;
        Do("run", Save("shop.yaml", shop), "--host", "sequential");

        Do("explain", "last", "job");

        string cause = isCrash ? "(crashed|was down)" : "was in maintenance";
        _out.ToString().ShouldMatch($"late, because m{step} {cause}", shop);
    }
}
