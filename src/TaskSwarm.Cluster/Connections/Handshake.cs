using System.Text;

namespace TaskSwarm.Cluster.Connections;

/// <summary>The frames that precede Akka's on a connection. They must stay the same in all versions.</summary>
/// <remarks>The caller sends <see cref="Hello"/>, and gets the peer's <see cref="Name"/> or <see cref="NeedsTls"/>. It
/// then sends a <see cref="Request"/>. A request to resume is confirmed by an empty frame.</remarks>
internal static class Handshake
{
    private const int RequestBytes = 17;

    /// <summary>Versions without this handshake take these bytes for a heartbeat, and reply with a refusal.</summary>
    public static ReadOnlyMemory<byte> Hello { get; } = new byte[] { 0x12, 0x02, 0x08, 0x03 };

    public static ReadOnlyMemory<byte> NeedsTls { get; } = "taskswarm needs TLS"u8.ToArray();

    /// <summary>The first bytes of a connection with TLS.</summary>
    public static ReadOnlySpan<byte> TlsStart => [0x16, 0x03];

    private static ReadOnlySpan<byte> NamePrefix => "taskswarm at "u8;

    public static byte[] Name(MemberAddress own) => [.. NamePrefix, .. Encoding.UTF8.GetBytes(own.ToString())];

    /// <summary>Parses a <see cref="Name"/> frame; null for any other frame.</summary>
    public static MemberAddress? ReadName(ReadOnlySpan<byte> frame) => frame.StartsWith(NamePrefix)
        ? MemberAddress.ParseOrNull(Encoding.UTF8.GetString(frame[NamePrefix.Length..]))
        : null;

    /// <summary>Asks to open an association, or to resume it on this connection.</summary>
    public static byte[] Request(Guid association, bool resumes) =>
        [Convert.ToByte(resumes), .. association.ToByteArray()];

    /// <exception cref="InvalidDataException">The frame is no <see cref="Request"/>.</exception>
    public static (Guid Association, bool Resumes) ReadRequest(ReadOnlySpan<byte> frame) => frame.Length == RequestBytes
        ? (new Guid(frame[1..]), frame[0] != 0)
        : throw new InvalidDataException($"Received a request of {frame.Length} bytes.");
}
