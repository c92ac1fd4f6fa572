using System.Collections.Concurrent;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Answers;

/// <summary>The servers to which this user lets the keys in environment variables go. Scenarios and stores can come
/// from anybody, so the list is a file in the user's folder, with one <see cref="KeyUse"/> on each line. Thread-safe.
/// </summary>
internal sealed class AllowedKeys
{
    /// <summary>What was allowed through this object. It holds even if the file cannot be written.</summary>
    private readonly ConcurrentBag<KeyUse> _added = [];

    /// <summary>The path of the list; null if the user has no folder.</summary>
    public string? FilePath { get; } =
        StoreAddress.UserFolder is string folder ? Path.Combine(folder, "allowed-keys.txt") : null;

    public bool Contains(KeyUse use) => _added.Contains(use) || ReadLines().Select(KeyUse.Parse).Contains(use);

    /// <summary>Allows a use of a key, now and for later commands.</summary>
    /// <returns>Why later commands will not know of it; null if they will.</returns>
    public string? Add(KeyUse use)
    {
        _added.Add(use);
        if (FilePath is null)
        {
            return "there is no home folder, and XDG_DATA_HOME is not set";
        }

        try
        {
            // An editor may have left the last line without its end.
            bool isOpen = File.Exists(FilePath) && File.ReadAllText(FilePath) is [.., not '\n'];
            Directory.CreateDirectory(Path.GetDirectoryName(FilePath)!);
            File.AppendAllLines(FilePath, isOpen ? ["", use.Line] : [use.Line]);
            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return e.Message.TrimEnd('.');
        }
    }

    private string[] ReadLines()
    {
        try
        {
            return FilePath is null ? [] : File.ReadAllLines(FilePath);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}

/// <summary>An environment variable with a key, and a server that is to get the key.</summary>
/// <param name="Variable">The variable's name.</param>
/// <param name="Server">The server's address with its path, since a gateway gives each customer a path on one host.
/// </param>
internal sealed record KeyUse(string Variable, string Server)
{
    public string Line => $"{Variable} {Server}";

    /// <returns>Null if the model is sent no key from a variable.</returns>
    public static KeyUse? Of(ChatEndpoint endpoint) =>
        endpoint is { KeyFrom: string variable, Url: Uri url } ? new(variable, ServerOf(url)) : null;

    /// <returns>Null if the text is no <see cref="Line"/>.</returns>
    public static KeyUse? Parse(string line) =>
        line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries) is [string variable, string server]
        && Uri.TryCreate(server, UriKind.Absolute, out Uri? url) && url.Scheme is "http" or "https"
            ? new(variable, ServerOf(url))
            : null;

    /// <summary>The address in ASCII, in which no host can pass for another by letters that look alike.</summary>
    private static string ServerOf(Uri url)
    {
        string host = url.HostNameType == UriHostNameType.IPv6 ? url.Host : url.IdnHost;
        string port = url.IsDefaultPort ? "" : FormattableString.Invariant($":{url.Port}");
        return $"{url.Scheme}://{host}{port}{url.AbsolutePath.TrimEnd('/')}";
    }
}
