using Shouldly;
using TaskSwarm.Hosting.Answers;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.Tests.Hosting;

/// <summary>The actions of a protocol in another program are stored by the numbers of its calls. A build that makes
/// further calls finds them under other numbers.</summary>
[Trait("Category", "Long")]
public sealed class ProtocolUpgradeTests : IDisposable
{
    private const string Flight = """
        taskswarm: 1
        kind: formation-flight
        name: hover
        duration: 1min
        allocation: { initiator: peers, strategy: outside, heartbeat: 5s }
        drones: { start: { pads: [[0, 0, 0], [0, 6, 0]] } }
        control: { tick: 100ms }
        mission: { legs: [{ visit: [{ at: [30, 0, 20] }] }] }
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    [Theory]
    [InlineData("older", false, RunOutcome.Completed)]
    [InlineData("older", true, RunOutcome.Completed)]
    [InlineData("today", false, RunOutcome.Interrupted)]
    [InlineData("today", true, RunOutcome.Interrupted)]
    public async Task Stored_actions_bind_a_protocol_only_in_the_build_that_stored_them(
        string build, bool forks, RunOutcome outcome)
    {
        await using RunStore store = await RunStore.OpenAsync(
            StoreAddress.Parse(Path.Combine(_folder.FullName, "runs.db")), new StoreOptions());
        var archive = new RunArchive(store, Shipped.Loader, new RunService(Serilog.Core.Logger.None));
        RecordedRun stopped = await archive.RunAsync(
            Shipped.Loader.LoadText("hover.yaml", Flight, ScenarioOverrides.None),
            RequestOf(build, new Protocol(drawsAt: 3, stopsAt: 20)));
        PersistedRun stored = await archive.FindAsync(stopped.Id!);
        RunRequest request = RequestOf("today", new Protocol(drawsAt: 4, stopsAt: int.MaxValue));

        RecordedRun? made = forks
            ? (await archive.ForkAsync(stored, SimTime.FromSeconds(15), ScenarioOverrides.None, request)).Run
            : await archive.ResumeAsync(stored, request);

        made.ShouldNotBeNull().Result.Outcome.ShouldBe(outcome);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static RunRequest RequestOf(string build, Protocol protocol) =>
        new(new RunSpec("test") { Build = build }, new HostSettings(HostKind.Sequential, 1, 1))
        {
            Outside = new ExternalQuerySettings { Rules = protocol },
        };

    /// <summary>Draws a random number in one call of each run, and fails in another.</summary>
    private sealed class Protocol(int drawsAt, int stopsAt) : IDialogueResponder
    {
        private readonly Dictionary<object, int> _calls = [];

        public bool IsCheap => true;

        public Task<Response> AnswerAsync(Question question, CancellationToken cancellation) =>
            throw new NotSupportedException();

        public void Converse(object run, ExternalAgentDialogue dialogue)
        {
            int call = _calls[run] = _calls.GetValueOrDefault(run) + 1;
            if (call == stopsAt)
            {
                throw new UnansweredException("the program has ended");
            }

            if (call == drawsAt)
            {
                dialogue.Serve("""["random"]""");
            }
        }
    }
}
