using Microsoft.ML.OnnxRuntime;

namespace TaskSwarm.Learning.Onnx;

/// <summary>Configures ONNX Runtime for bit-identical results on the caller's thread only.</summary>
internal static class OnnxSession
{
    private static readonly Lock Gate = new();

    /// <summary>Opens a model.</summary>
    /// <exception cref="InvalidDataException">ONNX Runtime does not support the model, or is not installed.
    /// </exception>
    public static InferenceSession Open(byte[] bytes)
    {
        try
        {
            Quieten();
            using SessionOptions options = Options();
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
            throw new InvalidDataException(
                "ONNX Runtime is not available on this system, only on Linux (glibc), macOS and Windows", error);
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

    /// <summary>Suppresses warnings on the terminal, for example about missing graphics cards.</summary>
    private static void Quieten()
    {
        lock (Gate)
        {
            if (!OrtEnv.IsCreated)
            {
                var options = new EnvironmentCreationOptions
                {
                    logId = "taskswarm",
                    logLevel = OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL,
                };
                OrtEnv.CreateInstanceWithOptions(ref options).DisableTelemetryEvents();
            }
        }
    }
}
