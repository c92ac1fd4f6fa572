using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// The store of task outputs, located on the network where the dispatcher started. A worker uploads each output that
/// other tasks need, and a consumer downloads it if the producer does not answer. Uploads and downloads take the time
/// that their bytes need on the worker's link, and progress only while the worker is in contact.
/// </summary>
/// <remarks>Heartbeats stand in for the packets of these transfers, so the transfers send no messages.</remarks>
internal sealed class OutputStore(CrewState crew)
{
    private static readonly SimDuration Instant = new(1);

    /// <summary>
    /// For each worker, the total uptime of its link to the store, and when the link was last seen up.
    /// </summary>
    private readonly SimDuration[] _linked = new SimDuration[crew.Agents];
    private readonly SimTime[] _linkedAt = new SimTime[crew.Agents];

    /// <summary>The link's total uptime (<see cref="_linked"/>) at the start of each transfer.</summary>
    private readonly SortedDictionary<int, SimDuration> _uploads = [];
    private readonly SortedDictionary<(int Task, int Worker), SimDuration> _downloads = [];

    /// <summary>
    /// The bytes that a worker still lacks of an output after the transfer from its producer was interrupted.
    /// </summary>
    private readonly SortedDictionary<(int Task, int Worker), double> _missing = [];

    private CrewPlan Plan => crew.Plan;

    /// <summary>
    /// Counts the time since a worker's previous message as uptime of its link, up to one heartbeat interval plus the
    /// message delay.
    /// </summary>
    public void OnHeard(AgentContext context, int worker)
    {
        if (!BothReachStore(context, AgentOf(worker)))
        {
            return;
        }

        long gap = (context.Now - _linkedAt[worker]).Micros;
        long heartbeat = Plan.ContractNet.Heartbeat.Micros;
        _linked[worker] += new SimDuration(heartbeat > 0 ? Math.Min(gap, heartbeat + Plan.Arrival.Micros) : gap);
        _linkedAt[worker] = context.Now;
    }

    /// <summary>Begins the upload of an output whose report has just arrived.</summary>
    public void OnDone(SimTime now, int task)
    {
        int producer = crew[task].Team[0];
        if (Plan.AreInputsData && crew.Tasks.SuccessorsOf(crew.Tasks.WholeOf(task)).Any())
        {
            // Even with unlimited bandwidth, the producer must be in contact with the store once.
            _uploads[task] = _linked[producer] + (_linkedAt[producer] == now ? SimDuration.Zero : Instant);
        }
    }

    public void OnBroken(int worker, FetchRest rest) => _missing[(rest.Task, worker)] = rest.Bytes;

    public SimTime LastHeardAt(int worker) => _linkedAt[worker];

    /// <summary>Whether the store has not heard from a worker for longer than the input timeout.</summary>
    public bool IsOutOfReach(int worker, SimTime now) =>
        now - _linkedAt[worker] > Plan.ContractNet.Lease + Plan.ContractNet.RetryAfter;

    /// <summary>
    /// Whether a worker can download the output of a finished task. An output without bytes is not stored: a message
    /// from the dispatcher is enough to deliver it.
    /// </summary>
    public bool CanServe(int worker, int task, SimTime now)
    {
        double bytes = BytesOf(task);
        if (bytes <= 0)
        {
            return true;
        }

        int producer = crew[task].Team[0];
        return !IsOutOfReach(worker, now)
            && _linked[producer] - _uploads.GetValueOrDefault(task) >= Link.TimeFor(Plan, producer, bytes);
    }

    /// <summary>Begins or continues a download that the store <see cref="CanServe"/>.</summary>
    /// <returns>The output if it has arrived; otherwise the worker asks again.</returns>
    public Output? Download(int worker, int task, SimTime now)
    {
        var since = SimTime.Max(crew[task].End, now);
        if (BytesOf(task) <= 0)
        {
            return new Output(task, since);
        }

        _downloads.TryAdd((task, worker), _linked[worker]);
        double bytes = _missing.GetValueOrDefault((task, worker), BytesFor(worker, task));
        SimDuration length = Link.TimeFor(Plan, worker, bytes);
        bool hasArrived = _linkedAt[worker] == now && _linked[worker] - _downloads[(task, worker)] >= length;
        return hasArrived ? new Output(task, since - length) : null;
    }

    /// <summary>The most data that any task needs of an output.</summary>
    public double BytesOf(int task)
    {
        int whole = crew.Tasks.WholeOf(task);
        IEnumerable<TaskInput> uses = crew.Tasks.SuccessorsOf(whole)
            .SelectMany(successor => Plan.Whole.Tasks[successor].Inputs).Where(input => input.Task == whole);
        return Plan.AreInputsData ? uses.Select(input => input.Bytes).Append(0).Max() / crew.PartCountOf(task) : 0;
    }

    /// <summary>
    /// Whether a message between a worker and the dispatcher proves that both can reach the store. After another agent
    /// has taken over the dispatcher's role, such messages use other links than the store does.
    /// </summary>
    /// <remarks>
    /// This models the network, which either delivers a packet to the store or does not. The dispatcher learns only
    /// what the store could tell it: that the worker's packet has just arrived, and only while the dispatcher can reach
    /// the store.
    /// </remarks>
    public static bool BothReachStore(AgentContext context, AgentId worker)
    {
        bool Reaches(AgentId agent) =>
            context.Broadcasts.DelayOf(agent, DispatcherId, context.Now, metres: 0) is not null;

        AgentId holder = context.World.Table.HolderOf(DispatcherId);
        return holder == DispatcherId || (Reaches(worker) && Reaches(holder));
    }

    /// <summary>
    /// The most bytes of an output that any of a worker's tasks needs; <see cref="BytesOf"/> if none of its tasks needs
    /// the output.
    /// </summary>
    private double BytesFor(int worker, int task) => crew.CurrentOf(worker).SelectMany(crew.InputsOf)
        .Where(input => input.Task == task).Select(input => input.Bytes).DefaultIfEmpty(BytesOf(task)).Max();
}
