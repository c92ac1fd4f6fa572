using System.Text.Encodings.Web;
using System.Text.Json;

namespace TaskSwarm.Reports.Export;

/// <summary>Options for exported JSON. They escape only what JSON requires: it is not embedded in HTML.</summary>
internal static class PlainJson
{
    public static readonly JsonSerializerOptions Compact = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static readonly JsonSerializerOptions Indented = new(Compact) { WriteIndented = true };

    public static readonly JsonWriterOptions Streamed = new() { Encoder = Compact.Encoder, SkipValidation = true };
}
