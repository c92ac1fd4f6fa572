using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;

namespace TaskSwarm.Processes;

/// <summary>A fixed number of places, such as pickers or chargers, each of which one process can hold at a time.
/// </summary>
/// <param name="Agent">Its <see cref="Stock"/>, whose level is the number of free places.</param>
/// <param name="Name">Its name.</param>
public sealed record Resource(AgentId Agent, string Name);

/// <summary>Items that processes put in and take out, first in, first out.</summary>
/// <param name="Agent">Its <see cref="Stock"/>, whose level is the number of items.</param>
public sealed record Store(AgentId Agent);

/// <summary>An amount of something that processes add to and take from, such as fuel.</summary>
/// <param name="Agent">Its <see cref="Stock"/>.</param>
/// <param name="Capacity">The most that it holds.</param>
public sealed record Container(AgentId Agent, double Capacity);

/// <summary>The agent behind a resource, store or container. Requests to take are served first come, first served, and
/// so are requests to put. It is part of the environment: a request and its answer each take the smallest latency, and
/// are never lost.</summary>
public sealed class Stock : Agent
{
    /// <summary>Relative tolerance for rounding errors: ten times 0.1 must fill a container of 1.</summary>
    private const double Rounding = 1e-12;

    private readonly double _capacity;
    private readonly bool _isResource;
    private readonly Queue<(AgentId From, StockRequest Request)> _takers = [];
    private readonly Queue<(AgentId From, StockRequest Request)> _givers = [];
    private readonly Queue<IMessage> _items = [];

    /// <summary>Each process's last ticket, with the answer once it is served. A process repeats its request after a
    /// crash, and then gets the same answer.</summary>
    private readonly Dictionary<AgentId, (long Ticket, StockAnswer? Answer)> _last = [];

    /// <summary>How many places of a resource each process was granted and has not released.</summary>
    private readonly Dictionary<AgentId, int> _held = [];

    internal Stock(double capacity, double level, bool isResource)
    {
        _capacity = capacity;
        _isResource = isResource;
        Level = level;
    }

    /// <summary>The number of free places of a resource, the number of items in a store, or the amount in a container.
    /// </summary>
    public double Level { get; private set; }

    /// <summary>How many processes wait to take or to put.</summary>
    public int Waiting => _takers.Count + _givers.Count;

    /// <inheritdoc/>
    public override bool KeepsJournal => true;

    /// <inheritdoc/>
    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        ArgumentNullException.ThrowIfNull(context);
        if (message is StockWithdrawal)
        {
            Withdraw(context, sender);
        }

        if (message is not StockRequest request)
        {
            return;
        }

        if (request.Ticket == StockRequest.Unanswered || _last.GetValueOrDefault(sender).Ticket != request.Ticket)
        {
            (request.Change < 0 ? _takers : _givers).Enqueue((sender, request));
            if (request.Ticket != StockRequest.Unanswered)
            {
                _last[sender] = (request.Ticket, null);
            }

            Serve(context);
        }
        else if (_last[sender].Answer is StockAnswer again)
        {
            context.Send(sender, again);
        }
    }

    private void Withdraw(AgentContext context, AgentId lost)
    {
        _held.Remove(lost, out int places);
        Level += places;
        foreach (Queue<(AgentId From, StockRequest Request)> queue in new[] { _takers, _givers })
        {
            for (int left = queue.Count; left > 0; left--)
            {
                (AgentId From, StockRequest Request) waiting = queue.Dequeue();
                if (waiting.From != lost)
                {
                    queue.Enqueue(waiting);
                }
            }
        }

        Serve(context);
    }

    private void Serve(AgentContext context)
    {
        while (TryServe(context, _givers) || TryServe(context, _takers))
        {
        }
    }

    private bool TryServe(AgentContext context, Queue<(AgentId From, StockRequest Request)> queue)
    {
        if (!queue.TryPeek(out (AgentId From, StockRequest Request) first))
        {
            return false;
        }

        double level = Level + first.Request.Change;
        double slack = Rounding * Math.Max(Level, Math.Abs(first.Request.Change));
        if (level < -slack || level > _capacity + slack)
        {
            return false;
        }

        queue.Dequeue();
        Level = Math.Clamp(level, 0, _capacity);
        if (_isResource)
        {
            _held[first.From] = _held.GetValueOrDefault(first.From) - (int)first.Request.Change;
        }

        if (first.Request.Item is IMessage put)
        {
            _items.Enqueue(put);
        }

        IMessage? taken = first.Request.Change < 0 && _items.Count > 0 ? _items.Dequeue() : null;
        if (first.Request.Ticket != StockRequest.Unanswered)
        {
            var answer = new StockAnswer(first.Request.Ticket, taken);
            _last[first.From] = (answer.Ticket, answer);
            context.Send(first.From, answer);
        }

        return true;
    }
}

/// <summary>Asks a stock to change its level.</summary>
/// <param name="Ticket">Numbers the sender's requests, from 1.</param>
/// <param name="Change">Positive to put, negative to take.</param>
/// <param name="Item">What is put into a store.</param>
internal sealed record StockRequest(long Ticket, double Change, IMessage? Item = null) : IPhysicalMessage
{
    /// <summary>The ticket of a request that needs no answer.</summary>
    public const long Unanswered = 0;
}

/// <summary>The request with this ticket is served; the item is what was taken from a store.</summary>
internal sealed record StockAnswer(long Ticket, IMessage? Item) : IPhysicalMessage;

/// <summary>Withdraws the sender's request and frees its places, because it has stopped for good.</summary>
internal sealed record StockWithdrawal : IUnrecordedMessage, IPhysicalMessage;

/// <summary>Adds resources, stores and containers to a swarm.</summary>
public static class Stocks
{
    /// <summary>Adds a resource, all of whose places are free.</summary>
    /// <param name="swarm">The swarm.</param>
    /// <param name="name">The name of its agent.</param>
    /// <param name="places">How many processes can hold it at once, at least 1.</param>
    /// <exception cref="ArgumentException">The name is taken, or <paramref name="places"/> is below 1.</exception>
    public static Resource AddResource(this Swarm swarm, string name, int places = 1)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(places, 1);
        return new Resource(Add(swarm, name, places, places, isResource: true), name);
    }

    /// <summary>Adds an empty store.</summary>
    /// <param name="swarm">The swarm.</param>
    /// <param name="name">The name of its agent.</param>
    /// <param name="capacity">How many items it holds, at least 1.</param>
    /// <exception cref="ArgumentException">The name is taken, or <paramref name="capacity"/> is below 1.</exception>
    public static Store AddStore(this Swarm swarm, string name, int capacity = int.MaxValue)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(capacity, 1);
        return new Store(Add(swarm, name, capacity, 0));
    }

    /// <summary>Adds a container.</summary>
    /// <param name="swarm">The swarm.</param>
    /// <param name="name">The name of its agent.</param>
    /// <param name="capacity">The most that it holds, above 0, in a unit of the program's choice.</param>
    /// <param name="level">What it holds at the start, up to the capacity.</param>
    /// <exception cref="ArgumentException">The name is taken, or an amount is out of range.</exception>
    public static Container AddContainer(this Swarm swarm, string name, double capacity, double level = 0) =>
        capacity > 0 && level >= 0 && level <= capacity
            ? new Container(Add(swarm, name, capacity, level), capacity)
            : throw new ArgumentOutOfRangeException(
                nameof(level), level, $"{name} needs a capacity above 0, and a level from 0 to it.");

    private static AgentId Add(Swarm swarm, string name, double capacity, double level, bool isResource = false)
    {
        ArgumentNullException.ThrowIfNull(swarm);
        return swarm.AddEnvironment(name, () => new Stock(capacity, level, isResource));
    }
}
