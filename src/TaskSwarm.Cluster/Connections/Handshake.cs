using System.Security.Authentication;
using System.Security.Cryptography;
using System.Text;

namespace TaskSwarm.Cluster.Connections;

/// <summary>The frames that precede Akka's on a connection. Later versions must keep them, or they cannot tell each
/// other their versions.</summary>
/// <remarks>The caller sends <see cref="Hello"/>, and gets a challenge or <see cref="NeedsTls"/>. It sends a nonce of
/// its own with its proof of the <see cref="ClusterSecret"/>, and gets the peer's proof and name, or else an empty
/// frame. The caller proves first, so a stranger gets nothing against which to try secrets. It then sends a
/// <see cref="Request"/>. A request to resume is confirmed by an empty frame.</remarks>
internal static class Handshake
{
    private const int RequestBytes = 17;
    private const int NonceBytes = 32;
    private const int ProofBytes = HMACSHA256.HashSizeInBytes;

    /// <summary>Akka's own transport takes these bytes for a heartbeat, and replies with a refusal.</summary>
    public static ReadOnlyMemory<byte> Hello { get; } = new byte[] { 0x12, 0x02, 0x08, 0x03 };

    public static ReadOnlyMemory<byte> NeedsTls { get; } = "taskswarm needs TLS"u8.ToArray();

    /// <summary>The first bytes of a connection with TLS.</summary>
    public static ReadOnlySpan<byte> TlsStart => [0x16, 0x03];

    private static ReadOnlySpan<byte> ChallengePrefix => "taskswarm challenge "u8;

    /// <summary>Each side signs its role too, so that no proof can be sent back as that of the other side.</summary>
    private static ReadOnlySpan<byte> ClientRole => "client"u8;

    private static ReadOnlySpan<byte> ServerRole => "server"u8;

    public static bool IsChallenge(ReadOnlySpan<byte> frame) => frame.StartsWith(ChallengePrefix);

    /// <summary>The caller's part, from the peer's answer to <see cref="Hello"/> on.</summary>
    /// <returns>What the peer calls itself.</returns>
    /// <exception cref="AuthenticationException">The peer has not proved the secret.</exception>
    public static async Task<MemberAddress> AnswerAsync(
        FrameConnection connection, byte[] challenge, ClusterSecret secret, CancellationToken stop)
    {
        if (!IsChallenge(challenge))
        {
            throw new AuthenticationException(ConnectFault.LacksSecret.Text);
        }

        byte[] nonce = RandomNumberGenerator.GetBytes(NonceBytes);
        byte[] answer = [.. nonce, .. secret.Sign([.. ClientRole, .. challenge, .. nonce])];
        await connection.SendAsync(answer, stop);
        byte[] reply = await connection.ReadAsync(stop);
        if (!HasProof(reply, 0, secret.Sign([.. ServerRole, .. challenge, .. nonce])))
        {
            throw new AuthenticationException(secret.Mismatch);
        }

        return MemberAddress.ParseOrNull(Encoding.UTF8.GetString(reply.AsSpan(ProofBytes)))
            ?? throw new InvalidDataException("Received no address.");
    }

    /// <summary>The part of the member that has accepted the connection, up to the caller's <see cref="Request"/>.
    /// </summary>
    /// <exception cref="AuthenticationException">The caller has not proved the secret.</exception>
    public static async Task ChallengeAsync(
        FrameConnection connection, MemberAddress own, ClusterSecret secret, CancellationToken stop)
    {
        byte[] first = await connection.ReadAsync(stop);
        if (!Hello.Span.SequenceEqual(first))
        {
            throw new AuthenticationException(ConnectFault.LacksSecret.Text);
        }

        byte[] challenge = [.. ChallengePrefix, .. RandomNumberGenerator.GetBytes(NonceBytes)];
        await connection.SendAsync(challenge, stop);
        byte[] answer = await connection.ReadAsync(stop);
        byte[] nonce = [.. answer.Take(NonceBytes)];
        if (!HasProof(answer, NonceBytes, secret.Sign([.. ClientRole, .. challenge, .. nonce])))
        {
            await connection.SendAsync(ReadOnlyMemory<byte>.Empty, stop);
            throw new AuthenticationException(secret.Mismatch);
        }

        byte[] reply =
            [.. secret.Sign([.. ServerRole, .. challenge, .. nonce]), .. Encoding.UTF8.GetBytes(own.ToString())];
        await connection.SendAsync(reply, stop);
    }

    /// <summary>Asks to open an association, or to resume it on this connection.</summary>
    public static byte[] Request(Guid association, bool resumes) =>
        [Convert.ToByte(resumes), .. association.ToByteArray()];

    /// <exception cref="InvalidDataException">The frame is no <see cref="Request"/>.</exception>
    public static (Guid Association, bool Resumes) ReadRequest(ReadOnlySpan<byte> frame) => frame.Length == RequestBytes
        ? (new Guid(frame[1..]), frame[0] != 0)
        : throw new InvalidDataException($"Received a request of {frame.Length} bytes.");

    private static bool HasProof(byte[] frame, int start, byte[] proof) =>
        frame.Length >= start + ProofBytes
        && CryptographicOperations.FixedTimeEquals(frame.AsSpan(start, ProofBytes), proof);
}
