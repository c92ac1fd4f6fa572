using TaskSwarm.Experiments.Stress;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Experiments.Storms;

/// <summary>
/// Draws one storm for a scenario. It first draws which kinds of faults the storm uses, since a bug that needs one kind
/// several times hides in a mixture of all (Groce et al., "Swarm testing", ISSTA 2012). In half of the storms some
/// workers are outsiders. Only their faults, and the loss of a leader that has a successor, may stay for good, so a
/// core remains.
/// </summary>
internal sealed class StormGenerator
{
    private const int MaxFaults = 6;

    /// <summary>The names of more agents would not fit on a command line.</summary>
    private const int MaxNamed = 20;

    /// <summary>The lengths of most faults lie between these numbers of leases.</summary>
    private const double ShortestLeases = 0.3, LongestLeases = 12;

    private const int MaxLossPercent = 30;

    /// <summary>The bits of a call and its answer.</summary>
    private const double CallBits = 3000;

    private readonly StormRun _calm;
    private readonly RandomStream _random;
    private readonly AgentId[] _initiators;
    private readonly AgentId[] _agents;
    private readonly AgentId[] _outsiders;
    private readonly List<Kind> _kinds;
    private readonly List<Trouble> _faults = [];

    public StormGenerator(StormRun calm, int number)
    {
        _calm = calm;
        _random = new RandomStream(calm.Simulation.Seed, StableHash.Combine(StableHash.Of("storm"), (ulong)number));
        _agents = [.. calm.Agents];
        _initiators = [.. calm.Initiators];
        AgentId[] workers = _random.Shuffled(_agents.Except(_initiators).Except(_initiators.Select(calm.JournalOf)));
        _outsiders = workers.Length > 1 && OneIn(2) ? workers[..(1 + _random.NextInt(workers.Length / 2))] : [];
        Kind[] kinds = _random.Shuffled(Enum.GetValues<Kind>().Where(kind => _agents.Length > 1 || kind < Kind.Cut));
        _kinds = [.. kinds.Where((_, index) => index == 0 || OneIn(3))];
    }

    private enum Kind
    {
        Crash,
        Restart,
        Cut,
        OneWayCut,
        Silence,
        Partition,

        // These last for the whole run, so a storm has each at most once.
        Bursts,
        Delay,
        Bandwidth,
    }

    private LinkSpec Link => _calm.Simulation.Network.Link(0, 0);

    /// <summary>How long agents wait for an answer, s. Those that never get one in time are no core.</summary>
    private double AnswerSeconds =>
        (_calm.Simulation.Elections.FirstOrDefault()?.Pause ?? new ContractNetOptions().ReplyWithin).Seconds;

    /// <param name="rehearse">Runs the first faults until an instant. Only they bring the elections and hand-overs at
    /// which the others can be aimed.</param>
    public IReadOnlyList<Trouble> Draw(Func<IReadOnlyList<Trouble>, SimTime, StormLog> rehearse)
    {
        int count = 1 + _random.NextInt(MaxFaults);
        int first = OneIn(2) ? count : (count + 1) / 2;
        AgentId[] succeeded = Array.FindAll(_initiators, _calm.Simulation.Roles.ContainsKey);
        if (succeeded.Length > 0 && OneIn(3))
        {
            _faults.Add(new Trouble.Crash(NamesOf(Pick(succeeded))[0], Around(AnyTarget().At), For: null));
        }

        AddUpTo(first, () => _calm.Log.Awards.Count > 0 && OneIn(3) ? Pick(_calm.Log.Awards) : AnyTarget());

        StormTarget[] handOvers = [];
        if (first < count && _faults.OfType<Trouble.Timed>().FirstOrDefault() is { } cause)
        {
            SimTime from = SimTime.Zero + cause.At;
            SimTime until = from + SimDuration.FromSeconds(LongestLeases * _calm.LeaseSeconds);
            handOvers = [.. rehearse(_faults, until).HandOvers.Where(target => target.At >= from)];
        }

        AddUpTo(count, () => handOvers.Length > 0 ? Pick(handOvers) : AnyTarget());
        return [.. _faults.OrderBy(static fault => (fault as Trouble.Timed)?.At.Micros)];
    }

    private void AddUpTo(int count, Func<StormTarget> aim)
    {
        while (_faults.Count < count && _kinds.Count > 0)
        {
            Kind kind = Pick(_kinds);
            _faults.Add(kind >= Kind.Bursts ? OfNetwork(kind) : At(aim(), kind));
            _kinds.RemoveAll(used => used == kind && kind >= Kind.Bursts);
        }
    }

    private StormTarget AnyTarget() => new(
        SimTime.Zero + SimDuration.FromSeconds(_random.NextDouble() * _calm.Seconds), Pick(_agents),
        Pick(_initiators.Length > 0 && OneIn(3) ? _initiators : _agents));

    private Trouble At(StormTarget target, Kind kind)
    {
        // A target may name the world, a spawned agent, or one agent twice.
        AgentId[] named = _random.Shuffled(_agents.Intersect([target.One, target.Other]));
        AgentId[] lasting = _outsiders.Length > 0 && !OneIn(3) ? [Pick(_outsiders)] : [];
        AgentId[] order = [.. lasting.Union(named).Union(_random.Shuffled(_agents))];
        AgentId[] rest = [.. order.Skip(1).Take(MaxNamed)];
        AgentId victim = order[0];
        string name = NamesOf(victim)[0];

        SimDuration at = Around(target.At);
        SimDuration? length = lasting.Length > 0 ? null : Length();
        return kind switch
        {
            Kind.Crash => new Trouble.Crash(name, at, length),
            Kind.Restart => new Trouble.Restart(name, at),
            Kind.Silence => new Trouble.Silence(name, at, length),
            Kind.Cut => new Trouble.Cut([name], OneIn(2) ? NamesOf(rest[0]) : null, IsOneWay: false, at, length),
            Kind.OneWayCut when OneIn(3) => new Trouble.Cut([name], NamesOf(rest[0]), IsOneWay: true, at, length),
            Kind.OneWayCut =>
                new Trouble.Cut(NamesOf(OneIn(2) ? rest : rest[..1]), [name], IsOneWay: true, at, length),
            _ => Partition(victim, rest, at, length),
        };
    }

    /// <summary>An instant just before, during or after the way of a message that is sent at another.</summary>
    private SimDuration Around(SimTime at)
    {
        double seconds = at.Seconds + (_random.NextUniform(-1, 2) * Link.Latency.Seconds);
        return SimDuration.FromMillis((long)(1000 * Math.Clamp(seconds, 0, _calm.Simulation.End.Seconds)));
    }

    private Trouble.Cut Partition(AgentId victim, AgentId[] rest, SimDuration at, SimDuration? length)
    {
        IEnumerable<AgentId> beside = length is null ? rest.Intersect(_outsiders) : rest.Skip(1).Where(_ => OneIn(2));
        return new Trouble.Cut(NamesOf([victim, .. beside]), To: null, IsOneWay: false, at, length);
    }

    private Trouble OfNetwork(Kind kind)
    {
        const int Step = Trouble.Loss.Step;
        if (kind == Kind.Bursts)
        {
            int percent = Math.Max((int)(100 * Link.Loss), Step * (1 + _random.NextInt(MaxLossPercent / Step)));
            return new Trouble.Loss(percent, RoundTime.Of(Between(0.03, 1) * _calm.LeaseSeconds));
        }

        if (kind == Kind.Delay)
        {
            return new Trouble.Delay(RoundTime.Of(Link.Jitter.Seconds + (Between(0.05, 0.5) * AnswerSeconds)));
        }

        // A link that cannot even carry the calm run leaves no core.
        double calmBits = 8 * _calm.Ended.Metrics.Values[CommonMetrics.NetworkBytes] / Math.Max(1, _calm.Seconds);
        double bits = Between(2, 8) * Math.Max(calmBits, CallBits * _agents.Length / AnswerSeconds);
        return new Trouble.Bandwidth(
            (long)Math.Ceiling((Link.BitsPerSecond > 0 ? Math.Min(bits, Link.BitsPerSecond) : bits) / 1000));
    }

    private SimDuration Length() => RoundTime.Of(
        OneIn(4) ? Between(0.1, 0.5) * _calm.Seconds : Between(ShortestLeases, LongestLeases) * _calm.LeaseSeconds);

    /// <summary>A number whose logarithm is uniformly distributed.</summary>
    private double Between(double least, double most) => least * StableMath.Pow(most / least, _random.NextDouble());

    private bool OneIn(int cases) => _random.NextInt(cases) == 0;

    private T Pick<T>(IReadOnlyList<T> items) => items[_random.NextInt(items.Count)];

    private string[] NamesOf(params AgentId[] agents) =>
        [.. agents.Order().Select(agent => _calm.Ended.AgentNames[agent.Index])];
}
