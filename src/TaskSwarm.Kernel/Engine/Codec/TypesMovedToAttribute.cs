namespace TaskSwarm.Kernel.Codec;

/// <summary>
/// Names an assembly to which agents, messages or events of this one have moved. Stored runs of this assembly's kind
/// still contain them, so their layout describes both assemblies, although neither references the other.
/// </summary>
/// <param name="assembly">The simple name of the other assembly, which the program must contain.</param>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
public sealed class TypesMovedToAttribute(string assembly) : Attribute
{
    /// <summary>The simple name of the other assembly.</summary>
    public string Assembly => assembly;
}
