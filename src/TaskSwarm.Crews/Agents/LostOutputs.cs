using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Orders the recomputation of outputs that neither their producer nor the store can send, as MapReduce does. The task
/// stays done, so the order is not an award; it is repeated for as long as a consumer asks for the output.
/// </summary>
internal sealed class LostOutputs(CrewState crew, OutputStore store)
{
    /// <summary>For each lost output, the worker that recomputes it and the expected end.</summary>
    private readonly SortedDictionary<int, (int Maker, SimTime Expected)> _orders = [];

    /// <summary>Whether the producer of a task that is done seems to be gone.</summary>
    public bool IsProducerSilent(int task, SimTime now) =>
        !crew.IsUp(crew[task].Team[0]) || store.IsOutOfReach(crew[task].Team[0], now);

    public bool IsOrdered(int task) => _orders.ContainsKey(task);

    /// <summary>
    /// Orders the recomputation of an output that a worker lacks. That worker is preferred, which saves a transfer.
    /// </summary>
    /// <returns>The new source of the output; null if no capable agent is up.</returns>
    public SourceIs? Order(AgentContext context, int worker, int task)
    {
        if (!HasMaker(task, context.Now))
        {
            int[] able =
            [
                .. crew.Tasks.Abilities.AbleFor(crew.Tasks.WholeOf(task))
                    .Where(agent => crew.IsUp(agent) && agent != crew[task].Team[0]),
            ];
            if (able.Length == 0)
            {
                _orders.Remove(task);
                return null;
            }

            int chosen = able.Contains(worker) ? worker : able.MaxBy(store.LastHeardAt);
            _orders[task] = (chosen, context.Now + new SimDuration(crew.ExpectedMicros(chosen, task)));
        }

        (int maker, SimTime expected) = _orders[task];
        context.Send(AgentOf(maker), new Remake(task, crew.TermsOf(task) with { Team = [maker] }));
        return new SourceIs(task, maker, expected);
    }

    /// <summary>Cancels recomputations of outputs that a producer, now back in contact, can send sooner.</summary>
    /// <returns>The tasks whose recomputation was cancelled.</returns>
    public int[] CancelFor(AgentContext context, int producer)
    {
        if (_orders.Count == 0)
        {
            return [];
        }

        int[] needless = [.. _orders.Keys.Where(t => crew[t].Team[0] == producer && IsSentSooner(t, context.Now))];
        foreach (int task in needless)
        {
            context.Send(AgentOf(_orders[task].Maker), new RemakeCancelled(task));
            _orders.Remove(task);
        }

        return needless;
    }

    private bool IsSentSooner(int task, SimTime now)
    {
        (int maker, SimTime expected) = _orders[task];
        long micros = crew.Plan.Whole.TransferMicros(crew[task].Team[0], maker, store.BytesOf(task));
        return !IsProducerSilent(task, now) && now + new SimDuration(micros) < expected;
    }

    /// <summary>
    /// Whether a live worker is recomputing an output. A worker without awards may be silent although it is working, so
    /// it is trusted until the expected end.
    /// </summary>
    private bool HasMaker(int task, SimTime now) =>
        _orders.TryGetValue(task, out (int Maker, SimTime Expected) order) && crew.IsUp(order.Maker)
        && (now <= order.Expected || !store.IsOutOfReach(order.Maker, now));
}
