#:package TaskSwarm.App@0.3.0
using TaskSwarm.Processes;

var swarm = new Swarm(seed: 1, latency: 1.Milliseconds());
Resource pickers = swarm.AddResource("pickers", places: 2);
swarm.Add("robot", 10, _ => new Robot(pickers));
swarm.Sample<Robot>("waiting", 20.Seconds(), robots => robots.Count(robot => robot.IsWaiting));
return await TaskSwarmApp.RunAsync(args, swarm, until: 1.Hours());

class Robot(Resource pickers) : ProcessAgent
{
    public bool IsWaiting;

    protected override IEnumerable<Step> Life()
    {
        while (true)
        {
            yield return Wait(Random.NextExponential(120).Seconds());
            IsWaiting = true;
            yield return Request(pickers);
            IsWaiting = false;
            yield return Wait(20.Seconds());
            Release(pickers);
        }
    }
}
