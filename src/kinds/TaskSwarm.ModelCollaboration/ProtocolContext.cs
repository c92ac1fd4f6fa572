using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Learning.Models;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Graphs;

namespace TaskSwarm.ModelCollaboration;

/// <summary>The common inputs for building a protocol.</summary>
/// <param name="Scenario">The scenario, to which problems are reported.</param>
/// <param name="Plan">The static configuration common to all protocols.</param>
/// <param name="Names">The members' names, by member number.</param>
internal sealed record ProtocolContext(ScenarioReading Scenario, ModelPlan Plan, IReadOnlyList<string> Names)
{
    /// <summary>Builds the simulation of the members, followed by the protocol's other agents.</summary>
    /// <param name="member">Creates a member by its number.</param>
    /// <param name="servers">The other agents; the first is the leader.</param>
    /// <param name="readers">Creates the readers of a run.</param>
    /// <param name="links">Links of the picture: who talks to whom; null: each member to the first server.</param>
    public Simulation Assemble(
        Func<int, Agent> member, IEnumerable<AgentBlueprint> servers, Func<IReadOnlyList<IRunReader>> readers,
        Func<IEnumerable<AgentLink>>? links = null) =>
        Scenario.Assemble(
        [
            .. Names.Select((name, number) => new AgentBlueprint(name, () => member(number))),
            .. servers.Select((server, place) => server with { IsLeader = place == 0 }),
        ]) with
        {
            CreateReaders = readers,
            Scene = () => new Scene
            {
                Space = SceneSpace.Graph,
                Links = [.. links?.Invoke() ?? Plan.Members.Select(m => new AgentLink(m, Plan.Server))],
                Coordinators = [.. servers.Select((_, server) => new AgentId(Names.Count + server))],
                // Peers exchange models all the time, so none of them is called idle.
                CreateReader = servers.Any() ? () => new TrainingScene() : null,
            },
        };

    public void Refuse(string found, string expected, string? hint = null) =>
        Scenario.Problem(nameof(CollaborationSections.Members), found, expected, hint);

    /// <summary>Rejects members that the protocol does not support.</summary>
    public void Refuse(Func<MemberGroup, bool> which, string found, string expected, string hint)
    {
        if (Plan.Traits.Any(which))
        {
            Refuse(found, expected, hint);
        }
    }

    /// <summary>Rejects members whose models cannot be averaged: other shapes, or pretrained ones.</summary>
    public void RequireOneModel(string protocol)
    {
        Refuse(
            t => t.Hidden is not null, "members with hidden layers of their own",
            $"one shape with the protocol {protocol}",
            "models are combined weight by weight; different shapes can combine their predictions: protocol fusion");
        Refuse(
            t => t.Onnx is not null, "members with an ONNX file", $"members that learn with the protocol {protocol}",
            "such a model answers and does not learn: it can take part in fusion and serving");
    }

    /// <summary>Rejects members with a scaling attack where no updates are reported.</summary>
    public void RefuseScaling(string protocol, string hint) => Refuse(
        t => t.Poison is not null && t.Poison.Factor != 1, "members that multiply their change of the model",
        $"poison: {{ noise: ... }} or {{ labels: ... }} with the protocol {protocol}", hint);

    /// <summary>Rejects members with an attack on parameters where only their labels can be false.</summary>
    public void RefuseFalseModels(string hint) => Refuse(
        t => t.Poison is { LabelShift: 0 }, "members that report false models", "only poison: { labels: ... } here",
        hint);

    /// <summary>The configuration of decentralised members; null and a problem if the graph is invalid.</summary>
    public PeerPlan? PlanPeers(string protocol, Located<GraphSection> graph, SgdSettings settings)
    {
        if (Scenario.MakeGraph(graph, Names.Count, "members") is not { } made)
        {
            return null;
        }

        RequireOneModel(protocol);

        // An image has only one label, so shards must not overlap.
        IEnumerable<int> images = Plan.Shards.SelectMany(shard => shard);
        if (Plan.Traits.Any(t => t.Poison is { LabelShift: > 0 }) && images.Distinct().Count() < images.Count())
        {
            Refuse(
                "members that learn false labels of images which others have too",
                "data.split: identical or by-class", "with data.split: whole members share images");
        }

        return new PeerPlan(Plan, made, settings);
    }
}
