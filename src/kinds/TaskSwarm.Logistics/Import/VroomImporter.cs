using System.Text;
using System.Text.Json;

namespace TaskSwarm.Logistics.Import;

/// <summary>Makes a scenario of a problem for VROOM. Its matrices stay in its file.</summary>
internal sealed class VroomImporter : IScenarioImporter
{
    public string Name => "vroom";

    public string Description => "a problem for VROOM, as JSON";

    public ImportResult Import(string text, string file) =>
        Import(() => new MatrixText(new MemoryStream(Encoding.UTF8.GetBytes(text))), file);

    public ImportResult ImportFile(string path, string? other) => Import(() => MatrixText.Open(path), path);

    private static ImportResult Import(Func<MatrixText> open, string file)
    {
        try
        {
            using MatrixText text = open();
            return new VroomProblem(new JsonMatrices(text), file).ToScenario();
        }
        catch (Exception e) when (
            e is JsonException or InvalidOperationException or FormatException or ArgumentException or IOException
            or InvalidDataException or UnauthorizedAccessException or NotSupportedException)
        {
            string found = e switch
            {
                InvalidDataException => e.Message,
                FileNotFoundException or DirectoryNotFoundException => "no such file",
                IOException or UnauthorizedAccessException or NotSupportedException => "something that cannot be read",
                _ => "no problem for VROOM",
            };
            return new ImportResult(null, [new Problem(
                new SourcePlace(file, 0, 0), "", found, "a JSON object with vehicles, and with jobs or shipments")]);
        }
    }
}
