namespace TaskSwarm.Tests.Kinds.FormationFlight.Exports;

/// <summary>A place in metres. The referee of exports shares no type with the flight that it judges.</summary>
internal readonly record struct Xyz(double X, double Y, double Z)
{
    public double Length => Math.Sqrt(Dot(this));

    public Xyz Level => this with { Z = 0 };

    public static Xyz operator +(Xyz a, Xyz b) => new(a.X + b.X, a.Y + b.Y, a.Z + b.Z);

    public static Xyz operator -(Xyz a, Xyz b) => a + (b * -1);

    public static Xyz operator *(Xyz a, double factor) => new(a.X * factor, a.Y * factor, a.Z * factor);

    public double Dot(Xyz other) => (X * other.X) + (Y * other.Y) + (Z * other.Z);

    public Xyz Turned(double angle) =>
        new((X * Math.Cos(angle)) - (Y * Math.Sin(angle)), (X * Math.Sin(angle)) + (Y * Math.Cos(angle)), Z);

    /// <summary>The distance from the straight way between two places.</summary>
    public double DistanceTo(Xyz from, Xyz to)
    {
        Xyz way = to - from;
        double share = way.Length == 0 ? 0 : Math.Clamp((this - from).Dot(way) / way.Dot(way), 0, 1);
        return (this - from - (way * share)).Length;
    }

    public override string ToString() => FormattableString.Invariant($"[{X}, {Y}, {Z}]");
}
