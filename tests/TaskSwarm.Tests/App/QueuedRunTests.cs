using System.Collections.Concurrent;
using Akka.Actor;
using Shouldly;
using TaskSwarm.Cluster;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>The queue with its store; the test plays client and coordinator.</summary>
public sealed class QueuedRunTests : CommandLineTest, IAsyncLifetime
{
    private const string First = "k7f2m9", Second = "m9k7f2";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);
    private static readonly ScenarioLoader Loader = Shipped.With([new DrillKind()]).Loader;

    private readonly ActorSystem _system = ActorSystem.Create("queue", "akka.loglevel = OFF");
    private BlockingCollection<ClusterMessage> _heard = [];
    private RunStore _store = null!;
    private IActorRef? _queue, _peer;

    public async Task InitializeAsync()
    {
        _store = await RunStore.OpenAsync(StoreAddress.Parse(Path.Combine(_folder, "runs.db")));
        await RestartAsync(life: 0);
        foreach (string id in (string[])[First, Second])
        {
            var run = new RunOrder(
                id, "a.yaml", "{}", new Dictionary<string, string>(), null, 0, 1, 1, 1, "", "", false);
            Ask<JobNews>(new SubmitJob(new JobChange(new(id, "run", "a"), [], new(null, run)).ToBytes()));
        }
    }

    public async Task DisposeAsync()
    {
        await _system.Terminate();
        await _store.DisposeAsync();
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_run_fails_after_five_coordinators_without_progress_and_the_next_one_starts()
    {
        // A queue that restarts on its node has only lost the store.
        await ShouldStartAsync(First, 1, 2, 2, 2, 3, 4, 5);
        await new RunArchive(_store, Loader, new RunService(Serilog.Core.Logger.None)).RunAsync(
            Loader.LoadText("a.yaml", DrillKind.Scenario, ScenarioOverrides.None),
            new RunRequest(new RunSpec("1") { Id = First }, new HostSettings(HostKind.Sequential, 1, 1)));
        await ShouldStartAsync(First, 6, 7, 8, 9, 10);
        await ShouldStartAsync(Second, 11);

        JobRow row = Ask<JobNews>(new AskJobs(First)).Rows[0];
        row.State.ShouldBe("failed");
        row.Detail.ShouldStartWith("The run lost its coordinator 5 times without progress");
    }

    [Fact]
    public async Task A_cancelled_run_that_goes_on_is_stopped_again_and_the_next_says_what_it_waits_for()
    {
        Ask<JobNews>(new CancelJob(First));
        await RestartAsync(life: 1);

        Ask<StopQueuedRun>(new RunStatus(First, ClusterProgress.None with { WaitsFor = "nodes" }))
            .RunId.ShouldBe(First);
        Ask<JobNews>(new AskJobs(Second)).Rows[0].Detail.ShouldBe($"behind run {First} (waits for nodes)");
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task The_queue_sends_the_result_of_a_run_so_that_the_command_needs_no_store()
    {
        RecordedRun made = await new RunArchive(_store, Loader, new RunService(Serilog.Core.Logger.None)).RunAsync(
            Loader.LoadText("a.yaml", DrillKind.Scenario, ScenarioOverrides.None),
            new RunRequest(new RunSpec("1") { Id = First }, new HostSettings(HostKind.Sequential, 1, 1)));

        PersistedRun sent = Ask<JobNews>(new AskResult(First, 1)).Result.ShouldNotBeNull().ToRun(Loader);

        sent.Ending.ShouldNotBeNull().Result.Digest.ShouldBe(made.Ending.Result.Digest);
        Ask<JobNews>(new AskResult(Second, 2)).Result.ShouldBeNull();
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_deleted_job_takes_its_stored_run_along_unless_a_fork_needs_it()
    {
        foreach ((string id, string? parent) in new[] { (First, null), (Second, null), ("fork", Second) })
        {
            var draft = new RunDraft
            {
                Id = id,
                Parent = parent,
                Scenario = "a",
                Kind = "drill",
                Strategy = "",
                Seed = 1,
                ScenarioHash = "",
                Version = "1",
            };
            await (await _store.CreateAsync(draft)).DisposeAsync();
        }

        Ask<JobNews>(new CancelJob(First));
        Ask<JobNews>(new CancelJob(Second));

        JobNews deleted = Ask<JobNews>(new DeleteJobs([First, Second], IsDryRun: false));

        deleted.Notes.ShouldHaveSingleItem().ShouldContain($"Run {Second} cannot be deleted: fork forks from it");
        Ask<JobNews>(new AskJobs(null)).Rows.ShouldBeEmpty();
        (await _store.ListAsync()).Runs.Select(run => run.Id).ShouldBe([Second, "fork"], ignoreOrder: true);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Deleting_by_age_keeps_open_jobs_and_the_run_of_a_cancelled_job_that_can_be_resumed()
    {
        await (await _store.CreateAsync(new RunDraft { Id = First, Scenario = "a", Kind = "drill" })).DisposeAsync();
        Ask<JobNews>(new CancelJob(First));
        var request = new DeleteJobs([First, Second], IsDryRun: false);

        Ask<JobNews>(request with { EndedBefore = DateTimeOffset.UnixEpoch.UtcTicks }).Rows.ShouldBeEmpty();
        JobNews deleted = Ask<JobNews>(request with { EndedBefore = DateTimeOffset.MaxValue.UtcTicks });

        deleted.Rows.ShouldHaveSingleItem().Job.ShouldBe(First);
        deleted.Deletion!.Refusals.Keys.ShouldBe([Second]);
        deleted.Notes.ShouldHaveSingleItem().ShouldContain($"Run {First} is kept, since it has not ended");
        (await _store.ListAsync()).Runs.ShouldHaveSingleItem().Id.ShouldBe(First);
    }

    private async Task ShouldStartAsync(string run, params long[] lives)
    {
        foreach (long life in lives)
        {
            await RestartAsync(life);
            NextOrder().RunId.ShouldBe(run);
        }
    }

    /// <summary>Answers as an idle coordinator, until it gets a run.</summary>
    private RunOrder NextOrder()
    {
        using var limit = new CancellationTokenSource(Limit);
        ClusterMessage heard = _heard.Take(limit.Token);
        while (heard is AskStatus)
        {
            _queue!.Tell(new RunStatus(null, ClusterProgress.None), _peer);
            heard = _heard.Take(limit.Token);
        }

        return heard.ShouldBeOfType<EnsureRun>().Order;
    }

    private async Task RestartAsync(long life)
    {
        await (_queue?.GracefulStop(Limit) ?? Task.CompletedTask);
        Action<ClusterMessage> hear = (_heard = []).Add;
        Action<IActorRef> silent = static _ => { };
        Action<TimeSpan> waits = static _ => { };
        _peer = _system.ActorOf(Props.Create(() => new RepeatingQueryActor(Limit, silent, hear, waits)));
        var health = new QueueHealth(TimeProvider.System);
        _queue = _system.ActorOf(Props.Create(
            () => new JobQueue(_store, health, new(), _peer, Loader, life, Serilog.Core.Logger.None)));
    }

    /// <summary>Other messages than the answer are passed over.</summary>
    private T Ask<T>(ClusterMessage message)
    {
        _queue!.Tell(message, _peer);
        using var limit = new CancellationTokenSource(Limit);
        return _heard.GetConsumingEnumerable(limit.Token).OfType<T>().First();
    }
}
