using System.ComponentModel;
using System.Reflection;
using System.Text.RegularExpressions;
using TaskSwarm.Actors;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Conventions.Tests;

/// <summary>The public types that users are meant to use: those of the library's own assembly, those that the manual
/// and the samples name, and all that occur in the signatures of their visible members.</summary>
internal static partial class TaughtApi
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
        | BindingFlags.Static | BindingFlags.DeclaredOnly;

    /// <summary>Types that users name, although no signature and no block of C# in the manual has them.</summary>
    private static readonly Type[] Implied =
    [
        typeof(AgentSpawned), typeof(AgentStopped), typeof(FailureDetected), typeof(FailureRecovered),
        typeof(SectionAttribute), typeof(InlineAttribute), typeof(VariantsAttribute), typeof(ICheckedSection),
        typeof(LowestCost), typeof(HeartbeatSender), typeof(Heartbeat),
        typeof(RoundDecided), typeof(InputReceived), typeof(ActorRuntimeException), typeof(RunSerializer),
        typeof(Serving.TeamRule),
    ];

    /// <summary>Bases that are of no use without the types that derive from them.</summary>
    private static readonly Type[] Families = [typeof(TaskEvent), typeof(PlotPanel)];

    /// <summary>The manual and the samples mean something else by these names.</summary>
    private static readonly string[] Namesakes = ["Dispatcher", "Peers", "Samples"];

    /// <summary>The public types of all packages, without those that the compiler has added.</summary>
    public static IReadOnlyList<Type> Public { get; } =
    [
        .. Source.Packaged.SelectMany(assembly => assembly.GetExportedTypes())
            .Where(type => !type.Name.StartsWith('<')),
    ];

    /// <summary>The identifiers in the code of the manual, the samples and the templates.</summary>
    public static IReadOnlySet<string> Names { get; } = Code().SelectMany(IdentifiersIn).ToHashSet();

    public static HashSet<Type> Types() => WithSignatures(
        [.. Implied, .. Public.Where(IsTaught)], member => !member.IsDefined(typeof(EditorBrowsableAttribute)));

    /// <summary>Some types, and the public ones that the signatures of some of their members need.</summary>
    public static HashSet<Type> WithSignatures(HashSet<Type> types, Func<MemberInfo, bool> counts)
    {
        var open = new Queue<Type>(types);
        while (open.TryDequeue(out Type? type))
        {
            foreach (Type needed in NeededFor(type, counts).SelectMany(PartsOf).Intersect(Public))
            {
                if (types.Add(needed))
                {
                    open.Enqueue(needed);
                }
            }
        }

        return types;
    }

    /// <summary>Whether the manual or a sample has the name of a type.</summary>
    public static bool IsNamed(string type) => Names.Contains(type) && !Namesakes.Contains(type);

    public static IEnumerable<string> IdentifiersIn(string code) =>
        Identifier().Matches(CommentOrText().Replace(code, " ")).Select(name => name.Value);

    /// <summary>Whether editors leave out a type or member, or the type that contains it.</summary>
    public static bool IsHidden(MemberInfo member) =>
        member.GetCustomAttribute<EditorBrowsableAttribute>(inherit: false)?.State == EditorBrowsableState.Never
        || (member.DeclaringType is { } outer && IsHidden(outer));

    public static IEnumerable<MemberInfo> MembersOf(Type type) => type.GetMembers(Declared).Where(IsAccessible);

    private static bool IsTaught(Type type)
    {
        string name = type.Name.Split('`')[0];
        bool occurs = IsNamed(name) || IsNamed(name.Replace("Attribute", "", StringComparison.Ordinal));
        return type.Assembly == typeof(Swarm).Assembly || Families.Any(type.IsSubclassOf)
            || (occurs && !type.IsNested);
    }

    private static IEnumerable<Type> NeededFor(Type type, Func<MemberInfo, bool> counts) =>
    [
        type.BaseType ?? type, type.DeclaringType ?? type, .. type.GetInterfaces(),
        .. MembersOf(type).Where(counts).SelectMany(SignatureOf),
    ];

    private static bool IsAccessible(MemberInfo member) => member switch
    {
        MethodBase method => method.IsPublic || method.IsFamily || method.IsFamilyOrAssembly,
        PropertyInfo property => property.GetAccessors(nonPublic: true).Any(IsAccessible),
        FieldInfo field => field.IsPublic || field.IsFamily,
        _ => member is Type { IsNestedPublic: true },
    };

    private static IEnumerable<Type> SignatureOf(MemberInfo member) => member switch
    {
        MethodInfo { IsSpecialName: false } method =>
            [method.ReturnType, .. method.GetParameters().Select(parameter => parameter.ParameterType)],
        ConstructorInfo constructor => constructor.GetParameters().Select(parameter => parameter.ParameterType),
        PropertyInfo property => [property.PropertyType],
        FieldInfo field => [field.FieldType],
        Type nested => [nested],
        _ => [],
    };

    private static IEnumerable<Type> PartsOf(Type type) => type switch
    {
        { HasElementType: true } => PartsOf(type.GetElementType()!),
        { IsGenericType: true } => [type.GetGenericTypeDefinition(), .. type.GenericTypeArguments.SelectMany(PartsOf)],
        _ => [type],
    };

    private static IEnumerable<string> Code()
    {
        string[] pages =
        [
            Source.At("README.md"), Source.At("src", "TaskSwarm", "README.md"),
            .. Directory.EnumerateFiles(Source.At("docs"), "*.md", SearchOption.AllDirectories),
        ];
        return pages.SelectMany(page => CodeInPage().Matches(File.ReadAllText(page)))
            .Select(match => match.Groups["code"].Value)
            .Concat(Source.Files("samples").SelectMany(file => file.Lines));
    }

    [GeneratedRegex("```csharp(?<code>.*?)```|```.*?```|`(?<code>[^`]+)`", RegexOptions.Singleline)]
    private static partial Regex CodeInPage();

    [GeneratedRegex("//.*|(?<![$])\"[^\"\n]*\"")]
    private static partial Regex CommentOrText();

    [GeneratedRegex(@"\w+")]
    private static partial Regex Identifier();
}
