using System.CommandLine;
using TaskSwarm.App.Output;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Sweeps;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.App.Comparisons;

/// <summary><c>sweep</c>: runs a scenario with several values of its parameters and the same seeds.</summary>
internal sealed class SweepCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private const string SeedIs = "seed=";
    private const int MaxColumns = 1000;
    private const int UsualSteps = 5;
    private const int UsualPoints = 64;
    private const int UsualTrajectories = 10;

    private readonly Argument<string> _file =
        Options.FileArgument("Scenario file, or a table of orders with --vehicles");

    private readonly Option<string[]> _set = Options.Set("Values of a setting to try (repeatable)", "path=a,b,c");

    private readonly Option<string[]> _vary = Options.Repeated(
        "--vary", "path=LOW..HIGH", "Range of a setting, such as faults[0].at=10s..90s (repeatable)");

    private readonly Option<string?> _design = Options.Choice(
        "--design", "Run all combinations, a sample, or a sensitivity screening (default: grid)",
        "grid", "latin-hypercube", "sobol", "morris");

    private readonly Option<int?> _points = Options.WholeNumber(
        "--points", MaxColumns, $"Values per range in a grid (default: {UsualSteps}), sample size (default: "
        + $"{UsualPoints}), or Morris trajectories (default: {UsualTrajectories})");

    private readonly Option<int?> _designSeed = Options.WholeNumber(
        "--design-seed", int.MaxValue, "Seed for drawing a different sample");

    private readonly Option<string?> _strategy = Options.Text(
        "--strategy", "a,b,c", "Allocation strategy, or several to try (default: the scenario's)");

    private readonly ComparisonOptions _common = new();

    public Command Build() => new DocumentedCommand(
        "sweep", "Run a scenario over a range of settings",
        "sweep scenario.yaml --set network.loss=0%,1%,5% --seeds 1..20 --results loss.jsonl",
        "sweep orders.csv --vehicles vans.csv --set 'vehicles[0].count=2,3,4' --days 30",
        "sweep scenario.yaml --vary faults[0].at=10s..90s --points 9 --plot faults.png",
        "sweep scenario.yaml --vary network.loss=0%..5% --vary faults[0].at=10s..90s --design morris")
    {
        _file, _set, _vary, _design, _points, _designSeed, _strategy, _common.Plot, _common.Over, _common.All,
    }.Does(Sweep);

    private int Sweep(ParseResult parsed)
    {
        string[] lists = parsed.GetValue(_set) ?? [];
        string[] ranges = parsed.GetValue(_vary) ?? [];
        IReadOnlyList<ulong>? seeds = null;
        string? strategy = parsed.GetValue(_strategy);
        if (strategy is not null && SingularAndPlural.AreSeveralStrategies(strategy, catalog))
        {
            lists = [.. lists, $"allocation.strategy={strategy}"];
            strategy = null;
        }

        // As settings, seeds would be compared as if they were alternatives.
        if (!_common.HasSeeds(parsed) && lists.Concat(ranges).Where(IsSeed).ToArray() is [string given])
        {
            seeds = SeedList.Parse(given[SeedIs.Length..].Replace(" ", "", StringComparison.Ordinal))
                ?? throw new UsageException($"{given}: expected distinct seeds, such as seed=1,4,9 or seed=1..10");
            lists = [.. lists.Where(text => !IsSeed(text))];
            ranges = [.. ranges.Where(text => !IsSeed(text))];
            if (lists.Length + ranges.Length == 0)
            {
                return new ComparisonSession(terminal, catalog, _common, parsed) { Seeds = seeds }.Make(
                    parsed.GetRequiredValue(_file), "setting",
                    [new ComparisonColumn(given, new ScenarioOverrides { Strategy = strategy })]);
            }
        }

        ComparedInput[] inputs = _common.Inputs.Of(parsed, [parsed.GetRequiredValue(_file)]);
        SweepDesign design = lists.Length + ranges.Length == 0 && (inputs.Length > 1 || _common.Days.AreGiven(parsed))
            ? new SweepDesign(DesignMethod.Grid, [], [[]])
            : Design(parsed, lists, ranges);
        if (design.Method == DesignMethod.Morris && (inputs.Length > 1 || _common.Days.AreGiven(parsed)))
        {
            throw new UsageException("--design morris: ranks settings, not fleets; expected one fleet, and no --days");
        }

        // The same value in all settings says nothing, unless there are no others.
        bool namesFixed = inputs.Length == 1 && design.Parameters.All(p => p.IsFixed);
        string[] Named(IEnumerable<string> all) =>
            [.. all.Where((_, p) => namesFixed || !design.Parameters[p].IsFixed)];
        SweepDesign whole = inputs.Length > 1 ? ForEach(inputs, design) : design;
        return new ComparisonSession(terminal, catalog, _common, parsed) { Seeds = seeds, Design = whole }.Make(
            inputs, "setting",
            [
                .. design.Points.Select(point => design.Parameters.Zip(point, (p, v) => $"{p.Path}={v}").ToArray())
                    .Select(set => new ComparisonColumn(
                        string.Join(' ', Named(set)), new ScenarioOverrides { Set = set, Strategy = strategy })
                    {
                        NamedPaths = Named(design.Parameters.Select(p => p.Path)),
                    }),
            ]);
    }

    /// <summary>A design with the table of vehicles as a further parameter.</summary>
    private static SweepDesign ForEach(ComparedInput[] inputs, SweepDesign design) => design with
    {
        Parameters = [.. design.Parameters, new ListedParameter("vehicles", [.. inputs.Select(input => input.Name)])],
        Points = [.. inputs.SelectMany(_ => design.Points, (input, point) => (string[])[.. point, input.Name])],
    };

    private static bool IsSeed(string setting) => setting.StartsWith(SeedIs, StringComparison.Ordinal);

    private SweepDesign Design(ParseResult parsed, string[] lists, string[] ranges)
    {
        SweepParameter[] parameters =
        [
            .. lists.Select(text => ListedParameter.Parse(text) ?? throw new UsageException(
                $"--set {text}: expected path=a,b,c, such as network.loss=0%,1%,5%")),
            .. ranges.Select(text => RangeParameter.Parse(text) ?? throw new UsageException(
                $"--vary {text}: expected {RangeParameter.Expected}")),
        ];
        if (parameters.OfType<ListedParameter>().FirstOrDefault(p => p.IsFixed
            && RangeParameter.Parse($"{p.Path}={p.Values[0]}") is not null) is { } range)
        {
            throw new UsageException($"--set {range.Path}={range.Values[0]}: expected --vary for a range");
        }

        if (parameters is [])
        {
            throw new UsageException("sweep: expected --set path=a,b,c or --vary path=LOW..HIGH");
        }

        // Each path[]=value adds another item, so only other paths can contradict themselves.
        string? twice = parameters.Where(p => !p.Path.EndsWith("[]", StringComparison.Ordinal)).CountBy(p => p.Path)
            .FirstOrDefault(p => p.Value > 1).Key;
        if (twice is not null)
        {
            throw new UsageException($"{twice}: found two lists of values or ranges; expected one");
        }

        string method = parsed.GetValue(_design) ?? "grid";
        int? points = parsed.GetValue(_points);
        ulong seed = (ulong)(parsed.GetValue(_designSeed) ?? 0);
        SweepDesign? design = method switch
        {
            "latin-hypercube" => SweepDesign.LatinHypercube(parameters, points ?? UsualPoints, seed),
            "sobol" when parameters.Length > SobolSequence.Dimensions => throw new UsageException(
                $"--design sobol: found {parameters.Length} settings; expected at most {SobolSequence.Dimensions}"),
            "sobol" => SweepDesign.Sobol(parameters, points ?? UsualPoints, seed),
            "morris" when parameters.All(p => p.IsFixed) => throw new UsageException(
                "--design morris: found one value of each setting; expected several"),
            "morris" when (points ?? UsualTrajectories) * (parameters.Length + 1L) <= MaxColumns =>
                SweepDesign.Morris(parameters, points ?? UsualTrajectories, seed),
            "grid" => SweepDesign.Grid(parameters, Math.Max(2, points ?? UsualSteps), MaxColumns),
            _ => null,
        };
        return design ?? throw new UsageException(
            $"{parameters[0].Path}: found more than {MaxColumns} combinations; expected fewer values or --points");
    }
}
