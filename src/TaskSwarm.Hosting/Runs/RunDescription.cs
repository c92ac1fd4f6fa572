using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Hosting.Runs;

/// <summary>Everything needed to replay a stored run on any machine.</summary>
/// <param name="File">The scenario's file as given by the user, for messages.</param>
/// <param name="Layout">The id under which the store keeps the layout of the run's windows and ending; see
/// <see cref="RunSerializationLayouts"/>.</param>
/// <param name="SampleMicros">The sampling period of positions, in microseconds of simulated time.</param>
/// <param name="Scenarios">The initial scenario, and one for each later fork, in order.</param>
internal sealed record RunDescription(
    string File, string Layout, long SampleMicros, IReadOnlyList<ScenarioSegment> Scenarios)
{
    /// <summary>The first <see cref="Format"/> in which a run refers by id to a layout in the store.</summary>
    public const int FormatWithLayoutId = 2;

    /// <summary>The storage format version of the run; 1 for the first release, which did not store this field.
    /// </summary>
    public int Format { get; init; } = 1;

    /// <summary>The <see cref="BuildId"/> that has started the run; null if its version did not store one.</summary>
    public string? Build { get; init; }

    /// <summary>The run's <see cref="RunScenarioSequence.Data"/> at its start; null if it had none, or if its version
    /// did not store them.</summary>
    public string? Data { get; init; }

    /// <summary>The schedule on which the agents' positions are stored.</summary>
    [JsonIgnore]
    public Sampling Sampling => new(new SimDuration(SampleMicros));

    /// <summary>The time until which two runs have the same scenario: zero if they start with different scenarios, and
    /// <see cref="SimTime.Never"/> if their forks are all the same too.</summary>
    public SimTime SharedUntil(RunDescription other)
    {
        int shared = Scenarios.Zip(other.Scenarios).TakeWhile(pair => pair.First.IsSameAs(pair.Second)).Count();
        return Scenarios.Skip(shared).Concat(other.Scenarios.Skip(shared)).Select(segment => segment.From)
            .DefaultIfEmpty(SimTime.Never).Min();
    }

    /// <summary>Serializes the description as JSON in UTF-8.</summary>
    public byte[] ToBytes()
    {
        long length = 0;
        foreach (ScenarioSegment segment in Scenarios)
        {
            length += segment.Document.Length + segment.Companions.Sum(static file => (long)file.Value.Length);
        }

        // Write to our own buffer, since the serializer's large buffer would stay in the shared array pool.
        var bytes = new ArrayBufferWriter<byte>();
        using var writer = new Utf8JsonWriter(bytes);
        JsonSerializer.Serialize(writer, this, DescriptionJson.For(length).RunDescription);
        return bytes.WrittenSpan.ToArray();
    }

    /// <exception cref="RunArchiveException">The bytes have another format.</exception>
    public static RunDescription Read(ReadOnlyMemory<byte> bytes)
    {
        try
        {
            return JsonSerializer.Deserialize(bytes.Span, DescriptionJson.For(bytes.Length).RunDescription)
                is { Scenarios.Count: > 0 } read
                ? read
                : throw new RunArchiveException("The run's description names no scenario.");
        }
        catch (JsonException e)
        {
            throw new RunArchiveException($"The run's description cannot be read ({e.Message.TrimEnd('.')}).", e);
        }
    }
}

/// <summary>Source-generated JSON serialization of <see cref="RunDescription"/>; reflection would take longer than a
/// short run.</summary>
[JsonSourceGenerationOptions(DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(RunDescription))]
internal sealed partial class DescriptionJson : JsonSerializerContext
{
    private static readonly Lazy<DescriptionJson> OfLong =
        new(static () => new(
            new JsonSerializerOptions(Default!.Options) { Converters = { new LongStringConverter() } }));

    /// <summary>The serializer context for a description of the given length. Only long descriptions use
    /// <see cref="LongStringConverter"/>, because any converter disables the fast generated writer.</summary>
    public static DescriptionJson For(long length) =>
        length > LongStringConverter.LongestPooled ? OfLong.Value : Default;
}

/// <summary>A scenario and the time from which it applies.</summary>
/// <param name="FromMicros">Start in microseconds of simulated time; 0 for the first.</param>
/// <param name="Document">The scenario as JSON; see <see cref="ScenarioResult.Document"/>.</param>
/// <param name="Companions">The texts of the files that the scenario references.</param>
/// <param name="Changes">The fork's changes as given by the user: <c>path=value</c>.</param>
internal sealed record ScenarioSegment(
    long FromMicros, string Document, IReadOnlyDictionary<string, string> Companions, IReadOnlyList<string> Changes)
{
    [JsonIgnore]
    public SimTime From => new(FromMicros);

    /// <summary>The files with which to load the scenario of a stored run.</summary>
    public IReadOnlyDictionary<string, string> StoredFiles() =>
        new Dictionary<string, string>(Companions) { [CompanionFiles.StoreMark] = "" };

    public bool IsSameAs(ScenarioSegment other) => FromMicros == other.FromMicros && Document == other.Document
        && Companions.All(file => other.Companions.GetValueOrDefault(file.Key) == file.Value);
}

/// <summary>The schedule for sampling the agents' positions: a sample is taken in the first window that reaches each
/// positive multiple of the period.</summary>
internal readonly record struct Sampling(SimDuration Period)
{
    private const long Samples = 500;
    private const long MaxPositions = 2_000_000;

    /// <summary>A period that gives a few hundred samples per run, and fewer for very many moving agents.</summary>
    public static Sampling Of(Simulation simulation)
    {
        long bodies = simulation.Agents.Count(a => a.Body is not null) + 1L;
        long samples = Math.Clamp(MaxPositions / bodies, 10, Samples);
        long micros = Math.Max(simulation.End.Micros / samples, simulation.Network.Lookahead.Micros);
        return new Sampling(new SimDuration(Math.Max(1, micros)));
    }

    /// <summary>Whether positions are sampled in a window, given the end of the previous window and the end of this
    /// window.</summary>
    public bool IsDue(SimTime before, SimTime end) => end >= After(before);

    /// <summary>The first multiple of the period after an instant.</summary>
    public SimTime After(SimTime instant) => new(((instant.Micros / Period.Micros) + 1) * Period.Micros);
}
