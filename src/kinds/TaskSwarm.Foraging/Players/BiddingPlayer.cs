using System.Collections.Immutable;
using TaskSwarm.Foraging.Field;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Foraging.Players;

/// <summary>The terms of a call or an award: the load, and in an award the team that lifts it.</summary>
internal sealed record LoadTerms(Piece Load, ImmutableArray<AgentId> Team) : IMessage
{
    /// <summary>Whether it was lifted before its award, so that the winner only reports it.</summary>
    public bool IsCollected { get; init; }
}

/// <summary>The winner of a load asks another player for help. It names the episode, so that a late request does not
/// count for the next one.</summary>
internal sealed record HelpWanted(Piece Load, int Episode) : INegotiationMessage;

/// <summary>Bids for loads, and lifts those that it has won, or that a winner wants help with. Without either it does
/// not lose the step, but heads for the nearest load for which no team has been called.</summary>
internal sealed class BiddingPlayer : PlayerStrategy, IParticipantHost
{
    private readonly ForagingPlan _plan;
    private readonly PlayerView _around;
    private readonly int _field;
    private readonly ContractNetParticipant _participant;
    private readonly LoadAuctioneer? _auctioneer;

    /// <summary>The loads of this episode for which it has been called.</summary>
    private readonly List<Piece> _called = [];
    private ImmutableArray<AgentId> _team = [];
    private Piece? _target;
    private int _episode = -1;

    public BiddingPlayer(ForagingPlan plan, ContractNetOptions options, IAwardRule rule, int field, int player)
    {
        _plan = plan;
        _field = field;
        _around = new PlayerView(plan.Rules);
        _participant = new ContractNetParticipant(options, this);
        _auctioneer = player == 0 ? new LoadAuctioneer(plan, options, rule, field, _around) : null;
    }

    public override PlayerAction Act(AgentContext context, in FieldSeen seen)
    {
        // The first view of the next episode does not show who stood beside the last loads.
        if (seen.Episode != _episode)
        {
            EndEpisode(context, isAllCollected: seen.Left == 0);
        }

        _around.Update(seen);
        if (seen.Episode != _episode)
        {
            _episode = seen.Episode;
            _auctioneer?.Announce(context, _episode);
        }

        ReportCollected(context);
        _auctioneer?.AwardCollected(context, isAllCollected: false);
        _auctioneer?.CallForNext(context);
        if (_target is not { } load)
        {
            Piece? nearest = _around.Nearest(_around.Loads.Except(_called)) ?? _around.Nearest(_around.Loads);
            return nearest is { } guess ? _around.GoTo(guess, context.Random) : PlayerAction.None;
        }

        AskForHelp(context, load);
        return _around.GoTo(load, context.Random);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is HelpWanted wanted)
        {
            if (wanted.Episode == _episode && _target is null)
            {
                _target = wanted.Load;
            }
        }
        else if (!_participant.OnMessage(context, sender, message))
        {
            _auctioneer?.Initiator.OnMessage(context, sender, message);
        }
    }

    public override void OnRestart(AgentContext context)
    {
        _participant.OnRestart(context);
        _auctioneer?.Initiator.OnRestart(context);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (!_participant.OnTimer(context, tag))
        {
            _auctioneer?.Initiator.OnTimer(context, tag);
        }
    }

    public BidDecision Evaluate(AgentContext context, CallForProposals call)
    {
        Piece load = ((LoadTerms)call.Terms!).Load;
        _called.Add(load);
        return _target is not null
            ? BidDecision.Refuse(new PlayerReason.CarriesLoad())
            : BidDecision.Propose(_around.Self.DistanceTo(load));
    }

    public bool OnAwarded(AgentContext context, HeldTask held)
    {
        if (((LoadTerms)held.Terms!).IsCollected)
        {
            _participant.Start(context, held.Task.Id);
            _participant.Complete(context, held.Task.Id);
            return true;
        }

        OnAwardedAgain(context, held);
        int place = _around.Loads.FindIndex(load => IsOf(held, load));
        if (_target is not null || place < 0)
        {
            return false;
        }

        _target = _around.Loads[place];
        _participant.Start(context, held.Task.Id);
        AskForHelp(context, _around.Loads[place]);
        return true;
    }

    public void OnAwardedAgain(AgentContext context, HeldTask held) => _team = ((LoadTerms)held.Terms!).Team;

    public bool OnCancelled(AgentContext context, HeldTask held, Reason reason) => true;

    private bool IsOf(HeldTask held, Piece load) =>
        _plan.PlaceOf(_field, load.Row, load.Column) == held.Task.Locations[0];

    /// <summary>Reports won loads that are gone, and turns from a load that is gone.</summary>
    private void ReportCollected(AgentContext context)
    {
        foreach (HeldTask held in _participant.Held.ToArray())
        {
            if (!_around.Loads.Exists(load => IsOf(held, load)))
            {
                _participant.Complete(context, held.Task.Id);
            }
        }

        _target = _target is { } load && _around.Loads.Contains(load) ? load : null;
    }

    /// <summary>A winner asks its team in every step, since a request may have been lost.</summary>
    private void AskForHelp(AgentContext context, Piece load)
    {
        if (_participant.Held.Count > 0)
        {
            context.Broadcast(_team.Remove(context.Self), new HelpWanted(load, _episode));
        }
    }

    private void EndEpisode(AgentContext context, bool isAllCollected)
    {
        _target = null;
        _called.Clear();
        if (isAllCollected)
        {
            _auctioneer?.AwardCollected(context, isAllCollected);
        }
        else
        {
            _auctioneer?.CancelOpen(context);
        }

        foreach (HeldTask held in _participant.Held.ToArray())
        {
            if (isAllCollected)
            {
                _participant.Complete(context, held.Task.Id);
            }
            else
            {
                _participant.Fail(context, held.Task.Id, new PlayerReason.EpisodeOver());
            }
        }
    }
}
