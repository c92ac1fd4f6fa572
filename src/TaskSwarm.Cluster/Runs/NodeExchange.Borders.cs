using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Cluster.Runs;

/// <content>Agents and bodies that cross the borders between nodes.</content>
internal sealed partial class NodeExchange
{
    private StateDownload? _download;
    private BodyTable? _bodies;

    /// <summary>Null: agents stay where they are, and every node is sent all bodies.</summary>
    public Borders? Borders { get; init; }

    public bool HandOver(RunCore run)
    {
        if (Borders?.IsHandoverDue != true || _verdict != ExchangeVerdict.Continue || run.IsOver)
        {
            return false;
        }

        StateWriter[] to = [.. _part.Nodes.Select(_ => NewWriter())];
        run.HandOver(Borders.Placement, _part.Nodes.Select(static n => n.Regions).Zip(to).Where((_, i) => Expects(i)));
        var arrived = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Dispatch(_awaited, [.. to.Select(static writer => writer.Content)], arrived.SetResult);
        arrived.Task.GetAwaiter().GetResult();
        ThrowIfBroken();
        foreach (ArrivingPieces agents in Awaited.OfType<ArrivingPieces>())
        {
            run.TakeOver(StateReader.Of(agents.Content));
        }

        EndRound();
        Borders.EndHandover(run);
        return true;
    }

    /// <summary>Called in the reaction of an agent that looks beyond the halo.</summary>
    private BodyTable FetchBodies(RunCore run)
    {
        var download = new StateDownload(_part, request => _send(0, request))
        {
            Window = -_awaited,
            Overdue = Overdue / 10,
        };
        Volatile.Write(ref _download, download);
        using CancellationTokenRegistration stop = Broken.Register(download.Cancel);
        try
        {
            var bodies = new BodyTable { Count = run.World.Count };
            bodies.Read(StateReader.Of(download.Fetch()));
            return bodies;
        }
        catch (Exception e)
        {
            // It would pass for a bug of the agent, and so change the run.
            run.DropWindow();
            Fail(e.Message);
            throw;
        }
    }

    /// <summary>Only while this node waits at the barrier of a round are its bodies sure to be those before it. Who
    /// asks earlier asks again.</summary>
    private void OfferBodies(long asked)
    {
        if (asked == -_awaited && _whenArrived is not null && !_kept.ContainsKey(asked))
        {
            StateWriter all = NewWriter();
            _bodies!.Write(all, Enumerable.Range(0, _bodies.Count));
            _kept[asked] = [.. _part.Nodes.Select(_ => all.Content)];
        }
    }
}
