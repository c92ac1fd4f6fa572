using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews;

/// <summary>
/// The operating cycle of a machine: it starts an operation unless its buffer is full, takes its inputs out of other
/// buffers, may break down and be repaired, has its result checked, puts the output into its buffer, wears, and is
/// maintained. The worker calls this class at each step; a step does nothing unless the plan enables it.
/// </summary>
internal sealed class Upkeep(WorkerPlanView member, WorkQueue queue, Supplies supplies, Journey journey, Alarms alarms)
{
    private const string ConditionStream = "condition";

    /// <summary>Finished outputs that no task has taken yet, with their ends, if buffers are limited.</summary>
    private readonly SortedDictionary<int, SimTime> _buffered = [];
    private SimTime _blockedSince = SimTime.Never;
    private SimTime _repairedAt;
    private SimDuration _wear;
    private SimDuration _unmeasured;
    private double _degradation;

    /// <summary>
    /// A broken machine neither reacts nor sends heartbeats, so to other agents it looks like a crash.
    /// </summary>
    public bool IsBroken { get; private set; }

    private CrewPlan Plan => member.Plan;

    private ConditionModel? Condition => Plan.Conditions.Count == 0 ? null : Plan.Conditions[member.Index];

    /// <summary>
    /// Whether more outputs wait at this machine than its buffer holds. Outputs for its own jobs do not count.
    /// </summary>
    public bool IsBlocked(AgentContext context)
    {
        if (Plan.Buffer is not OutputBuffer buffer)
        {
            return false;
        }

        SimTime oldest = context.Now - buffer.Longest;
        foreach (int task in _buffered.Where(o => o.Value <= oldest).Select(o => o.Key).ToArray())
        {
            _buffered.Remove(task);
        }

        SimTime[] waiting =
        [
            .. _buffered.Where(o => o.Value <= context.Now && !queue.Jobs.Any(j => j.Awaits(o.Key)))
                .Select(o => o.Value),
        ];
        if (waiting.Length > buffer.Size)
        {
            _blockedSince = SimTime.Min(_blockedSince, context.Now);
            alarms.WakeAt(context, waiting.Min() + buffer.Longest);
            return true;
        }

        if (_blockedSince < context.Now)
        {
            context.Emit(new AgentUnblocked(_blockedSince));
        }

        _blockedSince = SimTime.Never;
        return false;
    }

    public void TakeInputs(AgentContext context, Job job)
    {
        if (Plan.Buffer is null)
        {
            return;
        }

        foreach (InputSource input in job.Terms.Inputs)
        {
            if (!_buffered.Remove(input.Task) && supplies.Received(input.Task) is { From: not InputSource.Store } sent)
            {
                context.Send(AgentOf(sent.From), new OutputTaken(input.Task));
            }
        }
    }

    /// <summary>Draws whether a breakdown ends work that starts now. Work cannot fail once it is committed.</summary>
    public void DrawBreakdown(AgentContext context, Job job)
    {
        if (Condition?.UntilBreakdown(context.Stream(ConditionStream), _degradation) is SimDuration work
            && member.Tasks.EndOf(job.Task, context.Now, work.Micros + 1) is var at && at + Plan.Latency <= job.End)
        {
            context.Schedule(at - context.Now, new WorkerAgent.BreakdownTag(job.Task, job.Start));
        }
    }

    /// <summary>
    /// Breaks the machine down if the job is still running. The repair lasts long enough for all pending timers to fire
    /// first, as after a crash.
    /// </summary>
    public void BreakDown(AgentContext context, WorkerAgent.BreakdownTag during)
    {
        if (queue.Find(during.Task) is not { Running: true } job || job.Start != during.Start)
        {
            return;
        }

        double drawn = context.Stream(ConditionStream).NextExponential(Condition!.Mttr.Seconds);
        long least = Math.Max(Plan.ContractNet.Heartbeat.Micros, Plan.ContractNet.RetryAfter.Micros) + 1;
        IsBroken = true;
        _degradation = 0;
        _unmeasured = SimDuration.Zero;
        _repairedAt = context.Now + new SimDuration(Math.Max(least, SimDuration.FromSeconds(drawn).Micros));
        AwaitRepair(context);
    }

    /// <summary>Stays down until the repair has ended, also across a restart.</summary>
    public void AwaitRepair(AgentContext context)
    {
        IsBroken &= _repairedAt > context.Now;
        if (IsBroken)
        {
            context.Emit(new AgentCrashed(Reason.Breakdown, SupervisionDirective.Restart, _repairedAt));
            context.Schedule(_repairedAt - context.Now, new WorkerAgent.RepairedTag());
        }
    }

    /// <summary>Checks the result of a job.</summary>
    /// <returns>Why it is scrapped or must be done again; null if it is good.</returns>
    public Reason? Check(AgentContext context, Job job)
    {
        double bad = Plan.ScrapShare + Plan.ReworkShare;
        double drawn = bad > 0 ? context.Stream("check").NextDouble() : 1;
        if (drawn >= bad)
        {
            return null;
        }

        context.Emit(new CheckFailed(job.Id, IsScrap: drawn < Plan.ScrapShare));
        return drawn < Plan.ScrapShare ? ReasonCode.Scrapped : (Reason)new CrewReason.FailedCheck();
    }

    public void Buffer(int task, SimTime end)
    {
        if (Plan.Buffer is not null && member.Tasks.SuccessorsOf(member.Tasks.WholeOf(task)).Any())
        {
            _buffered[task] = end;
        }
    }

    public void OnOutputTaken(int task) => _buffered.Remove(task);

    /// <summary>
    /// Adds a job's wear, and schedules maintenance after the job if operating time or condition calls for it.
    /// </summary>
    public void Wear(AgentContext context, Job job)
    {
        SimDuration work = member.Tasks.WorkedOn(job.Task, job.Start, job.End);
        SimDuration away = SimDuration.Zero;
        _wear += work;
        bool isMaintained = Plan.Wear is { } model && _wear >= model.After;
        if (isMaintained)
        {
            _wear = SimDuration.Zero;
            away = Plan.Wear!.Takes;
        }

        if (Condition is { } condition && Degrade(context.Stream(ConditionStream), condition, work) is double measured)
        {
            bool isCalledFor = measured >= condition.Threshold;
            context.Emit(new ConditionMeasured(measured, isCalledFor));
            if (isCalledFor)
            {
                _degradation = 0;
            }

            away += condition.Inspection + (isCalledFor ? condition.Takes : SimDuration.Zero);
            isMaintained |= isCalledFor;
        }

        if (away > SimDuration.Zero)
        {
            journey.FreeFrom = job.End + away;
            context.Emit(new AgentWorn(job.End, journey.FreeFrom, isMaintained));
        }
    }

    /// <summary>
    /// Adds the degradation from some work. Returns the measured condition, or null if no measurement is due.
    /// </summary>
    private double? Degrade(RandomStream stream, ConditionModel condition, SimDuration work)
    {
        _degradation += condition.Wear(stream, work);
        _unmeasured += work;
        if (_unmeasured < condition.Every)
        {
            return null;
        }

        _unmeasured = SimDuration.Zero;
        return _degradation + (condition.Noise > 0 ? condition.Noise * stream.NextNormal() : 0);
    }
}
