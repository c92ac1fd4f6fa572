using Xunit;

// These tests need the program with its native code, which the quick tests do not wait for.
[assembly: AssemblyTrait("Category", "Long")]

namespace TaskSwarm.System.Tests;

/// <summary>Tests start this assembly where they need a second process.</summary>
internal static class EntryPoint
{
    private static void Main(string[] args)
    {
        if (args is [CommandHost.Argument])
        {
            CommandHost.Serve();
        }
        else
        {
            ProcessorTests.PrintOutcomes();
        }
    }
}
