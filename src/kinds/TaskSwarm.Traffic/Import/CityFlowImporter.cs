using System.Text;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Traffic.Import;

/// <summary>
/// Converts a road network of CityFlow (Zhang et al., WWW 2019) and the vehicles on it. Paths through crossings are
/// drawn anew, as CityFlow's generator draws them.
/// </summary>
internal sealed class CityFlowImporter : IScenarioImporter
{
    /// <summary>The generator writes some 55 kB for a crossing, most of them points of paths.</summary>
    public int MaxFileBytes => 512 * 1024 * 1024;

    public string Name => "cityflow";

    public string Description => "road network of CityFlow, with --flow its vehicles";

    public SecondFile Other { get; } = new("--flow", "FLOW.json", "The vehicles of a CityFlow network.");

    public ImportResult Import(string text, string file) => new(
        null, [new Problem(new SourcePlace(file, 1, 1), "flow", "no vehicles", "the option --flow FLOW.json")]);

    public ImportResult Import(string text, string file, string otherText, string otherFile)
    {
        var roadnet = new RoadnetFile(text, file);
        var flowJson = new JsonInstance(otherFile);
        Flow[] flows = new FlowFile(roadnet).Read(flowJson, otherText);
        if (roadnet.Json.Problems.Count + flowJson.Problems.Count > 0)
        {
            return new ImportResult(null, [.. roadnet.Json.Problems, .. flowJson.Problems]);
        }

        var notes = new ImportNotes();
        var network = new CityFlowNetwork(roadnet, flows, notes);
        var vehicles = new CityFlowVehicles(flows, network, notes);
        var yaml = new StringBuilder();
        string name = InstanceFile.NameOf(otherFile).Replace("flow_", "", StringComparison.Ordinal);
        yaml.Append(Invariant($"""
            taskswarm: 1
            kind: traffic
            name: {ImportText.SafeName(name)}
            description: {ImportText.Quoted($"CityFlow: {InstanceFile.NameOf(file)}, {InstanceFile.NameOf(otherFile)}")}
            duration: {vehicles.Hours}h

            """));
        network.Write(yaml);
        vehicles.Write(yaml);
        return new ImportResult(yaml.ToString(), []) { Notes = notes.Sentences };
    }
}

/// <summary>What an import assumed or left out: one sentence for all items that it concerns.</summary>
internal sealed class ImportNotes
{
    private readonly OrderedDictionary<string, (string First, int Count)> _notes = [];

    public IReadOnlyList<string> Sentences =>
    [
        .. _notes.Select(note => note.Value switch
        {
            ("", _) => note.Key,
            (string only, 1) => $"{note.Key}: {only}",
            (string first, int count) => Invariant($"{note.Key}: {first} and {count - 1} more"),
        }),
    ];

    /// <summary>Notes something about an item, or without one about the whole file.</summary>
    public void Add(string sentence, string item = "") =>
        _notes[sentence] = _notes.TryGetValue(sentence, out (string First, int Count) known)
            ? (known.First, known.Count + 1)
            : (item, 1);
}
