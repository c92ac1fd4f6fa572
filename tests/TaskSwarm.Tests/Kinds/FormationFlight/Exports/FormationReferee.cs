namespace TaskSwarm.Tests.Kinds.FormationFlight.Exports;

/// <summary>Measures exported tracks against the formation that a mission asks for. A drone holds a slot while its
/// light is on: the slot in which it is for longest in that spell, or if it never arrives, that of its next spell.
/// Of two drones that hold one slot after a false alarm, the farther counts.</summary>
internal sealed class FormationReferee
{
    /// <summary>The station begins a leg, and sends a formation off, at multiples of this time, s.</summary>
    private const double Beat = 0.5;

    /// <summary>A drone that is nearer to a slot is in it, m.</summary>
    private const double Arrived = 3;

    /// <summary>A drone that is in a slot for less time only passes through it, s.</summary>
    private const double Passing = 2;

    /// <summary>Within this time, all drones have heard that their leg is over, s.</summary>
    private const double Release = 5;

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
            foreach (int drone in HoldersIn(row).Where(d => row == tracks.Rows - 1 || !tracks.IsLit(d, row + 1)))
            {
                (int slot, int rows) = SlotOfSpell(drone, row, at => asked.At((at * tracks.Step) - departure));
                if (rows * tracks.Step >= Passing || !slotOf.ContainsKey(drone))
                {
                    slotOf[drone] = slot;
                }
            }

            _errors[row] =
                [.. HoldersIn(row).GroupBy(drone => slotOf[drone]).Select(same => same.Max(d => Off(d, same.Key)))];
        }
    }

    public double MeanError => _errors.Where(row => row.Length > 0).Average(RootMeanSquare);

    /// <summary>The error when the formation, as large as it was at its end, was last complete.</summary>
    public double FinalError
    {
        get
        {
            double[][] ending = [.. _errors.Where(row => row.Length > 0).TakeLast((int)(Release / _tracks.Step))];
            int slots = ending.Max(row => row.Length);
            return RootMeanSquare(ending.Last(row => row.Length == slots));
        }
    }

    /// <summary>Seconds from the start of the leg until all of a number of slots were within a tolerance.</summary>
    public double TimeToForm(int slots, double tolerance) =>
        (Array.FindIndex(_errors, row => row.Length >= slots && row.Max() <= tolerance) * _tracks.Step) - Beat;

    private static double RootMeanSquare(double[] errors) => Math.Sqrt(errors.Average(error => error * error));

    private (int Slot, int Rows) SlotOfSpell(int drone, int lastRow, Func<int, Xyz[]> slotsIn)
    {
        IEnumerable<int> rows = Enumerable.Range(0, lastRow + 1).Reverse().TakeWhile(row => _tracks.IsLit(drone, row));
        int SlotIn(int row) => Array.FindIndex(slotsIn(row), slot => (slot - _tracks.At(drone, row)).Length < Arrived);
        return rows.Select(SlotIn).Where(slot => slot >= 0).CountBy(slot => slot)
            .OrderByDescending(count => count.Value).Select(count => (count.Key, count.Value)).FirstOrDefault();
    }

    private IEnumerable<int> HoldersIn(int row) => _tracks.Drones.Where(drone => _tracks.IsLit(drone, row));
}
