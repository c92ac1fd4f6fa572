using TaskSwarm.Kernel.Answers;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Answers;

/// <summary>The response cache of a stored run. Answers are written separately from the run's epochs, and before them,
/// so a paid answer is safe as soon as it arrives, even if its window is never committed.</summary>
/// <remarks>A fork can look up the answers of its parent run. It copies the answers that it uses, since the parent may
/// be deleted.</remarks>
internal sealed class StoredResponseCache : ResponseCache
{
    /// <summary>The format version, written at the start of each batch of answers.</summary>
    private const int Format = 1;

    private readonly Dictionary<UInt128, Response> _inherited = [];
    private readonly List<Response> _bought = [];
    private readonly Lock _gate = new();
    private List<Entry> _unwritten = [];
    private Task _writing = Task.CompletedTask;

    /// <summary>The run's writer; null while the run is only read.</summary>
    public Task<RunWriter>? Writer { get; set; }

    /// <summary>Whether the run begins by repeating the past of the run whose answers it inherits. Otherwise another
    /// build may have numbered the inherited dialogues differently, so they say nothing about this run's.</summary>
    public bool RepeatsInheritedPast { get; set; }

    public override IEnumerable<Response> PaidResponses => _bought;

    /// <summary>Reads the answers of a run and of its ancestors (the runs that it was forked from).</summary>
    /// <param name="store">The store that holds the run.</param>
    /// <param name="run">The run.</param>
    /// <param name="isContinued">Whether the cache is for resuming the run itself, not for a new run.</param>
    /// <param name="cancellation">Cancels the reading.</param>
    /// <exception cref="StoreException">The answers cannot be read.</exception>
    public static async Task<StoredResponseCache> ReadAsync(
        RunStore store, RunRecord run, bool isContinued, CancellationToken cancellation)
    {
        var cache = new StoredResponseCache();
        RunRecord? holder = run;
        while (holder is not null)
        {
            await foreach (ReadOnlyMemory<byte> batch in store.ReadAnswersAsync(holder.Id, cancellation))
            {
                cache.Take(batch, isOwn: isContinued && holder == run);
            }

            holder = holder.Parent is null ? null : await store.FindAsync(holder.Parent, cancellation);
        }

        return cache;
    }

    public override Response? Find(UInt128 question)
    {
        if (base.Find(question) is Response own)
        {
            return own;
        }

        if (_inherited.TryGetValue(question, out Response? inherited) && Writer is not null)
        {
            Add(new Entry(question, inherited, IsBought: false));
        }

        return inherited;
    }

    public override Response? FindBinding(UInt128 dialogue) =>
        RepeatsInheritedPast ? Find(dialogue) : base.Find(dialogue);

    public override async Task KeepAsync(UInt128 question, Response answer, bool isCheap)
    {
        Add(new Entry(question, answer, IsBought: true));
        try
        {
            await (isCheap ? Task.CompletedTask : FlushAsync());
        }
        catch (StoreException e)
        {
            throw new UnansweredException($"an answer could not be stored: {e.Message}", e);
        }
    }

    /// <summary>Writes all unwritten answers to the store.</summary>
    /// <exception cref="StoreException">The store has failed.</exception>
    public Task FlushAsync()
    {
        lock (_gate)
        {
            Task before = _writing;
            return _writing = _unwritten.Count == 0 ? before : Task.Run(() => WriteAfterAsync(before));
        }
    }

    private void Add(Entry entry)
    {
        // Queue the answer for writing before caching it, so no window can use an answer that the next flush misses.
        lock (_gate)
        {
            _unwritten.Add(entry);
        }

        Remember(entry.Question, entry.Answer);
    }

    private async Task WriteAfterAsync(Task before)
    {
        await before;
        List<Entry> entries;
        lock (_gate)
        {
            entries = _unwritten;
            _unwritten = [];
        }

        if (entries.Count > 0)
        {
            await (await Writer!).AddAnswersAsync(BytesOf(entries));
        }
    }

    private static byte[] BytesOf(List<Entry> entries)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(Format);
        foreach ((UInt128 question, Response answer, bool isBought) in entries)
        {
            writer.Write((ulong)(question >> 64));
            writer.Write((ulong)question);
            writer.Write(answer.Text);
            writer.Write(answer.IsRefusal);
            writer.Write7BitEncodedInt64(answer.InputTokens);
            writer.Write7BitEncodedInt64(answer.OutputTokens);
            writer.Write(answer.Usd);
            writer.Write(isBought);
        }

        return bytes.ToArray();
    }

    private void Take(ReadOnlyMemory<byte> batch, bool isOwn)
    {
        using var reader = new BinaryReader(new MemoryStream(batch.ToArray()));
        if (reader.ReadInt32() != Format)
        {
            throw new StoreException("The run's answers were stored by a newer version of TaskSwarm; use that one.");
        }

        while (reader.BaseStream.Position < batch.Length)
        {
            var question = new UInt128(reader.ReadUInt64(), reader.ReadUInt64());
            var answer = new Response(
                reader.ReadString(), reader.ReadBoolean(), reader.Read7BitEncodedInt64(), reader.Read7BitEncodedInt64(),
                reader.ReadDouble());
            bool isBought = reader.ReadBoolean();
            if (!isOwn)
            {
                // Ancestors are read nearest first, so the nearest ancestor's answer wins.
                _inherited.TryAdd(question, answer);
                continue;
            }

            Remember(question, answer);
            if (isBought && answer.InputTokens + answer.OutputTokens > 0)
            {
                _bought.Add(answer);
            }
        }
    }

    private readonly record struct Entry(UInt128 Question, Response Answer, bool IsBought);
}
