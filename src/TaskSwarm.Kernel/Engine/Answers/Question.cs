using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Kernel.Answers;

/// <summary>What an agent asks somebody outside the run; see <see cref="AgentContext.Ask"/>. Equal questions get the
/// same answer, so a question must contain all that its answer depends on.</summary>
/// <param name="To">The name of the responder; see <see cref="Simulation.Responders"/>.</param>
/// <param name="Text">What the responder is given.</param>
[OfNewScenarios]
public sealed record Question(string To, string Text)
{
    /// <summary>The key under which the answer is stored: the first half of a SHA-256.</summary>
    internal UInt128 Hash()
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(Encoding.UTF8.GetBytes($"{To}\n{Text}"), hash);
        return BinaryPrimitives.ReadUInt128LittleEndian(hash);
    }
}

/// <summary>The message with which an agent gets the answer to its question. It comes from
/// <see cref="AgentId.Outside"/>.</summary>
/// <param name="Question">The question.</param>
/// <param name="Text">The answer, or the reason of a refusal.</param>
/// <param name="IsRefusal">Whether the responder gave no usable answer.</param>
/// <param name="InputTokens">The tokens that a language model read for it, in all attempts; else 0.</param>
/// <param name="OutputTokens">The tokens that it wrote.</param>
[OfNewScenarios]
public sealed record Answer(
    Question Question, string Text, bool IsRefusal = false, long InputTokens = 0, long OutputTokens = 0) : IMessage;

/// <summary>The timer at which an agent gets an answer.</summary>
internal sealed record AnswerDue(Question Question) : IUnrecordedMessage;
