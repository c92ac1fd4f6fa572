using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Experiments.Stress;

/// <summary>What a search for troubles and its report need of a run, which another machine may have made.</summary>
internal sealed record StressFacts(
    Achievement Achievement, string? Error, int Tasks, bool HasStops, bool HasOwnLinks, double Loss,
    double DelaySeconds, string[] Victims, string[][] Sides)
{
    /// <summary>The names of more agents would not fit on a command line.</summary>
    private const int MaxCutOff = 50;

    private static readonly int[] Losses = [25, 50, 10];

    /// <summary>Shares of the time until the last task is done.</summary>
    private static readonly double[] Instants = [0.3, 0.05, 0.6, 0.85, 0.15, 0.45];

    /// <summary>What the scenario must keep under ever worse conditions; null if it has no such rule.</summary>
    public Safeguard? Safeguard { get; init; }

    public static StressFacts Of(RunResult run)
    {
        LinkSpec link = run.Simulation.Network.Link(0, 0);
        return new StressFacts(
            Achievement.Of(run), run.Failure?.Message, run.Ledger.Count, run.Metrics.Find("stops.late") is not null,
            run.Simulation.Network.Groups > 1, link.Loss, (link.Latency + link.Jitter).Seconds, [.. VictimsOf(run)],
            [.. SidesOf(run.Simulation)])
        {
            Safeguard = run.Simulation.Safeguard,
        };
    }

    /// <summary>The single troubles for this calm run, in an order of which any beginning has all sorts.</summary>
    public IEnumerable<Trouble> FirstTroubles()
    {
        double span = Math.Max(Achievement.Seconds, 1e-3);
        IEnumerable<Trouble> network =
        [
            .. Losses.Where(percent => percent > 100 * Loss).Select(static percent => new Trouble.Loss(percent)),
            new Trouble.Delay(RoundTime.Of(Math.Max(1, 10 * DelaySeconds))),
        ];
        SimDuration outage = RoundTime.Of(span / 4);
        IEnumerable<Trouble> At(SimDuration at) =>
        [
            .. Victims.Select(agent => new Trouble.Crash(agent, at, For: null) { Repair = outage }),
            .. Sides.Select(side => new Trouble.Cut(side, To: null, IsOneWay: false, at, outage)),
        ];

        Trouble[] timed = [.. Instants.SelectMany(share => At(RoundTime.Of(span * share)))];
        return timed.Take(1).Concat(network).Concat(timed.Skip(1));
    }

    /// <summary>The leaders, and of each sort of the others the one that does most tasks; the busiest first. Agents are
    /// of one sort if their names differ only in the number at the end.</summary>
    private static IEnumerable<string> VictimsOf(RunResult calm)
    {
        var done = calm.Ledger.Tasks.Where(static task => task.State == TaskState.Done)
            .CountBy(static task => task.Holder.Index).ToDictionary();
        return calm.Simulation.Agents.Index().Where(static agent => !agent.Item.IsEnvironment)
            .OrderByDescending(static agent => agent.Item.IsLeader)
            .ThenByDescending(agent => done.GetValueOrDefault(agent.Index)).Select(static agent => agent.Item)
            .DistinctBy(static agent => agent.IsLeader ? agent.Name : agent.Name.TrimEnd([.. "0123456789"]))
            .Select(static agent => agent.Name);
    }

    /// <summary>The first leader alone, and the smaller half of the others.</summary>
    private static IEnumerable<string[]> SidesOf(Simulation simulation)
    {
        ILookup<bool, AgentBlueprint> agents =
            simulation.Agents.Where(static agent => !agent.IsEnvironment).ToLookup(static agent => agent.IsLeader);
        int half = Math.Min(MaxCutOff, agents[false].Count() / 2);
        return new[] { agents[true].Take(1), agents[false].Take(half) }
            .Select(static side => side.Select(static agent => agent.Name).ToArray())
            .Where(static side => side.Length > 0);
    }
}
