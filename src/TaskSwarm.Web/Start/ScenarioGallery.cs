using System.Collections.Concurrent;
using System.Globalization;
using Microsoft.AspNetCore.Http;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Data;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Web.Start;

/// <summary>A kind with its shipped scenarios. The answers in this file are those of <c>startbackend.ts</c>.</summary>
internal sealed record GalleryKind(string Name, string Description, IReadOnlyList<GalleryScenario> Scenarios);

internal sealed record GalleryScenario(string Name, string Description);

/// <summary>What can be chosen for a run of a scenario, with the scenario's own strategy and seed.</summary>
internal sealed record ScenarioChoices(
    IReadOnlyList<Slider> Sliders, IReadOnlyList<StrategyChoice> Strategies, string Strategy, string Seed);

/// <summary>A strategy with which a scenario can run.</summary>
internal sealed record StrategyChoice(string Name, string Description);

/// <summary>What was chosen for a run; the rest is as in the scenario. Sliders are the texts of steps by their names,
/// and the seed is a whole number.</summary>
internal sealed record RunChoice(
    IReadOnlyDictionary<string, string>? Sliders = null, string? Strategy = null, string? Seed = null);

/// <summary>A scenario that is ready to run, and the command that makes the same run.</summary>
internal sealed record ChosenRun(string File, ScenarioResult Scenario, string Command);

/// <summary>
/// The shipped scenarios, and runs of them with other values. The page only picks among names and steps that are
/// offered here: no text of a request becomes a path or a part of a scenario, so none can have a file read.
/// </summary>
/// <param name="catalog">The kinds of scenarios and strategies.</param>
/// <param name="files">The shipped scenarios: <c>KIND/NAME.yaml</c> in some folder.</param>
/// <param name="command">The command that runs a scenario, given its name, changes and seed.</param>
internal sealed class ScenarioGallery(
    ScenarioCatalog catalog, IReadOnlyList<string> files, Func<string, ScenarioOverrides, ulong, string> command)
{
    private const string DescriptionKey = "description: ";

    private readonly ConcurrentDictionary<string, ScenarioChoices> _choices = new();

    /// <summary>The kinds that have shipped scenarios of our own making, in the order of the catalog.</summary>
    public IEnumerable<GalleryKind> Kinds() => catalog.Kinds
        .Select(kind => new GalleryKind(kind.Name, kind.Description,
        [
            .. files.Where(file => Path.GetFileName(Path.GetDirectoryName(file)) == kind.Name && IsOwn(file))
                .Select(file => new GalleryScenario(Path.GetFileNameWithoutExtension(file), DescriptionOf(file))),
        ]))
        .Where(kind => kind.Scenarios.Count > 0);

    /// <summary>What can be chosen for a scenario: it is valid with any one of these changes.</summary>
    /// <exception cref="RequestException">There is no such scenario, or it lacks its data.</exception>
    public ScenarioChoices ChoicesOf(string name) => _choices.GetOrAdd(FileOf(name), Find);

    /// <summary>A scenario with what was chosen.</summary>
    /// <exception cref="RequestException">Something was not offered, or the changes do not go together.</exception>
    public ChosenRun Choose(string name, RunChoice choice)
    {
        ScenarioChoices offered = ChoicesOf(name);
        string? strategy = choice.Strategy is null || choice.Strategy == offered.Strategy
            ? null
            : Among("strategy", choice.Strategy, offered.Strategies, static s => s.Name).Name;
        var changes = new ScenarioOverrides
        {
            Set =
            [
                .. from moved in choice.Sliders ?? new Dictionary<string, string>()
                   let slider = Among("slider", moved.Key, offered.Sliders, static s => s.Name)
                   from change in Among(slider.Label, moved.Value, slider.Steps, static s => s.Text).Set
                   select change,
            ],
            Strategy = strategy,
            Seed = choice.Seed is null || (choice.Seed != "" && choice.Seed.All(char.IsAsciiDigit))
                ? choice.Seed
                : throw Refusal("seed", choice.Seed, "a whole number from 0"),
        };
        ScenarioResult loaded = Load(FileOf(name), changes);
        return new ChosenRun(FileOf(name), loaded, command(name, changes, loaded.Simulation!.Seed));
    }

    /// <summary>Whether a scenario is not a public instance, imported or taken from a data set that may be missing.
    /// </summary>
    private static bool IsOwn(string file) => File.ReadAllText(file) is var text
        && !text.StartsWith("# Imported from", StringComparison.Ordinal) && !PublicDataSets.NamedIn(text).Any();

    /// <summary>Read as a line: to load all scenarios would take seconds.</summary>
    private static string DescriptionOf(string file) => File.ReadLines(file)
        .FirstOrDefault(line => line.StartsWith(DescriptionKey, StringComparison.Ordinal))?[DescriptionKey.Length..]
        .Trim(' ', '"') ?? "";

    private static T Among<T>(string what, string? chosen, IReadOnlyList<T> offered, Func<T, string> name)
        where T : class
        => offered.FirstOrDefault(one => name(one) == chosen)
            ?? throw Refusal(what, chosen, $"one of {string.Join(", ", offered.Select(name))}");

    private static RequestException Refusal(string what, string? found, string expected) =>
        new(StatusCodes.Status400BadRequest, $"{what}: found \"{found}\"; expected {expected}");

    private string FileOf(string name) =>
        files.FirstOrDefault(file => Path.GetFileNameWithoutExtension(file) == name)
            ?? throw new RequestException(StatusCodes.Status404NotFound, $"No shipped scenario is called \"{name}\".");

    /// <summary>Problems come without their lines: the user of the page has not written the file.</summary>
    private ScenarioResult Load(string file, ScenarioOverrides changes)
    {
        ScenarioResult loaded = catalog.Loader.LoadFile(file, changes);
        return loaded.Simulation is not null ? loaded : throw new RequestException(
            StatusCodes.Status400BadRequest, [.. loaded.Problems.Select(p => p.ToString()[$"{p.Place}: ".Length..])]);
    }

    private ScenarioChoices Find(string file)
    {
        ScenarioResult own = Load(file, ScenarioOverrides.None);
        bool IsValid(ScenarioOverrides changes) =>
            catalog.Loader.LoadText(file, own.Document, changes, own.Companions).Simulation is not null;
        return new ScenarioChoices(
            ScenarioSliders.Of(own.Document, set => IsValid(new ScenarioOverrides { Set = set })),
            [
                .. catalog.Kinds.Single(kind => kind.Name == own.Simulation!.Kind).StrategiesFrom(catalog.Strategies)
                    .Where(strategy => IsValid(new ScenarioOverrides { Strategy = strategy.Name }))
                    .Select(strategy => new StrategyChoice(strategy.Name, strategy.Description)),
            ],
            own.Simulation!.Strategy, own.Simulation.Seed.ToString(CultureInfo.InvariantCulture));
    }
}
