using System.ComponentModel;
using Npgsql;
using TaskSwarm.Store.Addresses;

namespace TaskSwarm.Store;

/// <summary>The address of a store: an SQLite file or a PostgreSQL database.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class StoreAddress
{
    private readonly PostgresOptionTranslator? _postgres;

    private StoreAddress(string? path, PostgresOptionTranslator? postgres)
    {
        SqlitePath = path;
        _postgres = postgres;
    }

    /// <summary>The user's default store: <c>taskswarm/runs.db</c> in <c>$XDG_DATA_HOME</c> or
    /// <c>~/.local/share</c>.</summary>
    /// <exception cref="StoreException">Neither folder is known.</exception>
    public static StoreAddress OfUser() => UserFolder is string folder
        ? new StoreAddress(Path.Combine(folder, "runs.db"), null)
        : throw new StoreException($"Runs are stored in your home folder, and '{Home}' does not exist: name a "
            + "store, or set XDG_DATA_HOME to a folder of your own.");

    /// <summary>The folder of the user's default store; null if there is no home folder for it.</summary>
    internal static string? UserFolder
    {
        get
        {
            if (Environment.GetEnvironmentVariable("XDG_DATA_HOME") is string data && Path.IsPathRooted(data))
            {
                return Path.Combine(data, "taskswarm");
            }

            string home = Home;
            return Path.IsPathRooted(home) && Directory.Exists(home)
                ? Path.Combine(home, ".local", "share", "taskswarm")
                : null;
        }
    }

    /// <summary>Full path of the SQLite file, or null for PostgreSQL.</summary>
    public string? SqlitePath { get; }

    internal NpgsqlConnectionStringBuilder? Postgres => _postgres?.Settings;

    /// <summary>A copy of <see cref="Postgres"/> to connect with.</summary>
    internal NpgsqlConnectionStringBuilder? ConnectionSettings => _postgres?.ForConnecting();

    internal IReadOnlyList<string> IgnoredOptions => _postgres?.Ignored ?? [];

    /// <summary>Whether this is a server's address for which this process knows no password.</summary>
    internal bool HasNoPassword => _postgres is { Password: null };

    // DoNotVerify, since a missing home folder would otherwise be returned as "", which means the working directory.
    private static string Home => Environment.GetFolderPath(
        Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);

    /// <summary>The address without its password, for display and logs.</summary>
    public override string ToString() => _postgres?.ToString() ?? $"sqlite:{SqlitePath}";

    /// <summary>The address for a process with another working directory and environment. It contains the password,
    /// even one from <c>PGPASSWORD</c> or a password file.</summary>
    internal string ForOtherProcess() => _postgres?.WithCredentials() ?? ToString();

    /// <summary>This address with the passwords that it lacks from another, if that names the same servers and user.
    /// </summary>
    internal StoreAddress WithPasswordsOf(StoreAddress? other) =>
        other?._postgres is { } known && _postgres?.WithPasswordsOf(known) is string text ? ParsePlain(text) : this;

    /// <summary>Removes the passwords from an address as the user typed it, and keeps all other options, so that it can
    /// be shown and typed again.</summary>
    /// <exception cref="StoreException">The text is a malformed address.</exception>
    internal static string WithoutPassword(string text) =>
        !File.Exists(text) && HasPassword(text)
            ? new PostgresOptionTranslator(PostgresAddressParser.Split(text.Trim())!).WithoutPassword()
            : text;

    /// <exception cref="StoreException">The text is a malformed address.</exception>
    internal static bool HasPassword(string text) =>
        PostgresAddressParser.Split(text.Trim())?.Exists(PostgresOptionTranslator.IsSecret) == true;

    private const string Forms = "give a path such as runs.db, sqlite:PATH, "
        + "postgresql://USER:PASSWORD@HOST:PORT/DATABASE, a list such as host=HOST dbname=DATABASE, "
        + "or a .conf file that holds one of these as store = ...";

    /// <summary>Reads an address.</summary>
    /// <param name="text">
    /// A path, <c>sqlite:PATH</c>, <c>postgresql://user:password@host:port/database?option=value</c> (or
    /// <c>postgres://</c>) or <c>host=... dbname=...</c> as in libpq, an Npgsql connection string with <c>Host=</c>,
    /// or a file for <see cref="FromFile"/>: <c>@FILE</c>, or a path that ends in <c>.conf</c>.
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
            && !trimmed.AsSpan(Path.GetPathRoot(trimmed.AsSpan()).Length).Contains(':')
            && (File.Exists(trimmed) || PostgresAddressParser.Split(trimmed) is null))
        {
            return FromFile(trimmed);
        }

        return ParsePlain(trimmed);
    }

    /// <summary>
    /// Reads an address from a file of <c>key = value</c> lines, one of them <c>store = ADDRESS</c>.
    /// </summary>
    /// <param name="path">The file. The address may be quoted; # and // begin a comment after a space.</param>
    /// <exception cref="StoreException">The file cannot be read or has another format.</exception>
    public static StoreAddress FromFile(string path)
    {
        (string address, int line) = StoreAddressFileReader.Read(path);
        try
        {
            return ParsePlain(address);
        }
        catch (StoreException e)
        {
            throw new StoreException($"{path}:{line}: {e.Message}", e.InnerException);
        }
    }

    private static StoreAddress ParsePlain(string text)
    {
        if (text.StartsWith("sqlite:", StringComparison.OrdinalIgnoreCase))
        {
            return FromPath(text["sqlite:".Length..]);
        }

        // A name such as dbname=x.db stays a file if runs were stored in it.
        if (!File.Exists(text) && PostgresAddressParser.Split(text) is { } options)
        {
            return new StoreAddress(null, new PostgresOptionTranslator(options));
        }

        int scheme = text.IndexOf("://", StringComparison.Ordinal);
        if (scheme <= 0)
        {
            return FromPath(text);
        }

        string start = PasswordRedactor.Hide(text[..scheme], text[..scheme]);
        throw new StoreException($"A store cannot be reached by '{start}://': {Forms}.");
    }

    /// <summary>Whether an apparent path is really a mistyped PostgreSQL address, whose password would end up in a file
    /// name.</summary>
    private static bool IsMistyped(string path) => PasswordRedactor.AreIn(path)
        && !Path.IsPathRooted(path) && !Path.Exists(path) && !Directory.Exists(Path.GetDirectoryName(path))
        && Path.GetExtension(path) is not (".db" or ".sqlite" or ".sqlite3");

    private static StoreAddress FromPath(string path)
    {
        if (IsMistyped(path))
        {
            throw new StoreException($"The store's address seems to hold a password, but names no server: {Forms}.");
        }

        try
        {
            // No shell expands a ~ in a file or after "sqlite:".
            bool isAtHome = path is ['~', _, ..] && Path.EndsInDirectorySeparator(path[..2]) && !File.Exists(path);
            string full = Path.GetFullPath(isAtHome ? Home + path[1..] : path);
            return Path.EndsInDirectorySeparator(full) || Directory.Exists(full)
                ? throw new StoreException($"The store '{path}' is a folder; give the path of a file in it.")
                : new StoreAddress(full, null);
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException or PathTooLongException)
        {
            throw new StoreException($"The store '{path}' is not a path: {e.Message} Or: {Forms}.", e);
        }
    }
}

/// <summary>Options of a store.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record StoreOptions
{
    /// <summary>Whether to create missing tables and a missing SQLite file.</summary>
    /// <remarks>
    /// If false, opening a missing store throws <see cref="StoreMissingException"/>, and an SQLite file may be
    /// read-only. If true, a read-only file is rejected, since no run could be stored.
    /// </remarks>
    public bool CreateIfMissing { get; init; } = true;

    /// <summary>How long a writer retries before it fails, counted from the first of consecutive failures.</summary>
    public TimeSpan RetryTimeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Maximum number of epochs and snapshots queued for their commit; at least 1.</summary>
    public int Buffer { get; init; } = 4;

    /// <summary>Size in bytes above which a snapshot, an epoch, a description or an ending is stored in pieces of that
    /// size.</summary>
    internal int PieceBytes { get; init; } = 32 << 20;

    /// <summary>How long a writer on another machine counts as alive after its last heartbeat.</summary>
    public TimeSpan Lease { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Receives a message when the database fails or has not answered for 5 s, when it responds again, for options
    /// of the address that have no effect, for a store in another schema, and for a repair. Called on threads of the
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
