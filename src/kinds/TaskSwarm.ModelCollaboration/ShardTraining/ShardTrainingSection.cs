using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.ModelCollaboration.Audits;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.ModelCollaboration.ShardTraining;

/// <summary>The section <c>collaboration</c> with <c>protocol: shard-training</c>: shards are not bound to members; a
/// contract net (Smith 1980) allocates them in every round.</summary>
[Section("shard training", Word = "shard-training")]
internal sealed record ShardTrainingSection(
    [Field(
        "shards into which each member's images are cut; any member may train on any of them", Min = 1,
        Max = 1_000, Default = 2, FixedAtStart = "shards are cut at the start")]
    Located<int> Shards,
    [Field("maximum number of rounds; each covers every shard once", Min = 1, Max = 100_000, Default = 20)] int Rounds,
    [Field("accuracy on held-out training images at which the run ends; 100% for none", Unit = "%", Default = 1)]
    double Target,
    [Inline] TrainingSection Training,
    [Operations("the server", Default = 1000)] double ServerSpeed) : ProtocolSection
{
    internal override IReadOnlyList<string> Servers { get; } = ["server"];

    internal override double HeldOutShare => Target < 1 ? EarlyStopping.HeldOutShare : 0;

    internal override TrainingTerms Terms => new(Training.Rate, Rounds, Target);

    internal override Simulation? Build(ProtocolContext context)
    {
        context.RequireOneModel("shard-training");
        int fewest = context.Plan.Shards.Min(images => images.Length);
        if (Shards.Value > fewest)
        {
            context.Scenario.Problem(Shards.Problem(
                $"{Shards.Value} shards of {fewest} images", "at most as many shards as a member has images"));
            return null;
        }

        IAwardRule rule = context.Scenario.AwardRule;
        var plan = new ShardPlan(context.Plan, this, context.Scenario);
        return context.Assemble(
            number => new ShardTrainer(plan, number),
            [new AgentBlueprint(Servers[0], () => new ShardServer(plan, rule))], () => [new ShardLog()]);
    }
}

/// <summary>The static configuration of a shard-training run.</summary>
internal sealed record ShardPlan : ModelPlan
{
    private readonly long _bitsPerSecond;
    private readonly int _each;

    public ShardPlan(ModelPlan common, ShardTrainingSection options, ScenarioReading scenario)
        : base(common)
    {
        Options = options;
        ContractNet = scenario.Allocation.ContractNet with { StaleBids = StaleBidPolicy.Trust };
        TalkTime = new SimDuration(Math.Max(1, scenario.TalkTime.Micros));
        _bitsPerSecond = scenario.Link.BitsPerSecond;
        _each = options.Shards.Value;
        Pieces = [.. Shards.SelectMany(images => Enumerable.Range(0, _each).Select(part => Part(images, part)))];
    }

    public ShardTrainingSection Options { get; }

    public ContractNetOptions ContractNet { get; }

    /// <summary>The image indices of each shard.</summary>
    public IReadOnlyList<int[]> Pieces { get; }

    /// <summary>Size of a model, bytes.</summary>
    public int ModelBytes => sizeof(float) * Shape.ParameterCount;

    /// <summary>The shards stored at a member initially.</summary>
    public IEnumerable<int> HomeOf(int member) => Enumerable.Range(member * _each, _each);

    public TaskId TaskOf(int round, int shard) => new(((round - 1) * Pieces.Count) + shard);

    /// <summary>The round of a task, from 1.</summary>
    public int RoundOf(TaskId task) => (task.Number / Pieces.Count) + 1;

    public int ShardOf(TaskId task) => task.Number % Pieces.Count;

    /// <summary>Size of a shard's images, bytes: one per pixel and one for the class.</summary>
    public int ImageBytes(int shard) => Pieces[shard].Length * (Shape.Inputs + 1);

    /// <summary>Floating-point operations of training on a shard.</summary>
    public double Operations(int shard) =>
        (double)Shape.TrainingOperations * Pieces[shard].Length * Options.Training.Epochs;

    /// <summary>Transmission time at the network's bandwidth, without latency.</summary>
    public SimDuration TransferTime(long bytes) =>
        new(_bitsPerSecond == 0 ? 0 : (long)Math.Ceiling(bytes * 8e6 / _bitsPerSecond));

    /// <summary>Timeout after which a message of a given size, or its answer, counts as lost.</summary>
    public SimDuration TimeoutFor(long bytes) =>
        TransferTime(bytes) + (TalkTime * 2) + SimDuration.FromMillis(1000);

    private int[] Part(int[] images, int part)
    {
        int from = (int)((long)images.Length * part / _each);
        return images[from..(int)((long)images.Length * (part + 1) / _each)];
    }
}
