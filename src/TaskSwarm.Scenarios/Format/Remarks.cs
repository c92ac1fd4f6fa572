namespace TaskSwarm.Scenarios.Format;

/// <summary>Notes and problems under a condition. As in <see cref="Refusals"/>, texts are made either way.</summary>
internal static class Remarks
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
}
