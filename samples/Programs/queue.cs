#:package TaskSwarm.App@0.4.0
// A bank with two tellers, an M/M/2 queue: a customer comes every minute on average, and needs a teller for 96 s.
// By Erlang's C formula, 2.84 customers wait in the long run.
using TaskSwarm.Processes;

var swarm = new Swarm(seed: 1, latency: 1.Milliseconds());
Store line = swarm.AddStore("line");
swarm.Add("door", () => new Door(line));
swarm.Add("teller", 2, _ => new Teller(line));
swarm.Sample<Stock>("waiting", 1.Minutes(), lines => lines.Single().Level, chart: "customers");
return await TaskSwarmApp.RunAsync(args, swarm, until: 8.Hours());

record Customer(SimTime Came) : IMessage;
record Served(double WaitedSeconds) : DomainEvent;

class Door(Store line) : ProcessAgent
{
    protected override IEnumerable<Step> Life()
    {
        while (true)
        {
            yield return Wait(Random.NextExponential(60).Seconds());
            yield return Put(line, new Customer(Now));
        }
    }
}

class Teller(Store line) : ProcessAgent
{
    protected override IEnumerable<Step> Life()
    {
        while (true)
        {
            yield return Take(line);
            Context.Emit(new Served((Now - ((Customer)Message!).Came).Seconds));
            yield return Wait(Random.NextExponential(96).Seconds());
        }
    }
}
