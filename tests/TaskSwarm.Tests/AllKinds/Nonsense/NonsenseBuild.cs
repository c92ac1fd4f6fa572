using System.Reflection;
using System.Runtime.Loader;
using System.Text.RegularExpressions;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace TaskSwarm.Tests.AllKinds.Nonsense;

/// <summary>A copy of the product and of these tests, in which the product's sentences are nonsense. Each occurrence of
/// a sentence gets its own, so code that compares one with another finds no match.</summary>
public sealed partial class NonsenseBuild() : AssemblyLoadContext("nonsense"), IDisposable
{
    /// <summary>The words of these projects are those of the files that users bring, and of the tests.</summary>
    private static readonly string[] Unchanged =
        ["TaskSwarm.Scenarios", "TaskSwarm.Streets", "TaskSwarm.Learning", "TaskSwarm.Tests"];

    /// <summary>These name random streams and tasks.</summary>
    private static readonly string[] Names =
        ["vehicles {0}", "arrivals {0}", "failure {0}", "images of ", "check ", "round {0} shard {1}"];

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-nonsense-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>The copy of a static method of these tests.</summary>
    public T CopyOf<T>(T method)
        where T : Delegate =>
        ((MethodInfo)LoadFromAssemblyName(method.Method.Module.Assembly.GetName()).ManifestModule
            .ResolveMethod(method.Method.MetadataToken)!).CreateDelegate<T>();

    protected override Assembly? Load(AssemblyName assemblyName)
    {
        // The store holds only bytes, and Akka finds its serializer by name.
        string name = assemblyName.Name!;
        if (!name.StartsWith("TaskSwarm", StringComparison.Ordinal) || name == "TaskSwarm.Store")
        {
            return null;
        }

        string original = Path.Combine(AppContext.BaseDirectory, name + ".dll");
        if (Unchanged.Contains(name))
        {
            return LoadFromAssemblyPath(original);
        }

        string copy = Path.Combine(_folder, name + ".dll");
        lock (_folder)
        {
            if (!File.Exists(copy))
            {
                Garble(original, copy);
            }
        }

        return LoadFromAssemblyPath(copy);
    }

    private static void Garble(string original, string copy)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(AppContext.BaseDirectory);
        using var module = ModuleDefinition.ReadModule(original, new ReaderParameters { AssemblyResolver = resolver });
        var random = new Random(1);

        // Generated regular expressions read input, and importers write scenario files.
        IEnumerable<Instruction> literals =
            from type in module.Types
            where !type.Namespace.StartsWith("System", StringComparison.Ordinal)
                && !type.Namespace.EndsWith(".Import", StringComparison.Ordinal)
            from method in MethodsOf(type)
            from step in method.Body?.Instructions ?? []
            where step.Operand is string text && Sentence().IsMatch(text) && !Names.Contains(text)
            select step;
        foreach (Instruction literal in literals)
        {
            literal.Operand = WordOrFormatItem().Replace((string)literal.Operand, word => word.Value[0] == '{'
                ? word.Value
                : random.GetString("bcdfglmnprtvwx", random.Next(2, 9)));
        }

        module.Write(copy);
    }

    private static IEnumerable<MethodDefinition> MethodsOf(TypeDefinition type) =>
        type.Methods.Concat(type.NestedTypes.SelectMany(MethodsOf));

    /// <summary>A word beside a space, on one line, but no JSON, setting of a solver or format of a date.</summary>
    [GeneratedRegex("""\A(?!.*(?:["_]|yyyy|HH))(?=.*(?:[A-Za-z] | [A-Za-z])).*\z""")]
    private static partial Regex Sentence();

    [GeneratedRegex(@"\{[0-9][^}]*\}|[A-Za-z]+")]
    private static partial Regex WordOrFormatItem();
}
