namespace TaskSwarm.Scenarios.Format;

/// <summary>Reports a problem or note under a condition. The texts are made either way, so these are not for each row
/// of a large table.</summary>
internal static class Refusals
{
    public static void NoteIf(this ScenarioReading scenario, bool isSo, string sentence)
    {
        if (isSo)
        {
            scenario.Note(sentence);
        }
    }

    public static void RefuseIf(
        this ScenarioReading scenario, bool isWrong, string member, string found, string expected)
    {
        if (isWrong)
        {
            scenario.Problem(member, found, expected);
        }
    }

    public static void RefuseIf(
        this SectionProblems problems, bool isWrong, string member, string found, string expected, string? hint = null)
    {
        if (isWrong)
        {
            problems.Add(member, found, expected, hint);
        }
    }

    public static void RefuseIf(this ScenarioReading scenario, bool isWrong, Problem problem)
    {
        if (isWrong)
        {
            scenario.Problem(problem);
        }
    }

    public static void RefuseIf(this Problems problems, bool isWrong, Problem problem)
    {
        if (isWrong)
        {
            problems.Add(problem);
        }
    }
}
