using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Learning.Data;

/// <summary>Partitions of labelled images among clients (McMahan et al. 2017, section 3).</summary>
internal static class DataSplit
{
    /// <summary>The IID split: shuffled and cut into equal parts.</summary>
    /// <param name="images">The images.</param>
    /// <param name="parts">Number of parts, at most that of images; the first parts get the remainder.</param>
    /// <param name="random">Source of the shuffle.</param>
    /// <returns>For each part the indices of its images.</returns>
    public static IReadOnlyList<int[]> Identical(LabelledImages images, int parts, RandomStream random)
    {
        CheckParts(images, parts);
        return Cut(random.Shuffled(Enumerable.Range(0, images.Count)), parts);
    }

    /// <summary>The pathological non-IID split of the paper: sorted by class and cut into shards, which are assigned at
    /// random, so that most parts have images of two classes only.</summary>
    /// <param name="images">The images.</param>
    /// <param name="parts">Number of parts.</param>
    /// <param name="shardsEach">Shards per part, above zero; 2 in the paper.</param>
    /// <param name="random">Assigns the shards.</param>
    /// <returns>For each part the indices of its images.</returns>
    public static IReadOnlyList<int[]> ByClass(
        LabelledImages images, int parts, int shardsEach, RandomStream random)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(shardsEach);
        CheckParts(images, parts * shardsEach);
        byte[] labels = images.Labels.ToArray();
        int[] sorted = [.. Enumerable.Range(0, images.Count).OrderBy(i => labels[i])];
        List<int[]> shards = Cut(sorted, parts * shardsEach);
        int[] deal = random.Shuffled(Enumerable.Range(0, shards.Count));
        return [.. deal.Chunk(shardsEach).Select(hand => hand.SelectMany(s => shards[s]).ToArray())];
    }

    /// <summary>Splits off held-out images for fitting, as nearly as possible the same share of each class.</summary>
    /// <param name="images">The images.</param>
    /// <param name="share">Held-out share, 0 to below 1; with 0 no random number is drawn.</param>
    /// <param name="random">Source of the shuffle.</param>
    /// <returns>The remaining images, in their order, and the held-out ones; null if there are none.</returns>
    public static (LabelledImages Kept, LabelledImages? HeldOut) HoldOut(
        LabelledImages images, double share, RandomStream random)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(share);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(share, 1);
        if (share == 0)
        {
            return (images, null);
        }

        int[] taken =
        [
            .. Enumerable.Range(0, images.Classes).Select(c => ShuffledOf(images, c, random))
                .SelectMany(members => members.Take((int)Math.Round(share * members.Length))).Order(),
        ];
        int[] rest = [.. Enumerable.Range(0, images.Count).Except(taken)];
        return taken.Length == 0 ? (images, null) : (images.Take(rest), images.Take(taken));
    }

    /// <summary>Each part knows some classes: the shuffled images of a class are dealt out to these parts.</summary>
    /// <param name="images">The images.</param>
    /// <param name="known">For each part the classes that it knows; duplicates are ignored.</param>
    /// <param name="random">Source of the shuffle.</param>
    /// <returns>For each part the indices of its images, class by class.</returns>
    public static IReadOnlyList<int[]> ByKnownClasses(
        LabelledImages images, IReadOnlyList<IReadOnlyList<int>> known, RandomStream random)
    {
        List<int>[] parts = [.. known.Select(_ => new List<int>())];
        for (int c = 0; c < images.Classes; c++)
        {
            int[] members = ShuffledOf(images, c, random);
            int[] knowing = [.. Enumerable.Range(0, parts.Length).Where(part => known[part].Contains(c))];
            for (int i = 0; i < members.Length && knowing.Length > 0; i++)
            {
                parts[knowing[i % knowing.Length]].Add(members[i]);
            }
        }

        return [.. parts.Select(part => part.ToArray())];
    }

    /// <summary>Each part has all images of the classes that it knows; parts may overlap.</summary>
    /// <returns>For each part the indices of its images, ascending. Parts with the same list of classes share one
    /// array.</returns>
    public static IReadOnlyList<int[]> OfClasses(LabelledImages images, IReadOnlyList<IReadOnlyList<int>> known)
    {
        byte[] labels = images.Labels.ToArray();
        var parts = known.Distinct().ToDictionary(
            classes => classes,
            classes => Enumerable.Range(0, labels.Length).Where(i => classes.Contains(labels[i])).ToArray());
        return [.. known.Select(classes => parts[classes])];
    }

    private static int[] ShuffledOf(LabelledImages images, int ofClass, RandomStream random) =>
        random.Shuffled(Enumerable.Range(0, images.Count).Where(i => images.Labels[i] == ofClass));

    private static void CheckParts(LabelledImages images, int parts)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(parts);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(parts, images.Count);
    }

    private static List<int[]> Cut(int[] order, int parts)
    {
        var cut = new List<int[]>(parts);
        int at = 0;
        for (int part = 0; part < parts; part++)
        {
            int size = (order.Length / parts) + (part < order.Length % parts ? 1 : 0);
            cut.Add(order[at..(at + size)]);
            at += size;
        }

        return cut;
    }
}
