// Twenty couriers fetch parcels from a dispatcher, one at a time, and deliver them somewhere in the city.
var swarm = new Swarm(seed: 42, latency: 20.Milliseconds());
AgentId dispatcher = swarm.Add("dispatcher", () => new Dispatcher());
swarm.Add("courier", 20, i => new Courier(dispatcher, metresPerSecond: 3 + (i % 5)));

SwarmResult result = await swarm.RunAsync(until: 1.Hours());

Console.WriteLine(result.Summary);
Console.WriteLine($"{result.Events<Delivered>().Average(d => d.Took.Seconds):0} s for a parcel on average");

internal sealed record Free : IMessage;

internal sealed record Parcel(int Number, double Metres) : IMessage;

internal sealed record Delivered(int Parcel, SimDuration Took) : DomainEvent;

internal sealed class Dispatcher : Agent
{
    private int _parcels;

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
        context.Send(sender, new Parcel(++_parcels, Metres: context.Random.NextDouble() * 5000));
}

internal sealed class Courier(AgentId dispatcher, double metresPerSecond) : Agent
{
    public override void OnStart(AgentContext context) => context.Send(dispatcher, new Free());

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
        context.Schedule(TimeFor((Parcel)message), message);

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        var parcel = (Parcel)tag;
        context.Emit(new Delivered(parcel.Number, TimeFor(parcel)));
        context.Send(dispatcher, new Free());
    }

    private SimDuration TimeFor(Parcel parcel) => (parcel.Metres / metresPerSecond).Seconds();
}
