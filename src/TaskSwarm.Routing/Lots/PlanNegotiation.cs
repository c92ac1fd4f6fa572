using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Routing.Lots;

/// <summary>The initiator's side of a negotiation about the agents' plans: an opening, any number of steps, and a
/// two-phase commit. Only the commit changes real plans, for all agents or for none, so a lost message or a crash
/// neither loses nor duplicates a task.</summary>
internal abstract class PlanNegotiation : RoundInitiator
{
    private Stage _stage;
    private bool _isRefused;

    private enum Stage
    {
        Idle,
        Opening,

        /// <summary>In a step of the protocol.</summary>
        Bidding,
        Adopting,
        Settling,
    }

    public override bool IsIdle => _stage == Stage.Idle;

    /// <summary>Whether no further step can follow the last opening.</summary>
    public bool IsClosed { get; protected set; }

    /// <summary>Whether all agents have adopted their new plans.</summary>
    public bool IsAdopted { get; private set; }

    /// <summary>The messages that agents have sent to each other since the opening.</summary>
    public Volume BetweenAgents { get; protected set; }

    /// <summary>The agents that have a new plan to adopt, ascending.</summary>
    protected abstract IEnumerable<int> Changed { get; }

    public void Receive(int agent, RoundReply reply, RandomStream random)
    {
        RoundCall? call = Awaited.GetValueOrDefault(agent);
        if (!Take(agent, reply))
        {
            return;
        }

        if (_stage == Stage.Bidding)
        {
            Hear(agent, call!, reply);
            Advance(random);
            return;
        }

        if (_stage == Stage.Opening)
        {
            Admit(agent, reply);
        }

        _isRefused |= reply is PlanAdopted { Taken: false };
        EndStageIfAnswered();
    }

    /// <summary>Goes on without the agents whose links are down, if the step can do without them.</summary>
    public void SkipSilent(Func<RandomStream> random)
    {
        if (_stage == Stage.Bidding && AreLinksDown && TrySkip([.. Awaited.Keys]))
        {
            base.Abort();
            Advance(random());
        }
    }

    public override void Abort()
    {
        base.Abort();
        _stage = Stage.Idle;
    }

    /// <summary>Takes a reply to the opening call.</summary>
    protected abstract void Admit(int agent, RoundReply reply);

    /// <summary>Called when the agents that take part are known.</summary>
    protected virtual void OnAdmitted()
    {
    }

    /// <summary>Takes a reply in a step of the protocol.</summary>
    protected abstract void Hear(int agent, RoundCall call, RoundReply reply);

    /// <summary>Goes on once a step of the protocol has all its replies. It may call agents again.</summary>
    protected abstract void OnAnswered(RandomStream random);

    /// <summary>Prepares to end a step without the replies of some agents; false if it needs them.</summary>
    protected virtual bool TrySkip(int[] agents) => false;

    /// <summary>Called instead of <see cref="OnAnswered"/> if an agent has stayed silent.</summary>
    protected abstract void OnUnanswered();

    protected void BeginOpening(IEnumerable<int> agents, Func<int, RoundCall> call)
    {
        IsClosed = false;
        IsAdopted = false;
        BetweenAgents = default;
        NextRound();
        CallEach(Stage.Opening, agents, call);
    }

    /// <summary>Begins a step of the protocol, whose calls follow.</summary>
    protected void BeginStep()
    {
        NextStep();
        _stage = Stage.Bidding;
    }

    /// <summary>Goes on until the protocol waits for replies, or has nothing more to ask.</summary>
    protected void Advance(RandomStream random)
    {
        while (_stage == Stage.Bidding && Awaited.Count == 0)
        {
            _stage = Stage.Idle;
            OnAnswered(random);
        }
    }

    /// <summary>Sends each of the <see cref="Changed"/> agents a call that it answers with <see cref="PlanAdopted"/>,
    /// and then tells them whether all have agreed.</summary>
    protected void BeginCommit(Func<int, RoundCall> call)
    {
        IsClosed = true;
        _isRefused = false;
        CallEach(Stage.Adopting, Changed, call);
    }

    /// <summary>An agent that does not answer the opening takes no part. A later silence ends the step, and one in the
    /// commit undoes all new plans.</summary>
    protected sealed override void ContinueWithoutSilent()
    {
        if (Awaited.Count == 0)
        {
            return;
        }

        Awaited.Clear();
        if (_stage == Stage.Bidding)
        {
            _stage = Stage.Idle;
            OnUnanswered();
            return;
        }

        _isRefused |= _stage == Stage.Adopting;
        EndStageIfAnswered();
    }

    private void CallEach(Stage stage, IEnumerable<int> agents, Func<int, RoundCall> call)
    {
        NextStep();
        _stage = stage;
        foreach (int agent in agents)
        {
            Call(agent, call(agent));
        }

        EndStageIfAnswered();
    }

    private void EndStageIfAnswered()
    {
        if (Awaited.Count > 0)
        {
            return;
        }

        Stage ended = _stage;
        _stage = Stage.Idle;
        if (ended == Stage.Opening)
        {
            OnAdmitted();
        }
        else if (ended == Stage.Adopting)
        {
            IsAdopted = !_isRefused;
            CallEach(Stage.Settling, Changed, _ => new SettleRound(Current, IsAdopted));
        }
    }
}
