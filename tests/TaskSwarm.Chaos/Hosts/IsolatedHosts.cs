using TaskSwarm.Chaos.Networks;
using static System.FormattableString;

namespace TaskSwarm.Chaos.Hosts;

/// <summary>Five hosts on this machine, h1 to h5, with routes only to each other. Each has its own name, a home that
/// the others cannot see, and a certificate.</summary>
internal sealed class IsolatedHosts : IDisposable
{
    /// <summary>The hosts with the numbers up to this one are for nodes.</summary>
    public const int NodeCount = 3;
    public const int DatabaseNumber = 4;
    public const int SubmitterNumber = 5;

    /// <summary>The file in each home that turns mutual TLS on.</summary>
    public const string Settings = "tls.conf";

    /// <summary>The file that also keeps runs divided.</summary>
    public const string DividingSettings = "divide.conf";

    private const string Tls = """
        akka.remote.dot-netty.tcp {
          enable-ssl = on
          ssl {
            certificate { path = "node.pfx", password = "" }
            authority = "authority.crt"
            require-mutual-authentication = on
            validate-certificate-hostname = off
          }
        }
        """;

    /// <summary>Runs in new mount and UTS namespaces, so the machine keeps its own name and files.</summary>
    private const string Enter = """
        folder=$1 name=$2
        shift 2
        hostname "$name"
        mount --bind "$folder/hosts" /etc/hosts
        if [ -e /etc/resolv.conf ]; then mount --bind "$folder/resolv.conf" /etc/resolv.conf; fi
        mount --bind "$folder/disks/$name" "$folder/disks"
        cd "$folder/disks/$name"
        export HOME="$PWD" XDG_DATA_HOME="$PWD/data" XDG_CACHE_HOME="$PWD/cache" TMPDIR="$PWD" DOTNET_PROCESSOR_COUNT=1
        exec "$@"
        """;

    private readonly NamespaceNetwork _network = new(new Random(1));
    private readonly List<Place> _places = [];

    /// <summary>The folder with the files of all hosts.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("taskswarm-hosts-").FullName;

    public Wire Wire => _network.Wire;

    /// <summary>The host with a number, from 1.</summary>
    public Place this[int number] => _places[number - 1];

    public void Build()
    {
        // PostgreSQL's user must reach its folder.
        SystemTool.Run(["chmod", "711", Folder]);
        SystemTool.Run(["bash", "deploy/make-certificates.sh", Folder]);
        List<string> names = ["127.0.0.1 localhost"];
        while (_places.Count < SubmitterNumber)
        {
            Place place = _network.Add();
            string name = Invariant($"h{place.Number}");
            names.Add($"{place.Host} {name}");
            _places.Add(place with
            {
                Host = name,
                Prefix = [.. place.Prefix, "unshare", "--mount", "--uts", "sh", "-ec", Enter, "sh", Folder, name],
            });
            CreateHome(HomeOf(place.Number));
        }

        File.WriteAllLines(Path.Combine(Folder, "hosts"), names);
        File.WriteAllLines(Path.Combine(Folder, "resolv.conf"), ["nameserver 127.0.0.1"]);
    }

    /// <summary>The folder in which a host's commands run, as this process sees it.</summary>
    public string HomeOf(int number) => Path.Combine(Folder, "disks", this[number].Host, this[number].Host);

    /// <summary>Delays every packet from now on.</summary>
    public void SetLatency(TimeSpan oneWay) =>
        Wire.Weather = new Weather { Rough = _places.Select(static place => place.Number).ToHashSet(), Delay = oneWay };

    /// <summary>Drops these packets from now on; null for none.</summary>
    public void Drop(Predicate<PacketHeader>? packets) => Wire.Weather = Wire.Weather with { Drops = packets };

    public void Dispose()
    {
        _network.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    private void CreateHome(string home)
    {
        Directory.CreateDirectory(home);
        File.Copy(Path.Combine(Folder, "node.pfx"), Path.Combine(home, "node.pfx"));
        File.Copy(Path.Combine(Folder, "authority.crt"), Path.Combine(home, "authority.crt"));
        File.WriteAllLines(Path.Combine(home, Settings), [Tls]);
        File.WriteAllLines(Path.Combine(home, DividingSettings), [Tls, Launcher.AlwaysDivide]);
    }
}
