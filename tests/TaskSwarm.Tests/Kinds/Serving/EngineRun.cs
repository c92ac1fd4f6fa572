using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Tests.Kinds.Serving;

/// <summary>Runs an engine alone, without agents.</summary>
internal static class EngineRun
{
    public static readonly StepConstants Textbook = new(1, 5, 20, 10, 0, 0.05, 0.1, 1, 1);

    /// <summary>Serves requests, in order of arrival.</summary>
    public static IEnumerable<ServedRequest> Serve(InferenceEngine engine, IEnumerable<Request> requests)
    {
        foreach (Request request in requests)
        {
            while (engine.IsBusy && engine.PlanEnd <= request.Arrival)
            {
                engine.Advance(engine.PlanEnd);
                foreach (ServedRequest served in engine.TakeServed())
                {
                    yield return served;
                }
            }

            engine.Add(request, request.Arrival);
            engine.TakeAdmitted();
        }

        while (engine.IsBusy)
        {
            engine.Advance(engine.PlanEnd);
            engine.TakeAdmitted();
            foreach (ServedRequest served in engine.TakeServed())
            {
                yield return served;
            }
        }
    }

    public static Request Request(int number, double arrival, int prompt, int output) =>
        new(number, 0, SimTime.FromSeconds(arrival), prompt, output);
}

/// <summary>The same scheduler, one step at a time and without a cache: slow, and simple enough to be checked by
/// reading.</summary>
internal static class PlainEngine
{
    public static List<ServedRequest> Serve(EngineLimits limits, StepTime time, IReadOnlyList<Request> requests)
    {
        var served = new List<ServedRequest>();
        var running = new List<Job>();
        List<Job> waiting = [.. requests.Select(r => new Job { Request = r })];
        (long start, long before) = (0, 0);
        bool isIdle = true;
        while (running.Count + waiting.Count > 0)
        {
            if (isIdle)
            {
                start = Math.Max(start, waiting[0].Request.Arrival.Micros * StepTime.PerMicro);
                before = start + 1;
            }

            Schedule(limits, running, waiting, limits.IsAsynchronous || isIdle ? before : start);
            isIdle = running.Count == 0;
            if (isIdle)
            {
                continue;
            }

            long end = start + Duration(time, running);
            foreach (Job job in running)
            {
                job.Computed += job.Scheduled;
                if (job.Computed == job.Known)
                {
                    job.Generated++;
                    job.First ??= Micros(end);
                }
            }

            served.AddRange(running.Where(j => j.IsFinished).Select(
                j => new ServedRequest(j.Request.Number, j.First!.Value, Micros(end), 0, j.Preemptions)));
            running.RemoveAll(j => j.IsFinished);
            (before, start) = (start, end);
        }

        return served;
    }

    private static void Schedule(EngineLimits limits, List<Job> running, List<Job> waiting, long until)
    {
        int budget = limits.StepTokens;
        int free = limits.Blocks - running.Sum(j => j.Blocks);
        bool isFull = false;
        for (int i = 0; i < running.Count; i++)
        {
            Job job = running[i];
            job.Scheduled = Math.Min(job.Known - job.Computed, budget);
            while (i < running.Count && KvCache.BlocksFor(job.Computed + job.Scheduled) - job.Blocks > free)
            {
                Job last = running[^1];
                running.Remove(last);
                free += last.Blocks;
                (last.Computed, last.Blocks, last.HasPrompt) = (0, 0, false);
                (last.Preemptions, isFull) = (last.Preemptions + 1, true);
                waiting.Insert(0, last);
            }

            if (i < running.Count)
            {
                int blocks = Math.Max(job.Blocks, KvCache.BlocksFor(job.Computed + job.Scheduled));
                free -= blocks - job.Blocks;
                job.Blocks = blocks;
                budget -= job.Scheduled;
            }
        }

        while (!isFull && waiting.Count > 0 && running.Count < limits.Sequences && budget > 0
            && (waiting[0].Preemptions > 0 || waiting[0].Request.Arrival.Micros * StepTime.PerMicro < until)
            && KvCache.BlocksFor(waiting[0].Known) <= free)
        {
            Job job = waiting[0];
            waiting.RemoveAt(0);
            running.Add(job);
            job.Blocks = KvCache.BlocksFor(job.Known);
            free -= job.Blocks;
            job.Scheduled = Math.Min(job.Known, budget);
            budget -= job.Scheduled;
        }
    }

    private static long Duration(StepTime time, List<Job> running)
    {
        (long context, long pairs, int longest, int decoding) = (0, 0, 0, 0);
        foreach (Job job in running)
        {
            bool decodes = job.Computed > 0 && job.Computed == job.Known - 1 && job.HasPrompt;
            context += decodes ? job.Computed : 0;
            longest = decodes ? Math.Max(longest, job.Computed) : longest;
            decoding += decodes ? 1 : 0;
            pairs += decodes ? 0 : (long)job.Scheduled * ((2 * job.Computed) + job.Scheduled);
            job.HasPrompt = decodes || job.Computed + job.Scheduled == job.Known;
        }

        return time.Of(running.Sum(j => j.Scheduled), time.ContextOf(context, longest, decoding), pairs);
    }

    private static SimTime Micros(long picos) => new((picos + StepTime.PerMicro - 1) / StepTime.PerMicro);

    private sealed class Job
    {
        public required Request Request { get; init; }

        public int Computed { get; set; }

        public int Generated { get; set; }

        public int Scheduled { get; set; }

        public int Blocks { get; set; }

        public int Preemptions { get; set; }

        /// <summary>Whether its prompt is computed after this step.</summary>
        public bool HasPrompt { get; set; }

        public SimTime? First { get; set; }

        public int Known => Request.Prompt + Generated;

        public bool IsFinished => Generated >= Request.Output;
    }
}
