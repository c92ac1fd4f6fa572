using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.World;

/// <summary>
/// Decides when long data transfers are interrupted; their packets are not simulated as messages. Lost packets count as
/// resent without effect, but a cut, a silence or a crash of the sender aborts a transfer. Immutable.
/// </summary>
internal sealed class Transfers(Simulation simulation)
{
    private readonly ILookup<AgentId, (SimTime From, SimTime Until)> _mute =
        simulation.Faults.SelectMany(MuteTimesOf).ToLookup(static time => time.Agent, static t => (t.From, t.Until));

    private readonly ILookup<AgentId, SimTime> _crashes =
        simulation.Faults.OfType<Fault.Crash>().ToLookup(static crash => crash.Agent, static crash => crash.At);

    private readonly ILookup<AgentId, SimTime> _permanentCrashes = simulation.Faults.OfType<Fault.Crash>()
        .Where(static crash => crash.Permanent).ToLookup(static crash => crash.Agent, static crash => crash.At);

    /// <summary>When a transfer was interrupted between <paramref name="since"/> and <paramref name="until"/>, which
    /// must not be in the future; null if it was not.</summary>
    public SimTime? BrokeOffAt(AgentId sender, AgentId receiver, SimTime since, SimTime until, WorldView world)
    {
        if (until <= since)
        {
            return null;
        }

        // Random crashes are not listed in advance.
        SimTime first = world.DownSince(sender);
        if (_mute.Contains(sender) || simulation.Network.Cuts.Count > 0)
        {
            first = SilencesOf(sender, since).Concat(CutsOf(sender, receiver, since)).Select(static gap => gap.From)
                .Concat(LossesOf(sender, until, world)).Append(first).Min();
        }

        return first < until ? SimTime.Max(first, since) : null;
    }

    /// <summary>Whether an agent has crashed between two past instants, or was down already and still is.</summary>
    public bool HasCrashed(AgentId agent, SimTime since, SimTime until, WorldView world) =>
        since < until && (world.DownSince(agent) < until || _crashes[agent].Any(at => since <= at && at < until)
            || LossesOf(agent, until, world).Any(at => at < until));

    /// <summary>How long an agent was silent between two instants, or its link to a place was cut in either direction.
    /// </summary>
    public SimDuration TimeCut(AgentId agent, AgentId place, SimTime since, SimTime until)
    {
        SimDuration sum = SimDuration.Zero;
        SimTime counted = since;
        foreach ((SimTime From, SimTime Until) gap in SilencesOf(agent, since).Concat(CutsOf(agent, place, since))
            .Concat(CutsOf(place, agent, since)).OrderBy(static gap => gap.From))
        {
            var start = SimTime.Max(gap.From, counted);
            var end = SimTime.Min(gap.Until, until);
            if (start < end)
            {
                sum += end - start;
                counted = end;
            }
        }

        return sum;
    }

    /// <summary>The times of the agent's permanent crashes that count. Such a crash has no effect on an agent that is
    /// down, so after one window it counts only if the agent has left the run.</summary>
    private IEnumerable<SimTime> LossesOf(AgentId agent, SimTime until, WorldView world) =>
        _permanentCrashes[agent].Where(at => world.HasLeft(agent) || until <= at + simulation.Network.Lookahead);

    private IEnumerable<(SimTime From, SimTime Until)> SilencesOf(AgentId agent, SimTime since) =>
        _mute[agent].Where(mute => mute.Until >= since);

    private IEnumerable<(SimTime From, SimTime Until)> CutsOf(AgentId sender, AgentId receiver, SimTime since) =>
        simulation.Network.Cuts.Where(cut => cut.Stops(sender, receiver, SimTime.Max(cut.From, since)))
            .Select(static cut => (cut.From, cut.Until));

    private static IEnumerable<(AgentId Agent, SimTime From, SimTime Until)> MuteTimesOf(Fault fault) => fault switch
    {
        Fault.Crash crash => [(crash.Agent, crash.At, crash.At)],
        Fault.Silence silence => [(silence.Agent, silence.At, silence.Until)],
        _ => [],
    };
}
