using System.Reflection;
using Akka.Actor;
using TaskSwarm.Actors;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm;

/// <summary>
/// Agents, their network, and a seed. Runs are deterministic: the same swarm gives the same run, bit for bit, with any
/// number of threads. It can be run any number of times.
/// </summary>
public sealed class Swarm
{
    private readonly ulong _seed;
    private readonly LinkSpec _link;
    private readonly List<AgentBlueprint> _agents = [];
    private readonly SortedDictionary<string, IReadOnlyList<AgentId>> _groups = new(StringComparer.Ordinal);
    private readonly HashSet<string> _names = new(StringComparer.Ordinal);
    private readonly Dictionary<(int, int), LinkSpec> _links = [];
    private readonly List<SampleSpec> _samples = [];
    private readonly List<UserMetricSpec> _measures = [];
    private readonly HashSet<Assembly> _code = [];
    private (TaskSpec[] Tasks, int Workers) _work = ([], 0);
    private int _linkedGroups;
    private RunActors _actors = new();

    /// <summary>A swarm without agents, with the same latency for all messages.</summary>
    /// <param name="seed">The seed of all random numbers.</param>
    /// <param name="latency">Message latency; above zero.</param>
    public Swarm(ulong seed, SimDuration latency)
        : this(seed, new LinkSpec(latency))
    {
    }

    /// <summary>A swarm without agents, with jitter, loss, bandwidth or range on its links.</summary>
    /// <param name="seed">The seed of all random numbers.</param>
    /// <param name="link">The link between any two agents, unless <see cref="Connect"/> sets another.</param>
    public Swarm(ulong seed, LinkSpec link)
    {
        _seed = seed;
        _link = link;
    }

    /// <summary>Number of threads for a run, 1 to 1024; default: one per core. The result is the same.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>Whether each agent is an Akka actor, below the supervisor of its squad. Without actors the threads call
    /// the agents directly, which takes less time and memory. The result is the same.</summary>
    public bool HasActors { get; init; } = true;

    /// <summary>The actor system in which the agents live, at <c>/user/runs/swarm/region-K/SQUAD/AGENT</c>; null: one
    /// that the runs of this process share. A run fails if this one is terminated before it has ended.</summary>
    public ActorSystem? ActorSystem { get; init; }

    /// <summary>Maximum simulated seconds per real second, so that actors outside the run can take part; null for no
    /// limit. With an <see cref="ActorSystem"/>, or after <see cref="ActorOf"/>, a run that has no events left waits
    /// for messages from outside.</summary>
    public double? Pace { get; init; }

    /// <summary>The shape of space, for agents with a position.</summary>
    public WorldSpec World { get; init; } = WorldSpec.Unbounded;

    /// <summary>Supervision policy for agents outside the <see cref="Squads"/>.</summary>
    public SupervisionPolicy Supervision { get; init; } = SupervisionPolicy.Default;

    /// <summary>How to handle an exception in an agent's code; by default it ends the run, unless a
    /// <see cref="SupervisionPolicy.Decider"/> supervises the agent.</summary>
    public ErrorPolicy OnError { get; init; } = ErrorPolicy.Escalate;

    /// <summary>Squads with their own supervision policies, for the agents assigned to them.</summary>
    public IList<SquadSpec> Squads { get; } = [];

    /// <summary>Injected faults: crashes, slow-downs, silence and false bids.</summary>
    public IList<Fault> Faults { get; } = [];

    /// <summary>Intervals in which some agents cannot reach others.</summary>
    public IList<LinkCut> Cuts { get; } = [];

    /// <inheritdoc cref="Simulation.Responders"/>
    public IDictionary<string, Func<string, CancellationToken, Task<string>>> Responders { get; } =
        new SortedDictionary<string, Func<string, CancellationToken, Task<string>>>(StringComparer.Ordinal);

    /// <summary>Adds an agent.</summary>
    /// <param name="name">Its name, also that of its own group.</param>
    /// <param name="create">Creates the agent: at the start of a run, and again after each crash.</param>
    /// <param name="position">Initial position in metres; null for an agent without a position.</param>
    /// <param name="squad">One of <see cref="Squads"/>.</param>
    /// <returns>Its number, the address for messages.</returns>
    /// <exception cref="ArgumentException">The name is taken.</exception>
    public AgentId Add(string name, Func<Agent> create, Vec3? position = null, string squad = SquadSpec.DefaultName)
    {
        ArgumentNullException.ThrowIfNull(create);
        _code.Add(create.Method.Module.Assembly);
        return Add(name, 1, _ => create(), position is Vec3 at ? _ => at : null, squad)[0];
    }

    /// <summary>Adds an agent called <c>initiator</c> that allocates tasks by the contract net, each when it is
    /// released, and ends the run when all are closed. For more, derive from <see cref="Initiator"/>.</summary>
    /// <param name="tasks">The tasks, with unique numbers or without any.</param>
    /// <param name="participants">The agents that bid; derived from <see cref="Participant"/>.</param>
    /// <exception cref="ArgumentException">There are tasks already, or two have the same number.</exception>
    public AgentId AddTasks(IEnumerable<TaskSpec> tasks, IReadOnlyList<AgentId> participants) =>
        AddInitiator(tasks, participants, null, null);

    /// <summary>Adds an agent called <c>initiator</c> that allocates tasks by the contract net, with other timeouts,
    /// limits or another award rule than the usual ones.</summary>
    /// <param name="tasks">The tasks, with unique numbers or without any.</param>
    /// <param name="participants">The agents that bid; derived from <see cref="Participant"/>.</param>
    /// <param name="options">Timeouts and limits. If they change heartbeats, the participants' constructors need them
    /// too; the run is refused otherwise.</param>
    /// <param name="rule">Chooses among the bids; null for the lowest cost.</param>
    /// <exception cref="ArgumentException">There are tasks already, or two have the same number.</exception>
    public AgentId AddTasks(
        IEnumerable<TaskSpec> tasks,
        IReadOnlyList<AgentId> participants,
        ContractNetOptions options,
        IAwardRule? rule = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        return AddInitiator(tasks, participants, options, rule);
    }

    private AgentId AddInitiator(
        IEnumerable<TaskSpec> tasks, IReadOnlyList<AgentId> participants, ContractNetOptions? options, IAwardRule? rule)
    {
        TaskSpec[] all = TaskListInitiator.Number([.. tasks]);
        AgentId id = all.GroupBy(static t => t.Id).FirstOrDefault(static g => g.Count() > 1)?.ToArray() is { } twice
            ? throw new ArgumentException(
                $"Two tasks have the same number: {twice[0].Name} and {twice[1].Name}.", nameof(tasks))
            : Add("initiator", () => new TaskListInitiator(all, participants, options, rule));
        _work = (all, participants.Count);
        return id;
    }

    /// <summary>Adds a group of agents, named <c>courier-01</c>, <c>courier-02</c> and so on.</summary>
    /// <param name="name">The group's name; a single agent has the same name, without a number.</param>
    /// <param name="count">Number of agents, at least 1.</param>
    /// <param name="create">Creates an agent from its index in the group, from 0: at the start of a run, and again
    /// after each crash.</param>
    /// <param name="position">Initial position of each agent in metres; null for agents without a position.</param>
    /// <param name="squad">One of <see cref="Squads"/>.</param>
    /// <returns>Their numbers, the addresses for messages.</returns>
    /// <exception cref="ArgumentException">The name is taken.</exception>
    public IReadOnlyList<AgentId> Add(
        string name,
        int count,
        Func<int, Agent> create,
        Func<int, Vec3>? position = null,
        string squad = SquadSpec.DefaultName)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);
        ArgumentNullException.ThrowIfNull(create);
        string[] names = [.. NumberedNames.Of(name, count)];
        if (_groups.ContainsKey(name) || names.FirstOrDefault(_names.Contains) is not null)
        {
            throw new ArgumentException(
                $"There is an agent or a group called {name} already; names must be unique.", nameof(name));
        }

        int first = _agents.Count;
        _code.Add(create.Method.Module.Assembly);
        _names.UnionWith(names);
        _agents.AddRange(names.Select((each, i) => new AgentBlueprint(each, () => create(i))
        {
            Body = position is null ? null : Body.At(position(i)),
            Squad = squad,
        }));
        return _groups[name] = [.. Enumerable.Range(first, count).Select(static n => new AgentId(n))];
    }

    /// <summary>
    /// The agents of a group. Agents are created after all groups have been added, so they can refer to each other:
    /// <c>swarm.Add("node", 50, i => new Node(swarm.Group("node")))</c>.
    /// </summary>
    /// <exception cref="ArgumentException">There is no such group.</exception>
    public IReadOnlyList<AgentId> Group(string name) =>
        _groups.TryGetValue(name, out IReadOnlyList<AgentId>? agents)
            ? agents
            : throw new ArgumentException($"There is no group {name}, only: {string.Join(", ", _groups.Keys)}.");

    /// <summary>Sets the link between two groups, in both directions.</summary>
    /// <param name="group">A group.</param>
    /// <param name="other">Another group, or the same one for its internal links.</param>
    /// <param name="link">Their link.</param>
    /// <exception cref="ArgumentException">There is no such group.</exception>
    public void Connect(string group, string other, LinkSpec link)
    {
        int a = NetworkGroup(group);
        int b = NetworkGroup(other);
        _links[(a, b)] = _links[(b, a)] = link;
    }

    /// <summary>
    /// Measures the agents at 0, <paramref name="every"/>, twice that, and so on, and at the end of the run, for
    /// <see cref="SwarmResult.Samples"/>: <c>swarm.Sample&lt;Person&gt;("sick", 1.Days(), all => all.Count(p =>
    /// p.IsSick))</c>. The run and its digest stay the same, and the values do not depend on the number of threads.
    /// </summary>
    /// <remarks>Agents are read between two windows, so a value includes all reactions up to its instant, and may
    /// include those of less than one latency after it. A run fails at more than a million values of one sample.
    /// </remarks>
    /// <typeparam name="TAgent">The class of the agents, or a base class.</typeparam>
    /// <param name="name">The sample's name, in results, tables and plots.</param>
    /// <param name="every">Above zero.</param>
    /// <param name="measure">Gets the agents that have not stopped, in the order of their numbers, and must not change
    /// them. NaN stands for no value.</param>
    /// <param name="chart">The label of the vertical axis in plots; samples with the same label share a panel.</param>
    /// <exception cref="ArgumentException">The name is taken, or the interval is not above zero.</exception>
    public void Sample<TAgent>(
        string name, SimDuration every, Func<IReadOnlyList<TAgent>, double> measure, string chart = "")
        where TAgent : Agent
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(every, SimDuration.Zero);
        ArgumentNullException.ThrowIfNull(measure);
        ArgumentNullException.ThrowIfNull(chart);
        if (_samples.Exists(sample => sample.Name == name))
        {
            throw new ArgumentException($"There is a sample called {name} already.", nameof(name));
        }

        _samples.Add(new SampleSpec(name, every, chart, agents => measure([.. agents.OfType<TAgent>()])));
    }

    /// <summary>
    /// Adds a metric that is computed when a run has completed, for <see cref="SwarmResult.Metrics"/>, summaries and
    /// comparisons: <c>swarm.Measure("made", result => result.Agents&lt;Machine&gt;().Sum(m => m.Made))</c>. The run
    /// and its digest stay the same, and the value does not depend on threads or nodes.
    /// </summary>
    /// <param name="name">The metric's name. An ending such as <c>.seconds</c> or <c>.share</c> is its unit.</param>
    /// <param name="measure">Gets the result, with the measures that were added before. NaN stands for no value; an
    /// exception fails the run.</param>
    /// <param name="higherIsBetter">Lets comparisons name the best setting, and test whether that is chance; null if
    /// neither direction is better.</param>
    /// <exception cref="ArgumentException">The name is taken, or contains a wildcard or a comma.</exception>
    public void Measure(string name, Func<SwarmResult, double> measure, bool? higherIsBetter = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentNullException.ThrowIfNull(measure);
        if (name.AsSpan().ContainsAny(@"*?,\"))
        {
            throw new ArgumentException($@"The name of the measure {name} must not contain * ? , or \.", nameof(name));
        }

        if (_measures.Exists(other => other.Name == name) || KindVocabulary.Default.Find(name) is not null)
        {
            throw new ArgumentException($"There is a metric called {name} already; choose another name.", nameof(name));
        }

        _measures.Add(new UserMetricSpec(name, measure, higherIsBetter));
    }

    /// <summary>Runs the swarm.</summary>
    /// <param name="until">Simulated time limit; the run ends earlier if no event is left or an agent calls
    /// <see cref="AgentContext.FinishRun"/>.</param>
    /// <param name="cancellation">Ends the run early; the result then covers the time simulated so far.</param>
    /// <exception cref="SwarmFailedException">An agent, a sample or a measure threw an exception.</exception>
    /// <exception cref="ArgumentException">A latency is not above zero, or an agent names an unknown squad.</exception>
    /// <exception cref="InvalidOperationException">A message type is mutable, two agents are the same object, bids
    /// cannot arrive in time, or an object that several agents hold has changed. Changed slots of an array or list
    /// only get a warning on standard error.</exception>
    /// <exception cref="NotSupportedException">An agent has an <c>async</c> reaction, or a field that cannot be saved
    /// for a restart.</exception>
    /// <exception cref="ActorRuntimeException">The <see cref="ActorSystem"/> was terminated.</exception>
    public async Task<SwarmResult> RunAsync(SimDuration until, CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(until, SimDuration.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(Threads, 1);
        try
        {
            Simulation simulation = Simulate(until);
            return await Task.Run(() => Run(simulation, cancellation), CancellationToken.None);
        }
        finally
        {
            _actors.End();
            _actors = new RunActors();
        }
    }

    /// <summary>The actor of an agent in the current run, or in the next run if none is under way. A message that an
    /// outside actor tells it becomes an event of the run, and what the agent sends to <see cref="AgentId.Outside"/>
    /// goes to that outside actor.</summary>
    /// <param name="agent">The agent's name.</param>
    /// <exception cref="ArgumentException">There is no agent of this name, or it has stopped.</exception>
    /// <exception cref="OperationCanceledException">The run has ended without creating actors, or the
    /// <see cref="ActorSystem"/> was terminated.</exception>
    public Task<IActorRef> ActorOf(string agent) =>
        _actors.ActorOf(agent).WaitAsync(ActorSystem is null ? default : ShutdownSignal.Of(ActorSystem).Token);

    /// <summary>The swarm as a simulation for the kernel's hosts.</summary>
    /// <param name="until">Simulated time limit.</param>
    public Simulation Simulate(SimDuration until) => new()
    {
        Name = "swarm",
        Kind = "swarm",
        Strategy = "none",
        Seed = _seed,
        End = SimTime.Zero + until,
        Network = Network(),
        Agents = [.. _agents],
        Squads = [new SquadSpec(SquadSpec.DefaultName, Supervision), .. Squads],
        HasSquadsInCode = true,
        World = World,
        Faults = [.. Faults],
        OnError = OnError,
        Responders = Responders.ToDictionary(StringComparer.Ordinal),
        Scene = () => new Scene
        {
            Groups = [.. _groups.OrderBy(g => g.Value[0]).Select(g => new AgentGroup(g.Key, g.Value))],
        },
        Workers = _work.Workers,
        Unannounced = isAnnounced => _work.Tasks.Where(task => !isAnnounced(task.Id)),
        CreateReaders = Readers(keepsEvents: true),
        CreateMonitors = StandardMonitors.Create,
        Measures = [.. _measures.Select(static measure => (measure.Name, measure.HigherIsBetter))],
    };

    /// <summary>The link between agents for which <see cref="Connect"/> has set none.</summary>
    internal LinkSpec Link => _link;

    internal bool HasSamples => _samples.Count > 0;

    /// <summary>Creates the readers for a run of this swarm. The <see cref="EventCollector"/> is included if
    /// <paramref name="keepsEvents"/> is true, or if there are measures, which need it.</summary>
    internal Func<IReadOnlyList<IRunReader>> Readers(bool keepsEvents)
    {
        SampleSpec[] specs = [.. _samples];
        IRunReader[] measures = _measures.Count == 0 ? [] : [new UserMetricEvaluator([.. _measures])];
        int agents = _agents.Count;
        var program = new MemberUsageScanner([.. _code.Where(static assembly => assembly != typeof(Swarm).Assembly)]);
        return () =>
        {
            IRunReader[] always =
            [
                new SharedObjectChangeCheck(), new SwarmWaits(_link, agents), new IgnoredStatements(program),
                new TaskNumberWatch(),
            ];
            IRunReader[] first = keepsEvents || measures.Length > 0
                ? [new EventCollector(), .. always, .. measures]
                : always;
            SampleSeries[] samples = [.. specs.Select(static spec => new SampleSeries(spec))];
            return samples.Length == 0 ? first : [.. first, .. samples, new SamplePlot(samples)];
        };
    }

    private SwarmResult Run(Simulation simulation, CancellationToken cancellation)
    {
        using var gateway = new AnswerGateway(FunctionResponder.AllOf(simulation), new ResponseCache());
        var run = new RunCore(simulation, regions: 1) { Gateway = gateway };
        SwarmChecks.Require(run);
        SwarmChecks.WriteWarnings(simulation, Console.Error);
        if (ActorSystem is not null)
        {
            _actors.AreAwaited = true;
        }

        var options = new ActorHostOptions
        {
            HasActors = HasActors,
            System = ActorSystem,
            Workers = Threads,
            AdaptsRegions = true,
            RunName = simulation.Name,
            Actors = HasActors ? _actors : null,
            Pace = Pace,
        };
        RunResult result = ActorHost.Run(run, options, cancellation);
        if (run.Questions.Unanswered is string unanswered)
        {
            throw new InvalidOperationException($"The run has stopped at {result.SimulatedTime}: {unanswered}");
        }

        SharedObjectChangeCheck watch = result.Reader<SharedObjectChangeCheck>()!;
        foreach (string? warning in result.Reader<IgnoredStatements>()!.Advice.Append(watch.Warning))
        {
            // Write to standard error, since many programs never print the summary.
            if (warning is not null)
            {
                Console.Error.WriteLine($"warning: {warning}");
            }
        }

        // A race on a shared object may be what made an agent fail, so it is reported first.
        if (watch.Complaint is string complaint)
        {
            throw new InvalidOperationException(complaint);
        }

        if (result.Failure is RunFailure failure)
        {
            throw new SwarmFailedException(failure);
        }

        return new SwarmResult(result, [.. run.Cells.Select(static cell => cell.Agent)]);
    }

    /// <summary>Adds an agent that is part of the simulated world: see <see cref="AgentBlueprint.IsEnvironment"/>.
    /// </summary>
    internal AgentId AddEnvironment(string name, Func<Agent> create)
    {
        AgentId agent = Add(name, create);
        _agents[agent.Index] = _agents[agent.Index] with { IsEnvironment = true };
        return agent;
    }

    private NetworkModel Network()
    {
        int[] groups = [.. Enumerable.Range(0, _linkedGroups + 1)];
        LinkSpec[] links = [.. groups.SelectMany(a => groups.Select(b => _links.GetValueOrDefault((a, b), _link)))];
        return new NetworkModel(groups.Length, links, [.. Cuts]);
    }

    /// <summary>A group's number in the network; 0 for all groups without links of their own.</summary>
    private int NetworkGroup(string name)
    {
        IReadOnlyList<AgentId> agents = Group(name);
        if (_agents[agents[0].Index].NetworkGroup == 0)
        {
            _linkedGroups++;
            foreach (AgentId agent in agents)
            {
                _agents[agent.Index] = _agents[agent.Index] with { NetworkGroup = _linkedGroups };
            }
        }

        return _agents[agents[0].Index].NetworkGroup;
    }
}
