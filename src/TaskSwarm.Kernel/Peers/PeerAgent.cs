namespace TaskSwarm.Kernel.Peers;

/// <summary>How peers find holders for vacant tasks.</summary>
internal interface IPeerProtocol : IStrategyPart
{
    /// <summary>Takes the steps that are due.</summary>
    /// <returns>When the next one is, if nothing happens until then.</returns>
    SimTime GoOn(AgentContext context);

    /// <returns>False for a message of the worker's.</returns>
    bool OnMessage(AgentContext context, AgentId sender, IMessage message);

    /// <summary>Tries again what has led to nothing.</summary>
    void OnHeartbeat(AgentContext context);
}

/// <summary>A worker that shares out tasks with its peers, without a centre. It keeps a journal of what it knows.
/// </summary>
internal sealed class PeerAgent(PeerWork work) : Agent, IStopsAtCrash
{
    private readonly IPeerProtocol _protocol =
        work.Board.Plan.Settings.Consensus is null ? new PeerCalls(work) : new PeerConsensus(work);

    private (bool IsUnderWay, bool IsBroken) _reported;
    private SimTime _wakeAt = SimTime.Never;

    public override bool KeepsJournal => true;

    public override bool IsOutdated => Worker.IsOutdated;

    public Agent Worker => work.Worker;

    private SwarmPlan Plan => work.Board.Plan;

    /// <inheritdoc cref="PeerBoard.Revise"/>
    public void Revise(bool isRevised) => work.Board.Revise(isRevised);

    public override void OnScenarioChanged(AgentContext context)
    {
        Worker.OnScenarioChanged(context);
        work.Listen(context);
        Settle(context);
    }

    public override void OnStart(AgentContext context)
    {
        work.Worker.OnStart(context);
        Begin(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        work.Worker.OnRestart(context, restored);
        work.Deeds.Add(new Deed.Restarted());
        Begin(context);
    }

    public void OnCrash(AgentContext context, bool isLost)
    {
        if (work.Worker is IStopsAtCrash moving)
        {
            moving.OnCrash(context, isLost);
            work.Listen(context);
            work.Locate(context);
            SendDeeds(context);
        }
    }

    public override void OnSpeedChanged(AgentContext context)
    {
        work.Worker.OnSpeedChanged(context);
        work.Listen(context);
        Settle(context);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is TaskNews news)
        {
            Hear(context.Now, news);
        }
        else if (message is Whereabouts load)
        {
            work.Board.Track(context.Now, load);
        }
        else if (work.IsBroken)
        {
            return;
        }
        else if (message is Gossip gossip)
        {
            work.Contacts.Hear(context, sender, gossip);
        }
        else if (!_protocol.OnMessage(context, sender, message))
        {
            work.Worker.OnMessage(context, sender, message);
            work.Listen(context);
        }

        Settle(context);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case BeatTag:
                context.Schedule(Plan.Options.Heartbeat, tag);
                Beat(context);
                break;
            case WakeTag:
                _wakeAt = _wakeAt <= context.Now ? SimTime.Never : _wakeAt;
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
        foreach (Completion completion in news.Closed)
        {
            work.Board.Close(now, completion);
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
        work.Contacts.Beat(context);
        work.RefuseWhatIsImpossible(context);
        _protocol.OnHeartbeat(context);
    }

    private void Settle(AgentContext context)
    {
        if (!work.IsBroken)
        {
            work.SettleDisputes(context);
            work.GoOn(context);
            SimTime next = _protocol.GoOn(context);
            if (next < _wakeAt)
            {
                _wakeAt = next;
                context.Schedule(next - context.Now, new WakeTag());
            }

            work.Contacts.SendChanges(context);
        }

        if (_reported != (work.IsUnderWay, work.IsBroken))
        {
            _reported = (work.IsUnderWay, work.IsBroken);
            work.Deeds.Insert(0, new Deed.Changed(work.IsUnderWay, work.IsBroken));
        }

        SendDeeds(context);
    }

    private void SendDeeds(AgentContext context)
    {
        foreach (Deed deed in work.Deeds)
        {
            context.Send(Plan.Settings.World, deed);
        }

        work.Deeds.Clear();
    }

    private sealed record BeatTag : IMessage;

    private sealed record WakeTag : IMessage;
}
