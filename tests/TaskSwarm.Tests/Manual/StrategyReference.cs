using System.Reflection;
using System.Reflection.Emit;
using System.Text.Json;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Format.Sections;

namespace TaskSwarm.Tests.Manual;

/// <summary>The strategies with their parameters, and the kinds that take them.</summary>
internal static class StrategyReference
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
        | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private const byte MemberReferenceTable = 0x0A;

    public static string Common(StrategyCatalog strategies) =>
        string.Join('\n', strategies.All.Select(strategy => Line(strategy, Parameters(strategy, strategies))));

    public static string ByKind(ScenarioCatalog catalog) => string.Join('\n', catalog.Kinds
        .GroupBy(kind => OfKind(kind, catalog.Strategies), kind => kind.Name)
        .Select(same => $"- {Entries.Code(same)}{same.Key}"));

    /// <summary>The fields of <c>allocation</c> that a strategy's factories and its allocator read. Strategies do not
    /// declare them, so they are found in the compiled code.</summary>
    public static IEnumerable<string> Parameters(Strategy strategy, StrategyCatalog strategies)
    {
        Delegate?[] factories = [strategy.Allocator, strategy.AwardRule, strategy.AuctionRule, strategy.Router];
        IEnumerable<string> read = MethodsOf(strategies.CreateAllocator(strategy.Name, new()).GetType())
            .Concat(factories.OfType<Delegate>().Select(factory => factory.Method)).SelectMany(CalledBy)
            .Where(called => called.DeclaringType == typeof(StrategyOptions))
            .Select(getter => JsonNamingPolicy.CamelCase.ConvertName(getter.Name.Split('_')[^1]));
        return SectionFields.Of(typeof(AllocationSection)).Fields.Select(field => field.Name).Intersect(read)
            .Concat(strategy.Consensus is null ? [] : ["topology"]);
    }

    private static string OfKind(IScenarioKind kind, StrategyCatalog strategies)
    {
        string[] all = [.. strategies.All.Select(strategy => strategy.Name)];
        string[] taken = [.. kind.StrategiesFrom(strategies).Select(strategy => strategy.Name).Intersect(all)];
        string common = taken.Length == all.Length ? "all"
            : taken.Length > all.Length / 2 ? "all but " + Entries.Code(all.Except(taken))
            : Entries.Code(taken);
        string or = kind.DefaultStrategy == "contract-net" ? "" : $" (default: `{kind.DefaultStrategy}`)";
        string head = $"{or}: {common}{(taken.Length > 0 && kind.Strategies.Count > 0 ? ", and" : "")}".TrimEnd();
        return string.Join('\n', Entries.Nested(kind.Strategies.Select(own => Line(own, []))).Prepend(head));
    }

    private static string Line(Strategy strategy, IEnumerable<string> parameters)
    {
        string fields = Entries.Code(
            strategy.Rules.Count > 0 ? parameters.Prepend("rule=" + string.Join('|', strategy.Rules)) : parameters);
        return $"- `{strategy.Name}`{(fields == "" ? "" : $" ({fields})")}: {strategy.Description}";
    }

    private static IEnumerable<MethodBase> MethodsOf(Type type) =>
        type.GetMembers(Declared).OfType<MethodBase>().Concat(type.GetNestedTypes(Declared).SelectMany(MethodsOf));

    /// <summary>The instance methods of other assemblies that a method calls.</summary>
    private static List<MethodBase> CalledBy(MethodBase method)
    {
        byte[] code = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        List<MethodBase> called = [];
        for (int i = 0; i + 4 < code.Length; i++)
        {
            if (code[i] == OpCodes.Callvirt.Value && code[i + 4] == MemberReferenceTable)
            {
                try
                {
                    called.Add(method.Module.ResolveMethod(BitConverter.ToInt32(code, i + 1))!);
                }
                catch (ArgumentException)
                {
                    // A generic call, or an operand that looks like a call: neither reads an option.
                }
            }
        }

        return called;
    }
}
