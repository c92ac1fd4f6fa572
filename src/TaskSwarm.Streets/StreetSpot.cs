namespace TaskSwarm.Streets;

/// <summary>A point of an edge, some metres from a place, with the steps to and from the graph's states.</summary>
internal sealed record StreetSpot(int Edge, int Offset, double Metres, StreetRamp[] Exits, StreetRamp[] Entries)
{
    /// <summary>5 km/h.</summary>
    private const double MillisecondsPerMetreOnFoot = 720;

    /// <summary>More than a turn at the next junction weighs, so that this is the last resort.</summary>
    private const int LargeRoadPenalty = 2 * TurnGraph.DetourPenalty;

    /// <summary>The place to which the driver walks; null where a vehicle only passes.</summary>
    public OsmPoint? Door { get; private init; }

    /// <summary>Milliseconds on foot between the vehicle and the door, one way.</summary>
    public int Walk => Door is null ? 0 : (int)Math.Round(Metres * MillisecondsPerMetreOnFoot);

    /// <summary>The direction in which the vehicle is parked: 1 along the edge, -1 against it, or 0 for either.
    /// </summary>
    private int Heading { get; init; }

    /// <summary>The cost of coming from the other direction, or of leaving in it.</summary>
    private StreetStep Turn { get; init; }

    /// <summary>The same spot as a stop, whose trips include the walk to a door and any turn.</summary>
    /// <param name="door">The place.</param>
    /// <param name="arrival">The stretch on which the vehicle is taken to arrive; an empty one for any.</param>
    /// <param name="network">Its streets.</param>
    public StreetSpot AsStop(OsmPoint door, StreetStretch arrival, StreetNetwork network)
    {
        bool isAtJunction = Array.TrueForAll(Exits, exit => exit.Stretch.Length == 0);
        int weight = network.Edges[Edge].Use.IsLarge ? LargeRoadPenalty : 0;
        StreetSpot stop = this with
        {
            Door = door,
            Heading = isAtJunction ? 0 : arrival.Direction,
            Turn = new StreetStep(0, weight, 1000 * network.Profile.TurnSeconds, 0),
        };
        StreetRamp Whole(StreetRamp ramp) => ramp with { Step = stop.Add(ramp.Step, ramp.Stretch) };

        // A penalty that every way to it pays would only make searches go on for longer.
        int common = Entries.Select(entry => entry.Step.Weight - network.Graph.StepOn(entry.Stretch).Weight)
            .DefaultIfEmpty().Min();
        StreetRamp Eased(StreetRamp entry) =>
            entry with { Step = entry.Step with { Weight = entry.Step.Weight - common } };
        return stop with { Exits = [.. Exits.Select(Whole)], Entries = [.. Entries.Select(Eased).Select(Whole)] };
    }

    /// <summary>A step on a stretch that begins or ends here, with the walk and any turn.</summary>
    public StreetStep Add(StreetStep step, StreetStretch stretch)
    {
        StreetStep walked = step with { Time = step.Time + Walk };
        return Heading * stretch.Direction < 0 ? walked.Then(Turn, step.Index) : walked;
    }
}
