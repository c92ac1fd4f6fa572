using System.Diagnostics;
using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Codec;

/// <summary>Which agent state is captured, from the view of an agent's author.</summary>
public sealed class AgentStateTests
{
    [Fact]
    public void Fields_that_change_are_kept_and_configuration_is_not()
    {
        var before = new Courier("north", [3]) { Load = 5 };
        before.Deliver(new Parcel("book", 2));
        before.Deliver(new Parcel("lamp", 4));
        var after = new Courier("south", [7]);
        Copy(before, after);

        after.Depot.ShouldBe("south");
        after.Load.ShouldBe(5);
        after.Delivered.ShouldBe(before.Delivered);
        after.Heaviest.ShouldBeSameAs(after.Delivered[1], "two fields that share an object share it again");
        after.Log.Lines.ShouldBe(["book", "lamp"]);
        after.Weight.ShouldBe(6, "it is computed again");
    }

    [Fact]
    public void An_object_that_is_replaced_while_running_keeps_its_configuration()
    {
        var before = new Courier("north", []);
        before.StartLogAgain();
        before.Deliver(new Parcel("book", 2));
        var after = new Courier("south", []);
        Copy(before, after);
        after.Log.Lines.ShouldBe(["book"]);
        after.Log.Map.ShouldNotBeNull();
    }

    [Theory]
    [InlineData(typeof(WithClock), "WithClock._clock has the type Stopwatch")]
    [InlineData(typeof(WithCallback), "WithCallback._then has the type Action")]
    [InlineData(typeof(WithStream), "WithStream._random has the type RandomStream")]
    [InlineData(typeof(WithStreamsInside), "WithStreamsInside._all has the type List<(int, RandomStream)>")]
    [InlineData(typeof(WithParameter), "WithParameter.count has the type int")]
    public void A_field_that_cannot_be_kept_is_named_before_anything_runs(Type type, string expected) =>
        Should.Throw<NotSupportedException>(() => AgentState.RequireKept(Activator.CreateInstance(type, [.. type
            .GetConstructors()[0].GetParameters().Select(static _ => (object)1)])!)).Message.ShouldStartWith(expected);

    private static void Copy(object from, object to)
    {
        AgentState.RequireKept(from);
        var writer = new StateWriter();
        AgentState.Write(writer, from);
        var reader = new StateReader(writer.ToArray());
        AgentState.Read(reader, to);
        reader.AtEnd.ShouldBeTrue();
    }

    private sealed record Parcel(string Name, int Kilograms);

    [Immutable]
    private sealed class Map
    {
        private readonly int[] _distances = [1, 2, 3];

        public int this[int to] => _distances[to];
    }

    private sealed class Logbook(Map map)
    {
        private readonly List<string> _lines = [];

        public Map Map => map;

        public IReadOnlyList<string> Lines => _lines;

        public void Add(string line) => _lines.Add(line);
    }

    private sealed class Courier(string depot, int[] stops) : Agent, IRestorable
    {
        private static readonly Map Streets = new();

        private readonly List<Parcel> _delivered = [];
        private readonly SortedDictionary<int, SimTime> _visited = [];
        private Logbook _log = new(Streets);
        private Parcel? _heaviest;

        public string Depot => depot;

        public int Stops => stops.Length;

        public int Load { get; set; }

        public List<Parcel> Delivered => _delivered;

        public Parcel? Heaviest => _heaviest;

        public Logbook Log => _log;

        [Transient]
        public int Weight { get; private set; }

        public void Deliver(Parcel parcel)
        {
            _visited[_delivered.Count] = SimTime.Zero;
            _delivered.Add(parcel);
            _log.Add(parcel.Name);
            _heaviest = _heaviest?.Kilograms > parcel.Kilograms ? _heaviest : parcel;
            OnRestored();
        }

        public void StartLogAgain() => _log = new Logbook(Streets);

        public void OnRestored() => Weight = _delivered.Sum(static p => p.Kilograms);
    }

    private sealed class WithClock : Agent
    {
        private readonly Stopwatch _clock = new();

        public override void OnStart(AgentContext context) => _clock.Start();
    }

    private sealed class WithCallback : Agent
    {
        private Action? _then;

        public override void OnStart(AgentContext context) => _then = () => context.Stop("done");

        public override void OnRestart(AgentContext context, bool restored) => _then?.Invoke();
    }

    private sealed class WithStream : Agent
    {
        private RandomStream? _random;

        public override void OnStart(AgentContext context) => (_random ??= context.Random).NextInt(2);
    }

    private sealed class WithStreamsInside : Agent
    {
        private readonly List<(int Number, RandomStream Random)> _all = [];

        public override void OnStart(AgentContext context) => _all.Add((1, context.Random));
    }

    private sealed class WithParameter(int count) : Agent
    {
        public override void OnStart(AgentContext context) => count++;
    }
}
