using System.ComponentModel;

namespace TaskSwarm.Kernel.Codec;

/// <summary>
/// Marks an event, a message or a part of one that occurs only in scenarios which earlier versions could not load.
/// Adding such a type therefore does not keep the runs of those versions from resuming under their own id.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Struct)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class OfNewScenariosAttribute : Attribute;
