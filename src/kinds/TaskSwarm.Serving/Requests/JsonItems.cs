using System.Text;
using System.Text.Json;

namespace TaskSwarm.Serving.Requests;

/// <summary>
/// Divides JSON of any size into items, with memory for one of them. An item is a value at the top, or an element of a
/// list there. An object that is too large for that has the elements of its lists <c>spans</c> as items.
/// </summary>
/// <param name="text">The JSON, which may have several values.</param>
/// <param name="mostWhole">Bytes from which an object with spans is divided.</param>
internal sealed class JsonItems(TextReader text, int mostWhole)
{
    private const int ChunkChars = 1 << 16;
    private const int MaxItemBytes = 1 << 28;
    private const int NoList = -1;

    private readonly char[] _chunk = new char[ChunkChars];
    private readonly Encoder _encoder = Encoding.UTF8.GetEncoder();
    private byte[] _bytes = [];
    private int _start;
    private int _end;
    private bool _isAtEnd;
    private int _line = 1;
    private bool _isAfterSpansKey;

    /// <summary>The depth of the elements of the list that is being divided.</summary>
    private int _itemDepth = NoList;

    private JsonReaderState _state = new(new JsonReaderOptions
    {
        AllowTrailingCommas = true,
        AllowMultipleValues = true,
        CommentHandling = JsonCommentHandling.Skip,
    });

    /// <summary>Whether the last item is an element of a list at the top.</summary>
    public bool IsInList => _itemDepth == 1;

    private ReadOnlySpan<byte> Unread => _bytes.AsSpan(_start.._end);

    /// <summary>The next item, with the line in which it begins; null at the end.</summary>
    /// <exception cref="JsonException">The text is not JSON, or an item is too large.</exception>
    public (int Line, string Text)? Next()
    {
        while (true)
        {
            if (NextOfUnread() is { } item)
            {
                return item;
            }

            if (_isAtEnd)
            {
                return null;
            }

            Fill();
        }
    }

    private (int Line, string Text)? NextOfUnread()
    {
        var json = new Utf8JsonReader(Unread, _isAtEnd, _state);
        for (Utf8JsonReader before = json; json.Read(); before = json)
        {
            int from = (int)json.TokenStartIndex;
            bool isTop = json.CurrentDepth == 0 && json.TokenType is not (
                JsonTokenType.StartArray or JsonTokenType.EndArray or JsonTokenType.EndObject);
            if (!isTop && json.CurrentDepth != _itemDepth)
            {
                Follow(json);
            }
            else if (json.TrySkip())
            {
                int line = _line + Unread[..from].Count((byte)'\n');
                string item = Encoding.UTF8.GetString(Unread[from..(int)json.BytesConsumed]);
                Consume(json);
                return (line, item);
            }
            else if (!isTop || Unread.Length - from < mostWhole || Unread.IndexOf("\"spans\""u8) < 0)
            {
                json = before;
                break;
            }
        }

        Consume(json);
        return null;
    }

    /// <summary>Notes where the lists of items begin and end.</summary>
    private void Follow(in Utf8JsonReader json)
    {
        if (json.TokenType == JsonTokenType.StartArray && (json.CurrentDepth == 0 || _isAfterSpansKey))
        {
            _itemDepth = json.CurrentDepth + 1;
        }
        else if (json.TokenType == JsonTokenType.EndArray)
        {
            _itemDepth = NoList;
        }

        _isAfterSpansKey = json.TokenType == JsonTokenType.PropertyName && json.ValueSpan.SequenceEqual("spans"u8);
    }

    private void Consume(in Utf8JsonReader json)
    {
        _line += Unread[..(int)json.BytesConsumed].Count((byte)'\n');
        _start += (int)json.BytesConsumed;
        _state = json.CurrentState;
    }

    /// <summary>At least doubles what is unread, so that a large item is not scanned often.</summary>
    private void Fill()
    {
        if (Unread.Length > MaxItemBytes)
        {
            throw new JsonException("An item is too large.", path: null, _line - 1, bytePositionInLine: 0);
        }

        int wanted = Math.Max(2 * Unread.Length, ChunkChars);
        int room = wanted + Encoding.UTF8.GetMaxByteCount(ChunkChars);
        byte[] bytes = room > _bytes.Length ? new byte[room] : _bytes;
        Unread.CopyTo(bytes);
        (_bytes, _start, _end) = (bytes, 0, _end - _start);
        while (_end < wanted && !_isAtEnd)
        {
            int read = text.Read(_chunk);
            _isAtEnd = read == 0;
            _end += _encoder.GetBytes(_chunk.AsSpan(0, read), _bytes.AsSpan(_end), flush: _isAtEnd);
        }
    }
}
