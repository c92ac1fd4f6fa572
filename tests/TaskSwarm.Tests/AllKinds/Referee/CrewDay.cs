using System.Globalization;
using System.Text;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Tests.AllKinds.Referee;

/// <summary>A worker, processing unit or machine.</summary>
internal sealed record Worker(string Name, int Speed);

/// <summary>Steps that are done one after another; times count from the opening, minutes.</summary>
internal sealed record Job(string Name, int Release, int? Deadline, IReadOnlyList<Step> Steps);

/// <summary>A step of a job: its minutes of work at speed 1, and the workers that can do it.</summary>
internal sealed record Step(int Minutes, IReadOnlyList<string> Workers);

/// <summary>A random day of a small crew: the same jobs as a workflow, an assignment or a shop.</summary>
internal sealed record CrewDay(string Kind, int Seed, string Strategy) : RandomDay(Kind, Seed, Strategy)
{
    /// <summary>Length of the planning before the opening, seconds.</summary>
    public const int Planning = 60;

    /// <summary>The end of the run, minutes: late enough for all work and all repairs.</summary>
    public const int End = 4 * 24 * 60;

    public IReadOnlyList<Worker> Workers { get; init; } = [];

    public IReadOnlyList<Job> Jobs { get; init; } = [];

    public IReadOnlyList<Breakdown> Breakdowns { get; init; } = [];

    public override IEnumerable<RandomDay> Smaller =>
    [
        .. WithoutOne(Jobs, 1).Select(j => this with { Jobs = j }),
        .. WithoutOne(Breakdowns, 0).Select(b => this with { Breakdowns = b }),
        .. WithoutOne(Workers, 1).Select(Only).OfType<CrewDay>(),
        .. Jobs.Where(j => j.Steps.Count > 1).Select(whole => this with
        {
            Jobs = [.. Jobs.Select(j => j == whole ? j with { Steps = [.. j.Steps.Skip(1)] } : j)],
        }),
    ];

    public override string Text
    {
        get
        {
            var text = new StringBuilder();
            text.Append(CultureInfo.InvariantCulture, $$"""
                taskswarm: 1
                kind: {{Kind}}
                name: day-{{Seed}}
                seed: {{Seed}}
                duration: {{End}}min
                network: { latency: 10ms }
                allocation: { strategy: {{Strategy}}, effort: 0.05, heartbeat: 1min }
                planning: {{Planning}}s

                """);
            text.Append(Kind switch { "workflow" => "units:\n", "assignment" => "agents:\n", _ => "machines:\n" });
            text.AppendJoin("", Workers.Select(w => Kind == "assignment"
                ? $"  - {{ name: {w.Name} }}\n"
                : $"  - {{ name: {w.Name}, speed: {w.Speed} }}\n"));
            text.Append(Kind == "manufacturing" ? "jobs:\n" : "tasks:\n");
            text.AppendJoin("", Jobs.Select(j => Kind == "manufacturing" ? InShop(j) : AsTasks(j)));
            text.Append(Breakdowns.Count == 0 ? "" : "faults:\n");
            text.AppendJoin("", Breakdowns.Select(b =>
                $"  - {{ at: {b.At}min, crash: {b.Agent}, repair: {b.Repair}min }}\n"));
            return text.ToString().ReplaceLineEndings("\n");
        }
    }

    /// <summary>The name of a step's task in the run.</summary>
    public string NameOf(Job job, int step) =>
        string.Create(CultureInfo.InvariantCulture, $"{job.Name}{(Kind == "manufacturing" ? "/" : "-")}{step + 1}");

    /// <summary>The speed of a worker; those of an assignment have none.</summary>
    public int SpeedOf(int worker) => Kind == "assignment" ? 1 : Workers[worker].Speed;

    /// <summary>The day of a seed.</summary>
    public static CrewDay Random(string kind, int seed, string strategy)
    {
        RandomStream random = Chance("crew", seed);
        Worker[] workers =
        [
            .. Enumerable.Range(1, 1 + random.NextInt(4))
                .Select(w => new Worker($"worker-{w}", 1 + random.NextInt(2))),
        ];
        return new CrewDay(kind, seed, strategy)
        {
            Workers = workers,
            Jobs = [.. Enumerable.Range(1, 1 + random.NextInt(7)).Select(j => SomeJob(j, kind, random, workers))],
            Breakdowns =
            [
                .. workers.Where(_ => random.NextInt(2) == 0)
                    .Select(w => new Breakdown(w.Name, random.NextInt(240), 1 + random.NextInt(240))),
            ],
        };
    }

    protected override IEnumerable<Finding> Judge(RunResult result, DayLog log) =>
        new CrewReferee(this, log).Judge(result.Ledger);

    private static Job SomeJob(int number, string kind, RandomStream random, Worker[] workers)
    {
        int release = random.NextInt(3) == 0 ? random.NextInt(240) : 0;
        int? deadline = kind == "assignment" && random.NextInt(3) == 0 ? release + 60 + random.NextInt(480) : null;
        return new Job($"job-{number}", release, deadline, [.. Enumerable.Range(0, 1 + random.NextInt(3)).Select(_ =>
        {
            string[] able = [.. workers.Where(_ => random.NextInt(2) == 0).Select(w => w.Name)];
            return new Step(1 + random.NextInt(60), able.Length > 0 ? able : [workers[^1].Name]);
        })]);
    }

    /// <summary>The day with fewer workers; null if they cannot do every step.</summary>
    private CrewDay? Only(IReadOnlyList<Worker> workers)
    {
        Job[] jobs =
        [
            .. Jobs.Select(j => j with
            {
                Steps = [.. j.Steps.Select(s => s with
                {
                    Workers = [.. s.Workers.Where(able => workers.Any(w => w.Name == able))],
                })],
            }),
        ];
        return jobs.Any(j => j.Steps.Any(s => s.Workers.Count == 0)) ? null : this with
        {
            Workers = workers,
            Jobs = jobs,
            Breakdowns = [.. Breakdowns.Where(b => workers.Any(w => w.Name == b.Agent))],
        };
    }

    private static string InShop(Job job)
    {
        string operations = string.Join(", ", job.Steps.Select(s => $"{{ on: {List(s)}, takes: {s.Minutes}min }}"));
        return $"  - {{ name: {job.Name}, release: {job.Release}min, operations: [{operations}] }}\n";
    }

    private string AsTasks(Job job) => string.Concat(job.Steps.Select((step, s) =>
        $"  - {{ name: {NameOf(job, s)}, only: {List(step)}, release: {job.Release}min"
        + (Kind == "workflow" ? $", work: {60 * step.Minutes}" : $", duration: {step.Minutes}min")
        + (job.Deadline is { } deadline ? $", deadline: {deadline}min" : "")
        + (s > 0 ? $", after: [{NameOf(job, s - 1)}]" : "") + " }\n"));

    private static string List(Step step) => $"[{string.Join(", ", step.Workers)}]";
}
