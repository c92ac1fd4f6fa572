using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;

namespace TaskSwarm.Analyzers;

/// <summary>
/// Finds LINQ queries that change something. A query is lazy, so its reader cannot tell whether, when and how often
/// the change happens. The analyzer does not follow calls: it knows assignments, the methods that change collections,
/// and methods called <c>Try…</c> without an <c>out</c> parameter, which can only be there for their effect.
/// </summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
internal sealed class QuerySideEffectAnalyzer : DiagnosticAnalyzer
{
    private static readonly DiagnosticDescriptor Rule = new(
        "TS0002",
        "Queries have no side effects",
        "This changes something within a query; write a loop",
        "Readability",
        DiagnosticSeverity.Warning,
        isEnabledByDefault: true);

    private static readonly ImmutableHashSet<string> ChangesCollection = ImmutableHashSet.Create(
        "Add", "AddRange", "Clear", "Dequeue", "Enqueue", "Insert", "Pop", "Push", "Remove", "RemoveAll", "RemoveAt",
        "TryDequeue", "TryPop");

    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics => ImmutableArray.Create(Rule);

    public override void Initialize(AnalysisContext context)
    {
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.EnableConcurrentExecution();
        context.RegisterOperationAction(Check, OperationKind.Invocation);
    }

    private static void Check(OperationAnalysisContext context)
    {
        var call = (IInvocationOperation)context.Operation;
        if (call.TargetMethod.ContainingType is not { Name: "Enumerable", ContainingNamespace.Name: "Linq" })
        {
            return;
        }

        foreach (IArgumentOperation argument in call.Arguments)
        {
            if (argument.Value is IDelegateCreationOperation function && FirstEffectOf(function.Target) is { } effect)
            {
                context.ReportDiagnostic(Diagnostic.Create(Rule, effect.Syntax.GetLocation()));
            }
        }
    }

    private static IOperation? FirstEffectOf(IOperation function) =>
        function.DescendantsAndSelf().FirstOrDefault(operation => operation switch
        {
            IAssignmentOperation assignment => Outlives(assignment.Target, function),
            IIncrementOrDecrementOperation step => Outlives(step.Target, function),
            IInvocationOperation call => IsForItsEffect(call.TargetMethod) && Outlives(call.Instance, function),
            IMethodReferenceOperation group => IsForItsEffect(group.Method) && Outlives(group.Instance, function),
            _ => false,
        });

    private static bool IsForItsEffect(IMethodSymbol method)
    {
        if (method.ContainingNamespace.Name == "Generic" && ChangesCollection.Contains(method.Name))
        {
            return true;
        }

        return method.Name.StartsWith("Try", StringComparison.Ordinal)
            && method.ReturnType.SpecialType == SpecialType.System_Boolean
            && method.Parameters.All(parameter => parameter.RefKind != RefKind.Out);
    }

    /// <summary>Whether a target exists outside the function, which may change what it has made itself.</summary>
    private static bool Outlives(IOperation? target, IOperation function) => target switch
    {
        IDeclarationExpressionOperation or IDiscardOperation => false,
        ITupleOperation tuple => tuple.Elements.Any(element => Outlives(element, function)),
        ILocalReferenceOperation local => !IsDeclaredIn(local.Local, function),
        IArrayElementReferenceOperation element => Outlives(element.ArrayReference, function),
        IMemberReferenceOperation member => Outlives(member.Instance, function),
        IInstanceReferenceOperation instance => instance.ReferenceKind == InstanceReferenceKind.ContainingTypeInstance,
        _ => true,
    };

    private static bool IsDeclaredIn(ILocalSymbol local, IOperation function) =>
        local.Locations.Any(location => function.Syntax.Span.Contains(location.SourceSpan));
}
