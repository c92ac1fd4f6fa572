using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format.Sections;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Scenarios.Settings;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>The context in which a scenario is read. <paramref name="Fields"/> collects the problems with its fields,
/// <paramref name="Problems"/> all others.</summary>
internal sealed record ScenarioContext(
    IScenarioKind Kind, StrategyCatalog Strategies, SectionProblems Fields, Problems Problems,
    CompanionFiles Companions, ScenarioSetting Setting, UnusedFields Unused);

/// <summary>When and where a scenario takes place, and what its kind remarks on it.</summary>
/// <param name="Calendar">Its dates, if it has any.</param>
/// <param name="Map">Its projection, if it has degrees.</param>
/// <param name="Notes">Receives what was assumed.</param>
/// <param name="Lacks">Receives what keeps a stored run from being simulated again.</param>
internal sealed record ScenarioSetting(
    RunCalendar? Calendar, MapProjection? Map, List<string> Notes, List<Problem> Lacks)
{
    /// <summary>Whether a run has begun with the scenario. Its overrides then look as if they were in its file.
    /// </summary>
    public bool IsAccepted { get; init; }

    /// <summary>Receives those of the notes that have a topic.</summary>
    public List<(NoteTopic Topic, string Note)> Topics { get; } = [];
}

/// <summary>A scenario with valid fields, from which a kind builds its <see cref="Simulation"/>.</summary>
/// <typeparam name="TSections">The record of the kind's own fields.</typeparam>
public sealed class ScenarioReading<TSections> : ScenarioReading
{
    internal ScenarioReading(ScenarioHead head, TSections sections, ScenarioContext context)
        : base(head, context) => Sections = sections;

    /// <summary>The kind's own fields.</summary>
    public TSections Sections { get; }
}

/// <summary>The part of a scenario that is common to all kinds.</summary>
public abstract partial class ScenarioReading
{
    private const string BiddersField = "allocation.bidders";

    private readonly AllocationSection _allocation;
    private readonly InitiatorChoice _statedInitiator;
    private readonly ScenarioContext _context;
    private readonly Problems _problems;

    /// <summary>The strategy that the scenario names. For a program's own bid, the kind sees its default one.</summary>
    private readonly Strategy _chosen;
    private CommonSections _common;
    private SimDuration? _failureNoticedWithin;

    /// <summary>The rules that the kind follows under every strategy.</summary>
    private string[] _rulesOfKind = [];

    private protected ScenarioReading(ScenarioHead head, ScenarioContext context)
    {
        _context = context;
        _problems = context.Problems;
        _common = head.Common;
        _chosen = AllocationSection.Find(Strategies, head.Allocation.Strategy.Value)!;
        Strategy strategy =
            _chosen.BidRule is null ? _chosen : AllocationSection.Find(Strategies, context.Kind.DefaultStrategy)!;
        _allocation = head.Allocation.For(strategy);
        _statedInitiator = head.Allocation.Initiator.Value;
        bool areAwardsFinal =
            AreAwardsFinal || (HasOutsideRules && _allocation.Rule?.Value == StrategyOptions.CentralRule);
        Allocation = InTimeForBids(_allocation.ToSettings(strategy, areAwardsFinal, TalkTime), Link.Latency);
        if (_chosen.BidRule is not null || _allocation.Outside.Contains(OutsideDecision.Bid))
        {
            // It has an effect even in a kind that ignores the rest of the section.
            context.Unused.Exempt([BiddersField]);
        }
    }

    /// <summary>A bid that takes the whole reply time is in time, but the timer would come before it.</summary>
    private static AllocationSettings InTimeForBids(AllocationSettings settings, SimDuration latency) =>
        settings.ContractNet.ReplyWithin != latency * 2 ? settings : settings with
        {
            ContractNet = settings.ContractNet with { ReplyWithin = (latency * 2) + new SimDuration(1) },
        };

    /// <summary>The common fields that act on the distance between agents, for <see cref="WarnIfGiven"/> in a scenario
    /// whose agents have no places.</summary>
    public static IReadOnlyList<string> FieldsOfDistance { get; } =
        ["network.range", "network.links.range", "network.fading"];

    /// <summary>The scenario's name.</summary>
    public string Name => _common.Name;

    /// <summary>The seed of every random stream.</summary>
    public ulong Seed => (ulong)_common.Seed;

    /// <summary>The end of the run.</summary>
    public SimTime End => SimTime.Zero + _common.Duration;

    /// <summary>When the run takes place; null if the scenario has no date.</summary>
    public RunCalendar? Calendar => _context.Setting.Calendar;

    /// <summary>Where on the Earth it takes place; null if the scenario has no degrees.</summary>
    public MapProjection? Map => _context.Setting.Map;

    /// <summary>The allocation settings.</summary>
    public AllocationSettings Allocation { get; private set; }

    /// <summary>Whether the user's code makes bids or awards, which nothing may then overrule.</summary>
    public bool HasOutsideRules => HasOutsideProgram || _chosen.BidRule is not null;

    /// <summary>Whether that code is a program outside the run. Each of its answers is awaited and stored, so it cannot
    /// be asked as often as a re-auction would, and awards are final.</summary>
    public bool HasOutsideProgram => _allocation.Outside.Count > 0;

    /// <summary>Whether no re-auction may follow a call: an outside program decides, or the call has set a price.
    /// </summary>
    public bool AreAwardsFinal => HasOutsideProgram || _allocation.Payment is not null;

    /// <summary>Whether agents trade the strategy's awards afterwards, unless the rule is <c>plain</c>. The summary
    /// then tells the author of a strategy so. Kinds set it before <see cref="Assemble"/>.</summary>
    public bool HasTrades { get; set; }

    /// <summary>False if no agent ever bids, so that the network may be slower than the timeout for bids.</summary>
    public bool HasBids { get; set; } = true;

    /// <summary>Whether agents are <see cref="IMovesWhileDown"/>, so that a crash can say what they do then.</summary>
    public bool HasFlyingAgents { get; set; }

    /// <summary>Gives a contract net of many agents a directory, unless the scenario has chosen. Kinds call this where
    /// a directory costs less than 1% of quality, before they read <see cref="Allocation"/>.</summary>
    /// <param name="agents">How many agents could be called.</param>
    /// <param name="directoryAbove">The largest fleet in which all are called.</param>
    /// <param name="first">How many agents are called first; null for the usual number.</param>
    /// <returns>The settings, which <see cref="Allocation"/> has from now on.</returns>
    public AllocationSettings ForFleet(int agents, int directoryAbove, int? first = null)
    {
        if (_allocation.Directory.IsAutomatic && IsByAwardRule && !HasPeers && agents > directoryAbove)
        {
            DirectoryOptions directory = first is { } count ? new() { First = count } : new();
            Allocation = Allocation with { ContractNet = Allocation.ContractNet with { Directory = directory } };
        }
        return Allocation;
    }

    /// <summary>Lets the heartbeat follow the work, unless the scenario states it; see
    /// <see cref="DefaultHeartbeat.For"/>. Kinds call this before they read <see cref="Allocation"/>.</summary>
    /// <returns>The settings, which <see cref="Allocation"/> has from now on.</returns>
    public AllocationSettings ForWork(
        IEnumerable<SimDuration> work, SimDuration span, SimDuration? window, int agents = 0)
    {
        SimDuration heartbeat = _allocation.Heartbeat ?? new SimDuration(Math.Max(
            DefaultHeartbeat.For(work, span, window, Link, agents).Micros,
            DefaultHeartbeat.ShortestAt(TalkTime).Micros));
        Allocation = Allocation with { ContractNet = Allocation.ContractNet with { Heartbeat = heartbeat } };

        // Leases are checked once in a heartbeat.
        _failureNoticedWithin = Allocation.ContractNet.Lease + heartbeat;
        return Allocation;
    }

    /// <summary>What the strategy minimises, in words for the summary. Kinds set it before <see cref="Assemble"/>.
    /// </summary>
    public string? ObjectiveText { get; set; }

    /// <summary>Squads of the kind. Unless the file declares them, they are below the default one, with its policies.
    /// </summary>
    public IEnumerable<string> OwnSquads { get; set; } = [];

    /// <summary>The award rule of the strategy. Stateless: agents may share it.</summary>
    public IAwardRule AwardRule => Strategies.CreateAwardRule(Allocation.Strategy.Name, Allocation.Options);

    /// <summary>Whether the strategy decides each call for proposals separately, by <see cref="AwardRule"/>.</summary>
    public bool IsByAwardRule => Allocation.Strategy.Family == StrategyFamily.ContractNet;

    /// <summary>Creates a rule that decides batches of calls, for strategies other than contract nets. It may learn, so
    /// agents must not share it.</summary>
    public IBatchRule NewBatchRule() =>
        new AllocatorBatchRule(NewBatchAllocator()) { NeedsNeutralOrder = Allocation.Strategy.NeedsNeutralOrder };

    /// <summary>Why the strategy cannot decide batches of this size; null if it can.</summary>
    public string? BatchObjection(int agents, int tasks) =>
        BatchStrategies.RuleObjection(Allocation.Strategy, Allocation.Options)
        ?? AllocatorBatchRule.Objection(NewBatchAllocator(), agents, tasks);

    /// <summary>All strategies.</summary>
    public StrategyCatalog Strategies => _context.Strategies;

    /// <summary>How many items of a list the run started with. Forks have added the others: number their tasks after
    /// all that the run knew before.</summary>
    /// <param name="member">The parameter or property of the kind's record, by <c>nameof</c>; or the path of a
    /// list within one, such as <c>mission.legs[0].visit</c>.</param>
    /// <param name="count">The present number of items.</param>
    public int CountAtStart(string member, int count) => _common.StartedWith
        .Where(list => string.Equals(list.Key, OverrideApplier.KeyOfList(member), StringComparison.OrdinalIgnoreCase))
        .Select(list => Math.Min(list.Value, count)).DefaultIfEmpty(count).First();

    /// <summary>The default link, for agents in no entry of <c>network.links</c>.</summary>
    public LinkSpec Link => _common.Network.Base;

    /// <summary>The most links that a message crosses: <c>network.hops</c>.</summary>
    public int Hops => Link.Hops;

    /// <summary>Takes from a program's link what the scenario does not say about <see cref="Link"/>.</summary>
    internal void UseLinkAsDefault(LinkSpec link) =>
        _common = _common with { Network = _common.Network.WithDefaults(link, key => States("network", key)) };

    /// <summary>Reports that a program has thrown an exception for the values of its settings.</summary>
    internal void RefuseSettings(IEnumerable<Field> settings, Exception error) =>
        _problems.Add(SettingsRecord.Refusal(_context.Fields.Map, settings, error));

    /// <summary>The greatest message delay over all links, with jitter and relays; ignores bandwidth.</summary>
    public SimDuration TalkTime => _common.Network.Links.Select(l => l.Change(Link)).Append(Link)
        .Select(l => l.Latency + l.Jitter).Max() * Link.Hops;

    /// <summary>The latencies between some agents, which are all of the run; null if they are the same everywhere.
    /// Unknown names are reported when the run is assembled.</summary>
    internal LinkLatencies? LatenciesOf(IReadOnlyList<string> names)
    {
        if (_common.Network.Links.All(link => link.Change(Link).Latency == Link.Latency)
            || names.Distinct().Count() < names.Count)
        {
            return null;
        }

        var roster = new Roster(names, new Problems());
        int[] groups = NetworkPlan.Make(_common.Network, roster, names.Count, cuts: [], out NetworkModel network);
        return new LinkLatencies(network, groups, Link.Latency);
    }

    /// <summary>The GPS outages of the first agents of the run, for a kind that needs them before it assembles it.
    /// </summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public IEnumerable<Fault.GpsOutage> GpsOutagesOf(IReadOnlyList<string> names)
    {
        // The problems of all faults are reported when the run is assembled.
        var unreported = new Problems();
        var plan = new FaultPlan(new Roster(names, unreported), End, unreported);
        foreach (GpsFault outage in _common.Faults.OfType<GpsFault>())
        {
            outage.AddTo(plan);
        }

        return plan.Faults.Cast<Fault.GpsOutage>();
    }

    /// <inheritdoc cref="NetworkSection.ShortestReach"/>
    public double? ShortestReach => _common.Network.ShortestReach();

    /// <summary>The text of a file that the scenario names, uncompressed; null and an error if it is unreadable or too
    /// large. The path is relative to the scenario's folder, the limit in bytes.</summary>
    public string? ReadText(string path, out Problem? error, int most = ScenarioLimits.FileBytes) =>
        _context.Companions.ReadText(path, out error, most);

    /// <summary>The bytes of a file that the scenario names.</summary>
    /// <param name="path">The file, relative to the scenario's folder.</param>
    /// <param name="read">Reads a file by its path; its exceptions are propagated.</param>
    /// <exception cref="InvalidDataException">The copy of the file in a stored run or from another node is damaged.
    /// </exception>
    public byte[] ReadBytes(string path, Func<string, byte[]> read) => _context.Companions.ReadBytes(path, read);

    /// <summary>The path of a file that the scenario names, relative to the scenario's folder.</summary>
    public string Resolve(string path) => _context.Companions.Resolve(path);

    /// <summary>The files that may be the one which a stored run has known by a full path, the likeliest first. Its
    /// folder may have been renamed or moved since, so compare their contents with a checksum.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public IEnumerable<string> CandidatesFor(string path) => _context.Companions.CandidatesFor(path);

    /// <summary>A plan that is made before a run and stored with it, so that forks and later versions have the same.
    /// </summary>
    /// <param name="subject">What is planned. A fork that changes this gets a new plan.</param>
    /// <param name="plan">Makes the plan.</param>
    /// <returns>Null for a run that was stored without any plan.</returns>
    public string? PlanOnce(string subject, Func<string> plan) => _context.Companions.PlanOnce(subject, plan);

    /// <summary>Where a kind begins the mapping of each table that it reads itself.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TableMappings Mappings => _context.Companions.Mappings;

    /// <summary>The indices of names and patterns in a list of names; reports those without a match.</summary>
    public IEnumerable<int> Find(IReadOnlyList<Located<string>> patterns, IReadOnlyList<string> names) =>
        new Roster(names, _problems).Find(patterns).Select(found => found.Index);

    /// <summary>The index of a name among a few; -1 and a problem that lists them if it is none of them.</summary>
    public int IndexOf(Located<string> name, string[] known, string what)
    {
        int index = Array.IndexOf(known, name.Value);
        if (index < 0)
        {
            Problem(name.Problem(
                $"\"{name.Value}\"", $"{what}: {string.Join(", ", known)}", Suggestion.DidYouMean(name.Value, known)));
        }

        return index;
    }

    /// <summary>Reports a problem with one of the kind's fields; the scenario is then rejected.</summary>
    /// <param name="member">The parameter or property of the kind's record, by <c>nameof</c>.</param>
    /// <param name="found">What was found, as a noun phrase.</param>
    /// <param name="expected">The valid value, as a noun phrase.</param>
    /// <param name="hint">Further advice.</param>
    public void Problem(string member, string found, string expected, string? hint = null) =>
        _context.Fields.Add(member, found, expected, hint);

    /// <summary>Tells the user, before the run, what had to be assumed.</summary>
    public void Note(string sentence) => _context.Setting.Notes.Add(sentence);

    /// <summary>Adds a note that commands can select by its topic.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void NoteOn(NoteTopic topic, string sentence)
    {
        Note(sentence);
        _context.Setting.Topics.Add((topic, sentence));
    }

    /// <summary>Warns of each of some fields that the scenario gives, since it has no effect there.</summary>
    /// <param name="reason">Why not, as a clause that follows "because".</param>
    /// <param name="fields">Paths without indices, such as <c>allocation.objective</c> or <c>faults.lie</c>. The key
    /// <c>*</c> stands for all fields of a section, other than the strategy and the initiator.</param>
    public void WarnIfGiven(string reason, params IReadOnlyList<string> fields) => _context.Unused.Warn(reason, fields);

    /// <summary>Warns of the entries of a list that never happen, since their time is not before <see cref="End"/>.
    /// </summary>
    /// <param name="field">The path of their time without indices, such as <c>incidents.at</c>.</param>
    /// <param name="origin">The instant from which that time counts.</param>
    public void WarnIfAfterEnd(string field, SimTime origin) => _context.Unused.WarnIfAfterEnd(field, origin, End);

    /// <summary>Warns of the fields of <c>allocation</c> that belong to other strategies than the chosen one.</summary>
    /// <param name="readByKind">Those of these fields that the kind reads itself, under every strategy.</param>
    public void WarnOfOtherStrategies(params IReadOnlyList<string> readByKind)
    {
        const string Effort = "allocation.effort";
        Strategy strategy = Allocation.Strategy;
        _rulesOfKind = readByKind.Contains("rule")
            ? [StrategyOptions.ReauctionRule, StrategyOptions.PlainRule, StrategyOptions.CentralRule]
            : [];
        if (Allocation.Options.Effort < 1 && _context.Unused.IsInFile(Effort))
        {
            // It shortens the searches with which the file's own strategy is compared.
            _context.Unused.Exempt([Effort]);
        }

        if (strategy.Fields is { } read)
        {
            IEnumerable<string> unread = UnusedFields.OfStrategies.Except(read).Except(readByKind);
            WarnIfGiven($"the strategy {strategy.Name} does not use it", [.. unread.Select(f => $"allocation.{f}")]);
        }

        if (Allocation.Options.Rule is { } rule && !strategy.Rules.Contains(rule) && !readByKind.Contains("rule"))
        {
            WarnIfGiven($"{rule} is no variant of {strategy.Name}", "allocation.rule");
        }

        if (Allocation.Options.Rule == StrategyOptions.CentralRule && !readByKind.Contains("rule"))
        {
            WarnIfGiven("only vehicles, crews and drones in a visit have the rule central", "allocation.rule");
        }

        if (strategy.Name == "static" && Allocation.Options.Rule != "table")
        {
            WarnIfGiven("static follows it only with rule: table", "allocation.table");
        }

        if (strategy.Family != StrategyFamily.Consensus && (!HasPeers || IsByAwardRule))
        {
            WarnIfGiven("only cbba, and peers without a contract net, talk along a graph", "allocation.topology");
        }

        if (_allocation.Directory.Options is not null && (!IsByAwardRule || HasPeers))
        {
            WarnIfGiven("only a contract net with a centre asks a directory", "allocation.directory");
        }
    }

    /// <summary>Whether a field of a section is written, rather than left to its default.</summary>
    public bool States(string section, string key) => _context.Fields.Has(section, key);

    /// <summary>Warns of the items that have a fault, which is a clause that follows their name.</summary>
    public void Warn(IEnumerable<(Located<string> Name, string? Fault)> items) => _problems.Warn(items.Select(
        i => new Located<string?>(i.Fault is null ? null : $"{i.Name.Value} {i.Fault}", i.Name.Place, i.Name.Path)));

    /// <summary>Reports a problem that a stored run may have: a file is missing which it only refers to, or an older
    /// version accepted what this one refuses. The run can still be read with the simulation that the kind builds, but
    /// not simulated.</summary>
    public void Lack(Problem problem) => _context.Setting.Lacks.Add(problem);

    /// <summary>Rejects the scenario because its strategy does not support it.</summary>
    /// <param name="reason">The reason, for users.</param>
    public void RefuseStrategy(string reason) => _problems.Add(_allocation.Strategy.Or(Place).Problem(
        $"\"{_allocation.Strategy.Value}\"", "a strategy that supports this scenario", reason));

    /// <summary>Reports a problem; the scenario is then rejected. A problem with a default value is reported at the
    /// start of the scenario.</summary>
    public void Problem(Problem problem) =>
        _problems.Add(problem.Place.IsDefault ? problem with { Place = Place } : problem);

    /// <summary>Reports each group with a name that is reserved or that an earlier agent has. <see cref="Assemble"/>
    /// checks names too, but cannot point at the group.</summary>
    /// <param name="groups">The name of each group as the file has it, and the names of its agents.</param>
    /// <param name="reserved">The names of the agents that the kind adds.</param>
    /// <returns>Whether all names are unique.</returns>
    public bool RequireUniqueNames(
        IEnumerable<(Located<string> Group, IEnumerable<string> Names)> groups, params IReadOnlyList<string> reserved)
    {
        var taken = new HashSet<string>(reserved, StringComparer.Ordinal);
        bool areUnique = true;
        foreach ((Located<string> group, IEnumerable<string> names) in groups)
        {
            string? twice = null;
            foreach (string name in names)
            {
                if (!taken.Add(name))
                {
                    twice ??= name;
                }
            }

            if (twice is not null)
            {
                Problem(group.Problem(
                    $"two agents called \"{twice}\"", "unique names",
                    reserved.Contains(twice) ? $"\"{twice}\" is reserved" : null));
                areUnique = false;
            }
        }

        return areUnique;
    }

    /// <summary>Combines the kind's agents with the common sections: squads, network groups, faults, end and seed. The
    /// kind adds its own properties with <c>with</c>.</summary>
    /// <param name="agents">The agents. Squads set by the kind must be declared in the file.</param>
    /// <returns>The simulation; not usable if problems were reported.</returns>
    public Simulation Assemble(IReadOnlyList<AgentBlueprint> agents)
    {
        if (HasPeers)
        {
            RefusePeers($"scenarios of the kind {_context.Kind.Name} have no form without a centre");
        }

        WarnIfGiven("only peers sense tasks", "allocation.senseWithin");
        return ShareTasks(Combine(agents));
    }

    /// <summary>The tasks that an interim leader can award if all agents know them; null if the kind has none. Kinds
    /// set this before they call <see cref="Assemble"/>.</summary>
    internal IEnumerable<TaskKnownToAll>? SelfContainedTasks { get; set; }

    private Simulation ShareTasks(Simulation simulation)
    {
        if (_allocation.KnownTo?.Value != KnownTo.All || SelfContainedTasks is null || !simulation.Elections.Any())
        {
            WarnIfGiven(
                "only peers use it; the value \"all\" also applies to a crew that elects its leader",
                "allocation.knownTo");
            return simulation;
        }

        TaskKnownToAll[] tasks = [.. SelfContainedTasks];
        Role Shared(Role role) => role with { Protocol = (Election)role.Protocol! with { CommonTasks = tasks } };
        return simulation with { Roles = simulation.Roles.ToDictionary(role => role.Key, role => Shared(role.Value)) };
    }

    private Simulation Combine(IReadOnlyList<AgentBlueprint> agents)
    {
        if (!HasFlyingAgents)
        {
            WarnIfGiven("only the drones of a formation-flight move after a crash", "faults.then");
            WarnIfGiven("only the drones of a formation-flight have a GPS", "faults.gps");
        }

        if (agents.Count > ScenarioLimits.Agents)
        {
            this.Problem(
                new Problem(
                    Place, "", Invariant($"{agents.Count} agents"), Invariant($"at most {ScenarioLimits.Agents}")));
        }

        string?[] names = [.. agents.Select(agent => agent.IsEnvironment ? null : agent.Name)];
        if (!RequireUniqueNames([(new("", Place, ""), names.OfType<string>())]))
        {
            // With the first agent of each name, the other sections can still be checked.
            var seen = new HashSet<string?>(StringComparer.Ordinal);
            List<string?> firsts = [];
            foreach (string? name in names)
            {
                firsts.Add(seen.Add(name) ? name : null);
            }

            names = [.. firsts];
        }

        var roster = new Roster(names, _problems);
        var squads = new SquadPlan(_common.Squads, _problems);
        IReadOnlyList<SquadSpec> declared = squads.ToSpecs(_common.Supervision.ToPolicy());
        IReadOnlyList<AgentBlueprint> members = squads.Assign(agents, roster);
        SquadSpec top = declared.First(squad => squad.Name == SquadSpec.DefaultName);
        IEnumerable<string> added = OwnSquads.Except(declared.Select(squad => squad.Name));
        SquadSpec[] specs = [.. declared, .. added.Select(name => top with { Name = name, Parent = top.Name })];
        RequireDeclared(members, specs);
        if (!_context.Setting.IsAccepted)
        {
            _allocation.RequireRule([.. Allocation.Strategy.Rules.Union(_rulesOfKind)], _problems);
            _allocation.RequireCallsForPayment(Allocation.Strategy, _problems);
        }

        roster.Find([.. _allocation.Table.Select(entry => entry.Value)]);
        if (HasBids && (!HasPeers || IsByAwardRule) && _allocation.ReplyWithin is { } replyWithin)
        {
            CheckTimeForBids(replyWithin);
        }

        CheckOwnBids();
        WarnOfOverruledFields();
        _problems.Warn(BareSpeeds.Fields.SelectMany(_context.Unused.Find)
            .Select(speed => new Located<string?>(BareSpeeds.WarningOf(speed.Value), speed.Value.Place, speed.Path)));
        WarnOfUnusedSupervision(hasLeader: agents.Any(agent => agent.IsLeader));
        _problems.Warn(_common.Faults.OfType<SlowFault>().Select(static slow => slow.Warning()));
        var plan = new FaultPlan(roster, End, _problems);
        foreach (FaultDeclaration fault in _common.Faults)
        {
            fault.AddTo(plan);
        }
        int[] groups = NetworkPlan.Make(_common.Network, roster, agents.Count, plan.Cuts, out NetworkModel? network);
        _common.Network.WarnOfUnusedFields(this, hasCuts: plan.Cuts.Count > 0);
        var simulation = new Simulation
        {
            Name = Name,
            Description = _common.Description ?? "",
            Kind = _context.Kind.Name,
            Strategy = _chosen.Name,
            Seed = Seed,
            End = End,
            Network = network,
            Agents = [.. members.Select((agent, index) => agent with { NetworkGroup = groups[index] })],
            Squads = specs,
            Faults = plan.Faults,
            Roles = new RolePlan(members, _common, roster, Allocation.ContractNet, TalkTime).Roles(),
            OnError = _common.OnError,
            HasOutsideBids = _allocation.Outside.Contains(OutsideDecision.Bid),
            HasOutsideAwards = _allocation.Outside.Contains(OutsideDecision.Award),
            BidRule = _chosen.BidRule,
            Bidders = _allocation.Bidders is { } bidders ? roster.Find(bidders).ToHashSet() : null,
            Objective = ObjectiveText,
            FailureNoticedWithin = _failureNoticedWithin,
            HasAccrualDetector = Allocation.ContractNet.Silence.Accrual is not null,
            DerivedHeartbeat = _allocation.Heartbeat is null ? Allocation.ContractNet.Heartbeat : null,
            CreateMonitors = Allocation.ContractNet.Directory is { } directory
                ? () => [.. StandardMonitors.Create(), new DirectoryMetrics(directory)]
                : StandardMonitors.Create,
        };
        if (simulation.Elections.Any())
        {
            // They time an election, also in a kind whose agents do not bid.
            _context.Unused.Exempt(["allocation.replyWithin", "allocation.heartbeat", "allocation.missedHeartbeats"]);
        }

        if (HasTrades && Strategies.Added.Contains(_chosen))
        {
            Func<IReadOnlyList<IRunReader>> usual = simulation.CreateMonitors;
            simulation = simulation with { CreateMonitors = () => [.. usual(), new TradedAwards(_chosen.Name)] };
        }

        return Link.IsShared ? WithChannel(simulation) : simulation;
    }

    private static Simulation WithChannel(Simulation simulation)
    {
        var channel = new AgentBlueprint(SharedChannel.Name, static () => new SharedChannel())
        {
            Squad = SharedChannel.Name,
            IsEnvironment = true,
        };
        return simulation with
        {
            Agents = [.. simulation.Agents, channel],
            Squads = [.. simulation.Squads, new SquadSpec(SharedChannel.Name, SupervisionPolicy.Default)],
            Channel = new AgentId(simulation.Agents.Count),
        };
    }

    private void CheckTimeForBids(Located<SimDuration> replyWithin)
    {
        // A call and a bid each take the latency.
        if (replyWithin.Value < Link.Latency * 2)
        {
            this.Problem(replyWithin.Problem(
                replyWithin.Value.ToString(), $"at least {Link.Latency * 2}, twice the network's latency",
                "every bid would come late"));
        }

        if ((Link.Latency * 2) + Link.Jitter > replyWithin.Value)
        {
            Note($"with a jitter of {Link.Jitter}, most bids come after allocation.replyWithin; "
                + $"{(Link.Latency + Link.Jitter) * 2} would let all arrive");
        }
        else if (Link.Hops > 1 && TalkTime * 2 > replyWithin.Value)
        {
            Note($"bids over {Link.Hops} hops come after allocation.replyWithin; {TalkTime * 2} would let all arrive");
        }
    }

    private void CheckOwnBids()
    {
        if (_chosen.BidRule is null)
        {
            WarnIfGiven($"with {_chosen.Name} no agent has a bid of your own", BiddersField);
        }
        else if (_allocation.Outside.Contains(OutsideDecision.Bid))
        {
            RefuseStrategy($"{_chosen.Name} makes the bids, so allocation.outside cannot");
        }
        else if (BidRuleInvoker.FlawOf(_chosen.BidRule) is string flaw)
        {
            RefuseStrategy(flaw);
        }
    }

    private void WarnOfOverruledFields()
    {
        if ((HasOutsideRules || AreAwardsFinal) && _allocation.Rule?.Value != Allocation.Options.Rule)
        {
            string cause = AreAwardsFinal
                ? $"with allocation.{(HasOutsideProgram ? "outside" : "payment")}, awards are final"
                : $"a central search would overrule the bid {_chosen.Name}, so awards are final";
            WarnIfGiven(cause, "allocation.rule", "reauction.*");
        }
    }

    private void WarnOfUnusedSupervision(bool hasLeader)
    {
        if (!hasLeader)
        {
            WarnIfGiven(
                "the scenario has no leader that another agent could succeed", "supervision.succession",
                "supervision.standby", "supervision.journal", "squads.supervision.succession",
                "squads.supervision.standby", "squads.supervision.journal");
        }

        SuccessionRule[] rules =
        [
            _common.Supervision.Succession ?? SuccessionRule.Election,
            .. _common.Squads.Select(squad => squad.Supervision?.Succession).OfType<SuccessionRule>(),
        ];
        if (rules.All(rule => rule == SuccessionRule.None))
        {
            WarnIfGiven("supervision.succession is none", "supervision.standby", "squads.supervision.standby");
        }

        if (hasLeader && rules.All(rule => rule is SuccessionRule.None or SuccessionRule.Ideal))
        {
            WarnIfGiven("no leader is elected", "supervision.journal", "squads.supervision.journal");
        }

        if (_common.Supervision.Policy != SupervisionDirective.Restart)
        {
            WarnIfGiven(
                "only the policy restart uses it", "supervision.backoff", "supervision.backoffFactor",
                "supervision.maxBackoff", "supervision.maxRestarts", "supervision.afterMaxRestarts",
                "supervision.within");
        }
    }

    private SourcePlace Place => _context.Fields.Place;

    private void RequireDeclared(IReadOnlyList<AgentBlueprint> agents, IReadOnlyList<SquadSpec> squads)
    {
        var names = squads.Select(squad => squad.Name).ToHashSet(StringComparer.Ordinal);
        if (agents.FirstOrDefault(agent => !names.Contains(agent.Squad)) is { } stray)
        {
            _context.Fields.Add(
                nameof(CommonSections.Squads), $"no squad \"{stray.Squad}\"", $"one, because {stray.Name} is in it",
                Suggestion.DidYouMean(stray.Squad, squads.Select(squad => squad.Name)));
        }
    }

    private IAllocator NewBatchAllocator() => Strategies.CreateAllocator(
        Allocation.Strategy.Name,
        Allocation.Options is { Arms.Count: 0 } own ? own with { Arms = BatchStrategies.Arms } : Allocation.Options);
}

/// <summary>The section <c>allocation</c>: strategy, and failure detection.</summary>
/// <param name="Strategy">The strategy.</param>
/// <param name="Options">The options of the strategy.</param>
/// <param name="ContractNet">Timeouts and limits of conversations, leases and heartbeats.</param>
public sealed record AllocationSettings(
    Strategy Strategy, StrategyOptions Options, ContractNetOptions ContractNet)
{
    /// <summary>Simulated computing time of a dispatcher for each placement tried.</summary>
    public SimDuration Thinking { get; init; }

    /// <summary>The communication graph of consensus strategies.</summary>
    public Topology Topology { get; init; } = Topology.Complete;

    /// <summary>The objective to minimise; null for the default of the kind.</summary>
    public AllocationObjective? Objective { get; init; }
}
