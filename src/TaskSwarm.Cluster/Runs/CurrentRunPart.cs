using Akka.Actor;
using Serilog;
using TaskSwarm.Actors;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting.Telemetry;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Cluster.Runs;

/// <summary>The part of a run that this node executes, and the <see cref="NodeWindowBarrier"/> that receives other
/// nodes' messages.</summary>
/// <param name="load">Creates the simulation for an order: the same on every node.</param>
/// <param name="log">Receives the log entries of the part's agents.</param>
internal sealed class CurrentRunPart(Func<RunOrder, Simulation> load, ILogger log)
{
    private readonly Lock _lock = new();
    private NodeWindowBarrier? _exchange;
    private TakePart? _part;
    private StateDownload? _download;

    /// <summary>The node's actor system, in which its agents live.</summary>
    public required ActorSystem System { get; init; }

    public NodeCredentials Credentials { get; init; } = NodeCredentials.None;

    /// <summary>Direct connections to the other nodes of the part. Set right after this is created.</summary>
    public ReportLinks Links { get; set; } = null!;

    /// <summary>Status and telemetry of the part.</summary>
    public NodeRunTelemetry Observation { get; } = new();

    /// <summary>The current part; null if there is none.</summary>
    public TakePart? Part => Volatile.Read(ref _part);

    /// <summary>The exchange of the part; null without a part and while its agents are being created.</summary>
    public NodeWindowBarrier? Exchange => Volatile.Read(ref _exchange);

    /// <summary>Drops the current part and takes a new one.</summary>
    public void Take(TakePart part)
    {
        Drop("the run was divided anew");
        lock (_lock)
        {
            _part = part;
        }
    }

    /// <summary>Starts to accept messages for the part; false if the part has been dropped meanwhile.</summary>
    public bool Open(TakePart part, NodeWindowBarrier exchange, Action<int, ClusterMessage> send)
    {
        lock (_lock)
        {
            if (_part?.Division != exchange.Division)
            {
                return false;
            }

            _exchange = exchange;
        }

        Links.Open(part, send);
        return true;
    }

    /// <summary>Delivers reports, or a piece of the initial state, if they belong to this node's current division.
    /// </summary>
    public void Deliver(WindowReports reports, bool isDirect)
    {
        if (reports.Window == WindowReports.Start)
        {
            Volatile.Read(ref _download)?.Receive(reports);
            return;
        }

        Find(reports.Division)?.Receive(reports, isDirect);
    }

    /// <summary>Ends the work on the part because a node was lost. The part stays, so that a new coordinator learns of
    /// its run.</summary>
    public void Break(string reason)
    {
        Volatile.Read(ref _download)?.Cancel();
        Exchange?.Break(reason);
    }

    public void Drop(string reason, long? division = null)
    {
        NodeWindowBarrier? exchange;
        TakePart? part;
        lock (_lock)
        {
            if (division is long d && _part?.Division != d)
            {
                return;
            }

            exchange = _exchange;
            part = _part;
            _download?.Cancel();
            _exchange = null;
            _part = null;
            _download = null;
        }

        Links.Close(division);
        exchange?.Break(reason);
        if (part is not null)
        {
            Observation.End(part.Division);
        }
    }

    /// <summary>The exchange of a division; null unless that is this node's current division.</summary>
    public NodeWindowBarrier? Find(long division) =>
        Exchange is NodeWindowBarrier exchange && exchange.Division == division ? exchange : null;

    /// <summary>Creates the run's agents, and executes the part on its own thread.</summary>
    /// <param name="part">The part.</param>
    /// <param name="send">Sends a message to the node with an index in the division.</param>
    /// <param name="taken">Called with null once the part is running, or with the reason for a failure.</param>
    public void Start(TakePart part, Action<int, ClusterMessage> send, Action<string?> taken)
    {
        Take(part);
        StateDownload? state = part.HasState ? new StateDownload(part, message => send(0, message)) : null;
        Volatile.Write(ref _download, state);
        new Thread(() => Carry(part, state, send, taken)) { IsBackground = true, Name = "taskswarm-part" }.Start();
    }

    /// <summary>Creates this node's share of the run. A separate method, so that the state's bytes can be collected
    /// once the agents have read them.</summary>
    private RunCore ShareOf(TakePart part, StateDownload? state) => RunCore.ShareOf(
        load(part.Order), part.Regions, part.MyRegions, state is null ? null : StateReader.Of(state.Fetch()));

    private void Carry(TakePart part, StateDownload? state, Action<int, ClusterMessage> send, Action<string?> taken)
    {
        OutOfMemoryDetector.ExemptRun();
        try
        {
            RunCore run = ShareOf(part, state);
            var exchange = new NodeWindowBarrier(part, run.Window.Number + 1, send)
            {
                Direct = Links.TrySend,
                Borders = new HaloTracker(part, plan: null),
            };
            if (part.Order.Store is string address)
            {
                _ = Credentials.WarnOfLackAsync(
                    ClusterMember.At(Akka.Cluster.Cluster.Get(System).SelfAddress), address, log);
            }

            using var store = new SnapshotPartWriter(part.Order, Credentials, exchange.Broken);
            exchange.StorePart = store.Add;
            run.Distribute(part.MyRegions, commitsEvents: false, exchange);
            run.Stopping = exchange.Broken;
            if (!Open(part, exchange, send))
            {
                return;
            }

            Observation.Begin(part.Order, part.Division);
            Observation.Watch(run, part, exchange);
            RunEventLog.Attach(run, LoggingSetup.Of(log, part.Order.RunId));
            taken(null);
            ActorHost.CarryPart(run, part.Order.HostOptions(System));
        }
        catch (ActorRuntimeException e) when (e.InnerException is WindowExchangeException)
        {
            // Another node was lost; the coordinator divides the run again.
        }
        catch (OperationCanceledException) when (state?.IsCancelled == true)
        {
            // The division ended while its state was fetched.
        }
        catch (Exception e)
        {
            // Any other failure would recur on a retry.
            taken(e.Message);
            Drop(e.Message, part.Division);
        }
        finally
        {
            Observation.End(part.Division);
        }
    }
}
