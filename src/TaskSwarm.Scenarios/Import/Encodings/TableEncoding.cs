using System.Text;
using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.Scenarios.Import.Encodings;

/// <summary>What is known of the code page of a table before it is read.</summary>
/// <param name="Fixed">The one that holds unless a mapping declares another; null to detect it.</param>
/// <param name="Related">That of a table that was read with it; null if there is none.</param>
internal sealed record TableEncoding(CodePage? Fixed = null, CodePage? Related = null)
{
    /// <summary>The code page of a text that is not Unicode. Western text is too common to be asked about.</summary>
    public Choice Choose(ReadOnlySpan<byte> bytes)
    {
        CodePage? found = Fixed ?? CodePageDetector.Detect(bytes, Related);
        if (found == CodePage.Western)
        {
            return Choice.Proven(found.Name);
        }

        CodePage page = found ?? CodePage.Western;
        byte[] word = ExampleIn(bytes);
        string In(CodePage one) => InstanceText.Quoted(one.Encoding.GetString(word));

        // Without a guess, the user finds the code page by the word that it gives.
        IEnumerable<(string, string)> others = found is null
            ? CodePage.All.Where(other => In(other) != In(page) && other.CanDecode(word))
                .Select(other => (other.Name, $"gives {In(other)}"))
            : [("NAME", "reads another code page")];
        string reading = $"it is not UTF-8, and is read as {page.Name}, which gives {In(page)}";
        return Choice.Assumed(page.Name, reading, others);
    }

    /// <summary>Among the first words, the one in which a wrong code page shows most.</summary>
    private static byte[] ExampleIn(ReadOnlySpan<byte> bytes)
    {
        const int Compared = 10;
        string[] words = Encoding.Latin1.GetString(CodePageDetector.SampleOf(bytes)).Split(' ', '"');
        return Encoding.Latin1.GetBytes(words.Take(Compared).MaxBy(word => word.Count(c => !char.IsAscii(c)))!);
    }
}
