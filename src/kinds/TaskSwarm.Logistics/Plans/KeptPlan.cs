namespace TaskSwarm.Logistics.Plans;

/// <summary>An earlier plan in the form that agents use.</summary>
/// <param name="Routes">The stops with which each vehicle starts, by its number.</param>
/// <param name="Terms">Where the plan wants the requests, also those that have to be called for.</param>
/// <param name="IsAsIs">Whether it is only driven. All vehicles are pinned then.</param>
/// <param name="MovePrice">What a move adds to a bid: the stated price, or more than it can save.</param>
internal sealed record KeptPlan(IReadOnlyList<Stop[]> Routes, PlanTerms Terms, bool IsAsIs, long MovePrice)
{
    /// <summary>The vehicle that starts with a request, both by their numbers.</summary>
    public IReadOnlyDictionary<int, int> Holders { get; } = Routes
        .SelectMany((stops, vehicle) => stops.Select(stop => (stop.Request.Id, vehicle))).Where(held => held.Id >= 0)
        .Distinct().ToDictionary();

    /// <summary>The name of the vehicle that a request is pinned to; null for none.</summary>
    public string? PinOf(int request) =>
        Terms.Kept.GetValueOrDefault(request) is { IsPinned: true } place ? place.Vehicle : null;

    /// <summary>Whether a vehicle is pinned, and a request is not one of its own.</summary>
    public bool Bars(string vehicle, int request) =>
        Terms.PinnedVehicles.Contains(vehicle) && Terms.Kept.GetValueOrDefault(request).Vehicle != vehicle;

    /// <summary>The price of the requests that a route has from other vehicles or out of their order. Those of a
    /// longest increasing subsequence of ranks have stayed.</summary>
    public long PriceOfMoves(Route route)
    {
        (List<int> ends, int planned) = ([], 0);
        foreach (Stop stop in route.Stops)
        {
            if (stop.Kind == StopKind.Pickup || !Terms.Kept.TryGetValue(stop.Request.Id, out Placement place))
            {
                continue;
            }

            planned++;
            if (place.Vehicle == route.Vehicle.Name && ~ends.BinarySearch(place.Rank) is >= 0 and var length)
            {
                ends.RemoveRange(length, Math.Min(1, ends.Count - length));
                ends.Insert(length, place.Rank);
            }
        }

        return (planned - ends.Count) * MovePrice;
    }
}
