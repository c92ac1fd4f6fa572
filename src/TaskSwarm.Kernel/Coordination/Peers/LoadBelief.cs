using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// An observation of a load: it was in a silent vehicle at a place, or a place was searched without finding it.
/// </summary>
/// <param name="Task">The load.</param>
/// <param name="Carrier">The vehicle; <see cref="AgentId.None"/> if the load was not there.</param>
/// <param name="Place">Null for the load's origin.</param>
/// <param name="At">The time of the observation.</param>
public readonly record struct LoadSighting(TaskId Task, AgentId Carrier, Vec3? Place, SimTime At);

/// <summary>Where one peer would look for a load that has no working carrier.</summary>
public sealed class LoadBelief
{
    private readonly List<LoadSighting> _searched = [];
    private LoadSighting? _seen;

    /// <summary>The believed position of the load; null for its origin.</summary>
    public Vec3? Place { get; private set; }

    /// <summary>
    /// Whether the load is known not to be at <see cref="Place"/>, so that no vehicle need set out until there is a new
    /// sighting.
    /// </summary>
    internal bool IsMissing { get; private set; }

    /// <param name="sighting">What this peer or another has seen.</param>
    /// <param name="destination">Where to search next if the load is not where its carrier was last heard of; null if
    /// the peer could not sense it on the way.</param>
    /// <returns>Whether the belief has changed.</returns>
    internal bool Add(LoadSighting sighting, Vec3? destination)
    {
        if (sighting.Carrier == AgentId.None)
        {
            _searched.Add(sighting);
        }
        else if (_seen is not { } seen || seen.At < sighting.At)
        {
            _seen = sighting;
        }

        Vec3? place = _seen?.Place;
        if (place is not null && destination is not null && IsSearched(place))
        {
            place = destination;
        }

        bool isChanged = place != Place || IsSearched(place) != IsMissing;
        Place = place;
        IsMissing = IsSearched(place);
        return isChanged;
    }

    private bool IsSearched(Vec3? place) =>
        _searched.Exists(search => search.Place == place && search.At >= (_seen?.At ?? SimTime.Zero));
}
