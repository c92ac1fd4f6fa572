using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.ModelCollaboration.Audits;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Graphs;
using static System.FormattableString;

namespace TaskSwarm.ModelCollaboration.Consensus;

/// <summary>The section <c>collaboration</c> with <c>protocol: consensus</c>: synchronous average consensus on
/// parameters.</summary>
[Section("consensus", Word = "consensus")]
internal sealed record ConsensusSection(
    [Neighbours] Located<GraphSection> Graph,
    [Field(
        "how far a model moves towards each neighbour's in a step; stable below 2 / largest eigenvalue of the graph's "
        + "Laplacian", Above = 0, Max = 10, Default = 0.1)]
    Located<double> Step,
    [Field("number of steps", Min = 1, Max = 100_000, Default = 50)] int Steps,
    [Duration("time between steps", Above = "0s", Max = "1d", Default = "1s")] Located<SimDuration> Every,
    [Field(
        "per parameter, how many values above and how many below its own a member ignores: the number of attackers "
        + "to tolerate", Min = 0, Max = 100_000, Default = 0)]
    int Trim,
    [Field(
        "steps without a message after which a neighbour counts as failed and is replaced by its own neighbours; "
        + "0: never", Min = 0, Max = 100_000, Default = 0)]
    int Heal,
    [Inline] TrainingSection Training) : ProtocolSection
{
    internal override TrainingTerms Terms => new(Training.Rate, Steps: Steps);

    internal override Simulation? Build(ProtocolContext context)
    {
        if (context.PlanPeers("consensus", Graph, Training) is not { } plan)
        {
            return null;
        }

        double limit = context.Names.Count < 2
            ? double.PositiveInfinity
            : 2 / LaplacianSpectrum.Of(plan.Graph, static (_, _) => 1).Largest;

        // A step that is exactly at the limit must not pass by a rounding error.
        if (Step.Value >= limit * (1 - 1e-9))
        {
            context.Scenario.Problem(Step.Problem(
                Invariant($"{Step.Value}"), Invariant($"less than 2 / largest eigenvalue = {limit:0.####}"),
                "a larger step does not converge"));
        }

        if (Every.Value <= plan.TalkTime)
        {
            context.Scenario.Problem(Every.Problem(
                Every.Value.ToString(), $"more than the network's delay of up to {plan.TalkTime}",
                "models that come after a step do not count in it"));
        }

        // All members except stragglers have finished training by then.
        SimDuration longest = plan.Members.Select(
            m => ModelPlan.TimeOf(plan.OperationsOf(m.Index, Training), plan.Traits[m.Index].Speed)).Max();
        SimTime begin = SimTime.Zero + (Every.Value * ((longest.Micros / Every.Value.Micros) + 1));
        return context.Assemble(
            number => new ConsensusMember(plan, this, begin, number), [], () => [new ConsensusLog(plan, Step.Value)],
            plan.Graph.LinksToDraw);
    }
}
