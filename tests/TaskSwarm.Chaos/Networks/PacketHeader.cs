using System.Buffers.Binary;

namespace TaskSwarm.Chaos.Networks;

/// <summary>What a firewall sees of a packet.</summary>
/// <param name="From">Number of the sending place.</param>
/// <param name="To">Number of the receiving place.</param>
/// <param name="FromPort">The sender's TCP port; 0 for another protocol.</param>
/// <param name="ToPort">The receiver's TCP port; 0 for another protocol.</param>
/// <param name="IsSyn">Whether it opens its direction of a connection.</param>
internal readonly record struct PacketHeader(int From, int To, int FromPort, int ToPort, bool IsSyn)
{
    private const int ProtocolOffset = 9;
    private const int Tcp = 6;
    private const int FlagsOffset = 13;
    private const int SynFlag = 2;

    /// <summary>Reads the header of an IPv4 packet.</summary>
    public static PacketHeader Read(int from, int to, ReadOnlySpan<byte> packet)
    {
        int ipHeaderBytes = 4 * (packet[0] & 0x0F);
        if (packet[ProtocolOffset] != Tcp || packet.Length <= ipHeaderBytes + FlagsOffset)
        {
            return new PacketHeader(from, to, 0, 0, IsSyn: false);
        }

        ReadOnlySpan<byte> tcp = packet[ipHeaderBytes..];
        return new PacketHeader(
            from, to, BinaryPrimitives.ReadUInt16BigEndian(tcp), BinaryPrimitives.ReadUInt16BigEndian(tcp[2..]),
            (tcp[FlagsOffset] & SynFlag) != 0);
    }

    public bool HasPlace(int number) => From == number || To == number;

    public bool HasPort(int port) => FromPort == port || ToPort == port;
}
