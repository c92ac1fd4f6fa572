using System.Collections.Concurrent;
using System.Reflection;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Finds out by reflection which optional callbacks an agent's class overrides, so that other agents do not
/// pay for the bookkeeping behind those callbacks.</summary>
internal static class CallbackOverrideDetector
{
    private static readonly ConcurrentDictionary<Type, Traits> Known = new();

    /// <summary>Whether the class overrides a callback with a <see cref="Bid"/> parameter, to be notified of the awards
    /// that it makes.</summary>
    public static bool KeepsAccounts(Type agent) => Of(agent).KeepsAccounts;

    public static bool IsContractor(Type agent) => Of(agent).IsContractor;

    public static bool HearsEachPart(Type agent) => Of(agent).HearsEachPart;

    public static bool HandlesFailedParts(Type agent) => Of(agent).HandlesFailedParts;

    /// <summary>Whether agents of the class can award tasks: initiators, peers and contractors.</summary>
    public static bool IsManager(Type agent) =>
        agent.IsAssignableTo(typeof(IInitiatorHost)) || agent.IsAssignableTo(typeof(IAnnouncingParticipant))
        || IsContractor(agent);

    private static Traits Of(Type agent) => Known.GetOrAdd(agent, static type =>
    {
        static bool IsOurs(MethodInfo method) => method.DeclaringType!.Assembly == typeof(Agent).Assembly;
        MethodInfo[] overrides =
            [.. type.GetMethods(FieldTypeClassifier.Instance)
                .Where(own => !IsOurs(own) && IsOurs(own.GetBaseDefinition()))];
        return new Traits(
            overrides.Any(static method => method.GetParameters().Any(static p => p.ParameterType == typeof(Bid))),
            overrides.Any(static method => method.Name == "OnPartsDone"),
            overrides.Any(static method => method.Name == "OnPartDone"),
            overrides.Any(static method => method.Name == "OnPartFailed"));
    });

    private readonly record struct Traits(
        bool KeepsAccounts, bool IsContractor, bool HearsEachPart, bool HandlesFailedParts);
}
