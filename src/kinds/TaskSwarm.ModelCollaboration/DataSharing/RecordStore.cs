using System.Collections.Immutable;

namespace TaskSwarm.ModelCollaboration.DataSharing;

/// <summary>
/// The records of a member, a prefix of each origin's sequence: grow-only sets, so merging is commutative and
/// idempotent.
/// </summary>
internal sealed class RecordStore(SharingPlan plan, int number)
{
    private readonly List<int>[] _held = [.. plan.Members.Select(_ => new List<int>())];
    private readonly SortedSet<int> _whole = [];
    private readonly SortedSet<int> _refused = [];
    private readonly int[] _perClass = new int[plan.Shape.Classes];

    public IReadOnlyList<int> PerClass => _perClass;

    public int Collected => _held[number].Count;

    public bool HasCollectedAll => _whole.Contains(number);

    /// <summary>Whether the member has all records that it can read.</summary>
    public bool IsComplete => _whole.Count == plan.Members.Count(m => plan.CanRead(number, m.Index));

    /// <summary>The images of all records, by origin.</summary>
    public int[] Images() => [.. _held.SelectMany(images => images)];

    /// <summary>Adds the member's next own records, and returns how many.</summary>
    public int Collect(int count)
    {
        int[] all = plan.Shards[number];
        int collected = Math.Min(count, all.Length - Collected);
        Add(number, all.AsSpan(Collected, collected), isLast: Collected + collected == all.Length);

        return collected;
    }

    /// <summary>Version vector: the number of records of each origin; -1 for a refused one.</summary>
    public ImmutableArray<int> Counts() =>
        [.. _held.Select((images, origin) => _refused.Contains(origin) ? -1 : images.Count)];

    /// <summary>The delta that another member lacks.</summary>
    /// <param name="counts">Its version vector; -1: refuses the origin's records.</param>
    /// <param name="max">Maximum number of records.</param>
    /// <param name="hasMore">Whether the delta exceeds that maximum.</param>
    public ImmutableArray<RecordRun> Beyond(ImmutableArray<int> counts, int max, out bool hasMore)
    {
        ImmutableArray<RecordRun>.Builder runs = ImmutableArray.CreateBuilder<RecordRun>();
        int left = max;
        hasMore = false;
        for (int origin = 0; origin < _held.Length; origin++)
        {
            List<int> images = _held[origin];
            int first = counts[origin];
            int count = Math.Min(images.Count - first, left);
            hasMore |= first >= 0 && count < images.Count - first;
            if (first >= 0 && count > 0)
            {
                left -= count;
                runs.Add(new RecordRun(
                    origin, first, plan.VersionOf(origin), plan.BytesOf(origin),
                    _whole.Contains(origin) && first + count == images.Count,
                    [.. images.GetRange(first, count)]));
            }
        }

        return runs.ToImmutable();
    }

    /// <summary>Refuses an origin's records; true the first time.</summary>
    public bool Refuse(int origin) => _refused.Add(origin);

    /// <summary>Adds the missing records of a run. A run after a gap is ignored: the gap is requested again.</summary>
    /// <returns>Number of records added: the last ones of the run.</returns>
    public int Take(RecordRun run)
    {
        int known = _held[run.Origin].Count - run.First;
        if (known < 0 || known >= run.Images.Length)
        {
            return 0;
        }

        Add(run.Origin, run.Images.AsSpan()[known..], run.IsLast);
        return run.Images.Length - known;
    }

    private void Add(int origin, ReadOnlySpan<int> images, bool isLast)
    {
        _held[origin].AddRange(images);
        foreach (int image in images)
        {
            _perClass[plan.Training.Labels[image]]++;
        }

        if (isLast)
        {
            _whole.Add(origin);
        }
    }
}

/// <summary>Consecutive records of one origin.</summary>
/// <param name="Origin">Number of the member that collected them.</param>
/// <param name="First">Number of the first among that member's records, from 0.</param>
/// <param name="Version">Version of their schema.</param>
/// <param name="RecordBytes">Size of a record, bytes.</param>
/// <param name="IsLast">Whether the run ends with the origin's last record.</param>
/// <param name="Images">The index of each record's image, which represents the record's content.</param>
internal sealed record RecordRun(
    int Origin, int First, int Version, int RecordBytes, bool IsLast, ImmutableArray<int> Images)
{
    /// <summary>Size in a message, bytes: a header, and the records.</summary>
    public int SizeBytes => 24 + (RecordBytes * Images.Length);
}
