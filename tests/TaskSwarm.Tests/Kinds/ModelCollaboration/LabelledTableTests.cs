using System.Text;
using Shouldly;
using TaskSwarm.Learning.Data;
using TaskSwarm.ModelCollaboration;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Kinds.ModelCollaboration;

public sealed class LabelledTableTests
{
    private readonly List<Problem> _problems = [];

    /// <summary>The second row of each class is for tests, so the first and third remain.</summary>
    [Theory]
    [InlineData("id,label,x\n1,dog,10\n2,dog,10\n3,cat,30\n4,cat,30", true, new[] { -1f, 1 })]
    [InlineData("x;kind\n1,5;10\n2;10\n-3,5;9\n4;9", false, new[] { 1.5f, -3.5f })]
    [InlineData("1.5,dog\n2,dog\n3,cat\n4,cat", false, new[] { 1.5f, 3 })]
    [InlineData("x,fur,class\nNA,red,b\n2,red,b\n3,grey,a\n7,grey,a", false, new[] { 3f, 0, 1, 3, 1, 0 })]
    [InlineData("x;y;label\n$1,234.50;45%;b\n$2;1%;b\n-$3,000;0.5 %;a\n$4;2%;a", false,
        new[] { 1234.5f, 45, -3000, 0.5f })]
    [InlineData("x,label\n1,Yes\n9,\n2,yes\n3,No\n4,No", false, new[] { 1f, 3 })]
    [InlineData("x,y,label\n#N/A,5,b\n2,2,b\n7,#DIV/0!,a\n6,6,a\n4,4,#NV", false, new[] { 7f, 5, 7, 5 })]
    public void Rows_become_examples_with_their_classes_in_order(string text, bool scales, float[] inputs)
    {
        DataSet data = Read(text, null, scales).ShouldNotBeNull(string.Join('\n', _problems));
        float[] read = new float[2 * data.Training.Inputs];
        byte[] classes = new byte[2];

        data.Training.CopyTo([0, 1], read, classes);

        read.ShouldBe(inputs);
        classes.ShouldBe([1, 0]);
        data.Testing.Count.ShouldBe(2);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("sort,x\na,1.5\na,2.5\nb,3\nb,4", null, "--set data.label=\"sort\"")]
    [InlineData("x,label\n1,a\n2,a\n3,b\n4,b", "sort", "no classes in a column \"sort\"")]
    [InlineData("class,label\n1,a\n2,a\n1,b\n2,b", null, "both class and label")]
    [InlineData("x,label\n1,a\n2,a\n3o,b\n4,b\n5,b\n6,b", null, "t.csv:4:1: x")]
    public void An_ambiguous_table_is_refused_with_the_reason(string text, string? label, string said)
    {
        Read(text, label, scales: true).ShouldBeNull();

        _problems.ShouldHaveSingleItem().ToString().ShouldContain(said);
    }

    /// <summary>The rows to learn from have x = 1, 3 and a gap, so mean 2 and deviation 1, and two kinds of fur.
    /// </summary>
    [Theory]
    [InlineData("2,red")]
    [InlineData("5000,red")]
    [InlineData(",")]
    [InlineData("2,blue")]
    [InlineData("2,RED")]
    public void A_test_row_changes_neither_scaling_nor_gaps_nor_categories(string cells)
    {
        DataSet data = Read($"x,fur,label\n1,red,a\n{cells},a\n,red,a\n3,grey,b\n9,RED,b", null, scales: true)!;
        float[] read = new float[3 * data.Training.Inputs];

        data.Training.CopyTo([0, 1, 2], read, new byte[3]);

        read.ShouldBe([-1, 0, 1, 0, 0, 1, 1, 1, 0]);
    }

    [Fact]
    public void Index_columns_label_typos_and_unlabelled_rows_get_notes()
    {
        List<string> notes = [];
        IEnumerable<string> rows = "OK,OK,ok ,OK,OK,,AA,AA,Aa,Aa,AA,Aa".Split(',').Select((c, i) => $"{i},{i % 3},{c}");

        new LabelledTable("t", _problems, notes.Add)
            .Read(Encoding.UTF8.GetBytes("UDI,x,y\n" + string.Join('\n', rows)), null, scales: false);

        notes.ShouldBe(
        [
            "t: label y: 0 = AA, 1 = Aa, 2 = OK; label: COLUMN under data chooses another", "t: y: ok is OK",
            "t: left out, since they count up like row numbers: UDI", "t: numbers: x",
            "t: 8 rows to learn from, 3 for tests; skipped 1 without a label, first row 7",
        ]);
    }

    private DataSet? Read(string text, string? label, bool scales) =>
        new LabelledTable("t.csv", _problems, _ => { }).Read(Encoding.UTF8.GetBytes(text), label, scales);
}
