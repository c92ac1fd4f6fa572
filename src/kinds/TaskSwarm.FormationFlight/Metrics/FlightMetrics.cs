using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Graphs;

namespace TaskSwarm.FormationFlight.Metrics;

internal static class FlightMetrics
{
    /// <summary>Most slots for which the spectrum of a graph of listed pairs is computed, in about a minute.</summary>
    private const int MaxForConsensusTheory = 2000;

    private const int MaxForSpectrum = 200;
    private const double FitFrom = 0.02;
    private const double FitTo = 0.0005;

    private static readonly SimDuration LongestRelease = SimDuration.FromMillis(5000);

    public static void Report(FlightPlan plan, FlightReader reader, MetricSet metrics)
    {
        if (reader.Instants.Count == 0)
        {
            return;
        }

        double near = reader.Instants.Select(i => i.Separation).Where(double.IsFinite).DefaultIfEmpty(double.NaN).Min();
        metrics.Set(DroneMetrics.SeparationSmallestM, near);
        if (plan.IsFlock)
        {
            Flocking(reader, metrics);
            return;
        }

        Formation(reader, metrics);
        if (!double.IsNaN(reader.DelayMargin))
        {
            metrics.Set(DroneMetrics.ConsensusDelayMarginSeconds, reader.DelayMargin);
            metrics.Set(DroneMetrics.ConsensusDelayIndependent, double.IsInfinity(reader.DelayMargin) ? 1 : 0);
        }

        // The spectra of graphs take cubic time.
        if (metrics.IsInterim)
        {
            return;
        }

        Cohesion(plan, reader, metrics);
        if (plan is { Control.Law: LawFamily.Consensus, Ideal: true, Graph: { } graph }
            && HasSpectrum(plan.Control.Graph.Value, graph.Count))
        {
            Consensus(plan, reader, metrics);
        }
    }

    /// <summary>
    /// Whether a graph's eigenvalues can be computed in reasonable time. Named graphs have closed forms.
    /// </summary>
    public static bool HasSpectrum(GraphSection graph, int slots) =>
        graph.Name is not null || slots <= MaxForConsensusTheory;

    private static void Formation(FlightReader reader, MetricSet metrics)
    {
        var all = new Distribution();
        var standing = new Distribution();
        var shape = new Distribution();
        var order = new Distribution();
        HashSet<int> formed = [];
        foreach (FlightInstant instant in reader.Instants.Where(i => i.Holders > 0))
        {
            if (reader.IsFormed(instant))
            {
                formed.Add(instant.Leg);
            }

            all.Add(instant.Error);
            shape.Add(instant.ShapeError);
            if (formed.Contains(instant.Leg))
            {
                standing.Add(instant.Error);
                order.Add(instant.Flock.Correlation);
            }
        }

        all.Report(metrics, DroneMetrics.FormationRmseM);
        shape.Report(metrics, DroneMetrics.FormationShapeRmseM);
        standing.Report(metrics, DroneMetrics.FormationRmseFormedM);

        // Drones leave their slots one by one as they hear that the leg is over, so use the last full instant.
        FlightInstant last = reader.Instants.LastOrDefault(i => i.Holders > 0);
        FlightInstant complete = reader.Instants.LastOrDefault(
            i => i.Leg == last.Leg && i.Holders > 0 && i.Holders >= last.Slots, last);
        FlightInstant final = last.At - complete.At <= LongestRelease ? complete : last;
        metrics.Set(DroneMetrics.FormationRmseFinalM, final.Holders > 0 ? final.Error : double.NaN);
        metrics.Set(DroneMetrics.FormationShapeRmseFinalM, final.Holders > 1 ? final.ShapeError : double.NaN);
        metrics.Set(DroneMetrics.OrderCorrelationMean, order.Mean);
        reader.TimesToForm().ToDistribution().Report(metrics, DroneMetrics.FormationTimeToFormSeconds);
        reader.TimesToReform().ToDistribution().Report(metrics, DroneMetrics.FormationTimeToReformSeconds);
        metrics.Set(DroneMetrics.FormationLosses, reader.Losses);
        metrics.Set(DroneMetrics.FormationLossesRecovered, reader.TimesToReform().Count());
    }

    /// <summary>Graph measures of the sensing graph at the last instant in the air.</summary>
    private static void Cohesion(FlightPlan plan, FlightReader reader, MetricSet metrics)
    {
        int count = reader.LastFlying.Count;
        if (plan.Guard is null || count is < 2 or > MaxForSpectrum)
        {
            return;
        }

        IReadOnlyList<(int A, int B, double Distance)> pairs =
            ProximityPairs.Within([.. reader.LastFlying.Select(s => s.Position)], plan.Control.Sensing);
        var graph = new InteractionGraph(count, pairs.Select(p => (p.A, p.B)));
        metrics.Set(
            DroneMetrics.OrderFinal, SwarmGraphMeasures.Order([.. reader.LastFlying.Select(s => s.Velocity)], graph));
        metrics.Set(DroneMetrics.OrderUnionFinal, SwarmGraphMeasures.Union(graph));
        metrics.Set(DroneMetrics.OrderConnectivityFinal, SwarmGraphMeasures.Connectivity(graph));
    }

    /// <summary>Order parameters, averaged over the second half of the run to exclude the transient.</summary>
    private static void Flocking(FlightReader reader, MetricSet metrics)
    {
        FlockSnapshot[] all = [.. reader.Instants.Select(i => i.Flock)];
        FlockSnapshot[] late = all[(all.Length / 2)..];
        metrics.Set(DroneMetrics.OrderPhiCorr, late.Sum(s => s.Correlation) / late.Length);
        metrics.Set(DroneMetrics.OrderPhiVel, late.Sum(s => s.Speed) / late.Length);
        metrics.Set(DroneMetrics.OrderPhiColl, all.Sum(s => s.CollidingShare) / all.Length);
        metrics.Set(DroneMetrics.OrderPhiWallM, late.Sum(s => s.WallPenetration) / late.Length);
        metrics.Set(DroneMetrics.OrderClustersMean, late.Sum(s => (double)s.Clusters) / late.Length);
        metrics.Set(DroneMetrics.OrderClusterSmallest, late.Min(s => s.SmallestCluster));
        metrics.Set(DroneMetrics.OrderDisconnectedMean, late.Sum(s => (double)s.Disconnected) / late.Length);
        metrics.Set(DroneMetrics.OrderPhiCorrFinal, all[^1].Correlation);
    }

    /// <summary>The measured convergence rate and the theoretical ones, in continuous time and for the control
    /// period.</summary>
    private static void Consensus(FlightPlan plan, FlightReader reader, MetricSet metrics)
    {
        (double Seconds, double ShapeError)[] series = reader.Instants.Where(i => i.Holders == i.Slots && i.Slots > 0)
            .Select(i => (i.At.Seconds, i.ShapeError)).ToArray();
        var theory = new ConsensusTheory(plan.Graph!);
        double gain = plan.Control.Gain.Value;
        double tick = plan.Control.Tick.Value.Seconds;
        double expected = gain * theory.Lambda2;
        double measured = DecayFit.Rate(series, FitFrom, FitTo);
        metrics.Set(DroneMetrics.ConsensusLambda2, theory.Lambda2);
        metrics.Set(DroneMetrics.ConsensusRateTheoryPerSecond, expected);
        metrics.Set(DroneMetrics.ConsensusRateMeasuredPerSecond, measured);
        metrics.Set(DroneMetrics.ConsensusRateDifference, (measured / expected) - 1);
        metrics.Set(
            DroneMetrics.ConsensusRateDiscretePerSecond, -StableMath.Log(theory.StepFactor(gain * tick)) / tick);
    }
}

internal static class FormationError
{
    /// <summary>Root of the mean squared distance between positions and their targets, m; 0 for none.</summary>
    public static double Rms(IReadOnlyList<Vec3> positions, IReadOnlyList<Vec3> targets)
    {
        double sum = positions.Select((position, i) => (position - targets[i]).LengthSquared).Sum();
        return positions.Count == 0 ? 0 : Math.Sqrt(sum / positions.Count);
    }

    /// <summary>
    /// The RMS error after the best-fitting translation (without rotation): the error of the shape alone. The best
    /// origin is the mean of position minus offset.
    /// </summary>
    public static double ShapeRms(IReadOnlyList<Vec3> positions, IReadOnlyList<Vec3> offsets)
    {
        Vec3 origin = positions.Zip(offsets, (position, offset) => position - offset)
            .Aggregate(Vec3.Zero, (sum, term) => sum + term) * (1.0 / positions.Count);
        return Rms(positions, [.. offsets.Take(positions.Count).Select(offset => origin + offset)]);
    }
}
