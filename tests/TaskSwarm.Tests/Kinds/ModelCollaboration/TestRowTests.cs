using Shouldly;
using TaskSwarm.Learning.Models;
using TaskSwarm.Learning.Onnx;
using TaskSwarm.ModelCollaboration;
using TaskSwarm.ModelCollaboration.Federated;
using TaskSwarm.ModelCollaboration.Fusion;
using TaskSwarm.Scenarios.Format;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.ModelCollaboration;

/// <summary>Trainings on tables that differ only in their test rows. Two classes alternate, with widths around 3 and 7,
/// so rows 2 and 3 of every ten are for tests.</summary>
public sealed class TestRowTests : IDisposable
{
    private const int Rows = 200;
    private const int TestRows = Rows / 5;

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-tests-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void An_outlier_among_the_test_rows_costs_at_most_its_own_answer()
    {
        CollaborationRun run = Train("federated-averaging, rounds: 10", row => row == 2 ? 5000 : WidthOf(row));

        run.Metric("model.accuracy").ShouldBe((TestRows - 1.0) / TestRows);
    }

    /// <summary>The one table's test rows are soon all right, and the other's all wrong.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("federated-averaging, rounds: 10")]
    [InlineData("federated-averaging, rounds: 30, adjust: { after: 2 }")]
    [InlineData("shard-training, rounds: 5")]
    [InlineData("fusion, rounds: 30, otherwise: [stacking]")]
    [InlineData("federated-averaging, rounds: 10, target: 99%")]
    [InlineData("shard-training, rounds: 5, target: 99%")]
    [InlineData("fusion, rounds: 30, target: 99%")]
    public void Test_rows_change_neither_models_nor_terms_nor_rules_nor_the_last_round(string protocol)
    {
        CollaborationRun plain = Train(protocol, WidthOf);
        CollaborationRun swapped = Train(protocol, row => WidthOf(row % 10 is 2 or 3 ? row + 1 : row));

        plain.Metric("model.accuracy").ShouldBe(1);
        swapped.Metric("model.accuracy").ShouldBe(0);
        swapped.Of<ModelTrained>().ShouldBe(plain.Of<ModelTrained>());
        swapped.Of<TermsAdjusted>().ShouldBe(plain.Of<TermsAdjusted>());
        swapped.Of<FusionRuleChanged>().ShouldBe(plain.Of<FusionRuleChanged>());
    }

    /// <summary>The file's model knows that the classes part at a width of 1,005.</summary>
    [Fact]
    public void An_onnx_member_gets_the_numbers_as_they_are_and_the_others_get_them_standardised()
    {
        var expert = new TrainedPerceptron(new PerceptronShape(1, 2), [0, 1, 0, -1005]);
        File.WriteAllBytes(Path.Combine(_folder, "expert.onnx"), OnnxFile.Of(expert));

        CollaborationRun run = Train(
            "fusion, rounds: 1, epochs: 5", row => 1000 + WidthOf(row), ", { name: expert, onnx: expert.onnx }");

        run.Of<OpinionJudged>().Select(member => member.Accuracy).ShouldBe([1, 1, 1]);
    }

    private static double WidthOf(int row) => 2.7 + (4 * (row % 2)) + (0.1 * (row % 7));

    private CollaborationRun Train(string protocol, Func<int, double> widthOf, string moreMembers = "")
    {
        File.WriteAllLines(
            Path.Combine(_folder, "rows.csv"),
            ["width,label", .. Enumerable.Range(0, Rows).Select(i => Invariant($"{widthOf(i):0.00},{"ab"[i % 2]}"))]);
        string file = Path.Combine(_folder, "rows.yaml");
        File.WriteAllText(file, $$"""
            taskswarm: 1
            kind: model-collaboration
            name: rows
            duration: 1h
            data: { file: rows.csv, label: label }
            model: { hidden: [] }
            members: [{ name: site, count: 2 }{{moreMembers}}]
            collaboration: { protocol: {{protocol}} }
            """);
        return CollaborationRun.Run(Shipped.Loader.LoadFile(file, ScenarioOverrides.None));
    }
}
