using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>Makes the scenario for a file or folder of outcomes. It refers to them, so that overrides can still say
/// how they are read.</summary>
internal sealed class OutcomeImporter : IScenarioImporter
{
    public string Name => "outcomes";

    public string Description => "what models got right: a table, or results of promptfoo, Inspect or lm-eval";

    public bool Recognises(string path) => OutcomeFiles.Recognises(path);

    public ImportResult Import(string text, string file) => ImportFile(file, null);

    public ImportResult ImportFile(string path, string? other = null)
    {
        string whole = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        string scenario = $"""
            taskswarm: 1
            kind: serving
            name: {ImportText.SafeName(InstanceFile.NameOf(whole))}
            seed: 1
            duration: 365d
            outcomes:
              table: {TableImport.ToYaml(whole)}
              checked: false       # true if a test tells whether an answer is right
              # budget: 0.05       # US dollars that a task may cost on average

            """;
        return new ImportResult(scenario, []) { Files = [whole] };
    }
}
