namespace TaskSwarm.Kernel.Codec;

/// <summary>A value that stored runs show in its own words, not field by field.</summary>
internal interface IShownWhole;

/// <summary>Such a value of which only the text counts for the digest.</summary>
internal interface IHashedAsText : IShownWhole
{
    string Text { get; }
}
