using Shouldly;
using TaskSwarm.Tests;
using Xunit;

namespace TaskSwarm.Library.Tests.Delegation;

[Trait("Category", "Long")]
public sealed class AccountLaws
{
    [Fact]
    public async Task A_managers_callbacks_add_up_to_the_ledger_and_keep_its_budget()
    {
        (int Done, int Lost, int Open) all = default;
        foreach (int seed in LawCases.Seeds(1, 500))
        {
            SwarmResult result = await new RandomMarket(seed).Swarm.RunAsync(20.Minutes());

            result.Run.Violations.ShouldBeEmpty($"market {seed}");
            Breaches(result).ShouldBeEmpty($"market {seed}");
            int done = result.Tasks.Count(task => task is { Parent: null, State: TaskState.Done });
            all.Done += done;
            all.Lost += result.Events<RandomMarket.Booked>().Count() - done;
            all.Open += result.Tasks.Count(task => task is { Parent: null, IsFinal: false });
        }

        // Otherwise the law would hold for want of cases.
        all.Lost.ShouldBeInRange(1, all.Done);
        all.Open.ShouldBeLessThan(all.Done / 20);
    }

    [Fact]
    public async Task A_market_has_one_digest_on_any_number_of_threads()
    {
        foreach (int seed in LawCases.Seeds(1, 20))
        {
            SwarmResult alone = await new RandomMarket(seed).Swarm.RunAsync(2.Minutes());

            (await new RandomMarket(seed, threads: 3).Swarm.RunAsync(2.Minutes())).Digest.ShouldBe(alone.Digest);
        }
    }

    private static IEnumerable<string> Breaches(SwarmResult result)
    {
        HashSet<AgentId> lost = [.. result.LogOf<AgentStopped>().Select(stop => stop.Agent)];
        var owners = result.LogOf<TaskAnnounced>().ToDictionary(task => task.Event.Task, task => task.Agent);
        RandomMarket.Books[] books = [.. result.Agents<Agent>().OfType<RandomMarket.IBuyer>().Select(one => one.Books)];
        Dictionary<int, AgentId> booked = new(books.SelectMany(book => book.Awards));
        IEnumerable<string> wrong =
            from task in result.Tasks
            where task.Parent is null && !lost.Contains(owners[task.Id])
            let worker = booked.GetValueOrDefault(task.Id.Number, AgentId.None)
            let expected = task.State is TaskState.Done or TaskState.Awarded or TaskState.Started
                ? task.Holder
                : AgentId.None
            where worker != expected && (task.IsFinal || worker != AgentId.None)
            select $"{task.Name} is {task.State} by {task.Holder}, and booked for {worker}";
        return
        [
            .. wrong, .. books.SelectMany(book => book.Errors), .. Unfounded(result, owners),
            .. books.Where(book => book.MostSpent > book.Budget).Select(book => $"{book.MostSpent} of {book.Budget}"),
        ];
    }

    /// <summary>The awards that a manager has heard of before its worker. A lone manager on a sound network may.
    /// </summary>
    private static IEnumerable<string> Unfounded(SwarmResult result, Dictionary<TaskId, AgentId> owners)
    {
        ILookup<(TaskId, AgentId), SimTime> won =
            result.LogOf<RandomMarket.Won>().ToLookup(job => (job.Event.Task, job.Agent), job => job.Time);
        return from award in result.LogOf<RandomMarket.Booked>()
               where owners.Values.Any(owner => owner != award.Agent)
                   && !won[(award.Event.Task, award.Event.Worker)].Any(time => time <= award.Time)
               select $"{award.Event} at {award.Time} has not reached its worker";
    }
}
