namespace TaskSwarm.Scenarios.Format;

/// <summary>Keeps a stored run, which may be a stranger's, from choosing a server. Windows logs in to the server of a
/// path such as <c>\\host\share</c> as soon as a program asks whether that path exists. So paths are judged by their
/// text alone.</summary>
/// <param name="chosen">Paths that the user has chosen, such as the working folder. Their servers are allowed.</param>
/// <param name="isWindows">Whether two slashes also begin the name of a server.</param>
internal sealed class NetworkShares(IEnumerable<string> chosen, bool isWindows)
{
    /// <summary>What stands for the server in the paths of devices, which can lead to any server.</summary>
    private static readonly string[] Devices = ["?", ".", "??"];

    /// <summary>Whether a path may lead to a server that the user has not chosen.</summary>
    public bool IsForeign(string path) => ServerOf(path) is string server
        && (Devices.Contains(server) || !chosen.Select(ServerOf).Contains(server, StringComparer.OrdinalIgnoreCase));

    /// <summary>The path itself, or for a foreign one its last name, which is a file in the working folder.</summary>
    public string Local(string path) => IsForeign(path) ? Path.Join(".", path.Split('/', '\\')[^1]) : path;

    private string? ServerOf(string path) => (isWindows ? path.Replace('/', '\\') : path).Split('\\') switch
    {
        ["", "", string server, ..] => server,
        ["", "??", ..] => "??",
        _ => null,
    };
}
