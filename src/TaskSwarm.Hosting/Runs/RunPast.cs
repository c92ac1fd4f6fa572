using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>What is stored of a run that is repeated.</summary>
/// <param name="Epochs">The epochs that will be repeated.</param>
/// <param name="Inputs">The messages that came from outside.</param>
internal sealed record RunPast(List<KnownEpoch> Epochs, List<EventRecord> Inputs)
{
    private static readonly byte[] Mark = MarkOf(typeof(InputReceived));

    /// <summary>The past of a new run.</summary>
    public static RunPast None => new([], []);

    /// <summary>Whether the run goes on after an interruption.</summary>
    public bool IsResumed { get; init; }

    /// <summary>The messages from outside in an epoch.</summary>
    /// <param name="run">The run.</param>
    /// <param name="epoch">The epoch; it has no events if the run was stored without them.</param>
    public static IEnumerable<EventRecord> InputsOf(PersistedRun run, EpochBlock epoch) =>
        run.Record.Keep != RunKeep.Events || epoch.Payload.Span.IndexOf(Mark) < 0
            ? [] // Most runs have no inputs; reading all events takes much longer than looking for the type's number.
            : WindowCodec.Split(epoch).SelectMany(window => run.Read(window, withMessages: false).Events)
                .Where(e => e.Event is InputReceived);

    /// <summary>The number with which each event of a type begins.</summary>
    private static byte[] MarkOf(Type type)
    {
        var writer = new StateWriter();
        writer.Write(RecordTypes.NumberOf(type));
        return writer.ToArray();
    }
}

/// <summary>A stored epoch, with the digest that the run must have after its last window.</summary>
internal readonly record struct KnownEpoch(long Number, long LastWindow, string Digest);
