using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.World;

/// <summary>Decides what becomes of long transfers of data, of whose packets no messages are made. Lost packets are
/// repeated unnoticed, but a cut, a silence or a crash of the sender breaks a transfer off. Immutable.</summary>
internal sealed class Transfers(Simulation simulation)
{
    private readonly ILookup<AgentId, (SimTime From, SimTime Until)> _mute =
        simulation.Faults.SelectMany(MuteTimesOf).ToLookup(static time => time.Agent, static t => (t.From, t.Until));

    private readonly ILookup<AgentId, SimTime> _permanentCrashes = simulation.Faults.OfType<Fault.Crash>()
        .Where(static crash => crash.Permanent).ToLookup(static crash => crash.Agent, static crash => crash.At);

    /// <summary>Whether a transfer has broken off between two instants, of which the second is not in the future.
    /// </summary>
    public bool HasBrokenOff(AgentId sender, AgentId receiver, SimTime since, SimTime until, WorldView world)
    {
        if (until <= since)
        {
            return false;
        }

        // Random crashes are not listed in advance.
        return world.DownSince(sender) < until || IsLost(sender, until, world)
            || IsMute(sender, since, until) || IsCut(sender, receiver, since, until);
    }

    /// <summary>Whether an agent was silent between two instants, or its link to a place was cut in either direction.
    /// </summary>
    public bool WasCut(AgentId agent, AgentId place, SimTime since, SimTime until) => since < until
        && (IsMute(agent, since, until) || IsCut(agent, place, since, until) || IsCut(place, agent, since, until));

    /// <summary>A permanent crash has no effect on an agent that is down, so the world has to confirm it, which takes
    /// up to a window.</summary>
    private bool IsLost(AgentId agent, SimTime until, WorldView world) => _permanentCrashes[agent].Any(
        at => at < until && (world.HasLeft(agent) || until <= at + simulation.Network.Lookahead));

    private bool IsMute(AgentId agent, SimTime since, SimTime until) =>
        _mute[agent].Any(mute => mute.From < until && mute.Until >= since);

    private bool IsCut(AgentId sender, AgentId receiver, SimTime since, SimTime until) => simulation.Network.Cuts.Any(
        cut => cut.From < until && cut.Stops(sender, receiver, SimTime.Max(cut.From, since)));

    private static IEnumerable<(AgentId Agent, SimTime From, SimTime Until)> MuteTimesOf(Fault fault) => fault switch
    {
        Fault.Crash crash => [(crash.Agent, crash.At, crash.At)],
        Fault.Silence silence => [(silence.Agent, silence.At, silence.Until)],
        _ => [],
    };
}
