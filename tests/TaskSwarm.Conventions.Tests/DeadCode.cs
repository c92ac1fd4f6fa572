using System.Text.RegularExpressions;
using Mono.Cecil;

namespace TaskSwarm.Conventions.Tests;

/// <summary>Finds declarations that neither the public API offers nor compiled code of <c>src</c> uses. What only tests
/// use is dead too.</summary>
internal static partial class DeadCode
{
    public static IEnumerable<string> Find()
    {
        TypeDefinition[] types =
            [.. Source.Packaged.SelectMany(a => ModuleDefinition.ReadModule(a.Location).GetTypes())];
        HashSet<string> called =
        [
            .. types.SelectMany(type => type.Methods).Where(method => method.HasBody)
                .SelectMany(method => method.Body.Instructions).Select(step => step.Operand).OfType<MethodReference>()
                .Select(KeyOf),
        ];
        string code = string.Join('\n', Source.Files("src").SelectMany(f => f.Lines)
            .Where(line => !line.TrimStart().StartsWith("//", StringComparison.Ordinal)));
        var mentions = Identifier().Matches(code).CountBy(word => word.Value).ToDictionary();
        HashSet<string> reflected = [.. Reflected().Matches(code).Select(name => name.Groups["name"].Value)];
        bool IsMentionedOnce(string name) => mentions.GetValueOrDefault(name.Split('`')[0]) == 1;

        foreach (TypeDefinition type in types.Where(t => !t.FullName.Contains('<', StringComparison.Ordinal)))
        {
            // Constants leave no trace in compiled code, and enumerations are parsed by name.
            IEnumerable<IMemberDefinition> dead =
            [
                .. type.Methods.Where(m => MustBeCalled(m) && !called.Contains(KeyOf(m))
                    && !reflected.Contains(m.Name.Replace("get_", "", StringComparison.Ordinal))),
                .. type.Fields.Where(f => !type.IsValueType && !IsOffered(type, f.IsPublic) && IsMentionedOnce(f.Name)),
                .. IsOffered(type, true) || Has(type, "Extension") || type.BaseType?.Name.EndsWith(
                    "Attribute", StringComparison.Ordinal) == true || !IsMentionedOnce(type.Name) ? [] : new[] { type },
            ];
            foreach (IMemberDefinition member in dead)
            {
                yield return $"{type.Name}.{member.Name}";
            }
        }
    }

    /// <summary>False for what users, frameworks or serializers call: codecs and JSON read the properties of records.
    /// </summary>
    private static bool MustBeCalled(MethodDefinition method) =>
        !IsOffered(method.DeclaringType, method.IsPublic || method.IsFamily || method.IsFamilyOrAssembly)
        && (!method.IsVirtual || (method.DeclaringType.IsInterface && !method.HasOverrides))
        && !Has(method.DeclaringType, "GeneratedCode")
        && !method.IsConstructor && !method.IsRemoveOn && !method.Name.Contains('<', StringComparison.Ordinal)
        && !(Has(method, "CompilerGenerated") && (!method.IsGetter || IsRecord(method.DeclaringType)));

    private static bool IsOffered(TypeDefinition type, bool isAccessible) => isAccessible && (type.IsNested
        ? IsOffered(type.DeclaringType, type.IsNestedPublic || type.IsNestedFamily)
        : type.IsPublic);

    private static bool IsRecord(TypeDefinition type) => type.Methods.Any(method => method.Name == "PrintMembers");

    private static bool Has(ICustomAttributeProvider member, string attribute) =>
        member.CustomAttributes.Any(a => a.AttributeType.Name == attribute + "Attribute");

    private static string KeyOf(MethodReference method) =>
        $"{method.DeclaringType.GetElementType().FullName}.{method.Name}/{method.Parameters.Count}";

    [GeneratedRegex(@"\w+")]
    private static partial Regex Identifier();

    [GeneratedRegex(@"nameof\([\w.<>]*?(?<name>\w+)\)")]
    private static partial Regex Reflected();
}
