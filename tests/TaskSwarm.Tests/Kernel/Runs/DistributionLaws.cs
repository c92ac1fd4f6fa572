using FsCheck;
using FsCheck.Fluent;
using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Runs;

public sealed class DistributionLaws
{
    public static TheoryData<string> Shipped() => [.. TestExtent.Of(PublicFiles.OneOfEachKind, PublicFiles.Scenarios)];

    [Law(20)]
    [Trait("Category", "Long")]
    public Property A_run_divided_among_processes_is_the_run_of_one() => Prop.ForAll(
        RandomWorkshops.Any().ToArbitrary(),
        Gen.Choose(1, 5).ToArbitrary(),
        Gen.Choose(0, 60).ToArbitrary(),
        (shop, processes, every) =>
        {
            Simulation simulation = shop.Build();
            SnapshotLaws.ShouldBeSame(
                Distributed.Run(simulation, processes, 7, every), SequentialHost.Run(simulation));
        });

    [Fact]
    public void A_process_has_only_the_agents_and_cells_of_its_regions()
    {
        var created = new List<int>();
        Simulation simulation = ShippedRuns.Load("scenarios/formation-flight/v-formation.yaml");
        simulation = simulation with
        {
            Agents =
            [
                .. simulation.Agents.Take(6).Select((agent, number) => agent with
                {
                    Body = null,
                    Create = () =>
                    {
                        created.Add(number);
                        return agent.Create();
                    },
                }),
            ],
            Faults = [],
        };

        var share = RunCore.ShareOf(simulation, regions: 3, here: [1], state: null);

        created.ShouldBe([2, 3]);
        share.Agents.Cells.Span.ToArray().OfType<AgentCell>().Select(cell => cell.Id.Index).ShouldBe([2, 3]);
        share.Cells.Select(cell => cell.Name).ShouldBe(simulation.Agents.Select(agent => agent.Name));
    }

    /// <summary>The run is restored from its captured state seven times.</summary>
    [SkippableTheory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Shipped))]
    public void A_shipped_scenario_divided_among_processes_that_come_and_go_is_the_run_of_one(string scenario)
    {
        RunResult whole = ShippedRuns.Of(scenario);
        int every = (int)Math.Max(1, whole.Windows / 7);
        SnapshotLaws.ShouldBeSame(Distributed.Run(ShippedRuns.Load(scenario), 3, 6, every), whole);
    }
}

/// <summary>Distributes the regions of a run over several run cores that exchange only bytes, as processes
/// would.</summary>
internal sealed class Distributed
{
    private const int PieceBytes = 4096;

    private readonly Simulation _simulation;
    private readonly int _regions;
    private RunCore[] _runs = [];

    private Distributed(Simulation simulation, int regions) => (_simulation, _regions) = (simulation, regions);

    /// <summary>Runs a simulation.</summary>
    /// <param name="simulation">The simulation.</param>
    /// <param name="processes">Initial number of processes.</param>
    /// <param name="regions">Number of regions.</param>
    /// <param name="every">Windows between restores from bytes, each with another number of processes; 0: none.</param>
    public static RunResult Run(Simulation simulation, int processes, int regions, int every)
    {
        var run = new Distributed(simulation, regions);
        run.Start(processes, new RunCore(simulation, regions) { Recorder = new Snapshots.Chain() });
        return run.ToItsEnd(every);
    }

    private RunResult ToItsEnd(int every)
    {
        while (_runs[0].TryOpenWindow(out Window window))
        {
            foreach (RunCore other in _runs[1..])
            {
                other.TryOpenWindow(out Window same).ShouldBe(true);
                same.ShouldBe(window);
            }

            bool rebuild = every > 0 && window.Number % every == 0;
            Step(window, rebuild);
            if (rebuild && _runs[0].CanCapture)
            {
                byte[] state = Snapshots.Capture(_runs[0]);
                RunCore whole = _runs[0].Gather();
                Snapshots.Capture(whole).AsSpan().SequenceEqual(state).ShouldBe(true);
                Start((_runs.Length % 4) + 1, whole);
            }
        }

        for (int i = 1; i < _runs.Length; i++)
        {
            _runs[i].TryOpenWindow(out _).ShouldBe(false);
            var end = new StateWriter();
            _runs[i].WriteEnd(end);
            _runs[0].AcceptEnd(new StateReader(end.ToArray()));
        }

        return _runs[0].Finish(interrupted: false);
    }

    private void Start(int processes, RunCore whole)
    {
        int[][] shares =
        [
            .. Enumerable.Range(0, processes).Select(
                i => Enumerable.Range(0, whole.Regions.Count).Where(r => r % processes == i).ToArray()),
        ];
        _runs = [whole, .. shares.Skip(1).Select(here => ShareOf(whole, here))];
        for (int i = 0; i < processes; i++)
        {
            _runs[i].Distribute(shares[i], commitsEvents: i == 0, NoExchange.Instance);
        }
    }

    private RunCore ShareOf(RunCore whole, int[] here)
    {
        if (whole.Window.Number == 0)
        {
            return RunCore.ShareOf(_simulation, _regions, here, null);
        }

        var state = new StateWriter { PieceBytes = PieceBytes };
        whole.CaptureShare(here, state);
        var reader = StateReader.Of(state.Content);
        var share = RunCore.ShareOf(_simulation, _regions, here, reader);
        reader.AtEnd.ShouldBe(true);
        return share;
    }

    private void Step(Window window, bool withState)
    {
        foreach (RunCore run in _runs)
        {
            foreach (RegionCore region in run.Regions.Where(r => !r.IsRemote))
            {
                SequentialHost.Turn(region, window);
            }
        }

        foreach (RunCore from in _runs)
        {
            foreach (RegionCore region in from.Regions.Where(r => !r.IsRemote))
            {
                foreach (RunCore to in _runs.Where(r => r != from))
                {
                    bool whole = to == _runs[0];
                    int[] there = [.. to.Regions.Where(r => !r.IsRemote).Select(r => r.Number)];
                    var report = new StateWriter { PieceBytes = PieceBytes };
                    region.WriteReport(report, there, whole, whole && withState);
                    var reader = StateReader.Of(report.Content);
                    to.Accept(reader);
                    reader.AtEnd.ShouldBe(true);
                }
            }
        }

        foreach (RunCore run in _runs)
        {
            run.CommitWindow();
        }
    }

    private sealed class NoExchange : IWindowExchange
    {
        public static readonly NoExchange Instance = new();

        public void Close(RegionCore region)
        {
        }

        public void Send(RunCore run, Action arrived)
        {
        }

        public ExchangeVerdict Accept(RunCore run) => ExchangeVerdict.Continue;

        public void SendEnd(RunCore run, Action arrived)
        {
        }

        public void AcceptEnd(RunCore run)
        {
        }
    }
}
