using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Ground;

/// <content>The frame goes back to where a member has lost its link or left for a pad, and waits there until the
/// formation is complete again.</content>
internal sealed partial class FormationControl
{
    /// <summary>Halts the frame for a drone that is unheard or delayed. The slot of one that has crashed or left is
    /// filled on the way.</summary>
    private void AwaitDelayed(SimTime now)
    {
        if (!_isReady || IsHalted || _hasWaitedInVain || plan.IsAdrift)
        {
            return;
        }

        bool needsAll = Leg.Route.Swath is not null || IsHeldUp([])
            || _flown.IsDeserted(FlownAt(now), plan.Control.LinkTimeout);
        IEnumerable<int> awaited = Slots.Where(
            slot => IsKept(slot) || fleet.Links.IsDelayed(HolderOf(slot)) || (needsAll && _vacated.Contains(slot)));
        if (_flown.HaltFor(awaited, Leg.Course, FlownAt(now), needsAll) is double flown)
        {
            // Drones tell by a halt above zero that an earlier departure is void.
            Stop(now, Math.Max(plan.Tick.Seconds, RoomBefore(flown)));
            _settledFrom = now + Notice;
            Excuse();
        }
    }

    /// <summary>Sends a halted frame on once it is complete.</summary>
    /// <returns>False while it waits.</returns>
    private bool Resumes(AgentContext context)
    {
        if (!IsHalted || !IsManned || context.Now <= _settledFrom)
        {
            return !IsHalted;
        }

        int[] missing = [.. Slots.Where(slot => !HasArrived(slot, context.Now))];
        if (missing.Length > 0 && StalledFor(context.Now, missing) <= MaxStallSeconds)
        {
            return false;
        }

        SimDuration waited = context.Now - _haltedAt;
        context.Emit(new FormationResumed(waited.Seconds));
        _departure = context.Now + Notice + SimDuration.FromSeconds(FrameHalt.Loss - Halt.Seconds);
        if (_holdFrom < SimTime.Never)
        {
            _holdFrom += waited;
        }

        _haltedAt = SimTime.Never;
        _stood = SimTime.Never;
        _hasWaitedInVain = missing.Length > 0;
        _flown.Resume(_slots, Halt.Seconds);
        _vacated.Clear();
        return true;
    }

    private bool HasRoomAt(double flown) =>
        Leg.Shape.With(_slots).Offsets.Select(Leg.Course.At(flown).Place).All(place => plan.Airspace.IsFree(place));

    /// <summary>The last second of the course at which no slot is in a hazard, where nobody could take it. The frame
    /// gives up at most half of what it has flown since it last waited.</summary>
    private double RoomBefore(double flown) => Enumerable.Range(0, (int)Math.Max(0, (flown - Halt.Seconds) / 2))
        .Select(back => flown - back).FirstOrDefault(HasRoomAt, flown);

    private void Stop(SimTime now, double flown)
    {
        Halt = new FrameHalt(Math.Max(Halt.Seconds, flown));
        _haltedAt = now;
        _departure = SimTime.Never;
    }

    /// <summary>A drone that has fallen behind on a detour would cut the next corner, so the frame waits there.
    /// </summary>
    private void AwaitStragglers(SimTime now, int[] missing)
    {
        double flown = FlownAt(now);
        if (!Leg.Route.OnTheWay && missing.Any(slot => ErrorOf(slot) > OnCourse * plan.Control.Tolerance)
            && Leg.Course.Lines.LastOrDefault(line => line.Begins <= flown).Begins is var corner
            && corner > Math.Max(Halt.Seconds, flown - CallAgainAfter.Seconds) && HasRoomAt(corner))
        {
            Stop(now, corner);
            Excuse();
        }
    }

    /// <summary>Relieves members, and sends a halted frame on once it is complete. Vacancies are called for only when
    /// all can be filled, since the first drones would use up their batteries waiting for the last.</summary>
    private bool AwaitsRelief(AgentContext context)
    {
        int vacant = Vacant.Count();
        int[] missing = [.. Slots.Where(slot => !HasArrived(slot, context.Now))];
        AwaitStragglers(context.Now, missing);
        Resumes(context);
        Relieve(context, Slots.Except(missing).Select(HolderOf), vacant - Vacant.Count(IsKept));

        bool canFill = context.Now >= _leaversHeard && fleet.Free.Count() >= vacant;
        if (canFill)
        {
            foreach (TaskSpec task in contracts.WaitingTasks.ToArray())
            {
                contracts.CallFor(context, task.Id);
            }
        }

        return IsHalted;
    }

    /// <summary>A relief halts the frame, so it is put off while a slot passes a hazard.</summary>
    private void Relieve(AgentContext context, IEnumerable<AgentId> members, int vacant)
    {
        double flown = FlownAt(context.Now);
        foreach (AgentId drone in _rota.Proceed(Leg, flown, members, vacant, IsHalted))
        {
            TaskId task = TaskOf(Array.IndexOf(_arrived, drone));
            if (IsHalted || flown >= Leg.Course.Seconds || HasRoomAt(_flown[Leg.IndexOf(task)]))
            {
                _leaversHeard = context.Now + plan.Control.Beacon + plan.TalkTime;
                contracts.Reannounce(context, task, ReliefRota.Relieved);
            }
        }
    }
}
