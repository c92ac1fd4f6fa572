using System.Text.Json;

namespace DispatchWaves;

/// <summary>Customers with their orders. Index 0 is the depot, and all times are seconds.</summary>
internal sealed record Instance(
    int[] Demands, int Capacity, int[][] TimeWindows, int[] ServiceTimes, int[][] DurationMatrix);

/// <summary>What holds for all waves.</summary>
/// <param name="Context">The instance from which orders are drawn; null if all are known at the start.</param>
/// <param name="SecondsForWave">How long the controller waits for an answer.</param>
internal sealed record Day(Instance? Context, double SecondsForWave);

/// <summary>The open orders, with times from this wave's departure on.</summary>
/// <param name="Departure">When its vehicles leave, in the times of the day's context.</param>
/// <param name="Orders">The orders.</param>
/// <param name="Ids">The number by which each order is named in routes.</param>
/// <param name="Customers">The index of each order's place in the day's context.</param>
/// <param name="MustLeave">Whether the next wave would be too late for each order.</param>
/// <param name="IsLast">Whether no wave follows.</param>
internal sealed record Wave(int Departure, Instance Orders, int[] Ids, int[] Customers, bool[] MustLeave, bool IsLast);

/// <summary>The other end of the protocol: one JSON object a line, in turns.</summary>
internal sealed class Controller(TextReader input, TextWriter output)
{
    /// <summary>Ten years of seconds; larger numbers would overflow as microseconds.</summary>
    private const int MaxNumber = 315_360_000;

    private int _line;
    private int _lastEpoch;
    private Instance? _context;

    /// <exception cref="InvalidDataException">The answer is not that of the protocol.</exception>
    public (Wave First, Day Day) Reset()
    {
        using JsonDocument answer = Ask("reset", routes: null);
        var root = new Field(answer.RootElement, "", _line);
        Field info = root["info"];
        _lastEpoch = info["end_epoch"].Number();
        _context = info["dynamic_context"] is { IsNull: false } context ? InstanceOf(context) : null;
        return (WaveOf(root["observation"]), new Day(_context, Math.Max(1, info["epoch_tlim"].Number())));
    }

    /// <summary>Sends routes of orders' ids, and returns the next wave; null after the last.</summary>
    /// <exception cref="InvalidDataException">The answer is not that of the protocol, or refuses the routes.
    /// </exception>
    public Wave? Step(int[][] routes)
    {
        using JsonDocument answer = Ask("step", routes);
        var root = new Field(answer.RootElement, "", _line);
        if (root["info"].Optional("error") is { IsNull: false } error)
        {
            throw new InvalidDataException($"line {_line}: the controller refuses the routes: {error.Value}");
        }

        return root["done"].Flag() ? null : WaveOf(root["observation"]);
    }

    private static Instance InstanceOf(Field instance)
    {
        int[] demands = instance["demands"].List(null, demand => demand.Number());
        int count = Math.Max(1, demands.Length);
        return new Instance(
            demands,
            instance["capacity"].Number(),
            instance["time_windows"].List(count, window => window.List(2, end => end.Number())),
            instance["service_times"].List(demands.Length, time => time.Number()),
            instance["duration_matrix"].List(count, row => row.List(count, time => time.Number())));
    }

    private JsonDocument Ask(string action, int[][]? routes)
    {
        output.WriteLine(JsonSerializer.Serialize(new { action, data = routes }));
        output.Flush();
        _line++;
        string line = input.ReadLine()
            ?? throw new InvalidDataException($"line {_line}: the input ends; expected the answer to {action}");
        try
        {
            return JsonDocument.Parse(line);
        }
        catch (JsonException e)
        {
            throw new InvalidDataException(
                $"line {_line}, column {e.BytePositionInLine + 1}: found no JSON, expected the answer to {action}");
        }
    }

    private Wave WaveOf(Field observation)
    {
        Field open = observation["epoch_instance"];
        Instance orders = InstanceOf(open);
        int count = orders.Demands.Length;
        int[] customers = _context is null
            ? [.. Enumerable.Range(0, count)]
            : open["customer_idx"].List(count, customer => customer.Number(_context.Demands.Length - 1));
        return new Wave(
            observation["planning_starttime"].Number(),
            orders,
            open["request_idx"].List(count, id => id.Number()),
            customers,
            open["must_dispatch"].List(count, must => must.Flag()),
            IsLast: _context is null || observation["current_epoch"].Number() >= _lastEpoch);
    }

    /// <summary>A part of an answer that knows its path, for messages.</summary>
    private readonly record struct Field(JsonElement Value, string Path, int Line)
    {
        public bool IsNull => Value.ValueKind == JsonValueKind.Null;

        public Field this[string name] => Optional(name) ?? throw Wrong($"an object with \"{name}\"");

        public Field? Optional(string name) =>
            Value.ValueKind == JsonValueKind.Object && Value.TryGetProperty(name, out JsonElement part)
                ? new Field(part, Path == "" ? name : $"{Path}.{name}", Line)
                : null;

        public int Number(int max = MaxNumber) =>
            Value.ValueKind == JsonValueKind.Number && Value.TryGetInt32(out int number) && number >= 0 && number <= max
                ? number
                : throw Wrong($"a whole number from 0 to {max}");

        public bool Flag() => Value.ValueKind is JsonValueKind.True or JsonValueKind.False
            ? Value.GetBoolean()
            : throw Wrong("true or false");

        /// <summary>A list of so many items, or of any number. Its items share its path.</summary>
        public T[] List<T>(int? count, Func<Field, T> read)
        {
            if (Value.ValueKind != JsonValueKind.Array || Value.GetArrayLength() != (count ?? Value.GetArrayLength()))
            {
                throw Wrong(count is null ? "a list" : $"a list of {count}");
            }

            Field list = this;
            return [.. Value.EnumerateArray().Select(item => read(list with { Value = item }))];
        }

        private InvalidDataException Wrong(string expected)
        {
            const int Shown = 40;
            string found = Value.GetRawText();
            return new InvalidDataException($"line {Line}{(Path == "" ? "" : ": " + Path)}: found "
                + $"{(found.Length > Shown ? found[..Shown] + "..." : found)}, expected {expected}");
        }
    }
}
