namespace TaskSwarm.Tests.Kinds.FormationFlight.Exports;

/// <summary>Measures exported tracks against the formation that a mission asks for. A drone holds a slot while its
/// light is on: the slot in which it is when the light goes off, or if it has not arrived by then, its next one.
/// </summary>
internal sealed class FormationReferee
{
    /// <summary>The station begins a leg, and sends a formation off, at multiples of this time, s.</summary>
    private const double Beat = 0.5;

    /// <summary>A drone that is nearer to a slot is in it, m.</summary>
    private const double Arrived = 3;

    private readonly ExportedTracks _tracks;

    /// <summary>For each row, the distances of the holders from their slots.</summary>
    private readonly double[][] _errors;

    /// <summary>Finds the departure that fits the tracks best; it is a <paramref name="notice"/> after a beat, s.
    /// </summary>
    public FormationReferee(ExportedTracks tracks, AskedFormation asked, double notice)
    {
        const int LatestBeat = 90;
        const int Sparse = 10;
        _tracks = tracks;
        double MisfitIn(int row, Xyz[] slots) =>
            HoldersIn(row).Sum(drone => slots.Min(slot => (slot - tracks.At(drone, row)).Length));
        double Misfit(double departure) => Enumerable.Range(0, tracks.Rows / Sparse).Select(i => i * Sparse)
            .Sum(row => MisfitIn(row, asked.At((row * tracks.Step) - departure)));
        double departure = Enumerable.Range(1, LatestBeat).Select(beat => (beat * Beat) + notice).MinBy(Misfit);

        var slotOf = new Dictionary<int, int>();
        _errors = new double[tracks.Rows][];
        for (int row = tracks.Rows - 1; row >= 0; row--)
        {
            Xyz[] slots = asked.At((row * tracks.Step) - departure);
            double Off(int drone, int slot) => (slots[slot] - tracks.At(drone, row)).Length;
            bool IsTaken(int slot, int drone) => HoldersIn(row).Any(other => Off(other, slot) < Off(drone, slot));
            foreach (int drone in HoldersIn(row).Where(d => row == tracks.Rows - 1 || !tracks.IsLit(d, row + 1)))
            {
                int nearest = Enumerable.Range(0, slots.Length).MinBy(slot => Off(drone, slot));
                bool hasArrived = Off(drone, nearest) < Arrived && !IsTaken(nearest, drone);
                slotOf[drone] = hasArrived ? nearest : slotOf.GetValueOrDefault(drone, nearest);
            }

            _errors[row] = [.. HoldersIn(row).Select(drone => Off(drone, slotOf[drone]))];
        }
    }

    public double MeanError => _errors.Where(row => row.Length > 0).Average(RootMeanSquare);

    /// <summary>The error when a number of slots were last held.</summary>
    public double FinalError(int slots) => RootMeanSquare(_errors.Last(row => row.Length >= slots));

    /// <summary>Seconds from the start of the leg until all of a number of slots were within a tolerance.</summary>
    public double TimeToForm(int slots, double tolerance) =>
        (Array.FindIndex(_errors, row => row.Length >= slots && row.Max() <= tolerance) * _tracks.Step) - Beat;

    private static double RootMeanSquare(double[] errors) => Math.Sqrt(errors.Average(error => error * error));

    private IEnumerable<int> HoldersIn(int row) => _tracks.Drones.Where(drone => _tracks.IsLit(drone, row));
}
