using System.Runtime.InteropServices;
using Microsoft.ML.OnnxRuntime;
using TaskSwarm.Kernel;

namespace TaskSwarm.Learning.Onnx;

/// <summary>Configures ONNX Runtime for bit-identical results on the caller's thread only.</summary>
internal static class OnnxSession
{
    private static readonly Lock Gate = new();

    /// <summary>Opens a model.</summary>
    /// <param name="bytes">The whole file.</param>
    /// <param name="profile">The beginning of the path of a profile of its calls; null for none.</param>
    /// <exception cref="InvalidDataException">ONNX Runtime does not support the model, or is not installed.
    /// </exception>
    public static InferenceSession Open(byte[] bytes, string? profile = null)
    {
        try
        {
            Start();
            using SessionOptions options = Options();
            if (profile is not null)
            {
                options.ProfileOutputPathPrefix = profile;
                options.EnableProfiling = true;

                // A profile omits the weights that were packed for the processor.
                options.AddSessionConfigEntry("session.disable_prepacking", "1");
            }

            return new InferenceSession(bytes, options);
        }
        catch (OnnxRuntimeException error)
        {
            throw new InvalidDataException($"ONNX Runtime refuses it: {FirstLine(error)}", error);
        }
        catch (Exception error) when (
            error is DllNotFoundException or BadImageFormatException or EntryPointNotFoundException
                or TypeInitializationException)
        {
            string remedy = NativeLibraryErrors.Remedy(RuntimeInformation.RuntimeIdentifier, lacking: "osx-x64");
            throw new InvalidDataException(
                NativeLibraryErrors.Describe("ONNX Runtime", remedy, "scenarios without ONNX models"), error);
        }
    }

    public static string FirstLine(OnnxRuntimeException error) => error.Message.Split('\n')[0].Trim().TrimEnd('.');

    private static SessionOptions Options()
    {
        var options = new SessionOptions
        {
            // With one thread, no sum depends on how work is divided; parallel agents keep the processors busy.
            IntraOpNumThreads = 1,
            InterOpNumThreads = 1,
            ExecutionMode = ExecutionMode.ORT_SEQUENTIAL,

            // Higher levels select layouts and fused operators by processor type.
            GraphOptimizationLevel = GraphOptimizationLevel.ORT_ENABLE_BASIC,

            // Both would keep the memory of the largest batch so far, for every open model.
            EnableCpuMemArena = false,
            EnableMemoryPattern = false,
            LogSeverityLevel = OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL,
        };
        options.AddSessionConfigEntry("session.intra_op.allow_spinning", "0");
        options.AddSessionConfigEntry("session.inter_op.allow_spinning", "0");
        return options;
    }

    /// <summary>Starts ONNX Runtime without telemetry, and without warnings on the terminal, for example about missing
    /// graphics cards.</summary>
    private static void Start()
    {
        lock (Gate)
        {
            if (OrtEnv.IsCreated)
            {
                return;
            }

            var options = new EnvironmentCreationOptions
            {
                logId = "taskswarm",
                logLevel = OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL,
            };
            if (OnnxTelemetry.IsWanted)
            {
                OrtEnv.CreateInstanceWithOptions(ref options);
                return;
            }

            // Builds for Windows that trace through the system ignore the variable, and need the call.
            OnnxTelemetry.TurnOff();
            OrtEnv.CreateInstanceWithOptions(ref options).DisableTelemetryEvents();
        }
    }
}
