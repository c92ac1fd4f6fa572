using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Tests.Reports.Explain.Law;
using Xunit;

namespace TaskSwarm.Tests.AllKinds;

/// <summary>An initiator gives a task to another agent only after an event that says why.</summary>
[Trait("Category", "Long")]
public sealed class TransferLaws
{
    [Fact]
    public void Each_move_in_a_random_run_with_faults_has_its_cause()
    {
        int transfers = 0;
        foreach (int seed in LawCases.Seeds(1, 64))
        {
            var scenario = new FaultyScenario(seed);
            Simulation simulation =
                Shipped.Loader.LoadText("faulty.yaml", scenario.Text, new() { Set = scenario.Settings }).Simulation!;
            var moves = new Moves();

            SequentialHost.Run(simulation with { CreateReaders = () => [moves] });

            moves.WithoutCause.ShouldBeEmpty($"seed {seed}");
            transfers += moves.Transfers;
        }

        transfers.ShouldBeGreaterThan(0);
    }

    private sealed class Moves : IRunReader
    {
        private readonly Dictionary<(AgentId Initiator, TaskId Task), AgentId> _holders = [];

        public List<EventRecord> WithoutCause { get; } = [];

        public int Transfers { get; private set; }

        public void OnEvent(in EventRecord record)
        {
            switch (record.Event)
            {
                case TaskAwarded award:
                    if (_holders.GetValueOrDefault((record.Agent, award.Task), award.Winner) != award.Winner)
                    {
                        WithoutCause.Add(record);
                    }

                    _holders[(record.Agent, award.Task)] = award.Winner;
                    break;
                case TaskTransferred move:
                    Transfers++;
                    _holders.Remove((record.Agent, move.Task));
                    break;
                case TaskReannounced again:
                    _holders.Remove((record.Agent, again.Task));
                    break;
            }
        }
    }
}
