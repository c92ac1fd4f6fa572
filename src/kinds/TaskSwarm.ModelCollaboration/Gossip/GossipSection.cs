using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.ModelCollaboration.Audits;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Graphs;

namespace TaskSwarm.ModelCollaboration.Gossip;

/// <summary>The section <c>collaboration</c> with <c>protocol: gossip</c> (Boyd, Ghosh, Prabhakar and Shah, IEEE Trans.
/// Inf. Theory 52(6), 2006).</summary>
[Section("gossip", Word = "gossip")]
internal sealed record GossipSection(
    [Neighbours] Located<GraphSection> Graph,
    [Field(
        "number of exchanges that each member starts, if the run lasts long enough", Min = 1,
        Max = 1_000_000, Default = 50)]
    int Exchanges,
    [Duration(
        "mean time between the wake-ups of a member; exponentially distributed", Above = "0s", Max = "1d",
        Default = "1s")]
    SimDuration Every,
    [Duration(
        "how long a member waits for an answer before it asks again", Above = "0s", Max = "1d", Default = "500ms")]
    Located<SimDuration> Timeout,
    [Field(
        "retries before an exchange is abandoned and the neighbour counts as failed", Min = 0,
        Max = 10_000, Default = 10)]
    int Retries,
    [Inline] TrainingSection Training) : ProtocolSection
{
    internal override TrainingTerms Terms => new(Training.Rate);

    internal override Simulation? Build(ProtocolContext context)
    {
        if (context.Names.Count < 2)
        {
            context.Refuse("1 member", "at least 2 members: gossip is between two");
            return null;
        }

        if (context.PlanPeers("gossip", Graph, Training) is not { } plan)
        {
            return null;
        }

        context.Scenario.RequireRoundTrip(
            Timeout, "a member that asks again before an answer can come may give up what its neighbour has done");
        context.RefuseFalseModels(
            "both ends of an exchange move to the same mean: what a member reports is what it has");
        return context.Assemble(
            number => new GossipMember(plan, this, number), [], () => [new GossipLog(plan)],
            plan.Graph.LinksToDraw);
    }
}
