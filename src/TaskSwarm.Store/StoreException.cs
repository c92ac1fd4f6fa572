using System.ComponentModel;

namespace TaskSwarm.Store;

/// <summary>
/// An error that the user can fix: an invalid address, an unknown run, a database of another program. The message names
/// the error, its place, and what was expected.
/// </summary>
/// <param name="message">The error, in plain words.</param>
/// <param name="cause">The database's exception.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public class StoreException(string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>Whether the run being written can be resumed from its committed epochs.</summary>
    public virtual bool LeavesRunResumable => false;
}

/// <summary>There is no store at the address, and the caller did not ask to create one.</summary>
internal sealed class StoreMissingException(string message) : StoreException(message);

/// <summary>
/// The database did not commit an epoch within <see cref="StoreOptions.RetryTimeout"/>; the run can be resumed.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class StoreUnavailableException(string message, Exception? cause = null)
    : StoreException(message, cause)
{
    /// <summary>The last epoch known to be committed; 0 if none.</summary>
    public long LastCommittedEpoch { get; init; }

    /// <summary>Whether the failure may be temporary, unlike a wrong password.</summary>
    internal bool IsTransient { get; init; }

    /// <inheritdoc/>
    public override bool LeavesRunResumable => true;
}

/// <summary>Stored data are damaged: the message names the run, the epoch and the difference.</summary>
internal sealed class StoreCorruptException(string message, Exception? cause = null) : StoreException(message, cause);

/// <summary>No run, or more than one, matches the id.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class RunNotFoundException(string message) : StoreException(message);

/// <summary>Another writer owns the run: a live one, or one that has taken it over.</summary>
internal sealed class RunOwnedException(string message) : StoreException(message);
