using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Experiments.Storms;

/// <summary>Who is up and reaches whom, when only the faults are left that stay for good.</summary>
internal sealed class Survivors
{
    /// <summary>Limits the work where many agents are cut off from each other.</summary>
    private const int MaxCores = 8;

    private readonly StormRun _run;
    private readonly AgentId[] _workers;
    private readonly HashSet<AgentId> _silent;
    private readonly LinkCut[] _cuts;
    private readonly Dictionary<AgentId, List<HashSet<AgentId>>> _cores = [];

    public Survivors(StormRun run, IEnumerable<AgentId> initiators)
    {
        _run = run;
        _workers = [.. run.Agents.Except(initiators).Except(run.Log.Lost)];
        _cuts = [.. run.Simulation.Network.Cuts.Where(static cut => cut.Until == SimTime.Never)];
        _silent =
        [
            .. run.Simulation.Faults.OfType<Fault.Silence>().Where(static silence => silence.Until == SimTime.Never)
                .Select(static silence => silence.Agent),
        ];
    }

    /// <summary>Groups of workers that reach each other and a journal; none stands for peers, which have no journal.
    /// </summary>
    public List<HashSet<AgentId>> CoresAround(AgentId journal) => _cores.GetOrAdd(journal, FindCores);

    /// <summary>Whether two agents are not lost, and messages can pass between them in both directions.</summary>
    public bool AreLinked(AgentId one, AgentId other) => one == other || (Reaches(one, other) && Reaches(other, one));

    private List<HashSet<AgentId>> FindCores(AgentId journal)
    {
        AgentId[] linked = Array.FindAll(_workers, worker => journal == AgentId.None || AreLinked(worker, journal));
        List<HashSet<AgentId>> cores = [];
        foreach (AgentId first in linked.Where(agent => !cores.Exists(core => core.Contains(agent))).Take(MaxCores))
        {
            HashSet<AgentId> core = [first];
            foreach (AgentId next in linked.Where(agent => core.All(member => AreLinked(member, agent))))
            {
                core.Add(next);
            }

            cores.Add(core);
        }

        return cores;
    }

    private bool Reaches(AgentId from, AgentId to)
    {
        RunCore core = _run.Core;
        NetworkModel network = _run.Simulation.Network;
        var crossing = new NetworkModel.Crossing(
            from, core.Agents.NetworkGroupOf(from), to, core.Agents.NetworkGroupOf(to), SizeBytes: 0,
            _run.Simulation.End);
        return !_run.Log.Lost.Contains(from) && !_silent.Contains(from) && network.LinkOf(crossing).Loss < 1
            && network.IsInRange(crossing, core.World) && !Array.Exists(_cuts, cut => cut.Stops(from, to, crossing.At));
    }
}
