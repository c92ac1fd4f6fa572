using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>Calls an allocator, which may be user code, so that an exception names the allocator's class and method. A
/// wrapper object around the allocator would change the stored state of its agent.</summary>
internal static class GuardedAllocatorCalls
{
    public static string? CallObjection(this IAllocator allocator, AllocationProblem problem)
    {
        try
        {
            return allocator.Objection(problem);
        }
        catch (Exception error) when (UserCodeException.ShouldWrap(allocator, error))
        {
            throw new UserCodeException(allocator.GetType(), nameof(allocator.Objection), error);
        }
    }

    public static Assignment CallAllocate(this IAllocator allocator, AllocationProblem problem, RandomStream random)
    {
        try
        {
            return allocator.Allocate(problem, random)
                ?? throw new UserCodeException(allocator.GetType(), nameof(allocator.Allocate), "returned null");
        }
        catch (Exception error) when (UserCodeException.ShouldWrap(allocator, error))
        {
            throw new UserCodeException(allocator.GetType(), nameof(allocator.Allocate), error);
        }
    }

    public static void CallLearn(this ILearningAllocator allocator, ChosenStrategy choice, double cost)
    {
        try
        {
            allocator.Learn(choice, cost);
        }
        catch (Exception error) when (UserCodeException.ShouldWrap(allocator, error))
        {
            throw new UserCodeException(allocator.GetType(), nameof(allocator.Learn), error);
        }
    }
}
