using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.Reports.Playback;

/// <summary>The places of all tasks.</summary>
internal sealed class TaskLog
{
    /// <summary>Distance between the parts of a task in the graph, whose height is about 1.</summary>
    private const double PartDistance = 0.05;

    /// <summary>The wholes of the parts that are still to be placed: a fork may announce a part again.</summary>
    private readonly Dictionary<int, int> _wholes = [];
    private readonly Dictionary<int, int> _partsOf = [];

    /// <summary>Tells the account of the tasks of a scene, which is a map if anything else has a place.</summary>
    public TaskLog(Scene scene, RunAccount account, bool isMap)
    {
        AreLaidOut = !isMap && scene.Tasks.Count + scene.Groups.Count == 0 && scene.Precedences.Count > 0;
        Places = (AreLaidOut ? TaskLayers.Place(scene.Precedences) : scene.Tasks.DistinctBy(p => p.Task))
            .ToDictionary(p => p.Task.Number);

        Extent = Extent.Empty.With(Places.Values.SelectMany(p => new[] { p.At, p.To ?? p.At }));
        foreach (TaskPart part in scene.Parts)
        {
            if (Places.TryGetValue(part.Whole.Number, out TaskPlace whole))
            {
                Places.TryAdd(part.Part.Number, whole);
                _wholes.TryAdd(part.Part.Number, part.Whole.Number);
            }
        }

        foreach (TaskId task in scene.Tasks.Select(t => t.Task)
            .Concat(scene.Precedences.SelectMany(p => new[] { p.Before, p.After })))
        {
            account.Of(task);
        }
    }

    /// <summary>The places of tasks, by number.</summary>
    public Dictionary<int, TaskPlace> Places { get; }

    public Extent Extent { get; private set; }

    /// <summary>Whether the places show the graph of precedences.</summary>
    public bool AreLaidOut { get; }

    /// <summary>Learns the place of a task that is not in the scene from its announcement or award.</summary>
    public void OnMessage(INegotiationMessage message)
    {
        TaskSpec? task = (message as CallForProposals)?.Task ?? (message as AcceptProposal)?.Task;
        if (task is { Locations.Count: > 0 } && !AreLaidOut && !Places.ContainsKey(task.Id.Number))
        {
            var place = new TaskPlace(task.Id, task.Locations[0], task.Locations.Count > 1 ? task.Locations[^1] : null);
            Places.Add(task.Id.Number, place);
            Extent = Extent.With(place.At).With(place.To ?? place.At);
        }
    }

    /// <summary>Places the parts of a task in the graph above and below it in turn, so that they do not cover each
    /// other.</summary>
    public void OnEvent(in EventRecord record)
    {
        if (record.Event is not TaskAnnounced { Task: var part } || !AreLaidOut
            || !_wholes.Remove(part.Number, out int whole))
        {
            return;
        }

        int number = _partsOf[whole] = _partsOf.GetValueOrDefault(whole) + 1;
        double up = PartDistance * ((number + 1) / 2) * (number % 2 == 0 ? -1 : 1);
        var place = new TaskPlace(part, Places[whole].At + new Vec3(0, up, 0));
        Places[part.Number] = place;
        Extent = Extent.With(place.At);
    }
}
