using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using TaskSwarm.App;
using TaskSwarm.System.Tests;

namespace TaskSwarm.Fuzz.Trials;

/// <summary>Random bytes on every port of a node, which must still report its status and shut down on
/// request.</summary>
internal sealed class PortTrial : ITrial
{
    private const int MaxBytes = 4 << 20;

    private static readonly string[] Tables = ["tcp", "tcp6"];

    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(60);

    public string Name => "ports";

    public int Share => 12;

    public bool IsInterrupted => false;

    public string? Make(Random random, string folder)
    {
        string port = Text(Ports.Free());
        int health = Ports.Free();
        using var node = new ProgramProcess("node", "--port", port, "--health-port", Text(health));
        if (!Opens(node, health))
        {
            node.Signal("TERM");
            return node.End().Because("a node did not open its health port");
        }

        if (Silence(node, port) is { } absent)
        {
            return absent.Because("a node did not come up");
        }

        int[] ports = [.. Listening(node.Id)];

        for (int blows = 4 * ports.Length; blows > 0; blows--)
        {
            Strike(random, ports[blows % ports.Length]);
        }

        if (Silence(node, port) is { } silent)
        {
            return silent.Because("a node gives no status after garbage on its ports");
        }

        node.Signal("TERM");
        return node.End().Objection();
    }

    private static bool Opens(ProgramProcess node, int port)
    {
        long begun = Stopwatch.GetTimestamp();
        while (!Listening(node.Id).Contains(port))
        {
            if (node.HasEnded(Glance) || Stopwatch.GetElapsedTime(begun) > WaitLimit)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>The last output of a node, or of the status command, if there is no status; else null.</summary>
    private static Answer? Silence(ProgramProcess node, string port)
    {
        long begun = Stopwatch.GetTimestamp();
        while (!node.HasEnded(TimeSpan.Zero))
        {
            var status = Answer.Of("node", "status", "--seed-nodes", "127.0.0.1:" + port);
            if (status.Code == ExitCode.Done || Stopwatch.GetElapsedTime(begun) > WaitLimit)
            {
                return status.Code == ExitCode.Done ? null : status;
            }
        }

        return node.End();
    }

    private static void Strike(Random random, int port)
    {
        byte[] garbage = new byte[1 << random.Next(1, 22)];
        random.NextBytes(garbage);
        byte[] sent = random.Next(5) switch
        {
            0 => garbage,
            1 => [.. Encoding.ASCII.GetBytes("GET /"), .. Enumerable.Repeat((byte)'a', random.Next(MaxBytes))],
            2 => [.. Encoding.ASCII.GetBytes("GET /live HTTP/1.1\r\nHost: localhost\r\nX: "), .. garbage],
            3 => [0x7F, 0xFF, 0xFF, 0xFF, .. garbage],
            _ => [.. BitConverter.GetBytes(garbage.Length), .. garbage],
        };
        try
        {
            using var client = new TcpClient { SendTimeout = 2000, ReceiveTimeout = 200 };
            client.Connect(IPAddress.Loopback, port);
            NetworkStream stream = client.GetStream();
            stream.Write(sent);
            stream.ReadAtLeast(new byte[1], 1, throwOnEndOfStream: false);
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            // The node may close the connection.
        }
    }

    /// <summary>The TCP ports on which a process listens, according to the kernel.</summary>
    private static IEnumerable<int> Listening(int process)
    {
        const string Listens = "0A";
        string[] sockets = [.. new DirectoryInfo($"/proc/{Text(process)}/fd").EnumerateFiles()
            .Select(f => f.LinkTarget ?? "").Where(t => t.StartsWith("socket:[", StringComparison.Ordinal))];
        return Tables
            .SelectMany(table => File.ReadAllLines($"/proc/{Text(process)}/net/{table}").Skip(1))
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(row => row[3] == Listens && sockets.Contains($"socket:[{row[9]}]"))
            .Select(row => int.Parse(row[1].Split(':')[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture))
            .Distinct().Order();
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
