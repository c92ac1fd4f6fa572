using System.CommandLine;
using System.Globalization;
using System.Security.Cryptography;
using TaskSwarm.App.Output;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Models;
using TaskSwarm.Learning.Onnx;
using TaskSwarm.ModelCollaboration;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Scenarios;

/// <summary><c>taskswarm model</c>: ONNX models for members of collaborations.</summary>
internal sealed class ModelCommand(Terminal terminal)
{
    private const int MaxClasses = 256;

    private readonly Argument<string> _file = Options.FileArgument("ONNX file");

    private readonly Option<string?> _data = Options.Of<string?>(
        "--data", "NAME|FILE", $"Data set (default: {DataSets.Subset})",
        text => DataSets.Names.Contains(text) || IsFile(text) ? text : null,
        string.Join(" or ", DataSets.Names) + ", or a NumPy file (.npz) or table (.csv)");

    private readonly Option<IReadOnlyList<int>?> _hidden = Options.WholeNumbers(
        "--hidden", 0, 100_000, "Sizes of the hidden layers, such as 200,200; 0 for none (default: 64)");

    private readonly Option<int?> _epochs = Options.WholeNumber("--epochs", 10_000, "Training epochs (default: 5)");

    private readonly Option<double?> _rate = Options.NumberAboveZero("--rate", 1000, "Learning rate (default: 0.1)");

    private readonly Option<int?> _seed = Options.WholeNumber(
        "--seed", int.MaxValue, "Seed for the initial weights and the shuffling (default: 1)");

    private readonly Option<IReadOnlyList<int>?> _classes = Options.WholeNumbers(
        "--classes", 0, MaxClasses - 1, "Train only on these classes, such as 0,1,2 (default: all)");

    private readonly Option<bool> _force = Options.Force();

    private readonly Option<string?> _with = Options.Text(
        "--with", "FIELDS", "Settings as in a scenario's onnx section, such as \"output: features, white: 255\".");

    public Command Build() => new DocumentedCommand(
        "model", "Train, inspect and fit models", "model train digits.onnx --hidden 32",
        "model train low.onnx --classes 0,1,2,3,4", "model show digits.onnx",
        "model show silero_vad.onnx --data sounds.npz --with \"window: 256, inputs: { sr: 8000 }\"")
    {
        new DocumentedCommand("train", "Train a multilayer perceptron and save it as ONNX")
        {
            _file, _data, _hidden, _epochs, _rate, _seed, _classes, _force,
        }.Does(Train),
        new DocumentedCommand("show", "Show an ONNX model and its test accuracy") { _file, _data, _with }.Does(Show),
    };

    private int Train(ParseResult parsed)
    {
        string file = parsed.GetRequiredValue(_file);
        string name = parsed.GetValue(_data) ?? DataSets.Subset;
        OutputFile.Require(file, parsed.GetValue(_force));
        DataSet data = Open(name);
        IReadOnlyList<int>? classes = parsed.GetValue(_classes);
        int[] members = [.. Enumerable.Range(0, data.Training.Count).Where(
            image => classes?.Contains(data.Training.Labels[image]) ?? true)];
        if (classes?.Except([.. data.Training.Labels]).ToArray() is [int unknown, ..])
        {
            throw new UsageException(
                $"--classes: found {unknown}; expected classes from 0 to {data.Training.Classes - 1}");
        }

        IEnumerable<int> hidden = (parsed.GetValue(_hidden) ?? [64]).Where(n => n > 0);
        int[] sizes = [data.Training.Inputs, .. hidden, data.Training.Classes];
        double parameters = PerceptronShape.CountParameters(sizes);
        if (parameters > PerceptronShape.MaxParameters)
        {
            throw new UsageException(string.Create(
                CultureInfo.InvariantCulture,
                $"--hidden: found layers with {parameters:N0} parameters; expected at most "
                + $"{PerceptronShape.MaxParameters:N0}"));
        }

        var sgd = new SgdSettings(parsed.GetValue(_rate) ?? 0.1, Epochs: parsed.GetValue(_epochs) ?? 5);
        InputScaling? scaling = TableImport.IsTable(name) ? new(data.Training) : null;
        LabelledImages training = scaling?.Scaled ?? data.Training;
        TrainedPerceptron model = Fit(sizes, training, members, sgd, (ulong)(parsed.GetValue(_seed) ?? 1));
        model = scaling?.ForUnscaled(model) ?? model;
        string Cure(bool hasDiverged) => TrainingAdvice.Cure(training, sgd.Rate, hasDiverged, "--");
        if (!Perceptron.AreFinite(model.Parameters))
        {
            terminal.Error.WriteLine($"{file}: not written: training diverged; {Cure(hasDiverged: true)}");
            return ExitCode.Failed;
        }

        string? reason = OutputFile.WriteStream(file, stream => stream.Write(OnnxFile.Of(model)));
        if (reason is null)
        {
            terminal.Out.WriteLine($"{model.Shape} trained on {members.Length} images of {name}; test accuracy: "
                + Accuracy(model, data.Testing));
            if (TrainingAdvice.AsGuessing(Evaluation.Of(model, data.Testing).Accuracy, data.Testing) is string guessing)
            {
                terminal.Out.WriteLine($"An accuracy of {guessing}: {Cure(hasDiverged: false)}.");
            }
        }

        return OutputFile.Report(terminal, file, reason);
    }

    private int Show(ParseResult parsed)
    {
        string file = parsed.GetRequiredValue(_file);
        string name = parsed.GetValue(_data) ?? DataSets.Subset;
        var problems = new Problems();
        OnnxSettings settings = PretrainedModel.ReadSettings("--with", parsed.GetValue(_with) ?? "", problems)
            ?? throw new UsageException(problems.InOrder());
        DataSet data = Open(name);
        try
        {
            byte[] bytes = OnnxFile.Read(file);
            Show(OnnxFacts.Read(bytes), OnnxSignature.Read(bytes), bytes);
            using var model = OnnxModel.Load(bytes, settings, data.Training.Sizes);
            Show(model, data, name);
            return ExitCode.Done;
        }
        catch (InvalidDataException error)
        {
            throw new UsageException($"{file}: {error.Message}");
        }
    }

    private void Show(OnnxFacts facts, OnnxSignature signature, byte[] bytes)
    {
        string writer = facts.Producer.Length > 0 ? facts.Producer : "an unknown program";
        Write($"written by  {writer}, opset {facts.OperatorVersion}");
        terminal.Out.WriteLines(signature.Inputs.Select(input => $"input       {input}"));
        terminal.Out.WriteLines(signature.Outputs.Select(output => $"output      {output}"));
        Write($"parameters  {facts.Parameters:N0}");
        Write($"size        {bytes.Length:N0} bytes");
        Write($"SHA-256     {Convert.ToHexStringLower(SHA256.HashData(bytes))}");
    }

    private void Show(OnnxModel model, DataSet data, string name)
    {
        string meaning = model.Output switch
        {
            OnnxOutput.Probabilities => "probabilities",
            OnnxOutput.Logits => "logits (softmax gives probabilities)",
            _ => "features (members train a classifier on them)",
        };
        Write($"meaning     {meaning}");
        Write($"operations  {model.OperationsPerImage:N0} per image");
        if (model.Output == OnnxOutput.Features)
        {
            Write($"features    {model.Outputs}");
            LabelledImages features = FeatureClassifier.FeaturesOf(model, data.Training);
            int[] all = [.. Enumerable.Range(0, features.Count)];
            TrainedPerceptron head = Fit([features.Inputs, features.Classes], features, all, new(0.1, Epochs: 5), 1);
            string accuracy = Accuracy(new FeatureClassifier(model, head), data.Testing);
            Write($"accuracy    {accuracy} on {name}, by softmax regression on the features");
            return;
        }

        Write($"classes     {model.Classes}");
        Write($"accuracy    {Accuracy(model, data.Testing)} on {name}");
    }

    private void Write(FormattableString line) => terminal.Out.WriteLine(line.ToString(CultureInfo.InvariantCulture));

    private static bool IsFile(string text) =>
        text.EndsWith(".npz", StringComparison.OrdinalIgnoreCase) || TableImport.IsTable(text);

    private DataSet Open(string name)
    {
        try
        {
            List<Problem> problems = [];
            if (!IsFile(name))
            {
                return DataSets.Open(name);
            }

            if (!TableImport.IsTable(name))
            {
                return NumpyArchive.Read(NumpyArchive.ReadFile(name));
            }

            return new LabelledTable(name, problems, terminal.Error.WriteLine)
                .Read(NumpyArchive.ReadFile(name), null, scales: false) ?? throw new UsageException(problems);
        }
        catch (InvalidDataException error)
        {
            string command = terminal.IsOffline
                ? DataSetDownload.OfflineAdvice(name)
                : $"{CommandLine.Program} data get {name}";
            string remedy = IsFile(name) ? "" : $". Get it with: {command}";
            return !terminal.IsOffline && MissingData.TryFetch(terminal, name)
                ? DataSets.Open(name)
                : throw new UsageException($"{name}: {error.Message}{remedy}");
        }
    }

    private static string Accuracy(IClassifier model, LabelledImages images)
    {
        var found = Evaluation.Of(model, images);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{found.Right} of {found.Count} correct ({found.Accuracy:P1}), cross-entropy {found.Loss:0.000}");
    }

    private static TrainedPerceptron Fit(int[] sizes, LabelledImages images, int[] members, SgdSettings sgd, ulong seed)
    {
        var shape = new PerceptronShape(sizes);
        float[] first = Perceptron.Draw(shape, new RandomStream(seed, "model", "weights"));
        var order = new RandomStream(seed, "model", "training");
        return new TrainedPerceptron(shape, SgdTrainer.Train(shape, first, images, members, sgd, order).Parameters);
    }
}
