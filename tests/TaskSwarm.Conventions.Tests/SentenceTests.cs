using Mono.Cecil;
using Shouldly;
using TaskSwarm.Kernel.Tasks;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

/// <summary>The product's reasons are typed values. Their words are only shown, so rewording changes no run.</summary>
public sealed class SentenceTests
{
    private static readonly (string User, MethodReference Called)[] Calls =
    [
        .. from assembly in Source.Packaged
           from type in ModuleDefinition.ReadModule(assembly.Location).GetTypes()
           from method in type.Methods
           from called in (method.Body?.Instructions ?? []).Select(step => step.Operand).OfType<MethodReference>()
           where called.DeclaringType.FullName == typeof(Reason).FullName
           select (Outermost(type).Name, called),
    ];

    [Fact]
    public void No_sentence_of_the_product_becomes_a_reason() => UsersOf(
        called => called is { Name: "op_Implicit", Parameters: [{ ParameterType.Name: nameof(String) }] })
        .ShouldBeEmpty("Add a case to the project's ReasonData, or pass a text from outside to Reason.FromText.");

    [Fact]
    public void Only_wordings_and_the_reader_of_older_runs_read_the_text_of_a_user() =>
        UsersOf(called => called.Name is "get_Detail" or "Deconstruct")
            .ShouldBe(["CrashCause", "FormerReasons", "Reason", "TaskDiagnosis"]);

    private static IEnumerable<string> UsersOf(Predicate<MethodReference> isMeant) =>
        Calls.Where(call => isMeant(call.Called)).Select(call => call.User).Distinct().Order(StringComparer.Ordinal);

    private static TypeDefinition Outermost(TypeDefinition type) =>
        type.IsNested ? Outermost(type.DeclaringType) : type;
}
