using System.Collections.Immutable;
using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Traces;

namespace TaskSwarm.Serving.Requests;

/// <summary>Takes a part of a trace, with memory for that part alone. Requests without an output are left out.
/// </summary>
/// <param name="from">Where it begins, after the earliest request.</param>
/// <param name="length">How long it is; null: to the end.</param>
/// <param name="most">Most requests.</param>
/// <param name="mayStopEarly">Whether a trace that is in order of time until well after the part is taken to stay so.
/// </param>
internal sealed class TracePart(SimDuration from, SimDuration? length, int most, bool mayStopEarly)
{
    /// <summary>So many requests after the part must be in order too.</summary>
    public const int Margin = 100_000;

    /// <summary>These stand in place of the prompt of a session, whose steps follow as JSON: compressed, or in the runs
    /// of older versions as text.</summary>
    private const int SessionMark = -2, TextSessionMark = -1;

    private static readonly JsonSerializerOptions Short =
        new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault };

    /// <summary>The line at which reading stopped early; null if all were read.</summary>
    public int? LastLineRead { get; private set; }

    /// <summary>How many requests in the time of the part have no output.</summary>
    public int Unanswered { get; private set; }

    /// <summary>The requests of the part in order of arrival, with times from its start.</summary>
    /// <param name="read">Reads the trace: twice if its first request is not the earliest.</param>
    /// <param name="isReadable">Whether the first reading found no errors, which a second would repeat.</param>
    public List<TracedRequest> Of(Func<IEnumerable<TracedRequest>> read, Func<bool> isReadable)
    {
        long? origin = null;
        List<TracedRequest> taken = Scan(read(), ref origin, out long earliest);
        if (earliest < origin && isReadable())
        {
            origin = earliest;
            taken = Scan(read(), ref origin, out _);
        }

        return taken;
    }

    /// <summary>A part as bytes: differences between neighbours, which are small, seven bits a byte. No two
    /// requests have one line, so a difference of 0 lines announces the model of those that follow.</summary>
    public static byte[] Pack(List<TracedRequest> part)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        TracedRequest before = default;
        foreach (TracedRequest request in part)
        {
            if (request.Model != before.Model)
            {
                writer.Write7BitEncodedInt(0);
                writer.Write(request.Model ?? "");
            }

            writer.Write7BitEncodedInt(request.Line - before.Line);
            writer.Write7BitEncodedInt64(request.Micros - before.Micros);
            writer.Write7BitEncodedInt(request.Steps is null ? request.Prompt : SessionMark);
            writer.Write7BitEncodedInt(request.Output);
            writer.Write7BitEncodedInt(request.Blocks?.Length ?? 0);
            foreach (long block in request.Blocks ?? [])
            {
                writer.Write7BitEncodedInt64(block);
            }

            if (request.Steps is not null)
            {
                byte[] steps = Compress(request.Steps);
                writer.Write7BitEncodedInt(steps.Length);
                writer.Write(steps);
            }

            before = request;
        }

        return bytes.ToArray();
    }

    /// <summary>The part that <see cref="Pack"/> was given.</summary>
    /// <exception cref="InvalidDataException">The bytes are damaged.</exception>
    public static List<TracedRequest> Unpack(byte[] bytes)
    {
        using var reader = new BinaryReader(new MemoryStream(bytes));
        var part = new List<TracedRequest>();
        try
        {
            for (TracedRequest request = default; reader.BaseStream.Position < bytes.Length; part.Add(request))
            {
                string? model = request.Model;
                int lines = reader.Read7BitEncodedInt();
                if (lines == 0)
                {
                    model = reader.ReadString() is { Length: > 0 } name ? name : null;
                    lines = reader.Read7BitEncodedInt();
                }

                request = new TracedRequest(
                    request.Line + lines, request.Micros + reader.Read7BitEncodedInt64(),
                    reader.Read7BitEncodedInt(), reader.Read7BitEncodedInt(),
                    Math.Min(reader.Read7BitEncodedInt(), bytes.Length) is int blocks and > 0
                        ? [.. Enumerable.Range(0, blocks).Select(_ => reader.Read7BitEncodedInt64())]
                        : null,
                    model);
                request = request with
                {
                    Steps = request.Prompt switch
                    {
                        SessionMark => Expand(reader),
                        TextSessionMark => JsonSerializer.Deserialize<TracedStep[]>(reader.ReadString()),
                        _ => null,
                    },
                };
            }
        }
        catch (Exception e) when (e is IOException or FormatException or JsonException)
        {
            throw new InvalidDataException("what is stored of it is damaged", e);
        }

        return part;
    }

    private static byte[] Compress(TracedStep[] steps)
    {
        using var bytes = new MemoryStream();
        using (var packer = new DeflateStream(bytes, CompressionLevel.Optimal))
        {
            JsonSerializer.Serialize(packer, WithoutRepeats(steps), Short);
        }

        return bytes.ToArray();
    }

    private static TracedStep[] Expand(BinaryReader reader)
    {
        int length = (int)Math.Clamp(reader.Read7BitEncodedInt(), 0, reader.BaseStream.Length);
        using var json = new DeflateStream(new MemoryStream(reader.ReadBytes(length)), CompressionMode.Decompress);
        return [.. WithRepeats(JsonSerializer.Deserialize<TracedStep[]>(json)!)];
    }

    /// <summary>Each turn of an agent repeats the prompt before it, which need not be stored again.</summary>
    private static IEnumerable<TracedStep> WithoutRepeats(TracedStep[] steps)
    {
        ImmutableArray<PrefixSegment> before = [];
        foreach (TracedStep step in steps)
        {
            ImmutableArray<PrefixSegment> own = step.Call?.Prefix ?? before;
            int same = own.AsSpan().CommonPrefixLength(before.AsSpan());
            before = own;
            yield return step.Call is { } call
                ? step with { Call = call with { Repeated = same, Prefix = own[same..] } }
                : step;
        }
    }

    private static IEnumerable<TracedStep> WithRepeats(TracedStep[] steps)
    {
        ImmutableArray<PrefixSegment> before = [];
        foreach (TracedStep step in steps)
        {
            if (step.Call is not { } call)
            {
                yield return step;
                continue;
            }

            before = [.. before.Take(call.Repeated), .. call.Prefix];
            yield return step with { Call = call with { Repeated = 0, Prefix = before } };
        }
    }

    /// <summary>Reads the trace once. An <paramref name="origin"/> of null becomes the time of its first
    /// request.</summary>
    private List<TracedRequest> Scan(IEnumerable<TracedRequest> requests, ref long? origin, out long earliest)
    {
        var taken = new List<TracedRequest>();
        earliest = long.MaxValue;
        long latest = long.MinValue;
        long end = length?.Micros ?? long.MaxValue;
        bool isInOrder = true;
        int beyond = 0;
        Unanswered = 0;
        foreach (TracedRequest request in requests)
        {
            origin ??= request.Micros;
            isInOrder &= request.Micros >= latest;
            earliest = Math.Min(earliest, request.Micros);
            latest = request.Micros;
            long at = request.Micros - origin.Value - from.Micros;
            if (at >= end || (isInOrder && taken.Count >= most))
            {
                if (mayStopEarly && isInOrder && ++beyond > Margin)
                {
                    LastLineRead = request.Line;
                    break;
                }
            }
            else if (at >= 0 && request.Output == 0)
            {
                Unanswered++;
            }
            else if (at >= 0)
            {
                taken.Add(request with { Micros = at });
                if (taken.Count >= 2 * most)
                {
                    KeepFirst(taken);
                    end = taken[^1].Micros;
                }
            }
        }

        if (!isInOrder)
        {
            KeepFirst(taken);
        }

        return taken;
    }

    private void KeepFirst(List<TracedRequest> taken)
    {
        taken.Sort(static (a, b) => (a.Micros, a.Line).CompareTo((b.Micros, b.Line)));
        taken.RemoveRange(Math.Min(most, taken.Count), Math.Max(0, taken.Count - most));
    }
}
