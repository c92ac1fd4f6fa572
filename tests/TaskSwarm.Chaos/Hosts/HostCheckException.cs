namespace TaskSwarm.Chaos.Hosts;

/// <summary>The cluster has failed a check. The message says how.</summary>
internal sealed class HostCheckException(string message) : Exception(message);
