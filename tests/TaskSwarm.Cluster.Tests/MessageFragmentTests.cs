using Akka.Actor;
using FsCheck;
using FsCheck.Fluent;
using Shouldly;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Messages;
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
        new AskRun("k7f2m9"), new RunUnknown("k7f2m9"), new EnsureRun(Order),
        new RunStatus("k7f2m9", ClusterProgress.None with { Nodes = ["a carries 2 regions"], WaitsFor = "b" }),
        new RunEnded("k7f2m9", new byte[] { 1, 2 }, new ClusterCost(3, 2, 7, 900, 0.005)),
        new RunFailed("k7f2m9", "why", RunFailureKind.Resumable), new StopRun("k7f2m9"), new StopQueuedRun("k7f2m9"),
        new TakePart(9, Order, 1, [new NodeRegions("a", [0, 1]), new NodeRegions("b", [2])], 3, true),
        new PartTaken(9, 1, "no"), new DropPart(9), new WindowReports(9, 1, 5, new byte[] { 6 }),
        new ReportsMissing(9, 1, 5), new PartLost(9, "a"), new LeaveCluster(), new AskStatus(), new Depart("a"),
        new RegionLocated(3, "a"), new LinkOffer(9, 0, 4711), new AskNode(),
        new SeedReport("a:1", ["a:1", "b:2"], true),
        new MakeRun(7, new SingleRun(
            "vee.yaml", "taskswarm: 1", new Dictionary<string, string> { ["a"] = "text" }, ["network.loss=1%"], "5",
            "1h", null, true, "drill", "0.1.0")),
        new RunMade(7, new SingleRunAnswer("{}", null)),
        new SubmitJob(new byte[] { 1 }), new CancelJob("k7"), new AskJobs("k7", 3, true),
        new JobNews("sqlite:/a.db", [new JobRow("k7", "sweep", "vee", Trials: 4)], new byte[] { 2 }, 1, ["lost"]),
        new KeepRuns([7, 8]), new RunsKept("a", 2, [8]),
        new NodeReport(
            "a", new NodeStatus(new ClusterMember("a", "node", "up"), "carrying") { Regions = [2] }, 1, [0.5]),
    ];

    private sealed class Inbox : ICanTell
    {
        public List<MessageFragment> Fragments { get; } = [];

        public void Tell(object message, IActorRef sender) => Fragments.Add((MessageFragment)message);
    }
}
