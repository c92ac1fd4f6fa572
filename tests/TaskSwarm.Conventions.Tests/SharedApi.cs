using System.Reflection;
using System.Runtime.CompilerServices;
using Mono.Cecil;

namespace TaskSwarm.Conventions.Tests;

/// <summary>The types that must be public: the <see cref="TaughtApi"/>, those that a project uses without seeing the
/// internals of theirs, those that the manual and samples of a release used, those of the shipped protocols, which
/// users must be able to write, and all in their signatures.</summary>
internal static class SharedApi
{
    public static HashSet<Type> Types()
    {
        IEnumerable<SourceFile> protocols = Source.Files("src/TaskSwarm.Kernel/Coordination/Peers/Protocols");
        HashSet<string> shown = IdentifiersIn(Source.Files("tests/Released").Concat(protocols));
        HashSet<Type> needed = [.. TaughtApi.Types(), .. TaughtApi.Public.Where(type => IsIn(shown, type))];
        foreach (Assembly user in Source.Packaged)
        {
            needed.UnionWith(UsedBy(user));
        }

        return TaughtApi.WithSignatures(needed, _ => true);
    }

    /// <summary>Constants leave no trace in compiled code, and extension methods none in the source.</summary>
    private static IEnumerable<Type> UsedBy(Assembly user)
    {
        string name = user.GetName().Name!;
        using var module = ModuleDefinition.ReadModule(user.Location);
        HashSet<string> referenced = [.. module.GetTypeReferences().Select(type => type.FullName.Replace('/', '+'))];
        HashSet<string> written = IdentifiersIn(
            Source.Files("src").Where(file => file.Name.Contains($"/{name}/", StringComparison.Ordinal)));
        HashSet<Assembly> strangers =
        [
            .. Source.Packaged.Where(other => other != user && other.GetCustomAttributes<InternalsVisibleToAttribute>()
                .All(friend => friend.AssemblyName != name)),
        ];
        return TaughtApi.Public.Where(type => strangers.Contains(type.Assembly)
            && (referenced.Contains(type.FullName!) || (HasConstants(type) && IsIn(written, type))));
    }

    private static bool HasConstants(Type type) => type.GetFields().Any(field => field.IsLiteral);

    private static bool IsIn(HashSet<string> identifiers, Type type) =>
        !type.IsNested && identifiers.Contains(type.Name.Split('`')[0]);

    private static HashSet<string> IdentifiersIn(IEnumerable<SourceFile> files) =>
        [.. files.SelectMany(file => file.Lines).SelectMany(TaughtApi.IdentifiersIn)];
}
