using System.Diagnostics;
using System.Numerics;
using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Forks;
using TaskSwarm.Crews.Machines;
using TaskSwarm.Crews.Peers;
using TaskSwarm.Crews.Protocols;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Crews;

/// <summary>Creates the agents of a crew.</summary>
internal static class CrewAgents
{
    /// <summary>The dispatcher's name.</summary>
    public const string DispatcherName = "dispatcher";

    internal static readonly AgentId DispatcherId = new(0);

    /// <summary>The dispatcher, then one worker for each agent of the plan.</summary>
    internal static IReadOnlyList<AgentBlueprint> Of(CrewPlan plan)
    {
        var tasks = new CrewTaskTable(plan);
        var dispatcher = new AgentBlueprint(DispatcherName, () => new DispatcherAgent(tasks))
        {
            IsLeader = true,
            Body = plan.DispatcherPlace is { } place ? Body.At(place) : null,
        };
        return [dispatcher, .. Members(plan, index => new WorkerAgent(new WorkerPlanView(tasks, index)))];
    }

    internal static bool HasPlaces(CrewPlan plan) => plan.Whole.HasTravel && plan.Whole.Travel is null;

    private static IEnumerable<AgentBlueprint> Members(CrewPlan plan, Func<int, Agent> create)
    {
        bool hasPlaces = HasPlaces(plan);
        return plan.Whole.Agents.Select((agent, index) => new AgentBlueprint(agent.Name, () => create(index))
        {
            Body = hasPlaces ? Body.At(agent.Place) : null,
        });
    }

    private static void WarnOfUnusedFields(ScenarioReading scenario, CrewPlan plan)
    {
        // The rule "plain" turns off re-auctions in every contract net, even in a strategy that lists no rules.
        bool isRead = (scenario.IsByAwardRule && plan.Options.Rule == StrategyOptions.PlainRule)
            || (plan is { ImprovesQueues: true, HasPeers: false } && plan.Options.Rule == StrategyOptions.CentralRule);
        scenario.WarnOfOtherStrategies(isRead ? ["rule"] : []);
        scenario.WarnIfGiven(
            "it does not save the progress of tasks; a task of a workflow can have checkpoint: { every, takes }",
            "supervision.checkpointEvery", "squads.supervision.checkpointEvery");
        if (!HasPlaces(plan))
        {
            scenario.WarnIfGiven("the agents have no places", ScenarioReading.FieldsOfDistance);
            scenario.WarnIfGiven(
                "the agents have no places", "allocation.senseWithin", "allocation.objective.distance");
        }

        if (scenario.HasPeers)
        {
            scenario.WarnIfGiven(
                "peers do no central planning", "allocation.thinking", "allocation.effort", "allocation.maxRounds",
                "allocation.maxReannouncements");
            return;
        }

        Strategy strategy = plan.Strategy;
        if (strategy.Family is StrategyFamily.Auction or StrategyFamily.Consensus)
        {
            scenario.WarnIfGiven($"with {strategy.Name} the dispatcher makes no plan", "allocation.thinking");
        }

        if (strategy.Family == StrategyFamily.Central)
        {
            scenario.WarnIfGiven($"with {strategy.Name} nobody bids", "faults.lie");
        }
    }

    private static Simulation? AssembleAround(ScenarioReading scenario, CrewPlan plan)
    {
        if (Objection(plan) is string reason)
        {
            scenario.RefuseStrategy(reason);
            return null;
        }

        scenario.HasTrades = scenario.IsByAwardRule && plan.HasReauctions;
        if (plan.RadioReach is not null && HasPlaces(plan) && plan.DispatcherPlace is null)
        {
            scenario.Note(
                "the dispatcher has no place, so it reaches every agent at any distance; dispatcher.at gives it one");
        }

        scenario.SelfContainedTasks = SelfContainedTasksOf(plan);
        return scenario.Assemble(Of(plan));
    }

    /// <summary>The tasks that need no dispatcher to split them, form their team or name their inputs.</summary>
    private static IEnumerable<TaskKnownToAll> SelfContainedTasksOf(CrewPlan plan)
    {
        var tasks = new CrewTaskTable(plan);
        foreach ((int whole, AllocationTask task) in plan.Whole.Tasks.Index())
        {
            if (task is { IsCoalition: false, Inputs.Count: 0 } && tasks.DivisibleOf(whole) is null
                && !plan.Cancelled.Contains(whole))
            {
                yield return new TaskKnownToAll(tasks.SpecOf(tasks.NumberOf(whole)), tasks.KnownFrom(whole));
            }
        }
    }

    /// <inheritdoc cref="Simulation.AddedEvents"/>
    private static IEnumerable<Type> AddedEventsOf(CrewPlan plan, Simulation simulation)
    {
        if (plan.Whole.Agents.Any(static agent => agent.Home is not null))
        {
            yield return typeof(HomeReached);
        }

        bool mayHaveTwoHolders = simulation.Faults.Count > 0 || simulation.Network.FixedDelay is null
            || plan.Stragglers is not null || plan.HasPeers;
        if (!plan.AreInputsData && mayHaveTwoHolders)
        {
            yield return typeof(PartSought);
        }
    }

    private static Simulation? AssemblePeers(ScenarioReading scenario, CrewPlan plan)
    {
        if (CrewPeerTaskPlan.Objection(plan) is string reason)
        {
            scenario.RefusePeers(reason);
            return null;
        }

        if (scenario.PeersOf(DispatcherId, [.. plan.Whole.Agents.Select(a => a.Name)], plan.ContractNet) is not { } all)
        {
            return null;
        }

        var peers = new CrewPeerTaskPlan(all, new CrewTaskTable(plan));
        var world = new AgentBlueprint(DispatcherName, () => new PeerWorld(peers));
        return scenario.AssemblePeers(
            [world, .. Members(plan, index => new PeerAgent(new CrewWork(peers, index)))], DispatcherId);
    }

    internal static AgentId[] WorkersOf(CrewPlan plan) =>
        [.. Enumerable.Range(0, plan.Whole.Agents.Count).Select(AgentOf)];

    /// <summary>The id of the agent with an index in the plan.</summary>
    internal static AgentId AgentOf(int place) => new(place + 1);

    /// <summary>The index of an agent in the plan; -1 for the dispatcher.</summary>
    internal static int PlaceOf(AgentId agent) => agent.Index - 1;

    /// <summary>Creates the simulation of a crew with the readers common to all crews; null if the strategy cannot
    /// serve the plan, which is reported.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="plan">Its plan.</param>
    /// <param name="readerOf">
    /// Creates the kind's own reader for one run. That reader forwards events to the crew's log.
    /// </param>
    public static Simulation? Simulate(
        ScenarioReading scenario, CrewPlan plan, Func<CrewLog, IReadOnlyList<Fault>, IRunReader> readerOf)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(plan);
        plan = plan.ForItsSize(scenario);
        WarnOfUnusedFields(scenario, plan);
        bool hasPeers = scenario.HasPeers;
        Simulation? simulation = hasPeers ? AssemblePeers(scenario, plan) : AssembleAround(scenario, plan);
        AuctionBound.NoteIfVoid(scenario, plan, hasFaults: simulation?.Faults.Count > 0);
        var facts = new CrewScenarioFacts(plan);
        LinkSpec link = scenario.Link;
        return simulation is null ? null : simulation with
        {
            Facts = facts,
            AddedEvents = [.. AddedEventsOf(plan, simulation)],
            CreateAudits = () => [new CrewAudit(facts.Tasks)],
            CreateReferee = () => new CrewStormExcuseRules(facts.Tasks),
            Forks = plan.Lists is null ? null : new CrewForkPolicy(plan),
            Scene = () => CrewAnimationLayout.Of(plan),
            CreateReaders = () =>
            {
                var log = new CrewLog(plan, scenario.Name);
                return
                [
                    readerOf(log, simulation.Faults), new CrewMonitor(log, simulation.Faults),
                    new OptimumReader(log, simulation.Faults),
                    .. hasPeers ? [] : ReadersOfProtocol(plan).Append(new CrewWaits(facts.Tasks, link)),
                    .. simulation.Faults.OfType<Fault.Lie>().Take(1).Select(_ => new PromiseLog(plan)),
                ];
            },
        };
    }

    /// <summary>Creates the monitors and counters for the plan's strategy, for one run.</summary>
    internal static IReadOnlyList<IRunReader> ReadersOfProtocol(CrewPlan plan) => plan.Strategy.Family switch
    {
        StrategyFamily.Consensus => [new ConsensusMonitor(plan)],
        StrategyFamily.Auction => [new AuctionLog()],
        StrategyFamily.ContractNet => [new ReauctionLog()],
        _ => [],
    };

    /// <summary>Why no crew can use a strategy, as a message to users; null if crews can use it.</summary>
    public static string? Objection(Strategy strategy)
    {
        ArgumentNullException.ThrowIfNull(strategy);
        return strategy.Name == "large-neighbourhood-search"
            ? "large-neighbourhood-search plans routes of vehicles with loads; tasks here have none"
            : null;
    }

    /// <summary>Why the plan's strategy cannot solve the plan, as a message to users; null if it can.</summary>
    internal static string? Objection(CrewPlan plan) => plan.Strategy.Family != StrategyFamily.ContractNet
        ? plan.Strategies.CreateAllocator(plan.Strategy.Name, plan.Options).CallObjection(plan.Whole)
        : null;
}

/// <summary>Which agents can do which tasks, according to a crew's plan.</summary>
internal sealed class CrewScenarioFacts(CrewPlan plan)
    : IScenarioFacts, IUnreportedShiftPauses, IUnreportedTravel, IPlanningPhaseDuration
{
    public SimDuration Planning => plan.Opening - SimTime.Zero;

    /// <summary>
    /// True for travel between coordinates, which emits no event. Set-ups (<c>Travel</c>) do emit an event.
    /// </summary>
    public bool HasUntoldTravel => Tasks.HasTravel && plan.Whole.Travel is null;

    public CrewTaskTable Tasks { get; } = new(plan);

    public IReadOnlyList<AgentId> Workers { get; } = CrewAgents.WorkersOf(plan);

    public TaskId? Find(string taskName) => Enumerable.Range(0, Tasks.Count)
        .Where(task => Tasks.NameOf(task) == taskName).Select(task => (TaskId?)new TaskId(task)).FirstOrDefault();

    public string? NameOf(TaskId task) =>
        (uint)task.Number < (uint)Tasks.Count ? Tasks.NameOf(task.Number) : null;

    public UnmetConstraint? WhyUnable(AgentId agent, TaskId task)
    {
        int place = CrewAgents.PlaceOf(agent);
        return place < 0 || place >= plan.Whole.Agents.Count || (uint)task.Number >= (uint)Tasks.Count
            ? null
            : Why(plan, place, Tasks.WholeOf(task.Number));
    }

    /// <summary>The tasks never announced. A divisible task counts as announced if its first part was.</summary>
    public IEnumerable<TaskSpec> Unannounced(Predicate<TaskId> isAnnounced) => plan.Whole.Tasks.Index()
        .Select(whole => (Id: new TaskId(Tasks.NumberOf(whole.Index)), whole.Index, Task: whole.Item))
        .Where(whole => !isAnnounced(whole.Id) && !isAnnounced(new TaskId(Tasks.PartsOf(whole.Index, 1)[0])))
        .Select(whole => new TaskSpec(whole.Id, whole.Task.Name)
        {
            Release = SimTime.Max(whole.Task.Release, Tasks.KnownFrom(whole.Index)),
            Due = whole.Task.Due,
        });

    public IEnumerable<TimeSpent> TimesOf(in EventRecord record) => WorkerTimeBreakdown.Of(record.Time, record.Event);

    public IEnumerable<TimeSpent> Absences(AgentId agent, SimTime from, SimTime until) =>
        WorkerTimeBreakdown.Absences(plan, CrewAgents.PlaceOf(agent), from, until);

    public IEnumerable<TimeSpent> WithoutPauses(TimeSpent time) =>
        time is { Use: TimeUse.Work or TimeUse.SetUp, Task: { } task } && Tasks.PausesOf(task.Number) is { } shifts
            ? shifts.Within(time.From, time.Until, plan.Opening)
                .Select(p => time with { From = p.From, Until = p.Until })
            : [time];

    /// <summary>Why an agent cannot take part in a task at all; null if it can.</summary>
    internal static UnmetConstraint? Why(CrewPlan plan, int place, int index)
    {
        AllocationProblem whole = plan.Whole;
        AllocationAgent agent = whole.Agents[place];
        AllocationTask task = whole.Tasks[index];
        ulong missing = task.Skills & ~agent.Skills;
        return whole.IneligibilityOf(place, index) switch
        {
            Ineligibility.None => null,
            Ineligibility.Skills => new(Obstacle.Skill, new CrewReason.LacksSkills(
                string.Join(task.IsCoalition ? " or " : " and ", plan.SkillsOf(missing)),
                BitOperations.PopCount(missing) > 1)),
            Ineligibility.Excluded => new(Obstacle.Skill, new CrewReason.NotEligible()),
            Ineligibility.Memory => new(Obstacle.Room, new CrewReason.TooLittleMemory()),
            Ineligibility.Slots => new(Obstacle.Room, new CrewReason.TooFewSlots(agent.Slots, task.Slots)),
            Ineligibility.Budget =>
                new(Obstacle.Room, new CrewReason.BudgetTooSmall(agent.Budget, whole.Need[place, index])),
            var other => throw new UnreachableException($"no reason is given for {other}"),
        };
    }
}
