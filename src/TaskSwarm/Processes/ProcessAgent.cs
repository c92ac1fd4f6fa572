using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Processes;

/// <summary>An agent that is written as one sequential process, as in SimPy: <see cref="Life"/> yields the steps to
/// wait for, and continues when each has happened. After a crash it continues where it was.</summary>
/// <remarks>Snapshots save the iterator's position and its local variables. A variable that cannot be saved is reported
/// by name at the first snapshot.</remarks>
public abstract partial class ProcessAgent : Agent, IInitiatorHost, IRestorable
{
    /// <summary>More steps than this without any wait count as an endless loop.</summary>
    private const int MaxStepsAtOnce = 1_000_000;

    private readonly ContractNetInitiator _contracts;
    private readonly Queue<(AgentId Sender, IMessage Message)> _inbox = [];
    private readonly List<AgentId> _places = [];

    /// <summary>Every <see cref="Stock"/> that the process has asked.</summary>
    private readonly List<AgentId> _stocks = [];
    private readonly Dictionary<TaskId, IReadOnlyList<AgentId>> _bidders = [];
    private readonly Dictionary<TaskId, TaskState> _closed = [];
    private Step? _awaited;

    /// <summary>Numbers the requests to a <see cref="Stock"/>, so that a repeated request is served only once.
    /// </summary>
    private long _ticket;
    private TimerId? _alarm;
    private ReadOnlyMemory<byte> _saved;

    /// <summary>The call stack of iterators: <see cref="Life"/> first, then those entered by <see cref="Do"/>.
    /// </summary>
    [Transient]
    private List<IEnumerator<Step>> _stories = [];
    [Transient]
    private AgentContext? _context;
    [Transient]
    private bool _hasUnyielded;

    /// <summary>Creates a process that has not started.</summary>
    /// <param name="options">Timeouts and limits of <see cref="Tender"/>; null for the defaults.</param>
    protected ProcessAgent(ContractNetOptions? options = null) =>
        _contracts = new ContractNetInitiator(options ?? new ContractNetOptions(), new LowestCost(), this);

    /// <inheritdoc/>
    public sealed override bool KeepsJournal => true;

    /// <summary>The context of the present reaction. Do not keep it in a variable across a step.</summary>
    /// <exception cref="InvalidOperationException">The process is not running.</exception>
    protected AgentContext Context =>
        _context ?? throw new InvalidOperationException($"{GetType().Name} has a context only within its Life.");

    /// <summary>The simulated time.</summary>
    protected SimTime Now => Context.Now;

    /// <summary>The agent's random stream.</summary>
    protected RandomStream Random => Context.Random;

    /// <summary>The agent's behaviour, as the sequence of steps that it waits for. When the sequence ends, or the
    /// agent stops for good, the resources that it holds are released.</summary>
    protected abstract IEnumerable<Step> Life();

    /// <inheritdoc/>
    public sealed override void OnStart(AgentContext context) =>
        React(context, () => _stories = [Life().GetEnumerator()]);

    /// <inheritdoc/>
    public sealed override void OnRestart(AgentContext context, bool restored)
    {
        if (!restored)
        {
            OnStart(context);
            return;
        }

        // The crash has cancelled the timers and lost any answers, so set up the awaited step again.
        _contracts.OnRestart(context);
        React(context, () => Expect(_awaited));
    }

    /// <inheritdoc/>
    public sealed override void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
        React(context, () =>
    {
        if (message is StockAnswer answer)
        {
            Served(answer);
        }
        else if (!_contracts.OnMessage(context, sender, message))
        {
            _inbox.Enqueue((sender, message));
        }
    });

    /// <inheritdoc/>
    public sealed override void OnTimer(AgentContext context, IMessage tag) => React(context, () =>
    {
        if (tag is not Alarm && !_contracts.OnTimer(context, tag))
        {
            _inbox.Enqueue((context.Self, tag));
        }
    });

    /// <summary>The stocks know what the process holds and waits for. Its own record of that is wrong if an exception
    /// has dropped the messages of its last reaction.</summary>
    internal sealed override void OnLeave(AgentContext context)
    {
        foreach (AgentId stock in _stocks)
        {
            context.Send(stock, new StockWithdrawal());
        }
    }

    void IRestorable.OnSaving() => _saved = IteratorCodec.Write(this, _stories);

    void IRestorable.OnRestored() => _stories = IteratorCodec.Read(this, _saved);

    IReadOnlyList<AgentId> IInitiatorHost.ParticipantsFor(AgentContext context, TaskSpec task) => _bidders[task.Id];

    void IInitiatorHost.OnAwarded(AgentContext context, TaskSpec task, Bid winner)
    {
        if (_awaited is Step.Award award && award.Task.Id == task.Id)
        {
            Winner = winner;
        }
    }

    void IInitiatorHost.OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        _bidders.Remove(task.Id);
        _closed[task.Id] = final;
    }

    private void React(AgentContext context, Action handle)
    {
        _context = context;
        handle();
        for (int steps = 0; _stories.Count > 0 && HasHappened(); steps++)
        {
            if (steps == MaxStepsAtOnce)
            {
                throw new InvalidOperationException(
                    $"{context.Name} takes {MaxStepsAtOnce} steps in no time: let its loop wait for something.");
            }

            Advance();
        }

        _context = null;
    }

    /// <summary>Runs the innermost iterator up to its next step.</summary>
    private void Advance()
    {
        IEnumerator<Step> story = _stories[^1];
        _awaited = null;
        bool goesOn = story.MoveNext();
        if (!goesOn)
        {
            RequireYielded();
            story.Dispose();
            _stories.RemoveAt(_stories.Count - 1);
            while (_stories.Count == 0 && _places.Count > 0)
            {
                GiveBack(_places[^1]);
            }

            return;
        }

        _hasUnyielded = false;
        Begin(story.Current ?? throw new InvalidOperationException($"{Context.Name} yields null instead of a step."));
    }

    private void Begin(Step step)
    {
        switch (step)
        {
            case Step.Chapter chapter:
                _stories.Add(chapter.Steps.GetEnumerator());
                return;
            case Step.Service service:
                step = service with { Request = service.Request with { Ticket = ++_ticket } };
                if (!_stocks.Contains(service.Stock))
                {
                    _stocks.Add(service.Stock);
                }

                break;
            case Step.Award award:
                _awaited = step;
                Winner = null;
                _bidders[award.Task.Id] = award.Bidders;
                _contracts.Announce(Context, award.Task);
                break;
        }

        _awaited = step;
        Expect(step);
    }

    /// <summary>Sets the timer or sends the request that ends a step.</summary>
    private void Expect(Step? step)
    {
        SimTime until = step switch
        {
            Step.Pause pause => pause.Until,
            Step.Mail mail when _inbox.Count == 0 => mail.Until,
            _ => SimTime.Never,
        };
        _alarm = until > Now && until < SimTime.Never ? Context.Schedule(until - Now, new Alarm()) : null;
        if (step is Step.Service service)
        {
            Context.Send(service.Stock, service.Request);
        }
    }

    private void Served(StockAnswer answer)
    {
        if (_awaited is Step.Service service && service.Request.Ticket == answer.Ticket)
        {
            _awaited = null;
            Message = answer.Item ?? Message;
            if (service.IsPlace)
            {
                _places.Add(service.Stock);
            }
        }
    }

    /// <summary>Whether the awaited step is complete. If so, it also stores the step's result.</summary>
    private bool HasHappened()
    {
        switch (_awaited)
        {
            case Step.Pause pause:
                return Now >= pause.Until;
            case Step.Mail mail when _inbox.Count > 0 || Now >= mail.Until:
                (Sender, Message) = _inbox.Count > 0 ? _inbox.Dequeue() : (AgentId.None, null);
                if (_alarm is TimerId alarm && Now < mail.Until)
                {
                    Context.Cancel(alarm);
                }

                return true;
            case Step.Award award:
                return Winner is not null || _closed.ContainsKey(award.Task.Id);
            case Step.Closure closure when _closed.TryGetValue(closure.Task, out TaskState final):
                Outcome = final;
                return true;
            default:
                return _awaited is null;
        }
    }

    private void GiveBack(AgentId resource)
    {
        _places.Remove(resource);
        Context.Send(resource, new StockRequest(StockRequest.Unanswered, Change: 1));
    }

    /// <summary>Records that a step was created, to detect a forgotten <c>yield return</c>: a step that is not yielded
    /// does nothing.</summary>
    private Step Track(Step step)
    {
        RequireYielded();
        _hasUnyielded = true;
        return step;
    }

    private void RequireYielded()
    {
        if (_hasUnyielded)
        {
            throw new InvalidOperationException(
                $"{Context.Name} makes a step and does not wait for it: write yield return before it.");
        }
    }

    private sealed record Alarm : IMessage;
}
