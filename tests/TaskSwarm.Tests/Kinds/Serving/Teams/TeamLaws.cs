using System.Globalization;
using Shouldly;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Serving.Teams;
using TaskSwarm.Tests.AllKinds;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Serving.Teams;

/// <summary>A model knows only the tasks that it has learnt from, and its own awards.</summary>
public sealed class TeamLaws : TeamTest
{
    private const int Models = 4;
    private const int Tasks = 60;

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("checked: true")]
    [InlineData("checked: true, budget: 0.6")]
    [InlineData("checked: false, budget: 0.5")]
    [InlineData("checker: { falseAccept: 20%, falseReject: 20% }, budget: 0.7, waitPrice: 1")]
    public void Permuting_the_outcomes_that_no_model_has_seen_changes_no_bid(string options)
    {
        for (int seed = 1; seed <= 5; seed++)
        {
            var random = new Random(seed);
            string[] outcomes =
            [
                .. Enumerable.Range(0, Models * Tasks).Select(pair => Invariant(
                    $"{random.Next(2)},{(1 + (pair % Models)) * random.NextDouble() / 2:F3},{1 + random.Next(9)}")),
            ];
            (RunResult run, Notebook notes) = RunOn(outcomes, options, seed);
            int[] counted = [.. run.Ledger.Tasks.Select(task => RowOf(task.Name))];
            int[] unseen =
            [
                .. counted.SelectMany(row => Enumerable.Range(row * Models, Models))
                    .Except(notes.Awards.Select(a => (RowOf(run.Ledger.Find(a.Task)!.Name) * Models) + a.Model)),
            ];
            string[] shuffled = [.. unseen.Select(pair => outcomes[pair])];
            random.Shuffle(shuffled);
            foreach ((int pair, string outcome) in unseen.Zip(shuffled))
            {
                outcomes[pair] = outcome;
            }

            (RunResult twin, Notebook twinNotes) = RunOn(outcomes, options, seed);

            twinNotes.Bids.ShouldBe(notes.Bids);
            twin.Digest.ShouldBe(run.Digest);
            notes.Bids.Count.ShouldBeGreaterThan(unseen.Length);
            const string Hindsight = "outcomes.hindsight.cost.per.task.usd";
            twin.Metrics.Find(Hindsight).ShouldNotBe(run.Metrics.Find(Hindsight));
        }
    }

    private static string TaskOf(int task) => Invariant($"t{task},{task % 3},do a{task % 4} and b{task % 5}");

    private static int RowOf(string task) => int.Parse(task[1..], CultureInfo.InvariantCulture);

    private (RunResult Run, Notebook Notes) RunOn(string[] outcomes, string options, int seed)
    {
        const string Titles = "task,topic,prompt,model,correct,usd,seconds";
        string table = Write("outcomes.csv", Table(Titles, outcomes.Length, line =>
            $"{TaskOf((line - 1) / Models)},m{(line - 1) % Models},{outcomes[line - 1]}"));
        Simulation simulation = TextRuns.Load($$"""
            { taskswarm: 1, kind: serving, name: law, seed: {{seed}}, duration: 1d,
              outcomes: { table: '{{table}}', learnFrom: 20, {{options}} } }
            """);
        var notes = new Notebook();
        return (SequentialHost.Run(simulation with { CreateReaders = () => [.. simulation.CreateReaders(), notes] }),
            notes);
    }

    private sealed class Notebook : IMessageReader
    {
        public List<(int Model, TaskId Task)> Awards { get; } = [];

        public List<(long At, int Model, double Cost)> Bids { get; } = [];

        public void OnEvent(in EventRecord record)
        {
            if (record.Event is ModelPaid paid)
            {
                Awards.Add((record.Agent.Index, paid.Task));
            }
        }

        public void OnMessage(in MessageRecord record)
        {
            if (record is { IsSent: true, Message: Propose bid })
            {
                Bids.Add((record.Time.Micros, record.Agent.Index, bid.Cost));
            }
        }
    }
}
