using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Learning.Aggregation;

/// <summary>
/// Secure aggregation: the server learns the sum of the clients' vectors, but no single vector (Bonawitz et al. 2017,
/// the protocol against honest-but-curious servers). Each client adds its own mask and one pairwise mask per other
/// client, positive if its id is the lower one and negative otherwise. Pairwise masks cancel in the sum; the own masks,
/// and the pairwise masks of clients that dropped out, are removed with secrets restored from the survivors' shares.
/// </summary>
/// <remarks>
/// The rounds: clients advertise keys; each client deals shares (<see cref="Deal"/>), each stored in a
/// <see cref="ShareKeeper"/>; clients mask their vectors (<see cref="Mask"/>) for all that dealt; when the server has
/// announced whose vectors arrived, they reveal shares, and the server removes the masks (<see cref="Unmask"/>). Each
/// round needs its own instance, since its set of clients is a subset of the previous one. Masks and keys are
/// simulated, see <see cref="KeyAgreement"/>: they give no protection outside the simulation. Masking takes time
/// proportional to the number of clients.
/// </remarks>
internal sealed class SecureAggregation
{
    private readonly IReadOnlyList<AdvertisedKey> _clients;

    /// <summary>Sets up a round.</summary>
    /// <param name="clients">The keys of the participants, in ascending order of ids.</param>
    /// <param name="threshold">Number of clients needed to restore a secret, above zero; more than half of them, so
    /// that a server cannot learn more by asking different clients for different secrets.</param>
    /// <exception cref="ArgumentException">Ids are negative or not ascending.</exception>
    /// <exception cref="InvalidOperationException">There are fewer clients than the threshold.</exception>
    public SecureAggregation(IReadOnlyList<AdvertisedKey> clients, int threshold)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(threshold);
        if (clients.Where((key, i) => key.Client <= (i > 0 ? clients[i - 1].Client : -1)).Any())
        {
            throw new ArgumentException("Ids are not negative and rise.", nameof(clients));
        }

        if (clients.Count < threshold)
        {
            throw new InvalidOperationException($"{clients.Count} clients are fewer than {threshold}.");
        }

        _clients = [.. clients];
        Threshold = threshold;
        Clients = [.. clients.Select(c => c.Client)];
    }

    /// <summary>Number of clients needed to restore a secret.</summary>
    public int Threshold { get; }

    /// <summary>The ids of the participants, ascending.</summary>
    public IReadOnlyList<int> Clients { get; }

    /// <summary>Splits the secrets of a client into shares for all participants, itself included.</summary>
    /// <param name="client">Its id.</param>
    /// <param name="secrets">Its secrets.</param>
    /// <param name="random">Draws 6 (threshold - 1) coefficients.</param>
    /// <exception cref="ArgumentException">The client does not take part, or with another key.</exception>
    public IReadOnlyList<DealtShares> Deal(int client, ClientSecrets secrets, RandomStream random)
    {
        CheckOwn(client, secrets);
        int[] points = [.. Clients.Select(id => id + 1)];
        IReadOnlyList<SeedShare> keys = ShamirSharing.Split(new MaskSeed(secrets.Key, 0), points, Threshold, random);
        IReadOnlyList<SeedShare> selves = ShamirSharing.Split(secrets.Self, points, Threshold, random);
        return [.. Clients.Select((id, i) => new DealtShares(client, id, keys[i], selves[i]))];
    }

    /// <summary>Masks a client's fixed-point vector in place. Secrets must be used for one vector only.</summary>
    /// <exception cref="ArgumentException">The client does not take part, or with another key.</exception>
    public void Mask(int client, ClientSecrets secrets, Span<ulong> vector)
    {
        CheckOwn(client, secrets);
        MaskStream.Apply(secrets.Self, vector, isAdded: true);
        foreach (AdvertisedKey other in _clients)
        {
            if (other.Client != client)
            {
                MaskSeed pair = KeyAgreement.PairSeed(secrets.Key, other.Key);
                MaskStream.Apply(pair, vector, isAdded: client < other.Client);
            }
        }
    }

    /// <summary>Removes all masks from a sum.</summary>
    /// <param name="sum">The sum of the survivors' masked vectors, modulo 2^64; unmasked in place.</param>
    /// <param name="survivors">The participants whose vectors it contains, in id order.</param>
    /// <param name="answers">The shares revealed by survivors, in id order; at least as many as the threshold.</param>
    /// <exception cref="ArgumentException">A survivor is no participant, or an answer is a duplicate or not from a
    /// survivor.</exception>
    /// <exception cref="InvalidOperationException">There are fewer shares of a secret than the threshold, both secrets
    /// of one client were revealed, or shares do not restore the key that a client advertised. The sum is
    /// unchanged.</exception>
    public void Unmask(Span<ulong> sum, IReadOnlyList<int> survivors, IReadOnlyList<RevealedShares> answers)
    {
        CheckAnswers(survivors, answers);
        AdvertisedKey[] dropped = [.. _clients.Where(c => !survivors.Contains(c.Client))];
        AdvertisedKey[] alive = [.. _clients.Where(c => survivors.Contains(c.Client))];
        MaskSeed[] selves = [.. alive.Select(c => Restore(c.Client, answers.SelectMany(a => a.Selves)))];
        ulong[] keys = [.. dropped.Select(c => RestoreKey(c, answers))];
        foreach (MaskSeed self in selves)
        {
            MaskStream.Apply(self, sum, isAdded: false);
        }

        for (int i = 0; i < dropped.Length; i++)
        {
            foreach (AdvertisedKey other in alive)
            {
                // The survivor's pairwise mask is cancelled by the one that the dropped client would have added.
                MaskSeed pair = KeyAgreement.PairSeed(keys[i], other.Key);
                MaskStream.Apply(pair, sum, isAdded: dropped[i].Client < other.Client);
            }
        }
    }

    private void CheckOwn(int client, ClientSecrets secrets)
    {
        if (!_clients.Contains(secrets.Advertise(client)))
        {
            throw new ArgumentException($"Client {client} does not take part with that key.", nameof(client));
        }
    }

    private void CheckAnswers(IReadOnlyList<int> survivors, IReadOnlyList<RevealedShares> answers)
    {
        if (survivors.Except(Clients).Any() || survivors.Distinct().Count() != survivors.Count)
        {
            throw new ArgumentException("A survivor does not take part or is named twice.", nameof(survivors));
        }

        int[] by = [.. answers.Select(a => a.By)];
        if (by.Except(survivors).Any() || by.Distinct().Count() != by.Length)
        {
            throw new ArgumentException("An answer is none of a survivor's, or its second.", nameof(answers));
        }

        int[] both = [.. answers.SelectMany(a => a.Keys).Select(s => s.Owner)
            .Intersect(answers.SelectMany(a => a.Selves).Select(s => s.Owner))];
        if (both.Length > 0)
        {
            throw new InvalidOperationException($"Both secrets of client {both[0]} were revealed.");
        }
    }

    private MaskSeed Restore(int owner, IEnumerable<HeldShare> revealed)
    {
        SeedShare[] shares = [.. revealed.Where(s => s.Owner == owner).Select(s => s.Share)];
        return shares.Length >= Threshold
            ? ShamirSharing.Join(shares, Threshold)
            : throw new InvalidOperationException(
                $"{shares.Length} shares do not restore a secret of client {owner}: it takes {Threshold}.");
    }

    private ulong RestoreKey(AdvertisedKey owner, IReadOnlyList<RevealedShares> answers)
    {
        MaskSeed restored = Restore(owner.Client, answers.SelectMany(a => a.Keys));
        bool isKey = restored is { High: 0, Low: > 0 and < PrimeField.Order };
        return isKey && KeyAgreement.PublicKey(restored.Low) == owner.Key
            ? restored.Low
            : throw new InvalidOperationException($"The shares do not restore the key of client {owner.Client}.");
    }
}

/// <summary>
/// Stores the shares dealt to a client in one round. For each owner it reveals either the share of the key or that of
/// the own mask, never both: with both, the server could unmask a single vector.
/// </summary>
/// <param name="client">The client's id.</param>
/// <param name="threshold">How many shares restore a secret, above zero.</param>
internal sealed class ShareKeeper(int client, int threshold)
{
    private readonly SortedDictionary<int, DealtShares> _kept = [];
    private readonly SortedSet<int> _keysRevealed = [];
    private readonly SortedSet<int> _selvesRevealed = [];

    /// <summary>The owners of the stored shares, ascending.</summary>
    public IReadOnlyList<int> Owners => [.. _kept.Keys];

    /// <summary>Stores shares; only the first ones of an owner count.</summary>
    /// <exception cref="ArgumentException">They were dealt to another client.</exception>
    public void Receive(DealtShares shares)
    {
        if (shares.To != client)
        {
            throw new ArgumentException($"Client {client} gets shares for client {shares.To}.", nameof(shares));
        }

        _kept.TryAdd(shares.From, shares);
    }

    /// <summary>Reveals the shares that the server needs.</summary>
    /// <param name="masking">The clients whose pairwise masks are in the vectors, in id order.</param>
    /// <param name="survivors">The clients among them whose masked vectors have arrived, in id order.</param>
    /// <exception cref="InvalidOperationException">There are fewer survivors than the threshold, a survivor is not
    /// among the masking clients, a share is missing, or the other share of a client has been revealed. Nothing is
    /// revealed then.</exception>
    public RevealedShares Reveal(IReadOnlyList<int> masking, IReadOnlyList<int> survivors)
    {
        if (survivors.Count < threshold || survivors.Except(masking).Any())
        {
            throw new InvalidOperationException(
                $"{survivors.Count} survivors of {masking.Count} clients do not make {threshold}.");
        }

        int[] dropped = [.. masking.Except(survivors)];
        if (masking.FirstOrDefault(id => !_kept.ContainsKey(id), -1) is int missing and >= 0)
        {
            throw new InvalidOperationException($"Client {client} keeps no share of client {missing}.");
        }

        if (dropped.Any(_selvesRevealed.Contains) || survivors.Any(_keysRevealed.Contains))
        {
            throw new InvalidOperationException(
                $"Client {client} reveals of nobody both the share of the key and that of the own mask.");
        }

        _keysRevealed.UnionWith(dropped);
        _selvesRevealed.UnionWith(survivors);
        return new RevealedShares(
            client,
            [.. dropped.Select(id => new HeldShare(id, _kept[id].Key))],
            [.. survivors.Select(id => new HeldShare(id, _kept[id].Self))]);
    }
}

/// <summary>The public key of a client (round 0 of the protocol).</summary>
internal readonly record struct AdvertisedKey(int Client, ulong Key);

/// <summary>The shares that one client deals to another (round 1 of the protocol; the paper encrypts them for the
/// transfer through the server, here no other agent reads them).</summary>
/// <param name="From">The owner of the secrets.</param>
/// <param name="To">The client that stores the shares.</param>
/// <param name="Key">Share of the secret key.</param>
/// <param name="Self">Share of the seed of the own mask.</param>
internal sealed record DealtShares(int From, int To, SeedShare Key, SeedShare Self);

/// <summary>The shares that a client reveals to the server to remove masks (round 3 of the protocol).</summary>
/// <param name="By">The client.</param>
/// <param name="Keys">Its shares of the secret keys of clients that dropped out, by client.</param>
/// <param name="Selves">Its shares of the mask seeds of clients that sent a masked vector, by client.</param>
internal sealed record RevealedShares(int By, IReadOnlyList<HeldShare> Keys, IReadOnlyList<HeldShare> Selves);

/// <summary>A share together with its owner.</summary>
internal readonly record struct HeldShare(int Owner, SeedShare Share);
