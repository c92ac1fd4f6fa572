using System.Reflection;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Scenarios;

/// <summary>A kind of scenario: its own sections, and how to build a simulation from them.</summary>
public interface IScenarioKind
{
    /// <summary>The value of <c>kind:</c> in scenario files.</summary>
    string Name { get; }

    /// <summary>A short description of the kind.</summary>
    string Description { get; }

    /// <summary>The default strategy.</summary>
    string DefaultStrategy => "contract-net";

    /// <summary>Strategies that only this kind has, beside the common ones. <see cref="Objection"/> applies to both.
    /// </summary>
    IReadOnlyList<Strategy> Strategies => [];

    /// <summary>Why scenarios of the kind do not support a strategy, as a message for users, such as "heft orders task
    /// graphs; a formation has none"; null if they do. By default they support strategies that decide calls for
    /// proposals, singly or in batches.</summary>
    string? Objection(Strategy strategy) => BatchStrategies.Objection(strategy);

    /// <summary>The record of the kind's own top-level fields; see <see cref="FieldAttribute"/>. Their names must
    /// differ from those of the common fields.</summary>
    Type SectionsType { get; }

    /// <summary>Files of another kind that this one reads in its place; null for none.</summary>
    FormerFormat? FormerFormat => null;

    /// <summary>A small complete scenario with comments, for <c>taskswarm new</c>.</summary>
    string Template { get; }

    /// <summary>A file name that stands for <see cref="Template"/> on the command line, without such a file; null for
    /// none.</summary>
    string? TemplateFileName => null;

    /// <summary>The assembly that, with those it references, defines the kind's agents, messages and events. Stored
    /// runs describe their types.</summary>
    Assembly DefiningAssembly => GetType().Assembly;

    /// <summary>Importers that convert files of other formats to scenarios of the kind.</summary>
    IReadOnlyList<IScenarioImporter> Importers => [];

    /// <summary>The tables that may stand for lists of the kind's own, with the names of their columns.</summary>
    IReadOnlyList<TableLayout> Tables => [];

    /// <summary>The fields of the kind's own in which the name of a file may stand for the value.</summary>
    IReadOnlyList<FileField> FileFields => [];

    /// <summary>Commands of the kind's own that answer a file.</summary>
    IReadOnlyList<IFileCommand> Commands => [];

    /// <summary>The kind's metrics and nouns, from which summaries, comparisons, plots and the page derive.</summary>
    KindVocabulary Vocabulary => KindVocabulary.Default;

    /// <summary>The files that <c>export</c> and the page offer, beside the tables and traces of every run.</summary>
    IReadOnlyList<RunExport> Exports => [];

    /// <summary>The better direction of the kind's metrics, most informative first; by default as its
    /// <see cref="Vocabulary"/> says.</summary>
    IReadOnlyList<MetricGoal> MetricGoals => Vocabulary.Goals();

    /// <summary>The figures that tell at a glance how a run is going, most telling first; by default the done and the
    /// late tasks, the metrics of the summary, and the faults.</summary>
    IReadOnlyList<KeyFigure> KeyFigures => KeyFigure.AllOf(Vocabulary);

    /// <summary>Builds the simulation, usually by <see cref="ScenarioReading.Assemble"/>. Called only if all fields are
    /// valid; further problems are reported to <paramref name="scenario"/>.</summary>
    /// <returns>The simulation; null if problems were reported.</returns>
    Simulation? Build(ScenarioReading scenario);
}

/// <summary>A kind of scenario whose own fields are declared by a record.</summary>
/// <typeparam name="TSections">The record; its parameters are the fields.</typeparam>
public interface IScenarioKind<TSections> : IScenarioKind
{
    /// <inheritdoc/>
    Type IScenarioKind.SectionsType => typeof(TSections);

    /// <inheritdoc/>
    Simulation? IScenarioKind.Build(ScenarioReading scenario) => Build((ScenarioReading<TSections>)scenario);

    /// <inheritdoc cref="IScenarioKind.Build"/>
    Simulation? Build(ScenarioReading<TSections> scenario);
}
