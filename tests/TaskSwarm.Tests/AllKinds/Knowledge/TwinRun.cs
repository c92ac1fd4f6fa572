using System.Collections;
using System.Reflection;
using Shouldly;
using TaskSwarm.Crews.Machines;
using TaskSwarm.FormationFlight;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Runs;
using static System.FormattableString;

namespace TaskSwarm.Tests.AllKinds.Knowledge;

/// <summary>One of two runs that are compared: the events of its agents, and their messages of negotiations.</summary>
internal sealed class TwinRun
{
    private readonly Notebook _notes = new();
    private readonly RunResult _result;
    private readonly string _description;

    public TwinRun(Simulation simulation, string description)
    {
        _description = description;
        bool hasLeader = simulation.Agents.Any(agent => agent.IsLeader);
        Simulation noted = simulation with
        {
            Agents = hasLeader ? simulation.Agents : [.. simulation.Agents.Select(a => Listening(a, simulation))],
            CreateReaders = () => [.. simulation.CreateReaders(), _notes],
        };
        _result = SequentialHost.Run(new RunCore(noted, regions: 1) { Observer = _notes });
        _result.Outcome.ShouldBe(RunOutcome.Completed, $"{_result.Failure} in {description}");
        _result.Violations.ShouldBeEmpty(description);
    }

    /// <summary>
    /// Checks that all agents but some behave as in a twin, until one of them senses a difference. That is the law for
    /// agents that no message from the excepted ones can reach. An observer may end one of the runs earlier.
    /// </summary>
    /// <returns>How many events and messages were the same.</returns>
    public int ShouldAgreeWith(TwinRun twin, IReadOnlyCollection<string> except)
    {
        var end = SimTime.Min(_result.SimulatedTime, twin._result.SimulatedTime);
        Note[] own = NotesOf(except, end);
        Note[] other = twin.NotesOf(except, end);
        int same = own.Zip(other).TakeWhile(pair => AreEqual(pair.First, pair.Second)).Count();
        Note[] parting = [.. own.Skip(same).Take(1), .. other.Skip(same).Take(1)];
        if (parting.Length > 0)
        {
            SimTime at = parting.Min(note => note.At);
            int first = parting.Where(note => note.At == at).Min(note => note.Agent);
            bool isSensed = parting.Any(note => note.At == at && note.Agent == first && note.What is Sensed)
                || own.Concat(other).Any(note => note.At == at && IsSensation(note.What));
            IEnumerable<string> told = parting.Select(
                note => $"{note.At} {_result.AgentNames[note.Agent]}: {TextOf(note.What)}");
            isSensed.ShouldBeTrue($"{string.Join('\n', told)}\nin {_description}\nand {twin._description}");
        }

        return same;
    }

    /// <summary>Kinds without a leader have few messages of negotiations, so all that their agents get is compared.
    /// </summary>
    private AgentBlueprint Listening(AgentBlueprint blueprint, Simulation simulation)
    {
        void Note(AgentContext context, AgentId sender, IMessage message)
        {
            string text = $"{context.NameOf(sender)}: {TextOf(message)}";
            object what = simulation.Agents[sender.Index].IsEnvironment ? new Sensed(text) : text;
            _notes.Inputs.Add(new Note(context.Now, context.Self.Index, what));
        }

        return blueprint.IsEnvironment
            ? blueprint
            : blueprint with { Create = () => new ListeningAgent(blueprint.Create(), Note) };
    }

    /// <summary>Whether an event tells what an agent has met in the world, where the excepted ones act too.</summary>
    private static bool IsSensation(object what) =>
        what is LoadMissed or PartSought or DronesCollided or DroneFell { Cause.Data: FlightReason.HitDrone };

    private static bool AreEqual(Note one, Note other) => (one.At, one.Agent) == (other.At, other.Agent)
        && (one.What.Equals(other.What) || TextOf(one.What) == TextOf(other.What));

    /// <summary>A value with all its parts; records compare lists by reference.</summary>
    private static string TextOf(object? value) => value switch
    {
        null or string or IFormattable or bool => Invariant($"{value}"),
        IEnumerable items => $"[{string.Join(' ', items.Cast<object>().Select(TextOf))}]",
        _ => $"{value.GetType().Name}({string.Join(' ', PartsOf(value).Select(TextOf))})",
    };

    private static IEnumerable<object?> PartsOf(object value)
    {
        const BindingFlags Own =
            BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
        for (Type? type = value.GetType(); type is not null; type = type.BaseType)
        {
            foreach (FieldInfo field in type.GetFields(Own))
            {
                yield return field.GetValue(value);
            }
        }
    }

    /// <summary>In an order that does not depend on the windows, which the excepted agents shift.</summary>
    private Note[] NotesOf(IReadOnlyCollection<string> except, SimTime end)
    {
        // Roads and fields are the world, in which the excepted agents act too.
        bool isWorldApart = _notes.Inputs.Count > 0;
        bool[] counts =
        [
            .. _result.AgentNames.Select((name, agent) =>
                !except.Contains(name) && !(isWorldApart && _result.Simulation.Agents[agent].IsEnvironment)),
        ];
        return
        [
            .. _notes.Inputs.Concat(_notes.Events).Concat(_notes.Messages)
                .Where(note => note.At < end && note.Agent >= 0 && counts[note.Agent])
                .OrderBy(note => (note.At.Micros, note.Agent)),
        ];
    }

    private readonly record struct Note(SimTime At, int Agent, object What);

    /// <summary>What a road or a field has shown an agent.</summary>
    private sealed record Sensed(string Text);

    /// <summary>An observer gets all that agents say; a reader only what counts where leaders are parted.</summary>
    private sealed class Notebook : IMessageReader, IRunObserver
    {
        public List<Note> Inputs { get; } = [];

        public List<Note> Events { get; } = [];

        public List<Note> Messages { get; } = [];

        public void OnOpen(in Window window)
        {
        }

        public void OnEvent(in EventRecord record)
        {
        }

        public void OnCommit(RunCore run, in WindowTally tally)
        {
            foreach (EventRecord record in tally.Events)
            {
                // The true distance to the nearest drone is measured for the reports; the drone does not know it.
                DomainEvent what = record.Event is DroneSampled sample ? sample with { Closest = 0 } : record.Event;
                Events.Add(new Note(record.Time, record.Agent.Index, what));
            }
        }

        public void OnMessage(in MessageRecord record) =>
            Messages.Add(new Note(record.Time, record.Agent.Index, (record.IsSent, record.Peer, record.Message)));
    }
}
