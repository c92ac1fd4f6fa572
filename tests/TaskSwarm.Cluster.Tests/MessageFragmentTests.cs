using Akka.Actor;
using FsCheck;
using FsCheck.Fluent;
using Shouldly;
using TaskSwarm.Cluster.Commands;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Cluster.Runs;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

public sealed class MessageFragmentTests
{
    private static readonly RunOrder Order = new(
        "k7f2m9", "vee.yaml", "{}", new SortedDictionary<string, string>(StringComparer.Ordinal) { ["a"] = "text" },
        "sqlite:/tmp/x.db", 1, 3, 2, 12, "0.1.0", "taskswarm run vee.yaml", true, "gpu", true)
    {
        Fork = new ForkOrder("p3k9aa", 5, ["network.loss=1%"]),
    };

    public static TheoryData<string> Kinds => [.. Messages().Select(m => m.GetType().Name)];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_message_is_read_as_what_was_written(string kind)
    {
        ClusterMessage message = Messages().Single(m => m.GetType().Name == kind);

        ClusterMessage.Read(message.ToBytes()).ToBytes().ShouldBe(message.ToBytes());
        ClusterMessage.Read(message.ToBytes()).ShouldBeOfType(message.GetType());
    }

    [Fact]
    public void An_object_that_is_no_message_is_not_read()
    {
        var writer = new StateWriter();
        RecordTypes.Write(writer, new AgentSpawned(default, "child"));

        Should.Throw<InvalidOperationException>(() => ClusterMessage.Read(writer.ToArray()));
    }

    [Fact]
    public void Every_kind_of_message_is_tried() =>
        Messages().Select(m => m.GetType()).ShouldBe(
            typeof(ClusterMessage).Assembly.GetTypes()
                .Where(t => !t.IsAbstract && t.IsSubclassOf(typeof(ClusterMessage))),
            ignoreOrder: true);

    [Property]
    [Trait("Category", "Long")]
    public Property A_message_is_whole_exactly_when_all_of_its_pieces_have_come() => Prop.ForAll(
        Gen.Choose(1, 900_000).ToArbitrary(), Gen.Choose(0, int.MaxValue).ToArbitrary(),
        (size, seed) =>
        {
            var random = new System.Random(seed);
            byte[] bytes = new byte[size];
            random.NextBytes(bytes);
            var sent = new Inbox();
            MessageFragment.Send(sent, new WindowReports(1, 2, 3, bytes), null);
            MessageFragment[] pieces = [.. sent.Fragments];
            random.Shuffle(pieces);
            var mail = new FragmentAssembler();
            for (int i = 0; i < pieces.Length - 1; i++)
            {
                mail.Add(pieces[i]).ShouldBeNull();
                mail.Add(pieces[random.Next(i + 1)]).ShouldBeNull();
            }

            mail.Add(pieces[^1]).ShouldBeOfType<WindowReports>().Reports.Span.SequenceEqual(bytes).ShouldBeTrue();
            pieces.ShouldAllBe(p => p.Bytes.Length <= MessageFragment.MaxBytes);
        });

    [Fact]
    public void A_large_message_crosses_once_in_few_fragments_at_a_time_however_often_it_is_repeated()
    {
        var large = new SubmitJob(new byte[20 * MessageFragment.MaxBytes]);
        (Inbox sender, Inbox receiver) = (new(), new());
        (MessageReceiver sending, MessageReceiver receiving) = (new(), new());
        var taken = new List<ClusterMessage?>();
        var rounds = new List<int>();

        for (int round = 0; round < 10; round++)
        {
            MessageFragment.Send(receiver, large, sender);
            rounds.Add(receiver.Fragments.Count(fragment => fragment.Count > 1));
            taken.AddRange(receiver.Empty().Select(fragment => receiving.Take(fragment, sender, receiver)));
            Array.ForEach(sender.Empty(), fragment => sending.Take(fragment, receiver, sender).ShouldBeNull());
        }

        // The message's type and length make a 21st fragment.
        rounds.ShouldBe([0, 4, 4, 4, 4, 4, 1, 0, 0, 0]);
        taken.OfType<SubmitJob>().Distinct().ShouldHaveSingleItem().Change.Length.ShouldBe(large.Change.Length);
    }

    [Fact]
    public async Task Nothing_but_fragments_is_read_off_the_wire()
    {
        var system = ActorSystem.Create("mail");
        try
        {
            var serializer = new FragmentSerializer((ExtendedActorSystem)system);
            byte[] bytes = serializer.ToBinary(new MessageFragment(7, 1, 3, new byte[] { 1, 2, 3 }));

            var read = (MessageFragment)serializer.FromBinary(bytes, FragmentSerializer.FragmentManifest);
            (read.Id, read.Index, read.Count).ShouldBe((7, 1, 3));
            read.Bytes.ToArray().ShouldBe([1, 2, 3]);
            Should.Throw<ArgumentException>(() => serializer.FromBinary(bytes, "System.Diagnostics.Process"));
            Should.Throw<ArgumentException>(() => serializer.ToBinary("text"));
            bytes[8] = 9;
            Should.Throw<ArgumentException>(() => serializer.FromBinary(bytes, FragmentSerializer.FragmentManifest));
        }
        finally
        {
            await system.Terminate();
        }
    }

    private static ClusterMessage[] Messages() =>
    [
        new AskRun("k7f2m9"), new RunUnknown("k7f2m9"), new EnsureRun(Order), new EndReceived("k7f2m9", 7),
        new RunStatus("k7f2m9", ClusterProgress.None with { Nodes = ["a carries 2 regions"], WaitsFor = "b" }),
        new RunEnded("k7f2m9", new byte[] { 1, 2 }, new ClusterCost(3, 2, 7, 900, 0.005)),
        new RunFailed("k7f2m9", "why", RunFailureKind.Resumable), new StopRun("k7f2m9"), new StopQueuedRun("k7f2m9"),
        new TakePart(9, Order, 1, [new NodeRegions("a", [0, 1]), new NodeRegions("b", [2])], 3, true),
        new PartTaken(9, 1, "no"), new DropPart(9), new WindowReports(9, 1, 5, new byte[] { 6 }),
        new ReportsMissing(9, 1, 5), new PartLost(9, "a"), new LeaveCluster(), new AskStatus(), new Depart("a"),
        new AskReady("a"), new NodeReady("b"), new LinkOffer(9, 0, 4711), new AskNode(),
        new SeedReport("a:1", ["a:1", "b:2"], true),
        new SubmitJob(new byte[] { 1 }), new CancelJob("k7"), new AskJobs("k7", 3, true),
        new RetryJob("k7", 1, 90), new SubmitRun(Order with { Submission = Submission.Now() }),
        new JobNews(
            "sqlite:/a.db", [new JobRow("k7", "sweep", "vee", Trials: 4) { SecondsLeft = 3 }], new byte[] { 2 },
            [new TrialUnderWay("k7", 1, "own", 2, "a:1", 0.5, 1)], ["lost"]),
        new JobInput("k7", [new TrialScenario("vee.yaml", "{}", new Dictionary<string, string>())], "drill", "0.1.0"),
        new MakeTrial(7, "k7", new PlannedTrial(1, "own", new() { Set = ["a=1"], Seed = "5" }, true, true), 90, 1024),
        new TrialEnded(7, null, new TrialTrouble("out of memory", "; get more", 1024)), new AskTrials(),
        new KeepTrials([7, 8], ["k7"]), new TrialsKept("a", 1, 2, 1024, ["k7"], [new HeldTrial(7, "k7", 1, 0.5)], [8]),
        new DeleteJobs(["k7"], true), new DropInput(),
        new AskResult("k7", 1), new AskStore(), StoreStatus.Down("sqlite:/a.db", "locked"),
        new ProbeStore("db"), new StoreReached("db"), new PartWarning(9, "slow"), new StandBy(Order),
        new StandbyOffer("a:1"),
        new MessageOffer(5, 2), new AskFragment(5, 1), new AskMembers(), new CommandLeaves(),
        new MemberList("a", [new KnownMember("a", new ClusterMember("a:1", "node", "up"), true, "0.1.0")], "a", null),
        new NodeReport(
            "a", new NodeStatus(new ClusterMember("a", "node", "up"), "carrying") { Regions = [2] }, 1, [0.5]),
    ];

    private sealed class Inbox : MinimalActorRef
    {
        public List<MessageFragment> Fragments { get; } = [];

        public override ActorPath Path { get; } = new RootActorPath(Address.AllSystems) / $"{Guid.NewGuid():N}";

        public override IActorRefProvider Provider => throw new NotSupportedException();

        public MessageFragment[] Empty()
        {
            MessageFragment[] all = [.. Fragments];
            Fragments.Clear();
            return all;
        }

        protected override void TellInternal(object message, IActorRef sender) =>
            Fragments.Add((MessageFragment)message);
    }
}
