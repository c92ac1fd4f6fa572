using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>Gives reports the events of a stored run as they count. The store has what each leader has said (see
/// <see cref="TaskLedger.Reconcile"/>), and may have a dropped task as completed.</summary>
internal sealed class TaskHistory(Simulation simulation)
{
    public TaskLedger Ledger { get; } = RunResults.LedgerOf(simulation);

    public KindAccount Kind { get; } = simulation.CreateAccount();

    /// <summary>Reads the next event, and returns it as it counts; null if it does not count.</summary>
    public EventRecord? Read(in EventRecord stored)
    {
        if (Ledger.Reconcile(stored) is not EventRecord reconciled)
        {
            return null;
        }

        EventRecord record = Kind.Read(reconciled);
        Ledger.OnEvent(record);
        return record;
    }

    /// <summary>Reads the next events, and returns those that count.</summary>
    public IEnumerable<EventRecord> Of(IEnumerable<EventRecord> events)
    {
        foreach (EventRecord stored in events)
        {
            if (Read(stored) is EventRecord record)
            {
                yield return record;
            }
        }
    }
}
