using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.ModelCollaboration.Audits;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.ModelCollaboration.Fusion;

/// <summary>
/// The section <c>collaboration</c> with <c>protocol: fusion</c>: fuses the predictions of many models.
/// </summary>
[Section("fusion", Word = "fusion")]
internal sealed record FusionSection(
    [Field("how predictions are combined", Default = "least-squares")] FusionForm Rule,
    [Field(
        "fallback rules, tried in order when accuracy stops improving", MaxItems = 10, Default = "[]")]
    IReadOnlyList<FusionForm> Otherwise,
    [Field(
        "rounds without a new best held-out accuracy before the next rule is tried, or the run ends",
        Min = 1, Max = 1_000_000, Default = 3)]
    int Patience,
    [Field("maximum number of rounds; members train in each", Min = 1, Max = 1_000_000, Default = 10)] int Rounds,
    [Field(
        "share of the training images that is held out to fit and judge the rule", Above = "0", Max = "0.9",
        Default = "20%", FixedAtStart = "images are held out at the start")]
    double HeldOut,
    [Inline] TrainingSection Training,
    [Inline] RoundSection Round,
    [Operations("the combiner", Default = 1000)] double CombinerSpeed) : ProtocolSection
{
    /// <summary>The fusion rules in order: the next one is used when accuracy stagnates.</summary>
    public IReadOnlyList<FusionForm> Forms { get; } = [Rule, .. Otherwise];

    internal override double HeldOutShare => HeldOut;

    internal override IReadOnlyList<string> Servers { get; } = ["combiner"];

    internal override TrainingTerms Terms => new(
        Training.Rate, Rounds, Round.Target, Deadline: Round.Deadline, Patience: Patience, Changes: Otherwise.Count);

    internal override Simulation? Build(ProtocolContext context)
    {
        context.RefuseScaling("fusion", "fusion combines predictions, not weights");
        ModelPlan plan = context.Plan;
        SimDuration deadline = default;
        Simulation simulation = context.Assemble(
            number => new FusionMember(plan, this, number),
            [new AgentBlueprint(Servers[0], () => new Combiner(plan, this, deadline))], () => [new FusionLog()]);

        // Links are known only now, and agents are made later.
        double images = plan.HeldOut!.Count + plan.Testing.Count;
        deadline = Round.Deadline ?? new DefaultDeadline(plan, simulation).ForMembers(
            member => plan.OperationsOf(member, Training) + (plan.OperationsPerImage(member) * images),
            (plan.Members.Count * new PredictionRequest(1).SizeBytes) + (sizeof(float) * images * plan.Shape.Classes));
        return simulation;
    }
}

internal enum FusionForm
{
    /// <summary>Weighted mean with the least squared error on held-out images.</summary>
    LeastSquares,

    /// <summary>Unweighted mean.</summary>
    SoftVote,

    /// <summary>Geometric mean.</summary>
    ProductOfExperts,

    /// <summary>Regression on all members' predictions.</summary>
    Stacking,
}
