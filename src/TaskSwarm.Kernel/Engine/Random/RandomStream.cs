using System.ComponentModel;

namespace TaskSwarm.Kernel.Random;

/// <summary>
/// One agent's stream of random numbers for one purpose. Philox4x32-10 keyed by the scenario's seed; the upper half of
/// the counter names the stream (a <see cref="StableHash"/> of agent name and purpose), the lower half counts blocks.
/// A stream therefore depends on nothing but seed, agent and purpose, and its whole state is one block number.
/// </summary>
/// <param name="seed">The scenario's seed.</param>
/// <param name="stream">The stream's number; see <see cref="StreamId"/>.</param>
public sealed class RandomStream(ulong seed, ulong stream)
{
    private readonly ulong _seed = seed;
    private readonly ulong _stream = stream;
    private ulong _drawn;
    private ulong _spare;

    /// <summary>Opens the stream of an agent for a purpose.</summary>
    public RandomStream(ulong seed, string agent, string purpose)
        : this(seed, StreamId(agent, purpose))
    {
    }

    /// <summary>The number of the stream that belongs to an agent and a purpose.</summary>
    public static ulong StreamId(string agent, string purpose) =>
        StableHash.Combine(StableHash.Of(agent), StableHash.Of(purpose));

    /// <summary>Number of 64-bit numbers drawn: the complete state of the stream.</summary>
    public ulong Position
    {
        get => _drawn;
        internal set
        {
            _drawn = value;
            if ((value & 1) == 1)
            {
                (_, _spare) = Philox4x32.Block(value >> 1, _stream, _seed);
            }
        }
    }

    /// <summary>64 uniformly distributed bits.</summary>
    public ulong NextUInt64()
    {
        ulong result = _spare;
        if ((_drawn & 1) == 0)
        {
            (result, _spare) = Philox4x32.Block(_drawn >> 1, _stream, _seed);
        }

        _drawn++;
        return result;
    }

    /// <summary>A uniform double in [0, 1) with 53 random bits.</summary>
    public double NextDouble() => (NextUInt64() >> 11) * (1.0 / (1UL << 53));

    /// <summary>A uniform double in [<paramref name="min"/>, <paramref name="max"/>).</summary>
    public double NextUniform(double min, double max) => min + ((max - min) * NextDouble());

    /// <summary>A uniform integer in [0, <paramref name="exclusiveMax"/>), without bias (Lemire 2019).</summary>
    /// <exception cref="ArgumentOutOfRangeException">The bound is not positive.</exception>
    public int NextInt(int exclusiveMax)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(exclusiveMax);
        ulong range = (ulong)exclusiveMax;
        ulong low = Math.BigMul(NextUInt64(), range, out ulong fraction);
        if (fraction < range)
        {
            ulong threshold = (0 - range) % range;
            while (fraction < threshold)
            {
                low = Math.BigMul(NextUInt64(), range, out fraction);
            }
        }

        return (int)low;
    }

    /// <summary>
    /// A standard normal number (Marsaglia's polar method; one of the pair is dropped to keep no state).
    /// </summary>
    public double NextNormal()
    {
        while (true)
        {
            double u = (2 * NextDouble()) - 1;
            double v = (2 * NextDouble()) - 1;
            double s = (u * u) + (v * v);
            if (s is > 0 and < 1)
            {
                return u * Math.Sqrt(-2 * StableMath.Log(s) / s);
            }
        }
    }

    /// <summary>An exponentially distributed number with the given mean.</summary>
    public double NextExponential(double mean) => -mean * StableMath.Log(1 - NextDouble());

    /// <summary>Fisher-Yates shuffle in place.</summary>
    public void Shuffle<T>(Span<T> items)
    {
        for (int i = items.Length - 1; i > 0; i--)
        {
            int j = NextInt(i + 1);
            (items[i], items[j]) = (items[j], items[i]);
        }
    }

    /// <summary>A copy of some items in random order.</summary>
    public T[] Shuffled<T>(IEnumerable<T> items)
    {
        T[] copy = [.. items];
        Shuffle<T>(copy);
        return copy;
    }
}

/// <summary>
/// The purposes for which agents draw random numbers. An agent has a separate stream for each purpose, so that draws
/// for one do not shift another; a kind may add its own. Streams are derived from these names: a renamed purpose
/// changes runs.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class StreamPurposes
{
    /// <summary>An agent's behaviour; see <see cref="Agents.AgentContext.Random"/>.</summary>
    public const string Behaviour = "behaviour";

    /// <summary>Loss and jitter of the messages that an agent sends.</summary>
    public const string Network = "network";

    /// <summary>Times and durations of an agent's failures.</summary>
    public const string Faults = "faults";

    /// <summary>Rules that award several tasks together.</summary>
    public const string Batch = "batch";

    /// <summary>Central strategies.</summary>
    public const string Allocation = "allocation";

    /// <summary>Re-auction of tasks that a crew holds.</summary>
    public const string Reauction = "reauction";

    /// <summary>Re-auction of stops between routes.</summary>
    public const string Market = "market";

    /// <summary>Which work takes longer than expected, and by how much.</summary>
    public const string Stragglers = "straggler";
}

/// <summary>
/// The counter-based generator Philox4x32-10 of Salmon, Moraes, Dror and Shaw, "Parallel random numbers: as easy as
/// 1, 2, 3" (SC 2011): a keyed bijection from 128-bit counters to 128-bit blocks. Distinct counters never collide
/// under one key, so streams that differ in the upper half of the counter cannot overlap.
/// </summary>
internal static class Philox4x32
{
    private const uint Multiplier0 = 0xD2511F53;
    private const uint Multiplier1 = 0xCD9E8D57;
    private const uint Weyl0 = 0x9E3779B9;
    private const uint Weyl1 = 0xBB67AE85;
    private const int Rounds = 10;

    /// <summary>The block for a counter (low half first) under a key.</summary>
    /// <param name="counterLow">Counter words 0 and 1.</param>
    /// <param name="counterHigh">Counter words 2 and 3.</param>
    /// <param name="key">Key words 0 and 1.</param>
    /// <returns>Output words 0 and 1 in the first number, 2 and 3 in the second, low word in the low bits.</returns>
    public static (ulong Low, ulong High) Block(ulong counterLow, ulong counterHigh, ulong key)
    {
        uint c0 = (uint)counterLow;
        uint c1 = (uint)(counterLow >> 32);
        uint c2 = (uint)counterHigh;
        uint c3 = (uint)(counterHigh >> 32);
        uint k0 = (uint)key;
        uint k1 = (uint)(key >> 32);
        for (int round = 0; round < Rounds; round++)
        {
            ulong p0 = (ulong)Multiplier0 * c0;
            ulong p1 = (ulong)Multiplier1 * c2;
            c0 = (uint)(p1 >> 32) ^ c1 ^ k0;
            c1 = (uint)p1;
            c2 = (uint)(p0 >> 32) ^ c3 ^ k1;
            c3 = (uint)p0;
            k0 += Weyl0;
            k1 += Weyl1;
        }

        return (c0 | ((ulong)c1 << 32), c2 | ((ulong)c3 << 32));
    }
}

/// <summary>Hashes that are the same in every process, on every machine and in every version of .NET.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class StableHash
{
    /// <summary>The start value of <see cref="Combine"/> chains.</summary>
    public const ulong Seed = 0xCBF29CE484222325;

    private const ulong FnvPrime = 0x100000001B3;

    /// <summary>
    /// FNV-1a (64 bits) over the UTF-16 code units, low byte first, then finished by <see cref="Mix"/>.
    /// </summary>
    public static ulong Of(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        ulong hash = Seed;
        foreach (char c in text)
        {
            hash = (hash ^ (byte)c) * FnvPrime;
            hash = (hash ^ (byte)(c >> 8)) * FnvPrime;
        }

        return Mix(hash);
    }

    /// <summary>The finaliser of SplitMix64 (Steele, Lea, Flood 2014; constants of Stafford's variant 13).</summary>
    public static ulong Mix(ulong x)
    {
        x = (x ^ (x >> 30)) * 0xBF58476D1CE4E5B9;
        x = (x ^ (x >> 27)) * 0x94D049BB133111EB;
        return x ^ (x >> 31);
    }

    /// <summary>
    /// Maps a hash to a uniform number in [0, 1), for a random draw that depends only on the hashed values.
    /// </summary>
    internal static double Share(ulong hash) => (long)(hash >> 11) * (1.0 / (1L << 53));

    /// <summary>Folds one more number into a chain; the order of calls matters.</summary>
    public static ulong Combine(ulong hash, ulong value) =>
        Mix((System.Numerics.BitOperations.RotateLeft(hash, 23) * 0x9E3779B97F4A7C15) ^ value);
}
