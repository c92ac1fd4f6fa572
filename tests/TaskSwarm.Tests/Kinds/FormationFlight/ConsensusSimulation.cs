using TaskSwarm.Scenarios.Graphs;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>Consensus without drones or disturbances: the reference for the flying versions and for comparison with
/// theory.</summary>
internal static class ConsensusSimulation
{
    /// <summary>One step of x - step L x.</summary>
    public static double[] DiscreteStep(InteractionGraph graph, double[] x, double step)
    {
        double[] next = new double[x.Length];
        for (int i = 0; i < x.Length; i++)
        {
            next[i] = x[i] - (step * Disagreement(graph, x, i));
        }

        return next;
    }

    /// <summary>State of dx/dt = -gain L x after <paramref name="seconds"/> (Runge-Kutta of fourth order).</summary>
    public static double[] Continuous(InteractionGraph graph, double[] x, double seconds, int steps, double gain = 1)
    {
        double h = seconds / steps;
        double[] state = (double[])x.Clone();
        for (int k = 0; k < steps; k++)
        {
            double[] k1 = Slope(graph, state, gain);
            double[] k2 = Slope(graph, Added(state, k1, h / 2), gain);
            double[] k3 = Slope(graph, Added(state, k2, h / 2), gain);
            double[] k4 = Slope(graph, Added(state, k3, h), gain);
            for (int i = 0; i < state.Length; i++)
            {
                state[i] += h / 6 * (k1[i] + (2 * k2[i]) + (2 * k3[i]) + k4[i]);
            }
        }

        return state;
    }

    /// <summary>
    /// State of dx/dt = -gain L x(t - delay), constant before the start, by Euler's method with
    /// <paramref name="stepsPerDelay"/> steps in one delay.
    /// </summary>
    public static double[] Delayed(
        InteractionGraph graph, double[] x, double delay, double seconds, int stepsPerDelay, double gain = 1)
    {
        double h = delay / stepsPerDelay;
        double[] state = (double[])x.Clone();
        var past = new Queue<double[]>(Enumerable.Repeat((double[])x.Clone(), stepsPerDelay));
        for (double t = 0.0; t < seconds; t += h)
        {
            double[] slope = Slope(graph, past.Dequeue(), gain);
            past.Enqueue(state);
            state = Added(state, slope, h);
        }

        return state;
    }

    /// <summary>
    /// Positions and velocities of a = -k L x - gamma L v after <paramref name="seconds"/>, by the semi-implicit
    /// Euler method.
    /// </summary>
    public static (double[] X, double[] V) SecondOrder(
        InteractionGraph graph,
        double[] x,
        double[] v,
        (double Stiffness, double Damping) gains,
        double seconds,
        int steps)
    {
        double h = seconds / steps;
        (double[] position, double[] velocity) = ((double[])x.Clone(), (double[])v.Clone());
        for (int k = 0; k < steps; k++)
        {
            double[] pull = Slope(graph, position, gains.Stiffness);
            double[] brake = Slope(graph, velocity, gains.Damping);
            velocity = Added(Added(velocity, pull, h), brake, h);
            position = Added(position, velocity, h);
        }

        return (position, velocity);
    }

    /// <summary>Euclidean distance from agreement: the norm of x minus its mean.</summary>
    public static double DisagreementNorm(IReadOnlyList<double> x)
    {
        double mean = x.Sum() / x.Count;
        return Math.Sqrt(x.Sum(value => (value - mean) * (value - mean)));
    }

    private static double[] Slope(InteractionGraph graph, double[] x, double gain)
    {
        double[] slope = new double[x.Length];
        for (int i = 0; i < x.Length; i++)
        {
            slope[i] = -gain * Disagreement(graph, x, i);
        }

        return slope;
    }

    private static double Disagreement(InteractionGraph graph, double[] x, int i)
    {
        double sum = 0.0;
        foreach (int j in graph.Neighbours(i))
        {
            sum += x[i] - x[j];
        }

        return sum;
    }

    private static double[] Added(double[] x, double[] slope, double h)
    {
        double[] sum = new double[x.Length];
        for (int i = 0; i < x.Length; i++)
        {
            sum[i] = x[i] + (h * slope[i]);
        }

        return sum;
    }
}

/// <summary>Theoretical values that only tests need.</summary>
internal static class MoreConsensusTheory
{
    extension(ConsensusTheory theory)
    {
        /// <summary>Slowest time constant in continuous time, s.</summary>
        public double TimeConstant => 1 / theory.Lambda2;

        /// <summary>The step with the fastest worst-case contraction.</summary>
        public double BestStep => 2 / (theory.Lambda2 + theory.LambdaMax);

        /// <summary>Time in which the bound on the disagreement falls to a share of its start, s.</summary>
        public double TimeToShare(double share) => -Math.Log(share) / theory.Lambda2;

        /// <summary>
        /// Rate of the slowest mode of a = -k L x - gamma L v: the largest real part among the roots of
        /// s^2 + gamma lambda s + k lambda over all eigenvalues but the first (Ren and Beard, Distributed Consensus in
        /// Multi-vehicle Cooperative Control, 2008, chapter 4). Negative means agreement.
        /// </summary>
        public double SecondOrderAbscissa(double stiffness, double damping) =>
            theory.Spectrum.Skip(1).Max(lambda => LargestRealPart(damping * lambda, stiffness * lambda));
    }

    // The roots are those of s^2 + b s + c.
    private static double LargestRealPart(double b, double c)
    {
        double discriminant = (b * b) - (4 * c);
        return discriminant <= 0 ? -b / 2 : (-b + Math.Sqrt(discriminant)) / 2;
    }
}
