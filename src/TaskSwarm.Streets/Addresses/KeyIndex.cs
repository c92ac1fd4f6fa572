namespace TaskSwarm.Streets.Addresses;

/// <summary>Finds items by their <see cref="Spellings"/>, also with one typing error.</summary>
internal sealed class KeyIndex<T>(IEnumerable<(string Key, T Item)> entries)
{
    private readonly ILookup<string, T> _items = entries.Distinct().ToLookup(entry => entry.Key, entry => entry.Item);
    private readonly Dictionary<string, T[]> _misspelt = [];

    private ILookup<int, string> KeysByLength => field ??= _items.Select(same => same.Key).ToLookup(key => key.Length);

    public T[] Exactly(string key) => _items.Contains(key) ? [.. _items[key]] : [];

    public T[] WithTypo(string typed)
    {
        if (!_misspelt.TryGetValue(typed, out T[]? items))
        {
            items = _misspelt[typed] =
            [
                .. Enumerable.Range(typed.Length - 1, 3).SelectMany(length => KeysByLength[length])
                    .Where(key => Spellings.IsTypoOf(typed, key)).SelectMany(key => _items[key]).Distinct(),
            ];
        }

        return items;
    }
}
