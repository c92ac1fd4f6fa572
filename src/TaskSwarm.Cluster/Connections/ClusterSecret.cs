using System.Security.Cryptography;
using System.Text;
using TaskSwarm.Store;

namespace TaskSwarm.Cluster.Connections;

/// <summary>The secret that the nodes and commands of a cluster share, like Erlang's cookie. Both ends of a connection
/// prove in the <see cref="Handshake"/> that they know it.</summary>
internal sealed class ClusterSecret
{
    /// <summary>The environment variable that takes the place of the user's file.</summary>
    public const string Variable = "TASKSWARM_CLUSTER_SECRET";

    private const string FileName = "cluster-secret";

    /// <summary>Hexadecimal digits of a new secret: 256 bits.</summary>
    private const int NewLength = 64;

    /// <summary>Whoever has seen one handshake can try secrets at leisure, so short ones are refused.</summary>
    private const int MinLength = 16;

    private const UnixFileMode OfOwner = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private const UnixFileMode OfOthers =
        UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.OtherRead | UnixFileMode.OtherWrite;

    private ClusterSecret(string text, string mismatch)
    {
        Text = text;
        Mismatch = mismatch;
    }

    /// <summary>Stands in for the secret where TLS has already authenticated the peer.</summary>
    public static ClusterSecret None { get; } =
        new("", "it uses a cluster secret, and this process relies on mutual TLS; give both the same ssl settings");

    public string Text { get; }

    /// <summary>What to say of a peer that has another secret: a clause with the remedy.</summary>
    public string Mismatch { get; }

    /// <summary>A random secret, for the nodes that a command starts for itself.</summary>
    public static ClusterSecret New() =>
        new(NewText(), "it is not one of the local nodes of this command, and so lacks their secret");

    /// <summary>The secret in <see cref="Variable"/>, or else the one in the user's folder.</summary>
    /// <exception cref="ClusterSetupException">There is none that can be used.</exception>
    public static ClusterSecret OfUser()
    {
        if (Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } given)
        {
            return Parse(given, Variable);
        }

        return InFolder(StoreAddress.UserFolder ?? throw new ClusterSetupException(
            $"there is no home folder for the cluster's secret; set {Variable} to the same text for all nodes and "
            + "commands"));
    }

    /// <summary>The secret in a folder's file, which is made if it is missing.</summary>
    /// <exception cref="ClusterSetupException">The file cannot be used.</exception>
    public static ClusterSecret InFolder(string folder)
    {
        string file = Path.Combine(folder, FileName);
        try
        {
            if (!File.Exists(file))
            {
                Directory.CreateDirectory(folder);
                Create(file);
            }

            if (!OperatingSystem.IsWindows() && (File.GetUnixFileMode(file) & OfOthers) != 0)
            {
                throw new ClusterSetupException($"{file}: is open to other users; close it with 'chmod 600'");
            }

            return Parse(File.ReadAllText(file), file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ClusterSetupException(
                $"{file}: cannot hold the cluster's secret ({e.Message.TrimEnd('.')}); set {Variable} to the same "
                + "text for all nodes and commands",
                e);
        }
    }

    /// <summary>The HMAC-SHA256 of a message under this secret.</summary>
    public byte[] Sign(ReadOnlySpan<byte> message) => HMACSHA256.HashData(Encoding.UTF8.GetBytes(Text), message);

    private static string NewText() => RandomNumberGenerator.GetHexString(NewLength, lowercase: true);

    private static ClusterSecret Parse(string text, string source)
    {
        string secret = text.Trim();
        if (secret.Length < MinLength)
        {
            throw new ClusterSetupException(
                $"{source}: is too short for a cluster's secret; expected at least {MinLength} characters, such as "
                + "those of 'openssl rand -hex 32'");
        }

        return new(
            secret,
            $"it has another cluster secret than the one in {source}; give all nodes and commands the same file "
            + $"{FileName}, or the same {Variable}");
    }

    /// <summary>Of several processes that start at once, one makes the file, and none sees a part of it. That takes a
    /// hard link: on Unix, <see cref="File.Move(string, string)"/> can replace a file that has just appeared.</summary>
    private static void Create(string file)
    {
        string draft = $"{file}.{Path.GetRandomFileName()}";
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OfOwner;
        }

        try
        {
            using (var stream = new FileStream(draft, options))
            {
                stream.Write(Encoding.UTF8.GetBytes(NewText() + "\n"));
                stream.Flush(flushToDisk: true);
            }

            File.CreateHardLink(file, draft);
        }
        catch (IOException) when (File.Exists(file))
        {
            // Another process was faster, and its secret counts.
        }
        finally
        {
            File.Delete(draft);
        }
    }
}
