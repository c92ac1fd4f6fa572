using System.Globalization;
using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>The commands <c>model train</c> and <c>model show</c>, and runs with the files that they create.</summary>
public sealed class ModelCommandTests : CommandLineTest
{
    /// <summary>How tests/TaskSwarm.Tests/App/Data/digits.onnx was created.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void The_file_that_tests_use_is_what_the_command_makes()
    {
        Run("model", "train", At("digits.onnx"), "--hidden", "8", "--epochs", "20").ShouldBe(ExitCode.Done);

        File.ReadAllBytes(At("digits.onnx"))
            .ShouldBe(File.ReadAllBytes(WorkingCopy.PathOf("tests", "TaskSwarm.Tests", "App", "Data", "digits.onnx")));
        _out.ToString().ShouldStartWith("784-8-10 trained on 1500 images of mnist-2000; test accuracy: ");
        _error.ToString().ShouldBe($"{At("digits.onnx")}: written\n");
    }

    [Fact]
    public void A_file_is_told_with_its_form_and_how_well_it_does()
    {
        Run("model", "show", WorkingCopy.PathOf("tests", "TaskSwarm.Tests", "App", "Data", "digits.onnx"))
            .ShouldBe(ExitCode.Done);

        _out.ToString().Split('\n').ShouldBe(
        [
            "written by  TaskSwarm, opset 13",
            "input       pixels: float[batch, 784]",
            "output      probabilities: float[batch, 10]",
            "parameters  6,370",
            "size        25,856 bytes",
            "SHA-256     7fb56c92b8a8d5d7117e608ee715fdf597a0d03eee8480ab36f474e1413acde0",
            "meaning     probabilities",
            "operations  12,740 per image",
            "classes     10",
            "accuracy    399 of 500 correct (79.8 %), cross-entropy 0.832 on mnist-2000",
            "",
        ]);
        _error.ToString().ShouldBeEmpty();
    }

    /// <summary>The command tries what a scenario would say of a model that PyTorch has exported.</summary>
    [SkippableTheory]
    [InlineData("", "its input sr: int64[] has no value beside the examples, which are its input input: float[batch, "
        + "sequence]: give it one, such as inputs: { sr: 1 }")]
    [InlineData("window: 512, overlap: 64, deviation: 127, inputs: { sr: 16000 }", null)]
    [InlineData("windows: 512", "--with:1:")]
    public void Model_show_names_the_missing_settings_of_a_third_party_model(string fields, string? missing)
    {
        File.WriteAllBytes(At("silero.onnx"), Needs.DataSet("silero-vad"));
        string clips = WorkingCopy.PathOf("scenarios", "model-collaboration", "on-hold", "clips.npz");
        string[] show = ["model", "show", At("silero.onnx"), "--data", clips, "--with", fields];

        Run(show).ShouldBe(missing is null ? ExitCode.Done : ExitCode.Usage, _error.ToString());

        _error.ToString().ShouldContain(missing ?? "");
        _out.ToString().Contains("accuracy    59 of 60 correct", StringComparison.Ordinal).ShouldBe(missing is null);
    }

    [Fact]
    public void A_model_of_some_classes_only_never_says_the_others()
    {
        Run("model", "train", At("low.onnx"), "--hidden", "0", "--epochs", "3", "--classes", "0,1")
            .ShouldBe(ExitCode.Done);

        _out.ToString().ShouldStartWith("784-10 trained on 300 images");
        int right = int.Parse(
            _out.ToString().Split("accuracy: ")[1].Split(' ')[0], CultureInfo.InvariantCulture);
        right.ShouldBeInRange(90, 100);
    }

    [Theory]
    [InlineData("--classes: found 10; expected classes from 0 to 9", "--classes", "3,10")]
    [InlineData("--classes: found \"a\"; expected whole numbers from 0 to 255, separated by commas", "--classes", "a")]
    [InlineData("--hidden: found \"8,\"; expected whole numbers from 0 to 100000, separated by commas",
        "--hidden", "8,")]
    [InlineData("--rate: found \"0\"; expected a number above 0, at most 1000", "--rate", "0")]
    [InlineData("--data: found \"mnist-200\"; expected mnist or mnist-2000", "--data", "mnist-200")]
    public void What_cannot_be_trained_is_said_and_nothing_is_written(string message, params string[] options)
    {
        Run(["model", "train", At("new.onnx"), .. options]).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain(message);
        Directory.GetFiles(_folder).ShouldBeEmpty();
    }

    [Fact]
    public void A_training_that_fails_writes_nothing()
    {
        Run("model", "train", At("new.onnx"), "--rate", "1000", "--hidden", "64,64,64,64").ShouldBe(ExitCode.Failed);

        _error.ToString().ShouldBe(
            $"{At("new.onnx")}: not written: training diverged; try a lower --rate, such as 0.1\n");
        Directory.GetFiles(_folder).ShouldBeEmpty();
    }

    [Fact]
    public void A_file_that_is_there_stays_as_it_is()
    {
        File.WriteAllText(At("mine.onnx"), "mine");

        Run("model", "train", At("mine.onnx")).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldBe($"{At("mine.onnx")}: already exists; use --force to overwrite it\n");
        File.ReadAllText(At("mine.onnx")).ShouldBe("mine");
    }

    [Fact]
    public void A_file_of_something_else_is_refused_in_a_line()
    {
        File.WriteAllText(At("notes.onnx"), "some notes");

        Run("model", "show", At("notes.onnx")).ShouldBe(ExitCode.Usage);
        Run("model", "show", At("none.onnx")).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldBe(
            $"{At("notes.onnx")}: it is damaged or not an ONNX file: invalid Protocol Buffers data\n"
            + $"{At("none.onnx")}: there is no such file\n");
    }

    /// <summary>A stored run includes its input files: the originals may change or be deleted.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_stored_run_is_made_again_without_its_model_s_file()
    {
        File.Copy(WorkingCopy.PathOf("tests", "TaskSwarm.Tests", "App", "Data", "digits.onnx"), At("digits.onnx"));
        File.WriteAllText(At("fusion.yaml"), """
            taskswarm: 1
            kind: model-collaboration
            name: some-fusion
            duration: 1h
            members: [{ name: old, onnx: digits.onnx }, { name: young, classes: [0, 1], hidden: [8] }]
            collaboration: { protocol: fusion, rounds: 3, rate: 0.1 }
            """);
        string store = "sqlite:" + At("runs.db");
        Run("run", At("fusion.yaml"), "--store", store, "--format", "json").ShouldBe(ExitCode.Done);
        string id = JsonNode.Parse(_out.ToString())!["run"]!.GetValue<string>();

        File.Delete(At("digits.onnx"));

        Run("replay", id, "--verify", "--store", store).ShouldBe(ExitCode.Done, _error.ToString());
    }

    private string At(string file) => Path.Combine(_folder, file);

    private int Run(params string[] args) => Call(Shipped.Catalog, args);
}
