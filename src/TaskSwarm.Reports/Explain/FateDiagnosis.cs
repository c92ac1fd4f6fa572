using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.Reports.Explain;

/// <summary>Says why a message was not received by the end of a run.</summary>
internal static class FateDiagnosis
{
    /// <summary>A clause that starts with the message.</summary>
    public static Diagnosis Explain(
        this MessageFates fates, RunMetadata facts, Sentence what, AgentId from, AgentId to, SimTime sentAt)
    {
        Diagnosis fate = fates.Explain(facts, from, to, sentAt);
        return fate with { Clause = $"{what} was {fate.Clause}" };
    }

    /// <summary>A clause that continues <c>was</c>.</summary>
    public static Diagnosis Explain(
        this MessageFates fates, RunMetadata facts, AgentId from, AgentId to, SimTime sentAt)
    {
        SimTime end = facts.SimulatedTime;
        return fates.Of(from, to, sentAt, end) switch
        {
            MessageFate.SenderSilent => new(Cause.MessageLost, $"lost, since {facts.Mention(from)} was silent"),
            MessageFate.LinkCut => new(Cause.MessageLost, $"lost, since the link was cut"),
            MessageFate.ReceiverDown => new(
                Cause.Crash,
                $"lost, since {facts.Mention(to)} was down{fates.OutageOfReceiver(from, to, sentAt, end)!.Aside()}"),
            MessageFate.OnItsWay => new(Cause.RunEnded, $"on its way when the run ended"),
            _ => new(Cause.MessageLost, $"lost on the way"),
        };
    }
}
