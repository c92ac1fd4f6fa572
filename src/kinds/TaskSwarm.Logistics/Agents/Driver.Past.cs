using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Agents;

/// <content>The part of the day that a kept plan reports as done. The vehicle only recalls it, at the times that were
/// noted; its route starts after it.</content>
internal sealed partial class Driver
{
    /// <summary>The steps of the past that it has recalled.</summary>
    private int _recalled;

    public bool IsRecalling => _mode == Mode.Recalling;

    private IReadOnlyList<PastStep> Past => plan.Kept?.Past?.Vehicles[index].Steps ?? [];

    /// <summary>Takes the steps whose time has come, and sets the timer for the next.</summary>
    public void Recall(AgentContext context)
    {
        _mode = Mode.Recalling;
        while (_recalled < Past.Count)
        {
            if (SleepsUntil(context, Past[_recalled].At))
            {
                return;
            }

            Recall(context, Past[_recalled]);
            _recalled++;
        }

        _mode = Mode.Idle;
        _clock = Route.Start.Duty?.Clock ?? default;
        _isAtEnd = Past is [.., PastStep.TourEnd] && !Route.Start.InDepot;
        cargo.Carried = Route.Start.Load;
        SendStatus(context);
    }

    private void Recall(AgentContext context, PastStep step)
    {
        switch (step)
        {
            case PastStep.TourBegin tour:
                BeginTour(context, tour.Loads);
                break;
            case PastStep.LegBegin leg:
                cargo.Carried = leg.Load;
                _odometer.BeginLeg(leg.Leg, leg.Arrival);
                ReportPosition(context);
                break;
            case PastStep.LegEnd:
                EndLeg(context);
                _arrived = step.At;
                break;
            case PastStep.ServiceBegin service:
                _began = step.At;
                TakeOver(context, service.Stop);
                break;
            case PastStep.ServiceEnd service:
                ReportService(context, service.Stop);
                break;
            case PastStep.Break rest:
                context.Emit(new BreakBegan(rest.Number, PositionAt(context.Now), new SimTime(rest.Until)));
                break;
            case PastStep.TourEnd:
                EndTour(context);
                break;
        }
    }
}
