using System.Text;
using System.Text.Json;

namespace TaskSwarm.Logistics.Import;

/// <summary>Makes a scenario of a problem for VROOM. Its matrices stay in its file.</summary>
internal sealed class VroomImporter : IScenarioImporter
{
    public string Name => "vroom";

    public string Description => "a problem for VROOM, as JSON";

    public ImportResult Import(string text, string file) => OrProblem(file, () =>
    {
        using var content = new MatrixText(new MemoryStream(Encoding.UTF8.GetBytes(text)));
        return Convert(content, file);
    });

    public ImportResult ImportFile(string path, string? other) =>
        OrProblem(path, () => MatrixText.Read(path, content => Convert(content, path)));

    private static ImportResult Convert(MatrixText content, string file) =>
        new VroomProblem(new JsonMatrices(content), file).ToScenario();

    private static ImportResult OrProblem(string file, Func<ImportResult> import)
    {
        try
        {
            return import();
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
