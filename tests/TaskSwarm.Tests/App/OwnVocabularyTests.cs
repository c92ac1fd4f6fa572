using System.Text;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using TaskSwarm.Web;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>What a kind declares reaches the commands and the page.</summary>
public sealed class OwnVocabularyTests : CommandLineTest
{
    private static readonly MetricDefinition Saved =
        new("cost.saved", "coal saved", "kg") { Direction = MetricDirection.Higher };

    private static readonly MetricDefinition Heat = new("hearth.*.heat", "heat", MetricDefinition.Share);
    private static readonly MetricDefinition Burns = new("burns", "burns") { Matters = (value, _) => value > 0 };
    private static readonly ScenarioCatalog Catalog = Shipped.With([new Smithy(), Shipped.Kind("assignment")]);

    private string Store => Path.Combine(_folder, "runs.db");

    [Fact]
    public void A_summary_has_the_declared_words_in_the_declared_order()
    {
        string summary = Run(new Smithy().Template);

        summary.ShouldContain("completed: the fire is out at last");
        summary.ShouldMatch(@"north: heat +25 %\s+coal saved +3 kg\s+kind");
    }

    [Fact]
    public void A_declared_direction_overrides_the_naming_convention() =>
        new MetricCatalog(new Smithy().Vocabulary.Goals()).Better(Saved).ShouldBe("higher");

    [Theory]
    [InlineData("events", true)]
    [InlineData("summary", false)]
    public async Task Command_and_page_give_the_same_file_or_none(string keep, bool hasFile)
    {
        string file = Path.Combine(_folder, "staff.txt");
        Run(new Smithy().Template, "--keep", keep);

        int code = Call(Catalog, "export", "last", "--out", file, "--store", Store);

        await using RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(Store));
        var archive = new RunArchive(store, Catalog.Loader, new RunService(Serilog.Core.Logger.None));
        var downloads = new RunDownloads(archive, await archive.OpenAsync("last"));
        code.ShouldBe(hasFile ? ExitCode.Done : ExitCode.Usage);
        downloads.Offered.ShouldBe(hasFile ? [new RunDownload("list of staff", "-staff.txt")] : []);
        if (hasFile)
        {
            (await File.ReadAllTextAsync(file)).ShouldBe("smith");
            downloads.Write("-staff.txt").ShouldBe("smith"u8.ToArray());
        }
    }

    /// <summary>The tasks take 20 and 40 minutes, and the second arrives after the first is done, or with it.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("10min", "1h", true)]
    [InlineData("0s", "0s", false)]
    public void A_crew_shows_its_mean_response_time_if_tasks_arrive_during_the_run(
        string first, string second, bool isShown)
    {
        string summary = Run($$"""
            taskswarm: 1
            kind: assignment
            name: calls
            duration: 3h
            network: { latency: 1ms }
            agents: [{ name: anna }]
            tasks:
              - { name: a, duration: 20min, known: {{first}}, release: {{first}} }
              - { name: b, duration: 40min, known: {{second}}, release: {{second}} }
            """);

        summary.ShouldMatch(isShown ? @"mean response time +30 min\s" : @"\(makespan\) +1 h\s+mean utilisation");
    }

    private string Run(string scenario, params string[] options)
    {
        string file = Path.Combine(_folder, "scenario.yaml");
        File.WriteAllText(file, scenario);
        Call(Catalog, ["run", file, "--store", Store, .. options]).ShouldBe(ExitCode.Done, _error.ToString());
        return _out.ToString();
    }

    private sealed record SmithySections;

    private sealed record FireOut : Ending
    {
        public override FormattableString Words => $"cold";

        public override string Describe(string task, bool isAllDone) => "the fire is out at last";
    }

    private sealed class Smithy : IScenarioKind<SmithySections>
    {
        public string Name => "smithy";

        public string Description => "a smith goes home";

        public string Template => "{ taskswarm: 1, kind: smithy, name: day, duration: 1h, network: { latency: 1ms } }";

        public KindVocabulary Vocabulary => new()
        {
            Metrics = MetricDefinition.AllIn(typeof(OwnVocabularyTests)),
            Summary = [Heat, Burns, Saved],
        };

        public IReadOnlyList<RunExport> Exports => [new FileExport("staff", "list of staff", ".txt", WriteStaff)];

        public Simulation Build(ScenarioReading<SmithySections> scenario) =>
            scenario.Assemble([new AgentBlueprint("smith", () => new Smith())]) with
            {
                CreateReaders = () => [new SmithyLog()],
            };

        private static void WriteStaff(ExportInput run, Stream stream) =>
            stream.Write(Encoding.UTF8.GetBytes(string.Concat(run.AgentNames)));
    }

    private sealed class Smith : Agent
    {
        public override void OnStart(AgentContext context) => context.FinishRun(new FireOut());
    }

    private sealed class SmithyLog : IRunReader
    {
        public void OnEvent(in EventRecord record)
        {
        }

        public void Report(MetricSet metrics)
        {
            metrics.Set(Saved, 3);
            metrics.Set(Burns, 0);
            metrics.Set(Heat.Of("north"), 0.25);
        }
    }
}
