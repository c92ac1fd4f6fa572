namespace TaskSwarm.Chaos.Networks;

/// <summary>The network address of a process.</summary>
/// <param name="Number">Its number in its network, from 1.</param>
/// <param name="Host">Its address or name.</param>
/// <param name="Port">A free TCP port.</param>
/// <param name="Namespace">Its network namespace; null for the machine's own.</param>
internal sealed record Place(int Number, string Host, int Port, string? Namespace)
{
    /// <summary>Address in the format of seed nodes.</summary>
    public string Address => FormattableString.Invariant($"{Host}:{Port}");

    /// <summary>The words before a command that make it run here. Each tool among them replaces itself by the next,
    /// so the command's process id is known.</summary>
    public IReadOnlyList<string> Prefix { get; init; } =
        Namespace is null ? [] : ["nsenter", $"--net=/run/netns/{Namespace}"];
}
