using System.Reflection;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm;

/// <summary>
/// Ends a run in which an object that several agents hold has changed: their threads would decide the result. A type
/// does not tell whether a list is only read, so its content is compared, after 1, 4, 16, ... windows and at the end.
/// </summary>
internal sealed class SharedObjectWatch : IAgentInspector
{
    [Transient]
    private List<Shared>? _shared;
    [Transient]
    private long _windows;
    [Transient]
    private long _nextCheck = 1;

    /// <summary>What has changed, and the remedy; null if nothing has.</summary>
    [Transient]
    public string? Complaint { get; private set; }

    public void OnEvent(in EventRecord record)
    {
    }

    public RunFailure? Inspect(RunCore run, SimTime next, bool isEnd)
    {
        if (_shared is null)
        {
            _shared = Find(run.Cells);
        }
        else if (Complaint is null && (++_windows == _nextCheck || isEnd))
        {
            _nextCheck *= 4;
            return _shared.Find(static s => ObjectGraph.Fingerprint(s.Value) != s.Fingerprint) is Shared changed
                ? Complain(run, changed)
                : null;
        }

        return null;
    }

    private RunFailure Complain(RunCore run, Shared changed)
    {
        (AgentCell first, AgentCell second, FieldInfo field) = (changed.First, changed.Second, changed.Field);
        Complaint = $"{first.Name} and {second.Name} share one {SourceNames.Of(changed.Value.GetType())}, by "
            + $"{field.DeclaringType!.Name}.{ObjectLayout.NameOf(field)}, and it was changed during the run, so "
            + "threads would decide the result. Give each agent its own, made in the function given to Add. To collect "
            + "results, call context.Emit and read result.Events<T>(), or read the agents by result.Agents<T>(); to "
            + "share state, let one agent own it and send it messages.";
        return new RunFailure(
            second.Name, run.Window.Start, "a shared object", Complaint, run.Simulation.Seed, Complaint);
    }

    /// <summary>The objects that can be reached from more than one agent.</summary>
    private static List<Shared> Find(IReadOnlyList<AgentCell> cells)
    {
        // Null once an object is known to be shared: what it holds is then shared too, and is not visited again.
        var owners = new Dictionary<object, AgentCell?>(cells.Count, ReferenceEqualityComparer.Instance);
        foreach (AgentCell cell in cells)
        {
            owners[cell.Agent] = cell;
        }

        List<Shared> shared = [];
        var open = new Stack<object>();
        foreach (AgentCell cell in cells)
        {
            foreach (FieldInfo field in ObjectGraph.LinksOf(cell.Agent))
            {
                if (field.GetValue(cell.Agent) is object held && ObjectGraph.IsOpen(held))
                {
                    open.Push(held);
                }

                while (open.TryPop(out object? part))
                {
                    if (part is not ValueType && !owners.TryAdd(part, cell))
                    {
                        if (owners[part] is not AgentCell first || first == cell)
                        {
                            continue;
                        }

                        owners[part] = null;
                        shared.Add(new Shared(part, ObjectGraph.Fingerprint(part), first, cell, field));
                    }

                    ObjectGraph.PushParts(part, open);
                }
            }
        }

        return shared;
    }

    private sealed record Shared(object Value, ulong Fingerprint, AgentCell First, AgentCell Second, FieldInfo Field);
}
