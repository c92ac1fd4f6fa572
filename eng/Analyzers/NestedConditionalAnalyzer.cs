using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;

namespace TaskSwarm.Analyzers;

/// <summary>Finds a conditional operator that is an operand of another, as in <c>a ? x : b ? y : z</c>.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
internal sealed class NestedConditionalAnalyzer : DiagnosticAnalyzer
{
    private static readonly DiagnosticDescriptor Rule = new(
        "TS0001",
        "Conditional operators are not nested",
        "This conditional operator is nested in another; write guards, or a switch",
        "Readability",
        DiagnosticSeverity.Warning,
        isEnabledByDefault: true);

    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics => ImmutableArray.Create(Rule);

    public override void Initialize(AnalysisContext context)
    {
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.EnableConcurrentExecution();
        context.RegisterSyntaxNodeAction(Check, SyntaxKind.ConditionalExpression);
    }

    private static void Check(SyntaxNodeAnalysisContext context)
    {
        SyntaxNode? parent = context.Node.Parent;
        while (parent is ParenthesizedExpressionSyntax)
        {
            parent = parent.Parent;
        }

        if (parent is ConditionalExpressionSyntax)
        {
            context.ReportDiagnostic(Diagnostic.Create(Rule, context.Node.GetLocation()));
        }
    }
}
