using Shouldly;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Regret;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.Hosting;
using Xunit;
using static System.FormattableString;
using ScenarioLimits = TaskSwarm.Regret.ScenarioLimits;

namespace TaskSwarm.Tests.AllKinds.Failover;

/// <summary>Random scenarios of each kind with a leader lose messages and agents, and are parted at random.</summary>
public sealed class ElectionLaws
{
    public static TheoryData<string> Kinds => [.. RegretKind.WithLeader.Select(kind => kind.Name)];

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Kinds))]
    public void No_term_has_two_leaders_and_the_sides_make_one_history_in_any_regions(string name)
    {
        RegretKind kind = RegretKind.All.Single(kind => kind.Name == name);
        double elections = 0;
        foreach (int seed in LawCases.Seeds(1, 4))
        {
            string text = kind.Draw(seed, ScenarioLimits.Faults).Text;
            string[] trouble = [.. TroubleFor(SequentialHost.Run(Load(text, [])), new Random(seed))];
            string where = Invariant($"seed {seed} with {string.Join(' ', trouble.Select(set => $"--set '{set}'"))}");
            Simulation troubled = Load(text, trouble);

            RunResult run = TermLog.Of(troubled, where).Result;

            run.Audit!.Findings.ShouldBeEmpty(where);
            SequentialHost.Run(new RunCore(troubled, regions: 3)).Digest.ShouldBe(run.Digest, where);
            elections += run.Metrics.Values["failures.elections"];
        }

        elections.ShouldBeGreaterThan(0);
    }

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Kinds))]
    public void Each_task_of_a_parted_run_is_explained_with_the_end_that_the_ledger_has(string name)
    {
        RegretKind kind = RegretKind.All.Single(kind => kind.Name == name);
        foreach (int seed in LawCases.Seeds(1, 2))
        {
            string text = kind.Draw(seed, ScenarioLimits.Faults).Text;
            Simulation troubled = Load(text, [.. TroubleFor(SequentialHost.Run(Load(text, [])), new Random(seed))]);
            var history = LiveHistory.Of(troubled);
            HashSet<TaskId> dropped = DroppedIn(history);

            foreach (TaskRecord task in history.Result.Ledger.Tasks.DistinctBy(t => t.Name).Take(10)
                .Where(task => task.AnnouncedAt < SimTime.Never))
            {
                ExplanationOutcome outcome = Explainer.Task(history, task.Name).Conclusion.Outcome;
                bool isDone = task.State == TaskState.Done && !dropped.Contains(task.Id);
                (outcome is ExplanationOutcome.Done or ExplanationOutcome.Late)
                    .ShouldBe(isDone, Invariant($"seed {seed}: {task.Name} is {outcome}"));
            }
        }
    }

    /// <summary>The ledger has a slot as done if its drone gave it back because the formation shrank. No view may.
    /// </summary>
    private static HashSet<TaskId> DroppedIn(LiveHistory history)
    {
        KindAccount kind = history.Facts.Simulation.CreateAccount();
        HashSet<TaskId> dropped = [];
        foreach (EventRecord record in history.Windows(SimTime.Zero, SimTime.Never).SelectMany(window => window.Events))
        {
            kind.OnEvent(record);
            if (record.Event is TaskCompleted done && kind.WhyDropped(done.Task) is not null)
            {
                dropped.Add(done.Task);
            }
        }

        return dropped;
    }

    private static IEnumerable<string> TroubleFor(RunResult calm, Random random)
    {
        long span = (long)calm.Ledger.Tasks.Where(task => task.State == TaskState.Done).Max(t => t.EndedAt.Seconds) + 2;
        string[] agents = [.. calm.Simulation.Agents.Where(agent => !agent.IsEnvironment).Select(agent => agent.Name)];
        string leader = calm.Simulation.Agents.First(agent => agent.IsLeader).Name;
        string At() => Invariant($"at: {random.NextInt64(span * 700)}ms");
        string For(string field) => random.Next(3) == 0 ? "" : Invariant($", {field}: {1 + random.NextInt64(span)}s");
        string Crash(string agent) => $"faults[]={{ {At()}, crash: {agent}{For("repair") switch
        {
            "" => ", permanent: true",
            var repair => repair,
        }} }}";

        yield return Invariant($"duration={3 * span}s");
        yield return Invariant($"network.loss={random.Next(3) * 15}%");
        for (int cuts = 1 + random.Next(2); cuts > 0; cuts--)
        {
            random.Shuffle(agents);
            string side = string.Join(", ", agents.Take(random.Next(1, agents.Length)));
            yield return $"faults[]={{ {At()}, cut: {{ between: [{side}] }}{For("for")} }}";
        }

        foreach (string agent in new[] { leader, agents[0] }.Where(_ => random.Next(2) == 0))
        {
            yield return Crash(agent);
        }
    }

    private static Simulation Load(string text, string[] set)
    {
        ScenarioResult loaded = Shipped.Loader.LoadText("some.yaml", text, new ScenarioOverrides { Set = set });
        return loaded.Simulation.ShouldNotBeNull(string.Join("; ", loaded.Problems));
    }
}
