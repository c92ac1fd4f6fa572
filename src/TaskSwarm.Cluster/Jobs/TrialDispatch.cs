using System.Diagnostics;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>Decides which node makes which trial, and what follows from the end of an attempt. It stores nothing: after
/// a restart it learns from the nodes what they hold.</summary>
/// <param name="members">The nodes of the cluster.</param>
/// <param name="open">The open jobs that have trials.</param>
/// <param name="send">Sends a message to the node with an address.</param>
internal sealed class TrialDispatch(
    AvailableNodes members, Func<IEnumerable<QueuedJob>> open, Action<string, ClusterMessage> send)
{
    /// <summary>Trials of up to so many seconds wait on their nodes, so that no core waits for the queue. Longer ones
    /// gain nothing by it, and would keep other jobs waiting.</summary>
    private const double ShortSeconds = 2;

    /// <summary>How long a new queue waits for all nodes to say what they hold, lest it gives that to others.</summary>
    private static readonly TimeSpan RollCall = TimeSpan.FromSeconds(3);

    private readonly Dictionary<string, TrialNode> _nodes = [];
    private readonly Dictionary<long, TrialNode> _holders = [];
    private Stopwatch? _asked;

    /// <summary>The trials under way. The others that a node holds wait for a core.</summary>
    public IEnumerable<TrialUnderWay> UnderWay =>
        from node in _nodes.Values
        from attempt in node.Attempts.Take(Math.Max(1, node.Said.Cores))
        let trial = attempt.Trial.Planned
        select new TrialUnderWay(
            attempt.Job.Row.Job, trial.Number, trial.Name, trial.Seed, node.Name,
            Stopwatch.GetElapsedTime(attempt.Given).TotalSeconds, attempt.Trial.Failures.Count + 1);

    /// <summary>A sentence for each node that is left out.</summary>
    public IEnumerable<string> LeftOut => _nodes.Values.Where(static node => node.LeftOut is not null).Select(Sentence);

    private IEnumerable<TrialNode> Present => members.With(null).Select(_nodes.GetValueOrDefault).OfType<TrialNode>();

    /// <summary>Tells each node what to keep. Any message may be lost, so this is repeated. All results that were taken
    /// must be stored by now, since the nodes forget them.</summary>
    public void Remind()
    {
        _asked ??= Stopwatch.StartNew();
        foreach (TrialNode node in _nodes.Values.ToArray())
        {
            if (!members.IsMember(node.Said.Node))
            {
                Lose(node);
            }
        }

        // The last node that could make a job's trials is gone. The others try again, so that it goes on or fails.
        foreach (QueuedJob job in open().Where(IsHopeless))
        {
            job.Objectors.Clear();
        }

        string[] jobs = [.. open().Select(static job => job.Row.Job)];
        foreach (string address in members.With(null))
        {
            send(address, _nodes.TryGetValue(address, out TrialNode? node)
                ? new KeepTrials([.. node.Attempts.Select(static attempt => attempt.Number)], jobs, node.LeftOut)
                : new AskTrials());
        }

        OfferInput();
    }

    /// <summary>Offers each node the input of the jobs that it lacks.</summary>
    public void OfferInput()
    {
        foreach (TrialNode node in Present)
        {
            OfferInput(node);
        }
    }

    /// <summary>Takes back the trials of a job that has ended; its nodes stop them when they are next reminded.
    /// </summary>
    public void Withdraw(QueuedJob job)
    {
        foreach (TrialNode node in _nodes.Values)
        {
            TakeBack(node, attempt => attempt.Job == job);
        }
    }

    public void Hear(TrialsKept said)
    {
        if (_nodes.TryGetValue(said.Node, out TrialNode? node) && node.Said.Life == said.Life)
        {
            if (node.Said.Fault is not null && said.Fault is null)
            {
                Readmit(node);
            }

            node.Said = said;
            TakeBack(node, attempt => said.Missing.Contains(attempt.Number));
            return;
        }

        if (node is not null)
        {
            Lose(node);
        }

        _nodes[said.Node] = node = new TrialNode(said);
        foreach (HeldTrial held in said.Held)
        {
            Adopt(node, held);
        }

        OfferInput(node);
    }

    /// <summary>Adds the result of an attempt to its job, or lets the trial wait again.</summary>
    /// <returns>The change that fails the job, if no node can make its trials; else null.</returns>
    public JobChange? Hear(TrialEnded ended)
    {
        if (!_holders.TryGetValue(ended.Number, out TrialNode? node))
        {
            return null;
        }

        Attempt attempt = Remove(node, node.Attempts.Find(a => a.Number == ended.Number)!);
        if (ended.Objection is string why)
        {
            return ended.IsNodeSick ? LeaveOut(node, attempt, why) : Object(node, attempt, why);
        }

        (_, QueuedJob job, TriedTrial trial, _) = attempt;
        var origin = new TrialOrigin(node.Name, ended.Build, Math.Round(ended.Seconds, 3), trial.Failures.Count + 1);
        if (ended.Trouble is null)
        {
            job.Unsaved.Add(new(trial.Planned.Number, ResultsLine.Read(ended.Result!) with { Origin = origin }));
            node.Succeed();

            // A trial that needs all the memory of a node says nothing against one that had only a share for it.
            if (ended.WasAlone)
            {
                return null;
            }

            foreach ((TrialNode other, TrialTrouble trouble) in trial.Failures.Where(f => f.Node != node))
            {
                other.Blame(trouble);
                NoteIfLeftOut(job, other);
            }

            return null;
        }

        if (ended.Trouble == TrialTrouble.Frozen)
        {
            job.Note($"A worker of node {node.Name} froze in trial {trial.Planned.Number}, and is replaced.");
        }

        node.HasJustFailed = true;
        trial = trial with { Failures = [.. trial.Failures, (node, ended.Trouble)] };
        if (trial.Promises(NodesFor(job)))
        {
            job.Troubled.Add(trial);
        }
        else
        {
            job.Unsaved.Add(new(trial.Planned.Number, trial.Planned.Failure(trial.Reason) with { Origin = origin }));
        }

        return null;
    }

    /// <summary>Gives each free core a trial of the job that has the fewest with nodes, and then one to wait.</summary>
    public void GiveOut()
    {
        if (_asked is null || (_asked.Elapsed < RollCall && !members.With(null).All(_nodes.ContainsKey)))
        {
            return;
        }

        var nodesFor = open().Where(static job => job.Waiting.Count + job.Troubled.Count > 0)
            .ToDictionary(static job => job, NodesFor);
        (TrialNode Node, bool IsSpare)[] places =
        [
            .. from node in Present
               from place in Enumerable.Range(0, 2 * node.Said.Cores).Skip(node.Attempts.Count)
               orderby place >= node.Said.Cores, place
               select (node, place >= node.Said.Cores),
        ];
        foreach ((TrialNode node, bool isSpare) in places)
        {
            foreach ((QueuedJob job, TrialNode[] nodes) in nodesFor.OrderBy(static entry => entry.Key.GivenOut))
            {
                bool isAllowed = isSpare
                    ? job is { Order.Workers: null, MeanSeconds: < ShortSeconds }
                    : !(job.GivenOut >= job.Order!.Workers);
                if (isAllowed && node.Said.Jobs.Contains(job.Row.Job) && TakeNext(job, node, nodes) is TriedTrial trial)
                {
                    var attempt = new Attempt(RunOrder.UniqueNumber(), job, trial, Stopwatch.GetTimestamp());
                    Add(node, attempt with { IsLastResort = node.Said.Fault is not null });
                    send(node.Said.Node, new MakeTrial(
                        attempt.Number, job.Row.Job, trial.Planned, job.Row.TrialSeconds, trial.StarvedAt));
                    break;
                }
            }
        }
    }

    private static string Sentence(TrialNode node) => $"Node {node.Name} is left out: {node.LeftOut}.";

    private static void NoteIfLeftOut(QueuedJob job, TrialNode node)
    {
        if (node.LeftOut is not null)
        {
            job.Note(Sentence(node));
        }
    }

    /// <summary>A trial that has failed goes first, to one of the nodes that suit it best.</summary>
    private static TriedTrial? TakeNext(QueuedJob job, TrialNode node, TrialNode[] nodes)
    {
        if (!nodes.Contains(node))
        {
            return null;
        }

        if (job.Troubled.Find(trial => trial.RankOf(node) == nodes.Min(trial.RankOf)) is TriedTrial troubled)
        {
            job.Troubled.Remove(troubled);
            return troubled;
        }

        if (job.Waiting is not [.., PlannedTrial next])
        {
            return null;
        }

        job.Waiting.RemoveAt(job.Waiting.Count - 1);
        return new TriedTrial(next, []);
    }

    private static void PutBack(QueuedJob job, TriedTrial trial)
    {
        if (trial.Failures.Count > 0)
        {
            job.Troubled.Add(trial);
        }
        else
        {
            job.Waiting.Add(trial.Planned);
        }
    }

    /// <summary>The nodes that may make the trials of a job: those that are left out only if there is no other.
    /// </summary>
    private TrialNode[] NodesFor(QueuedJob job)
    {
        TrialNode[] able = [.. Present.Where(node => node.Said.Cores > 0 && !job.Objectors.Contains(node.Said.Life))];
        return Array.FindAll(able, static node => node.LeftOut is null) is [_, ..] sound ? sound : able;
    }

    private void OfferInput(TrialNode node)
    {
        foreach (QueuedJob job in open().Where(job => !node.Said.Jobs.Contains(job.Row.Job)))
        {
            send(node.Said.Node, job.Input);
        }
    }

    private bool IsHopeless(QueuedJob job) => members.With(null).All(
        address => _nodes.TryGetValue(address, out TrialNode? node) && job.Objectors.Contains(node.Said.Life));

    private JobChange? Object(TrialNode node, Attempt attempt, string why)
    {
        QueuedJob job = attempt.Job;
        PutBack(job, attempt.Trial);
        if (JobVersion.Objection(job.Row, job.Order!, ProgramVersion.Own) is string outdated)
        {
            return job.Change("failed", outdated);
        }

        job.Note($"Node {node.Name} gets no runs: {why}");
        return Exclude(node, job, $"No node can make the runs: {why}. {ProgramVersion.Remedy}");
    }

    /// <summary>One failed start leaves a node out. It may be an accident, so only a second can fail a job.</summary>
    private JobChange? LeaveOut(TrialNode node, Attempt attempt, string fault)
    {
        QueuedJob job = attempt.Job;
        PutBack(job, attempt.Trial);
        node.Said = node.Said with { Fault = fault };
        job.Note(Sentence(node));
        string reason = $"No node can start workers. Mend the nodes, and retry the job. Node {node.Name}: {fault}.";
        return attempt.IsLastResort ? Exclude(node, job, reason) : null;
    }

    /// <returns>The change that fails the job for a reason, if this was its last node; else null.</returns>
    private JobChange? Exclude(TrialNode node, QueuedJob job, string reason)
    {
        job.Objectors.Add(node.Said.Life);
        return IsHopeless(job) ? job.Change("failed", reason) : null;
    }

    private void Readmit(TrialNode node)
    {
        foreach (QueuedJob job in open())
        {
            job.Objectors.Remove(node.Said.Life);
            job.Note($"Node {node.Name} has started a worker again.");
        }
    }

    /// <summary>Goes on with a trial that a former queue has given out, unless it has a result or another node.
    /// </summary>
    private void Adopt(TrialNode node, HeldTrial held)
    {
        if (open().FirstOrDefault(job => job.Row.Job == held.Job) is not QueuedJob job)
        {
            return;
        }

        job.Refill();
        if (job.Waiting.FindLastIndex(trial => trial.Number == held.Trial) is >= 0 and int at)
        {
            long given = Stopwatch.GetTimestamp() - (long)(held.Seconds * Stopwatch.Frequency);
            Add(node, new Attempt(held.Number, job, new TriedTrial(job.Waiting[at], []), given));
            job.Waiting.RemoveAt(at);
        }
    }

    private void Lose(TrialNode node)
    {
        foreach (Attempt attempt in node.Attempts)
        {
            attempt.Job.Note($"Node {node.Name} was lost; its trials move to other nodes.");
        }

        TakeBack(node, static _ => true);
        _nodes.Remove(node.Said.Node);
    }

    private void TakeBack(TrialNode node, Predicate<Attempt> isLost)
    {
        foreach (Attempt attempt in Enumerable.Reverse(node.Attempts.FindAll(isLost)))
        {
            PutBack(attempt.Job, Remove(node, attempt).Trial);
        }
    }

    private void Add(TrialNode node, Attempt attempt)
    {
        node.Attempts.Add(attempt);
        _holders[attempt.Number] = node;
        attempt.Job.GivenOut++;
    }

    private Attempt Remove(TrialNode node, Attempt attempt)
    {
        node.Attempts.Remove(attempt);
        _holders.Remove(attempt.Number);
        attempt.Job.GivenOut--;
        return attempt;
    }
}
