using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Logistics;

/// <summary>Warns of the fields that a fleet's scenario gives and does not use.</summary>
internal static class UnusedFleetFields
{
    public static void Warn(ScenarioReading<LogisticsSections> scenario)
    {
        WarnOfAllocation(scenario);
        LogisticsSections sections = scenario.Sections;
        if (!sections.Reauction.Enabled)
        {
            scenario.WarnIfGiven(
                "reauction.enabled is false", "reauction.rounds", "reauction.clusterSize", "reauction.swaps");
        }

        if (sections.Instance is null)
        {
            scenario.WarnIfGiven("the scenario names no instance; vehicles have a fixedCost", "instanceFixedCost");
        }

        if (sections.Vehicles?.Any(group => group.ChargeTime is not null) != true)
        {
            scenario.WarnIfGiven("no vehicle has a chargeTime", "chargers");
        }
    }

    private static void WarnOfAllocation(ScenarioReading scenario)
    {
        scenario.WarnIfGiven(
            "vehicles minimise their cost; change it by their prices, or by balance", "allocation.objective");
        if (scenario.Allocation.Strategy.Name == "contract-net")
        {
            scenario.WarnIfGiven("vehicles count their rounds in the section reauction", "allocation.maxRounds");
        }

        if (scenario.HasPeers)
        {
            scenario.WarnIfGiven("peers make no plan together", "allocation.thinking", "allocation.effort");
        }
        else
        {
            scenario.WarnIfGiven("only peers talk along a graph", "allocation.topology");
        }

        // Trades and the search for slack follow the effort under every strategy, and the rule plain ends re-auctions.
        scenario.WarnOfOtherStrategies("effort", "rule");
    }
}
