using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.ModelCollaboration.Federated;

/// <summary>
/// The server of federated averaging: draws an initial model, sends it to a random sample of members, aggregates and
/// evaluates their models, and repeats until the target accuracy, adjusting the training terms when accuracy stagnates.
/// With edges it is the cloud, and the edges are its members; if all of them fail, it serves the members itself.
/// </summary>
internal sealed class FederatedServer : Agent
{
    private readonly FederatedPlan _plan;
    private readonly ScatterGather _members;
    private readonly RoundAggregator _aggregator;
    private readonly EarlyStopping _stopping;
    private int _adjusted;
    private bool _hasLostEdges;

    public FederatedServer(FederatedPlan plan)
    {
        _plan = plan;
        _members = new ScatterGather(
            plan.Edges.Count > 0 ? plan.Edges : plan.Members, plan.Options.Round.Heartbeat, plan.TalkTime);
        _aggregator = plan.Options.Secure is { Value: var secure }
            ? new SecureAggregator(_members, secure, plan.Fixed)
            : new PlainAggregator(_members, plan.Options.Aggregation.Value);
        _stopping = new EarlyStopping(plan.Options.Round.Target, plan.Options.Rounds);
    }

    /// <summary>Members ignore a round whose number they know, so no number may be used twice.</summary>
    public override bool KeepsJournal => true;

    public override void OnStart(AgentContext context)
    {
        _aggregator.Model = _plan.DrawModel(context);
        _members.Begin(context);
        BeginRound(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        if (!_members.IsOpen && _aggregator.Round > 0 && _stopping.Finishes(context, _aggregator.Round))
        {
            return;
        }

        // Timers are lost; models still in training for the open round will arrive late.
        _members.Begin(context);
        BeginRound(context);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        int member = _members.PlaceOf(sender);
        if (member < 0)
        {
            // The member has returned to its edge.
            return;
        }

        _members.Hear(context, member, message);
        _aggregator.OnMessage(context, member, message);
        if (_members.TryEnd(context))
        {
            OnGathered(context);
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is EvaluationTimer evaluated)
        {
            if (evaluated.Round == _aggregator.Round && !_stopping.Finishes(context, evaluated.Round))
            {
                Advance(context);
            }
        }
        else if (_members.OnTimer(context, tag))
        {
            OnGathered(context);
        }
        else
        {
            _aggregator.OnTimer(context, tag);
        }
    }

    private void OnGathered(AgentContext context)
    {
        if (_aggregator.OnGathered(context) is int updates)
        {
            _plan.EvaluateRound(
                context, _aggregator.Round, updates, _aggregator.Model, _plan.Options.ServerSpeed, _stopping);
        }
    }

    private void BeginRound(AgentContext context)
    {
        int round = _aggregator.Round + 1;
        bool isAlone = _plan.Edges.Count > 0 && ReassignMembers(context);
        (double rate, double share) = Terms();
        int[] drawn = _members.Sample(context.Stream(Streams.Sampling), isAlone ? _plan.Options.Share : share);
        context.Emit(new RoundBegan(round, drawn.Length, rate));
        bool asksMembers = isAlone || _plan.Edges.Count == 0;
        SimDuration? stated = asksMembers ? _plan.Options.Round.Deadline : _plan.Options.Edges?.Value.Deadline;
        _aggregator.Begin(
            context, round, drawn, rate, asksMembers ? _plan.Deadline : _plan.EdgeDeadline, isDefault: stated is null);
    }

    /// <summary>The terms after the adjustments so far. They are no state, so that a fork can change them.</summary>
    private (double Rate, double Share) Terms()
    {
        // The share applies to the members of an edge; the cloud asks all edges.
        double rate = _plan.Options.Training.Rate;
        double share = _plan.Edges.Count > 0 ? 1 : _plan.Options.Share;
        for (int i = 0; i < _adjusted && _plan.Options.Adjust is { } rule; i++)
        {
            rate *= rule.Rate;
            share = Math.Min(1, share * rule.Share);
        }

        return (rate, share);
    }

    /// <summary>Reassigns the members of failed edges.</summary>
    /// <returns>Whether all edges have failed, so that the cloud asks members directly.</returns>
    private bool ReassignMembers(AgentContext context)
    {
        AgentId[] present = [.. _members.Present.Select(m => _members.Members[m]).Where(_plan.Edges.Contains)];
        int[] lost = [.. Enumerable.Range(0, _plan.Edges.Count).Where(e => !present.Contains(_plan.Edges[e]))];
        _hasLostEdges |= lost.Length > 0;
        if (!_hasLostEdges)
        {
            return false;
        }

        // Edges remain in the list: a recovered one is asked again.
        bool isAlone = present.Length == 0;
        IReadOnlyList<AgentId> asked = isAlone ? [.. _plan.Members, .. _plan.Edges] : _plan.Edges;
        if (asked.Count != _members.Members.Length)
        {
            _members.Change(context.Now, asked);
            context.Emit(new MembersReassigned(isAlone ? _plan.Members.Count : 0));
        }

        context.Broadcast(isAlone ? _plan.Members : present, isAlone ? new ServerChanged() : new EdgesLost([.. lost]));
        return isAlone;
    }

    /// <summary>Begins the next round, with adjusted terms if accuracy stagnates; ends the run when the adjustments are
    /// used up.</summary>
    private void Advance(AgentContext context)
    {
        int round = _aggregator.Round;
        if (_plan.Options.Adjust is { } rule && _stopping.Stalled(round) >= rule.After)
        {
            if (_adjusted >= rule.AtMost)
            {
                context.FinishRun(new CollaborationEnding.ModelStalled());
                return;
            }

            _adjusted++;
            _stopping.Restart(round);
            (double rate, double share) = Terms();
            context.Emit(new TermsAdjusted(round, rate, share));
        }

        BeginRound(context);
    }
}
