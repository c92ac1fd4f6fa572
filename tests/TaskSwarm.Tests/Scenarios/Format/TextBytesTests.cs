using System.Text;
using Shouldly;
using TaskSwarm.Scenarios.Import;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Format;

public sealed class TextBytesTests
{
    private const string Text = "Straße;Größe\r\n";

    [Fact]
    public void A_text_is_read_in_the_encoding_in_which_it_was_saved()
    {
        Encoding[] encodings =
        [
            new UTF8Encoding(encoderShouldEmitUTF8Identifier: false), Encoding.UTF8, Encoding.Unicode,
            Encoding.BigEndianUnicode, Encoding.Latin1, Encoding.UTF32, new UnicodeEncoding(false, false),
            new UnicodeEncoding(true, false),
        ];
        foreach (byte[] bytes in encodings.Select(e => e.GetPreamble().Concat(e.GetBytes(Text)).ToArray()))
        {
            using StreamReader reader = TextBytes.Reader(bytes);

            TextBytes.Decode(bytes).ShouldBe(Text);
            reader.ReadToEnd().ShouldBe(Text);
        }
    }

    [Fact]
    public void Only_a_guessed_encoding_gets_a_note_with_a_sample_word()
    {
        var notes = new List<string>();

        TextBytes.Decode(Encoding.UTF8.GetBytes(Text), "a.csv", notes);
        TextBytes.Decode([0xFF, 0xFE, .. Encoding.Unicode.GetBytes(Text)], "b.csv", notes);
        TextBytes.Decode(Encoding.Unicode.GetBytes(Text), "c.csv", notes);
        TextBytes.Decode([.. "name;price\nflowers;12"u8, 0x80, .. "\n"u8], "in/d.csv", notes);

        notes.ShouldBe(
        [
            "c.csv: read as UTF-16, although it has no byte order mark",
            "d.csv: not UTF-8, so read as Windows-1252; if \"12€\" in line 2 is wrong, save it as UTF-8",
        ]);
    }
}
