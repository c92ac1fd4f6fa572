using TaskSwarm.Actors;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Cluster.Runs;

/// <content>Agents and bodies that cross the borders between nodes.</content>
internal sealed partial class NodeExchange
{
    private StateDownload? _download;
    private bool _isHandover;

    /// <summary>The run, while its bodies are those at the start of the awaited window; else null.</summary>
    private RunCore? _settled;

    /// <summary>Null: agents stay where they are, and every node is sent all bodies.</summary>
    public Borders? Borders { get; init; }

    public bool HandOver(RunCore run)
    {
        if (Borders is null || _decided.Verdict != ExchangeVerdict.Continue || run.IsOver)
        {
            return false;
        }

        bool isDue = Borders.IsHandoverDue;
        if (isDue)
        {
            MoveAgents(run, Borders.Placement);
            Borders.EndHandover();
        }

        run.World.Table.Halo = Borders.Halo;
        lock (_lock)
        {
            _settled = run;
        }

        return isDue;
    }

    private void MoveAgents(RunCore run, int[]? placement)
    {
        // Small pieces are passed on instead of copied, and do not wait for a full collection.
        StateWriter[] to = [.. part.Nodes.Select(_ => new StateWriter { PieceBytes = pieceBytes })];
        run.Distribution.HandOver(placement, _others.Select(node => (part.Nodes[node].Regions, to[node])));
        _isHandover = true;
        Post(node => to[node].Content);
        RunLoop.Await(Expect);
        ThrowIfBroken();
        foreach (int from in _others)
        {
            run.Distribution.TakeOver(MessageOf(from));
        }

        EndRound();
        _isCoordinatorBehind = false;
    }

    /// <summary>Asks every other node for its bodies. Called within a window, by whoever looks beyond the halo.
    /// </summary>
    private BodyTable FetchBodies(RunCore run)
    {
        if (_settled is null)
        {
            throw new InvalidOperationException("The bodies of other nodes are not known between these two windows.");
        }

        var bodies = new BodyTable { Count = run.World.Count };
        try
        {
            bodies.Read(StateReader.Of(OwnBodies(run).Content));
            foreach (int node in _others)
            {
                bodies.Read(FetchBodiesOf(node));
            }
        }
        catch (Exception e)
        {
            // It would pass for a bug of the agent, and so change the run.
            run.DropWindow();
            Fail(e.Message);
            ThrowIfBroken();
        }

        return bodies;
    }

    private StateReader FetchBodiesOf(int node)
    {
        var download = new StateDownload(part, request => send(node, request))
        {
            From = node,
            Window = -_awaited,
            Overdue = Overdue / 10,
        };
        Volatile.Write(ref _download, download);
        using CancellationTokenRegistration stop = Broken.Register(download.Cancel);
        return StateReader.Of(download.Fetch());
    }

    /// <summary>Who asks before this node has committed the last window asks again.</summary>
    private void OfferBodies(long asked)
    {
        if (asked == -_awaited && _settled is RunCore run && !_kept.ContainsKey(asked))
        {
            StateWriter own = OwnBodies(run);
            _kept[asked] = [.. part.Nodes.Select(_ => own.Content)];
        }
    }

    private StateWriter OwnBodies(RunCore run)
    {
        StateWriter writer = NewWriter(pieceBytes);
        run.Distribution.WriteOwnBodies(writer);
        return writer;
    }
}
