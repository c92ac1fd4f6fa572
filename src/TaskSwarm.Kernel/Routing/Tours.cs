using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Routing;

/// <summary>The tours in a list of stops, which stops of kind <see cref="StopKind.Reload"/> separate.</summary>
internal static class Tours
{
    /// <summary>Placeholder for the request of a reload or a charging stop.</summary>
    public static readonly TransportRequest NoRequest = new(
        -1, "reload", LoadVector.Zero, null, new ServiceSite(Vec3.Zero, TimeWindow.Always, 0));

    /// <summary>The loads that are put aboard in the depot for the tour that begins with the first of the
    /// stops.</summary>
    public static LoadVector LoadFor(ReadOnlySpan<Stop> stops)
    {
        LoadVector load = LoadVector.Zero;
        for (int k = 0; k < stops.Length && stops[k].Kind != StopKind.Reload; k++)
        {
            if (stops[k].Kind == StopKind.DropOff)
            {
                load = load + stops[k].Request.Load;
            }
        }

        return load;
    }

    /// <summary>The loads that are aboard for the depot when the tour of the last stop ends.</summary>
    public static LoadVector CollectedIn(ReadOnlySpan<Stop> stops, in LoadVector atStart)
    {
        LoadVector load = LoadVector.Zero;
        for (int k = stops.Length - 1; k >= 0; k--)
        {
            if (stops[k].Kind == StopKind.Reload)
            {
                return load;
            }

            load += stops[k].Collected;
        }

        return load + atStart;
    }

    /// <summary>Removes visits to the depot that no longer separate two tours.</summary>
    /// <returns>The number of tours.</returns>
    public static int DropEmpty(List<Stop> stops, bool startsInDepot)
    {
        for (int k = stops.Count - 1; k >= 0; k--)
        {
            bool isNeeded = k < stops.Count - 1 && (k == 0 ? !startsInDepot : stops[k - 1].Kind != StopKind.Reload);
            if (stops[k].Kind == StopKind.Reload && !isNeeded)
            {
                stops.RemoveAt(k);
            }
        }

        return 1 + stops.Count(static stop => stop.Kind == StopKind.Reload);
    }
}
