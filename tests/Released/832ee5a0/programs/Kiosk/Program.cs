// A kind whose times are plain fields. It prints how they were read.
return await TaskSwarmApp.Create(args).AddKind<Kiosk>().RunAsync();

internal sealed record KioskSections(
    [Field("when it closes")] SimDuration Closes,
    [Field("time for a customer")] SimDuration Service,
    [Field("times of deliveries, and of the work after them")] IReadOnlyList<KeyValuePair<string, SimDuration>> Times,
    [Field("when it is busy")] IReadOnlyList<SimDuration> Busy);

internal sealed class Kiosk : IScenarioKind<KioskSections>
{
    public string Name => "kiosk";

    public string Description => "a kiosk without customers";

    public string Template => "";

    public Simulation? Build(ScenarioReading<KioskSections> scenario)
    {
        KioskSections kiosk = scenario.Sections;
        Console.WriteLine($"closes after {kiosk.Closes.Seconds} s");
        Console.WriteLine($"service takes {kiosk.Service.Seconds} s");
        Console.WriteLine($"busy from {kiosk.Busy[0].Seconds} s to {kiosk.Busy[1].Seconds} s");
        foreach ((string name, SimDuration time) in kiosk.Times)
        {
            Console.WriteLine($"{name}: {time.Seconds} s");
        }

        return scenario.Assemble([new AgentBlueprint("owner", () => new Owner())]);
    }
}

internal sealed class Owner : Agent;
