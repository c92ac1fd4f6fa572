using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Tests.Kinds.Serving.Teams;
using Xunit;

namespace TaskSwarm.Tests.App;

public sealed class TableTrainingTests : TeamTest
{
    /// <summary>Incomes of about 30,000 and 70,000 tell the classes apart, so all 40 test rows can be right.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_classifier_learns_from_large_numbers_and_takes_them_as_they_are()
    {
        string table = Write(
            "incomes.csv", Table("income,label", 200, i => $"{30_000 + (40_000 * (i % 2)) + (37 * i)},{"ab"[i % 2]}"));
        string model = Path.Combine(_folder, "incomes.onnx");

        Say(ExitCode.Done, "model", "train", model, "--data", table).ShouldContain("40 of 40 correct");

        Say(ExitCode.Done, "model", "show", model, "--data", table).ShouldContain("40 of 40 correct");
    }
}
