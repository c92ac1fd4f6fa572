using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Learning.Aggregation;

/// <summary>The secrets that a client of secure aggregation draws for one round.</summary>
/// <param name="Key">Its secret key, from which the pairwise seeds are derived; see <see cref="KeyAgreement"/>.</param>
/// <param name="Self">The seed of its own mask, b_u in the paper.</param>
internal readonly record struct ClientSecrets(ulong Key, MaskSeed Self)
{
    /// <summary>Draws the secrets of a round.</summary>
    public static ClientSecrets Draw(RandomStream random) =>
        new(KeyAgreement.DrawSecret(random), MaskSeed.Draw(random));

    /// <summary>The public key that the client advertises to all.</summary>
    public AdvertisedKey Advertise(int client) => new(client, KeyAgreement.PublicKey(Key));
}

/// <summary>
/// Simulated key agreement: two clients derive a common seed that their messages do not reveal (Diffie and Hellman
/// 1976), in the multiplicative group modulo 2^61 - 1.
/// </summary>
/// <remarks>Not cryptographically secure: the group is far too small, and secrets are drawn from the run's own random
/// stream. It only gives agents the knowledge and the messages of the real protocol.</remarks>
internal static class KeyAgreement
{
    /// <summary>The least primitive root: its powers are all numbers except zero.</summary>
    internal const ulong Generator = 37;

    /// <summary>Draws a secret key, from 1 to 2^61 - 2.</summary>
    public static ulong DrawSecret(RandomStream random)
    {
        ulong drawn;
        do
        {
            drawn = PrimeField.Draw(random);
        }
        while (drawn == 0);
        return drawn;
    }

    /// <summary>The public key of a secret one from 1 to 2^61 - 2.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The key is outside this range.</exception>
    public static ulong PublicKey(ulong secret) => PrimeField.Power(Generator, Checked(secret, nameof(secret)));

    /// <summary>The common seed of two clients, from the secret key of one and the public key of the other.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A key is outside 1 to 2^61 - 2.</exception>
    public static MaskSeed PairSeed(ulong secret, ulong publicKey)
    {
        ulong shared = PrimeField.Power(
            Checked(publicKey, nameof(publicKey)), Checked(secret, nameof(secret)));
        ulong low = StableHash.Combine(StableHash.Seed, shared);
        return new MaskSeed(low, StableHash.Combine(low, shared));
    }

    private static ulong Checked(ulong key, string name)
    {
        ArgumentOutOfRangeException.ThrowIfZero(key, name);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(key, PrimeField.Order, name);
        return key;
    }
}

/// <summary>128 bits from which a mask is expanded. Use a seed for one vector only: two vectors under the same mask
/// reveal their difference.</summary>
internal readonly record struct MaskSeed(ulong Low, ulong High)
{
    /// <summary>Draws a seed.</summary>
    public static MaskSeed Draw(RandomStream random) => new(random.NextUInt64(), random.NextUInt64());
}

/// <summary>
/// Expands seeds to masks, the PRG of Bonawitz et al. 2017: uniform numbers modulo 2^64. The lower half of the seed is
/// the key, the upper half the stream.
/// </summary>
/// <remarks>The generator is Philox, which is no cipher: it gives no protection outside the simulation.</remarks>
internal static class MaskStream
{
    /// <summary>Adds the mask of a seed to a vector, or subtracts it, modulo 2^64.</summary>
    public static void Apply(MaskSeed seed, Span<ulong> vector, bool isAdded)
    {
        var random = new RandomStream(seed.Low, seed.High);
        foreach (ref ulong number in vector)
        {
            ulong mask = random.NextUInt64();
            number = unchecked(isAdded ? number + mask : number - mask);
        }
    }
}
