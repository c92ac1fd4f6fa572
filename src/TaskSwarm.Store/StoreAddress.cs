using System.Globalization;
using Npgsql;

namespace TaskSwarm.Store;

/// <summary>The address of a store: an SQLite file or a PostgreSQL database.</summary>
public sealed class StoreAddress
{
    private StoreAddress(string? path, NpgsqlConnectionStringBuilder? postgres)
    {
        SqlitePath = path;
        Postgres = postgres;
    }

    /// <summary>The user's default store: <c>taskswarm/runs.db</c> in <c>$XDG_DATA_HOME</c> or
    /// <c>~/.local/share</c>.</summary>
    /// <exception cref="StoreException">Neither folder is known.</exception>
    public static StoreAddress OfUser()
    {
        string? data = Environment.GetEnvironmentVariable("XDG_DATA_HOME");
        if (string.IsNullOrEmpty(data) || !Path.IsPathRooted(data))
        {
            // Unverified: otherwise a missing home folder is returned as "", which is the working directory.
            string home = Environment.GetFolderPath(
                Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);
            data = Path.IsPathRooted(home) && Directory.Exists(home)
                ? Path.Combine(home, ".local", "share")
                : throw new StoreException($"Runs are kept in your home folder, and '{home}' does not exist: name a "
                    + "store, or set XDG_DATA_HOME to a folder of your own.");
        }

        return new StoreAddress(Path.Combine(data, "taskswarm", "runs.db"), null);
    }

    /// <summary>Full path of the SQLite file, or null for PostgreSQL.</summary>
    public string? SqlitePath { get; }

    internal NpgsqlConnectionStringBuilder? Postgres { get; }

    /// <summary>The address without its password, for display and logs.</summary>
    public override string ToString() => Postgres is null
        ? $"sqlite:{SqlitePath}"
        : $"postgresql://{(Postgres.Username is { Length: > 0 } user ? user + "@" : "")}{Postgres.Host}"
            + $":{Postgres.Port}/{Postgres.Database}";

    private const string Forms = "give a path such as runs.db, sqlite:PATH, "
        + "postgresql://USER:PASSWORD@HOST:PORT/DATABASE, an Npgsql text that starts with Host=, "
        + "or a .conf file that holds one of these as store = ...";

    /// <summary>Reads an address.</summary>
    /// <param name="text">
    /// A path, <c>sqlite:PATH</c>, <c>postgresql://user:password@host:port/database?option=value</c> (or
    /// <c>postgres://</c>), an Npgsql connection string that starts with <c>Host=</c>, or a file for
    /// <see cref="FromFile"/>: <c>@FILE</c>, or a path that ends in <c>.conf</c>.
    /// </param>
    /// <exception cref="StoreException">The text has none of these formats.</exception>
    public static StoreAddress Parse(string text)
    {
        string trimmed = text.Trim();
        if (trimmed.Length == 0)
        {
            throw new StoreException($"The store's address is empty: {Forms}.");
        }

        if (trimmed[0] == '@')
        {
            return FromFile(trimmed[1..]);
        }

        if (trimmed.EndsWith(".conf", StringComparison.OrdinalIgnoreCase)
            && !trimmed.Contains(':', StringComparison.Ordinal))
        {
            return FromFile(trimmed);
        }

        return ParsePlain(trimmed);
    }

    /// <summary>
    /// Reads an address from a file of <c>key = value</c> lines, one of them <c>store = ADDRESS</c>.
    /// </summary>
    /// <param name="path">The file. Empty lines and lines that start with # are skipped; values may be quoted.</param>
    /// <exception cref="StoreException">The file cannot be read or has another format.</exception>
    public static StoreAddress FromFile(string path)
    {
        string[] lines;
        try
        {
            lines = File.ReadAllLines(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new StoreException($"The store's settings cannot be read from '{path}': {e.Message}", e);
        }

        string? address = null;
        for (int i = 0; i < lines.Length; i++)
        {
            string line = lines[i].Trim();
            if (line.Length == 0 || line[0] == '#')
            {
                continue;
            }

            int equals = line.IndexOf('=', StringComparison.Ordinal);
            string key = equals < 0 ? line : line[..equals].Trim();
            if (equals < 0 || key != "store")
            {
                throw new StoreException(
                    $"{path}:{i + 1}: '{key}' is not a setting of the store; the only one is store = ADDRESS.");
            }

            address = Unquote(line[(equals + 1)..].Trim());
        }

        return address is { Length: > 0 }
            ? ParsePlain(address)
            : throw new StoreException($"{path} does not say where the store is; it needs a line store = ADDRESS.");
    }

    private static StoreAddress ParsePlain(string text)
    {
        if (text.StartsWith("sqlite:", StringComparison.OrdinalIgnoreCase))
        {
            return FromPath(text["sqlite:".Length..]);
        }

        if (text.StartsWith("postgresql://", StringComparison.OrdinalIgnoreCase)
            || text.StartsWith("postgres://", StringComparison.OrdinalIgnoreCase))
        {
            return FromUri(text);
        }

        if (text.StartsWith("Host=", StringComparison.OrdinalIgnoreCase))
        {
            return FromKeywords(text);
        }

        int scheme = text.IndexOf("://", StringComparison.Ordinal);
        return scheme > 0
            ? throw new StoreException($"A store cannot be reached by '{text[..scheme]}://': {Forms}.")
            : FromPath(text);
    }

    private static StoreAddress FromPath(string path)
    {
        try
        {
            string full = Path.GetFullPath(path);
            return Path.EndsInDirectorySeparator(full) || Directory.Exists(full)
                ? throw new StoreException($"The store '{path}' is a folder; give the path of a file in it.")
                : new StoreAddress(full, null);
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException or PathTooLongException)
        {
            throw new StoreException($"The store '{path}' is not a path: {e.Message} Or: {Forms}.", e);
        }
    }

    private static StoreAddress FromUri(string text)
    {
        // The text may contain a password: never repeat it in a message.
        if (!Uri.TryCreate(text, UriKind.Absolute, out Uri? uri) || uri.Host.Length == 0)
        {
            throw new StoreException("The store's PostgreSQL address is not "
                + "postgresql://USER:PASSWORD@HOST:PORT/DATABASE; write characters such as @ and / in a password as "
                + "%40 and %2F.");
        }

        string database = Uri.UnescapeDataString(uri.AbsolutePath.TrimStart('/'));
        if (database.Length == 0)
        {
            throw new StoreException($"The store's PostgreSQL address names no database; add it after the host: "
                + $"postgresql://{uri.Host}/taskswarm.");
        }

        var builder = new NpgsqlConnectionStringBuilder { Host = uri.Host, Database = database };
        if (uri.Port > 0)
        {
            builder.Port = uri.Port;
        }

        string[] user = uri.UserInfo.Split(':', 2);
        if (user[0].Length > 0)
        {
            builder.Username = Uri.UnescapeDataString(user[0]);
        }

        if (user.Length > 1)
        {
            builder.Password = Uri.UnescapeDataString(user[1]);
        }

        foreach (string option in uri.Query.TrimStart('?').Split('&', StringSplitOptions.RemoveEmptyEntries))
        {
            string[] parts = option.Split('=', 2);
            string value = Uri.UnescapeDataString(parts.ElementAtOrDefault(1) ?? "");
            SetOption(builder, Uri.UnescapeDataString(parts[0]), value);
        }

        return new StoreAddress(null, builder);
    }

    private static void SetOption(NpgsqlConnectionStringBuilder builder, string name, string value)
    {
        try
        {
            builder[name] = value;
        }
        catch (Exception e) when (e is ArgumentException or FormatException or InvalidCastException
            or KeyNotFoundException)
        {
            throw new StoreException(string.Create(CultureInfo.InvariantCulture,
                $"The store's PostgreSQL address has an option '{name}' that Npgsql does not take."), e);
        }
    }

    private static StoreAddress FromKeywords(string text)
    {
        NpgsqlConnectionStringBuilder builder;
        try
        {
            builder = new NpgsqlConnectionStringBuilder(text);
        }
        catch (Exception e) when (e is ArgumentException or FormatException or InvalidCastException
            or KeyNotFoundException)
        {
            throw new StoreException("The store's PostgreSQL address is not a list such as "
                + "Host=localhost;Database=taskswarm;Username=me;Password=secret.", e);
        }

        return string.IsNullOrEmpty(builder.Host) || string.IsNullOrEmpty(builder.Database)
            ? throw new StoreException("The store's PostgreSQL address must give both Host= and Database=.")
            : new StoreAddress(null, builder);
    }

    private static string Unquote(string value) =>
        value.Length >= 2 && value[0] == '"' && value[^1] == '"' ? value[1..^1] : value;
}

/// <summary>Options of a store.</summary>
public sealed record StoreOptions
{
    /// <summary>Whether to create missing tables and a missing SQLite file.</summary>
    /// <remarks>
    /// If false, opening a missing store throws <see cref="StoreMissingException"/>, and an SQLite file may be
    /// read-only. If true, a read-only file is rejected, since no run could be stored.
    /// </remarks>
    public bool CreateIfMissing { get; init; } = true;

    /// <summary>How long a writer retries before it fails, counted from the first of consecutive failures.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Maximum number of epochs and snapshots queued for their commit; at least 1.</summary>
    public int Buffer { get; init; } = 4;

    /// <summary>Size in bytes above which a snapshot, an epoch, a description or an ending is stored in pieces of that
    /// size.</summary>
    internal int PieceBytes { get; init; } = 32 << 20;

    /// <summary>How long a writer on another machine counts as alive after its last heartbeat.</summary>
    public TimeSpan Lease { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Receives a message when the database stops responding and when it responds again. Called on threads of the
    /// store; must return quickly and must not throw.
    /// </summary>
    public Action<string>? OnTrouble { get; init; }

    /// <summary>The wall clock for the times in <see cref="RunRecord"/> and for leases.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Maximum size of an SQLite file in pages of 4 KiB; null for no limit.</summary>
    public int? SqlitePageLimit { get; init; }

    /// <summary>Timeout of one attempt to lock an SQLite file.</summary>
    public TimeSpan SqliteLockWait { get; init; } = TimeSpan.FromSeconds(2);
}
