using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Processes;

/// <content>The steps that a process can yield, and their results.</content>
public abstract partial class ProcessAgent
{
    /// <summary>The message or item from the last <see cref="Receive"/> or <see cref="Take(Store)"/>; null if the wait
    /// timed out.</summary>
    protected IMessage? Message { get; private set; }

    /// <summary>Who sent the message of the last <see cref="Receive"/>.</summary>
    protected AgentId Sender { get; private set; } = AgentId.None;

    /// <summary>The bid that won the last <see cref="Tender"/>; null if the task was given up.</summary>
    protected Bid? Winner { get; private set; }

    /// <summary>The final state of the task of the last <see cref="Completion"/>.</summary>
    protected TaskState Outcome { get; private set; }

    /// <summary>Waits for some time.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The time is negative.</exception>
    protected Step Wait(SimDuration time)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(time, SimDuration.Zero);
        return Track(new Step.Pause(Now + time));
    }

    /// <summary>Waits for the next message, which is then <see cref="Message"/>. Messages that came during other steps
    /// are kept in order.</summary>
    /// <param name="within">The longest wait; null for no limit.</param>
    protected Step Receive(SimDuration? within = null) => Track(new Step.Mail((Now + within) ?? SimTime.Never));

    /// <summary>Waits for a free place of a resource, and holds that place until <see cref="Release"/>.</summary>
    protected Step Request(Resource resource)
    {
        ArgumentNullException.ThrowIfNull(resource);
        return Change(resource.Agent, -1, isPlace: true);
    }

    /// <summary>Releases a place of a resource. This is not a step, and takes no time.</summary>
    /// <exception cref="InvalidOperationException">The process holds no place of the resource.</exception>
    protected void Release(Resource resource)
    {
        ArgumentNullException.ThrowIfNull(resource);
        GiveBack(_places.Contains(resource.Agent)
            ? resource.Agent
            : throw new InvalidOperationException(
                $"{Context.Name} releases {resource.Name}, but holds no place of it."));
    }

    /// <summary>Waits for a place of a resource, holds it for some time, and releases it.</summary>
    protected Step Use(Resource resource, SimDuration time) => Do(Using(resource, time));

    /// <summary>Waits until a store has room, and puts an item in.</summary>
    /// <param name="store">The store.</param>
    /// <param name="item">An immutable record, as every message.</param>
    protected Step Put(Store store, IMessage item)
    {
        ArgumentNullException.ThrowIfNull(store);
        ArgumentNullException.ThrowIfNull(item);
        return Change(store.Agent, 1, item);
    }

    /// <summary>Waits until a store has an item, and takes the oldest, which is then <see cref="Message"/>.</summary>
    protected Step Take(Store store)
    {
        ArgumentNullException.ThrowIfNull(store);
        return Change(store.Agent, -1);
    }

    /// <summary>Waits until a container has room for an amount, and puts it in.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The amount is negative, or above the capacity.</exception>
    protected Step Put(Container container, double amount) => Change(AgentOf(container, amount), amount);

    /// <summary>Waits until a container holds an amount, and takes it.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The amount is negative, or above the capacity.</exception>
    protected Step Take(Container container, double amount) => Change(AgentOf(container, amount), -amount);

    /// <summary>Calls for proposals by the contract net, and waits until the task is awarded to the lowest bid,
    /// which is then <see cref="Winner"/>, or given up.</summary>
    /// <param name="task">The task; its number must be unique in the run.</param>
    /// <param name="bidders">Agents derived from <see cref="Participant"/>.</param>
    protected Step Tender(TaskSpec task, IReadOnlyList<AgentId> bidders) => Track(new Step.Award(task, bidders));

    /// <summary>Waits until a task of <see cref="Tender"/> is done or given up; <see cref="Outcome"/> says which. The
    /// task is announced again if its holder fails.</summary>
    /// <exception cref="ArgumentException">The process has not called <see cref="Tender"/> for the task.</exception>
    protected Step Completion(TaskSpec task)
    {
        ArgumentNullException.ThrowIfNull(task);
        return _bidders.ContainsKey(task.Id) || _closed.ContainsKey(task.Id)
            ? Track(new Step.Closure(task.Id))
            : throw new ArgumentException(
                $"{Context.Name} waits for {task.Name}: yield its Tender first.", nameof(task));
    }

    /// <summary>Runs the steps of another iterator method, like a subroutine call.</summary>
    /// <param name="story">The steps of an iterator method of this agent.</param>
    protected Step Do(IEnumerable<Step> story) => Track(new Step.Chapter(story));

    private static AgentId AgentOf(Container container, double amount)
    {
        ArgumentNullException.ThrowIfNull(container);
        return amount >= 0 && amount <= container.Capacity
            ? container.Agent
            : throw new ArgumentOutOfRangeException(
                nameof(amount), amount, "The process would wait for ever: take an amount from 0 to the capacity.");
    }

    private Step Change(AgentId stock, double change, IMessage? item = null, bool isPlace = false) =>
        Track(new Step.Service(stock, new StockRequest(StockRequest.Unanswered, change, item), isPlace));

    private IEnumerable<Step> Using(Resource resource, SimDuration time)
    {
        yield return Request(resource);
        yield return Wait(time);
        Release(resource);
    }
}
