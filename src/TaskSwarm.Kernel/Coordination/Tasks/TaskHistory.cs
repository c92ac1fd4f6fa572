using TaskSwarm.Kernel.Events;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>Gives reports the events of a stored run as its readers got them; see <see cref="TaskLedger.Reconcile"/>.
/// The store has what each leader has said, whether or not it counts.</summary>
internal sealed class TaskHistory
{
    private readonly TaskLedger _ledger = new();

    /// <summary>Those of the next events that count.</summary>
    public IEnumerable<EventRecord> Of(IEnumerable<EventRecord> events)
    {
        foreach (EventRecord said in events)
        {
            if (_ledger.Reconcile(said) is EventRecord record)
            {
                _ledger.OnEvent(record);
                yield return record;
            }
        }
    }
}
