using System.Collections;
using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Monitors;

/// <summary>
/// A reader that checks an invariant of the run. A violation is an error of the run: it appears in the summary and the
/// JSON object and makes the exit code 1. Lost messages, network cuts and crashes must not cause false alarms.
/// </summary>
public interface IRunMonitor : IRunReader
{
    /// <summary>Violations in the order of the run; empty in a correct run.</summary>
    IReadOnlyList<Violation> Violations { get; }
}

/// <summary>A violated invariant.</summary>
/// <param name="Law">The invariant in a word or two, such as <c>contract net</c>.</param>
/// <param name="Time">Simulated time.</param>
/// <param name="Agent">The responsible agent; <see cref="AgentId.None"/> if there is no single one.</param>
/// <param name="Conversation">The conversation or task; null for none.</param>
/// <param name="Message">Description that continues the agent's name: <c>proposes without a call</c>.</param>
public sealed record Violation(string Law, SimTime Time, AgentId Agent, string? Conversation, string Message)
{
    /// <summary>Display text: invariant, agent, time, conversation and description.</summary>
    /// <param name="agentNames">Every agent's name, by number.</param>
    public string ToText(IReadOnlyList<string> agentNames)
    {
        bool isNamed = Agent.Index >= 0 && Agent.Index < agentNames.Count;
        return Text(isNamed ? agentNames[Agent.Index] + " " : "");
    }

    /// <inheritdoc/>
    public override string ToString() => Text(Agent.Index >= 0 ? Agent + " " : "");

    private string Text(string agent) =>
        $"{Law}: {agent}at {Time}{(Conversation is null ? "" : $" in {Conversation}")}: {Message}";
}

/// <summary>A monitor's violations, up to a limit: a faulty agent may cause one with every message.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ViolationList : IReadOnlyList<Violation>
{
    /// <summary>Maximum number of violations kept; one more entry reports that there were others.</summary>
    public const int MaxKept = 1000;

    private readonly List<Violation> _items = [];

    /// <inheritdoc/>
    public int Count => _items.Count;

    /// <inheritdoc/>
    public Violation this[int index] => _items[index];

    /// <summary>Adds a violation, up to the limit.</summary>
    public void Add(Violation violation)
    {
        if (_items.Count <= MaxKept)
        {
            string last = FormattableString.Invariant($" (only the first {MaxKept} violations are listed)");
            _items.Add(_items.Count < MaxKept ? violation : violation with { Message = violation.Message + last });
        }
    }

    /// <inheritdoc/>
    public IEnumerator<Violation> GetEnumerator() => _items.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
