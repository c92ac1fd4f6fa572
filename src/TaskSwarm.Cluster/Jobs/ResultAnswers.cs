using System.Diagnostics;
using Akka.Actor;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Store;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>The queue's answers to <see cref="AskResult"/>. A command repeats its question until it has the answer,
/// which may be large, so each is read once and kept for as long as it is asked for.</summary>
internal sealed class ResultAnswers(RunStore store)
{
    private static readonly TimeSpan KeepTime = TimeSpan.FromSeconds(30);

    private readonly Dictionary<AskResult, Answer> _answers = [];

    public async Task SendAsync(AskResult ask, IActorRef asker, IActorRef queue)
    {
        Task<JobNews> news = _answers.GetValueOrDefault(ask)?.News ?? Task.Run(() => ReadAsync(ask.Job));
        _answers[ask] = new Answer(news, Stopwatch.GetTimestamp());
        MessageFragment.Send(asker, await news, queue);
    }

    public void DropUnused()
    {
        foreach ((AskResult ask, Answer answer) in _answers)
        {
            if (Stopwatch.GetElapsedTime(answer.AskedAt) > KeepTime)
            {
                _answers.Remove(ask);
            }
        }
    }

    private async Task<JobNews> ReadAsync(string job)
    {
        var news = new JobNews(store.Address.ToString(), [], default, [], []);
        try
        {
            return news with { Result = await DetachedResult.ReadAsync(store, job) };
        }
        catch (RunNotFoundException)
        {
            return news;
        }
        catch (StoreException e)
        {
            return news with { Notes = [e.Message] };
        }
    }

    private sealed record Answer(Task<JobNews> News, long AskedAt);
}
