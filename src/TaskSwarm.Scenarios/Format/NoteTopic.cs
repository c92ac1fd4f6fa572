using System.ComponentModel;

namespace TaskSwarm.Scenarios.Format;

/// <summary>What a note on a scenario says, for the commands that show only some notes.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum NoteTopic
{
    /// <summary>An input was read whole, as the user expects.</summary>
    Confirmation,

    /// <summary>A stored run keeps only the path of a file.</summary>
    UnstoredFile,
}
