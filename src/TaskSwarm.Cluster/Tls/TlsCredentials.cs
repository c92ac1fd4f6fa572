using System.Globalization;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Akka.Configuration;

namespace TaskSwarm.Cluster.Tls;

/// <summary>
/// This process's certificate and its trusted authorities. Opens mutually authenticated TLS connections (mTLS) between
/// members.
/// </summary>
internal sealed class TlsCredentials
{
    private readonly SslStreamCertificateContext _own;
    private readonly X509Certificate2Collection _authorities = [];
    private readonly string? _authorityFile;
    private readonly bool _validates;
    private readonly bool _isMutual;
    private readonly bool _validatesHost;

    private TlsCredentials(Config ssl)
    {
        _validates = !ssl.GetBoolean("suppress-validation", false);
        _isMutual = ssl.GetBoolean("require-mutual-authentication", true);
        _validatesHost = ssl.GetBoolean("validate-certificate-hostname", false);
        _own = Own(ssl.GetString("certificate.path", ""), ssl.GetString("certificate.password", ""));
        if (ssl.GetString("authority", "") is { Length: > 0 } file)
        {
            _authorityFile = file;
            Load("authority", file, () => _authorities.ImportFromPemFile(file));
            if (_authorities.Count == 0)
            {
                throw new ClusterSetupException($"authority {file}: holds no certificate in PEM format");
            }
        }
    }

    /// <summary>Reads the <c>ssl</c> section of the transport's settings; null if encryption is off.</summary>
    /// <exception cref="ClusterSetupException">A certificate cannot be used.</exception>
    public static TlsCredentials? Of(Config transport) => transport.GetBoolean("enable-ssl", false)
        ? new TlsCredentials(transport.GetConfig("ssl"))
        : null;

    /// <summary>Encrypts a connection that this process opened.</summary>
    /// <param name="connection">The connection; closed with the result, or on failure.</param>
    /// <param name="host">The name or address of the peer.</param>
    /// <param name="stop">Cancels the handshake.</param>
    /// <exception cref="AuthenticationException">One side rejected the other's certificate; the message names the
    /// certificate and the reason.</exception>
    public async Task<SslStream> ConnectAsync(Stream connection, string host, CancellationToken stop)
    {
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
                    ClientCertificateContext = _own,
                    CertificateChainPolicy = Policy(),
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
                objection ?? $"it refuses this process's certificate {Name(_own.TargetCertificate)}", e);
        }
    }

    /// <summary>Encrypts a connection that another process opened.</summary>
    /// <exception cref="IOException">The peer is gone.</exception>
    /// <exception cref="AuthenticationException">One side rejected the other's certificate; the message names the
    /// certificate and the reason.</exception>
    public async Task<SslStream> AcceptAsync(Stream connection, CancellationToken stop)
    {
        string? objection = null;
        var stream = new SslStream(connection);
        try
        {
            await stream.AuthenticateAsServerAsync(
                new SslServerAuthenticationOptions
                {
                    AllowTlsResume = false,
                    ServerCertificateContext = _own,
                    ClientCertificateRequired = _isMutual,
                    CertificateChainPolicy = Policy(),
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

    private static SslStreamCertificateContext Own(string file, string password)
    {
        if (file.Length == 0)
        {
            throw new ClusterSetupException("TLS needs a certificate: ssl.certificate.path names no file");
        }

        X509Certificate2Collection all = [];
        Load("certificate", file, () => all = X509CertificateLoader.LoadPkcs12CollectionFromFile(file, password));
        X509Certificate2 own = all.FirstOrDefault(static c => c.HasPrivateKey)
            ?? throw new ClusterSetupException($"certificate {file}: holds no private key");
        DateTime now = TimeProvider.System.GetLocalNow().DateTime;
        if (now < own.NotBefore || now > own.NotAfter)
        {
            throw new ClusterSetupException($"certificate {file}: {Dates(own)}");
        }

        return SslStreamCertificateContext.Create(own, all, offline: true);
    }

    private static void Load(string what, string file, Action load)
    {
        try
        {
            load();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new ClusterSetupException($"{what} {file}: cannot be read ({Innermost(e)})", e);
        }
    }

    private X509ChainPolicy Policy()
    {
        var policy = new X509ChainPolicy
        {
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        if (_authorities.Count > 0)
        {
            policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
            policy.CustomTrustStore.AddRange(_authorities);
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
            : string.Join(", ", flaws.Select(static f => f.StatusInformation.Trim()));
    }

    private static string Name(X509Certificate2 certificate) => $"\"{certificate.Subject}\"";

    private static string Dates(X509Certificate2 certificate) => string.Create(
        CultureInfo.InvariantCulture,
        $"is valid from {certificate.NotBefore:yyyy-MM-dd HH:mm} to {certificate.NotAfter:yyyy-MM-dd HH:mm} only");

    private static string Innermost(Exception e) => e.GetBaseException().Message.ReplaceLineEndings(" ").TrimEnd('.');
}

/// <summary>A TLS handshake has failed for another reason than a rejected certificate.</summary>
internal sealed class TlsHandshakeException(string message, Exception cause) : AuthenticationException(message, cause);
