using System.Runtime.CompilerServices;

namespace TaskSwarm.Streets;

/// <summary>Dijkstra's search with a bucket queue (Dial). Within a bucket labels may be corrected, so it is exact. The
/// first of equal ways wins, whatever the goals, so a table and a single way agree. For one thread.</summary>
internal sealed class StreetSearch(TurnGraph graph)
{
    private const int BucketBits = 9;

    /// <summary>The index of a label is the link that led there, or the complement of the start's exit.</summary>
    private readonly StreetStep[] _labels = new StreetStep[graph.First.Length];
    private (int State, int Weight, int Next)[] _queue = new (int, int, int)[1024];
    private int[] _buckets = new int[1024];
    private int _used, _free, _waiting;
    private ILookup<int, int>? _blocks;

    /// <summary>Searches until the ways to all goals are known. Blocks are offsets by edge that none may pass.
    /// </summary>
    public void Run(StreetSpot start, StreetSpot[] goals, ILookup<int, int>? blocks = null)
    {
        Array.Fill(_labels, StreetStep.None);
        Array.Clear(_buckets);
        _used = 0;
        _free = 0;
        _waiting = 0;
        _blocks = blocks;
        foreach ((int i, StreetRamp exit) in start.Exits.Index().Where(exit => IsFree(exit.Item.Stretch)))
        {
            Offer(exit.Step.Index, exit.Step with { Index = ~i });
        }

        for (int bucket = 0, known = 0; _waiting > 0 && known < goals.Length; bucket += 64)
        {
            Settle(bucket, bucket + 64);
            while (known < goals.Length && Best(start, goals[known]).Weight >> BucketBits < bucket + 64)
            {
                known++;
            }
        }
    }

    /// <summary>The cost of the way to a goal. Its index is the goal's entry, or -1 within one edge.</summary>
    public StreetStep Best(StreetSpot start, StreetSpot goal)
    {
        StreetStep best = start.Edge == goal.Edge ? Direct(start, goal).Step : StreetStep.None;
        for (int i = 0; i < goal.Entries.Length; i++)
        {
            StreetRamp entry = goal.Entries[i];
            StreetStep whole = _labels[entry.Step.Index].Then(entry.Step, i);
            if (whole.Weight < best.Weight && IsFree(entry.Stretch))
            {
                best = whole;
            }
        }

        return best;
    }

    /// <summary>The way to a goal; empty if there is none.</summary>
    public StreetRamp[] Way(StreetSpot start, StreetSpot goal)
    {
        if (Best(start, goal) is var best && best.Index < 0)
        {
            return best.Exists ? [Direct(start, goal)] : [];
        }

        Stack<StreetRamp> way = new([goal.Entries[best.Index]]);
        int link = _labels[goal.Entries[best.Index].Step.Index].Index;
        for (; link >= 0; link = _labels[graph.Origins[link].State].Index)
        {
            way.Push(new StreetRamp(graph.Whole(graph.Origins[link].Arc), graph.Links[link]));
        }

        return [start.Exits[~link], .. way];
    }

    /// <summary>The last stretch of the way to a goal; an empty one if there is none.</summary>
    public StreetStretch Arrival(StreetSpot start, StreetSpot goal) => Best(start, goal) switch
    {
        { Exists: false } => default,
        { Index: < 0 } => Direct(start, goal).Stretch,
        { Index: var entry } => goal.Entries[entry].Stretch,
    };

    private StreetRamp Direct(StreetSpot start, StreetSpot goal)
    {
        var stretch = new StreetStretch(start.Edge, start.Offset, goal.Offset);
        StreetStep drive = IsFree(stretch) ? graph.StepOn(stretch) : StreetStep.None;
        bool staysThere = start.Door == goal.Door && stretch.Length == 0;
        StreetStep whole = drive.Exists && !staysThere ? goal.Add(start.Add(drive, stretch), stretch) : drive;
        return new StreetRamp(stretch, whole);
    }

    private bool IsFree(StreetStretch stretch) => _blocks is null || !stretch.Passes(_blocks);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Settle(int bucket, int end)
    {
        int[] first = graph.First;
        StreetStep[] links = graph.Links;
        for (; bucket < end; bucket++)
        {
            while (_buckets[bucket] is not 0 and var slot)
            {
                (int state, int weight, _buckets[bucket]) = _queue[slot];
                _queue[slot].Next = _free;
                _free = slot;
                _waiting--;
                StreetStep label = _labels[state];
                for (int link = first[state]; label.Weight == weight && link < first[state + 1]; link++)
                {
                    if (_blocks?.Contains(graph.Origins[link].Arc / 2) != true)
                    {
                        Offer(links[link].Index, label.Then(links[link], link));
                    }
                }
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Offer(int state, StreetStep label)
    {
        if (label.Weight < _labels[state].Weight)
        {
            int bucket = label.Weight >> BucketBits;
            int slot = _free != 0 ? _free : ++_used;
            if (bucket + 64 >= _buckets.Length || slot == _queue.Length)
            {
                Array.Resize(ref _buckets, Math.Max(_buckets.Length, 2 * bucket));
                Array.Resize(ref _queue, Math.Max(_queue.Length, 2 * slot));
            }

            _free = _queue[_free].Next;
            _waiting++;
            _labels[state] = label;
            _queue[slot] = (state, label.Weight, _buckets[bucket]);
            _buckets[bucket] = slot;
        }
    }
}
