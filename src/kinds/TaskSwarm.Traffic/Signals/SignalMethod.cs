using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Policies;
using TaskSwarm.Traffic.Roads;

namespace TaskSwarm.Traffic.Signals;

/// <summary>A method of signal control, with the factory of its controllers; fixed time has none.</summary>
internal sealed class SignalMethod(
    string name, string description, Func<TrafficPlan, SectionPlan, SignalControl?> create)
    : ControlMethod(name, description)
{
    public static readonly SignalMethod FixedTime = new(
        "fixed-time", "each signal shows its phases in turn", (_, _) => null);

    public static readonly SignalMethod Actuated = new(
        "actuated", "green lasts while vehicles come, within bounds",
        (_, section) => new Actuated(section, shortest: 7, longest: 50));

    public static readonly SignalMethod MaxPressure = new(
        "max-pressure", "green for the longest queues with room behind (Varaiya 2013)",
        (_, section) => new MaxPressure(section));

    public static readonly SignalMethod Auction = new(
        "auction", "vehicles bid for green, neighbours announce platoons",
        (plan, section) => new GreenAuction(plan, section));

    public static readonly SignalMethod Learned = new(
        LearningPlan.Strategy, "what signals have learnt, or are learning",
        (plan, section) => new LearnedControl(plan, section));

    public static readonly IReadOnlyList<SignalMethod> All = [FixedTime, Actuated, MaxPressure, Auction, Learned];

    public SignalControl? ControllerOf(TrafficPlan plan, int crossing) => create(plan, plan.Sections[crossing]);
}
