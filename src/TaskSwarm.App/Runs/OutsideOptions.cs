using System.CommandLine;
using System.Net.Sockets;
using System.Text;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting.Answers;
using TaskSwarm.Kernel.Answers;

namespace TaskSwarm.App.Runs;

/// <summary>The options of commands that may ask outside a run. They decide where it stops, never its result.</summary>
internal sealed class OutsideOptions
{
    private const double MostUsd = 1e6;

    private readonly Option<int?> _maxTokens = Options.WholeNumber(
        "--max-tokens", int.MaxValue, "Stop before live models have used more tokens (default: 1000000)");

    private readonly Option<double?> _maxUsd = Options.NumberAboveZero(
        "--max-usd", MostUsd, "Stop before live models have cost more US dollars (default: 1)");

    private readonly Option<bool> _askLive = Options.Flag(
        "--ask-live", "Allow the scenario's API keys to go to the servers that it names, now and later");

    public Option<bool> Stdio { get; } = Options.Flag(
        "--ask-stdio", "Ask for outside bids, awards or protocols on standard output and input");

    public Option[] All => [_maxTokens, _maxUsd, _askLive, Stdio];

    /// <exception cref="UsageException">Nodes would have to reach this process's streams.</exception>
    public ExternalQuerySettings Read(ParseResult parsed, Terminal terminal, bool hasNodes)
    {
        bool asksStdio = parsed.GetValue(Stdio);
        if (asksStdio && hasNodes)
        {
            throw new UsageException("--ask-stdio: nodes cannot ask this process; expected no --nodes or --seed-nodes");
        }

        return new ExternalQuerySettings
        {
            MaxTokens = parsed.GetValue(_maxTokens) ?? ExternalQuerySettings.UsualMaxTokens,
            MaxUsd = parsed.GetValue(_maxUsd) ?? ExternalQuerySettings.UsualMaxUsd,
            Rules = asksStdio ? OnStandardStreams() : null,
            Clients = terminal.ChatClients,
            Notice = terminal.Error.WriteLine,
        };
    }

    /// <summary>Lets the user allow the uses of keys that are new. A run stops if it needs one that is not allowed.
    /// </summary>
    public void AllowKeys(ParseResult parsed, Terminal terminal, AllowedKeys keys, IEnumerable<ChatEndpoint> models)
    {
        foreach (KeyUse use in models.Select(KeyUse.Of).OfType<KeyUse>().Distinct())
        {
            string what = $"the key in {use.Variable} to {use.Server}";
            if (keys.Contains(use) || !(parsed.GetValue(_askLive) || terminal.Agrees($"Send {what}, now and later?")))
            {
                continue;
            }

            terminal.Error.WriteLine(keys.Add(use) is string trouble
                ? $"warning: only this process may send {what}, since the answer cannot be kept: {trouble}"
                : $"Allowed to send {what}. To undo that, delete its line in {keys.FilePath}.");
        }
    }

    private static ExternalProgramResponder OnStandardStreams() => new(
        Console.OpenStandardOutput(), new StreamReader(Console.OpenStandardInput(), Encoding.UTF8), InputProbe());

    /// <summary>On Unix, a socket can poll any descriptor. It is never closed, like the standard input itself.
    /// </summary>
    private static Func<bool> InputProbe()
    {
        if (OperatingSystem.IsWindows())
        {
            return static () => true;
        }

        var input = new Socket(new SafeSocketHandle(0, ownsHandle: false));
        return () => input.Poll(0, SelectMode.SelectRead);
    }
}
