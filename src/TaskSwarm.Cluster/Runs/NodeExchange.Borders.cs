using TaskSwarm.Actors;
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

        StateWriter[] to = [.. part.Nodes.Select(_ => NewWriter(pieceBytes))];
        run.HandOver(Borders.Placement, _others.Select(node => (part.Nodes[node].Regions, to[node])));
        RunLoop.Await(arrived => Dispatch(node => to[node].Content, arrived));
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
        var download = new StateDownload(part, request => send(0, request))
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
            StateWriter all = NewWriter(pieceBytes);
            _bodies!.Write(all, Enumerable.Range(0, _bodies.Count));
            _kept[asked] = [.. part.Nodes.Select(_ => all.Content)];
        }
    }
}
