namespace TaskSwarm.Kernel.Tasks;

/// <summary>The facts of a kind whose agents may travel to their tasks, which its events do not say.</summary>
internal interface IUntoldTravel
{
    /// <summary>Whether they do in this scenario, so that <see cref="TimeUse.Planned"/> includes their ways.</summary>
    bool HasUntoldTravel { get; }
}
