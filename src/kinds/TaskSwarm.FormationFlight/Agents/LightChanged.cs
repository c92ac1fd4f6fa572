namespace TaskSwarm.FormationFlight.Agents;

/// <summary>A drone's light changed. Lights are dark at the start.</summary>
/// <param name="Rgb">The colour from now on, 0xRRGGBB; 0 is dark.</param>
internal sealed record LightChanged(int Rgb) : DomainEvent, ILightEvent;
