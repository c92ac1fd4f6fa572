using System.Diagnostics;

namespace TaskSwarm.Chaos.Networks;

/// <summary>
/// A network namespace with its own address for each process; this program relays packets between them.
/// </summary>
/// <remarks>
/// Each namespace has a TUN device whose other end this process holds. Loss, delay and partitions therefore need no
/// traffic control in the kernel, which not every kernel has.
/// </remarks>
internal sealed class NamespaceNetwork : INetwork
{
    /// <summary>The first three bytes of every address; the last is the number of its place.</summary>
    public const string Subnet = "10.77.0";

    private const int Port = 4053;
    private const string DeviceFile = "/dev/net/tun";
    private static int _networks;

    private readonly int _network = Interlocked.Increment(ref _networks);
    private readonly List<string> _namespaces = [];
    private readonly Wire _wire;
    private bool _isDisposed;

    /// <summary>Creates an empty network.</summary>
    /// <param name="random">Random numbers for packet faults.</param>
    public NamespaceNetwork(Random random)
    {
        _wire = new Wire(random);
        AppDomain.CurrentDomain.ProcessExit += OnExit;
    }

    public Wire Wire => _wire;

    /// <summary>Why this machine does not support it; null if it does.</summary>
    public static string? Obstacle()
    {
        if (!OperatingSystem.IsLinux() || Environment.UserName != "root")
        {
            return "network namespaces need root on Linux";
        }

        if (!File.Exists(DeviceFile))
        {
            return $"there is no {DeviceFile}";
        }

        try
        {
            using var network = new NamespaceNetwork(new Random(1));
            network.Add();
            return null;
        }
        catch (Exception e) when (e is IOException or InvalidOperationException or UnauthorizedAccessException
            or System.ComponentModel.Win32Exception)
        {
            return $"a network namespace cannot be made ({e.Message})";
        }
    }

    public Place Add()
    {
        lock (_namespaces)
        {
            int number = _namespaces.Count + 1;
            string name = FormattableString.Invariant($"taskswarm-{Environment.ProcessId}-{_network}-{number}");
            string device = FormattableString.Invariant($"ts{Environment.ProcessId % 100_000}x{number}");
            string host = FormattableString.Invariant($"{Subnet}.{number}");
            _namespaces.Add(name);
            SystemTool.Run(["ip", "netns", "add", name]);
            var tap = Tap.Open(device, number);
            _wire.Add(tap);
            SystemTool.Run(["ip", "link", "set", device, "netns", name]);
            SystemTool.Run(
                ["ip", "-n", name, "-batch", "-"],
                $"""
                addr add {host}/24 dev {device}
                link set lo up
                link set {device} mtu {Wire.LargestPacket} txqueuelen 10000 up
                """);
            _wire.Listen(tap);
            return new Place(number, host, Port, name);
        }
    }

    public void Dispose()
    {
        lock (_namespaces)
        {
            if (_isDisposed)
            {
                return;
            }

            _isDisposed = true;
            AppDomain.CurrentDomain.ProcessExit -= OnExit;
            foreach (string name in _namespaces)
            {
                // Deleting the namespace deletes the device, which ends the thread that reads from it.
                using var gone = Process.Start("ip", ["netns", "delete", name]);
                gone.WaitForExit();
            }

            _wire.Dispose();
        }
    }

    private void OnExit(object? sender, EventArgs e) => Dispose();
}
