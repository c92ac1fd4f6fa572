using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Policies;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving.Agents;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Sessions;
using static System.FormattableString;

namespace TaskSwarm.Serving;

internal sealed class ServingPlanBuilder(ScenarioReading<ServingSections> scenario)
{
    /// <summary>Accelerators from which on vLLM takes larger defaults, GiB.</summary>
    private const double LargeMemory = 70;

    /// <summary>Instances of a large fleet that are first called for a request.</summary>
    private const int FirstCalled = 4;

    /// <summary>The time for bids, in round trips.</summary>
    private const int RoundTripsForBids = 2;

    /// <summary>Pairs of a router and an instance above which a run takes gigabytes: each router watches all
    /// instances.</summary>
    private const int ManyWatched = 10_000_000;

    /// <summary>Turns in all prompts of conversations, of which each repeats those before it, above which they take a
    /// gigabyte.</summary>
    private const int ManySegments = 50_000_000;

    /// <summary>A billion pairs of a router and an instance take more than 16 GB before the run has begun.</summary>
    private const int MaxPairs = 1_000_000_000;

    private readonly ServingSections _sections = scenario.Sections;

    /// <summary>The requests of each stream with a trace, once read: a training takes them many times.</summary>
    private readonly IReadOnlyList<DrawnSession>?[] _traces =
        new IReadOnlyList<DrawnSession>?[scenario.Sections.Requests.Count];

    /// <summary>The pipeline of each stream with steps.</summary>
    private readonly Dictionary<int, Pipeline> _pipelines = [];
    private readonly Dictionary<int, SessionGraph> _graphs = [];

    /// <summary>The plan; null if problems were reported.</summary>
    public ServingPlan? Build()
    {
        long count = _sections.Instances.Sum(i => (long)i.Count) + _sections.Routing.Routers;
        if (!FitsInMemory(count))
        {
            return null;
        }

        InstancePlan?[] groups = [.. _sections.Instances.Select(PlanOf)];
        if (groups.Contains(null))
        {
            return null;
        }

        if (_sections.Scaling is null && _sections.Instances.Any(i => i.Standby))
        {
            scenario.Problem(
                nameof(_sections.Scaling), "no scaling", "the section scaling, since instances on standby wait for it");
            return null;
        }

        InstancePlan[] instances =
        [
            .. groups.SelectMany((group, i) => NumberedNames.Of(group!.Name, _sections.Instances[i].Count)
                .Select(name => group with { Name = name })),
        ];
        if (!scenario.RequireUniqueNames(
                _sections.Instances.Select(i => (i.Name, NumberedNames.Of(i.Name.Value, i.Count))),
                [.. NumberedNames.Of("router", _sections.Routing.Routers)])
            || HasTwice(nameof(_sections.Models), _sections.Models.Select(m => m.Name))
            || HasTwice(nameof(_sections.Requests), _sections.Requests.Select(r => r.Name))
            || !TryBuildPipelines(instances))
        {
            return null;
        }

        bool isLearned = scenario.Allocation.Strategy == LearnedBids.Strategy;
        LearningPlan? learning = !isLearned ? null : LearningPlan.Of(
            scenario, _sections.Learning, [.. instances.Select(i => i.Name)], LearnedBids.Inputs,
            LearnedBids.Factors.Length, new AgentId((int)count));
        int episodes = learning is { IsTraining: true } ? learning.Episodes : 0;
        var ends = new List<SimTime>();
        if ((isLearned && learning is null)
            || Requests(instances.Max(i => i.Context), episodes, ends) is not { } requests)
        {
            return null;
        }

        scenario.Warn(_sections.Requests.Select(
            s => (new Located<string>(s.Name, s.Quality.Place, s.Quality.Path), FaultOfQuality(s))));

        // A training lasts as long as its episodes.
        if (episodes == 0)
        {
            WarnOfRequestsAfterEnd(requests);
        }

        // Learned bids cannot be predicted from load reports.
        AllocationSettings allocation = isLearned
            ? scenario.Allocation
            : scenario.ForFleet(instances.Length, ServingPlan.SmallFleet, FirstCalled);
        ContractNetOptions net = allocation.ContractNet with { StaleBids = StaleBidPolicy.Trust };

        // The kernel's directory knows neither loads nor caches, so routers choose whom to call.
        return new ServingPlan(
            instances, _sections.Models, _sections.Requests, requests, _sections.Routing, _sections.Scaling,
            allocation with { ContractNet = net with { Directory = null } }, FirstCalled: net.Directory?.First,
            learning, Episodes: episodes > 0 ? ends : [], scenario.TalkTime)
        {
            Graphs = _graphs,
            HasOutsideRules = scenario.HasOutsideRules,
        };
    }

    /// <summary>Adds the links of the assembled agents to a plan. Unless the scenario says how long to wait for bids, a
    /// crashed instance holds up a request no longer than the links require. With losses, the contract net's own timing
    /// sees to that, and also follows up awards and results.</summary>
    public ServingPlan Connect(ServingPlan plan, Simulation simulation)
    {
        var links = new FleetLinks(plan, simulation);
        plan = plan with { NeedsAllBids = plan.HasOutsideRules && (simulation.AsksOutside || links.HasDistant) };
        ContractNetOptions net = plan.Allocation.ContractNet;
        if (plan.PredictsBids && links is { IsLossy: false, LongestCall: { } call }
            && !scenario.States("allocation", "replyWithin"))
        {
            net = net with { ReplyWithin = call * RoundTripsForBids };
        }

        return plan.With(links) with { Allocation = plan.Allocation with { ContractNet = net } };
    }

    /// <summary>Reports too many agents, or too many routers for the instances.</summary>
    private bool FitsInMemory(long agents)
    {
        if (agents > ScenarioLimits.Agents)
        {
            scenario.Problem(nameof(_sections.Instances), $"{agents} agents", $"at most {ScenarioLimits.Agents}");
            return false;
        }

        long watched = (agents - _sections.Routing.Routers) * _sections.Routing.Routers;
        string found = $"{watched} pairs of a router and an instance";
        if (watched > MaxPairs)
        {
            scenario.Problem(
                nameof(_sections.Routing), found, $"at most {MaxPairs}", "each router watches all instances");
        }
        else if (watched > ManyWatched)
        {
            scenario.Note($"warning: {found} may take much time and memory; each router watches all instances");
        }

        return watched <= MaxPairs;
    }

    private bool TryBuildPipelines(InstancePlan[] instances)
    {
        foreach ((int index, StreamSection stream) in _sections.Requests.Index().Where(s => s.Item.Steps.Count > 0))
        {
            if (new PipelineBuilder(scenario, stream, instances).Build() is not { } pipeline)
            {
                return false;
            }

            _pipelines[index] = pipeline;
        }

        return true;
    }

    /// <summary>Such requests are no tasks of the run, so its summary does not list them as undone.</summary>
    private void WarnOfRequestsAfterEnd(Request[] requests)
    {
        SimTime end = scenario.End;
        bool hasJobs = Array.Exists(requests, request => request.Role is not null);
        string noun = hasJobs ? "sessions" : "requests";
        Request[] counted = hasJobs ? Array.FindAll(requests, request => request.Place == 0) : requests;
        int late = counted.Count(request => request.Arrival > end);
        if (late > 0)
        {
            double last = Math.Ceiling(requests.Max(request => request.Arrival.Seconds));
            scenario.Note(Invariant($"warning: the results leave out {late} of {counted.Length} {noun}, because ")
                + Invariant($"the run ends at {end} and arrivals go on until {last}s; raise duration"));
        }
    }

    /// <summary>Why a required quality will not be kept, or not be checked; null if it is.</summary>
    private string? FaultOfQuality(StreamSection stream)
    {
        string? task = stream.Task?.Value;
        double required = stream.Quality.Value;
        ModelSection[] served = [.. _sections.Models.Where(m => _sections.Instances.Any(i => i.Model.Value == m.Name))];
        ModelSection best = served.MaxBy(model => model.QualityOf(task))!;
        if (!best.Reaches(required, task))
        {
            return Invariant($"requires a quality of {100 * required:0.##} %, which no instance reaches; it goes to ")
                + Invariant($"the best model, {best.Name}, with {100 * best.QualityOf(task):0.##} %");
        }

        ModelSection? unrated = Array.Find(
            served, model => !model.Quality.Any(entry => entry.Key == task || entry.Key == ModelSection.AnyTask));
        string keys = task is null ? ModelSection.AnyTask : $"{task} or {ModelSection.AnyTask}";
        return required > 0 && unrated is not null
            ? $"requires a quality, but the model {unrated.Name} states none for {keys}, so it counts as always right"
            : null;
    }

    private bool HasTwice(string section, IEnumerable<string> names)
    {
        var known = new HashSet<string>(StringComparer.Ordinal);
        foreach (string name in names)
        {
            if (!known.Add(name))
            {
                scenario.Problem(section, $"two called \"{name}\"", "unique names");
                return true;
            }
        }

        return false;
    }

    private InstancePlan? PlanOf(InstanceSection section)
    {
        int model = scenario.IndexOf(section.Model, [.. _sections.Models.Select(m => m.Name)], "a model");
        AcceleratorSection[] accelerators = [.. _sections.Accelerators, .. AcceleratorSection.Known];
        int its = scenario.IndexOf(section.Accelerator, [.. accelerators.Select(a => a.Name)], "an accelerator");
        if (model < 0 || its < 0)
        {
            return null;
        }

        AcceleratorSection accelerator = accelerators[its];
        ModelShape shape = (_sections.Models[model].Architecture ?? _sections.Models[model].Shape)!;
        double tokens = section.CacheTokens ?? Math.Min(1e8, shape.CapacityOn(accelerator, section.Parallel));
        if (tokens < 2 * KvCache.BlockTokens)
        {
            scenario.Problem(section.Model.Problem(
                Invariant($"{shape.WeightBytes / 1e9:0.0} GB of weights"),
                Invariant($"a model that fits into {section.Parallel} x {accelerator.Memory} GiB"),
                "more accelerators can share it: parallel"));
            return null;
        }

        // A100 is the exception that vLLM makes.
        bool isLarge = accelerator.Memory >= LargeMemory && accelerator.Name != "A100";
        int sequences = section.Sequences ?? (isLarge ? 1024 : 256);
        int blocks = (int)(tokens / KvCache.BlockTokens);
        var loading = SimDuration.FromSeconds((shape.WeightBytes / 1.5e9) + 40);
        return new InstancePlan(
            section.Name.Value, model, section.Step ?? shape.On(accelerator, section.Parallel),
            new EngineLimits(
                sequences, Math.Max(sequences, section.StepTokens ?? (isLarge ? 8192 : 2048)), blocks),
            Math.Min(_sections.Models[model].Context, blocks * KvCache.BlockTokens), section.Loading ?? loading,
            section.Standby, accelerator.Power * section.Parallel, accelerator.IdlePower * section.Parallel)
        {
            PricePerHour = section.PricePerHour,
        };
    }

    /// <summary>All requests by episode, stream and arrival; null if problems were reported.</summary>
    /// <param name="longest">The longest context that an instance can hold, tokens.</param>
    /// <param name="episodes">Episodes of a training; 0 in other runs.</param>
    /// <param name="ends">Receives their ends: after the arrivals there is as much time again for the answers.</param>
    private Request[]? Requests(int longest, int episodes, List<SimTime> ends)
    {
        int max = episodes > 0 ? RequestReader.MaxDrawn : RequestReader.MaxRequests;
        var all = new List<Request>();
        List<DrawnSession>? drawn = null;
        SimDuration begin = SimDuration.Zero;
        do
        {
            if (ends.Count % LateAnswers.Repetitions == 0)
            {
                drawn = DrawRequests(ends.Count / LateAnswers.Repetitions, longest);
            }

            if (drawn is null)
            {
                return null;
            }

            SimTime last = SimTime.Zero;
            foreach ((ImmutableArray<Request> calls, SessionGraph graph) in drawn)
            {
                last = SimTime.Max(last, calls[0].Arrival);
                if (graph != SessionGraph.OfOneCall)
                {
                    _graphs[all.Count] = graph;
                }

                foreach ((int place, Request call) in calls.Index())
                {
                    all.Add(call with { Number = all.Count, Place = place, Arrival = call.Arrival + begin });
                }
            }

            begin += ((last - SimTime.Zero) * 2) + 1.Seconds();
            ends.Add(SimTime.Zero + begin);
        }
        while (ends.Count < episodes && all.Count > 0 && all.Count <= max);

        if (all.Count == 0 || all.Count > max)
        {
            scenario.Problem(
                nameof(_sections.Requests), all.Count == 0 ? "no request" : "more requests",
                Invariant($"1 to {max} in all{(episodes > 0 ? " episodes" : "")}"));
            return null;
        }

        return [.. all];
    }

    /// <summary>Draws the requests of all streams, or reads them from their traces; null if problems were reported.
    /// </summary>
    /// <param name="draw">How many times they were drawn before.</param>
    /// <param name="longest">The longest context that an instance can hold, tokens.</param>
    private List<DrawnSession>? DrawRequests(int draw, int longest)
    {
        if (AreTooMany(draw, longest))
        {
            scenario.Problem(nameof(_sections.Requests), "more requests", $"1 to {RequestReader.MaxDrawn} in all");
            return null;
        }

        var drawn = new List<DrawnSession>();
        long room = RequestReader.MaxDrawn;
        for (int stream = 0; stream < _sections.Requests.Count; stream++)
        {
            StreamSection section = _sections.Requests[stream];
            if (section.Arrivals is { } a && a.SystemPrompt + a.Prompt + a.Output > longest)
            {
                scenario.Problem(
                    nameof(_sections.Requests),
                    Invariant($"prompts of {a.SystemPrompt + a.Prompt} tokens with outputs of {a.Output} ")
                        + $"in {section.Name}",
                    Invariant($"at most {longest} together, the longest context that an instance holds"));
                return null;
            }

            IEnumerable<DrawnSession>? sessions = section switch
            {
                { Trace: { } trace } => ReadTrace(trace, stream, longest),
                { Steps.Count: > 0 } => DrawJobs(stream, draw, ref room),
                _ => ArrivalGenerator.Draw(section.Arrivals!, stream, longest, RandomOf(section, draw)),
            };
            if (sessions is null)
            {
                return null;
            }

            drawn.AddRange(sessions.Take(RequestReader.MaxRequests + 1 - drawn.Count));
        }

        return drawn;
    }

    private IReadOnlyList<DrawnSession>? ReadTrace(TraceSection trace, int stream, int longest) => _traces[stream]
        ??= new RequestReader(scenario, trace, longest, ServedModels()).Read(stream, _sections.Requests[stream].Name);

    /// <summary>Draws the sessions of a stream with steps, and takes their sizes from <paramref name="room"/>. Steps
    /// have random numbers of their own, so other steps meet the same arrivals.</summary>
    private List<DrawnSession>? DrawJobs(int stream, int draw, ref long room)
    {
        StreamSection section = _sections.Requests[stream];
        RandomStream random = RandomOf(section, draw, "steps");
        var sessions = new List<DrawnSession>();
        foreach (SimTime arrival in ArrivalGenerator.Times(section.Arrivals!, RandomOf(section, draw)))
        {
            var generator = new SessionGenerator(_pipelines[stream], _sections, stream, random, room);
            if (generator.Draw(Invariant($"{section.Name}-{sessions.Count + 1}"), arrival) is not { } session)
            {
                scenario.Problem(
                    nameof(_sections.Requests), $"too many steps in the sessions of {section.Name}",
                    Invariant($"at most {RequestReader.MaxDrawn} in all, with every possible attempt"),
                    "lower arrivals.count, retries or the rounds of loops");
                return null;
            }

            sessions.Add(session);
            room -= generator.Size;
        }

        return sessions;
    }

    private Dictionary<string, int> ServedModels() => _sections.Models.Index()
        .Where(model => _sections.Instances.Any(instance => instance.Model.Value == model.Item.Name))
        .ToDictionary(model => model.Item.Name, model => model.Index, StringComparer.Ordinal);

    /// <summary>Whether too many requests would be drawn, found before they take memory.</summary>
    private bool AreTooMany(int draw, int longest)
    {
        StreamSection[] streams = [.. _sections.Requests.Where(s => s.Arrivals is not null)];
        long requests = streams.Sum(s => (long)s.Arrivals!.Count);
        long segments = 0;
        using IEnumerator<int> lengths = streams.Where(s => s.Arrivals!.Turns > 1)
            .SelectMany(s => ArrivalGenerator.Lengths(s.Arrivals!, longest, RandomOf(s, draw))).GetEnumerator();
        while (requests <= RequestReader.MaxDrawn && lengths.MoveNext())
        {
            requests += lengths.Current - 1;
            segments += (long)lengths.Current * (lengths.Current + 1) / 2;
        }

        if (segments > ManySegments)
        {
            scenario.Note("warning: the prompts of so long conversations may take much time and memory");
        }

        return requests > RequestReader.MaxDrawn;
    }

    private RandomStream RandomOf(StreamSection stream, int draw, string what = "requests") =>
        new(scenario.Seed, what, stream.Name + (draw == 0 ? "" : Invariant($".{draw}")));
}
