namespace TaskSwarm.Kernel.Codec;

/// <summary>Marks a value that is displayed by its own text, not field by field, when a stored run is shown.</summary>
internal interface IShownAsText;
