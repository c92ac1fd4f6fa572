using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Text.RegularExpressions;
using Shouldly;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

/// <summary>Reads compiled code, since <c>BannedSymbols.txt</c> would have to name every overload.</summary>
public sealed partial class ArithmeticTests
{
    /// <summary>What is known to use only exactly specified operations, in one order.</summary>
    private static readonly string[] Repeatable =
    [
        "TensorPrimitives.Add", "TensorPrimitives.Subtract", "TensorPrimitives.Multiply", "TensorPrimitives.Divide",
        "TensorPrimitives.MultiplyAdd", "TensorPrimitives.Max", "TensorPrimitives.MaxMagnitude",
        "TensorPrimitives.IsFiniteAll", "Complex.get_Real", "SimpleRegression.Fit",
        "ManagedLinearAlgebraProvider.get_Instance", "ManagedLinearAlgebraProvider.EigenDecomp",
    ];

    [Fact]
    public void What_decides_a_run_calls_no_arithmetic_that_differs_by_machine() =>
        Source.Deciding.Append(Assembly.Load("TaskSwarm"))
            .SelectMany(assembly => Suspects(assembly).Except(Repeatable).Select(call => $"{assembly}: {call}"))
            .ShouldBeEmpty("use StableMath, and sum in a fixed order");

    [Fact]
    public void A_call_of_the_platform_is_found()
    {
        MathF.Cbrt(8).ShouldBe(2, 1e-6);
        Suspects(typeof(ArithmeticTests).Assembly).ShouldContain("MathF.Cbrt");
    }

    private static string[] Suspects(Assembly assembly)
    {
        using var file = new PEReader(File.OpenRead(assembly.Location));
        MetadataReader code = file.GetMetadataReader();
        return
        [
            .. from member in code.MemberReferences.Select(code.GetMemberReference)
               where member.Parent.Kind == HandleKind.TypeReference
               let type = code.GetTypeReference((TypeReferenceHandle)member.Parent)
               let call = $"{code.GetString(type.Name)}.{code.GetString(member.Name)}"
               where Suspect().IsMatch($"{code.GetString(type.Namespace)}.{call}")
               select call,
        ];
    }

    [GeneratedRegex(
        @"^MathNet\.|^System\.Numerics\.(Tensors|Complex|Quaternion|Matrix\w+|Vector[234])\."
        + @"|^System\.(.*\.)?(MathF?|Double|Single|Half|Vector\d*)\."
        + @"(A?(sin|cos|tan)|Exp|Log|Pow|Cbrt|RootN|Hypot|Lerp|Sum|Dot|\w+(Estimate|Native))", RegexOptions.IgnoreCase)]
    private static partial Regex Suspect();
}
