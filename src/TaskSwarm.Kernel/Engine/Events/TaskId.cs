using System.Globalization;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>A task's number in the run.</summary>
/// <param name="Number">0 and up, unique in the run.</param>
public readonly record struct TaskId(int Number) : IComparable<TaskId>
{
    /// <summary>Precedes an id with a <see cref="NameHash"/> in stored bytes. The value is neither a task number nor an
    /// alias, so ids without a hash are stored as before.</summary>
    private const int NameHashMark = -(1 << 30);

    /// <summary>For a task that has no number yet, 32 further bits of the hash of its name; otherwise 0. The bits that
    /// fit in <see cref="Number"/> alone would collide among 40,000 names.</summary>
    [Transient]
    internal uint NameHash { get; init; }

    /// <inheritdoc/>
    public int CompareTo(TaskId other) =>
        Number == other.Number ? NameHash.CompareTo(other.NameHash) : Number.CompareTo(other.Number);

    /// <summary>Display text.</summary>
    public override string ToString() => "task " + Number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Whether <paramref name="a"/> has the lower number.</summary>
    public static bool operator <(TaskId a, TaskId b) => a.Number < b.Number;

    /// <summary>Whether <paramref name="a"/> has the higher number.</summary>
    public static bool operator >(TaskId a, TaskId b) => a.Number > b.Number;

    /// <summary>Whether the number of <paramref name="a"/> is not higher.</summary>
    public static bool operator <=(TaskId a, TaskId b) => a.Number <= b.Number;

    /// <summary>Whether the number of <paramref name="a"/> is not lower.</summary>
    public static bool operator >=(TaskId a, TaskId b) => a.Number >= b.Number;

    internal static void Write(StateWriter writer, TaskId task)
    {
        if (task.NameHash != 0 || task.Number == NameHashMark)
        {
            writer.Write(NameHashMark);
            writer.Write(task.NameHash);
        }

        writer.Write(task.Number);
    }

    internal static TaskId Read(StateReader reader)
    {
        int number = reader.ReadInt32();
        if (number != NameHashMark)
        {
            return new TaskId(number);
        }

        uint nameHash = reader.ReadUInt32();
        return new TaskId(reader.ReadInt32()) { NameHash = nameHash };
    }
}
