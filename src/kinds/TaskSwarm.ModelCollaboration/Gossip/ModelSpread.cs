using TaskSwarm.Scenarios.Graphs;

namespace TaskSwarm.ModelCollaboration.Gossip;

/// <summary>
/// How far apart the projections of the members' models are. A change of one model costs as much as it has neighbours.
/// </summary>
/// <remarks>The sums are computed anew when as many models have changed as there are, or when the disagreement has
/// halved: rounding errors of earlier, larger sums would otherwise swamp it.</remarks>
internal sealed class ModelSpread(InteractionGraph graph)
{
    private readonly double[][] _models = [.. Enumerable.Repeat(Array.Empty<double>(), graph.Count)];
    private int _missing = graph.Count;
    private int _changes;
    private double _peak;

    // Sums over the models' offsets from a centre and over their squares, and the expected loss of an exchange.
    private double[] _centre = [];
    private double[] _offsets = [];
    private double _squares;
    private double _loss;

    /// <summary>Whether every member has a model; only then there are measures.</summary>
    public bool IsComplete => _missing == 0;

    /// <summary>Sum of squared distances of all models from their mean.</summary>
    public double Squared => Math.Max(0, _squares - (_offsets.Sum(static x => x * x) / _models.Length));

    /// <summary>The factor by which the next exchange is expected to reduce <see cref="Squared"/>, if that is above 0.
    /// </summary>
    public double ExpectedFactor => 1 - (_loss / Squared);

    public double[] Mean => Disagreement.Mean(_models);

    public bool Has(int member) => _models[member].Length > 0;

    public void Set(int member, double[] model)
    {
        if (IsComplete)
        {
            Count(member, -1, -1);
            _models[member] = model;
            Count(member, 1, 1);
            _peak = Math.Max(_peak, _squares);
            if (++_changes < _models.Length && Squared >= _peak / 2)
            {
                return;
            }
        }

        _missing -= Has(member) ? 0 : 1;
        _models[member] = model;
        if (IsComplete)
        {
            CountAll();
        }
    }

    public void Remove(int member)
    {
        _missing += Has(member) ? 1 : 0;
        _models[member] = [];
    }

    private void CountAll()
    {
        _centre = Mean;
        _offsets = new double[_centre.Length];
        _squares = 0;
        _loss = 0;
        for (int member = 0; member < _models.Length; member++)
        {
            // Each edge is counted from both ends.
            Count(member, 1, 0.5);
        }

        _changes = 0;
        _peak = _squares;
    }

    /// <summary>Adds the terms of a member and those of its edges to the sums, each times a factor.</summary>
    private void Count(int member, double times, double edgeTimes)
    {
        double[] model = _models[member];
        for (int direction = 0; direction < model.Length; direction++)
        {
            _offsets[direction] += times * (model[direction] - _centre[direction]);
        }

        _squares += times * Apart(model, _centre);
        foreach (int neighbour in graph.Neighbours(member))
        {
            _loss += edgeTimes * GossipTheory.WeightOf(graph, member, neighbour) * Apart(model, _models[neighbour]);
        }
    }

    private static double Apart(double[] first, double[] second)
    {
        double squared = 0;
        for (int i = 0; i < first.Length; i++)
        {
            squared += (first[i] - second[i]) * (first[i] - second[i]);
        }

        return squared;
    }
}
