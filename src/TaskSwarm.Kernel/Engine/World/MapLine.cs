using System.ComponentModel;

namespace TaskSwarm.Kernel.World;

/// <summary>A line of a map, in metres.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class MapLine(MapLineKind kind, IEnumerable<Vec3> points) : List<Vec3>(points)
{
    private MapLineKind Kind => kind;

    internal static MapLineKind KindOf(IReadOnlyList<Vec3> line) => (line as MapLine)?.Kind ?? MapLineKind.Street;
}

/// <summary>What a line of a map represents. The web page relies on the numeric values.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum MapLineKind : byte
{
    /// <summary>A minor street.</summary>
    Street,

    /// <summary>A main road.</summary>
    MainRoad,

    /// <summary>A way that cars may not use.</summary>
    Path,

    /// <summary>A river or a shore.</summary>
    Water,
}
