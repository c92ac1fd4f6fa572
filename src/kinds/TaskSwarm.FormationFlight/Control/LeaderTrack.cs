using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>The path on which the slots of a column follow the origin, each at its own distance behind. The path begins
/// where the column's tail is at the start of the leg. Distances are measured along the leg's course, so they are
/// negative behind the course's start.</summary>
/// <remarks>Vertical lines at the ends of the course are not part of the track: there the column climbs or descends as
/// a whole.</remarks>
[Immutable]
internal sealed class LeaderTrack
{
    private readonly TimedPiece[] _pieces;

    /// <summary>The distance along the course at which the track begins, m.</summary>
    private readonly double _begins;
    private readonly Vec3 _entry;

    /// <summary>Makes the track from the course of a single drone. The formation's origin joins the track at
    /// <paramref name="entry"/>, and follows it between two distances along the leg's course, m.</summary>
    public LeaderTrack(Course alone, Vec3 entry, double from, double to)
    {
        _pieces = [.. alone.Pieces.Where(timed => timed.Piece.SpotTurn is null)];
        _begins = to - _pieces[^1].Piece.Segment.End;
        _entry = entry;
        From = from;
        To = to;
        Points = [.. alone.Lines.Select(line => line.From), alone.End.Origin];
    }

    /// <summary>The distance along the course at which the origin joins the track, m.</summary>
    public double From { get; }

    /// <summary>The distance along the course at which the origin leaves the track, m.</summary>
    public double To { get; }

    /// <summary>The track's ends, and its corners before they are rounded.</summary>
    public IReadOnlyList<Vec3> Points { get; }

    /// <summary>The distances at which the track's pieces begin, m.</summary>
    public IEnumerable<double> Knots => _pieces.Select(timed => _begins + timed.Piece.Start);

    /// <summary>The piece at a distance along the course, m, with the speeds that a single drone would fly on it.
    /// </summary>
    public TimedPiece PieceAt(double metres) =>
        _pieces[Sorted.LastUpTo(_pieces, metres - _begins, static timed => timed.Piece.Start)];

    /// <summary>The vector from a frame's origin to a slot behind the origin, m.</summary>
    public Vec3 ArmOf(in Reference frame, Vec3 offset)
    {
        Reference slot = At(Math.Clamp(frame.Flown, From, To) + offset.X);
        return slot.Origin - AnchorOf(frame) + VectorMath.Turn(offset with { X = 0 }, slot.Heading);
    }

    /// <summary>The velocity of a slot behind the origin of a frame, m/s.</summary>
    public Vec3 VelocityAt(in Reference frame, Vec3 offset)
    {
        if (frame.Flown <= From || frame.Flown >= To)
        {
            return frame.Velocity;
        }

        Reference slot = At(frame.Flown + offset.X);
        return slot.VelocityAt(offset with { X = 0 }) * frame.Pace;
    }

    /// <summary>The frame's origin while it is on the track; before that the entry point, and after that the track's
    /// end.</summary>
    private Vec3 AnchorOf(in Reference frame)
    {
        if (frame.Flown <= From)
        {
            return _entry;
        }

        return frame.Flown >= To ? Points[^1] : frame.Origin;
    }

    /// <summary>The frame at a distance along the course, m, moving at 1 m/s. Before its beginning, the track continues
    /// in a straight line.</summary>
    private Reference At(double metres)
    {
        CoursePiece piece = PieceAt(metres).Piece;
        double into = metres - _begins - piece.Start;
        Reference frame = piece.At(Math.Max(0, into), speed: 1);
        return into < 0 ? frame with { Origin = frame.Origin + (frame.Velocity * into) } : frame;
    }
}
