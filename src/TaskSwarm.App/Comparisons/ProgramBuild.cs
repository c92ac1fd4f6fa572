using System.Globalization;
using TaskSwarm.App.Runs;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Scenarios;

namespace TaskSwarm.App.Comparisons;

/// <summary>Identifies the code that made a result.</summary>
internal static class ProgramBuild
{
    /// <summary>The version, and a hash of the code that a kind's runs depend on. It changes with that code, also under
    /// the same version, but not with the machine or folder in which that was compiled.</summary>
    public static string Of(IScenarioKind kind)
    {
        ulong hash = StableHash.Of($"{BuildId.Own} {UserAssemblies.HashOf(kind.DefiningAssembly)}");
        return string.Create(CultureInfo.InvariantCulture, $"{RunReport.Version}, build {hash:x16}");
    }
}
