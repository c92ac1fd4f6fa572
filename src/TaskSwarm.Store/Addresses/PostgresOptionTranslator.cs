using System.Globalization;
using System.Text.RegularExpressions;
using Npgsql;

namespace TaskSwarm.Store.Addresses;

/// <summary>Translates the options of an address, with libpq's or Npgsql's keywords, into Npgsql's settings.</summary>
internal sealed partial class PostgresOptionTranslator
{
    /// <summary>Seconds to connect: a hanging server must not block a writer much longer than a stopped one.</summary>
    private const int DefaultTimeout = 5;

    private const string Seconds = "a whole number of seconds";
    private const string Preference = "disable, prefer or require";

    /// <summary>For each libpq keyword: Npgsql's keyword, the valid values for error messages, and the conversion of
    /// the value.</summary>
    private static readonly Dictionary<string, Keyword> Keywords = new(StringComparer.OrdinalIgnoreCase)
    {
        ["dbname"] = new("Database"),
        ["user"] = new("Username"),
        ["application_name"] = new("Application Name"),
        ["client_encoding"] = new("Client Encoding", Translate: static v => v == "auto" ? "UTF8" : v),
        ["connect_timeout"] = new("Timeout", Seconds, static v =>
            Math.Clamp(int.Parse(v, CultureInfo.InvariantCulture), 0, 1024).ToString(CultureInfo.InvariantCulture)),
        ["sslmode"] = new("SSL Mode", "disable, allow, prefer, require, verify-ca or verify-full", static v =>
            v.Replace("-", "", StringComparison.Ordinal)),
        ["ssl"] = new("SSL Mode", "true", static v => v == "true" ? "require" : throw new FormatException()),
        ["sslcert"] = new("SSL Certificate"),
        ["sslrootcert"] = new("Root Certificate"),
        ["channel_binding"] = new("Channel Binding", Preference),
        ["gssencmode"] = new("GSS Encryption Mode", Preference),
        ["require_auth"] = new("Require Auth", "password, md5, scram-sha-256, gss, sspi or none", static v =>
            Regex.Replace(v, "[a-z0-9-]+", static method => method.Value switch
            {
                "scram-sha-256" => "ScramSHA256",
                "password" => "Password",
                "none" => "None",
                string abbreviation => abbreviation.ToUpperInvariant(),
            })),
        ["target_session_attrs"] = new(
            "Target Session Attributes", "any, read-write, read-only, primary, standby or prefer-standby"),
        ["load_balance_hosts"] = new(
            "Load Balance Hosts", "disable or random", static v => Flag(v, "random", "disable")),
        ["keepalives"] = new("TCP Keepalive", "0 or 1", static v => Flag(v, "1", "0")),
        ["keepalives_idle"] = new("TCP Keepalive Time", Seconds),
        ["keepalives_interval"] = new("TCP Keepalive Interval", Seconds),
    };

    /// <summary>Keywords that Npgsql lacks and that are safe to ignore: they affect neither the choice of the server
    /// nor its verification.</summary>
    private static readonly string[] Ignorable =
        ["keepalives_count", "tcp_user_timeout", "sslcompression", "sslsni", "fallback_application_name"];

    /// <summary>Options that <see cref="ToString"/> shows, by libpq's and Npgsql's names.</summary>
    private static readonly string[] InUri = ["dbname", "database", "db", "user", "username", "userid", "uid"];

    private readonly LibpqEnvironmentVariables _variables;
    private readonly List<string> _ignored;
    private readonly List<(string Name, string Value)> _given = [];

    /// <param name="options">The options in order. The last one of a name wins, and empty ones are ignored.</param>
    /// <param name="variables">The environment; null for that of this process.</param>
    /// <exception cref="StoreException">An option is unknown or has a wrong value, or the database is not
    /// named.</exception>
    public PostgresOptionTranslator(
        IEnumerable<(string Name, string Value)> options, LibpqEnvironmentVariables? variables = null)
    {
        _variables = variables ?? LibpqEnvironmentVariables.OfProcess;
        _ignored = [.. _variables.Ignored];
        var given = new OrderedDictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach ((string name, string value) in WithDefaults(options).Where(o => o.Value.Length > 0))
        {
            given[name.Equals("server", StringComparison.OrdinalIgnoreCase) ? "host" : name] = value;
        }

        given.Remove("host", out string? hosts);
        given.Remove("hostaddr", out string? numeric);
        given.Remove("port", out string? ports);
        foreach ((string name, string value) in given)
        {
            Set(name, value);
            _given.Add((name, value));
        }

        ApplyRootCertificate();

        // Npgsql checks a certificate against the name that it connects to.
        if (hosts is not null && numeric is not null && Settings.SslMode == SslMode.VerifyFull)
        {
            _ignored.Add("hostaddr");
            numeric = null;
        }

        Endpoints = (numeric ?? hosts) is string named
            ? Pair(named, ports)
            : Pair(_variables.Host ?? LocalServer(), ports ?? _variables.Port);
        if ((numeric ?? hosts) is not null && ports is null && DiffersFromPortVariable())
        {
            _ignored.Add("PGPORT, since its address has a host");
        }

        SetHosts();
        if (string.IsNullOrEmpty(Settings.Database))
        {
            throw Wrong("names no database; add it after the host (postgresql://HOST/taskswarm), or to a list as "
                + "dbname=taskswarm or Database=taskswarm");
        }
    }

    /// <summary>The translated settings. GSS encryption is off by default, since Npgsql would try Kerberos and print an
    /// error if that library is missing.</summary>
    public NpgsqlConnectionStringBuilder Settings { get; } = new()
    {
        Timeout = DefaultTimeout,
        ApplicationName = "TaskSwarm",
        GssEncryptionMode = GssEncryptionMode.Disable,
    };

    public IReadOnlyList<string> Ignored => _ignored;

    /// <summary>The password with which this process would connect; null if it knows none.</summary>
    public string? Password => Settings.Password ?? _variables.Password
        ?? PasswordFile.Find(Settings.Passfile ?? _variables.PasswordFile, Endpoints[0], Settings.Database!, User);

    private string User => Settings.Username ?? _variables.User ?? Environment.UserName;

    private (string Host, int Port)[] Endpoints { get; }

    /// <summary>The given options that <see cref="ToString"/> leaves out.</summary>
    private IEnumerable<(string Name, string Value)> QueryOptions =>
        _given.Where(o => !InUri.Contains(Normalized(o.Name)));

    /// <summary>A URI with user, hosts and database, but without password and options.</summary>
    public override string ToString() => UriOf(PasswordRedactor.ShownUser(Settings.Username));

    /// <summary>Whether an option holds a password, of the user or of a key.</summary>
    public static bool IsSecret((string Name, string Value) option) =>
        option.Value.Length > 0 && Normalized(option.Name) is "password" or "pwd" or "psw" or "sslpassword";

    /// <summary>A copy of the settings to connect with. Without a user, Npgsql would start Kerberos' program
    /// <c>klist</c> to find one.</summary>
    public NpgsqlConnectionStringBuilder ForConnecting()
    {
        var settings = new NpgsqlConnectionStringBuilder(Settings.ConnectionString);
        if (settings.GssEncryptionMode == GssEncryptionMode.Disable)
        {
            settings.Username = User;
        }

        // With the method "password", a server gets the password as it is. Only these modes are sure to use TLS.
        bool isEncrypted = settings.SslMode is SslMode.Require or SslMode.VerifyCA or SslMode.VerifyFull
            || settings.GssEncryptionMode == GssEncryptionMode.Require;
        if (!isEncrypted && !Array.TrueForAll(Endpoints, static e => e.Host[0] == '@' || Path.IsPathRooted(e.Host)))
        {
            settings.RequireAuth ??= "!Password";
        }

        return settings;
    }

    /// <summary>A URI with all options but passwords.</summary>
    public string WithoutPassword() => WithQuery(QueryOptions.Where(option => !IsSecret(option)));

    /// <summary>A URI with all options, and the passwords that only another address has; null if that one names other
    /// servers or another user.</summary>
    public string? WithPasswordsOf(PostgresOptionTranslator other) =>
        User == other.User && Endpoints.SequenceEqual(other.Endpoints)
            ? WithQuery([.. other.QueryOptions.Where(IsSecret), .. QueryOptions])
            : null;

    /// <summary>A URI with all options, the full paths of certificates, and the user and password with which this
    /// process would connect. If it knows no password, the process that gets the URI looks for its own.</summary>
    public string WithCredentials()
    {
        (string Name, string? Value)[] resolved =
        [
            ("user", User), ("password", Password),
            ("sslcert", FullPath(Settings.SslCertificate)), ("sslkey", FullPath(Settings.SslKey)),
            ("sslrootcert", FullPath(Settings.RootCertificate)),
        ];
        return WithQuery(
            [.. QueryOptions, .. resolved.Where(o => o.Value is not null).Select(o => (o.Name, o.Value!))]);

        static string? FullPath(string? file) => file is null ? null : Path.GetFullPath(file);
    }

    private string UriOf(string? user) =>
        $"postgresql://{(string.IsNullOrEmpty(user) ? "" : Uri.EscapeDataString(user) + "@")}"
        + string.Join(',', Endpoints.Select(e => $"{(e.Host[0] == '[' ? e.Host : Uri.EscapeDataString(e.Host))}"
            + $":{e.Port}"))
        + $"/{Uri.EscapeDataString(Settings.Database!)}";

    private string WithQuery(IEnumerable<(string Name, string Value)> options) =>
        UriOf(Settings.Username) + string.Concat(options.Select(
            (o, i) => $"{(i == 0 ? '?' : '&')}{Uri.EscapeDataString(o.Name)}={Uri.EscapeDataString(o.Value)}"));

    private static string Normalized(string name) => name.Replace(" ", "", StringComparison.Ordinal).ToLowerInvariant();

    /// <summary>The defaults from the environment, followed by the options.</summary>
    /// <exception cref="StoreException">A password appears in a place that messages would show.</exception>
    private List<(string Name, string Value)> WithDefaults(IEnumerable<(string Name, string Value)> options)
    {
        List<(string Name, string Value)> all = [.. _variables.Defaults];
        bool followsSecret = false;
        foreach ((string name, string value) in options)
        {
            if (value.Length > 0 && !IsKnown(name) && (followsSecret || !PlainName().IsMatch(name)))
            {
                throw Wrong("has an unknown option, which may be a part of its password; put a password in single "
                    + "quotes, or in a URI write & as %26, / as %2F and @ as %40");
            }

            if (!IsSecret((name, value)) && value.AsSpan().ContainsAny('=', '/') && PasswordRedactor.AreIn(value))
            {
                throw Wrong("has a password within another value; separate options by ? and & in a URI, by spaces in "
                    + "libpq's list, and by ; in Npgsql's");
            }

            followsSecret = IsSecret((name, value)) || (followsSecret && !IsKnown(name));
            all.Add((name, value));
        }

        return all;
    }

    private bool IsKnown(string name) => Normalized(name) == "hostaddr" || Ignorable.Contains(name)
        || Keywords.ContainsKey(name) || (name.Length > 0 && Settings.ContainsKey(name));

    /// <summary>Whether <c>PGPORT</c> names another port than the default one that is used. libpq would follow it;
    /// TaskSwarm does not, so that existing stores are still found.</summary>
    private bool DiffersFromPortVariable() => _variables.Port is string port
        && Endpoints.Any(e => e.Port == NpgsqlConnection.DefaultPort && port != $"{e.Port}");

    private void Set(string name, string value)
    {
        if (Ignorable.Contains(name))
        {
            _ignored.Add(name);
            return;
        }

        Keyword keyword = Keywords.GetValueOrDefault(name) ?? new Keyword(name);
        if (!Settings.ContainsKey(keyword.Npgsql))
        {
            string remedy = name.Contains("schema", StringComparison.OrdinalIgnoreCase) || name == "search_path"
                ? "to choose a schema, write options=-csearch_path%3DSCHEMA"
                : "those that are include host, port, password, options, "
                    + string.Join(", ", Keywords.Keys.Order(StringComparer.Ordinal));
            throw Wrong($"has an option '{name}' that is unknown or not supported; {remedy}");
        }

        try
        {
            Settings[keyword.Npgsql] = keyword.Translate?.Invoke(value) ?? value;
        }
        catch (Exception e) when (e is ArgumentException or FormatException or InvalidCastException
            or OverflowException)
        {
            throw Wrong($"has a wrong value for '{name}'{(keyword.Values is null ? "" : $"; give {keyword.Values}")}");
        }
    }

    /// <summary>Sets the SSL mode as libpq would: with a root certificate, libpq verifies the server even under
    /// <c>require</c>, and Npgsql would not.</summary>
    private void ApplyRootCertificate()
    {
        if (Settings.RootCertificate == "system")
        {
            Settings.RootCertificate = null;
            Settings.SslMode = SslMode.VerifyFull;
        }
        else if (Settings.SslMode == SslMode.Require
            && (Settings.RootCertificate is not null || _variables.HasRootCertificate))
        {
            Settings.SslMode = SslMode.VerifyCA;
        }
        else if (Settings.SslMode == SslMode.Require && _variables.RootCertificate is not null)
        {
            _ignored.Add("PGSSLROOTCERT, which names no file");
        }
    }

    private void SetHosts()
    {
        // PostgreSQL has no TLS on a Unix socket, so libpq does not ask for it there.
        if (Endpoints.All(static e => e.Host[0] is '/' or '@'))
        {
            Settings.SslMode = SslMode.Disable;
        }

        if (Endpoints is [var only] && Settings.TargetSessionAttributes is null or "any")
        {
            (Settings.Host, Settings.Port) = only;
            return;
        }

        // Npgsql checks a server's role only if it has several hosts to choose from, so a single host is listed twice.
        (string Host, int Port)[] listed = Endpoints is [var one] ? [one, one] : Endpoints;
        Settings.Host = string.Join(',', listed.Select(e => $"{e.Host}:{e.Port}"));
    }

    /// <summary>Gives each host a port: the one written after it, else the one at the same position in the port list,
    /// else the only listed port.</summary>
    private static (string Host, int Port)[] Pair(string hostList, string? portList)
    {
        string[] hosts = hostList.Split(',', StringSplitOptions.TrimEntries);
        string[] ports = (portList ?? "").Split(',', StringSplitOptions.TrimEntries);
        if (ports.Length > 1 && ports.Length != hosts.Length)
        {
            throw Wrong($"has {ports.Length} ports for {hosts.Length} host(s); give one port, or one for each host");
        }

        return [.. hosts.Select((host, i) => HostWithPort().Match(host) is { Success: true } both
            ? Endpoint(both.Groups["host"].Value, both.Groups["port"].Value)
            : Endpoint(host, ports[ports.Length > 1 ? i : 0]))];
    }

    private static (string Host, int Port) Endpoint(string host, string port) => (HostOf(host), PortOf(port));

    private static string HostOf(string host)
    {
        if (host.Length == 0)
        {
            return LocalServer();
        }

        return host[0] != '[' && Uri.CheckHostName(host) == UriHostNameType.IPv6 ? $"[{host}]" : host;
    }

    private static int PortOf(string port)
    {
        if (port.Length == 0)
        {
            return NpgsqlConnection.DefaultPort;
        }

        return ushort.TryParse(port, CultureInfo.InvariantCulture, out ushort number) && number > 0
            ? number
            : throw Wrong("has a wrong port; give a number from 1 to 65535");
    }

    /// <summary>The default server: on Unix, the socket folder of Linux distributions' packages, or else that of
    /// PostgreSQL's own builds.</summary>
    private static string LocalServer()
    {
        if (OperatingSystem.IsWindows())
        {
            return "localhost";
        }

        return Directory.Exists("/var/run/postgresql") ? "/var/run/postgresql" : "/tmp";
    }

    private static string Flag(string value, string on, string off)
    {
        if (value == on)
        {
            return "true";
        }

        return value == off ? "false" : throw new FormatException();
    }

    private static StoreException Wrong(string what) => new($"The store's PostgreSQL address {what}.");

    [GeneratedRegex(@"^(?<host>\[.*\]|[^:]*):(?<port>[^:\\/]*)$")]
    private static partial Regex HostWithPort();

    [GeneratedRegex(@"^[\w -]+$")]
    private static partial Regex PlainName();

    private sealed record Keyword(string Npgsql, string? Values = null, Func<string, string>? Translate = null);
}
