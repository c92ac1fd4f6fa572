using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// A worker that allocates tasks together with its peers, without a central dispatcher. It keeps a journal of what it
/// knows.
/// </summary>
/// <remarks>When a peer comes back after a crash or a lost link, or when its speed changes, the earlier bids are
/// outdated. So under the shipped protocols, the peers of a crew give up the tasks that they have not begun, and bid
/// for them again. Teams, vans and drones keep their tasks.</remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class PeerAgent(PeerWork work) : Agent, IStopsAtCrash
{
    private readonly ProtocolHost _host = new(work);

    private PeerReport.Changed _reported = new(IsBusy: false, IsBroken: false);
    private bool _expectsWork;

    /// <summary>The <see cref="PeerBoard.Changes"/> for which <see cref="_expectsWork"/> holds.</summary>
    private int _changesSeen;
    private SimTime _wakeAt = SimTime.Never;

    /// <inheritdoc/>
    public override bool KeepsJournal => true;

    /// <inheritdoc/>
    public override bool IsOutdated => Worker.IsOutdated;

    internal Agent Worker => work.Worker;

    internal override Agent Embodied => Worker;

    internal PeerBoard Board => work.Board;

    private SwarmPlan Plan => work.Board.Plan;

    /// <inheritdoc cref="PeerWork.Revise"/>
    internal void Revise(SimTime now, IReadOnlyList<TaskId>? undone) => work.Revise(now, undone);

    /// <inheritdoc/>
    public override void OnScenarioChanged(AgentContext context)
    {
        Worker.OnScenarioChanged(context);
        work.Listen(context);
        Settle(context);
    }

    /// <inheritdoc/>
    public override void OnStart(AgentContext context)
    {
        work.Worker.OnStart(context);
        Begin(context);
    }

    /// <inheritdoc/>
    public override void OnRestart(AgentContext context, bool restored)
    {
        work.Worker.OnRestart(context, restored);
        work.Reports.Add(new PeerReport.Restarted());
        Begin(context);
    }

    /// <inheritdoc/>
    public void OnCrash(AgentContext context, bool isLost)
    {
        if (work.Worker is IStopsAtCrash moving)
        {
            moving.OnCrash(context, isLost);
            work.Listen(context);
            work.OnCrash(context);
            SendReports(context);
        }
    }

    /// <inheritdoc/>
    public override void OnSpeedChanged(AgentContext context)
    {
        work.Worker.OnSpeedChanged(context);
        work.Listen(context);
        if (!work.IsBroken)
        {
            _host.Rebalancing?.OnSpeedChanged(context);
        }

        Settle(context);
    }

    /// <inheritdoc/>
    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is TaskNews news)
        {
            Hear(context.Now, news);
        }
        else if (message is LoadsSeen seen)
        {
            work.See(context, seen);
        }
        else if (work.IsBroken)
        {
            return;
        }
        else if (message is Gossip gossip)
        {
            work.Contacts.Hear(context, sender, gossip);
        }
        else if (message is SpeedNews speed)
        {
            _host.Rebalancing?.Hear(speed);
        }
        else if (message is PeerPacket packet)
        {
            _host.Receive(context, sender, packet);
            if (context.Following is PeerPacket)
            {
                return;
            }
        }
        else if (message is ContractNetMessage negotiation)
        {
            _host.Receive(context, sender, negotiation);
        }
        else
        {
            work.OnMessage(context, sender, message);
            work.Listen(context);
        }

        Settle(context);
    }

    /// <inheritdoc/>
    public override void OnTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case BeatTag:
                context.Schedule(Plan.Options.Heartbeat, tag);
                Beat(context);
                break;
            case WakeTag:
                if (_wakeAt <= context.Now)
                {
                    _wakeAt = SimTime.Never;
                }
                break;
            default:
                work.Worker.OnTimer(context, tag);
                work.Listen(context);
                break;
        }

        Settle(context);
    }

    private void Begin(AgentContext context)
    {
        _wakeAt = SimTime.Never;
        work.Listen(context);
        work.Contacts.OnStart(context.Now);
        context.Schedule(Plan.Options.Heartbeat, new BeatTag());
        Beat(context);
        Settle(context);
    }

    private void Hear(SimTime now, TaskNews news)
    {
        foreach (TaskId task in news.Cancelled)
        {
            work.Board.CloseUndone(now, task);
        }

        foreach (TaskId task in news.Appeared)
        {
            work.Learn(now, task);
        }
    }

    private void Beat(AgentContext context)
    {
        if (work.IsBroken)
        {
            work.Contacts.OnStart(context.Now);
            return;
        }

        work.Locate(context);
        work.Contacts.Beat(context, work);
        work.Board.Expire(context.Now);
        work.OnHeartbeat(context);
        work.RefuseWhatIsImpossible(context);
        work.ReportKnowledge();
        _changesSeen = -1;
        _host.Rebalancing?.SendNews(context);
        _host.NoteHeartbeat();
    }

    private void Settle(AgentContext context)
    {
        if (!work.IsBroken)
        {
            work.SettleDisputes(context);
            work.Advance(context);
            SimTime next = _host.RunDueCallbacks(context);
            work.AfterAllocating(context);
            next = SimTime.Min(next, work.NextStep);
            if (next < _wakeAt)
            {
                _wakeAt = next;
                context.Schedule(next - context.Now, new WakeTag());
            }

            work.Contacts.SendChanges(context);
        }

        if (_changesSeen != work.Board.Changes)
        {
            _changesSeen = work.Board.Changes;
            _expectsWork = work.ExpectsWork;
        }

        bool isBusy = work.IsUnderWay || _expectsWork;
        if (_reported.IsBusy != isBusy || _reported.IsBroken != work.IsBroken)
        {
            _reported = new PeerReport.Changed(isBusy, work.IsBroken);
            work.Reports.Insert(0, _reported);
        }

        SendReports(context);
    }

    private void SendReports(AgentContext context)
    {
        foreach (PeerReport report in work.Reports)
        {
            context.Send(Plan.Settings.World, report);
        }

        work.Reports.Clear();
    }

    private sealed record BeatTag : IMessage;

    private sealed record WakeTag : IMessage;
}
