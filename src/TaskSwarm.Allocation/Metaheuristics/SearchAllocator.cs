using TaskSwarm.Allocation.GeneralizedAssignment;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Allocation.Metaheuristics;

/// <summary>A metaheuristic with one search for generalised assignment, and one for all other problems.</summary>
internal abstract class SearchAllocator(string name, long maxPairs) : IAllocator
{
    public string Name => name;

    public string? Objection(AllocationProblem problem) => problem.SizeObjection(name, maxPairs);

    public Assignment Allocate(AllocationProblem problem, RandomStream random)
    {
        if (problem.IsEmpty())
        {
            return new Timetable(problem).ToAssignment(0);
        }

        return GapModel.Fits(problem)
            ? Assign(new GapModel(problem), random)
            : Schedule(problem, random).WithQuickBound(problem);
    }

    protected abstract Assignment Assign(GapModel model, RandomStream random);

    protected abstract Assignment Schedule(AllocationProblem problem, RandomStream random);
}
