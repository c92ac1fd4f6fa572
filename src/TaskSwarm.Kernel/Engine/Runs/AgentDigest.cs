using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using TaskSwarm.Kernel.Agents;

namespace TaskSwarm.Kernel.Runs;

/// <summary>What the digest of a run contains of one agent.</summary>
/// <param name="Name">The agent's name.</param>
/// <param name="Hash">The hash of all events that it handled or emitted.</param>
/// <param name="Emitted">Number of events that it emitted.</param>
/// <param name="Status">Its state at the end.</param>
internal readonly record struct AgentDigest(string Name, ulong Hash, long Emitted, AgentStatus Status)
{
    /// <summary>The digest of a run: SHA-256 over its agents in the order of their numbers, so that it does not depend
    /// on the partition.</summary>
    public static string Combine(IEnumerable<AgentDigest> agents)
    {
        using var sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Span<byte> numbers = stackalloc byte[20];
        foreach (AgentDigest agent in agents)
        {
            sha.AppendData(Encoding.UTF8.GetBytes(agent.Name));
            BinaryPrimitives.WriteUInt64LittleEndian(numbers, agent.Hash);
            BinaryPrimitives.WriteInt64LittleEndian(numbers[8..], agent.Emitted);
            BinaryPrimitives.WriteInt32LittleEndian(numbers[16..], (int)agent.Status);
            sha.AppendData(numbers);
        }

        return Convert.ToHexStringLower(sha.GetHashAndReset().AsSpan(0, 16));
    }
}
