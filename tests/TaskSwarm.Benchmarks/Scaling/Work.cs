using System.Globalization;
using TaskSwarm.Benchmarks.Workloads;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Benchmarks.Scaling;

/// <summary>A benchmark run in serialisable form.</summary>
/// <param name="Name">contract-net or pulse.</param>
/// <param name="Agents">N of the workload.</param>
/// <param name="SleepMicros">Pulse only: mean time between an agent's wake-ups.</param>
/// <param name="Windows">Pulse only: approximate number of windows.</param>
internal sealed record Work(string Name, int Agents, long SleepMicros = 0, int Windows = 0)
{
    public string Document => string.Create(
        CultureInfo.InvariantCulture, $"{Name} {Agents} {SleepMicros} {Windows}");

    public static Work Parse(string document)
    {
        string[] words = document.Split(' ');
        return new Work(
            words[0], int.Parse(words[1], CultureInfo.InvariantCulture),
            long.Parse(words[2], CultureInfo.InvariantCulture), int.Parse(words[3], CultureInfo.InvariantCulture));
    }

    /// <summary>The simulation, with a reader that measures its time.</summary>
    public Simulation Build() => Build(new SpeedReader());

    /// <summary>The simulation, with the given reader.</summary>
    public Simulation Build(SpeedReader reader)
    {
        IWorkload workload = Name == "pulse"
            ? new PulseWorkload(new SimDuration(SleepMicros), Windows)
            : new ContractNetWorkload();
        return workload.Build(Agents) with { CreateReaders = () => [reader] };
    }
}
