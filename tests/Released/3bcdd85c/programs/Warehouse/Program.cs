// The program taskswarm with a custom scenario kind and a custom strategy.
return await TaskSwarmApp.Create(args).AddKind<Warehouse>().AddStrategy<CheapestFirst>().RunAsync();

internal sealed class CheapestFirst : GreedyStrategy
{
    public override string Name => "cheapest-first";

    public override string Description => "the lowest of all bids first";

    protected override TaskBid Choose(IReadOnlyList<TaskBid> bids) => bids.MinBy(bid => bid.Cost)!;
}

internal sealed record WarehouseSections(
    [Field("how many people fetch orders", Min = 1, Max = 1000)] int Pickers,
    [Field("how fast they walk", Above = "0m/s", Default = "1.4m/s")] double Speed,
    [Field("how many orders come in", Min = 1, Max = 10_000, FixedAtStart = Office.Announced)] int Orders,
    [Field("how many of them come at once", Min = 1, Max = 1000, Default = 1, FixedAtStart = Office.Announced)]
    int Together,
    [Field("how long until the next ones come", Default = "10s", FixedAtStart = Office.Announced)] SimDuration Every);

internal sealed class Warehouse : IScenarioKind<WarehouseSections>
{
    public string Name => "warehouse";

    public string Description => "pickers fetch orders from the shelves";

    public string Template => """
        taskswarm: 1
        kind: warehouse
        name: my-depot
        duration: 1h
        network: { latency: 20ms }
        pickers: 3
        orders: 20
        """;

    public Simulation? Build(ScenarioReading<WarehouseSections> scenario)
    {
        ContractNetOptions options = scenario.Allocation.ContractNet;
        WarehouseSections depot = scenario.Sections;
        AgentBlueprint[] pickers =
        [
            .. NumberedNames.Of("picker", depot.Pickers)
                .Select(name => new AgentBlueprint(name, () => new Picker(options, depot.Speed))),
        ];
        if (scenario.BatchObjection(pickers.Length, depot.Orders) is string objection)
        {
            scenario.RefuseStrategy(objection);
            return null;
        }

        AgentId[] numbers = [.. pickers.Select((_, number) => new AgentId(number))];
        return scenario.Assemble(
        [
            .. pickers,
            new AgentBlueprint("office", () => new Office(numbers, options, scenario.NewBatchRule(), depot)),
        ]) with
        {
            // What the page shows (taskswarm view), beside what happens: orders are seen where they lie.
            Scene = () => new Scene
            {
                Areas = [new SceneArea("shelves", AreaForm.Box, Vec3.Zero, new Vec3(100, 60, 0))],
            },
        };
    }
}

internal sealed class Office(
    IReadOnlyList<AgentId> pickers, ContractNetOptions options, IBatchRule rule, WarehouseSections depot)
    : Initiator(pickers, options, rule)
{
    // Why a fork can change the speed of a run, but not its orders.
    public const string Announced = "the office announces all orders at the start";

    public override void OnStart(AgentContext context)
    {
        for (int i = 0; i < depot.Orders; i++)
        {
            Announce(context, new TaskSpec(new TaskId(i), $"order-{i + 1}")
            {
                Release = SimTime.Zero + (depot.Every * (i / depot.Together)),
                Locations = [new Vec3(context.Random.NextInt(100), context.Random.NextInt(60), 0)],
            });
        }
    }

    protected override void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        if (OpenTasks == 0)
        {
            context.FinishRun("all orders are fetched");
        }
    }
}

internal sealed class Picker(ContractNetOptions options, double speed) : Participant(options)
{
    private Vec3 _shelf;

    protected override BidDecision Bid(AgentContext context, TaskSpec task) =>
        BidDecision.Propose((Backlog(context) + WayTo(task)).Seconds);

    protected override void OnAwarded(AgentContext context, TaskSpec task)
    {
        Work(context, task, WayTo(task));
        _shelf = task.Locations[0];
    }

    protected override void OnCompleted(AgentContext context, TaskSpec task) =>
        context.Emit(new Fetched(task.Id, task.Locations[0]));

    private SimDuration WayTo(TaskSpec task) => (_shelf.DistanceTo(task.Locations[0]) / speed).Seconds();
}

internal sealed record Fetched(TaskId Order, Vec3 Shelf) : DomainEvent, IMovementEvent
{
    // Where the picker is now; it walks in a straight line from one shelf to the next.
    Movement IMovementEvent.Movement => new(Shelf, Shelf);
}
