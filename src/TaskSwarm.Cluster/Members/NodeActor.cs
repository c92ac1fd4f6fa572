using Akka.Actor;
using Akka.Cluster;
using TaskSwarm.Cluster.Commands;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Cluster.Runs;

namespace TaskSwarm.Cluster.Members;

/// <summary>
/// A node's actor, <c>/user/node</c>: receives its part of a run, and passes other nodes' reports to the exchange.
/// </summary>
/// <remarks>While the node executes a part, it repeatedly asks the coordinator about the run, so that a new coordinator
/// learns which run to resume. A node on standby, or one whose part was ended by a leaving coordinator, also keeps
/// asking until the run has ended. An idle node offers to stand by, since it may have joined late or missed the order.
/// </remarks>
internal sealed class NodeActor : ClusterActor
{
    private static readonly TimeSpan TickTime = TimeSpan.FromMilliseconds(350);
    private static readonly TimeSpan ReminderTime = TimeSpan.FromSeconds(2);

    private readonly CurrentRunPart _current;
    private readonly NodeTrialRunner _trials;
    private readonly AvailableNodes _nodes;
    private readonly IActorRef _coordinator;
    private readonly Action _leave;
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ClusterSettings _settings;
    private bool _departing;
    private RunOrder? _handedOver;
    private long? _brokenDivision;

    public NodeActor(
        CurrentRunPart current, Func<IActorRef, NodeTrialRunner> trials, AvailableNodes nodes, IActorRef coordinator,
        Action leave, ClusterSettings settings)
    {
        _current = current;
        _trials = trials(Self);
        _nodes = nodes;
        _coordinator = coordinator;
        _leave = leave;
        _settings = settings;
    }

    private string Address => _cluster.SelfAddress.ToString();

    /// <summary>The run that a new coordinator must be told to resume; null for none.</summary>
    private RunOrder? Unfinished => _current.Part is { Me: > 0 } part ? part.Order : _handedOver;

    private bool IsHandingOver => _departing && !_settings.EndsWithClients;

    public static void Send(ActorSystem system, string address, ClusterMessage message, IActorRef? from) =>
        MessageFragment.Send(system.ActorSelection(PathOf(address)), message, from);

    public static string PathOf(string address) => address + "/user/node";

    protected override void PreStart()
    {
        _cluster.Subscribe(
            Self, ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent));
        Every(TickTime, new CheckPart());
        Every(ReminderTime, new SendReminders());
    }

    protected override void PostStop()
    {
        _cluster.Unsubscribe(Self);
        _current.Drop("this node stops");
        _trials.DropAll();
        _trials.Release();
    }

    protected override void OnMessage(ClusterMessage message)
    {
        switch (message)
        {
            case WindowReports reports:
                _current.Deliver(reports, isDirect: false);
                break;
            case ReportsMissing missing:
                Repeat(missing);
                break;
            case LinkOffer offer:
                _current.Links.Take(offer);
                break;
            case PartWarning warning:
                _current.Find(warning.Division)?.Warnings.Enqueue(warning.Text);
                break;
            case StandBy standBy:
                _handedOver = standBy.Order;
                break;
            case AskReady ask when _nodes.IsMember(ask.Coordinator):
                Answer(new NodeReady(Address));
                break;
            case TakePart part:
                _trials.Release();
                Take(part);
                break;
            case DropPart drop:
                _current.Drop("the division is over", drop.Division);
                break;
            case RunUnknown unknown when Unfinished is RunOrder mine && mine.RunId == unknown.RunId:
                Send(_coordinator, new EnsureRun(mine));
                break;
            case RunEnded or RunFailed:
                _handedOver = null;
                DropBrokenPart();
                break;
            case RunStatus { Progress.WaitsFor: ClusterProgress.TheStore } when IsHandingOver:
                // No region can move during the store's outage, so leave now. The other nodes resume from the last
                // snapshot afterwards.
                _leave();
                break;
            case RunStatus when _departing:
                // The coordinator knows the run, and will give this node no other part.
                DropBrokenPart();
                break;
            case MakeTrial order when !_departing:
                _trials.Make(order);
                break;
            case JobInput input:
                _trials.Add(input);
                AnswerQueue(null);
                break;
            case AskTrials:
                AnswerQueue(null);
                break;
            case KeepTrials keep:
                AnswerQueue(keep);
                break;
            case CommandLeaves:
                _departing |= _settings.EndsWithClients;
                break;
            case LeaveCluster:
                // Hand over the regions before leaving.
                _departing = true;
                Remind();
                Tick();
                break;
            case AskNode:
                Answer(Report());
                break;
        }
    }

    protected override void OnLocalMessage(object message)
    {
        switch (message)
        {
            case CheckPart:
                Tick();
                break;
            case SendReminders:
                Remind();
                break;
            case AttemptEnded attempt:
                _trials.Finish(attempt);
                break;
            case WorkerProbed:
                _trials.FinishProbe();
                break;
            case ClusterEvent.MemberUp up:
                NoteUp(up.Member);
                break;
            case ClusterEvent.MemberLeft left:
                NoteLeaving(left.Member);
                break;
            case ClusterEvent.MemberRemoved removed:
                NoteRemoved(removed.Member);
                break;
            case ClusterEvent.IMemberEvent:
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private Action<ClusterMessage> ReplyTo(IActorRef asker) => message => Send(asker, message);

    private void AnswerQueue(KeepTrials? keep)
    {
        _trials.ToQueue = ReplyTo(Sender);
        long[] missing = keep is null ? [] : _trials.Keep(keep);
        Answer(new TrialsKept(
            Address, _cluster.SelfUniqueAddress.Uid, _departing ? 0 : _trials.Cores,
            WorkerProcessPool.HeapLimit, _trials.Jobs, _trials.OfQueue, missing)
        {
            Fault = _trials.Fault,
        });
    }

    private NodeReport Report()
    {
        var me = new ClusterMember(ClusterMember.At(_cluster.SelfAddress), "", "");
        string doing = "carrying";
        if (_departing)
        {
            doing = "leaving";
        }
        else if (_current.Part is null)
        {
            doing = _trials.IsBusy ? "sweeping" : "idle";
        }
        else if (_current.Exchange is null)
        {
            doing = "preparing";
        }

        return _current.Observation.Report(Address, new NodeStatus(me, doing)
        {
            BytesSent = Traffic.Sent,
            BytesReceived = Traffic.Received,
            FragmentsResent = Traffic.Resent,
            LeftOut = _trials.LeftOut,
            StandbyFor = _handedOver?.RunId,
        });
    }

    private void Repeat(ReportsMissing missing)
    {
        if (_current.Find(missing.Division) is NodeWindowBarrier exchange)
        {
            exchange.Repeat(missing);
        }
        else if (_current.Part?.Division != missing.Division)
        {
            // This node lacks the part. (With a part but no exchange, its agents are still being created.)
            Send(_coordinator, new PartLost(missing.Division, Address));
        }
    }

    private void Take(TakePart part)
    {
        if (!_nodes.IsMember(part.Nodes[0].Node))
        {
            // The coordinator has another version. This node is leaving its cluster, and refusing the part would fail
            // the run for the other nodes.
            return;
        }

        if (_current.Part?.Division == part.Division)
        {
            // A repeated request: the answer was lost or is not sent yet.
            if (_current.Exchange is not null)
            {
                Send(_coordinator, new PartTaken(part.Division, part.Me, null));
            }

            return;
        }

        IActorRef self = Self;
        IActorRef coordinator = _coordinator;
        IActorRefProvider provider = ((ExtendedActorSystem)Context.System).Provider;
        IActorRef[] peers = [.. part.Nodes.Select(s => provider.ResolveActorRef(PathOf(s.Node)))];
        _current.Start(
            part,
            (node, message) => MessageFragment.Send(peers[node], message, self),
            objection => MessageFragment.Send(coordinator, new PartTaken(part.Division, part.Me, objection), self));
    }

    private void NoteLeaving(Member member)
    {
        NoteUp(member);
        if (_current.Part is { Me: > 0, Order.Store: not null } part && part.Nodes[0].Node == member.Address.ToString())
        {
            _handedOver = part.Order;
        }
    }

    private void NoteUp(Member member)
    {
        if (member.HasRole(ClusterNode.Role) && _settings.Version.Suits(ProgramVersion.Of(member)))
        {
            _nodes.Add(member.Address.ToString(), member.Roles, member.UniqueAddress.Uid);
        }
    }

    private void NoteRemoved(Member member)
    {
        if (!member.HasRole(ClusterNode.Role))
        {
            // The client that started this process has left; the node finishes the run first.
            _departing |= _settings.EndsWithClients;
            return;
        }

        string node = member.Address.ToString();
        _nodes.Remove(node);
        if (_current.Part is TakePart part && part.Me != 0 && part.Nodes.Any(s => s.Node == node))
        {
            _brokenDivision = part.Division;
            _current.Break($"node {node} is gone");
        }
    }

    /// <summary>Drops a part that the loss of a node has aborted, since a lost coordinator sends no
    /// <see cref="DropPart"/>.</summary>
    private void DropBrokenPart()
    {
        if (_brokenDivision is long division && _current.Part?.Division == division)
        {
            _current.Drop("the division is over", division);
        }
    }

    private void Tick()
    {
        _current.Exchange?.Remind();
        _current.Links.Offer();
        // The coordinator's node always has a part, even without regions. It may leave only if the run has a store from
        // which its successor can resume.
        if (_departing && _current.Part is null or { Me: 0, MyRegions: [], Order.Store: not null })
        {
            _leave();
        }
    }

    private void Remind()
    {
        _trials.ProbeIfDue();
        if (Unfinished is RunOrder order)
        {
            Send(_coordinator, new AskRun(order.RunId));
        }
        else if (IsHandingOver && _current.Part is TakePart own)
        {
            Send(_coordinator, new AskRun(own.Order.RunId));
        }
        else if (!_departing && _current.Part is null && _nodes.IsMember(Address))
        {
            Send(_coordinator, new StandbyOffer(Address));
        }

        if (_departing)
        {
            Send(_coordinator, new Depart(Address));
        }
    }

    private sealed record CheckPart : LocalMessage;

    private sealed record SendReminders : LocalMessage;
}
