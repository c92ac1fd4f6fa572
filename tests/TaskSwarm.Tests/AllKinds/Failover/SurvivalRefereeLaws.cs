using System.Text;
using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Regret;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.AllKinds.Failover;

/// <summary>Small random scenarios whose limits are so tight that the loss of a worker often costs tasks.</summary>
public sealed class SurvivalRefereeLaws
{
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("crew", 15)]
    [InlineData("fleet", 20)]
    [InlineData("flight", 4)]
    public void No_run_does_more_than_the_bound(string sort, int scenarios) =>
        Check(sort, [.. LawCases.Seeds(1, scenarios)]);

    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    [InlineData("crew", 100)]
    [InlineData("fleet", 200)]
    [InlineData("flight", 20)]
    public void No_run_of_many_does_more_than_the_bound(string sort, int scenarios) =>
        Check(sort, [.. LawSeeds.From(1, scenarios)]);

    private static void Check(string sort, int[] seeds)
    {
        int reached = 0;
        foreach (int seed in seeds)
        {
            var random = new RandomStream((ulong)seed, sort, "referee");
            string text = sort switch
            {
                "crew" => Crew(random),
                "fleet" => Fleet(random),
                _ => Flight(random),
            };
            RunResult calm = SequentialHost.Run(TextRuns.Load(text));
            double last = calm.Ledger.Tasks.Where(task => task.EndedAt < SimTime.Never)
                .Select(task => task.EndedAt.Seconds).DefaultIfEmpty(0).Max();
            long millis = (long)(random.NextDouble() * Math.Min(last, calm.SimulatedTime.Seconds) * 500);
            var lost = new AgentId(1 + random.NextInt(2));
            text += Invariant($"faults: [{{ at: {millis}ms, crash: {calm.AgentNames[lost.Index]}, permanent: true }}]");

            int bound = SurvivalReferee.MostDone(calm, lost, SimTime.Zero + SimDuration.FromMillis(millis));
            int done = SurvivalReferee.DoneIn(SequentialHost.Run(TextRuns.Load(text)));

            // The referee counts no further than the calm run has come.
            if (bound < SurvivalReferee.DoneIn(calm))
            {
                done.ShouldBeLessThanOrEqualTo(bound, text);
                reached += done == bound ? 1 : 0;
            }
        }

        reached.ShouldBeGreaterThanOrEqualTo(seeds.Length / 5, "The law says little unless runs reach the bound.");
    }

    private static int Between(RandomStream random, int least, int greatest) =>
        least + random.NextInt(greatest - least + 1);

    private static string Maybe(RandomStream random, FormattableString field) =>
        random.NextInt(3) == 0 ? ", " + Invariant(field) : "";

    private static string Crew(RandomStream random)
    {
        var text = new StringBuilder("taskswarm: 1\nkind: assignment\nname: tight\nduration: 10min\nagents:\n");
        foreach ((string name, string skills) in new[] { ("a", "lift"), ("b", "weld"), ("c", "lift, paint") })
        {
            text.Append(Invariant($"  - {{ name: {name}, skills: [{skills}]"))
                .Append(Maybe(random, $"maxTasks: {Between(random, 2, 4)}"))
                .Append(Maybe(random, $"budget: {Between(random, 5, 12)}")).Append(" }\n");
        }

        text.Append("tasks:\n");
        string[] needs = ["", "", "", ", skills: [lift]", ", skills: [weld]", ", team: true, skills: [lift, weld]"];
        for (int task = 0; task < 8; task++)
        {
            text.Append(Invariant($"  - {{ name: t{task}, duration: {Between(random, 20, 90)}s"))
                .Append(Invariant($", need: {Between(random, 1, 4)}{needs[random.NextInt(needs.Length)]}"))
                .Append(Maybe(random, $"deadline: {Between(random, 120, 250)}s"))
                .Append(Maybe(random, $"latestStart: {Between(random, 30, 110)}s"))
                .Append(task > 0 ? Maybe(random, $"after: [t{random.NextInt(task)}]") : "").Append(" }\n");
        }

        return text.ToString();
    }

    private static string Fleet(RandomStream random)
    {
        string Place() => Invariant($"at: [{Between(random, -4000, 4000)}m, {Between(random, -4000, 4000)}m]");
        var text = new StringBuilder(Invariant($$"""
            taskswarm: 1
            kind: logistics
            name: tight
            duration: 2h
            planning: 1min
            lateService: {{(random.NextInt(2) == 0 ? "true" : "false")}}
            allocation: { {{(random.NextInt(4) == 0 ? "initiator: peers" : "")}} }
            depots: { hub: [0m, 0m] }
            vehicles:
              - { name: van, count: 2, depot: hub, speed: 36km/h, detour: 1.3, capacity: { kg: 100 },
                  shift: [0min, {{Between(random, 50, 80)}}min], turnaround: 5min }
            requests:

            """));
        for (int order = 0; order < 5; order++)
        {
            int opens = Between(random, 5, 30);
            text.Append(Invariant($"  - {{ name: o{order}, load: {{ kg: {Between(random, 20, 60)} }}"))
                .Append(Maybe(random, $"release: {Between(random, 1, opens)}min"))
                .Append(Maybe(random, $"pickup: {{ {Place()}, service: 2min }}"))
                .Append(Invariant($", delivery: {{ {Place()}, service: 4min"))
                .Append(Maybe(random, $"window: [{opens}min, {opens + 20}min]")).Append(" } }\n");
        }

        return text.ToString();
    }

    private static string Flight(RandomStream random) => Invariant($$"""
        taskswarm: 1
        kind: formation-flight
        name: tight
        duration: 5min
        drones: { count: {{Between(random, 3, 5)}} }
        formations: { line: { shape: line, spacing: 8m }, vee: { shape: vee, spacing: 8m } }
        mission:
          at: [0, 0, 10]
          legs: [{ formation: line }, { formation: vee }, { land: home }]

        """);
}
