using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Crews.Runs;

/// <summary>Reads nothing, since the kernel measures negotiation.</summary>
internal sealed class CrewNegotiationCost : IRunReader
{
    public void OnEvent(in EventRecord record)
    {
    }
}
