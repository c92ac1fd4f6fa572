using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Lots;

/// <summary>How long a session may last before the opening. One that a failure or a false alarm aborts has gained
/// nothing, so the next gets half of the time that it had lasted. After one that ends, the limit doubles again.
/// </summary>
internal sealed class PlanningWindow(CrewState crew)
{
    /// <summary>On a lossy network, this share of the time is left for repeating the last messages.</summary>
    private const double LossyReserveShare = 0.1;

    private double _seconds = double.PositiveInfinity;

    /// <summary>Whether the last session had less time than there was until the opening.</summary>
    public bool WasLimited { get; private set; }

    /// <summary>Begins a session.</summary>
    /// <returns>When its awards should have arrived; not in the future once work has begun.</returns>
    public SimTime Begin(AgentContext context)
    {
        double left = Math.Max(0, (crew.Plan.Opening - context.Now).Seconds);
        WasLimited = _seconds < left;
        return crew.Plan.Opening - SimDuration.FromSeconds(context.IsNetworkLossy ? LossyReserveShare * left : 0);
    }

    /// <summary>The end of a session's rounds, within the limit.</summary>
    public SimTime Limited(SimTime from, SimTime until) =>
        (until - from).Seconds > _seconds ? from + SimDuration.FromSeconds(_seconds) : until;

    public void OnAborted(SimDuration lasted) =>
        _seconds = Math.Max(lasted.Seconds / 2, crew.Plan.ContractNet.ReplyWithin.Seconds);

    public void OnEnded() => _seconds *= 2;
}
