using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;

namespace TaskSwarm.Tests.AllKinds.Knowledge;

/// <summary>Behaves as another agent, and shows a test each message that reaches it.</summary>
internal sealed class ListeningAgent(Agent agent, Action<AgentContext, AgentId, IMessage> show) : Agent
{
    private readonly Agent _agent = agent;

    [Transient]
    private readonly Action<AgentContext, AgentId, IMessage> _show = show;

    public override bool KeepsJournal => _agent.KeepsJournal;

    public override void OnStart(AgentContext context) => _agent.OnStart(context);

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        _show(context, sender, message);
        _agent.OnMessage(context, sender, message);
    }

    public override void OnTimer(AgentContext context, IMessage tag) => _agent.OnTimer(context, tag);

    public override void OnRestart(AgentContext context, bool restored) => _agent.OnRestart(context, restored);

    public override void OnSpeedChanged(AgentContext context) => _agent.OnSpeedChanged(context);
}
