using TaskSwarm.Kernel.Answers;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Thrown by a kind when a user's class fails, such as a bid or a control law. The run then fails without
/// committing the window, so it can be resumed with a corrected class.</summary>
public sealed class UserCodeException : Exception
{
    /// <summary>The method has thrown an exception.</summary>
    public UserCodeException(Type type, string method, Exception cause)
        : base($"{type.Name}.{method} threw {cause.GetType().Name}: {cause.Message}", cause)
    {
    }

    /// <summary>The method has misbehaved. <paramref name="mistake"/> follows the method's name in the message:
    /// <c>returned NaN</c>.</summary>
    public UserCodeException(Type type, string method, string mistake)
        : base($"{type.Name}.{method} {mistake}")
    {
    }

    /// <summary>Whether an exception from a method of a strategy's part should be reported under that method's name.
    /// The kernel's own parts, such as the proxy of a Python protocol, word their errors themselves.</summary>
    internal static bool ShouldWrap(object part, Exception error) =>
        error is not (OutOfMemoryException or OperationCanceledException or UnansweredException or UserCodeException)
        && part.GetType().Assembly != typeof(UserCodeException).Assembly;
}
