using System.Text.Encodings.Web;
using System.Text.Json;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Experiments.Stress;

/// <summary>Something that goes wrong in a run, as settings of its scenario.</summary>
internal abstract record Trouble
{
    /// <summary>A trouble is made milder by this factor at a time.</summary>
    private const int Step = 2;

    /// <summary>The assignments for <c>--set</c>.</summary>
    public abstract IReadOnlyList<string> Settings { get; }

    /// <summary>What happens, in words.</summary>
    public abstract string Text { get; }

    /// <summary>The same for troubles that differ only in their instant or size.</summary>
    public abstract string Subject { get; }

    /// <summary>The troubles that are one step milder.</summary>
    public abstract IEnumerable<Trouble> Milder { get; }

    /// <summary>Until when a run with the trouble is the calm one. An agent that will restart takes checkpoints from
    /// the start on.</summary>
    public virtual SimTime SameUntil => SimTime.Zero;

    private static string TimeOf(SimDuration time) => Readable.Time(time.Seconds);

    /// <summary>Names may contain any character, so all but plain ones are quoted.</summary>
    public static string Quoted(string name) =>
        char.IsAsciiLetter(name[0]) && name.All(static c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '*')
            ? name
            : $"\"{JsonEncodedText.Encode(name, JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}\"";

    private static SimDuration Shorter(SimDuration time) => RoundTime.Of(time.Seconds / Step);

    /// <summary>An agent crashes at a time from the start of the run, and is down for <paramref name="Repair"/>; if it
    /// stays down, that is the next milder case.</summary>
    public sealed record Crash(string Agent, SimDuration At, SimDuration Repair, bool IsPermanent) : Trouble
    {
        public override IReadOnlyList<string> Settings =>
        [
            $"faults[]={{at: {At}, crash: {Quoted(Agent)}, {(IsPermanent ? "permanent: true" : $"repair: {Repair}")}}}",
        ];

        public override string Text =>
            $"{Agent} is {(IsPermanent ? "lost" : $"down for {TimeOf(Repair)}")} at {TimeOf(At)}";

        public override string Subject => "crash " + Agent;

        public override SimTime SameUntil => IsPermanent ? SimTime.Zero + At : SimTime.Zero;

        public override IEnumerable<Trouble> Milder
        {
            get
            {
                if (IsPermanent)
                {
                    return [this with { IsPermanent = false }];
                }

                return Shorter(Repair) < Repair ? [this with { Repair = Shorter(Repair) }] : [];
            }
        }
    }

    /// <summary>Some agents are cut off from all others for a while.</summary>
    public sealed record Cut(IReadOnlyList<string> Agents, SimDuration At, SimDuration For) : Trouble
    {
        public override IReadOnlyList<string> Settings =>
            [$"faults[]={{at: {At}, cut: {{between: [{string.Join(", ", Agents.Select(Quoted))}]}}, for: {For}}}"];

        public override string Text =>
            (Agents.Count == 1 ? $"{Agents[0]} is" : Invariant($"{Agents[0]} and {Agents.Count - 1} more are"))
            + $" cut off for {TimeOf(For)} at {TimeOf(At)}";

        public override string Subject => Invariant($"cut {Agents[0]} {Agents.Count}");

        public override SimTime SameUntil => SimTime.Zero + At;

        public override IEnumerable<Trouble> Milder => Shorter(For) < For ? [this with { For = Shorter(For) }] : [];
    }

    /// <summary>The network loses a share of all messages, in percent.</summary>
    public sealed record Loss(int Percent) : Trouble
    {
        public override IReadOnlyList<string> Settings => [Invariant($"network.loss={Percent}%")];

        public override string Text => Invariant($"{Percent} % of messages are lost");

        public override string Subject => "loss";

        public override IEnumerable<Trouble> Milder => Percent > 5 ? [new Loss(Percent - 5)] : [];
    }

    /// <summary>Each message takes up to some time longer.</summary>
    public sealed record Delay(SimDuration Jitter) : Trouble
    {
        public override IReadOnlyList<string> Settings => [$"network.jitter={Jitter}"];

        public override string Text => $"messages take up to {TimeOf(Jitter)} longer";

        public override string Subject => "delay";

        public override IEnumerable<Trouble> Milder => Shorter(Jitter) < Jitter ? [new Delay(Shorter(Jitter))] : [];
    }

    /// <summary>A condition at one of its levels.</summary>
    public sealed record Strained(string Name, StrainLevel Level) : Trouble
    {
        public override IReadOnlyList<string> Settings => Level.Settings;

        public override string Text => $"the {Name} is {Level.Text}";

        public override string Subject => "strain " + Name;

        public override IEnumerable<Trouble> Milder => [];
    }

    public sealed record Pair(Trouble First, Trouble Second) : Trouble
    {
        public override IReadOnlyList<string> Settings => [.. First.Settings, .. Second.Settings];

        public override string Text => $"{First.Text}, and {Second.Text}";

        public override string Subject => $"{First.Subject}, {Second.Subject}";

        public override SimTime SameUntil => SimTime.Min(First.SameUntil, Second.SameUntil);

        public override IEnumerable<Trouble> Milder => First.Milder.Select(milder => this with { First = milder })
            .Concat(Second.Milder.Select(milder => this with { Second = milder }));
    }
}

/// <summary>Times that people can read and type.</summary>
internal static class RoundTime
{
    /// <summary>A time of at least a millisecond, cut to two digits of minutes, seconds or milliseconds.</summary>
    public static SimDuration Of(double seconds)
    {
        long unit = seconds switch
        {
            >= 600 => 60_000,
            >= 10 => 1000,
            _ => 1,
        };
        long count = Math.Max(1, (long)(seconds * 1000 / unit));
        for (; count >= 100; count /= 10)
        {
            unit *= 10;
        }

        return SimDuration.FromMillis(count * unit);
    }
}
