using System.Reflection;
using System.Runtime.CompilerServices;

namespace TaskSwarm.Conventions.Tests;

/// <summary>
/// What programs can rely on in a type, as independent facts: <c>int Count { get; }</c>,
/// <c>is a System.IDisposable</c>, <c>can override void Run()</c>. Facts that start with <c>must</c> are obligations of
/// programs, such as abstract members. Inherited members count, so that they can move into a base class.
/// </summary>
/// <remarks>
/// <para>Ignored, since existing programs still compile: nullability of references, attributes, bodies.</para>
/// <para>Microsoft's ApiCompat 10.0.401, with its optional rules, misses five of the changes in <see cref="After"/>:
/// another default value, another value of a constant, a constant that becomes a field, a new required member, and
/// <c>[Obsolete]</c> as an error. Its strict mode finds the last two, but only by refusing every addition.</para>
/// </remarks>
internal static class ApiSurface
{
    private const string Demand = "must ";

    private const string OurPrefix = "TaskSwarm";

    private const BindingFlags Everything = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
        | BindingFlags.Static | BindingFlags.FlattenHierarchy;

    /// <summary>What breaks programs that use a released type.</summary>
    /// <param name="type">The type's name.</param>
    /// <param name="released">The released facts.</param>
    /// <param name="now">The facts of today; null if the type is gone.</param>
    public static IEnumerable<string> Breaks(string type, IReadOnlySet<string> released, IReadOnlySet<string>? now) =>
        now is null
            ? [$"{type} is gone"]
            :
            [
                .. released.Where(fact => !IsDemand(fact) && !now.Contains(fact) && !IsOfRecord(type, fact, now))
                    .Select(fact => $"{type}: \"{fact}\" is gone or changed"),
                .. now.Where(fact => IsDemand(fact) && !released.Contains(fact))
                    .Select(fact => $"{type}: \"{fact}\" is new, and programs do not: give it a default"),
            ];

    /// <summary>The facts of all public types of an assembly, by type.</summary>
    public static SortedDictionary<string, SortedSet<string>> Of(Assembly assembly)
    {
        var types = new SortedDictionary<string, SortedSet<string>>(StringComparer.Ordinal);
        Type[] offered = [.. assembly.GetExportedTypes(), .. assembly.GetForwardedTypes()];
        foreach (Type type in offered.Where(t => !IsWithdrawn(t)))
        {
            types.Add(ApiText.Of(type), Of(type));
        }

        return types;
    }

    /// <summary>The facts of a type.</summary>
    public static SortedSet<string> Of(Type type)
    {
        var facts = new SortedSet<string>(StringComparer.Ordinal) { "is " + ApiText.KindOf(type) };
        if (type.IsEnum)
        {
            facts.UnionWith(type.GetFields(BindingFlags.Public | BindingFlags.Static)
                .Where(f => !IsWithdrawn(f)).Select(f => $"{f.Name} = {f.GetRawConstantValue()}"));
            return facts;
        }

        if (type.BaseType == typeof(MulticastDelegate))
        {
            facts.Add(ApiText.Of(type.GetMethod("Invoke")!));
            return facts;
        }

        bool isOpen = IsOpen(type);
        facts.UnionWith(Ancestors(type).Select(t => "is a " + ApiText.Of(t)));
        facts.UnionWith(isOpen ? ["can be a base"] : []);
        facts.UnionWith(MembersOf(type).Where(m => IsVisible(m, isOpen) && !IsWithdrawn(m))
            .SelectMany(m => Facts(m, isOpen)));
        return facts;
    }

    /// <summary>A record class has its <c>Equals</c> whether that is written or the compiler adds it.</summary>
    private static bool IsOfRecord(string type, string fact, IReadOnlySet<string> now) =>
        fact == $"bool Equals({type} other)" && now.Contains("is record class");

    private static bool IsDemand(string fact) => fact.StartsWith(Demand, StringComparison.Ordinal);

    private static IEnumerable<string> Facts(MemberInfo member, bool isOpen)
    {
        string text = ApiText.Of(member);
        switch (member)
        {
            case PropertyInfo property:
                MethodInfo[] accessors = [.. property.GetAccessors(nonPublic: true).Where(a => IsVisible(a, isOpen))];
                foreach (MethodInfo accessor in accessors)
                {
                    yield return $"{text} {{ {ApiText.WordOf(accessor)}; }}";
                }

                if (Has(property, "RequiredMemberAttribute"))
                {
                    yield return $"{Demand}set {text}";
                }

                break;
            case FieldInfo { IsInitOnly: false, IsLiteral: false }:
                yield return text;
                yield return text + " { set; }";
                break;
            default:
                yield return text;
                foreach (string value in member is MethodBase method ? ApiText.Defaults(method) : [])
                {
                    yield return $"{text} with {value}";
                }

                break;
        }

        if (isOpen && AccessorsOf(member).FirstOrDefault(m => m is { IsVirtual: true, IsFinal: false }) is { } slot)
        {
            yield return slot.IsAbstract ? $"{Demand}implement {text}" : $"can override {text}";
        }
    }

    /// <summary>Whether other assemblies can derive from a type or implement it.</summary>
    private static bool IsOpen(Type type) => type.IsInterface || (!type.IsSealed
        && type.GetConstructors(Everything & ~BindingFlags.Static).Any(c => c.IsPublic || IsProtected(c))
        && !type.GetMethods(Everything).Any(m => m is { IsAbstract: true, IsAssembly: true }));

    private static IEnumerable<MemberInfo> MembersOf(Type type)
    {
        IEnumerable<MemberInfo> members = type.GetMembers(Everything);
        if (type.IsInterface)
        {
            members = members.Concat(type.GetInterfaces().SelectMany(i => i.GetMembers(Everything)));
        }

        return members.Where(m => m is not Type && (type.IsInterface || IsOurs(m)) && !IsOfRecord(m)
            && (m is not MethodInfo { IsSpecialName: true } || m.Name.StartsWith("op_", StringComparison.Ordinal)));
    }

    /// <summary>Whether this repository has introduced a member: an overridden <c>ToString</c> may go.</summary>
    private static bool IsOurs(MemberInfo member)
    {
        var method = AccessorsOf(member).FirstOrDefault() as MethodInfo;
        Type declaring = (method?.GetBaseDefinition() ?? member).DeclaringType!;
        return declaring.Assembly.GetName().Name!.StartsWith(OurPrefix, StringComparison.Ordinal);
    }

    /// <summary>What the compiler adds to every record; the word <c>record</c> stands for it.</summary>
    private static bool IsOfRecord(MemberInfo member) =>
        member.Name is "<Clone>$" or "EqualityContract" or "PrintMembers"
        || (member.Name is "op_Equality" or "op_Inequality" or "Equals"
            && member.IsDefined(typeof(CompilerGeneratedAttribute)));

    private static IEnumerable<Type> Ancestors(Type type)
    {
        bool isRecord = ApiText.IsRecord(type);
        for (Type? above = type.BaseType; above is not null && above != typeof(object) && above != typeof(ValueType);
            above = above.BaseType)
        {
            yield return above;
        }

        foreach (Type part in type.GetInterfaces().Where(i => i.IsVisible))
        {
            if (!isRecord || !part.IsGenericType || part.GetGenericTypeDefinition() != typeof(IEquatable<>))
            {
                yield return part;
            }
        }
    }

    private static IEnumerable<MethodBase> AccessorsOf(MemberInfo member) => member switch
    {
        MethodBase method => [method],
        PropertyInfo property => property.GetAccessors(nonPublic: true),
        EventInfo happening => [happening.AddMethod!],
        _ => [],
    };

    private static bool IsVisible(MemberInfo member, bool isOpen) => member is FieldInfo field
        ? field.IsPublic || (isOpen && (field.IsFamily || field.IsFamilyOrAssembly))
        : AccessorsOf(member).Any(m => m.IsPublic || (isOpen && IsProtected(m)));

    private static bool IsProtected(MethodBase method) => method.IsFamily || method.IsFamilyOrAssembly;

    /// <summary>Whether the compiler rejects every use of a member. It also marks constructors so that older compilers
    /// reject them, those of types with required members.</summary>
    private static bool IsWithdrawn(MemberInfo member) =>
        member.GetCustomAttribute<ObsoleteAttribute>() is { IsError: true }
        && !Has(member, "CompilerFeatureRequiredAttribute");

    /// <summary>Whether a member has an attribute, by name: a plotting library declares some of the compiler's
    /// itself.</summary>
    private static bool Has(MemberInfo member, string attribute) =>
        member.CustomAttributes.Any(a => a.AttributeType.Name == attribute);
}
