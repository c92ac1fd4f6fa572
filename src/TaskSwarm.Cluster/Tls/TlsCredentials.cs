using System.Globalization;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Akka.Configuration;

namespace TaskSwarm.Cluster.Tls;

/// <summary>
/// This process's certificate and its trusted authorities. Opens mutually authenticated TLS connections (mTLS) between
/// members.
/// </summary>
internal sealed class TlsCredentials
{
    /// <summary>The minimum time between two reloads of the certificate files, as in Akka.</summary>
    private static readonly TimeSpan ReadInterval = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly TimeProvider _time;
    private readonly StoredCertificate? _stored;
    private readonly string _path;
    private readonly string _password;
    private readonly string? _authorityFile;
    private readonly bool _validates;
    private readonly bool _isMutual;
    private readonly bool _validatesHost;
    private Loaded _loaded;
    private long _readAt;
    private string? _lastProblem;

    private TlsCredentials(Config transport, TimeProvider time)
    {
        Config ssl = transport.GetConfig("ssl");
        _time = time;
        _stored = StoredCertificate.Of(transport);
        _validates = !ssl.GetBoolean("suppress-validation", false);
        _isMutual = ssl.GetBoolean("require-mutual-authentication", true);
        _validatesHost = ssl.GetBoolean("validate-certificate-hostname", false);
        _path = ssl.GetString("certificate.path", "");
        _password = ssl.GetString("certificate.password", "");
        _authorityFile = ssl.GetString("authority", "") is { Length: > 0 } file ? file : null;
        _loaded = new Loaded(Own(), Authorities());
        _readAt = time.GetTimestamp();
    }

    /// <summary>Receives the reason why renewed files cannot be used, once.</summary>
    public Action<string>? Warn { get; set; }

    /// <summary>Whether only members pass the handshake. That takes an authority of the user's own, since those that a
    /// machine trusts sign certificates for anybody.</summary>
    public bool AuthenticatesMembers => _validates && _isMutual && _authorityFile is not null;

    /// <summary>Reads the <c>ssl</c> section of the transport's settings; null if encryption is off.</summary>
    /// <exception cref="ClusterSetupException">A certificate cannot be used.</exception>
    public static TlsCredentials? Of(Config transport, TimeProvider? time = null) =>
        transport.GetBoolean("enable-ssl", false) ? new TlsCredentials(transport, time ?? TimeProvider.System) : null;

    /// <summary>Encrypts a connection that this process opened.</summary>
    /// <param name="connection">The connection; closed with the result, or on failure.</param>
    /// <param name="host">The name or address of the peer.</param>
    /// <param name="stop">Cancels the handshake.</param>
    /// <exception cref="AuthenticationException">One side rejected the other's certificate; the message names the
    /// certificate and the reason.</exception>
    public async Task<SslStream> ConnectAsync(Stream connection, string host, CancellationToken stop)
    {
        Loaded loaded = Current();
        string? objection = null;
        bool isAccepted = false;
        var stream = new SslStream(connection);
        try
        {
            await stream.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    TargetHost = host.Trim('[', ']'),
                    AllowTlsResume = false,
                    ClientCertificateContext = loaded.Own,
                    CertificateChainPolicy = Policy(loaded.Authorities),
                    RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                        (objection = Objection(certificate, chain, errors)) is null,
                },
                stop);
            // The client completes the handshake before the server has validated the client's certificate.
            isAccepted = true;
            await stream.ReadExactlyAsync(new byte[1], stop);
            return stream;
        }
        catch (Exception e)
        {
            await stream.DisposeAsync();
            if (e is not (AuthenticationException or IOException))
            {
                throw;
            }

            if (objection is null && !isAccepted)
            {
                throw new TlsHandshakeException($"the TLS handshake failed ({Innermost(e)})", e);
            }

            throw new AuthenticationException(
                objection ?? $"it refuses this process's certificate {Name(loaded.Own.TargetCertificate)}", e);
        }
    }

    /// <summary>Encrypts a connection that another process opened.</summary>
    /// <exception cref="IOException">The peer is gone.</exception>
    /// <exception cref="AuthenticationException">One side rejected the other's certificate; the message names the
    /// certificate and the reason.</exception>
    public async Task<SslStream> AcceptAsync(Stream connection, CancellationToken stop)
    {
        Loaded loaded = Current();
        string? objection = null;
        var stream = new SslStream(connection);
        try
        {
            await stream.AuthenticateAsServerAsync(
                new SslServerAuthenticationOptions
                {
                    AllowTlsResume = false,
                    ServerCertificateContext = loaded.Own,
                    ClientCertificateRequired = _isMutual,
                    CertificateChainPolicy = Policy(loaded.Authorities),
                    RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                        !_isMutual || (objection = Objection(certificate, chain, errors)) is null,
                },
                stop);
            await stream.WriteAsync(new byte[1], stop);
            return stream;
        }
        catch (AuthenticationException e)
        {
            await stream.DisposeAsync();
            throw new AuthenticationException(objection ?? $"the TLS handshake failed ({Innermost(e)})", e);
        }
    }

    /// <summary>The certificates for a new connection. Open connections keep theirs.</summary>
    private Loaded Current()
    {
        lock (_lock)
        {
            if (_time.GetElapsedTime(_readAt) < ReadInterval)
            {
                return _loaded;
            }

            _readAt = _time.GetTimestamp();
            try
            {
                _loaded = new Loaded(Own(), Authorities());
                _lastProblem = null;
            }
            catch (ClusterSetupException e)
            {
                if (e.Message != _lastProblem)
                {
                    Warn?.Invoke($"{e.Message}; the certificates that were read before stay in use.");
                }

                _lastProblem = e.Message;
            }

            return _loaded;
        }
    }

    private SslStreamCertificateContext Own()
    {
        if (_stored is null && _path.Length == 0)
        {
            throw new ClusterSetupException("TLS needs a certificate: ssl.certificate.path names no file");
        }

        DateTime now = _time.GetLocalNow().DateTime;
        string place = _stored?.Name ?? _path;
        X509Certificate2[] all = [];
        Load("certificate", place, () => all = _stored?.Read(now) ?? CertificateLoader.Read(_path, _password, now));
        if (all is not [X509Certificate2 own, ..])
        {
            throw new ClusterSetupException($"certificate {place}: {WhyMissing()}");
        }

        return CertificateLoader.IsValid(own, now)
            ? SslStreamCertificateContext.Create(own, [.. all], offline: true)
            : throw new ClusterSetupException($"certificate {place}: {Dates(own)}");
    }

    private string WhyMissing()
    {
        if (_stored is not null)
        {
            return "is not there, or has no private key; import it with its key";
        }

        return Directory.Exists(_path)
            ? "holds no private key that can be read with its certificate and this password"
            : "holds no private key; that of a PEM file may also be in a .key or .pem file beside it";
    }

    private X509Certificate2Collection Authorities()
    {
        X509Certificate2Collection all = [];
        if (_authorityFile is null)
        {
            return all;
        }

        Load("authority", _authorityFile, () => all.ImportFromPemFile(_authorityFile));
        return all.Count > 0
            ? all
            : throw new ClusterSetupException($"authority {_authorityFile}: holds no certificate in PEM format");
    }

    private static void Load(string what, string file, Action load)
    {
        try
        {
            load();
        }
        catch (Exception e) when (CertificateLoader.IsUnreadable(e))
        {
            throw new ClusterSetupException($"{what} {file}: cannot be read ({Innermost(e)})", e);
        }
    }

    private static X509ChainPolicy Policy(X509Certificate2Collection authorities)
    {
        var policy = new X509ChainPolicy
        {
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        if (authorities.Count > 0)
        {
            policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
            policy.CustomTrustStore.AddRange(authorities);
        }

        return policy;
    }

    /// <summary>Why the peer's certificate is rejected; null if it is valid.</summary>
    private string? Objection(X509Certificate? shown, X509Chain? chain, SslPolicyErrors errors)
    {
        if (shown is not X509Certificate2 certificate)
        {
            return "it presents no certificate";
        }

        if (!_validates)
        {
            return null;
        }

        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors))
        {
            return $"its certificate {Name(certificate)} {Flaw(certificate, chain)}";
        }

        return _validatesHost && errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch)
            ? $"its certificate {Name(certificate)} is for another host"
            : null;
    }

    private string Flaw(X509Certificate2 certificate, X509Chain? chain)
    {
        X509ChainStatus[] flaws = chain?.ChainStatus ?? [];
        if (flaws.Any(static f => f.Status is X509ChainStatusFlags.UntrustedRoot or X509ChainStatusFlags.PartialChain))
        {
            return $"of {certificate.Issuer} is signed by no authority " + (_authorityFile is null
                ? "that this machine trusts; ssl.authority names a file with others"
                : $"in {_authorityFile}");
        }

        return flaws.Any(static f => f.Status == X509ChainStatusFlags.NotTimeValid)
            ? Dates(certificate)
            : string.Join(", ", flaws.Select(TextOf));
    }

    private static string TextOf(X509ChainStatus flaw) => flaw.Status == X509ChainStatusFlags.NotValidForUsage
        ? "lacks an extended key usage; expected both serverAuth and clientAuth"
        : flaw.StatusInformation.Trim();

    private static string Name(X509Certificate2 certificate) => $"\"{certificate.Subject}\"";

    private static string Dates(X509Certificate2 certificate) => string.Create(
        CultureInfo.InvariantCulture,
        $"is valid from {certificate.NotBefore:yyyy-MM-dd HH:mm} to {certificate.NotAfter:yyyy-MM-dd HH:mm} only");

    private static string Innermost(Exception e) => e.GetBaseException().Message.ReplaceLineEndings(" ").TrimEnd('.');

    private sealed record Loaded(SslStreamCertificateContext Own, X509Certificate2Collection Authorities);
}

/// <summary>A TLS handshake has failed for another reason than a rejected certificate.</summary>
internal sealed class TlsHandshakeException(string message, Exception cause) : AuthenticationException(message, cause);
