namespace TaskSwarm.Kernel.World;

/// <summary>A line of a map, in metres.</summary>
internal sealed class MapLine(MapLineKind kind, IEnumerable<Vec3> points) : List<Vec3>(points)
{
    private MapLineKind Kind => kind;

    public static MapLineKind KindOf(IReadOnlyList<Vec3> line) => (line as MapLine)?.Kind ?? MapLineKind.Street;
}

/// <summary>The page knows these by their numbers.</summary>
internal enum MapLineKind : byte
{
    Street,
    MainRoad,
    Path,
    Water,
}
