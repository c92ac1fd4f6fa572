namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>A complex number whose arithmetic, unlike the platform's, is specified to the last bit.</summary>
internal readonly record struct Phasor(double Re, double Im)
{
    public double Size => Math.Sqrt((Re * Re) + (Im * Im));

    /// <summary>From 0 to 2 pi.</summary>
    public double Angle => Math.PI + StableMath.Atan2(-Im, -Re);

    public static implicit operator Phasor(double real) => new(real, 0);

    public static Phasor operator +(Phasor a, Phasor b) => new(a.Re + b.Re, a.Im + b.Im);

    public static Phasor operator -(Phasor a, Phasor b) => new(a.Re - b.Re, a.Im - b.Im);

    public static Phasor operator *(Phasor a, Phasor b) =>
        new((a.Re * b.Re) - (a.Im * b.Im), (a.Re * b.Im) + (a.Im * b.Re));

    public static Phasor operator /(Phasor a, Phasor b) =>
        a * new Phasor(b.Re, -b.Im) * (1 / ((b.Re * b.Re) + (b.Im * b.Im)));
}
